/* Draws the timeline with its markers, and the charts that share its axis. */
#include "lab/app/explore/layout.h"

#define MAX_SNAPSHOT_MARKERS 3
#define FIGURE_GAP           2

struct timeline_markers {
    struct ui_marker items[UI_MAX_MARKERS];
    char labels[UI_MAX_MARKERS][EXPLORE_LABEL_BYTES];
    int count;
};

/* --- Markers ---------------------------------------------------------------------------------- */

/* A marker's `at` is its column. Returns false if that is out of view or taken. */
static bool add_timeline_marker(struct timeline_markers *markers, int column, enum style style,
                                const char *label)
{
    for (int i = 0; i < markers->count; i++)
        if (markers->items[i].at == column && style == STYLE_GOOD)
            return false;
    if (column < 0 || markers->count == UI_MAX_MARKERS)
        return false;
    text_printf(&TEXT_CLEARED(markers->labels[markers->count]), UI_TEXT("%s"), label);
    markers->items[markers->count] =
        (struct ui_marker){.at = column, .label = markers->labels[markers->count], .style = style};
    markers->count++;
    return true;
}

/* A fault that the selected row has skipped is marked too, because other rows may have applied
 * it. */
static void add_fault_markers(struct timeline_markers *markers, const struct explore *explore,
                              const struct live_axis *axis, enum language language)
{
    const struct explore_row *row = &explore->player.rows[0]->shown;
    for (int i = row->plan.fault_count; i-- > 0;) {
        const struct experiment_fault *fault = &row->plan.faults[i];
        char label[EXPLORE_LABEL_BYTES] = "";
        struct text text = TEXT(label);
        if (fault->action == EXPERIMENT_REPAIR)
            continue;
        enum style style =
            explore->experiment->actions[fault->action].is_harmful ? STYLE_BAD : STYLE_YOU;
        operation_append_label(&text, explore->experiment, &row->plan, row->result.operations[i],
                               language);
        if (bitset_contains(row->result.skipped_faults, i)) {
            text_add(&text, tr(language, " (skipped)", "(미적용)"));
            style = STYLE_MUTED;
        }
        add_timeline_marker(markers, live_axis_find_column(axis, fault->time_ns), style, label);
    }
}

/* A repair has only a short label, so that a fault's label takes priority. */
static void add_repair_markers(struct timeline_markers *markers, const struct explore *explore,
                               const struct live_axis *axis, enum language language)
{
    const struct explore_row *row = &explore->player.rows[0]->shown;
    const char *label = explore->experiment->actions[EXPERIMENT_REPAIR].label.in[language];
    for (int i = row->plan.fault_count; i-- > 0;) {
        const struct experiment_fault *fault = &row->plan.faults[i];
        int column = live_axis_find_column(axis, fault->time_ns);
        if (fault->action != EXPERIMENT_REPAIR || bitset_contains(row->result.skipped_faults, i) ||
            !add_timeline_marker(markers, column, STYLE_GOOD, label))
            continue;
        struct ui_marker *marker = &markers->items[markers->count - 1];
        marker->short_label = marker->label;
        marker->label = NULL;
    }
}

/* A replica's sync also takes a snapshot, so snapshots are marked only beside writes at risk. */
static void add_event_markers(struct timeline_markers *markers, const struct explore *explore,
                              const struct live_axis *axis, enum language language)
{
    const struct trial_snapshot *snapshot = explore->player.snapshot;
    struct live_chart strip;
    bool marks_snapshots =
        live_chart_choose(&strip, explore, PLOT_STRIP) && (strip.metric_flags & METRIC_AT_RISK);
    int snapshots = 0;
    for (uint32_t i = snapshot->event_count; i-- > 0;) {
        const struct news *event = &snapshot->events[i];
        int column = live_axis_find_column(axis, event->time_ns);
        if (event->what == TRACE_FAILOVER_END ||
            (event->what == TRACE_ADDRESS_TAKEN && event->time_ns > SECOND_NS))
            add_timeline_marker(markers, column, STYLE_GOOD, tr(language, "Failover", "페일오버"));
        else if (event->what == TRACE_OOM_KILL || event->what == TRACE_HEAP_FULL)
            add_timeline_marker(markers, column, STYLE_BAD,
                                tr(language, "Out of memory", "메모리 부족"));
        else if (event->what == TRACE_SNAPSHOTTED && marks_snapshots &&
                 snapshots < MAX_SNAPSHOT_MARKERS)
            snapshots += add_timeline_marker(markers, column, STYLE_GOOD,
                                             snapshots ? "" : tr(language, "Snapshot", "스냅샷"));
    }
}

/* --- The timeline ----------------------------------------------------------------------------- */

/* The spans are measured in columns. */
static int list_outage_spans(struct ui_span spans[STATUS_POINTS_MAX], const struct live_row *row,
                             const struct live_axis *axis)
{
    int count = 0;
    for (uint32_t i = 1; i <= row->shown_sample_count && count < STATUS_POINTS_MAX; i++) {
        const struct live_sample *sample = live_row_get_sample(row, i);
        int first = ui_max(0, live_axis_find_column(axis, i * LOOK_SAMPLE_NS));
        int end = live_axis_find_column(axis, sample->time_ns - 1) + 1;
        if (end <= 0 || !sample->is_down)
            continue;
        if (count && spans[count - 1].end_ns >= (uint64_t)first)
            spans[count - 1].end_ns = (uint64_t)end;
        else
            spans[count++] = (struct ui_span){(uint64_t)first, (uint64_t)end, STYLE_BAD};
    }
    return count;
}

