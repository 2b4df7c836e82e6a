/* Tests an answer's chart of limits with supplied limits: its bars, their settings and its keys. */
#include "lab/modes/explore/tradeoffs/chart.h"
#include "tests/unit/fixtures/tiny_answer.h"

#define CHART                                                                                      \
    ANSWER_CHAT                                                                                    \
    "tradeoffs chart needed\n"                                                                     \
    "tradeoffs limit pool for=heap \"Wrong\" \"The heap's change does not raise it.\"\n"           \
    "tradeoffs limit pool for=pool \"Small pool\" \"Queries wait.\"\n"                             \
    "tradeoffs limit connections \"Sockets\" \"Users wait.\"\n"                                    \
    "tradeoffs raise cap \"max-connections={connection-cap}\" \"This caps them.\"\n"

enum { POOL = 1 << 1, HEAP = 1 << 2, CAP = 1 << 3, OWN_USERS = 10000 };

/* The first limit is just too low, the second is tight, and the third leaves exactly enough room.
 */
static struct capacity_limits *open_chart(int columns, int rows)
{
    answer_open(CHART, .columns = columns, .rows = rows);
    answer_set_search(0, 500, 600, true);
    answer_set_search(1, 2000, 2100, true);
    struct explore_row *row = (struct explore_row *)explore_rows_find(
        &tiny.explore->rows, &tiny.explore->experiment->tradeoffs->chart.plan);
    row->state = EXPLORE_ROW_DONE;
    row->result.limits = (struct capacity_limits){
        .items = {{9990, CAPACITY_POOL, .raised_by = POOL},
                  {OWN_USERS, CAPACITY_CONNECTIONS, POOL, .raised_by = CAP},
                  {15000, CAPACITY_HEAP, POOL | CAP, .raised_by = HEAP, .is_estimated = true},
                  {30000, CAPACITY_CAUSES, .changes = POOL | CAP | HEAP}},
        .count = 4,
        .own_users = OWN_USERS,
        .is_done = true};
    return &row->result.limits;
}

static const char *format_remark(int bar)
{
    tradeoffs_append_chart_cell(&TEXT_CLEARED(tiny.text), answer_make_report(), bar, 2);
    return tiny.text;
}

static int get_selected_bar(void)
{
    return tradeoffs_get_selected_bar(answer_make_report(), &tiny.explore->tradeoffs);
}

static int get_opened_bar(void)
{
    return tradeoffs_get_opened_bar(answer_make_report(), &tiny.explore->tradeoffs);
}

static void the_bars_share_one_scale_with_the_learners_users(void **)
{
    struct capacity_chart chart;
    open_chart(80, 24);
    tradeoffs_make_chart(&chart, answer_make_report());
    capacity_chart_append_text(&TEXT_CLEARED(tiny.text), &chart);
    assert_string_equal(tiny.text, "What runs out      Limit           ▼ your 10,000\n"
                                   "Small pool       ! 9,990  ━━━━━━━━━│\n"
                                   "Sockets         ! 10,000  ━━━━━━━━━┼\n"
                                   "heap             ~15,000  ━━━━━━━━━┼━━━━━\n"
                                   "No limit found   30,000+  ━━━━━━━━━┼━━━━━━━━━━━━━━━━━━━━\n");
    tiny_assert_screen("answer-chart");

    open_chart(40, 42);
    tiny_assert_screen("answer-chart-phone");
}

static void each_bar_says_how_far_its_settings_raise_it(void **)
{
    struct capacity_limits *limits = open_chart(80, 24);
    assert_string_equal(format_remark(0),
                        "Queries wait. The limit rises to 10,000 users. Next to run out: Sockets.");
    assert_text_has(format_remark(1), "max-connections=13000");
    assert_text_has(format_remark(1), "The limit rises to about 15,000 users.");
    assert_string_equal(format_remark(2), "The limit rises to at least 30,000 users.");
    assert_text_has(format_remark(3), "cannot measure more");

    limits->items[3].cause = CAPACITY_CPU;
    assert_text_has(format_remark(3), "No further setting");
    limits->is_cut_short = true;
    assert_text_has(format_remark(3), "cannot measure more");
}

