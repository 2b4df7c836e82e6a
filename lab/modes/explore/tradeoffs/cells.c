/* Turns the runs of a trade-off table into ranked figures and an answer. See cells.h. */
#include "lab/modes/explore/tradeoffs/cells.h"

#include <math.h>
#include <string.h>

#include "lab/modes/explore/tradeoffs/chart.h"
#include "lab/output/report/approximate.h"
#include "lab/session/snapshot/metric_name.h"

/* A smaller difference is noise, and another seed could name a different winner. */
#define TIE_PERCENT 2

static int count_computed_options(const struct explore *explore)
{
    const struct tradeoffs *table = explore->experiment->tradeoffs;
    return explore->tradeoffs.computes_unlisted ? table->option_total : table->option_count;
}

static int count_computed_columns(const struct explore *explore)
{
    const struct tradeoffs *table = explore->experiment->tradeoffs;
    return explore->tradeoffs.computes_unlisted ? table->column_total : table->column_count;
}

static bool is_cell_computed(const struct explore *explore, int option, int column)
{
    const struct tradeoffs *table = explore->experiment->tradeoffs;
    if (option < count_computed_options(explore) && column < count_computed_columns(explore))
        return true;
    /* Only the command line verifies the claims, and only with the file's own numbers.
     * Searches are slow, so a chart leaves the rows that it does not show to JSON and `outage
     * check`. */
    const bool verifies_claims = !explore->is_live && !table->has_chart &&
                                 script_fields_are_default(&explore->experiment->fields);
    return table->is_quoted[option][column] ||
           (verifies_claims && table->is_claimed[option][column]);
}

void tradeoffs_request_rows(struct explore *explore)
{
    const struct tradeoffs *table = explore->experiment->tradeoffs;
    struct experiment_plan plans[EXPLORE_REQUESTED_ROWS];
    int count = 0;
    tradeoffs_find_departures(explore->experiment);
    for (int column = 0; column < table->column_total; column++)
        for (int option = 0; option < table->option_total; option++)
            if (is_cell_computed(explore, option, column))
                plans[count++] =
                    tradeoffs_make_plan(table, (struct tradeoffs_cell){option, column});
    if (table->has_chart)
        plans[count++] = table->chart.plan;
    explore_rows_request(&explore->rows, explore->experiment, plans, count);
    if (explore->is_live)
        tradeoffs_prioritize_rows(explore);
}

void tradeoffs_prioritize_rows(struct explore *explore)
{
    struct experiment_plan plans[TRADEOFFS_CELLS];
    struct tradeoffs_report report;
    int count = 0;
    tradeoffs_make_report(&report, explore, LANGUAGE_EN);

    for (int option = 0; option < report.table->option_total; option++)
        for (int column = 0; column < report.table->column_total; column++)
            if (report.is_awaited[option][column])
                plans[count++] =
                    tradeoffs_make_plan(report.table, (struct tradeoffs_cell){option, column});
    explore_rows_prioritize(&explore->rows, plans, count);
}

/* --- One cell --------------------------------------------------------------------------------- */

struct experiment_plan tradeoffs_make_tuned_plan(const struct tradeoffs *table,
                                                 struct tradeoffs_cell cell,
                                                 const struct explore_row *row)
{
    struct experiment_plan plan = tradeoffs_make_playback_plan(table, cell);
    if (row && row->result.tuning.phase == CAPACITY_TUNED)
        experiment_apply_changes(&plan, row->result.tuning.changes);
    return plan;
}

const char *tradeoffs_get_outcome_label(enum capacity_outcome outcome, enum language language)
{
    static const struct words labels[CAPACITY_OUTCOMES] = {
        [CAPACITY_KEEPS_UP] = {{"keeps up", "감당함"}},
        [CAPACITY_CANNOT_CONNECT] = {{"users cannot connect", "일부 접속 불가"}},
        [CAPACITY_OUT_OF_MEMORY] = {{"out of memory", "메모리 부족"}},
        [CAPACITY_OVERLOADED] = {{"messages pile up", "메시지가 밀림"}},
        [CAPACITY_TOO_SLOW] = {{"messages are slow", "메시지가 느림"}},
        [CAPACITY_NO_HEADROOM] = {{"no spare capacity", "여유 없음"}}};
    return labels[outcome].in[language];
}

