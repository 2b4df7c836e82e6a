/*
 * Read-only queries about the monitor for display: the latest samples, graphs and alerts. It also
 * sets silences.
 */
#include "sim/monitor/monitor_state.h"

const struct samples *monitor_samples(const struct world *world)
{
    uint32_t id = component_next(world, 0, KIND_MONITOR);
    return id == 0 ? NULL : &monitor_of(world, id)->samples;
}

void alert_silence(struct world *world, uint32_t alert, uint64_t for_ns)
{
    alert_of(world, alert)->silent_ns = world->now_ns + for_ns;
    trace(world, alert, TRACE_SILENCED, for_ns, 0);
}

/* --- Single metrics --------------------------------------------------------------------------- */

static int64_t rounded(double number)
{
    return number < 0 ? -(int64_t)(0.5 - number) : (int64_t)(number + 0.5);
}

/* Converts a result of sample_value back to the metric's own unit. */
static int64_t number_of(enum unit unit, double value)
{
    switch (unit) {
    case UNIT_DURATION:
        return rounded(value * (double)SECOND_NS);
    case UNIT_RATE:
        return rounded(value * (double)RATE_ONE);
    case UNIT_PERCENT:
    case UNIT_FACTOR:
    case UNIT_MS:
        return rounded(value * 1000);
    default:
        return rounded(value);
    }
}

/* Resolves NAME.METRIC to a series and the component's kind. Every component has `up`. */
static bool series_of(const struct world *world, const char *metric, struct series_name *series,
                      const struct kind **kind)
{
    char name[NAME_BYTES];
    const char *dot = strchr(metric, '.');
    if (monitor_samples(world) == NULL || dot == NULL)
        return false;
    text_add_bytes(&TEXT(name), metric, (size_t)(dot - metric));
    uint32_t id = component_find(world, name);
    if (id == 0)
        return false;
    *kind = component_kind(world, id);
    int row =
        strcmp(dot + 1, "up") == 0 ? (int)SERIES_UP : component_metric_find(world, id, dot + 1);
    uint32_t target = samples_find(world, monitor_samples(world), name,
                                   (enum kind_id)component_at(world, id)->kind);
    *series = (struct series_name){target, (uint16_t)row, 0};
    return row >= 0 && target != 0;
}

bool monitor_scraped(struct world *world, const char *metric, struct value *value, uint64_t *at_ns)
{
    struct series_name series;
    const struct kind *kind;
    struct sample sample;
    if (!series_of(world, metric, &series, &kind) ||
        !samples_last(world, monitor_samples(world), series, world->now_ns, &sample))
        return false;
    memset(value, 0, sizeof *value);
    value->unit = series.metric == SERIES_UP ? UNIT_COUNT : kind->metrics[series.metric].unit;
    value->number = number_of((enum unit)value->unit, sample.value);
    struct text words = TEXT(value->words);
    if (value->unit == UNIT_CHOICE && kind->metric_named != NULL)
        value_add_exact(&words, (uint64_t)value->number, UNIT_CHOICE,
                        kind->metric_named(series.metric));
    *at_ns = sample.at_ns;
    return true;
}

/* --- Graphs ----------------------------------------------------------------------------------- */

/* Returns a counter's rate between two scrapes. A drop means that its process restarted. */
static double rate_of(const struct sample *before, const struct sample *now)
{
    double grown = now->value < before->value ? now->value : now->value - before->value;
    return grown * (double)SECOND_NS / (double)(now->at_ns - before->at_ns);
}

/* Advances to the sample at `at_ns`. Returns false if that scrape did not include the series. */
static bool sample_at(struct sample_cursor *cursor, uint64_t at_ns, struct sample *before,
                      struct sample *now)
{
    while (now->at_ns < at_ns) {
        *before = *now;
        if (!samples_next(cursor, now)) {
            now->at_ns = TIME_NEVER;
            now->stale = true;
        }
    }
    return now->at_ns == at_ns && !now->stale;
}

