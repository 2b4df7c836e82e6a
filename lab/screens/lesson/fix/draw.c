/* Lays out the Fix screen: the goal, the picture, the verdict, the table and the button. */
#include <string.h>

#include "lab/app/view/code.h"
#include "lab/app/view/page.h"
#include "lab/app/view/picture_modes.h"
#include "lab/screens/lesson/fix/fix.h"
#include "lab/screens/lesson/steps/screen.h"

#define PHONE_PICTURE_ROWS 7
#define EDITOR_ROWS        16
#define BADGE_COLUMNS      10 /* " × Fail " and the gap after it. */
#define LONG_TABLE_ROWS    9  /* A longer table scrolls before the picture loses detail. */
#define MIN_TABLE_ROWS     4

/* The sections of the screen, from top to bottom. */
enum fix_section {
    FIX_TOP_GAP,
    FIX_GOAL,
    FIX_CHANGED,
    FIX_GOAL_GAP,
    FIX_SCENARIO,
    FIX_PICTURE,
    FIX_PICTURE_GAP,
    FIX_VERDICT,
    FIX_VERDICT_GAP,
    FIX_HEADER,
    FIX_RULE,
    FIX_ROWS,
    FIX_ROW_GAPS,
    FIX_TABLE_GAP,
    FIX_BUTTON,
    FIX_SECTION_COUNT
};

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

/* Returns the picture's height, which is the same for every option so that the table below it
 * does not move. */
static int picture_rows_wanted(struct frame_context *frame, const struct canvas *canvas,
                               int columns)
{
    static struct frame_context other;
    const struct fix_table *table = fix_of(frame->model)->table;
    struct rect area = {0, 0, PHONE_PICTURE_ROWS, columns};
    int rows = canvas->large ? PICTURE_MAX_ROWS : 0;
    if (!frame->picture->rows && !canvas->phone)
        return PICTURE_MAX_ROWS;
    if (!frame->picture->rows) {
        load_trial_frame(&other, frame->model, &table->trials[0], frame->variants[0]);
        return ui_max(picture_compared_rows(&other, NULL, 0, canvas, area),
                      picture_compared_rows(frame, baseline_of(frame), 0, canvas, area));
    }
    for (const struct trial *trial = table->trials; trial < table->trials + table->trial_count;
         trial++)
        if (load_trial_frame(&other, frame->model, trial, table_shown_variant(table, trial)) ||
            trial == table->trials)
            rows = ui_max(rows, other.picture->rows(&other, columns));
    return rows;
}

/* A tap on the picture opens the editor, because a phone has no `e` key. The bottom border of a
 * code listing is left out of that target, because it scrolls the listing. */
static void fix_picture_draw(struct frame_context *frame, struct canvas *canvas, struct rect area)
{
    int rows = picture_draw_compared(frame, baseline_of(frame), 0, canvas, area);
    rows = frame->picture->rows ? rows - 1 : ui_max(rows, TAP_ROWS);
    if ((frame->picture->rows || canvas->phone) && fix_has_code(frame->model) &&
        !fix_of(frame->model)->is_combining)
        canvas_spot(canvas, area.row, area.column, rows, area.columns, spot_key("e"));
}

static void scenario_name_draw(const struct frame_context *frame, struct canvas *canvas,
                               struct rect line)
{
    const struct model *model = frame->model;
    const char *variant = displayed_trial(model)->recordings[frame->variants[0]].variant;
    if (line.rows)
        ui_text_ellipsis(canvas, line.row, line.column, line.column + line.columns, STYLE_MUTED,
                         flow_case(model, variant));
}

/* --- The verdict ------------------------------------------------------------------------------ */

struct verdict_text {
    const char *badge; /* NULL if the row has no verdict. */
    enum style fill;
    const char *config; /* The `config` line if the table has no column for it, or else "". */
    char sentence[2048];
};

/* Returns whether the row's label already shows the whole change: a single option, or typed
 * commands that fit into the column. */
