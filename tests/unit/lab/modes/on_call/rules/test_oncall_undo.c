/* Tests that an advanced incident can be undone, and resumed from its journal. */
/* Tier: ci, on-call, costly, slow, cost=10. */
#include "tests/unit/fixtures/oncall_fixture.h"

#include <glob.h>

#include "lab/modes/on_call/rules/play/group.h"
#include "lab/modes/on_call/rules/play/hints.h"
#include "lab/modes/on_call/rules/play/shared_results.h"

static struct drill *open_on_screen(const char *folder)
{
    char message[1024];
    struct incident *incident = incident_open(folder, LANGUAGE_EN, &TEXT(message));
    assert_non_null(incident);
    struct drill *drill = drill_open_incident(
        incident, &(struct oncall_options){.clock_waits = true}, &(struct error){0});
    assert_non_null(drill);
    return drill;
}

static struct drill *start_shift(const char *folder)
{
    struct drill *drill = open_on_screen(folder);
    drill_advance_until_ready(drill);
    drill_acknowledge(drill);
    return drill;
}

static const char *type(struct drill *drill, const char *line)
{
    return run_oncall_command(drill_console(drill), line);
}

static void assert_same_system(struct drill *a, struct drill *b)
{
    assert_int_equal(drill_world(a)->now_ns, drill_world(b)->now_ns);
    assert_int_equal(drill_world(a)->events, drill_world(b)->events);
    assert_int_equal(drill_world(a)->digest, drill_world(b)->digest);
}

static void assert_resumes(struct drill *drill, const char *folder)
{
    struct drill *resumed = open_on_screen(folder);
    drill_journal_start(resumed, drill_journal_get(drill)->at);
    assert_false(drill_submit_line(resumed, "wait"));
    while (drill_is_resuming(resumed))
        assert_true(drill_advance(resumed, 0));

    const struct oncall *a = drill_console(drill), *b = drill_console(resumed);
    assert_same_system(drill, resumed);
    assert_int_equal(oncall_stage(a), oncall_stage(b));
    assert_int_equal(oncall_prompt_state(a), oncall_prompt_state(b));
    assert_int_equal(drill_undo_count(drill), drill_undo_count(resumed));
    assert_string_equal(oncall_retro_answer(a, 0), oncall_retro_answer(b, 0));
    assert_int_equal(oncall_entry_count(a), oncall_entry_count(b));
    for (uint32_t i = 0; i < oncall_entry_count(a); i++) {
        assert_string_equal(oncall_entry(a, i).text, oncall_entry(b, i).text);
        assert_string_equal(oncall_entry(a, i).author, oncall_entry(b, i).author);
        assert_int_equal(oncall_entry(a, i).at_ns, oncall_entry(b, i).at_ns);
    }
    drill_close(resumed);
}

static struct oncall_result finish_with_test(struct drill *drill)
{
    struct oncall_result result;
    type(drill, "wait");
    type(drill, "test");
    while (oncall_retro_step(drill_console(drill), 0))
        ;
    oncall_result(drill_console(drill), &result);
    return result;
}

static void undone_changes_cost_time_but_no_losses(void **)
{
    struct drill *direct = start_shift(incident_folder), *detour = start_shift(incident_folder);
    assert_non_null(strstr(type(detour, "undo"), "nothing to undo"));
    type(direct, "start api-1");
    type(detour, "start api-1");

    /* All these changes are made in the same instant as the repair, which must stay. */
    type(detour, "restart redis-1");
    type(detour, "isolate host-3");
    type(detour, "sleep 70");
    type(detour, "show api-1");
    assert_non_null(strstr(type(detour, "undo"), "before `isolate host-3`"));
    assert_non_null(strstr(type(detour, "heal host-3"), "you disconnected"));
    assert_non_null(strstr(type(detour, "undo"), "before `restart redis-1`"));
    assert_same_system(direct, detour);

    const struct oncall_result expected = finish_with_test(direct);
    const struct oncall_result actual = finish_with_test(detour);
    assert_same_system(direct, detour);
    assert_int_equal(drill_verdict(detour), DRILL_PASSED);
    assert_int_equal(actual.changes, 1);
    assert_memory_equal(actual.total.totals, expected.total.totals, sizeof actual.total.totals);

    char line[1024];
    assert_true(oncall_get_outcome(drill_console(detour)) >
                oncall_get_outcome(drill_console(direct)));
    shared_result_line_add(drill_console(detour), &TEXT_CLEARED(line));
    assert_non_null(strstr(line, "(used undo)"));
    shared_result_line_add(drill_console(direct), &TEXT_CLEARED(line));
    assert_null(strstr(line, "undo"));

    struct oncall_timeline_entry rows[64];
    assert_int_equal(oncall_list_timeline(drill_console(detour), rows, 64),
                     oncall_list_timeline(drill_console(direct), rows, 64));
    drill_close(direct);
    drill_close(detour);
}

