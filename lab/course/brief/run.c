/*
 * Executes one run of a trial. Its requirements are sampled every simulated second, and the sample
 * at the time of the `requirement` line decides the result.
 */
#include "lab/base/errors.h"
#include "lab/base/files/alloc.h"
#include "lab/course/brief/internal.h"
#include "lab/session/language/script.h"

#include <stdio.h>
#include <stdlib.h>

#define MAX_SUM_TERMS 64 /* The maximum number of metrics in one sum. */
/* Event limits per simulated second and per run, which reject a design that sends requests in a
 * tight loop. A run of the chat for 50,000 users has about 8 million events. */
#define MAX_EVENTS_PER_SECOND 2000000
#define MAX_EVENTS_PER_RUN    50000000

struct watch {
    struct metric_ref terms[MAX_SUM_TERMS];
    uint32_t count;
    bool peak;
    enum unit unit;
    struct condition condition;
};

struct watched_server {
    uint32_t id;
    int64_t connections; /* The count at the last sample. */
    bool ran_out_of_memory;
};

struct running_trial {
    const struct brief *brief;
    struct brief_run *run;
    struct brief_finding *findings;
    struct session *session;
    struct world *world; /* NULL while the world is being built. */
    uint32_t design_lines;
    uint64_t sampled_ns, sampled_events;
    struct watch watches[BRIEF_MAX_REQUIREMENTS];
    bool has_served; /* A client has had a response or a long-lived connection. */
    uint32_t server_count;
    struct watched_server servers[BRIEF_MAX_COMPONENTS];
};

/* Appends the text with a component's name substituted for EACH. */
static void append_with_each_replaced(struct text *to, const char *source, const char *component)
{
    for (const char *each; (each = strstr(source, "EACH")) != NULL;
         source = each + strlen("EACH")) {
        text_add_bytes(to, source, (size_t)(each - source));
        text_add(to, component);
    }
    text_add(to, source);
}

char *run_script(const struct brief *brief, const char *design, const struct brief_run *run)
{
    const char *lines = brief->trials[run->trial].commands;
    size_t bytes = strlen(design) + strlen(lines) * (NAME_BYTES / 4) + 1;
    struct text script = {xcalloc(bytes, 1), bytes, 0, false};
    text_add(&script, design);
    append_with_each_replaced(&script, lines, run->component);
    return script.at;
}

/* --- Resolving the metrics of a requirement --------------------------------------------------- */

static bool add_term(struct world *world, struct watch *watch, const char *name,
                     struct error *error)
{
    struct metric_ref metric;
    if (!world_metric(world, name, &metric, error))
        return false;
    enum unit unit = world_metric_row(world, metric)->unit;
    if (unit_is_words(unit))
        return error_set(error, ERROR_NO_ORDER, 0, name);
    if (watch->count && unit_family(unit) != unit_family(watch->unit))
        return error_set(error, ERROR_UNLIKE_UNITS, 0,
                         world_metric_row(world, watch->terms[0])->name, name);
    if (watch->count == MAX_SUM_TERMS)
        return error_set(error, ERROR_LESSON_MOST, 0, "+", "64");
    if (metric.form == METRIC_PEAK) { /* Track the peak of the sum, rather than of each term. */
        watch->peak = true;
        metric.form = METRIC_NOW;
    }
    watch->unit = unit;
    watch->terms[watch->count++] = metric;
    return metric.form == METRIC_NOW || world_watch_peak(world, metric) ||
           error_set(error, ERROR_WORLD_MEMORY, 0, NULL);
}

/* Expands *.METRIC to all servers or, if servers have no such metric, to all components that
 * have it. */
static bool add_wildcard_terms(struct world *world, struct watch *watch, const char *rest,
                               struct error *error)
{
    char metric[64], name[4 * NAME_BYTES];
    bool exists = false;
    snprintf(metric, sizeof metric, "%.*s", (int)strcspn(rest, "."), rest);
    for (unsigned i = 1; i < KIND_COUNT; i++)
        exists = exists || metric_find(catalog[i], metric) >= 0;
    enum kind_id kind =
        !exists || metric_find(catalog[KIND_SERVER], metric) >= 0 ? KIND_SERVER : KIND_NONE;
    for (uint32_t id = 0; (id = component_next(world, id, kind)) != 0;) {
        if (kind == KIND_NONE && (!component_is_process(world, id) ||
                                  metric_find(component_kind(world, id), metric) < 0))
            continue;
        TEXT_TEMPLATE(&TEXT_CLEARED(name), "{0}.{1}", component_at(world, id)->name, rest);
        if (!add_term(world, watch, name, error))
            return false;
    }
    return true;
}

