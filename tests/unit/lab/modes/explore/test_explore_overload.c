/* Tests that the picture of a cache reflects the settings of its experiment. */
#include "tests/unit/fixtures/explore_fixture.h"

/* `change` and `fault` may be NULL. */
static struct lab *run_experiment(const char *name, const char *change, const char *fault)
{
    const char *arguments[] = {change, fault};
    struct explore_request request = {.name = name,
                                      .is_trusted = true,
                                      .arguments = arguments,
                                      .argument_count = !!change + !!fault};
    struct lab *lab = page_open(LANGUAGE_EN, 120, 40);
    assert_true(explore_open_from_request(&lab->model, &request));
    wait_for_result(lab);
    return lab;
}

static void redis_is_drawn_only_if_the_shop_uses_it(void **)
{
    struct lab *lab = run_experiment("cache-dies", "hits=none", NULL);
    assert_shows(lab, "every request");
    assert_hides(lab, "  hit rate ");
    close_lab(lab);
    lab = run_experiment("cache-dies", "hits=80", NULL);
    assert_shows(lab, "  hit rate ");
    assert_hides(lab, "every request");
    close_lab(lab);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(redis_is_drawn_only_if_the_shop_uses_it)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
