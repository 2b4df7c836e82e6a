/*
 * `view: ids` plots the inserted keys over time, below a thin line for the highest one. The keys of
 * several databases stay too close for that scale, so ids_latest.c lists them instead.
 */
#include "lab/pictures/database/ids_latest.h"
#include "lab/pictures/endpoints.h"
#include "lab/session/snapshot/generated_ids.h"
#include "lab/session/snapshot/status.h"
#include "lab/tui/ui/chart.h"

#define ID_AXIS_COLUMNS 8
#define ID_MAX_LABEL    999999 /* A longer ID, such as a Snowflake ID, does not fit on the axis. */

struct id_plot {
    const struct look_ids *ids;
    struct rect area;
    int64_t min, max;
};

static bool ids_have_disorder(const struct look_ids *ids)
{
    return ids->counts[ID_OUT_OF_ORDER] + ids->counts[ID_DUPLICATE] > 0;
}

static void find_id_scale(struct id_plot *plot)
{
    plot->min = INT64_MAX;
    plot->max = INT64_MIN;
    for (int i = 0; i < 2 * IDS_INTERVALS; i++) {
        const struct id_sample *sample = &plot->ids->samples[i / 2][i % 2];
        if (!sample->present)
            continue;
        plot->min = sample->key < plot->min ? sample->key : plot->min;
        plot->max = sample->highest > plot->max ? sample->highest : plot->max;
    }
    if (plot->min > plot->max)
        plot->min = plot->max = 0;
    if (plot->min > 0 && plot->min < plot->max / 10)
        plot->min = 0;
}

/* Keys can span all 64 bits, so their differences are unsigned. */
static int id_row(const struct id_plot *plot, int64_t value)
{
    const double range = (double)((uint64_t)plot->max - (uint64_t)plot->min);
    const double below = (double)((uint64_t)plot->max - (uint64_t)value);
    return plot->area.row + (below > 0 ? (int)((below / range * (plot->area.rows - 1)) + 0.5) : 0);
}

static int id_column(const struct id_plot *plot, int interval)
{
    return plot->area.column + (interval * plot->area.columns / IDS_INTERVALS);
}

static void draw_highest_id(struct canvas *canvas, const struct id_plot *plot, uint64_t now_ns)
{
    const struct look_ids *ids = plot->ids;
    const uint64_t interval_ns = (ids->end_ns - ids->start_ns) / IDS_INTERVALS;
    int row = -1;
    for (int i = 0; i < IDS_INTERVALS && ids->start_ns + (uint64_t)i * interval_ns < now_ns; i++) {
        const struct id_sample *sample = &ids->samples[i][!ids->samples[i][0].present];
        if (sample->present)
            row = id_row(plot, sample->highest);
        if (row >= 0)
            ui_text(canvas, row, id_column(plot, i), 0, STYLE_MUTED, "╌");
    }
}

/* The callout area reaches down to the time axis, so that a callout does not split the plot. */
static void draw_id_marks(struct canvas *canvas, const struct id_plot *plot, enum id_class id_class)
{
    int first = -1;
    int last = -1;
    for (int i = 0; i < IDS_INTERVALS; i++) {
        const struct id_sample *sample = &plot->ids->samples[i][id_class != ID_IN_ORDER];
        if (!sample->present || sample->id_class != id_class)
            continue;
        last = id_column(plot, i);
        first = first < 0 ? last : first;
        ui_text(canvas, id_row(plot, sample->key), last, 0, id_styles[id_class].style,
                id_styles[id_class].mark);
    }
    if (first >= 0)
        ui_regions_add(canvas, (struct rect){0, first, canvas->rows, last - first + 1},
                       id_styles[id_class].callout_name, NULL);
}