static bool label_shows_whole_change(const struct model *model, const struct change *change,
                                     const struct table_layout *layout)
{
    if (change->sources)
        return change_option(change) >= 0;
    return !change->custom[0] ||
           ui_width(fix_label(model, change).text) <= layout->option_end - layout->option;
}

static void build_verdict_text(struct verdict_text *verdict, const struct model *model,
                               const struct trial *trial, const struct table_layout *layout)
{
    enum language language = model->language;
    *verdict = (struct verdict_text){
        .config = !layout->config ? fix_config_text(model, &trial->change) : "",
        .fill = STYLE_LINE};
    struct text sentence = TEXT(verdict->sentence);
    if (trial->state == TRIAL_PASSED) {
        verdict->badge = tr(language, "✓ Pass", "✓ 통과");
        verdict->fill = STYLE_GOOD;
    } else if (trial->state == TRIAL_FAILED) {
        verdict->badge = tr(language, "× Fail", "× 실패");
        verdict->fill = STYLE_BAD;
    } else if (trial->state == TRIAL_REFUSED) {
        verdict->badge = tr(language, "! Error", "! 오류");
        verdict->fill = STYLE_WARN;
    } else if (trial_is_active(trial)) {
        verdict->badge = tr(language, "Running", "실행 중");
    }
    if (trial->is_searching && trial->search_total)
        text_printf(
            &sentence, tr(language, "Taking down component %d of %u.", "구성 요소 중단 시험 %d/%u"),
            ui_min((int)trial->search_done + 1, (int)trial->search_total), trial->search_total);
    else if (trial_has_result(trial) || trial->state == TRIAL_REFUSED)
        fix_add_reason(&sentence, model, trial);
    if (!label_shows_whole_change(model, &trial->change, layout))
        text_printf(&sentence, "%s" UI_MUTED("%s"), sentence.used ? "\n" : "",
                    fix_change_list(model, &trial->change).text);
}

/* Returns the number of rows that the verdict needs, and draws it if `visible` is set. On a
 * phone, the sentence starts below the badge, and so does a `config` line that is too long to fit
 * beside it. */
static int verdict_draw(struct canvas *canvas, struct rect area, const struct verdict_text *verdict,
                        bool visible)
{
    int badge_columns = ui_max(BADGE_COLUMNS, ui_width(verdict->badge) + 4), row = area.row;
    int indent = canvas->phone ? 0 : badge_columns;
    const char *texts[] = {verdict->config, verdict->sentence};
    if (visible && verdict->badge)
        ui_badge(canvas, area.row, area.column, verdict->fill, verdict->badge);
    for (int i = 0; i < 2; i++) {
        bool fits_beside = i == 0 && ui_width(texts[i]) <= area.columns - badge_columns;
        int column = fits_beside ? badge_columns : indent;
        if (!texts[i][0])
            continue;
        row += column == 0 && row == area.row;
        struct rect rest = {row, area.column + column, area.row + area.rows - row,
                            area.columns - column};
        if (visible)
            ui_paragraph(canvas, rest, 0, i == 0 ? STYLE_CODE : STYLE_TEXT, texts[i]);
        row += ui_paragraph_rows(rest.columns, texts[i]);
    }
    return ui_max(1, row - area.row);
}

/* Returns the height of the tallest verdict, so that the table does not move when the selection
 * changes. */
static int verdict_rows(const struct model *model, struct canvas *canvas, int columns,
                        const struct table_layout *layout)
{
    const struct fix_table *table = fix_of(model)->table;
    struct verdict_text verdict;
    int rows = 2;
    for (uint32_t i = 0; i < table->trial_count; i++) {
        const struct trial *trial = &table->trials[i];
        build_verdict_text(&verdict, model, trial, layout);
        if (!verdict.sentence[0] && change_option(&trial->change) >= 0)
            fix_add_reason(&TEXT(verdict.sentence), model, trial);
        rows =
            ui_max(rows, verdict_draw(canvas, (struct rect){.columns = columns}, &verdict, false));
    }
    return rows;
}

