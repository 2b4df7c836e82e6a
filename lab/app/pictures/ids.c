/*
 * `view: ids`: the IDs that were inserted, over time, below a thin line for the highest stored ID.
 * Several databases stay too close for that scale, so it shows their distance from the highest ID.
 */
#include "lab/app/pictures/endpoints.h"
#include "lab/tui/ui/chart.h"

#define ID_AXIS_COLUMNS 8
#define ID_MAX_LABEL    999999 /* A longer ID, such as a Snowflake ID, does not fit on the axis. */

static const enum style id_styles[ID_CLASSES] = {STYLE_FLOW, STYLE_WARN, STYLE_BAD};
static const char *const id_part_names[ID_CLASSES] = {"in-order", "out-of-order", "duplicates"};
static const char *const id_class_marks[ID_CLASSES] = {"●", "○", "×"};
/* With several sources, the shape tells them apart, and the distance shows what is out of order. */
static const char *const id_source_marks[IDS_MAX_SOURCES] = {"●", "■", "▼"};

struct id_plot {
    const struct look_ids *ids;
    struct rect area;
    bool relative;
    int64_t min, max;
};

static int64_t id_value(const struct id_plot *plot, const struct id_sample *sample)
{
    int64_t distance = 0;
    if (!plot->relative)
        return sample->key;
    return __builtin_sub_overflow(sample->key, sample->highest, &distance) ? INT64_MIN : distance;
}

