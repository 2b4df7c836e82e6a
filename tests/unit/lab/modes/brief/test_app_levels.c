/* Plays "Grow a chat" by its keys. */
/* Tier: first, design, slow. */
#include "tests/unit/fixtures/design_screen_fixture.h"
#include "tests/unit/fixtures/progress_fixture.h"

#include "lab/main/page_bridge.h"
#include "lab/modes/lesson/flow/save.h"

#define LEVEL_4 "#grow-a-chat&level=4&changes=bus,sockets,threads,second,aof,autostart,fetch"

static uint64_t read_clock_ms(void)
{
    static uint64_t now_ms = NOW;
    return now_ms += 1000;
}

static void assert_address(struct lab *lab, const char *expected)
{
    char address[LINE_BYTES] = "";
    assert_true(location_address_add(&TEXT(address), &lab->model));
    assert_string_equal(address, expected);
}

static struct lab *open_levels(struct progress *progress)
{
    struct lab *lab = open_lab(LANGUAGE_EN);
    if (progress)
        save_open(&lab->model, progress, read_clock_ms);
    type(lab, "d");
    enter(lab);
    assert_ptr_equal(lab->model.screen, PLACE_LEVEL);
    return lab;
}

static void a_learner_passes_a_level_and_finds_it_after_a_kill(void **)
{
    struct where place = place_make();
    struct progress *progress = open_good(&place);
    struct lab *lab = open_levels(progress);
    enter(lab);
    assert_shows(lab, "nginx has reached its connection limit, so 234 users cannot connect.");
    assert_shows(lab, "766 users");

    type(lab, "h");
    assert_shows(lab, "WebSocket limits");
    type(lab, "h ");
    assert_shows(lab, "[✓] Raise nginx's connection limit");
    enter(lab);
    assert_shows(lab, "All STOMP threads of a chat server are busy");
    assert_shows(lab, "Previous run");

    enter(lab);
    type(lab, "412");
    assert_shows(lab, "This level allows 3 changes");
    enter(lab);
    assert_shows(lab, "Your design passes.");
    enter(lab);
    assert_shows(lab, "also passes without: Keep each user on one server");
    enter(lab);
    type(lab, "e1");
    close_lab(lab);

    lab = open_levels(progress);
    assert_address(lab, "#grow-a-chat&level=2&changes=sticky,sockets,threads,aof");
    type(lab, "]");
    assert_address(lab, "#grow-a-chat&level=3&changes=sockets,threads,aof,autostart");
    close_lab(lab);
    progress_close(progress);
    place_remove(&place);
}

static void a_design_over_budget_runs_but_does_not_pass(void **)
{
    struct lab *lab = open_levels(NULL);
    location_go(&lab->model, "#grow-a-chat&level=2&changes=sockets,threads,bigger,second,bus,aof,"
                             "autostart");
    enter(lab);
    assert_shows(lab, "The design costs $36 a month, but the budget is $24.");
    assert_false(design_of(&lab->model)->attempt.has_failed);
    enter(lab);
    assert_int_equal(design_of(&lab->model)->stage, STAGE_CHANGE);
    close_lab(lab);
}

/* The main loop interleaves the replay with the verification, which may then replace its run. */
static void the_first_failing_trial_is_played_even_if_its_level_is_earlier(void **)
{
    struct lab *lab = open_levels(NULL);
    const struct attempt *attempt = &design_of(&lab->model)->attempt;
    location_go(&lab->model, "#grow-a-chat&level=3&changes=sockets,threads,aof,twin,bus,fetch");
    lab->model.slices = true;
    enter(lab);
    pass(lab, 5 * SECOND_NS);
    assert_shows(lab, "Running the tests");
    assert_int_equal(now_ns(lab), attempt->hold_ns);

    for (int frame = 0; frame < 1000 && !attempt->is_revealed; frame++) {
        update_time(&lab->model, FRAME_NS);
        while (update_work(&lab->model))
            continue;
    }
    assert_shows(lab, "nothing has restarted the containers");
    assert_shows(lab, "Level 2: Power cut on host-1");
    assert_int_equal(now_ns(lab), 65 * SECOND_NS);

    type(lab, "<");
    assert_true(now_ns(lab) < 65 * SECOND_NS);
    type(lab, "hh");
    assert_shows(lab, "Changes of level 2");
    assert_shows(lab, "Turn on \"Restart containers automatically\".");
    close_lab(lab);
}

static void the_picture_shows_who_is_stranded(void **)
{
    struct lab *lab = open_levels(NULL);
    location_go(&lab->model, LEVEL_4);
    type(lab, "e2");
    assert_shows(lab, "+chat-a");
    enter(lab);
    assert_shows(lab, "host-2 DEAD");
    assert_shows(lab, "× chat-b 500 users ■■■■■ think they are connected");
    assert_shows(lab, "500 users do not reconnect");
    close_lab(lab);
}

static void a_link_leaves_the_stored_design_alone(void **)
{
    struct where place = place_make();
    struct progress *progress = open_good(&place);
    struct lab *lab = open_levels(progress);
    type(lab, "e3");
    location_go(&lab->model, "#grow-a-chat&level=1&changes=bigger,aof,%1b[2J");
    assert_shows(lab, "This level cannot use these changes of the link: `aof`, `.[2j`");
    assert_address(lab, "#grow-a-chat&level=1&changes=bigger");
    location_go(&lab->model, "#grow-a-chat&level=99");
    assert_shows(lab, "level 99, which does not exist");
    assert_address(lab, "#grow-a-chat&level=1&changes=sockets");

    location_go(&lab->model, "#grow-a-chat&level=1&changes=");
    type(lab, "u");
    assert_address(lab, "#grow-a-chat&level=1&changes=sockets");
    type(lab, ":set lb worker_connections=9999");
    enter(lab);
    assert_shows(lab, "changes only through its list");
    close_lab(lab);
    progress_close(progress);
    place_remove(&place);
}

static void plain_mode_plays_a_level_and_keeps_the_numbers_of_briefs(void **)
{
    static char output[32768];
    struct where place = place_make();
    const char *const expected[] = {"234 users cannot connect", "Turn on \"Raise nginx's",
                                    "pool.setCorePoolSize(32)", "Level 1 passed",
                                    "level 2 of 6: Power cut",  "level=2&changes=sockets,threads"};
    assert_int_equal(
        place_outage(&place, "--lang en brief grow-a-chat --plain <<END\n\nh\nh\n3 4\n\n\ny\nEND",
                     output, sizeof output),
        0);
    for (size_t i = 0; i < sizeof expected / sizeof *expected; i++)
        if (!strstr(output, expected[i]))
            fail_msg("%s is missing in:\n%s", expected[i], output);

    place_outage(&place, "--plain --lang en <<END\nd\n1\nhome\nd\ngrow-a-chat\nEND", output,
                 sizeof output);
    assert_non_null(strstr(output, "Your online shop"));
    assert_non_null(strstr(output, "level 2 of 6"));
    place_remove(&place);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_learner_passes_a_level_and_finds_it_after_a_kill),
        cmocka_unit_test(a_design_over_budget_runs_but_does_not_pass),
        cmocka_unit_test(the_first_failing_trial_is_played_even_if_its_level_is_earlier),
        cmocka_unit_test(the_picture_shows_who_is_stranded),
        cmocka_unit_test(a_link_leaves_the_stored_design_alone),
        cmocka_unit_test(plain_mode_plays_a_level_and_keeps_the_numbers_of_briefs)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
