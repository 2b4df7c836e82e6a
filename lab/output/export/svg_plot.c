/* Draws plots in SVG documents: axes with round steps, curves and the legend. */
#include "lab/output/export/svg.h"

#include "lab/output/export/svg_attributes.h"

#define TICK_GAP            12 /* Between an axis and its labels. */
#define LEGEND_SAMPLE_WIDTH 52 /* The length of a curve's sample in the legend. */

/* The colors also differ in brightness, so they can be told apart in grayscale or on a poor
 * projector. */
static const struct {
    const char *colour, *dash;
} curves[SVG_CURVES] = {{"#0060a8", NULL},       {"#d04a02", "14 6"},        {"#0b7a53", "4 5"},
                        {"#6a3d9a", "16 5 4 5"}, {"#1f2328", "26 8"},        {"#a6611a", "8 8"},
                        {"#b3247f", "2 8"},      {"#6e7781", "20 5 4 5 4 5"}};

/* --- Axes ------------------------------------------------------------------------------------- */

/* Returns the base of the unit's round steps, which is not 1 for rates because 1/s is not stored
 * as a power of ten. */
static int64_t unit_step_base(enum unit unit)
{
    return unit == UNIT_RATE ? (int64_t)(RATE_ONE / 100000) : 1;
}

/* Returns the smallest of 1, 2, 5, 10, ... times `base_step` that covers the span in at most
 * `steps` steps. */
static int64_t round_step(int64_t base_step, int64_t span, unsigned steps)
{
    static const int64_t digits[] = {1, 2, 5};
    for (int64_t magnitude = base_step;; magnitude *= 10)
        for (unsigned i = 0; i < 3; i++)
            if ((span - 1) / (magnitude * digits[i]) < steps || magnitude > INT64_MAX / 10)
                return magnitude * digits[i];
}

static int64_t floor_to(int64_t value, int64_t step)
{
    int64_t rest = value % step;
    return rest < 0 ? value - rest - step : value - rest;
}

struct svg_axis svg_axis_of(enum unit unit, int64_t min, int64_t max, unsigned steps)
{
    struct svg_axis axis = {.unit = unit};
    int64_t limit = INT64_MAX / 4; /* Leaves room for rounding up to the next step. */
    min = min < -limit ? -limit : min;
    max = max > limit ? limit : max;
    steps = steps < 2 ? 2 : steps;
    axis.step = round_step(unit_step_base(unit), max > min ? max - min : 0, steps);
    axis.from = floor_to(min, axis.step);
    axis.to = floor_to(max, axis.step);
    axis.to += axis.to < max || axis.to == axis.from ? axis.step : 0;
    return axis;
}

struct svg_axis svg_axis_of_time(uint64_t to_ns)
{
    static const int64_t minutes[] = {1, 2, 5, 10, 30, 60, 120, 180, 360, 720, 1440};
    int64_t to = to_ns ? (int64_t)to_ns : 1, minute = 60 * (int64_t)SECOND_NS;
    struct svg_axis axis = svg_axis_of(UNIT_DURATION, 0, to, 10);
    axis.exact = to > 10 * minute;
    for (size_t i = 0; i < sizeof minutes / sizeof *minutes && axis.exact; i++) {
        axis.step = minutes[i] * minute;
        if (to / axis.step < 10)
            break;
    }
    while (axis.exact && to / axis.step >= 10)
        axis.step *= 2;
    axis.to = to;
    return axis;
}

struct svg_axis svg_axis_named(const char *const *names, uint32_t count)
{
    return (struct svg_axis){
        .unit = UNIT_COUNT, .from = 0, .to = count ? count - 1 : 0, .step = 1, .names = names};
}

/* Returns true if the labels need all their digits, because the short screen format would
 * truncate a value such as 1.05 s. */
static bool needs_exact_labels(const struct svg_axis *axis)
{
    int64_t max = axis->to > -axis->from ? axis->to : -axis->from, scale = 1;
    if (axis->unit != UNIT_DURATION && axis->unit != UNIT_SIZE)
        return false;
    while (scale < max / 1000)
        scale *= 1000;
    return axis->step < scale / 10;
}

static void format_axis_label(const struct svg_axis *axis, int64_t curve_index, struct text *out)
{
    struct value value = {.unit = axis->unit, .number = curve_index};
    text_clear(out);
    if (axis->names)
        text_add(out, axis->names[curve_index]);
    else if (curve_index > 0 && (axis->exact || needs_exact_labels(axis)))
        value_add_exact(out, (uint64_t)curve_index, axis->unit, NULL);
    else
        value_add_screen(out, &value);
}

