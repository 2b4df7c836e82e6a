/*
 * Classifies each redis.conf line of one Redis server, and passes on the settings that are
 * simulated.
 */
#include <stdlib.h>
#include <string.h>

#include "lab/base/errors.h"
#include "lab/base/files/alloc.h"
#include "lab/base/files/grow.h"
#include "lab/base/words/utf8.h"
#include "lab/cli/batch.h"
#include "lab/tools/import/formats/redis/conf.h"
#include "lab/tools/import/common/line_reader.h"
#include "lab/tools/import/formats/redis/settings_internal.h"
#include "sim/engine/need.h"

#define MAX_NAME_SUGGESTIONS  1000u /* Limits the searches for a similar name, which are slow. */
#define MAX_COPIED_WORD_BYTES 200u

static const struct {
    const char *name;
    enum omission omission;
} directives[] = {
#define DIRECTIVE(name, about) {name, ABOUT_##about},
#include "lab/tools/import/formats/redis/directives.def"
};
enum { DIRECTIVES = sizeof directives / sizeof directives[0] };

/* These settings take any number of words. For the others, Redis accepts only a name and one
 * value. */
static const char *const lists[] = {"bind",
                                    "client-output-buffer-limit",
                                    "latency-tracking-info-percentiles",
                                    "loadmodule",
                                    "oom-score-adj-values",
                                    "rename-command",
                                    "replicaof",
                                    "save",
                                    "shutdown-on-sigint",
                                    "shutdown-on-sigterm",
                                    "slaveof",
                                    "user"};

bool setting_report_error(struct settings *settings, const struct command *command,
                          struct error *error)
{
    /* The word that an error quotes may be part of a password. */
    if ((error->id == ERROR_EXTRA_WORD || error->id == ERROR_CONF_COMMENT) &&
        import_has(command_word(command, 0), "pass|masterauth"))
        snprintf(error->arguments[0], sizeof error->arguments[0], "...");
    import_report_error(settings->import, command->line, language_column(command, error), error);
    return false;
}

/* --- Names ------------------------------------------------------------------------------------ */

/* Looks up a simulated setting by its current or its former name. */
static bool find_simulated_setting(struct entry *entry, const char *name)
{
    for (int i = 0; i < STORE_PARAMETERS; i++)
        if (store_is_redis_setting((unsigned)i) && strcmp(store_parameters[i].name, name) == 0) {
            entry->row = (int16_t)i;
            entry->name = store_parameters[i].name;
            return true;
        }
    for (const struct old_name *old = store_old_names; old->name; old++)
        if (strcmp(old->name, name) == 0) {
            entry->row = (int16_t)old->parameter;
            entry->name = old->name;
            return true;
        }
    return false;
}

static int find_directive(const char *name)
{
    for (int i = 0; i < DIRECTIVES; i++)
        if (strcmp(directives[i].name, name) == 0)
            return i;
    return -1;
}

static void find_nearest_name(struct settings *settings, struct entry *entry, const char *name)
{
    unsigned distance = 99;
    if (settings->suggestion_count++ >= MAX_NAME_SUGGESTIONS)
        return;
    for (int i = 0; i < DIRECTIVES; i++)
        nearest_try(name, directives[i].name, &entry->detail, &distance);
    for (unsigned i = 0; i < STORE_PARAMETERS; i++)
        nearest_try(name, store_parameters[i].name, &entry->detail, &distance);
}

/* Returns whether the line makes this server a replica. The file cannot identify which simulated
 * server its master is. */
static bool is_replica_directive(const struct command *command, const struct entry *entry)
{
    return entry->row == STORE_REPLICAOF && !(text_same_key(command_word(command, 1), "no") &&
                                              text_same_key(command_word(command, 2), "one"));
}

char *setting_copy_text(const char *text)
{
    size_t bytes = utf8_character_start(text, strnlen(text, MAX_COPIED_WORD_BYTES));
    char *copy = xstrndup(text, bytes);
    for (char *at = copy; *at; at++)
        if ((unsigned char)*at < ' ' || *at == 0x7F)
            *at = '?';
    return copy;
}

