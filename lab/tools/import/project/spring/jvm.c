/*
 * Collects a container's JVM options in the order that the java launcher applies them, and derives
 * the heap and the collector with the simulator's rules for HotSpot.
 */
#include "lab/tools/import/project/spring/jvm.h"

#include "lab/base/files/alloc.h"
#include "lab/tools/import/common/server_defaults.h"
#include "lab/tools/import/project/compose/world.h"
#include "lab/tools/import/project/spring/chat.h"
#include "sim/server/app/jvm_options.h"
#include "sim/server/jvm/ergonomics.h"

#define MIB                  (UINT64_C(1) << 20)
#define JVM_MIN_BYTES        (192 * MIB) /* A lower limit leaves no room for a JVM's own 92 MiB. */
#define HEAP_ALIGNMENT_BYTES (2 * MIB)
/* Other options do not affect memory or speed, and a property could be a secret. */
#define TUNING_PREFIXES "-XX: -Xm -Xss -Xlog -Xint -Xcomp -javaagent -agentlib -agentpath"
#define BLANKS          " \t\r\n\"'"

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
            variable->is_consumed || import_has(variable->value, "-Xm|-XX:|max-old-space-size=");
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

static bool is_tuning_option(const struct variable *option)
{
    char prefix[16];
    for (const char *rest = TUNING_PREFIXES; text_list_next(&rest, prefix, sizeof prefix);)
        if (option->value[0] == 'j' && strncmp(option->name, prefix, strlen(prefix)) == 0)
            return true;
    return false;
}

/* Applies the options, and names those that have no effect on the model. An option that OpenJDK 17
 * refuses is no error, because the image may have another version. Returns how many there are. */
static unsigned tuning_options_read(const struct compose *compose,
                                    const struct compose_service *service,
                                    const struct variables *words, struct jvm_options *options)
{
    char names[600];
    struct text unused = TEXT_CLEARED(names);
    unsigned count = 0;
    for (uint32_t i = 0; i < words->count; i++) {
        const char *word = words->rows[i].name;
        const unsigned ignored_count = options->ignored_count;
        if (!is_tuning_option(&words->rows[i]))
            continue;
        count++;
        if (app_jvm_option_read(options, word) && options->ignored_count == ignored_count)
            continue;
        /* The value is left out, because an agent's arguments can contain a key. */
        text_printf(&unused, "%s%.*s", unused.used > 0 ? " " : "",
                    (int)strcspn(word, strncmp(word, "-XX:", 4) == 0 ? "=" : "=:"), word);
    }

    if (unused.used > 0)
        import_note(compose->import,
                    TR("These JVM options of %s are not simulated: %s",
                       "%s의 다음 JVM 옵션은 시뮬레이션하지 않습니다: %s"),
                    service->name, names);
    return count;
}

static void unread_options_note(const struct compose *compose,
                                const struct compose_service *service)
{
    if (spring_depends_on(service, "jvmFlags|applicationDefaultJvmArgs|JAVA_TOOL_OPTIONS") ||
        (spring_depends_on(service, "bootRun|<jvmArguments>") && spring_depends_on(service, "-Xm")))
        import_note(compose->import,
                    TR("The JVM options in the build file of %s were not read. Set heap=, "
                       "initial_heap= and gc= to model them.",
                       "%s의 빌드 파일에 있는 JVM 옵션은 읽지 않았습니다. 모델에 반영하려면 heap=, "
                       "initial_heap=, gc= 값을 지정하세요."),
                    service->name);
    if (service->spring && !starts_java(service) &&
        (strstr(service->command, ".sh") || strstr(service->image_command, ".sh")))
        import_note(compose->import,
                    TR("The start script of %s was not read, so its JVM options are missing.",
                       "%s의 시작 스크립트를 읽지 않아 그 안의 JVM 옵션은 반영되지 않았습니다."),
                    service->name);
}

/* HotSpot rounds a size that it has computed up to the heap's alignment. */
static uint64_t heap_align(uint64_t bytes)
{
    if (bytes % MIB == 0)
        return bytes;
    return (bytes / HEAP_ALIGNMENT_BYTES + 1) * HEAP_ALIGNMENT_BYTES;
}

static void heap_write(const struct compose *compose, const struct compose_service *service,
                       struct jvm_options *options)
{
    const struct app_settings *settings = &options->config->settings;
    if (!app_jvm_choose_heap(options) && options->heap_problem) {
        import_note(compose->import,
                    TR("The JVM of %s would not start (%s), but the model does.",
                       "%s의 JVM은 기동하지 못하지만(%s) 모델에서는 기동합니다."),
                    service->name, options->heap_problem);
        options->initial_bytes = 0;
        options->sets_initial_heap = false;
        app_jvm_choose_heap(options);
    }
    const uint64_t heap = heap_align(settings->heap_bytes);
    const uint64_t initial = heap_align(settings->initial_heap_bytes);
    if (heap < MIB || heap > MIB * MIB)
        return;