static bool resolve_requirement(struct running_trial *trial,
                                const struct brief_requirement *requirement, struct watch *watch,
                                struct error *error)
{
    char sum[COMMAND_BYTES] = "", *rest = NULL;
    append_with_each_replaced(&TEXT(sum), requirement->metrics, trial->run->component);
    for (char *term = strtok_r(sum, "+", &rest); term; term = strtok_r(NULL, "+", &rest))
        if (!(strncmp(term, "*.", 2) == 0 ? add_wildcard_terms(trial->world, watch, term + 2, error)
                                          : add_term(trial->world, watch, term, error)))
            return false;
    watch->condition.operator= requirement->operator;
    return !watch->count ||
           language_number(requirement->threshold, watch->unit, &watch->condition.number, error);
}

/* --- A design that serves nobody -------------------------------------------------------------- */

static void run_sample_service(struct running_trial *trial)
{
    struct world *world = trial->world;
    for (uint32_t i = 0; i < trial->server_count; i++)
        trial->servers[i].connections = metric_by_name(world, trial->servers[i].id, "connections");
    trial->has_served |= !component_next(world, 0, KIND_CLIENT);
    for (uint32_t id = 0; (id = component_next(world, id, KIND_CLIENT)) != 0;) {
        bool stays = component_kind(world, id)->asks(world, id) & ASKS_STAYS;
        trial->has_served |= metric_by_name(world, id, "acked") > 0 ||
                             metric_by_name(world, id, stays ? "connections" : "done") > 0;
    }
}

static void run_record_out_of_memory(void *user, int variant, struct world *world,
                                     const struct record *record)
{
    struct running_trial *trial = user;
    struct brief_run *run = trial->run;
    bool is_heap = record->what == TRACE_HEAP_FULL || record->what == TRACE_HEAP_LIMIT;
    int64_t connections = 0;
    (void)variant;
    if (!is_heap && record->what != TRACE_OOM_KILL)
        return;
    for (uint32_t i = 0; i < trial->server_count; i++)
        if (trial->servers[i].id == record->who) {
            trial->servers[i].ran_out_of_memory = true;
            connections = trial->servers[i].connections;
        }
    if (run->oom_process[0])
        return;
    text_add(&TEXT(run->oom_process), component_at(world, record->who)->name);
    run->oom_ns = record->time_ns;
    run->oom_connections = connections;
    run->oom_is_heap = is_heap;
}

static bool run_may_restart_servers(const struct running_trial *trial)
{
    struct script_cursor cursor = {.rest = trial->brief->trials[trial->run->trial].commands};
    struct script_line line;
    while (script_next(&cursor, &line))
        if (verb_has_flags(command_word(&line.command, 0), VERB_STARTS))
            return true;
    return false;
}

/* Returns whether every server has run out of memory even without a fault, or is down for good. The
 * rest of such a run is a reconnect storm, which takes long to simulate and shows nothing new. */
static bool run_has_lost_all_servers(const struct running_trial *trial)
{
    if (!trial->run->oom_process[0] || !trial->server_count)
        return false;
    for (const struct watched_server *server = trial->servers;
         server < trial->servers + trial->server_count; server++) {
        if (server->ran_out_of_memory && !trial->run->fault[0])
            continue;
        if (component_at(trial->world, server->id)->up ||
            restart_is_waiting(trial->world, server->id) || run_may_restart_servers(trial))
            return false;
    }
    return true;
}

static void run_stop_early(struct running_trial *trial)
{
    struct brief_run *run = trial->run;
    run->done = run->stopped_early = true;
    run->failing_since_ns = run->oom_ns;
    for (uint32_t i = 0; i < trial->brief->requirement_count; i++)
        if (trial->brief->requirements[i].trial == run->trial &&
            trial->brief->requirements[i].check_ns > run->now_ns)
            trial->findings[i] = (struct brief_finding){.since_ns = run->oom_ns};
}