static void id_scale_find(struct id_plot *plot)
{
    plot->min = INT64_MAX;
    plot->max = INT64_MIN;
    for (int i = 0; i < 2 * IDS_INTERVALS; i++) {
        const struct id_sample *sample = &plot->ids->samples[i / 2][i % 2];
        if (!sample->present)
            continue;
        const int64_t value = id_value(plot, sample);
        const int64_t top = plot->relative ? 0 : sample->highest;
        plot->min = value < plot->min ? value : plot->min;
        plot->max = top > plot->max ? top : plot->max;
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

static void id_highest_draw(struct canvas *canvas, const struct id_plot *plot, uint64_t now_ns)
{
    const struct look_ids *ids = plot->ids;
    const uint64_t interval_ns = (ids->end_ns - ids->start_ns) / IDS_INTERVALS;
    int row = -1;
    for (int i = 0; i < IDS_INTERVALS && ids->start_ns + (uint64_t)i * interval_ns < now_ns; i++) {
        const struct id_sample *sample = &ids->samples[i][!ids->samples[i][0].present];
        if (sample->present)
            row = id_row(plot, plot->relative ? 0 : sample->highest);
        if (row >= 0)
            ui_text(canvas, row, id_column(plot, i), 0, STYLE_MUTED, "╌");
    }
}

/* The part reaches down to the time axis, so that a callout does not split the plot. */
static void id_marks_draw(struct canvas *canvas, const struct id_plot *plot, enum id_class id_class)
{
    int first = -1;
    int last = -1;
    for (int i = 0; i < IDS_INTERVALS; i++) {
        const struct id_sample *sample = &plot->ids->samples[i][id_class != ID_IN_ORDER];
        if (!sample->present || sample->id_class != id_class)
            continue;
        last = id_column(plot, i);
        first = first < 0 ? last : first;
        int row = id_row(plot, id_value(plot, sample));
        /* A small distance must not round to 0, because the mark would cover the highest ID. */
        if (plot->relative && id_class == ID_OUT_OF_ORDER && plot->area.rows > 1)
            row = ui_max(row, plot->area.row + 1);
        ui_text(canvas, row, last, 0, id_styles[id_class],
                plot->relative && id_class != ID_DUPLICATE ? id_source_marks[sample->source]
                                                           : id_class_marks[id_class]);
    }
    /* Only the legend explains the colors of several sources, so a callout must not dim it. */
    if (plot->relative && first >= 0)
        first = plot->area.column;
    if (first >= 0)
        ui_parts_add(canvas, (struct rect){0, first, canvas->rows, last - first + 1},
                     id_part_names[id_class], NULL);
}

static void id_axes_draw(struct stage *stage, struct canvas *canvas, const struct id_plot *plot)
{
    const struct rect area = plot->area;
    const int bottom = area.row + area.rows;
    const bool numbered = plot->max <= ID_MAX_LABEL && plot->min >= -ID_MAX_LABEL / 10;
    const char *top = numbered ? stage_count(stage, plot->max) : SAY("high ID", "큰 ID");
    for (int row = area.row; row < bottom; row++)
        ui_text(canvas, row, area.column - 1, 0, STYLE_LINE, "│");
    ui_right(canvas, area.row, area.column - 1, STYLE_MUTED,
             plot->relative ? SAY("highest", "최대 ID") : top);
    if (area.rows > 1 && plot->min < plot->max)
        ui_right(canvas, bottom - 1, area.column - 1, STYLE_MUTED,
                 numbered ? stage_count(stage, plot->min) : SAY("low ID", "작은 ID"));
    if (bottom == canvas->rows)
        return;
    char start[32];
    char end[32];
    ui_format_time(start, sizeof start, plot->ids->start_ns, stage->model->language);
    ui_format_time(end, sizeof end, plot->ids->end_ns, stage->model->language);
    ui_text(canvas, bottom, area.column - 1, 0, STYLE_LINE, "╰");
    ui_repeat(canvas, bottom, area.column, area.columns, STYLE_LINE, "─");
    if (ui_width(start) + ui_width(end) + 4 > area.columns)
        return;
    ui_printf(canvas, bottom, area.column, 0, STYLE_MUTED, " %s ", start);
    ui_right(canvas, bottom, area.column + area.columns, STYLE_MUTED,
             stage_print(stage, " %s", end));
}

/* Adds an entry to the legend if it fits, and returns the column of the next one. */
static int id_legend_add(struct canvas *canvas, int column, const char *text)
{
    if (column + ui_width(text) > canvas->columns)
        return column;
    return ui_text(canvas, 0, column, 0, STYLE_MUTED, text) + 2;
}

/* The worst class comes first, because a narrow legend loses its end. */
static void id_legend_draw(struct stage *stage, struct canvas *canvas, const struct look *look)
{
    const struct look_ids *ids = &look->ids;
    const char *const names[ID_CLASSES] = {
        SAY("in order", "순서대로"), SAY("out of order", "순서 역전"), SAY("duplicates", "중복")};
    int column = canvas->columns < 60 ? 0 : ID_AXIS_COLUMNS;
    for (int i = ID_CLASSES - 1; i >= 0; i--) {
        if (ids->counts[i] == 0)
            continue;
        const char *mark = ids->source_count > 1 && i != ID_DUPLICATE ? "━" : id_class_marks[i];
        /* A count of only the latest inserts would contradict the metrics on the screen. */
        const char *count =
            ids->start_ns == 0 && i != ID_IN_ORDER
                ? stage_print(stage, " %s", styled_count(stage, ids->counts[i], id_styles[i]))
                : "";
        column = id_legend_add(canvas, column,
                               stage_print(stage, UI_STYLED("%s") " %s%s", UI_LETTER(id_styles[i]),
                                           mark, names[i], count));
    }
    if (ids->source_count == 1 && !stage->bare)
        id_legend_add(canvas, column, SAY("╌ highest stored ID", "╌ 저장된 최대 ID"));
    /* The sources were found from the route's last line upwards. */
    for (uint32_t i = ids->source_count; ids->source_count > 1 && i-- > 0;) {
        const struct part *database = look_part_id(look, ids->databases[i]);
        if (database)
            column = id_legend_add(canvas, column,
                                   stage_print(stage, "%s %s", id_source_marks[i], database->name));
    }
}

static void ids_draw(struct stage *stage, unsigned side, struct canvas *canvas)
{
    const struct look *look = stage->looks[side];
    const struct look_ids *ids = &look->ids;
    /* Before a guess, only a plain rising line is shown, because it reveals nothing. */
    const bool is_plain = ids->source_count == 1 && ids->counts[ID_IN_ORDER] != 0 &&
                          ids->counts[ID_OUT_OF_ORDER] + ids->counts[ID_DUPLICATE] == 0;
    if (ids->source_count == 0 || (stage->open && !is_plain)) {
        picture_map.draw(stage, side, canvas);
        return;
    }
    id_legend_draw(stage, canvas, look);
    struct id_plot plot = {ids,
                           {1, ID_AXIS_COLUMNS, canvas->rows - (canvas->rows > 4 ? 2 : 1),
                            ui_min(canvas->columns - ID_AXIS_COLUMNS, IDS_INTERVALS)},
                           .relative = ids->source_count > 1};
    if (plot.area.rows < 1 || plot.area.columns < 1)
        return;
    id_scale_find(&plot);
    id_axes_draw(stage, canvas, &plot);
    id_highest_draw(canvas, &plot, look->now_ns);
    for (int i = 0; i < ID_CLASSES; i++)
        id_marks_draw(canvas, &plot, (enum id_class)i);
}

const struct picture picture_ids = {.name = "ids", .draw = ids_draw};
