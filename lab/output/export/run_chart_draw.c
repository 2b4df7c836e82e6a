/* Draws a run's chart as SVG, with panels above a shared time axis and a flag for each action. */
#include "lab/output/export/run_chart_state.h"

#include <stdlib.h>
#include <string.h>

#include "lab/base/files/alloc.h"
#include "lab/output/export/run_chart_draw.h"
#include "lab/output/export/run_chart_world.h"
#include "lab/output/export/svg.h"

#define WIDTH               1280
#define HEIGHT              720
#define RIGHT               1220
#define MIN_PLOT_HEIGHT     110 /* In pixels. The image grows taller if the panels need it. */
#define MAX_PANELS          8
#define MAX_DEFAULT_PANELS  3 /* The limit when the script watches no metric. */
#define MAX_DEFAULT_CURVES  4
#define PANEL_GAP           10
#define HEADER_GAP          6
#define AXIS_NOTE_OFFSET    70 /* From the time axis to the baseline of the note below it. */
#define AREA_SLOTS          8u /* The slots per step along an area's edge, which is a few pixels. */
#define AREA_TRAVEL_HEIGHTS 60
#define AXIS_HEIGHT         74 /* The space below the last panel. */

/* Colors for neutral metrics and for variants. They avoid the colors that mean safe, waiting or
 * lost. */
static const char *const neutral_colours[SVG_CURVES] = {
    SVG_FLOW, SVG_TEXT_COLOUR, "#2b9bd8", "#6e7781", "#0b3a66", "#0e8a94", "#8c959f", "#5470c6"};

/* A panel holds curves that share a unit or, with variants, one metric for every variant. */
struct panel {
    enum unit unit;
    /* The metric when variants are compared. If it is NULL, the legend names the curves. */
    const struct chart_row *title;
    const struct chart_track *tracks[SVG_CURVES];
    const char *names[SVG_CURVES], *colours[SVG_CURVES];
    char long_names[SVG_CURVES][400]; /* Each name followed by its description. */
    uint32_t count;
    struct svg_axis y;
};

struct drawing {
    const struct run_chart *chart;
    struct svg svg;
    struct panel panels[MAX_PANELS];
    uint32_t panel_count;
    const char *variants[VARIANTS_MAX], *legend[VARIANTS_MAX];
    char long_names[VARIANTS_MAX][300];
    uint32_t variant_count; /* 0 if the world has no variants. */
    struct svg_axis time;
    double left;
    struct chart_world worlds[VARIANTS_MAX];
    bool has_areas; /* Some curve was drawn as an area. */
};

/* --- Choosing what to draw -------------------------------------------------------------------- */

static bool extend_range(const struct chart_track *track, int64_t *min, int64_t *max)
{
    bool has_values = false;
    for (uint32_t i = 0; track && i < CHART_SLOTS; i++) {
        const struct slot *slot = &track->slots[i];
        if (slot->min > slot->max)
            continue;
        *min = slot->min < *min ? slot->min : *min;
        *max = slot->max > *max ? slot->max : *max;
        has_values = true;
    }
    return has_values;
}

/* A metric that is always 0 is omitted, unless the script watches it. */
static bool is_drawn(const struct run_chart *chart, const struct chart_track *track)
{
    int64_t min = 0, max = 0;
    return extend_range(track, &min, &max) && (chart->watched_count || min < 0 || max > 0);
}

static struct panel *panel_add(struct drawing *drawing, enum unit unit)
{
    if (drawing->panel_count == (drawing->chart->watched_count ? MAX_PANELS : MAX_DEFAULT_PANELS))
        return NULL;
    struct panel *panel = &drawing->panels[drawing->panel_count++];
    panel->unit = unit;
    return panel;
}

static struct panel *panel_of(struct drawing *drawing, enum unit unit)
{
    uint32_t max_curves = drawing->chart->watched_count ? SVG_CURVES : MAX_DEFAULT_CURVES;
    for (uint32_t i = 0; i < drawing->panel_count; i++)
        if (drawing->panels[i].unit == unit && drawing->panels[i].count < max_curves)
            return &drawing->panels[i];
    return panel_add(drawing, unit);
}

