/* Draws limits on the number of users as horizontal bars, for an answer and for a tour. */
#ifndef LAB_MODES_EXPLORE_CAPACITY_CHART_H
#define LAB_MODES_EXPLORE_CAPACITY_CHART_H

#include "lab/modes/explore/explore.h"

#define CAPACITY_CHART_FIGURE_BYTES 32

struct capacity_chart {
    enum language language;
    struct capacity_chart_bar {
        const char *label;
        char figure[CAPACITY_CHART_FIGURE_BYTES];
        uint64_t users;
        enum style style;
    } bars[CAPACITY_MAX_LIMITS];
    int count;
    int selected; /* This is EXPERIMENT_NONE if no bar is selected. */
    const char *figure_heading;
    uint64_t own_users; /* A line marks this number, unless it is 0. */
    int first_item;     /* The item that a tap on the first bar sends, or 0. */
    /* Labels that arrive later may be this wide, so that the bars need not move for them. */
    int min_label_columns;
    int bar_rows;
    bool is_stacked; /* Each bar is below its label, so it needs at least two rows. */
};

const char *capacity_chart_get_heading(enum language language); /* "What runs out" */
/* Draws a row of headings and the bars, as far as the area has rows. */
void capacity_chart_draw(struct canvas *canvas, struct rect area,
                         const struct capacity_chart *chart);
void capacity_chart_append_text(struct text *to, const struct capacity_chart *chart);

#endif
