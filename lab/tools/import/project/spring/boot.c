/*
 * Lists which versions of Spring Boot read which keys, and reports the keys that have no effect in
 * an app's version.
 */
#include "lab/tools/import/project/spring/boot.h"

#include "lab/base/files/alloc.h"

#define ANY_LATER_VERSION 9999U
#define RETRY             "spring.rabbitmq.listener.simple.retry."

/* Returns the line of the first of the words "a|b" that the text has, or 0.  With a file, `text` is
 * one of its two texts, and only the code of the active profiles counts. */
static uint32_t find_words_line(const char *text, const char *words, const struct source_file *file,
                                const struct properties *properties)
{
    for (const char *end = text ? text + strlen(text) : NULL; text && *words;) {
        size_t bytes = strcspn(words, "|");
        for (const char *at = text; (at = memmem(at, (size_t)(end - at), words, bytes)) != NULL;
             at++)
            if (!file || properties_condition_matches(
                             properties, source_profile_at(file, file->code + (at - text))))
                return import_line_number(text, at);
        words += bytes + (words[bytes] != 0);
    }
    return 0;
}

struct source_line spring_code_find(const struct compose *compose,
                                    const struct compose_service *service, const char *words,
                                    bool with_strings)
{
    const struct spring_app *app = &service->spring->app;
    for (uint32_t m = 0; m < app->count; m++)
        for (uint32_t i = 0; i < app->modules[m]->count; i++) {
            const char *path = compose->modules->project->paths[app->modules[m]->first + i];
            char *text = import_has(path_base(path), ".java|.kt") ? project_read(path) : NULL;
            uint32_t line = find_words_line(text, words, NULL, NULL);
            struct source_file file;
            free(text);
            if (line == 0 || !source_open(&file, path)) /* Most files need no tokenizing. */
                continue;
            line = find_words_line(with_strings ? file.text : file.code, words, &file,
                                   &service->spring->properties);
            source_close(&file);
            if (line != 0)
                return (struct source_line){path, line};
        }
    return (struct source_line){0};
}

/* A placeholder, @Value or @ConfigurationProperties can read any key, whatever Spring Boot does. */
static bool is_read_by_app(const struct compose *compose, const struct compose_service *service,
                           const struct property *property, const char *name)
{
    const struct properties *properties = &service->spring->properties;
    char words[1024];
    struct text text = TEXT_CLEARED(words);
    text_printf(&text, "%s|%s", name, property->name);
    for (uint32_t i = 0; i < properties->active_count; i++)
        if (properties->active[i] != property && import_has(properties->active[i]->value, words))
            return true;
    for (const char *dot = strchr(name, '.'); (dot = strchr(dot + 1, '.')) != NULL;)
        text_printf(&text, "|\"%.*s\"", (int)(dot - name), name);
    return spring_code_find(compose, service, words, true).file != NULL;
}

/* Only a number or a duration is shown, because any other value could be a secret. */
static void no_effect_fact_add(struct compose *compose, const struct compose_service *service,
                               const struct property *property, const char *target,
                               struct bypass bypass)
{
    char value[PROPERTY_VALUE_BYTES];
    bool is_safe_to_show = spring_duration_parse(
        properties_value(&service->spring->properties, property, value), &(uint64_t){0});
    compose_variable(service, property->name);
    struct fact *fact =
        import_fact(compose->import, FACT_NO_EFFECT, target, property->source, "%s%s%s",
                    property->name, is_safe_to_show ? ": " : "", is_safe_to_show ? value : "");
    fact_explain(compose->import, fact, bypass.source, bypass.detail);
    fact->remedy = xstrdup(bypass.fix);
}

bool boot_setting_mark_bypassed(struct compose *compose, const struct compose_service *service,
                                const char *name, const char *target, struct bypass bypass)
{
    const struct property *property = properties_find(&service->spring->properties, name);
    if (property && is_read_by_app(compose, service, property, name))
        return false;
    if (property)
        no_effect_fact_add(compose, service, property, target, bypass);
    return true;
}

