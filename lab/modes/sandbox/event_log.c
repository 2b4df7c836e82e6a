/* Implements the full event log screen, with the timeline and the branches of the run. */
#include <string.h>

#include "lab/app/clock/drive.h"
#include "lab/app/commands/command.h"
#include "lab/app/history/past.h"
#include "lab/app/input/keys.h"
#include "lab/app/open/open.h"
#include "lab/app/view/live_panel.h"
#include "lab/app/view/phone_controls.h"
#include "lab/modes/sandbox/screen.h"
#include "lab/tui/ui/table.h"
#include "lab/session/language/script.h"

#define MAX_BRANCHES 64
#define TIME_COLUMNS 9

/* The rows of the log. Branches come first, and are listed only if there is more than one. */
struct log {
    struct frame_context frame;
    struct session_branch branches[MAX_BRANCHES];
    struct live_event events[LIVE_EVENTS_MAX];
    int branch_count, count, selected;
};

static uint32_t *cursor_of(const struct model *model)
{
    return screen_state(model, &event_log_screen);
}

static struct log *build_event_log(const struct model *model)
{
    static struct log log; /* It is too large for the stack. */
    frame_context_init(&log.frame, model);
    frame_context_init_comparison(&log.frame);
    log.branch_count = 0;
    while (
        past_of(model)->branching && log.branch_count < MAX_BRANCHES &&
        session_branch(model->session, (uint32_t)log.branch_count, &log.branches[log.branch_count]))
        log.branch_count++;
    log.count = log.branch_count + live_events_collect(&log.frame, log.events, LIVE_EVENTS_MAX);
    log.selected = ui_min((int)*cursor_of(model), log.count - 1);
    return &log;
}

static const char *branch_text(struct frame_context *frame, const struct session_branch *branch)
{
    enum language language = frame->model->language;
    const struct branch_head *head = branch->head;
    const char *origin =
        !head->from[0]
            ? tr(language, "the original run", "처음 실행")
            : frame_context_print(frame, tr(language, "from %s at %s", "%s에서 %s에 분기"),
                                  head->from, live_time(frame, head->from_ns));
    return frame_context_print(frame, UI_TEXT("%s") ": %s%s", head->name, origin,
                               branch->present ? tr(language, " (current)", " (현재)") : "");
}

/* A command names the host, whereas its event names the only process on that host. */
static const char *host_note(struct frame_context *frame, const char *command)
{
    struct script_line line;
    if (!script_parse_line(&line, command) || line.command.count < 2)
        return "";
    const struct part *host = look_part(frame->looks[0], command_word(&line.command, 1));
    if (!host || strcmp(status_component_name(frame->looks[0], host->id), host->name) == 0)
        return "";
    return frame_context_print(frame, tr(frame->model->language, " (host %s)", " (호스트 %s)"),
                               host->name);
}

/* The label is the time, the note is the event, and the tag is its command. */
static struct phone_row describe_log_row(struct log *log, int index)
{
    struct frame_context *frame = &log->frame;
    const char *label = tr(frame->model->language, "branch", "브랜치"), *text, *command;
    if (index < log->branch_count) {
        text = branch_text(frame, &log->branches[index]);
        command = log->branches[index].head->first;
    } else {
        const struct live_event *event = &log->events[index - log->branch_count];
        label = live_time(frame, event->time_ns);
        text = frame_context_print(frame, UI_STYLED("%s") "%s: %s", UI_LETTER(event->style),
                                   event->source, host_note(frame, event->command),
                                   event->description);
        command = event->command;
    }
    return (struct phone_row){label, command, .note = text};
}

static void row_draw(struct log *log, int index, struct canvas *canvas, struct rect area)
{
    const struct phone_row row = describe_log_row(log, index);
    int end = area.column + area.columns - 2, column = area.column + 2 + TIME_COLUMNS;
    if (index == log->selected)
        ui_selection(canvas, area);
    ui_right(canvas, area.row, column, STYLE_MUTED, row.label);
    column = ui_text_ellipsis(canvas, area.row, column + 2, end, STYLE_MUTED, row.note);
    ui_right(canvas, area.row, end, STYLE_CODE, UI_FIT(end - column - 2, row.tag));
    canvas_spot(canvas, area.row, area.column, 1, area.columns, spot_row(index - log->selected));
}

