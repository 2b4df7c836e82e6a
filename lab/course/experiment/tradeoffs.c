/*
 * Builds the plans of a trade-off table's cells, and verifies the claims about them. See
 * tradeoffs.h.
 */
#include "lab/course/experiment/tradeoffs.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "lab/session/departures.h"

/* The value for an outage that never ends. It exceeds any real duration, but leaves room for
 * arithmetic. */
#define ENDLESS_DOWNTIME_NS (INT64_C(86400) * (int64_t)SECOND_NS)

void tradeoffs_free(struct tradeoffs *table)
{
    for (int i = 0; table && i < table->option_total; i++) {
        advice_release(&table->options[i].advice);
        for (int control = 0; control < EXPERIMENT_CONTROLS; control++)
            advice_release(&table->options[i].change_advice[control]);
    }
    for (int language = 0; table && language < LANGUAGES; language++)
        free(table->departures[language]);
    free(table);
}

int tradeoffs_find_option(const struct tradeoffs *table, const char *name)
{
    for (int i = 0; i < table->option_total; i++)
        if (strcmp(table->options[i].name, name) == 0)
            return i;
    return EXPERIMENT_NONE;
}

int tradeoffs_find_column(const struct tradeoffs *table, const char *name)
{
    for (int i = 0; i < table->column_total; i++)
        if (strcmp(table->columns[i].name, name) == 0)
            return i;
    return EXPERIMENT_NONE;
}

bool tradeoffs_parse_cell(const struct tradeoffs *table, const char *name,
                          struct tradeoffs_cell *cell, enum tradeoffs_fact *fact)
{
    const char *colon = strchr(name, ':');
    char option[2 * NAME_BYTES] = "";
    if (!colon)
        return false;
    text_add_bytes(&TEXT(option), name, (size_t)(colon - name));
    cell->option = tradeoffs_find_option(table, option);
    cell->column = tradeoffs_find_column(table, colon + 1);
    *fact = TRADEOFFS_FIGURE;
    if (cell->column == EXPERIMENT_NONE && strcmp(colon + 1, "servers") == 0)
        *fact = TRADEOFFS_SERVERS;
    if (cell->column == EXPERIMENT_NONE && strcmp(colon + 1, "changes") == 0)
        *fact = TRADEOFFS_CHANGES;
    if (cell->column == EXPERIMENT_NONE && strcmp(colon + 1, "planned") == 0)
        *fact = TRADEOFFS_PLANNED;
    for (int i = table->column_total; *fact != TRADEOFFS_FIGURE && i-- > 0;)
        if (table->columns[i].kind == TRADEOFFS_CAPACITY)
            cell->column = i;
    return cell->option != EXPERIMENT_NONE && cell->column != EXPERIMENT_NONE;
}

struct experiment_plan tradeoffs_make_playback_plan(const struct tradeoffs *table,
                                                    struct tradeoffs_cell cell)
{
    assert(cell.option >= 0 && cell.option < table->option_total);
    assert(cell.column >= 0 && cell.column < table->column_total);
    const struct tradeoffs_column *column = &table->columns[cell.column];
    struct experiment_plan plan = column->plan;
    plan_copy_values(&plan, &table->options[cell.option].plan, ~column->controls);
    return plan;
}

struct experiment_plan tradeoffs_make_plan(const struct tradeoffs *table,
                                           struct tradeoffs_cell cell)
{
    struct experiment_plan plan = tradeoffs_make_playback_plan(table, cell);
    plan.searches_capacity = table->columns[cell.column].kind != TRADEOFFS_METRIC;
    plan.capacity_probe = plan.searches_capacity ? table->columns[cell.column].measure.probe : 0;
    return plan;
}

int tradeoffs_get_tab(const struct experiment *experiment, struct tradeoffs_cell cell)
{
    const struct tradeoffs *table = experiment->tradeoffs;
    const struct experiment_plan plan = tradeoffs_make_plan(table, cell);
    const int tabs[] = {table->columns[cell.column].tab, table->options[cell.option].tab};
    for (size_t i = 0; i < sizeof tabs / sizeof *tabs; i++)
        if (tabs[i] != EXPERIMENT_NONE && plan_has_control(experiment, &plan, tabs[i]))
            return tabs[i];
    return 0;
}

static void add_departure_case(struct departures *departures, const struct experiment *experiment,
                               const struct experiment_plan *plan)
{
    struct experiment_run run;
    if (experiment_run_open(&run, experiment, plan, (struct session_options){0}))
        departures_add_cases(departures, run.session, TIME_NEVER);
    session_close(run.session);
}

/* The fields are on the screen already. A case with other numbers reveals the settings that follow
 * them, and each moves by another share, so that a ratio of two changes too. */
