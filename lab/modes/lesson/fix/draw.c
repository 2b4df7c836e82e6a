/* Lays out the Fix screen: the goal and verdict, the picture, the cards, the table and the button.
 */
#include <string.h>

#include "lab/app/view/button_row.h"
#include "lab/app/view/code.h"
#include "lab/app/view/live_layout.h"
#include "lab/app/view/page.h"
#include "lab/app/view/picture_modes.h"
#include "lab/modes/lesson/fix/fix.h"
#include "lab/modes/lesson/steps/screen.h"

#define EDITOR_ROWS     16
#define BADGE_COLUMNS   10 /* " × Fail " and the gap after it. */
#define LONG_TABLE_ROWS 7  /* A longer table scrolls before the picture loses detail. */
#define MIN_TABLE_ROWS  5
#define MIN_CODE_ROWS   8
#define MIN_TOUCH_ROWS  2

/* --- The picture ------------------------------------------------------------------------------ */

/* Returns the trial to draw: the selected row, or "No change" if that row has not run or cannot
 * run. */
static const struct trial *displayed_trial(const struct model *model)
{
    const struct fix_table *table = fix_of(model)->table;
    const struct trial *trial = fix_selected(model);
    const struct trial_snapshot *snapshot =
        trial->recordings[table_shown_variant(table, trial)].snapshot;
    return snapshot && snapshot->current.now_ns > 0 ? trial : &table->trials[0];
}

static void set_row_count_goal(struct frame_context *frame, const struct fix_table *table)
{
    for (uint32_t i = 0; i < table->column_count; i++) {
        const struct fix_column *column = &table->columns[i];
        if (!column->condition || column->goal.op != OP_EQUAL ||
            strcmp(column->metric.name, "rows") != 0)
            continue;
        frame->goal_table = column->metric.owner;
        frame->goal_rows = fix_goal_amount(column, &table->trials[0].measurements[i]);
    }
}

/* Returns false if the trial has no snapshot of this variant. */
static bool load_trial_frame(struct frame_context *frame, const struct model *model,
                             const struct trial *trial, uint32_t variant)
{
    const struct trial_snapshot *snapshot = trial->recordings[variant].snapshot;
    flow_stage(frame, model);
    frame->sides = 1;
    frame->case_names[0] = frame->case_names[1] = "";
    frame->questions[0] = frame->current;
    frame->variants[0] = variant;
    frame->unanswered = false;
    frame->recorded = true;
    if (!snapshot)
        return false;
    set_row_count_goal(frame, fix_of(model)->table);
    trial_snapshot_show(snapshot, frame);
    frame->ended = trial->recordings[variant].frozen;
    frame->fault_ns = fix_of(model)->table->fault_ns;
    frame->animation_tick =
        trial->is_playing ? 1 + (unsigned)(trial->played_ns * BEATS_PER_SECOND / SECOND_NS) : 0;
    return true;
}

/* A row is compared with "No change" only once both show the same moment. */
static struct frame_context *baseline_of(const struct frame_context *frame)
{
    static struct frame_context baseline;
    const struct trial *unchanged = &fix_of(frame->model)->table->trials[0];
    bool is_comparable = frame->ended && displayed_trial(frame->model) != unchanged &&
                         load_trial_frame(&baseline, frame->model, unchanged, frame->variants[0]);
    return is_comparable ? &baseline : NULL;
}

/* The heights suit every option that has run, so that nothing moves with the selection. */
static struct picture_heights measure_fix_picture(const struct model *model, int columns)
{
    static struct frame_context frame;
    const struct fix_table *table = fix_of(model)->table;
    struct picture_heights max = {0};
    for (uint32_t i = 0; i < table->trial_count; i++) {
        const struct trial *trial = &table->trials[i];
        if (!load_trial_frame(&frame, model, trial, table_shown_variant(table, trial)) && i > 0)
            continue;
        const struct picture_heights heights = picture_measure_heights(&frame, columns);
        max.full = ui_max(max.full, heights.full);
        max.compact = ui_max(max.compact, heights.compact);
    }
    return max;
}

/* A tap on the picture opens the editor, because a phone has no `e` key. The bottom border of a
 * code listing is left out of that target, because it scrolls the listing. */
