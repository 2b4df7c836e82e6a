/* Tests which authored caption Explore shows, and how its table formats figures and labels. */
#include "tests/unit/fixtures/tiny_features.h"

#define BARE_SHOP TINY_WORLD ONE_ROW TINY_CRASH "warm-up 2s\nsettle 2s\n"

/* --- Captions --------------------------------------------------------------------------------- */

static void a_headline_quotes_settings_and_figures_of_the_present(void **)
{
    tiny_open(TINY_SHOP "headline \"{disk} has {orders.acked} orders. It lost {orders.lost}.\"\n");
    assert_caption("None has 20 orders. | It lost 0.");
    tiny_seek(3000);
    tiny_press("Down");
    assert_caption("AOF has 30 orders. | It lost 0.");
}

static void a_caption_waits_for_the_figure_that_it_quotes(void **)
{
    tiny_open(SOLO_SHOP "phase \"Phase {orders.latency_p99}.\"\n"
                        "headline \"It takes {orders.latency_p99}.\"\n",
              "@10ms");
    assert_lacks(tiny_caption(), "It takes");
    assert_lacks(tiny_caption(), "Phase");
    tiny_seek(1000);
    assert_has(tiny_caption(), "It takes");
}

static void a_phase_precedes_the_headline_of_a_fault(void **)
{
    tiny_open(SOLO_SHOP "phase after=x \"Failing. {orders.failed} so far.\"\n"
                        "headline after=x \"Down for {~world.downtime}.\"\n",
              "x@2s @3900ms");
    assert_caption("Failing. | 19 so far.");
    tiny_seek(4000);
    assert_caption("Down for 1.9 s+.");
}

static void a_run_with_an_outcome_concludes_only_then(void **)
{
    tiny_open(SOLO_SHOP "phase last=none \"Wait.\"\n"
                        "headline \"Done.\"\n");
    assert_caption("Wait.");
    skip_to_result();
    assert_caption("Done.");
}

static void a_headline_that_has_lapsed_neither_returns_nor_is_replaced(void **)
{
    tiny_open(SOLO_SHOP WITH_SLOW_DISK "at 4s set orders rate=20/s\n"
                                       "at 6s set orders rate=10/s\n"
                                       "headline after=d if=\"orders.throughput < 15\" \"Calm.\"\n"
                                       "headline after=d \"Busy.\"\n",
              "d@1s @3500ms");
    assert_caption("Calm.");
    tiny_seek(6000);
    assert_has(tiny_caption(), "Orders are succeeding.");
    tiny_seek(8000);
    assert_has(tiny_caption(), "Orders are succeeding.");
}

static void only_a_line_for_the_latest_action_replaces_a_settled_headline(void **)
{
    tiny_open(SOLO_SHOP "headline last=x if=\"orders.failed > 35\" \"Last.\"\n"
                        "headline after=x if=\"orders.failed > 25\" \"Many.\"\n"
                        "headline after=x \"Few.\"\n",
              "x@1s @4s");
    assert_caption("Few.");
    tiny_seek(5000);
    assert_caption("Last.");
}

static void without_a_fault_the_headline_follows_the_present(void **)
{
    tiny_open(SOLO_SHOP "headline if=\"orders.acked > 45\" \"Many.\"\n"
                        "headline \"Few.\"\n",
              "@5s");
    assert_caption("Many.");
}

static void a_headline_may_conclude_before_the_run_has_settled(void **)
{
    tiny_open(SOLO_SHOP "moment 1s\n"
                        "headline after=x if=\"cache.up == 0\" \"Down.\"\n",
              "x@1s @2500ms");
    assert_caption("Down.");
}

static void a_headline_ends_with_the_outage_that_it_describes(void **)
{
    tiny_open(SOLO_SHOP "at 4s start cache\n"
                        "headline after=x \"Down.\"\n",
              "x@1s @3500ms");
    assert_caption("Down.");
    tiny_seek(6000);
    assert_has(tiny_caption(), "10 orders were lost");
}

static void a_headline_for_any_fault_covers_several(void **)
{
    tiny_open(SOLO_SHOP WITH_SLOW_DISK "headline after=any if=\"cache.up == 0\" \"Down. Sorry.\"\n"
                                       "headline after=any \"Slow.\"\n",
              "d@1s @3s");
    assert_caption("Slow.");
    tiny_press("d Enter");
    assert_caption("Slow.");
    tiny_press("x Enter");
    assert_caption("Down. | Sorry.");
}

