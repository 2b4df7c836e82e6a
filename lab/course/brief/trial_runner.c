/* Executes all runs of a design, either in threads or in time slices. Both give the same result. */
#include "lab/course/brief/internal.h"

#include <stdio.h>
#include <stdlib.h>

#include "lab/base/files/alloc.h"
#include "lab/session/runner/runner.h"

#define WHY_BYTES 512

struct outcome {
    struct brief_finding findings[BRIEF_NEEDS];
    char why[WHY_BYTES]; /* The reason if the run was rejected. */
};

struct brief_worker {
    uint32_t index;
    struct running_trial *trial; /* NULL between runs. */
};

struct brief_trying {
    const struct brief *brief;
    struct brief_result *result;
    enum language language;
    uint64_t seed;
    char *script;
    struct outcome *outcomes; /* One for each run. */
    struct runner *runner;
    const char *refusal; /* The reason for the first rejected run, or NULL. */
};

static bool trial_targets_kind(const struct brief_trial *trial, const struct kind *kind)
{
    if (strcmp(trial->kind, "database") == 0)
        return parameter_find(kind, "statement_cost") >= 0;
    return kind_is_called(kind, trial->kind);
}

static void run_add(struct brief_result *result, const struct brief *brief, uint32_t trial,
                    const char *part)
{
    struct brief_run *run = &result->runs[result->run_count++];
    *run = (struct brief_run){
        .trial = trial, .end_ns = brief->trials[trial].end_ns, .broke_ns = TIME_NEVER};
    snprintf(run->part, sizeof run->part, "%s", part);
}

static void runs_plan(struct brief_result *result, const struct brief *brief,
                      const struct world *world)
{
    for (uint32_t i = 0; i < brief->trial_count; i++) {
        const struct brief_trial *trial = &brief->trials[i];
        if (trial->each == EACH_ONCE) {
            run_add(result, brief, i, "");
            continue;
        }
        for (uint32_t id = 0; (id = component_next(world, id, KIND_NONE)) != 0;)
            if (trial_targets_kind(trial, component_kind(world, id)) &&
                !design_is_given(brief, world, id))
                run_add(result, brief, i, component_at(world, id)->name);
    }
}

/* Combines a requirement's findings from all runs. If its trial has no component to test, the
 * requirement has no value and fails. */
static struct brief_finding combine_findings(const struct brief_trying *trying, uint32_t need)
{
    const struct brief_need *requirement = &trying->brief->needs[need];
    const struct brief_result *result = trying->result;
    struct brief_finding sum = {.since_ns = TIME_NEVER};
    bool done = true, any = false;
    for (uint32_t i = 0; i < result->run_count; i++) {
        const struct brief_finding *one = &trying->outcomes[i].findings[need];
        if (result->runs[i].trial != requirement->trial)
            continue;
        done = done && result->runs[i].done;
        if (!result->runs[i].done ||
            (any && (!sum.held || (one->held && !need_is_worse(requirement, one->found.number,
                                                               sum.found.number)))))
            continue;
        sum = *one;
        sum.run = i;
        any = true;
    }
    sum.done = done;
    return sum;
}

static void result_sum(const struct brief_trying *trying)
{
    struct brief_result *result = trying->result;
    result->done = true;
    result->held = result->within_budget;
    result->of = trying->brief->need_count + 1;
    for (uint32_t i = 0; i < trying->brief->need_count; i++) {
        result->needs[i] = combine_findings(trying, i);
        result->done = result->done && result->needs[i].done;
        result->held += result->needs[i].done && result->needs[i].held;
    }
    result->passed = result->held == result->of;
}

