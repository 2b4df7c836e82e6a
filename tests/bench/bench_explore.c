/*
 * Measures Explore in wall-clock time: how soon the visualization moves after a setting changes,
 * how soon the table is complete, and what a whole live run costs.
 */
#include <unistd.h>

#include "lab/app/input/update.h"
#include "lab/app/view/view.h"
#include "lab/main/screens.h"
#include "lab/modes/explore/screen.h"
#include "lab/modes/explore/tradeoffs/view.h"
#include "tests/bench/bench_common.h"

/* The terminal's loop has these two periods. */
#define FRAME_S 0.033
#define WORK_S  0.030

struct change {
    const char *experiment, *words[3], *compared;
    int value; /* The row that is chosen. */
    double table_goal_s;
};

struct timing {
    double move_s, row_s, table_s;
};

static struct model model;
static struct canvas canvas;

static void open_changed_experiment(const struct change *change)
{
    const struct explore_request request = {
        .name = change->experiment,
        .arguments = change->words,
        .argument_count = !!change->words[0] + !!change->words[1] + !!change->words[2],
        .compared_setting = change->compared};
    if (explore_open_from_request(&model, &request))
        return;
    fprintf(stderr, "%s\n", model.message);
    exit(1);
}

static void play_frame(double elapsed_s)
{
    double end_s = clock_seconds() + WORK_S;
    update_time(&model, (uint64_t)(elapsed_s * 1e9));
    while (update_work(&model) && clock_seconds() < end_s)
        continue;
    if (model.redraw)
        view_render(&model, &canvas);
    model.redraw = false;
}

/* No row is cached, which is the worst case. The first frame is a whole period after the key. */
static struct timing time_setting_change(const struct change *change)
{
    const struct explore *explore = explore_get_state(&model);
    struct timing timing = {0};
    open_changed_experiment(change);
    double start_s = clock_seconds(), frame_s = start_s;
    explore_choose_value(&model, change->value);
    while (timing.move_s == 0 || timing.table_s == 0) {
        double previous_s = frame_s, idle_s = frame_s + FRAME_S - clock_seconds();
        if (idle_s > 0)
            usleep((useconds_t)(idle_s * 1e6));
        frame_s = clock_seconds();
        play_frame(frame_s - previous_s);
        double now_s = clock_seconds() - start_s;
        if (timing.move_s == 0 && explore->player.snapshot)
            timing.move_s = now_s;
        if (timing.row_s == 0 && explore_row_has_figures(explore_get_selected_row(explore)))
            timing.row_s = now_s;
        if (timing.table_s == 0 && !explore_is_computing(explore))
            timing.table_s = now_s;
    }
    return timing;
}

static void report_setting_change_latency(const struct change *change)
{
    double moves[ROUNDS], rows[ROUNDS], tables[ROUNDS];
    char name[128] = "", label[160];
    struct text text = TEXT(name);
    text_add(&text, change->experiment);
    for (size_t i = 0; i < sizeof change->words / sizeof *change->words && change->words[i]; i++)
        text_printf(&text, " %s", change->words[i]);
    text_printf(&text, ", by %s", change->compared);
    for (int i = 0; i < ROUNDS; i++) {
        struct timing timing = time_setting_change(change);
        moves[i] = timing.move_s;
        rows[i] = timing.row_s;
        tables[i] = timing.table_s;
    }
    printf("%-56s moves %3.0f ms, chosen row %.2f s, table %.2f s\n", name, median(moves) * 1e3,
           median(rows), median(tables));
    snprintf(label, sizeof label, "Explore moves: %s", name);
    keep_goal(label, median(moves) * 1e3, "ms", AT_MOST, 100);
    snprintf(label, sizeof label, "Explore's table: %s", name);
    keep_goal(label, median(tables), "s", AT_MOST, change->table_goal_s);
}

struct timed_question {
    const char *experiment, *words[6];
    double first_column_goal_s, table_goal_s;
};

static bool has_first_column(void)
{
    struct tradeoffs_report report;
    tradeoffs_make_report(&report, explore_get_state(&model), LANGUAGE_EN);
    for (int i = 0; i < report.table->option_count; i++)
        if (!report.figures[i][0].row)
            return false;
    return true;
}

static void open_question(const struct timed_question *question)
{
    struct explore_request request = {.name = question->experiment, .arguments = question->words};
    while (question->words[request.argument_count])
        request.argument_count++;
    if (!explore_open_from_request(&model, &request))
        exit(1);
    tradeoffs_open_question(&model, questions_find_selected(explore_get_state(&model)->experiment));
}

/* Keys are read between frames, so the longest frame is the longest that a user can wait. */
static void report_tradeoffs_latency(const struct timed_question *question)
{
    double tables[ROUNDS], first_columns[ROUNDS] = {0}, longest_frames[ROUNDS] = {0};
    char name[128] = "", label[160];
    struct text text = TEXT(name);
    text_add(&text, question->experiment);
    for (const char *const *word = question->words; *word; word++)
        text_printf(&text, " %s", *word);
    for (int i = 0; i < ROUNDS; i++) {
        double start_s = clock_seconds();
        open_question(question);
        while (explore_is_computing(explore_get_state(&model))) {
            double frame_s = clock_seconds();
            play_frame(FRAME_S);
            double elapsed_s = clock_seconds() - frame_s;
            if (elapsed_s > longest_frames[i])
                longest_frames[i] = elapsed_s;
            if (first_columns[i] == 0 && has_first_column())
                first_columns[i] = clock_seconds() - start_s;
            if (elapsed_s < FRAME_S)
                usleep((useconds_t)((FRAME_S - elapsed_s) * 1e6));
        }
        tables[i] = clock_seconds() - start_s;
    }
    printf("%s: first column %.2f s, complete %.2f s, longest frame %.0f ms\n", name,
           median(first_columns), median(tables), median(longest_frames) * 1e3);
    snprintf(label, sizeof label, "Trade-off table: %s", name);
    keep_goal(label, median(tables), "s", AT_MOST, question->table_goal_s);
    snprintf(label, sizeof label, "Verdicts: %s", name);
    if (question->first_column_goal_s > 0)
        keep_goal(label, median(first_columns), "s", AT_MOST, question->first_column_goal_s);
}

