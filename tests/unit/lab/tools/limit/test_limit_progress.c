/* Tests the early answers of a search: its provisional range, its progress line and --headline. */
/* Tier: first, analysis, smoke. */
#include <fcntl.h>
#include <sys/ioctl.h>

#include "lab/tools/limit/progress_line.h"
#include "lab/tools/limit/report.h"
#include "tests/unit/fixtures/command_line.h"

#define COUNT(array) (sizeof(array) / sizeof *(array))

/* Two threads that wait 100 ms each serve 20 requests a second. */
#define SHOP                                                                                       \
    "machine a\nmachine b\nadd server web on a maxThreads=2 external=100ms\n"                      \
    "add client users on b to=web op=http rate=6/s arrival=constant "

static struct limit_search *open_search(const char *script, bool defers_follow_up)
{
    const struct limit_options options = {
        .file = "my.lab", .max_bottlenecks = 2, .seeds = 2, .defers_follow_up = defers_follow_up};
    struct limit_error error;
    struct limit_search *search = limit_open(script, strlen(script), &options, &error);
    assert_non_null(search);
    return search;
}

static void finish(struct limit_search *search)
{
    while (limit_work(search, 10000))
        continue;
}

static void assert_contains(const char *text, const char *expected)
{
    if (!strstr(text, expected))
        fail_msg("`%s` is not in `%s`", expected, text);
}

static void the_range_follows_the_runs(void **)
{
    static const struct {
        struct limit_trial trial;
        struct limit_range range;
    } rows[] = {{{.load = 200}, {0, 200}},
                {{.load = 100, .has_passed = true}, {100, 200}},
                {{.load = 150, .has_passed = true}, {150, 200}},
                {{.load = 175}, {150, 175}},
                {{.load = 150}, {100, 150}}, /* A retest fails. */
                {{.load = 144, .has_passed = true}, {144, 150}},
                {{.load = 288, .has_passed = true, .fix_count = 1}, {144, 150}},
                {{.load = 120, .was_generator_limited = true}, {144, 150}},
                {{.load = 175, .has_passed = true}, {175, 200}}};
    static struct limit_result result;
    for (size_t i = 0; i < COUNT(rows); i++)
        result.trials[result.trial_count++] = rows[i].trial;

    assert_int_equal(limit_range_of(&result, 0).passed + limit_range_of(&result, 0).failed, 0);
    for (uint32_t i = 0; i < COUNT(rows); i++) {
        assert_int_equal(limit_range_of(&result, i + 1).passed, rows[i].range.passed);
        assert_int_equal(limit_range_of(&result, i + 1).failed, rows[i].range.failed);
    }
}

/* With one connection, the client itself can send only 10 requests a second. */
static void a_failure_of_the_load_generator_stops_being_a_bound(void **)
{
    struct limit_search *search = open_search(SHOP "connections=1\n", true);
    const struct limit_result *result = limit_result(search);
    while (result->stage != LIMIT_DIAGNOSING)
        assert_true(limit_work(search, 100));
    assert_in_range(limit_range_of(result, result->trial_count).failed, 10, 11);

    while (result->stage == LIMIT_DIAGNOSING)
        assert_true(limit_work(search, 100));
    assert_int_equal(limit_range_of(result, result->trial_count).failed, 0);

    finish(search);
    assert_in_range(result->limit, 18, 20);
    assert_int_equal(limit_range_of(result, result->trial_count).passed, result->limit);
    assert_int_equal(limit_range_of(result, result->trial_count).failed, result->failing_load);
    limit_close(search);
}

static void a_deferred_follow_up_gives_the_same_report(void **)
{
    static const char script[] = SHOP "connections=50\nset web queue=10\n";
    static char whole[4096], resumed[4096];
    const struct limit_options options = {.file = "my.lab"};
    struct limit_search *search = open_search(script, false);
    finish(search);
    const uint32_t all_runs = limit_result(search)->runs;
    limit_append_rows(&TEXT(whole), limit_result(search), &options, 0);
    limit_close(search);

    search = open_search(script, true);
    const struct limit_result *result = limit_result(search);
    assert_true(limit_work_all(search, 3, NULL, NULL));
    assert_int_equal(result->stage, LIMIT_DONE);
    assert_true(result->runs < all_runs);
    assert_false(result->recovery_tested || result->unmitigated.known);

    limit_start_follow_up(search);
    finish(search);
    limit_append_rows(&TEXT(resumed), result, &options, 0);
    assert_contains(resumed, "without them");
    assert_string_equal(resumed, whole);
    limit_close(search);
}

