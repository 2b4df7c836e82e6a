/*
 * Parses an incident's world.lab, and separates the learner's script from the author-only lines and
 * the mitigations.
 */
#include "lab/base/errors.h"
#include "lab/base/files/alloc.h"
#include "lab/modes/on_call/rules/reading.h"

#include <stdlib.h>
#include <string.h>

#include "lab/session/language/commands.h"
#include "lab/session/language/condition_reader.h"
#include "sim/engine/need.h"

struct world_parser {
    struct world_reader reader;
    struct incident *incident;
    struct text script;
    uint64_t offset_ns; /* The simulated time since the first variant. */
    /* The `right_line` line, which is resolved after the variants have been parsed. */
    struct command right_line;
};

static const char *word(const struct world_parser *parser, unsigned i)
{
    return command_word(&parser->reader.command, i);
}

/* --- Author-only lines ------------------------------------------------------------------------ */

/* Parses a limit, which is `<= N` or `== 0`. */
static bool read_goal_limit(struct world_parser *parser, unsigned at, enum unit unit, int64_t *max)
{
    const char *comparison = word(parser, at);
    if (!language_number(word(parser, at + 1), unit, max, &parser->reader.error)) {
        parser->reader.error.word = (uint16_t)(at + 1);
        return false;
    }
    return strcmp(comparison, "<=") == 0 || (strcmp(comparison, "==") == 0 && *max == 0) ||
           error_set(&parser->reader.error, ERROR_NOT_A_CHOICE, (uint16_t)at, comparison, "<=");
}

static char *join_words_from(const struct command *command, unsigned from)
{
    char line[COMMAND_BYTES * 2];
    struct command rest;
    command_tail(&rest, command, from);
    language_join(&TEXT_CLEARED(line), &rest);
    return xstrdup(line);
}

static bool add_goal(struct world_parser *parser, struct incident_goal *goal,
                     struct incident_goal **goals, uint32_t *count)
{
    if (*count == INCIDENT_GOALS) {
        free(goal->condition);
        return error_set(&parser->reader.error, ERROR_LESSON_MOST, 0, "goal", "32");
    }
    goal->index = *count;
    goal->line = parser->reader.command.line;
    *goals = incident_grow(*goals, *count, sizeof *goal);
    (*goals)[(*count)++] = *goal;
    return true;
}

static const struct {
    const char *name;
    enum unit unit;
} loss_types[INCIDENT_LOSSES] = {
    {"acked_lost", UNIT_COUNT}, {"failed", UNIT_COUNT}, {"dark", UNIT_DURATION}};

static unsigned find_loss(const char *metric)
{
    const char *dot = strrchr(metric, '.');
    unsigned loss = 0;
    while (loss < INCIDENT_LOSSES && (!dot || strcmp(dot + 1, loss_types[loss].name) != 0))
        loss++;
    return loss;
}

/* A loss counts from the page, so it cannot be part of a condition on the final state. */
static bool is_final_condition(const struct command *command, unsigned at)
{
    struct condition_reader reader = condition_open(command, at, command->count);
    while (condition_next_term(&reader)) {
        const char *metric = command_word(command, reader.first);
        if (reader.end < reader.first + 3 || find_loss(metric) != INCIDENT_LOSSES ||
            !strchr(metric, '.') || strncmp(metric, "world.", 6) == 0)
            return false;
    }
    return true;
}

static bool read_goal(struct world_parser *parser)
{
    struct incident *incident = parser->incident;
    struct command *command = &parser->reader.command;
    const unsigned at = command->words[1].quoted ? 2 : 1;
    struct incident_goal goal = {0};
    if (is_final_condition(command, at)) {
        const bool is_lasting =
            command->count > at + 3 && strcmp(word(parser, command->count - 1U), "lasting") == 0;
        command->count = (uint16_t)(command->count - is_lasting);
        goal.condition = join_words_from(command, at);
        if (is_lasting)
            return add_goal(parser, &goal, &incident->lasting_goals, &incident->lasting_goal_count);
        return add_goal(parser, &goal, &incident->goals, &incident->goal_count);
    }

    const char *metric = word(parser, at);
    const unsigned loss = find_loss(metric);
    const bool in_all = loss == INCIDENT_LOST && strcmp(word(parser, at + 3), "in-all") == 0;
    if (!need_count(command, at + 3, at + 3 + in_all, "goal METRIC OP VALUE",
                    &parser->reader.error))
        return false;
    incident->counts_earlier_losses = incident->counts_earlier_losses || in_all;
    if (loss == INCIDENT_LOSSES || strlen(metric) >= sizeof incident->loss_metrics[0])
        return error_set(&parser->reader.error, ERROR_INCIDENT_GOAL, (uint16_t)at, metric);
    goal.loss = (enum incident_loss)loss;
    if (!read_goal_limit(parser, at + 1, loss_types[loss].unit, &goal.max))
        return false;
    strcpy(incident->loss_metrics[loss], metric);
    return add_goal(parser, &goal, &incident->goals, &incident->goal_count);
}

