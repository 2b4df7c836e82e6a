/*
 * The screen of the browser build, which converts the changes in a canvas to escape sequences for
 * xterm.js.
 */
#include "lab/tui/term/screen.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "lab/tui/term/page/page.h"

enum { SCREEN_SIDE_MAX = 1000 }; /* Maximum rows or columns. */

static struct {
    bool open, send_all, ascii, mouse;
    struct palette palette;
    int rows, columns;
    struct canvas displayed;
    char unsent[65536];
    size_t unsent_bytes;
} screen = {.rows = 24, .columns = 80};

static void flush_page_output(void)
{
    if (screen.unsent_bytes)
        worker_show(screen.unsent, screen.unsent_bytes);
    screen.unsent_bytes = 0;
}

/* Buffers one character or escape sequence, which is never split between two flushes. */
static void write_page_output(const char *text)
{
    size_t bytes = strlen(text);
    if (screen.unsent_bytes + bytes > sizeof screen.unsent)
        flush_page_output();
    memcpy(screen.unsent + screen.unsent_bytes, text, bytes);
    screen.unsent_bytes += bytes;
}

static void write_cursor_position(int row, int column)
{
    char text[32];
    snprintf(text, sizeof text, "\033[%d;%dH", row + 1, column + 1);
    write_page_output(text);
}

static void write_pen_attributes(struct pen pen)
{
    char text[48];
    snprintf(text, sizeof text, "\033[0%s%s", pen.bold ? ";1" : "", pen.reverse ? ";7" : "");
    write_page_output(text);
    snprintf(text, sizeof text, ";38;5;%d;48;5;%dm", pen.foreground, pen.background);
    write_page_output(screen.palette.colors ? text : "m");
}

/* The page gives its own background the same theme. */
static void erase_all(void)
{
    write_page_output(screen_theme() == THEME_LIGHT ? "\033]11;white\a" : "\033]11;black\a");
    write_pen_attributes(
        palette_pen(screen.palette, &(struct cell){.width = 1, .background = STYLE_BASE}));
    write_page_output("\033[2J");
}

bool screen_set_locale(void)
{
    return true;
}

enum screen_error screen_open(const struct screen_options *options)
{
    const char *no_color_value = getenv("NO_COLOR");
    if (!canvas_init(&screen.displayed, screen.rows, screen.columns))
        return SCREEN_CANNOT_OPEN;
    screen.open = screen.send_all = true;
    screen.ascii = options->ascii;
    screen.palette.colors = options->no_color || (no_color_value && *no_color_value) ? 0 : 256;
    screen.mouse = !options->no_mouse;
    /* Enable the alternate screen and bracketed paste, disable line wrapping and the cursor, and
     * enable mouse reporting. */
    write_page_output("\033[?1049h\033[?7l\033[?25l\033[?2004h");
    write_page_output(screen.mouse ? "\033[?1000h\033[?1006h" : "");
    return SCREEN_OPENED;
}

void screen_error_text(enum screen_error, enum language language, char *to, size_t bytes)
{
    snprintf(to, bytes, "%s",
             tr(language, "not enough memory to draw the screen; close other tabs",
                "메모리가 부족해 화면을 그릴 수 없습니다. 다른 탭을 닫아 보세요"));
}

void screen_close(void)
{
    if (!screen.open)
        return;
    screen.open = false;
    canvas_release(&screen.displayed);
    write_page_output("\033[0m\033[?1000l\033[?1006l\033[?2004l\033[?25h\033[?7h\033[?1049l");
    flush_page_output();
}

bool screen_is_ascii(void)
{
    return screen.ascii;
}

bool screen_is_flat(void)
{
    return screen.palette.colors < 256;
}

void screen_set_theme(enum theme theme)
{
    screen.palette.theme = theme;
    screen.send_all = true;
}

enum theme screen_theme(void)
{
    return screen.palette.theme == THEME_LIGHT ? THEME_LIGHT : THEME_DARK;
}

bool screen_has_mouse(void)
{
    return screen.mouse;
}

void screen_size(int *rows, int *columns)
{
    *rows = screen.rows;
    *columns = screen.columns;
}

