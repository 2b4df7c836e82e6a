/* Moving through a lesson: steps, acts, several people, map questions and the sandbox. */
/* Tier: ci, costly, slow, cost=10. */
#include "tests/unit/fixtures/flow_steps.h"
#include "tests/unit/fixtures/live_fixture.h"

#include "lab/course/lesson/run.h"

static void brackets_move_only_between_steps_that_were_reached(void **state)
{
    (void)state;
    struct folder folder = folder_open();
    struct lab *lab = open_at(LANGUAGE_EN, 1);
    const struct flow *flow = flow_of(&lab->model);
    type(lab, "[]");
    assert_true(flow->step == STEP_PREDICT && flow_open_question(&lab->model));
    guess(lab, "40000");
    guess(lab, "2");
    type(lab, "]s");
    assert_int_equal(flow->step, STEP_WATCH);
    to_its_end(lab);
    uint64_t end_ns = flow->end_ns, digest = session_digest(lab->model.session);
    type(lab, "][");
    assert_true(flow->step == STEP_WATCH && flow_at_result(&lab->model));
    type(lab, "[7");
    assert_int_equal(flow->step, STEP_PREDICT);
    assert_string_equal(flow->guesses[0][0].field.text, "40000");
    type(lab, "]");
    assert_int_equal(now_ns(lab), 0);
    to_its_end(lab); /* It is the same run, with the script's fault exactly once. */
    assert_true(flow->end_ns == end_ns && session_digest(lab->model.session) == digest);
    type(lab, "]][");
    pass_all(lab);
    assert_int_equal(flow->step, STEP_EXPLAIN);
    type(lab, "]]");
    assert_int_equal(flow->step, STEP_WORK);
    assert_true(home_of(&lab->model)->done[0]);
    close_lab(lab);
    folder_close(&folder);
}

static void a_fault_that_the_script_lacks_is_injected(void **state)
{
    (void)state;
    struct folder folder = folder_open();
    folder_write(&folder, "world.lab",
                 "machine redis-1\nmachine app-1\nadd store cache on redis-1 save=\"\"\n"
                 "add client orders on app-1 to=cache op=set rate=100/s\n");
    struct lab *lab = open_lab(LANGUAGE_EN);
    reach(lab, 1, 0, AT_MID_RUN);
    assert_false(look_part(&lab->model.look, "redis-1")->up);
    run_to(lab, 2000);
    assert_shows(lab, "Power cut in 8 s.");
    to_its_end(lab);
    assert_int_equal(flow_of(&lab->model)->end_ns, 20 * SECOND_NS);
    assert_string_equal(lab->model.message, "");
    close_lab(lab);
    folder_close(&folder);
}

/* --- Acts ------------------------------------------------------------------------------------- */

#define SECOND_ACT                                                                                 \
    "```\n\n### second\n\nRedis is killed.\n\n```lab world\nset orders rate=200/s\nat 4s kill "    \
    "cache\n"                                                                                      \
    "at 5s start cache\nrun 6s\n```\n\n```lab\n"                                                   \
    "predict gone number unit=orders hides=cache.keys at=\"kill cache\" \"How many now?\"\n"       \
    "answer gone = orders.acked_lost within 20%\n```\n\n## watch"

static void two_acts(const struct folder *folder)
{
    folder_change_both(folder, "```\n\n## watch", SECOND_ACT);
    folder_change_both(folder, "## vary",
                       "### second\n\nThe second lost {orders.acked_lost}.\n\n## vary");
}

