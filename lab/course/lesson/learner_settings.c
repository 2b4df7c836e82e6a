/*
 * Applies the learner's own settings by finding where a script sets each one and rewriting the
 * value there.
 */
#include "lab/course/lesson/learner_settings.h"

#include <stdlib.h>
#include <string.h>

#include "lab/base/errors.h"

/* --- Offered settings ------------------------------------------------------------------------- */

static const struct question *find_number_question(const struct lesson_text *text, uint32_t part)
{
    for (uint32_t i = 0; i < text->question_count; i++) {
        const struct question *question = &text->questions[i];
        if (question->part == part && question->form == QUESTION_NUMBER && question->answer[0])
            return question;
    }
    return NULL;
}

struct own own_of(const struct lesson_text *text, uint32_t part)
{
    static const char counts_option[] = "counts=";
    struct own settings = {0};
    struct text metric = TEXT(settings.metric);
    const struct lesson_part *explained = text->parts[STEP_EXPLAIN];
    const char *name = text->parts[STEP_PREDICT][part].name;
    /* One explanation covers every act. */
    bool is_shared = text->part_count[STEP_EXPLAIN] == 1 && !explained[0].name[0];
    for (uint32_t i = 0; i < text->block_count[STEP_EXPLAIN]; i++) {
        const struct block *block = &text->blocks[STEP_EXPLAIN][i];
        if (block->kind == BLOCK_OWN &&
            (is_shared || strcmp(explained[block->part].name, name) == 0))
            settings.block = block;
    }
    const char *counts_value = settings.block ? strstr(settings.block->words, counts_option) : NULL;
    text_clear(&metric);
    if (counts_value) {
        counts_value += sizeof counts_option - 1;
        text_add_bytes(&metric, counts_value, strcspn(counts_value, " "));
    } else if (settings.block && (settings.question = find_number_question(text, part))) {
        text_add(&metric, settings.question->answer);
    }
    return settings;
}

/* --- Parsing a command ------------------------------------------------------------------------ */

/* A script line that assigns settings, with the component that receives them and the index of
 * the first setting. */
struct assignment {
    struct command command;
    char owner[2 * NAME_BYTES];
    unsigned first;
};

/* Finds the start of the command after prefixes such as `at 20s`. Returns false for a variant's
 * command, because the lesson compares those settings. */
static bool find_command_start(const struct command *command, unsigned *word)
{
    static const char *const time_prefixes[] = {"at", "after", "every"};
    for (*word = 0; *word < command->count;) {
        const char *current = command_word(command, *word);
        bool timed = false;
        for (size_t i = 0; i < sizeof time_prefixes / sizeof *time_prefixes; i++)
            timed = timed || strcmp(current, time_prefixes[i]) == 0;
        if (strcmp(current, "variant") == 0 || (*current && current[strlen(current) - 1] == ':'))
            return false;
        if (!timed)
            return true;
        *word += 2;
    }
    return false;
}

static void set_assignment_owner(struct assignment *assignment, const char *a, size_t bytes,
                                 const char *b)
{
    text_printf(&TEXT(assignment->owner), "%.*s%s%s", (int)bytes, a, b ? "~" : "", b ? b : "");
}

/* Accepts these forms: network k=v | machine NAME k=v | add KIND NAME on M k=v | link A B k=v |
 * set NAME k=v | set NAME.k=v */
static bool parse_assignment(struct assignment *assignment, const char *line)
{
    struct error error;
    unsigned at;
    const struct command *command = &assignment->command;
    if (!language_split(&assignment->command, line, 0, &error) || !find_command_start(command, &at))
        return false;
    const char *verb = command_word(command, at), *name = command_word(command, at + 1);
    const char *other = command_word(command, at + 2), *dot = strchr(name, '.');
    assignment->first = at + 2;
    if (strcmp(verb, "network") == 0) {
        set_assignment_owner(assignment, verb, strlen(verb), NULL);
        assignment->first = at + 1;
    } else if (strcmp(verb, "add") == 0) {
        set_assignment_owner(assignment, other, strlen(other), NULL);
    } else if (strcmp(verb, "link") == 0) {
        set_assignment_owner(assignment, name, strlen(name), other);
    } else if (strcmp(verb, "set") == 0 && dot && strchr(name, '=')) {
        set_assignment_owner(assignment, name, (size_t)(dot - name), NULL);
        assignment->first = at + 1;
    } else if (strcmp(verb, "set") == 0 || strcmp(verb, "machine") == 0) {
        set_assignment_owner(assignment, name, strlen(name), NULL);
    } else {
        return false;
    }
    return true;
}

