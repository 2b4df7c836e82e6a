/*
 * Collects a container's JVM options in the order that the java launcher applies them, and derives
 * the heap size, using HotSpot's rule for the default.
 */
#include "lab/tools/import/project/spring/jvm.h"

#include "lab/base/files/alloc.h"
#include "lab/tools/import/project/compose/world.h"

#define TR(en, ko)    tr(compose->import->language, en, ko)
#define MIB           (UINT64_C(1) << 20)
#define JVM_MIN_BYTES (192 * MIB) /* A lower limit leaves no room for a JVM's own 92 MiB. */
/* HotSpot's MaxHeapSize before it is adjusted to the available memory. */
#define DEFAULT_HEAP_BYTES (126 * MIB)
#define BLANKS             " \t\r\n\"'"

/* Returns what follows the program `java` in a command, or NULL. */
static const char *find_java_arguments(const char *command)
{
    for (const char *at = command; (at = strstr(at, "java ")) != NULL; at++)
        if (at == command || strchr(BLANKS "/", at[-1]))
            return at + strlen("java ");
    return NULL;
}

static bool starts_java(const struct compose_service *service)
{
    return find_java_arguments(service->command) ||
           (find_java_arguments(service->image_command) && !strstr(service->command, ".sh "));
}

/* The arguments after the jar go to the application, even if they look like JVM options. */
static void arguments_add(struct variables *options, const char *arguments,
                          struct source_line source, bool *is_after_jar)
{
    while (arguments && *(arguments += strspn(arguments, BLANKS)) != 0) {
        char *argument = xstrndup(arguments, strcspn(arguments, BLANKS));
        size_t bytes = strlen(argument);
        arguments += bytes;
        if (argument[0] == '-') {
            variables_add(options, argument, *is_after_jar ? "app" : "jvm");
            options->rows[options->count - 1].file = source.file;
            options->rows[options->count - 1].line = source.line;
        } else if (bytes > 4 && import_has(argument + bytes - 4, ".jar|.war") &&
                   options->count > 0 && variables_find(options, "-jar")) {
            *is_after_jar = true;
        }
        free(argument);
    }
}

static void variable_add(const struct compose_service *service, struct variables *options,
                         const char *name)
{
    for (uint32_t i = service->environment.count; i-- > 0;) {
        struct variable *variable = &service->environment.rows[i];
        if (strcmp(variable->name, name) != 0)
            continue;
        variable->is_consumed =
            variable->is_consumed ||
            import_has(variable->value, "-Xmx|RAMPercentage=|max-old-space-size=");
        arguments_add(options, variable->value, compose_variable_source(service, variable),
                      &(bool){false});
        return;
    }
}

static bool is_read_by_jvm(const char *name)
{
    return import_has(name, "JAVA_TOOL_OPTIONS|JDK_JAVA_OPTIONS") ||
           strcmp(name, "_JAVA_OPTIONS") == 0;
}

void jvm_options_collect(const struct compose_service *service, struct variables *options)
{
    const struct variables *environment = &service->environment;
    char *expanded = variables_expand(environment, service->command);
    bool is_after_jar = false;
    variable_add(service, options, "JAVA_TOOL_OPTIONS");
    variable_add(service, options, "JDK_JAVA_OPTIONS");
    /* A start script that was not read probably passes on the variables that hold options. */
    for (uint32_t i = 0; i < environment->count; i++) {
        struct variable *variable = &environment->rows[i];
        if (!starts_java(service) && !is_read_by_jvm(variable->name))
            variable_add(service, options, variable->name);
        else if (variable->value[0] == '-' && (strstr(service->image_command, variable->value) ||
                                               strstr(service->command, variable->name)))
            variable->is_consumed = true;
    }
    if (!find_java_arguments(service->command))
        arguments_add(options, service->image_command, service->image_command_source,
                      &is_after_jar);
    arguments_add(options, expanded ? expanded : service->command, service->source, &is_after_jar);
    variable_add(service, options, "_JAVA_OPTIONS");
    free(expanded);
}

static void variable_report_unread(const struct compose *compose,
                                   const struct compose_service *service,
                                   const struct variable *variable, struct source_line command)
{
    struct fact *fact =
        import_fact(compose->import, FACT_NO_EFFECT, NULL,
                    compose_variable_source(service, variable), "%s", variable->name);
    fact_explain(compose->import, fact, command,
                 TR("The container starts java without this variable. The JVM itself reads "
                    "JAVA_TOOL_OPTIONS.",
                    "컨테이너는 이 변수 없이 java를 실행합니다. JVM이 직접 읽는 변수는 "
                    "JAVA_TOOL_OPTIONS입니다."));
    fact->remedy = xstrdup(
        TR("Rename the variable to JAVA_TOOL_OPTIONS", "변수 이름을 JAVA_TOOL_OPTIONS로 변경"));
}

