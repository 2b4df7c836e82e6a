/*
 * Styled text, and the rectangles that all widgets are drawn into.
 *
 * A string carries its own styles: UI_STRONG("%s") " orders".  The rest of it takes the style that
 * the caller passes.  The marks of lesson prose (**strong** and `code`) work in the same way.
 * Widgets know nothing about a world, and NULL is an empty string everywhere.
 */
#ifndef LAB_TUI_UI_TEXT_H
#define LAB_TUI_UI_TEXT_H

#include "lab/tui/canvas/canvas.h"

struct rect {
    int row, column, rows, columns;
};

static inline struct rect ui_whole(const struct canvas *canvas)
{
    return (struct rect){0, 0, canvas->rows, canvas->columns};
}

static inline int ui_min(int a, int b)
{
    return a < b ? a : b;
}

static inline int ui_max(int a, int b)
{
    return a > b ? a : b;
}

/* The letter after \x0e is 'A' plus the style, so a lowercase letter is bold.  Spans may nest. */
#define UI_SPAN(letter, text) "\x0e" letter text "\x0f"
#define UI_TEXT(text)         UI_SPAN("A", text)
#define UI_STRONG(text)       UI_SPAN("B", text)
#define UI_MUTED(text)        UI_SPAN("C", text)
#define UI_YOU(text)          UI_SPAN("d", text)
#define UI_FLOW(text)         UI_SPAN("E", text)
#define UI_GOOD(text)         UI_SPAN("F", text)
#define UI_WARN(text)         UI_SPAN("G", text)
#define UI_BAD(text)          UI_SPAN("H", text)
#define UI_CODE(text)         UI_SPAN("I", text)
#define UI_LINE(text)         UI_SPAN("J", text)
#define UI_GOOD_BOLD(text)    UI_SPAN("f", text)
#define UI_WARN_BOLD(text)    UI_SPAN("g", text)
#define UI_BAD_BOLD(text)     UI_SPAN("h", text)
#define UI_HIDDEN             UI_YOU("?")
/* For a style that is chosen at run time: printf(UI_STYLED("%s"), UI_LETTER(style), text). */
#define UI_STYLED(text)  UI_SPAN("%c", text)
#define UI_LETTER(style) ((char)('A' + (style)))

int ui_width(const char *text);

/* Writes one line up to the column `limit` (or the canvas's edge if it is 0), and returns the
 * column after it. If the text does not fit, the cell is marked as flawed, which tests detect. */
int ui_text(struct canvas *canvas, int row, int column, int limit, enum style style,
            const char *text);
int ui_printf(struct canvas *canvas, int row, int column, int limit, enum style style,
              const char *format, ...) __attribute__((format(printf, 6, 7)));
/* The same for text that may be shortened, such as a title in a list.  It then ends with "..". */
int ui_text_ellipsis(struct canvas *canvas, int row, int column, int limit, enum style style,
                     const char *text);
/* Writes text that ends before the column `end`, and returns its first column. */
int ui_right(struct canvas *canvas, int row, int end, enum style style, const char *text);
void ui_center(struct canvas *canvas, int row, int column, int columns, enum style style,
               const char *text);
void ui_repeat(struct canvas *canvas, int row, int column, int count, enum style style,
               const char *glyph);

/* Returns the first of the strings that fits, or "": UI_FIT(columns, longer, shorter). */
#define UI_FIT(columns, ...)                                                                       \
    ui_fit(columns, (const char *const[]){__VA_ARGS__},                                            \
           sizeof((const char *const[]){__VA_ARGS__}) / sizeof(const char *))
const char *ui_fit(int columns, const char *const *texts, size_t count);

/* Wraps text at spaces and newlines, and draws the lines from `first_line` on that fit into the
 * area.  Returns the number of all lines. */
int ui_paragraph(struct canvas *canvas, struct rect area, int first_line, enum style style,
                 const char *text);
/* Draws a paragraph that ends with `url`, and makes that end a link on each of its rows. */
int ui_paragraph_with_link(struct canvas *canvas, struct rect area, enum style style,
                           const char *text, const char *url);
int ui_paragraph_rows(int columns, const char *text);

/* Copies the text without its styles. */
void ui_unstyled(char *to, size_t bytes, const char *text);

/* Opens a blank canvas with the display flags of `canvas`, for code that draws from 0,0.
 * ui_part_end copies it into the area and frees it. Returns false if the area is empty. */
bool ui_part_begin(struct canvas *subcanvas, const struct canvas *canvas, struct rect area);
void ui_part_end(struct canvas *subcanvas, struct canvas *canvas, struct rect area);

#endif
