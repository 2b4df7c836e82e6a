/*
 * Reads a redis.conf and the files that it includes. As in loadServerConfig, included lines apply
 * at the position of the `include`, so later lines override them.
 */
#include <errno.h>
#include <glob.h>
#include <stdlib.h>
#include <string.h>

#include "lab/base/errors.h"
#include "lab/base/files/alloc.h"
#include "lab/import/formats/redis/command_line.h"
#include "lab/import/formats/redis/settings_internal.h"
#include "lab/session/language/text_file.h"

#define DEPTH_MOST 16u   /* The maximum nesting of includes. */
#define FILES_MOST 1000u /* The maximum for one import. */

uint32_t settings_file_add(struct settings *settings, const char *path)
{
    settings->files = xrealloc(settings->files, (settings->file_count + 1) * sizeof(char *));
    settings->files[settings->file_count] = xstrdup(path);
    return settings->file_count++;
}

static void lines_take(struct settings *settings, const char *text)
{
    const char *at = text, *line;
    size_t bytes;
    for (uint32_t number = 1; (line = import_line(&at, &bytes)) != NULL; number++)
        settings_take(settings, line, bytes, number);
}

void settings_take_text(struct settings *settings, const char *text)
{
    settings->save_is_over = false;
    lines_take(settings, text);
}

void settings_take_inline(struct settings *settings, const char *text, struct source_line place)
{
    const char *outer = settings->import->file, *line;
    uint32_t file = settings->file;
    size_t bytes;
    settings->file = settings_file_add(settings, place.file);
    settings->import->file = place.file;
    settings->save_is_over = false;
    while ((line = import_line(&text, &bytes)) != NULL)
        settings_take(settings, line, bytes, place.line++);
    settings->file = file;
    settings->import->file = outer;
}

/* --- Includes --------------------------------------------------------------------------------- */

static bool too_many(struct settings *settings, const struct command *command)
{
    char words[12];
    struct error error;
    bool deep = settings->depth >= DEPTH_MOST;
    if (!deep && settings->file_count < FILES_MOST)
        return false;
    text_add_u64(&TEXT(words), deep ? DEPTH_MOST : FILES_MOST);
    error_set(&error, deep ? ERROR_CONF_DEEP : ERROR_CONF_FILES, 1, command_word(command, 1),
              words);
    return !setting_wrong(settings, command, &error);
}

static void file_take(struct settings *settings, const char *path, const struct command *command)
{
    struct import *import = settings->import;
    const char *outer = import->file;
    uint32_t file = settings->file;
    size_t bytes;
    struct error error;
    char *text = text_file_read(path, &bytes, &error);
    if (!text) {
        setting_wrong(settings, command, &error);
        return;
    }
    settings->file = settings_file_add(settings, path);
    import->file = settings->files[settings->file];
    settings->depth++;
    if (import_text_good(import, text, bytes))
        lines_take(settings, text);
    settings->depth--;
    settings->file = file;
    import->file = outer;
    free(text);
}

/* Parses all files that match a path, which may have wildcards. Returns false if there are none. */
static bool files_take(struct settings *settings, const char *path, const struct command *command)
{
    glob_t found;
    bool any = false;
    if (!strpbrk(path, "*?[")) {
        any = import_is_file(settings->import, path);
        if (any && !too_many(settings, command))
            file_take(settings, path, command);
        return any;
    }
    if (glob(path, 0, NULL, &found) != 0)
        return false;
    for (size_t i = 0; i < found.gl_pathc && settings->import->wrong == 0; i++) {
        if (!import_is_file(settings->import, found.gl_pathv[i]))
            continue;
        any = true;
        if (!too_many(settings, command))
            file_take(settings, found.gl_pathv[i], command);
    }
    globfree(&found);
    return any;
}

/* Resolves a relative path against the including file's folder. redis-server uses its working
 * directory, but such files are usually kept together. */
static bool beside_take(struct settings *settings, const char *path, const struct command *command)
{
    const char *file = settings->files[settings->file], *slash = strrchr(file, '/');
    char beside[4096];
    if (path[0] == '/' || !slash)
        return false;
    snprintf(beside, sizeof beside, "%.*s/%s", (int)(slash - file), file, path);
    return files_take(settings, beside, command);
}

void include_take(struct settings *settings, const struct directive *directive)
{
    const char *path = command_word(directive->command, 1);
    uint32_t index = directive->index;
    unsigned skipped_links = settings->import->skipped_links;
    settings->save_is_over = false;
    bool found = files_take(settings, path, directive->command) ||
                 beside_take(settings, path, directive->command);
    settings->save_is_over = true;
    /* A skipped symbolic link gets its own note. */
    found = found || settings->import->skipped_links != skipped_links;
    struct entry *entry = &settings->entries[index]; /* The array may have been reallocated. */
    entry->fate = found ? FATE_READ : FATE_MISSING;
    if (!found)
        entry->other = entry->own = setting_keep(path);
}

void settings_take_file(struct settings *settings, const struct flag *path)
{
    struct command command;
    struct error error;
    command_of(&command, path->words, (const char *)NULL);
    command.line = path->line;
    command.words[0].column = (uint16_t)(path->column < UINT16_MAX ? path->column : UINT16_MAX);
    settings->save_is_over = false;
    unsigned skipped_links = settings->import->skipped_links;
    if (files_take(settings, path->words, &command) ||
        beside_take(settings, path->words, &command) ||
        settings->import->skipped_links != skipped_links)
        return;
    if (settings->import->is_typed) {
        error_set(&error, ERROR_NO_FILE, 0, path->words, strerror(ENOENT));
        setting_wrong(settings, &command, &error);
        return;
    }
    struct entry *entry = setting_entry(settings);
    *entry = (struct entry){.line = path->line, .row = -1, .fate = FATE_MISSING};
    entry->name = "redis-server";
    entry->other = entry->own = setting_keep(path->words);
    settings->count++;
}
