/*
 * Tests several trade-off questions in one experiment, numeric input, and recommendations that
 * depend on the table's cells.
 */
/* Tier: ci, costly, slow. */
#include <sched.h>

#include "lab/main/page_bridge.h"
#include "lab/modes/explore/tradeoffs/view.h"
#include "tests/unit/fixtures/explore_fixture.h"

/* Ten threads serve 200 requests a second, and fifty serve 1,000. */
#define TWO_QUESTIONS                                                                              \
    "field rate \"Requests\" 100/s 10/s..2000/s\n"                                                 \
    "field wait \"API call\" 50ms 1ms..500ms\n"                                                    \
    "machine app-1 cores=8\n"                                                                      \
    "machine users-1\n"                                                                            \
    "add server web on app-1 maxThreads=10 service=0.1ms external=${wait}\n"                       \
    "add client users on users-1 to=web op=http rate=${rate} connections=2000 timeout=0.6s\n"      \
    "control threads \"Threads\"\n"                                                                \
    "value few \"10\" real=\"threads.max=10\"\n"                                                   \
    "value many \"50\" real=\"threads.max=50\" set web maxThreads=50\n"                            \
    "control cores \"Cores\"\n"                                                                    \
    "value eight \"8\"\n"                                                                          \
    "value one \"1\" set app-1 cores=1\n"                                                          \
    "measure users.failed \"Failed\"\n"                                                            \
    "settle 2s\n"                                                                                  \
    "tradeoffs question threads \"How many threads?\"\n"                                           \
    "tradeoffs option few \"Ten threads\" threads=few\n"                                           \
    "tradeoffs suits \"A fast API\"\n"                                                             \
    "tradeoffs option many \"Fifty threads\" threads=many\n"                                       \
    "tradeoffs suits \"A slow API\"\n"                                                             \
    "tradeoffs column failed users.failed \"Failed at {rate}\" red=\"users.failed > 0\"\n"         \
    "tradeoffs recommend if=\"few:failed passes\" \"Keep ten threads.\"\n"                         \
    "tradeoffs recommend if=\"many:failed == 0\" \"Use fifty. Ten fail {few:failed} times.\"\n"    \
    "tradeoffs recommend \"Neither is enough for {rate}.\"\n"                                      \
    "tradeoffs warning \"Threads also need connections.\"\n"                                       \
    "tradeoffs caveat \"This was not checked.\"\n"                                                 \
    "tradeoffs question cores \"How many cores?\" tab=cores\n"                                     \
    "tradeoffs option eight \"Eight cores\" cores=eight\n"                                         \
    "tradeoffs suits \"Computing\"\n"                                                              \
    "tradeoffs option one \"One core\" cores=one\n"                                                \
    "tradeoffs suits \"Waiting\"\n"                                                                \
    "tradeoffs column failed users.failed \"Failed\"\n"                                            \
    "tradeoffs recommend \"Use one core.\"\n"

static struct lab *open_two_questions(int columns, int rows)
{
    struct lab *lab = open_experiment_text(TWO_QUESTIONS, columns, rows);
    type(lab, "]");
    return lab;
}

static void enter_number(struct lab *lab, const char *text)
{
    type(lab, "e");
    type(lab, text);
    press(lab, KEY_CODE_ENTER);
}

static void assert_address(struct lab *lab, const char *expected)
{
    char address[LINE_BYTES] = "";
    assert_true(location_address_add(&TEXT(address), &lab->model));
    assert_string_equal(address, expected);
}

static void the_recommendation_waits_for_its_cells_and_follows_them(void **)
{
    struct lab *lab = open_two_questions(80, 24);
    assert_shows(lab, "Simulating...");
    assert_shows(lab, "Watch out: Threads also need connections.");
    finish_frame(lab);
    assert_shows(lab, "Keep ten threads.");
    enter_number(lab, "500");
    assert_hides(lab, "Keep ten threads.");
    finish_frame(lab);
    assert_shows(lab, "Use fifty. Ten fail ");
    assert_shows(lab, "✓ 0");
    enter_number(lab, "2k");
    finish_frame(lab);
    assert_shows(lab, "Neither is enough for 2,000/s.");
    assert_hides(lab, "✓");
    type(lab, "Y");
    assert_non_null(strstr(lab->model.answer, "Requests: 2,000/s"));
    assert_non_null(strstr(lab->model.answer, "**Watch out:** Threads also need connections."));
    assert_non_null(strstr(lab->model.answer, "' rate=2000 --tradeoffs"));
    close_lab(lab);
}