/* Finds the word that assigns this setting. `value` receives the offset of the value in that
 * word. */
static bool find_assigned_word(const struct assignment *assignment, const char *owner,
                               const char *key, size_t bytes, unsigned *word, size_t *value)
{
    if (strcmp(assignment->owner, owner) != 0)
        return false;
    for (unsigned i = assignment->first; i < assignment->command.count; i++) {
        const char *current = command_word(&assignment->command, i);
        size_t owner_length = strlen(owner);
        size_t skip = strncmp(current, owner, owner_length) == 0 && current[owner_length] == '.'
                          ? owner_length + 1
                          : 0;
        if (strncmp(current + skip, key, bytes) != 0 || current[skip + bytes] != '=')
            continue;
        *word = i;
        *value = skip + bytes + 1;
        return true;
    }
    return false;
}

/* --- Rewriting a script ----------------------------------------------------------------------- */

struct script_span {
    /* The offset and length of a script line. `bytes` is 0 if no line assigns the setting. */
    size_t offset, bytes;
};

static void line_copy(char to[COMMAND_BYTES], const char *line, size_t bytes)
{
    struct text text = {to, COMMAND_BYTES, 0, false};
    text_clear(&text);
    text_add_bytes(&text, line, bytes);
}

/* Returns the last line that assigns the setting. A later rate of zero is skipped, because it
 * only ends the load and is not the value that the lesson is about. */
static struct script_span find_assignment_line(const char *script, const char *owner,
                                               const char *key, size_t key_bytes,
                                               struct assignment *found)
{
    struct script_span line_span = {0, 0};
    for (size_t at = 0; script[at];) {
        size_t bytes = strcspn(script + at, "\n"), value;
        char line[COMMAND_BYTES];
        struct assignment assignment;
        unsigned word;
        line_copy(line, script + at, bytes);
        if (parse_assignment(&assignment, line) &&
            find_assigned_word(&assignment, owner, key, key_bytes, &word, &value) &&
            !(line_span.bytes &&
              strncmp(command_word(&assignment.command, word) + value, "0/", 2) == 0)) {
            line_span = (struct script_span){at, bytes};
            *found = assignment;
        }
        at += bytes + (script[at + bytes] == '\n');
    }
    return line_span;
}

/* Appends the command with the value of one word replaced. */
static void append_changed_assignment(struct text *to, const struct assignment *assignment,
                                      unsigned word, size_t key, const char *value)
{
    char buffer[COMMAND_BYTES];
    struct command word_command;
    for (unsigned i = 0; i < assignment->command.count; i++) {
        struct text text = TEXT(buffer);
        text_add_bytes(&text, command_word(&assignment->command, i),
                       i == word ? key : strlen(command_word(&assignment->command, i)));
        text_add(&text, i == word ? value : "");
        command_of(&word_command, buffer, (const char *)NULL);
        text_add(to, i ? " " : "");
        language_join(to, &word_command);
    }
}

/* Returns a copy of the script with one setting changed, and frees the original. */
static char *replace_script_setting(char *script, const char *owner, const char *key,
                                    size_t key_bytes, const char *value)
{
    struct assignment assignment;
    struct script_span line_span = find_assignment_line(script, owner, key, key_bytes, &assignment);
    size_t size = strlen(script) + 2 * COMMAND_BYTES, built = lesson_script_built(script);
    size_t before = line_span.bytes ? line_span.offset : built, from = 0;
    unsigned word = 0;
    char *changed = malloc(size);
    struct text to = {changed, size, 0, false};
    if (!changed) {
        free(script);
        return NULL;
    }
    text_clear(&to);
    text_add_bytes(&to, script, before);
    if (line_span.bytes) {
        find_assigned_word(&assignment, owner, key, key_bytes, &word, &from);
        append_changed_assignment(&to, &assignment, word, from, value);
    } else {
        char pair[COMMAND_BYTES];
        struct text pair_text = TEXT(pair);
        struct command set;
        text_add_bytes(&pair_text, key, key_bytes + 1);
        text_add(&pair_text, value);
        command_of(&set, "set", owner, pair, (const char *)NULL);
        language_join(&to, &set);
        text_add_char(&to, '\n');
    }
    text_add(&to, script + before + line_span.bytes);
    free(script);
    return changed;
}

