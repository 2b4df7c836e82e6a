/* Reads JAVA_OPTS as the `java` launcher and HotSpot 17 do, and chooses the heap's defaults. */
#include "sim/server/app/jvm_options.h"

#include <string.h>

#include "sim/engine/ascii.h"
#include "sim/engine/minmax.h"
#include "sim/engine/str.h"
#include "sim/server/jvm/ergonomics.h"

#define JVM_NOT_CREATED                                                                            \
    "\nError: Could not create the Java Virtual Machine.\n"                                        \
    "Error: A fatal exception has occurred. Program will exit."
#define JVM_INIT_ERROR "Error occurred during initialization of VM\n"

#define JVM_MIB       (UINT64_C(1) << 20)
#define JVM_STACK_MIN (UINT64_C(136) * 1024)

#include "sim/server/app/jvm_flags.def"

static const struct {
    const char *flag, *category;
    const char *const *names;
} jvm_locks[] = {{"UnlockDiagnosticVMOptions", "diagnostic", jvm_diagnostic_flags},
                 {"UnlockExperimentalVMOptions", "experimental", jvm_experimental_flags}};

static const struct {
    const char *flag;
    enum collector collector;
    bool is_simulated;
} jvm_collectors[] = {{"UseG1GC", GC_G1, true},
                      {"UseSerialGC", GC_SERIAL, true},
                      {"UseParallelGC", GC_PARALLEL, true},
                      {"UseZGC", GC_G1, false},
                      {"UseShenandoahGC", GC_G1, false}};

static const char *jvm_after(const char *word, const char *prefix)
{
    if (strncmp(word, prefix, strlen(prefix)) != 0)
        return NULL;
    return word + strlen(prefix);
}

static bool jvm_table_has(const char *const *lists, const char *name)
{
    for (; *lists != NULL; lists++)
        if (word_listed(name, *lists))
            return true;
    return false;
}

static bool jvm_reject(struct jvm_options *options, const char *template, const char *word)
{
    char line[APP_MESSAGE_BYTES / 2];
    TEXT_TEMPLATE(&TEXT(line), template, word);
    return app_config_fail(options->config, APP_PROBLEM_JVM, "%s" JVM_NOT_CREATED, line);
}

static void jvm_ignore(struct jvm_options *options, const char *word)
{
    options->ignored_count++;
    app_config_ignore(options->config, word, "");
}

/* A size is a whole number with an optional k, m, g or t. */
static bool jvm_parse_size(const char *at, uint64_t *bytes)
{
    static const char units[] = "kmgt";
    if (!ascii_is_digit(*at))
        return false;
    for (*bytes = 0; ascii_is_digit(*at); at++) {
        if (*bytes > UINT64_MAX / 10 - 1)
            return false;
        *bytes = *bytes * 10 + (uint64_t)(*at - '0');
    }
    if (*at == '\0')
        return true;

    const char *unit = strchr(units, ascii_lower(*at));
    if (unit == NULL || at[1] != '\0')
        return false;
    const unsigned shift = 10 * (unsigned)(unit - units + 1);
    const bool fits = *bytes <= UINT64_MAX >> shift;
    *bytes <<= shift;
    return fits;
}

static bool jvm_parse_decimal(const char *at, uint64_t *number)
{
    if (!ascii_is_digit(*at))
        return false;
    for (*number = 0; ascii_is_digit(*at) && *number < UINT32_MAX; at++)
        *number = *number * 10 + (uint64_t)(*at - '0') * JVM_PERCENT_ONE;

    at += *at == '.';
    for (unsigned unit = JVM_PERCENT_ONE / 10; ascii_is_digit(*at); at++, unit /= 10)
        *number += (uint64_t)(*at - '0') * unit;
    return *at == '\0';
}

static bool jvm_parse_percent(const char *at, uint64_t *percent)
{
    uint64_t number = 0;
    if (!jvm_parse_decimal(at, &number) || number > UINT64_C(100) * JVM_PERCENT_ONE)
        return false;
    *percent = number;
    return true;
}

/* --- -XX options ------------------------------------------------------------------------------ */

