/* Supplies exported charts with the status and the diagram that the screen would show. */
#include "lab/main/lab.h"

#include <stdlib.h>

#include "lab/app/view/status_bar.h"
#include "lab/base/files/alloc.h"
#include "lab/output/export/run_chart_world.h"
#include "lab/pictures/map/map.h"

#define STATUS_VALUE_COLUMNS 32

static bool is_hidden(void *user, const char *metric)
{
    const struct session *const *session = user;
    return *session && session_hidden(*session, metric);
}

/* Draws the status bar and copies its text, so that the chart and the screen always agree. */
static void chart_copy_status_text(struct chart_world *to, struct frame_context *frame)
{
    static const enum status_field fields[CHART_VITALS] = {STATUS_LOST, STATUS_LATENCY,
                                                           STATUS_THROUGHPUT};
    const struct status_bar bar = status_bar_of(frame);
    struct canvas row;
    if (!canvas_init(&row, 1, STATUS_VALUE_COLUMNS))
        return;
    for (int i = 0; i < CHART_VITALS; i++) {
        canvas_clear(&row);
        status_value_draw(&row, 0, 0, row.columns, &bar, bar.cases[0].status, fields[i]);
        canvas_row(&row, 0, to->vitals[i].value, sizeof to->vitals[i].value);
        text_add(&TEXT(to->vitals[i].label), fields[i] == STATUS_LOST
                                                 ? status_bar_lost_label(&bar)
                                                 : status_label(fields[i], bar.language));
        to->vitals[i].style = (enum style)row.cells[0].style;
    }
    canvas_release(&row);
}

static void chart_draw_status_and_map(struct chart_world *to, struct frame_context *frame, int rows)
{
    const struct map_options options = {.hosts = true};
    chart_copy_status_text(to, frame);
    if (canvas_init(&to->canvas, map_height(frame, CHART_WORLD_COLUMNS, rows, &options),
                    CHART_WORLD_COLUMNS))
        map_show(frame, &to->canvas, ui_whole(&to->canvas), &options);
}

static void chart_capture_world(struct chart_world *to, struct world *world, enum language language,
                                const struct session *session, int rows)
{
    struct model *model = xcalloc(1, sizeof *model);
    struct frame_context *frame = xmalloc(sizeof *frame);
    model->language = language;
    keepers_init(model);
    look_take(&model->look, world, is_hidden, &session);
    frame_context_init(frame, model);
    if (look_has_process(&model->look))
        chart_draw_status_and_map(to, frame, rows);
    look_release(&model->look);
    keepers_release(model);
    free(frame);
    free(model);
}

void charts_show_worlds(void)
{
    chart_world_capture = chart_capture_world;
}