const char *learner_settings_next_command(const char *line, char *command, size_t bytes)
{
    struct text to = {command, bytes, 0, false};
    bool quoted = false;
    const char *end = line;
    for (; *end && (quoted || *end != ';'); end++)
        quoted = quoted != (*end == '"');
    text_clear(&to);
    text_add_bytes(&to, line, (size_t)(end - line));
    return *end ? end + 1 : NULL;
}

/* Returns a copy of the script with the values from the learner's line. Each replaces the
 * script's last assignment, or else is set before anything happens. Returns NULL if allocation
 * fails. The caller frees the result. */
static char *apply_settings_to_script(const char *script, const char *line)
{
    char command[COMMAND_BYTES], *changed = strdup(script);
    struct assignment assignment;
    while (line && changed) {
        line = learner_settings_next_command(line, command, sizeof command);
        if (!parse_assignment(&assignment, command))
            continue;
        for (unsigned i = assignment.first; changed && i < assignment.command.count; i++) {
            const char *pair = command_word(&assignment.command, i), *equals = strchr(pair, '=');
            const char *dot = strchr(pair, '.');
            const char *key = dot && dot < equals ? dot + 1 : pair;
            if (equals)
                changed = replace_script_setting(changed, assignment.owner, key,
                                                 (size_t)(equals - key), equals + 1);
        }
    }
    return changed;
}

/* --- The editable line ------------------------------------------------------------------------ */

/* Appends the setting's value as the script assigns it, or else its value in the built world. */
static bool append_setting_value(const char *script, struct session *built, const char *owner,
                                 const char *key, struct text *to)
{
    struct assignment assignment;
    const struct world *world = session_variant(built, 0)->world;
    size_t value, bytes = strlen(key);
    unsigned word;
    if (find_assignment_line(script, owner, key, bytes, &assignment).bytes &&
        find_assigned_word(&assignment, owner, key, bytes, &word, &value)) {
        text_add(to, command_word(&assignment.command, word) + value);
        return true;
    }
    uint32_t id = component_find(world, owner);
    int row = id ? parameter_find(component_kind(world, id), key) : -1;
    if (row >= 0)
        parameter_add(to, world, &component_kind(world, id)->parameters[row],
                      parameter_get(world, id, (unsigned)row));
    return row >= 0;
}

/* Parses an offered setting such as "s1,s2,s3.quorum". The first component is shown, and the
 * others get the same value. */
static bool parse_offered_setting(const char *offered, char owner[2 * NAME_BYTES],
                                  const char **others, const char **key)
{
    const char *dot = strrchr(offered, '.');
    size_t first = strcspn(offered, ",.");
    struct text owner_text = {owner, 2 * NAME_BYTES, 0, false};
    text_clear(&owner_text);
    text_add_bytes(&owner_text, offered, first);
    *others = offered[first] == ',' ? offered + first + 1 : NULL;
    *key = dot ? dot + 1 : "";
    return dot != NULL && !strchr(offered, '=');
}

static void append_key_value(struct text *to, const char *key, const char *value)
{
    char pair[COMMAND_BYTES];
    struct command word_command;
    text_printf(&TEXT(pair), "%s=%s", key, value);
    if (!*value) { /* An empty value is conventionally written as save="". */
        text_printf(to, " %s\"\"", pair);
        return;
    }
    command_of(&word_command, pair, (const char *)NULL);
    text_add_char(to, ' ');
    language_join(to, &word_command);
}

