/* Draws the events above the charts, and the time axis with the clock below them. */
#include <stdio.h>
#include <string.h>

#include "lab/app/panel/series.h"

#define TICK_COLUMNS    8 /* The minimum distance between ticks. */
#define MAX_TICKS       10
#define MAX_STILL_TICKS 4 /* A still chart shares its page with an explanation. */

/* --- Events ----------------------------------------------------------------------------------- */

/* The list is sorted by priority: by kind, and then from the latest to the earliest. */
void panel_add_event(struct panel *panel, uint64_t time_ns, enum panel_event_kind kind,
                     const char *label)
{
    struct panel_event *event = panel->events;
    while (event < panel->events + panel->event_count &&
           (event->kind < kind || (event->kind == kind && event->time_ns > time_ns)))
        event++;
    if (time_ns < panel->window.start_ns || time_ns > panel->window.end_ns ||
        event == panel->events + UI_MAX_MARKERS)
        return;
    panel->event_count = ui_min(panel->event_count + 1, UI_MAX_MARKERS);
    memmove(event + 1, event,
            (size_t)(panel->events + panel->event_count - 1 - event) * sizeof *event);
    *event = (struct panel_event){.time_ns = time_ns, .kind = kind};
    text_add(&TEXT(event->label), label ? label : "");
}

bool panel_add_system_event(struct panel *panel, const struct news *event)
{
    enum language language = panel->language;
    if (event->what == TRACE_FAILOVER_END ||
        (event->what == TRACE_ADDRESS_TAKEN && event->time_ns > SECOND_NS))
        panel_add_event(panel, event->time_ns, PANEL_REPAIR, tr(language, "Failover", "페일오버"));
    else if (event->what == TRACE_OOM_KILL || event->what == TRACE_HEAP_FULL)
        panel_add_event(panel, event->time_ns, PANEL_FAULT,
                        tr(language, "Out of memory", "메모리 부족"));
    else
        return false;
    return true;
}

/* The columns that an event's marker and label take. An event that is not drawn has none. */
struct event_extent {
    int first, end;
};

/* Returns the free columns around `column`, or none if another event takes it. */
static struct event_extent find_free_extent(const struct event_extent taken[UI_MAX_MARKERS],
                                            struct rect line, int column)
{
    struct event_extent room = {line.column, line.column + line.columns};
    for (const struct event_extent *other = taken; other < taken + UI_MAX_MARKERS; other++) {
        if (other->first > column)
            room.end = ui_min(room.end, ui_max(column + 1, other->first - 2));
        else if (other->end > column)
            return (struct event_extent){0};
        else if (other->end)
            room.first = ui_max(room.first, other->end + 2);
    }
    return room;
}

static struct event_extent draw_panel_event(struct canvas *canvas, int row, int column,
                                            struct event_extent room,
                                            const struct panel_event *event,
                                            const struct panel *panel)
{
    static const struct {
        const char *glyph;
        enum style marker, label;
    } styles[] = {[PANEL_FIX] = {"▼", STYLE_YOU, STYLE_YOU | STYLE_BOLD},
                  [PANEL_FAULT] = {"▼", STYLE_BAD, STYLE_TEXT},
                  [PANEL_CHANGE] = {"▼", STYLE_WARN, STYLE_TEXT},
                  [PANEL_REPAIR] = {"✓", STYLE_GOOD, STYLE_TEXT},
                  [PANEL_NOTE] = {"↓", STYLE_MUTED, STYLE_MUTED}};
    int right = room.end - column - 2, left = column - 1 - room.first, width = ui_max(left, right);
    char time[32], timed[PANEL_LABEL_BYTES + 48] = "";
    const char *label = event->label;
    ui_format_time(time, sizeof time, event->time_ns, panel->language);
    TEXT_TEMPLATE(&TEXT(timed),
                  tr(panel->language, "{0}" UI_MUTED(" at {1}"), UI_MUTED("{1}에 ") "{0}"), label,
                  time);
    if (event->kind == PANEL_NOTE && ui_width(label) > width)
        return (struct event_extent){0};
    if (event->kind != PANEL_NOTE && !panel->is_still && label[0] && ui_width(timed) <= width)
        label = timed;
    else if (label[0] && ui_width(label) > width)
        label = time;
    canvas_write(canvas, row, column, 0, styles[event->kind].marker, styles[event->kind].glyph);
    if (!label[0] || width < ui_width(label))
        return (struct event_extent){column, column + 1};
    width = ui_width(label);
    int first = width <= right ? column + 2 : column - 1 - width;
    ui_text(canvas, row, first, 0, styles[event->kind].label, label);
    return (struct event_extent){ui_min(first, column), ui_max(first + width, column + 1)};
}