static void selected_verdict_draw(const struct model *model, struct canvas *canvas,
                                  struct rect area, const struct table_layout *layout)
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
    build_verdict_text(&verdict, model, fix_selected(model), layout);
    verdict_draw(canvas, area, &verdict, true);
}

/* --- The button ------------------------------------------------------------------------------- */

static struct label button_label(const struct model *model, bool phone)
{
    const struct fix *fix = fix_of(model);
    enum language language = model->language;
    struct next_action move = fix_next_action(model);
    struct label label = {""};
    struct text text = TEXT(label.text);
    if (phone && fix_can_leave_early(model)) /* Two buttons share the row. */
        text_add(&text, move.kind == NEXT_RUN ? tr(language, "Compare", "더 비교")
                                              : tr(language, "Skip", "결과 보기"));
    else if (move.kind == NEXT_RUN && phone) /* The table has no row numbers on a phone. */
        text_add(&text, move.row == fix->selected
                            ? tr(language, "Try this option", "이 대응책 실행")
                            : tr(language, "Try the next option", "다음 대응책 실행"));
    else if (move.kind == NEXT_RUN)
        text_printf(&text, tr(language, "Try %s", "%s 실행"),
                    fix_short_name(model, &fix->table->trials[move.row].change).text);
    else if (move.kind == NEXT_SKIP_AHEAD)
        text_add(&text, tr(language, "Skip to the result", "결과 바로 보기"));
    else if (move.kind == NEXT_COMBINE)
        text_add(&text, tr(language, "Combine options", "대응책 조합"));
    else if (move.kind == NEXT_RUN_COMBINATION)
        text_add(&text, tr(language, "Run them together", "함께 실행"));
    else
        text_add(&text, fix_get_next_label(model));
    return label;
}

/* On a phone, the button is at the bottom. In a small terminal, it shares the key line. */
static void fix_button_draw(const struct model *model, struct canvas *canvas, struct rect area)
{
    struct label label = button_label(model, canvas->phone);
    struct ui_button button = {"Enter", label.text, .primary = true, .padded = area.rows > 0};
    struct ui_button leave = {"]", .label = fix_can_leave_early(model) ? fix_get_next_label(model)
                                                                       : NULL};
    if (model->asking)
        return;
    if (canvas->phone)
        lesson_phone_buttons(canvas, lesson_phone_row(canvas), button, leave);
    else
        ui_button(canvas, area.rows ? area.row + 1 : canvas->rows - 1, area.column, &button);
}

/* --- Layout ----------------------------------------------------------------------------------- */

static int sum_of_rows(const int rows[FIX_SECTION_COUNT])
{
    int total = 0;
    for (int i = 0; i < FIX_SECTION_COUNT; i++)
        total += rows[i];
    return total;
}

static void measure_sections(int rows[FIX_SECTION_COUNT], struct frame_context *frame,
                             const struct canvas *canvas, int columns)
{
    const struct fix_table *table = fix_of(frame->model)->table;
    bool has_room = canvas->large || canvas->phone;
    rows[FIX_TOP_GAP] = canvas->phone;
    rows[FIX_SCENARIO] = displayed_trial(frame->model)->variant_count > 1;
    rows[FIX_GOAL_GAP] =
        canvas->large ? ui_max(0, 3 - rows[FIX_GOAL] - rows[FIX_CHANGED] - rows[FIX_SCENARIO]) : 1;
    rows[FIX_PICTURE] = picture_rows_wanted(frame, canvas, columns);
    rows[FIX_PICTURE_GAP] = rows[FIX_VERDICT_GAP] = rows[FIX_TABLE_GAP] = 1;
    rows[FIX_HEADER] = !canvas->phone;
    rows[FIX_RULE] = has_room;
    rows[FIX_ROWS] = (int)table->trial_count;
    rows[FIX_ROW_GAPS] = (canvas->phone ? TAP_ROWS - 1 : canvas->large) * (rows[FIX_ROWS] - 1);
    rows[FIX_BUTTON] = has_room ? TAP_ROWS : 0;
}

