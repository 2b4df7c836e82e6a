/* Chooses the part of a run that the panel shows, and handles its keys. */
#include <assert.h>

#include "lab/app/panel/panel.h"
#include "sim/engine/minmax.h"

#define KEY_STEP_NS  (5 * SECOND_NS)
#define WINDOW_PARTS 12 /* A window starts at a multiple of this fraction of its length. */
#define SHIFT_PERIOD 12 /* Every possible number of charts divides it. */

/* A quarter to a third of the window shows the system before the fault. */
static uint64_t find_window_start_ns(uint64_t keep_ns, uint64_t span_ns)
{
    uint64_t start_ns = keep_ns - min_u64(keep_ns, span_ns / 4);
    return start_ns - start_ns % (span_ns / WINDOW_PARTS);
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

int panel_find_column(const struct panel *panel, uint64_t time_ns)
{
    const struct panel_window *window = &panel->window;
    if (time_ns <= window->start_ns)
        return 0;
    if (time_ns >= window->end_ns)
        return panel->plot_columns - 1;
    return (int)((time_ns - window->start_ns) * (uint64_t)panel->plot_columns /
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