/* Every marker but a note's reserves its column first, so that no label hides it. */
void panel_draw_events(struct canvas *canvas, struct rect line, const struct panel *panel)
{
    struct event_extent taken[UI_MAX_MARKERS] = {{0}};
    int columns[UI_MAX_MARKERS];
    for (int i = 0; i < panel->event_count; i++) {
        const struct panel_event *event = &panel->events[i];
        columns[i] = panel->plot_column + panel_find_column(panel, event->time_ns);
        if (event->kind == PANEL_NOTE)
            continue;
        for (int k = 0; k < i; k++) /* Markers of the same column move apart. */
            if (columns[k] == columns[i])
                columns[i] += event->time_ns > panel->events[k].time_ns ? 1 : -1;
        columns[i] = ui_max(line.column, ui_min(columns[i], line.column + line.columns - 1));
        if (find_free_extent(taken, line, columns[i]).end)
            taken[i] = (struct event_extent){columns[i], columns[i] + 1};
    }
    for (int i = 0; i < panel->event_count; i++) {
        taken[i] = (struct event_extent){0};
        struct event_extent room = find_free_extent(taken, line, columns[i]);
        if (room.end)
            taken[i] =
                draw_panel_event(canvas, line.row, columns[i], room, &panel->events[i], panel);
    }
}

/* --- The axis --------------------------------------------------------------------------------- */

static uint64_t choose_tick_ns(const struct panel *panel)
{
    uint64_t span_ns = panel->window.end_ns - panel->window.start_ns, minute_ns = 60 * SECOND_NS;
    uint64_t min_ns =
        span_ns * TICK_COLUMNS /
        (uint64_t)ui_min(panel->plot_columns,
                         (panel->is_still ? MAX_STILL_TICKS : MAX_TICKS) * TICK_COLUMNS);
    uint64_t unit_ns = min_ns > minute_ns / 2 ? minute_ns : MS_NS;
    if (min_ns > minute_ns / 3 && min_ns <= minute_ns / 2)
        return minute_ns / 2;
    return (uint64_t)ui_round_up((int64_t)((min_ns + unit_ns - 1) / unit_ns)) * unit_ns;
}

/* The step chooses the unit, so that an axis does not mix seconds and minutes. */
static void panel_format_tick(char *label, size_t bytes, uint64_t time_ns, uint64_t step_ns,
                              enum language language)
{
    unsigned seconds = (unsigned)(time_ns / SECOND_NS);
    if (step_ns % SECOND_NS != 0)
        ui_format_time(label, bytes, time_ns, language);
    else if (step_ns <= 60 * SECOND_NS)
        snprintf(label, bytes, tr(language, "%u s", "%u초"), seconds);
    else
        snprintf(label, bytes, tr(language, "%u min", "%u분"), seconds / 60);
}

/* A label is centered on its time, but makes way for the playhead. */
static void draw_axis_ticks(struct canvas *canvas, int row, const struct panel *panel, int playhead)
{
    uint64_t step_ns = choose_tick_ns(panel);
    int first_free = 0;
    for (uint64_t time_ns = (panel->window.start_ns + step_ns - 1) / step_ns * step_ns;
         time_ns <= panel->window.end_ns; time_ns += step_ns) {
        char label[32];
        panel_format_tick(label, sizeof label, time_ns, step_ns, panel->language);
        int width = ui_width(label), center = panel_find_column(panel, time_ns);
        int column = ui_min(ui_max(0, center - width / 2), panel->plot_columns - width);
        if (column < first_free || (playhead >= column && playhead < column + width))
            continue;
        first_free = column + width + 2;
        ui_printf(canvas, row, panel->plot_column + column - (column > 0), 0, STYLE_MUTED, "%s%s%s",
                  column > 0 ? " " : "", label, column + width < panel->plot_columns ? " " : "");
    }
}

