/*
 * Draws code without live requests. The Guess step adds the Spring equivalents, and the Fix step
 * marks changed lines, locks and anomalies.
 */
#include <string.h>

#include "lab/app/view/code.h"
#include "sim/ledger/anomalies.h"

enum {
    LISTING_PADDING = 2,
    LISTING_NUMBER_COLUMNS = 3,
    LISTING_SPRING_COLUMNS = 16,
    LISTING_NOTE_COLUMN =
        40 /* The minimum start column of a note, which keeps most notes aligned. */
};

/* Column widths. An omitted column has width 0. */
struct static_layout {
    int padding, number, lanes, lock, mark, text, spring;
};

/* --- Comparing with "No change" --------------------------------------------------------------- */

static const struct code_listing *baseline_listing(const struct frame_context *frame,
                                                   const struct code_listing *listing)
{
    return frame->baseline ? code_listing_named(frame->baseline->looks[0], listing->name) : NULL;
}

/* Returns a bit for each line that is not in the longest common subsequence of the listings. */
static uint32_t find_changed_lines(const struct code_listing *current,
                                   const struct code_listing *before)
{
    uint8_t common[CODE_LINES + 1][CODE_LINES + 1] = {{0}};
    uint32_t changed = 0, count = before ? before->line_count : 0;
    for (uint32_t i = current->line_count; i-- > 0;)
        for (uint32_t k = count; k-- > 0;)
            common[i][k] = (uint8_t)(strcmp(current->lines[i].text, before->lines[k].text) == 0
                                         ? common[i + 1][k + 1] + 1
                                         : ui_max(common[i + 1][k], common[i][k + 1]));
    for (uint32_t i = 0, k = 0; i < current->line_count;) {
        if (k < count && strcmp(current->lines[i].text, before->lines[k].text) == 0) {
            i++;
            k++;
        } else if (k < count && common[i][k + 1] >= common[i + 1][k]) {
            k++;
        } else {
            changed |= UINT32_C(1) << i++;
        }
    }
    return changed;
}

bool code_row_is_changed(const struct frame_context *frame, const struct code_row *row)
{
    return frame->baseline && row->lines[0] &&
           find_changed_lines(row->listing, baseline_listing(frame, row->listing)) >>
                   (row->lines[0] - row->listing->lines) &
               1;
}

/* Returns the line that corresponds to `old`, a line with an anomaly in the "No change" run. In
 * order of preference, this is a line that still has the anomaly, the same step, a step of the
 * same type, or the last line. If several lines still have the anomaly, the most similar one
 * wins. Lock overlaps disappear when the lock is removed, so the result may be NULL. */
static const struct code_line *corresponding_line(const struct code_listing *listing,
                                                  const struct code_line *old)
{
    const struct code_line *best = NULL;
    int best_score = -1;
    for (const struct code_line *line = listing->lines; line < listing->lines + listing->line_count;
         line++) {
        int score = strcmp(line->text, old->text) == 0 ? 2 : line->step_type == old->step_type;
        if (line->anomalies)
            score = line->anomaly == old->anomaly ? score + 3 : -2;
        if (score >= best_score) {
            best = line;
            best_score = score;
        }
    }
    return best_score == 0 && old->anomaly == ANOMALY_LOCK_OVERLAP ? NULL : best;
}

/* Returns "100 → 0 lost updates", or "" for a line without anomalies. */
static const char *anomaly_note(struct frame_context *frame, const struct code_row *row)
{
    const struct code_listing *before = baseline_listing(frame, row->listing);
    const struct code_line *line = row->lines[0], *source_line = line;
    int64_t count = (int64_t)line->anomalies, old_count = 0;
    for (uint32_t i = 0; before && i < before->line_count; i++)
        if (before->lines[i].anomalies &&
            corresponding_line(row->listing, &before->lines[i]) == line) {
            source_line = &before->lines[i];
            old_count += (int64_t)source_line->anomalies;
        }
    if (!count && !old_count)
        return line->view.iterations
                   ? frame_context_print(frame, UI_WARN_BOLD("x%" PRIu64), line->view.iterations)
                   : "";
    const char *number =
        frame_context_print(frame, UI_STYLED("%s"),
                            UI_LETTER((count < old_count ? STYLE_GOOD : STYLE_BAD) | STYLE_BOLD),
                            frame_context_count(frame, count));
    if (old_count && old_count != count)
        number =
            frame_context_print(frame, "%s → %s", frame_context_count(frame, old_count), number);
    return code_anomaly_text(frame, source_line, count, number);
}

/* --- Layout ----------------------------------------------------------------------------------- */

/* The lock bar is hidden if neither version of the code requests a lock explicitly. Its writes
 * still lock rows, but locking is not the topic. */
