/*
 * Tests the readers of an application's files.  The expected values and messages are those of
 * OpenJDK 17 and of Spring Boot 3.5 with SnakeYAML 2.4, and of systemd.exec(5).
 */
#include "tests/unit/fixtures/plain_world.h"

#include "sim/server/app/config.h"
#include "sim/server/jvm/heap.h"
#include "tests/unit/fixtures/splitmix.h"

#define MEBIBYTES(count) ((uint64_t)(count) << 20)
#define URL              "spring.datasource.url: jdbc:mysql://db-1/chat\n"
#define ARCHIVE          "chat.archive.enabled: false\n"
#define THREADS          "chat.inbound-threads: 4\n"
#define VALID            URL ARCHIVE THREADS

static struct app_config config;

static bool read_all_files(const char *environment, const char *yaml, const char *properties)
{
    config =
        (struct app_config){.ram_bytes = MEBIBYTES(1024), .cores = 2, .drivers = 1 << SQL_MYSQL};
    return app_config_read(&config, environment, yaml, properties);
}

static bool read_files(const char *environment, const char *yaml)
{
    return read_all_files(environment, yaml, NULL);
}

static void expect_problem(const char *environment, const char *yaml, enum app_problem problem,
                           const char *expected)
{
    read_files(environment, yaml);
    if (config.problem == APP_PROBLEM_UNSUPPORTED)
        error_add(&TEXT_CLEARED(config.message), &config.unsupported, LANGUAGE_EN);
    if (config.problem != problem || strstr(config.message, expected) == NULL)
        fail_msg("expected `%s`, but problem %d says:\n%s", expected, config.problem,
                 config.message);
}

static void yaml_errors_are_snakeyamls(void **)
{
    static const char *const rows[][2] = {
        {"a:\n\tb: 1\n", "(Do not use \\t(TAB) for indentation)\n in 'reader', line 2, column 1:"},
        {"a:\n  b:\t1\n", "line 2, column 5:"},
        {"a:\n  b: 1\n   c: 2\n", "mapping values are not allowed here\n"
                                  " in 'reader', line 3, column 5:\n       c: 2\n        ^\n"},
        {"a:\n  b: 1\n c: 2\n", "expected <block end>, but found '<block mapping start>'\n"
                                " in 'reader', line 3, column 2:"},
        {"  a: 1\nb: 2\n", "expected '<document start>', but found '<block mapping start>'"},
        {"a:\n  b: 1\na:\n  c: 2\n", "found duplicate key a\n in 'reader', line 3, column 1:"},
        {"a:\n  b:1\n  c: 2\n",
         "mapping values are not allowed here\n in 'reader', line 3, column 4"},
        {"a:\n  c: 2\n  b:1\n", "could not find expected ':'\n in 'reader', line 4, column 1:"},
        {"a: \"x\n", "found unexpected end of stream"},
        {"a: \"x\" y\n", "but found '<scalar>'\n in 'reader', line 1, column 8:"},
        {"a: \"\\q\"\n", "found unknown escape character q(113)"},
        {"a: @x\n", "found character '@' that cannot start any token"},
        {"a: 1\n- x\n", "expected <block end>, but found '-'"},
        {"a: - x\n", "sequence entries are not allowed here"},
        {"a: x\1y\n", "special characters are not allowed"}};
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++)
        expect_problem("", rows[i][0], APP_PROBLEM_YAML, rows[i][1]);
}

