/* Reduces a race between two requests to its essential steps, and draws them with callouts. */
#include "lab/modes/lesson/steps/race_replay_summary.h"

#include <string.h>

#include "lab/app/view/race_replay.h"

enum {
    CALLOUT_COLUMNS = 36,
    CALLOUT_INDENT = 4, /* From the edge of the number's badge to the sentence. */
    STACKED_INDENT = 4
};

/* Steps are omitted in this order. */
enum rank {
    RANK_HIDDEN,
    RANK_UPDATE,
    RANK_LOCK,
    RANK_COMMIT,
    RANK_EVENT,
    RANK_SHARED,
    RANK_FAILURE,
    RANK_REQUIRED
};

struct summary_step {
    struct race_replay_row row;
    enum race_replay_bar bars_after[2];
    const struct picture_callout *callout; /* May be NULL. */
    enum rank rank;
    const char *text;
    int top, text_rows; /* The top is relative to the drawing. */
};

struct summary_layout {
    struct frame_context *frame;
    const struct race_replay *replay;
    bool stacked, greyed, all_found;
    int padding, indent, box_columns, middle_columns, text_columns, rows, count;
    struct summary_step steps[RACE_REPLAY_ROWS_MAX];
};

/* --- Choosing the steps ----------------------------------------------------------------------- */

static enum rank rank_of(const struct race_replay *replay, const struct race_replay_row *row)
{
    const enum step_type type = row->step.type;
    const bool is_deadlock = replay->kind == ANOMALY_DEADLOCK;
    if (row->is_anomaly) /* A wrong row that belongs to neither request is only a later consequence.
                          */
        return row->side == RACE_REPLAY_BETWEEN ? RANK_HIDDEN : RANK_REQUIRED;
    if (row->tone == NOTE_FAILURE || (is_deadlock && row->tone == NOTE_WAITING))
        return RANK_FAILURE;
    if (row->side == RACE_REPLAY_BETWEEN)
        return row->tone == NOTE_PLAIN ? RANK_HIDDEN : RANK_EVENT;
    if (row->arrow != ARROW_ABSENT) /* Locks on newly inserted rows are irrelevant to a deadlock. */
        return is_deadlock && type == STEP_INSERT ? RANK_HIDDEN : RANK_SHARED;
    if (step_class_of(type) == STEP_CLASS_QUEUE)
        return RANK_SHARED;
    if (type == STEP_COMMIT)
        return RANK_COMMIT;
    if (step_class_of(type) == STEP_CLASS_LOCK)
        return RANK_LOCK;
    const bool writes_shared =
        type == STEP_UPDATE || (type == STEP_INSERT && replay->kind == ANOMALY_ROW_WITHOUT_EVENT);
    return writes_shared ? RANK_UPDATE : RANK_HIDDEN;
}

/* A step that waited has a second row without code for its outcome.  The step moves there, because
 * that is when it took effect. */
static void join_outcome(struct summary_layout *layout, struct summary_step *outcome)
{
    const enum race_replay_side side = outcome->row.side;
    if (side == RACE_REPLAY_BETWEEN || outcome->row.code[0])
        return;
    for (struct summary_step *start = outcome; start-- > layout->steps;) {
        if (start->row.side != side)
            continue;
        if (start->row.tone != NOTE_WAITING || (start->callout && outcome->callout))
            return;
        memcpy(outcome->row.code, start->row.code, sizeof outcome->row.code);
        outcome->row.step = start->row.step;
        if (start->row.step.type == STEP_COMMIT)
            outcome->row.bars[side] = start->row.bars[side];
        outcome->callout = start->callout ? start->callout : outcome->callout;
        start->callout = NULL;
        start->rank = RANK_HIDDEN;
        return;
    }
}

/* A fault of one request's process is shown as a step of that request. */
static void move_own_fault(const struct race_replay *replay, struct race_replay_row *row)
{
    for (int side = 0; row->side == RACE_REPLAY_BETWEEN && side < 2; side++) {
        const char *description = race_view_own_fault(replay, row, side);
        if (!description)
            continue;
        text_add(&TEXT_CLEARED(row->note), description);
        row->side = (enum race_replay_side)side;
    }
}