static void draw_event_log(const struct model *model, struct canvas *canvas)
{
    enum language language = model->language;
    struct log *log = build_event_log(model);
    struct frame_context *frame = &log->frame;
    struct panel panel;
    frame->case_names[0] = "A";
    frame->case_names[1] = "B";
    struct rect body = live_header(
        frame, canvas, &(struct live_header){.title = tr(language, "Event log", "이벤트 로그")});
    uint64_t end_ns = past_of(model)->end_ns > SECOND_NS ? past_of(model)->end_ns : SECOND_NS;
    live_status_bar(frame, canvas, &body);
    live_panel_make(&panel, frame, frame->sides - 1, &(struct panel_window){0, end_ns});
    panel.chart_count = 0;
    panel.clock = ""; /* The header has it. */
    panel_draw(canvas, live_take_rows(&body, PANEL_AXIS_ROWS), &panel);
    live_take_rows(&body, 1);
    ui_heading(canvas, live_take_rows(&body, 1).row, body.column, body.columns,
               tr(language, "Events", "이벤트"), tr(language, "newest first", "최신순"));
    if (canvas->phone && log->count) {
        const struct phone_list list =
            phone_begin_list(canvas, body, log->count, log->selected, language);
        for (int i = list.first; i < list.end; i++) {
            const struct phone_row row = describe_log_row(log, i);
            phone_draw_row(canvas, &list, i, &row);
        }
        return;
    }

    struct rect last = live_take_last_rows(&body, 1);
    int first = ui_max(0, ui_min(log->selected - body.rows / 2, log->count - body.rows));
    for (int i = first; i < log->count && i < first + body.rows; i++)
        row_draw(log, i, canvas, (struct rect){body.row + i - first, body.column, 1, body.columns});
    if (log->count == 0)
        ui_text(canvas, body.row, body.column, 0, STYLE_MUTED,
                tr(language, "No events yet.", "아직 이벤트가 없습니다."));
    ui_hidden_rows(canvas, last.row, last.column + 2, first, log->count - first - body.rows,
                   language);
}

static void step(struct model *model, int delta)
{
    const struct log *log = build_event_log(model);
    if (log->count > 0)
        *cursor_of(model) = step_within((uint32_t)log->selected, delta, (uint32_t)log->count - 1);
}

static bool has_rows(const struct model *model)
{
    return build_event_log(model)->count > 0;
}

static void go_to_selected(struct model *model)
{
    const struct log *log = build_event_log(model);
    char line[LINE_BYTES];
    drive_play(model, false);
    model_back(model);
    if (log->selected >= log->branch_count) {
        drive_rewind(model, log->events[log->selected - log->branch_count].time_ns);
    } else if (!log->branches[log->selected].present) {
        text_printf(&TEXT(line), "branch-go %s", log->branches[log->selected].head->name);
        model_command(model, line);
    }
}

static const char *event_log_enter_label(const struct model *model, uint32_t)
{
    const struct log *log = build_event_log(model);
    return log->selected < log->branch_count ? tr(model->language, "switch branch", "브랜치 전환")
                                             : NULL;
}

static void open_log(struct model *model, uint64_t)
{
    *cursor_of(model) = 0;
    model_show(model, &event_log_screen);
}

static const struct action keys[] = {{.also = select_keys, .here = has_rows},
                                     {"Enter",
                                      ON_LINE,
                                      {"rewind to it", "이 시점으로 되감기"},
                                      .call = go_to_selected,
                                      .here = has_rows,
                                      .says = event_log_enter_label},
                                     {.also = clock_keys},
                                     {.also = escape_keys},
                                     {"l", UNLISTED, .call = model_back},
                                     {0}};

const struct screen event_log_screen = {.name = "events",
                                        .bytes = sizeof(uint32_t),
                                        .shows = SHOWS_WORK | SHOWS_PHONE,
                                        .back = TO_BELOW,
                                        .draw = draw_event_log,
                                        .keys = keys,
                                        .item_clicked = screen_step,
                                        .step = step,
                                        .seek = keys_seek,
                                        .open = open_log};
