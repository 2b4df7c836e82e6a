/* Describes the rows of the Fix table to the live panel, whose cards share one scale. */
#include "lab/app/view/picture.h"
#include "lab/modes/lesson/fix/fix.h"
#include "lab/modes/lesson/steps/frame.h"
#include "sim/engine/minmax.h"

enum { FIX_DAMAGE_CARD, FIX_LATENCY_CARD, FIX_CAPACITY_CARD };

/* With several scenarios, the rows would not all show the same one. */
static bool can_chart_goal(const struct model *model)
{
    const struct fix_table *table = fix_of(model)->table;
    return table->column_count && session_variants(model->session) <= 1 &&
           table->chart_metric.scope != OWNER_SEARCH;
}

/* The cards depend only on the lesson, so that they stay in place for every option. */
static void choose_fix_cards(struct fix_cards *cards, const struct model *model)
{
    const struct fix_table *table = fix_of(model)->table;
    const struct metric_name *goal = &table->columns[0].metric;
    struct panel *panel = &cards->panel;
    enum status_field damage = STATUS_FAILURES;
    for (uint32_t i = 0; i < table->column_count; i++)
        if (table->columns[i].metric.flags & METRIC_DATA_LOSS)
            damage = STATUS_LOST;
    panel->charts[FIX_DAMAGE_CARD] = panel_make_status_chart(&model->look, damage);
    panel->charts[FIX_LATENCY_CARD] = panel_make_status_chart(&model->look, STATUS_LATENCY);
    panel->charts[FIX_CAPACITY_CARD] = panel_make_status_chart(&model->look, STATUS_THROUGHPUT);
    panel->chart_count = PANEL_CHARTS;
    panel->story_chart = FIX_DAMAGE_CARD;
    if (goal->flags & METRIC_LATENCY)
        panel->story_chart = FIX_LATENCY_CARD;
    else if (goal->flags & (METRIC_DOWNTIME | METRIC_THROUGHPUT))
        panel->story_chart = FIX_CAPACITY_CARD;
    if (!can_chart_goal(model))
        return;

    /* The author's chart gets a card, or else a goal that counts some other damage. */
    const struct annotation *line =
        lesson_annotation(flow_text(model), ANNOTATION_CHART, STEP_VARY, 0, 0);
    struct panel_chart chart =
        panel_make_metric_chart(table->chart_metric.path, (enum unit)table->trials[0].chart.unit);
    if (line) {
        chart.label.in[model->language] = line->detail;
        panel->story_chart = FIX_CAPACITY_CARD;
    } else if (panel->story_chart == FIX_DAMAGE_CARD && goal->sense == SENSE_HARM &&
               chart.unit == UNIT_COUNT && !(goal->flags & METRIC_DATA_LOSS)) {
        cards->goal_title = fix_capitalize(fix_heading(model, &table->columns[0]).text);
        chart.label.in[model->language] = cards->goal_title.text;
        chart.shape = PANEL_SPIKES;
    } else {
        return;
    }
    chart.short_label = chart.label;
    panel->charts[panel->story_chart] = chart;
}

bool fix_choose_chart(struct panel_chart *to, const struct model *model)
{
    static struct fix_cards cards;
    choose_fix_cards(&cards, model);
    *to = cards.panel.charts[cards.panel.story_chart];
    return can_chart_goal(model) && flow_timeline_end(model) >= LESSON_CHART_MIN_NS;
}

static struct panel_sample read_trial_sample(const struct panel_run *run,
                                             const struct panel_chart *chart, uint32_t index)
{
    const struct lesson_series *series = run->samples;
    struct panel_run source = series->status;
    if (chart->field == STATUS_FIELDS)
        source = lesson_chart_make_run(series);
    return source.read(&source, chart, index);
}