static void describe(char *out, size_t bytes, const struct chart_row *row)
{
    struct text text = {out, bytes, 0, false};
    const char *remark = row->description ? strstr(row->description, " (") : NULL;
    text_clear(&text);
    text_add(&text, row->label);
    if (row->description) {
        text_add(&text, ": ");
        text_add_bytes(&text, row->description,
                       remark ? (size_t)(remark - row->description) : strlen(row->description));
    }
}

static void add_row_to_panel(struct drawing *drawing, uint32_t i)
{
    const struct run_chart *chart = drawing->chart;
    const struct chart_row *row = &chart->rows[i];
    if (!is_drawn(chart, chart->base[i]))
        return;
    struct panel *panel = panel_of(drawing, row->unit);
    if (!panel)
        return;
    panel->tracks[panel->count] = chart->base[i];
    panel->colours[panel->count] = row->sense == SENSE_HARM      ? SVG_LOST
                                   : row->sense == SENSE_BACKLOG ? SVG_WAITING
                                                                 : neutral_colours[panel->count];
    panel->names[panel->count] = row->label;
    describe(panel->long_names[panel->count], sizeof panel->long_names[0], row);
    panel->count++;
}

static void add_variant_row_panel(struct drawing *drawing, uint32_t i)
{
    const struct run_chart *chart = drawing->chart;
    bool has_values = false;
    for (uint32_t lane = 0; lane < chart->lane_count; lane++)
        has_values = has_values || is_drawn(chart, chart->lanes[lane][i]);
    struct panel *panel = has_values ? panel_add(drawing, chart->rows[i].unit) : NULL;
    if (!panel)
        return;
    panel->title = &chart->rows[i];
    panel->count = chart->lane_count;
    for (uint32_t lane = 0; lane < chart->lane_count; lane++)
        panel->tracks[lane] = chart->lanes[lane][i];
}

/* Scales the y axis from 0. A percentage that stays at or above 80% starts near its minimum
 * instead, so that a drop is visible. */
static void scale_panel_axis(struct panel *panel, unsigned steps)
{
    int64_t min = INT64_MAX, max = 0;
    for (uint32_t i = 0; i < panel->count; i++)
        extend_range(panel->tracks[i], &min, &max);
    bool is_near_full =
        panel->unit == UNIT_PERCENT && min >= 80 * (int64_t)PERCENT_ONE && max > min;
    panel->y = svg_axis_of(panel->unit, min < 0 || is_near_full ? min : 0, max, steps);
}

/* --- Curves ----------------------------------------------------------------------------------- */

struct points {
    struct svg_point at[4 * CHART_SLOTS];
    size_t count;
};

/* Adds a point. A horizontal run keeps only its two ends. */
static void point_add(struct points *points, int64_t x, int64_t y)
{
    struct svg_point *last = points->at + points->count;
    if (points->count >= 2 && last[-1].y == y && last[-2].y == y)
        last[-1].x = x;
    else
        points->at[points->count++] = (struct svg_point){x, y};
}

/* Adds the slot's minimum and maximum, starting with the one nearer to the previous point so
 * that the line does not jump needlessly. */
static void add_slot_points(struct points *points, int64_t x, const struct slot *slot)
{
    int64_t previous_y = points->count ? points->at[points->count - 1].y : SVG_GAP;
    bool is_falling = previous_y != SVG_GAP && previous_y > slot->min + (slot->max - slot->min) / 2;
    point_add(points, x, is_falling ? slot->max : slot->min);
    if (slot->min != slot->max)
        point_add(points, x, is_falling ? slot->min : slot->max);
}

/* Returns true if the slot was sampled but had no value. */
static bool slot_has_no_value(const struct slot *slot)
{
    return slot->min > slot->max && slot->max == SLOT_NO_VALUE.max;
}

static int64_t slot_x(const struct drawing *drawing, uint32_t i)
{
    int64_t x = (int64_t)((i + 1) * drawing->chart->width_ns);
    return x < drawing->time.to ? x : drawing->time.to;
}