/* Shrinks the sections in the order of `cuts` until all of them fit. Row gaps are cut all at
 * once, which can free more rows than needed, so any surplus then goes to the sections in
 * `refills`. */
static void fit_sections(int rows[FIX_SECTION_COUNT], int available, bool is_code, bool phone)
{
    int wanted[FIX_SECTION_COUNT];
    memcpy(wanted, rows, sizeof wanted);
    const struct {
        enum fix_section section;
        int min;
    } cuts[] = {{FIX_ROW_GAPS, ui_min(rows[FIX_ROW_GAPS], rows[FIX_ROWS] - 1)},
                {FIX_TOP_GAP, 0},
                {FIX_PICTURE, is_code || !phone ? rows[FIX_PICTURE] : 5},
                {FIX_VERDICT_GAP, rows[FIX_ROW_GAPS] ? 0 : 1},
                {FIX_ROW_GAPS, 0},
                {FIX_ROWS, LONG_TABLE_ROWS},
                {FIX_PICTURE, is_code ? rows[FIX_PICTURE] : 5},
                {FIX_TABLE_GAP, 0},
                {FIX_VERDICT_GAP, 0},
                {FIX_GOAL_GAP, 0},
                {FIX_PICTURE_GAP, 0},
                {FIX_RULE, 0},
                {FIX_PICTURE, is_code ? 8 : 4},
                {FIX_ROWS, MIN_TABLE_ROWS + 1},
                {FIX_PICTURE, is_code ? 5 : 3},
                {FIX_ROWS, MIN_TABLE_ROWS - 1},
                {FIX_CHANGED, 1},
                {FIX_VERDICT, 2},
                {FIX_GOAL, 2}};
    for (size_t i = 0; i < sizeof cuts / sizeof *cuts; i++) {
        int excess = sum_of_rows(rows) - available, *part = &rows[cuts[i].section];
        if (excess > 0 && *part > cuts[i].min)
            *part =
                cuts[i].section == FIX_ROW_GAPS ? cuts[i].min : ui_max(cuts[i].min, *part - excess);
    }
    static const enum fix_section refills[] = {FIX_VERDICT_GAP, FIX_PICTURE, FIX_TOP_GAP};
    for (size_t i = 0; i < sizeof refills / sizeof *refills; i++)
        rows[refills[i]] =
            ui_min(wanted[refills[i]], rows[refills[i]] + ui_max(0, available - sum_of_rows(rows)));
}

/* Returns the area from the top of section `first` to the bottom of section `last`. */
static struct rect span_of(const struct rect areas[FIX_SECTION_COUNT], enum fix_section first,
                           enum fix_section last)
{
    struct rect area = areas[first];
    area.rows = areas[last].row + areas[last].rows - area.row;
    return area;
}

/* --- The screen ------------------------------------------------------------------------------- */

/* The editor replaces the picture. Only a large screen has room for the table below it. */
static void fix_editor_draw(const struct model *model, struct canvas *canvas, struct rect area,
                            const struct table_layout *layout)
{
    static struct frame_context frame;
    int rows = canvas->large ? ui_min(area.rows, EDITOR_ROWS) : area.rows;
    flow_stage(&frame, model);
    code_editor_card_draw(&frame, canvas, (struct rect){area.row, area.column, rows, area.columns});
    area.row += rows + 1;
    area.rows -= rows + 1;
    if (area.rows < MIN_TABLE_ROWS + 2)
        return;
    fix_header_draw(model, canvas, area, layout);
    ui_rule(canvas, area.row + 1, area.column, area.columns);
    fix_rows_draw(model, canvas,
                  (struct rect){area.row + 2, area.column, area.rows - 2, area.columns}, layout, 1);
}

/* The hints replace the picture. Returns false if they are so long that they also cover the
 * table. */