/* The versions from `first` to `last` read the keys that start with `prefix`.  A key is read only
 * if all rows that match it agree. */
static const struct key_range {
    const char *prefix, *replacement;
    uint32_t first, last;
} key_ranges[] = {
    {"spring.redis.", "spring.data.redis.", 0, 299},
    {"spring.data.redis.lettuce.read-from", NULL, 305, ANY_LATER_VERSION},
    {"spring.data.redis.lettuce.cluster.refresh.adaptive", NULL, 0, 400},
    {"spring.data.redis.", "spring.redis.", 300, ANY_LATER_VERSION},
    {"server.tomcat.max-threads", "server.tomcat.threads.max", 0, 204},
    {"server.tomcat.min-spare-threads", "server.tomcat.threads.min-spare", 0, 204},
    {"server.tomcat.threads.max", "server.tomcat.max-threads", 203, ANY_LATER_VERSION},
    {"server.connection-timeout", "server.tomcat.connection-timeout", 0, 202},
    {"server.session.timeout", "server.servlet.session.timeout", 0, 199},
    {"server.shutdown", NULL, 203, ANY_LATER_VERSION},
    {"spring.datasource.maximum-pool-size", "spring.datasource.hikari.maximum-pool-size", 0, 199},
    {"spring.datasource.connection-timeout", "spring.datasource.hikari.connection-timeout", 0, 199},
    {"spring.rabbitmq.listener.prefetch", "spring.rabbitmq.listener.simple.prefetch", 0, 199},
    {"spring.rabbitmq.listener.concurrency", "spring.rabbitmq.listener.simple.concurrency", 0, 199},
    {RETRY "max-attempts", RETRY "max-retries", 0, 399},
    {RETRY "max-retries", RETRY "max-attempts", 400, ANY_LATER_VERSION},
    {"spring.threads.virtual.enabled", NULL, 302, ANY_LATER_VERSION},
    {"spring.http.client.", "spring.http.clients.", 304, 399},
    {"spring.http.reactiveclient.", "spring.http.clients.", 305, 399},
    {"spring.http.clients.", "spring.http.client.", 400, ANY_LATER_VERSION},
    {"feign.client.", "spring.cloud.openfeign.client.", 0, 299},
    {"spring.cloud.openfeign.client.", "feign.client.", 300, ANY_LATER_VERSION}};

/* Returns the first row that excludes the key for this version, or NULL. If the version is
 * unknown, only keys that Spring Boot 3 has dropped are excluded. */
static const struct key_range *excluding_range_find(const char *name, uint32_t version)
{
    for (size_t i = 0; i < sizeof key_ranges / sizeof *key_ranges; i++) {
        const struct key_range *range = &key_ranges[i];
        if (strncmp(name, range->prefix, strlen(range->prefix)) == 0 &&
            (version == 0 ? range->last < 399 : version < range->first || version > range->last))
            return range;
    }
    return NULL;
}

