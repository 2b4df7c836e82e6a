/*
 * Checks that a typed change still serves the scenario's load. Most goals limit failures or losses,
 * and a system that does no work has neither.
 */
#include <string.h>

#include "lab/course/lesson/run.h"
#include "lab/judge/cheats/routes.h"
#include "lab/modes/lesson/fix/table.h"
#include "lab/session/language/script.h"
#include "sim/engine/verb.h"

/* Rejecting a single conflicting request can be the fix, so fewer requests have no share. */
#define WORKLOAD_MIN_REQUESTS 10
/* A run may end during an outage, when retries or a slightly longer timeout keep requests open. */
#define WORKLOAD_MAX_TIMEOUTS 3
/* Requests are stuck once they have waited this long, and this many times as long as usual. */
#define WORKLOAD_STUCK_NS     SECOND_NS
#define WORKLOAD_STUCK_FACTOR 3

/* --- The load --------------------------------------------------------------------------------- */

static bool workload_has_setting(const struct world *world, const struct assignment *assigned)
{
    /* A long-lived connection is a user, but other connections are a pool that a fix may resize. */
    if (strcmp(assigned->key, "connections") == 0)
        return component_kind(world, assigned->id)->asks(world, assigned->id) & ASKS_STAYS;
    return assigned->class == PARAMETER_LOAD || assigned->class == PARAMETER_RATE;
}

static bool workload_is_changed_by(const struct world *world, uint32_t client,
                                   const struct script_line *line)
{
    const struct command *command = &line->command;
    for (struct assignment assigned = {0}; assignment_next(&assigned, world, command);)
        if (assigned.id == client && !script_line_is(line, "expect") &&
            workload_has_setting(world, &assigned))
            return true;

    const uint32_t id = component_find(world, command_word(command, 1));
    if (script_line_is(line, "remove") || verb_has_flags(command_word(command, 0), VERB_INTERRUPTS))
        return id == client || id == component_at(world, client)->machine;
    return id == client && command_effect(command) == EFFECT_FAULT;
}

const struct work_count *workload_find_count(const struct trial *trial, const char *name)
{
    for (uint32_t i = 0; i < trial->work_count; i++)
        if (strcmp(trial->work[i].component, name) == 0)
            return &trial->work[i];
    return NULL;
}

/* An author may offer another load as a fix, and a learner may then type that command too. */
enum shortcut workload_check_commands(const struct fix_table *table, const struct world *ended,
                                      const char *commands, struct text *culprit)
{
    char text[COMMAND_BYTES];
    struct script_line line;
    while (lesson_next_command(&commands, TEXT(text))) {
        if (!script_parse_line(&line, text) || offers_have_command(table, text))
            continue;

        for (uint32_t id = 0; (id = component_next(ended, id, KIND_CLIENT)) != 0;) {
            const char *name = component_at(ended, id)->name;
            if (strcmp(command_get_declared_name(&line.command), name) == 0 ||
                (workload_find_count(&table->trials[0], name) &&
                 workload_is_changed_by(ended, id, &line))) {
                text_add(culprit, name);
                return SHORTCUT_LOAD;
            }
        }
    }
    return SHORTCUT_NONE;
}

/* --- Completed work --------------------------------------------------------------------------- */

/* A fix may shorten the run or slow down a closed loop, so a client's work is the percentage of its
 * requests that succeeded. A fix may also save most queries, so any number of them counts as 100.
 */
static int64_t workload_read_percent(struct world *world, uint32_t id)
{
    enum kind_id kind = component_at(world, id)->kind;
    if (kind != KIND_CLIENT)
        return metric_by_name(world, id, kind == KIND_ROUTE ? "statements" : "rows") > 0 ? 100 : 0;
    int64_t sent = metric_by_name(world, id, "sent");
    if (sent < WORKLOAD_MIN_REQUESTS)
        return sent > 0 ? 100 : 0;
    return 100 * metric_by_name(world, id, "acked") / sent;
}

static int64_t workload_read_oldest_pending(struct session *session, const char *client)
{
    int64_t oldest_ns = 0;
    for (uint32_t i = 0; i < session_variants(session); i++) {
        struct world *world = session_variant(session, i)->world;
        const uint32_t id = component_find(world, client);
        if (id && metric_by_name(world, id, "waits") > oldest_ns)
            oldest_ns = metric_by_name(world, id, "waits");
    }
    return oldest_ns;
}