static void fix_picture_draw(struct frame_context *frame, struct canvas *canvas, struct rect area)
{
    int rows = picture_draw_compared(frame, baseline_of(frame), canvas, area);
    rows = frame->picture->rows ? rows - 1 : ui_max(rows, TAP_ROWS);
    if ((frame->picture->rows || canvas->phone) && fix_has_code(frame->model) &&
        !fix_of(frame->model)->is_combining)
        canvas_spot(canvas, area.row, area.column, rows, area.columns, spot_key("e"));
}

/* With several scenarios, takes the first row of the area for the name of the one that is shown. */
static void scenario_name_draw(const struct frame_context *frame, struct canvas *canvas,
                               struct rect *area)
{
    const struct trial *trial = displayed_trial(frame->model);
    if (trial->variant_count < 2 || !area->rows)
        return;

    ui_text_ellipsis(canvas, area->row, area->column, area->column + area->columns, STYLE_MUTED,
                     flow_case(frame->model, trial->recordings[frame->variants[0]].variant));
    area->row++;
    area->rows--;
}

/* --- The verdict ------------------------------------------------------------------------------ */

struct verdict_text {
    char badge[32]; /* It is empty if the row has not run. */
    enum style fill;
    const char *config; /* The `config` line of the option, or "". */
    char sentence[2048];
};

/* Returns whether the row's label already shows the whole change: a single option, or typed
 * commands that fit into the column. */
static bool label_shows_whole_change(const struct model *model, const struct change *change)
{
    if (change->sources)
        return change_option(change) >= 0;
    return !change->custom[0] || ui_width(fix_label(model, change).text) <= FIX_LABEL_COLUMNS;
}

static void build_verdict_text(struct verdict_text *verdict, const struct model *model,
                               const struct trial *trial)
{
    enum language language = model->language;
    *verdict =
        (struct verdict_text){.config = fix_config_text(model, &trial->change), .fill = STYLE_LINE};
    struct text sentence = TEXT(verdict->sentence);
    const struct row_verdict result =
        fix_get_verdict(trial, table_recommends(fix_of(model)->table, trial), language);
    if (result.grade != FIX_GRADE_NONE) {
        text_printf(&TEXT(verdict->badge), "%s %s", fix_grade_get_mark(result.grade),
                    fix_capitalize(result.word).text);
        verdict->fill = fix_grade_get_style(result.grade);
    } else if (trial_is_active(trial)) {
        text_add(&TEXT(verdict->badge), tr(language, "Running", "실행 중"));
    }

    if (trial->is_searching && trial->search_total)
        text_printf(
            &sentence, tr(language, "Taking down component %d of %u.", "구성 요소 중단 시험 %d/%u"),
            ui_min((int)trial->search_done + 1, (int)trial->search_total), trial->search_total);
    else if (result.grade != FIX_GRADE_NONE)
        fix_add_reason(&sentence, model, trial);
    /* A phone's table has no column for the cost, which tells the passing options apart. */
    if (model->columns < CANVAS_PHONE_COLUMNS && trial->state == TRIAL_PASSED &&
        fix_cost(model, trial).text[0])
        text_printf(&sentence, "%s(%s)", sentence.used ? " " : "", fix_cost(model, trial).text);
    if (!label_shows_whole_change(model, &trial->change))
        text_printf(&sentence, "%s" UI_MUTED("%s"), sentence.used ? "\n" : "",
                    fix_change_list(model, &trial->change).text);
}

/* Returns the number of rows that the verdict needs, and draws it if `visible` is set. On a
 * phone, the text starts below the badge, except for a `config` line that fits beside it. */
static int verdict_draw(struct canvas *canvas, struct rect area, const struct verdict_text *verdict,
                        bool visible)
{
    const int indent = ui_max(BADGE_COLUMNS, ui_width(verdict->badge) + 4);
    struct rect rest = {area.row, area.column + indent, area.rows, area.columns - indent};
    const bool is_config_apart = canvas->phone && ui_width(verdict->config) <= rest.columns;
    char text[2 * sizeof verdict->sentence] = "";
    if (verdict->config[0] && !is_config_apart)
        text_printf(&TEXT(text), UI_CODE("%s") "%s%s", verdict->config,
                    verdict->sentence[0] ? UI_MUTED(" · ") : "", verdict->sentence);
    else
        text_add(&TEXT(text), verdict->sentence);
    if (canvas->phone)
        rest = (struct rect){area.row + 1, area.column, area.rows - 1, area.columns};

    if (visible && area.rows > 0) {
        if (verdict->badge[0])
            ui_badge(canvas, area.row, area.column, verdict->fill, verdict->badge);
        if (is_config_apart)
            ui_text(canvas, area.row, area.column + indent, 0, STYLE_CODE, verdict->config);
        ui_paragraph(canvas, rest, 0, STYLE_TEXT, text);
    }
    return ui_max(1, canvas->phone + ui_paragraph_rows(rest.columns, text));
}