static void each_act_has_its_own_guess_watch_and_why(void **state)
{
    (void)state;
    struct folder folder = folder_open();
    two_acts(&folder);
    struct lab *lab = open_at(LANGUAGE_EN, 1);
    const struct flow *flow = flow_of(&lab->model);
    assert_hides(lab, "Redis is killed.");
    to_step(lab, STEP_EXPLAIN);
    assert_hides(lab, "The second lost");
    int64_t first = flow->counted[0].number;
    type(lab, "]");
    assert_true(flow->step == STEP_PREDICT && flow->act == 1);
    assert_shows(lab, "Redis is killed.");
    assert_hides(lab, "An order app writes");
    assert_shows(lab, "question 3 of 3");
    assert_true(session_hidden(lab->model.session, "cache.keys"));
    type(lab, "[");
    pass_all(lab);
    assert_true(flow->step == STEP_EXPLAIN && flow->act == 0);
    type(lab, "]");
    to_step(lab, STEP_EXPLAIN);
    assert_int_equal(flow->end_ns, 6 * SECOND_NS);
    assert_in_range(flow->counted[2].number, 600, 1000);
    assert_true(first > 4000 && flow->counted[0].number == first);
    assert_counts(lab, "The second lost ", flow->counted[2].number, ".");
    type(lab, "]");
    assert_true(flow->step == STEP_VARY && flow->scene == STEP_BRIEF);
    close_lab(lab);
    folder_close(&folder);
}

static void going_back_from_fix_restores_the_acts_own_system(void **state)
{
    (void)state;
    struct folder folder = folder_open();
    folder_change_both(&folder, "## vary\n",
                       "## vary\n\n```lab world\nset orders rate=100/s\nat 12s power-cut redis-1\n"
                       "at 13s power-on redis-1\nrun 20s\n```\n");
    struct lab *lab = open_at(LANGUAGE_EN, 1);
    to_step(lab, STEP_VARY);
    assert_int_equal(flow_of(&lab->model)->scene, STEP_VARY);
    type(lab, "[");
    pass_all(lab);
    assert_int_equal(flow_of(&lab->model)->step, STEP_EXPLAIN);
    assert_int_equal(flow_of(&lab->model)->end_ns, 12 * SECOND_NS);
    close_lab(lab);
    folder_close(&folder);
}

/* --- Several people --------------------------------------------------------------------------- */

static void several_people_guess_and_share_their_verdicts(void **state)
{
    (void)state;
    struct folder folder = folder_open();
    struct lab *lab = open_at(LANGUAGE_EN, 1);
    static const char *const guesses[] = {"5000", "100", "2000"};
    for (size_t i = 0; i < 3; i++) {
        type(lab, guesses[i]);
        press(lab, KEY_CODE_TAB);
    }
    assert_shows(lab, "D  Type a number");
    press(lab, KEY_CODE_ENTER); /* D has typed nothing, and so is not there. */
    assert_int_equal(flow_of(&lab->model)->people, 3);
    for (size_t i = 0; i < 3; i++)
        guess(lab, "2");
    to_its_end(lab);
    assert_shows(lab, "✓ A: 5,000 orders");
    assert_shows(lab, "× B: 100 orders   C: 2,000 orders");
    assert_shows(lab, "You may have assumed: only the last seconds are gone");
    assert_shows(lab, "✓ A, B, C: None at all");
    close_lab(lab);
    folder_close(&folder);
}

/* --- Map questions ---------------------------------------------------------------------------- */

static void ask_a_map(const struct folder *folder, const char *parts)
{
    char line[200];
    snprintf(line, sizeof line, "predict lost map parts=%s", parts);
    folder_change_both(folder, "predict lost number unit=orders", line);
    folder_change_both(folder, "lost = orders.acked_lost within 10%", "lost = cache");
    folder_change_both(folder, "miss lost 0..0", "miss lost app-1");
    folder_change_both(folder, "miss lost 1..4000", "miss lost -cache");
}

static void components_are_marked_by_digit_and_by_space(void **state)
{
    (void)state;
    struct folder folder = folder_open();
    ask_a_map(&folder, "cache,redis-1,app-1");
    struct lab *lab = open_at(LANGUAGE_EN, 1);
    const struct flow *flow = flow_of(&lab->model);
    assert_shows(lab, "3 [ ] app-1");
    type(lab, "3x1");
    assert_shows(lab, "3 [✓] app-1");
    assert_string_equal(flow->guesses[0][0].field.text, "cache,app-1");
    type(lab, " ");
    press(lab, KEY_CODE_DOWN);
    type(lab, " ");
    press(lab, KEY_CODE_ENTER);
    assert_int_equal(flow->guesses[0][0].number, 6);
    guess(lab, "2");
    to_its_end(lab);
    assert_int_equal(flow->counted[0].number, 1);
    assert_shows(lab, "✓ Answer: cache");
    assert_shows(lab, "× Your guess: redis-1, app-1");
    assert_shows(lab, "it got an OK, so it was stored");
    close_lab(lab);
    folder_close(&folder);
}

