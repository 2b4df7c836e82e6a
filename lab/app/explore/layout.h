/* Layout types and drawing functions shared by the files that draw Explore. */
#ifndef LAB_APP_EXPLORE_LAYOUT_H
#define LAB_APP_EXPLORE_LAYOUT_H

#include "lab/app/explore/live/charts.h"

/* The columns of the table, and the panel with which its strips line up. */
struct explore_columns {
    int label; /* Where a value's label starts. */
    /* The scale's first column and the column after its last. They are equal if there is no room
     * for it. */
    int scale, end;
    int figures_end;    /* The column after the last figure. */
    struct panel panel; /* It is empty without a timeline, and the rows then have bars. */
};

/* Draws the live run. Without buttons, the other sections get their rows. */
void explore_draw_run(const struct model *model, struct canvas *canvas, struct rect body,
                      bool has_buttons);
void explore_format_caption(struct text *to, const struct model *model, const struct canvas *canvas,
                            int columns);
struct explore_columns explore_lay_out_columns(const struct model *model,
                                               const struct canvas *canvas, struct rect body);
/* The area has two rows, or one where rows are scarce. */
void explore_draw_tabs(const struct model *model, struct canvas *canvas, struct rect area);
/* The first row of the area has the headings. */
void explore_draw_table(const struct model *model, struct canvas *canvas, struct rect area,
                        const struct explore_columns *columns);

#endif