void screen_set_size(int rows, int columns)
{
    if (rows < 1 || columns < 1)
        return;
    screen.rows = rows < SCREEN_SIDE_MAX ? rows : SCREEN_SIDE_MAX;
    screen.columns = columns < SCREEN_SIDE_MAX ? columns : SCREEN_SIDE_MAX;
    screen.send_all = true;
}

void screen_redraw(void)
{
    screen.send_all = true;
}

/* Returns the canvas cell, or a blank outside the canvas or where a wide character would be cut
 * off. */
static const struct cell *cell_for(const struct canvas *canvas, int row, int column)
{
    static const struct cell blank = {.bytes = " ", .width = 1, .background = STYLE_BASE};
    if (row >= canvas->rows || column >= canvas->columns)
        return &blank;
    const struct cell *cell = canvas->cells + (size_t)row * (size_t)canvas->columns + column;
    return column + cell->width > screen.columns ? &blank : cell;
}

/* xterm.js may disagree with the lab about the width of an emoji or a grapheme of several code
 * points. */
static bool has_reliable_width(const struct cell *cell)
{
    const unsigned char first = (unsigned char)cell->bytes[0];
    const bool hangul = first >= 0xea && first <= 0xed;
    return strlen(cell->bytes) <= 3 && (cell->width == 1 || hangul);
}

/* As a foreground color, this means that nothing has been drawn yet. */
#define NO_PEN (DEFAULT_COLOR - 1)

static bool is_blank_cell(const struct cell *cell)
{
    return cell->bytes[0] == ' ' && !cell->bytes[1];
}

/* xterm.js creates an element for each run of one style, so a blank continues the run before it. */
static void continue_style_run(struct cell *cell, const struct cell *previous)
{
    if (!is_blank_cell(cell) || cell->background != previous->background || screen_is_flat())
        return;
    cell->style = previous->style;
    cell->bold = previous->bold;
}

static void show_row(const struct canvas *canvas, int row, struct pen *last)
{
    struct cell *displayed = screen.displayed.cells + (size_t)row * (size_t)screen.columns;
    int cursor = -1, text_end = screen.columns;
    while (text_end > 0 && is_blank_cell(cell_for(canvas, row, text_end - 1)))
        text_end--;
    for (int column = 0; column < screen.columns; column++) {
        struct cell wanted = *cell_for(canvas, row, column);
        if (column > 0 && column < text_end)
            continue_style_run(&wanted, &displayed[column - 1]);
        const struct cell *cell = &wanted;
        if (memcmp(&displayed[column], cell, sizeof *cell) == 0)
            continue;
        displayed[column] = *cell;
        if (cell->width == 0)
            continue;
        if (cursor != column)
            write_cursor_position(row, column);
        struct pen pen = palette_pen(screen.palette, cell);
        if (pen.foreground != last->foreground || pen.background != last->background ||
            pen.bold != last->bold || pen.reverse != last->reverse)
            write_pen_attributes(pen);
        *last = pen;
        if (cell->width > 1 && !has_reliable_width(cell))
            write_page_output("\033[2X"); /* Erase the old content of its second cell. */
        write_page_output(palette_glyph(screen.palette, cell));
        cursor = has_reliable_width(cell) ? column + cell->width : -1;
    }
}

void screen_show(const struct canvas *canvas)
{
    struct canvas *displayed = &screen.displayed;
    if (!screen.open || ((displayed->rows != screen.rows || displayed->columns != screen.columns) &&
                         !canvas_resize(displayed, screen.rows, screen.columns)))
        return;
    bool changed = screen.send_all || displayed->cursor_row != canvas->cursor_row ||
                   displayed->cursor_column != canvas->cursor_column;
    struct pen last = {.foreground = NO_PEN};
    if (screen.send_all) {
        canvas_clear(displayed);
        erase_all();
    }
    screen.send_all = false;
    for (int row = 0; row < screen.rows; row++)
        show_row(canvas, row, &last);
    displayed->cursor_row = canvas->cursor_row;
    displayed->cursor_column = canvas->cursor_column;
    if (!changed && last.foreground == NO_PEN)
        return;
    bool visible = canvas->cursor_row >= 0 && canvas->cursor_column >= 0;
    if (visible)
        write_cursor_position(canvas->cursor_row, canvas->cursor_column);
    /* Even a hidden cursor gets its own element, which would leave a seam in a chart. */
    write_page_output(visible ? "\033[?25h" : "\r\033[?25l");
    flush_page_output();
}
