/* Tests "Fix it now", the load keys, and the repair of any fault by key. */
/* Tier: first, topic. */
#include "lab/modes/explore/fixes/fixes.h"
#include "tests/unit/fixtures/explore_fixture.h"
#include "tests/unit/fixtures/phone_fixture.h"
#include "tests/unit/fixtures/shell.h"

#define POOL_SYSTEM                                                                                \
    "machine app-1\nmachine users-1\nmachine spare-1\n"                                            \
    "add server web on app-1 maxThreads=2 service=1ms external=20ms startup=2s\n"                  \
    "add client users on users-1 to=web op=http rate=20/s connections=200 timeout=5s\n"            \
    "control pool \"Pool\"\nvalue small \"Small\"\n"                                               \
    "value rare \"Rare\" unlisted set web maxThreads=3\n"                                          \
    "action d \"Slow API\" once set web external=300ms\n"                                          \
    "action-repair \"Fast API\" set web external=20ms\n"                                           \
    "action p \"Power cut\" power-cut spare-1\n"                                                   \
    "measure users.acked \"Served\"\n"                                                             \
    "action-load usual \"20/s\" default set users rate=20/s\n"                                     \
    "action-load high \"30/s\" set users rate=30/s\n"                                              \
    "warm-up 1s\nsettle 4s\n"                                                                      \
    "trouble start slow \"Requests are slow\" if=\"users.last_latency_p99 > 500ms\"\n"
#define POOL_STORY "trouble story d@2s @6s\n"
#define POOL_GOAL                                                                                  \
    "trouble goal served=\"users.throughput > 0\" if=\"users.last_latency_p99 < 500ms\" "          \
    "within=14s for=5s\n"
#define POOL_FIXES                                                                                 \
    "trouble fix stop \"Stop the users\" kill users\n"                                             \
    "trouble fix brief \"Borrow a fast API\" set web external=1ms\n"                               \
    "also after 8s set web external=300ms\n"                                                       \
    "trouble fix threads \"More threads\" set web maxThreads=50 && restart web\n"                  \
    "trouble result works \"The pool is large enough.\"\n"
#define POOL_EXPERIMENT POOL_SYSTEM POOL_STORY POOL_GOAL POOL_FIXES

static void click_label(struct lab *lab, const char *label)
{
    assert_shows(lab, label);
    page_click_on(lab, label);
    finish_frame(lab);
    page_assert_nothing_cut(lab);
}

static void type_and_finish(struct lab *lab, const char *keys)
{
    type(lab, keys);
    finish_frame(lab);
}

/* The script is written here, so that it shares no code with the plan's run. */
static void assert_equals_plain_run(const struct live_row *row, const char *commands)
{
    char script[4096] = "";
    struct error error;
    text_printf(&TEXT(script), "seed %u\n%s%s", (unsigned)row->run.experiment->seed,
                row->run.experiment->world, commands);
    struct session *session =
        session_open(script, strlen(script), &(struct session_options){0}, &error);
    assert_non_null(session);
    session_build(session);
    session_advance(session, row->reached_ns, 0);
    assert_int_equal(session_now(session), row->reached_ns);
    for (const char *const *name = (const char *[]){"users.acked", "users.sent", "users.failed",
                                                    "users.latency_sum", NULL};
         *name; name++) {
        struct value plain, live;
        assert_true(session_figure(session, *name, &plain));
        assert_true(session_figure(row->run.session, *name, &live));
        assert_int_equal(live.number, plain.number);
    }
    session_close(session);
}