/* An event that recurs is shown once, and a wait that ends in a failure is shown as that failure.
 */
static void hide_repeated(struct summary_layout *layout, struct summary_step *step)
{
    for (struct summary_step *other = layout->steps; other < step; other++) {
        if (other->row.side != step->row.side || other->rank == RANK_HIDDEN)
            continue;
        if (step->row.side == RACE_REPLAY_BETWEEN && !step->callout &&
            strcmp(other->row.note, step->row.note) == 0)
            step->rank = RANK_HIDDEN;
        if (step->row.is_anomaly && other->row.tone == NOTE_WAITING && !other->callout &&
            other->row.code[0] && strcmp(other->row.code, step->row.code) == 0)
            other->rank = RANK_HIDDEN;
    }
}

static void choose_steps(struct summary_layout *layout, const struct race_summary *summary)
{
    const struct race_replay *replay = summary->replay;
    int last_wrong = layout->count = (int)replay->row_count;
    for (int i = 0; i < layout->count; i++) {
        const struct race_replay_row *row = &replay->rows[i];
        struct summary_step *step = &layout->steps[i];
        *step = (struct summary_step){.row = *row, .bars_after = {row->bars[0], row->bars[1]}};
        if (row->step.type == STEP_UNLOCK && i + 1 < layout->count)
            step->bars_after[row->side] = row[1].bars[row->side];
        last_wrong = row->is_anomaly ? i : last_wrong;
    }
    layout->all_found = true;
    for (int i = 0; i < summary->callout_count; i++) {
        const int index = race_replay_find_row(replay, summary->callouts[i].target);
        layout->all_found = layout->all_found && index >= 0 && !layout->steps[index].callout;
        if (index >= 0)
            layout->steps[index].callout = &summary->callouts[i];
    }
    for (int i = 0; i < layout->count; i++) {
        struct summary_step *step = &layout->steps[i];
        join_outcome(layout, step);
        /* Nothing after the anomaly can have caused it. */
        step->rank = step->callout    ? RANK_REQUIRED
                     : i > last_wrong ? RANK_HIDDEN
                                      : rank_of(replay, &step->row);
        hide_repeated(layout, step);
    }
    for (int i = 0; i < layout->count; i++)
        move_own_fault(replay, &layout->steps[i].row);
}

/* --- Layout ----------------------------------------------------------------------------------- */

static bool is_red(const struct race_replay_row *row)
{
    return row->is_anomaly || row->tone == NOTE_FAILURE;
}

static const char *step_note(const struct summary_layout *layout, const struct race_replay_row *row)
{
    /* The arrow shows the value that was read, and a callout explains what is wrong with it. */
    if (row->arrow == ARROW_READ) {
        const bool is_redundant = is_red(row) ? layout->greyed : row->arrow_replaces_note;
        return is_redundant && !layout->stacked ? "" : row->note;
    }
    const bool is_relevant = is_red(row) || !row->code[0] || row->tone == NOTE_VALUE ||
                             (row->tone == NOTE_WAITING && row->step.type != STEP_COMMIT);
    return is_relevant ? row->note : "";
}

static const char *step_text(const struct summary_layout *layout, const struct summary_step *step)
{
    struct race_replay_row row = step->row;
    char *space;
    for (; !step->callout && row.step.option_count && (space = strrchr(row.code, ' '));
         row.step.option_count--)
        *space = 0;
    const char *code = race_view_fit_code(&row, layout->text_columns);
    const char *note = step_note(layout, &row);
    const enum style plain = step->callout    ? STYLE_STRONG
                             : layout->greyed ? STYLE_MUTED
                                              : STYLE_CODE;
    const enum style note_style = is_red(&row)                ? STYLE_BAD
                                  : step->callout && !code[0] ? STYLE_STRONG
                                  : row.tone == NOTE_WAITING  ? STYLE_WARN
                                                              : STYLE_MUTED;
    if (layout->stacked && row.arrow == ARROW_WRITE)
        code = frame_context_print(layout->frame, "%s " UI_TEXT("→ %s"), code, row.shared);
    const bool fits = ui_width(code) + 2 + ui_width(note) <= layout->text_columns;
    const char *separator = !code[0] || !note[0] ? "" : fits ? "  " : "\n";
    return frame_context_print(layout->frame, UI_STYLED("%s") "%s" UI_STYLED("%s"),
                               UI_LETTER(plain), code, separator, UI_LETTER(note_style), note);
}

