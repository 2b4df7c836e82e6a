/*
 * Merges the commands of a session into one line per component, and writes the lines in dependency
 * order.
 */
#include "lab/world_edit/world_writer.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "lab/world_edit/plan.h"
#include "lab/base/files/grow.h"
#include "lab/session/language/chain.h"
#include "lab/session/language/script.h"
#include "sim/pairs.h"

enum writing { UNWRITTEN, WRITING_IN_PROGRESS, WRITTEN };

struct entry {
    struct command command;
    unsigned name;           /* Index of the name, or 0 if the line creates no component. */
    unsigned pairs;          /* Index of the first key=value. */
    const struct kind *kind; /* NULL if the line creates no component. */
    bool removed; /* Removed, and written only if another entry cannot be created without it. */
    enum writing writing;
};

struct world_writer {
    struct entry *entries;
    uint32_t count, limit;
    /* `deferred` collects the settings that must wait until all components exist. */
    FILE *out, *late;
};

static bool command_verb_is(const struct command *command, const char *verbs_list)
{
    return list_has(verbs_list, command_word(command, 0));
}

bool command_builds(const struct command *command)
{
    return command_effect(command) == EFFECT_BUILD;
}

static struct entry *entry_named(const struct world_writer *writer, const char *name)
{
    for (uint32_t i = writer->count; i-- > 0;) {
        struct entry *entry = &writer->entries[i];
        if (entry->name && strcmp(command_word(&entry->command, entry->name), name) == 0)
            return entry;
    }
    return NULL;
}

/* --- Words and settings ----------------------------------------------------------------------- */

static bool word_push(struct command *command, const char *word)
{
    size_t bytes = strlen(word) + 1;
    if (command->count == COMMAND_WORDS || command->used + bytes > sizeof command->bytes)
        return false;
    bool empty = bytes > 1 && strchr(word, '=') == word + bytes - 2;
    command->words[command->count++] =
        (struct command_word){.start = command->used, .quoted = empty};
    memcpy(command->bytes + command->used, word, bytes);
    command->used = (uint16_t)(command->used + bytes);
    return true;
}

/* Whether the pair only unsets a parameter, so that a file can leave it out.  A preset would set
 * the parameter again. */
static bool is_omitted(const struct kind *kind, int row, const char *pair)
{
    for (const struct preset *preset = kind->presets; preset && preset->choice; preset++)
        if (preset->sets == row)
            return false;
    return row >= 0 && pair_unsets(&kind->parameters[row], pair);
}

/* Returns true if setting `pair` overrides the parameter `earlier`. For example, stack=tomcat
 * also sets maxThreads. */
static bool overrides(const struct kind *kind, const char *pair, int earlier)
{
    int row = parameter_of_pair(kind, pair);
    uint64_t choice;
    struct error error;
    if (row < 0 || earlier < 0 || row == earlier)
        return row >= 0 && row == earlier;
    if (kind == catalog[KIND_MACHINE] && strcmp(kind->parameters[row].name, "disk") == 0)
        return list_has("disk-bandwidth,fsync", kind->parameters[earlier].name);
    if (kind == catalog[KIND_CLIENT] && strcmp(kind->parameters[earlier].name, "interval") == 0)
        return strncmp(pair, "mode=", strlen("mode=")) == 0 && strcmp(pair, "mode=poll") != 0;
    for (const struct preset *preset = kind->presets; preset && preset->choice; preset++)
        if (preset->parameter == row && preset->sets == earlier &&
            value_parse(strchr(pair, '=') + 1, UNIT_CHOICE, kind->parameters[row].named, &choice,
                        &error) &&
            choice == preset->choice)
            return true;
    return false;
}

/* Merges the pairs of a `set` into the line that creates the component. Returns false if they do
 * not fit. */