static void a_finished_clip_states_its_first_figure(void **)
{
    tiny_open(CLIP_SITE, "x@200ms");
    skip_to_result();
    assert_has(tiny_caption(), "Reuse: On. Served: 1.");
}

static void a_stop_is_described_at_its_moment_and_until_the_next_fault(void **)
{
    tiny_open(TINY_SHOP "moment 1s\n"
                        "headline after=x \"Result.\"\n" WITH_TOUR,
              .starts_tour = true);
    assert_caption("Orders are in memory.");
    tiny_press("Enter");
    assert_caption("Orders are in memory.");
    tiny_seek(4900);
    assert_has(tiny_caption(), "Redis is down.");
    tiny_seek(5000);
    assert_caption("The crash lost 30 orders.");
    tiny_send_key("Enter");
    assert_caption("Running...");
    tiny_seek(2000);
    assert_has(tiny_caption(), "Orders are succeeding");
    skip_to_result();
    assert_caption("It loses 0 instead of 30.");
    tiny_seek(5100);
    assert_caption("Result.");
}

static void a_stop_quotes_its_rows_from_any_tab(void **)
{
    struct explore_caption caption;
    tiny_open(TINY_SHOP ONE_ROW WITH_TOUR);
    explore_go_to_tour_stop(tiny.model, 2);
    tiny_press("-> Enter");
    assert_caption("It loses 0 instead of 30.");
    assert_true(explore_fill_caption(&caption, tiny.model, &tiny.explore->tour->stops[2].text));
    assert_has(caption.headline, "30");
}

static void a_first_stop_with_a_fault_waits_for_its_moment(void **)
{
    tiny_open(TINY_SHOP "tour start t x@2s\n"
                        "tour stop \"Down.\" moment=3s\n"
                        "tour button \"AOF\" disk=aof\n"
                        "tour stop \"Safe.\"\n",
              .starts_tour = true, .skips_first_frame = true);
    assert_caption("Starting...");
    tiny_seek(1500);
    assert_has(tiny_caption(), "Orders are succeeding");
    skip_to_result();
    assert_caption("Down.");
}

static void only_a_text_without_figures_precedes_the_first_frame(void **)
{
    struct explore_caption caption = {.detail = "stale"};
    tiny_open(TINY_SHOP "tour start t\n"
                        "tour stop \"Hello.\"\n"
                        "tour button \"AOF\" disk=aof\n"
                        "tour stop \"{orders.acked} orders.\"\n",
              .skips_first_frame = true);
    explore_make_caption(&caption, tiny.model);
    assert_true(caption.is_pending);
    assert_string_equal(caption.detail, "");
    assert_table("  Disk   Lost\n* None      -\n  AOF       -\n");
    tiny_send_key("T");
    assert_caption("Hello.");
    tiny_send_key("Enter");
    assert_caption("Starting...");
}

static void a_failed_run_shows_its_error(void **)
{
    tiny_open(SOLO_SHOP WITH_BROKEN, .compared = "build");
    assert_has(tiny_table(), "  Bad        -   (tiny.lab:");
    tiny_press("Down");
    assert_has(tiny_caption(), "This run failed. | tiny.lab:");
    assert_has(tiny_caption(), "nobody");
}

static void the_caption_says_why_a_run_has_ended(void **)
{
    tiny_open("machine m\nadd server web on m\n" ONE_ROW "action x \"Crash\" kill web\n"
              "measure web.up \"Up\"\n",
              "@900s");
    assert_has(tiny_caption(), "| The run has reached its end.");
    tiny_press("x");
    assert_plan("");
    tiny.player->limit_ns = tiny.player->clock_ns;
    assert_has(tiny_caption(),
               "| The run ends early, because the simulation needs too much memory.");
}

static void a_stop_waits_for_the_row_that_it_quotes(void **)
{
    tiny_open(TINY_SHOP "tour start t compare=disk\n"
                        "tour stop \"It takes {aof:orders.latency_p99}.\"\n"
                        "tour button \"AOF\" disk=aof\n"
                        "tour stop \"Two.\"\n",
              .starts_tour = true);
    assert_has(tiny_caption(), "It takes");
    tiny_seek(0);
    assert_lacks(tiny_caption(), "It takes");
}

