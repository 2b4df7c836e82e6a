/* Tests the lessons' pictures with callouts, in comparison with a baseline, and before a guess. */
/* Tier: ci, exhaustive, slow, cost=10. */
#include "tests/unit/fixtures/picture_checks.h"
#include "tests/unit/fixtures/scenario_fixture.h"

enum { PLUG = 1, AOF_LESSON = 3, CACHE = 15 };
enum { SLOW_DISK_QUESTION = 1 }; /* The index of a question in AOF_LESSON. */

static const struct cell *require_cell(const char *text)
{
    static const struct cell empty_cell;
    const struct cell *cell = cell_of(text);
    if (cell)
        return cell;
    print_canvas();
    fail_msg("not drawn: %s", text);
    return &empty_cell;
}

static int row_of(const char *text)
{
    return (int)(require_cell(text) - canvas.cells) / canvas.columns;
}

static int column_of(const char *text)
{
    return (int)(require_cell(text) - canvas.cells) % canvas.columns;
}

static struct lab *open_at_moment(uint32_t lesson, uint32_t question, enum lesson_moment moment)
{
    struct lab *lab = open_at(LANGUAGE_EN, lesson);
    reach(lab, lesson, question, moment);
    return lab;
}

static const char *variant_of(const struct frame_context *frame, unsigned side)
{
    return session_variant(frame->model->session, frame->variants[side])->name;
}

/* --- Callouts --------------------------------------------------------------------------------- */

static void callouts_appear_under_their_regions(void **)
{
    struct lab *lab = scenario_open_power_cut_and_kill();
    reach(lab, 1, 0, AT_RESULT);
    struct frame_context *frame = current_frame(lab);
    const struct picture_callout callouts[] = {
        {variant_of(frame, 0), "page-cache", "Waiting for a slow fsync."},
        {NULL, "buffer", "Held during each fsync. Even a kill loses them."}};
    struct rect area = canvas_open(&large);
    struct callout_layout layout = picture_draw_callouts(frame, &canvas, area, callouts, 2);
    assert_true(layout.all_found);
    assert_int_equal(layout.rows, picture_callout_rows(frame, &canvas, area, callouts, 2).rows);
    assert_int_equal(layout.rows, row_of("them.") + 1);
    assert_int_equal(row_of("page cache"), 0); /* One case is drawn, without a heading. */
    assert_int_equal(column_of("▲"), column_of("AOF buffer"));
    assert_int_equal(column_of("1  Held"), column_of("AOF buffer"));
    assert_int_equal(column_of("2  Waiting"), column_of("page cache"));
    assert_int_equal(require_cell("1  Held")->background, STYLE_STRONG);
    assert_int_equal(require_cell("1,480 lost")->style, STYLE_BAD);
    assert_int_equal(require_cell("page cache")->style, STYLE_STRONG);
    assert_int_equal(require_cell("26,480 orders")->style, STYLE_MUTED);
    assert_int_equal(require_cell("order app")->style, STYLE_MUTED);

    area = canvas_open(&phone);
    assert_true(picture_draw_callouts(frame, &canvas, area, callouts, 2).all_found);
    assert_int_equal(row_of("1,480 lost"), row_of("AOF buffer"));
    assert_int_equal(row_of("1  Held"), row_of("AOF buffer") + 2);
    assert_true(row_of("page cache") > row_of("1  Held"));
    assert_int_equal(row_of("2  Waiting"), row_of("page cache") + 2);
    close_lab(lab);
}

static void two_cases_are_drawn_only_if_both_are_named(void **)
{
    struct lab *lab = open_at_moment(CACHE, 2, AT_RESULT);
    struct frame_context *frame = current_frame(lab);
    const struct picture_callout callouts[] = {{variant_of(frame, 1), "pool", "Second."},
                                               {variant_of(frame, 0), "pool", "First."}};
    assert_true(picture_draw_callouts(frame, &canvas, canvas_open(&large), callouts, 2).all_found);
    assert_true(column_of("1  First") < 57 && column_of("2  Second") > 57);
    assert_non_null(cell_of("of 10 in use"));
    assert_true(picture_draw_callouts(frame, &canvas, canvas_open(&large), callouts, 1).all_found);
    assert_non_null(cell_of("of 100 in use"));
    assert_null(cell_of("of 10 in use"));
    close_lab(lab);
}