static void add_line_points(const struct drawing *drawing, const struct chart_track *track,
                            struct points *points)
{
    for (uint32_t i = 0; i < CHART_SLOTS; i++) {
        const struct slot *slot = &track->slots[i];
        if (slot->min <= slot->max)
            add_slot_points(points, slot_x(drawing, i), slot);
        else if (slot_has_no_value(slot) && points->count &&
                 points->at[points->count - 1].y != SVG_GAP)
            point_add(points, slot_x(drawing, i), SVG_GAP);
    }
}

/* Returns the combined range of several slots. */
static struct slot slots_join(const struct slot *slots, uint32_t count)
{
    struct slot combined = SLOT_EMPTY;
    for (uint32_t i = 0; i < count; i++) {
        if (slots[i].min > slots[i].max)
            continue;
        combined.min = slots[i].min < combined.min ? slots[i].min : combined.min;
        combined.max = slots[i].max > combined.max ? slots[i].max : combined.max;
    }
    return combined;
}

/* Outlines an area by going forward along the maximums and back along the minimums. A gap in the
 * values ends the area and starts another. */
static void add_area_points(const struct drawing *drawing, const struct chart_track *track,
                            struct points *points)
{
    struct slot joined[CHART_SLOTS / AREA_SLOTS + 1];
    for (uint32_t i = 0; i < CHART_SLOTS / AREA_SLOTS; i++)
        joined[i] = slots_join(&track->slots[i * AREA_SLOTS], AREA_SLOTS);
    joined[CHART_SLOTS / AREA_SLOTS] = SLOT_EMPTY;
    for (uint32_t i = 0, end; i < CHART_SLOTS / AREA_SLOTS; i = end + 1) {
        for (end = i; joined[end].min <= joined[end].max; end++)
            point_add(points, slot_x(drawing, (end + 1) * AREA_SLOTS - 1), joined[end].max);
        for (uint32_t k = end; k-- > i;)
            point_add(points, slot_x(drawing, (k + 1) * AREA_SLOTS - 1), joined[k].min);
        if (end > i)
            point_add(points, 0, SVG_GAP);
    }
}

/* Returns true if the curve should be drawn as an area. A line that oscillates constantly would
 * fill the plot, so the test is whether its total vertical travel exceeds AREA_TRAVEL_HEIGHTS
 * times the plot's height. */
static bool is_area(const struct chart_track *track, const struct svg_axis *y)
{
    double travel = 0, height = (double)y->to - (double)y->from;
    const struct slot *previous = NULL;
    for (uint32_t i = 0; i < CHART_SLOTS; i++) {
        const struct slot *slot = &track->slots[i];
        if (slot->min > slot->max)
            continue;
        travel += (double)slot->max - (double)slot->min;
        if (previous && slot->min > previous->max)
            travel += (double)slot->min - (double)previous->max;
        if (previous && previous->min > slot->max)
            travel += (double)previous->min - (double)slot->max;
        previous = slot;
    }
    return travel > AREA_TRAVEL_HEIGHTS * height;
}

static void draw_curve(struct drawing *drawing, const struct svg_plot *plot, uint32_t number,
                       const struct chart_track *track, struct points *points)
{
    points->count = 0;
    if (!track)
        return;
    bool area = is_area(track, &plot->y);
    if (area)
        add_area_points(drawing, track, points);
    else
        add_line_points(drawing, track, points);
    drawing->has_areas = drawing->has_areas || area;
    svg_curve(&drawing->svg, plot, number, points->at, points->count,
              SVG_LINE | (area ? SVG_AREA : 0));
}

/* --- Layout ----------------------------------------------------------------------------------- */

/* Returns the number of text rows above a panel. */
static uint32_t header_rows(const struct drawing *drawing, const struct panel *panel)
{
    return panel->title ? 1 : svg_legend_rows(RIGHT - drawing->left, panel->names, panel->count);
}

/* Adds the metrics' descriptions to the legends where there is room. Returns the total number of
 * text rows above the panels. */
