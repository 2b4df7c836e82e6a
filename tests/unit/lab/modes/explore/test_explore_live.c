/*
 * Tests the clock, charts, captions, roles and repairs of Explore, mostly in user-written
 * experiments.
 */
/* Tier: first, topic, slow. */
#include "tests/unit/fixtures/explore_fixture.h"
#include "tests/unit/fixtures/shell.h"

#define FAILOVER_EXPERIMENT                                                                        \
    "machine app-1\nmachine redis-1\nmachine redis-2\n"                                            \
    "add store a on redis-1 save=\"\" repl-diskless-sync-delay=0\n"                                \
    "add store b on redis-2 save=\"\" replicaof=a repl-diskless-sync-delay=0\n"                    \
    "add client orders on app-1 to=a op=set rate=50/s arrival=constant connections=100\n"          \
    "control setup \"Setup\" default=sentinel\n"                                                   \
    "value manual \"Manual\"\n"                                                                    \
    "value sentinel \"Sentinel\" add sentinel s on app-1 watch=a quorum=1\n"                       \
    "also set s down-after-milliseconds=20000 && set orders via=s\n"                               \
    "action-role master \"the new master\" if=\"s.master == b\" b on redis-2\n"                    \
    "action-role master \"the master\" a on redis-1\n"                                             \
    "action p \"Destroy {master}\" destroy {master.host}\n"                                        \
    "action l \"More load\" once set orders rate=80/s\n"                                           \
    "action-repair \"Less load\" set orders rate=50/s\n"                                           \
    "measure world.downtime \"Downtime\"\n"                                                        \
    "measure orders.latency_p50 \"Latency\" before\n"                                              \
    "phase if=\"s.odown == 1\" \"Election.\"\n"                                                    \
    "phase if=\"a.up == 0\" if=\"s.master == a\" \"Silence.\"\n"                                   \
    "headline after=p if=\"b.role == master\" \"Replaced after {world.downtime}.\"\n"              \
    "warm-up 12s\nsettle 30s\nmoment recovery\n"

/* One row at a high speed keeps a long run cheap. */
#define IDLE_EXPERIMENT                                                                            \
    SMALL_WORLD                                                                                    \
    "control disk \"Disk\"\nvalue none \"None\"\n"                                                 \
    "value aof \"AOF\" unlisted set cache appendonly=yes\n"                                        \
    "action p \"Power cut\" power-cut redis-1 && after 2s power-on redis-1\n"                      \
    "measure orders.lost \"Lost\"\nwarm-up 2s\nsettle 4s\nlength 30s\nspeed x50\n"

static struct player *get_player(const struct lab *lab)
{
    return &explore_get_state(&lab->model)->player;
}

static struct lab *open_first_frame(const char *text, int columns, int rows)
{
    struct lab *lab = open_experiment_text(text, columns, rows);
    finish_frame(lab);
    return lab;
}

static void type_and_skip(struct lab *lab, const char *key)
{
    type(lab, key);
    finish_frame(lab);
    page_click_on(lab, "Skip to the result");
    finish_frame(lab);
}

static void move_clock_to(struct lab *lab, uint64_t time_ms)
{
    explore_seek(&lab->model, time_ms * MS_NS);
    finish_frame(lab);
    assert_int_equal(get_player(lab)->shown_ns, time_ms * MS_NS);
}

/* --- Playback speed --------------------------------------------------------------------------- */

/* Unlike shows(), this does not draw the screen again. */
static bool was_drawn(const struct lab *lab, const char *text)
{
    char row[1024] = "";
    for (int i = 0; i < lab->canvas.rows && !strstr(row, text); i++)
        canvas_row(&lab->canvas, i, row, sizeof row);
    return strstr(row, text) != NULL;
}

