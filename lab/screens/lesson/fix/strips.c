/* Describes the rows of the Fix table to the live panel, which draws them on one scale. */
#include "lab/app/view/picture.h"
#include "lab/app/pictures/picture.h"
#include "lab/screens/lesson/fix/fix.h"
#include "sim/engine/minmax.h"

bool fix_choose_chart(struct panel_chart *to, const struct model *model)
{
    const struct fix_table *table = fix_of(model)->table;
    const struct metric_name *metric = &table->strip_metric;
    const struct annotation *line =
        lesson_annotation(flow_text(model), ANNOTATION_CHART, STEP_VARY, 0, 0);
    /* With several scenarios, the rows would not all show the same one. */
    if (!table->column_count || session_variants(model->session) > 1 ||
        metric->scope == OWNER_SEARCH || flow_timeline_end(model) < LESSON_CHART_MIN_NS)
        return false;
    *to = panel_make_metric_chart(metric->path, (enum unit)table->trials[0].strip.unit);
    if (line) {
        to->label.in[model->language] = line->detail;
        return true;
    }
    if (metric->flags & (METRIC_DOWNTIME | METRIC_THROUGHPUT))
        *to = panel_make_status_chart(&model->look, STATUS_THROUGHPUT);
    else if (metric->flags & METRIC_LATENCY)
        *to = panel_make_status_chart(&model->look, STATUS_LATENCY);
    else if (metric->sense == SENSE_HARM && (metric->flags & METRIC_OUTAGE))
        *to = panel_make_status_chart(&model->look, STATUS_FAILURES);
    return to->label.in[model->language] && !picture_named(flow_view(model))->has_time_axis;
}

static struct panel make_strip_panel(const struct model *model, int column, int columns)
{
    (void)column, (void)columns;
    const struct fix_table *table = fix_of(model)->table;
    struct panel panel = {
        .language = model->language,
        .window.end_ns = LOOK_SAMPLE_NS,
        .is_still = true,

    };
    if (!trial_has_result(&table->trials[0]))
        panel.window.end_ns = flow_timeline_end(model);
    for (uint32_t i = 0; i < table->trial_count; i++)
        panel.window.end_ns = max_u64(panel.window.end_ns, table->trials[i].now_ns);
    return panel;
}

void fix_axis_draw(const struct model *model, struct canvas *canvas, struct rect line)
{
    const struct panel panel = make_strip_panel(model, line.column, line.columns);
    /* The panel has no events, so the row above the axis stays as it is. */
    panel_draw(canvas, (struct rect){line.row - 1, line.column, PANEL_AXIS_ROWS, line.columns},
               &panel);
}

void fix_strips_draw(const struct model *model, struct canvas *canvas, int column, int columns,
                     const int rows[PANEL_RUNS])
{
    const struct fix_table *table = fix_of(model)->table;
    struct panel panel = make_strip_panel(model, column, columns);
    struct lesson_series series[PANEL_RUNS];
    struct panel_chart chart;
    int run_rows[PANEL_RUNS];
    if (!fix_choose_chart(&chart, model))
        return;
    for (uint32_t i = 0; i < table->trial_count && i < PANEL_RUNS; i++) {
        const struct trial *trial = &table->trials[i];
        const struct status_history *history =
            trial->worker ? trial_worker_get_history(trial->worker, 0) : &trial->history;
        if (history->count == 0)
            continue;
        series[i] = (struct lesson_series){
            .status = panel_make_status_run(&history->samples[history->count - 1], history),
            .metric = chart.field == STATUS_FIELDS ? &trial->strip : NULL};
        if (chart.field == STATUS_LATENCY)
            series[i].status.latency_goal_ns =
                fix_goal_amount(table->columns, &(struct measurement){.value.unit = UNIT_DURATION});
        panel.runs[panel.run_count] = lesson_chart_make_run(&series[i]);
        panel.runs[panel.run_count].baseline_ns = table->fault_ns;
        run_rows[panel.run_count++] = rows[i];
    }
    (void)canvas, (void)run_rows;
}
