/* The grid of cells: writing text into it, reading rows out of it. */
#include "lab/tui/canvas/canvas.h"

#include <stdlib.h>
#include <string.h>

#include "lab/tui/canvas/grapheme.h"
#include "sim/engine/ascii.h"

#define FIRST_OF_HANGUL 0xea /* in UTF-8 */

_Static_assert(sizeof((struct cell *)0)->bytes == GRAPHEME_BYTES, "a cell holds a grapheme");

static struct cell *cell_at(const struct canvas *canvas, int row, int column)
{
    return canvas->cells + (size_t)row * (size_t)canvas->columns + column;
}

static void set_blank(struct cell *cell)
{
    *cell = (struct cell){.bytes = " ", .width = 1, .background = cell->background};
}

bool canvas_init(struct canvas *canvas, int rows, int columns)
{
    memset(canvas, 0, sizeof *canvas);
    return canvas_resize(canvas, rows, columns);
}

void canvas_release(struct canvas *canvas)
{
    free(canvas->cells);
    free(canvas->urls);
    memset(canvas, 0, sizeof *canvas);
}

bool canvas_resize(struct canvas *canvas, int rows, int columns)
{
    rows = rows < 1 ? 1 : rows;
    columns = columns < 1 ? 1 : columns;
    struct cell *cells = calloc((size_t)rows * (size_t)columns, sizeof *cells);
    if (!cells)
        return false;
    free(canvas->cells);
    canvas->cells = cells;
    canvas->rows = rows;
    canvas->columns = columns;
    canvas->large = columns >= CANVAS_LARGE_COLUMNS && rows >= CANVAS_LARGE_ROWS;
    canvas->phone = columns < CANVAS_PHONE_COLUMNS;
    canvas_clear(canvas);
    return true;
}

void canvas_clear(struct canvas *canvas)
{
    for (int column = 0; column < canvas->columns; column++)
        canvas->cells[column] = (struct cell){.bytes = " ", .width = 1, .background = STYLE_BASE};
    for (int row = 1; row < canvas->rows; row++)
        memcpy(cell_at(canvas, row, 0), canvas->cells,
               (size_t)canvas->columns * sizeof(struct cell));
    canvas->cursor_row = -1;
    canvas->cursor_column = -1;
    canvas->scroll_most = 0;
    canvas->url_bytes = 0;
    canvas->legends = 0;
}

void canvas_scrolls(struct canvas *canvas, int lines, int seen)
{
    canvas->scroll_most = lines > seen ? (uint32_t)(lines - seen) : 0;
}

/* All cells of the number that this one holds a part of; the first of them. */
static int blank_number(struct canvas *canvas, int row, int column)
{
    struct cell *cells = cell_at(canvas, row, 0);
    int first = column, after = column + 1;
    while (cells[first].joined)
        first--;
    while (after < canvas->columns && cells[after].joined)
        after++;
    for (int at = first; at < after; at++)
        set_blank(&cells[at]);
    return first;
}

/* The cell is written over: what else there is of its number goes, too. */
static void break_number(struct canvas *canvas, int row, int column)
{
    const struct cell *cell = cell_at(canvas, row, column);
    if (cell->joined || (column + 1 < canvas->columns && cell[1].joined))
        blank_number(canvas, row, column);
}

/* A letter, a digit or a syllable. */
static bool is_read(const char *bytes, int width)
{
    return width == 2 || (*bytes != 'x' && ascii_is_alnum(*bytes));
}

/* A wide sign of which one half is written over loses the other half too. */
static void put(struct canvas *canvas, int row, int column, enum style style,
                const struct grapheme *grapheme)
{
    struct cell *cell = cell_at(canvas, row, column);
    int after = column + grapheme->width;
    bool covers = is_read(cell->bytes, cell->width) && *grapheme->bytes != ' ' &&
                  strcmp(cell->bytes, grapheme->bytes) != 0;
    for (int at = column; at < after; at++)
        break_number(canvas, row, at);
    if (cell->width == 0 && column > 0)
        set_blank(cell - 1);
    if (after < canvas->columns && cell[grapheme->width].width == 0)
        set_blank(cell + grapheme->width);
    memcpy(cell->bytes, grapheme->bytes, sizeof cell->bytes);
    cell->width = grapheme->width;
    cell->style = (uint8_t)(style % STYLE_BOLD);
    cell->bold = style & STYLE_BOLD;
    cell->joined = false;
    cell->flaw = covers ? FLAW_COVERS : FLAW_NONE;
    cell->spot_kind = SPOT_NONE;
    cell->spot_value = 0;
    if (grapheme->width == 2)
        cell[1] =
            (struct cell){.style = cell->style, .background = cell->background, .bold = cell->bold};
}