static void each_response_shares_the_past_and_equals_a_plain_run(void **)
{
    static const char *const commands[] = {"", "kill users",
                                           "set web external=1ms\nafter 8s set web external=300ms",
                                           "set web maxThreads=50\nrestart web"};
    struct lab *lab = open_experiment_text(POOL_EXPERIMENT, 80, 24);
    struct explore *explore = explore_get_state(&lab->model);
    for (unsigned seed = 1, random = 1; seed <= 12; seed++) {
        static struct live_sample past[256];
        unsigned gaps_ms[3];
        uint64_t time_ns = 0;
        type(lab, "R");
        explore_suspend(&lab->model);
        explore->experiment->seed = seed;
        explore_resume(&lab->model);
        for (int i = 0; i < 3; i++) {
            gaps_ms[i] = 1500 + 100 * ((unsigned)rand_r(&random) % 15);
            time_ns += gaps_ms[i] * MS_NS;
            explore_seek(&lab->model, time_ns);
            finish_frame(lab);
            type_and_finish(lab, (const char *[]){"d", "+", ""}[i]);
        }
        const uint32_t count = explore->player.rows[0]->sample_count;
        assert_in_range(count, 4, 256);
        memcpy(past, explore->player.rows[0]->samples, count * sizeof *past);
        type_and_finish(lab, "F");
        fixes_select_response(&lab->model, 1 + (int)(seed % 3));
        press(lab, KEY_CODE_ENTER);
        click_label(lab, "Skip to the result");
        for (int i = 0; i < 4; i++) {
            const struct experiment_plan plan = explore_make_row_plan(explore, i);
            const struct live_row *row = player_find_row(&explore->player, &plan);
            char script[512] = "";
            for (uint32_t k = 0; k < count; k++)
                assert_memory_equal(row->samples[k].status, past[k].status, sizeof past->status);
            text_printf(&TEXT(script),
                        "run %ums\nset web external=300ms\nrun %ums\nset users rate=30/s\nrun "
                        "%ums\n%s\nrun 14s\n",
                        gaps_ms[0], gaps_ms[1], gaps_ms[2], commands[i]);
            assert_int_equal(row->reached_ns, time_ns + 14 * SECOND_NS);
            assert_equals_plain_run(row, script);
        }
    }
    close_lab(lab);
}

static void clicks_alone_choose_compare_and_keep_a_fix(void **)
{
    for (int is_phone = 0; is_phone < 2; is_phone++) {
        struct lab *lab = open_experiment_text(POOL_EXPERIMENT, is_phone ? PHONE_COLUMNS : 80,
                                               is_phone ? PHONE_ROWS : 24);
        const struct explore *explore = explore_get_state(&lab->model);
        finish_frame(lab);
        click_label(lab, "Slow API");
        click_label(lab, "Skip to the result");
        if (is_phone)
            assert_target(lab, spot_key("F"));
        click_label(lab, "Fix it");
        const uint64_t time_ns = explore->player.shown_ns;
        type(lab, " >p+");
        page_wait(lab, 3 * SECOND_NS);
        assert_int_equal(explore->player.shown_ns, time_ns);
        assert_int_equal(explore->position.plan.fault_count, 2);
        assert_hides(lab, "✓ in");
        click_label(lab, "More threads");
        page_wait(lab, 30 * SECOND_NS);
        assert_int_equal(explore->player.shown_ns, time_ns + 14 * SECOND_NS);
        assert_shows(lab, "The pool is large enough.");
        click_label(lab, "Keep this fix");
        type_and_finish(lab, "+");
        assert_int_equal(explore->position.plan.fault_count, 3);
        type_and_finish(lab, "uu");
        assert_shows(lab, "Requests are slow.");
        assert_int_equal(explore->player.shown_ns, time_ns);
        type_and_finish(lab, "u");
        assert_shows(lab, "Fix it");
        close_lab(lab);
    }
}

static void a_tour_continues_with_its_own_fix_after_a_mistake(void **)
{
    struct lab *lab = open_experiment_text(
        POOL_EXPERIMENT "tour start t d@2s\ntour stop \"Slow.\"\n"
                        "tour button \"Respond\" threads@6s\ntour stop \"Solved.\"\n"
                        "tour button \"Grow\" high@20s\ntour stop \"Grown.\"\n",
        80, 24);
    type_and_finish(lab, "T");
    for (const char *const *label =
             (const char *[]){"Skip to", "Respond", "Choose a fix", "Try this fix", "Skip to",
                              "See the recommended fix", "Solved.", "Grow", "Skip to", "Grown.",
                              NULL};
         *label; label++)
        click_label(lab, *label);
    close_lab(lab);
}