static void obsolete_key_fact_add(struct compose *compose, const struct compose_service *service,
                                  const struct property *property, const char *target,
                                  const char *new_key, bool was_removed)
{
    const struct spring *spring = service->spring;
    char detail[100], fix[300], value[PROPERTY_VALUE_BYTES], new_key_value[PROPERTY_VALUE_BYTES];
    /* If an app sets both the old and the new key, there is nothing to report unless their
     * numbers differ. */
    properties_value(&spring->properties, property, value);
    /* Attempts include the first one and retries do not, so the number changes with the key. */
    const int difference = strcmp(new_key, RETRY "max-retries") == 0    ? -1
                           : strcmp(new_key, RETRY "max-attempts") == 0 ? 1
                                                                        : 0;
    const bool is_value_adjusted = difference != 0 && value[0] && strlen(value) < 9 &&
                                   value[strspn(value, "0123456789")] == 0 &&
                                   strtol(value, NULL, 10) + difference >= 0;
    if (is_value_adjusted)
        snprintf(value, sizeof value, "%ld", strtol(value, NULL, 10) + difference);
    if (new_key[0] && spring_value(service, new_key, new_key_value)[0] &&
        (strcmp(value, new_key_value) == 0 || !spring_duration_parse(value, &(uint64_t){0})))
        return;
    text_printf(&TEXT_CLEARED(detail),
                TR("With Spring Boot %u.%u, nothing reads this key.",
                   "Spring Boot %u.%u 버전에서는 이 키를 읽지 않습니다."),
                spring->version / 100, spring->version % 100);
    if (is_value_adjusted)
        text_printf(&TEXT_CLEARED(fix), TR("Replace it with %s: %s", "대신 %s: %s 사용"), new_key,
                    value);
    else
        text_printf(&TEXT_CLEARED(fix),
                    new_key[0]    ? TR("Rename the key to %s", "키를 %s(으)로 변경")
                    : was_removed ? TR("Delete the key%s", "키 삭제%s")
                                  : TR("Upgrade Spring Boot, or delete the key%s",
                                       "Spring Boot를 올리거나 키 삭제%s"),
                    new_key);
    no_effect_fact_add(compose, service, property, target,
                       (struct bypass){{spring->version_file, spring->version_line}, detail, fix});
}

const struct property *boot_setting_find(struct compose *compose,
                                         const struct compose_service *service, const char *name,
                                         const char *key, const char *target)
{
    const struct spring *spring = service->spring;
    const struct property *property = properties_find(&spring->properties, name);
    const struct key_range *range = excluding_range_find(name, spring->version);
    if (!property || !range || spring_depends_on(service, "properties-migrator"))
        return property;
    char text[300] = "";
    if (spring->version != 0 && !is_read_by_app(compose, service, property, name)) {
        /* Spring Boot has neither form of the HTTP client keys before 3.4. */
        if (range->replacement && (spring->version >= 304 || !strstr(name, "spring.http.")))
            snprintf(text, sizeof text, "%s%s", range->replacement, name + strlen(range->prefix));
        obsolete_key_fact_add(compose, service, property, target ? target : key, text,
                              spring->version > range->last);
        return NULL;
    }
    snprintf(text, sizeof text,
             spring->version == 0
                 ? TR("only older versions of Spring Boot read %s, and the version was not found",
                      "%s 키는 예전 Spring Boot만 읽는데 버전을 찾지 못함")
                 : TR("Spring Boot does not read %s, but the app may read it itself",
                      "%s 키는 Spring Boot가 읽지 않지만 앱이 직접 읽을 수 있음"),
             name);
    if (key)
        import_unknown_fact(compose->import, key, target, property->source, text);
    return property;
}

void boot_facts_add(struct compose *compose, const struct compose_service *service)
{
    const struct spring *spring = service->spring;
    const char *names = "spring.redis.host spring.data.redis.host server.connection-timeout "
                        "server.tomcat.min-spare-threads server.session.timeout "
                        "spring.rabbitmq.listener.prefetch spring.rabbitmq.listener.concurrency";
    char name[64];
    if (spring->version != 0)
        import_fact(compose->import, FACT_BOOT_VERSION, NULL,
                    (struct source_line){spring->version_file, spring->version_line}, "%u.%u",
                    spring->version / 100, spring->version % 100)
            ->number = spring->version;
    if (spring->profiles[0])
        import_fact(compose->import, FACT_PROFILE, NULL, service->source, "%s", spring->profiles)
            ->basis = spring->is_profile_assumed ? BASIS_ASSUMED : BASIS_READ;
    if (spring->unread_source.file)
        import_unknown_fact(compose->import, FACT_ANY_PROPERTY, NULL, spring->unread_source,
                            spring->unread_reason);
    /* The search reads every source file, so it runs only for a key that is set. */
    while (text_list_next(&names, name, sizeof name))
        if (properties_find(&spring->properties, name) &&
            (!strstr(name, "redis") ||
             !spring_code_find(compose, service, "ConnectionFactory(|Redisson.create", false).file))
            boot_setting_find(compose, service, name, NULL, NULL);
}
