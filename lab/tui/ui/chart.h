/* Widgets with a scale: sparklines, charts and the guess bar. */
#ifndef LAB_TUI_UI_CHART_H
#define LAB_TUI_UI_CHART_H

#include "lab/tui/ui/text.h"
#include "sim/engine/language.h"

#define UI_NO_VALUE    INT64_MIN /* A sample that was not measured gets no bar. */
#define UI_NO_RESPONSE INT64_MAX /* The live panel draws a cross for this latency. */

/* The smallest of 1, 2 and 5 times a power of ten that is at least `value`. */
int64_t ui_round_up(int64_t value);
/* "200 ms", "42.3 s", "42.3초", "10 min". */
void ui_format_time(char *to, size_t bytes, uint64_t time_ns, enum language language);

/* Samples at equal distances.  A column that covers several of them shows the worst. */
struct ui_series {
    const int64_t *values;
    int count;
    int span;              /* The number of samples that fill the whole width; 0 means `count`. */
    int64_t max;           /* The top of the scale. */
    enum style style;      /* STYLE_FLOW, STYLE_WARN or STYLE_BAD. */
    const uint8_t *styles; /* Optional: a style for each sample. */
    bool low_is_worse;     /* A lower value is worse, as with throughput. */
};
/* Returns the index of the worst sample in `column` of `columns`, or -1. */
int ui_column_sample(const struct ui_series *series, int column, int columns);
void ui_sparkline(struct canvas *canvas, int row, int column, int columns,
                  const struct ui_series *series);

/* A labelled triangle above a scale.  Its label goes to whichever side has room; where neither has,
 * the short label is tried, and then none. */
#define UI_MAX_MARKERS 16
struct ui_marker {
    int64_t at; /* A time in ns, or a value on the guess bar. */
    const char *label, *short_label;
    enum style style; /* The style of the triangle, and the default for its label. */
};

struct ui_chart {
    /* Its max is rounded up for the gridlines, or computed if it is not set. */
    struct ui_series series;
    uint64_t start_ns, end_ns;
    const struct ui_marker *markers;
    int marker_count;
    /* Formats a gridline's value with its unit.  NULL prints the number. */
    void (*format)(char *to, size_t bytes, int64_t value, const void *user);
    const void *user;
    enum language language;
};
/* Needs at least 4 rows.  The first has the top gridline and the markers, and the last two have the
 * x axis and its labels.  Returns the area of the bars. */
struct rect ui_chart(struct canvas *canvas, struct rect area, const struct ui_chart *chart);

struct ui_guess_bar {
    int64_t value, max; /* The value may be UI_NO_VALUE. */
    enum style style;
    const char *unit;                /* After the last tick, with its space: " orders", "건". */
    const struct ui_marker *guesses; /* A guess beyond the scale is pinned to its end. */
    int guess_count;
};
/* Takes three rows: the guesses, the bar and the ticks.  Returns whether every guess has its full
 * label. */
bool ui_guess_bar(struct canvas *canvas, int row, int column, int columns,
                  const struct ui_guess_bar *bar);

#endif