static void each_caption_can_be_read_and_the_result_comes_within_twelve_seconds(void **)
{
    struct lab *lab = open_first_frame(FAILOVER_EXPERIMENT, 80, 24);
    uint64_t silence_ns = 0, election_ns = 0, fast_ns = 0, total_ns = 0;
    for (type(lab, "p"); !shows(lab, "Replaced after"); total_ns += FRAME_NS) {
        assert_true(total_ns < 12 * SECOND_NS);
        assert_true(was_drawn(lab, "Skip to the result"));
        silence_ns += was_drawn(lab, "Silence.") ? FRAME_NS : 0;
        election_ns += was_drawn(lab, "Election.") ? FRAME_NS : 0;
        fast_ns += was_drawn(lab, "x speed") ? FRAME_NS : 0;
        page_wait(lab, FRAME_NS);
    }
    assert_true(silence_ns >= 3 * SECOND_NS && fast_ns > 0);
    assert_true(election_ns >= 3 * SECOND_NS);
    uint64_t result_ns = get_player(lab)->shown_ns;
    assert_in_range(result_ns, 32 * SECOND_NS, 39 * SECOND_NS);
    type(lab, "u");
    finish_frame(lab);
    type_and_skip(lab, "p");
    assert_int_equal(get_player(lab)->shown_ns, result_ns);
    move_clock_to(lab, 200000);
    assert_shows(lab, "Replaced after");
    close_lab(lab);
}

static void a_starved_run_plays_slowly_with_all_its_rows(void **)
{
    struct lab *lab = open_first_frame(SMALL_EXPERIMENT, 80, 24);
    for (int frame = 0; frame < 300; frame++) {
        update_time(&lab->model, FRAME_NS);
        if (frame % 5 == 0)
            update_work(&lab->model);
        assert_true(player_shows_all_rows(get_player(lab)));
    }
    assert_in_range(get_player(lab)->shown_ns, 3 * SECOND_NS, 10 * SECOND_NS);
    close_lab(lab);
}

static void a_run_over_its_memory_limit_ends_early_with_a_message(void **)
{
    for (int seeks_to_end = 0; seeks_to_end < 2; seeks_to_end++) {
        struct lab *lab = open_first_frame(SMALL_EXPERIMENT, 80, 24);
        struct player *player = get_player(lab);
        player->max_bytes = 100000;
        for (int i = 0; i < player->row_count; i++)
            player->max_bytes +=
                region_used(&session_variant(player->rows[i]->run.session, 0)->world->region);
        if (seeks_to_end)
            explore_seek(&lab->model, 300 * SECOND_NS);
        finish_frame(lab);
        while (!player_has_ended(player)) {
            player_play(player, TIME_NEVER);
            page_wait(lab, 10 * SECOND_NS);
        }
        assert_in_range(player->shown_ns, 3 * SECOND_NS, 250 * SECOND_NS);
        assert_true(player_shows_all_rows(player));
        assert_shows(lab, "The run ends early");
        assert_shows(lab, "Enter  Start over");
        close_lab(lab);
    }
}

/* --- Charts and captions ---------------------------------------------------------------------- */

static void an_outage_is_drawn_as_crosses_that_stop_at_the_playhead(void **)
{
    struct lab *lab = open_first_frame(FAILOVER_EXPERIMENT, 120, 40);
    type_and_skip(lab, "p");
    assert_shows(lab, "Failover");
    move_clock_to(lab, 20000);
    assert_shows(lab, "×××× ");
    assert_shows(lab, "no response");
    assert_shows(lab, " 0/s now");
    assert_hides(lab, "Failover");
    int playhead = page_find(lab, "×××× ").column + 3, last = page_find(lab, "×××× ").row;
    for (int row = page_find(lab, "Data lost").row; row <= last; row++) {
        const char *cell = lab->canvas.cells[row * lab->canvas.columns + playhead + 1].bytes;
        assert_null(strstr("▁▂▃▅▆▇█×", cell));
    }
    press(lab, KEY_CODE_UP);
    finish_frame(lab);
    assert_int_equal(get_player(lab)->shown_ns, 20 * SECOND_NS);
    close_lab(lab);
}

static void ten_idle_minutes_keep_the_fault_in_view_and_allow_the_next(void **)
{
    struct lab *lab = open_first_frame(IDLE_EXPERIMENT, 80, 24);
    const struct player *player = get_player(lab);
    for (int faults = 0; faults < 12; faults++) {
        page_wait(lab, 600 * SECOND_NS);
        assert_false(update_wants_frames(&lab->model));
        assert_int_equal(player->rows[0]->shown.plan.fault_count, faults);
        assert_int_equal(shows(lab, "▼ Power cut") || shows(lab, " s ▼"), faults > 0);
        type(lab, "p");
    }
    close_lab(lab);
}

