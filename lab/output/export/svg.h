/*
 * Writes SVG images for slides or web pages, with text, lines, and plots that have axes and a
 * legend.
 *
 * The background is white, so the images print well and look the same everywhere. They use no style
 * sheets or scripts, because presentation programs do not read them. The same calls always write
 * the same bytes.
 *
 * To draw a plot, build its axes with svg_axis_of, and leave svg_axis_label_width pixels to its
 * left. Then call svg_open, svg_legend, svg_plot, svg_curve for each curve, and svg_close.
 *
 * Coordinates are pixels from the top left corner. The y of a text is its baseline.
 */
#ifndef LAB_OUTPUT_EXPORT_SVG_H
#define LAB_OUTPUT_EXPORT_SVG_H

#include <stdio.h>

#include "sim/engine/value.h"

/* At 1280 x 720, these sizes can be read from the back of a room. */
#define SVG_FONT_SIZE   24 /* The font size of labels and numbers, in pixels. */
#define SVG_TITLE_SIZE  34
#define SVG_LINE_HEIGHT 34 /* The line height. */
#define SVG_MARGIN      40 /* The left and right margin. */

#define SVG_TEXT_COLOUR "#1f2328"
#define SVG_DIM         "#59636e" /* Secondary text. */
#define SVG_GRID        "#d8dee4" /* Grid lines. */

/* These colors have the same meanings as on the screen, but are dark enough for a white
 * background. */
#define SVG_SAFE    "#1a7f37"
#define SVG_WAITING "#b26a00"
#define SVG_LOST    "#cf222e"
#define SVG_FLOW    "#0060a8"
#define SVG_GUESS   "#6a3d9a"

#define SVG_SIGNATURE "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<svg "

struct svg {
    FILE *file;
    const char *const *colours; /* SVG_CURVES colors for the curves, or NULL for the defaults. */
};

/* Starts a document. The title, which may be NULL, is drawn at the top left within the first 60
 * pixels. */
void svg_open(struct svg *svg, FILE *file, int width, int height, const char *title);
void svg_close(struct svg *svg); /* Leaves the file open. */

enum svg_anchor { SVG_START, SVG_MIDDLE, SVG_END }; /* Which part of a text is placed at x. */

/* Draws arbitrary text. Markup is escaped, and characters that XML forbids become "?". */
void svg_text(struct svg *svg, double x, double y, enum svg_anchor anchor, int size,
              const char *colour, const char *string);
double svg_text_width(const char *string, int size); /* An estimate, because fonts differ. */
/* Copies the text, truncated with "…" if it is wider than `width` pixels. */
void svg_text_truncate(char *out, size_t bytes, const char *string, int size, double width);
/* `dash` is an SVG dash pattern such as "8 6", or NULL for a solid line. */
void svg_line(struct svg *svg, double x1, double y1, double x2, double y2, double width,
              const char *colour, const char *dash);
void svg_rect(struct svg *svg, double x, double y, double width, double height, const char *colour);

/* --- Plots ------------------------------------------------------------------------------------ */

struct svg_axis {
    enum unit unit; /* Values are formatted as on the screen: 1.5 s, 200 MB, 42,298. */
    int64_t from, to, step;
    const char *const *names; /* Labels for the values 0, 1, ..., or NULL to show numbers. */
    bool exact;               /* Values are formatted as they are typed: 90min, 2h. */
};
/* Returns an axis between round values, with a round step that covers the range in at most
 * `steps` steps. The caller may lower `to` afterwards. */
struct svg_axis svg_axis_of(enum unit unit, int64_t min, int64_t max, unsigned steps);
/* Returns an axis from 0 to exactly this time, in seconds or in minutes and hours. */
struct svg_axis svg_axis_of_time(uint64_t to_ns);
/* Returns an axis with one position per name, and half a step of padding at each end. */
struct svg_axis svg_axis_named(const char *const *names, uint32_t count);
double
svg_axis_label_width(const struct svg_axis *axis); /* The width of its labels left of a plot. */

struct svg_plot {
    double left, top, width, height; /* The grid's rectangle. Labels are outside it. */
    struct svg_axis x, y;
    const char
        *title; /* The y axis title, which takes SVG_LINE_HEIGHT pixels above the plot, or NULL. */
    /* The x axis title, which takes 2 * SVG_LINE_HEIGHT pixels together with the tick labels. If it
     * is NULL, neither is drawn. */
    const char *x_title;
};
void svg_plot(struct svg *svg, const struct svg_plot *plot);
double svg_plot_x(const struct svg_plot *plot, int64_t value);
double svg_plot_y(const struct svg_plot *plot, int64_t value);

struct svg_point {
    int64_t x, y; /* A y of SVG_GAP interrupts the line. */
};
#define SVG_GAP INT64_MIN

/* Each curve number has its own color, dash pattern and marker, so curves can be told apart
 * without color. The styles repeat after SVG_CURVES. */
#define SVG_CURVES  8
#define SVG_LINE    1u
#define SVG_MARKERS 2u /* Draws a marker at each point, which suits short series. */
#define SVG_AREA    4u /* Fills the enclosed area with a light shade of the curve's color. */
void svg_curve(struct svg *svg, const struct svg_plot *plot, unsigned curve_index,
               const struct svg_point *points, size_t count, unsigned style_flags);
/* Draws the curves' names in rows that are `width` pixels wide. y is the first row's baseline. */
void svg_legend(struct svg *svg, double x, double y, double width, const char *const *names,
                uint32_t count, unsigned style_flags);
/* Returns the number of rows in the legend, each SVG_LINE_HEIGHT pixels high. */
uint32_t svg_legend_rows(double width, const char *const *names, uint32_t count);

#endif
