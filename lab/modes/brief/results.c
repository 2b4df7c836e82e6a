/* Draws the list of tests, and the goals of one test with the figures of this and the last run. */
#include "lab/app/view/choice_list_draw.h"
#include "lab/app/view/live.h"
#include "lab/modes/brief/state.h"

#define RESULTS_WIDE_COLUMNS 104 /* From this width on, the tests are listed beside the goals. */
#define RESULTS_MAX_COLUMNS  132
#define RESULTS_GOAL_COLUMNS 88 /* The width of the goals without that list. */
#define RESULTS_MIN_LIST_COLUMNS 26
#define RESULTS_MAX_LIST_ROWS    8
#define RESULTS_FAILED_COLUMNS   60
#define RESULTS_GAP              2

/* The goals of one test. The previous run's column has a width of 0 if it is not shown. */
struct goal_table {
    const struct brief_test *test, *previous;
    bool has_figures;
    int previous_columns;
};

static const char *results_name_previous(enum language language)
{
    return tr(language, "Previous run", "이전 실행");
}

static int results_measure_figures(const struct brief_test *test, enum language language)
{
    int columns = 0;
    for (uint32_t i = 0; i < test->goal_count; i++)
        columns = ui_max(columns, ui_width(test->goals[i].figure[language]));
    return columns + RESULTS_GAP;
}

static struct goal_table results_make_table(const struct model *model)
{
    const struct attempt *attempt = &design_of(model)->attempt;
    const enum language language = model->language;
    struct goal_table table = {.test = attempt_get_test(attempt)};
    table.previous = brief_report_find_same(attempt->previous, table.test);
    table.has_figures = attempt->is_revealed && table.test->done;

    if (table.previous)
        table.previous_columns = ui_max(results_measure_figures(table.previous, language),
                                        ui_width(results_name_previous(language)) + RESULTS_GAP);
    return table;
}

/* A phone wraps the description, and has the figures on the line below it. */
static int results_measure_goal(const struct model *model, const struct canvas *canvas, int columns,
                                const struct brief_goal *goal)
{
    const struct brief *brief = design_of(model)->brief;
    if (!canvas->phone)
        return 1;
    return 1 +
           ui_paragraph_rows(columns - 2,
                             brief->requirements[goal->requirement].description[model->language]);
}

static int results_measure_test(const struct model *model, const struct canvas *canvas, int columns,
                                const struct brief_test *test)
{
    int rows = 0;
    for (uint32_t i = 0; i < test->goal_count; i++)
        rows += results_measure_goal(model, canvas, columns, &test->goals[i]);
    return rows;
}

/* A level's own tests all get the room of the longest, so that the screen stays still. */
static int results_count_goal_rows(const struct model *model, const struct canvas *canvas,
                                   int columns)
{
    const struct attempt *attempt = &design_of(model)->attempt;
    int rows = 0;
    for (uint32_t i = 0; i < attempt->report->test_count; i++) {
        const struct brief_test *test = &attempt->report->tests[i];
        if (i == attempt->test || test->level == attempt->result.level)
            rows = ui_max(rows, results_measure_test(model, canvas, columns, test));
    }
    return rows;
}

static bool results_has_list(const struct model *model, int columns)
{
    return columns >= RESULTS_WIDE_COLUMNS && tests_collect(design_of(model)).count > 1;
}

int results_count_rows(const struct model *model, const struct canvas *canvas, int columns,
                       int max_rows)
{
    const struct design *design = design_of(model);
    const int goal_rows = results_count_goal_rows(model, canvas, columns);
    const int count = tests_collect(design).count;
    if (canvas->phone)
        return (count > 1 ? TAP_ROWS : 1) + goal_rows;
    if (!results_has_list(model, columns))
        return 1 + goal_rows;
    return 1 + ui_max(goal_rows, ui_min(ui_min(count, RESULTS_MAX_LIST_ROWS), max_rows - 1));
}

/* --- The goals -------------------------------------------------------------------------------- */