static void classify_setting_name(struct settings *settings, struct entry *entry,
                                  const struct command *command)
{
    const char *name = command_word(command, 0);
    bool is_simulated = find_simulated_setting(entry, name);
    int directive_index = is_simulated ? -1 : find_directive(name);
    entry->outcome = LINE_IMPORTED;
    if (is_simulated && entry->row == STORE_REPLICAOF) {
        entry->outcome =
            is_replica_directive(command, entry) ? LINE_NOT_SIMULATED : LINE_IS_DEFAULT;
        entry->omission = ABOUT_HOST;
        entry->row = -1;
    } else if (is_simulated && entry->row == STORE_PORT && command_word_is(command, 1, "0")) {
        entry->outcome =
            LINE_NOT_SIMULATED; /* With port 0, clients connect through TLS or a Unix socket. */
        entry->omission = ABOUT_CONNECTIONS;
        entry->row = -1;
    } else if (directive_index >= 0) {
        entry->outcome = LINE_NOT_SIMULATED;
        entry->omission = (uint8_t)directives[directive_index].omission;
        entry->name = directives[directive_index].name;
    } else if (!is_simulated) {
        entry->outcome = LINE_UNKNOWN_NAME;
        /* An included file could be any file, so none of its text may appear in the world. */
        entry->name = entry->owned_text = setting_copy_text(settings->depth > 0 ? "?" : name);
        find_nearest_name(settings, entry, name);
    }
    settings->known_count += entry->outcome != LINE_UNKNOWN_NAME;
}

const char *setting_omission_reason(const char *name, enum language language)
{
    static const char *const reasons[][LANGUAGES] = {
#define ABOUT(id, en, ko) {en, ko},
#include "lab/tools/import/formats/redis/directives.def"
    };
    int directive_index = find_directive(name);
    return directive_index < 0 ? NULL : reasons[directives[directive_index].omission][language];
}

/* --- Parsing a line --------------------------------------------------------------------------- */

struct entry *setting_reserve_entry(struct settings *settings)
{
    settings->entries = array_grow(settings->entries, settings->count, &settings->capacity,
                                   sizeof *settings->entries);
    return &settings->entries[settings->count];
}

static bool is_list(const char *name)
{
    for (size_t i = 0; i < sizeof lists / sizeof lists[0]; i++)
        if (strcmp(lists[i], name) == 0)
            return true;
    return false;
}

/* Rejects a comment after a value, which Redis would read as another value. */
static bool reject_trailing_comment(struct settings *settings, const struct command *command)
{
    struct error error;
    for (uint16_t i = 2; i < command->count; i++) {
        if (command->words[i].quoted || command_word(command, i)[0] != '#')
            continue;
        error_set(&error, ERROR_CONF_COMMENT, i, command_word(command, i));
        return !setting_report_error(settings, command, &error);
    }
    return false;
}

static bool validate_setting_words(struct settings *settings, const struct command *command)
{
    const char *name = command_word(command, 0);
    char usage[SETTING_BYTES + 16];
    struct error error;
    if (strcmp(name, "user") == 0 || strcmp(name, "loadmodule") == 0)
        return true; /* In these lines, # may start a password hash. */
    if (reject_trailing_comment(settings, command))
        return false;
    text_printf(&TEXT(usage), "%s VALUE", name);
    return is_list(name) || need_count(command, 2, 2, usage, &error) ||
           setting_report_error(settings, command, &error);
}

/* Copies the line with each placeholder such as ${NAME:-1gb} replaced by its default. Returns
 * false if one has no default. */
static bool fill_placeholders(struct command *filled, const struct command *command)
{
    *filled = *command;
    filled->used = 0;
    for (unsigned i = 0; i < command->count; i++) {
        char default_value[64];
        const char *word = command_word(command, i);
        if (i > 0 && import_placeholder(word, default_value)) {
            if (!default_value[0])
                return false;
            word = default_value; /* The default is shorter, so it fits. */
        }
        filled->words[i].start = filled->used;
        memmove(filled->bytes + filled->used, word, strlen(word) + 1);
        filled->used = (uint16_t)(filled->used + strlen(word) + 1);
    }
    return true;
}

/* `is_complete` is false if the line had too many words to store. That is an error only if the
 * setting is simulated. */
