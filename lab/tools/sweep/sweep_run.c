/*
 * Executes one run of a sweep, which equals `outage run FILE --seed N --set ...` without its
 * output.
 */
#include <stdlib.h>
#include <string.h>

#include "lab/session/snapshot/metric_name.h"
#include "lab/tools/sweep/sweep_plan.h"

#define SENTENCE_BYTES 1024

struct sweep_running {
    const struct sweep_plan *plan;
    uint64_t seed;
    const char *sets[SWEEP_SETTINGS_MAX + 1];
    struct session *session; /* NULL if the session could not be opened. */
    struct sweep_outcome *outcome;
    char *error; /* In English. */
};

struct session_options sweep_options(const struct sweep_plan *plan, const char *const *sets,
                                     uint64_t seed)
{
    return (struct session_options){.language = plan->language,
                                    .seed = seed,
                                    .sets = sets,
                                    .timed_sets = true,
                                    .file = plan->file};
}

static char *format_run_error(const char *file, const struct command *command,
                              const struct error *error, enum language language)
{
    char message[SENTENCE_BYTES];
    struct text text = TEXT(message);
    language_error(&text, file, command, error, language);
    return sweep_copy_string(message, text.used);
}

/* Keeps only the last error, which is the reason why the run ended. */
static void on_error(void *user, const struct command *command, const struct error *error)
{
    struct sweep_running *running = user;
    const char *file = command && !command->line ? "--set" : running->plan->file;
    free(running->error);
    free(running->outcome->error_message);
    running->error = format_run_error(file, command, error, LANGUAGE_EN);
    running->outcome->error_message =
        format_run_error(file, command, error, running->plan->language);
}

static void values_read(const struct sweep_columns *columns, struct world *world,
                        struct sweep_run *run)
{
    for (uint32_t i = 0; i < columns->metric_count; i++) {
        struct metric_ref metric;
        struct error error;
        struct value value;
        if (world_metric(world, columns->metrics[i].name, &metric, &error) &&
            world_read(world, metric, &value))
            run->values[i] = value.number;
    }
}

/* Reads each peak and growth metric once, so that it is tracked from the start, as it is when
 * the script names it. */
static void start_tracking_peaks(const struct sweep_columns *columns, struct session *session)
{
    for (uint32_t i = 0; i < columns->metric_count; i++) {
        const char *name = columns->metrics[i].name;
        struct value value;
        if (metric_name_of(name).form != METRIC_NOW)
            session_figure(session, name, &value);
    }
}

static void check_world_for_defects(struct sweep_running *running, struct world *world)
{
    char message[SENTENCE_BYTES];
    struct text text = TEXT(message);
    text_add(&text, "defect: ");
    if (world_check(world, &text))
        return;
    free(running->error);
    free(running->outcome->error_message);
    running->error = sweep_copy_string(message, text.used);
    running->outcome->error_message = sweep_copy_string(message, text.used);
}

static void record_variant_result(struct sweep_running *running, struct session *session,
                                  uint32_t variant, bool timed_out)
{
    struct sweep_outcome *outcome = running->outcome;
    struct sweep_run *run = outcome->runs[variant] = sweep_run_new(running->plan->columns);
    const struct variant *source = session_variant(session, variant);
    memcpy(outcome->variants[variant], source->name, sizeof source->name);
    run->expects_failed = timed_out;
    for (uint32_t i = 0; i < session_expectations(session); i++) {
        const struct expectation *expectation = session_expectation(session, i);
        /* An expectation of a variant that no longer exists counts for the first variant. */
        uint32_t target_variant = expectation->variant < 0 ? 0 : (uint32_t)expectation->variant;
        run->expects_failed += !expectation->held && target_variant == variant;
    }
    run->digest = session_digest(session);
    if (running->error)
        run->error = sweep_copy_string(running->error, strlen(running->error));
    else
        values_read(running->plan->columns, source->world, run);
}

struct sweep_running *sweep_run_begin(const struct sweep_plan *plan, uint64_t run,
                                      const struct session *from)
{
    struct sweep_running *running = sweep_alloc(sizeof *running);
    struct error error;
    running->plan = plan;
    running->seed = sweep_seed_of(plan, run);
    running->outcome = sweep_alloc(sizeof *running->outcome);
    sweep_get_settings(plan, (uint32_t)(run % plan->combinations), running->sets);
    struct session_options options = sweep_options(plan, running->sets, running->seed);
    options.output.user = running;
    options.output.error = on_error;
    if (from && (running->session = session_copy(from, SESSION_WHOLE, &options, &error))) {
        running->outcome->shared_ns = session_now(from);
    } else if ((running->session = session_open(plan->script, plan->bytes, &options, &error))) {
        session_build(running->session);
        start_tracking_peaks(plan->columns, running->session);
    } else {
        on_error(running, NULL, &error);
    }
    return running;
}

struct session *sweep_run_branch(struct sweep_running *running, uint64_t time_ns)
{
    const struct session_options options = sweep_options(running->plan, NULL, running->seed);
    struct error error;
    if (!running->session || !session_reach(running->session, time_ns, running->plan->until_ns))
        return NULL;
    return session_copy(running->session, SESSION_WHOLE, &options, &error);
}

static void finish(struct sweep_running *running)
{
    struct sweep_outcome *outcome = running->outcome;
    struct session *session = running->session;
    enum session_state state = session_finish(session, running->plan->until_ns);
    /* Any error so far did not end the run, and a failed expect reports it. */
    if (state != SESSION_FAILED) {
        free(running->error);
        free(outcome->error_message);
        running->error = outcome->error_message = NULL;
        for (uint32_t i = 0; i < session_variants(session); i++)
            check_world_for_defects(running, session_variant(session, i)->world);
        outcome->expects_left = state == SESSION_OVER ? 0 : session_expects_left(session);
    }
    outcome->count = session_variants(session);
    for (uint32_t i = 0; i < outcome->count; i++)
        record_variant_result(running, session, i, state == SESSION_OVER);
    free(running->error);
    session_close(session);
}

struct sweep_outcome *sweep_run_end(struct sweep_running *running)
{
    struct sweep_outcome *outcome = running->outcome;
    if (running->session) {
        finish(running);
    } else {
        outcome->count = 1;
        outcome->runs[0] = sweep_run_new(running->plan->columns);
        outcome->runs[0]->error = running->error;
    }
    for (uint32_t i = 0; i < outcome->count; i++)
        outcome->runs[i]->seed = running->seed;
    free(running);
    return outcome;
}
