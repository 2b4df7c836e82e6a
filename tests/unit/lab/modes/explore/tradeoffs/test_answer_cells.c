/* Tests the figures, marks and sentences of an answer, following docs/contributing/tradeoffs.md. */
#include "tests/unit/fixtures/tiny_answer.h"

#define ONE_COLUMN(metric, options)                                                                \
    ANSWER_OPTIONS "tradeoffs column c " metric " \"C\" " options "\n" ANSWER_SENTENCE

static const char *format_column(int column)
{
    const struct tradeoffs_report *report = answer_make_report();
    struct text text = TEXT_CLEARED(tiny.text);
    for (int i = 0; i < report->table->option_count; i++) {
        text_add(&text, i ? " | " : "");
        tradeoffs_append_marked_figure(&text, &report->figures[i][column]);
        if (report->figures[i][column].note)
            text_printf(&text, " (%s)", report->figures[i][column].note);
    }

    return tiny.text;
}

static const char *rank(int64_t none, int64_t rdb, int64_t aof)
{
    answer_set_column(0, none, rdb, aof);
    return format_column(0);
}

static const char *get_answer(void)
{
    return answer_make_report()->answer;
}

static void each_cell_runs_its_option_under_the_fault_of_its_column(void **)
{
    answer_open(ANSWER_FULL);
    finish_frame(tiny.lab);
    assert_string_equal(format_column(0), "× 20 (every order) | × 20 (every order) | ✓ 0");
    assert_string_equal(format_column(1), "30 | 30 | 30");
    assert_int_equal(tiny.explore->tradeoffs.cursor.option, 2);
    assert_string_equal(tradeoffs_get_legend(answer_make_report()), "✓ good, × failure");
}

static void figures_within_two_percent_of_the_best_are_good_unless_all_tie(void **)
{
    answer_open(ONE_COLUMN("orders.acked", "best=high"));
    assert_string_equal(rank(489, 500, 490), "489 | ✓ 500 | ✓ 490");
    assert_string_equal(rank(495, 500, 490), "495 | 500 | 490");
    assert_string_equal(rank(1, 2, 1), "1 | ✓ 2 | 1");
    answer_open(ONE_COLUMN("orders.acked", "best=low"));
    assert_string_equal(rank(510, 500, 511), "✓ 510 | ✓ 500 | 511");
    answer_open(ONE_COLUMN("orders.acked", "unranked"));
    assert_string_equal(rank(1, 2, 3), "1 | 2 | 3");
}

static void the_least_harm_is_good_only_if_it_is_zero(void **)
{
    static const char *const sources[] = {ONE_COLUMN("orders.lost", ""),
                                          ONE_COLUMN("orders.downtime", ""),
                                          ONE_COLUMN("cache.at_risk_power", "")};
    for (size_t i = 0; i < sizeof sources / sizeof *sources; i++) {
        answer_open(sources[i]);
        assert_text_lacks(rank(3, 1, 2), "✓");
        assert_text_has(rank(3, 0, 2), "| ✓ 0");
    }
}

static void a_good_condition_replaces_the_ranking(void **)
{
    answer_open(ONE_COLUMN("orders.lost", "good=\"orders.lost == 2\""));
    assert_string_equal(rank(0, 1, 3), "0 | 1 | 3");
    answer_meet_conditions(answer_set_cell(2, 0, 2));
    assert_string_equal(format_column(0), "0 | 1 | ✓ 2");
}

static void a_missing_or_failed_figure_is_never_the_best(void **)
{
    answer_open(ONE_COLUMN("orders.acked", "best=low"));
    rank(1, 2, 3);
    answer_set_cell(0, 0, 1)->known_probes = 0;
    assert_string_equal(format_column(0), "- | ✓ 2 | 3");
    assert_false(answer_make_report()->figures[0][0].is_best);
    answer_set_cell(0, 0, 1)->growing_probes = UINT64_MAX;
    assert_string_equal(format_column(0), "× down | ✓ 2 | 3");
}

static void rounded_figures_rank_as_they_read(void **)
{
    answer_open(ONE_COLUMN("orders.acked", "best=high about"));
    assert_string_equal(rank(1149, 1151, 1249), "about 1,100 | ✓ about 1,200 | ✓ about 1,200");
    assert_string_equal(rank(1149, 1151, 1000), "about 1,100 | ✓ about 1,200 | about 1,000");
    answer_open(ONE_COLUMN("orders.acked", "best=high limit"));
    answer_set_cell(0, 0, 1199)->ended_early_ns = SECOND_NS;
    answer_set_cell(1, 0, 1200)->ended_early_ns = SECOND_NS;
    answer_set_cell(2, 0, 1299)->ended_early_ns = SECOND_NS;
    assert_string_equal(format_column(0), "1,100 | ✓ 1,200 | ✓ 1,200");
}

static void a_note_can_replace_its_figure(void **)
{
    answer_open(
        ONE_COLUMN("orders.lost", "\ntradeoffs note instead if=\"orders.lost > 5\" \"all\""));
    answer_meet_conditions(answer_set_cell(1, 0, 9));
    assert_string_equal(format_column(0), "... | all | ...");
}

