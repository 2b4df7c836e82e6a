/*
 * Checks that a learner's commands configure the system and leave the scenario alone.
 *
 * Settings, components and code are always allowed at 0 s. Any other command, and any scheduled
 * one, could cancel or pre-empt the fault, so it must resemble a command of the lesson's options.
 */
#include <string.h>
#include <strings.h>

#include "lab/modes/lesson/fix/table.h"
#include "lab/session/language/script.h"
#include "sim/engine/minmax.h"
#include "sim/net/sql.h"

#define MIN_REACTION_NS SECOND_NS /* A sooner command cannot be a reaction to the fault. */

struct command_rules {
    const struct fix_table *table;
    const struct world *original;
    uint64_t fault_ns;    /* The time of the first fault. */
    uint64_t reaction_ns; /* The earliest time at which an option reacts to that fault. */
};

static bool command_rules_is_scheduled(const struct script_line *line)
{
    return line->timing != TIMING_NOW && line->time_ns != 0;
}

/* --- Commands that are always allowed --------------------------------------------------------- */

static bool command_rules_is_one_of(const char *word, const char *const *words)
{
    for (; *words; words++)
        if (strcasecmp(word, *words) == 0)
            return true;
    return false;
}

/* An admin tool may change settings, but not the data from which the scenario starts. */
static bool command_rules_tells_setting(const struct world *original, const struct command *command)
{
    static const char *const redis[] = {"CONFIG", "CLUSTER", "ACL", "REPLICAOF", NULL};
    static const char *const sql[] = {"SET ", "ALTER SYSTEM ", "CREATE INDEX ", NULL};
    const uint32_t id = component_find(original, command_word(command, 1));
    if (id && component_at(original, id)->kind == KIND_STORE)
        return command_rules_is_one_of(command_word(command, 2), redis);
    if (!id || !sql_is_database(component_at(original, id)->kind))
        return true;

    char statement[COMMAND_BYTES] = "";
    for (unsigned i = 2; i < command->count; i++)
        text_printf(&(struct text){statement, sizeof statement, strlen(statement), false}, "%s ",
                    command_word(command, i));
    for (const char *const *start = sql; *start; start++)
        if (strncasecmp(statement, *start, strlen(*start)) == 0)
            return true;
    return false;
}

static bool command_rules_configures(const struct world *original, const struct script_line *line)
{
    const struct verb *verb = verb_find(command_word(&line->command, 0));
    if (!verb || line->variant[0])
        return false;
    if (verb->effect == EFFECT_ADMIN)
        return command_rules_tells_setting(original, &line->command);
    if (script_line_is(line,
                       "restart")) /* It applies a setting, unless `after` makes it an outage. */
        return line->command.count <= 3;
    return verb->effect == EFFECT_BUILD || list_has("deploy dump base-backup", verb->name);
}

/* --- Commands that resemble an option --------------------------------------------------------- */

static bool command_rules_is_event_target(const struct fix_table *table, const char *name)
{
    for (uint32_t i = 0; i < table->event_count; i++)
        if (strcmp(table->events[i].target, name) == 0)
            return true;
    return false;
}

/* A learner may name new components freely, and may configure a peer of an option's target. */
static bool command_rules_has_similar_target(const struct command_rules *rules,
                                             const struct script_line *typed, const char *offered)
{
    const char *target = command_word(&typed->command, 1);
    if (strcmp(target, offered) == 0)
        return true;
    if (script_line_is(typed, "set") || script_line_is(typed, "tell"))
        return !command_rules_is_event_target(rules->table, target) &&
               !command_rules_is_event_target(rules->table, offered);
    return !component_find(rules->original, target) && !component_find(rules->original, offered);
}

static unsigned command_rules_count_operands(const struct command *command)
{
    unsigned count = 0;
    for (unsigned i = 1; i < command->count; i++)
        count += !strchr(command_word(command, i), '=');
    return count;
}

static bool command_rules_has_same_action(const struct script_line *typed,
                                          const struct command *offered)
{
    const struct command *command = &typed->command;
    if (!script_line_is(typed, command_word(offered, 0)))
        return false;
    if (script_line_is(typed, "tell"))
        return strcasecmp(command_word(command, 2), command_word(offered, 2)) == 0;

    if (!script_line_is(typed, "set")) /* Another operand could name another table. */
        return command_rules_count_operands(command) == command_rules_count_operands(offered);

    for (unsigned i = 2; i < command->count; i++) {
        char key[2 * NAME_BYTES] = "";
        const char *word = command_word(command, i);
        text_add_bytes(&TEXT(key), word, strcspn(word, "="));
        if (!command_value_of(offered, key))
            return false;
    }
    return true;
}

/* A preparation stays before the fault, and nobody reacts sooner than the quickest option. */
static bool command_rules_has_similar_time(const struct command_rules *rules,
                                           const struct script_line *typed,
                                           const struct script_line *offered)
{
    if (!command_rules_is_scheduled(offered))
        return !command_rules_is_scheduled(typed);
    if (offered->timing == TIMING_EVERY)
        return typed->timing == TIMING_EVERY;
    if (offered->time_ns < rules->fault_ns)
        return typed->timing != TIMING_EVERY && typed->time_ns < rules->fault_ns;
    if (command_effect(&typed->command) == EFFECT_CHANGE) /* A retry needs no reaction time. */
        return typed->time_ns > rules->fault_ns;
    return typed->timing != TIMING_EVERY && typed->time_ns >= rules->reaction_ns;
}