struct brief_trying *brief_trying_open(const struct brief *brief, const char *design,
                                       const struct brief_options *options,
                                       struct brief_result *result, struct text *why)
{
    const struct saying saying = {why, options->language, options->file};
    struct design built;
    memset(result, 0, sizeof *result);
    if (!design_admit(&built, brief, design, &saying) ||
        !design_cost(brief, built.world, result, &saying)) {
        design_close(&built);
        return NULL;
    }
    result->left_out = built.left_out;
    design_find_startup_error(built.world, result);
    runs_plan(result, brief, built.world);
    struct brief_trying *trying = xcalloc(1, sizeof *trying);
    trying->outcomes = xcalloc(result->run_count + 1, sizeof *trying->outcomes);
    trying->brief = brief;
    trying->result = result;
    trying->language = options->language;
    trying->seed = options->seed ? options->seed : built.seed;
    trying->script = brief_copy(built.script);
    design_close(&built);
    result_sum(trying);
    return trying;
}

static bool trial_start(void *user, void *state, uint64_t index)
{
    const struct brief_trying *trying = user;
    struct brief_worker *worker = state;
    worker->index = (uint32_t)index;
    return index < trying->result->run_count;
}

static void trial_release(void *state)
{
    struct brief_worker *worker = state;
    run_close(worker->trial);
    worker->trial = NULL;
}

static bool trial_step(void *user, void *state, uint64_t max_events)
{
    const struct brief_trying *trying = user;
    struct brief_worker *worker = state;
    struct outcome *outcome = &trying->outcomes[worker->index];
    const struct saying saying = {&TEXT(outcome->why), trying->language, NULL};
    if (!worker->trial)
        worker->trial = run_open(trying->brief, trying->script, trying->seed,
                                 &trying->result->runs[worker->index], outcome->findings, &saying);
    if (worker->trial && run_step(worker->trial, max_events, &saying) == BRIEF_MORE)
        return false;
    trial_release(worker);
    return true;
}

static bool trial_finish(void *user, void *state)
{
    struct brief_trying *trying = user;
    const struct brief_worker *worker = state;
    bool done = trying->result->runs[worker->index].done;
    if (!done)
        trying->refusal = trying->outcomes[worker->index].why;
    return done;
}

static const struct runner_ops trial_ops = {.worker_bytes = sizeof(struct brief_worker),
                                            .start = trial_start,
                                            .step = trial_step,
                                            .finish = trial_finish,
                                            .release = trial_release};

/* Updates the result.  No step may be in progress, because steps write to the runs. */
static enum brief_step update_brief_result(const struct brief_trying *trying, struct text *why)
{
    if (trying->refusal) {
        text_add(why, trying->refusal);
        return BRIEF_REFUSED;
    }
    result_sum(trying);
    return trying->result->done ? BRIEF_DONE : BRIEF_MORE;
}

enum brief_step brief_trying_step(struct brief_trying *trying, uint64_t budget, struct text *why)
{
    if (!trying->runner)
        trying->runner = runner_open(&trial_ops, trying, 1);
    runner_slice(trying->runner, budget ? budget : RUNNER_SLICE_EVENTS);
    return update_brief_result(trying, why);
}

void brief_trying_close(struct brief_trying *trying)
{
    if (!trying)
        return;
    runner_close(trying->runner);
    free(trying->outcomes);
    free(trying->script);
    free(trying);
}

bool brief_try(const struct brief *brief, const char *design, const struct brief_options *options,
               struct brief_result *result, struct text *why)
{
    struct brief_trying *trying = brief_trying_open(brief, design, options, result, why);
    if (!trying)
        return false;
    trying->runner = runner_open(&trial_ops, trying, options->jobs);
    runner_run(trying->runner, NULL);
    bool done = update_brief_result(trying, why) == BRIEF_DONE;
    brief_trying_close(trying);
    return done;
}

char *brief_replay(const struct brief *brief, const char *design, const struct brief_run *run)
{
    char nothing[1], seed[32];
    struct text why = TEXT(nothing);
    struct design built;
    char *whole = NULL;
    if (design_admit(&built, brief, design, &(struct saying){&why, LANGUAGE_EN, NULL})) {
        char *script = run_script(brief, built.script, run);
        size_t bytes = strlen(script) + sizeof seed;
        snprintf(seed, sizeof seed, "seed %llu\n", (unsigned long long)built.seed);
        whole = xmalloc(bytes);
        snprintf(whole, bytes, "%s%s", built.seeded ? "" : seed, script);
        free(script);
    }
    design_close(&built);
    return whole;
}