static void wrong_values_fail_as_in_spring(void **)
{
    static const char *const exceptions[][2] = {
        {URL ARCHIVE, "Could not resolve placeholder 'chat.inbound-threads'"},
        {URL ARCHIVE "chat:\n  inbound-threads:8\n", "placeholder 'chat.inbound-threads'"},
        {URL ARCHIVE "chat.inbound-threads: ${N}\n", "placeholder 'N' in value \"${N}\""},
        {URL ARCHIVE "chat.inbound-threads: 8.5\n", "'int'; For input string: \"8.5\""},
        {URL ARCHIVE "chat.inbound-threads: -1\n", "'clientInboundChannelExecutor'"},
        {URL THREADS "chat.archive.enabled: maybe\n", "Invalid boolean value [maybe]"},
        {ARCHIVE THREADS "spring.datasource.url: mysql://db-1/chat\n", "must start with \"jdbc\""},
        {ARCHIVE THREADS "spring.datasource.url: jdbc:postgresql://db-1/chat\n",
         "Failed to load driver class org.postgresql.Driver"},
        {VALID "spring.jpa.database-platform: org.hibernate.dialect.MySQL5Dialect\n",
         "Unable to resolve name [org.hibernate.dialect.MySQL5Dialect]"},
        {VALID "spring.data.redis.host:\n", "'host' must not be empty"},
        {VALID "server.port: 80800\n", "port out of range:80800"}};
    static const char *const reports[][2] = {
        {NULL, "'url' attribute is not specified"},
        {ARCHIVE THREADS "spring.datasource.url: jdbc:mysq://db-1/chat\n", "suitable driver class"},
        {VALID "spring.datasource.hikari.maximum-pool-size: 0\n", "cannot be less than 1"},
        {VALID "spring.datasource.hikari.maximum-pool-size:\n", "A null value cannot be assigned"},
        {VALID "server:\n  port: http\n",
         "Value: \"http\"\n    Origin: URL [file:application.yml] - 5:9"}};
    for (size_t i = 0; i < sizeof exceptions / sizeof *exceptions; i++)
        expect_problem("", exceptions[i][0], APP_PROBLEM_VALUE, exceptions[i][1]);
    for (size_t i = 0; i < sizeof reports / sizeof *reports; i++)
        expect_problem("", reports[i][0], APP_PROBLEM_ANALYZED, reports[i][1]);
    expect_problem(NULL, VALID, APP_PROBLEM_ENVIRONMENT, "Failed to load environment files");
}

static void wrong_options_stop_the_jvm(void **)
{
    static const char *const rows[][2] = {
        {"JAVA_OPTS=-Xms1g -Xmx320m", "Initial heap size set to a larger value than the maximum"},
        {"JAVA_OPTS=-Xmx320mb", "Invalid maximum heap size: -Xmx320mb\nError: Could not create"},
        {"JAVA_OPTS=-Xmx1.5g", "Invalid maximum heap size: -Xmx1.5g"},
        {"JAVA_OPTS=-Xmx99999999999999999999g", "Invalid maximum heap size"},
        {"JAVA_OPTS=-Xmx320", "Too small maximum heap"},
        {"JAVA_OPTS=-Xms320", "Too small initial heap"},
        {"JAVA_OPTS=-Xmx999999t", "Could not reserve enough space for 1073740750258176KB"},
        {"JAVA_OPTS=-Xms100g -Xmx100g", "failed to map 35791372288 bytes"},
        {"JAVA_OPTS=-xmx320m", "Unrecognized option: -xmx320m"},
        {"JAVA_OPTS=Xmx320m", "Could not find or load main class Xmx320m"},
        {"JAVA_OPTS=-Xmx320m # smaller", "Could not find or load main class #"},
        {"JAVA_OPTS=-XX:+UseConcMarkSweepGC", "Unrecognized VM option 'UseConcMarkSweepGC'"},
        {"JAVA_OPTS=-XX:+UnlockExperimentalVMOptions -XX:+UseCGroupMemoryLimitForHeap",
         "Unrecognized VM option 'UseCGroupMemoryLimitForHeap'"},
        {"JAVA_OPTS=-XX:+UnlockDiagnosticVMOptions -XX:G1NewSizePercent=20",
         "'G1NewSizePercent' is experimental and must be enabled via -XX:+UnlockExperimental"},
        {"JAVA_OPTS=-XX:+DebugNonSafepoints -XX:+UnlockDiagnosticVMOptions",
         "The unlock option must precede 'DebugNonSafepoints'."},
        {"JAVA_OPTS=-XX:UseSerialGC", "Missing +/- setting for VM option 'UseSerialGC'"},
        {"JAVA_OPTS=-XX:+MaxHeapSize", "Unexpected +/- setting in VM option 'MaxHeapSize'"},
        {"JAVA_OPTS=-XX:MaxRAMPercentage=175", "Improperly specified VM option"},
        {"JAVA_OPTS=-XX:+UseSerialGC -XX:+UseG1GC", "Multiple garbage collectors selected"},
        {"JAVA_OPTS=-Xss1k", "Specify at least 136k"}};
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++)
        expect_problem(rows[i][0], VALID, APP_PROBLEM_JVM, rows[i][1]);
}

