/* Tests the settings of an answer: which row they belong to, and how they are shown and copied. */
#include "tests/unit/fixtures/host_fixture.h"

#include "lab/modes/explore/tradeoffs/view.h"
#include "tests/unit/fixtures/explore_fixture.h"

/* Ten threads serve 200 requests a second, and fifty serve 1,000. */
static const char threads_question[] =
    "field rate \"Requests\" 100/s 10/s..2000/s\n"
    "machine app-1 cores=8\n"
    "machine users-1\n"
    "add server web on app-1 maxThreads=10 service=0.1ms external=50ms\n"
    "add client users on users-1 to=web op=http rate=${rate} connections=2000 timeout=0.6s\n"
    "control threads \"Threads\"\n"
    "value few \"10\"\n"
    "value many \"50\" set web maxThreads=50\n"
    "measure users.failed \"Failed\"\n"
    "settle 2s\n"
    "tradeoffs question \"How many threads?\"\n"
    "tradeoffs option few \"Ten threads\" threads=few\n"
    "tradeoffs suits \"A fast API\"\n"
    "tradeoffs settings \"threads.max=10\"\n"
    "tradeoffs settings \"threads.min=1\"\n"
    "tradeoffs option many \"Fifty threads\" threads=many\n"
    "tradeoffs suits \"A slow API\"\n"
    "tradeoffs block compose-aof\n"
    "tradeoffs highlight \"appendonly yes\" \"Log every write.\"\n"
    "tradeoffs caution \"Disks fail too.\"\n"
    "tradeoffs see \"Restore it later.\" compose-restore\n"
    "tradeoffs column failed users.failed \"Failed\" red=\"users.failed > 0\" "
    "tight=\"users.latency_max > 150ms\"\n"
    "tradeoffs recommend option=many if=\"few:failed tight\" \"Ten are tight.\"\n"
    "tradeoffs recommend option=few if=\"few:failed passes\" \"Keep ten.\"\n"
    "tradeoffs recommend option=many if=\"many:failed passes\" \"Use fifty.\"\n"
    "tradeoffs recommend \"Add a server.\"\n";

static void set_rate(struct lab *lab, const char *rate)
{
    type(lab, "e");
    type(lab, rate);
    press(lab, KEY_CODE_ENTER);
    finish_frame(lab);
}

static struct lab *open_answer(int columns, int rows, const char *rate)
{
    struct lab *lab = open_experiment_text(threads_question, columns, rows);
    type(lab, "]");
    set_rate(lab, rate);
    host.copied[0] = 0;
    return lab;
}

static void inline_settings_are_called_unchecked_and_copied_only_on_request(void **)
{
    struct lab *lab = open_answer(80, 24, "50");
    type(lab, "i");
    assert_shows(lab, "Not checked on a real program.");
    assert_string_equal(host.copied, "");
    type(lab, "y");
    assert_string_equal(host.copied, "threads.max=10\nthreads.min=1\n");
    press(lab, KEY_CODE_ESCAPE);
    assert_shows(lab, "Keep ten.");
    close_lab(lab);
}

static void the_recommended_row_is_selected_until_the_learner_moves(void **)
{
    struct lab *lab = open_answer(80, 24, "500");
    assert_shows(lab, "Suits: A slow API");
    type(lab, "k");
    finish_frame(lab);
    type(lab, "i");
    assert_shows(lab, "The answer recommends another row.");
    type(lab, "i");
    set_rate(lab, "225");
    assert_shows(lab, "Ten are tight.");
    assert_shows(lab, "! 0");
    assert_shows(lab, "Suits: A slow API");
    set_rate(lab, "2000");
    type(lab, "i");
    assert_shows(lab, "may not be safe with your numbers");
    close_lab(lab);
}

static void each_step_scrolls_into_view_and_is_copied_alone(void **)
{
    struct lab *lab = open_answer(80, 24, "500");
    type(lab, "i");
    assert_shows(lab, "Checklist 1 of 3");
    type(lab, "39y");
    assert_string_equal(host.copied, "docker compose exec redis df -h /data\n");

    /* A digit counts within the checklist that is open. */
    type(lab, "jjj5y");
    assert_string_equal(host.copied, "docker compose exec redis redis-check-rdb /tmp/backup.rdb\n");
    assert_shows(lab, "Expect: RDB looks OK");
    assert_shows(lab, "Otherwise: Stop.");
    close_lab(lab);
}