    const bool has_limit = compose_memory_limit(compose, service) != 0;
    const bool is_auto = service->spring != NULL; /* Its stack chooses the same values. */
    const uint64_t auto_bytes =
        jvm_choose_max_heap(options->config->ram_bytes, JVM_MAX_RAM_PERCENT, JVM_MIN_RAM_PERCENT);
    if (!is_auto || options->sets_max_heap || settings->heap_bytes != auto_bytes)
        plan_write_setting(compose->import->world, "heap", heap, UNIT_SIZE);
    else if (!has_limit && spring_chat_is_enabled(service))
        import_assume_setting(compose->import, "heap", "%s",
                              TR("The files set no heap size and no memory limit, so "
                                 "the JVM takes a quarter of the memory of the model's host.",
                                 "파일에 힙 크기와 메모리 한도가 없으므로 JVM은 모델 "
                                 "호스트 메모리의 4분의 1을 사용합니다."));
    if (options->sets_initial_heap || (!is_auto && initial >= MIB))
        plan_write_setting(compose->import->world, "initial_heap", initial, UNIT_SIZE);
}

static void collector_write(const struct compose *compose, const struct compose_service *service,
                            const struct jvm_options *options)
{
    const struct kind *kind = catalog[KIND_SERVER];
    if (!app_jvm_choose_collector(options)) {
        import_note(compose->import,
                    TR("The JVM of %s would not start with several collectors, but the model does.",
                       "%s의 JVM은 GC를 여러 개 지정해 기동하지 못하지만 모델에서는 기동합니다."),
                    service->name);
        return;
    }

    const uint32_t collector = options->config->settings.collector;
    char name[16];
    value_add_exact(&TEXT_CLEARED(name), collector, UNIT_CHOICE,
                    kind->parameters[parameter_find(kind, "gc")].named);
    if (options->collectors != 0 ||
        (!service->spring && collector != server_defaults_get(NULL, "gc")))
        fprintf(compose->import->world, " gc=%s", name);
}

/* Returns false if nothing shows that the container runs a JVM. */
static bool jvm_settings_write(const struct compose *compose, const struct compose_service *service,
                               const struct variables *words)
{
    const uint64_t limit = compose_memory_limit(compose, service);
    const unsigned cores = (compose_cpu_limit(compose, service) + 99) / 100;
    struct app_config *config = xcalloc(1, sizeof *config);
    config->ram_bytes = limit != 0 ? limit : server_defaults_get_host("ram");
    config->cores = cores != 0 ? cores : server_defaults_get_host("cores");

    struct jvm_options options = app_jvm_options_init(config);
    const bool is_jvm = tuning_options_read(compose, service, words, &options) > 0 || service->jvm;
    if (is_jvm) {
        heap_write(compose, service, &options);
        collector_write(compose, service, &options);
        unread_options_note(compose, service);
    }
    free(config);
    return is_jvm;
}

static void other_runtime_settings_write(const struct compose *compose,
                                         const struct compose_service *service,
                                         const struct variables *words)
{
    FILE *out = compose->import->world;
    const char *old_space_size = option_find(words, "--max-old-space-size=");
    const uint64_t limit = compose_memory_limit(compose, service);
    const uint64_t heap =
        old_space_size ? (strtoull(old_space_size, NULL, 10) % MIB) * MIB : limit / MIB / 4 * MIB;
    if (heap < MIB)
        return;
    plan_write_setting(out, "heap", heap, UNIT_SIZE);
    if (limit == 0 || limit >= JVM_MIN_BYTES)
        return;

    plan_write_setting(out, "base_heap", limit / 32, UNIT_SIZE);
    plan_write_setting(out, "base_memory", limit / 4, UNIT_SIZE);
    compose_report_skipped(
        compose, service->line, service->name,
        "the memory limit is too small for a JVM, so base_heap and base_memory are estimates",
        "메모리 한도가 JVM을 실행하기에 너무 작아 base_heap과 base_memory에 추정값을 넣었습니다");
}

void jvm_write_heap_settings(const struct compose *compose, const struct compose_service *service)
{
    struct variables words = {0};
    jvm_options_collect(service, &words);
    if (!jvm_settings_write(compose, service, &words))
        other_runtime_settings_write(compose, service, &words);
    variables_free(&words);
}
