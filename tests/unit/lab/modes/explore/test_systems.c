/* Tests shared systems, stated departures, rounded figures and guesses. */
#include "lab/modes/explore/tradeoffs/view.h"
#include "lab/modes/lesson/flow/flow.h"
#include "tests/unit/fixtures/explore_fixture.h"
#include "tests/unit/fixtures/shell.h"

#define SHOP "$T/lessons/experiments/shop.lab"

static char output[65536], folder[] = "/tmp/outage-systems-XXXXXX";

/* command_line.h includes Jansson, whose names clash with those of the screens' JSON writer. */
static int sh(const char *format, ...)
{
    char command[1024], line[4096];
    va_list arguments;
    va_start(arguments, format);
    vsnprintf(command, sizeof command, format, arguments);
    va_end(arguments);
    snprintf(line, sizeof line, "cd \"$OUTAGE_SOURCE\" && O=$OUTAGE_PROGRAM T=%s && { %s; }",
             folder, command);
    return shell_run(line, output, sizeof output);
}

static int folder_remove(void **)
{
    return sh("rm -r $T");
}

static int use_sample_content(void **)
{
    return !mkdtemp(folder) ||
           sh("cp -r tests/unit/lab/modes/explore/systems $T/lessons && "
              "cp -r tests/unit/fixtures/sample_lesson $T/lessons/19-mine && "
              "mv $T/lessons/lesson-world.lab $T/lessons/19-mine/world.lab") ||
           setenv("OUTAGE_DATA", folder, 1);
}

static void assert_printed(const char *text)
{
    if (!strstr(output, text))
        fail_msg("no `%s` in:\n%s", text, output);
}

static void a_shared_run_has_the_changed_commands(void **)
{
    assert_int_equal(sh("cd $T && printf 'system shop cache.dataset=2MB without=spare-1\\n"
                        "system cache.save= seed=3\\nrun 1s\\nshare run.lab\\n' >a.lab && "
                        "$O run a.lab && OUTAGE_DATA= $O run run.lab && cat run.lab"),
                     0);
    assert_printed("\nadd store cache on redis-1 dataset=2MB\n");
    assert_printed("\nseed 3\n");
    assert_null(strstr(output, "spare"));
    assert_int_equal(sh("for f in $T/lessons/systems/shop.lab lessons/systems/*.lab; do "
                        "[ ! -e $f ] || $O run $f --until 1ms || exit; done"),
                     0);
    assert_int_equal(sh("$O explore shop --compare --json"), 0);
    assert_printed("dataset=1MB appendonly=yes\\u000a");
    assert_null(strstr(output, "system "));
}

static void an_error_points_to_the_line_that_caused_it(void **)
{
    static const char *const rows[][2] = {
        {"system ../systems/shop", ":1:8: `../systems/shop` is not a built-in"},
        {"system shop\\nkill nobody", ":2:6: "},
        {"system shop\\nsystem cache.appendonly=maybe", ":2:25: "},
        {"system shop cach.save=", ":1:13: the system does not create `cach`"},
        {"system shop\\nsystem shop", ":2:8: unexpected `shop`"},
        {"system shop\\nrun 1s\\nsystem seed=1", ":3:1: `system` must come before"},
        {"system loop", ":1:1: line 1 of the system's file"}};
    sh("echo system loop >$T/lessons/systems/loop.lab");
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        assert_int_equal(sh("printf '%s\\n' | $O run - --lang en 2>&1", rows[i][0]), 2);
        assert_printed(rows[i][1]);
    }
}

static void an_answer_states_only_what_neither_its_rows_nor_its_fields_show(void **)
{
    assert_int_equal(sh("$O explore shop --question loss size=3MB --json --lang en"), 0);
    assert_printed("\"Changed: 50 orders a second, a 4 ms round trip, and no spare\"");
    assert_printed("\"about 2 s\"");
    struct lab *lab = open_experiment("shop", LANGUAGE_KO, 80, 24);
    assert_true(open_link(lab, "#explore=shop,question=loss&step=tradeoffs"));
    finish_frame(lab);
    assert_shows(lab, "약 2초");
    type(lab, "i");
    assert_shows(lab, "바뀐 조건: 초당 주문 50건");
    close_lab(lab);
    sh("$O explore shop p@2.5s --compare --lang en");
    assert_printed("all data");
}

static void a_guess_states_nothing_that_follows_its_fault(void **)
{
    struct lab *lab = open_lab(LANGUAGE_EN);
    open_lesson_at_guess(lab, 0);
    assert_shows(lab, "Changed: 500 orders a second, and a 1.6 s fsync");
    assert_string_equal(
        lesson_get_departures(flow_of(&lab->model)->lesson, STEP_VARY, 0, LANGUAGE_EN),
        "Changed: 1,000 orders a second, and a 1.6 s fsync");
    close_lab(lab);
}

static void a_tour_must_agree_with_its_answer_and_decide_its_guess(void **)
{
    static const char *const rows[][2] = {
        {"s/is aof:lost/is none:lost/", "but the answer shows all data"},
        {"s/{~world/{world/", "but the answer shows ~2"},
        {"s/is aof:lost/is aof:other/", "aof:other"},
        {"s/lost == 0/lost >= 0/", "exactly one choice"},
        {"s/presses=2/presses=3/", "a later stop"},
        {"s/appendonly=yes/appendonly=maybe/", "copy.lab:6:41: "}};
    sh("$O check --states 1 " SHOP " --lang en 2>&1 && echo PASSED");
    assert_printed("PASSED");
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        assert_int_not_equal(sh("cd $T/lessons/experiments && sed '%s' shop.lab >copy.lab && "
                                "$O check --states 1 copy.lab --lang en 2>&1",
                                rows[i][0]),
                             0);
        assert_printed(rows[i][1]);
    }
}

static void an_included_question_can_be_the_default(void **)
{
    assert_int_equal(sh("$O explore shop --tradeoffs"), 0);
    assert_printed("Which stack?");
    struct lab *lab = open_experiment("shop", LANGUAGE_EN, 80, 24);
    assert_true(open_link(lab, "#explore=shop,question=stack,stack=netty"));
    assert_non_null(explore_get_state(&lab->model)->experiment->parent);
    assert_true(open_link(lab, "#explore=shop&step=tradeoffs"));
    assert_shows(lab, "Which stack?");
    close_lab(lab);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_shared_run_has_the_changed_commands),
        cmocka_unit_test(an_error_points_to_the_line_that_caused_it),
        cmocka_unit_test(an_answer_states_only_what_neither_its_rows_nor_its_fields_show),
        cmocka_unit_test(a_guess_states_nothing_that_follows_its_fault),
        cmocka_unit_test(a_tour_must_agree_with_its_answer_and_decide_its_guess),
        cmocka_unit_test(an_included_question_can_be_the_default)};
    return cmocka_run_group_tests(tests, use_sample_content, folder_remove);
}
