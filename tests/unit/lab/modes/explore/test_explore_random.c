/*
 * Tests that after random keys, seeks, resizes and amounts of work, every row equals a plain
 * `outage run` up to the time on the screen.
 * The test writes each script itself, so it shares nothing with the code that runs a row.
 * Usage: test_explore_random [SEEDS [FIRST_SEED]]
 */
/* Tier: ci, costly. */
#include "tests/unit/fixtures/dice.h"
#include "tests/unit/fixtures/explore_fixture.h"
#include "tests/unit/fixtures/shell.h"

#define STEPS             40
#define SCRIPT_BYTES      4096
#define SCRIPT_HASH_SLOTS 2048
#define WARM_UP_NS        (2 * SECOND_NS)
#define POWER_OFF_NS      (2 * SECOND_NS)

enum { DISK, FSYNC, COPIES, RATE };
enum { POWER_CUT, KILL_REPLICA };
enum { LOST, ACKED, P99 };

static unsigned seed_count = 4, first_seed = 1;
static struct {
    unsigned scripts, second_faults, skipped_faults, interrupted_rows, undos, pictures, repairs,
        rewinds;
} seen;

/* --- The expected rows ------------------------------------------------------------------------ */

static void append_settings(struct text *script, const struct experiment_plan *plan)
{
    static const char *const disks[] = {"", "set cache save=\"3 1\"\n",
                                        "set cache appendonly=yes\n"};
    text_add(script, SMALL_WORLD);
    text_add(script, disks[plan->values[DISK]]);
    if (plan->values[DISK] == 2 && plan->values[FSYNC])
        text_add(script, "set cache appendfsync=always\n");
    if (plan->values[COPIES])
        text_add(script, "add store replica on redis-2 save=\"\" replicaof=cache\n");
    if (plan->values[RATE])
        text_printf(script, "set orders rate=%d/s\n", (int)plan->numbers[RATE]);
}

static void append_run_until(struct text *script, uint64_t *now_ns, uint64_t until_ns)
{
    if (*now_ns < WARM_UP_NS && until_ns >= WARM_UP_NS) {
        text_printf(script, "run %llums\nmark warm\n",
                    (unsigned long long)((WARM_UP_NS - *now_ns) / MS_NS));
        *now_ns = WARM_UP_NS;
    }
    if (until_ns > *now_ns)
        text_printf(script, "run %llums\n", (unsigned long long)((until_ns - *now_ns) / MS_NS));
    *now_ns = until_ns;
}

static void append_expect(struct text *script, const struct explore_row *row, int probe)
{
    static const char *const metrics[] = {"orders.lost", "orders.acked.since",
                                          "orders.latency_p99"};
    if (bitset_contains(row->result.known_probes, probe))
        text_printf(script, "expect %s == %lld%s\n", metrics[probe],
                    (long long)row->result.values[probe].number, probe == P99 ? "ns" : "");
    else
        assert_int_equal(probe, P99); /* A fault at the very start comes before any response. */
}

/* Appends the faults and returns a bit set of those that are skipped because their target is
 * missing or down. */
static uint32_t append_faults(struct text *script, const struct explore_row *row)
{
    const struct experiment_plan *plan = &row->plan;
    bool has_replica = plan->values[COPIES], is_killed = false;
    uint64_t now_ns = 0, power_on_ns = 0;
    uint32_t skipped = 0;
    for (int i = 0; i < plan->fault_count; i++) {
        append_run_until(script, &now_ns, plan->faults[i].time_ns);
        if (i == 0)
            append_expect(script, row, P99);
        if (plan->faults[i].action == POWER_CUT && now_ns >= power_on_ns) {
            text_add(script, "power-cut redis-1\nafter 2s power-on redis-1\n");
            power_on_ns = now_ns + POWER_OFF_NS;
        } else if (plan->faults[i].action == KILL_REPLICA && has_replica && !is_killed) {
            text_add(script, "kill replica\n");
            is_killed = true;
        } else if (plan->faults[i].action == EXPERIMENT_REPAIR && is_killed) {
            text_add(script, "start replica\n");
            is_killed = false;
            seen.repairs++;
        } else {
            skipped |= bitset_of(i);
        }
    }
    append_run_until(script, &now_ns, row->now_ns);
    if (!plan->fault_count)
        append_expect(script, row, P99);
    return skipped;
}

