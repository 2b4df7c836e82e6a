/* Widgets one below the other, each under its heading; a blank row between them where all has room.
 */
#ifndef LAB_TUI_WIDGETS_SECTIONS_H
#define LAB_TUI_WIDGETS_SECTIONS_H

#include "lab/tui/widgets/table.h"

/* One without heading and rows takes no room. */
struct section {
    const struct strip *head; /* NULL: none */
    void (*draw)(struct canvas *canvas, const void *what);
    const void *what;
    struct share rows;
    int rank; /* as of a box */
};
struct section section_of_strip(const struct strip *strip, int rank);
/* It gets at least `least` rows, and wishes all. */
struct section section_of_table(const struct strip *head, const struct table *table, int least);
void sections_draw(const struct section *sections, int count, struct canvas *canvas);

#endif