struct live_cost {
    double played_s, busy_s, longest_frame_s, longest_key_s;
    int late_frames; /* Frames whose work was not finished in time. */
};

/* The frames follow each other without a pause, so that five minutes take seconds. */
static void play_counted_frame(struct live_cost *cost)
{
    double start_s = clock_seconds();
    play_frame(FRAME_S);
    double elapsed_s = clock_seconds() - start_s;
    cost->played_s += FRAME_S;
    cost->busy_s += elapsed_s;
    cost->late_frames += player_has_work(&explore_get_state(&model)->player);
    if (elapsed_s > cost->longest_frame_s)
        cost->longest_frame_s = elapsed_s;
}

static void press_counted_key(struct live_cost *cost, struct key key)
{
    double start_s = clock_seconds();
    update_key(&model, &key);
    view_render(&model, &canvas);
    if (clock_seconds() - start_s > cost->longest_key_s)
        cost->longest_key_s = clock_seconds() - start_s;
}

/* The run has all rows and one fault. A key waits for a frame at worst, and is then drawn. */
static void report_live_run(const char *experiment, const char *setting, char fault)
{
    const struct explore *explore = explore_get_state(&model);
    struct live_cost cost = {0};
    char label[160];
    open_changed_experiment(&(struct change){.experiment = experiment, .words = {setting}});
    while (cost.played_s < 3)
        play_counted_frame(&cost);
    press_counted_key(&cost, (struct key){.code = KEY_CODE_DOWN});
    press_counted_key(
        &cost,
        (struct key){.code = KEY_CODE_TEXT, .letter = (unsigned char)fault, .utf8 = {fault}});
    while (explore_awaits_result(explore))
        play_counted_frame(&cost);
    double result_s = cost.played_s - 3, from_s = cost.played_s;
    uint64_t from_ns = explore->player.shown_ns;
    while (explore->player.is_playing)
        play_counted_frame(&cost);
    double pace = (double)(explore->player.shown_ns - from_ns) / 1e6 / (cost.played_s - from_s) /
                  (double)explore->experiment->speed;
    press_counted_key(&cost, (struct key){.code = KEY_CODE_RIGHT});
    double key_ms = (cost.longest_frame_s + cost.longest_key_s) * 1e3,
           cpu = 100 * cost.busy_s / cost.played_s;
    printf(
        "Live %-12s result %.1f s, pace %.0f%%, %d late frames, CPU %.1f%%, key at most %.0f ms\n",
        experiment, result_s, 100 * pace, cost.late_frames, cpu, key_ms);
    snprintf(label, sizeof label, "Explore's CPU: %s", experiment);
    keep_goal(label, cpu, "%", AT_MOST, 10);
    snprintf(label, sizeof label, "Explore draws a key: %s", experiment);
    keep_goal(label, key_ms, "ms", AT_MOST, 50);
}

int main(void)
{
    static const struct change changes[] = {
        {"persistence", {"p@42.6s"}, "persistence", 1, 0.5},
        {"persistence", {"p@88.4s"}, "every", 0, 0.5},
        {"persistence", {"p@42.6s"}, "fsync", 2, 0.5},
        {"replication", {"p@20.5s"}, "setup", 2, 0.5},
        {"keep-alive", {NULL}, "protocol", 3, 0.5},
        {"spof", {"2@10.5s"}, "servers", 1, 0.5},
        {"websocket", {"question=stack"}, "activity", 1, 0.5},
        {"websocket", {"question=stack", "users=40k", "memory=8g"}, "limit", 2, 3},
        {"websocket", {"question=stack", "limit=none"}, "users", 4, 3}};
    static const struct timed_question questions[] = {
        {"persistence", .table_goal_s = 1},
        {"replication", .table_goal_s = 1},
        {"replication", {"question=timeout"}, .table_goal_s = 1},
        {"keep-alive", {"question=reuse"}, .table_goal_s = 1},
        {"websocket", {"question=stack"}, .table_goal_s = 3},
        {"spof", .table_goal_s = 1},
        {"websocket", {"question=chat", "online=30000", "ram=8GiB"}, 2, 15},
        {"websocket", {"question=chat", "online=30000", "cores=4", "ram=8GiB", "every=60s"}, 2, 15},
        {"persistence", {"question=size", "data=8GB", "writes=3000", "ram=12GiB"}, 0, 5}};
    model_init(&model, screens, LANGUAGE_EN);
    if (!canvas_init(&canvas, 40, 120))
        return 1;
    update_size(&model, canvas.rows, canvas.columns);
    report_live_run("persistence", NULL, 'p');
    report_live_run("replication", NULL, 'p');
    report_live_run("keep-alive", "traffic=load", 'n');
    report_live_run("websocket", NULL, 'x');
    report_live_run("spof", NULL, '2');
    for (size_t i = 0; i < sizeof questions / sizeof *questions; i++)
        report_tradeoffs_latency(&questions[i]);

    for (size_t i = 0; i < sizeof changes / sizeof *changes; i++)
        report_setting_change_latency(&changes[i]);
    model_release(&model);
    canvas_release(&canvas);
    return 0;
}