static bool shows_lock(const struct frame_context *frame, const struct code_row *row)
{
    const struct code_listing *before = baseline_listing(frame, row->listing);
    return !frame->unanswered && code_row_line(row)->holds_lock &&
           (row->listing->has_explicit_lock || (before && before->has_explicit_lock));
}

/* Fills in a row's brackets and returns the number of lanes used. The Fix step marks locks with
 * a bar, so it keeps only the transaction brackets. */
static int fill_row_margin(const struct frame_context *frame, const struct code_row *row,
                           struct code_line *margin)
{
    const struct code_line *line = code_row_line(row);
    int lanes = 0, used = 0;
    for (int lane = 0; lane < CODE_LANES; lane++) {
        uint8_t bracket = line->brackets[lane];
        if (!frame->unanswered && (!bracket || line->lock_lanes >> lane & 1))
            continue;
        if (row->from)
            bracket = bracket && bracket != BRACKET_CLOSES ? BRACKET_CONTINUES : BRACKET_NONE;
        margin->brackets[lanes++] = bracket;
        used = bracket ? lanes : used;
    }
    return used;
}

static int margin_columns(const struct static_layout *layout)
{
    return 1 + layout->padding + layout->number + layout->lanes + (layout->lanes > 0) +
           layout->lock + layout->mark;
}

static int static_columns(const struct static_layout *layout)
{
    return margin_columns(layout) + layout->text + layout->spring + layout->padding + 1;
}

static struct static_layout measure_static(const struct frame_context *frame,
                                           const struct code_box *box)
{
    struct static_layout layout = {.padding = LISTING_PADDING};
    for (const struct code_row *row = box->rows; row < box->rows + box->count; row++) {
        const struct code_line *line = code_row_line(row);
        if (!line)
            continue;
        layout.lanes = ui_max(layout.lanes, fill_row_margin(frame, row, &(struct code_line){0}));
        layout.text = ui_max(layout.text, ui_width(line->text));
        if (box->sides > 1 && (!row->lines[0] || !row->lines[1]))
            layout.mark = 2;
        if (frame->unanswered && !box->unnumbered)
            layout.number = LISTING_NUMBER_COLUMNS;
        if (frame->unanswered && line->spring[frame->model->language][0])
            layout.spring = LISTING_SPRING_COLUMNS;
        if (shows_lock(frame, row))
            layout.lock = 2;
    }
    return layout;
}

/* If the box is too narrow, this drops the padding, then the Spring column, then the line
 * numbers. After that, lines wrap. */
static struct static_layout lay_out_static(const struct frame_context *frame,
                                           const struct code_box *box, int columns)
{
    struct static_layout layout = measure_static(frame, box);
    if (static_columns(&layout) > columns)
        layout.padding = 1;
    if (static_columns(&layout) > columns)
        layout.spring = 0;
    if (static_columns(&layout) > columns)
        layout.number = 0;
    int spare = columns - static_columns(&layout);
    layout.text += layout.spring ? ui_min(spare, 4) : spare;
    return layout;
}

int code_static_columns(const struct frame_context *frame, const struct code_box *box)
{
    struct static_layout layout = measure_static(frame, box);
    return static_columns(&layout);
}

void code_static_wrap(const struct frame_context *frame, struct code_box *box, int columns)
{
    code_box_wrap_at(box, lay_out_static(frame, box, columns).text);
}

/* --- Drawing ---------------------------------------------------------------------------------- */

/* Returns the line's note if it has no room beside the line, and otherwise "". */
static const char *draw_static_row(struct frame_context *frame, struct canvas *canvas,
                                   struct rect at, const struct static_layout *layout,
                                   const struct code_row *row)
{
    const struct code_line *line = code_row_line(row);
    struct code_line margin = {0};
    int right = at.column + at.columns - layout->padding;
    fill_row_margin(frame, row, &margin);
    int column = code_margin_draw(
        canvas, at.row, at.column + layout->padding + (row->from ? layout->number : 0),
        layout->number && !row->from ? row->number : 0, layout->lanes, &margin);
    if (shows_lock(frame, row))
        ui_text(canvas, at.row, column, 0, STYLE_FLOW, "┃");
    if (layout->mark && !row->from && (!row->lines[0] || !row->lines[1]))
        ui_text(canvas, at.row, column, 0, STYLE_STRONG, row->lines[0] ? "-" : "+");
    column += layout->lock + layout->mark;
    enum style style = code_row_is_changed(frame, row) ? STYLE_STRONG
                       : frame->baseline               ? STYLE_MUTED
                                                       : STYLE_CODE;
    int end = ui_text_ellipsis(
        canvas, at.row, column + (row->from ? CODE_INDENT_COLUMNS : 0), column + layout->text,
        style,
        frame_context_print(frame, "%.*s", row->bytes ? row->bytes : -1, line->text + row->from));
    if (layout->spring && !row->from)
        ui_text(canvas, at.row, column + layout->text + 2, 0, STYLE_MUTED,
                line->spring[frame->model->language]);
    const char *note = frame->unanswered || row->bytes ? "" : anomaly_note(frame, row);
    int start = ui_min(ui_max(end + 3, column + LISTING_NOTE_COLUMN), right - ui_width(note));
    if (start <= end)
        return note;
    ui_text(canvas, at.row, start, 0, STYLE_MUTED, note);
    return "";
}