double svg_axis_label_width(const struct svg_axis *axis)
{
    char label[160];
    struct text text = TEXT(label);
    double max = 0;
    for (int64_t value = axis->from; value <= axis->to; value += axis->step) {
        format_axis_label(axis, value, &text);
        double width = svg_text_width(label, SVG_FONT_SIZE);
        max = width > max ? width : max;
    }
    return max + TICK_GAP;
}

/* --- The plot --------------------------------------------------------------------------------- */

static double axis_fraction(const struct svg_axis *axis, int64_t value)
{
    if (axis->names)
        return ((double)value + 0.5) / ((double)axis->to + 1);
    return axis->to > axis->from
               ? ((double)value - (double)axis->from) / ((double)axis->to - (double)axis->from)
               : 0;
}

double svg_plot_x(const struct svg_plot *plot, int64_t value)
{
    return plot->left + plot->width * axis_fraction(&plot->x, value);
}

double svg_plot_y(const struct svg_plot *plot, int64_t value)
{
    return plot->top + plot->height * (1 - axis_fraction(&plot->y, value));
}

/* Draws the x axis ticks, labels and title. A label that would overlap the previous one, or
 * cross the image's left edge, is skipped. */
static void draw_x_axis_labels(struct svg *svg, const struct svg_plot *plot)
{
    char label[160];
    struct text text = TEXT(label);
    double baseline = plot->top + plot->height + SVG_FONT_SIZE + TICK_GAP, next_x = 0;
    for (int64_t value = plot->x.from; value <= plot->x.to; value += plot->x.step) {
        format_axis_label(&plot->x, value, &text);
        double x = svg_plot_x(plot, value), half_width = svg_text_width(label, SVG_FONT_SIZE) / 2;
        svg_line(svg, x, plot->top + plot->height, x, plot->top + plot->height + 6, 2, SVG_DIM,
                 NULL);
        if (x - half_width < next_x)
            continue;
        svg_text(svg, x, baseline, SVG_MIDDLE, SVG_FONT_SIZE, SVG_DIM, label);
        next_x = x + half_width + SVG_FONT_SIZE / 2.0;
    }
    svg_text(svg, plot->left + plot->width, baseline + SVG_LINE_HEIGHT, SVG_END, SVG_FONT_SIZE,
             SVG_TEXT_COLOUR, plot->x_title);
}

void svg_plot(struct svg *svg, const struct svg_plot *plot)
{
    char label[160];
    struct text text = TEXT(label);
    double right = plot->left + plot->width, bottom = plot->top + plot->height;
    for (int64_t value = plot->y.from; value <= plot->y.to; value += plot->y.step) {
        double y = svg_plot_y(plot, value);
        format_axis_label(&plot->y, value, &text);
        svg_line(svg, plot->left, y, right, y, 1, SVG_GRID, NULL);
        svg_text(svg, plot->left - TICK_GAP, y + SVG_FONT_SIZE * 0.35, SVG_END, SVG_FONT_SIZE,
                 SVG_DIM, label);
    }
    svg_line(svg, plot->left, bottom, right, bottom, 2, SVG_DIM, NULL);
    if (plot->title)
        svg_text(svg, plot->left, plot->top - TICK_GAP, SVG_START, SVG_FONT_SIZE, SVG_TEXT_COLOUR,
                 plot->title);
    if (plot->x_title)
        draw_x_axis_labels(svg, plot);
}

/* --- Curves ----------------------------------------------------------------------------------- */

static const char *colour_of(const struct svg *svg, unsigned curve_index)
{
    return svg->colours ? svg->colours[curve_index] : curves[curve_index].colour;
}

/* Draws a marker about the size of a letter. Each path is relative to the marker's center. */
static void draw_curve_marker(struct svg *svg, unsigned curve_index, double x, double y)
{
    static const struct {
        const char *path;
        bool hollow;
    } markers[SVG_CURVES] = {{"m-7,0a7,7 0 1,0 14,0a7,7 0 1,0 -14,0z", false},
                             {"m-7,-7h14v14h-14z", false},
                             {"m0,-9l9,16h-18z", false},
                             {"m0,-10l10,10l-10,10l-10,-10z", false},
                             {"m-7,-7l14,14m0,-14l-14,14", false},
                             {"m-7,0a7,7 0 1,0 14,0a7,7 0 1,0 -14,0z", true},
                             {"m-7,-7h14v14h-14z", true},
                             {"m0,9l9,-16h-18z", true}};
    const char *colour = colour_of(svg, curve_index);
    fputs("<path d=\"M", svg->file);
    svg_write_number(svg->file, x);
    putc(',', svg->file);
    svg_write_number(svg->file, y);
    fprintf(svg->file, "%s\" fill=\"%s\" stroke=\"%s\" stroke-width=\"3\"/>\n",
            markers[curve_index].path, markers[curve_index].hollow ? "#ffffff" : colour, colour);
}