static void add_setting_entry(struct settings *settings, const struct command *command,
                              bool is_complete)
{
    struct entry *entry = setting_reserve_entry(settings);
    struct command filled;
    struct directive directive = {&filled, entry, settings->count};
    struct error error;
    *entry = (struct entry){.line = command->line, .row = -1, .file = (uint16_t)settings->file};
    classify_setting_name(settings, entry, command);
    settings->count++;
    if (entry->outcome == LINE_UNKNOWN_NAME)
        return;
    bool is_set = is_complete && fill_placeholders(&filled, command);
    if (command->count > 1 && strcmp(entry->name, "dir") == 0)
        text_add(&TEXT_CLEARED(settings->directory), command_word(is_set ? &filled : command, 1));
    if (command->count > 1 && strcmp(entry->name, "port") == 0) {
        settings->port = strtoul(command_word(command, 1), NULL, 10);
        settings->has_other_port |= settings->port == 0;
    }
    settings->has_other_port |= strcmp(entry->name, "tls-port") == 0;
    if (!is_complete && entry->row >= 0) {
        line_too_long(&error);
        setting_report_error(settings, command, &error);
    } else if (!is_set && entry->row >= 0) {
        entry->outcome = LINE_PLACEHOLDER;
        entry->row = -1;
    } else if (is_set && validate_setting_words(settings, command)) {
        if (entry->row >= 0)
            setting_apply(settings, &directive);
        else if (entry->omission == ABOUT_INCLUDE && entry->outcome == LINE_NOT_SIMULATED)
            settings_parse_include(settings, &directive);
    }
}

void settings_parse_words(struct settings *settings, const struct command *words)
{
    if (words->count > 0)
        add_setting_entry(settings, words, true);
}

void settings_parse_line(struct settings *settings, const char *line, size_t bytes, uint32_t number)
{
    struct command command;
    struct error error;
    bool is_complete = conf_split(&command, line, bytes, number, &error);
    if (!is_complete && error.id != ERROR_LINE_TOO_LONG)
        import_report_error(settings->import, number, error.column, &error);
    else if (command.count > 0)
        add_setting_entry(settings, &command, is_complete);
}

/* --- Finishing, opening and closing ----------------------------------------------------------- */

void settings_end(struct settings *settings)
{
    for (int row = 0; row < STORE_PARAMETERS; row++)
        setting_detect_default(settings, row);
    if (settings->import->error_count == 0)
        settings_report_skipped(settings);
}

void settings_mark_complete_dump(struct settings *settings)
{
    settings->is_complete_dump = true;
}

const char *settings_directory(const struct settings *settings)
{
    return settings->directory;
}

unsigned long settings_port(const struct settings *settings, unsigned long default_port)
{
    if (settings->has_other_port)
        return 0;
    return settings->port != 0 ? settings->port : default_port;
}

uint32_t settings_known_count(const struct settings *settings)
{
    return settings->known_count;
}

static bool run_world_line(struct settings *settings, const char *option, const char *line)
{
    struct error error;
    if (session_line(settings->session, line, &error))
        return true;
    error.column = 1; /* The error is in the option's value. */
    batch_error(option, NULL, &error, settings->import->language);
    settings->import->error_count++;
    return false;
}

/* Creates the host and a stopped Redis server with the configured names. */
static bool create_validation_world(struct settings *settings)
{
    char on[256], add[256], kill[256];
    snprintf(on, sizeof on, "machine %s", settings->machine);
    snprintf(add, sizeof add, "add store %s on %s", settings->name, settings->machine);
    snprintf(kill, sizeof kill, "kill %s", settings->name);
    return run_world_line(settings, "--on", on) && run_world_line(settings, "--name", add) &&
           run_world_line(settings, "--name", kill);
}

struct settings *settings_open(struct import *import, const char *name, const char *machine)
{
    struct error error;
    struct session_options options = {.language = import->language};
    struct settings *settings = xcalloc(1, sizeof *settings);
    settings->import = import;
    settings->name = name ? name : import->name ? import->name : "cache";
    settings->machine = machine ? machine : import->machine ? import->machine : "redis-1";
    settings_file_add(settings, import->file);
    settings->session = session_open("", 0, &options, &error);
    if (settings->session && create_validation_world(settings))
        return settings;
    if (!settings->session)
        import_report_error(import, 1, 1, &error);
    settings_close(settings);
    return NULL;
}

void settings_close(struct settings *settings)
{
    session_close(settings->session);
    for (uint32_t i = 0; i < settings->count; i++)
        free(settings->entries[i].owned_text);
    for (uint32_t i = 0; i < settings->file_count; i++)
        free(settings->files[i]);
    free(settings->files);
    free(settings->entries);
    free(settings);
}
