/* Draws the list of a design's requirements, grouped by trial, with their verdicts. */
#include <string.h>

#include "lab/app/view/live.h"
#include "lab/screens/brief/state.h"

enum { MARK_COLUMNS = 4, VALUE_COLUMNS = 9, MIN_COLUMNS = 46 };

const char *requirements_score(struct frame_context *frame)
{
    const struct model *model = frame->model;
    uint32_t count = design_of(model)->brief->need_count + 1, passing = 0;
    if (!design_of(model)->tried)
        return tr(model->language, "not verified", "검증 전");
    if (trials_are_running(model))
        return tr(model->language, "verifying", "검증 중");
    for (uint32_t i = 0; i < count; i++)
        passing += trials_verdict(model, i) == PASSES;
    return frame_context_print(frame,
                               tr(model->language, "verification: " UI_STRONG("%u of %u") " pass",
                                  "검증 결과 " UI_STRONG("%u/%u") " 통과"),
                               passing, count);
}

int requirements_columns(const struct model *model)
{
    const struct brief *brief = design_of(model)->brief;
    int columns = MIN_COLUMNS;
    for (uint32_t i = 0; i < brief->need_count; i++)
        columns = ui_max(columns, MARK_COLUMNS + ui_width(brief->needs[i].words[model->language]) +
                                      VALUE_COLUMNS);
    return columns;
}

/* Returns the title of the trial if the requirement is its first one, or else NULL. */
static const char *trial_title(const struct model *model, uint32_t requirement)
{
    const struct brief *brief = design_of(model)->brief;
    const struct brief_need *need = requirement ? &brief->needs[requirement - 1] : NULL;
    return need && (requirement == 1 || need[-1].trial != need->trial)
               ? brief->trials[need->trial].title[model->language]
               : NULL;
}

static const char *measured(struct frame_context *frame, uint32_t requirement)
{
    const struct design *design = design_of(frame->model);
    char value[80] = "";
    if (!requirement) {
        struct cost cost = design_monthly_cost(frame->model);
        /* With its currency, an amount in won would overlap the budget beside it. */
        if (!cost.too_large && frame->model->language == LANGUAGE_EN &&
            brief_is_in_won(design->brief))
            return frame_context_print(frame, "(now %s)", GROUPED(cost.month.won));
        return cost.too_large
                   ? tr(frame->model->language, "no price", "요금 미정")
                   : frame_context_print(frame, tr(frame->model->language, "now %s", "현재 %s"),
                                         design_amount(frame, brief_is_in_won(design->brief)
                                                                  ? cost.month.won
                                                                  : cost.month.cents));
    }
    /* A duration needs no label, and shows by how much an outage stayed within its limit. */
    enum need_verdict verdict = trials_verdict(frame->model, requirement);
    if (verdict == FAILS ||
        (verdict == PASSES && design->result.needs[requirement - 1].found.unit == UNIT_DURATION))
        brief_measured_cell_add(&TEXT(value), design->brief, &design->result, requirement - 1,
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
    enum need_verdict verdict = trials_verdict(model, requirement);
    bool selected = design->tried && requirement == design->cursor;
    int column = area.column + indent, end = area.column + area.columns - 1;
    char budget[120] = "";
    brief_budget_add(&TEXT(budget), design->brief, model->language);
    const char *text =
        requirement ? design->brief->needs[requirement - 1].words[model->language] : budget;
    if (selected)
        ui_selection(canvas, area);
    ui_text(canvas, area.row, column + 2, 0, STYLE_TEXT, marks[verdict]);
    column = ui_text_ellipsis(canvas, area.row, column + MARK_COLUMNS, end,
                              selected ? STYLE_YOU | STYLE_BOLD : STYLE_TEXT, text);
    ui_right(canvas, area.row, end, verdict == FAILS ? STYLE_BAD | STYLE_BOLD : STYLE_MUTED,
             UI_FIT(end - column - 1, measured(frame, requirement)));
    canvas_spot(canvas, area.row, area.column, 1, area.columns,
                spot_row((int)requirement - (int)design->cursor));
}

void requirements_draw(struct frame_context *frame, struct canvas *canvas, struct rect area,
                       bool beside)
{
    const struct model *model = frame->model;
    const struct brief *brief = design_of(model)->brief;
    int count = (int)brief->need_count + 1, trials = (int)brief->trial_count, indent = 0;
    if (beside || area.rows > count) {
        struct rect heading = live_take_rows(&area, 1);
        ui_heading(canvas, heading.row, heading.column + 2, heading.columns - 2,
                   tr(model->language, "Requirements", "요구 사항"),
                   beside ? requirements_score(frame) : NULL);
    }
    for (int i = 0; !beside && i < trials; i++)
        indent = ui_max(indent, ui_width(brief->trials[i].title[model->language]) + 1);
    indent = ui_min(indent, area.columns / 3);
    bool gaps = beside && count + 2 * trials <= area.rows;
    bool titles = beside && count + trials <= area.rows;
    /* A list that does not fit scrolls with the selection, and its last row counts the hidden
     * entries. */
    int shown = count > area.rows ? area.rows - 1 : count;
    int first = ui_max(0, ui_min((int)design_of(model)->cursor - shown + 1, count - shown));
    int row = area.row;
    for (int i = first; i < first + shown; i++, row++) {
        const char *title = trial_title(model, (uint32_t)i);
        row += title ? gaps + titles : 0;
        draw_row(frame, canvas, (struct rect){row, area.column, 1, area.columns}, indent,
                 (uint32_t)i);
        if (!beside)
            ui_text_ellipsis(canvas, row, area.column + 2, area.column + indent + 1, STYLE_MUTED,
                             i ? title : tr(model->language, "Budget", "예산"));
        else if (title && titles)
            ui_text_ellipsis(canvas, row - 1, area.column + 2, area.column + area.columns,
                             STYLE_MUTED, title);
    }
    if (shown < count)
        ui_printf(canvas, row, area.column + indent + MARK_COLUMNS, 0, STYLE_MUTED,
                  tr(model->language, "↑↓ %d more", "↑↓ %d개 더"), count - shown);
}
