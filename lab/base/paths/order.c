/* The order in which the places of a shelf are offered: the file `order` in the shelf's folder. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "lab/base/files/input_file.h"
#include "lab/base/paths/places.h"

static size_t order_bytes_most(const char *beginning)
{
    (void)beginning;
    return 65536;
}

/* Of the program's own from `first` on, the one that is called so; `count`: none is. */
static uint32_t called(const struct content *places, uint32_t first, uint32_t count,
                       const char *name)
{
    for (uint32_t i = first; i < count && !places[i].own; i++) {
        char word[PLACE_BYTES];
        struct text text = TEXT(word);
        text_clear(&text);
        place_word(places[i].path, &text);
        if (strcmp(word, name) == 0)
            return i;
    }
    return count;
}

void places_order(enum shelf shelf, struct content *places, uint32_t count)
{
    char folder[PLACE_BYTES], path[PLACE_BYTES + sizeof "/order"], *rest = NULL;
    size_t bytes;
    uint32_t placed = 0;
    if (!places_home(shelf, folder))
        return;
    snprintf(path, sizeof path, "%s/order", folder);
    char *order = input_file_read(path, order_bytes_most, &bytes);
    if (!order)
        return;
    for (char *line = strtok_r(order, "\n", &rest); line; line = strtok_r(NULL, "\n", &rest)) {
        line[strcspn(line, "# \t\r")] = 0;
        uint32_t at = called(places, placed, count, line);
        if (at == count)
            continue;
        const struct content next = places[at];
        memmove(&places[placed + 1], &places[placed], (at - placed) * sizeof *places);
        places[placed++] = next;
    }
    free(order);
}