static int callout_columns(const struct summary_layout *layout)
{
    return ui_min(CALLOUT_COLUMNS, layout->text_columns - (layout->stacked ? 0 : CALLOUT_INDENT));
}

/* Assigns each step its row and returns the total height. A callout pushes down only its own
 * request's steps, so the other request continues beside it. */
static int place_steps(struct summary_layout *layout)
{
    int next = 1 + layout->padding, free_from[2] = {0, 0};
    for (struct summary_step *step = layout->steps; step < layout->steps + layout->count; step++) {
        if (step->rank == RANK_HIDDEN)
            continue;
        const bool spans_both = layout->stacked || step->row.side == RACE_REPLAY_BETWEEN;
        const int side = step->row.side == RACE_REPLAY_B;
        step->top = ui_max(next, spans_both ? ui_max(free_from[0], free_from[1]) : free_from[side]);
        next = step->top + step->text_rows;
        free_from[side] = next;
        if (step->callout)
            free_from[side] += 1 + ui_paragraph_rows(callout_columns(layout), step->callout->text) +
                               layout->padding;
    }
    const int end = ui_max(next + layout->padding, ui_max(free_from[0], free_from[1]));
    return end + !layout->stacked;
}

static void assign_columns(struct summary_layout *layout, const struct canvas *canvas, int columns)
{
    const struct race_replay *replay = layout->replay;
    int middle = ui_width(replay->shared_title) + 2;
    for (int i = 0; i < layout->count; i++)
        if (layout->steps[i].rank != RANK_HIDDEN)
            middle = ui_max(middle, ui_width(layout->steps[i].row.shared) + 6);
    layout->stacked = canvas->phone;
    layout->padding = canvas->large;
    layout->indent = layout->stacked ? STACKED_INDENT : canvas->large ? 5 : 3;
    layout->middle_columns = canvas->large ? ui_max(middle, 22) : middle;
    layout->box_columns = (columns - layout->middle_columns) / 2;
    if (replay->sides[RACE_REPLAY_B].title[0])
        layout->middle_columns = columns - 2 * layout->box_columns;
    else
        layout->box_columns = ui_min(columns - layout->middle_columns, 56);
    layout->text_columns =
        (layout->stacked ? columns : layout->box_columns - 1 - canvas->large) - layout->indent;
}

static struct summary_step *lowest_ranked_step(struct summary_layout *layout)
{
    struct summary_step *lowest = NULL;
    for (struct summary_step *step = layout->steps; step < layout->steps + layout->count; step++)
        if (step->rank != RANK_HIDDEN && step->rank != RANK_REQUIRED &&
            (!lowest || step->rank <= lowest->rank))
            lowest = step;
    return lowest;
}

static struct summary_layout *summary_lay_out(struct frame_context *frame,
                                              const struct canvas *canvas, struct rect area,
                                              const struct race_summary *summary)
{
    /* Static because it is too large for the web build's stack. */
    static struct summary_layout layout;
    layout.frame = frame;
    layout.replay = summary->replay;
    layout.greyed = summary->callout_count > 0;
    choose_steps(&layout, summary);
    assign_columns(&layout, canvas, area.columns);
    for (struct summary_step *step = layout.steps; step < layout.steps + layout.count; step++) {
        step->text = step_text(&layout, step);
        step->text_rows = ui_paragraph_rows(layout.text_columns, step->text);
    }
    while ((layout.rows = place_steps(&layout)) > area.rows) {
        struct summary_step *lowest = lowest_ranked_step(&layout);
        if (layout.padding)
            layout.padding = 0;
        else if (lowest)
            lowest->rank = RANK_HIDDEN;
        else
            break;
    }
    return &layout;
}