static void add_trial_run(struct fix_cards *cards, const struct fix_table *table,
                          const struct trial *trial)
{
    struct panel *panel = &cards->panel;
    const struct status_history *history = &trial->history;
    if (trial->worker)
        history = trial_worker_get_history(trial->worker, table_shown_variant(table, trial));
    if (history->count == 0 || panel->run_count == PANEL_RUNS)
        return;

    struct lesson_series *series = &cards->series[panel->run_count];
    *series = (struct lesson_series){
        .status = panel_make_status_run(&history->samples[history->count - 1], history),
        .metric = &trial->chart,
        .present = &trial->chart_figure};
    if (table->columns[0].metric.flags & METRIC_LATENCY)
        series->status.latency_goal_ns =
            fix_goal_amount(table->columns, &(struct measurement){.value.unit = UNIT_DURATION});
    panel->runs[panel->run_count++] = (struct panel_run){
        read_trial_sample, series, .count = series->status.count, .baseline_ns = table->fault_ns};
}

/* The lesson's timeline merges the events of all scenarios, but the cards show only one. */
static void replace_events_with_scenario(struct panel *panel, const struct model *model,
                                         uint32_t variant)
{
    static const enum panel_event_kind kinds[] = {[EVENT_CHANGE] = PANEL_CHANGE,
                                                  [EVENT_FAULT] = PANEL_FAULT,
                                                  [EVENT_RECOVERY] = PANEL_REPAIR};
    struct schedule schedule = {0};
    if (variant < session_variants(model->session))
        schedule_add_world(&schedule, session_variant(model->session, variant)->world);

    panel->event_count = 0;
    for (uint32_t i = schedule.count; i-- > 0;) {
        const struct scheduled_event *event = &schedule.events[i];
        const char *custom = lesson_event_label(flow_text(model), STEP_VARY, 0, event->time_ns);
        char label[PANEL_LABEL_BYTES] = "";
        if (custom)
            text_add(&TEXT(label), custom);
        else
            event_label_add(&TEXT(label), event, model->language);
        if (label[0])
            panel_add_event(panel, event->time_ns, kinds[event_kind(event)], label);
    }
}

/* An author's chart keeps the whole run, because it may show what builds up before the fault. */
static void skip_quiet_start(struct panel *panel)
{
    uint64_t first_ns = TIME_NEVER;
    for (int i = 0; i < panel->event_count; i++)
        first_ns = min_u64(first_ns, panel->events[i].time_ns);
    if (first_ns != TIME_NEVER && panel->charts[FIX_CAPACITY_CARD].field != STATUS_FIELDS)
        panel->window = panel_fit_window(first_ns, panel->window.end_ns);
}

bool fix_make_cards(struct fix_cards *cards, struct frame_context *frame, const struct trial *shown)
{
    const struct model *model = frame->model;
    const struct fix_table *table = fix_of(model)->table;
    struct panel *panel = &cards->panel;
    uint64_t end_ns = flow_timeline_end(model);
    if (frame->picture->has_time_axis || end_ns < LESSON_CHART_MIN_NS)
        return false;

    if (trial_has_result(&table->trials[0]))
        end_ns = LOOK_SAMPLE_NS;
    for (uint32_t i = 0; i < table->trial_count; i++)
        end_ns = max_u64(end_ns, table->trials[i].now_ns);
    *panel = (struct panel){.window.end_ns = end_ns, .chart_shift = model->chart_shift};
    timeline_fill_panel(frame, panel);
    if (session_variants(model->session) > 1)
        replace_events_with_scenario(panel, model, frame->variants[0]);
    choose_fix_cards(cards, model);
    skip_quiet_start(panel);

    panel->run_count = 0;
    add_trial_run(cards, table, shown);
    for (uint32_t i = 0; panel->run_count && i < table->trial_count; i++)
        if (&table->trials[i] != shown)
            add_trial_run(cards, table, &table->trials[i]);

    /* The cards of a finished row cover its whole run, but its picture stays at the worst moment.
     */
    panel->now_ns = shown->now_ns;
    panel->speed = 0;
    panel->is_playing = trial_is_active(shown);
    if (!trial_has_result(shown) || frame->looks[0]->now_ns + SECOND_NS > shown->now_ns)
        return true;

    panel->clock = tr(model->language, "picture of the worst moment", "그림은 최악의 순간");
    if (model->columns < CANVAS_PHONE_COLUMNS)
        panel->clock = tr(model->language, "worst moment", "최악의 순간");
    return true;
}
