/* Selects a pair of racing requests and draws their interleaved steps. */
#include "lab/app/view/race_replay.h"

#include <string.h>

#include "lab/app/view/code.h"
#include "lab/session/snapshot/metric_name.h"

#define STACKED_COLUMNS 70 /* Below this width, both requests share one column. */
#define TIME_COLUMNS    7
#define TEXT_BYTES      512

/* Returns a bit for each kind of anomaly whose metric appears in braces in a lesson's paragraph. */
static unsigned topic_kinds(const char *topic)
{
    unsigned kinds = 0;
    for (const char *at = topic; (at = strchr(at, '{')) != NULL;) {
        char placeholder[TEXT_BYTES];
        struct metric_name metric;
        at++;
        text_printf(&TEXT(placeholder), "%.*s", (int)strcspn(at, "}"), at);
        if (metric_name_parse(&metric, placeholder))
            kinds |= 1u << race_replay_kind_of_metric(metric.name);
    }
    return kinds;
}

void collision_view_open(struct collision_view *view, struct session *session, unsigned mask,
                         const char *topic)
{
    const unsigned first_kinds = topic_kinds(topic);
    struct anomaly pairs[ANOMALY_PAIRS_MAX];
    const uint32_t variants = session_variants(session);
    view->count = view->index = 0;
    view->loaded = false;
    for (uint32_t i = 0, found = 1; found != 0 && view->count < ANOMALY_PAIRS_MAX; i++) {
        found = 0;
        for (uint32_t k = 0; k < 2 * ANOMALY_KIND_COUNT * variants; k++) {
            const uint32_t variant = k % variants, kind = k / variants % ANOMALY_KIND_COUNT;
            const bool is_first_pass = k < ANOMALY_KIND_COUNT * variants;
            if ((mask >> variant & 1) && (first_kinds >> kind & 1) == is_first_pass &&
                view->count < ANOMALY_PAIRS_MAX &&
                race_replay_list(session_variant(session, variant)->world, 0, kind, pairs) > i) {
                view->pairs[view->count++] = (struct race_view_pair){variant, pairs[i]};
                found++;
            }
        }
    }
}

void collision_view_step(struct collision_view *view, int direction)
{
    view->loaded &= view->count < 2;
    if (view->count != 0)
        view->index = (view->index + (direction < 0 ? view->count - 1 : 1)) % view->count;
}

static void rewrite_rows_as_commands(struct race_replay *replay, const struct model *model,
                                     race_label_callback *label)
{
    struct race_replay_row *end = replay->rows + replay->row_count;
    bool has_column = false;
    for (const struct race_replay_row *row = replay->rows; row < end; row++)
        has_column |= code_column_name(model, label, &row->command) != NULL;
    for (struct race_replay_row *row = replay->rows; has_column && row < end; row++) {
        size_t prefix = (size_t)row->step.variable_at + row->step.variable_bytes;
        if (!row->code[0])
            continue;
        route_command_append(&(struct text){row->code, sizeof row->code, prefix, false},
                             &row->command, code_column_name(model, label, &row->command));
        row->step.option_count = row->command.option_count;
    }
}

const struct race_replay *collision_view_read(struct collision_view *view,
                                              const struct model *model, race_label_callback *label)
{
    const struct race_view_pair *pair = &view->pairs[view->index];
    const struct world *world = session_variant(model->session, pair->variant)->world;
    const char *name = label && pair->anomaly.table && pair->anomaly.kind == ANOMALY_LOST_UPDATE
                           ? label(model, component_at(world, pair->anomaly.table)->name)
                           : NULL;
    if (view->loaded && view->language == model->language)
        return &view->replay;
    if (!race_replay_read(model->session, pair->variant, &pair->anomaly, name, &view->replay))
        view->replay = (struct race_replay){0};
    rewrite_rows_as_commands(&view->replay, model, label);
    view->loaded = true;
    view->language = model->language;
    return &view->replay;
}

/* --- Layout ----------------------------------------------------------------------------------- */

/* One or more replay rows that are drawn on the same line. The texts are indexed by
 * race_replay_side. */
