/* Judges a tour's guesses, and compares its figures with the main answer. See tour.h. */
#include "lab/course/experiment/tour.h"

#include <string.h>

#include "lab/course/experiment/tradeoffs.h"
#include "lab/course/lesson/lesson.h"

#define AGREED_FIGURE_BYTES 64
#define AGREED_DIGITS       3 /* No screen shows more digits of a time or a size. */

static const struct error_code TOUR_DISAGREES[1] = {
    {.message = {{"this stop shows {0}, but the answer shows {1}",
                  "이 단계의 수치({0})가 답변의 수치({1})와 다릅니다"}}}};
static const struct error_code TOUR_NO_RIGHT_CHOICE[1] = {
    {.message = {{"exactly one choice must hold at the stop that answers this guess",
                  "정답이 나오는 단계에서는 선택지가 정확히 하나만 성립해야 합니다"}}}};

struct experiment_plan tour_make_shown_plan(const struct experiment_stop *stop)
{
    struct experiment_plan plan = stop->plan;
    if (stop->moment_ns != TIME_NEVER)
        plan.moment_ns = stop->moment_ns;
    return plan;
}

int tour_find_guess_stop(const struct experiment_tour *tour)
{
    for (int i = 0; i < tour->stop_count; i++)
        if (tour->stops[i].guess.name)
            return i;
    return EXPERIMENT_NONE;
}

int tour_find_solo_guess_stop(const struct experiment_tour *tour)
{
    for (int i = 0; i < tour->stop_count; i++)
        if (tour->stops[i].guess.feedback.headline.in[LANGUAGE_EN])
            return i;
    return EXPERIMENT_NONE;
}

int tour_find_answer(const struct experiment *experiment, const struct experiment_tour *tour)
{
    if (experiment->parent)
        return questions_find_selected(experiment);
    for (int i = 0; tour->answer && i < experiment->question_count; i++)
        if (strcmp(experiment->questions[i].name, tour->answer) == 0)
            return i;
    return 0;
}

int tour_find_right_choice(const struct tour_guess *guess, const struct experiment_result *result)
{
    int right = EXPERIMENT_NONE;
    for (int i = 0; i < guess->choice_count; i++) {
        if (guess->choices[i].detour ||
            !experiment_result_meets_guard(result, &guess->choices[i].guard))
            continue;
        if (right != EXPERIMENT_NONE)
            return EXPERIMENT_NONE;
        right = i;
    }
    return right;
}

/* --- Agreement -------------------------------------------------------------------------------- */

struct agreement_check {
    const struct experiment_result *result;
    const char *metric;
    int probe;
    char expected[AGREED_FIGURE_BYTES];
    bool is_shown;
    struct error *error;
};

/* Two figures that a reader takes for the same get the same text. */
static void append_agreed_figure(struct text *to, const struct experiment_result *result,
                                 const struct experiment_measure *measure)
{
    struct value value = result->values[measure->probe];
    if (experiment_result_is_replaced(result, measure)) {
        text_add(to, measure->replacement.in[LANGUAGE_EN]);
    } else if (!experiment_result_has_value(result, measure)) {
        text_add(to, "-");
    } else if (experiment_result_is_still_down(result, measure->probe)) {
        text_add(to, "down");
    } else {
        if (measure->is_approximate && experiment_approximate_value(&value))
            text_add(to, "~");
        else if (value.unit == UNIT_DURATION || value.unit == UNIT_SIZE)
            value.number = experiment_round_to_digits(value.number, AGREED_DIGITS);
        value_add_screen(to, &value);
    }
}

static void append_agreed_cell(struct text *to, const struct tradeoffs_column *column,
                               const struct experiment_result *result)
{
    struct value value;
    const struct tradeoffs_note *note = tradeoffs_find_note(column, result);
    tradeoffs_get_value(column, result, &value);
    if (column->kind != TRADEOFFS_METRIC)
        value_add_screen(to, &value);
    else if (note && note->replaces_value)
        text_add(to, note->text.in[LANGUAGE_EN]);
    else if (tradeoffs_is_rounded_limit(column, result))
        text_add_grouped(to, capacity_round_down((uint64_t)value.number));
    else
        append_agreed_figure(to, result, &column->measure);
}

static void compare_shown_figure(struct agreement_check *check,
                                 const struct experiment_measure *measure)
{
    char shown[AGREED_FIGURE_BYTES] = "";
    append_agreed_figure(&TEXT(shown), check->result, measure);
    check->is_shown = true;
    if (strcmp(shown, check->expected) != 0)
        error_set(check->error, TOUR_DISAGREES, 0, shown, check->expected);
}