static uint32_t fit_panel_legends(struct drawing *drawing)
{
    uint32_t rows = 0, spare_rows = drawing->panel_count > 2 ? 1 : 2;
    for (uint32_t i = 0; i < drawing->panel_count; i++) {
        struct panel *panel = &drawing->panels[i], expanded = *panel;
        for (uint32_t k = 0; k < panel->count; k++)
            expanded.names[k] = panel->long_names[k];
        uint32_t min_rows = header_rows(drawing, panel),
                 expanded_rows = header_rows(drawing, &expanded);
        if (!panel->title && expanded_rows <= min_rows + spare_rows) {
            memcpy(panel->names, expanded.names, sizeof panel->names);
            spare_rows -= expanded_rows - min_rows;
        }
        rows += header_rows(drawing, panel);
    }
    return rows;
}

static void draw_head(struct drawing *drawing, struct panel *panel, double y)
{
    char title[400], truncated[400];
    double width = RIGHT - drawing->left;
    if (!panel->title) {
        svg_legend(&drawing->svg, drawing->left, y, width, panel->names, panel->count, SVG_LINE);
        return;
    }
    describe(title, sizeof title, panel->title);
    svg_text_truncate(truncated, sizeof truncated, title, SVG_FONT_SIZE, width);
    svg_text(&drawing->svg, drawing->left, y, SVG_START, SVG_FONT_SIZE, SVG_TEXT_COLOUR, truncated);
}

static void draw_panels(struct drawing *drawing, struct chart_flags *flags, double y, double height,
                        struct points *points)
{
    enum language language = drawing->chart->language;
    for (uint32_t i = 0; i < drawing->panel_count; i++) {
        struct panel *panel = &drawing->panels[i];
        drawing->svg.colours = panel->title ? neutral_colours : panel->colours;
        draw_head(drawing, panel, y + SVG_FONT_SIZE);
        y += SVG_LINE_HEIGHT * header_rows(drawing, panel) + HEADER_GAP;
        y += i == 0 ? chart_flags_height(flags) : 0;
        bool last = i + 1 == drawing->panel_count;
        struct svg_plot plot = {.left = drawing->left,
                                .top = y,
                                .width = RIGHT - drawing->left,
                                .height = height,
                                .x = drawing->time,
                                .y = panel->y,
                                .x_title = last ? tr(language, "simulated time", "시뮬레이션 시간")
                                                : NULL};
        svg_plot(&drawing->svg, &plot);
        chart_flags_draw(flags, &drawing->svg, &plot, i == 0);
        for (uint32_t k = 0; k < panel->count; k++)
            draw_curve(drawing, &plot, k, panel->tracks[k], points);
        y += height + PANEL_GAP;
    }
    if (drawing->has_areas)
        svg_text(&drawing->svg, drawing->left, y - PANEL_GAP + AXIS_NOTE_OFFSET, SVG_START,
                 SVG_FONT_SIZE, SVG_DIM,
                 tr(language, "Shaded areas range from the minimum to the maximum.",
                    "음영은 최솟값과 최댓값 사이의 범위입니다."));
}

/* Appends the world's title, or else its file name. */
static void title_add(const struct session *session, enum language language, struct text *title)
{
    const char *file = session_file(session), *slash = file ? strrchr(file, '/') : NULL;
    session_title_add(session, language, title);
    if (!title->used && file)
        text_add(title, slash ? slash + 1 : file);
}

/* Builds the variants' legend. It includes each variant's change, as in "sticky: set lb
 * policy=cookie", if all of them fit in two rows. */
static void name_variants(struct drawing *drawing, struct session *session)
{
    const char *long_names[VARIANTS_MAX];
    uint32_t count = drawing->chart->lane_count;
    for (uint32_t i = 0; i < count; i++) {
        const struct variant *variant = session_variant(session, i);
        text_printf(&TEXT(drawing->long_names[i]), "%s%s%s", variant->name,
                    variant->change[0] ? ": " : "", variant->change);
        drawing->variants[i] = variant->name;
        long_names[i] = drawing->long_names[i];
    }
    bool fits = svg_legend_rows(RIGHT - SVG_MARGIN, long_names, count) <= 2;
    memcpy(drawing->legend, fits ? long_names : drawing->variants, count * sizeof *long_names);
    drawing->variant_count = count;
}

