/*
 * Checks an experiment's captions by running combinations of its values and faults. See
 * check_captions.h.
 */
#include "lab/course/experiment/check_captions.h"

#include <string.h>

#include "lab/course/experiment/headline.h"
#include "sim/engine/minmax.h"

#define FAULT_STEP_NS (100 * MS_NS) /* The time of a key press is rounded to this step. */

static const struct error_code missing_condition = {
    .message = {{"this headline follows a fault, so it needs an `if=` that measures what it claims",
                 "장애 뒤에 나오는 headline에는 그 내용을 측정하는 `if=`가 필요합니다"}}};
static const struct error_code unreachable_headline = {
    .message = {{"no state with up to two faults shows this headline; check its conditions and the "
                 "lines before it",
                 "장애 2개까지의 어떤 상태에서도 이 headline이 나오지 않습니다. 조건과 앞선 줄을 "
                 "확인하세요"}}};
static const struct error_code ineffective_fault = {
    .message = {{"this fault changes no column; add a measure that shows its effect",
                 "이 장애로 바뀌는 열이 없습니다. 영향이 드러나는 measure를 추가하세요"}}};

static void report_caption_rule(const struct caption_check *check, const struct error_code *rule,
                                uint32_t line)
{
    check->handler(check->user, &(struct error){.id = rule, .line = line, .column = 1}, NULL);
}

void captions_check_conditions(const struct caption_check *check)
{
    for (int i = 0; i < check->experiment->headline_count; i++) {
        const struct experiment_headline *headline = &check->experiment->headlines[i];
        if ((headline->after_any || headline->fault_keys[0] || headline->last_actions) &&
            !headline->guard.count)
            report_caption_rule(check, &missing_condition, headline->line);
    }
}

void captions_check_run(struct caption_check *check, const struct experiment_run *run)
{
    const struct experiment *experiment = check->experiment;
    for (int tab = 0; tab < experiment->control_count; tab++) {
        if (!plan_has_control(experiment, &run->plan, tab))
            continue;
        const struct experiment_headline *headline =
            headline_find(experiment, &run->plan, &run->result, tab);
        if (headline)
            check->reached_headlines[headline - experiment->headlines] = true;
    }
}

/* --- The sweep -------------------------------------------------------------------------------- */

static void ignore_redundant_command(void *, const struct command *, const struct error *)
{
}

static void run_state(struct caption_check *check, const struct experiment_plan *plan,
                      struct experiment_run *run)
{
    /* As in Explore, one fault may make another's delayed command pointless. */
    const struct session_options options = {
        .output.passed_over = plan->fault_count > 1 ? ignore_redundant_command : NULL};
    if (experiment_run_open(run, check->experiment, plan, options))
        experiment_run_advance_to_end(run, 0);
    experiment_run_measure_results(run);
    session_close(run->session);
    if (run->result.error.id)
        check->handler(check->user, &run->result.error, plan);
    else
        captions_check_run(check, run);
}

static uint64_t random_below(uint64_t *seed, uint64_t bound)
{
    *seed = *seed * 6364136223846793005u + 1442695040888963407u; /* Knuth's MMIX generator. */
    return (*seed >> 33) % bound;
}

/* Adds the fault at a random time, unless the plan's values rule it out. */
static bool add_random_fault(const struct experiment *experiment, struct experiment_plan *plan,
                             int action, uint64_t *seed)
{
    uint64_t from_ns =
        plan->fault_count ? plan_get_last_fault_ns(plan) : plan_get_warm_up_ns(experiment, plan);
    uint64_t time_ns =
        from_ns +
        (1 + random_below(seed, experiment->settle_ns / FAULT_STEP_NS + 1)) * FAULT_STEP_NS;
    return plan_meets_filter(experiment, plan, EXPERIMENT_NONE,
                             &experiment->actions[action].when) &&
           plan_add_fault(plan, action, min_u64(time_ns, experiment->length_ns));
}

static void choose_swept_value(const struct experiment *experiment, struct experiment_plan *plan,
                               int control, int value)
{
    plan->values[control] = (uint8_t)value;
    if (experiment->controls[control].values[value].is_typed)
        plan->numbers[control] = experiment->controls[control].values[value].min;
}

