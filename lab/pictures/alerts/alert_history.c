/* Draws a target's scrapes, an alert's state and the notifications on one time axis. */
#include "lab/pictures/alerts/alert_history.h"

#include <string.h>

#include "lab/pictures/box_chain.h"
#include "lab/pictures/shapes.h"
#include "sim/engine/minmax.h"

enum { DEFAULT_SCRAPES = 30 }; /* The length of the axis, unless Explore sets it. */

struct history_axis {
    int first, columns;
    uint64_t start_ns, span_ns;
};

static const struct chart *find_alert_state_chart(const struct look *snapshot)
{
    for (const struct chart *chart = snapshot->charts;
         chart < snapshot->charts + snapshot->chart_count; chart++)
        if (strcmp(chart->metric.owner, snapshot->waits.alert.name) == 0 &&
            strcmp(chart->metric.name, "state") == 0)
            return chart;
    return NULL;
}

bool alert_history_is_recorded(const struct look *snapshot)
{
    return find_alert_state_chart(snapshot) != NULL;
}

const struct chart *alert_history_find_states(const struct look *snapshot)
{
    const struct chart *chart = find_alert_state_chart(snapshot);
    return chart && !chart->hidden ? chart : NULL;
}

/* The caller chooses the indent that aligns the axis with the timeline below the picture. */
static struct history_axis make_history_axis(const struct frame_context *frame,
                                             const struct look *snapshot, struct rect area,
                                             int indent)
{
    uint64_t interval_ns =
        look_setting(snapshot, chain_first(snapshot, KIND_MONITOR), "scrape_interval");
    uint64_t span_ns = frame->span_ns ? frame->span_ns : DEFAULT_SCRAPES * interval_ns;
    /* A lesson zooms out to keep its whole run in view, whereas Explore scrolls. */
    if (!frame->exploring)
        span_ns = (uint64_t)chain_capacity((int64_t)span_ns, (int64_t)snapshot->now_ns);
    return (struct history_axis){area.column + indent, area.columns - indent,
                                 snapshot->now_ns - min_u64(snapshot->now_ns, span_ns), span_ns};
}

static int history_column_at(const struct history_axis *axis, uint64_t time_ns)
{
    uint64_t offset_ns = time_ns - min_u64(time_ns, axis->start_ns);
    int offset = (int)((double)offset_ns / (double)axis->span_ns * axis->columns);
    return axis->first + ui_min(offset, axis->columns - 1);
}

/* Failures are drawn last, so that they stay visible where several scrapes share a column. */
static void draw_scrape_results(const struct look *snapshot, struct canvas *canvas, int row,
                                const struct history_axis *axis)
{
    const struct look_waits *waits = &snapshot->waits;
    for (int failures = 0; failures < 2; failures++)
        for (uint32_t i = 0; i < waits->scrape_count; i++)
            if ((waits->scrapes[i].number == 0) == failures &&
                waits->scrapes[i].at_ns >= axis->start_ns)
                ui_text(canvas, row, history_column_at(axis, waits->scrapes[i].at_ns), 0,
                        failures ? STYLE_BAD | STYLE_BOLD : STYLE_GOOD, failures ? "0" : "1");
}

static void draw_alert_state_bar(struct frame_context *frame, struct canvas *canvas,
                                 struct rect bar, int64_t state, uint64_t length_ns)
{
    const char *length = PRINT("%d s", "%d초", (int)((length_ns + SECOND_NS / 2) / SECOND_NS));
    if (state == ALERT_FIRING)
        shape_fill_bar(canvas, bar.row, bar.column, bar.columns,
                       &(struct bar_style){STYLE_BAD, STYLE_BASE | STYLE_BOLD, STYLE_BAD, "█"},
                       "firing");
    else
        shape_fill_bar(canvas, bar.row, bar.column, bar.columns, &bar_waiting,
                       UI_FIT(bar.columns, frame_context_print(frame, "pending %s", length),
                              "pending", length));
}