static void a_key_or_a_click_changes_the_only_chart(void **)
{
    struct lab *lab = open_first_frame(SMALL_EXPERIMENT, 40, 36);
    type_and_skip(lab, "p");
    int chart_row = page_find(lab, "Data lost ›").row;
    type(lab, "C");
    assert_int_equal(page_find(lab, "Latency p99").row, chart_row);
    page_click_on(lab, "Latency p99");
    assert_int_equal(page_find(lab, "Throughput").row, chart_row);

    type(lab, "?");
    page_resize(lab, 60, 90);
    assert_shows(lab, "next chart");
    page_resize(lab, 80, 90);
    assert_hides(lab, "next chart");
    close_lab(lab);
}

static void the_caption_and_the_card_state_the_same_loss(void **)
{
    struct lab *lab = open_first_frame(SMALL_EXPERIMENT, 120, 40);
    const struct value *lost = &get_player(lab)->rows[0]->shown.result.values[0];
    char expected[128] = "";
    type_and_skip(lab, "p");
    int64_t first = lost->number;
    type_and_skip(lab, "p");
    assert_true(first > 0 && lost->number > first + 1);
    text_printf(&TEXT(expected), "%d orders were lost in all, the latest %d in a power cut",
                (int)lost->number, (int)(lost->number - first));
    assert_shows(lab, expected);
    text_printf(&TEXT(expected), "%d orders  ", (int)lost->number);
    assert_shows(lab, expected);
    close_lab(lab);
}

static void a_replay_in_a_tour_does_not_begin_with_its_result(void **)
{
    struct lab *lab = page_open(LANGUAGE_EN, 120, 40);
    page_open_lesson(lab, 1);
    for (int stop = 0; stop < 2; stop++) {
        finish_frame(lab);
        press(lab, KEY_CODE_ENTER);
        finish_frame(lab);
        page_click_on(lab, "Skip to the result");
    }
    finish_frame(lab);
    page_click_on(lab, "Replay with the AOF");
    assert_hides(lab, "Only 119");
    finish_frame(lab);
    page_click_on(lab, "Skip to the result");
    finish_frame(lab);
    assert_shows(lab, "Only 119");
    close_lab(lab);
}

static void a_file_names_or_omits_its_charts(void **)
{
    struct lab *lab = open_first_frame(
        SMALL_EXPERIMENT "plot latency none\nplot capacity cache.keys \"Keys\" of=1000\n", 80, 24);
    assert_shows(lab, "Data lost");
    assert_hides(lab, "Latency p99");
    assert_shows(lab, "  1,000");
    close_lab(lab);
    lab = open_first_frame(
        "machine m\nadd server web on m\nadd client users on m to=web op=http rate=9/s\n"
        "control c \"C\"\nvalue v \"V\"\nmeasure users.acked \"OK\"\n",
        80, 24);
    assert_shows(lab, "Failed requests");
    assert_hides(lab, "Data lost");
    close_lab(lab);
}

/* --- Roles and repairs ------------------------------------------------------------------------ */

static void each_row_resolves_a_role_for_itself(void **)
{
    struct lab *lab = open_first_frame(FAILOVER_EXPERIMENT, 120, 40);
    type_and_skip(lab, "p");
    assert_shows(lab, "r  Power on redis-1");
    type_and_skip(lab, "r");
    assert_hides(lab, "r  Power on");
    assert_shows(lab, "p  Destroy the new master");
    type_and_skip(lab, "p");
    for (int i = 0; i < 2; i++) {
        const struct experiment_run *run = &get_player(lab)->rows[i]->run;
        char *script = experiment_make_script(run->experiment, &run->plan, &run->result);
        const char *repair = strstr(script, "power-on redis-1\n");
        assert_non_null(repair);
        assert_non_null(strstr(repair, i == 0 ? "destroy redis-2\n" : "destroy redis-1\n"));
        free(script);
    }
    close_lab(lab);
}

