/* The columns and the scale of a chart, and the drawing steps that the panel's files share. */
#ifndef LAB_APP_PANEL_SERIES_H
#define LAB_APP_PANEL_SERIES_H

#include "lab/app/panel/panel.h"

#define PANEL_SLOW_FACTOR 2 /* Above this multiple of its baseline, a latency is amber. */

/* Each column up to the playhead holds its worst sample. */
struct panel_series {
    struct panel_point {
        int64_t value, limit; /* The value may be UI_NO_VALUE or UI_NO_RESPONSE. */
        enum style style;
        bool is_transient; /* It does not raise the scale, which would flatten all other bars. */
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

/* Appends the present figure of a card with its styles, in the longest form that fits. */
void panel_append_figure(struct text *to, const struct panel_chart *chart,
                         const struct panel_run *run, int columns, enum language language);

/* Returns which of a plot's columns, counted from 0, is nearest to a time. */
int panel_find_column(const struct panel *panel, int columns, uint64_t time_ns);
void panel_build_series(struct panel_series *to, const struct panel *panel,
                        const struct panel_chart *chart, const struct panel_run *run, int columns);

/* The linear scale that all runs share. Its top is 0 if they have nothing to show. */
struct panel_scale {
    int64_t top;
    bool is_rate;
};
struct panel_scale panel_choose_scale(const struct panel *panel, const struct panel_chart *chart);

/* Draws the scale and the bars, and returns the area of the bars. */
struct rect panel_draw_plot(struct canvas *canvas, struct rect area, const struct panel *panel,
                            const struct panel_chart *chart);
/* Appends the first run's peak, or its lowest value where more is better. */
void panel_append_worst_value(struct text *to, const struct panel *panel,
                              const struct panel_chart *chart);

/* The line has the columns of the bars. */
void panel_draw_markers(struct canvas *canvas, struct rect line, const struct panel *panel);
/* Draws the window's first and last time, and returns the columns between them. */
struct rect panel_draw_times(struct canvas *canvas, struct rect line, const struct panel *panel);
/* Makes a click in `area` move the clock to the time of the nearest column of `bars`. */
void panel_mark_times(struct canvas *canvas, struct rect area, struct rect bars,
                      const struct panel *panel);
void panel_draw_axis(struct canvas *canvas, struct rect line, const struct panel *panel);

#endif