/* A limit on failures or losses proves nothing about a design that did no work. */
static void run_fail_idle_requirements(struct running_trial *trial)
{
    for (uint32_t i = 0; i < trial->brief->requirement_count; i++) {
        const struct brief_requirement *requirement = &trial->brief->requirements[i];
        if (requirement->trial == trial->run->trial && trial->findings[i].passed)
            trial->findings[i] =
                (struct brief_finding){.is_idle = true, .since_ns = requirement->check_ns};
    }
}

/* --- Sampling --------------------------------------------------------------------------------- */

bool requirement_value_is_worse(const struct brief_requirement *requirement, int64_t a, int64_t b)
{
    return requirement->operator== OP_GREATER || requirement->operator== OP_GREATER_EQUAL ? a < b
                                                                                          : a> b;
}

static void sample_requirement(struct world *world, const struct watch *watch,
                               struct brief_finding *finding)
{
    struct value value, sum = {.unit = watch->unit};
    bool known = false;
    for (uint32_t i = 0; i < watch->count; i++)
        if (world_read(world, watch->terms[i], &value)) {
            sum.number += value.number;
            known = true;
        }
    if (!watch->peak || (known && (!finding->known || sum.number > finding->measured.number))) {
        finding->measured = sum;
        finding->known = known;
    }
    finding->passed =
        finding->known &&
        condition_compare(finding->measured.number, watch->condition.number, &watch->condition);
    if (finding->passed)
        finding->since_ns = TIME_NEVER;
    else if (finding->since_ns == TIME_NEVER)
        finding->since_ns = world->now_ns;
}

static void sample_requirements(struct running_trial *trial)
{
    uint64_t now_ns = trial->world->now_ns;
    if (now_ns == trial->sampled_ns)
        return;
    trial->sampled_ns = now_ns;
    trial->sampled_events = trial->world->events;
    trial->run->failing_since_ns = TIME_NEVER;
    run_sample_service(trial);
    for (uint32_t i = 0; i < trial->brief->requirement_count; i++) {
        const struct brief_requirement *requirement = &trial->brief->requirements[i];
        if (requirement->trial != trial->run->trial)
            continue;
        if (now_ns > requirement->from_ns && now_ns <= requirement->check_ns)
            sample_requirement(trial->world, &trial->watches[i], &trial->findings[i]);
        if (trial->findings[i].since_ns < trial->run->failing_since_ns)
            trial->run->failing_since_ns = trial->findings[i].since_ns;
    }
}

/* Samples the requirements before the `mark` or `run` command that follows them. */
static bool sample_before_command(void *user, const struct command *command)
{
    struct running_trial *trial = user;
    if (trial->world && (word_is(command, 0, "mark") || word_is(command, 0, "run")))
        sample_requirements(trial);
    return false;
}

static void record_fault(void *user, uint64_t time_ns, const struct command *command)
{
    struct running_trial *trial = user;
    struct brief_run *run = trial->run;
    const char *verb = command_word(command, 0), *target = command_word(command, 1);
    enum verb_effect effect = command_effect(command);
    if ((!trial->world && command->line <= trial->design_lines) || !verb_find(verb) ||
        (effect != EFFECT_FAULT && effect != EFFECT_CHANGE))
        return;
    if (strcmp(run->fault, verb) != 0) /* The time must belong to the verb that is reported. */
        run->fault_ns = time_ns;
    text_add(&TEXT(run->fault), verb);
    text_add(&TEXT(run->fault_target), run->component[0] ? run->component : target);
}

/* --- Running ---------------------------------------------------------------------------------- */

static bool report_trial_error(const struct running_trial *trial, uint32_t line,
                               const struct error *error, const struct message_writer *writer)
{
    const struct message_writer trial_writer = {writer->to, writer->language,
                                                trial->brief->text[LANGUAGE_EN].path};
    brief_write_location(&trial_writer, line);
    error_add(writer->to, error, writer->language);
    return false;
}

