/*
 * Parses an incident's world.lab, and separates the learner's script from the author-only lines and
 * the mitigations.
 */
#include "lab/base/errors.h"
#include "lab/base/files/alloc.h"
#include "lab/course/incident/reading.h"

#include <stdlib.h>
#include <string.h>

#include "lab/session/language/commands.h"
#include "lab/session/language/pasted.h"
#include "sim/engine/need.h"

struct world_reading {
    struct incident *incident;
    struct command command; /* The current line. */
    struct error error;
    uint64_t offset_ns; /* The simulated time since the first variant. */
    /* The `right` line, which is resolved after the variants have been parsed. */
    struct command right;
};

static const char *word(const struct world_reading *reading, unsigned i)
{
    return command_word(&reading->command, i);
}

/* --- Author-only lines ------------------------------------------------------------------------ */

/* Parses a limit, which is `<= N` or `== 0`. */
static bool read_goal_limit(struct world_reading *reading, unsigned at, enum unit unit,
                            int64_t *most)
{
    const char *sign = word(reading, at);
    if (!language_number(word(reading, at + 1), unit, most, &reading->error)) {
        reading->error.word = (uint16_t)(at + 1);
        return false;
    }
    return strcmp(sign, "<=") == 0 || (strcmp(sign, "==") == 0 && *most == 0) ||
           error_set(&reading->error, ERROR_NOT_A_CHOICE, (uint16_t)at, sign, "<=");
}

static char *rest_of(const struct command *command, unsigned from)
{
    char line[COMMAND_BYTES * 2];
    struct command rest;
    command_tail(&rest, command, from);
    language_join(&TEXT_CLEARED(line), &rest);
    return xstrdup(line);
}

static bool goal_add(struct world_reading *reading, struct incident_goal *goal)
{
    struct incident *incident = reading->incident;
    if (incident->goal_count == INCIDENT_GOALS)
        return error_set(&reading->error, ERROR_LESSON_MOST, 0, "goal", "32");
    goal->index = incident->goal_count;
    goal->line = reading->command.line;
    incident->goals = incident_grow(incident->goals, incident->goal_count, sizeof *goal);
    incident->goals[incident->goal_count++] = *goal;
    return true;
}

static bool read_goal(struct world_reading *reading)
{
    static const struct {
        const char *name;
        enum unit unit;
    } rows[INCIDENT_LOSSES] = {
        {"acked_lost", UNIT_COUNT}, {"failed", UNIT_COUNT}, {"dark", UNIT_DURATION}};
    struct incident *incident = reading->incident;
    unsigned at = reading->command.words[1].quoted ? 2 : 1;
    const char *metric = word(reading, at), *dot = strrchr(metric, '.');
    struct incident_goal goal = {0};
    unsigned loss = 0;
    while (loss < INCIDENT_LOSSES && (!dot || strcmp(dot + 1, rows[loss].name) != 0))
        loss++;
    bool in_all = loss == INCIDENT_LOST && strcmp(word(reading, at + 3), "in-all") == 0;
    if (!need_count(&reading->command, at + 3, at + 3 + in_all, "goal METRIC OP VALUE",
                    &reading->error))
        return false;
    incident->lost_in_all = incident->lost_in_all || in_all;
    if (loss == INCIDENT_LOSSES && dot && strncmp(metric, "world.", 6) != 0) {
        goal.condition = rest_of(&reading->command, at);
        return goal_add(reading, &goal);
    }
    if (loss == INCIDENT_LOSSES || strlen(metric) >= sizeof incident->counted[0])
        return error_set(&reading->error, ERROR_INCIDENT_GOAL, (uint16_t)at, metric);
    goal.loss = (enum incident_loss)loss;
    if (!read_goal_limit(reading, at + 1, rows[loss].unit, &goal.most))
        return false;
    strcpy(incident->counted[loss], metric);
    return goal_add(reading, &goal);
}

static bool read_sign(struct world_reading *reading)
{
    struct incident *incident = reading->incident;
    if (!need_count(&reading->command, 3, COMMAND_WORDS, "sign \"WORD\" COMMAND", &reading->error))
        return false;
    incident->signs = incident_grow(incident->signs, incident->sign_count, sizeof *incident->signs);
    struct incident_sign *sign = &incident->signs[incident->sign_count++];
    sign->line = reading->command.line;
    sign->word = strdup(word(reading, 1));
    sign->command = rest_of(&reading->command, 2);
    return true;
}