static void write_curve_style(struct svg *svg, unsigned curve_index, unsigned style_flags)
{
    bool area = style_flags & SVG_AREA;
    fprintf(svg->file, "\" fill=\"%s\"", area ? colour_of(svg, curve_index) : "none");
    fprintf(svg->file, "%s stroke=\"%s\"", area ? " fill-opacity=\"0.3\"" : "",
            colour_of(svg, curve_index));
    fprintf(svg->file, " stroke-width=\"%d\" stroke-linejoin=\"round\"", area ? 2 : 4);
    if (curves[curve_index].dash)
        fprintf(svg->file, " stroke-dasharray=\"%s\"", curves[curve_index].dash);
    fputs("/>\n", svg->file);
}

static void draw_curve_line(struct svg *svg, const struct svg_plot *plot, unsigned curve_index,
                            const struct svg_point *points, size_t count, unsigned style_flags)
{
    fputs("<path d=\"", svg->file);
    for (size_t i = 0; i < count; i++) {
        bool first = i == 0 || points[i - 1].y == SVG_GAP;
        if (points[i].y == SVG_GAP)
            continue;
        putc(first ? 'M' : 'L', svg->file);
        svg_write_number(svg->file, svg_plot_x(plot, points[i].x));
        putc(',', svg->file);
        svg_write_number(svg->file, svg_plot_y(plot, points[i].y));
        if (first && (i + 1 == count || points[i + 1].y == SVG_GAP))
            fputs("h4", svg->file); /* An isolated value is drawn as a dot. */
    }
    write_curve_style(svg, curve_index, style_flags);
}

void svg_curve(struct svg *svg, const struct svg_plot *plot, unsigned curve_index,
               const struct svg_point *points, size_t count, unsigned style_flags)
{
    curve_index %= SVG_CURVES;
    if (style_flags & SVG_LINE)
        draw_curve_line(svg, plot, curve_index, points, count, style_flags);
    for (size_t i = 0; i < count && (style_flags & SVG_MARKERS); i++)
        if (points[i].y != SVG_GAP)
            draw_curve_marker(svg, curve_index, svg_plot_x(plot, points[i].x),
                              svg_plot_y(plot, points[i].y));
}

/* --- The legend ------------------------------------------------------------------------------- */

/* The position of the next name in a legend, either in the current row or at the start of a new
 * one. */
struct legend_cursor {
    double x, next_x;
    uint32_t row;
};

static void legend_cursor_advance(struct legend_cursor *legend_cursor, double width,
                                  const char *name)
{
    double entry_width = LEGEND_SAMPLE_WIDTH + TICK_GAP + svg_text_width(name, SVG_FONT_SIZE);
    entry_width = entry_width < width ? entry_width : width;
    bool new_row = legend_cursor->next_x > 0 && legend_cursor->next_x + entry_width > width;
    legend_cursor->row += new_row;
    legend_cursor->x = new_row ? 0 : legend_cursor->next_x;
    legend_cursor->next_x = legend_cursor->x + entry_width + SVG_LINE_HEIGHT;
}

uint32_t svg_legend_rows(double width, const char *const *names, uint32_t count)
{
    struct legend_cursor legend_cursor = {0};
    for (uint32_t i = 0; i < count; i++)
        legend_cursor_advance(&legend_cursor, width, names[i]);
    return count ? legend_cursor.row + 1 : 0;
}

void svg_legend(struct svg *svg, double x, double y, double width, const char *const *names,
                uint32_t count, unsigned style_flags)
{
    struct legend_cursor legend_cursor = {0};
    char truncated[400];
    for (uint32_t i = 0; i < count; i++) {
        legend_cursor_advance(&legend_cursor, width, names[i]);
        double left = x + legend_cursor.x, baseline = y + legend_cursor.row * SVG_LINE_HEIGHT,
               middle = baseline - SVG_FONT_SIZE * 0.35;
        if (style_flags & SVG_LINE) {
            fputs("<path d=\"M", svg->file);
            svg_write_number(svg->file, left);
            putc(',', svg->file);
            svg_write_number(svg->file, middle);
            fprintf(svg->file, "h%d", LEGEND_SAMPLE_WIDTH);
            write_curve_style(svg, i % SVG_CURVES, SVG_LINE);
        }
        if (style_flags & SVG_MARKERS)
            draw_curve_marker(svg, i % SVG_CURVES, left + LEGEND_SAMPLE_WIDTH / 2.0, middle);
        svg_text_truncate(truncated, sizeof truncated, names[i], SVG_FONT_SIZE,
                          width - LEGEND_SAMPLE_WIDTH - TICK_GAP);
        svg_text(svg, left + LEGEND_SAMPLE_WIDTH + TICK_GAP, baseline, SVG_START, SVG_FONT_SIZE,
                 SVG_TEXT_COLOUR, truncated);
    }
}