/* Most steps leave most rows as they were, so each distinct script is run only once. */
static bool record_script_if_unseen(const char *script)
{
    static uint64_t hashes[SCRIPT_HASH_SLOTS];
    uint64_t hash = 1;
    for (; *script; script++)
        hash = (hash ^ (uint8_t)*script) * UINT64_C(0x100000001b3);
    bool is_new = hashes[hash % SCRIPT_HASH_SLOTS] != hash;
    hashes[hash % SCRIPT_HASH_SLOTS] = hash;
    return is_new;
}

static void assert_row_equals_plain_run(const struct explore_row *row)
{
    char script[SCRIPT_BYTES] = "", output[SCRIPT_BYTES], line[256], path[] = TEMPORARY_PATH;
    struct text text = TEXT(script);
    assert_null(row->result.error.id);
    append_settings(&text, &row->plan);
    assert_int_equal(row->result.skipped_faults, append_faults(&text, row));
    append_expect(&text, row, LOST);
    append_expect(&text, row, ACKED);
    if (!record_script_if_unseen(script))
        return;
    write_temporary_file(path, script);
    snprintf(line, sizeof line, "\"$OUTAGE_PROGRAM\" run %s --quiet 2>&1", path);
    int status = shell_run(line, output, sizeof output);
    assert_int_equal(unlink(path), 0);
    if (status != 0)
        fail_msg("%s\n%s", script, output);
    seen.scripts++;
    seen.second_faults += row->plan.fault_count > 1;
    seen.skipped_faults += row->result.skipped_faults != 0;
}

/* --- What the screen shows -------------------------------------------------------------------- */

static void assert_row_is_on_screen(struct lab *lab, const struct explore_row *row, int value)
{
    const struct explore *explore = explore_get_state(&lab->model);
    char figure[64] = "", line[1024] = "";
    const struct spot spot = {SPOT_ITEM, EXPLORE_FIRST_VALUE + value};
    explore_append_figure(&TEXT(figure), explore->experiment, row, LOST, LANGUAGE_EN);
    for (int i = 0; i < lab->canvas.rows && !strstr(line, figure); i++)
        if (spot_is(canvas_spot_at(&lab->canvas, i, lab->canvas.columns / 2), spot))
            canvas_row(&lab->canvas, i, line, sizeof line);
    assert_non_null(strstr(line, figure));
}

static void assert_picture_and_chart_equal_row(const struct explore *explore)
{
    const struct explore_row *row = explore_get_selected_row(explore);
    if (!explore_row_has_figures(row) || explore->player.is_seeking)
        return;
    const struct look *snapshot = &explore->player.snapshot->current;
    assert_int_equal(snapshot->now_ns, explore->player.shown_ns);
    assert_int_equal(look_figure(snapshot, "orders.lost")->value.number,
                     row->result.values[LOST].number);
    assert_int_equal(explore->player.rows[0]->latest.status[STATUS_LOST],
                     row->result.values[LOST].number);
    seen.pictures++;
}

static void assert_screen_matches_plain_runs(struct lab *lab)
{
    const struct explore *explore = explore_get_state(&lab->model);
    const struct explore_position *position = &explore->position;
    int values[EXPERIMENT_VALUES], count = explore_list_values(explore, values);
    page_assert_nothing_cut(lab);
    for (int i = 0; i < count; i++) {
        const struct explore_row *row = explore_find_value_row(explore, values[i]);
        if (!row || row->state != EXPLORE_ROW_DONE)
            continue;
        /* The expected run is derived from Explore's position, not from the row's own plan and
         * time. */
        struct explore_row expected = *row;
        expected.plan = position->plan;
        expected.plan.values[position->tab] = (uint8_t)values[i];
        expected.now_ns = explore->player.shown_ns;
        plan_drop_faults_after(&expected.plan, expected.now_ns);
        /* Until the next frame is shown, a fault from a key press has the time of the previous
         * frame. */
        while (explore->player.is_frame_due && expected.plan.fault_count > row->plan.fault_count &&
               plan_get_last_fault_ns(&expected.plan) == expected.now_ns)
            expected.plan.fault_count--;
        assert_row_equals_plain_run(&expected);
        assert_row_is_on_screen(lab, row, values[i]);
    }
    assert_picture_and_chart_equal_row(explore);
}