static void the_jvm_chooses_its_heap(void **)
{
    static const struct {
        const char *environment;
        unsigned max_mib, initial_mib;
        enum collector collector;
    } rows[] = {
        {"", 256, 16, GC_SERIAL},
        {"JAVA_OPTS=\"-Xms320M -Xmx327680k\"\r\n", 320, 320, GC_SERIAL},
        {"JAVA_OPTS=-Xms1g", 1024, 1024, GC_SERIAL},
        {"JAVA_OPTS='-Xmx1g -Xmx2g -XX:+UseG1GC'", 2048, 16, GC_G1},
        {"JAVA_OPTS=-Xmx1g\nJAVA_OPTS = \"-Xmx100m \\\n -Xms0\"", 100, 16, GC_SERIAL},
        {"#JAVA_OPTS=-Xmx1g\nexport JAVA_OPTS=-Xmx2g", 256, 16, GC_SERIAL},
        {"JAVA_OPTS=-XX:MaxRAMPercentage=75.0", 768, 16, GC_SERIAL},
        {"JAVA_OPTS=-XX:MaxRAM=200m -XX:MinRAMPercentage=25", 50, 8, GC_SERIAL},
        {"JAVA_OPTS=-XX:+UnlockExperimentalVMOptions -XX:G1NewSizePercent=20", 256, 16, GC_SERIAL},
        {"JAVA_OPTS=-XX:InitialRAMPercentage=75", 256, 256, GC_SERIAL}};
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        assert_true(read_files(rows[i].environment, VALID));
        assert_int_equal(config.settings.heap_bytes, MEBIBYTES(rows[i].max_mib));
        assert_int_equal(config.settings.initial_heap_bytes, MEBIBYTES(rows[i].initial_mib));
        assert_int_equal(config.settings.collector, rows[i].collector);
    }
}

static void sources_override_each_other(void **)
{
    static const struct {
        const char *environment, *yaml;
        unsigned threads;
    } rows[] = {{"", URL ARCHIVE "chat.inboundThreads: 010\n", 8},
                {"", URL ARCHIVE "chat.inbound-threads: 0\n", 1},
                {"", VALID "chat:\n  inbound-threads: 8\n", 8},
                {"", VALID "chat.inboundThreads: 8\n", 4},
                {"", URL ARCHIVE "chat.inbound-threads: ${N:${M:5}}\n", 5},
                {"N=6", URL ARCHIVE "chat.inbound-threads: ${N:5}\n", 6},
                {"CHAT_INBOUND_THREADS=7", VALID, 7},
                {"CHAT_INBOUNDTHREADS=7\nJAVA_OPTS=-Dchat.inbound-threads=9", VALID, 9}};
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        assert_true(read_files(rows[i].environment, rows[i].yaml));
        assert_int_equal(config.settings.inbound_threads, rows[i].threads);
    }
}

static void the_rest_is_noted_or_refused(void **)
{
    assert_true(read_files("TZ=UTC\nJAVA_OPTS=-XX:+HeapDumpOnOutOfMemoryError -Da=b -XX:+UseG1GC",
                           VALID "logging:\n  files:\n  - x\n"));
    assert_string_equal(config.ignored,
                        "-XX:+HeapDumpOnOutOfMemoryError\t\nTZ\tUTC\na\tb\nlogging.files[0]\tx\n");

    expect_problem("", VALID "a: [b]\n", APP_PROBLEM_UNSUPPORTED, "line 4: the lab does not read");
    expect_problem("", VALID "---\na: b\n", APP_PROBLEM_UNSUPPORTED, "YAML's `---`");
    expect_problem("", VALID "server.port: 0\n", APP_PROBLEM_UNSUPPORTED, "`server.port: 0`");
    expect_problem("JAVA_OPTS=-javaagent:a.jar", VALID, APP_PROBLEM_UNSUPPORTED, "-javaagent");
    expect_problem("", URL ARCHIVE "a: ${a}${a}\nchat.inbound-threads: ${a}\n", APP_PROBLEM_VALUE,
                   "placeholder 'a'");
}

/* Writes a key in a random mix of nested and dotted parts.  Its `shared_parts` stay dotted, so that
 * no two keys share a mapping. */