bool own_line(const struct lesson_run *run, const struct own *settings, struct text *to,
              struct error *error)
{
    char owner[2 * NAME_BYTES], previous_owner[2 * NAME_BYTES] = "", value[COMMAND_BYTES];
    const char *others, *key;
    struct session *built = lesson_run_built(run, error);
    struct command names;
    bool known = built && language_split(&names, settings->block->words, 0, error);
    text_clear(to);
    for (unsigned i = 0; known && i < names.count; i++) {
        if (!parse_offered_setting(command_word(&names, i), owner, &others, &key))
            continue;
        known = append_setting_value(run->script, built, owner, key, &TEXT_CLEARED(value)) ||
                error_set(error, ERROR_LESSON_PLACE, 0, command_word(&names, i));
        /* Consecutive settings of one component share a `set` command. */
        if (strcmp(owner, previous_owner) != 0) {
            text_add(to, to->used ? "; set " : "set ");
            text_add(to, owner);
            memcpy(previous_owner, owner, sizeof previous_owner);
        }
        append_key_value(to, key, value);
    }
    session_close(built);
    return known;
}

/* Appends commands that give the other components the value of the one that is shown. */
static void append_other_components(const struct assignment *assignment, const char *offered,
                                    struct text *to)
{
    char owner[2 * NAME_BYTES], other[NAME_BYTES];
    const char *others, *key;
    unsigned word;
    size_t value;
    if (!parse_offered_setting(offered, owner, &others, &key) ||
        !find_assigned_word(assignment, owner, key, strlen(key), &word, &value))
        return;
    while (others && *others != '.') {
        size_t bytes = strcspn(others, ",.");
        text_add_bytes(&TEXT(other), others, bytes);
        text_printf(to, "; set %s", other);
        append_key_value(to, key, command_word(&assignment->command, word) + value);
        others += bytes + (others[bytes] == ',');
    }
}

static void line_expand(const struct own *settings, const char *line, struct text *to)
{
    struct command names;
    struct error error;
    text_clear(to);
    text_add(to, line);
    if (!language_split(&names, settings->block->words, 0, &error))
        return;
    while (line) {
        char command[COMMAND_BYTES];
        struct assignment assignment;
        line = learner_settings_next_command(line, command, sizeof command);
        for (unsigned i = 0; parse_assignment(&assignment, command) && i < names.count; i++)
            append_other_components(&assignment, command_word(&names, i), to);
    }
}

/* --- Running and measuring -------------------------------------------------------------------- */

/* Tries each command in the lesson's built world, so that an error is reported at its column in
 * the learner's line. */
static bool validate_line(const struct lesson_run *run, const char *line, struct error *error)
{
    struct session *built = lesson_run_built(run, error);
    const char *at = line;
    bool is_valid = built != NULL;
    while (is_valid && at) {
        char source[COMMAND_BYTES];
        struct command command;
        const char *next = learner_settings_next_command(at, source, sizeof source);
        is_valid = language_split(&command, source, 0, error);
        bool is_set_command = strcmp(command_word(&command, 0), "set") == 0;
        if (is_valid && command.count && !is_set_command)
            is_valid = error_set(error, ERROR_OWN_SETS, 0, command_word(&command, 0));
        else if (is_valid && command.count)
            is_valid = session_line(built, source, error);
        if (!is_valid)
            error->column = language_column(&command, error) + (uint32_t)(at - line);
        at = next;
    }
    session_close(built);
    return is_valid;
}

struct session *learner_settings_build(const struct lesson_run *run, const struct own *settings,
                                       const char *line, struct error *error)
{
    char full_line[COMMAND_BYTES];
    struct text expanded = TEXT(full_line);
    line_expand(settings, line, &expanded);
    if (!validate_line(run, full_line, error))
        return NULL;
    char *script = apply_settings_to_script(run->script, full_line);
    struct lesson_run modified = *run;
    modified.script = script ? script : "";
    modified.events_max = LEARNER_RUN_MAX_EVENTS;
    struct session *session = lesson_run_built(&modified, error);
    error->column = 0;
    free(script);
    return session;
}

bool learner_settings_measure(struct session *session, const struct own *settings,
                              struct value *measured, struct error *error)
{
    enum session_state state = session_state(session);
    if (state == SESSION_OVER)
        error_set(error, ERROR_OWN_NO_END, 0, NULL);
    else if (state == SESSION_FAILED)
        *error = *session_error(session);
    else if (settings->question ? lesson_count(session, settings->question, measured)
                                : lesson_place(session, settings->metric, measured) == TOLD_KNOWN)
        return true;
    else
        error_set(error, ERROR_LESSON_NO_VALUE, 0, settings->metric);
    error->column = 0;
    return false;
}
