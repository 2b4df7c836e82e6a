/* Tests the keys, buttons, menus and clicks of Explore on tiny experiments. */
#include "tests/unit/fixtures/tiny_experiment.h"

static void a_fault_hits_every_row(void **state)
{
    (void)state;
    tiny_open(TINY_SHOP);
    tiny_press("x Enter");
    assert_string_equal(tiny_plan(), "x@2s");
    tiny_assert_screen("explore-crash");
}

static void a_link_selects_its_row(void **state)
{
    (void)state;
    tiny_open_link("#explore=shop,disk=aof,x@2s,@3s");
    assert_string_equal(tiny_table(), "  Disk   Lost\n  None     20\n* AOF       0\n");
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(a_fault_hits_every_row),
                                       cmocka_unit_test(a_link_selects_its_row)};
    return tiny_run_tests(tests);
}