static void append_random_key(struct text *text, uint64_t *state, const char *name,
                              unsigned shared_parts, const char *line_end)
{
    const uint64_t spelling = draws_next(state, 3);
    size_t indent = 0;
    for (const char *at = name; *at != '\0'; at++) {
        if (*at == '-' && spelling == 1) {
            text_add_char(text, '_');
        } else if (*at == '-' && spelling == 2) {
            text_add_char(text, (char)(*++at - 'a' + 'A'));
        } else if (*at == '.' && shared_parts == 0 && draws_next(state, 2) == 0) {
            indent += 1 + draws_next(state, 4);
            text_printf(text, ":%s%*s", line_end, (int)indent, "");
        } else {
            shared_parts -= *at == '.' && shared_parts != 0;
            text_add_char(text, *at);
        }
    }
}

static void append_random_setting(struct text *text, uint64_t *state, const char *name,
                                  unsigned shared_parts, const char *value)
{
    static const char *const line_ends[] = {"\n", "\r\n", "  # a: b\n", "\n\n# 주석\n"};
    static const char *const quotes[] = {"", "'", "\""};
    const char *line_end = line_ends[draws_next(state, 4)], *quote = quotes[draws_next(state, 3)];
    append_random_key(text, state, name, shared_parts, line_end);
    text_printf(text, ":%*s%s%s%s%s", 1 + (int)draws_next(state, 3), "", quote, value, quote,
                line_end);
}

static void every_spelling_gives_the_same_settings(void **)
{
    for (uint64_t seed = 1; seed <= 500; seed++) {
        uint64_t state = seed;
        const uint64_t threads = 1 + draws_next(&state, 999), pool = 1 + draws_next(&state, 999);
        char yaml[1024];
        struct text text = TEXT_CLEARED(yaml);
        if (draws_next(&state, 4) == 0)
            text_add(&text, "\xef\xbb\xbf");

        append_random_setting(&text, &state, "spring.datasource.url", 0, "jdbc:mysql://h:1/d");
        append_random_setting(&text, &state, "chat.inbound-threads", 0, GROUPED(threads));
        append_random_setting(&text, &state, "spring.datasource.hikari.maximum-pool-size", 2,
                              GROUPED(pool));
        append_random_setting(&text, &state, "chat.archive.enabled", 1, "yes");

        if (!read_files("", yaml) || config.settings.inbound_threads != threads ||
            config.settings.pool_size != pool || !config.settings.archives ||
            strcmp(config.settings.url, "jdbc:mysql://h:1/d") != 0 || config.ignored[0] != '\0')
            fail_msg("seed %d: %s\n%s", (int)seed, config.message, yaml);
    }
}

/* The syntax is that of Spring Boot's OriginTrackedPropertiesLoader. */
static void properties_override_yaml_but_not_the_environment(void **)
{
    static const char *const spellings[] = {
        "chat.inbound-threads=12",         "  chat.inboundThreads : 12\r\n",
        "chat.inbound-threads 12\n",       "# a\n! b\n\nchat.inbound-threads=1\\\n   2\n",
        "chat.inbound\\-threads=\\1\\2\\", "chat.inbound-threads=3\nchat.inbound-threads=12\n"};
    for (size_t i = 0; i < sizeof spellings / sizeof *spellings; i++) {
        assert_true(read_all_files("", VALID, spellings[i]));
        assert_int_equal(config.settings.inbound_threads, 12);
        assert_string_equal(config.ignored, "");
    }

    assert_true(read_all_files("CHAT_INBOUNDTHREADS=7", VALID, "chat.inbound-threads=12"));
    assert_int_equal(config.settings.inbound_threads, 7);
    assert_true(read_all_files("", VALID, "a.b=\"c\" # d"));
    assert_string_equal(config.ignored, "a.b\t\"c\" # d\n");

    assert_false(read_all_files("", VALID, "\nserver.port=x"));
    assert_non_null(strstr(config.message, "URL [file:application.properties] - 2:13"));
    assert_false(read_all_files("", VALID, "#---\nspring.config.activate.on-profile=dev"));
    assert_int_equal(config.problem, APP_PROBLEM_UNSUPPORTED);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(yaml_errors_are_snakeyamls),
        cmocka_unit_test(wrong_values_fail_as_in_spring),
        cmocka_unit_test(wrong_options_stop_the_jvm),
        cmocka_unit_test(the_jvm_chooses_its_heap),
        cmocka_unit_test(sources_override_each_other),
        cmocka_unit_test(properties_override_yaml_but_not_the_environment),
        cmocka_unit_test(the_rest_is_noted_or_refused),
        cmocka_unit_test(every_spelling_gives_the_same_settings)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