/* An area of several rows has the figures in its last one. */
static void results_draw_goal(struct frame_context *frame, struct canvas *canvas, struct rect area,
                              const struct goal_table *table, uint32_t index)
{
    const enum language language = frame->model->language;
    const struct brief_goal *goal = &table->test->goals[index];
    const char *description =
        design_of(frame->model)->brief->requirements[goal->requirement].description[language];
    const char *mark = UI_MUTED("○"), *figure = "", *previous = "";
    const enum style style = goal->passed ? STYLE_TEXT : STYLE_BAD;
    int end = area.column + area.columns;
    if (table->has_figures) {
        mark = goal->passed ? UI_GOOD("✓") : UI_BAD_BOLD("×");
        figure = goal->figure[language];
    }
    if (table->previous)
        previous = table->previous->goals[index].figure[language];

    ui_text(canvas, area.row, area.column, 0, STYLE_TEXT, mark);
    area.column += 2;
    area.columns -= 2;
    if (area.rows == 1) {
        ui_right(canvas, area.row, end, STYLE_MUTED, previous);
        end = ui_right(canvas, area.row, end - table->previous_columns, style, figure) - 1;
        ui_text_ellipsis(canvas, area.row, area.column, end, STYLE_TEXT, description);
        return;
    }

    const int row = live_take_last_rows(&area, 1).row;
    const int column = ui_text(canvas, row, area.column, end, style, figure);
    const char *before =
        frame_context_print(frame, tr(language, "before: %s", "이전: %s"), previous);
    ui_right(canvas, row, end, STYLE_MUTED, UI_FIT(end - column - 1, previous[0] ? before : ""));
    ui_paragraph(canvas, area, 0, STYLE_TEXT, description);
}

/* Returns the column at which the rest of the heading must end. */
static int results_draw_run_names(struct canvas *canvas, struct rect line,
                                  const struct goal_table *table, enum language language)
{
    int end = line.column + line.columns;
    if (table->previous)
        ui_right(canvas, line.row, end, STYLE_MUTED, results_name_previous(language));
    if (table->previous || table->has_figures)
        end = ui_right(canvas, line.row, end - table->previous_columns, STYLE_MUTED,
                       tr(language, "This run", "이번 실행")) -
              RESULTS_GAP;
    return end;
}

/* The entry that earlier levels share does not say which of their tests it plays. */
static const char *results_name_test(struct frame_context *frame)
{
    const struct test_entry entry = {.test = design_of(frame->model)->attempt.test};
    char title[2 * BRIEF_LABEL_BYTES] = "";
    tests_append_title(&TEXT(title), frame->model, &entry);
    return frame_context_print(frame, "%s", title);
}

/* --- The tests -------------------------------------------------------------------------------- */

/* Names the selected test. A click lists the others. */
static void results_draw_test_line(struct frame_context *frame, struct canvas *canvas,
                                   struct rect line)
{
    const struct test_list list = tests_collect(design_of(frame->model));
    const char *name = results_name_test(frame);
    const int end = line.column + line.columns;
    if (list.count == 1) {
        ui_text_ellipsis(canvas, line.row, line.column, end, STYLE_YOU | STYLE_BOLD, name);
        return;
    }

    const char *title = frame_context_print(
        frame, tr(frame->model->language, "Test %d of %d: %s", "테스트 %d/%d: %s"),
        list.selected + 1, list.count, name);
    if (ui_width(title) > line.columns)
        title = frame_context_print(frame, "%d/%d %s", list.selected + 1, list.count, name);

    const int column =
        ui_text_ellipsis(canvas, line.row, line.column, end, STYLE_YOU | STYLE_BOLD, title);
    if (!canvas->phone)
        canvas_spot(canvas, line.row, line.column, 1, column - line.column,
                    spot_key(TESTS_MENU_KEY));
}

/* A line is too low for a finger, so a phone gets a button that lists the tests. */
static void results_draw_test_button(struct frame_context *frame, struct canvas *canvas,
                                     struct rect area)
{
    const struct rect line = {area.row + 1, area.column, 1, area.columns};
    ui_fill_panel(canvas, line, STYLE_SURFACE, true);
    results_draw_test_line(frame, canvas,
                           (struct rect){line.row, line.column + 1, 1, line.columns - 4});
    ui_right(canvas, line.row, line.column + line.columns - 1, STYLE_YOU | STYLE_BOLD, "›");
    canvas_spot(canvas, area.row, area.column, area.rows, area.columns, spot_key(TESTS_MENU_KEY));
}

