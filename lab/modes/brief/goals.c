/* Draws the table of goals, with the figures of this attempt and the previous one. */
#include "lab/app/view/live.h"
#include "lab/modes/brief/state.h"

#define GOALS_MAX_PER_LEVEL  3 /* A level with no more goals than this shows them together. */
#define GOALS_FIGURE_COLUMNS 16
#define GOALS_MAX_COLUMNS    84

struct goal_table {
    uint32_t goals[BRIEF_MAX_REQUIREMENTS], count; /* The index of each goal's `need` line. */
    bool has_figures, has_previous;
};

static uint32_t goals_choose_trial(const struct design *design)
{
    uint32_t trial = 0;
    if (design->stage == STAGE_RUN)
        return design->attempt.trial;
    while (design->brief->trials[trial].first_level < design->levels.level)
        trial++;
    return trial;
}

static struct goal_table goals_collect(const struct design *design, bool lists_all)
{
    const struct brief *brief = design->brief;
    const struct attempt *attempt = &design->attempt;
    const uint32_t trial = goals_choose_trial(design);
    struct goal_table table = {.has_figures = attempt->is_decided};
    uint32_t level_goals = 0;
    if (design->stage == STAGE_RUN)
        table.has_figures = attempt->is_revealed;
    else if (design->stage == STAGE_STORY)
        table.has_figures = false;

    for (uint32_t i = 0; i < brief->requirement_count; i++)
        level_goals += !brief->requirements[i].continues_goal &&
                       brief->trials[brief->requirements[i].trial].first_level ==
                           brief->trials[trial].first_level;
    const bool lists_level = lists_all || (brief->levels && level_goals <= GOALS_MAX_PER_LEVEL);

    for (uint32_t i = 0; i < brief->requirement_count; i++) {
        const struct brief_requirement *goal = &brief->requirements[i];
        const bool is_same_level =
            brief->trials[goal->trial].first_level == brief->trials[trial].first_level;
        if (goal->continues_goal || (goal->trial != trial && !(lists_level && is_same_level)))
            continue;
        table.goals[table.count++] = i;
        table.has_previous |= design->stage == STAGE_RUN && attempt->previous[i].done;
    }
    return table;
}

int goals_count_rows(const struct model *model, const struct canvas *canvas, bool lists_all)
{
    const struct goal_table table = goals_collect(design_of(model), lists_all);
    const bool has_second_lines = canvas->phone && design_of(model)->stage == STAGE_RUN;
    return 1 + (int)table.count * (1 + has_second_lines);
}

static const char *goals_format_figure(struct frame_context *frame,
                                       const struct brief_finding *findings, uint32_t goal)
{
    const struct brief *brief = design_of(frame->model)->brief;
    const uint32_t index = brief_goal_choose_requirement(brief, findings, goal);
    char figure[120] = "";
    if (findings[index].done)
        brief_measured_cell_add(&TEXT(figure), &brief->requirements[index], &findings[index],
                                frame->model->language);
    return frame_context_print(frame, "%s", figure);
}

static const char *goals_write_heading(struct frame_context *frame, bool lists_all)
{
    const struct design *design = design_of(frame->model);
    const struct attempt *attempt = &design->attempt;
    const enum language language = frame->model->language;
    if (lists_all || design->stage != STAGE_RUN || !attempt->is_decided)
        return tr(language, "Goals", "목표");

    const char *title = design->brief->trials[attempt->trial].title[language];
    if (attempt->run != DESIGN_NO_RUN && attempt->result.runs[attempt->run].component[0])
        title = frame_context_print(frame, "%s (%s)", title,
                                    attempt->result.runs[attempt->run].component);
    if (design->brief->levels)
        return title;
    return frame_context_print(frame, "%u/%u %s", attempt->trial + 1, design->brief->trial_count,
                               title);
}

