/* Meetings, links and JSON fields of earlier versions keep their meaning when the content changes.
 */
#include "tests/unit/fixtures/host_fixture.h"
#include "tests/unit/fixtures/meeting_fixture.h"

#include "lab/main/page_bridge.h"

#define MEETING_0_11_0 "\"$OUTAGE_SOURCE\"/tests/released/meeting-0.11.0.txt"

static char output[1 << 17];

static const char *run_outage(const struct where *place, const char *arguments)
{
    assert_int_equal(place_outage(place, arguments, output, sizeof output), 0);
    return output;
}

/* Imports a progress text after passing it through a sed script. */
static struct where import_edited(const char *path, const char *script)
{
    struct where place = place_make();
    char line[1000] = "";
    text_printf(&TEXT(line), "sed '%s' %s > '%s/edited.txt'", script, path, place.folder);
    assert_int_equal(shell_run(line, output, sizeof output), 0);
    run_outage(&place, "progress import edited.txt");
    return place;
}

static const char *copy_summary(const struct where *place, const char *keys)
{
    struct lab *lab = start_with_progress(place, LANGUAGE_EN);
    type(lab, keys);
    assert_ptr_equal(lab->model.screen, &summary_screen);
    type(lab, "Y");
    kill_lab(lab);
    return host.copied;
}

static void a_reworded_question_keeps_its_stored_numbers(void **state)
{
    (void)state;
    struct where place = import_edited(MEETING_0_11_0, "");
    assert_contains(run_outage(&place, "retro --lang en"),
                    "never saturate. The load rises to 4,400/s.");
    assert_contains(copy_summary(&place, "gr"), "never saturate.\nThe load rises to 4,400/s.");

    /* Only an unchanged question can be translated. */
    assert_contains(run_outage(&place, "retro --lang ko"), "The load rises to 4,400/s.");
    assert_contains(output, "어느 요청이 TCP 핸드셰이크를 할까요?");
    assert_null(strstr(output, "The power fails"));
    place_remove(&place);
}

static void a_missing_scenario_is_never_that_of_another_question(void **state)
{
    (void)state;
    struct where place = import_edited(MEETING_0_11_0, "/meeting-recap/d; /^counted lesson=\"08/d");
    assert_contains(run_outage(&place, "retro --lang en"), "not even `keep-alive`. Which of the");
    assert_contains(output, "> The load rises to 4,400/s.");
    assert_contains(copy_summary(&place, "gr"), "not even `keep-alive`.\nWhich of the");
    place_remove(&place);
}

/* Editing the record has the same effect as editing the lesson after the meeting. */
static void the_first_guess_stores_the_scenario_the_question_and_the_choices(void **state)
{
    (void)state;
    struct where played = place_make();
    struct lab *lab = begin_meeting(&played, "08-keep-alive:pauses");
    guess_of_three(lab, "1", "2", "2");
    kill_lab(lab);
    run_outage(&played, "progress export > played.txt");

    char path[PATH_OF + 16] = "";
    text_printf(&TEXT(path), "'%s/played.txt'", played.folder);
    struct where place = import_edited(
        path, "/meeting-wording/{s/words=\"/&Asked: /; s/\\\\n/&Offered: /; s/Apache/Earlier/;}");

    static const char *const parts[] = {"Earlier HttpClient", "Asked: ", "(1) Offered: "};
    copy_summary(&place, "gf");
    assert_contains(host.copied, "\n1. Offered: ");
    for (size_t i = 0; i < sizeof parts / sizeof *parts; i++) {
        assert_contains(host.copied, parts[i]);
        assert_contains(run_outage(&place, "retro --lang en"), parts[i]);
        assert_contains(run_outage(&place, "retro --lang ko"), parts[i]);
    }
    place_remove(&played);
    place_remove(&place);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_reworded_question_keeps_its_stored_numbers),
        cmocka_unit_test(a_missing_scenario_is_never_that_of_another_question),
        cmocka_unit_test(the_first_guess_stores_the_scenario_the_question_and_the_choices),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