void canvas_fill(struct canvas *canvas, int row, int column, int rows, int columns,
                 enum style background)
{
    static const struct grapheme space = {" ", 1};
    for (int y = row > 0 ? row : 0; y < row + rows && y < canvas->rows; y++)
        for (int x = column > 0 ? column : 0; x < column + columns && x < canvas->columns; x++) {
            put(canvas, y, x, STYLE_TEXT, &space);
            cell_at(canvas, y, x)->background = (uint8_t)background;
        }
}

/* `rest` had no room behind the column. */
static void note_cut(struct canvas *canvas, int row, int column, const char *rest, bool in_number)
{
    const char *word = rest + strspn(rest, " ");
    if (in_number || ascii_is_alnum(*word) || (unsigned char)*word >= FIRST_OF_HANGUL)
        cell_at(canvas, row, column)->flaw =
            in_number || strpbrk(word, "0123456789") ? FLAW_NUMBER_CUT : FLAW_WORDS_CUT;
}

int canvas_write(struct canvas *canvas, int row, int column, int limit, enum style style,
                 const char *text)
{
    int end = limit > 0 && limit < canvas->columns ? limit : canvas->columns;
    const char *number = text; /* its end */
    if (row < 0 || row >= canvas->rows || column < 0)
        return column;
    while (*text && column < end) {
        struct grapheme grapheme;
        bool joined = text < number;
        if (!joined)
            number = grapheme_number_end(text);
        const char *next = grapheme_next(text, &grapheme);
        if (canvas->ascii)
            grapheme_to_ascii(&grapheme);
        if (column + grapheme.width > end)
            break;
        text = next;
        if (grapheme.width == 0)
            continue;
        put(canvas, row, column, style, &grapheme);
        cell_at(canvas, row, column)->joined = joined;
        column += grapheme.width;
    }
    bool in_number = text < number;
    if (in_number)
        column = blank_number(canvas, row, column - 1);
    if (*text)
        note_cut(canvas, row, end - 1, text, in_number);
    return column;
}

static bool is_blank(const struct canvas *canvas, int row, int column, int end)
{
    for (; column < end; column++)
        if (strcmp(cell_at(canvas, row, column)->bytes, " ") != 0)
            return false;
    return true;
}

bool canvas_is_blank(const struct canvas *canvas, int row, int column)
{
    return is_blank(canvas, row, column, canvas->columns);
}

void canvas_paste(struct canvas *canvas, int row, int column, const struct canvas *part)
{
    int rows = canvas->rows - row < part->rows ? canvas->rows - row : part->rows;
    int columns =
        canvas->columns - column < part->columns ? canvas->columns - column : part->columns;
    for (int i = 0; i < rows && columns > 0; i++)
        memcpy(cell_at(canvas, row + i, column), cell_at(part, i, 0),
               (size_t)columns * sizeof *part->cells);

    /* The value of a link's spot is an offset into the URLs of its own canvas. */
    for (int i = 0; part->url_bytes && i < rows; i++)
        for (int k = 0; k < columns; k++) {
            const char *url = canvas_get_url(part, canvas_spot_at(part, i, k));
            if (url)
                canvas_link(canvas, row + i, column + k, 1, url);
        }

    canvas->legends |= part->legends;
    if (part->cursor_row < 0)
        return;
    canvas->cursor_row = row + part->cursor_row;
    canvas->cursor_column = column + part->cursor_column;
}

void canvas_row(const struct canvas *canvas, int row, char *to, size_t bytes)
{
    size_t length = 0, kept = 0;
    if (bytes == 0)
        return;
    for (int column = 0; row >= 0 && row < canvas->rows && column < canvas->columns; column++) {
        const struct cell *cell = cell_at(canvas, row, column);
        size_t size = strlen(cell->bytes);
        if (length + size >= bytes)
            break;
        memcpy(to + length, cell->bytes, size);
        length += size;
        if (size > 0 && strcmp(cell->bytes, " ") != 0)
            kept = length;
    }
    to[kept] = '\0';
}