static bool read_takes(struct world_reading *reading)
{
    struct incident *incident = reading->incident;
    struct incident_price price = {.line = reading->command.line};
    if (!need_count(&reading->command, 3, COMMAND_WORDS, "takes D COMMAND", &reading->error) ||
        !need_value(&reading->command, 1, UNIT_DURATION, NULL, &price.time_ns, &reading->error))
        return false;
    command_tail(&price.words, &reading->command, 2);
    incident->prices = incident_grow(incident->prices, incident->price_count, sizeof price);
    incident->prices[incident->price_count++] = price;
    return true;
}

static bool read_secret(struct world_reading *reading)
{
    struct incident *incident = reading->incident;
    for (unsigned i = 1; i < reading->command.count; i++) {
        incident->secrets =
            incident_grow(incident->secrets, incident->secret_count, sizeof *incident->secrets);
        incident->secrets[incident->secret_count++] = strdup(word(reading, i));
    }
    return true;
}

/* Saves the line for later, because the variants that it names are defined further down. */
static bool read_right(struct world_reading *reading)
{
    reading->right = reading->command;
    return true;
}

static bool read_nothing(struct world_reading *reading)
{
    (void)reading;
    return true;
}

/* The lines that are removed from the learner's script, because they are for authors or reveal
 * the outcome. */
static const struct {
    const char *name;
    bool (*read)(struct world_reading *reading);
} rows[] = {{"goal", read_goal},     {"sign", read_sign},      {"takes", read_takes},
            {"secret", read_secret}, {"right", read_right},    {"expect", read_nothing},
            {"print", read_nothing}, {"report", read_nothing}, {"show", read_nothing}};

/* --- The learner's script --------------------------------------------------------------------- */

/* Handles a line before the first variant. The fault is the commands between `mark fault` and
 * the next `run`, and the last `run` ends with the page. */
static bool read_learner_line(struct world_reading *reading, struct text *script)
{
    struct incident *incident = reading->incident;
    const char *name = word(reading, 0);
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++)
        if (strcmp(name, rows[i].name) == 0)
            return rows[i].read(reading);
    if (strcmp(name, "mark") == 0 && strcmp(word(reading, 1), "fault") == 0) {
        incident->fault_line = reading->command.line;
        return true;
    }
    if (strcmp(name, "run") == 0)
        incident->page_line = reading->command.line;
    if (strcmp(name, "seed") == 0)
        incident->seed = strtoull(word(reading, 1), NULL, 10);
    language_join(script, &reading->command);
    return true;
}

/* --- Mitigations ------------------------------------------------------------------------------ */

static struct incident_way *way_find(struct incident *incident, const char *name, size_t bytes)
{
    for (uint32_t i = 0; i < incident->way_count; i++)
        if (strlen(incident->ways[i].name) == bytes &&
            memcmp(incident->ways[i].name, name, bytes) == 0)
            return &incident->ways[i];
    return NULL;
}

/* Adds the command that starts at word `from` to a mitigation. An `after D` prefix is added to
 * its time. */
static bool act_add(struct world_reading *reading, struct incident_way *way, unsigned from)
{
    struct incident_act act = {.after_ns = reading->offset_ns};
    uint64_t later_ns = 0;
    const struct lab_command *row = lab_command_find(word(reading, from));
    if (row && !(row->flags & COMMAND_CHANGES))
        return true; /* Skip commands that only inspect the system. */
    if (strcmp(word(reading, from), "at") == 0)
        return error_set(&reading->error, ERROR_INCIDENT_AT, (uint16_t)from, NULL);
    if (strcmp(word(reading, from), "after") == 0) {
        if (!need_value(&reading->command, from + 1, UNIT_DURATION, NULL, &later_ns,
                        &reading->error))
            return false;
        from += 2;
    }
    act.after_ns += later_ns;
    command_tail(&act.command, &reading->command, from);
    act.command.line = reading->command.line;
    way->acts = incident_grow(way->acts, way->act_count, sizeof act);
    uint32_t i = way->act_count++;
    /* Sort by time, then by file order. */
    for (; i > 0 && way->acts[i - 1].after_ns > act.after_ns; i--)
        way->acts[i] = way->acts[i - 1];
    way->acts[i] = act;
    return true;
}

static bool way_begin(struct world_reading *reading)
{
    struct incident *incident = reading->incident;
    if (!need_count(&reading->command, 2, COMMAND_WORDS, "variant NAME [COMMAND]", &reading->error))
        return false;
    incident->ways = incident_grow(incident->ways, incident->way_count, sizeof *incident->ways);
    struct incident_way *way = &incident->ways[incident->way_count++];
    text_add(&TEXT(way->name), word(reading, 1));
    way->line = reading->command.line;
    return reading->command.count == 2 || act_add(reading, way, 2);
}

