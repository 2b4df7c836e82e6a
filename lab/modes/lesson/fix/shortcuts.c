/*
 * Decides whether a typed change is a fix. Meeting the goals is not enough, because most goals
 * limit failures or losses, and a system that has no fault or does no work has neither.
 */
#include <stdlib.h>

#include "lab/course/lesson/requirement.h"
#include "lab/course/lesson/run.h"
#include "lab/judge/condition.h"
#include "lab/modes/lesson/fix/table.h"

/* The limit is a number, another metric or a word. */
static void shortcuts_read_limit(struct broken_requirement *broken, struct session *session)
{
    const enum unit unit = (enum unit)broken->found.unit;
    if (unit_is_words(unit))
        return;

    broken->limit.unit = broken->found.unit;
    broken->has_limit = language_metric_number(broken->goal.limit, unit, broken->goal.metric.flags,
                                               &broken->limit.number, &(struct error){0}) ||
                        lesson_place(session, broken->goal.limit, &broken->limit) == TOLD_KNOWN;
}

/* A requirement also fails if the change has removed its component. */
enum shortcut shortcuts_check_requirement(struct trial *trial, const struct fix_table *table,
                                          uint32_t index, struct session *session)
{
    struct requirement requirement;
    struct broken_requirement broken = {.index = index};
    requirement_parse(&requirement, table->requirements[index]);
    const struct judge_reading reading = judge_check(session, requirement.condition);
    const bool is_known = !reading.error.id;
    broken.found = reading.value;
    if (reading.holds)
        return SHORTCUT_NONE;

    broken.goal = requirement.goal;
    if (is_known)
        shortcuts_read_limit(&broken, session);
    else
        text_add(&TEXT(broken.missing), broken.goal.metric.owner);
    trial->broken = broken;
    if (!is_known)
        return SHORTCUT_FIXED;
    return requirement.follow_up_ns ? SHORTCUT_FOLLOW_UP : SHORTCUT_REQUIREMENT;
}

/* The follow-ups have already run, but the scenario's own results come first. */
static enum shortcut shortcuts_check_requirements(struct trial *trial,
                                                  const struct fix_table *table,
                                                  struct session *session, struct text *culprit)
{
    enum shortcut found = SHORTCUT_NONE;
    for (uint32_t i = 0; found == SHORTCUT_NONE && table->requirements[i]; i++) {
        struct requirement requirement;
        requirement_parse(&requirement, table->requirements[i]);
        if (!requirement.follow_up_ns)
            found = shortcuts_check_requirement(trial, table, i, session);
    }

    if (found == SHORTCUT_NONE)
        found = trial->follow_up;
    if (found == SHORTCUT_FIXED)
        text_add(culprit, trial->broken.missing);
    return found;
}

/* A cause is checked before its effects, so that the row's text names the cause. */
static enum shortcut shortcuts_find(struct trial *trial, const struct fix_table *table,
                                    struct session *session, const struct world *original)
{
    const struct world *ended = session_variant(session, 0)->world;
    struct text culprit = TEXT_CLEARED(trial->culprit);
    char *commands = table_commands(table, &trial->change);
    enum shortcut found = workload_check_commands(table, ended, commands, &culprit);
    if (found == SHORTCUT_NONE)
        found = command_rules_check(table, original, commands, &culprit);
    if (found == SHORTCUT_UNJUDGED)
        command_rules_add_similar(&TEXT_CLEARED(trial->similar_command), table, trial->culprit);
    free(commands);

    if (found == SHORTCUT_NONE)
        found = workload_check_results(table, trial, original, &culprit);
    if (found == SHORTCUT_NONE)
        found = route_work_check(trial, table, &culprit);
    if (found == SHORTCUT_NONE)
        found = route_data_check(trial, table, original, ended, &culprit);
    if (found == SHORTCUT_NONE)
        found = exposure_check(table, trial, original, session, &culprit);
    if (found == SHORTCUT_NONE)
        found = trial->false_alarm;
    if (found == SHORTCUT_NONE)
        found = shortcuts_check_requirements(trial, table, session, &culprit);
    return found;
}

bool shortcuts_check(struct trial *trial, const struct fix_table *table, struct session *session)
{
    const struct world *ended = session_variant(session, 0)->world;
    workload_count(trial, session);
    route_work_record(trial, table, ended);
    if (!change_is_typed(&trial->change))
        return true;

    struct session *unchanged = table_build(table, &(struct change){0});
    if (!unchanged)
        return false;
    const struct world *original = session_variant(unchanged, 0)->world;
    trial->shortcut = shortcuts_find(trial, table, session, original);
    const bool keeps_costs = simulated_costs_check(trial, table, unchanged, ended);
    session_close(unchanged);
    return trial->shortcut == SHORTCUT_NONE && keeps_costs;
}