static void a_wrong_number_stays_in_its_field_and_escape_restores_all(void **)
{
    struct lab *lab = open_two_questions(120, 40);
    type(lab, "e300");
    press(lab, KEY_CODE_TAB);
    assert_shows(lab, "at 300/s");
    type(lab, "1 min");
    press(lab, KEY_CODE_ENTER);
    assert_shows(lab, "API call takes a number from 1 ms to 500 ms");
    assert_true(tradeoffs_is_editing(&lab->model));
    press(lab, KEY_CODE_ESCAPE);
    assert_shows(lab, "at 100/s");
    enter_number(lab, "300");
    type(lab, "eR");
    assert_shows(lab, "at 100/s");
    close_lab(lab);
}

static void a_phone_edits_the_tapped_field(void **)
{
    struct lab *lab = open_two_questions(40, 28);
    page_click_on(lab, "API call");
    type(lab, "200");
    page_click_on(lab, "Done");
    finish_frame(lab);
    assert_shows(lab, "200 ms");
    assert_shows(lab, "Use fifty.");
    page_assert_nothing_cut(lab);
    close_lab(lab);
}

static void the_key_opens_the_current_tabs_question_and_then_the_next(void **)
{
    struct lab *lab = open_two_questions(80, 24);
    enter_number(lab, "50");
    type(lab, "[");
    press(lab, KEY_CODE_RIGHT);
    type(lab, "]");
    assert_shows(lab, "How many cores?");
    assert_shows(lab, "50/s");
    type(lab, "]ji");
    assert_shows(lab, "threads.max=50");
    assert_hides(lab, "recommends another row");
    assert_shows(lab, "This was not checked.");
    close_lab(lab);
}

static void an_included_question_carries_its_numbers_and_returns_to_its_parent(void **)
{
    struct lab *lab = page_open(LANGUAGE_KO, 80, 24);
    assert_true(open_link(lab, "#explore=persistence,persistence=aof"));
    type(lab, "]]");
    enter_number(lab, "100MB");
    assert_address(lab, "#explore=persistence,question=size,data=100MB&step=tradeoffs");
    press(lab, KEY_CODE_LEFT);
    press(lab, KEY_CODE_ENTER);
    page_wait(lab, SECOND_NS);
    assert_shows(lab, "최대 RAM");
    assert_false(tradeoffs_is_shown(&lab->model));
    assert_address(lab, "#explore=persistence,question=size,data=100MB,persistence=both");
    press(lab, KEY_CODE_ESCAPE);
    type(lab, "[");
    assert_address(lab, "#explore=persistence,question=size,data=100MB,persistence=both");
    type(lab, "]]][");
    assert_address(lab, "#explore=persistence,persistence=aof");
    type(lab, "]]");
    assert_shows(lab, "100 MB");
    assert_true(open_link(lab, "#explore=persistence,question=size,ram=1GiB&step=tradeoffs"));
    finish_frame(lab);
    assert_shows(lab, "RAM이 4 GiB인 서버가 필요합니다");
    assert_false(open_link(lab, "#explore=persistence,question=size,ram=1TB&step=tradeoffs"));
    assert_false(open_link(lab, "#explore=persistence,question=cost"));
    close_lab(lab);
}