static bool read_way_line(struct world_reading *reading)
{
    struct incident *incident = reading->incident;
    const char *name = word(reading, 0);
    size_t bytes = strlen(name);
    uint64_t length_ns;
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++)
        if (strcmp(name, rows[i].name) == 0)
            return rows[i].read(reading);
    if (strcmp(name, "variant") == 0)
        return way_begin(reading);
    if (strcmp(name, "run") == 0) {
        if (strcmp(word(reading, 1), "until") == 0)
            return error_set(&reading->error, ERROR_INCIDENT_UNTIL, 1, NULL);
        if (!need_value(&reading->command, 1, UNIT_DURATION, NULL, &length_ns, &reading->error))
            return false;
        reading->offset_ns += length_ns;
        return true;
    }
    struct incident_way *way = name[bytes - 1] == ':' ? way_find(incident, name, bytes - 1) : NULL;
    if (way)
        return act_add(reading, way, 1);
    for (uint32_t i = 0; i < incident->way_count; i++)
        if (!act_add(reading, &incident->ways[i], 0))
            return false;
    return true;
}

/* Makes the mitigations start at the earliest command of any of them. The time before that is
 * for investigation, and belongs to none of them. */
static void remove_investigation_time(struct incident *incident, uint64_t length_ns)
{
    uint64_t first_ns = length_ns;
    for (uint32_t i = 0; i < incident->way_count; i++)
        if (incident->ways[i].act_count && incident->ways[i].acts[0].after_ns < first_ns)
            first_ns = incident->ways[i].acts[0].after_ns;
    if (first_ns == length_ns)
        first_ns = 0;
    for (uint32_t i = 0; i < incident->way_count; i++)
        for (uint32_t act = 0; act < incident->ways[i].act_count; act++)
            incident->ways[i].acts[act].after_ns -= first_ns;
    incident->look_ns = first_ns;
    incident->length_ns = length_ns - first_ns;
}

static bool mark_right_ways(struct world_reading *reading)
{
    reading->command = reading->right;
    for (unsigned i = 1; i < reading->right.count; i++) {
        const char *name = word(reading, i);
        struct incident_way *way = way_find(reading->incident, name, strlen(name));
        if (!way)
            return error_set(&reading->error, ERROR_INCIDENT_NO_WAY, (uint16_t)i, name);
        way->right = true;
    }
    return true;
}

/* --- Parsing the file ------------------------------------------------------------------------- */

static bool line_read(struct world_reading *reading, const char *at, size_t bytes, uint32_t number,
                      struct text *script)
{
    char line[COMMAND_BYTES * 2];
    text_add_bytes(&TEXT(line), at, bytes);
    if (!language_split(&reading->command, line, number, &reading->error))
        return false;
    if (reading->command.count == 0)
        return true;
    if (reading->incident->way_count || strcmp(word(reading, 0), "variant") == 0)
        return read_way_line(reading);
    return read_learner_line(reading, script);
}

bool incident_world_read(struct incident *incident, enum language language, struct text *why)
{
    static const char *const counted[INCIDENT_LOSSES] = {"world.acked_lost", "world.failed",
                                                         "world.dark"};
    struct world_reading reading = {.incident = incident};
    size_t room = strlen(incident->world) * 2 + 2; /* Quoting may make words longer. */
    struct text script = {xmalloc(room), room, 0, false};
    uint32_t number = 1;
    text_clear(&script);
    incident->script = script.at;
    for (unsigned i = 0; i < INCIDENT_LOSSES; i++)
        strcpy(incident->counted[i], counted[i]);
    for (const char *at = incident->world; *at;) {
        size_t bytes = language_line_bytes(at);
        uint32_t count = language_line_count(at, bytes);
        if (!line_read(&reading, at, bytes, number, &script)) {
            diagnose_paste_error_in_line(&reading.error, &reading.command, incident->world,
                                         PASTED_WORLD);
            return incident_fail(why, incident->path, &reading.command, &reading.error, language);
        }
        text_add_repeated(&script, '\n', count);
        number += count;
        at += bytes + (at[bytes] == '\n');
    }
    remove_investigation_time(incident, reading.offset_ns);
    if (!mark_right_ways(&reading))
        return incident_fail(why, incident->path, &reading.command, &reading.error, language);
    return true;
}