static void draw_id_axes(struct frame_context *frame, struct canvas *canvas,
                         const struct id_plot *plot)
{
    const struct rect area = plot->area;
    const int bottom = area.row + area.rows;
    const bool numbered = plot->max <= ID_MAX_LABEL && plot->min >= -ID_MAX_LABEL / 10;
    const char *top = numbered ? frame_context_count(frame, plot->max) : SAY("higher", "큰 값");
    for (int row = area.row; row < bottom; row++)
        ui_text(canvas, row, area.column - 1, 0, STYLE_LINE, "│");
    ui_right(canvas, area.row, area.column - 1, STYLE_MUTED, top);
    if (area.rows > 1 && plot->min < plot->max)
        ui_right(canvas, bottom - 1, area.column - 1, STYLE_MUTED,
                 numbered ? frame_context_count(frame, plot->min) : SAY("lower", "작은 값"));
    /* The run of Guess is a loop, so its times mean nothing. */
    if (bottom == canvas->rows || frame->unanswered)
        return;
    char start[32];
    char end[32];
    ui_format_time(start, sizeof start, plot->ids->start_ns, frame->model->language);
    ui_format_time(end, sizeof end, plot->ids->end_ns, frame->model->language);
    if (ui_width(start) + ui_width(end) + 4 > area.columns)
        return;
    ui_printf(canvas, bottom, area.column, 0, STYLE_MUTED, " %s ", start);
    ui_right(canvas, bottom, area.column + area.columns, STYLE_MUTED,
             frame_context_print(frame, " %s", end));
}

/* A request that fails before its insert leaves no mark in the plot, so the axis shows it. */
static void draw_id_failures(struct canvas *canvas, const struct id_plot *plot,
                             const struct look *snapshot)
{
    const struct look_ids *ids = plot->ids;
    const struct status_history *history = &snapshot->tracks.status;
    const uint64_t interval_ns = (ids->end_ns - ids->start_ns) / IDS_INTERVALS;
    const int row = ui_min(plot->area.row + plot->area.rows, canvas->rows - 1);
    for (uint32_t i = 1; i < status_history_until(history, snapshot->now_ns); i++) {
        const struct system_status *before = &history->samples[i - 1];
        const struct system_status *after = before + 1;
        if (before->now_ns < ids->start_ns ||
            after->values[STATUS_FAILURES] == before->values[STATUS_FAILURES])
            continue;
        const int start = id_column(plot, (int)((before->now_ns - ids->start_ns) / interval_ns));
        const int last = id_column(plot, (int)((after->now_ns - 1 - ids->start_ns) / interval_ns));
        ui_repeat(canvas, row, start, last - start + 1, STYLE_BAD, "━");
    }
}

/* Adds an entry to the legend if it fits, and returns the column of the next one. */
static int add_id_legend_entry(struct canvas *canvas, int column, const char *text)
{
    if (column + ui_width(text) > canvas->columns)
        return column;
    return ui_text(canvas, 0, column, 0, STYLE_MUTED, text) + 2;
}

static bool latest_ids_have_class(const struct look_ids *ids, int id_class)
{
    for (int i = 0; i < IDS_LATEST; i++)
        if (ids->latest[i].present && ids->latest[i].id_class == id_class)
            return true;
    return false;
}

/* The worst class comes first, because a narrow legend loses its end.  Returns the next column. */
static int draw_id_legend(struct frame_context *frame, struct canvas *canvas,
                          const struct look_ids *ids, int column)
{
    const char *const names[ID_CLASSES] = {
        SAY("in order", "순서대로"), SAY("out of order", "순서 역전"), SAY("duplicates", "중복")};
    /* IDs in order need an entry only where the plot has other marks beside them. */
    const bool has_marks = ids->source_count == 1 && ids_have_disorder(ids);
    for (int i = ID_CLASSES - 1; i >= (has_marks ? ID_IN_ORDER : ID_OUT_OF_ORDER); i--) {
        const bool has_scrolled_away =
            frame->exploring && ids->source_count > 1 && !latest_ids_have_class(ids, i);
        if (ids->counts[i] == 0 || has_scrolled_away)
            continue;
        /* A count of only some inserts would contradict the metrics or Explore's table. */
        const char *count =
            ids->start_ns == 0 && i != ID_IN_ORDER && !frame->exploring
                ? frame_context_print(frame, " %s",
                                      styled_count(frame, ids->counts[i], id_styles[i].style))
                : "";
        column = add_id_legend_entry(
            canvas, column,
            frame_context_print(frame, UI_STYLED("%s") " %s%s", UI_LETTER(id_styles[i].style),
                                ids->source_count > 1 ? id_styles[i].prefix : id_styles[i].mark,
                                names[i], count));
    }
    return column;
}