static void the_chat_recommendation_comes_before_the_bars(void **)
{
    struct lab *lab = page_open(LANGUAGE_EN, 80, 24);
    assert_true(open_link(lab, "#explore=websocket,question=chat,online=200,every=1s,write=40ms,"
                               "room=2&step=tradeoffs"));
    while (!shows(lab, "defaults hold") && update_work(&lab->model))
        continue;
    assert_shows(lab, "Finding the next limit...");
    assert_true(explore_is_computing(explore_get_state(&lab->model)));
    finish_frame(lab);
    assert_shows(lab, "4 STOMP threads");
    assert_shows(lab, "10 DB connections");
    assert_hides(lab, "Finding the next limit");
    close_lab(lab);
}

static struct lab *open_chat_answer(const char *numbers)
{
    struct lab *lab = page_open(LANGUAGE_EN, 80, 24);
    char link[LINE_BYTES] = "";
    text_printf(&TEXT(link), "#explore=websocket,question=chat,%s&step=tradeoffs", numbers);
    assert_true(open_link(lab, link));
    finish_frame(lab);
    assert_int_equal(lab->model.scroll_most, 0);
    return lab;
}

static void assert_answer_has(struct lab *lab, const char *text)
{
    struct tradeoffs_report report;
    tradeoffs_make_report(&report, explore_get_state(&lab->model), LANGUAGE_EN);
    if (!strstr(report.answer, text))
        fail_msg("\"%s\" lacks \"%s\"", report.answer, text);
}

/* These are the costliest of the typical numbers. The event budget keeps them within 3 CPU seconds.
 */
static void a_large_chat_gets_its_recommendation_before_the_other_cells(void **)
{
    struct lab *lab = page_open(LANGUAGE_EN, 80, 24);
    const struct explore *explore = explore_get_state(&lab->model);
    struct tradeoffs_report report;

    /* Spare cores would run other rows meanwhile, whose events delay nothing. */
    cpu_set_t all_cores, one_core = {0};
    CPU_SET((unsigned)sched_getcpu(), &one_core);
    assert_int_equal(sched_getaffinity(0, sizeof all_cores, &all_cores), 0);
    assert_int_equal(sched_setaffinity(0, sizeof one_core, &one_core), 0);

    assert_true(open_link(lab, "#explore=websocket,question=chat,online=60000,every=300s,write=5ms,"
                               "room=2&step=tradeoffs"));
    do {
        assert_true(update_work(&lab->model));
        tradeoffs_make_report(&report, explore, LANGUAGE_EN);
        if (explore->rows.simulated_events > 500000)
            assert_answer_has(lab, "two thirds of that (5,400)");
    } while (report.recommended_option == EXPERIMENT_NONE);

    assert_answer_has(lab, "you need 5 servers");
    assert_in_range(explore->rows.simulated_events, 1, 6500000);
    assert_false(report.limits->is_done);
    close_lab(lab);
    assert_int_equal(sched_setaffinity(0, sizeof all_cores, &all_cores), 0);
}

/* Opens the first answer, returns the events that it has simulated, and closes Explore. */
static uint64_t count_answer_events(struct lab *lab, const char *source, uint64_t seed,
                                    const char *rate)
{
    static const struct explore_host host;
    struct explore *explore = explore_get_state(&lab->model);
    char error[LINE_BYTES] = "";
    struct experiment *experiment =
        experiment_parse("two.lab", source, SIZE_MAX, LANGUAGE_EN, &TEXT(error));
    assert_non_null(experiment);
    experiment->seed = seed;

    explore_open(&lab->model, experiment, &(struct explore_options){.host = &host});
    type(lab, "]");
    enter_number(lab, rate);
    finish_frame(lab);
    assert_shows(lab, "Keep ten threads.");

    const uint64_t events = explore->rows.simulated_events;
    explore_close(&lab->model);
    return events;
}

static void an_answer_runs_again_only_for_other_content_numbers_or_seeds(void **)
{
    struct lab *lab = open_two_questions(80, 24);
    for (int visit = 0; visit < 2; visit++) {
        const bool is_new = visit == 0;
        assert_int_equal(count_answer_events(lab, TWO_QUESTIONS, 0, "20") > 0, is_new);
        assert_int_equal(count_answer_events(lab, TWO_QUESTIONS, 0, "30") > 0, is_new);
        assert_int_equal(count_answer_events(lab, TWO_QUESTIONS, 2, "20") > 0, is_new);
        assert_int_equal(count_answer_events(lab, TWO_QUESTIONS "warm-up 1s\n", 0, "20") > 0,
                         is_new);
    }
    close_lab(lab);
}