static void add_case_with_other_fields(struct departures *departures,
                                       const struct experiment *experiment,
                                       const struct experiment_plan *plan)
{
    struct script_fields fields = experiment->fields;
    char ignored[1];
    for (int i = 0; i < fields.count; i++) {
        struct script_field *field = &fields.items[i];
        const int64_t step = 1 + field->value / (SCRIPT_FIELDS_MAX + i);
        field->value += field->value - step >= field->min ? -step : step;
    }
    struct experiment *other =
        experiment_copy_with_fields(experiment, &fields, LANGUAGE_EN, &TEXT(ignored));
    if (other)
        add_departure_case(departures, other, plan);
    experiment_free(other);
}

void tradeoffs_find_departures(struct experiment *experiment)
{
    struct tradeoffs *table = experiment->tradeoffs;
    if (table->departures[LANGUAGE_EN])
        return;
    struct departures *departures = departures_open(experiment->world);
    struct experiment_plan previous = experiment->defaults;
    for (int i = 0; departures && i < table->option_count * table->column_count; i++) {
        const struct tradeoffs_cell cell = {i / table->column_count, i % table->column_count};
        const struct experiment_plan plan = tradeoffs_make_playback_plan(table, cell);
        if (i == 0 || !plan_has_same_values(experiment, &plan, &previous))
            add_departure_case(departures, experiment, &plan);
        if (i == 0 && experiment->fields.count)
            add_case_with_other_fields(departures, experiment, &plan);
        previous = plan;
    }
    departures_finish(departures, table->departures);
}

const struct tradeoffs_note *tradeoffs_find_note(const struct tradeoffs_column *column,
                                                 const struct experiment_result *result)
{
    for (int i = 0; i < column->note_count; i++)
        if (experiment_result_meets_guard(result, &column->notes[i].guard))
            return &column->notes[i];
    return NULL;
}

bool tradeoffs_is_rounded_limit(const struct tradeoffs_column *column,
                                const struct experiment_result *result)
{
    const struct value *value = &result->values[column->measure.probe];
    const struct tradeoffs_note *note = tradeoffs_find_note(column, result);
    return column->measure.is_limit && !column->measure.is_approximate && result->ended_early_ns &&
           experiment_result_has_value(result, &column->measure) && value->unit == UNIT_COUNT &&
           value->number > 0 && !(note && note->is_exact);
}

bool tradeoffs_get_value(const struct tradeoffs_column *column,
                         const struct experiment_result *result, struct value *value)
{
    const struct capacity_search *search = &result->capacity;
    if (column->kind == TRADEOFFS_METRIC) {
        *value = result->values[column->measure.probe];
        return experiment_result_has_value(result, &column->measure);
    }
    *value = (struct value){.unit = UNIT_COUNT,
                            .number = (int64_t)(column->kind == TRADEOFFS_VERDICT
                                                    ? search->initial.users
                                                    : capacity_search_get_limit(search))};
    return true;
}

uint64_t tradeoffs_get_fact(enum tradeoffs_fact fact, const struct experiment_result *result)
{
    assert(fact != TRADEOFFS_FIGURE);
    if (fact == TRADEOFFS_SERVERS)
        return capacity_search_count_servers(&result->capacity);
    if (fact == TRADEOFFS_PLANNED)
        return capacity_search_get_planned_users(&result->capacity);
    return (uint64_t)__builtin_popcount(result->tuning.changes);
}

bool tradeoffs_is_failure(const struct tradeoffs_column *column,
                          const struct experiment_result *result)
{
    if (column->kind != TRADEOFFS_METRIC)
        return column->kind == TRADEOFFS_VERDICT &&
               result->capacity.initial.outcome != CAPACITY_KEEPS_UP;
    return experiment_result_is_still_down(result, column->measure.probe) ||
           experiment_result_meets_condition(result, column->measure.red_condition);
}

bool tradeoffs_is_tight(const struct tradeoffs_column *column,
                        const struct experiment_result *result)
{
    if (column->kind == TRADEOFFS_VERDICT)
        return capacity_search_is_tight(&result->capacity);
    return column->kind == TRADEOFFS_METRIC && !tradeoffs_is_failure(column, result) &&
           experiment_result_meets_condition(result, column->tight_condition);
}

const struct capacity_verdict *tradeoffs_get_trial(const struct tradeoffs_column *column,
                                                   const struct experiment_result *result)
{
    const struct capacity_search *search = &result->capacity;
    assert(column->kind != TRADEOFFS_METRIC);
    if (column->kind == TRADEOFFS_VERDICT)
        return &search->initial;
    return capacity_search_has_limit(search) ? &search->failed : &search->passed;
}

enum capacity_cause tradeoffs_get_cause(const struct tradeoffs_column *column,
                                        const struct experiment_result *result)
{
    if (column->kind == TRADEOFFS_VERDICT && tradeoffs_is_failure(column, result))
        return capacity_verdict_get_cause(&result->capacity.initial);
    if (column->kind == TRADEOFFS_CAPACITY && capacity_search_has_limit(&result->capacity))
        return capacity_verdict_get_cause(&result->capacity.failed);
    return CAPACITY_CAUSES;
}

