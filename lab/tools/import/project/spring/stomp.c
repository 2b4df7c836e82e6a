/*
 * Sizes the pools of the STOMP channels. A channel uses the app's registration.executor(), or else
 * the bean that Spring Boot's WebSocketMessagingAutoConfiguration selects, or else the app's
 * registration.taskExecutor().
 */
#include "lab/tools/import/project/spring/stomp.h"

#include <string.h>

#include "lab/base/files/alloc.h"

#define BOOT_SELECTS_EXECUTOR_SINCE 303U
/* Before this version, Boot's configurer runs last, and so replaces the app's executor() too. */
#define BOOT_KEEPS_EXECUTOR_SINCE 304U

static bool stomp_keeps_executor(const struct compose_service *service)
{
    return service->spring->version == 0 || service->spring->version >= BOOT_KEEPS_EXECUTOR_SINCE;
}

static const char *stomp_remedy(const struct compose_service *service)
{
    if (!stomp_keeps_executor(service))
        return tr(service->import->language,
                  "Upgrade to Spring Boot 3.4, and give each channel its own pool with "
                  "registration.executor(pool)",
                  "Spring Boot 3.4로 올린 뒤 registration.executor(pool)로 채널마다 별도의 풀을 "
                  "지정하세요");
    return tr(service->import->language,
              "Give each channel its own pool with registration.executor(pool)",
              "registration.executor(pool)로 채널마다 별도의 풀을 지정하세요");
}

/* Returns a mention of the feature whose pool has this bean name, or any name if it is NULL. If
 * several classes configure a channel, one that calls executor() wins. */
static const struct mention *stomp_find_mention(const struct compose_service *service,
                                                enum spring_feature feature, const char *bean)
{
    const struct mentions *mentions = &service->spring->app.mentions;
    const struct mention *found = NULL;
    for (uint32_t i = 0; i < mentions->count; i++)
        if (mentions->rows[i].feature == feature &&
            (!bean || strcmp(mentions->rows[i].pool.bean, bean) == 0) &&
            (!found || mentions->rows[i].pool.is_explicit))
            found = &mentions->rows[i];
    return found;
}

/* Boot selects the only AsyncTaskExecutor, or else the one named applicationTaskExecutor. Returns
 * false if the sources cannot decide that. `selected` has no file if Boot selects nothing. */
static bool stomp_select_bean(const struct compose_service *service, struct mention *selected)
{
    const struct spring *spring = service->spring;
    char mode[PROPERTY_VALUE_BYTES];
    unsigned count = 0, certain_count = 0;
    if (spring->version != 0 && spring->version < BOOT_SELECTS_EXECUTOR_SINCE)
        return true;
    for (uint32_t i = 0; i < spring->app.mentions.count; i++) {
        const struct mention *bean = &spring->app.mentions.rows[i];
        if (!bean->pool.is_async_task_executor)
            continue;
        *selected = *bean;
        if (strcmp(bean->pool.bean, "applicationTaskExecutor") == 0)
            return !bean->pool.is_conditional;
        count++;
        certain_count += !bean->pool.is_conditional;
    }
    if (count > 1)
        *selected = (struct mention){0};
    /* This mode and Spring Integration each make Boot declare such a bean itself. */
    if (import_has(spring_value(service, "spring.task.execution.mode", mode), "force"))
        return false;
    return certain_count > 1 ||
           (certain_count == count && !spring_depends_on(service, "starter-integration"));
}

static void stomp_report_ignored(const struct compose_service *service, const char *parameter,
                                 const struct mention *setting, const struct mention *bean)
{
    /* One finding covers both channels. */
    if (facts_find(&service->import->facts, service->import->component, FACT_NO_EFFECT,
                   "inbound_threads"))
        return;
    struct fact *fact =
        import_fact(service->import, FACT_NO_EFFECT, parameter, setting->source, "%s",
                    setting->pool.is_explicit ? "executor()" : "taskExecutor()");
    fact_explain(service->import, fact, bean->source,
                 tr(service->import->language,
                    "Spring Boot runs this STOMP channel on the app's AsyncTaskExecutor bean, and "
                    "ignores this setting.",
                    "Spring Boot가 이 STOMP 채널을 앱의 AsyncTaskExecutor 빈에서 실행하므로 "
                    "이 설정은 무시됩니다."));
    fact->remedy = xstrdup(stomp_remedy(service));
}

