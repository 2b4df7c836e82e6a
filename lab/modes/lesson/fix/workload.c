/*
 * Checks that a typed change still serves the scenario's load. Most goals limit failures or losses,
 * and a system that does no work has neither.
 */
#include <string.h>

#include "lab/course/cheats/cheats.h"
#include "lab/course/lesson/run.h"
#include "lab/modes/lesson/fix/table.h"
#include "lab/session/language/script.h"
#include "sim/engine/verb.h"

/* Rejecting a single conflicting request can be the fix, so fewer requests have no share. */
#define WORKLOAD_MIN_REQUESTS 10

/* --- The load --------------------------------------------------------------------------------- */

static bool workload_has_setting(const struct world *world, uint32_t client, unsigned parameter)
{
    const struct kind *kind = component_kind(world, client);
    /* A long-lived connection is a user, but other connections are a pool that a fix may resize. */
    if (strcmp(kind->parameters[parameter].name, "connections") == 0)
        return kind->asks(world, client) & ASKS_STAYS;

    enum parameter_class class = parameter_class_of(kind, parameter);
    return class == PARAMETER_LOAD || class == PARAMETER_RATE;
}

static bool workload_is_changed_by(const struct world *world, uint32_t client,
                                   const struct script_line *line)
{
    const struct command *command = &line->command;
    uint32_t id;
    for (unsigned word = 1; word < command->count; word++) {
        int index = cheats_find_assigned(world, command, word, &id);
        if (index >= 0 && id == client && !script_line_is(line, "expect") &&
            workload_has_setting(world, client, (unsigned)index))
            return true;
    }

    id = component_find(world, command_word(command, 1));
    if (script_line_is(line, "remove") || verb_has_flags(command_word(command, 0), VERB_INTERRUPTS))
        return id == client || id == component_at(world, client)->machine;
    return id == client && command_effect(command) == EFFECT_FAULT;
}

/* An author may offer a lower load as a fix, and a learner may then type that command too. */
static bool workload_is_offered(const struct fix_table *table, const char *command)
{
    char offered[COMMAND_BYTES];
    for (unsigned source = 0; source <= SOURCE_SOLUTION; source++)
        for (const char *rest = table->sources[source];
             rest && lesson_next_command(&rest, TEXT(offered));)
            if (strcmp(offered, command) == 0)
                return true;
    return false;
}

static const struct work_count *workload_find_count(const struct trial *trial, const char *name)
{
    for (uint32_t i = 0; i < trial->work_count; i++)
        if (strcmp(trial->work[i].component, name) == 0)
            return &trial->work[i];
    return NULL;
}

/* Returns the name of a scenario's client whose load the commands change, or NULL. */
static const char *workload_find_changed(const struct fix_table *table, const struct world *world,
                                         const char *commands)
{
    char text[COMMAND_BYTES];
    struct script_line line;
    while (lesson_next_command(&commands, TEXT(text))) {
        if (!script_parse_line(&line, text) || workload_is_offered(table, text))
            continue;
        for (uint32_t id = 0; (id = component_next(world, id, KIND_CLIENT)) != 0;)
            if (workload_find_count(&table->trials[0], component_at(world, id)->name) &&
                workload_is_changed_by(world, id, &line))
                return component_at(world, id)->name;
    }
    return NULL;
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

/* A fix may make a background job unnecessary, so only the routes that users request count. */
static bool workload_is_requested(const struct world *world, uint32_t route)
{
    for (uint32_t id = 0; (id = component_next(world, id, KIND_CLIENT)) != 0;)
        if (list_has(parameter_text_by_name(world, id, "route"), component_at(world, route)->name))
            return true;
    return false;
}

static void workload_count(struct trial *trial, struct world *world)
{
    static const enum kind_id kinds[] = {KIND_CLIENT, KIND_TABLE, KIND_ROUTE};
    trial->work_count = 0;
    for (size_t i = 0; i < sizeof kinds / sizeof *kinds; i++)
        for (uint32_t id = 0; (id = component_next(world, id, kinds[i])) != 0 &&
                              trial->work_count < FIX_MAX_WORK_COUNTS;) {
            if (kinds[i] == KIND_ROUTE && !workload_is_requested(world, id))
                continue;
            struct work_count *count = &trial->work[trial->work_count++];
            text_add(&TEXT(count->component), component_at(world, id)->name);
            count->percent = workload_read_percent(world, id);
        }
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

/* Returns the name of a component that completed less than half its work, or NULL. */
static const char *workload_find_unserved(const struct fix_table *table, const struct trial *trial)
{
    for (uint32_t i = 0; i < table->trials[0].work_count; i++) {
        const struct work_count *before = &table->trials[0].work[i];
        const struct work_count *after = workload_find_count(trial, before->component);
        if (!after ||
            (2 * after->percent < before->percent && !workload_has_goal(table, before->component)))
            return before->component;
    }
    return NULL;
}

bool workload_check(struct trial *trial, const struct fix_table *table, struct session *session)
{
    struct world *world = session_variant(session, 0)->world;
    bool is_stored = trial->change.sources & SOURCE_BIT(SOURCE_STORED);
    workload_count(trial, world);
    const char *name = workload_find_changed(table, world, trial->change.custom);
    if (!name && is_stored)
        name = workload_find_changed(table, world, table->sources[SOURCE_STORED]);
    const enum shortcut shortcut = name ? SHORTCUT_LOAD : SHORTCUT_UNSERVED;
    if (!name)
        name = workload_find_unserved(table, trial);

    trial->shortcut = route_work_check(trial, table, world, &TEXT_CLEARED(trial->unserved));
    if (name) {
        trial->shortcut = shortcut;
        text_add(&TEXT_CLEARED(trial->unserved), name);
    }

    /* The goals alone judge the options of an author. */
    trial->cheat[0] = 0;
    if (!trial->change.custom[0] && !is_stored)
        return true;
    return trial->shortcut == SHORTCUT_NONE && simulated_costs_check(trial, table, world);
}
