/*
 * Converts terminal cells to SVG. Box-drawing lines, bars and dots are drawn as shapes, because
 * fonts leave gaps between them.
 */
#include "lab/output/export/run_chart_world.h"

#include <string.h>

chart_world_capture_fn *chart_world_capture;

#define CELL_WIDTH    11.0
#define CELL_HEIGHT   24.0
#define CELL_SIZE     18
#define HEADER_HEIGHT (2 * SVG_LINE_HEIGHT + 24)
#define VITAL_WIDTH   400

static const char *colour_of(enum style style)
{
    static const char *const colours[STYLE_COUNT] = {
        [STYLE_MUTED] = SVG_DIM, [STYLE_LINE] = SVG_DIM,     [STYLE_RAISED] = SVG_GRID,
        [STYLE_GOOD] = SVG_SAFE, [STYLE_WARN] = SVG_WAITING, [STYLE_BAD] = SVG_LOST,
        [STYLE_FLOW] = SVG_FLOW, [STYLE_YOU] = SVG_GUESS};
    return colours[style] ? colours[style] : SVG_TEXT_COLOUR;
}

enum { LEFT = 1, RIGHT = 2, UP = 4, DOWN = 8, BAR = 16, DOT = 32, DASH = 64 };

/* Returns the shape bits for a character, or 0 if it is ordinary text. */
static unsigned shape_of(const char *sign)
{
    static const struct {
        const char *glyph;
        unsigned shape;
    } shapes[] = {{"─", LEFT | RIGHT},
                  {"│", UP | DOWN},
                  {"╭", RIGHT | DOWN},
                  {"╮", LEFT | DOWN},
                  {"╰", RIGHT | UP},
                  {"╯", LEFT | UP},
                  {"├", UP | DOWN | RIGHT},
                  {"┤", UP | DOWN | LEFT},
                  {"┬", LEFT | RIGHT | DOWN},
                  {"┴", LEFT | RIGHT | UP},
                  {"┼", LEFT | RIGHT | UP | DOWN},
                  {"━", BAR},
                  {"●", DOT},
                  {"╌", DASH}};
    for (size_t i = 0; i < sizeof shapes / sizeof *shapes; i++)
        if (strcmp(shapes[i].glyph, sign) == 0)
            return shapes[i].shape;
    return 0;
}

/* Draws a run of `cells` equal cells that starts at x. y is their vertical center. */
static void shape_draw(struct svg *svg, double x, double y, int cells, const struct cell *cell)
{
    unsigned shape = shape_of(cell->bytes);
    const char *colour = colour_of((enum style)cell->style);
    double middle = x + CELL_WIDTH / 2, end = x + cells * CELL_WIDTH;
    if (shape == BAR)
        svg_rect(svg, x, y - 3, end - x, 6, colour);
    if (shape == DASH)
        svg_line(svg, x, y, end, y, 2, colour, "5 6");
    if (shape == DOT) {
        svg_line(svg, x, y, end, y, 2, SVG_DIM, NULL);
        svg_rect(svg, middle - 4, y - 4, 8, 8, colour);
    }
    if (shape & (LEFT | RIGHT))
        svg_line(svg, shape & LEFT ? x : middle, y, shape & RIGHT ? end : middle, y, 2, colour,
                 NULL);
    if (shape & (UP | DOWN))
        svg_line(svg, middle, y - (shape & UP ? CELL_HEIGHT / 2 : 0), middle,
                 y + (shape & DOWN ? CELL_HEIGHT / 2 : 0), 2, colour, NULL);
}

static bool is_blank(const struct cell *cell)
{
    return strcmp(cell->bytes, " ") == 0;
}

/* Draws text of one style, up to two consecutive spaces or a shape. Returns the index of the
 * next cell. */
static int text_run_draw(struct svg *svg, double y, const struct cell *row, int from, int columns)
{
    char buffer[CHART_WORLD_COLUMNS * 4];
    struct text text = TEXT_CLEARED(buffer);
    int at = from;
    for (; at < columns && row[at].style == row[from].style && !shape_of(row[at].bytes); at++) {
        if (is_blank(&row[at]) &&
            (at + 1 == columns || is_blank(&row[at + 1]) || shape_of(row[at + 1].bytes)))
            break;
        text_add(&text, row[at].bytes);
    }
    if (text.used)
        svg_text(svg, SVG_MARGIN + from * CELL_WIDTH, y + CELL_SIZE * 0.35, SVG_START, CELL_SIZE,
                 colour_of((enum style)row[from].style), buffer);
    return at > from ? at : from + 1;
}

static void row_draw(struct svg *svg, double y, const struct cell *row, int columns)
{
    for (int at = 0, end; at < columns; at = end) {
        unsigned shape = shape_of(row[at].bytes);
        bool is_repeatable = shape == (LEFT | RIGHT) || shape == BAR || shape == DASH;
        for (end = at + 1; is_repeatable && end < columns && row[end].style == row[at].style &&
                           strcmp(row[end].bytes, row[at].bytes) == 0;)
            end++;
        if (shape)
            shape_draw(svg, SVG_MARGIN + at * CELL_WIDTH, y, end - at, &row[at]);
        else if (!is_blank(&row[at]))
            end = text_run_draw(svg, y, row, at, columns);
    }
}

double chart_world_height(const struct chart_world *world)
{
    return world->canvas.cells ? HEADER_HEIGHT + (world->canvas.rows + 1) * CELL_HEIGHT : 0;
}

void chart_world_draw(const struct chart_world *world, struct svg *svg, double top)
{
    const struct canvas *canvas = &world->canvas;
    double next_x = 0;
    if (!canvas->cells)
        return;
    svg_line(svg, SVG_MARGIN, top, SVG_MARGIN + canvas->columns * CELL_WIDTH, top, 1, SVG_GRID,
             NULL);
    svg_text(svg, SVG_MARGIN, top + SVG_LINE_HEIGHT, SVG_START, SVG_FONT_SIZE, SVG_TEXT_COLOUR,
             world->heading);
    for (int i = 0; i < CHART_VITALS; i++) {
        double x = SVG_MARGIN + i * VITAL_WIDTH > next_x ? SVG_MARGIN + i * VITAL_WIDTH : next_x;
        double value_x =
            x + svg_text_width(world->vitals[i].label, SVG_FONT_SIZE) + SVG_FONT_SIZE / 2.0;
        svg_text(svg, x, top + 2 * SVG_LINE_HEIGHT + 6, SVG_START, SVG_FONT_SIZE, SVG_DIM,
                 world->vitals[i].label);
        svg_text(svg, value_x, top + 2 * SVG_LINE_HEIGHT + 6, SVG_START, SVG_FONT_SIZE,
                 colour_of(world->vitals[i].style), world->vitals[i].value);
        next_x = value_x + svg_text_width(world->vitals[i].value, SVG_FONT_SIZE) + SVG_FONT_SIZE;
    }
    fputs("<g font-family=\"'DejaVu Sans Mono', Menlo, Consolas, D2Coding, NanumGothic, "
          "monospace\">\n",
          svg->file);
    for (int row = 0; row < canvas->rows; row++)
        row_draw(svg, top + HEADER_HEIGHT + (row + 0.5) * CELL_HEIGHT,
                 canvas->cells + (size_t)row * (size_t)canvas->columns, canvas->columns);
    fputs("</g>\n", svg->file);
}
