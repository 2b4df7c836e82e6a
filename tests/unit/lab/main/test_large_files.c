/*
 * Tests the size limit on all user-supplied files. A larger file is rejected before it is parsed.
 */
/* Tier: ci, exhaustive. */
#include "tests/unit/fixtures/import_fixture.h"

#define TOO_LARGE "the file is too large; the limit is 32 MiB"
#define COMMENTS  "yes '# a line that says nothing at all' | head -c "

static void an_oversized_world_or_progress_file_is_rejected(void **)
{
    assert_int_equal(sh(COMMENTS "33554432 | $O run -"), 0);
    assert_int_equal(sh(COMMENTS "33554433 >big.lab; $O run big.lab"), 2);
    assert_non_null(strstr(output, TOO_LARGE));
    assert_int_equal(sh("XDG_DATA_HOME=$PWD $O progress import big.lab"), 2);
    assert_non_null(strstr(output, TOO_LARGE));
    assert_int_equal(sh("$O open big.lab"), 2);
    assert_non_null(strstr(output, TOO_LARGE));
}

static void a_shared_run_may_be_larger(void **)
{
    assert_int_equal(sh("{ echo made-with 0.4.0; " COMMENTS "34000000; } | $O run -"), 0);
}

static void an_oversized_lesson_or_incident_is_rejected(void **)
{
    assert_int_not_equal(sh("unset OUTAGE_DATA; $O new lesson big; " COMMENTS
                            "34000000 >>$(ls lessons/*/en.md); $O check lessons/*big"),
                         0);
    assert_non_null(strstr(output, "en.md:1:1: " TOO_LARGE));
    assert_int_not_equal(sh("$O new incident big; " COMMENTS
                            "34000000 >>$(ls on-call/*/world.lab); $O check on-call/*big"),
                         0);
    assert_non_null(strstr(output, TOO_LARGE));
}

static int folder_make(void **)
{
    return mkdtemp(folder) ? 0 : -1;
}

static int folder_remove(void **)
{
    return sh("rm -rf big.lab lessons on-call outage && rmdir \"$PWD\"");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(an_oversized_world_or_progress_file_is_rejected),
        cmocka_unit_test(a_shared_run_may_be_larger),
        cmocka_unit_test(an_oversized_lesson_or_incident_is_rejected),
    };
    return cmocka_run_group_tests(tests, folder_make, folder_remove);
}
