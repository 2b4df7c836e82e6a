/* All runs of a design, in threads or in slices: the result is the same. */
#include "lab/course/brief/inside.h"

#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>

#include "lab/base/files/program.h"
#include "lab/base/files/thread.h"

#define JOBS_MOST    16
#define SLICE_EVENTS 200000
#define WHY_BYTES    512

struct outcome {
    struct brief_finding findings[BRIEF_NEEDS];
    char why[WHY_BYTES]; /* it was refused */
};

struct brief_trying {
    const struct brief *brief;
    struct brief_result *result;
    enum language language;
    uint64_t seed;
    char *script;
    struct outcome *outcomes; /* of each run */
    struct running_trial *running;
    atomic_uint next, refused; /* the first run that is */
};

static bool is_meant(const struct brief_trial *trial, const struct kind *kind)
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
            if (is_meant(trial, component_kind(world, id)) && !design_is_given(brief, world, id))
                run_add(result, brief, i, component_at(world, id)->name);
    }
}

/* A need whose trial has no part to try has no value, and does not hold. */
static struct brief_finding need_sum(const struct brief_trying *trying, uint32_t need)
{
    const struct brief_need *asked = &trying->brief->needs[need];
    const struct brief_result *result = trying->result;
    struct brief_finding sum = {.since_ns = TIME_NEVER};
    bool done = true, any = false;
    for (uint32_t i = 0; i < result->run_count; i++) {
        const struct brief_finding *one = &trying->outcomes[i].findings[need];
        if (result->runs[i].trial != asked->trial)
            continue;
        done = done && result->runs[i].done;
        if (!result->runs[i].done ||
            (any && (!sum.held ||
                     (one->held && !need_is_worse(asked, one->found.number, sum.found.number)))))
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
        result->needs[i] = need_sum(trying, i);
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
    design_unfit(built.world, result);
    runs_plan(result, brief, built.world);
    struct brief_trying *trying = calloc(1, sizeof *trying);
    if (!trying || !(trying->outcomes = calloc(result->run_count + 1, sizeof *trying->outcomes)))
        abort();
    trying->brief = brief;
    trying->result = result;
    trying->language = options->language;
    trying->seed = options->seed ? options->seed : built.seed;
    trying->script = brief_copy(built.script);
    atomic_init(&trying->next, 0);
    atomic_init(&trying->refused, result->run_count);
    design_close(&built);
    result_sum(trying);
    return trying;
}

static struct running_trial *run_begin(struct brief_trying *trying, uint32_t i,
                                       const struct saying *saying)
{
    return run_open(trying->brief, trying->script, trying->seed, &trying->result->runs[i],
                    trying->outcomes[i].findings, saying);
}

enum brief_step brief_trying_step(struct brief_trying *trying, uint64_t budget, struct text *why)
{
    const struct saying saying = {why, trying->language, NULL};
    if (trying->next >= trying->result->run_count)
        return BRIEF_DONE;
    if (!trying->running && !(trying->running = run_begin(trying, trying->next, &saying)))
        return BRIEF_REFUSED;
    enum brief_step step = run_step(trying->running, budget ? budget : SLICE_EVENTS, &saying);
    if (step != BRIEF_DONE)
        return step;
    run_close(trying->running);
    trying->running = NULL;
    trying->next++;
    result_sum(trying);
    return trying->result->done ? BRIEF_DONE : BRIEF_MORE;
}

void brief_trying_close(struct brief_trying *trying)
{
    if (!trying)
        return;
    run_close(trying->running);
    free(trying->outcomes);
    free(trying->script);
    free(trying);
}

/* Runs before a refused one go on: the first refusal is told, whichever thread is quicker. */
static void *work(void *user)
{
    struct brief_trying *trying = user;
    for (unsigned i; (i = trying->next++) < trying->refused;) {
        struct text why = TEXT(trying->outcomes[i].why);
        const struct saying saying = {&why, trying->language, NULL};
        struct running_trial *running = run_begin(trying, i, &saying);
        enum brief_step step = running ? BRIEF_MORE : BRIEF_REFUSED;
        while (step == BRIEF_MORE && i < trying->refused)
            step = run_step(running, SLICE_EVENTS, &saying);
        run_close(running);
        for (unsigned first = trying->refused; step == BRIEF_REFUSED && i < first;)
            if (atomic_compare_exchange_weak(&trying->refused, &first, i))
                break;
    }
    return NULL;
}

bool brief_try(const struct brief *brief, const char *design, const struct brief_options *options,
               struct brief_result *result, struct text *why)
{
    pthread_t threads[JOBS_MOST];
    unsigned started = 0, jobs = options->jobs ? options->jobs : program_cores();
    struct brief_trying *trying = brief_trying_open(brief, design, options, result, why);
    if (!trying)
        return false;
    while (started + 1 < jobs && started + 1 < result->run_count && started < JOBS_MOST &&
           thread_start(&threads[started], work, trying))
        started++;
    work(trying);
    for (unsigned i = 0; i < started; i++)
        pthread_join(threads[i], NULL);
    bool whole = trying->refused == result->run_count;
    if (whole)
        result_sum(trying);
    else
        text_add(why, trying->outcomes[trying->refused].why);
    brief_trying_close(trying);
    return whole;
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
        if (!(whole = malloc(bytes)))
            abort();
        snprintf(whole, bytes, "%s%s", built.seeded ? "" : seed, script);
        free(script);
    }
    design_close(&built);
    return whole;
}