static bool command_rules_resembles_option(const struct command_rules *rules,
                                           const struct script_line *typed)
{
    for (struct offered_command offer = {0}; offers_next_command(rules->table, &offer);) {
        const struct script_line *offered = &offer.line;
        if (!typed->variant[0] == !offered->variant[0] &&
            command_rules_has_same_action(typed, &offered->command) &&
            command_rules_has_similar_target(rules, typed, command_word(&offered->command, 1)) &&
            command_rules_has_similar_time(rules, typed, offered))
            return true;
    }
    return false;
}

/* --- `fixed` lines ---------------------------------------------------------------------------- */

/* An admin tool's command may be one quoted word, as in "SET GLOBAL wait_timeout=4". */
static bool command_rules_mentions(const char *words, const char *parameter)
{
    for (size_t length; *words; words += length + (words[length] != 0)) {
        length = strcspn(words, " =.");
        if (length == strlen(parameter) && strncasecmp(words, parameter, length) == 0)
            return true;
    }
    return false;
}

/* `name` is a component, or one of its parameters as NAME.PARAMETER. */
static bool command_rules_changes(const struct world *original, const struct script_line *line,
                                  const char *name)
{
    const char *target = command_word(&line->command, 1), *dot = strchr(name, '.');
    const size_t length = strcspn(name, ".");
    if (strcspn(target, ".") != length || strncmp(target, name, length) != 0)
        return false;
    if (!dot || script_line_is(line, "remove"))
        return true;

    for (struct assignment assigned = {0}; assignment_next(&assigned, original, &line->command);)
        if ((int)assigned.parameter ==
            parameter_find(component_kind(original, assigned.id), dot + 1))
            return true;
    for (unsigned word = 1; script_line_is(line, "tell") && word < line->command.count; word++)
        if (command_rules_mentions(command_word(&line->command, word), dot + 1))
            return true;
    return false;
}

static bool command_rules_find_fixed(const struct command_rules *rules,
                                     const struct script_line *line, struct text *culprit)
{
    for (char *const *fixed = rules->table->fixed; *fixed; fixed++) {
        struct command names;
        language_split(&names, *fixed, 0, &(struct error){0});
        for (unsigned i = 0; i < names.count; i++)
            if (command_rules_changes(rules->original, line, command_word(&names, i))) {
                text_add(culprit, command_word(&names, i));
                return true;
            }
    }
    return false;
}

/* --- Checking --------------------------------------------------------------------------------- */

/* A scheduled load is the fault only in a scenario that has no other event. */
static void command_rules_find_times(struct command_rules *rules)
{
    uint64_t load_ns = TIME_NEVER;
    rules->fault_ns = rules->reaction_ns = TIME_NEVER;
    for (uint32_t i = 0; i < rules->table->event_count; i++) {
        const struct scenario_event *event = &rules->table->events[i];
        uint64_t *first_ns = event->is_load ? &load_ns : &rules->fault_ns;
        *first_ns = min_u64(*first_ns, event->time_ns);
    }
    if (rules->fault_ns == TIME_NEVER)
        rules->fault_ns = load_ns;

    for (struct offered_command offer = {0}; offers_next_command(rules->table, &offer);)
        if (offer.line.time_ns >= rules->fault_ns)
            rules->reaction_ns = min_u64(rules->reaction_ns, offer.line.time_ns);
}

/* A periodic job or a late reaction needs no foresight, but it could still just end the fault. */
static enum shortcut command_rules_classify(const struct command_rules *rules,
                                            const struct script_line *line)
{
    if (!command_rules_is_scheduled(line))
        return SHORTCUT_SCENARIO;
    if (line->timing == TIMING_EVERY || line->time_ns >= rules->reaction_ns ||
        (line->time_ns > rules->fault_ns && line->time_ns - rules->fault_ns >= MIN_REACTION_NS))
        return SHORTCUT_UNJUDGED;
    return SHORTCUT_TIMING;
}

void command_rules_add_similar(struct text *out, const struct fix_table *table, const char *command)
{
    struct script_line typed;
    if (!script_parse_line(&typed, command))
        return;

    for (struct offered_command offer = {0}; !out->used && offers_next_command(table, &offer);)
        if (command_rules_is_scheduled(&offer.line) &&
            script_line_is(&typed, command_word(&offer.line.command, 0)))
            text_add(out, offer.text);
}

enum shortcut command_rules_check(const struct fix_table *table, const struct world *original,
                                  const char *commands, struct text *culprit)
{
    struct command_rules rules = {.table = table, .original = original};
    char text[COMMAND_BYTES];
    struct script_line line;
    command_rules_find_times(&rules);

    while (lesson_next_command(&commands, TEXT(text))) {
        if (!script_parse_line(&line, text) || offers_have_command(table, text) ||
            list_has("expect print show report", command_word(&line.command, 0)))
            continue;
        if (command_rules_find_fixed(&rules, &line, culprit))
            return SHORTCUT_FIXED;

        const bool is_scheduled = command_rules_is_scheduled(&line);
        if ((!is_scheduled && command_rules_configures(original, &line)) ||
            command_rules_resembles_option(&rules, &line))
            continue;
        text_add(culprit, text);
        return command_rules_classify(&rules, &line);
    }
    return SHORTCUT_NONE;
}
