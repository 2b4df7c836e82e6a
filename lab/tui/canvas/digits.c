/* Large digits, made of dots. A dot is half a cell high. */
#include "lab/tui/canvas/canvas.h"

#include <stddef.h>
#include <string.h>

#define DOT_ROWS 6 /* Only the comma reaches the last row. */

struct glyph {
    char sign;
    const char *dots[DOT_ROWS];
    const char *ascii[CANVAS_DIGIT_ROWS]; /* Three rows of ASCII are too coarse for dots. */
};

/* All digits are equally wide, so nothing moves aside while a number runs. */
static const struct glyph glyphs[] = {
    {'0', {" ## ", "#  #", "#  #", "#  #", " ## "}, {" _ ", "| |", "|_|"}},
    {'1', {"  # ", " ## ", "  # ", "  # ", " ###"}, {"", " | ", " | "}},
    {'2', {"### ", "   #", " ## ", "#   ", "####"}, {" _ ", " _|", "|_ "}},
    {'3', {"### ", "   #", " ## ", "   #", "### "}, {" _ ", " _|", " _|"}},
    {'4', {"#  #", "#  #", "####", "   #", "   #"}, {"", "|_|", "  |"}},
    {'5', {"####", "#   ", "### ", "   #", "### "}, {" _ ", "|_ ", " _|"}},
    {'6', {" ## ", "#   ", "### ", "#  #", " ## "}, {" _ ", "|_ ", "|_|"}},
    {'7', {"####", "   #", "  # ", " #  ", " #  "}, {" _ ", "  |", "  |"}},
    {'8', {" ## ", "#  #", " ## ", "#  #", " ## "}, {" _ ", "|_|", "|_|"}},
    {'9', {" ## ", "#  #", " ###", "   #", " ## "}, {" _ ", "|_|", " _|"}},
    {',', {" ", " ", " ", " ", "#", "#"}, {"", "", ","}},
    {'.', {" ", " ", " ", " ", "#"}, {"", "", "."}},
};

static const struct glyph *glyph_of(char sign)
{
    for (size_t i = 0; i < sizeof glyphs / sizeof *glyphs; i++)
        if (glyphs[i].sign == sign)
            return &glyphs[i];
    return NULL;
}

static int glyph_width(const struct glyph *glyph)
{
    return (int)strlen(glyph->dots[0]);
}

int canvas_digits_width(const char *number)
{
    int width = 0;
    for (; *number; number++) {
        const struct glyph *glyph = glyph_of(*number);
        if (!glyph)
            return 0;
        width += glyph_width(glyph) + (width > 0);
    }
    return width;
}

static bool has_dot(const struct glyph *glyph, int row, int column)
{
    return glyph->dots[row] && glyph->dots[row][column] == '#';
}

static void draw_glyph(struct canvas *canvas, int row, int column, enum style style,
                       const struct glyph *glyph)
{
    static const char *const halves[2][2] = {{" ", "▄"}, {"▀", "█"}};
    for (int y = 0; y < CANVAS_DIGIT_ROWS; y++) {
        if (canvas->ascii)
            canvas_write(canvas, row + y, column, 0, style | STYLE_BOLD, glyph->ascii[y]);
        for (int x = 0; !canvas->ascii && x < glyph_width(glyph); x++)
            canvas_write(canvas, row + y, column + x, 0, style,
                         halves[has_dot(glyph, 2 * y, x)][has_dot(glyph, 2 * y + 1, x)]);
    }
}

int canvas_digits(struct canvas *canvas, int row, int column, enum style style, const char *number)
{
    const int width = canvas_digits_width(number), end = column + width;
    if (width == 0 || end > canvas->columns)
        return canvas_write(canvas, row + CANVAS_DIGIT_ROWS / 2, column, 0, style | STYLE_BOLD,
                            number);

    for (; *number; number++) {
        const struct glyph *glyph = glyph_of(*number);
        draw_glyph(canvas, row, column, style, glyph);
        column += glyph_width(glyph) + 1;
    }
    return end;
}