struct line {
    const struct race_replay_row *row; /* The row with the arrow, or else the last one. */
    enum race_replay_bar bars[2];
    char texts[3][TEXT_BYTES];
    int height;
};

struct layout {
    bool stacked;
    int indent, box_columns, middle_columns, text_columns[3];
    int count, omitted, height;
    struct line lines[RACE_REPLAY_ROWS_MAX];
};

/* Ranks a row so that the least important rows can be omitted first. Rows after the anomaly rank
 * lowest, because they cannot have caused it. */
static int replay_row_importance(const struct race_replay *replay,
                                 const struct race_replay_row *row)
{
    const enum step_type type = row->step.type;
    bool precedes_anomaly = false;
    for (const struct race_replay_row *later = row; later < replay->rows + replay->row_count;
         later++)
        precedes_anomaly |= later->is_anomaly;
    if (row->is_anomaly || !precedes_anomaly)
        return row->is_anomaly ? 6 : 0;
    if (step_class_of(type) == STEP_CLASS_QUEUE)
        return 4;
    if (row->side == RACE_REPLAY_BETWEEN || row->tone == NOTE_FAILURE ||
        (replay->kind == ANOMALY_DEADLOCK && row->tone == NOTE_WAITING))
        return 5;
    if (row->arrow != ARROW_ABSENT)
        return replay->kind == ANOMALY_DEADLOCK && row->arrow == ARROW_WRITE ? 3 : 4;
    if (replay->kind == ANOMALY_LOST_UPDATE && row->side == RACE_REPLAY_B && type == STEP_UPDATE)
        return 3;
    if (step_class_of(type) == STEP_CLASS_LOCK || type == STEP_ABSENT)
        /* The lock passes to the waiting request. */
        return 2 + (type == STEP_UNLOCK && row->bars[!row->side] == BAR_WAITING);
    return 1 + (row->tone != NOTE_PLAIN);
}

const char *race_view_fit_code(struct race_replay_row *row, int columns)
{
    char *variable = row->code + row->step.variable_at, *space;
    const char *step = variable + row->step.variable_bytes;
    if (ui_width(row->code) > columns)
        memmove(variable, step, strlen(step) + 1);
    for (unsigned remaining = row->step.option_count;
         remaining != 0 && ui_width(row->code) > columns && (space = strrchr(row->code, ' '));
         remaining--)
        *space = 0;
    return row->code;
}

static void append_row_text(struct text *text, const struct layout *layout,
                            const struct race_replay_row *row)
{
    static const enum style tones[] = {STYLE_MUTED, STYLE_STRONG, STYLE_WARN, STYLE_GOOD,
                                       STYLE_BAD | STYLE_BOLD};
    const int columns = layout->text_columns[row->side] - 2 * layout->stacked;
    struct race_replay_row copy = *row;
    const char *code = race_view_fit_code(&copy, columns), *note = row->note;
    const bool fits = ui_width(code) + 2 + ui_width(note) <= columns;
    /* The arrow already shows the value that was read, so the note does not need another line. */
    if (!fits && !layout->stacked && row->arrow_replaces_note && row->tone == NOTE_VALUE)
        note = "";
    if (layout->stacked && row->side != RACE_REPLAY_BETWEEN)
        text_printf(text, UI_STRONG("%c") " ", 'A' + row->side);
    text_printf(text, UI_CODE("%s") "%s" UI_STYLED("%s"), code,
                !code[0] || !note[0] ? ""
                : fits               ? "  "
                                     : "\n",
                UI_LETTER(tones[row->tone]), note);
    if (layout->stacked && row->arrow == ARROW_WRITE)
        text_printf(text, " → " UI_STRONG("%s"), row->shared);
}

