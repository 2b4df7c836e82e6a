/* Draws a run's chart as SVG, with panels above a shared time axis and a flag for each action. */
#include "lab/output/export/run_chart_state.h"

#include <stdlib.h>
#include <string.h>

#include "lab/base/files/alloc.h"
#include "lab/output/export/run_chart_draw.h"
#include "lab/output/export/run_chart_world.h"
#include "lab/output/export/svg.h"

#define WIDTH  1280
#define HEIGHT 720
#define RIGHT  1220
#define MIN_PLOT_HEIGHT                                                                            \
    110 /* In pixels. The image grows taller if the panels need it. */
#define PANELS              8
#define MAX_DEFAULT_PANELS  3 /* The limit when the script watches no metric. */
#define MAX_DEFAULT_CURVES  4
#define PANEL_GAP           10
#define HEAD_GAP            6
#define AXIS_NOTE_OFFSET    70 /* From the time axis to the baseline of the note below it. */
#define AREA_SLOTS          8u /* The slots per step along an area's edge, which is a few pixels. */
#define AREA_TRAVEL_HEIGHTS 60
#define AXIS_ROOM           74 /* The space below the last panel. */

/* Colors for neutral metrics and for variants. They avoid the colors that mean safe, waiting or
 * lost. */
static const char *const plain_colours[SVG_CURVES] = {SVG_MOVES, SVG_INK,   "#2b9bd8", "#6e7781",
                                                      "#0b3a66", "#0e8a94", "#8c959f", "#5470c6"};

/* A panel holds curves that share a unit or, with variants, one metric for every variant. */
struct panel {
    enum unit unit;
    /* The metric when variants are compared. If it is NULL, the legend names the curves. */
    const struct chart_row *title;
    const struct chart_track *tracks[SVG_CURVES];
    const char *names[SVG_CURVES], *colours[SVG_CURVES];
    char described[SVG_CURVES][400]; /* Each name followed by its description. */
    uint32_t count;
    struct svg_axis y;
};

struct picture {
    const struct run_chart *chart;
    struct svg svg;
    struct panel panels[PANELS];
    uint32_t panel_count;
    const char *variants[VARIANTS_MAX], *legend[VARIANTS_MAX];
    char described[VARIANTS_MAX][300];
    uint32_t variant_count; /* 0 if the world has no variants. */
    struct svg_axis time;
    double left;
    struct chart_world worlds[VARIANTS_MAX];
    bool areas; /* Some curve was drawn as an area. */
};

/* --- Choosing what to draw -------------------------------------------------------------------- */

static bool range_of(const struct chart_track *track, int64_t *least, int64_t *most)
{
    bool any = false;
    for (uint32_t i = 0; track && i < CHART_SLOTS; i++) {
        const struct slot *slot = &track->slots[i];
        if (slot->least > slot->most)
            continue;
        *least = slot->least < *least ? slot->least : *least;
        *most = slot->most > *most ? slot->most : *most;
        any = true;
    }
    return any;
}

/* A metric that is always 0 is omitted, unless the script watches it. */
static bool is_drawn(const struct run_chart *chart, const struct chart_track *track)
{
    int64_t least = 0, most = 0;
    return range_of(track, &least, &most) && (chart->watched || least < 0 || most > 0);
}

static struct panel *panel_add(struct picture *picture, enum unit unit)
{
    if (picture->panel_count == (picture->chart->watched ? PANELS : MAX_DEFAULT_PANELS))
        return NULL;
    struct panel *panel = &picture->panels[picture->panel_count++];
    panel->unit = unit;
    return panel;
}

static struct panel *panel_of(struct picture *picture, enum unit unit)
{
    uint32_t most = picture->chart->watched ? SVG_CURVES : MAX_DEFAULT_CURVES;
    for (uint32_t i = 0; i < picture->panel_count; i++)
        if (picture->panels[i].unit == unit && picture->panels[i].count < most)
            return &picture->panels[i];
    return panel_add(picture, unit);
}

static void describe(char *to, size_t bytes, const struct chart_row *row)
{
    struct text words = {to, bytes, 0, false};
    const char *remark = row->words ? strstr(row->words, " (") : NULL;
    text_clear(&words);
    text_add(&words, row->label);
    if (row->words) {
        text_add(&words, ": ");
        text_add_bytes(&words, row->words,
                       remark ? (size_t)(remark - row->words) : strlen(row->words));
    }
}

