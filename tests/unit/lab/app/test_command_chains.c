/* Tests commands joined by ;, && and || at the prompt of a world. */
#include "tests/unit/fixtures/lab_fixture.h"

#include "lab/app/input/command_response.h"

static const char *output_of(struct lab *lab, const char *line)
{
    struct app_answer response;
    app_answer(&lab->model, line, &response);
    if (response.meaning != MEANS_DONE)
        fail_msg("`%s` was refused: %s", line, lab->model.message);
    return lab->model.answer;
}

static void each_command_runs_and_all_output_is_shown(void **)
{
    struct lab *lab = open_lab(LANGUAGE_EN);
    open_sandbox(lab);
    output_of(lab, "machine m9");
    output_of(lab, "add store s9 on m9");
    assert_string_equal(output_of(lab, "ssh m9 hostname; ssh m9 whoami"), "m9\nroot\n");
    assert_string_equal(output_of(lab, "echo a && echo b || echo c"), "a\nb\n");
    assert_null(strstr(output_of(lab, "ssh nowhere && echo yes"), "yes"));
    assert_non_null(strstr(output_of(lab, "ssh m9 free | grep Nothing || echo none"), "none"));
    assert_null(strstr(output_of(lab, "echo a; stop nothing && echo yes"), "yes"));
    assert_string_equal(output_of(lab, "ssh m9 'cd /var && pwd'"), "/var\n");
    assert_string_equal(output_of(lab, "ssh m9 pwd"), "/root\n");
    assert_non_null(
        strstr(output_of(lab, "kill s9; ssh m9 pidof redis-server || echo gone"), "gone"));
    close_lab(lab);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(each_command_runs_and_all_output_is_shown)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