/* A phone has the figures on a second line. */
static void goals_draw_row(struct frame_context *frame, struct canvas *canvas, struct rect line,
                           const struct goal_table *table, uint32_t goal)
{
    const struct design *design = design_of(frame->model);
    const struct attempt *attempt = &design->attempt;
    const struct brief_finding *finding =
        &attempt->findings[brief_goal_choose_requirement(design->brief, attempt->findings, goal)];
    const char *mark = UI_MUTED("○"), *figure = "";
    const char *previous = goals_format_figure(frame, attempt->previous, goal);
    enum style style = STYLE_TEXT;

    if (table->has_figures && finding->done) {
        mark = finding->passed ? UI_GOOD("✓") : UI_BAD_BOLD("×");
        style = finding->passed ? STYLE_TEXT : STYLE_BAD;
        figure = goals_format_figure(frame, attempt->findings, goal);
    }

    int end = line.column + line.columns;
    if (canvas->phone) {
        const int column = ui_text(canvas, line.row + 1, line.column + 2, end, style, figure);
        if (table->has_previous && previous[0])
            ui_right(
                canvas, line.row + 1, end, STYLE_MUTED,
                UI_FIT(end - column - 1,
                       frame_context_print(
                           frame, tr(frame->model->language, "before: %s", "이전: %s"), previous)));
    } else {
        if (table->has_previous) {
            ui_right(canvas, line.row, end, STYLE_MUTED, previous);
            end -= GOALS_FIGURE_COLUMNS;
        }
        end = ui_right(canvas, line.row, end, style, figure) - 1;
    }

    ui_text(canvas, line.row, line.column, 0, STYLE_TEXT, mark);
    ui_text_ellipsis(canvas, line.row, line.column + 2, end, STYLE_TEXT,
                     design->brief->requirements[goal].description[frame->model->language]);
}

static void goals_draw_heading(struct frame_context *frame, struct canvas *canvas, struct rect line,
                               const struct goal_table *table, bool lists_all)
{
    const struct design *design = design_of(frame->model);
    const enum language language = frame->model->language;
    int end = line.column + line.columns;

    if (table->has_previous && !canvas->phone) {
        ui_right(canvas, line.row, end, STYLE_MUTED, tr(language, "Previous run", "이전 실행"));
        end -= GOALS_FIGURE_COLUMNS;
        end = ui_right(canvas, line.row, end, STYLE_MUTED, tr(language, "This run", "이번 실행"));
    } else if (table->has_figures && design->stage == STAGE_CHANGE) {
        end = ui_right(canvas, line.row, end, STYLE_MUTED, tr(language, "Last run", "직전 실행"));
    }
    ui_text_ellipsis(canvas, line.row, line.column, end - 1, STYLE_YOU | STYLE_BOLD,
                     goals_write_heading(frame, lists_all));
}

/* Writes each trial's title beside its first goal, and returns the columns that the titles take. */
static int goals_draw_trials(const struct model *model, struct canvas *canvas, struct rect area,
                             const struct goal_table *table)
{
    const struct brief *brief = design_of(model)->brief;
    int columns = 0;
    for (uint32_t i = 0; i < brief->trial_count; i++)
        columns = ui_max(columns, ui_width(brief->trials[i].title[model->language]) + 2);
    columns = ui_min(columns, area.columns / 3);

    for (int i = 0; i < ui_min((int)table->count, area.rows); i++) {
        const uint32_t trial = brief->requirements[table->goals[i]].trial;
        if (i == 0 || trial != brief->requirements[table->goals[i - 1]].trial)
            ui_text_ellipsis(canvas, area.row + i, area.column, area.column + columns - 1,
                             STYLE_MUTED, brief->trials[trial].title[model->language]);
    }
    return columns;
}

void goals_draw(struct frame_context *frame, struct canvas *canvas, struct rect area,
                bool lists_all)
{
    const struct design *design = design_of(frame->model);
    const struct goal_table table = goals_collect(design, lists_all);
    const int step = 1 + (canvas->phone && design->stage == STAGE_RUN);
    if (area.rows < 2)
        return;

    area.column += !canvas->phone;
    area.columns = ui_min(area.columns - 2 * !canvas->phone, GOALS_MAX_COLUMNS);
    goals_draw_heading(frame, canvas, live_take_rows(&area, 1), &table, lists_all);

    const int hidden = (int)table.count - area.rows / step;
    if (hidden > 0 && step == 1)
        ui_printf(canvas, live_take_last_rows(&area, 1).row, area.column, 0, STYLE_MUTED,
                  tr(frame->model->language, "%d more", "%d개 더"), hidden + 1);
    if (lists_all) {
        const int columns = goals_draw_trials(frame->model, canvas, area, &table);
        area.column += columns;
        area.columns -= columns;
    }
    for (uint32_t i = 0; i < table.count && area.rows >= step; i++)
        goals_draw_row(frame, canvas, live_take_rows(&area, step), &table, table.goals[i]);
}