static void jvm_read_switch(struct jvm_options *options, const char *word, const char *name,
                            bool is_on)
{
    bool is_simulated = false;
    for (unsigned i = 0; i < sizeof jvm_collectors / sizeof *jvm_collectors; i++) {
        if (strcmp(name, jvm_collectors[i].flag) != 0)
            continue;
        options->collectors = (options->collectors & ~(1u << i)) | (unsigned)is_on << i;
        is_simulated = jvm_collectors[i].is_simulated && is_on;
    }
    if (!is_simulated)
        jvm_ignore(options, word);
}

/* Returns false if the value is not a number, or out of range. */
static bool jvm_read_number(struct jvm_options *options, const char *word, const char *name,
                            const char *value)
{
    uint64_t number = 0;
    options->sets_max_heap |= word_listed(name, "MaxRAM MaxRAMPercentage");
    options->sets_initial_heap |= word_listed(name, "InitialHeapSize InitialRAMPercentage");
    if (strcmp(name, "MaxRAM") == 0)
        return jvm_parse_size(value, &options->ram_bytes);
    if (strcmp(name, "InitialHeapSize") == 0)
        return jvm_parse_size(value, &options->initial_bytes);
    if (strcmp(name, "MaxRAMPercentage") == 0)
        return jvm_parse_percent(value, &options->max_percent);
    if (strcmp(name, "MinRAMPercentage") == 0)
        return jvm_parse_percent(value, &options->min_percent);
    if (strcmp(name, "InitialRAMPercentage") == 0)
        return jvm_parse_percent(value, &options->initial_percent);

    jvm_ignore(options, word);
    value += *value == '-';
    return jvm_parse_size(value, &number) || jvm_parse_decimal(value, &number);
}

/* Reads a flag that is not a product flag. Its value is not checked. */
static bool jvm_read_locked_flag(struct jvm_options *options, const char *word, const char *flag,
                                 const char *name)
{
    jvm_ignore(options, word);
    for (unsigned i = 0; i < sizeof jvm_locks / sizeof *jvm_locks; i++) {
        if (strcmp(flag, jvm_locks[i].flag) == 0 && *jvm_after(word, "-XX:") == '+')
            options->unlocked |= 1u << i;
        if (!jvm_table_has(jvm_locks[i].names, name))
            continue;
        if ((options->unlocked & 1u << i) != 0 || strcmp(flag, jvm_locks[i].flag) == 0)
            return true;
        return app_config_fail(options->config, APP_PROBLEM_JVM,
                               "Error: VM option '%s' is %s and must be enabled via -XX:+%s.\n"
                               "Error: The unlock option must precede '%s'." JVM_NOT_CREATED,
                               name, jvm_locks[i].category, jvm_locks[i].flag, name);
    }
    return jvm_reject(options, "Unrecognized VM option '{0}'", flag);
}

static bool jvm_read_flag(struct jvm_options *options, const char *word, const char *flag)
{
    char name[APP_VALUE_BYTES];
    const char sign = *flag;
    const bool has_sign = sign == '+' || sign == '-';
    flag += has_sign;
    text_add_bytes(&TEXT_CLEARED(name), flag, strcspn(flag, "="));
    const char *value = strchr(flag, '=');
    const bool is_switch = jvm_table_has(jvm_switches, name);
    const bool is_number = jvm_table_has(jvm_numbers, name);

    if (!is_switch && !is_number && !jvm_table_has(jvm_strings, name))
        return jvm_read_locked_flag(options, word, flag, name);
    if (is_switch && !has_sign)
        return jvm_reject(options, "Missing +/- setting for VM option '{0}'", flag);
    if (!is_switch && has_sign)
        return jvm_reject(options, "Unexpected +/- setting in VM option '{0}'", flag);

    if (is_switch != (value == NULL) ||
        (is_number && !jvm_read_number(options, word, name, value + 1)))
        return jvm_reject(options, "Improperly specified VM option '{0}'", flag);
    if (is_switch)
        jvm_read_switch(options, word, name, sign == '+');
    else if (!is_number)
        jvm_ignore(options, word);
    return true;
}

/* --- Other options ---------------------------------------------------------------------------- */

static bool jvm_read_property(struct app_config *config, const char *assignment)
{
    char name_buffer[APP_VALUE_BYTES], value_buffer[APP_VALUE_BYTES];
    struct text name = TEXT_CLEARED(name_buffer), value = TEXT_CLEARED(value_buffer);
    const size_t bytes = strcspn(assignment, "=");
    text_add_bytes(&name, assignment, bytes);
    text_add(&value, assignment + bytes + (assignment[bytes] == '='));
    return app_property_add(config, APP_SOURCE_SYSTEM, &name, &value) != NULL;
}

