/*
 * Measures each level of "Grow a chat" with its reference design: how soon the picture moves after
 * Enter, how much CPU time the verdict takes, and how long a key can wait meanwhile.
 */
#include <time.h>

#include "lab/app/input/update.h"
#include "lab/app/open/open.h"
#include "lab/app/view/view.h"
#include "lab/main/screens.h"
#include "lab/modes/brief/state.h"
#include "tests/bench/bench_common.h"

/* The terminal's loop has these two periods. */
#define FRAME_S 0.033
#define WORK_S  0.030

struct level_timing {
    double move_s, verdict_cpu_s, longest_frame_s;
};

static struct model model;
static struct canvas canvas;

static void play_frame(void)
{
    const double end_s = clock_seconds() + WORK_S;
    update_time(&model, (uint64_t)(FRAME_S * 1e9));
    while (update_work(&model) && clock_seconds() < end_s)
        continue;
    if (model.redraw)
        view_render(&model, &canvas);
    model.redraw = false;
}

/* The CPU time includes the replay and the drawing until the verdict is known. */
static struct level_timing time_level(uint32_t level)
{
    const struct design *design = design_of(&model);
    struct level_timing timing = {0};
    char names[CHANGE_LIST_BYTES] = "";
    levels_append_names(&TEXT(names), design->brief, levels_get_reference(design->brief, level));
    level_follow_link(&model, level, names);

    const clock_t start = clock();
    const double start_s = clock_seconds();
    attempt_begin(&model);
    const double key_s = clock_seconds() - start_s;

    for (int frames = 1; timing.move_s == 0 || timing.verdict_cpu_s == 0; frames++) {
        const double frame_s = clock_seconds();
        play_frame();
        if (clock_seconds() - frame_s > timing.longest_frame_s)
            timing.longest_frame_s = clock_seconds() - frame_s;
        if (timing.move_s == 0 && model.look.now_ns > 0)
            timing.move_s = key_s + frames * FRAME_S;
        if (timing.verdict_cpu_s == 0 && design->attempt.is_decided)
            timing.verdict_cpu_s = (double)(clock() - start) / CLOCKS_PER_SEC;
    }
    return timing;
}

static void report_level(uint32_t level)
{
    double moves[ROUNDS], verdicts[ROUNDS], frames[ROUNDS];
    char label[80];
    for (int i = 0; i < ROUNDS; i++) {
        const struct level_timing timing = time_level(level);
        moves[i] = timing.move_s;
        verdicts[i] = timing.verdict_cpu_s;
        frames[i] = timing.longest_frame_s;
    }

    printf("level %u: moves after %.2f s, verdict after %.2f CPU s, longest frame %.0f ms\n", level,
           median(moves), median(verdicts), median(frames) * 1e3);
    snprintf(label, sizeof label, "Level %u moves", level);
    keep_goal(label, median(moves), "s", AT_MOST, 0.5);
    snprintf(label, sizeof label, "Level %u's verdict", level);
    keep_goal(label, median(verdicts), "CPU s", AT_MOST, 4);
}

int main(void)
{
    model_init(&model, screens, LANGUAGE_EN);
    model.slices = true;
    update_size(&model, 40, 120);
    char *folder = brief_find("grow-a-chat");
    if (!canvas_init(&canvas, 40, 120) || !folder || !design_screen_open(&model, folder))
        return 1;

    for (uint32_t level = 1; level <= design_of(&model)->brief->levels->count; level++)
        report_level(level);
    printf("peak memory %.0f MB\n", measure_peak_megabytes());
    free(folder);
    model_release(&model);
    canvas_release(&canvas);
    return 0;
}