static void a_link_concludes_before_it_pauses(void **)
{
    tiny_open(SOLO_SHOP "moment 1s\n"
                        "headline after=x \"Down.\"\n",
              "x@1s");
    player_seek(tiny.player, 2500 * MS_NS);
    finish_frame(tiny.lab);
    assert_main_button("Skip to the result");
    assert_caption("Down.");
    tiny.player->limit_ns = 3 * SECOND_NS;
    assert_caption("Down.");
}

static void a_stop_with_two_faults_concludes_the_first_on_its_way(void **)
{
    tiny_open(TINY_SHOP "headline after=x \"Down.\"\n"
                        "tour start t\n"
                        "tour stop \"One.\"\n"
                        "tour button \"Go\" x@1s r@4s\n"
                        "tour stop \"Two.\"\n",
              .starts_tour = true);
    tiny_press("Enter");
    tiny_seek(3500);
    assert_caption("Down.");
}

/* --- Tables ----------------------------------------------------------------------------------- */

static void a_hidden_row_does_not_reveal_a_skipped_fault(void **)
{
    tiny_open(TINY_SHOP "tour start t x@1s x@2s\n"
                        "tour stop \"One.\"\n"
                        "tour button \"AOF\" disk=aof\n"
                        "tour stop \"Two.\"\n",
              .starts_tour = true);
    skip_to_result();
    assert_has(tiny_table(), "10   (skipped: Crash)\n  AOF       ?\n");
}

static void a_figure_that_needs_no_rounding_is_not_called_approximate(void **)
{
    tiny_open(BARE_SHOP "measure orders.failed \"Failed\" about\n");
    assert_table("  Mode    Failed\n* Usual        0\n");
}

static void a_row_without_figures_has_no_verdict(void **)
{
    tiny_open(SOLO_SHOP WITH_TROUBLE, "x@2s start@3s fixes", .skips_first_frame = true);
    assert_has(tiny_table(), "* 1 Start Redis            -\n");
}

static void an_ongoing_outage_is_marked_in_a_live_and_in_a_printed_table(void **)
{
    tiny_open(BARE_SHOP "measure world.downtime \"Down\" about\n"
                        "measure orders.acked \"Acked\" before\n");
    assert_has(tiny_table(), "Down   Acked\n");
    tiny_press("x Enter");
    assert_table("  Mode      Down   Acked (pre-fault)\n"
                 "* Usual   1.9 s+                  20\n");
    assert_has(tiny_plain("q\n"), "  Mode          Down   Acked\n"
                                  "* Usual   over 1.9 s      20\n");
}

static void a_measure_can_be_blank_replaced_or_rounded(void **)
{
    tiny_open(BARE_SHOP "measure orders.failed \"A\" blank=\"cache.up == 1\"\n"
                        "measure orders.lost \"B\" instead if=\"cache.up == 1\" \"none\"\n"
                        "measure orders.acked \"C\" about\n"
                        "headline \"{~orders.acked} or {orders.acked}.\"\n",
              "@12300ms");
    assert_has(tiny_table(), "* Usual   -   none   about 120\n");
    assert_caption("about 120 or 123.");
}

static void a_limit_that_was_never_reached_is_printed_as_a_lower_bound(void **)
{
    tiny_open(BARE_SHOP WITH_SIZE "measure orders.acked \"A\" limit\n"
                                  "measure orders.failed \"B\"\n"
                                  "measure orders.lost \"C\" tab=mode\n"
                                  "until \"orders.acked >= 30\" when=size:m\n"
                                  "until \"orders.acked >= 99\" when=size:l\n",
              "size=l", "size");
    assert_has(tiny_table(), "* L      20   0\n");
    assert_has(tiny_plain("q\n"), "  S           40   0\n"
                                  "  M           30   0\n"
                                  "* L      over 40   0\n");
}

static void a_row_names_each_skipped_fault_once(void **)
{
    tiny_open(SOLO_SHOP WITH_SLOW_DISK "action f \"Freeze\" pause cache\n",
              "d@1s x@1s f@2s f@2s x@2s @2s");
    assert_has(tiny_table(), "10   (skipped: Freeze, Crash)\n");
}

