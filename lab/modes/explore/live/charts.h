/* Describes Explore's rows, charts and events to the live panel. */
#ifndef LAB_MODES_EXPLORE_LIVE_CHARTS_H
#define LAB_MODES_EXPLORE_LIVE_CHARTS_H

#include "lab/app/panel/panel.h"
#include "lab/modes/explore/explore.h"

/* Returns false if the screen has no such chart. */
bool live_chart_choose(struct panel_chart *chart, const struct explore *explore,
                       enum plot_slot slot);
int explore_list_charts(const struct explore *explore, struct panel_chart charts[PLOT_CHARTS]);
/* Returns whether the screen has room for only one of several cards. */
bool explore_has_hidden_cards(const struct model *model);
struct panel_run live_row_make_run(const struct live_row *row);
/* The selected row is the first run. */
void explore_make_panel(struct panel *panel, const struct model *model);
/* Returns the maximum number of writes that any row has had at risk, or 0 if the strip does not
 * count them. */
int64_t live_chart_find_max_at_risk(const struct explore *explore);

#endif
