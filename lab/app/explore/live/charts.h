/* Turns a row's samples into the three charts, their figures and the row's strip. */
#ifndef LAB_APP_EXPLORE_LIVE_CHARTS_H
#define LAB_APP_EXPLORE_LIVE_CHARTS_H

#include "lab/app/explore/explore.h"
#include "lab/app/view/status_bar.h"

struct live_chart {
    enum { LIVE_CHART_SPIKES, LIVE_CHART_LATENCY, LIVE_CHART_LEVEL } shape;
    int plot;                /* The plot line that names its metric, or EXPERIMENT_NONE. */
    enum status_field field; /* Without such a line, it draws this field of the status. */
    enum metric_sense sense;
    unsigned metric_flags;
    bool counts_loss;
    struct words label, short_label;
};

/* The part of the run that the timeline shows. Column i begins at (first + i) * column_ns. */
struct live_axis {
    uint64_t column_ns;
    int64_t first;
    int count;
};

/* Returns false if the screen has no such chart. */
bool live_chart_choose(struct live_chart *chart, const struct explore *explore,
                       enum plot_slot slot);
/* Appends the chart's present figure with its styles, in the longest form that fits. */
void live_chart_append_figure(struct text *to, const struct live_chart *chart,
                              const struct live_row *row, int columns, enum language language);
/* Fills each column with its worst sample. `series.max` is based on this row alone. */
void live_chart_build_series(struct status_series *to, const struct live_chart *chart,
                             const struct live_row *row, const struct live_axis *axis);
/* Returns the maximum number of writes that any row has had at risk, or 0 if the strip does not
 * count them. */
int64_t live_chart_find_max_at_risk(const struct explore *explore);

struct live_axis live_axis_make(const struct player *player, int columns);
/* The result is negative for a time that has scrolled out of view. */
int live_axis_find_column(const struct live_axis *axis, uint64_t time_ns);

/* Index `shown_sample_count` is the present. */
static inline const struct live_sample *live_row_get_sample(const struct live_row *row,
                                                            uint32_t index)
{
    return index < row->shown_sample_count ? &row->samples[index] : &row->latest;
}

#endif