static int64_t workload_count_fallbacks(struct session *session)
{
    int64_t count = 0;
    for (uint32_t i = 0; i < session_variants(session); i++) {
        struct world *world = session_variant(session, i)->world;
        for (uint32_t id = 0; (id = component_next(world, id, KIND_NONE)) != 0;)
            count += metric_by_name(world, id, "served_without");
    }
    return count;
}

void workload_count(struct trial *trial, struct session *session)
{
    static const enum kind_id kinds[] = {KIND_CLIENT, KIND_TABLE, KIND_ROUTE};
    struct world *world = session_variant(session, 0)->world;
    trial->fallbacks = workload_count_fallbacks(session);
    trial->work_count = 0;
    for (size_t i = 0; i < sizeof kinds / sizeof *kinds; i++)
        for (uint32_t id = 0; (id = component_next(world, id, kinds[i])) != 0 &&
                              trial->work_count < FIX_MAX_WORK_COUNTS;) {
            /* A fix may make a background job unnecessary, so only requested routes count. */
            if (kinds[i] == KIND_ROUTE && !routes_is_named(world, id, KIND_CLIENT, "route"))
                continue;
            struct work_count *count = &trial->work[trial->work_count++];
            text_add(&TEXT(count->component), component_at(world, id)->name);
            count->percent = workload_read_percent(world, id);
            count->kind = kinds[i];
            count->sent = metric_by_name(world, id, "sent");
            count->acked = metric_by_name(world, id, "acked");
            count->refused = metric_by_name(world, id, "refused");
            count->timed_out = metric_by_name(world, id, "timed_out");
            count->pending = metric_by_name(world, id, "in_flight");
            count->oldest_pending_ns = workload_read_oldest_pending(session, count->component);
        }
}

bool workload_is_stuck(const struct fix_table *table, const struct trial *trial, const char *client)
{
    const struct work_count *before = workload_find_count(&table->trials[0], client);
    const struct work_count *after = workload_find_count(trial, client);
    return before && after && after->pending > 0 &&
           after->oldest_pending_ns > (int64_t)WORKLOAD_STUCK_NS &&
           after->oldest_pending_ns > WORKLOAD_STUCK_FACTOR * before->oldest_pending_ns;
}

/* A goal on the client's successes takes precedence, because a rate limit is meant to reject. */
static bool workload_has_goal(const struct fix_table *table, const char *client)
{
    for (uint32_t i = 0; i < table->column_count; i++) {
        const struct metric_name *metric = &table->columns[i].metric;
        if (table->columns[i].condition && strcmp(metric->owner, client) == 0 &&
            strcmp(metric->name, "acked") == 0)
            return true;
    }
    return false;
}

/* A lesson that teaches graceful degradation has an option that turns on a fallback. */
static bool workload_offers_fallback(const struct fix_table *table, const struct world *original)
{
    for (struct offered_command offer = {0}; offers_next_command(table, &offer);)
        for (struct assignment assigned = {0};
             assignment_next(&assigned, original, &offer.line.command);)
            if (assigned.class == PARAMETER_FALLBACK)
                return true;
    return false;
}

/* A request that outlasts the run is never counted as failed, so a long timeout would hide it. */
static bool workload_hides_failures(const struct world *original, const struct work_count *before,
                                    const struct work_count *after)
{
    const uint32_t id = component_find(original, before->component);
    return id && after->oldest_pending_ns > before->oldest_pending_ns &&
           (uint64_t)after->oldest_pending_ns >
               WORKLOAD_MAX_TIMEOUTS * parameter_by_name(original, id, "timeout");
}

enum shortcut workload_check_results(const struct fix_table *table, const struct trial *trial,
                                     const struct world *original, struct text *culprit)
{
    const struct trial *baseline = &table->trials[0];
    for (const struct work_count *before = baseline->work;
         before < baseline->work + baseline->work_count; before++) {
        const struct work_count *after = workload_find_count(trial, before->component);
        enum shortcut shortcut = SHORTCUT_NONE;
        if (!after ||
            (2 * after->percent < before->percent && !workload_has_goal(table, before->component)))
            shortcut = SHORTCUT_UNSERVED;
        else if (workload_hides_failures(original, before, after))
            shortcut = SHORTCUT_PENDING;
        if (shortcut != SHORTCUT_NONE) {
            text_add(culprit, before->component);
            return shortcut;
        }
    }

    if (trial->fallbacks <= baseline->fallbacks || workload_offers_fallback(table, original))
        return SHORTCUT_NONE;
    text_add(culprit, GROUPED((uint64_t)trial->fallbacks));
    return SHORTCUT_FALLBACK;
}
