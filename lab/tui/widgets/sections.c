/* Widgets one below the other, as a table of boxes. */
#include "lab/tui/widgets/sections.h"

#define SECTION_BOXES 3

struct section section_of_strip(const struct strip *strip, int rank)
{
    return (struct section){.head = strip, .rank = rank};
}

struct section section_of_table(const struct strip *head, const struct table *table, int least)
{
    int rows = table->count ? table_rows(table) : 0;
    return (struct section){head, table_draw, table,
                            .rows = {least < rows ? least : rows, rows, 0}};
}

void sections_draw(const struct section *sections, int count, struct canvas *canvas)
{
    struct box boxes[BOXES_MOST] = {{0}};
    int used = 1, wished = -1;
    for (int i = 0; i < count && used + SECTION_BOXES <= BOXES_MOST; i++) {
        const struct section *section = &sections[i];
        int head = section->head ? strip_rows(section->head, canvas->columns) : 0, in = used;
        int rows =
            section->rows.wish > section->rows.least ? section->rows.wish : section->rows.least;
        if (head + rows == 0)
            continue;
        wished += head + rows + 1;
        boxes[used++] = (struct box){.rank = section->rank, .rows = {0, 0, section->rows.weight}};
        boxes[used++] = (struct box){in, .rows = {head > 0, head, 0}, .draw = strip_draw,
                                     .what = section->head};
        boxes[used++] =
            (struct box){in, .rows = section->rows, .draw = section->draw, .what = section->what};
    }
    boxes[0].gap = wished <= canvas->rows;
    boxes_draw(boxes, used, canvas);
}