static void undoing_the_repair_brings_the_outage_back(void **)
{
    struct drill *drill = start_shift(incident_folder);
    type(drill, "wait 5");
    assert_non_null(strstr(type(drill, "undo"), "nothing to undo"));
    type(drill, "show lb-1");
    type(drill, "start api-1");
    assert_non_null(strstr(type(drill, "wait"), "Alert cleared"));
    type(drill, "undo all");
    assert_int_equal(oncall_now(drill_console(drill)), oncall_paged_ns(drill_console(drill)));
    assert_non_null(strstr(type(drill, "test"), "still active"));

    type(drill, "escalate");
    drill_answer(drill, 0, "Mina", "the log");
    assert_resumes(drill, incident_folder);
    while (oncall_retro_step(drill_console(drill), 0))
        ;
    assert_int_equal(drill_verdict(drill), DRILL_FAILED);
    drill_close(drill);
}

static void a_group_resumes_with_its_queue_and_its_votes(void **)
{
    struct drill *drill = start_shift(incident_folder);
    oncall_group_join(oncall_group(drill_console(drill)), "Jun");
    drill_chat_enqueue(drill, "Mina", "show lb-1");
    drill_chat_enqueue(drill, "Jun", "stop api-2");
    drill_chat_enqueue(drill, "Mina", "start api-1");
    drill_chat_run(drill);
    drill_advance_until_ready(drill);
    assert_true(drill_dismiss_question(drill));
    drill_chat_enqueue(drill, "Jun", "2");
    drill_chat_run(drill);
    assert_int_equal(oncall_prompt_state(drill_console(drill)), ONCALL_PROMPT_PREDICTION);
    assert_resumes(drill, incident_folder);

    type(drill, "");
    assert_true(drill_submit_line(drill, "wait 100"));
    drill_advance(drill, SECOND_NS / 30);
    drill_cancel(drill);
    assert_non_null(strstr(type(drill, "sleep 70"), "Predicted correctly: Jun"));
    assert_resumes(drill, incident_folder);
    drill_close(drill);
}

static void every_incident_resumes(void **)
{
    glob_t folders;
    assert_int_equal(glob(OUTAGE_SOURCE_DIR "/on-call/[0-9]*", 0, NULL, &folders), 0);
    assert_int_equal(folders.gl_pathc, 13);
    for (size_t i = 0; i < folders.gl_pathc; i++) {
        struct drill *drill = start_shift(folders.gl_pathv[i]);
        const struct oncall *console = drill_console(drill);
        const struct incident_mitigation *response = oncall_incident(console)->mitigations;
        while (!response->is_correct || !response->step_count)
            response++;
        char commands[4096], *rest = commands;
        oncall_response_commands_add(console, &TEXT_CLEARED(commands), response);
        const char *first = strsep(&rest, "\n");

        drill_request_hint(drill);
        type(drill, first);
        type(drill, "wait 2");
        assert_non_null(strstr(type(drill, "undo all"), "Restored"));
        type(drill, first);
        type(drill, "wait 2");
        assert_resumes(drill, folders.gl_pathv[i]);
        drill_close(drill);
    }
    globfree(&folders);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(undone_changes_cost_time_but_no_losses),
        cmocka_unit_test(undoing_the_repair_brings_the_outage_back),
        cmocka_unit_test(a_group_resumes_with_its_queue_and_its_votes),
        cmocka_unit_test(every_incident_resumes),
    };
    return cmocka_run_group_tests(tests, incident_setup, incident_teardown);
}