static void a_missing_region_is_reported_and_keeps_its_sentence(void **)
{
    struct lab *lab = open_at_moment(PLUG, 0, AT_RESULT);
    const struct picture_callout callout = {NULL, "page-cache", "Not in this picture."};
    assert_false(
        picture_draw_callouts(current_frame(lab), &canvas, canvas_open(&large), &callout, 1)
            .all_found);
    assert_true(row_of("1  Not in this picture.") > row_of("Redis memory"));
    assert_null(cell_of("▲"));
    assert_null(cell_of("redis-1")); /* A host tag. */
    assert_null(cell_of(" = "));     /* A legend of dots. */
    close_lab(lab);
}

/* --- Comparison ------------------------------------------------------------------------------- */

/* The two cases of the scenario stand in for "No change" and an option. */
static void draw_comparison(struct lab *lab, unsigned baseline_side, const struct size *size)
{
    static struct frame_context frames[2];
    for (unsigned i = 0; i < 2; i++) {
        unsigned side = i ? !baseline_side : baseline_side;
        flow_stage(&frames[i], &lab->model);
        frames[i].looks[0] = frames[i].looks[side];
        frames[i].pre_fault[0] = frames[i].pre_fault[side];
        frames[i].variants[0] = frames[i].variants[side];
    }
    struct rect area = canvas_open(size);
    assert_in_range(picture_draw_compared(&frames[1], &frames[0], &canvas, area), 1, area.rows);
    assert_false(has_flaw());
}

static void a_power_cut_empties_both_layers_at_once(void **)
{
    struct lab *lab = open_at_moment(AOF_LESSON, SLOW_DISK_QUESTION, AT_RESULT);
    run_to(lab, 30500);
    picture_draw_compared(current_frame(lab), NULL, &canvas, canvas_open(&large));
    assert_int_equal(require_cell("1,480 lost")->style, STYLE_BAD);
    assert_int_equal(require_cell("2,461 lost")->style, STYLE_BAD);
    close_lab(lab);
}

static void red_amounts_are_compared(void **)
{
    struct lab *lab = scenario_open_power_cut_and_kill();
    reach(lab, 1, 0, AT_RESULT);
    draw_comparison(lab, 0, &large);
    assert_int_equal(require_cell("2,461 → 0 lost")[8].style, STYLE_GOOD);
    assert_int_equal(require_cell("1,480 lost")->style, STYLE_BAD); /* It has not changed. */
    assert_int_equal(require_cell("slow disk")->style, STYLE_MUTED);
    draw_comparison(lab, 0, &phone);
    assert_int_equal(row_of("2,461 → 0 lost"), row_of("page cache"));
    close_lab(lab);
}

/* The handlers run on Tomcat's own threads, which finish 4,000 of 4,400 messages a second. */
static struct lab *open_busy_tomcat(enum lesson_moment moment)
{
    static const struct scenario scenario = {
        .lesson = "09-connections",
        .view = "walls",
        .script =
            "seed 9\nnetwork latency=0.5ms\n"
            "machine chat-1 cores=2 ram=4GiB\n"
            "machine users-1\n"
            "add server chat on chat-1 stack=tomcat websocket=yes heap=3GiB base_memory=124MiB "
            "external=50ms\n"
            "add client crowd on users-1 to=chat op=ws connections=5000 connect_rate=1000/s "
            "send=0/s room=1 permessage-deflate=yes timeout=10s\n"
            "at 5.5s set crowd send=0.72/s\n"
            "at 14s set crowd send=0.88/s\n"
            "run 24s\n",
        .fault = "set crowd send=0.88/s",
        .answer = "crowd.last_latency_p50",
        .unit = "ms",
        .watch = "worst-moment 24s\n"};
    struct lab *lab = scenario_open(&scenario);
    reach(lab, 1, 0, moment);
    return lab;
}

