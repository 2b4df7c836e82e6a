/* Internal to the run chart. Draws its marks as labeled flags above the curves. */
#ifndef LAB_OUTPUT_EXPORT_RUN_CHART_DRAW_H
#define LAB_OUTPUT_EXPORT_RUN_CHART_DRAW_H

#include "lab/output/export/run_chart_state.h"
#include "lab/output/export/svg.h"

#define FLAG_ROWS        5
#define MAX_LISTED_FLAGS 40u

/* A vertical line at the mark's time, with a label beside its top. */
struct chart_flag {
    double x, begin, end; /* `begin` and `end` are the extent of the label. */
    uint32_t row;         /* Row 0 is directly above the plot. */
    char label[160];
};

/* If the labels do not fit side by side, the flags are numbered and listed below the chart. */
struct chart_flags {
    const struct run_chart *chart;
    struct chart_flag flags[CHART_MARKS];
    uint32_t count, row_count;
    bool is_listed;
    enum language language;
};

void chart_flags_place(struct chart_flags *flags, const struct run_chart *chart,
                       const char *const *variants, uint32_t variant_count,
                       const struct svg_plot *plot);
double chart_flags_height(const struct chart_flags *flags); /* The height above the first plot. */
void chart_flags_draw(const struct chart_flags *flags, struct svg *svg, const struct svg_plot *plot,
                      bool is_first_plot);
double chart_flags_list_height(const struct chart_flags *flags);
void chart_flags_draw_list(const struct chart_flags *flags, struct svg *svg, double y);

#endif