static void draw_id_plot(struct frame_context *frame, struct canvas *canvas,
                         const struct look *snapshot)
{
    const struct look_ids *ids = &snapshot->ids;
    const bool has_disorder = ids_have_disorder(ids);
    /* Duplicates are failures too, and their marks already show them. */
    const int64_t failed = ids->counts[ID_DUPLICATE] > 0 || snapshot->status.hidden[STATUS_FAILURES]
                               ? 0
                               : snapshot->status.values[STATUS_FAILURES];
    int column = canvas->columns < 60 ? 0 : ID_AXIS_COLUMNS;
    if (failed > 0)
        column = add_id_legend_entry(canvas, column,
                                     PRINT(UI_BAD("━") " failed %s", UI_BAD("━") " 실패 %s",
                                           styled_count(frame, failed, STYLE_BAD)));
    column = draw_id_legend(frame, canvas, ids, column);
    if (has_disorder)
        column =
            add_id_legend_entry(canvas, column, SAY("╌ highest so far", "╌ 지금까지의 최댓값"));
    const char *label = frame->label ? frame->label(frame->model, ids->table) : NULL;
    ui_right(canvas, 0, canvas->columns, STYLE_MUTED,
             UI_FIT(canvas->columns - column,
                    PRINT("%s over time", "시간에 따른 %s", label ? label : SAY("IDs", "ID"))));
    struct id_plot plot = {.ids = ids,
                           .area = {1, ID_AXIS_COLUMNS, canvas->rows - (canvas->rows > 4 ? 2 : 1),
                                    ui_min(canvas->columns - ID_AXIS_COLUMNS, IDS_INTERVALS)}};
    if (plot.area.rows < 1 || plot.area.columns < 1)
        return;
    find_id_scale(&plot);
    const int bottom = plot.area.row + plot.area.rows;
    ui_text(canvas, bottom, plot.area.column - 1, 0, STYLE_LINE, "╰");
    ui_repeat(canvas, bottom, plot.area.column, plot.area.columns, STYLE_LINE, "─");
    if (failed > 0)
        draw_id_failures(canvas, &plot, snapshot);
    draw_id_axes(frame, canvas, &plot);
    if (has_disorder)
        draw_highest_id(canvas, &plot, snapshot->now_ns);
    for (int i = 0; i < ID_CLASSES; i++)
        draw_id_marks(canvas, &plot, (enum id_class)i);
}

/* This is true before the first insert, so that Guess does not start with another picture. */
static bool ids_are_requested(const struct look *snapshot)
{
    for (uint32_t i = 0; i < snapshot->part_count; i++)
        if (part_is_user(&snapshot->parts[i]) &&
            look_setting(snapshot, &snapshot->parts[i], "rate") > 0)
            return true;
    return false;
}

static void ids_draw(struct frame_context *frame, unsigned side, struct canvas *canvas)
{
    const struct look *snapshot = frame->looks[side];
    const struct look_ids *ids = &snapshot->ids;
    /* Before a guess, only IDs that simply rise are shown, because they reveal nothing. */
    const bool is_plain =
        (ids->counts[ID_IN_ORDER] != 0 || ids_are_requested(snapshot)) && !ids_have_disorder(ids);
    if (ids->source_count == 0 || (frame->unanswered && !is_plain)) {
        picture_map.draw(frame, side, canvas);
    } else if (ids->source_count == 1) {
        draw_id_plot(frame, canvas, snapshot);
    } else {
        draw_latest_generated_ids(frame, side, canvas, draw_id_legend(frame, canvas, ids, 0));
    }
}

const struct picture picture_ids = {.name = "ids", .draw = ids_draw};