static void a_worse_amount_is_red_and_dots_keep_their_scale(void **)
{
    static struct frame_context baseline;
    struct lab *early = open_busy_tomcat(AT_MID_RUN), *late = open_busy_tomcat(AT_RESULT);
    char change[64];
    flow_stage(&baseline, &early->model);
    int64_t before = metric(early, "chat.queued"), after = metric(late, "chat.queued");
    assert_true(before > 0 && before < 1000 && after > before);
    text_printf(&TEXT(change), "%d → %s", (int)before, GROUPED((uint64_t)after));
    picture_draw_compared(current_frame(late), &baseline, &canvas, canvas_open(&large));
    assert_int_equal(require_cell(change)[6].style, STYLE_BAD);
    assert_int_equal(require_cell("server")->style, STYLE_STRONG); /* Its threads are used up. */
    assert_int_equal(require_cell("users")->style, STYLE_MUTED);
    picture_draw_compared(&baseline, NULL, &canvas, canvas_open(&small));
    int column = column_of("server");
    picture_draw_compared(current_frame(late), &baseline, &canvas, canvas_open(&small));
    assert_int_equal(column_of("server"), column);
    close_lab(early);
    close_lab(late);
}

static void an_option_is_drawn_on_the_picture_of_no_change(void **)
{
    static struct frame_context baseline;
    struct lab *without_aof = open_at_moment(PLUG, 0, AT_RESULT),
               *with_aof = open_at_moment(AOF_LESSON, SLOW_DISK_QUESTION, AT_RESULT);
    flow_stage(&baseline, &without_aof->model);
    picture_draw_compared(current_frame(with_aof), &baseline, &canvas, canvas_open(&large));
    assert_int_equal(require_cell("42,274 → 3,941 lost")[9].style, STYLE_WARN);
    assert_null(cell_of("AOF buffer"));
    close_lab(without_aof);
    close_lab(with_aof);
}

/* --- Guess ------------------------------------------------------------------------------------ */

static void cases_that_look_alike_are_drawn_once(void **)
{
    struct lab *lab = scenario_open_power_cut_and_kill();
    reach(lab, 1, 0, AT_GUESS);
    struct frame_context *frame = current_frame(lab);
    frame_context_init_comparison(frame);
    assert_int_equal(frame->sides, 2);
    assert_true(picture_cases_look_alike(frame));
    assert_int_equal(picture_draw_guess(frame, &canvas, canvas_open(&large)), 5);
    assert_int_equal(row_of("order app"), 0);
    assert_null(cell_of("acknowledged"));
    reach(lab, 1, 0, AT_RESULT);
    assert_false(picture_cases_look_alike(current_frame(lab)));
    close_lab(lab);
}

static void a_master_that_restarted_empty_shows_a_full_resync(void **)
{
    struct lab *lab = open_at(LANGUAGE_EN, 4);
    guess_wrong(lab);
    pass_all(lab);
    flow_next(&lab->model);
    flow_next(&lab->model); /* The restart is the second question. */
    guess_wrong(lab);
    int resyncing = 0;
    for (uint64_t ms = flow_of(&lab->model)->fault_ns / MS_NS; ms < 28000; ms += 250) {
        run_to(lab, ms);
        const struct part *master = frame_context_data_store(current_frame(lab), 0);
        if (!master->up || !master->stopped_ns)
            continue;

        resyncing += times_drawn(lab, " resync ");
    }
    assert_true(resyncing > 0);
    close_lab(lab);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(callouts_appear_under_their_regions),
        cmocka_unit_test(two_cases_are_drawn_only_if_both_are_named),
        cmocka_unit_test(a_missing_region_is_reported_and_keeps_its_sentence),
        cmocka_unit_test(a_power_cut_empties_both_layers_at_once),
        cmocka_unit_test(red_amounts_are_compared),
        cmocka_unit_test(a_worse_amount_is_red_and_dots_keep_their_scale),
        cmocka_unit_test(an_option_is_drawn_on_the_picture_of_no_change),
        cmocka_unit_test(cases_that_look_alike_are_drawn_once),
        cmocka_unit_test(a_master_that_restarted_empty_shows_a_full_resync),
    };
    return cmocka_run_group_tests(tests, NULL, canvas_close);
}
