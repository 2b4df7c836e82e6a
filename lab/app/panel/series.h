/* The columns and the scale of a chart, and the drawing steps that the panel's files share. */
#ifndef LAB_APP_PANEL_SERIES_H
#define LAB_APP_PANEL_SERIES_H

#include "lab/app/panel/panel.h"

/* Each column up to the playhead holds its worst sample. */
struct panel_series {
    struct panel_point {
        int64_t value, limit; /* The value may be UI_NO_VALUE or UI_NO_RESPONSE. */
        enum style style;
    } points[PANEL_MAX_COLUMNS];
    int count;
    bool is_rate; /* The total grew for over a second, so its bars are read per second. */
};

struct panel_point panel_make_point(const struct panel_chart *chart,
                                    const struct panel_sample *sample, int64_t baseline);
/* Returns the value just before the first fault, or 0. */
int64_t panel_find_baseline(const struct panel_chart *chart, const struct panel_run *run);
/* Appends a value with its unit, but a rate without "/s". */
void panel_append_amount(struct text *to, const struct panel_chart *chart, int64_t number,
                         enum language language);

void panel_build_series(struct panel_series *to, const struct panel *panel,
                        const struct panel_chart *chart, const struct panel_run *run);
/* Returns the top of the linear scale that all runs share, or 0 if they have nothing to show. */
int64_t panel_choose_top(const struct panel *panel, const struct panel_chart *chart);

/* Draws the bars with their lines and labels. The top value may start at `area.column`. */
void panel_draw_plot(struct canvas *canvas, struct rect area, const struct panel *panel,
                     const struct panel_chart *chart);
void panel_draw_events(struct canvas *canvas, struct rect line, const struct panel *panel);
void panel_draw_axis(struct canvas *canvas, struct rect line, const struct panel *panel);

#endif