static void an_answer_is_complete_at_once_after_a_visit_to_home(void **)
{
    static const char link[] =
        "#explore=persistence,question=size,data=10MB,writes=5&step=tradeoffs";
    struct lab *lab = page_open(LANGUAGE_EN, 80, 24);
    const struct explore *explore = explore_get_state(&lab->model);
    assert_true(open_link(lab, link));
    finish_frame(lab);
    assert_true(explore->rows.simulated_events > 0);
    press(lab, KEY_CODE_ESCAPE);
    assert_false(tradeoffs_is_shown(&lab->model));

    assert_true(open_link(lab, link));
    assert_false(explore_is_computing(explore));
    assert_int_equal(explore->rows.simulated_events, 0);
    assert_answer_has(lab, "a restart takes about");
    close_lab(lab);
}

static void the_bracket_opens_the_questions_tour_or_else_its_selected_row(void **)
{
    struct lab *lab = page_open(LANGUAGE_EN, 80, 24);
    const struct explore *explore = explore_get_state(&lab->model);
    assert_true(open_link(lab, "#explore=replication,question=failover&step=tradeoffs"));
    type(lab, "[");
    assert_non_null(explore->tour->answer);
    assert_string_equal(explore->tour->answer, "failover");
    assert_int_equal(explore->position.stop, 0);

    assert_true(open_link(lab, "#explore=keep-alive,question=protocol&step=tradeoffs"));
    type(lab, "[");
    assert_string_equal(explore->experiment->name, "multiplexing");
    assert_true(explore_is_touring(explore));

    assert_true(open_link(lab, "#explore=replication,question=backup&step=tradeoffs"));
    type(lab, "[");
    assert_true(tradeoffs_shows_watched_cell(explore));
    close_lab(lab);
}

/* A larger heap alone only moves the bottleneck to the RAM, so that bar has two settings. */
static void each_bar_is_the_limit_once_the_lower_ones_are_raised(void **)
{
    struct lab *lab = open_chat_answer("online=5000");
    assert_shows(lab, "▼ your 5,000");
    assert_shows(lab, "! 3,500");
    assert_shows(lab, "pool.setCorePoolSize(32);");
    assert_shows(lab, "The limit rises to 8,100 users. Next to run out: Memory (defaults).");

    press(lab, KEY_CODE_DOWN);
    assert_shows(lab, "-Xmx2048m");
    assert_shows(lab, "Sec-WebSocket-Extensions");
    assert_shows(lab, "The limit rises to 8,192 users.");
    press(lab, KEY_CODE_DOWN);
    assert_shows(lab, "max-connections: 8500");
    type(lab, "i");
    assert_shows(lab, "Tomcat's connections: The limit rises to about 9,500 users.");
    type(lab, "i");

    for (int i = 0; i < CAPACITY_MAX_LIMITS; i++)
        press(lab, KEY_CODE_DOWN);
    assert_shows(lab, "No further setting here raises this limit.");
    close_lab(lab);
}

/* The search first tries a larger broker cache against the busy CPU, and has to drop it again. */
static void a_large_room_gets_only_the_change_that_helps(void **)
{
    struct lab *lab = open_chat_answer("online=300,every=5s,write=5ms,room=300");
    assert_answer_has(lab, "one server with compression off is enough");
    assert_shows(lab, "! ~240");
    assert_shows(lab, "Bursts of messages");
    type(lab, "i");
    assert_shows(lab, "+ compression off");
    assert_hides(lab, "ChannelRegistration");
    assert_shows(lab, "jakarta.servlet");
    type(lab, "i");
    press(lab, KEY_CODE_DOWN);
    press(lab, KEY_CODE_LEFT);
    press(lab, KEY_CODE_ENTER);
    assert_address(lab, "#explore=websocket,question=chat,online=300,every=5s,write=5ms,room=300,"
                        "setup=stepwise,compression=off");
    close_lab(lab);
}