static bool jvm_read_other(struct jvm_options *options, const char *word)
{
    static const char harmless[] =
        " -server -client -ea -da -esa -dsa -enableassertions -disableassertions -verbose -Xlog "
        "-Xloggc -Xshare -Xint -Xcomp -Xmixed -Xbatch -Xrs -Xnoclassgc -Xverify -noverify -Xdebug "
        "-Xcheck -XshowSettings -showversion --enable-preview --add-opens --add-exports "
        "--add-modules --illegal-access ";
    /* These load other code, or end the launcher before it runs the application. */
    static const char unsupported[] =
        " -javaagent -agentlib -agentpath -Xrunjdwp -Xbootclasspath/a -jar -cp -classpath "
        "--class-path -version --version -h -help --help -X ";
    char name[APP_VALUE_BYTES];
    text_add_bytes(&TEXT_CLEARED(name), word, strcspn(word, ":="));

    if (word[0] == '@' || word_listed(name, unsupported) ||
        word_listed(word, "--add-opens --add-exports --add-modules"))
        return app_config_refuse(options->config, word);
    if (word[0] != '-')
        return app_config_fail(options->config, APP_PROBLEM_JVM,
                               "Error: Could not find or load main class %s\n"
                               "Caused by: java.lang.ClassNotFoundException: %s",
                               word, word);
    if (!word_listed(name, harmless))
        return jvm_reject(options, "Unrecognized option: {0}", word);
    jvm_ignore(options, word);
    return true;
}

bool app_jvm_option_read(struct jvm_options *options, const char *word)
{
    const char *rest;
    uint64_t bytes = 0;
    if ((rest = jvm_after(word, "-Xmx")) != NULL ||
        (rest = jvm_after(word, "-XX:MaxHeapSize=")) != NULL) {
        if (!jvm_parse_size(rest, &bytes) || bytes == 0)
            return jvm_reject(options, "Invalid maximum heap size: {0}", word);
        options->max_bytes = bytes;
        options->sets_max_heap = true;
        return true;
    }
    if ((rest = jvm_after(word, "-Xms")) != NULL) {
        if (!jvm_parse_size(rest, &bytes))
            return jvm_reject(options, "Invalid initial heap size: {0}", word);
        options->initial_bytes = bytes;
        options->sets_initial_heap = true;
        return true;
    }
    if ((rest = jvm_after(word, "-XX:")) != NULL)
        return jvm_read_flag(options, word, rest);
    if ((rest = jvm_after(word, "-D")) != NULL)
        return jvm_read_property(options->config, rest);

    if ((rest = jvm_after(word, "-Xss")) != NULL) {
        if (!jvm_parse_size(rest, &bytes))
            return jvm_reject(options, "Invalid thread stack size: {0}", word);
        if (bytes != 0 && bytes < JVM_STACK_MIN)
            return jvm_reject(
                options, "The Java thread stack size specified is too small. Specify at least 136k",
                NULL);
    } else if ((rest = jvm_after(word, "-Xmn")) == NULL) {
        return jvm_read_other(options, word);
    } else if (!jvm_parse_size(rest, &bytes)) {
        return jvm_reject(options, "Invalid initial young generation size: {0}", word);
    }
    jvm_ignore(options, word);
    return true;
}

/* --- Ergonomics ------------------------------------------------------------------------------- */

bool app_jvm_choose_collector(const struct jvm_options *options)
{
    struct app_config *config = options->config;
    if ((options->collectors & (options->collectors - 1)) != 0)
        return app_config_fail(config, APP_PROBLEM_JVM,
                               JVM_INIT_ERROR "Multiple garbage collectors selected");

    config->settings.collector = jvm_choose_collector(config->cores, config->ram_bytes);
    for (unsigned i = 0; i < sizeof jvm_collectors / sizeof *jvm_collectors; i++)
        if (options->collectors == 1u << i)
            config->settings.collector = jvm_collectors[i].collector;
    return true;
}

/* Linux refuses a single mapping that is larger than the memory, and a collector with generations
 * maps each of them separately. */
