/* Draws the clock, the times below a plot, and the time axis of a panel without charts. */
#include "lab/app/panel/series.h"

#define SHORT_CLOCK_LINE_COLUMNS 64 /* A narrower line leaves the speed's room to the events. */
#define TIME_LABEL_BYTES         32

/* A running clock keeps its decimals, so that its width does not flicker. */
static void append_clock_time(struct text *to, const struct panel *panel)
{
    const bool is_slow = panel->is_playing && panel->speed && panel->speed < 200;
    if (panel->window.end_ns < 2 * SECOND_NS || is_slow)
        text_add_fixed(to, (int64_t)(panel->now_ns / (10 * MS_NS)), 2);
    else if (panel->is_playing)
        text_add_fixed(to, (int64_t)(panel->now_ns / (100 * MS_NS)), 1);
    else
        text_add_decimal(to, (int64_t)(panel->now_ns / (100 * MS_NS)), 1);
    text_add(to, tr(panel->language, " s", "초"));
}

static void append_clock_speed(struct text *to, const struct panel *panel)
{
    uint64_t speed = panel->speed;
    if (speed == 0 || speed == 1000)
        return;

    if (speed >= 2000)
        speed = (speed + 500) / 1000 * 1000;
    text_add_decimal(to, (int64_t)speed, 3);
    text_add(to, tr(panel->language, "x speed  ", "배속  "));
}

int panel_draw_clock(struct canvas *canvas, struct rect line, const struct panel *panel)
{
    const bool is_short = canvas->phone && line.columns < SHORT_CLOCK_LINE_COLUMNS;
    char time[TIME_LABEL_BYTES] = "", brief[64] = "", full[PANEL_LABEL_BYTES] = "";
    struct text text = TEXT(full);
    append_clock_time(&TEXT(time), panel);
    text_printf(&TEXT(brief), "%s " UI_TEXT("%s"), panel->is_playing ? "▶" : "■", time);

    if (panel->clock) {
        text_add(&text, panel->clock);
    } else if (is_short) {
        text_add(&text, brief);
    } else if (panel->state) {
        text_printf(&text, "%s  %s", panel->state, brief);
    } else if (panel->is_playing) {
        append_clock_speed(&text, panel);
        text_add(&text, brief);
    } else {
        text_printf(&text, tr(panel->language, "paused at %s", "%s에서 일시 정지"), time);
    }

    const int end = line.column + line.columns;
    const int first =
        ui_right(canvas, line.row, end, STYLE_MUTED, UI_FIT(line.columns, full, brief));
    if (!canvas->phone) /* A finger cannot hit a single row, so it uses a button or the menu. */
        canvas_spot(canvas, line.row, first, 1, end - first, spot_key("Space"));
    return first;
}

struct rect panel_draw_times(struct canvas *canvas, struct rect line, const struct panel *panel)
{
    char first[TIME_LABEL_BYTES], last[TIME_LABEL_BYTES];
    ui_format_time(first, sizeof first, panel->window.start_ns, panel->language);
    ui_format_time(last, sizeof last, panel->window.end_ns, panel->language);
    if (ui_width(first) + ui_width(last) + 2 >= line.columns)
        return line;

    const int end = ui_right(canvas, line.row, line.column + line.columns, STYLE_MUTED, last) - 1;
    const int start = ui_text(canvas, line.row, line.column, 0, STYLE_MUTED, first) + 1;
    return (struct rect){line.row, start, 1, end - start};
}

void panel_mark_times(struct canvas *canvas, struct rect area, struct rect bars,
                      const struct panel *panel)
{
    const uint64_t span_ns = panel->window.end_ns - panel->window.start_ns;
    if (panel->is_still)
        return;

    for (int column = area.column; column < area.column + area.columns; column++) {
        const int index = ui_max(0, column - bars.column);
        uint64_t time_ns = panel->window.end_ns; /* The last column reaches the end of the run. */
        if (index + 1 < bars.columns)
            time_ns = panel->window.start_ns + span_ns * (uint64_t)index / (uint64_t)bars.columns;
        canvas_spot(canvas, area.row, column, area.rows, 1,
                    (struct spot){SPOT_TIME, (int32_t)((time_ns + MS_NS - 1) / MS_NS)});
    }
}

/* An outage ends with a successful response, not when the users have given up. */
static void draw_axis_outages(struct canvas *canvas, struct rect line, const struct panel *panel)
{
    const struct panel_chart chart = panel_make_status_chart(NULL, STATUS_FAILURES);
    struct panel_sample earlier = {0};
    for (uint32_t i = 0; i < panel->runs->count && earlier.time_ns < panel->window.end_ns; i++) {
        struct panel_sample sample = panel->runs->read(panel->runs, &chart, i);
        int first = panel_find_column(panel, line.columns, earlier.time_ns);
        sample.is_down |=
            earlier.is_down && sample.response != STATUS_RESPONDING && !sample.offered;
        /* Users who cannot even connect offer no requests, but their failures are counted. */
        sample.is_down |= i > 0 && sample.response != STATUS_RESPONDING && !sample.offered &&
                          sample.value > earlier.value;
        if (sample.is_down && !sample.is_hidden && earlier.time_ns < sample.time_ns &&
            sample.time_ns > panel->window.start_ns)
            ui_repeat(canvas, line.row, line.column + first,
                      panel_find_column(panel, line.columns, sample.time_ns - 1) + 1 - first,
                      STYLE_BAD, "━");
        earlier = sample;
    }
}

void panel_draw_axis(struct canvas *canvas, struct rect line, const struct panel *panel)
{
    const int margin = !canvas->phone;
    line.column += margin;
    line.columns = ui_min(line.columns - 2 * margin, PANEL_MAX_COLUMNS);
    const struct rect track = panel_draw_times(canvas, line, panel);

    ui_repeat(canvas, track.row, track.column, track.columns, STYLE_LINE, "─");
    if (panel->run_count)
        draw_axis_outages(canvas, track, panel);
    panel_draw_markers(canvas, track, panel);
    if (!panel->is_still) {
        /* The playhead replaces a marker, whose event the line above names. */
        const int column = track.column + panel_find_column(panel, track.columns, panel->now_ns);
        canvas_write(canvas, track.row, column, 0, STYLE_TEXT, " ");
        canvas_write(canvas, track.row, column, 0, STYLE_STRONG, "●");
    }
    panel_mark_times(canvas, line, track, panel);
}
