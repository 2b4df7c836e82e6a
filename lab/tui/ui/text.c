/* Measures, wraps and draws styled strings. */
#include "lab/tui/ui/text.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "lab/tui/canvas/grapheme.h"

#define MARKS "\x01\x02\x03\x04\x0e\x0f"
enum {
    STRONG_BEGIN = 1,
    CODE_BEGIN = 3,
    CODE_END = 4,
    SPAN_BEGIN = 0x0e,
    MAX_DEPTH = 6,
    RUN_BYTES = 2048
};

/* The styles of the open spans.  They last from one line of a paragraph to the next. */
struct pen {
    enum style styles[MAX_DEPTH];
    int depth;
};

/* Applies the mark at `text`, and returns what follows it. */
static const char *apply_mark(struct pen *pen, const char *text)
{
    char mark = *text++;
    unsigned style = mark == STRONG_BEGIN ? STYLE_STRONG : STYLE_CODE;
    if (mark == SPAN_BEGIN && *text >= 'A' && (*text - 'A') % STYLE_BOLD < STYLE_COUNT)
        style = (unsigned)(*text++ - 'A');
    if (mark != SPAN_BEGIN && mark != STRONG_BEGIN && mark != CODE_BEGIN)
        pen->depth -= pen->depth > 0;
    else if (pen->depth + 1 < MAX_DEPTH)
        pen->styles[++pen->depth] = (enum style)style;
    return text;
}

static bool is_mark(char byte)
{
    return byte && strchr(MARKS, byte);
}

/* Returns the end of the longest prefix that fits into `*columns`, and leaves its width there. */
static const char *measure_prefix(const char *text, const char *end, int *columns)
{
    struct pen pen = {0};
    int width = 0;
    while (text < end) {
        struct grapheme grapheme = {.width = 0};
        const char *next = is_mark(*text) ? apply_mark(&pen, text) : grapheme_next(text, &grapheme);
        if (width + grapheme.width > *columns)
            break;
        width += grapheme.width;
        text = next;
    }
    *columns = width;
    return text;
}

static int span_width(const char *text, const char *end)
{
    int columns = INT16_MAX;
    measure_prefix(text, end, &columns);
    return columns;
}

int ui_width(const char *text)
{
    return text ? span_width(text, text + strlen(text)) : 0;
}

/* A row outside the canvas draws nothing, but still moves the pen. */
static int draw_span(struct canvas *canvas, int row, int column, int limit, struct pen *pen,
                     const char *text, const char *end)
{
    char run[RUN_BYTES];
    while (text < end) {
        if (is_mark(*text)) {
            text = apply_mark(pen, text);
            continue;
        }
        size_t bytes = 0;
        while (text + bytes < end && bytes + 1 < sizeof run && !is_mark(text[bytes]))
            bytes++;
        memcpy(run, text, bytes);
        run[bytes] = 0;
        column = canvas_write(canvas, row, column, limit, pen->styles[pen->depth], run);
        text += bytes;
    }
    return column;
}

int ui_text(struct canvas *canvas, int row, int column, int limit, enum style style,
            const char *text)
{
    struct pen pen = {{style}, 0};
    return text ? draw_span(canvas, row, column, limit, &pen, text, text + strlen(text)) : column;
}

int ui_printf(struct canvas *canvas, int row, int column, int limit, enum style style,
              const char *format, ...)
{
    char text[RUN_BYTES];
    va_list arguments;
    va_start(arguments, format);
    int length = vsnprintf(text, sizeof text, format, arguments);
    va_end(arguments);
    return length < 0 ? column : ui_text(canvas, row, column, limit, style, text);
}

/* Moves a break back to the start of the number that it would split. */
static const char *break_before_number(const char *text, const char *at)
{
    if (*at && strchr("0123456789,.", *at))
        while (at > text && strchr("0123456789,.", at[-1]))
            at--;
    return at;
}

int ui_text_ellipsis(struct canvas *canvas, int row, int column, int limit, enum style style,
                     const char *text)
{
    struct pen pen = {{style}, 0};
    int room = (limit > 0 ? ui_min(limit, canvas->columns) : canvas->columns) - column - 2;
    if (ui_width(text) <= room + 2)
        return ui_text(canvas, row, column, limit, style, text);
    if (room < 1)
        return column;
    const char *end = break_before_number(text, measure_prefix(text, text + strlen(text), &room));
    column = draw_span(canvas, row, column, limit, &pen, text, end);
    return canvas_write(canvas, row, column, limit, style, "..");
}

int ui_right(struct canvas *canvas, int row, int end, enum style style, const char *text)
{
    int column = ui_max(0, end - ui_width(text));
    ui_text(canvas, row, column, end, style, text);
    return column;
}

void ui_center(struct canvas *canvas, int row, int column, int columns, enum style style,
               const char *text)
{
    ui_text(canvas, row, column + ui_max(0, columns - ui_width(text)) / 2, column + columns, style,
            text);
}

