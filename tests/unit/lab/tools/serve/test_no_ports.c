/*
 * Tests that on platforms without sockets (macOS and the browser) nothing offers `serve`, and that
 * typing it explains why.
 */
/* Tier: ci, serve. */
#include <unistd.h>

#include "lab/app/input/dispatch.h"
#include "lab/cli/batch.h"
#include "lab/cli/manual.h"
#include "lab/tools/serve/screen/command.h"
#include "lab/tools/serve/screen/serving.h"
#include "tests/unit/fixtures/lab_fixture.h"

static char page[16384];

static void help_lists_all_but_serve(void **state)
{
    (void)state;
    for (enum language language = LANGUAGE_EN; language <= LANGUAGE_KO; language++) {
        struct text text = TEXT(page);
        text_clear(&text);
        manual_append_overview(&text, language);
        manual_append_commands(&text, language);
        manual_append_list(&text, NULL, language);
        assert_null(strstr(page, "serve"));
        assert_non_null(strstr(page, "outage explore persistence"));
        assert_non_null(strstr(page, " list "));
        assert_non_null(strstr(page, "\nlist\t"));
        text_clear(&text);
        manual_page(&text, manual_find("serve"), language);
        assert_non_null(strstr(page, "Linux"));
        assert_null(strstr(page, "--port"));
    }
    const char *suggestion = manual_nearest("serv");
    assert_true(!suggestion || strcmp(suggestion, "serve") != 0);
}

static void the_serve_subcommand_explains_why_it_is_unavailable(void **state)
{
    (void)state;
    char name[] = "serve", *argv[] = {name, NULL}, message[200] = "";
    FILE *errors = tmpfile();
    int saved_stderr = dup(STDERR_FILENO);
    assert_non_null(errors);
    dup2(fileno(errors), STDERR_FILENO);
    int status = lab_serve_command(1, argv, &(struct launcher){.options.language = LANGUAGE_EN});
    dup2(saved_stderr, STDERR_FILENO);
    close(saved_stderr);
    assert_true(pread(fileno(errors), message, sizeof message - 1, 0) > 0);
    fclose(errors);
    assert_int_equal(status, STATUS_WRONG);
    assert_non_null(strstr(message, "available only on Linux"));
}

static void ignore_app_output(void *user, const struct external_app_output *output)
{
    (void)user, (void)output;
}

static void the_sandbox_has_no_serve_key_and_the_prompt_explains_why(void **state)
{
    (void)state;
    struct lab *lab = open_lab(LANGUAGE_EN);
    struct actions actions;
    lab->model.hear =
        ignore_app_output; /* As in a terminal, where this command would open ports. */
    open_sandbox(lab);
    actions_take(&actions, &lab->model);
    for (unsigned i = 0; i < actions.count; i++) {
        const char *label = actions.rows[i].words[LANGUAGE_EN];
        assert_true(!label || !strstr(label, "your app"));
    }
    type(lab, ":serve");
    press(lab, KEY_CODE_ENTER);
    assert_shows(lab, "available only on Linux");
    assert_false(serving_of(&lab->model)->wanted);
    close_lab(lab);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(help_lists_all_but_serve),
        cmocka_unit_test(the_serve_subcommand_explains_why_it_is_unavailable),
        cmocka_unit_test(the_sandbox_has_no_serve_key_and_the_prompt_explains_why)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