static bool pairs_merge(struct entry *entry, const struct command *pairs)
{
    struct command merged = {0};
    bool fits = true;
    for (unsigned i = 0; i < entry->command.count; i++) {
        const char *word = command_word(&entry->command, i);
        bool stays = true;
        for (unsigned k = 0; k < pairs->count && i >= entry->pairs; k++)
            stays = stays && !overrides(entry->kind, command_word(pairs, k),
                                        parameter_of_pair(entry->kind, word));
        if (stays)
            word_push(&merged, word);
    }
    for (unsigned k = 0; k < pairs->count; k++) {
        const char *pair = command_word(pairs, k), *value = strchr(pair, '=');
        int row = parameter_of_pair(entry->kind, pair);
        const char *initial = row >= 0 ? entry->kind->parameters[row].initial : NULL;
        if (is_omitted(entry->kind, row, pair))
            continue;
        if (!value || value[1] || !initial || *initial) /* calls="" is the default. */
            fits = fits && word_push(&merged, pair);
    }
    if (fits)
        entry->command = merged;
    return fits;
}

/* --- Merging commands ------------------------------------------------------------------------- */

static struct entry *entry_new(struct world_writer *writer, const struct command *command)
{
    writer->entries =
        array_grow(writer->entries, writer->count, &writer->limit, sizeof *writer->entries);
    writer->entries[writer->count] = (struct entry){.command = *command};
    return &writer->entries[writer->count++];
}

static void fold_component(struct world_writer *writer, const struct command *command)
{
    bool added = command_verb_is(command, "add"), alert = command_verb_is(command, "alert");
    unsigned name = added ? 2 : 1;
    struct entry *entry = entry_named(writer, command_word(command, name));
    if (entry) /* The name is being reused. */
        entry->name = 0;
    entry = entry_new(writer, command);
    entry->name = name;
    entry->pairs = added ? 5 : command_verb_is(command, "machine") ? 2 : 3;
    entry->kind = catalog[alert                               ? KIND_ALERT
                          : command_verb_is(command, "route") ? KIND_ROUTE
                                                              : KIND_MACHINE];
    for (unsigned k = 1; k < KIND_COUNT && added; k++)
        if (kind_is_called(catalog[k], command_word(command, 1)))
            entry->kind = catalog[k];
}

/* Merges `set NAME key=value ...` or `set NAME.key=value ...`. Returns false if that is
 * impossible, as for a link or the network. */
static bool set_fold(struct world_writer *writer, const struct command *command)
{
    char name[NAME_BYTES];
    struct command pairs = {0};
    const char *first = command_word(command, 1);
    size_t bytes = strcspn(first, ".");
    snprintf(name, sizeof name, "%.*s", (int)bytes, first);
    struct entry *entry = entry_named(writer, name);
    if (first[bytes])
        word_push(&pairs, first + bytes + 1);
    for (unsigned i = 2; i < command->count; i++)
        word_push(&pairs, command_word(command, i));
    return entry && strchr(command_word(&pairs, 0), '=') && pairs_merge(entry, &pairs);
}

/* Returns true if the name appears as a word or as part of one, such as a~b or cache.rate. */
static bool mentions(const struct command *command, const char *name)
{
    size_t bytes = strlen(name);
    for (unsigned i = 1; i < command->count; i++)
        for (const char *at = command_word(command, i); *at; at += *at != 0) {
            size_t piece = strcspn(at, "~.=,");
            if (piece == bytes && memcmp(at, name, bytes) == 0)
                return true;
            at += piece;
        }
    return false;
}

/* Marks a component as removed, together with the links and scheduled commands that mention it. */
static void remove_fold(struct world_writer *writer, const struct command *command)
{
    const char *name = command_word(command, 1);
    struct entry *part = entry_named(writer, name);
    if (!part) {
        entry_new(writer, command); /* This removes a link. */
        return;
    }
    part->removed = true;
    for (uint32_t i = 0; i < writer->count; i++) {
        struct entry *entry = &writer->entries[i];
        if (command_verb_is(&entry->command, "route,edit")
                ? strcmp(command_word(&entry->command, 1), name) == 0
                : !entry->kind && !command_verb_is(&entry->command, "cluster") &&
                      mentions(&entry->command, name))
            entry->removed = true;
    }
}

static void fold(struct world_writer *writer, const struct command *command)
{
    const struct entry *named = entry_named(writer, command_word(command, 1));
    if (command_verb_is(command, "machine,add,alert") ||
        (command_verb_is(command, "route") && (!named || named->removed)))
        fold_component(writer, command);
    else if (command_verb_is(command, "remove"))
        remove_fold(writer, command);
    else if (!command_verb_is(command, "world") &&
             !(command_verb_is(command, "set") && set_fold(writer, command)))
        entry_new(writer, command);
}

