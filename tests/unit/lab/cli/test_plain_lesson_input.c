/* Tests a lesson that reads its --plain input from a pipe. */
/* Tier: ci, costly. */
#include "tests/unit/fixtures/command_line.h"

static void plain_runs_commands_before_the_first_guess(void **)
{
    static const char *const inputs[] = {"run 2s\nprint cache.keys\n\n",
                                         "]\nrun 2s\nprint cache.keys\n]\n"};
    for (size_t i = 0; i < sizeof inputs / sizeof *inputs; i++) {
        assert_int_equal(sh("printf '%s' | OUTAGE_PROGRESS=$T/p%zu.db $O --plain 1", inputs[i], i),
                         0);
        const char *keys = strstr(output, "cache.keys 2,046");
        assert_non_null(keys);
        assert_non_null(strstr(keys, "3/7 "));
    }
}

/* A file in place of the folder also stops root, which a permission would not. */
static void a_lesson_warns_that_progress_cannot_be_saved(void **)
{
    assert_int_equal(
        sh("touch $T/file; OUTAGE_PROGRESS=$T/file/p.db $O --plain 1 </dev/null | head -1"), 0);
    assert_non_null(strstr(output, "rogress"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(plain_runs_commands_before_the_first_guess),
        cmocka_unit_test(a_lesson_warns_that_progress_cannot_be_saved),
    };
    return cmocka_run_group_tests(tests, folder_make, folder_remove);
}