const char *tradeoffs_get_cause_label(enum capacity_cause cause, enum language language)
{
    static const struct words labels[CAPACITY_CAUSES + 1] = {
        [CAPACITY_CONNECTIONS] = {{"connections", "커넥션 수"}},
        [CAPACITY_HEAP] = {{"heap", "힙"}},
        [CAPACITY_RAM] = {{"RAM", "RAM"}},
        [CAPACITY_THREADS] = {{"threads", "스레드"}},
        [CAPACITY_POOL] = {{"DB pool", "DB 풀"}},
        [CAPACITY_CPU] = {{"CPU", "CPU"}},
        [CAPACITY_BURSTS] = {{"bursts", "순간 부하"}},
        [CAPACITY_CAUSES] = {{"measuring", "측정 중"}}};
    return labels[cause].in[language];
}

/* While a search is running, its cell shows the highest number of users that has passed. */
static void describe_capacity(struct tradeoffs_figure *figure,
                              const struct tradeoffs_column *column,
                              const struct experiment_result *result, enum language language)
{
    const struct capacity_search *search = &result->capacity;
    bool has_limit = capacity_search_has_limit(search);
    if (!search->passed.users && !has_limit)
        return;
    text_printf(&TEXT(figure->text), "%s%s", GROUPED(capacity_search_get_limit(search)),
                has_limit ? "" : "+");
    figure->is_estimated = capacity_search_is_estimated(search);
    if (has_limit || !search->is_done)
        figure->note = tradeoffs_get_cause_label(tradeoffs_get_cause(column, result), language);
}

/* A tuned row's verdict may name several servers, so it waits for their number. */
static bool has_early_verdict(const struct experiment_result *result)
{
    if (result->tuning.phase == CAPACITY_TUNED)
        return capacity_search_knows_servers(&result->capacity);
    return capacity_search_has_verdict(&result->capacity);
}

static void describe_verdict(struct tradeoffs_figure *figure, enum language language)
{
    const struct experiment_result *result = &figure->row->result;
    const struct capacity_search *search = &result->capacity;
    const uint64_t servers = capacity_search_count_servers(search);
    struct text text = TEXT_CLEARED(figure->text);
    if (result->tuning.phase == CAPACITY_TUNED && servers > 1 && capacity_search_holds_room(search))
        text_printf(&text, tr(language, "needs %s servers", "서버 %s대 필요"), GROUPED(servers));
    else if (capacity_search_is_tight(search))
        text_add(&text, tr(language, "tight", "빠듯함"));
    else
        text_add(&text, tradeoffs_get_outcome_label(search->initial.outcome, language));
}

static void describe_metric(struct tradeoffs_figure *figure, const struct tradeoffs_column *column,
                            const struct tradeoffs_report *report)
{
    const struct experiment_result *result = &figure->row->result;
    const struct value *value = &result->values[column->measure.probe];
    struct text text = TEXT_CLEARED(figure->text);
    const struct tradeoffs_note *note = tradeoffs_find_note(column, result);
    if (note && !note->replaces_value)
        figure->note = note->text.in[report->language];
    if (note && note->replaces_value)
        text_add(&text, note->text.in[report->language]);
    else if (experiment_result_is_still_down(result, column->measure.probe))
        text_add(&text, tr(report->language, "down", "다운"));
    else if (tradeoffs_is_rounded_limit(column, result))
        text_add_grouped(&text, capacity_round_down((uint64_t)value->number));
    else
        explore_append_measure(&text, report->experiment, figure->row, &column->measure,
                               report->language);
}

static void describe_tradeoffs_cell(struct tradeoffs_report *report,
                                    const struct explore_rows *rows, struct tradeoffs_cell cell)
{
    const struct tradeoffs_column *column = &report->table->columns[cell.column];
    const struct experiment_plan plan = tradeoffs_make_plan(report->table, cell);
    const struct explore_row *row = explore_rows_find(rows, &plan);
    struct tradeoffs_figure *figure = &report->figures[cell.option][cell.column];
    struct error error;
    text_add(&TEXT(figure->text), "...");
    if (!row)
        return;
    if (column->kind == TRADEOFFS_CAPACITY)
        describe_capacity(figure, column, &row->result, report->language);
    if (row->state == EXPLORE_ROW_DONE || capacity_search_knows_servers(&row->result.capacity))
        figure->sized_row = row;
    if (row->state != EXPLORE_ROW_DONE &&
        (column->kind != TRADEOFFS_VERDICT || !has_early_verdict(&row->result)))
        return;
    figure->row = row;
    if (!tradeoffs_verify_run(report->table, cell, &row->result, &error)) {
        text_add(&TEXT(figure->text), tr(report->language, "error", "오류"));
        figure->rank = TRADEOFFS_FAILURE;
        if (!report->error.id)
            report->error = error;
        return;
    }
    if (!report->stall.id)
        tradeoffs_describe_stall(report->experiment, column, &row->result, &report->stall);
    figure->rank =
        tradeoffs_is_failure(column, &row->result) ? TRADEOFFS_FAILURE : TRADEOFFS_ORDINARY;
    if (tradeoffs_is_tight(column, &row->result))
        figure->rank = TRADEOFFS_TIGHT;
    if (column->kind == TRADEOFFS_VERDICT)
        describe_verdict(figure, report->language);
    else if (column->kind == TRADEOFFS_METRIC)
        describe_metric(figure, column, report);
}