static void a_good_mark_needs_a_complete_column_and_a_row_that_has_passed(void **)
{
    answer_open(ANSWER_BARE);
    answer_set_column(0, 0, 0, 1);
    assert_string_equal(format_column(0), "0 | 0 | 1");
    answer_set_cell(0, 1, 9);
    answer_set_cell(1, 1, 5);
    assert_string_equal(format_column(0), "✓ 0 | ✓ 0 | 1");
    assert_string_equal(format_column(1), "9 | 5 | ...");
    answer_fill();
    answer_set_column(1, 9, 9, 1);
    assert_string_equal(format_column(0), "× 20 (every order) | ! 5 | ✓ 0");
    assert_string_equal(format_column(1), "9 | 9 | 1");
}

static void the_first_error_replaces_the_answer(void **)
{
    answer_open(ANSWER_FULL);
    answer_set_cell(1, 0, 0)->skipped_faults = 1;
    answer_set_cell(2, 0, 0)->skipped_faults = 1;
    assert_string_equal(format_column(0), "... | × error | × error");
    assert_text_has(get_answer(), "cannot happen with the option `rdb`");
    assert_int_equal(tiny_find_style("tiny.lab:"), STYLE_BAD);
}

static void the_first_stall_replaces_the_warning(void **)
{
    answer_open(ONE_COLUMN("orders.failed", "x@2s") "tradeoffs warning \"Disks fail.\"\n");
    answer_set_cell(0, 0, 0)->stall = (struct experiment_stall){"orders", 77, SECOND_NS};
    answer_set_cell(1, 0, 0)->stall = (struct experiment_stall){"orders", 88, SECOND_NS};
    assert_shows(tiny.lab, "77");
    assert_hides(tiny.lab, "Disks fail.");
}

static void an_unlisted_cell_runs_only_if_it_is_quoted_or_for_json(void **)
{
    answer_open(ANSWER_OPTIONS "tradeoffs option old \"Old\" unlisted load=high\n"
                               "tradeoffs suits \"Nobody\"\n" ANSWER_COLUMNS
                               "tradeoffs column late orders.lost \"Late\" unlisted x@4s\n"
                               "tradeoffs column same orders.lost \"Same\" unlisted x@2s\n"
                               "tradeoffs answer \"It loses {old:late}.\"\n");
    assert_int_equal(tiny.explore->rows.requested_count, 3 * 2 + 1);
    answer_set_cell(3, 2, 80);
    assert_string_equal(get_answer(), "It loses 80.");
    assert_string_equal(format_column(3), " |  | ");
    tiny.explore->tradeoffs.computes_unlisted = true;
    tradeoffs_request_rows(tiny.explore);
    assert_int_equal(tiny.explore->rows.requested_count, 4 * 4);
    explore_rows_clear(&tiny.explore->rows);
    assert_string_equal(format_column(0), "... | ... | ...");
}

static void a_recommendation_arrives_sentence_by_sentence(void **)
{
    answer_open(ANSWER_FULL
                "tradeoffs answer if=\"none:lost > rdb:lost\" \"RDB acks {rdb:acked}.\"\n"
                "tradeoffs answer \"Measure it.\"\n");
    answer_set_cell(0, 0, 20);
    assert_string_equal(get_answer(), "Simulating...");
    assert_int_equal(answer_make_report()->advice_bytes, 0);
    assert_int_equal(answer_make_report()->recommended_option, EXPERIMENT_NONE);
    answer_set_cell(2, 0, 0);
    assert_string_equal(get_answer(), "Use AOF. Simulating...");
    assert_int_equal(answer_make_report()->recommended_option, 2);
    answer_set_cell(2, 1, 30);
    assert_string_equal(get_answer(), "Use AOF. It acks 30. Measure it.");
    assert_int_equal(answer_make_report()->advice_bytes, strlen("Use AOF."));
    answer_set_cell(1, 0, 5);
    assert_string_equal(get_answer(), "Use AOF. It acks 30. Simulating...");
    answer_set_cell(0, 0, 0);
    assert_string_equal(get_answer(), "Nothing helps. Measure it.");
    assert_text_has(tradeoffs_get_option_caution(answer_make_report(), 2),
                    "Read the answer first.");
}

#define SELECTED_OPTION                                                                            \
    ANSWER_OPTIONS                                                                                 \
    "tradeoffs option busy \"Busy\" selected load=high\n"                                          \
    "tradeoffs suits \"Sales\"\n" ANSWER_COLUMNS