static void stomp_report_selected(const struct compose_service *service, const struct mention *bean)
{
    import_assume(service->import,
                  tr(service->import->language,
                     "Spring Boot 3.3 and later run the STOMP channels of %s on its bean %s "
                     "(%s:%u), and ignore taskExecutor(). %s.",
                     "Spring Boot 3.3부터 %s의 STOMP 채널은 %s 빈(%s:%u)에서 실행되며 "
                     "taskExecutor() 설정은 무시됩니다. %s."),
                  service->name, bean->pool.bean, path_base(bean->source.file), bean->source.line,
                  stomp_remedy(service));
}

static void stomp_apply_size(const struct compose_service *service,
                             struct component_settings *settings, const char *parameter,
                             struct mention *used)
{
    char size[PROPERTY_VALUE_BYTES];
    properties_value(&service->spring->properties, &(struct property){.value = used->pool.size},
                     size);
    if (!size[0] || !component_settings_try(settings, parameter, size)) {
        import_unknown_fact(service->import, parameter, NULL, used->source,
                            tr(service->import->language, "the size of this pool was not read",
                               "이 풀의 크기를 읽지 못함"));
        import_assume_setting(service->import, parameter,
                              tr(service->import->language,
                                 "%s=auto: The size of this STOMP pool of %s is unknown (%s:%u), "
                                 "so the model uses two threads per core.",
                                 "%s=auto: %s의 STOMP 풀 크기를 알 수 없어(%s:%u) 코어당 스레드 "
                                 "2개로 가정합니다."),
                              parameter, service->name, path_base(used->source.file),
                              used->source.line);
        return;
    }
    import_fact(service->import, parameter, NULL, used->source, "corePoolSize: %s", size);
    if (used->pool.can_grow)
        import_assume(service->import,
                      tr(service->import->language,
                         "The STOMP pools of %s keep their core size and have unbounded queues. A "
                         "real pool with a full queue grows to maxPoolSize, and then rejects "
                         "messages.",
                         "%s의 STOMP 풀은 코어 크기를 유지하고 큐에 한도가 없다고 가정합니다. 실제 "
                         "풀은 큐가 가득 차면 maxPoolSize까지 늘어난 뒤 메시지를 거절합니다."),
                      service->name);
}

/* Returns the pool of a channel. It has no file if the channel keeps Spring's default. */
static struct mention stomp_find_pool(const struct compose_service *service,
                                      enum spring_feature channel, const char *parameter)
{
    struct mention selected = {0};
    const bool is_decided = stomp_select_bean(service, &selected);
    const struct mention *setting = stomp_find_mention(service, channel, NULL);
    const bool is_explicit = setting && setting->pool.is_explicit && stomp_keeps_executor(service);
    if (!is_explicit && !is_decided)
        return (struct mention){.source = selected.source.file
                                              ? selected.source
                                              : spring_feature(service, FEATURE_STOMP)};
    if (!is_explicit && selected.source.file) {
        stomp_report_selected(service, &selected);
        /* A pool that the channel refers to by a name may be the selected bean itself. */
        if (setting && !setting->pool.is_shared &&
            strcmp(setting->pool.bean, selected.pool.bean) != 0 && service->spring->version != 0)
            stomp_report_ignored(service, parameter, setting, &selected);
        return selected;
    }
    if (!setting)
        return selected;
    const struct mention *bean =
        stomp_find_mention(service, FEATURE_EXECUTOR_BEAN, setting->pool.bean);
    return bean ? *bean : *setting;
}

void spring_stomp_pools_import(const struct compose_service *service,
                               struct component_settings *settings)
{
    struct mention inbound = stomp_find_pool(service, FEATURE_STOMP_INBOUND, "inbound_threads");
    struct mention outbound = stomp_find_pool(service, FEATURE_STOMP_OUTBOUND, "outbound_threads");
    if (inbound.source.file)
        stomp_apply_size(service, settings, "inbound_threads", &inbound);
    if (outbound.source.file)
        stomp_apply_size(service, settings, "outbound_threads", &outbound);
    if (inbound.pool.is_shared && strcmp(inbound.pool.bean, outbound.pool.bean) == 0)
        import_assume(service->import,
                      tr(service->import->language,
                         "Both STOMP channels of %s share the pool %s. The model gives each "
                         "channel a pool of that size, so the real app can be slower.",
                         "%s의 두 STOMP 채널은 %s 풀을 공유합니다. 모델에서는 채널마다 같은 크기의 "
                         "풀을 두므로 실제 앱은 더 느릴 수 있습니다."),
                      service->name, inbound.pool.bean);
}