bool tradeoffs_verify_run(const struct tradeoffs *table, struct tradeoffs_cell cell,
                          const struct experiment_result *result, struct error *error)
{
    *error = result->error;
    /* An option whose fault was skipped would wrongly look like the best one. */
    if (!error->id && result->skipped_faults) {
        error_set(error, ERROR_TRADEOFFS_SKIPPED, 0, table->options[cell.option].name);
        error->line = table->columns[cell.column].line;
        error->column = 1;
    }
    return !error->id;
}

bool tradeoffs_describe_stall(const struct experiment *experiment,
                              const struct tradeoffs_column *column,
                              const struct experiment_result *result, struct error *warning)
{
    return column->kind == TRADEOFFS_METRIC &&
           experiment_result_describe_stall(experiment, result, column->measure.probe, column->line,
                                            warning);
}

/* Also appends the value for the error message. Returns false if the cell has no value. */
static bool read_claimed_value(const struct tradeoffs_column *column, enum tradeoffs_fact fact,
                               const struct experiment_result *result, struct value *value,
                               struct text *found)
{
    if (!tradeoffs_get_value(column, result, value)) {
        text_add(found, "-");
        return false;
    }
    if (fact != TRADEOFFS_FIGURE)
        value->number = (int64_t)tradeoffs_get_fact(fact, result);
    if (experiment_result_is_still_down(result, column->measure.probe)) {
        value->number = ENDLESS_DOWNTIME_NS;
        text_add(found, "down");
    } else {
        value_add_screen(found, value);
    }
    return true;
}

static bool verify_outcome_claim(const struct tradeoffs_column *column,
                                 const struct tradeoffs_claim *claim,
                                 const struct experiment_result *result, struct error *error)
{
    bool fails = tradeoffs_is_failure(column, result);
    enum capacity_cause cause = tradeoffs_get_cause(column, result);
    if (claim->kind == TRADEOFFS_IS_TIGHT)
        return tradeoffs_is_tight(column, result) ||
               error_set(error, ERROR_EXPLORE_EXPECT, 0, claim->text, fails ? "fails" : "passes");
    if (claim->kind != TRADEOFFS_BY_CAUSE)
        return fails == (claim->kind == TRADEOFFS_FAILS) ||
               error_set(error, ERROR_EXPLORE_EXPECT, 0, claim->text, fails ? "fails" : "passes");
    return cause == claim->cause ||
           error_set(error, ERROR_EXPLORE_EXPECT, 0, claim->text,
                     cause == CAPACITY_CAUSES ? "-" : capacity_get_cause_name(cause));
}

bool tradeoffs_verify_claim(const struct tradeoffs *table, const struct tradeoffs_claim *claim,
                            const struct experiment_result *left,
                            const struct experiment_result *right, struct error *error)
{
    const struct tradeoffs_column *columns = table->columns;
    if (claim->kind == TRADEOFFS_CONSTANT)
        return claim->is_true || error_set(error, ERROR_EXPLORE_EXPECT, 0, claim->text, "-");
    if (claim->kind >= TRADEOFFS_PASSES)
        return verify_outcome_claim(&columns[claim->left.column], claim, left, error);
    struct condition condition = {.within = claim->tolerance, .within_percent = true};
    struct value value, other = {.number = ENDLESS_DOWNTIME_NS};
    char found_text[sizeof error->arguments[0]] = "";
    struct text found = TEXT(found_text);
    condition.operator = claim->comparison;
    bool is_known =
        read_claimed_value(&columns[claim->left.column], claim->left_fact, left, &value, &found);
    if (claim->kind == TRADEOFFS_WITH_CELL) {
        text_add(&found, ", ");
        is_known &= read_claimed_value(&columns[claim->right.column], claim->right_fact, right,
                                       &other, &found);
        if (is_known && unit_family((enum unit)value.unit) != unit_family((enum unit)other.unit))
            return error_set(error, ERROR_UNLIKE_UNITS, 0, columns[claim->left.column].name,
                             columns[claim->right.column].name);
    }
    if (is_known && unit_is_words((enum unit)value.unit))
        return error_set(error, ERROR_NO_ORDER, 0, columns[claim->left.column].name);
    if (is_known && claim->kind == TRADEOFFS_WITH_NUMBER &&
        !language_metric_number(claim->number, (enum unit)value.unit,
                                columns[claim->left.column].metric_flags, &other.number, error))
        return false;
    return (is_known && condition_compare(value.number, other.number, &condition)) ||
           error_set(error, ERROR_EXPLORE_EXPECT, 0, claim->text, found_text);
}