/* Runs a search with stderr on a pseudo-terminal, and stores what that receives in `output`. */
static void record_progress(const char *type, unsigned short columns, enum language language)
{
    const int master = posix_openpt(O_RDWR | O_NOCTTY), saved = dup(STDERR_FILENO);
    assert_true(master >= 0 && grantpt(master) == 0 && unlockpt(master) == 0);
    const int terminal = open(ptsname(master), O_RDWR | O_NOCTTY);
    assert_int_equal(ioctl(terminal, TIOCSWINSZ, &(struct winsize){24, columns, 0, 0}), 0);
    struct limit_search *search = open_search(SHOP "connections=50\n", true);
    setenv("TERM", type, 1);
    dup2(terminal, STDERR_FILENO);

    /* Each round ends with a marker, so that reading neither blocks nor stops too early. */
    struct progress_line line = progress_line_open(language);
    struct text text = TEXT_CLEARED(output);
    for (bool has_more = true; has_more;) {
        has_more = limit_work(search, 1000);
        limit_progress_line_show(&line, limit_result(search));
        if (!has_more)
            progress_line_erase(&line);
        fputc('$', stderr);
        for (char byte; read(master, &byte, 1) == 1 && byte != '$';)
            text_add_char(&text, byte);
    }

    dup2(saved, STDERR_FILENO);
    close(saved);
    close(terminal);
    close(master);
    limit_close(search);
}

static void a_terminal_shows_the_range_on_one_line(void **)
{
    record_progress("xterm", 80, LANGUAGE_EN);
    assert_contains(output, "\033[KProvisional limit: at least 6 requests/s. Run 2: testing 12\r");
    assert_contains(output, "\033[KProvisional limit: 12 to 24 requests/s. Run 4: testing 18\r");
    assert_contains(output, "finding bottleneck\r");
    assert_contains(output, ": retesting ");
    assert_null(strchr(output, '\n'));
    assert_string_equal(strrchr(output, '\r'), "\r\033[K");

    record_progress("xterm", 32, LANGUAGE_KO);
    assert_contains(output, "\033[K잠정 한계: 초당 요청 12~24건.\r");
}

static void a_dumb_terminal_gets_one_line_for_each_range(void **)
{
    record_progress("dumb", 80, LANGUAGE_EN);
    assert_contains(output, "Provisional limit: at least 12 requests/s.\r\n"
                            "Provisional limit: 12 to 24 requests/s.\r\n"
                            "Provisional limit: 18 to 24 requests/s.\r\n");
    assert_null(strchr(output, '\033'));
}

static void the_option_stops_after_the_same_headline(void **)
{
    char headline[512] = "";
    assert_int_equal(sh("echo '" SHOP "connections=50' >$T/w.lab"), 0);
    assert_int_equal(sh("$O limit $T/w.lab --lang en 2>&1"), 0);
    assert_contains(output, "next bottleneck");
    assert_contains(output, "recovery");
    assert_null(strstr(output, "Provisional")); /* A pipe gets no progress. */
    text_add_bytes(&TEXT(headline), output, strcspn(output, "\n") + 1);
    assert_contains(headline, "Bottleneck: the thread pool of web");

    assert_int_equal(sh("$O limit $T/w.lab --lang en --headline 2>&1"), 0);
    assert_memory_equal(output, headline, strlen(headline));
    assert_contains(output, "set web maxThreads=4\n");
    assert_null(strstr(output, "next bottleneck"));
    assert_null(strstr(output, "recovery"));

    assert_int_equal(sh("$O limit $T/w.lab --headline --json 2>&1"), 0);
    json_t *json = document();
    assert_in_range(json_integer_value(json_object_get(json, "limit")), 18, 20);
    assert_true(json_is_null(json_object_get(json, "recovers_at")));
    assert_int_equal(json_array_size(json_object_get(json, "walls")), 1);
    json_decref(json);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_range_follows_the_runs),
        cmocka_unit_test(a_failure_of_the_load_generator_stops_being_a_bound),
        cmocka_unit_test(a_deferred_follow_up_gives_the_same_report),
        cmocka_unit_test(a_terminal_shows_the_range_on_one_line),
        cmocka_unit_test(a_dumb_terminal_gets_one_line_for_each_range),
        cmocka_unit_test(the_option_stops_after_the_same_headline)};
    return cmocka_run_group_tests(tests, folder_make, folder_remove);
}
