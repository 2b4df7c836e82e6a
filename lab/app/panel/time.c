/* Chooses the part of a run that the panel shows, and handles its keys. */
#include <assert.h>

#include "lab/app/panel/series.h"
#include "sim/engine/minmax.h"

#define KEY_STEP_NS   (5 * SECOND_NS)
#define WINDOW_PARTS  12 /* A window starts at a multiple of this fraction of its length. */
#define STORY_LEAD_NS (10 * SECOND_NS)
#define ROUND_TIME_NS (5 * SECOND_NS)
#define SHIFT_PERIOD  12 /* Every possible number of charts divides it. */

/* At least a quarter of the window shows the system before the fault. */
static uint64_t find_window_start_ns(uint64_t keep_ns, uint64_t span_ns)
{
    uint64_t start_ns = keep_ns - min_u64(keep_ns, span_ns / 4);
    start_ns -= start_ns % (span_ns / WINDOW_PARTS);
    return start_ns - start_ns % ROUND_TIME_NS;
}

struct panel_window panel_choose_window(uint64_t now_ns, uint64_t keep_ns, uint64_t span_ns)
{
    assert(span_ns >= WINDOW_PARTS);
    uint64_t start_ns = find_window_start_ns(keep_ns, span_ns), half_ns = span_ns / 2;
    if (now_ns < start_ns)
        start_ns = now_ns > span_ns ? ((now_ns - 1) / half_ns - 1) * half_ns : 0;
    while (start_ns + span_ns < now_ns)
        span_ns *= 2;
    return (struct panel_window){start_ns, start_ns + span_ns};
}

uint64_t panel_find_pause_ns(uint64_t keep_ns, uint64_t span_ns)
{
    return keep_ns == TIME_NEVER ? TIME_NEVER : find_window_start_ns(keep_ns, span_ns) + span_ns;
}

void panel_include_time(struct panel_window *window, uint64_t time_ns)
{
    window->start_ns = min_u64(window->start_ns, time_ns - time_ns % ROUND_TIME_NS);
}

struct panel_window panel_fit_window(uint64_t first_ns, uint64_t end_ns)
{
    struct panel_window window = {min_u64(first_ns, end_ns), max_u64(end_ns, MS_NS)};
    const uint64_t lead_ns = max_u64(STORY_LEAD_NS, (window.end_ns - window.start_ns) / 8);

    panel_include_time(&window, window.start_ns - min_u64(window.start_ns, lead_ns));
    if (end_ns > STORY_LEAD_NS)
        window.end_ns = (end_ns + SECOND_NS - 1) / SECOND_NS * SECOND_NS;
    return window;
}

int panel_find_column(const struct panel *panel, int columns, uint64_t time_ns)
{
    const struct panel_window *window = &panel->window;
    if (time_ns <= window->start_ns)
        return 0;
    if (time_ns >= window->end_ns)
        return columns - 1;
    return (int)((time_ns - window->start_ns) * (uint64_t)columns /
                 (window->end_ns - window->start_ns));
}

uint64_t panel_step_time(uint64_t now_ns, int by)
{
    return by < 0 ? now_ns - min_u64(now_ns, KEY_STEP_NS) : now_ns + KEY_STEP_NS;
}

void panel_step_session(struct model *model, int by)
{
    if (model->session && model->screen->seek)
        model->screen->seek(model, panel_step_time(session_now(model->session), by));
}

void panel_show_next_chart(struct model *model)
{
    model->chart_shift = (model->chart_shift + 1) % SHIFT_PERIOD;
}
