/* Tests commands and --plain input that were written for the lessons of earlier versions. */
#include "tests/unit/fixtures/command_line.h"

#define NOTICE "so its earlier world runs"

static void a_removed_name_selects_the_earlier_world(void **state)
{
    static const char *const commands[] = {
        "run rate-limit --set b.maxThreads=20 --until 1s",
        "run --print shared:script.acked 25 --until 1s",
        "run lessons/25-rate-limit/world.lab --set lb.to=a,c --until 1s",
        "run lessons/28-missed-messages --set '@0.5s=power-cut phones-2' --until 1s",
        "sweep consistent-hashing --set app-5.cores=2 --seeds 1 --until 1s",
        "sweep 28 --vary phones-1.cores=1,2 --seeds 1 --until 1s"};
    (void)state;
    for (size_t i = 0; i < sizeof commands / sizeof *commands; i++)
        if (sh("$O %s 2>&1", commands[i]) != 0 || !strstr(output, NOTICE))
            fail_msg("%s:\n%s", commands[i], output);
}

static void other_commands_keep_the_current_world(void **state)
{
    static const char *const commands[] = {
        "25 --set api-1.maxThreads=20", "25 --set '@0.5s=tell redis SET a 1'",
        "26 --print e.sessions --set '@0.5s=add server e on phones sessions=memory'"};
    (void)state;
    for (size_t i = 0; i < sizeof commands / sizeof *commands; i++)
        if (sh("$O run %s --until 1s 2>&1", commands[i]) != 0 || strstr(output, NOTICE))
            fail_msg("%s:\n%s", commands[i], output);
}

static void the_earlier_worlds_meet_their_expects(void **state)
{
    (void)state;
    assert_int_equal(sh("for n in 25 26 28; do $O check $n@0.8.0 || exit 1; done"), 0);
    assert_int_equal(sh("$O run 25@0.1.0 2>&1"), 2);
}

static void plain_runs_commands_before_the_first_guess(void **state)
{
    static const char *const inputs[] = {"run 2s\nprint cache.keys\n\n",
                                         "]\nrun 2s\nprint cache.keys\n]\n"};
    (void)state;
    for (size_t i = 0; i < sizeof inputs / sizeof *inputs; i++) {
        assert_int_equal(sh("printf '%s' | OUTAGE_PROGRESS=$T/p%zu.db $O --plain 1", inputs[i], i),
                         0);
        const char *keys = strstr(output, "cache.keys 2,046");
        assert_non_null(keys);
        assert_non_null(strstr(keys, "3/7 "));
    }
}

/* A file in place of the folder also stops root, which a permission would not. */
static void a_lesson_warns_that_progress_cannot_be_saved(void **state)
{
    (void)state;
    assert_int_equal(
        sh("touch $T/file; OUTAGE_PROGRESS=$T/file/p.db $O --plain 1 </dev/null | head -1"), 0);
    assert_non_null(strstr(output, "rogress"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_removed_name_selects_the_earlier_world),
        cmocka_unit_test(other_commands_keep_the_current_world),
        cmocka_unit_test(the_earlier_worlds_meet_their_expects),
        cmocka_unit_test(plain_runs_commands_before_the_first_guess),
        cmocka_unit_test(a_lesson_warns_that_progress_cannot_be_saved),
    };
    return cmocka_run_group_tests(tests, folder_make, folder_remove);
}