static void marks_are_words_and_bits(void **state)
{
    (void)state;
    const char *names[] = {"lb", "cache", "chat-1"};
    int64_t bits;
    char words[80];
    struct text text = TEXT(words);
    assert_true(lesson_marks_read("cache, lb", names, 3, &bits));
    assert_int_equal(bits, 3);
    assert_true(lesson_marks_read("3 1", names, 3, &bits));
    assert_int_equal(bits, 5);
    assert_false(lesson_marks_read("cache,db", names, 3, &bits));
    assert_int_equal(lesson_marks_among("app-1~db,cache", names, 3), 2);
    text_clear(&text);
    lesson_marks_add(&text, names, 3, 6);
    assert_string_equal(words, "cache,chat-1");
}

/* --- The sandbox ------------------------------------------------------------------------------ */

static void the_sandbox_has_the_healthy_system_and_escape_returns(void **state)
{
    (void)state;
    struct folder folder = folder_open();
    struct lab *lab = open_lab(LANGUAGE_EN);
    const struct flow *flow = flow_of(&lab->model);
    reach(lab, 1, 0, AT_RESULT);
    int64_t answer = flow->counted[0].number;
    type(lab, "s");
    assert_false(flow_active(&lab->model));
    assert_shows(lab, "Esc back to the lesson");
    pass(lab, 11 * SECOND_NS);
    assert_true(look_part(&lab->model.look, "cache")->up);
    type(lab, "1"); /* The first command of `## try` is `kill cache`. */
    assert_false(look_part(&lab->model.look, "cache")->up);
    press(lab, KEY_CODE_ESCAPE);
    pass_all(lab);
    assert_true(flow->step == STEP_WATCH && flow_at_result(&lab->model));
    assert_int_equal(flow->counted[0].number, answer);
    assert_shows(lab, "× Your guess");
    type(lab, "sq");
    assert_ptr_equal(lab->model.screen, screens[0]);
    assert_null(lessons_of(&lab->model)->sandbox.flow.lesson);
    close_lab(lab);
    folder_close(&folder);
}

static void the_system_can_be_explored_once_the_answer_is_shown(void **state)
{
    (void)state;
    struct folder folder = folder_open();
    struct lab *lab = open_at(LANGUAGE_EN, 1);
    reach(lab, 1, 0, AT_MID_RUN);
    type(lab, "ilm");
    assert_true(lab->model.screen == &watch_screen && lab->model.overlay == OVERLAY_NONE);
    to_its_end(lab);
    type(lab, "l");
    assert_shows(lab, "redis-1  lost power");
    press(lab, KEY_CODE_ESCAPE);
    type(lab, "i");
    assert_true(lab->model.screen->shows & SHOWS_DETAIL);
    press(lab, KEY_CODE_ESCAPE);
    assert_true(flow_at_result(&lab->model));
    type(lab, "m");
    assert_string_equal(lab->model.screen->name, "limit");
    close_lab(lab);
    folder_close(&folder);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(brackets_move_only_between_steps_that_were_reached),
        cmocka_unit_test(a_fault_that_the_script_lacks_is_injected),
        cmocka_unit_test(each_act_has_its_own_guess_watch_and_why),
        cmocka_unit_test(going_back_from_fix_restores_the_acts_own_system),
        cmocka_unit_test(several_people_guess_and_share_their_verdicts),
        cmocka_unit_test(components_are_marked_by_digit_and_by_space),
        cmocka_unit_test(marks_are_words_and_bits),
        cmocka_unit_test(the_sandbox_has_the_healthy_system_and_escape_returns),
        cmocka_unit_test(the_system_can_be_explored_once_the_answer_is_shown),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
