/*
 * Checks the world lines of an experiment file for commands that would make its table misleading:
 * those that were meant for a single row, are ignored, or come too late.
 */
#include <string.h>

#include "lab/base/words/words.h"
#include "lab/course/experiment/loader.h"
#include "lab/session/language/chain.h"
#include "lab/session/language/commands.h"
#include "lab/session/language/script.h"
#include "lab/session/session.h"
#include "sim/engine/minmax.h"

bool loader_next_line(struct script_cursor *cursor, struct script_line *line)
{
    if (line_is_of_experiment(cursor->rest))
        return script_next_unsplit_line(cursor, line);
    return script_next_line(cursor, line);
}

bool loader_check_world_command(struct experiment_loader *loader, const char *source,
                                bool is_in_world)
{
    const char *name = command_word(&loader->command, 0);
    if (!name[0] || lab_command_find(name) || verb_find(name))
        return true;
    /* The screens and the manual say "fault" and "setting", but the file's keywords are `action`
     * and `control`. */
    if (word_listed(name, "fault setting"))
        return error_set(&loader->error, ERROR_UNKNOWN_COMMAND, 0, name,
                         strcmp(name, "fault") == 0 ? "action" : "control");
    if (!is_in_world || command_check(&loader->command, 0, false, &loader->error))
        return true;
    /* A session also recognizes the usual causes, such as a route's step without indentation. */
    const struct session_options options = {.file = loader->experiment->path};
    struct error error = {0};
    session_close(session_open(source, strlen(source), &options, &error));
    if (error.id) {
        loader->error = error;
        loader->command.line = error.line;
    }
    return false;
}

static void add_line_warning(struct experiment *experiment, const struct error_code *id,
                             uint32_t line, const char *argument)
{
    if (experiment->warning_count == EXPERIMENT_WARNINGS)
        return;
    struct error *warning = &experiment->warnings[experiment->warning_count++];
    error_set(warning, id, 0, argument);
    warning->line = line;
    warning->column = 1;
}

static bool line_changes_system(const struct script_line *line)
{
    const char *name = command_word(&line->command, 0);
    return !line_is_of_experiment(line->text) && !word_listed(name, "world seed") &&
           (verb_find(name) || word_listed(name, "ramp system"));
}

/* --- Commands below a value or an action ------------------------------------------------------ */

/* A value without commands shows the world as it is, so it cannot override a line of the world. */
static bool has_other_empty_value(const struct experiment *experiment, int control, int value)
{
    uint32_t values = bitset_of(value);
    for (int i = 0; i < experiment->command_count; i++)
        if (experiment->commands[i].control == control)
            values |= bitset_of(experiment->commands[i].value);
    return values != bitset_of(experiment->controls[control].value_count) - 1;
}

/* Such a command runs in every row. That may be intended if it is not indented, and it may be
 * harmless if every other value overrides it, so these two cases only get a warning. */
static bool check_detached_commands(struct experiment_loader *loader, const char *source,
                                    size_t world_bytes)
{
    struct experiment *experiment = loader->experiment;
    struct script_line line;
    int control = EXPERIMENT_NONE, value = EXPERIMENT_NONE;
    uint32_t owner_line = 0, owner_column = 0;
    bool is_action = false;
    for (struct script_cursor cursor = {.rest = source};
         loader_next_line(&cursor, &line) && (size_t)(line.text - source) < world_bytes;) {
        bool is_value = line_text_after(line.text, "value") || line_text_after(line.text, "typed");
        bool starts_owner = is_value || line_text_after(line.text, "action") ||
                            line_text_after(line.text, "action-repair");
        uint32_t column = 1 + (uint32_t)strspn(line.text, " \t");
        if (line_text_after(line.text, "control")) {
            control++;
            value = EXPERIMENT_NONE;
        }
        if (starts_owner) {
            value += is_value;
            is_action = !is_value;
            owner_column = column;
        }
        if (starts_owner || line_text_after(line.text, "also") ||
            line_text_after(line.text, "applies")) {
            owner_line = cursor.lines_read;
            continue;
        }
        if (!line.whole.count && !line_is_of_experiment(line.text))
            continue;
        bool is_indented = column > owner_column;
        bool is_detached = owner_line && line_changes_system(&line) &&
                           (is_indented || line.number == owner_line + 1);
        owner_line = 0;
        if (!is_detached)
            continue;
        const char *owner = is_action ? "action" : "value";
        if (is_indented && (is_action || has_other_empty_value(experiment, control, value))) {
            loader->command = line.whole;
            return error_set(&loader->error, ERROR_EXPLORE_DETACHED, 0, owner);
        }
        add_line_warning(experiment, ERROR_EXPLORE_DETACHED, line.number, owner);
    }
    return true;
}

