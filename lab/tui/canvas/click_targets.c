/* Records the click target of each canvas cell and looks it up. */
#include "lab/tui/canvas/canvas.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

/* Hashes a name with FNV-1a, because a cell has no room for the name. Code that handles a click
 * compares the hashes of the known names. */
static int32_t hash_name(const char *name)
{
    uint32_t digest = 2166136261u;
    for (; *name; name++)
        digest = (digest ^ (unsigned char)*name) * 16777619u;
    return (int32_t)(digest >> 1);
}

struct spot spot_key(const char *label)
{
    bool is_key_range = label[0] >= '0' && label[0] <= '9' && label[1];
    return label[0] && !is_key_range ? (struct spot){SPOT_KEY, hash_name(label)} : (struct spot){0};
}

struct spot spot_part(const char *name)
{
    return (struct spot){SPOT_PART, hash_name(name)};
}

struct spot spot_row(int steps)
{
    return (struct spot){SPOT_ROW, steps};
}

bool spot_is(struct spot one, struct spot other)
{
    return one.kind == other.kind && one.value == other.value;
}

void canvas_spot(struct canvas *canvas, int row, int column, int rows, int columns,
                 struct spot spot)
{
    for (int y = row > 0 ? row : 0; y < row + rows && y < canvas->rows; y++)
        for (int x = column > 0 ? column : 0; x < column + columns && x < canvas->columns; x++) {
            struct cell *cell = canvas->cells + (size_t)y * (size_t)canvas->columns + x;
            cell->spot_kind = (uint8_t)spot.kind;
            cell->spot_value = spot.value;
        }
}

struct spot canvas_spot_at(const struct canvas *canvas, int row, int column)
{
    if (row < 0 || row >= canvas->rows || column < 0 || column >= canvas->columns)
        return (struct spot){0};
    const struct cell *cell = canvas->cells + (size_t)row * (size_t)canvas->columns + column;
    return (struct spot){(enum spot_kind)cell->spot_kind, cell->spot_value};
}

/* Returns no spot if there is no memory for the URL. */
static struct spot canvas_store_url(struct canvas *canvas, const char *url)
{
    size_t offset = 0;
    while (offset < canvas->url_bytes && strcmp(canvas->urls + offset, url) != 0)
        offset += strlen(canvas->urls + offset) + 1;

    if (offset == canvas->url_bytes) {
        const size_t bytes = strlen(url) + 1;
        char *urls = realloc(canvas->urls, offset + bytes);
        if (!urls)
            return (struct spot){0};
        memcpy(urls + offset, url, bytes);
        canvas->urls = urls;
        canvas->url_bytes += bytes;
    }
    return (struct spot){SPOT_LINK, (int32_t)offset};
}

void canvas_link(struct canvas *canvas, int row, int column, int columns, const char *url)
{
    if (strncmp(url, "https://", 8) == 0 || strncmp(url, "http://", 7) == 0)
        canvas_spot(canvas, row, column, 1, columns, canvas_store_url(canvas, url));
}

const char *canvas_get_url(const struct canvas *canvas, struct spot spot)
{
    if (spot.kind != SPOT_LINK)
        return NULL;
    assert(spot.value >= 0 && (size_t)spot.value < canvas->url_bytes);
    return canvas->urls + spot.value;
}

static bool is_name_character(const struct cell *cell)
{
    return strspn(cell->bytes,
                  "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_") == 1;
}

void canvas_name_at(const struct canvas *canvas, int row, int column, char *to, size_t bytes)
{
    size_t used = 0;
    to[0] = 0;
    if (row < 0 || row >= canvas->rows || column < 0 || column >= canvas->columns)
        return;
    const struct cell *cells = canvas->cells + (size_t)row * (size_t)canvas->columns;
    while (column > 0 && is_name_character(&cells[column]) && is_name_character(&cells[column - 1]))
        column--;
    for (; column < canvas->columns && is_name_character(&cells[column]) && used + 1 < bytes;
         column++)
        to[used++] = cells[column].bytes[0];
    to[used] = 0;
}