struct callout_layout race_summary_rows(struct frame_context *frame, const struct canvas *canvas,
                                        struct rect area, const struct race_summary *summary)
{
    const size_t used = frame->used;
    const struct summary_layout *layout = summary_lay_out(frame, canvas, area, summary);
    frame_context_rewind(frame, used);
    return (struct callout_layout){layout->rows, layout->all_found};
}

/* --- Drawing ---------------------------------------------------------------------------------- */

static const char *const summary_bars[] = {"", "", UI_FLOW("┃"), UI_WARN("┊")};

static int box_column(const struct summary_layout *layout, enum race_replay_side side)
{
    return side == RACE_REPLAY_B && !layout->stacked ? layout->box_columns + layout->middle_columns
                                                     : 0;
}

static void draw_boxes(const struct summary_layout *layout, struct canvas *canvas)
{
    const struct race_replay *replay = layout->replay;
    const enum language language = layout->frame->model->language;
    const bool is_pair = replay->sides[RACE_REPLAY_B].title[0] != 0;
    /* The processes are part of the cause only if they differ. */
    const bool shows_processes =
        is_pair && strcmp(replay->sides[0].process, replay->sides[1].process) != 0;
    for (int side = 0; side <= is_pair; side++) {
        const char *title = !is_pair
                                ? tr(language, "request", "요청")
                                : frame_context_print(layout->frame,
                                                      side && replay->is_retry
                                                          ? tr(language, "retry %c", "재시도 %c")
                                                          : tr(language, "request %c", "요청 %c"),
                                                      'A' + side);
        ui_frame(canvas,
                 (struct rect){0, box_column(layout, (enum race_replay_side)side), layout->rows,
                               layout->box_columns},
                 0,
                 &(struct ui_frame){title, shows_processes ? replay->sides[side].process : NULL,
                                    NULL, STYLE_LINE});
    }
    ui_center(canvas, 0, layout->box_columns, layout->middle_columns, STYLE_MUTED,
              replay->shared_title);
    for (int row = 1 + layout->padding; row < layout->rows - 1 - layout->padding; row++)
        ui_text(canvas, row, layout->box_columns + layout->middle_columns / 2, 0, STYLE_LINE, "┊");
}

/* A request's bar runs from its first step to its last one. */
static void draw_side_bar(const struct summary_layout *layout, struct canvas *canvas,
                          enum race_replay_side side)
{
    const int column = box_column(layout, side) + layout->indent - 2;
    const struct summary_step *last = NULL, *previous = NULL;
    for (const struct summary_step *step = layout->steps; step < layout->steps + layout->count;
         step++)
        last = step->rank != RANK_HIDDEN && step->row.side == side ? step : last;
    for (const struct summary_step *step = layout->steps; last && step <= last; step++) {
        if (step->rank == RANK_HIDDEN || (!previous && step->row.side != side))
            continue;
        for (int row = previous ? previous->top + 1 : step->top; row < step->top; row++)
            ui_text(canvas, row, column, 0, STYLE_TEXT, summary_bars[previous->bars_after[side]]);
        ui_text(canvas, step->top, column, 0, STYLE_TEXT, summary_bars[step->row.bars[side]]);
        previous = step;
    }
}

static void draw_callout(const struct summary_layout *layout, struct canvas *canvas,
                         const struct summary_step *step, int number)
{
    const char digit[] = {(char)('0' + number), 0};
    const int row = step->top + step->text_rows, columns = callout_columns(layout);
    const int column = layout->stacked ? 0 : box_column(layout, step->row.side) + layout->indent;
    ui_text(canvas, row, column + 1, 0, STYLE_STRONG, "▲");
    ui_badge(canvas, row + 1, column, STYLE_STRONG, digit);
    ui_paragraph(canvas,
                 (struct rect){row + 1, column + CALLOUT_INDENT,
                               ui_paragraph_rows(columns, step->callout->text), columns},
                 0, STYLE_TEXT, step->callout->text);
}