static bool compare_placeholder(void *user, const char *placeholder, struct text *to)
{
    struct agreement_check *check = user;
    const struct experiment_measure measure = {.probe = check->probe,
                                               .blank_condition = EXPERIMENT_NONE,
                                               .is_approximate = placeholder[0] == '~'};
    (void)to;
    if (strcmp(placeholder + measure.is_approximate, check->metric) == 0)
        compare_shown_figure(check, &measure);
    return true;
}

/* Returns whether one of the stop's columns is red. */
static bool compare_stop_figures(struct agreement_check *check, const struct experiment *experiment,
                                 const struct experiment_stop *stop)
{
    char ignored[1];
    bool is_red = false;
    for (int i = 0; i < experiment->measure_count; i++) {
        const struct experiment_measure *measure = &experiment->measures[i];
        if (!plan_meets_filter(experiment, &stop->plan, stop->tab, &measure->when))
            continue;
        is_red |= experiment_result_meets_condition(check->result, measure->red_condition);
        if (measure->probe == check->probe)
            compare_shown_figure(check, measure);
    }
    for (int language = 0; language < LANGUAGES; language++) {
        lesson_prose(&TEXT(ignored), stop->text.headline.in[language], compare_placeholder, check);
        lesson_prose(&TEXT(ignored), stop->text.detail.in[language], compare_placeholder, check);
    }
    return is_red;
}

static bool verify_agreement(const struct experiment *experiment,
                             const struct experiment_stop *stop,
                             const struct tour_agreement *agreement,
                             const struct experiment_result *result, struct error *error)
{
    const struct experiment *included = experiment->questions[0].included;
    const struct tradeoffs *table = included ? included->tradeoffs : experiment->questions[0].table;
    struct tradeoffs_cell cell;
    enum tradeoffs_fact fact;
    if (!table || !tradeoffs_parse_cell(table, agreement->cell, &cell, &fact) ||
        fact != TRADEOFFS_FIGURE)
        return error_set(error, ERROR_TRADEOFFS_CELL, 0, agreement->cell);
    const struct tradeoffs_column *column = &table->columns[cell.column];
    const struct experiment_plan plan = tradeoffs_make_plan(table, cell);
    struct experiment_result answer;
    struct agreement_check check = {.result = result,
                                    .metric = experiment->probes[agreement->probe].metric,
                                    .probe = agreement->probe,
                                    .error = error};
    experiment_compute_result(included ? included : experiment, &plan, &answer);
    if (!tradeoffs_verify_run(table, cell, &answer, error))
        return false;
    append_agreed_cell(&TEXT(check.expected), column, &answer);
    const bool is_red = compare_stop_figures(&check, experiment, stop);
    if (!check.is_shown)
        return error_set(error, TOUR_DISAGREES, 0, "-", check.expected);
    if (column->kind == TRADEOFFS_VERDICT && is_red != tradeoffs_is_failure(column, &answer))
        return error_set(error, TOUR_DISAGREES, 0, is_red ? "×" : "✓", is_red ? "✓" : "×");
    return !error->id;
}

/* --- The rules of `outage check` -------------------------------------------------------------- */

static void compute_shown_result(const struct experiment *experiment,
                                 const struct experiment_stop *stop,
                                 struct experiment_result *result)
{
    const struct experiment_plan plan = tour_make_shown_plan(stop);
    experiment_compute_result(experiment, &plan, result);
}

void tour_check_figures(const struct experiment *experiment, const struct experiment_tour *tour,
                        experiment_mistake_handler *handler, void *user)
{
    struct experiment_result result;
    struct error error;
    for (int i = 0; i < tour->stop_count; i++) {
        const struct experiment_stop *stop = &tour->stops[i];
        for (int k = 0; k < stop->agreement_count; k++) {
            if (k == 0)
                compute_shown_result(experiment, stop, &result);
            if (verify_agreement(experiment, stop, &stop->agreements[k], &result, &error))
                continue;
            error.line = stop->agreements[k].line;
            handler(user, &error, &stop->plan);
        }
        if (!stop->guess.name)
            continue;
        const struct experiment_stop *answer = &tour->stops[stop->guess.answer_stop];
        compute_shown_result(experiment, answer, &result);
        if (tour_find_right_choice(&stop->guess, &result) == EXPERIMENT_NONE)
            handler(user, &(struct error){.id = TOUR_NO_RIGHT_CHOICE, .line = stop->guess.line},
                    &answer->plan);
    }
}