/* Simultaneous steps of A and B share a line. With `join`, so do consecutive plain steps. */
static void line_append(struct layout *layout, const struct race_replay_row *row, bool join)
{
    char text[TEXT_BYTES];
    append_row_text(&TEXT(text), layout, row);
    struct line *line = &layout->lines[ui_max(0, layout->count - 1)];
    const struct race_replay_row *last = layout->count ? line->row : NULL;
    const int columns = layout->text_columns[row->side];
    char *side_text = line->texts[row->side];
    const bool can_share = last && !layout->stacked && last->side != RACE_REPLAY_BETWEEN &&
                           row->side != RACE_REPLAY_BETWEEN && last->arrow == ARROW_ABSENT;
    join = join && can_share && last->side == row->side && !last->note[0] && row->code[0] &&
           (row->arrow == ARROW_ABSENT || row->time_ns == last->time_ns) &&
           ui_width(side_text) + 2 + ui_width(text) <= columns && !strchr(text, '\n');
    if (!join && !(can_share && !side_text[0] && last->time_ns == row->time_ns)) {
        line = &layout->lines[layout->count++];
        *line = (struct line){.bars = {row->bars[0], row->bars[1]}};
        side_text = line->texts[row->side];
    } else if (!join) {
        line->bars[row->side] = row->bars[row->side];
    }
    line->row = row;
    snprintf(side_text + strlen(side_text), TEXT_BYTES - strlen(side_text), "%s%.400s",
             join ? ", " : "", text);
    layout->height -= line->height;
    line->height = ui_max(line->height, ui_paragraph_rows(columns, side_text));
    layout->height += line->height;
}

static void lay_out(struct layout *layout, const struct race_replay *replay, int columns, int rows)
{
    bool omitted[RACE_REPLAY_ROWS_MAX] = {0};
    int middle = ui_width(replay->shared_title) + 2;
    for (uint32_t i = 0; i < replay->row_count; i++)
        middle = ui_max(middle, ui_width(replay->rows[i].shared) + 6);
    layout->stacked = columns < STACKED_COLUMNS;
    layout->indent = columns < 100 ? 3 : 4;
    layout->middle_columns = ui_min(ui_max(middle, columns / 7), columns / 4);
    layout->box_columns = (columns - TIME_COLUMNS - layout->middle_columns) /
                          (replay->sides[RACE_REPLAY_B].title[0] ? 2 : 1);
    layout->box_columns = ui_min(layout->box_columns, 56);
    layout->text_columns[RACE_REPLAY_A] = layout->text_columns[RACE_REPLAY_B] =
        layout->stacked ? columns - TIME_COLUMNS - 3 : layout->box_columns - layout->indent - 1;
    layout->text_columns[RACE_REPLAY_BETWEEN] = columns - TIME_COLUMNS - (layout->stacked ? 3 : 10);
    for (int pass = 0; pass <= (int)replay->row_count + 1; pass++) {
        const struct race_replay_row *least_important = NULL;
        layout->count = 0;
        layout->omitted = ui_max(0, pass - 1);
        layout->height = layout->stacked ? 4 : 2;
        for (uint32_t i = 0; i < replay->row_count; i++) {
            if (omitted[i])
                continue;
            line_append(layout, &replay->rows[i], pass > 0);
            if (!least_important || replay_row_importance(replay, &replay->rows[i]) <=
                                        replay_row_importance(replay, least_important))
                least_important = &replay->rows[i];
        }
        if (layout->height <= rows || !least_important)
            return;
        omitted[least_important - replay->rows] = pass > 0;
    }
}

int race_view_rows(const struct race_replay *replay, int columns, int max_rows)
{
    struct layout layout;
    lay_out(&layout, replay, columns, max_rows);
    return layout.height;
}

/* --- Drawing ---------------------------------------------------------------------------------- */

void race_view_draw_arrow(struct canvas *canvas, struct rect area,
                          const struct race_replay_row *row, bool red)
{
    const enum style style = red ? STYLE_BAD : STYLE_LINE;
    const int width = ui_min(ui_width(row->shared), area.columns - 4);
    const int column = area.column + (area.columns - width + 1) / 2;
    const int from = row->side == RACE_REPLAY_A ? area.column : column + width + 1;
    const int end = row->side == RACE_REPLAY_A ? column - 1 : area.column + area.columns;
    const bool points_right = (row->arrow == ARROW_WRITE) == (row->side == RACE_REPLAY_A);
    ui_repeat(canvas, area.row, from, end - from, style, "─");
    ui_text(canvas, area.row, points_right ? end - 1 : from, 0, style, points_right ? "▶" : "◀");
    ui_text_ellipsis(canvas, area.row, column, column + width,
                     red ? STYLE_BAD | STYLE_BOLD : STYLE_TEXT, row->shared);
}