static void an_earlier_fault_has_a_repair_key_and_a_visited_row_stays(void **)
{
    struct lab *lab = open_experiment_text(POOL_EXPERIMENT, 120, 40);
    explore_choose_value(&lab->model, 1);
    type_and_finish(lab, "k");
    assert_shows(lab, "Rare");
    type_and_finish(lab, "p");
    type_and_finish(lab, "d");
    click_label(lab, "Power on spare-1");
    assert_int_equal(explore_get_state(&lab->model)->position.plan.faults[2].repaired, 1);
    assert_shows(lab, "Fast API");
    close_lab(lab);
}

static void assert_file_prints(const char *source, const char *command, const char *expected)
{
    char path[] = TEMPORARY_PATH, line[512] = "", output[16384];
    write_temporary_file(path, source);
    text_printf(&TEXT(line), "F=%s; %s 2>&1", path, command);
    shell_run(line, output, sizeof output);
    assert_int_equal(unlink(path), 0);
    if (!strstr(output, expected))
        fail_msg("expected %s in:\n%s", expected, output);
}

static void a_stopped_app_and_a_brief_recovery_do_not_pass(void **)
{
    assert_file_prints(POOL_EXPERIMENT,
                       "\"$OUTAGE_PROGRAM\" --lang en explore $F --compare fixes --json | grep -oE "
                       "'\"result\": ?\"[a-z]+' | cut -d'\"' -f4",
                       "failed\nfailed\nrelapsed\nrecovered\n");
    assert_file_prints(POOL_EXPERIMENT,
                       "\"$OUTAGE_PROGRAM\" --lang en explore $F @3s --compare fixes",
                       "try d@2s @6s");
    assert_file_prints(
        POOL_EXPERIMENT,
        "printf 'F\\n\\nthreads\\ny\\n' | \"$OUTAGE_PROGRAM\" --lang en explore $F --plain",
        "d@2s threads@6s fixes");
    assert_file_prints(
        POOL_EXPERIMENT,
        "echo | \"$OUTAGE_PROGRAM\" --lang en explore $F d@2s threads@6s fixes --plain",
        "The pool is large enough.");
}

static void check_explains_each_mistake(void **)
{
    static const char *const cases[][2] = {
        {POOL_EXPERIMENT, "1 passed"},
        {POOL_SYSTEM POOL_GOAL POOL_FIXES, "needs a `trouble story` line"},
        {POOL_SYSTEM "trouble goal within=9s for=2s\n", "`served=` must come next"},
        {POOL_SYSTEM "trouble story @6s\n" POOL_GOAL POOL_FIXES, "in no trouble"},
        {POOL_SYSTEM POOL_STORY POOL_GOAL "trouble fix no \"No\" kill web\n", "no fix meets"},
        {POOL_EXPERIMENT "trouble fix typo \"Typo\" restart wbe\n", "this fix cannot run"},
        {POOL_EXPERIMENT "trouble fix rp \"Short\" restart web\n", "choose a longer name"},
        {POOL_EXPERIMENT "trouble fix no \"No\" kill web\ntrouble result works \"Yes.\"\n",
         "this response fails"}};
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++)
        assert_file_prints(cases[i][0], "\"$OUTAGE_PROGRAM\" --lang en check $F", cases[i][1]);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_response_shares_the_past_and_equals_a_plain_run),
        cmocka_unit_test(clicks_alone_choose_compare_and_keep_a_fix),
        cmocka_unit_test(a_tour_continues_with_its_own_fix_after_a_mistake),
        cmocka_unit_test(an_earlier_fault_has_a_repair_key_and_a_visited_row_stays),
        cmocka_unit_test(a_stopped_app_and_a_brief_recovery_do_not_pass),
        cmocka_unit_test(check_explains_each_mistake),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