uint32_t monitor_graph(struct world *world, const char *metric, uint64_t from_ns, uint64_t to_ns,
                       struct scraped *points, uint32_t limit)
{
    const struct samples *samples = monitor_samples(world);
    struct series_name series;
    const struct kind *kind;
    struct sample scrape, before = {.stale = true}, now = {.stale = true};
    uint32_t count = 0;
    if (!series_of(world, metric, &series, &kind))
        return 0;
    bool rate = series.metric != SERIES_UP && kind->metrics[series.metric].type == METRIC_COUNTER;
    enum unit unit = series.metric == SERIES_UP ? UNIT_COUNT : kind->metrics[series.metric].unit;
    const struct series_name up = {series.target, SERIES_UP, 0};
    struct sample_cursor scrapes = samples_from(world, samples, up, from_ns);
    struct sample_cursor cursor =
        samples_from(world, samples, series, from_ns < LOOK_BACK_NS ? 0 : from_ns - LOOK_BACK_NS);
    while (count < limit && samples_next(&scrapes, &scrape) && scrape.at_ns <= to_ns) {
        bool known = sample_at(&cursor, scrape.at_ns, &before, &now);
        known = known && (!rate || !before.stale);
        double value = !known ? 0 : rate ? rate_of(&before, &now) : now.value;
        points[count++] = (struct scraped){scrape.at_ns, known, number_of(unit, value)};
    }
    return count;
}

/* --- Alerts ----------------------------------------------------------------------------------- */

static uint64_t alert_state_since_ns(const struct world *world, uint32_t alert,
                                     enum alert_state state)
{
    const struct vector *rows = &alert_of(world, alert)->rule.rows;
    uint64_t since_ns = TIME_NEVER;
    for (uint32_t i = 0; i < rows->count; i++) {
        const struct rule_row *row = vector_at(&world->region, rows, i);
        uint64_t row_ns = state == ALERT_FIRING ? row->fired_ns : row->since_ns;
        since_ns = row_ns < since_ns ? row_ns : since_ns;
    }
    return since_ns;
}

/* A division by 0 gives infinity, so the value is clamped. */
bool alert_compared_value(const struct world *world, uint32_t alert, int64_t *thousandths)
{
    const double max_value = 1e18;
    double value = 0;
    if (monitor_samples(world) == NULL ||
        !promql_compared(world, monitor_samples(world), parameter_text(world, alert, ALERT_EXPR),
                         world->now_ns, &value))
        return false;
    value *= 1000;
    *thousandths = rounded(value > max_value ? max_value : value < -max_value ? -max_value : value);
    return true;
}

static void fill_alert_view(const struct world *world, uint32_t id, struct alert_view *view)
{
    const struct alert *alert = alert_of(world, id);
    enum alert_state state = alert_state_of(world, id);
    *view = (struct alert_view){
        .alert = id,
        .state = state,
        .since_ns = alert_state_since_ns(world, id, state),
        .holds_ns = alert_state_since_ns(world, id, ALERT_PENDING),
        .pages = alert->pages,
        .first_page_ns = alert->pages == 0 ? TIME_NEVER : alert->first_page_ns,
        .last_page_ns = alert->pages == 0 ? TIME_NEVER : alert->last_page_ns,
        .pages_people = parameter_get(world, id, ALERT_SEVERITY) == SEVERITY_PAGE};
    view->known = alert_compared_value(world, id, &view->thousandths);
}

uint32_t monitor_alerts(struct world *world, struct alert_view *alerts, uint32_t limit)
{
    uint32_t count = 0;
    for (uint32_t id = 0; count < limit && (id = component_next(world, id, KIND_ALERT)) != 0;)
        fill_alert_view(world, id, &alerts[count++]);
    return count;
}

/* Ranks an alert by its state. Among equal states, one that has already paged ranks higher. */
static unsigned urgency(const struct world *world, uint32_t id)
{
    return 2 * (unsigned)alert_state_of(world, id) + (alert_of(world, id)->pages != 0);
}

bool monitor_most_urgent_alert(struct world *world, struct alert_view *view)
{
    uint32_t most_urgent = 0;
    for (uint32_t id = 0; (id = component_next(world, id, KIND_ALERT)) != 0;)
        if (most_urgent == 0 || urgency(world, id) > urgency(world, most_urgent))
            most_urgent = id;
    if (most_urgent != 0)
        fill_alert_view(world, most_urgent, view);
    return most_urgent != 0;
}

uint64_t monitor_down_since(const struct world *world, uint32_t component_id)
{
    uint32_t id = component_next(world, 0, KIND_MONITOR);
    for (uint32_t i = 0; id != 0 && i < monitor_of(world, id)->parts.count; i++) {
        const struct scrape_target *scraped =
            vector_at(&world->region, &monitor_of(world, id)->parts, i);
        if (scraped->component == component_id && scraped->down_ns != 0)
            return scraped->down_ns;
    }
    return TIME_NEVER;
}