static void the_box_shows_the_main_settings_of_the_selected_row(void **)
{
    struct lab *lab = open_answer(80, 24, "500");
    assert_shows(lab, "appendonly yes   Log every write.");
    assert_hides(lab, "Disks fail too.");
    type(lab, "k");
    assert_shows(lab, "╭─ Ten threads");
    assert_hides(lab, "appendonly yes");
    close_lab(lab);
}

static void the_notes_open_on_the_other_warnings_and_an_outline(void **)
{
    struct lab *lab = open_answer(80, 24, "500");
    type(lab, "i");
    assert_shows(lab, "Watch out: Disks fail too.");
    assert_shows(lab, "- Back up Redis in Compose");
    assert_shows(lab, "3. Make the running Redis write its AOF");
    assert_hides(lab, "Count the keys");

    /* A command is copied only while its conditions are in view. */
    type(lab, "y");
    assert_shows(lab, "Expect: process_id:1");
    close_lab(lab);
}

static void a_highlight_must_quote_a_block_of_its_own_option(void **)
{
    char source[sizeof threads_question + 100] = "";
    char problem[1024] = "";
    text_printf(&TEXT(source), "%stradeoffs highlight \"threads.max=10\" \"Ten.\"\n",
                threads_question);
    assert_null(experiment_parse("threads.lab", source, 0, LANGUAGE_EN, &TEXT(problem)));
    assert_non_null(strstr(problem, "`threads.max=10` is in no `block`"));
}

static void a_link_opens_its_steps_and_returns(void **)
{
    struct lab *lab = open_answer(120, 40, "500");
    type(lab, "i");
    press(lab, KEY_CODE_PAGE_DOWN);
    page_click_on(lab, "Restore it later.");
    type(lab, "y");
    assert_string_equal(host.copied, "docker compose ps -a -q redis\n");

    press(lab, KEY_CODE_ESCAPE);
    assert_shows(lab, "Checklist 3 of 3");
    press(lab, KEY_CODE_ENTER);
    assert_shows(lab, "Check that this Redis has never run");
    close_lab(lab);
}

static void a_phone_copies_and_returns_by_touch(void **)
{
    struct lab *lab = open_answer(40, 28, "500");
    type(lab, "i");
    page_assert_nothing_cut(lab);
    assert_shows(lab, "In short");
    for (int i = 0; i < 2; i++)
        press(lab, KEY_CODE_PAGE_DOWN);
    page_click_on(lab, "Read how Redis");
    assert_non_null(strstr(host.copied, "INFO server replication\n"));
    page_click_on(lab, "Back to the table");
    assert_shows(lab, "Use fifty.");
    close_lab(lab);
}

static const struct error_code *add_block(struct advice *advice, const char *name,
                                          const char *argument)
{
    struct command reference;
    struct error error = {0};
    command_of(&reference, name, argument, NULL);
    return advice_add_block(advice, &reference, &error) ? NULL : error.id;
}

static void a_block_has_both_languages_and_refuses_paths_and_unknown_parameters(void **)
{
    struct advice advice = {0};
    assert_null(add_block(&advice, "http-reuse", NULL));
    assert_null(strstr(advice.steps[0].code[LANGUAGE_EN], "확인"));
    assert_null(strstr(advice.steps[0].code[LANGUAGE_KO], "Check"));
    assert_non_null(strstr(advice.steps[0].code[LANGUAGE_KO], "# 확인: "));
    advice_release(&advice);
    assert_null(add_block(&advice, "hikari-pool", "size=77"));
    assert_non_null(strstr(advice.steps[1].code[LANGUAGE_KO], "maximum-pool-size: 77\n"));
    assert_ptr_equal(add_block(&advice, "../01-plug/en", NULL), ERROR_BLOCK_UNKNOWN);
    assert_ptr_equal(add_block(&advice, "hikari-pool", "siz=7"), ERROR_BLOCK_PARAMETER);
    advice_release(&advice);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(inline_settings_are_called_unchecked_and_copied_only_on_request),
        cmocka_unit_test(the_recommended_row_is_selected_until_the_learner_moves),
        cmocka_unit_test(each_step_scrolls_into_view_and_is_copied_alone),
        cmocka_unit_test(the_box_shows_the_main_settings_of_the_selected_row),
        cmocka_unit_test(the_notes_open_on_the_other_warnings_and_an_outline),
        cmocka_unit_test(a_highlight_must_quote_a_block_of_its_own_option),
        cmocka_unit_test(a_link_opens_its_steps_and_returns),
        cmocka_unit_test(a_phone_copies_and_returns_by_touch),
        cmocka_unit_test(a_block_has_both_languages_and_refuses_paths_and_unknown_parameters),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