static bool read_sign(struct world_parser *parser)
{
    struct incident *incident = parser->incident;
    incident->signs = incident_grow(incident->signs, incident->sign_count, sizeof *incident->signs);
    struct incident_sign *sign = &incident->signs[incident->sign_count++];
    sign->line = parser->reader.command.line;
    sign->word = strdup(word(parser, 1));
    sign->command = join_words_from(&parser->reader.command, 2);
    return true;
}

static bool read_takes(struct world_parser *parser)
{
    struct incident *incident = parser->incident;
    struct incident_delay delay = {.line = parser->reader.command.line};
    if (!need_value(&parser->reader.command, 1, UNIT_DURATION, NULL, &delay.time_ns,
                    &parser->reader.error))
        return false;
    command_tail(&delay.prefix, &parser->reader.command, 2);
    incident->delays = incident_grow(incident->delays, incident->delay_count, sizeof delay);
    incident->delays[incident->delay_count++] = delay;
    return true;
}

static bool read_secret(struct world_parser *parser)
{
    struct incident *incident = parser->incident;
    for (unsigned i = 1; i < parser->reader.command.count; i++) {
        incident->secrets =
            incident_grow(incident->secrets, incident->secret_count, sizeof *incident->secrets);
        incident->secrets[incident->secret_count++] = strdup(word(parser, i));
    }
    return true;
}

/* Saves the line for later, because the variants that it names are defined further down. */
static bool read_right(struct world_parser *parser)
{
    parser->right_line = parser->reader.command;
    return true;
}

/* The lines that are removed from the learner's script, because they are for authors or reveal
 * the outcome. They may stand anywhere, and those without a function are only skipped. */
static const struct author_line {
    const char *keyword, *usage;
    unsigned min_words;
    bool (*read)(struct world_parser *parser);
} author_lines[] = {{"goal", "", 1, read_goal},
                    {"sign", "sign \"WORD\" COMMAND", 3, read_sign},
                    {"takes", "takes D COMMAND", 3, read_takes},
                    {"secret", "", 1, read_secret},
                    {"right", "", 1, read_right},
                    {.keyword = "expect"},
                    {.keyword = "print"},
                    {.keyword = "report"},
                    {.keyword = "show"},
                    {0}};

/* --- The learner's script --------------------------------------------------------------------- */

/* Handles a line before the first variant. The fault is the commands between `mark fault` and
 * the next `run`, and the last `run` ends with the page. */
static bool read_learner_line(struct world_parser *parser)
{
    struct incident *incident = parser->incident;
    const char *name = word(parser, 0);
    if (strcmp(name, "mark") == 0 && strcmp(word(parser, 1), "fault") == 0) {
        incident->fault_line = parser->reader.command.line;
        return true;
    }
    if (strcmp(name, "run") == 0)
        incident->page_line = parser->reader.command.line;
    if (strcmp(name, "seed") == 0)
        incident->seed = strtoull(word(parser, 1), NULL, 10);
    language_join(&parser->script, &parser->reader.command);
    return true;
}

/* --- Mitigations ------------------------------------------------------------------------------ */

static struct incident_mitigation *find_mitigation(struct incident *incident, const char *name,
                                                   size_t bytes)
{
    for (uint32_t i = 0; i < incident->mitigation_count; i++)
        if (strlen(incident->mitigations[i].name) == bytes &&
            memcmp(incident->mitigations[i].name, name, bytes) == 0)
            return &incident->mitigations[i];
    return NULL;
}

/* Adds the command that starts at word `from` to a mitigation. An `after D` prefix is added to
 * its time. */
static bool add_mitigation_step(struct world_parser *parser, struct incident_mitigation *mitigation,
                                unsigned from)
{
    struct incident_step step = {.after_ns = parser->offset_ns};
    uint64_t delay_ns = 0;
    const struct lab_command *row = lab_command_find(word(parser, from));
    if (row && !(row->flags & COMMAND_CHANGES))
        return true; /* Skip commands that only inspect the system. */
    if (strcmp(word(parser, from), "at") == 0)
        return error_set(&parser->reader.error, ERROR_INCIDENT_AT, (uint16_t)from, NULL);
    if (strcmp(word(parser, from), "after") == 0) {
        if (!need_value(&parser->reader.command, from + 1, UNIT_DURATION, NULL, &delay_ns,
                        &parser->reader.error))
            return false;
        from += 2;
    }
    step.after_ns += delay_ns;
    command_tail(&step.command, &parser->reader.command, from);
    step.command.line = parser->reader.command.line;
    mitigation->steps = incident_grow(mitigation->steps, mitigation->step_count, sizeof step);
    uint32_t i = mitigation->step_count++;
    /* Sort by time, then by file order. */
    for (; i > 0 && mitigation->steps[i - 1].after_ns > step.after_ns; i--)
        mitigation->steps[i] = mitigation->steps[i - 1];
    mitigation->steps[i] = step;
    return true;
}

