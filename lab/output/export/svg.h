/*
 * Pictures as SVG files, for a slide or a page: text, lines, and plots with axes and a legend.
 *
 * They are white, so that they print and look the same everywhere, and have neither style sheet nor
 * script, which programs for slides do not read.  The same calls write the same bytes.
 *
 *     struct svg_axis x = svg_axis_of(UNIT_DURATION, 0, longest_ns, 8);
 *     struct svg_axis y = svg_axis_of(UNIT_COUNT, 0, most_lost, 5);
 *     double left = SVG_MARGIN + svg_axis_room(&y);
 *     struct svg_plot plot = {.left = left, .top = 170, .width = 1220 - left, .height = 450,
 *                             .x = x, .y = y, .title = "writes lost", .below = "fsync takes"};
 *     svg_open(&svg, file, 1280, 720, "What a slow disk costs");
 *     svg_legend(&svg, SVG_MARGIN, 100, 1200, names, 2, SVG_LINE | SVG_MARKS);
 *     svg_plot(&svg, &plot);
 *     svg_curve(&svg, &plot, 0, points, count, SVG_LINE | SVG_MARKS);
 *     svg_curve(&svg, &plot, 1, others, other_count, SVG_LINE | SVG_MARKS);
 *     svg_close(&svg);
 *
 * Places are pixels from the left and the top; y of a text is its base line.
 */
#ifndef LAB_OUTPUT_EXPORT_SVG_H
#define LAB_OUTPUT_EXPORT_SVG_H

#include <stdio.h>

#include "sim/engine/value.h"

/* At 1280 x 720 these can be read from the back of a room. */
#define SVG_SIZE       24 /* pixels: words and numbers */
#define SVG_TITLE_SIZE 34
#define SVG_ROW        34 /* from one line of words to the next */
#define SVG_MARGIN     40 /* at the left and the right */

#define SVG_INK  "#1f2328"
#define SVG_DIM  "#59636e" /* what is read second */
#define SVG_RULE "#d8dee4" /* lines of a grid */

/* The colours of the screen, with the same meanings, dark enough for white. */
#define SVG_SAFE  "#1a7f37"
#define SVG_WAITS "#b26a00"
#define SVG_GONE  "#cf222e"
#define SVG_MOVES "#0060a8"
#define SVG_GUESS "#6a3d9a"

struct svg {
    FILE *file;
    const char *const *colours; /* of the curves, SVG_CURVES of them; NULL: each has its own */
};

/* The title is drawn at the top left, in the first 60 pixels; NULL: no title. */
void svg_open(struct svg *svg, FILE *file, int width, int height, const char *title);
void svg_close(struct svg *svg); /* the file stays open */

enum svg_anchor { SVG_START, SVG_MIDDLE, SVG_END }; /* which end of a text stands at x */

/* Any words: markup in them is text, and signs that XML forbids become "?". */
void svg_text(struct svg *svg, double x, double y, enum svg_anchor anchor, int size,
              const char *colour, const char *words);
double svg_text_width(const char *words, int size); /* about: fonts differ */
/* The words, or as many of them as take `width` pixels and "…". */
void svg_text_cut(char *to, size_t bytes, const char *words, int size, double width);
/* `dash` as SVG has it ("8 6"); NULL: solid. */
void svg_line(struct svg *svg, double x1, double y1, double x2, double y2, double width,
              const char *colour, const char *dash);
void svg_rect(struct svg *svg, double x, double y, double width, double height, const char *colour);

/* --- plots ------------------------------------------------------------------------------------ */

struct svg_axis {
    enum unit unit; /* its values are written as the lab shows them: 1.5 s, 200 MB, 42,298 */
    int64_t from, to, step;
    const char *const *names; /* of the values 0, 1, ...: instead of numbers; NULL: numbers */
    bool exact;               /* as they are typed: 90min, 2h */
};
/* From a round value to a round one in at most `steps` round steps.  `to` may be lowered after it.
 */
struct svg_axis svg_axis_of(enum unit unit, int64_t least, int64_t most, unsigned steps);
/* From 0 to exactly this time: in seconds, or in minutes and hours. */
struct svg_axis svg_axis_of_time(uint64_t to_ns);
/* One place for each name, with half a step beside the first and the last. */
struct svg_axis svg_axis_named(const char *const *names, uint32_t count);
double svg_axis_room(const struct svg_axis *axis); /* that its words take left of a plot */

struct svg_plot {
    double left, top, width, height; /* of its grid; words stand around it */
    struct svg_axis x, y;
    const char *title; /* above it, SVG_ROW pixels: what y is; NULL nothing */
    const char *below; /* what x is, below its values: 2 * SVG_ROW pixels; NULL: no words below */
};
void svg_plot(struct svg *svg, const struct svg_plot *plot);
double svg_plot_x(const struct svg_plot *plot, int64_t value);
double svg_plot_y(const struct svg_plot *plot, int64_t value);

struct svg_point {
    int64_t x, y; /* y SVG_GAP: the line is interrupted */
};
#define SVG_GAP INT64_MIN

/* Curve `number` has its own colour, dashes and marks, so that nobody needs to see the colours;
 * after SVG_CURVES they begin again. */
#define SVG_CURVES 8
#define SVG_LINE   1u
#define SVG_MARKS  2u /* at each point: for few points */
#define SVG_AREA   4u /* what the line encloses is light in its colour */
void svg_curve(struct svg *svg, const struct svg_plot *plot, unsigned number,
               const struct svg_point *points, size_t count, unsigned how);
/* What each curve is, in rows of `width` pixels; y: the first row's base line. */
void svg_legend(struct svg *svg, double x, double y, double width, const char *const *names,
                uint32_t count, unsigned how);
/* So many rows of SVG_ROW pixels. */
uint32_t svg_legend_rows(double width, const char *const *names, uint32_t count);

#endif