static bool jvm_commit_initial_heap(struct app_config *config)
{
    const enum collector collector = (enum collector)config->settings.collector;
    uint64_t bytes = config->settings.initial_heap_bytes;
    if (collector != GC_G1) {
        const uint64_t old_bytes = gc_spaces(collector, bytes).old;
        bytes -= old_bytes;
        if (bytes <= config->ram_bytes)
            bytes = old_bytes;
    }
    return bytes <= config->ram_bytes ||
           app_config_fail(config, APP_PROBLEM_JVM,
                           "# There is insufficient memory for the Java Runtime Environment to "
                           "continue.\n# Native memory allocation (mmap) failed to map %" PRIu64
                           " bytes. Error detail: committing reserved memory.",
                           bytes & ~UINT64_C(0xffff));
}

bool app_jvm_choose_heap(struct jvm_options *options)
{
    struct app_config *config = options->config;
    uint64_t max_bytes = options->max_bytes, initial_bytes = options->initial_bytes;
    if (max_bytes == 0)
        max_bytes =
            max_u64(initial_bytes, jvm_choose_max_heap(options->ram_bytes, options->max_percent,
                                                       options->min_percent));
    if (initial_bytes == 0)
        initial_bytes =
            jvm_choose_initial_heap(options->ram_bytes, options->initial_percent, max_bytes);

    const char *problem = NULL;
    if (initial_bytes > max_bytes)
        problem = "Initial heap size set to a larger value than the maximum heap size";
    else if (max_bytes < 2 * JVM_MIB)
        problem = "Too small maximum heap";
    else if (initial_bytes < JVM_MIB)
        problem = "Too small initial heap";
    options->heap_problem = problem;
    if (problem != NULL)
        return app_config_fail(config, APP_PROBLEM_JVM, JVM_INIT_ERROR "%s", problem);
    if (max_bytes >= JVM_ADDRESS_SPACE)
        return app_config_fail(config, APP_PROBLEM_JVM,
                               JVM_INIT_ERROR "Could not reserve enough space for %" PRIu64
                                              "KB object heap",
                               max_bytes / 1024);

    config->settings.heap_bytes = max_bytes;
    config->settings.initial_heap_bytes = initial_bytes;
    return true;
}

/* --- JAVA_OPTS -------------------------------------------------------------------------------- */

/* systemd splits $JAVA_OPTS at white space outside quotes, and removes the quotes. */
static const char *jvm_next_word(const char *at, struct text *word)
{
    for (char quote = '\0'; *at != '\0' && (quote != '\0' || !ascii_is_space(*at)); at++) {
        if (*at == quote)
            quote = '\0';
        else if (quote == '\0' && (*at == '"' || *at == '\''))
            quote = *at;
        else
            text_add_char(word, *at);
    }
    return at;
}

static const char *jvm_find_java_opts(struct app_config *config)
{
    const char *value = "";
    for (uint32_t i = 0; i < config->property_count; i++) {
        struct app_property *variable = &config->properties[i];
        if (strcmp(config->strings + variable->name, "JAVA_OPTS") == 0) {
            variable->is_used = true;
            value = config->strings + variable->value;
        }
    }
    return value;
}

struct jvm_options app_jvm_options_init(struct app_config *config)
{
    return (struct jvm_options){.config = config,
                                .ram_bytes = config->ram_bytes,
                                .max_percent = JVM_MAX_RAM_PERCENT,
                                .min_percent = JVM_MIN_RAM_PERCENT,
                                .initial_percent = JVM_INITIAL_RAM_PERCENT};
}

bool app_jvm_options_read(struct app_config *config)
{
    struct jvm_options options = app_jvm_options_init(config);
    struct text line = TEXT_CLEARED(config->java_options);
    bool is_valid = true;
    for (const char *at = jvm_find_java_opts(config); *(at += strspn(at, " \t\r\n\v\f")) != '\0';) {
        char buffer[APP_VALUE_BYTES];
        struct text word = TEXT_CLEARED(buffer);
        at = jvm_next_word(at, &word);
        text_printf(&line, " %s", word.at);
        if (word.cut)
            return app_config_refuse_size(config);
        is_valid = is_valid && app_jvm_option_read(&options, word.at);
    }
    return is_valid && app_jvm_choose_collector(&options) && app_jvm_choose_heap(&options) &&
           jvm_commit_initial_heap(config);
}