static void add_row_to_panel(struct picture *picture, uint32_t i)
{
    const struct run_chart *chart = picture->chart;
    const struct chart_row *row = &chart->rows[i];
    if (!is_drawn(chart, chart->base[i]))
        return;
    struct panel *panel = panel_of(picture, row->unit);
    if (!panel)
        return;
    panel->tracks[panel->count] = chart->base[i];
    panel->colours[panel->count] = row->sense == SENSE_HARM      ? SVG_LOST
                                   : row->sense == SENSE_BACKLOG ? SVG_WAITS
                                                                 : plain_colours[panel->count];
    panel->names[panel->count] = row->label;
    describe(panel->described[panel->count], sizeof panel->described[0], row);
    panel->count++;
}

static void add_variant_row_panel(struct picture *picture, uint32_t i)
{
    const struct run_chart *chart = picture->chart;
    bool any = false;
    for (uint32_t lane = 0; lane < chart->lane_count; lane++)
        any = any || is_drawn(chart, chart->lanes[lane][i]);
    struct panel *panel = any ? panel_add(picture, chart->rows[i].unit) : NULL;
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
    int64_t least = INT64_MAX, most = 0;
    for (uint32_t i = 0; i < panel->count; i++)
        range_of(panel->tracks[i], &least, &most);
    bool nearly_whole =
        panel->unit == UNIT_PERCENT && least >= 80 * (int64_t)PERCENT_ONE && most > least;
    panel->y = svg_axis_of(panel->unit, least < 0 || nearly_whole ? least : 0, most, steps);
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
static void slot_points(struct points *points, int64_t x, const struct slot *slot)
{
    int64_t before = points->count ? points->at[points->count - 1].y : SVG_GAP;
    bool down = before != SVG_GAP && before > slot->least + (slot->most - slot->least) / 2;
    point_add(points, x, down ? slot->most : slot->least);
    if (slot->least != slot->most)
        point_add(points, x, down ? slot->least : slot->most);
}

/* Returns true if the slot was sampled but had no value. */
static bool slot_has_no_value(const struct slot *slot)
{
    return slot->least > slot->most && slot->most == SLOT_NO_VALUE.most;
}

static int64_t slot_x(const struct picture *picture, uint32_t i)
{
    int64_t x = (int64_t)((i + 1) * picture->chart->width_ns);
    return x < picture->time.to ? x : picture->time.to;
}

static void line_points(const struct picture *picture, const struct chart_track *track,
                        struct points *points)
{
    for (uint32_t i = 0; i < CHART_SLOTS; i++) {
        const struct slot *slot = &track->slots[i];
        if (slot->least <= slot->most)
            slot_points(points, slot_x(picture, i), slot);
        else if (slot_has_no_value(slot) && points->count &&
                 points->at[points->count - 1].y != SVG_GAP)
            point_add(points, slot_x(picture, i), SVG_GAP);
    }
}

/* Returns the combined range of several slots. */
static struct slot slots_join(const struct slot *slots, uint32_t count)
{
    struct slot all = SLOT_EMPTY;
    for (uint32_t i = 0; i < count; i++) {
        if (slots[i].least > slots[i].most)
            continue;
        all.least = slots[i].least < all.least ? slots[i].least : all.least;
        all.most = slots[i].most > all.most ? slots[i].most : all.most;
    }
    return all;
}

/* Outlines an area by going forward along the maximums and back along the minimums. A gap in the
 * values ends the area and starts another. */
static void area_points(const struct picture *picture, const struct chart_track *track,
                        struct points *points)
{
    struct slot joined[CHART_SLOTS / AREA_SLOTS + 1];
    for (uint32_t i = 0; i < CHART_SLOTS / AREA_SLOTS; i++)
        joined[i] = slots_join(&track->slots[i * AREA_SLOTS], AREA_SLOTS);
    joined[CHART_SLOTS / AREA_SLOTS] = SLOT_EMPTY;
    for (uint32_t i = 0, end; i < CHART_SLOTS / AREA_SLOTS; i = end + 1) {
        for (end = i; joined[end].least <= joined[end].most; end++)
            point_add(points, slot_x(picture, (end + 1) * AREA_SLOTS - 1), joined[end].most);
        for (uint32_t k = end; k-- > i;)
            point_add(points, slot_x(picture, (k + 1) * AREA_SLOTS - 1), joined[k].least);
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
    const struct slot *before = NULL;
    for (uint32_t i = 0; i < CHART_SLOTS; i++) {
        const struct slot *slot = &track->slots[i];
        if (slot->least > slot->most)
            continue;
        travel += (double)slot->most - (double)slot->least;
        if (before && slot->least > before->most)
            travel += (double)slot->least - (double)before->most;
        if (before && before->least > slot->most)
            travel += (double)before->least - (double)slot->most;
        before = slot;
    }
    return travel > AREA_TRAVEL_HEIGHTS * height;
}

static void draw_curve(struct picture *picture, const struct svg_plot *plot, uint32_t number,
                       const struct chart_track *track, struct points *points)
{
    points->count = 0;
    if (!track)
        return;
    bool area = is_area(track, &plot->y);
    if (area)
        area_points(picture, track, points);
    else
        line_points(picture, track, points);
    picture->areas = picture->areas || area;
    svg_curve(&picture->svg, plot, number, points->at, points->count,
              SVG_LINE | (area ? SVG_AREA : 0));
}

/* --- Layout ----------------------------------------------------------------------------------- */

/* Returns the number of text rows above a panel. */
static uint32_t head_rows(const struct picture *picture, const struct panel *panel)
{
    return panel->title ? 1 : svg_legend_rows(RIGHT - picture->left, panel->names, panel->count);
}

/* Adds the metrics' descriptions to the legends where there is room. Returns the total number of
 * text rows above the panels. */
static uint32_t fit_panel_legends(struct picture *picture)
{
    uint32_t rows = 0, more = picture->panel_count > 2 ? 1 : 2;
    for (uint32_t i = 0; i < picture->panel_count; i++) {
        struct panel *panel = &picture->panels[i], described = *panel;
        for (uint32_t k = 0; k < panel->count; k++)
            described.names[k] = panel->described[k];
        uint32_t least = head_rows(picture, panel), wanted = head_rows(picture, &described);
        if (!panel->title && wanted <= least + more) {
            memcpy(panel->names, described.names, sizeof panel->names);
            more -= wanted - least;
        }
        rows += head_rows(picture, panel);
    }
    return rows;
}

static void draw_head(struct picture *picture, struct panel *panel, double y)
{
    char words[400], cut[400];
    double width = RIGHT - picture->left;
    if (!panel->title) {
        svg_legend(&picture->svg, picture->left, y, width, panel->names, panel->count, SVG_LINE);
        return;
    }
    describe(words, sizeof words, panel->title);
    svg_text_cut(cut, sizeof cut, words, SVG_SIZE, width);
    svg_text(&picture->svg, picture->left, y, SVG_START, SVG_SIZE, SVG_INK, cut);
}

static void draw_panels(struct picture *picture, struct chart_flags *flags, double y, double height,
                        struct points *points)
{
    enum language language = picture->chart->language;
    for (uint32_t i = 0; i < picture->panel_count; i++) {
        struct panel *panel = &picture->panels[i];
        picture->svg.colours = panel->title ? plain_colours : panel->colours;
        draw_head(picture, panel, y + SVG_SIZE);
        y += SVG_ROW * head_rows(picture, panel) + HEAD_GAP;
        y += i == 0 ? chart_flags_height(flags) : 0;
        bool last = i + 1 == picture->panel_count;
        struct svg_plot plot = {.left = picture->left,
                                .top = y,
                                .width = RIGHT - picture->left,
                                .height = height,
                                .x = picture->time,
                                .y = panel->y,
                                .below = last ? tr(language, "simulated time", "시뮬레이션 시간")
                                              : NULL};
        svg_plot(&picture->svg, &plot);
        chart_flags_draw(flags, &picture->svg, &plot, i == 0);
        for (uint32_t k = 0; k < panel->count; k++)
            draw_curve(picture, &plot, k, panel->tracks[k], points);
        y += height + PANEL_GAP;
    }
    if (picture->areas)
        svg_text(&picture->svg, picture->left, y - PANEL_GAP + AXIS_NOTE_OFFSET, SVG_START,
                 SVG_SIZE, SVG_DIM,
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
static void name_variants(struct picture *picture, struct session *session)
{
    const char *described[VARIANTS_MAX];
    uint32_t count = picture->chart->lane_count;
    for (uint32_t i = 0; i < count; i++) {
        const struct variant *variant = session_variant(session, i);
        text_printf(&TEXT(picture->described[i]), "%s%s%s", variant->name,
                    variant->change[0] ? ": " : "", variant->change);
        picture->variants[i] = variant->name;
        described[i] = picture->described[i];
    }
    bool fits = svg_legend_rows(RIGHT - SVG_MARGIN, described, count) <= 2;
    memcpy(picture->legend, fits ? described : picture->variants, count * sizeof *described);
    picture->variant_count = count;
}

static void collect_chart_panels(struct picture *picture, struct session *session)
{
    const struct run_chart *chart = picture->chart;
    name_variants(picture, session);
    for (uint32_t i = 0; i < chart->row_count; i++)
        if (chart->rows[i].hidden)
            continue;
        else if (chart->lane_count)
            add_variant_row_panel(picture, i);
        else
            add_row_to_panel(picture, i);
    picture->time = svg_axis_of_time(session_now(session));
}

/* Captures the final state of each world, and returns their combined height. */
static double capture_final_worlds(struct picture *picture, struct session *session)
{
    enum language language = picture->chart->language;
    uint32_t count = chart_world_take ? session_variants(session) : 0;
    double height = 0;
    for (uint32_t i = 0; i < count; i++) {
        struct chart_world *world = &picture->worlds[i];
        struct text heading = TEXT(world->heading);
        if (picture->variant_count)
            text_printf(&heading, "%s: ", session_variant(session, i)->name);
        text_add(&heading, tr(language, "at the end, ", "마지막 상태, "));
        clock_add(&heading, session_now(session), 1);
        chart_world_take(world, session_variant(session, i)->world, language, picture->chart->hides,
                         count > 1 ? CHART_WORLD_ROWS / 2 : CHART_WORLD_ROWS);
        height += chart_world_height(world);
    }
    return height;
}

static void worlds_draw(struct picture *picture, double y)
{
    for (uint32_t i = 0; i < VARIANTS_MAX; i++) {
        chart_world_draw(&picture->worlds[i], &picture->svg, y);
        y += chart_world_height(&picture->worlds[i]);
        canvas_release(&picture->worlds[i].parts);
    }
}

static void draw(struct picture *picture, struct session *session, FILE *file,
                 struct points *points)
{
    uint32_t count = picture->panel_count ? picture->panel_count : 1;
    double room = 0;
    for (uint32_t i = 0; i < picture->panel_count; i++) {
        scale_panel_axis(&picture->panels[i], count > 2 ? 3 : 5);
        double one = svg_axis_room(&picture->panels[i].y);
        room = one > room ? one : room;
    }
    picture->left = SVG_MARGIN + room;
    struct chart_flags flags;
    chart_flags_place(&flags, picture->chart, picture->variants, picture->variant_count,
                      &(struct svg_plot){.left = picture->left,
                                         .width = RIGHT - picture->left,
                                         .x = picture->time});
    uint32_t legend = svg_legend_rows(RIGHT - SVG_MARGIN, picture->legend, picture->variant_count);
    double top = 70 + legend * SVG_ROW;
    double taken = top + fit_panel_legends(picture) * SVG_ROW + chart_flags_height(&flags) +
                   count * (PANEL_GAP + HEAD_GAP) + AXIS_ROOM;
    double height = (HEIGHT - taken) / count;
    height = height < MIN_PLOT_HEIGHT ? MIN_PLOT_HEIGHT : height;
    double end = taken + height * count;
    char title[160];
    title_add(session, picture->chart->language, &TEXT(title));
    double below = end + chart_flags_list_height(&flags);
    svg_open(&picture->svg, file, WIDTH, (int)(below + capture_final_worlds(picture, session)),
             title);
    picture->svg.colours = plain_colours;
    svg_legend(&picture->svg, SVG_MARGIN, 70 + SVG_SIZE, RIGHT - SVG_MARGIN, picture->legend,
               picture->variant_count, SVG_LINE);
    draw_panels(picture, &flags, top, height, points);
    chart_flags_list(&flags, &picture->svg, end);
    worlds_draw(picture, below);
    svg_close(&picture->svg);
}

void run_chart_write(struct run_chart *chart, struct session *session, FILE *file)
{
    struct picture *picture = xcalloc(1, sizeof *picture);
    struct points *points = xmalloc(sizeof *points);
    run_chart_sample(chart, session);
    picture->chart = chart;
    collect_chart_panels(picture, session);
    draw(picture, session, file, points);
    free(points);
    free(picture);
}