const char *race_view_own_fault(const struct race_replay *replay, const struct race_replay_row *row,
                                int side)
{
    const char *process = replay->sides[side].process;
    const bool is_own = row->fault.process[0] && replay->sides[1].title[0] &&
                        strcmp(process, replay->sides[!side].process) != 0 &&
                        strcmp(process, row->fault.process) == 0;
    return is_own ? row->fault.description : NULL;
}

static void line_draw(struct canvas *canvas, struct rect area, const struct layout *layout,
                      const struct race_replay *replay, const struct line *line)
{
    static const char *const bars[] = {"", UI_LINE("│"), UI_FLOW("┃"), UI_WARN("┊")};
    const struct rect middle = {area.row, area.column + layout->box_columns, 1,
                                layout->middle_columns};
    const int left_columns[] = {area.column, middle.column + middle.columns};
    const char *between = line->texts[RACE_REPLAY_BETWEEN];
    for (int i = 0; !layout->stacked && i < line->height; i++)
        if (i > 0 || line->row->arrow == ARROW_ABSENT)
            ui_text(canvas, area.row + i, middle.column + middle.columns / 2, 0, STYLE_LINE, "┊");
    if (!layout->stacked && line->row->arrow != ARROW_ABSENT)
        race_view_draw_arrow(canvas, middle, line->row, line->row->is_anomaly);
    for (int side = 0; side <= RACE_REPLAY_BETWEEN; side++) {
        int column = layout->stacked ? area.column + 3 : left_columns[side % 2] + layout->indent;
        for (int i = 0; side != RACE_REPLAY_BETWEEN && i < line->height; i++)
            ui_text(canvas, area.row + i, layout->stacked ? area.column + side : column - 2, 0,
                    STYLE_TEXT,
                    line->bars[side] == BAR_RUNNING && layout->indent < 4 && !layout->stacked
                        ? ""
                        : bars[line->bars[side]]);
        const char *fault = side == RACE_REPLAY_BETWEEN || layout->stacked
                                ? NULL
                                : race_view_own_fault(replay, line->row, side);
        if (fault && ui_width(fault) <= layout->text_columns[side]) {
            ui_text(canvas, area.row, column, 0, STYLE_WARN | STYLE_BOLD, fault);
            between = "";
        }
        if (side == RACE_REPLAY_BETWEEN && !*between)
            break;
        if (side == RACE_REPLAY_BETWEEN && !layout->stacked) {
            const int end = left_columns[1] + (line->bars[1] ? layout->indent - 2 : 0);
            ui_repeat(canvas, area.row, column, end - column, STYLE_LINE, "─");
            const int width = ui_min(ui_width(between), layout->text_columns[side]);
            column = ui_max(column,
                            ui_min(middle.column + (middle.columns - width) / 2, end - width - 1));
            ui_repeat(canvas, area.row, column - 1, width + 2, STYLE_TEXT, " ");
        }
        ui_paragraph(canvas,
                     (struct rect){area.row, column, line->height, layout->text_columns[side]}, 0,
                     STYLE_TEXT, line->texts[side]);
    }
}

