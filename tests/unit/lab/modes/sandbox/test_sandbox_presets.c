/* Checks that the screens treat a stack's preset values as defaults, and not as changes. */
#include "tests/unit/fixtures/page_fixture.h"

#include "lab/app/commands/command.h"

/* Builds a Tomcat server with a Redis cache and MySQL, pauses it and selects the server. */
static struct lab *open_shop(void)
{
    static const char *const additions[] = {"a2", "a6", "a7"};
    struct lab *lab = page_open(LANGUAGE_EN, 120, 40);
    type(lab, "s0");
    for (size_t i = 0; i < sizeof additions / sizeof *additions; i++) {
        type(lab, additions[i]);
        press(lab, KEY_CODE_ENTER);
    }
    type(lab, " ");
    select_part(lab, "web");
    return lab;
}

static void run_command(struct lab *lab, const char *line)
{
    assert_true(model_command(&lab->model, line));
    pass_all(lab);
}

static void the_inspector_compares_a_setting_with_its_preset(void **)
{
    struct lab *lab = open_shop();
    run_command(lab, "set web keepalive_requests=7");
    type(lab, "i");
    assert_shows(lab, "changed from the default custom");
    assert_hides(lab, "accept_cost");
    assert_hides(lab, "startup");
    press(lab, KEY_CODE_DOWN);
    assert_shows(lab, "default 100");
    close_lab(lab);
}

static void a_variant_label_leaves_out_what_the_jvm_chose(void **)
{
    struct lab *lab = open_shop();
    type(lab, "b");
    run_command(lab, "b: set app-1 ram=1GiB");
    run_command(lab, "restart web");
    run_command(lab, "run 15s");
    assert_shows(lab, "ram 1GiB");
    assert_string_equal(lab->model.twins.differs[0], "ram 4GiB");
    assert_string_equal(lab->model.twins.differs[1], "ram 1GiB");
    close_lab(lab);
}

static void the_edit_menu_shows_the_timeout_that_is_in_effect(void **)
{
    struct lab *lab = open_shop();
    type(lab, "e");
    assert_shows(lab, "Cache timeout         1 min");
    press(lab, KEY_CODE_ESCAPE);
    run_command(lab, "set web redis_timeout=3s");
    type(lab, "e");
    assert_shows(lab, "Cache timeout         3 s");
    close_lab(lab);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_inspector_compares_a_setting_with_its_preset),
        cmocka_unit_test(a_variant_label_leaves_out_what_the_jvm_chose),
        cmocka_unit_test(the_edit_menu_shows_the_timeout_that_is_in_effect),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