/* Removes the list's columns from the area. */
static void results_draw_list(const struct model *model, struct canvas *canvas, struct rect *area)
{
    const struct test_list tests = tests_collect(design_of(model));
    const struct choice_list list = tests_make_choices(model);
    struct rect left = *area;
    left.columns = RESULTS_MIN_LIST_COLUMNS;
    for (int i = 0; i < tests.count; i++) {
        char title[2 * BRIEF_LABEL_BYTES] = "";
        tests_append_title(&TEXT(title), model, &tests.entries[i]);
        left.columns = ui_max(left.columns, ui_width(title) + 4);
    }

    left.columns = ui_min(left.columns, area->columns / 3);
    choice_list_draw(model, canvas, left, &list);
    area->column += left.columns + RESULTS_GAP;
    area->columns -= left.columns + RESULTS_GAP;
}

static void results_draw_heading(struct frame_context *frame, struct canvas *canvas,
                                 struct rect line, const struct goal_table *table, bool has_list)
{
    const enum language language = frame->model->language;
    const char *heading = table->test->heading[language];
    if (table->test->level < design_of(frame->model)->levels.level)
        heading = results_name_test(frame);

    if (!canvas->phone)
        line.columns = results_draw_run_names(canvas, line, table, language) - line.column;
    if (has_list)
        ui_text_ellipsis(canvas, line.row, line.column, line.column + line.columns,
                         STYLE_YOU | STYLE_BOLD, heading);
    else
        results_draw_test_line(frame, canvas, line);
}

void results_draw(struct frame_context *frame, struct canvas *canvas, struct rect area)
{
    const struct model *model = frame->model;
    const bool has_list = results_has_list(model, area.columns);
    struct goal_table table = results_make_table(model);
    if (area.rows < 2)
        return;

    area.columns = ui_min(area.columns, has_list ? RESULTS_MAX_COLUMNS : RESULTS_GOAL_COLUMNS);
    if (has_list)
        results_draw_list(model, canvas, &area);
    area.column += !canvas->phone;
    area.columns -= 2 * !canvas->phone;

    if (canvas->phone && tests_collect(design_of(model)).count > 1)
        results_draw_test_button(frame, canvas, live_take_rows(&area, TAP_ROWS));
    else
        results_draw_heading(frame, canvas, live_take_rows(&area, 1), &table, has_list);

    /* If the rows are too few, each goal gets only one, and then the passed goals give way. */
    const bool is_cramped =
        area.rows < results_measure_test(model, canvas, area.columns, table.test);
    int excess = (int)table.test->goal_count - area.rows;
    if (canvas->phone && is_cramped)
        table = (struct goal_table){.test = table.test, .has_figures = table.has_figures};

    for (uint32_t i = 0; i < table.test->goal_count && area.rows > 0; i++) {
        const struct brief_goal *goal = &table.test->goals[i];
        const int rows = is_cramped ? 1 : results_measure_goal(model, canvas, area.columns, goal);
        if (!goal->passed || !table.has_figures || excess-- <= 0)
            results_draw_goal(frame, canvas, live_take_rows(&area, rows), &table, i);
    }
}

/* --- Below the list of changes ---------------------------------------------------------------- */

int results_count_failed_rows(const struct model *model, const struct canvas *canvas)
{
    const struct brief_test *test = attempt_find_failed_test(&design_of(model)->attempt);
    int rows = 1;
    if (!test)
        return 0;

    for (uint32_t i = 0; i < test->goal_count; i++)
        if (!test->goals[i].passed)
            rows +=
                results_measure_goal(model, canvas, page_body(canvas).columns - 2, &test->goals[i]);
    return rows;
}

void results_draw_failed(struct frame_context *frame, struct canvas *canvas, struct rect area)
{
    const enum language language = frame->model->language;
    const struct goal_table table = {
        .test = attempt_find_failed_test(&design_of(frame->model)->attempt), .has_figures = true};
    if (!table.test)
        return;

    area.column++;
    area.columns = ui_min(area.columns - 2, RESULTS_FAILED_COLUMNS);
    if (area.rows >= results_count_failed_rows(frame->model, canvas))
        ui_text_ellipsis(canvas, live_take_rows(&area, 1).row, area.column,
                         area.column + area.columns, STYLE_MUTED,
                         frame_context_print(frame, tr(language, "Last run: %s", "이전 실행: %s"),
                                             table.test->title[language]));
    for (uint32_t i = 0; i < table.test->goal_count; i++) {
        const struct brief_goal *goal = &table.test->goals[i];
        const int rows = results_measure_goal(frame->model, canvas, area.columns, goal);
        if (!goal->passed && rows <= area.rows)
            results_draw_goal(frame, canvas, live_take_rows(&area, rows), &table, i);
    }
}