void jvm_variables_check(const struct compose *compose, const struct compose_service *service)
{
    bool has_own_command = find_java_arguments(service->command) != NULL;
    for (uint32_t i = 0; i < service->environment.count; i++) {
        const struct variable *variable = &service->environment.rows[i];
        if (!import_has(variable->name, "JAVA_OPT|JVM_OPT|JAVA_ARGS|JVM_ARGS") ||
            is_read_by_jvm(variable->name) || variable->value[0] != '-' ||
            variables_find(&service->environment, variable->name) != variable->value)
            continue;
        if (!starts_java(service))
            import_assume(compose->import,
                          TR("The image of %s passes %s to the JVM.",
                             "%s 이미지는 %s 값을 JVM에 전달합니다."),
                          service->name, variable->name);
        /* Without a build context, the Dockerfile is only a guess. */
        else if (!strstr(service->command, variable->name) &&
                 !strstr(service->image_command, variable->name) &&
                 !strstr(service->command, variable->value) &&
                 (has_own_command ||
                  (service->context && !strstr(service->image_command, variable->value))) &&
                 !import_has(service->image_command, ".sh "))
            variable_report_unread(compose, service, variable,
                                   has_own_command ? service->source
                                                   : service->image_command_source);
    }
}

/* Returns what follows the last option of the JVM that starts with `prefix`, or NULL. */
static const char *option_find(const struct variables *options, const char *prefix)
{
    for (uint32_t i = options->count; i-- > 0;)
        if (options->rows[i].value[0] == 'j' &&
            strncmp(options->rows[i].name, prefix, strlen(prefix)) == 0)
            return options->rows[i].name + strlen(prefix);
    return NULL;
}

static uint64_t percentage_of(uint64_t bytes, const char *option, uint64_t default_percent)
{
    uint64_t percent = option ? strtoull(option, NULL, 10) : 0;
    return bytes / MIB * (percent > 0 && percent <= 100 ? percent : default_percent) / 100 * MIB;
}

/* MinRAMPercentage sets the maximum heap of a small container, despite its name. */
static uint64_t default_heap_bytes(const struct variables *options, uint64_t limit, bool is_jvm)
{
    const char *max_percentage = option_find(options, "-XX:MaxRAMPercentage=");
    uint64_t memory = limit || !max_percentage ? limit : 4096 * MIB,
             max_ram_heap = percentage_of(memory, max_percentage, 25),
             min_ram_heap =
                 percentage_of(memory, option_find(options, "-XX:MinRAMPercentage="), 50);
    if (!is_jvm && !max_percentage)
        return max_ram_heap;
    if (min_ram_heap < DEFAULT_HEAP_BYTES)
        return min_ram_heap;
    return max_ram_heap > DEFAULT_HEAP_BYTES ? max_ram_heap : DEFAULT_HEAP_BYTES;
}

void jvm_write_heap_settings(const struct compose *compose, const struct compose_service *service)
{
    FILE *out = compose->import->world;
    struct variables options = {0};
    jvm_options_collect(service, &options);
    const char *xmx = option_find(&options, "-Xmx"),
               *old_space_size = option_find(&options, "--max-old-space-size=");
    bool is_jvm = xmx || service->jvm;
    uint64_t limit = compose_memory_limit(compose, service);
    uint64_t heap = xmx              ? compose_parse_size(xmx)
                    : old_space_size ? (strtoull(old_space_size, NULL, 10) % MIB) * MIB
                                     : default_heap_bytes(&options, limit, is_jvm);
    variables_free(&options);
    if (heap < MIB || heap > MIB * MIB)
        return;
    plan_write_setting(out, "heap", heap, UNIT_SIZE);
    if (limit == 0 || limit >= JVM_MIN_BYTES || is_jvm)
        return;
    plan_write_setting(out, "base_heap", limit / 32, UNIT_SIZE);
    plan_write_setting(out, "base_memory", limit / 4, UNIT_SIZE);
    compose_report_skipped(
        compose, service->line, service->name,
        "the memory limit is too small for a JVM, so base_heap and base_memory are estimates",
        "메모리 한도가 JVM을 실행하기에 너무 작아 base_heap과 base_memory에 추정값을 넣었습니다");
}
