/* Draws the goals that a design has to meet, each beside the title of its trial. */
#include "lab/app/view/live.h"
#include "lab/modes/brief/state.h"

#define GOALS_MAX_COLUMNS 84

struct goal_list {
    uint32_t goals[BRIEF_MAX_REQUIREMENTS], count; /* The index of each goal's `need` line. */
    bool has_figures;
};

static struct goal_list goals_collect(const struct design *design)
{
    const struct brief *brief = design->brief;
    struct goal_list list = {.has_figures = !brief->levels && design->attempt.is_decided};
    for (uint32_t i = 0; i < brief->requirement_count; i++) {
        const struct brief_requirement *goal = &brief->requirements[i];
        if (!goal->continues_goal && brief->trials[goal->trial].first_level == design->levels.level)
            list.goals[list.count++] = i;
    }
    return list;
}

/* Only a phone wraps a description. */
static int goals_measure_row(const struct model *model, const struct canvas *canvas, int columns,
                             uint32_t goal)
{
    if (!canvas->phone)
        return 1;
    return ui_paragraph_rows(
        columns - 2, design_of(model)->brief->requirements[goal].description[model->language]);
}

int goals_count_rows(const struct model *model, const struct canvas *canvas, int columns)
{
    const struct goal_list list = goals_collect(design_of(model));
    int rows = 1;
    for (uint32_t i = 0; i < list.count; i++)
        rows += goals_measure_row(model, canvas, columns, list.goals[i]);
    return rows;
}

/* The figure is the worst of all the trial's runs. */
static void goals_draw_row(const struct model *model, struct canvas *canvas, struct rect line,
                           uint32_t goal, bool has_figures)
{
    const struct design *design = design_of(model);
    const struct brief_finding *findings = design->attempt.result.requirements;
    const uint32_t index = brief_goal_choose_requirement(design->brief, findings, goal);
    const struct brief_finding *finding = &findings[index];
    const char *mark = UI_MUTED("○");
    char figure[BRIEF_LABEL_BYTES] = "";
    int end = line.column + line.columns;

    if (has_figures && finding->done) {
        mark = finding->passed ? UI_GOOD("✓") : UI_BAD_BOLD("×");
        brief_measured_cell_add(&TEXT(figure), &design->brief->requirements[index], finding,
                                model->language);
        end = ui_right(canvas, line.row, end, finding->passed ? STYLE_TEXT : STYLE_BAD, figure) - 1;
    }
    ui_text(canvas, line.row, line.column, 0, STYLE_TEXT, mark);

    const char *description = design->brief->requirements[goal].description[model->language];
    line.column += 2;
    line.columns = end - line.column;
    if (line.rows > 1)
        ui_paragraph(canvas, line, 0, STYLE_TEXT, description);
    else
        ui_text_ellipsis(canvas, line.row, line.column, end, STYLE_TEXT, description);
}

/* Writes each trial's title beside its first goal, and returns the columns that the titles take. */
static int goals_draw_trials(const struct model *model, struct canvas *canvas, struct rect area,
                             const struct goal_list *list)
{
    const struct brief *brief = design_of(model)->brief;
    int columns = 0;
    for (uint32_t i = 0; i < list->count; i++) {
        const struct brief_trial *trial = &brief->trials[brief->requirements[list->goals[i]].trial];
        columns = ui_max(columns, ui_width(trial->title[model->language]) + 2);
    }
    columns = ui_min(columns, 2 * area.columns / 5);

    for (int i = 0; i < ui_min((int)list->count, area.rows); i++) {
        const uint32_t trial = brief->requirements[list->goals[i]].trial;
        if (i == 0 || trial != brief->requirements[list->goals[i - 1]].trial)
            ui_text_ellipsis(canvas, area.row + i, area.column, area.column + columns - 1,
                             STYLE_MUTED, brief->trials[trial].title[model->language]);
    }
    return columns;
}

void goals_draw(struct frame_context *frame, struct canvas *canvas, struct rect area)
{
    const struct model *model = frame->model;
    const struct goal_list list = goals_collect(design_of(model));
    if (area.rows < 2)
        return;

    area.column += !canvas->phone;
    area.columns = ui_min(area.columns - 2 * !canvas->phone, GOALS_MAX_COLUMNS);
    const int heading = live_take_rows(&area, 1).row;
    ui_text(canvas, heading, area.column, 0, STYLE_YOU | STYLE_BOLD,
            tr(model->language, "Goals", "목표"));
    if (list.has_figures)
        ui_right(canvas, heading, area.column + area.columns, STYLE_MUTED,
                 tr(model->language, "Last run", "이전 실행"));

    const int hidden = (int)list.count - area.rows;
    if (hidden > 0)
        ui_printf(canvas, live_take_last_rows(&area, 1).row, area.column, 0, STYLE_MUTED,
                  tr(model->language, "%d more", "%d개 더"), hidden + 1);
    if (!canvas->phone) {
        const int columns = goals_draw_trials(model, canvas, area, &list);
        area.column += columns;
        area.columns -= columns;
    }
    for (uint32_t i = 0; i < list.count && area.rows > 0; i++) {
        const int rows = goals_measure_row(model, canvas, area.columns, list.goals[i]);
        goals_draw_row(model, canvas, live_take_rows(&area, rows), list.goals[i], list.has_figures);
    }
}