static void a_bar_appears_only_once_its_settings_are_known(void **)
{
    struct capacity_limits *limits = open_chart(80, 24);
    assert_hides(tiny.lab, "Finding the next limit");
    limits->is_done = false;
    limits->count = 2;
    assert_shows(tiny.lab, "Finding the next limit");
    assert_shows(tiny.lab, "Small pool");
    assert_hides(tiny.lab, "Sockets");

    limits->count = 1;
    tiny_send_keys("Down");
    assert_int_equal(get_selected_bar(), EXPERIMENT_NONE);
    assert_hides(tiny.lab, "Small pool");
}

static void the_selection_starts_at_the_highest_limit_without_headroom(void **)
{
    open_chart(80, 24);
    assert_int_equal(get_selected_bar(), 1);
    tiny_send_keys("Up Up");
    assert_int_equal(get_selected_bar(), 0);
    tiny_send_keys("Down Down Down Down Up");
    assert_int_equal(get_selected_bar(), 2);
    page_click_on(tiny.lab, "9,990");
    assert_int_equal(get_selected_bar(), 0);
}

static void enter_watches_the_bar_that_an_arrow_key_has_selected(void **)
{
    open_chart(80, 24);
    tiny.explore->tradeoffs.has_cursor = false; /* A topic's answer opens like this. */
    tiny_send_keys("Down");
    assert_shows(tiny.lab, "Watch this run");
    tiny_send_keys("Enter");
    assert_int_equal(tiny.explore->tradeoffs.state, TRADEOFFS_WATCHED);
}

static void the_checklist_raises_the_selected_limit_and_the_lower_ones(void **)
{
    open_chart(80, 40);
    tiny.explore->tradeoffs.cursor.option = 1;
    assert_int_equal(get_opened_bar(), 1);
    answer_find_row(1, 0)->result.tuning.changes = POOL | CAP;
    assert_int_equal(get_opened_bar(), EXPERIMENT_NONE);

    tiny_send_keys("Down");
    assert_int_equal(get_opened_bar(), 2);
    tiny_send_keys("i");
    assert_shows(tiny.lab, "lower limits");
    assert_shows(tiny.lab, "max-connections=27000");
}

static void a_bar_plays_the_server_that_has_its_limit(void **)
{
    open_chart(80, 24);
    tiny_send_keys("-> Enter");
    assert_false(tradeoffs_is_open(tiny.explore));
    assert_string_equal(tiny_plan(), "setup=needed pool=more");
}

static void markdown_and_json_have_every_bar(void **)
{
    open_chart(80, 24);
    tradeoffs_append_markdown(&TEXT_CLEARED(tiny.text), answer_make_report());
    assert_text_has(tiny.text, "| Small pool | ! 9,990 | Queries wait.");
    assert_text_has(tiny.text, "| No limit found | 30,000+ |");

    answer_format_json(false);
    assert_text_has(tiny.text, "chart: {users: 10000,");
    assert_text_has(tiny.text,
                    "value: 9990,cause: pool,estimated: false,tight: false,failure: true");
    assert_text_has(tiny.text, "cause: connections,estimated: false,tight: true,failure: false");
    assert_text_has(tiny.text, "cause: heap,estimated: true,tight: false,failure: false");
    assert_text_has(tiny.text, "value: 30000,estimated: false");
    assert_text_has(tiny.text, "changes: setup=needed pool=more cap=more");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_bars_share_one_scale_with_the_learners_users),
        cmocka_unit_test(each_bar_says_how_far_its_settings_raise_it),
        cmocka_unit_test(a_bar_appears_only_once_its_settings_are_known),
        cmocka_unit_test(the_selection_starts_at_the_highest_limit_without_headroom),
        cmocka_unit_test(enter_watches_the_bar_that_an_arrow_key_has_selected),
        cmocka_unit_test(the_checklist_raises_the_selected_limit_and_the_lower_ones),
        cmocka_unit_test(a_bar_plays_the_server_that_has_its_limit),
        cmocka_unit_test(markdown_and_json_have_every_bar)};
    return tiny_run_tests(tests);
}