static void a_tight_server_is_not_enough(void **)
{
    struct lab *lab = open_chat_answer("online=3000,cores=1,ram=1GiB,every=60s,write=5ms,room=2");
    assert_shows(lab, "! 3,");
    assert_answer_has(lab, "2 servers with 448 MiB of heap and compression off");
    assert_hides(lab, "~");
    close_lab(lab);
}

static void a_room_that_exceeds_a_server_gets_no_server_count(void **)
{
    struct lab *lab = open_chat_answer("online=500,cores=1,every=1s,room=500");
    assert_answer_has(lab, "Use smaller rooms");
    assert_hides(lab, "× needs");
    close_lab(lab);
}

/* A small server reaches several limits of memory, one after the other. */
static void each_memory_limit_has_its_own_name(void **)
{
    struct lab *lab = page_open(LANGUAGE_EN, 80, 24);
    assert_true(open_link(lab, "#explore=websocket,question=chat&step=tradeoffs"));
    const struct tradeoffs_chart *chart =
        &explore_get_state(&lab->model)->experiment->tradeoffs->chart;
    assert_true(chart->text_count > 0);
    for (int i = 0; i < chart->text_count; i++)
        for (int other = 0; other < chart->text_count; other++)
            for (enum language language = 0; language < LANGUAGES; language++)
                if (other != i && (chart->texts[i].cause == CAPACITY_HEAP ||
                                   chart->texts[i].cause == CAPACITY_RAM))
                    assert_string_not_equal(chart->texts[i].label.in[language],
                                            chart->texts[other].label.in[language]);
    close_lab(lab);
}

static void released_links_open_the_released_table(void **)
{
    struct lab *lab = page_open(LANGUAGE_EN, 80, 24);
    assert_true(open_link(lab, "#explore=websocket&step=tradeoffs"));
    assert_shows(lab, "Tomcat or WebFlux?");
    assert_address(lab, "#explore=websocket&step=tradeoffs");
    assert_true(open_link(lab, "#explore=websocket"));
    type(lab, "]");
    assert_shows(lab, "How many chat users");
    close_lab(lab);

    /* A lesson skips an answer that its learner has seen, so this needs a new learner. */
    lab = page_open(LANGUAGE_EN, 80, 24);
    assert_true(open_link(lab, "#9"));
    flow_resume(&lab->model, STEP_WORK);
    assert_shows(lab, "How many chat users");
    assert_hides(lab, "next question");
    close_lab(lab);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_recommendation_waits_for_its_cells_and_follows_them),
        cmocka_unit_test(a_wrong_number_stays_in_its_field_and_escape_restores_all),
        cmocka_unit_test(a_phone_edits_the_tapped_field),
        cmocka_unit_test(the_key_opens_the_current_tabs_question_and_then_the_next),
        cmocka_unit_test(an_included_question_carries_its_numbers_and_returns_to_its_parent),
        cmocka_unit_test(the_chat_recommendation_comes_before_the_bars),
        cmocka_unit_test(each_bar_is_the_limit_once_the_lower_ones_are_raised),
        cmocka_unit_test(a_large_room_gets_only_the_change_that_helps),
        cmocka_unit_test(a_large_chat_gets_its_recommendation_before_the_other_cells),
        cmocka_unit_test(an_answer_runs_again_only_for_other_content_numbers_or_seeds),
        cmocka_unit_test(an_answer_is_complete_at_once_after_a_visit_to_home),
        cmocka_unit_test(the_bracket_opens_the_questions_tour_or_else_its_selected_row),
        cmocka_unit_test(a_tight_server_is_not_enough),
        cmocka_unit_test(a_room_that_exceeds_a_server_gets_no_server_count),
        cmocka_unit_test(each_memory_limit_has_its_own_name),
        cmocka_unit_test(released_links_open_the_released_table),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