/* --- Random steps ----------------------------------------------------------------------------- */

/* With few slices of work in a frame, the next key arrives while rows are still running. */
static void pass_random_time(struct lab *lab, struct dice *rng)
{
    bool is_starved = draw(rng, 2);
    for (uint32_t frames = draw(rng, is_starved ? 4 : 70); frames > 0; frames--) {
        update_time(&lab->model, FRAME_NS);
        for (uint32_t slices = is_starved ? draw(rng, 5) : UINT32_MAX; slices > 0; slices--)
            if (!update_work(&lab->model))
                break;
    }
}

static void perform_random_action(struct lab *lab, struct dice *rng)
{
    static const enum key_code codes[] = {KEY_CODE_ENTER, KEY_CODE_DOWN,  KEY_CODE_DOWN,
                                          KEY_CODE_UP,    KEY_CODE_RIGHT, KEY_CODE_LEFT};
    static const char *const letters[] = {"p", "p", "x", "x", "x", "r",
                                          "r", "r", " ", "R", "<", ">"};
    const struct explore *explore = explore_get_state(&lab->model);
    uint32_t kind = draw(rng, 14);
    seen.interrupted_rows += player_has_work(&explore->player);
    if (kind < 4) {
        press(lab, codes[draw(rng, sizeof codes / sizeof *codes)]);
    } else if (kind < 10) {
        type(lab, letters[draw(rng, sizeof letters / sizeof *letters)]);
    } else if (kind < 12) {
        uint64_t time_ns = draw(rng, (uint32_t)(explore->player.clock_ns / MS_NS) + 2000) * MS_NS;
        seen.rewinds += time_ns < plan_get_last_fault_ns(&explore->position.plan);
        explore_seek(&lab->model, time_ns);
    } else if (kind == 12 && explore->undo_count) {
        const struct experiment_plan previous = explore->undo[explore->undo_count - 1].plan;
        type(lab, "u");
        assert_true(plan_equals(explore->experiment, &previous, &explore->position.plan));
        seen.undos++;
    } else {
        int columns = 40 + (int)draw(rng, 120);
        page_resize(lab, columns, (columns < 80 ? 28 : 23) + (int)draw(rng, 25));
    }
    if (lab->model.asking) {
        type(lab, GROUPED(1 + draw(rng, 90)));
        press(lab, KEY_CODE_ENTER);
    }
}

static void every_row_equals_a_plain_run(void **)
{
    for (unsigned seed = first_seed; seed < first_seed + seed_count; seed++) {
        struct dice rng = {seed};
        struct lab *lab = open_experiment_text(SMALL_EXPERIMENT, 120, 40);
        print_message("seed %u\n", seed);
        if (seed % 2) { /* These runs start with a replica, which the other row lacks. */
            press(lab, KEY_CODE_RIGHT);
            press(lab, KEY_CODE_DOWN);
        }
        for (int step = 0; step < STEPS; step++) {
            perform_random_action(lab, &rng);
            assert_screen_matches_plain_runs(lab);
            pass_random_time(lab, &rng);
            assert_screen_matches_plain_runs(lab);
        }
        close_lab(lab);
    }
    print_message("%u runs, %u with a second fault, %u with a skipped one; %u keys during work, "
                  "%u undos, %u pictures, %u with a repair, %u rewinds past a fault\n",
                  seen.scripts, seen.second_faults, seen.skipped_faults, seen.interrupted_rows,
                  seen.undos, seen.pictures, seen.repairs, seen.rewinds);
    assert_true(seen.second_faults && seen.skipped_faults && seen.interrupted_rows && seen.undos &&
                seen.pictures && seen.repairs && seen.rewinds);
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(every_row_equals_a_plain_run)};
    seed_count = argc > 1 ? (unsigned)strtoul(argv[1], NULL, 10) : seed_count;
    first_seed = argc > 2 ? (unsigned)strtoul(argv[2], NULL, 10) : first_seed;
    return cmocka_run_group_tests(tests, NULL, NULL);
}
