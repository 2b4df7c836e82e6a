/*
 * Finds the code that connects to Redis while Spring starts. Lettuce connects only on first use,
 * but Redisson connects when it is created, and a RedisMessageListenerContainer bean subscribes
 * when Spring starts it, provided that it has a listener by then.
 */
#include "lab/tools/import/project/spring/redis_startup.h"

#include <string.h>

#include "lab/tools/import/project/source/scope.h"

#define LISTENER_CONTAINER "RedisMessageListenerContainer"

/* A parameter has the type too, but only a return type or a constructor is outside the list. */
static bool redis_startup_declares_container(const struct source_file *file, uint32_t type)
{
    struct source_scope method = scope_method_at(file, type + 1);
    if (file->is_kotlin && token_is(file, type - 1, ": =") && token_is(file, type - 2, ")"))
        method = scope_method_at(file, token_at(file, type - 2)->match - 1);
    return method.body != 0 && scope_find_annotation(&method, "Bean") &&
           !token_find(file, method.body, method.end, "isAutoStartup setAutoStartup");
}

static bool redis_startup_runs_early(const struct source_file *file, uint32_t call)
{
    const struct source_scope method = scope_around(file, call);
    if (method.body == 0)
        return token_is(file, token_at(file, call)->parent - 1, "init");
    return token_is(file, method.name, "afterPropertiesSet") ||
           token_is(file, method.name - 1, "public") || /* A constructor has no return type. */
           scope_find_annotation(&method, "Bean PostConstruct");
}

void redis_startup_read(struct mentions *mentions, const struct source_file *file)
{
    if (!strstr(file->code, LISTENER_CONTAINER))
        return;

    for (uint32_t at = 1; at < file->end; at++) {
        const char *position = token_at(file, at)->start;
        if (token_is(file, at, LISTENER_CONTAINER) && redis_startup_declares_container(file, at))
            mention_add(mentions, file, FEATURE_LISTENER_CONTAINER, position);
        if (token_is(file, at, "addMessageListener setMessageListeners") &&
            redis_startup_runs_early(file, at))
            mention_add(mentions, file, FEATURE_LISTENER_AT_STARTUP, position);
    }
}

struct source_line redis_startup_find(const struct compose_service *service)
{
    const struct source_line listener = spring_feature(service, FEATURE_LISTENER_AT_STARTUP);
    const bool has_container = spring_feature(service, FEATURE_LISTENER_CONTAINER).file != NULL;
    if (has_container && listener.file)
        return listener;
    if (has_container && spring_feature(service, FEATURE_REDIS_LISTENER).file)
        import_assume(service->import,
                      tr(service->import->language,
                         "%s adds its Redis listeners only after it has started, so they do not "
                         "stop it from starting while Redis is down.",
                         "%s 앱은 기동한 뒤에만 Redis 리스너를 추가하므로, Redis가 다운되어도 "
                         "리스너 때문에 기동에 실패하지는 않는다고 가정합니다."),
                      service->name);

    if (spring_feature(service, FEATURE_LAZY_REDISSON).file)
        return (struct source_line){0};

    const struct source_line redisson = spring_feature(service, FEATURE_CUSTOM_REDISSON);
    if (redisson.file || !spring_depends_on(service, "redisson-spring-boot-starter"))
        return redisson;
    return service->source;
}

void redis_startup_note_unmodeled(const struct compose_service *service, struct source_line cause)
{
    import_note(service->import,
                tr(service->import->language,
                   "%s:%u: The real %s cannot start while Redis is down, but the model does.",
                   "%s:%u: 실제 %s 앱은 Redis가 다운된 동안 기동하지 못하지만 모델에서는 "
                   "기동합니다."),
                import_short_path(service->import, cause.file), cause.line, service->name);
}