/* --- Writing ---------------------------------------------------------------------------------- */

static void line_write(FILE *out, const struct command *command)
{
    char line[2 * COMMAND_BYTES] = "";
    language_join(&TEXT(line), command);
    fprintf(out, "%s\n", line);
}

static void entry_write(struct world_writer *writer, struct entry *entry);

/* Writes the listed components first. Returns false if one of them depends on the entry being
 * written. A route's step never calls a client, so with `is_route_step` such a name is only a
 * variable. */
static bool list_write(struct world_writer *writer, const char *list, bool of_route)
{
    char name[NAME_BYTES];
    bool all_written = true;
    while (text_list_next(&list, name, sizeof name)) {
        name[strcspn(name, ":;\n")] = 0; /* Strip the share in a mix, or the end of a step. */
        struct entry *named = entry_named(writer, name);
        if (named && of_route && named->kind == catalog[KIND_CLIENT])
            continue;
        if (named)
            entry_write(writer, named);
        all_written = all_written && (!named || named->writing == WRITTEN);
    }
    return all_written;
}

static bool is_naming(const struct entry *entry, const char *pair)
{
    int row = parameter_of_pair(entry->kind, pair);
    if (row >= 0 && list_has("route,scheduled,references,history,history_route",
                             entry->kind->parameters[row].name))
        return true;
    for (const char *const *key = naming_keys; *key && row >= 0; key++)
        if (strcmp(entry->kind->parameters[row].name, *key) == 0)
            return true;
    return false;
}

/* Writes the components that a route's steps name. Returns false if one of them cannot be
 * written yet. */
static bool targets_write(struct world_writer *writer, struct entry *entry)
{
    unsigned name = entry->name;
    bool all_written = true;
    entry->name = 0; /* An item may have the name of its route. */
    for (unsigned i = 2; i < entry->command.count; i++)
        all_written = list_write(writer, command_word(&entry->command, i), true) && all_written;
    entry->name = name;
    return all_written;
}

static void entry_write(struct world_writer *writer, struct entry *entry)
{
    const struct command *command = &entry->command;
    if (entry->writing != UNWRITTEN ||
        (command_verb_is(command, "route,edit") && !targets_write(writer, entry)))
        return;
    /* On the heap, because the recursion is as deep as the dependencies. */
    struct command *line = calloc(1, sizeof *line);
    if (!line)
        abort();
    entry->writing = WRITING_IN_PROGRESS;
    if (command_verb_is(command, "add"))
        list_write(writer, command_word(command, 4), false);
    for (unsigned i = 0; i < command->count; i++) {
        const char *word = command_word(command, i), *value = strchr(word, '=');
        if (command_verb_is(command, "cluster") && i >= 2)
            list_write(writer, value ? value + 1 : word, false);
        if (entry->kind && i >= entry->pairs && value && is_naming(entry, word) &&
            !list_write(writer, value + 1, false))
            fprintf(writer->late, "set %s %s\n", command_word(command, entry->name), word);
        else
            word_push(line, word);
    }
    line_write(writer->out, line);
    free(line);
    entry->writing = WRITTEN;
}

static void entries_write(struct world_writer *writer, const char *verbs_list)
{
    for (uint32_t i = 0; i < writer->count; i++)
        if (!writer->entries[i].removed &&
            (!verbs_list || command_verb_is(&writer->entries[i].command, verbs_list)))
            entry_write(writer, &writer->entries[i]);
}

static void write_removals(const struct world_writer *writer, const char *verb)
{
    for (uint32_t i = 0; i < writer->count; i++) {
        const struct entry *entry = &writer->entries[i];
        if (entry->removed && entry->writing == WRITTEN && command_verb_is(&entry->command, verb))
            fprintf(writer->out, "remove %s\n", command_word(&entry->command, entry->name));
    }
}