/* A callout that names the alert points at its first bar. */
static void draw_alert_states(struct frame_context *frame, const struct look *snapshot,
                              struct canvas *canvas, int row, const struct history_axis *axis,
                              const struct chart *states)
{
    int now = history_column_at(axis, snapshot->now_ns);
    ui_repeat(canvas, row, axis->first, now + 1 - axis->first, STYLE_LINE, "─");
    for (uint32_t start = states->first, end; start < states->count; start = end) {
        for (end = start; end < states->count && states->samples[end] == states->samples[start];)
            end++;
        uint64_t start_ns = start * states->step_ns, end_ns = end * states->step_ns;
        if (states->samples[start] == ALERT_INACTIVE || start_ns >= snapshot->now_ns ||
            end_ns <= axis->start_ns)
            continue;
        end_ns = end_ns < snapshot->now_ns ? end_ns : snapshot->now_ns;
        int column = history_column_at(axis, start_ns);
        struct rect bar = {row, column, 1, ui_max(1, history_column_at(axis, end_ns) - column)};
        draw_alert_state_bar(frame, canvas, bar, states->samples[start], end_ns - start_ns);
        ui_regions_add(canvas, bar, NULL, snapshot->waits.alert.name);
    }
}

/* The labels are written after all markers, on whichever side has room. */
static void draw_notifications(struct frame_context *frame, unsigned side, struct canvas *canvas,
                               int row, const struct history_axis *axis)
{
    for (int labels = 0; labels < 2; labels++)
        for (const struct news *event = frame->events; event < frame->events + frame->event_count;
             event++) {
            bool is_page = event->what == TRACE_PAGED;
            if ((!is_page && event->what != TRACE_RESOLVED) ||
                !frame_context_has_event(frame, side, event) || event->time_ns < axis->start_ns)
                continue;
            int column = history_column_at(axis, event->time_ns);
            enum style style = (is_page ? STYLE_BAD : STYLE_TEXT) | STYLE_BOLD;
            const char *label = is_page ? SAY("page", "온콜 알림") : "RESOLVED";
            if (!labels) {
                ui_text(canvas, row, column, 0, style, "●");
                ui_regions_add(canvas, (struct rect){row, column, 1, 1}, "phone", NULL);
            } else if (!shape_write_if_blank(canvas, row, column + 2, style, label)) {
                shape_write_if_blank(canvas, row, column - 1 - ui_width(label), style, label);
            }
        }
}

void alert_history_draw(struct frame_context *frame, unsigned side, struct canvas *canvas,
                        struct rect area, const struct chart *states)
{
    const struct look *snapshot = frame->looks[side];
    /* A phone's timeline has no clock before it, so there each label goes above its row. */
    bool is_stacked = canvas->phone && !frame->undecorated && area.rows >= 2 * ALERT_HISTORY_ROWS;
    int indent = is_stacked         ? 0
                 : canvas->phone    ? 7
                 : frame->exploring ? 10
                 : canvas->large    ? 13
                                    : 11;
    const struct history_axis axis = make_history_axis(frame, snapshot, area, indent);
    const char *labels[ALERT_HISTORY_ROWS] = {snapshot->waits.scrape_count ? UI_CODE("up") : "",
                                              SAY("alert", "알림"), SAY("phone", "휴대폰")};
    int pitch = area.rows >= 2 * ALERT_HISTORY_ROWS - 1 ? 2 : 1;
    int top = area.row + (area.rows - (ALERT_HISTORY_ROWS - 1) * pitch - 1 + is_stacked) / 2;
    for (int i = 0; i < ALERT_HISTORY_ROWS; i++)
        ui_text(canvas, top + i * pitch - is_stacked, area.column, 0, STYLE_MUTED, labels[i]);
    draw_scrape_results(snapshot, canvas, top, &axis);
    draw_alert_states(frame, snapshot, canvas, top + pitch, &axis, states);
    draw_notifications(frame, side, canvas, top + 2 * pitch, &axis);
    if (area.rows < canvas->rows)
        return;
    const struct part *owners[] = {chain_first(snapshot, KIND_SERVER),
                                   chain_first(snapshot, KIND_MONITOR)};
    for (int i = 0; frame->exploring && i < 2; i++)
        if (owners[i])
            ui_regions_add(canvas, (struct rect){top + i * pitch, area.column, 1, area.columns},
                           NULL, owners[i]->name);
    /* Without the boxes above it, a row in which nothing happens needs a label. */
    if (snapshot->waits.alert.view.state == ALERT_INACTIVE)
        shape_write_if_blank(canvas, top + pitch, history_column_at(&axis, snapshot->now_ns) + 2,
                             STYLE_MUTED, "inactive");
    if (!snapshot->waits.alert.view.pages)
        ui_text(canvas, top + 2 * pitch, axis.first, 0, STYLE_TEXT, SAY("silent", "알림 없음"));
}
