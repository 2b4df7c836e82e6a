/*
 * Executes one run of a trial. Its requirements are sampled every simulated second, and the sample
 * at the time of the `requirement` line decides the result.
 */
#include "lab/base/errors.h"
#include "lab/base/files/alloc.h"
#include "lab/modes/brief/rules/internal.h"
#include "lab/session/language/script.h"

#include <stdio.h>
#include <stdlib.h>

/* Event limits per simulated second and per run, which reject a design that sends requests in a
 * tight loop. A run of the chat for 50,000 users has about 8 million events. */
#define MAX_EVENTS_PER_SECOND 2000000
#define MAX_EVENTS_PER_RUN    50000000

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
    struct delivery_tally tallies[BRIEF_MAX_REQUIREMENTS];
    struct recovery recoveries[BRIEF_MAX_REQUIREMENTS];
    struct blame_tally blames[BRIEF_MAX_REQUIREMENTS];
    struct cause_finder *causes; /* NULL unless the brief has levels. */
    bool has_served;             /* A client has had a response or a long-lived connection. */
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

char *brief_write_commands(const struct brief *brief, const struct brief_run *run)
{
    const char *lines = brief->trials[run->trial].commands;
    const size_t bytes = strlen(lines) * (NAME_BYTES / 4) + 1;
    struct text commands = {xcalloc(bytes, 1), bytes, 0, false};
    append_with_each_replaced(&commands, lines, run->component);
    if (!brief->levels)
        return commands.at;

    /* The conditions were checked when the brief was read. */
    char discarded[1];
    char *chosen = template_expand(brief->levels, commands.at, run->changes,
                                   &(struct message_writer){&TEXT(discarded), LANGUAGE_EN, NULL});
    if (!chosen)
        return commands.at;
    free(commands.at);
    return chosen;
}

char *run_script(const struct brief *brief, const char *design, const struct brief_run *run)
{
    char *commands = brief_write_commands(brief, run);
    const size_t bytes = strlen(design) + strlen(commands) + 1;
    char *script = xmalloc(bytes);
    snprintf(script, bytes, "%s%s", design, commands);
    free(commands);
    return script;
}

/* --- Resolving the metrics of a requirement --------------------------------------------------- */

static bool resolve_requirement(struct running_trial *trial,
                                const struct brief_requirement *requirement, struct watch *watch,
                                struct error *error)
{
    char sum[COMMAND_BYTES] = "";
    append_with_each_replaced(&TEXT(sum), requirement->metrics, trial->run->component);
    watch->allows_absent = trial->brief->levels != NULL;
    return watch_resolve(watch, trial->world, sum, requirement->operator, requirement->threshold,
                         error);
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
    for (uint32_t i = 0; i < trial->brief->requirement_count; i++) {
        if (trial->brief->requirements[i].trial != run->trial ||
            trial->brief->requirements[i].check_ns <= run->now_ns)
            continue;
        trial->findings[i] =
            (struct brief_finding){.since_ns = run->oom_ns, .recovery_ns = TIME_NEVER};
        blame_memory(run, &trial->findings[i].blame);
    }
}

/* A limit on failures or losses proves nothing about a design that did no work. */
static void run_fail_idle_requirements(struct running_trial *trial)
{
    for (uint32_t i = 0; i < trial->brief->requirement_count; i++) {
        const struct brief_requirement *requirement = &trial->brief->requirements[i];
        if (requirement->trial == trial->run->trial && trial->findings[i].passed)
            trial->findings[i] = (struct brief_finding){
                .is_idle = true, .since_ns = requirement->check_ns, .recovery_ns = TIME_NEVER};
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
    struct value sum;
    const bool known = watch_read(watch, world, &sum);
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

static void run_sample_requirement(struct running_trial *trial, uint32_t index)
{
    const struct brief_requirement *requirement = &trial->brief->requirements[index];
    const struct watch *watch = &trial->watches[index];
    struct brief_finding *finding = &trial->findings[index];
    struct world *world = trial->world;
    const bool is_counted = world->now_ns > requirement->from_ns;
    const bool is_last = world->now_ns == requirement->check_ns;
    const bool counts_from_mark = watch->terms[0].form == METRIC_SINCE;
    bool needs_cause = false;

    /* A goal with a time limit is explained while it fails, because it may still recover late. */
    if (requirement->within_ns) {
        needs_cause =
            recovery_sample(&trial->recoveries[index], requirement, watch, world, finding) &&
            world->now_ns >= requirement->fault_ns + requirement->within_ns;
    } else if (is_counted) {
        sample_requirement(world, watch, finding);
        needs_cause = is_last && !finding->passed;
    }

    if (is_counted)
        blame_tally_sample(&trial->blames[index], watch, world, finding);
    if (!trial->causes)
        delivery_tally_sample(&trial->tallies[index], world, !counts_from_mark || is_counted);
    else if (needs_cause)
        cause_finder_explain(trial->causes, world, requirement, counts_from_mark, finding);
    if (!is_last || finding->passed)
        return;

    if (!trial->causes)
        delivery_tally_explain(&trial->tallies[index], finding);
    blame_tally_explain(&trial->blames[index], watch, world, trial->run, finding);
}

static void sample_requirements(struct running_trial *trial)
{
    const struct brief *brief = trial->brief;
    uint64_t now_ns = trial->world->now_ns;
    if (now_ns == trial->sampled_ns)
        return;
    trial->sampled_ns = now_ns;
    trial->sampled_events = trial->world->events;
    trial->run->failing_since_ns = TIME_NEVER;
    run_sample_service(trial);

    for (uint32_t i = 0; i < brief->requirement_count; i++) {
        if (brief->requirements[i].trial != trial->run->trial)
            continue;
        if (now_ns <= brief->requirements[i].check_ns)
            run_sample_requirement(trial, i);
        if (trial->findings[i].since_ns < trial->run->failing_since_ns)
            trial->run->failing_since_ns = trial->findings[i].since_ns;
    }

    for (uint32_t i = 0; i < brief->requirement_count; i++) {
        const struct brief_requirement *goal = &brief->requirements[i];
        if (goal->trial == trial->run->trial && goal->within_ns && !goal->continues_goal &&
            now_ns == goal->check_ns)
            recovery_finish_goal(brief, i, trial->recoveries, trial->findings);
    }
    if (trial->causes)
        cause_finder_sample(trial->causes, trial->world);
}

/* Samples the requirements before the `mark` or `run` command that follows them. */
static bool sample_before_command(void *user, const struct command *command)
{
    struct running_trial *trial = user;
    if (trial->world && (word_is(command, 0, "mark") || word_is(command, 0, "run")))
        sample_requirements(trial);
    if (trial->causes && word_is(command, 0, "mark"))
        cause_finder_mark(trial->causes, trial->world);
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
        delivery_tally_init(&trial->tallies[i], &trial->watches[i], trial->world);
    }
    if (!brief->levels)
        return true;

    trial->causes = xcalloc(1, sizeof *trial->causes);
    return cause_finder_init(trial->causes, brief, trial->run->changes, trial->world, &line,
                             &error) ||
           report_trial_error(trial, line, &error, writer);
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
            "the test \"{0}\" would take too long; check for a component that retries without a "
            "delay",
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
    if (!trial)
        return;
    session_close(trial->session);
    free(trial->causes);
    free(trial);
}