/* Returns the height of the tallest verdict, so that the table does not move when the selection
 * changes. */
static int verdict_rows(const struct model *model, struct canvas *canvas, int columns)
{
    const struct fix_table *table = fix_of(model)->table;
    struct verdict_text verdict;
    int rows = 1;
    for (uint32_t i = 0; i < table->trial_count; i++) {
        const struct trial *trial = &table->trials[i];
        build_verdict_text(&verdict, model, trial);
        if (!verdict.sentence[0] && change_option(&trial->change) >= 0)
            fix_add_reason(&TEXT(verdict.sentence), model, trial);
        rows =
            ui_max(rows, verdict_draw(canvas, (struct rect){.columns = columns}, &verdict, false));
    }
    return rows;
}

static void selected_verdict_draw(const struct model *model, struct canvas *canvas,
                                  struct rect area)
{
    struct verdict_text verdict;
    if (fix_of(model)->is_combining) {
        ui_paragraph(canvas, area, 0, STYLE_TEXT,
                     canvas->phone ? tr(model->language, "Tap the options to apply together.",
                                        "함께 적용할 대응책을 누르세요.")
                                   : tr(model->language,
                                        "Press the numbers of the options to apply together.",
                                        "함께 적용할 대응책의 번호를 누르세요."));
        return;
    }
    build_verdict_text(&verdict, model, fix_selected(model));
    verdict_draw(canvas, area, &verdict, true);
}

/* --- The button ------------------------------------------------------------------------------- */

static const char *fix_get_button_label(const struct model *model)
{
    static const struct words labels[] = {
        [FIX_SELECT_FIRST] = FIX_LIST_CHOOSE_WORDS,
        [FIX_RUN] = FIX_LIST_RUN_WORDS,
        [FIX_SKIP_AHEAD] = {{"Skip to the result", "결과 바로 보기"}},
        [FIX_RUN_COMBINATION] = {{"Run them together", "함께 실행"}},
        [FIX_SHOW_BEST] = FIX_LIST_SHOW_BEST_WORDS,
        [FIX_CONTINUE] = {{"Next: At work", "다음: 실무"}}};
    const enum fix_action action = fix_next_action(model);
    if (action == FIX_CONTINUE && fix_of(model)->leads_to_answer)
        return tr(model->language, "Next: Answer", "다음: 답변");
    return labels[action].in[model->language];
}

static void fix_button_draw(const struct model *model, struct canvas *canvas)
{
    const struct ui_button button = {"Enter", fix_get_button_label(model), .primary = true};
    if (!model->asking)
        button_row_draw(canvas, &button, 1);
}

/* --- Layout ----------------------------------------------------------------------------------- */

static struct live_layout lay_out_fix(const struct frame_context *frame,
                                      const struct canvas *canvas, struct rect body,
                                      int caption_rows, const struct panel *panel)
{
    const int trials = (int)fix_of(frame->model)->table->trial_count;
    const int scenario_rows = displayed_trial(frame->model)->variant_count > 1;
    const struct picture_heights picture = measure_fix_picture(frame->model, body.columns);
    struct live_content content = {
        .caption_rows = caption_rows,
        .compact_picture_rows = scenario_rows + picture.compact,
        .full_picture_rows = scenario_rows + picture.full,
        .panel = panel,
        .table_rows = ui_comparison_measure_height(canvas, ui_min(trials, LONG_TABLE_ROWS), false),
        .spaced_table_rows = ui_comparison_measure_height(canvas, trials, true),
        .needs_table_gap = !canvas->phone,
        .has_buttons = true};
    struct live_layout layout = live_layout_divide(canvas, body, &content);

    /* A long listing scrolls before the table does. */
    while (frame->picture->rows && content.compact_picture_rows > MIN_CODE_ROWS &&
           layout.areas[LIVE_TABLE].rows < content.table_rows) {
        content.compact_picture_rows--;
        layout = live_layout_divide(canvas, body, &content);
    }

    /* A finger cannot hit a single row, so a phone drops the plot if that makes room for two. */
    content.table_rows = 1 + MIN_TOUCH_ROWS * trials;
    if (canvas->phone && layout.areas[LIVE_TABLE].rows < content.table_rows) {
        const struct live_layout spaced = live_layout_divide(canvas, body, &content);
        if (spaced.areas[LIVE_TABLE].rows >= content.table_rows)
            return spaced;
    }
    return layout;
}