/* An outage ends with a successful response, not when the users have given up. */
static void draw_axis_outages(struct canvas *canvas, int row, const struct panel *panel)
{
    const struct panel_chart chart =
        panel->chart_count ? panel->charts[0] : panel_make_status_chart(NULL, STATUS_FAILURES);
    struct panel_sample earlier = {0};
    for (uint32_t i = 0; i < panel->runs->count && earlier.time_ns < panel->window.end_ns; i++) {
        struct panel_sample sample = panel->runs->read(panel->runs, &chart, i);
        int first = panel_find_column(panel, earlier.time_ns);
        sample.is_down |=
            earlier.is_down && sample.response != STATUS_RESPONDING && !sample.offered;
        if (sample.is_down && !sample.is_hidden && earlier.time_ns < sample.time_ns &&
            sample.time_ns > panel->window.start_ns)
            ui_repeat(canvas, row, panel->plot_column + first,
                      panel_find_column(panel, sample.time_ns - 1) + 1 - first, STYLE_BAD, "━");
        earlier = sample;
    }
}

void panel_draw_clock(struct canvas *canvas, struct rect line, const struct panel *panel)
{
    bool is_precise = panel->window.end_ns < 2 * SECOND_NS ||
                      (panel->is_playing && panel->speed && panel->speed < 200);
    int right = panel->plot_column + panel->plot_columns + 2;
    char clocks[2][48], number[24], state[64] = "";
    for (int i = 0; i < 2; i++) {
        static const uint64_t units_ns[] = {SECOND_NS, 100 * MS_NS, 10 * MS_NS};
        unsigned decimals = i ? 0U : 1U + is_precise;
        text_add_fixed(&TEXT_CLEARED(number), (int64_t)(panel->now_ns / units_ns[decimals]),
                       decimals);
        text_printf(&TEXT_CLEARED(clocks[i]), "%s " UI_STRONG("%s%s"),
                    panel->is_playing ? "▶" : "■", number, tr(panel->language, " s", "초"));
    }
    int end = ui_text(canvas, line.row, line.column, 0, STYLE_TEXT,
                      UI_FIT(panel->plot_column - 1 - line.column, clocks[0], clocks[1]));
    canvas_spot(canvas, line.row, line.column, 1, end - line.column, spot_key("Space"));
    text_add_decimal(
        &TEXT_CLEARED(number),
        (int64_t)(panel->speed < 2000 ? panel->speed : (panel->speed + 500) / 1000 * 1000), 3);
    if (panel->state)
        text_add(&TEXT(state), panel->state);
    else if (!panel->is_playing)
        text_add(&TEXT(state), tr(panel->language, "paused", "일시 정지"));
    else if (panel->speed && panel->speed != 1000)
        text_printf(&TEXT(state), tr(panel->language, "%sx speed", "%s배속"), number);
    ui_text(canvas, line.row, right, 0, STYLE_MUTED,
            UI_FIT(line.column + line.columns - right, state));
}

void panel_draw_axis(struct canvas *canvas, struct rect line, const struct panel *panel)
{
    int playhead = panel->is_still ? -1 : panel_find_column(panel, panel->now_ns);
    ui_repeat(canvas, line.row, panel->plot_column, panel->plot_columns, STYLE_LINE, "─");
    if (panel->run_count)
        draw_axis_outages(canvas, line.row, panel);
    draw_axis_ticks(canvas, line.row, panel, playhead);
    if (panel->is_still)
        return;
    canvas_write(canvas, line.row, panel->plot_column + playhead, 0, STYLE_STRONG, "●");
    panel_draw_clock(canvas, line, panel);
}