void ui_repeat(struct canvas *canvas, int row, int column, int count, enum style style,
               const char *glyph)
{
    for (int i = 0; i < count; i++)
        canvas_write(canvas, row, column + i, 0, style, glyph);
}

const char *ui_fit(int columns, const char *const *texts, size_t count)
{
    for (size_t i = 0; i < count; i++)
        if (texts[i] && ui_width(texts[i]) <= columns)
            return texts[i];
    return "";
}

/* Inline code stays on one line if it fits, because users retype it. */
static const char *word_end(const char *word, int columns)
{
    const char *end = canvas_word_end(word);
    const char *code = memchr(word, CODE_BEGIN, (size_t)(end - word));
    const char *code_end = code ? code + strcspn(code, "\x04\n") : end;
    if (code_end < end || *code_end != CODE_END)
        return end;
    code_end = canvas_word_end(code_end);
    return span_width(word, code_end) <= columns ? code_end : end;
}

/* Returns the end of the first line, which always has at least one grapheme or is empty. */
static const char *line_end(const char *text, int columns)
{
    const char *end = text;
    for (int width = 0; *end && *end != '\n';) {
        const char *next = word_end(end + strspn(end, " "), columns);
        width += span_width(end, next);
        if (width <= columns) {
            end = next;
        } else if (end > text) {
            break;
        } else {
            const char *cut = measure_prefix(text, next, &columns),
                       *safe = break_before_number(text, cut);
            return safe > text ? safe : cut;
        }
    }
    return end;
}

/* Returns an earlier end for a line that would leave a single word for the paragraph's last line.
 * The last word of this line then joins it, so the number of lines stays the same. */
static const char *avoid_orphan_word(const char *text, const char *end, int columns)
{
    const char *last = end + strspn(end, " "), *last_end = word_end(last, columns);
    if (last == end || last == last_end || (*last_end && *last_end != '\n'))
        return end;
    const char *before = text;
    int words = 0;
    for (const char *at = text; at < end; at = word_end(at + strspn(at, " "), columns), words++)
        before = at;
    return words > 2 && span_width(before, last_end) <= columns ? before : end;
}

/* `url` points into the text, and is NULL if that has no link. */
static int draw_paragraph(struct canvas *canvas, struct rect area, int first_line, enum style style,
                          const char *text, const char *url)
{
    struct pen pen = {{style}, 0};
    int line = 0;
    for (; text && *text; line++) {
        const char *end = line_end(text, ui_max(2, area.columns));
        if (canvas)
            end = avoid_orphan_word(text, end, area.columns);
        bool visible = line >= first_line && line - first_line < area.rows;
        const int row = visible ? area.row + line - first_line : -1;
        if (canvas)
            draw_span(canvas, row, area.column, area.column + area.columns, &pen, text, end);
        if (canvas && url && url < end) {
            const char *start = url > text ? url : text;
            canvas_link(canvas, row, area.column + span_width(text, start), span_width(start, end),
                        url);
        }
        text = end + strspn(end, " ");
        text += *text == '\n';
    }
    return line;
}

int ui_paragraph(struct canvas *canvas, struct rect area, int first_line, enum style style,
                 const char *text)
{
    return draw_paragraph(canvas, area, first_line, style, text, NULL);
}

int ui_paragraph_with_link(struct canvas *canvas, struct rect area, enum style style,
                           const char *text, const char *url)
{
    /* A text that was cut off at the end of its buffer has no link. */
    const size_t bytes = strlen(text), url_bytes = strlen(url);
    const bool has_url = bytes >= url_bytes && strcmp(text + bytes - url_bytes, url) == 0;
    return draw_paragraph(canvas, area, 0, style, text, has_url ? text + bytes - url_bytes : NULL);
}

int ui_paragraph_rows(int columns, const char *text)
{
    return ui_paragraph(NULL, (struct rect){.columns = columns}, 0, STYLE_TEXT, text);
}

void ui_unstyled(char *to, size_t bytes, const char *text)
{
    struct pen pen = {0};
    size_t used = 0;
    while (text && *text && used + 1 < bytes) {
        if (is_mark(*text))
            text = apply_mark(&pen, text);
        else
            to[used++] = *text++;
    }
    to[used] = 0;
}

bool ui_part_begin(struct canvas *subcanvas, const struct canvas *canvas, struct rect area)
{
    if (area.rows < 1 || area.columns < 1 || !canvas_init(subcanvas, area.rows, area.columns))
        return false;
    subcanvas->large = canvas->large;
    subcanvas->phone = canvas->phone;
    subcanvas->flat = canvas->flat;
    subcanvas->ascii = canvas->ascii;
    subcanvas->parts = canvas->parts;
    subcanvas->origin_row = canvas->origin_row + area.row;
    subcanvas->origin_column = canvas->origin_column + area.column;
    return true;
}

void ui_part_end(struct canvas *subcanvas, struct canvas *canvas, struct rect area)
{
    canvas_paste(canvas, area.row, area.column, subcanvas);
    canvas_release(subcanvas);
}