/* --- Ranks ------------------------------------------------------------------------------------ */

/* A lower score is better. Returns false for a figure that cannot be the best. */
static bool score_tradeoffs_figure(const struct tradeoffs_figure *figure,
                                   const struct tradeoffs_column *column, double *score)
{
    struct value value;
    bool has_value = tradeoffs_get_value(column, &figure->row->result, &value);
    if (column->measure.is_approximate)
        experiment_approximate_value(&value);
    *score = column->is_higher_better ? -(double)value.number : (double)value.number;
    return has_value && figure->rank != TRADEOFFS_FAILURE && !unit_is_words((enum unit)value.unit);
}

/* A column is ranked only when it is complete, so that a mark never moves. */
static void mark_best_figures(struct tradeoffs_report *report, int index)
{
    const struct tradeoffs_column *column = &report->table->columns[index];
    const struct tradeoffs_figure *best = NULL;
    double score, best_score = 0;
    for (int i = 0; i < report->table->option_count; i++) {
        const struct tradeoffs_figure *figure = &report->figures[i][index];
        if (!figure->row)
            return;
        if (score_tradeoffs_figure(figure, column, &score) && (!best || score < best_score)) {
            best = figure;
            best_score = score;
        }
    }
    double margin = (best_score < 0 ? -best_score : best_score) * TIE_PERCENT / 100;
    for (int i = 0; best && i < report->computed_options; i++) {
        struct tradeoffs_figure *figure = &report->figures[i][index];
        if (!figure->row)
            continue;
        /* Figures that are rounded to the same text look equal, so they rank equally. */
        if (score_tradeoffs_figure(figure, column, &score) &&
            (score <= best_score + margin || strcmp(figure->text, best->text) == 0))
            figure->is_best = true;
    }
}

/* Returns whether no cell of the option is tight, has failed or may still fail. */
static bool has_option_passed(const struct tradeoffs_report *report, int option)
{
    for (int i = 0; i < report->table->column_count; i++) {
        enum tradeoffs_rank rank = report->figures[option][i].rank;
        if (rank == TRADEOFFS_FAILURE || rank == TRADEOFFS_TIGHT ||
            (rank == TRADEOFFS_PENDING && report->table->columns[i].kind != TRADEOFFS_CAPACITY))
            return false;
    }
    return true;
}

/* The lowest value of a harmful metric is not good unless it is 0, and a column in which all
 * options tie marks none as good. */
static bool is_figure_good(const struct tradeoffs_report *report, struct tradeoffs_cell cell)
{
    const struct tradeoffs_column *column = &report->table->columns[cell.column];
    const struct tradeoffs_figure *figure = &report->figures[cell.option][cell.column];
    const struct metric_name metric =
        metric_name_of(report->experiment->probes[column->measure.probe].metric);
    if (column->kind != TRADEOFFS_METRIC)
        return column->kind == TRADEOFFS_VERDICT;
    if (column->good_condition != EXPERIMENT_NONE)
        return experiment_result_meets_condition(&figure->row->result, column->good_condition);
    bool is_harm = metric.sense == SENSE_HARM || metric.sense == SENSE_BACKLOG ||
                   (metric.flags & METRIC_DOWNTIME);
    if (column->is_unranked || !figure->is_best ||
        (is_harm && figure->row->result.values[column->measure.probe].number > 0))
        return false;
    for (int i = 0; i < report->table->option_count; i++)
        if (!report->figures[i][cell.column].is_best)
            return true;
    return false;
}

static void mark_good_figures(struct tradeoffs_report *report, int option)
{
    if (!has_option_passed(report, option))
        return;
    for (int i = 0; i < report->table->column_count; i++)
        if (is_figure_good(report, (struct tradeoffs_cell){option, i}))
            report->figures[option][i].rank = TRADEOFFS_GOOD;
}

int tradeoffs_find_deciding_column(const struct tradeoffs_report *report)
{
    int deciding = 0;
    int max_failures = 0;
    for (int column = 0; column < report->table->column_count; column++) {
        int failures = 0;
        for (int option = 0; option < report->table->option_count; option++)
            failures += report->figures[option][column].rank == TRADEOFFS_FAILURE;
        if (failures > max_failures && failures < report->table->option_count) {
            max_failures = failures;
            deciding = column;
        }
    }
    return deciding;
}