static void a_default_that_another_setting_amends_is_called_overridden(void **)
{
    tiny_open(TINY_SHOP "control save \"Save\"\n"
                        "value default \"Default\"\n"
                        "value own \"Own\"\n"
                        "control rule \"Rule\" when=disk:aof\n"
                        "value a \"A\" set orders value=1B\n"
                        "value b \"B\"\n"
                        "also when=save:default,own set orders value=2B\n"
                        "value c \"C\"\n"
                        "also when=save:own set orders value=3B\n",
              "save=own", "save", .skips_first_frame = true);
    uint8_t *values = tiny.explore->position.plan.values;
    for (values[0] = 0; values[0] < 2; values[0]++)
        for (values[2] = 0; values[2] < 3; values[2]++)
            assert_has(describe_tabs(),
                       values[0] == 1 && values[2] == 1 ? "(Overridden *Own)" : "(Default *Own)");
}

static void the_table_of_fixes_hides_its_verdicts_until_one_is_chosen(void **)
{
    tiny_open(SOLO_SHOP "action-role who \"the master\" if=\"cache.up == 0\" cache\n"
                        "action-role who \"the spare\" cache\n" WITH_TROUBLE
                        "trouble fix role \"Start {who}\" start {who}\n",
              "fixes");
    assert_has(tiny_caption(), "Redis is down");
    assert_table("    Fixes at 3 s       Recovered\n"
                 "    Do nothing                 ?\n"
                 "  1 Start Redis                ?\n"
                 "  2 Start the master           ?\n");
    tiny_press("Down Enter Enter");
    assert_has(tiny_table(), "    Do nothing              × no\n"
                             "* 1 Start Redis         ✓ in 1 s\n");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_headline_quotes_settings_and_figures_of_the_present),
        cmocka_unit_test(a_caption_waits_for_the_figure_that_it_quotes),
        cmocka_unit_test(a_phase_precedes_the_headline_of_a_fault),
        cmocka_unit_test(a_run_with_an_outcome_concludes_only_then),
        cmocka_unit_test(a_headline_that_has_lapsed_neither_returns_nor_is_replaced),
        cmocka_unit_test(only_a_line_for_the_latest_action_replaces_a_settled_headline),
        cmocka_unit_test(without_a_fault_the_headline_follows_the_present),
        cmocka_unit_test(a_headline_may_conclude_before_the_run_has_settled),
        cmocka_unit_test(a_headline_ends_with_the_outage_that_it_describes),
        cmocka_unit_test(a_headline_for_any_fault_covers_several),
        cmocka_unit_test(a_finished_clip_states_its_first_figure),
        cmocka_unit_test(a_stop_is_described_at_its_moment_and_until_the_next_fault),
        cmocka_unit_test(a_stop_quotes_its_rows_from_any_tab),
        cmocka_unit_test(a_first_stop_with_a_fault_waits_for_its_moment),
        cmocka_unit_test(only_a_text_without_figures_precedes_the_first_frame),
        cmocka_unit_test(a_failed_run_shows_its_error),
        cmocka_unit_test(the_caption_says_why_a_run_has_ended),
        cmocka_unit_test(a_stop_waits_for_the_row_that_it_quotes),
        cmocka_unit_test(a_link_concludes_before_it_pauses),
        cmocka_unit_test(a_stop_with_two_faults_concludes_the_first_on_its_way),
        cmocka_unit_test(a_hidden_row_does_not_reveal_a_skipped_fault),
        cmocka_unit_test(a_figure_that_needs_no_rounding_is_not_called_approximate),
        cmocka_unit_test(a_row_without_figures_has_no_verdict),
        cmocka_unit_test(an_ongoing_outage_is_marked_in_a_live_and_in_a_printed_table),
        cmocka_unit_test(a_measure_can_be_blank_replaced_or_rounded),
        cmocka_unit_test(a_limit_that_was_never_reached_is_printed_as_a_lower_bound),
        cmocka_unit_test(a_row_names_each_skipped_fault_once),
        cmocka_unit_test(a_default_that_another_setting_amends_is_called_overridden),
        cmocka_unit_test(the_table_of_fixes_hides_its_verdicts_until_one_is_chosen),
    };
    return tiny_run_tests(tests);
}