static void run_random_state(struct caption_check *check, uint64_t *seed)
{
    const struct experiment *experiment = check->experiment;
    struct experiment_plan plan = experiment->defaults;
    struct experiment_run run;
    for (int i = 0; i < experiment->control_count; i++) {
        int value = (int)random_below(seed, (uint64_t)experiment->controls[i].value_count);
        /* A sample is better spent on the values that the screen offers. */
        if (!bitset_contains(experiment->unlisted.values[i], value))
            choose_swept_value(experiment, &plan, i, value);
    }
    int faults = 1 + (int)random_below(seed, 2);
    for (int tries = 2 * experiment->action_count; tries > 0 && plan.fault_count < faults; tries--)
        add_random_fault(experiment, &plan,
                         (int)random_below(seed, (uint64_t)experiment->action_count), seed);
    run_state(check, &plan, &run);
}

/* A fault also makes the run longer, so the run without it has to end at the same time. */
static bool last_fault_changes_column(const struct experiment *experiment,
                                      const struct experiment_run *with_fault)
{
    struct experiment_plan plan = with_fault->plan;
    struct experiment_run without_fault;
    plan.fault_count--;
    if (experiment_run_open(&without_fault, experiment, &plan, (struct session_options){0}))
        experiment_run_advance(&without_fault, plan_get_end_ns(experiment, &with_fault->plan), 0);
    experiment_run_measure_results(&without_fault);
    session_close(without_fault.session);
    /* A figure that is read before the first fault cannot show its effect. */
    for (int i = 0; i < experiment->probe_count; i++)
        if (experiment->probes[i].before_fault)
            without_fault.result.values[i] = with_fault->result.values[i];
    for (int tab = 0; tab < experiment->control_count; tab++)
        if (experiment_results_differ(experiment, &plan, tab, &without_fault.result,
                                      &with_fault->result))
            return true;
    return false;
}

static void sweep_faults(struct caption_check *check, const struct experiment_run *before,
                         uint64_t *seed)
{
    for (int action = 0; before->plan.fault_count < 2 && action < check->experiment->action_count;
         action++) {
        struct experiment_plan plan = before->plan;
        struct experiment_run run;
        if (!add_random_fault(check->experiment, &plan, action, seed))
            continue;
        run_state(check, &plan, &run);
        if (run.result.skipped_faults || run.result.error.id)
            continue;
        if (!bitset_contains(check->effective_actions, action) &&
            last_fault_changes_column(check->experiment, &run))
            check->effective_actions |= bitset_of(action);
        sweep_faults(check, &run, seed);
    }
}

static void sweep_values(struct caption_check *check, struct experiment_plan plan, int control,
                         uint64_t *seed)
{
    const struct experiment *experiment = check->experiment;
    if (control == experiment->control_count) {
        struct experiment_run run;
        run_state(check, &plan, &run);
        sweep_faults(check, &run, seed);
        return;
    }
    int count = plan_has_control(experiment, &plan, control)
                    ? experiment->controls[control].value_count
                    : 1;
    for (int value = 0; value < count; value++) {
        choose_swept_value(experiment, &plan, control, value);
        sweep_values(check, plan, control + 1, seed);
    }
}

void captions_sweep_states(struct caption_check *check, uint32_t count)
{
    const struct experiment *experiment = check->experiment;
    uint64_t seed = 1;
    if (count != CAPTIONS_ALL_STATES) {
        for (uint32_t i = 0; i < count; i++)
            run_random_state(check, &seed);
        return;
    }
    sweep_values(check, experiment->defaults, 0, &seed);
    /* A scene's faults have chosen times, which may be the only ones that reach a headline. */
    for (int i = 0; i < experiment->scene_count; i++)
        run_state(check, &experiment->scenes[i].plan, &(struct experiment_run){0});
    for (int i = 0; i < experiment->headline_count; i++)
        if (!check->reached_headlines[i] && !experiment->headlines[i].last_actions &&
            !strstr(experiment->headlines[i].fault_keys,
                    experiment->actions[EXPERIMENT_REPAIR].key) &&
            strlen(experiment->headlines[i].fault_keys) <= 2)
            report_caption_rule(check, &unreachable_headline, experiment->headlines[i].line);
    for (int i = 0; i < experiment->action_count; i++)
        if (!bitset_contains(check->effective_actions, i))
            report_caption_rule(check, &ineffective_fault, experiment->actions[i].line);
}