static void collect_chart_panels(struct drawing *drawing, struct session *session)
{
    const struct run_chart *chart = drawing->chart;
    name_variants(drawing, session);
    for (uint32_t i = 0; i < chart->row_count; i++)
        if (chart->rows[i].is_hidden)
            continue;
        else if (chart->lane_count)
            add_variant_row_panel(drawing, i);
        else
            add_row_to_panel(drawing, i);
    drawing->time = svg_axis_of_time(session_now(session));
}

/* Captures the final state of each world, and returns their combined height. */
static double capture_final_worlds(struct drawing *drawing, struct session *session)
{
    enum language language = drawing->chart->language;
    uint32_t count = chart_world_capture ? session_variants(session) : 0;
    double height = 0;
    for (uint32_t i = 0; i < count; i++) {
        struct chart_world *world = &drawing->worlds[i];
        struct text heading = TEXT(world->heading);
        if (drawing->variant_count)
            text_printf(&heading, "%s: ", session_variant(session, i)->name);
        text_add(&heading, tr(language, "at the end, ", "마지막 상태, "));
        clock_add(&heading, session_now(session), 1);
        chart_world_capture(world, session_variant(session, i)->world, language,
                            drawing->chart->hiding_session,
                            count > 1 ? CHART_WORLD_ROWS / 2 : CHART_WORLD_ROWS);
        height += chart_world_height(world);
    }
    return height;
}

static void worlds_draw(struct drawing *drawing, double y)
{
    for (uint32_t i = 0; i < VARIANTS_MAX; i++) {
        chart_world_draw(&drawing->worlds[i], &drawing->svg, y);
        y += chart_world_height(&drawing->worlds[i]);
        canvas_release(&drawing->worlds[i].canvas);
    }
}

static void draw(struct drawing *drawing, struct session *session, FILE *file,
                 struct points *points)
{
    uint32_t count = drawing->panel_count ? drawing->panel_count : 1;
    double axis_width = 0;
    for (uint32_t i = 0; i < drawing->panel_count; i++) {
        scale_panel_axis(&drawing->panels[i], count > 2 ? 3 : 5);
        double panel_axis_width = svg_axis_label_width(&drawing->panels[i].y);
        axis_width = panel_axis_width > axis_width ? panel_axis_width : axis_width;
    }
    drawing->left = SVG_MARGIN + axis_width;
    struct chart_flags flags;
    chart_flags_place(&flags, drawing->chart, drawing->variants, drawing->variant_count,
                      &(struct svg_plot){.left = drawing->left,
                                         .width = RIGHT - drawing->left,
                                         .x = drawing->time});
    uint32_t legend_rows =
        svg_legend_rows(RIGHT - SVG_MARGIN, drawing->legend, drawing->variant_count);
    double top = 70 + legend_rows * SVG_LINE_HEIGHT;
    double fixed_height = top + fit_panel_legends(drawing) * SVG_LINE_HEIGHT +
                          chart_flags_height(&flags) + count * (PANEL_GAP + HEADER_GAP) +
                          AXIS_HEIGHT;
    double height = (HEIGHT - fixed_height) / count;
    height = height < MIN_PLOT_HEIGHT ? MIN_PLOT_HEIGHT : height;
    double end = fixed_height + height * count;
    char title[160];
    title_add(session, drawing->chart->language, &TEXT(title));
    double worlds_top = end + chart_flags_list_height(&flags);
    svg_open(&drawing->svg, file, WIDTH, (int)(worlds_top + capture_final_worlds(drawing, session)),
             title);
    drawing->svg.colours = neutral_colours;
    svg_legend(&drawing->svg, SVG_MARGIN, 70 + SVG_FONT_SIZE, RIGHT - SVG_MARGIN, drawing->legend,
               drawing->variant_count, SVG_LINE);
    draw_panels(drawing, &flags, top, height, points);
    chart_flags_draw_list(&flags, &drawing->svg, end);
    worlds_draw(drawing, worlds_top);
    svg_close(&drawing->svg);
}

void run_chart_write(struct run_chart *chart, struct session *session, FILE *file)
{
    struct drawing *drawing = xcalloc(1, sizeof *drawing);
    struct points *points = xmalloc(sizeof *points);
    run_chart_sample(chart, session);
    drawing->chart = chart;
    collect_chart_panels(drawing, session);
    draw(drawing, session, file, points);
    free(points);
    free(drawing);
}