/* --- Commands that a run would not reach ------------------------------------------------------ */

/* A file that has actions may legitimately contain other faults for `outage run`. */
static void warn_about_ignored_lines(struct experiment *experiment, const char *source)
{
    struct script_line line;
    bool is_after_run = false;
    bool has_no_actions = !experiment->action_count && !experiment_is_stepper(experiment);
    for (struct script_cursor cursor = {.rest = source}; loader_next_line(&cursor, &line);) {
        if (!line.command.count)
            continue;
        const char *name = command_get_declared_name(&line.command);
        is_after_run |= script_line_is(&line, "run");
        if (!is_after_run || !line_changes_system(&line) || script_line_is(&line, "tell"))
            continue;
        if (name[0]) {
            add_line_warning(experiment, ERROR_EXPLORE_ADDED_LATE, line.number, name);
        } else if (has_no_actions) {
            add_line_warning(experiment, ERROR_EXPLORE_IGNORED, line.number, NULL);
            has_no_actions = false;
        }
    }
}

uint64_t experiment_find_scheduled_ns(const struct command *line)
{
    struct command command;
    uint64_t last_ns = 0, time_ns;
    for (struct command_chain chain = {.line = line}; command_chain_next(&chain, &command);)
        if (word_listed(command_word(&command, 0), "at after every") &&
            value_parse(command_word(&command, 1), UNIT_DURATION, NULL, &time_ns,
                        &(struct error){0}))
            last_ns = max_u64(last_ns, time_ns);
    return last_ns;
}

static uint64_t find_fault_duration_ns(const struct command *command)
{
    const unsigned verb = word_listed(command_word(command, 0), "at after every") ? 2 : 0;
    const char *duration = command_value_of(command, "for");
    uint64_t duration_ns = 0;
    if (word_listed(command_word(command, verb), "add set alert route edit tell"))
        return 0;
    for (unsigned i = verb + 1; i + 1 < command->count; i++)
        if (strcmp(command_word(command, i), "for") == 0)
            duration = command_word(command, i + 1);
    return duration && value_parse(duration, UNIT_DURATION, NULL, &duration_ns, &(struct error){0})
               ? duration_ns
               : 0;
}

uint64_t experiment_find_fault_end_ns(const struct command *line)
{
    struct command command;
    uint64_t end_ns = 0;
    for (struct command_chain chain = {.line = line}; command_chain_next(&chain, &command);)
        if (find_fault_duration_ns(&command) != 0)
            end_ns = max_u64(end_ns, experiment_find_scheduled_ns(&command) +
                                         find_fault_duration_ns(&command));
    return end_ns;
}

static void cover_scheduled_line(struct experiment *experiment, const struct command *line)
{
    uint64_t time_ns = experiment_find_scheduled_ns(line);
    if (time_ns <= experiment->length_ns)
        experiment->last_scheduled_ns = max_u64(experiment->last_scheduled_ns, time_ns);
}

/* Rows are comparable only if they have the same duration, so one value's scheduled command
 * extends all of them. */
static void cover_scheduled_commands(struct experiment *experiment)
{
    struct script_line line;
    for (struct script_cursor cursor = {.rest = experiment->world}; script_next(&cursor, &line);)
        cover_scheduled_line(experiment, &line.whole);
    for (int i = 0; i < experiment->command_count; i++) {
        const struct experiment_commands *commands = &experiment->commands[i];
        if (commands->action != EXPERIMENT_NONE || !script_parse_line(&line, commands->source))
            continue;
        command_tail(&line.command, &line.whole, commands->first_word);
        cover_scheduled_line(experiment, &line.command);
    }
}

bool loader_finish_world(struct experiment_loader *loader, const char *source, bool is_lesson_world)
{
    if (!check_detached_commands(loader, source, loader->world_bytes))
        return false;
    if (!is_lesson_world)
        warn_about_ignored_lines(loader->experiment, source);
    if (!loader->has_settle && !experiment_is_stepper(loader->experiment))
        cover_scheduled_commands(loader->experiment);
    return true;
}
