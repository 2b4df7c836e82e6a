/* Numbers that are seen in three seconds: dots, two to a cell in height, or one to a cell in ASCII.
 * On a large canvas a dot is two cells wide and one high: twice the size. */
#include "lab/tui/canvas/canvas.h"

#include <stddef.h>
#include <string.h>

enum { DOT_ROWS = 5, SMALL_ROWS = (DOT_ROWS + 1) / 2 };

struct glyph {
    char sign;
    signed char width;
    const char *dots[DOT_ROWS];
};

static const struct glyph glyphs[] = {
    {'0', 3, {"###", "# #", "# #", "# #", "###"}}, {'1', 3, {" # ", "## ", " # ", " # ", "###"}},
    {'2', 3, {"###", "  #", "###", "#  ", "###"}}, {'3', 3, {"###", "  #", "###", "  #", "###"}},
    {'4', 3, {"# #", "# #", "###", "  #", "  #"}}, {'5', 3, {"###", "#  ", "###", "  #", "###"}},
    {'6', 3, {"###", "#  ", "###", "# #", "###"}}, {'7', 3, {"###", "  #", "  #", "  #", "  #"}},
    {'8', 3, {"###", "# #", "###", "# #", "###"}}, {'9', 3, {"###", "# #", "###", "  #", "###"}},
    {',', 2, {"  ", "  ", "  ", " #", "# "}},      {'.', 1, {" ", " ", " ", " ", "#"}},
    {'%', 3, {"# #", "  #", " # ", "#  ", "# #"}}, {'-', 3, {"   ", "   ", "###", "   ", "   "}},
};

/* A 0 that stands alone looks like an empty box; so it is round, and a large one has a dot inside.
 * Among other digits a 0 is as wide as they are: nothing moves aside while a number runs. */
static const struct glyph alone[2] = {
    {'0', 4, {" ## ", "#  #", "#  #", "#  #", " ## "}},
    {'0', 8, {" ###### ", "##    ##", "## ## ##", "##    ##", " ###### "}},
};

static const struct glyph *glyph_of(char sign)
{
    for (size_t i = 0; i < sizeof glyphs / sizeof *glyphs; i++)
        if (glyphs[i].sign == sign)
            return &glyphs[i];
    return NULL;
}

int canvas_digits_rows(const struct canvas *canvas)
{
    return canvas->ascii || canvas->large ? DOT_ROWS : SMALL_ROWS;
}

/* Cells of the small digits. */
static int width_of(const char *number)
{
    int width = 0;
    if (strcmp(number, "0") == 0)
        return alone[0].width;
    for (; *number; number++) {
        const struct glyph *glyph = glyph_of(*number);
        if (glyph)
            width += glyph->width + (width > 0); /* one blank between */
    }
    return width;
}

/* What a dot is: so many cells wide; half a cell high, or a whole one. */
struct dots {
    int width;
    bool halves;
};

static const char *glyph_cell(const struct canvas *canvas, struct dots dots,
                              const struct glyph *glyph, int row, int column)
{
    static const char *const halves[2][2] = {{" ", "▄"}, {"▀", "█"}};
    if (!dots.halves)
        return glyph->dots[row][column] != '#' ? " " : canvas->ascii ? "#" : "█";
    bool upper = glyph->dots[2 * row][column] == '#';
    bool lower = 2 * row + 1 < DOT_ROWS && glyph->dots[2 * row + 1][column] == '#';
    return halves[upper][lower];
}

#define PART   80 /* columns: what is narrower stands beside something else */
#define BESIDE 10 /* columns for the unit behind it */

/* A number that would take more than half of the screen's width stays small; it ends in the same
 * row. */
static struct dots dots_of(const struct canvas *canvas, int column, const char *number)
{
    int room = canvas->columns < PART ? canvas->columns - BESIDE : canvas->columns / 2;
    int width = 2 * width_of(number);
    bool large = canvas->large && width <= room && column + width <= canvas->columns;
    return (struct dots){large ? 2 : 1, !large && !canvas->ascii};
}

static int draw_glyph(struct canvas *canvas, int row, int column, enum style style,
                      struct dots dots, const struct glyph *glyph)
{
    int rows = dots.halves ? SMALL_ROWS : DOT_ROWS, columns = glyph->width * dots.width;
    for (int y = 0; y < rows; y++)
        for (int x = 0; x < columns; x++)
            canvas_write(canvas, row + y, column + x, 0, style,
                         glyph_cell(canvas, dots, glyph, y, x / dots.width));
    return column + columns;
}

int canvas_digits(struct canvas *canvas, int row, int column, enum style style, const char *number)
{
    struct dots dots = dots_of(canvas, column, number);
    int last = row + canvas_digits_rows(canvas) - 1, after = column;
    if (!width_of(number) || /* "counting" */
        last >= canvas->rows || column + width_of(number) * dots.width > canvas->columns)
        return canvas_write(canvas, last < canvas->rows ? last : canvas->rows - 1, column, 0, style,
                            number);
    row = last + 1 - (dots.halves ? SMALL_ROWS : DOT_ROWS);
    if (strcmp(number, "0") == 0)
        return draw_glyph(canvas, row, column, style, (struct dots){1, dots.halves},
                          &alone[dots.width - 1]);
    for (; *number; number++) {
        const struct glyph *glyph = glyph_of(*number);
        if (glyph) /* one blank between */
            after = draw_glyph(canvas, row, after + (after > column ? dots.width : 0), style, dots,
                               glyph);
    }
    return after;
}