/* Returns the rows from `top` to the bottom of `last`. */
static struct rect span_down_to(int top, struct rect last)
{
    return (struct rect){top, last.column, last.row + last.rows - top, last.columns};
}

/* --- The screen ------------------------------------------------------------------------------- */

/* The editor replaces the picture. Only a large screen has room for the table below it. */
static void fix_editor_draw(const struct model *model, struct canvas *canvas, struct rect area)
{
    static struct frame_context frame;
    int rows = canvas->large ? ui_min(area.rows, EDITOR_ROWS) : area.rows;
    flow_stage(&frame, model);
    code_editor_card_draw(&frame, canvas, (struct rect){area.row, area.column, rows, area.columns});

    area = span_down_to(area.row + rows + 1, area);
    if (area.rows >= MIN_TABLE_ROWS)
        fix_draw_table(model, canvas, area);
}

/* The hints replace everything between the goal and the table. Returns false if they are so long
 * that they also cover the table. */
static bool hints_draw(const struct model *model, struct canvas *canvas, int top,
                       const struct live_layout *layout)
{
    char hints[8192] = "";
    struct rect area = span_down_to(top, layout->areas[LIVE_CARDS]);
    fix_add_hints(&TEXT(hints), model);
    int padding = canvas->large ? 3 : 1;
    int rows = 2 + ui_paragraph_rows(area.columns - 2 - 2 * padding, hints);
    bool fits = rows <= area.rows;
    if (!fits)
        area.rows = layout->areas[LIVE_BUTTONS].row - top;
    area.row += rows < area.rows;
    area.rows = ui_min(area.rows, rows);

    area = ui_frame(canvas, area, padding,
                    &(struct ui_frame){.title = tr(model->language, "Hint", "힌트")});
    fix_draw_scrolling_text(model, canvas, area, hints);
    return fits;
}

/* Draws the goal, and returns the next row. */
static int fix_goal_draw(const struct model *model, struct canvas *canvas, struct rect body)
{
    char goal[4096] = "";
    fix_add_goal(&TEXT(goal), model);

    body.rows /= 3;
    return body.row + ui_min(body.rows, ui_paragraph(canvas, body, 0, STYLE_STRONG, goal));
}

void fix_draw(const struct model *model, struct canvas *canvas)
{
    static struct frame_context frame;
    static struct fix_cards cards;
    const struct fix *fix = fix_of(model);
    const struct rect body = lesson_header(model, canvas);
    if (!fix->table)
        return;
    const int goal_end = fix_goal_draw(model, canvas, body);
    if (fix->code_session) {
        fix_editor_draw(model, canvas, span_down_to(goal_end + canvas->large, body));
        return;
    }

    const struct trial *displayed = displayed_trial(model);
    load_trial_frame(&frame, model, displayed, table_shown_variant(fix->table, displayed));
    const struct panel *panel = fix_make_cards(&cards, &frame, displayed) ? &cards.panel : NULL;
    const int caption_rows = goal_end - body.row + verdict_rows(model, canvas, body.columns);
    struct live_layout layout = lay_out_fix(&frame, canvas, body, caption_rows, panel);

    if (!fix->is_hint_open) {
        selected_verdict_draw(model, canvas, span_down_to(goal_end, layout.areas[LIVE_CAPTION]));
        scenario_name_draw(&frame, canvas, &layout.areas[LIVE_PICTURE]);
        fix_picture_draw(&frame, canvas, layout.areas[LIVE_PICTURE]);
        if (panel)
            panel_draw(canvas, layout.areas[LIVE_CARDS], panel);
    }
    if (!fix->is_hint_open || hints_draw(model, canvas, goal_end, &layout))
        fix_draw_table(model, canvas, layout.areas[LIVE_TABLE]);
    fix_button_draw(model, canvas);
}