static bool hints_draw(const struct model *model, struct canvas *canvas,
                       const struct rect areas[FIX_SECTION_COUNT])
{
    char hints[8192] = "";
    struct rect area = span_of(areas, FIX_SCENARIO, FIX_VERDICT);
    fix_add_hints(&TEXT(hints), model);
    int padding = canvas->large ? 3 : 1;
    int rows = 2 + ui_paragraph_rows(area.columns - 2 - 2 * padding, hints);
    bool fits = rows <= area.rows;
    if (!fits)
        area = span_of(areas, FIX_SCENARIO, FIX_TABLE_GAP);
    area.rows = ui_min(area.rows, rows);
    area = ui_frame(canvas, area, padding,
                    &(struct ui_frame){.title = tr(model->language, "Hint", "힌트")});
    fix_draw_scrolling_text(model, canvas, area, hints);
    return fits;
}

void fix_draw(const struct model *model, struct canvas *canvas)
{
    static struct frame_context frame;
    const struct fix *fix = fix_of(model);
    struct rect body = lesson_header(model, canvas), areas[FIX_SECTION_COUNT];
    char goal[4096] = "";
    int rows[FIX_SECTION_COUNT] = {0};
    if (!fix->table)
        return;
    const struct trial *displayed = displayed_trial(model);
    load_trial_frame(&frame, model, displayed, table_shown_variant(fix->table, displayed));
    struct table_layout layout = fix_table_layout(model, canvas, body.columns);
    fix_add_goal(&TEXT(goal), model);
    rows[FIX_GOAL] = ui_paragraph_rows(body.columns, goal);
    const char *changed =
        lesson_get_departures(flow_of(model)->lesson, STEP_VARY, 0, model->language);
    rows[FIX_CHANGED] = changed[0] ? ui_paragraph_rows(body.columns, changed) : 0;
    rows[FIX_VERDICT] = verdict_rows(model, canvas, body.columns, &layout);
    measure_sections(rows, &frame, canvas, body.columns);
    rows[FIX_TABLE_GAP] += layout.strip_columns && canvas->large; /* It ends with the axis. */
    fit_sections(rows, body.rows, frame.picture->rows != NULL, canvas->phone);
    for (int i = 0, row = body.row; i < FIX_SECTION_COUNT; row += rows[i++])
        areas[i] = (struct rect){row, body.column, rows[i], body.columns};
    ui_paragraph(canvas, areas[FIX_GOAL], 0, STYLE_STRONG, goal);
    ui_paragraph(canvas, areas[FIX_CHANGED], 0, STYLE_MUTED, changed);
    if (fix->code_session) {
        areas[FIX_SCENARIO].rows = body.row + body.rows - areas[FIX_SCENARIO].row;
        fix_editor_draw(model, canvas, areas[FIX_SCENARIO], &layout);
        return;
    }
    if (!fix->is_hint_open) {
        scenario_name_draw(&frame, canvas, areas[FIX_SCENARIO]);
        fix_picture_draw(&frame, canvas, areas[FIX_PICTURE]);
        selected_verdict_draw(model, canvas, areas[FIX_VERDICT], &layout);
    }
    if (!fix->is_hint_open || hints_draw(model, canvas, areas)) {
        if (rows[FIX_HEADER])
            fix_header_draw(model, canvas, areas[FIX_HEADER], &layout);
        if (rows[FIX_RULE])
            ui_rule(canvas, areas[FIX_RULE].row, body.column, body.columns);
        fix_rows_draw(model, canvas, span_of(areas, FIX_ROWS, FIX_ROW_GAPS), &layout,
                      1 + rows[FIX_ROW_GAPS] / ui_max(1, rows[FIX_ROWS] - 1));
        const struct rect axis = areas[FIX_TABLE_GAP];
        if (layout.strip_columns && axis.rows)
            fix_axis_draw(model, canvas,
                          (struct rect){axis.row + axis.rows - 1, body.column + layout.bar, 1,
                                        layout.strip_columns});
    }
    fix_button_draw(model, canvas, areas[FIX_BUTTON]);
}