static void mark_time_targets(struct canvas *canvas, int row, int rows,
                              const struct explore_columns *columns)
{
    const struct live_axis *axis = &columns->axis;
    for (int i = 0; i < axis->count; i++)
        canvas_spot(canvas, row, columns->scale + i, rows, 1,
                    (struct spot){SPOT_TIME, (int32_t)((uint64_t)(axis->first + i) *
                                                       axis->column_ns / MS_NS)});
}

static void draw_clock_and_speed(const struct model *model, struct canvas *canvas, struct rect line,
                                 const struct explore_columns *columns)
{
    const struct player *player = &explore_get_state(model)->player;
    char clock[32] = "", speed[32] = "";
    explore_append_clock(&TEXT(clock), player->shown_ns, model->language);
    int end = ui_printf(canvas, line.row, line.column, 0, STYLE_TEXT, "%s " UI_STRONG("%s"),
                        player->is_playing ? "▶" : "■", clock);
    canvas_spot(canvas, line.row, line.column, 1, end - line.column, spot_key("Space"));
    if (!player->is_playing)
        text_add(&TEXT(speed), tr(model->language, "paused", "일시 정지"));
    else if (player->pace.speed >= 2 && !player->pace.max_step_ns && !player_holds_phase(player))
        text_printf(&TEXT(speed), tr(model->language, "%ux speed", "%u배속"),
                    (unsigned)player->pace.speed);
    ui_text(canvas, line.row, columns->end + FIGURE_GAP, 0, STYLE_MUTED,
            UI_FIT(line.column + line.columns - columns->end - FIGURE_GAP, speed));
}

void explore_draw_timeline(const struct model *model, struct canvas *canvas, struct rect area,
                           const struct explore_columns *columns)
{
    const struct explore *explore = explore_get_state(model);
    const struct player *player = &explore->player;
    const struct live_axis *axis = &columns->axis;
    struct timeline_markers markers = {0};
    struct ui_span spans[STATUS_POINTS_MAX];
    struct ui_timeline timeline = {.now_ns =
                                       (uint64_t)live_axis_find_column(axis, player->shown_ns),
                                   .end_ns = (uint64_t)axis->count - 1,
                                   .events = markers.items,
                                   .spans = spans,
                                   .track_column = columns->scale,
                                   .track_columns = axis->count};
    if (player_shows_row(player, player->rows[0])) {
        add_fault_markers(&markers, explore, axis, model->language);
        add_repair_markers(&markers, explore, axis, model->language);
        int faults = markers.count;
        add_event_markers(&markers, explore, axis, model->language);
        timeline.event_count = markers.count;
        timeline.required_event_count = faults;
        timeline.span_count = list_outage_spans(spans, player->rows[0], axis);
    }
    ui_timeline(canvas, area, &timeline);
    mark_time_targets(canvas, area.row, area.rows, columns);
    draw_clock_and_speed(model, canvas, (struct rect){area.row + 1, area.column, 1, area.columns},
                         columns);
}

/* --- The charts ------------------------------------------------------------------------------- */

int explore_list_charts(const struct explore *explore, struct live_chart charts[PLOT_CHARTS])
{
    int count = 0;
    for (enum plot_slot slot = 0; !explore->player.is_clip && slot < PLOT_CHARTS; slot++)
        count += live_chart_choose(&charts[count], explore, slot);
    return count;
}

static void draw_figures_in_line(const struct model *model, struct canvas *canvas, struct rect area,
                                 const struct live_chart *charts, int count)
{
    const struct live_row *row = explore_get_state(model)->player.rows[0];
    for (int i = 0, column = area.column; i < count; i++) {
        const char *label = charts[i].short_label.in[model->language];
        int room = area.column + area.columns - column;
        char figure[EXPLORE_LABEL_BYTES] = "";
        live_chart_append_figure(&TEXT(figure), &charts[i], row,
                                 room / (count - i) - ui_width(label) - 1 - FIGURE_GAP,
                                 model->language);
        if (ui_width(label) + 1 + ui_width(figure) <= room)
            column = FIGURE_GAP +
                     ui_printf(canvas, area.row, column, 0, STYLE_MUTED, "%s %s", label, figure);
    }
}

void explore_draw_charts(const struct model *model, struct canvas *canvas, struct rect area,
                         const struct explore_columns *columns)
{
    const struct explore *explore = explore_get_state(model);
    const struct live_row *row = explore->player.rows[0];
    struct live_chart charts[PLOT_CHARTS];
    int count = explore_list_charts(explore, charts), end = area.column + area.columns;
    if (!count || !player_shows_row(&explore->player, row))
        return;
    if (area.rows < count) {
        draw_figures_in_line(model, canvas, area, charts, count);
        return;
    }
    for (int i = 0, height = area.rows / count; i < count; i++) {
        const struct rect plot = {area.row + i * height, columns->scale, height,
                                  columns->axis.count};
        const char *label = charts[i].label.in[model->language];
        int line = plot.row + height - 1, room = end - columns->end - FIGURE_GAP;
        char figure[EXPLORE_LABEL_BYTES] = "";
        struct status_series series;
        if (ui_width(label) >= columns->scale - area.column)
            label = charts[i].short_label.in[model->language];
        ui_text_ellipsis(canvas, line, area.column, columns->scale - 1, STYLE_TEXT, label);
        live_chart_build_series(&series, &charts[i], row, &columns->axis);
        ui_area_chart(canvas, plot, &series.series);
        live_chart_append_figure(&TEXT(figure), &charts[i], row, room, model->language);
        ui_text(canvas, line, end - room, 0, STYLE_MUTED, UI_FIT(room, figure));
    }
    mark_time_targets(canvas, area.row, area.rows, columns);
}