static void a_component_offers_its_own_fault_or_repair(void **)
{
    struct lab *lab = open_first_frame(FAILOVER_EXPERIMENT, 120, 40);
    page_click_on(lab, "─ master ─");
    assert_int_equal(lab->model.overlay, OVERLAY_MENU);
    page_click_on(lab, "p  Destroy the master");
    type_and_skip(lab, "l");
    assert_shows(lab, "r  Less load");
    assert_hides(lab, "l  More load");
    page_click_on(lab, "─ old master ─");
    page_click_on(lab, "r  Power on redis-1");
    finish_frame(lab);
    assert_true(look_part(&get_player(lab)->snapshot->current, "redis-1")->up);
    type_and_skip(lab, "r");
    assert_shows(lab, " 50/s now");
    assert_shows(lab, "l  More load");
    close_lab(lab);
}

static void a_fault_in_the_past_replaces_the_later_ones_until_it_is_undone(void **)
{
    struct lab *lab = open_first_frame(FAILOVER_EXPERIMENT, 120, 40);
    const struct experiment_plan *plan = &explore_get_state(&lab->model)->position.plan;
    type_and_skip(lab, "p");
    type_and_skip(lab, "l");
    const struct experiment_plan before = *plan;
    const struct key marker = page_find(lab, "×××");
    page_click(lab, marker.row, marker.column + 2);
    finish_frame(lab);
    uint64_t clicked_ns = get_player(lab)->shown_ns;
    assert_in_range(clicked_ns, 13 * SECOND_NS, 20 * SECOND_NS);
    assert_false(update_wants_frames(&lab->model));
    type(lab, "r");
    assert_int_equal(plan->fault_count, 2);
    assert_int_equal(plan->faults[1].time_ns, clicked_ns);
    type(lab, "u");
    assert_true(plan_has_same_faults(plan, &before));
    close_lab(lab);
}

/* --- Text ------------------------------------------------------------------------------------- */

static void assert_command_prints(const char *path, const char *arguments, const char *const *texts)
{
    char line[256] = "", output[8192];
    const char *rest = output;
    text_printf(&TEXT(line), "echo r | \"$OUTAGE_PROGRAM\" --lang en explore %s %s", path,
                arguments);
    assert_int_equal(shell_run(line, output, sizeof output), 0);
    for (; rest && *texts; texts++)
        rest = strstr(rest, *texts);
    if (!rest)
        fail_msg("%s is missing:\n%s", texts[-1], output);
}

static void text_output_shows_phases_and_metrics_at_any_time(void **)
{
    char path[] = TEMPORARY_PATH;
    write_temporary_file(path, FAILOVER_EXPERIMENT);
    assert_command_prints(path, "p@12s --plain",
                          (const char *[]){"12.0 s: Silence.\n", "s: Election.\n", "Replaced after",
                                           "\nData lost: 0 in total\n",
                                           "Latency p99: ", "Throughput: 50 of 50",
                                           "r  Power on redis-1", "[p@12s rp@42s]", NULL});
    assert_command_prints(path, "p@12s @20s --plain",
                          (const char *[]){"\nSilence.\n", "no response", NULL});
    assert_command_prints(path, "p@12s r@30s @20s --compare",
                          (const char *[]){"Manual", "over 8 s", "Sentinel", "over 8 s", NULL});
    assert_int_equal(unlink(path), 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_caption_can_be_read_and_the_result_comes_within_twelve_seconds),
        cmocka_unit_test(a_starved_run_plays_slowly_with_all_its_rows),
        cmocka_unit_test(a_run_over_its_memory_limit_ends_early_with_a_message),
        cmocka_unit_test(an_outage_is_drawn_as_crosses_that_stop_at_the_playhead),
        cmocka_unit_test(ten_idle_minutes_keep_the_fault_in_view_and_allow_the_next),
        cmocka_unit_test(a_key_or_a_click_changes_the_only_chart),
        cmocka_unit_test(the_caption_and_the_card_state_the_same_loss),
        cmocka_unit_test(a_replay_in_a_tour_does_not_begin_with_its_result),
        cmocka_unit_test(a_file_names_or_omits_its_charts),
        cmocka_unit_test(each_row_resolves_a_role_for_itself),
        cmocka_unit_test(a_component_offers_its_own_fault_or_repair),
        cmocka_unit_test(a_fault_in_the_past_replaces_the_later_ones_until_it_is_undone),
        cmocka_unit_test(text_output_shows_phases_and_metrics_at_any_time),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