static bool begin_mitigation(struct world_parser *parser)
{
    struct incident *incident = parser->incident;
    if (!need_count(&parser->reader.command, 2, COMMAND_WORDS, "variant NAME [COMMAND]",
                    &parser->reader.error))
        return false;
    incident->mitigations = incident_grow(incident->mitigations, incident->mitigation_count,
                                          sizeof *incident->mitigations);
    struct incident_mitigation *mitigation = &incident->mitigations[incident->mitigation_count++];
    text_add(&TEXT(mitigation->name), word(parser, 1));
    mitigation->line = parser->reader.command.line;
    return parser->reader.command.count == 2 || add_mitigation_step(parser, mitigation, 2);
}

static bool read_mitigation_line(struct world_parser *parser)
{
    struct incident *incident = parser->incident;
    const char *name = word(parser, 0);
    size_t bytes = strlen(name);
    uint64_t length_ns;
    if (strcmp(name, "variant") == 0)
        return begin_mitigation(parser);
    if (strcmp(name, "run") == 0) {
        if (strcmp(word(parser, 1), "until") == 0)
            return error_set(&parser->reader.error, ERROR_INCIDENT_UNTIL, 1, NULL);
        if (!need_value(&parser->reader.command, 1, UNIT_DURATION, NULL, &length_ns,
                        &parser->reader.error))
            return false;
        parser->offset_ns += length_ns;
        return true;
    }
    struct incident_mitigation *mitigation =
        name[bytes - 1] == ':' ? find_mitigation(incident, name, bytes - 1) : NULL;
    if (mitigation)
        return add_mitigation_step(parser, mitigation, 1);
    for (uint32_t i = 0; i < incident->mitigation_count; i++)
        if (!add_mitigation_step(parser, &incident->mitigations[i], 0))
            return false;
    return true;
}

/* Makes the mitigations start at the earliest command of any of them. The time before that is
 * for investigation, and belongs to none of them. */
static void remove_investigation_time(struct incident *incident, uint64_t length_ns)
{
    uint64_t first_ns = length_ns;
    for (uint32_t i = 0; i < incident->mitigation_count; i++)
        if (incident->mitigations[i].step_count &&
            incident->mitigations[i].steps[0].after_ns < first_ns)
            first_ns = incident->mitigations[i].steps[0].after_ns;
    if (first_ns == length_ns)
        first_ns = 0;
    for (uint32_t i = 0; i < incident->mitigation_count; i++)
        for (uint32_t step = 0; step < incident->mitigations[i].step_count; step++)
            incident->mitigations[i].steps[step].after_ns -= first_ns;
    incident->investigation_ns = first_ns;
    incident->length_ns = length_ns - first_ns;
}

static bool mark_correct_mitigations(struct world_parser *parser)
{
    parser->reader.command = parser->right_line;
    for (unsigned i = 1; i < parser->right_line.count; i++) {
        const char *name = word(parser, i);
        struct incident_mitigation *mitigation =
            find_mitigation(parser->incident, name, strlen(name));
        if (!mitigation)
            return error_set(&parser->reader.error, ERROR_INCIDENT_NO_WAY, (uint16_t)i, name);
        mitigation->is_correct = true;
    }
    return true;
}

/* --- Parsing the file ------------------------------------------------------------------------- */

static bool read_world_command(struct world_parser *parser)
{
    for (const struct author_line *row = author_lines; row->keyword; row++)
        if (strcmp(word(parser, 0), row->keyword) == 0)
            return !row->read || (need_count(&parser->reader.command, row->min_words, COMMAND_WORDS,
                                             row->usage, &parser->reader.error) &&
                                  row->read(parser));
    if (parser->incident->mitigation_count || strcmp(word(parser, 0), "variant") == 0)
        return read_mitigation_line(parser);
    return read_learner_line(parser);
}

static bool read_world_line(struct world_reader *reader, char *line, uint32_t number)
{
    struct world_parser *parser = (struct world_parser *)reader;
    if (!language_split(&reader->command, line, number, &reader->error) ||
        (reader->command.count && !read_world_command(parser)))
        return false;
    text_add_repeated(&parser->script, '\n', reader->line_count);
    return true;
}

static bool finish_mitigations(struct world_reader *reader)
{
    struct world_parser *parser = (struct world_parser *)reader;
    remove_investigation_time(parser->incident, parser->offset_ns);
    return mark_correct_mitigations(parser);
}

bool incident_world_read(struct incident *incident, enum language language, struct text *error_text)
{
    static const char *const default_metrics[INCIDENT_LOSSES] = {"world.acked_lost", "world.failed",
                                                                 "world.dark"};
    size_t size = strlen(incident->world) * 2 + 2; /* Quoting may make words longer. */
    incident->script = xcalloc(size, 1);
    struct world_parser parser = {
        .reader = {.read_line = read_world_line, .finish = finish_mitigations},
        .incident = incident,
        .script = {.at = incident->script, .bytes = size}};
    for (unsigned i = 0; i < INCIDENT_LOSSES; i++)
        strcpy(incident->loss_metrics[i], default_metrics[i]);
    return incident_read_lines(incident, &parser.reader, language, error_text);
}