/* Draws the titles and the legend, and returns the first row for the steps. */
static int draw_frames(struct frame_context *frame, struct canvas *canvas, struct rect area,
                       const struct layout *layout, const struct race_replay *replay)
{
    const enum language language = frame->model->language;
    unsigned bars = 0;
    for (int i = 0; i < layout->count; i++)
        bars |= 1u << layout->lines[i].bars[0] | 1u << layout->lines[i].bars[1];
    const char *legends[] = {
        frame_context_print(
            frame, "%s%s%s",
            bars >> BAR_HOLDS_LOCK & 1
                ? tr(language, UI_FLOW("┃") " holds lock", UI_FLOW("┃") " 락 보유")
                : "",
            (bars >> BAR_HOLDS_LOCK) == 3 ? "  " : "",
            bars >> BAR_WAITING ? tr(language, UI_WARN("┊") " waits", UI_WARN("┊") " 대기") : ""),
        layout->omitted
            ? frame_context_print(
                  frame,
                  tr(language, layout->stacked ? "%d omitted" : "steps omitted: %d", "%d단계 생략"),
                  layout->omitted)
            : ""};
    for (int side = 0; side < 2 && replay->sides[side].title[0]; side++) {
        const char *process = replay->sides[side].process;
        const char *legend = legends[replay->sides[1].title[0] ? side : layout->omitted != 0];
        const char *tag = frame_context_print(
            frame, tr(language, layout->indent > 3 ? "on %s" : "%s", "%s"), process);
        const char *name = replay->sides[side].title;
        if (!layout->stacked && strcmp(process, replay->sides[!side].process) != 0 &&
            ui_width(name) + ui_width(tag) + 9 > layout->box_columns)
            /* The process name takes priority over the request's title. */
            name = frame_context_print(frame, "%c", 'A' + side);
        if (layout->stacked)
            ui_text_ellipsis(
                canvas, area.row + side, area.column, area.column + area.columns, STYLE_STRONG,
                frame_context_print(frame, "%s  " UI_MUTED("%s"), replay->sides[side].title, tag));
        else
            ui_frame(canvas,
                     (struct rect){area.row,
                                   area.column + TIME_COLUMNS +
                                       side * (layout->box_columns + layout->middle_columns),
                                   layout->height, layout->box_columns},
                     0, &(struct ui_frame){name, tag, *legend ? legend : NULL, STYLE_LINE});
    }
    const char *title = replay->shared_title;
    if (layout->stacked) {
        ui_text_ellipsis(canvas, area.row + 2, area.column + TIME_COLUMNS,
                         area.column + area.columns, STYLE_MUTED,
                         frame_context_print(frame, "AB → %s", title));
        ui_text(canvas, area.row + layout->height - 1, area.column, 0, STYLE_MUTED,
                UI_FIT(area.columns, frame_context_print(frame, "%s  %s", legends[0], legends[1]),
                       legends[1]));
        return area.row + 3;
    }
    const int column = area.column + TIME_COLUMNS + layout->box_columns;
    ui_text_ellipsis(canvas, area.row,
                     column + ui_max(1, (layout->middle_columns - ui_width(title) + 1) / 2),
                     column + layout->middle_columns, STYLE_MUTED, title);
    return area.row + 1;
}

void race_view_draw(struct frame_context *frame, struct canvas *canvas, struct rect area,
                    const struct race_replay *replay)
{
    struct layout layout;
    lay_out(&layout, replay, area.columns, area.rows);
    if (layout.count == 0)
        return;
    const bool in_seconds = layout.lines[layout.count - 1].row->time_ns >= SECOND_NS;
    const int time_end = area.column + TIME_COLUMNS - 1;
    struct rect rest = {draw_frames(frame, canvas, area, &layout, replay), time_end + 1, 0,
                        area.columns - TIME_COLUMNS};
    char time[24] = "", previous[24];
    ui_right(canvas, rest.row - 1, time_end, STYLE_MUTED,
             in_seconds ? tr(frame->model->language, "s", "초") : "ms");
    for (const struct line *line = layout.lines; line < layout.lines + layout.count; line++) {
        memcpy(previous, time, sizeof time);
        /* Times in seconds use the run's clock, but times in milliseconds are relative to the
         * first step. */
        const uint64_t time_ns = line->row->time_ns + (in_seconds ? replay->start_ns : 0);
        text_add_fixed(&TEXT(time), (int64_t)(time_ns / (in_seconds ? MS_NS : MS_NS / 10)),
                       in_seconds ? 3 : 1);
        time[TIME_COLUMNS - 1] = 0;
        if (line->row->is_anomaly || strcmp(time, previous) != 0)
            ui_right(canvas, rest.row, time_end,
                     line->row->is_anomaly ? STYLE_BAD | STYLE_BOLD : STYLE_MUTED, time);
        line_draw(canvas, rest, &layout, replay, line);
        rest.row += line->height;
    }
}
