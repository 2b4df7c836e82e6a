/* Draws an answer's chart of limits, and the box that explains the selected bar. */
#include "lab/app/view/page.h"
#include "lab/modes/explore/tradeoffs/chart.h"
#include "lab/modes/explore/tradeoffs/view.h"

/* These rows are reserved while bars arrive, so that the box rarely moves. */
#define CHART_USUAL_BARS 6

static int chart_choose_bar_rows(const struct tradeoffs_drawing *drawing)
{
    if (drawing->is_tall_phone && !drawing->is_dense)
        return TAP_ROWS;
    if (drawing->canvas->phone || (drawing->canvas->large && !drawing->is_dense))
        return 2;
    return 1;
}

static void chart_fill_box(struct tradeoffs_box *box, struct tradeoffs_bar *bar,
                           const struct tradeoffs_report *report, int index)
{
    tradeoffs_describe_bar(bar, report, index);
    *box = (struct tradeoffs_box){
        .title = bar->label, .highlights = bar->settings, .highlight_count = bar->setting_count};
    struct text opening = TEXT(box->opening);
    text_add(&opening, bar->reason);
    text_add(&TEXT(box->closing), bar->outcome);
    if (bar->figure.is_estimated && !bar->setting_count)
        text_printf(&opening, "\n" UI_MUTED("%s"), tradeoffs_get_estimate_remark(report->language));
}

static int chart_draw_box(const struct tradeoffs_drawing *drawing, int selected, int row)
{
    struct tradeoffs_bar bar;
    struct tradeoffs_box box;
    /* All bars get the same height, so that the layout stays while the selection moves. */
    int min_rows = 0;
    for (int i = 0; !drawing->canvas->phone && i < tradeoffs_count_bars(&drawing->report); i++) {
        chart_fill_box(&box, &bar, &drawing->report, i);
        min_rows = ui_max(min_rows, tradeoffs_measure_box(drawing, &box));
    }

    chart_fill_box(&box, &bar, &drawing->report, selected);
    return tradeoffs_draw_box(drawing, &box, row, min_rows);
}

int tradeoffs_draw_chart(struct tradeoffs_drawing *drawing)
{
    const struct tradeoffs_report *report = &drawing->report;
    struct canvas *canvas = drawing->canvas;
    struct capacity_chart chart;
    tradeoffs_make_chart(&chart, report);
    chart.selected = tradeoffs_get_selected_bar(report, drawing->view);
    chart.first_item = EXPLORE_FIRST_OPTION;
    chart.bar_rows = chart_choose_bar_rows(drawing);
    chart.is_stacked = canvas->phone;

    const int first_row = drawing->top + 1 + chart.is_stacked;
    int row = first_row + (chart.count * chart.bar_rows);
    const bool ends_with_gap = chart.bar_rows > 1 + chart.is_stacked && chart.count > 0;
    capacity_chart_draw(
        canvas, (struct rect){drawing->top, 0, row - drawing->top - ends_with_gap, canvas->columns},
        &chart);
    if (!report->error.id && !(report->limits && report->limits->is_done)) {
        ui_text(canvas, row, 1, 0, STYLE_MUTED,
                tr(report->language, "Finding the next limit...", "다음 한계를 찾고 있습니다..."));
        row = first_row + (ui_max(chart.count + 1, CHART_USUAL_BARS) * chart.bar_rows);
    }
    if (chart.selected == EXPERIMENT_NONE)
        return row;

    row += !drawing->is_dense && !ends_with_gap;
    drawing->cursor_end = chart_draw_box(drawing, chart.selected, row);
    return drawing->cursor_end;
}