int tradeoffs_find_drawback_column(const struct tradeoffs_report *report, int option)
{
    int drawback = EXPERIMENT_NONE;
    double max_gap = TIE_PERCENT / 100.0;
    if (report->recommended_option == EXPERIMENT_NONE || option == report->recommended_option)
        return EXPERIMENT_NONE;

    for (int i = 0; i < report->table->column_count; i++) {
        const struct tradeoffs_column *column = &report->table->columns[i];
        const struct tradeoffs_figure *figure = &report->figures[option][i];
        const struct tradeoffs_figure *recommended =
            &report->figures[report->recommended_option][i];
        double score = 0;
        double target = 0;
        if (!figure->row || !recommended->row || recommended->rank == TRADEOFFS_FAILURE)
            continue;
        if (figure->rank == TRADEOFFS_FAILURE)
            return i;
        if (!score_tradeoffs_figure(figure, column, &score) ||
            !score_tradeoffs_figure(recommended, column, &target) || score <= target)
            continue;

        const double gap = (score - target) / (fabs(score) + fabs(target));
        if (gap > max_gap) {
            max_gap = gap;
            drawback = i;
        }
    }
    return drawback;
}

/* --- The report ------------------------------------------------------------------------------- */

static void describe_conditions(struct tradeoffs_report *report)
{
    const struct script_fields *fields = &report->experiment->fields;
    const char *conditions = report->table->conditions.in[report->language];
    struct text text = TEXT(report->conditions);
    for (int i = 0; i < fields->count; i++) {
        text_printf(&text, "%s%s: ", i ? " · " : "", fields->items[i].labels[report->language]);
        script_field_append_value(&text, &fields->items[i], report->language);
    }
    if (conditions)
        text_printf(&text, "%s%s", text.used ? " · " : "", conditions);
    const char *changed = report->table->departures[report->language];
    report->departures = changed ? changed : "";
    if (report->departures[0])
        text_printf(&text, "%s%s", text.used ? " · " : "", report->departures);
}

static void find_chart_limits(struct tradeoffs_report *report, const struct explore_rows *rows)
{
    const struct explore_row *row = explore_rows_find(rows, &report->table->chart.plan);
    if (!row || report->error.id)
        return;
    report->error = row->result.error;
    if (!report->error.id)
        report->limits = &row->result.limits;
}

void tradeoffs_make_report(struct tradeoffs_report *report, const struct explore *explore,
                           enum language language)
{
    const struct tradeoffs *table = explore->experiment->tradeoffs;
    *report = (struct tradeoffs_report){.experiment = explore->experiment,
                                        .table = table,
                                        .language = language,
                                        .recommended_option = EXPERIMENT_NONE,
                                        .computed_options = count_computed_options(explore),
                                        .computed_columns = count_computed_columns(explore)};
    for (int column = 0; column < table->column_total; column++) {
        for (int option = 0; option < table->option_total; option++)
            if (is_cell_computed(explore, option, column))
                describe_tradeoffs_cell(report, &explore->rows,
                                        (struct tradeoffs_cell){option, column});
        mark_best_figures(report, column);
    }
    for (int option = 0; option < report->computed_options; option++)
        mark_good_figures(report, option);
    if (table->has_chart)
        find_chart_limits(report, &explore->rows);
    describe_conditions(report);
    tradeoffs_write_labels(report);
    if (report->error.id) {
        experiment_append_error(&TEXT(report->answer), explore->experiment, &report->error,
                                language);
        report->prose_bytes = strlen(report->answer);
    } else {
        tradeoffs_write_answer(report);
    }
}

void tradeoffs_append_marked_figure(struct text *to, const struct tradeoffs_figure *figure)
{
    static const char *const marks[] = {[TRADEOFFS_PENDING] = "",
                                        [TRADEOFFS_ORDINARY] = "",
                                        [TRADEOFFS_GOOD] = "✓ ",
                                        [TRADEOFFS_TIGHT] = "! ",
                                        [TRADEOFFS_FAILURE] = "× "};
    text_printf(to, "%s%s%s", marks[figure->rank], figure->is_estimated ? "~" : "", figure->text);
}

const char *tradeoffs_get_legend(const struct tradeoffs_report *report)
{
    if (report->table->has_chart)
        return tradeoffs_get_chart_legend(report->language);
    for (int option = 0; option < report->table->option_count; option++)
        for (int column = 0; column < report->table->column_count; column++)
            if (report->figures[option][column].rank == TRADEOFFS_TIGHT)
                return tr(report->language, "✓ good, ! tight, × failure",
                          "✓ 좋음, ! 빠듯함, × 실패");
    return tr(report->language, "✓ good, × failure", "✓ 좋음, × 실패");
}