static void the_selected_option_is_recommended_unless_a_sentence_names_one(void **)
{
    answer_open(SELECTED_OPTION "tradeoffs recommend \"Lose {aof:lost}, not {rdb:lost}.\"\n");
    answer_set_cell(1, 0, 5);
    assert_string_equal(get_answer(), "Simulating...");
    assert_int_equal(answer_make_report()->recommended_option, 3);
    assert_null(tradeoffs_get_option_caution(answer_make_report(), 3));
    assert_string_equal(tradeoffs_get_option_caution(answer_make_report(), 2),
                        "The answer recommends another row.");
    answer_open(SELECTED_OPTION ANSWER_ADVICE);
    assert_int_equal(answer_make_report()->recommended_option, EXPERIMENT_NONE);
    assert_int_equal(tiny.explore->tradeoffs.cursor.option, 3);
    answer_open(SELECTED_OPTION ANSWER_SENTENCE);
    assert_null(tradeoffs_get_option_caution(answer_make_report(), 2));
    answer_open(ANSWER_BARE "tradeoffs recommend \"Choose.\"\n");
    assert_int_equal(answer_make_report()->recommended_option, EXPERIMENT_NONE);
    assert_null(tradeoffs_get_option_caution(answer_make_report(), 2));
}

/* 1,000 users leave a third free from a limit of 1,500 on. */
static void a_search_shows_its_verdict_before_its_limit(void **)
{
    static const struct {
        uint64_t passed, failed;
        bool is_done;
        const char *verdicts, *limit;
    } cases[] = {{0, 0, false, "... | ...", "| ..."},
                 {1000, 0, false, "... | ...", "| 1,000+ (measuring)"},
                 {1000, 1400, false, "! tight | ! needs 2 servers", "| 1,000+ (measuring)"},
                 {1500, 0, false, "✓ keeps up | ✓ keeps up", "| 1,500+ (measuring)"},
                 {1500, 0, true, "✓ keeps up | ✓ keeps up", "| 1,500+"},
                 {1400, 1500, true, "! tight | ! needs 2 servers", "| 1,400 (CPU)"},
                 {100, 110, true, "× messages pile up | × needs 15 servers", "| 100 (CPU)"},
                 {0, 1, true, "× messages pile up | × messages pile up", "| 0 (CPU)"}};
    answer_open(ANSWER_CHAT);
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        for (int option = 0; option < 2; option++)
            answer_set_search(option, cases[i].passed, cases[i].failed, cases[i].is_done);
        assert_string_equal(format_column(0), cases[i].verdicts);
        assert_string_equal(strchr(format_column(1), '|'), cases[i].limit);
    }
}

static void servers_are_named_once_no_trial_can_change_their_number(void **)
{
    answer_open(ANSWER_CHAT);
    struct capacity_search *search = &answer_set_search(1, 500, 1000, false)->capacity;
    assert_string_equal(get_answer(), "Simulating...");
    search->failed.crash_users = 750;
    assert_string_equal(get_answer(), "Simulating...");
    search->failed.crash_users = 749;
    assert_text_has(get_answer(), "Run 3 ");
}

static void a_sentence_names_the_servers_and_the_changes(void **)
{
    answer_open(ANSWER_CHAT);
    answer_set_search(0, 500, 510, true)->capacity.failed.is_sampled = true;
    assert_string_equal(format_column(1), "~500 (CPU) | ...");
    assert_string_equal(get_answer(), "Simulating...");
    struct experiment_result *result = answer_set_search(1, 1500, 0, false);
    assert_string_equal(get_answer(), "Run 1 with the default settings. Simulating...");
    result->tuning.changes = bitset_of(2);
    assert_string_equal(get_answer(), "Run 1 with a heap. Simulating...");
    result->tuning.changes |= bitset_of(1) | bitset_of(3);
    answer_set_search(1, 750, 760, true);
    assert_string_equal(get_answer(), "Run 2 with a pool, a heap and a cap. Each holds 750. Limits "
                                      "with ~ are estimated from a sample.");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_cell_runs_its_option_under_the_fault_of_its_column),
        cmocka_unit_test(figures_within_two_percent_of_the_best_are_good_unless_all_tie),
        cmocka_unit_test(the_least_harm_is_good_only_if_it_is_zero),
        cmocka_unit_test(a_good_condition_replaces_the_ranking),
        cmocka_unit_test(a_missing_or_failed_figure_is_never_the_best),
        cmocka_unit_test(rounded_figures_rank_as_they_read),
        cmocka_unit_test(a_note_can_replace_its_figure),
        cmocka_unit_test(a_good_mark_needs_a_complete_column_and_a_row_that_has_passed),
        cmocka_unit_test(the_first_error_replaces_the_answer),
        cmocka_unit_test(the_first_stall_replaces_the_warning),
        cmocka_unit_test(an_unlisted_cell_runs_only_if_it_is_quoted_or_for_json),
        cmocka_unit_test(a_recommendation_arrives_sentence_by_sentence),
        cmocka_unit_test(the_selected_option_is_recommended_unless_a_sentence_names_one),
        cmocka_unit_test(a_search_shows_its_verdict_before_its_limit),
        cmocka_unit_test(servers_are_named_once_no_trial_can_change_their_number),
        cmocka_unit_test(a_sentence_names_the_servers_and_the_changes),
    };
    return tiny_run_tests(tests);
}