static void watched_write(const struct world_writer *writer, const struct session *session)
{
    enum { EACH_LINE = 8 };
    unsigned count = 0;
    for (uint32_t i = 0; i < session_watched(session); i++) {
        char owner[NAME_BYTES];
        const char *metric = session_watched_name(session, i);
        snprintf(owner, sizeof owner, "%.*s", (int)strcspn(metric, "."), metric);
        const struct entry *entry = entry_named(writer, owner);
        if (entry ? entry->removed || (!entry->kind->own_metric &&
                                       metric_find(entry->kind, metric + strlen(owner) + 1) < 0)
                  : strcmp(owner, "world") != 0)
            continue;
        fprintf(writer->out, "%s %s",
                count == 0          ? "watch"
                : count % EACH_LINE ? ""
                                    : "\nwatch",
                metric);
        count++;
    }
    fputs(count ? "\n" : "", writer->out);
}

/* A variant's change can be several commands, joined with `&&`. */
static void chain_fold(struct world_writer *writer, const struct command *line)
{
    struct command part;
    for (struct command_chain chain = {.line = line}; command_chain_next(&chain, &part);)
        if (command_builds(&part))
            fold(writer, &part);
}

static void session_fold(struct world_writer *writer, struct session *session, uint32_t variant,
                         bool own)
{
    const char *name = session_variant(session, variant)->name;
    struct command command;
    struct input_history typed;
    bool building;
    for (uint32_t i = 0; session_file_line(session, variant, i, &command, &building); i++)
        if (building && command_verb_is(&command, "at,after,every,ramp,tell"))
            fold(writer, &command);
        else
            chain_fold(writer, &command);
    input_history_collect(&typed, session);
    for (uint32_t i = 0; i < typed.count; i++) {
        const struct input_history_line *line = &typed.lines[i];
        if (!line->of_guest && input_history_is_for(line, name) && (own || line->repeated))
            chain_fold(writer, &line->command);
    }
    input_history_release(&typed);
}

/* Returns the world text and frees the entries. `session` may be NULL. */
static char *world_writer_text(struct world_writer *writer, const struct session *session)
{
    char *text = NULL, *late = NULL;
    size_t bytes, late_bytes;
    writer->out = open_memstream(&text, &bytes);
    writer->late = open_memstream(&late, &late_bytes);
    if (!writer->out || !writer->late)
        abort();
    entries_write(writer, "seed,network");
    entries_write(writer, "machine");
    entries_write(writer, NULL);
    fclose(writer->late);
    fputs(late, writer->out);
    write_removals(writer, "route");
    write_removals(writer, "add");
    write_removals(writer, "machine");
    if (session)
        watched_write(writer, session);
    fclose(writer->out);
    free(late);
    free(writer->entries);
    return text;
}

char *world_writer_write(struct session *session, uint32_t variant, bool own)
{
    struct world_writer writer = {0};
    session_fold(&writer, session, variant, own);
    return world_writer_text(&writer, session);
}

static void lines_fold(struct world_writer *writer, const char *lines)
{
    struct script_line line;
    for (struct script_cursor cursor = {.rest = lines}; script_next(&cursor, &line);)
        if (command_builds(&line.whole))
            fold(writer, &line.whole);
}

char *world_writer_fold(const char *script, const char *more)
{
    struct world_writer writer = {0};
    lines_fold(&writer, script);
    lines_fold(&writer, more);
    return world_writer_text(&writer, NULL);
}

/* --- Replaying from the start ----------------------------------------------------------------- */

bool world_writer_replay(struct session *session, const struct input_history *typed,
                         const char *variant)
{
    bool same_key = false; /* Same keypress as the last replayed line. */
    uint32_t first = 0;
    for (uint32_t i = 0; i < typed->count; i++) {
        const struct input_history_line *line = &typed->lines[i];
        char words[2 * COMMAND_BYTES] = "";
        struct text text = TEXT(words);
        struct error error;
        bool forked = session_forked(session);
        same_key = same_key && line->joins;
        if (line->repeated || line->of_guest || !command_builds(&line->command) ||
            (!forked && !input_history_is_for(line, variant)))
            continue;
        if (forked && line->variant[0])
            text_printf(&text, "%s: ", line->variant);
        language_join(&text, &line->command);
        first = same_key ? first : typed_count(session);
        if (!session_line(session, words, &error))
            return false;
        input_history_join(session, first);
        same_key = true;
    }
    return true;
}
