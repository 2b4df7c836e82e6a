/*
 * Formats an incident's goals as sentences, and computes how long a command takes to apply during
 * an incident.
 */
#include "lab/course/incident/incident.h"

#include <stdio.h>
#include <string.h>

#define MINUTE_NS (60 * SECOND_NS)

void incident_goal_add(struct text *to, const struct incident_goal *goal, enum language language)
{
    char max[40];
    value_add_screen(
        &TEXT(max),
        &(struct value){.unit = goal->loss == INCIDENT_DOWNTIME ? UNIT_DURATION : UNIT_COUNT,
                        .number = goal->most});
    if (goal->words[language])
        text_add(to, goal->words[language]);
    else if (goal->condition)
        text_printf(to, tr(language, "%s at the end", "종료 시점에 %s"), goal->condition);
    else if (goal->loss == INCIDENT_DOWNTIME)
        text_printf(to, tr(language, "At most %s of downtime", "다운타임 %s 이하"), max);
    else if (goal->loss == INCIDENT_FAILED)
        text_printf(to, tr(language, "At most %s failed requests", "실패한 요청 %s건 이하"), max);
    else if (goal->most)
        text_printf(to,
                    tr(language, "At most %s acknowledged writes lost",
                       "성공 응답을 받은 쓰기 유실 %s건 이하"),
                    max);
    else
        text_add(to,
                 tr(language, "No acknowledged writes lost", "성공 응답을 받은 쓰기 유실 없음"));
}

bool incident_goal_reads(const struct incident_goal *goal, const char *metric)
{
    return goal->condition && strcspn(goal->condition, " ") == strlen(metric) &&
           strncmp(goal->condition, metric, strlen(metric)) == 0;
}

/* Matches the whole word, or the component name in a word such as `worker.rate`. */
static bool word_begins(const char *word, const char *with)
{
    size_t bytes = strlen(with);
    return strncmp(word, with, bytes) == 0 && (word[bytes] == 0 || word[bytes] == '.');
}

/* Returns whether the command starts with the words of `prefix`. */
static bool command_starts_with(const struct command *command, const struct command *with)
{
    for (unsigned i = 0; i < with->count; i++)
        if (!word_begins(command_word(command, i), command_word(with, i)))
            return false;
    return command->count >= with->count;
}

/* Returns the component that a `set` command changes, or 0 for another command or an unknown
 * component. */
static uint32_t set_command_target(const struct world *world, const struct command *command)
{
    char name[NAME_BYTES];
    const char *words = command_word(command, 1);
    if (strcmp(command_word(command, 0), "set") != 0)
        return 0;
    text_add_bytes(&TEXT(name), words, strcspn(words, "."));
    return component_find(world, name);
}

/* Returns whether increasing this setting requires a larger host. */
static bool is_host_size_setting(const char *key)
{
    static const char *const keys[] = {"cores",     "ram",      "disk",    "fsync",
                                       "bandwidth", "baseline", "network", "cpu-speed"};
    for (size_t i = 0; i < sizeof keys / sizeof *keys; i++)
        if (strncmp(key, keys[i], strlen(keys[i])) == 0)
            return true;
    return false;
}

static bool is_resize(const struct command *command)
{
    const char *dot = strchr(command_word(command, 1), '.');
    bool size = dot && is_host_size_setting(dot + 1);
    for (unsigned i = 2; i < command->count; i++)
        size = size || is_host_size_setting(command_word(command, i));
    return size;
}

uint64_t incident_command_delay(const struct incident *incident, const struct world *world,
                                const struct command *command)
{
    const char *verb = command_word(command, 0);
    for (uint32_t i = 0; i < incident->price_count; i++)
        if (command_starts_with(command, &incident->prices[i].words))
            return incident->prices[i].time_ns;
    if (strcmp(verb, "power-on") == 0)
        return 15 * MINUTE_NS;
    if (strcmp(verb, "machine") == 0 || strcmp(verb, "add") == 0 || strcmp(verb, "edit") == 0 ||
        strcmp(verb, "route") == 0)
        return 3 * MINUTE_NS;
    uint32_t part = set_command_target(world, command);
    if (part && component_kind(world, part)->role == ROLE_USER)
        return 10 * MINUTE_NS; /* A client change needs a new app release. */
    bool machine = part && strcmp(component_kind(world, part)->name, "machine") == 0;
    return machine && is_resize(command) ? 3 * MINUTE_NS : 0;
}