static void draw_top_border(struct frame_context *frame, struct canvas *canvas, struct rect area,
                            const struct code_box *box, const struct static_layout *layout)
{
    const struct code_listing *listing = box->rows[box->first].listing;
    int end = area.column + area.columns - 2;
    int top =
        code_border_label(canvas, area.row, area.column + 2, end, false, STYLE_STRONG,
                          UI_FIT(area.columns - 6, code_title(frame, listing), listing->name));
    int spring = area.column + margin_columns(layout) + layout->text + 1;
    if (layout->spring && top < spring)
        code_border_label(canvas, area.row, spring, end, false, STYLE_MUTED,
                          tr(frame->model->language, "in Spring", "Spring에서는"));
}

/* Draws the labels of the bottom border in order of importance. */
static void draw_bottom_border(struct frame_context *frame, struct canvas *canvas, struct rect area,
                               const struct code_box *box, const struct static_layout *layout,
                               const char *note)
{
    enum language language = frame->model->language;
    int row = area.row + area.rows - 1, below = box->count - box->first - (area.rows - 2);
    int from = area.column + 2, to = area.column + area.columns - 2;
    if (below > 0 || box->first) {
        int start = from;
        from = code_border_label(canvas, row, from, to, false, STYLE_MUTED,
                                 code_hidden_lines(frame, box, below));
        canvas_spot(canvas, row, start, 1, from - start, spot_key(below > 0 ? "PgDn" : "PgUp"));
    }
    from = code_border_label(canvas, row, from, to, false, STYLE_MUTED, note);
    if (layout->mark)
        code_border_label(
            canvas, row, from, to, true, STYLE_MUTED,
            UI_FIT(to - from - 2,
                   frame_context_print(frame, UI_STRONG("-") " %s  " UI_STRONG("+") " %s",
                                       frame->case_names[0], frame->case_names[1]),
                   frame_context_print(frame, UI_STRONG("+") " %s", frame->case_names[1])));
    /* If no route requests a lock explicitly, the bar marks the row lock of a write. */
    bool asks_for_lock = false;
    for (int i = 0; i < box->count; i++)
        asks_for_lock |= box->rows[i].listing->has_explicit_lock;
    if (layout->lock)
        to = code_border_label(
            canvas, row, from, to, true, STYLE_MUTED,
            asks_for_lock
                ? tr(language, UI_FLOW("┃") " holds the lock", UI_FLOW("┃") " 락 보유 구간")
                : tr(language, UI_FLOW("┃") " row lock", UI_FLOW("┃") " 행 락 구간"));
    code_border_label(canvas, row, from, to, false, STYLE_MUTED,
                      ui_fit(to - from - 2, box->legends[0], CODE_FACTS + 1));
}

void code_static_draw(struct frame_context *frame, struct canvas *canvas, struct rect area,
                      const struct code_box *box)
{
    struct static_layout layout = lay_out_static(frame, box, area.columns);
    struct rect line = ui_frame(canvas, area, 0, &(struct ui_frame){0});
    const char *note = "";
    if (line.rows <= 0 || !box->count)
        return;
    for (int i = box->first; i < ui_min(box->count, box->first + area.rows - 2); i++, line.row++) {
        const char *left_over = "";
        if (code_row_line(&box->rows[i]))
            left_over = draw_static_row(frame, canvas, line, &layout, &box->rows[i]);
        else
            code_heading_draw(frame, canvas, line, box->rows[i].listing);
        if (!note[0] && !code_is_count_repeated(box, i, 0, area.rows - 2))
            note = left_over;
    }
    draw_top_border(frame, canvas, area, box, &layout);
    draw_bottom_border(frame, canvas, area, box, &layout, note);
}

/* --- Formatting a listing as a Java method ---------------------------------------------------- */

void code_listing_as_method(struct code_listing *method, const struct code_listing *listing)
{
    uint32_t count = listing->line_count - 1;
    *method = *listing;
    method->line_count = count;
    memset(method->lines, 0, sizeof method->lines);
    text_add(&TEXT(method->lines[0].text), "@Transactional");
    text_printf(&TEXT(method->lines[1].text), "synchronized %s() {", listing->name);
    for (uint32_t i = 2; i + 1 < count; i++) {
        text_printf(&TEXT(method->lines[i].text), "  %s", listing->lines[i].text);
        memcpy((void *)method->lines[i].spring, (const void *)listing->lines[i].spring,
               sizeof method->lines[i].spring);
    }
    text_add(&TEXT(method->lines[count - 1].text), "}");
}
