/* Draws the list of a design's requirements, grouped by trial, with their verdicts. */
#include <string.h>

#include "lab/app/view/live.h"
#include "lab/screens/brief/state.h"

enum { MARK_COLUMNS = 4, VALUE_COLUMNS = 9, MIN_COLUMNS = 46 };

const char *requirements_score(struct frame_context *frame)
{
    const struct model *model = frame->model;
    uint32_t count = design_of(model)->brief->requirement_count + 1, pass_count = 0;
    if (!design_of(model)->is_verified)
        return tr(model->language, "not verified", "검증 전");
    if (trials_are_running(model))
        return tr(model->language, "verifying", "검증 중");
    for (uint32_t i = 0; i < count; i++)
        pass_count += trials_verdict(model, i) == PASSES;
    return frame_context_print(frame,
                               tr(model->language, "verification: " UI_STRONG("%u of %u") " pass",
                                  "검증 결과 " UI_STRONG("%u/%u") " 통과"),
                               pass_count, count);
}

int requirements_columns(const struct model *model)
{
    const struct brief *brief = design_of(model)->brief;
    int columns = MIN_COLUMNS;
    for (uint32_t i = 0; i < brief->requirement_count; i++)
        columns = ui_max(
            columns, MARK_COLUMNS + ui_width(brief->requirements[i].description[model->language]) +
                         VALUE_COLUMNS);
    return columns;
}

/* Returns the title of the trial if the requirement is its first one, or else NULL. */
static const char *trial_title(const struct model *model, uint32_t requirement)
{
    const struct brief *brief = design_of(model)->brief;
    const struct brief_requirement *definition =
        requirement ? &brief->requirements[requirement - 1] : NULL;
    return definition && (requirement == 1 || definition[-1].trial != definition->trial)
               ? brief->trials[definition->trial].title[model->language]
               : NULL;
}

static const char *measured_text(struct frame_context *frame, uint32_t requirement)
{
    const struct design *design = design_of(frame->model);
    char value[80] = "";
    if (!requirement) {
        struct cost cost = design_monthly_cost(frame->model);
        /* With its currency, an amount in won would overlap the budget beside it. */
        if (!cost.too_large_count && frame->model->language == LANGUAGE_EN &&
            brief_is_in_won(design->brief))
            return frame_context_print(frame, "(now %s)", GROUPED(cost.monthly.won));
        return cost.too_large_count
                   ? tr(frame->model->language, "no price", "요금 미정")
                   : frame_context_print(frame, tr(frame->model->language, "now %s", "현재 %s"),
                                         design_amount(frame, brief_is_in_won(design->brief)
                                                                  ? cost.monthly.won
                                                                  : cost.monthly.cents));
    }
    /* A duration needs no label, and shows by how much an outage stayed within its limit. */
    enum requirement_verdict verdict = trials_verdict(frame->model, requirement);
    if (verdict == FAILS ||
        (verdict == PASSES &&
         design->result.requirements[requirement - 1].measured.unit == UNIT_DURATION))
        brief_measured_cell_add(&TEXT(value), NULL, NULL,
                                frame->model->language);
    return frame_context_print(frame, "%s", value);
}

/* The mark and the text begin `indent` columns after the selection bar. */
static void draw_row(struct frame_context *frame, struct canvas *canvas, struct rect area,
                     int indent, uint32_t requirement)
{
    static const char *const marks[] = {
        [NOT_VERIFIED] = UI_MUTED("○"), [PASSES] = UI_GOOD("✓"), [FAILS] = UI_BAD_BOLD("×")};
    const struct model *model = frame->model;
    const struct design *design = design_of(model);
    enum requirement_verdict verdict = trials_verdict(model, requirement);
    bool selected = design->is_verified && requirement == design->cursor;
    int column = area.column + indent, end = area.column + area.columns - 1;
    char budget[120] = "";
    brief_budget_add(&TEXT(budget), design->brief, 0, model->language);
    const char *text =
        requirement ? design->brief->requirements[requirement - 1].description[model->language]
                    : budget;
    if (selected)
        ui_selection(canvas, area);
    ui_text(canvas, area.row, column + 2, 0, STYLE_TEXT, marks[verdict]);
    column = ui_text_ellipsis(canvas, area.row, column + MARK_COLUMNS, end,
                              selected ? STYLE_YOU | STYLE_BOLD : STYLE_TEXT, text);
    ui_right(canvas, area.row, end, verdict == FAILS ? STYLE_BAD | STYLE_BOLD : STYLE_MUTED,
             UI_FIT(end - column - 1, measured_text(frame, requirement)));
    canvas_spot(canvas, area.row, area.column, 1, area.columns,
                spot_row((int)requirement - (int)design->cursor));
}

void requirements_draw(struct frame_context *frame, struct canvas *canvas, struct rect area,
                       bool is_side_column)
{
    const struct model *model = frame->model;
    const struct brief *brief = design_of(model)->brief;
    int count = (int)brief->requirement_count + 1, trial_count = (int)brief->trial_count,
        indent = 0;
    if (is_side_column || area.rows > count) {
        struct rect heading = live_take_rows(&area, 1);
        ui_heading(canvas, heading.row, heading.column + 2, heading.columns - 2,
                   tr(model->language, "Requirements", "요구 사항"),
                   is_side_column ? requirements_score(frame) : NULL);
    }
    for (int i = 0; !is_side_column && i < trial_count; i++)
        indent = ui_max(indent, ui_width(brief->trials[i].title[model->language]) + 1);
    indent = ui_min(indent, area.columns / 3);
    bool has_gaps = is_side_column && count + 2 * trial_count <= area.rows;
    bool has_titles = is_side_column && count + trial_count <= area.rows;
    /* A list that does not fit scrolls with the selection, and its last row counts the hidden
     * entries. */
    int visible_count = count > area.rows ? area.rows - 1 : count;
    int first =
        ui_max(0, ui_min((int)design_of(model)->cursor - visible_count + 1, count - visible_count));
    int row = area.row;
    for (int i = first; i < first + visible_count; i++, row++) {
        const char *title = trial_title(model, (uint32_t)i);
        row += title ? has_gaps + has_titles : 0;
        draw_row(frame, canvas, (struct rect){row, area.column, 1, area.columns}, indent,
                 (uint32_t)i);
        if (!is_side_column)
            ui_text_ellipsis(canvas, row, area.column + 2, area.column + indent + 1, STYLE_MUTED,
                             i ? title : tr(model->language, "Budget", "예산"));
        else if (title && has_titles)
            ui_text_ellipsis(canvas, row - 1, area.column + 2, area.column + area.columns,
                             STYLE_MUTED, title);
    }
    if (visible_count < count)
        ui_printf(canvas, row, area.column + indent + MARK_COLUMNS, 0, STYLE_MUTED,
                  tr(model->language, "↑↓ %d more", "↑↓ %d개 더"), count - visible_count);
}
