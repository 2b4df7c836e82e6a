/*
 * Evaluates and formats an incident's goals, and computes how long a command takes to apply during
 * an incident.
 */
#include "lab/modes/on_call/rules/scorecard.h"

#include <stdio.h>
#include <string.h>

#include "lab/judge/cheats/cheats.h"
#include "lab/session/language/goal.h"

#define MINUTE_NS (60 * SECOND_NS)

void incident_goal_add(struct text *to, const struct incident_goal *goal, enum language language)
{
    char max[40];
    value_add_screen(
        &TEXT(max),
        &(struct value){.unit = goal->loss == INCIDENT_DOWNTIME ? UNIT_DURATION : UNIT_COUNT,
                        .number = goal->max});
    if (language == LANGUAGE_KO && goal->loss == INCIDENT_DOWNTIME)
        text_printf(&TEXT(max), "%s초", GROUPED((uint64_t)goal->max / SECOND_NS));
    if (goal->description[language])
        text_add(to, goal->description[language]);
    else if (goal->condition)
        text_printf(to, tr(language, "%s at the end", "종료 시점에 %s"), goal->condition);
    else if (goal->loss == INCIDENT_DOWNTIME)
        text_printf(to, tr(language, "At most %s of downtime", "중단 시간 %s 이하"), max);
    else if (goal->loss == INCIDENT_FAILED)
        text_printf(to, tr(language, "At most %s failed requests", "실패한 요청 %s건 이하"), max);
    else if (goal->max)
        text_printf(to,
                    tr(language, "At most %s acknowledged writes lost",
                       "성공 응답을 받은 쓰기 유실 %s건 이하"),
                    max);
    else
        text_add(to,
                 tr(language, "No acknowledged writes lost", "성공 응답을 받은 쓰기 유실 없음"));
}

bool scorecard_goal_met(const struct incident *incident, uint32_t index,
                        const struct incident_losses *losses)
{
    if (index < incident->goal_count && incident->goals[index].condition)
        return !(losses->unmet_goals & 1U << index);
    if (index < incident->goal_count)
        return losses->totals[incident->goals[index].loss] <= incident->goals[index].max;
    return !(losses->defects &
             (index == incident->goal_count ? ~DEFECTS_MONITORING : DEFECTS_MONITORING));
}

void scorecard_goal_add(struct text *to, const struct incident *incident, uint32_t index,
                        enum language language)
{
    if (index < incident->goal_count)
        incident_goal_add(to, &incident->goals[index], language);
    else if (index == incident->goal_count)
        text_add(to, tr(language, "Serve all requests again", "모든 요청 처리 재개"));
    else
        text_add(to, tr(language, "Keep monitoring on", "모니터링 유지"));
}

bool scorecard_passes(const struct incident *incident, const struct incident_losses *losses)
{
    for (uint32_t i = 0; i < incident->goal_count + SCORECARD_STANDARD_GOALS; i++)
        if (!scorecard_goal_met(incident, i, losses))
            return false;
    return true;
}

/* Responses that meet every goal rank first, and those that leave something broken rank last. Ties
 * are decided by lost writes, then failed requests, then downtime. */
bool scorecard_prefers(const struct incident *incident, const struct incident_losses *a,
                       const struct incident_losses *b)
{
    bool a_is_broken = a->unmet_goals || a->defects, b_is_broken = b->unmet_goals || b->defects;
    if (scorecard_passes(incident, a) != scorecard_passes(incident, b))
        return scorecard_passes(incident, a);
    if (a_is_broken != b_is_broken)
        return b_is_broken;
    for (unsigned loss = 0; loss < INCIDENT_LOSSES; loss++)
        if (a->totals[loss] != b->totals[loss])
            return a->totals[loss] < b->totals[loss];
    return false;
}

bool incident_goal_uses_metric(const struct incident_goal *goal, const char *metric)
{
    struct goal parsed;
    return goal->condition && goal_parse(&parsed, goal->condition) &&
           strcmp(parsed.metric.path, metric) == 0;
}

/* Matches the whole word, or the component name in a word such as `worker.rate`. */
static bool word_has_prefix(const char *word, const char *prefix)
{
    size_t bytes = strlen(prefix);
    return strncmp(word, prefix, bytes) == 0 && (word[bytes] == 0 || word[bytes] == '.');
}

/* Returns whether the command starts with the words of `prefix`. */
static bool command_starts_with(const struct command *command, const struct command *prefix)
{
    for (unsigned i = 0; i < prefix->count; i++)
        if (!word_has_prefix(command_word(command, i), command_word(prefix, i)))
            return false;
    return command->count >= prefix->count;
}

/* Returns the component that a `set` command changes, or 0 for another command or an unknown
 * component. */
static uint32_t set_command_target(const struct world *world, const struct command *command)
{
    char name[NAME_BYTES];
    const char *target = command_word(command, 1);
    if (strcmp(command_word(command, 0), "set") != 0)
        return 0;
    text_add_bytes(&TEXT(name), target, strcspn(target, "."));
    return component_find(world, name);
}

/* Returns whether a command for a host needs other hardware, unlike a change of a kernel setting.
 */
static bool is_resize(const struct world *world, const struct command *command)
{
    for (struct assignment assigned = {0}; assignment_next(&assigned, world, command);)
        if (assigned.class != PARAMETER_SETTING)
            return true;
    return false;
}

uint64_t incident_command_delay(const struct incident *incident, const struct world *world,
                                const struct command *command)
{
    const char *verb = command_word(command, 0);
    for (uint32_t i = 0; i < incident->delay_count; i++)
        if (command_starts_with(command, &incident->delays[i].prefix))
            return incident->delays[i].time_ns;
    if (strcmp(verb, "power-on") == 0)
        return 15 * MINUTE_NS;
    if (strcmp(verb, "machine") == 0 || strcmp(verb, "add") == 0 || strcmp(verb, "edit") == 0 ||
        strcmp(verb, "route") == 0)
        return 3 * MINUTE_NS;
    uint32_t component = set_command_target(world, command);
    if (component && component_kind(world, component)->role == ROLE_USER)
        return 10 * MINUTE_NS; /* A client change needs a new app release. */
    bool is_host = component && strcmp(component_kind(world, component)->name, "machine") == 0;
    return is_host && is_resize(world, command) ? 3 * MINUTE_NS : 0;
}
