/* Describes the bars of an answer that is a chart of limits, for every front end. */
#ifndef LAB_MODES_EXPLORE_TRADEOFFS_CHART_H
#define LAB_MODES_EXPLORE_TRADEOFFS_CHART_H

#include "lab/modes/explore/capacity_chart.h"
#include "lab/modes/explore/tradeoffs/cells.h"

#define TRADEOFFS_CHART_COLUMNS 3 /* As a table, it has the labels, the limits and the remarks. */

/* The settings point into `codes`, so it must not be copied. */
struct tradeoffs_bar {
    const struct capacity_limit *limit;
    const char *label, *reason;
    struct tradeoffs_figure figure;
    struct tradeoffs_highlight settings[EXPERIMENT_CONTROLS];
    char codes[EXPERIMENT_CONTROLS][EXPLORE_LABEL_BYTES];
    int setting_count;
    char outcome[EXPLORE_TEXT_BYTES]; /* How far the settings raise it, and what runs out next. */
};

/* A bar appears only once everything about it is known. A table has no bars. */
int tradeoffs_count_bars(const struct tradeoffs_report *report);
void tradeoffs_describe_bar(struct tradeoffs_bar *bar, const struct tradeoffs_report *report,
                            int index);
/* Fills in everything but the layout and the selection. */
void tradeoffs_make_chart(struct capacity_chart *chart, const struct tradeoffs_report *report);
/* Returns the learner's choice, or else the highest limit that leaves their users no headroom.
 * Returns EXPERIMENT_NONE while there is no bar. */
int tradeoffs_get_selected_bar(const struct tradeoffs_report *report,
                               const struct tradeoffs_view *view);
/* Returns the bar that the checklist and the run are about, or EXPERIMENT_NONE if they are about
 * the selected option. Until the learner chooses, that is preferred if it has the bar's changes. */
int tradeoffs_get_opened_bar(const struct tradeoffs_report *report,
                             const struct tradeoffs_view *view);

/* Returns a run of the learner's users on the server that has this limit. */
struct experiment_plan tradeoffs_make_bar_plan(const struct tradeoffs_report *report, int index);
/* Returns the steps that raise this limit and all lower ones. The caller releases them. */
struct advice tradeoffs_make_bar_advice(const struct tradeoffs_report *report, int index);
void tradeoffs_append_bar_advice_heading(struct text *to, const struct tradeoffs_report *report,
                                         int index);

/* Appends a cell of the chart as a table. Row -1 has the headings. */
void tradeoffs_append_chart_cell(struct text *to, const struct tradeoffs_report *report, int row,
                                 int column);
const char *tradeoffs_get_chart_legend(enum language language);

#endif