static bool run_build(struct running_trial *trial, const char *script, uint64_t seed,
                      const struct message_writer *writer)
{
    const struct brief *brief = trial->brief;
    const struct session_options options = {
        .language = writer->language,
        .seed = seed,
        .alone = true,
        .leaves_out = sample_before_command,
        .leaves_out_user = trial,
        .output = {.user = trial, .acted = record_fault, .record = run_record_out_of_memory}};
    uint32_t line = brief->trials[trial->run->trial].line;
    struct error error = {0};
    trial->session = session_open(script, strlen(script), &options, &error);
    if (!trial->session)
        return report_trial_error(trial, line, &error, writer);
    if (session_build(trial->session) == SESSION_FAILED)
        return report_trial_error(trial, line, session_error(trial->session), writer);
    trial->world = session_variant(trial->session, 0)->world;
    for (uint32_t id = 0; (id = component_next(trial->world, id, KIND_SERVER)) != 0 &&
                          trial->server_count < BRIEF_MAX_COMPONENTS;)
        trial->servers[trial->server_count++].id = id;
    for (uint32_t i = 0; i < brief->requirement_count; i++) {
        if (brief->requirements[i].trial != trial->run->trial)
            continue;
        trial->findings[i] = (struct brief_finding){.since_ns = TIME_NEVER};
        if (!resolve_requirement(trial, &brief->requirements[i], &trial->watches[i], &error))
            return report_trial_error(trial, brief->requirements[i].line, &error, writer);
    }
    return true;
}

struct running_trial *run_open(const struct brief *brief, const char *design, uint64_t seed,
                               struct brief_run *run, struct brief_finding *findings,
                               const struct message_writer *writer)
{
    struct running_trial *trial = xcalloc(1, sizeof *trial);
    trial->brief = brief;
    trial->run = run;
    trial->findings = findings;
    for (const char *at = design; *at; at++)
        trial->design_lines += *at == '\n';
    char *script = run_script(brief, design, run);
    bool built = run_build(trial, script, seed, writer);
    free(script);
    if (built)
        return trial;
    run_close(trial);
    return NULL;
}

/* Returns whether a trial's command failed only because its target was already in that state:
 * the design had already stopped what the trial stops, or started what it starts. */
static bool is_redundant_trial_command(const struct running_trial *trial)
{
    const struct command *command = session_failed_command(trial->session);
    uint32_t id = component_find(trial->world, command_word(command, 1));
    if (!id || !verb_find(command_word(command, 0)))
        return false;
    bool starts = command_effect(command) == EFFECT_RECOVERY &&
                  verb_has_flags(command_word(command, 0), VERB_STARTS);
    return starts || !component_at(trial->world, id)->up;
}

static uint64_t next_sample_ns(const struct running_trial *trial)
{
    uint64_t next_ns = (trial->sampled_ns / SECOND_NS + 1) * SECOND_NS;
    return next_ns < trial->run->end_ns ? next_ns : trial->run->end_ns;
}

enum brief_step run_step(struct running_trial *trial, uint64_t budget,
                         const struct message_writer *writer)
{
    struct brief_run *run = trial->run;
    const struct brief_trial *definition = &trial->brief->trials[run->trial];
    bool reached_sample_time = session_advance(trial->session, next_sample_ns(trial), budget);
    run->now_ns = trial->world->now_ns;
    if (session_state(trial->session) == SESSION_FAILED && !is_redundant_trial_command(trial)) {
        report_trial_error(trial, definition->line, session_error(trial->session), writer);
        return BRIEF_REJECTED;
    }
    if (trial->world->events - trial->sampled_events > MAX_EVENTS_PER_SECOND ||
        trial->world->events > MAX_EVENTS_PER_RUN) {
        WRITE_MESSAGE(
            writer,
            "trial \"{0}\" would take too long; check for a component that retries without a delay",
            "\"{0}\" 테스트가 너무 오래 걸립니다. 대기 없이 재시도를 반복하는 구성 요소가 있는지 "
            "확인하세요",
            definition->title[writer->language]);
        return BRIEF_REJECTED;
    }
    if (reached_sample_time)
        sample_requirements(trial);
    run->done = trial->sampled_ns >= run->end_ns;
    if (run->done && !trial->has_served)
        run_fail_idle_requirements(trial);
    else if (!run->done && reached_sample_time && run_has_lost_all_servers(trial))
        run_stop_early(trial);
    return run->done ? BRIEF_DONE : BRIEF_MORE;
}

void run_close(struct running_trial *trial)
{
    if (trial)
        session_close(trial->session);
    free(trial);
}