static void draw_step(const struct summary_layout *layout, struct canvas *canvas,
                      const struct summary_step *step)
{
    const struct race_replay_row *row = &step->row;
    const int column = box_column(layout, row->side) + layout->indent;
    ui_paragraph(canvas, (struct rect){step->top, column, step->text_rows, layout->text_columns}, 0,
                 STYLE_TEXT, step->text);
    if (layout->stacked && row->side != RACE_REPLAY_BETWEEN) {
        ui_printf(canvas, step->top, 0, 0, STYLE_STRONG, "%c", 'A' + row->side);
        ui_text(canvas, step->top, 2, 0, STYLE_TEXT, summary_bars[row->bars[row->side]]);
    }
    if (layout->stacked)
        return;
    if (row->side == RACE_REPLAY_BETWEEN && layout->replay->sides[RACE_REPLAY_B].title[0]) {
        /* The rule leads into the other box, because the event concerns both requests. */
        const int from =
            step->text_rows > 1 ? layout->box_columns : column + ui_width(step->text) + 1;
        ui_repeat(canvas, step->top, from, box_column(layout, RACE_REPLAY_B) - from, STYLE_LINE,
                  "─");
    }
    if (row->arrow != ARROW_ABSENT)
        race_view_draw_arrow(
            canvas, (struct rect){step->top, layout->box_columns, 1, layout->middle_columns}, row,
            is_red(row));
}

/* If a read finds a value that neither request wrote, other requests have changed it meanwhile. */
static void draw_other_updates(const struct summary_layout *layout, struct canvas *canvas)
{
    const char *label = UI_FIT(layout->middle_columns, tr(layout->frame->model->language,
                                                          "other updates", "다른 요청의 갱신"));
    const struct summary_step *arrow = NULL, *previous = NULL;
    for (const struct summary_step *step = layout->steps; step < layout->steps + layout->count;
         step++) {
        if (step->rank == RANK_HIDDEN)
            continue;
        const struct race_replay_row *row = &step->row;
        if (arrow && row->arrow == ARROW_READ && !row->is_anomaly &&
            strcmp(row->shared, arrow->row.shared) != 0 &&
            (previous->top < step->top - 1 ||
             (previous != arrow && previous->row.side != RACE_REPLAY_BETWEEN)))
            ui_center(canvas, step->top - 1, layout->box_columns, layout->middle_columns,
                      STYLE_MUTED, label);
        arrow = row->arrow != ARROW_ABSENT ? step : arrow;
        previous = step;
    }
}

void race_summary_draw(struct frame_context *frame, struct canvas *canvas, struct rect area,
                       const struct race_summary *summary)
{
    const struct summary_layout *layout = summary_lay_out(frame, canvas, area, summary);
    struct canvas subcanvas;
    int number = 0;
    area.rows = ui_min(area.rows, layout->rows);
    if (!ui_part_begin(&subcanvas, canvas, area))
        return;
    if (layout->stacked) {
        ui_heading(&subcanvas, 0, 0, area.columns, NULL,
                   frame_context_print(frame, "→ %s", layout->replay->shared_title));
    } else {
        draw_boxes(layout, &subcanvas);
        draw_side_bar(layout, &subcanvas, RACE_REPLAY_A);
        draw_side_bar(layout, &subcanvas, RACE_REPLAY_B);
        if (layout->replay->kind == ANOMALY_LOST_UPDATE)
            draw_other_updates(layout, &subcanvas);
    }
    for (const struct summary_step *step = layout->steps; step < layout->steps + layout->count;
         step++) {
        if (step->rank != RANK_HIDDEN)
            draw_step(layout, &subcanvas, step);
        if (step->callout)
            draw_callout(layout, &subcanvas, step, ++number);
    }
    ui_part_end(&subcanvas, canvas, area);
}
