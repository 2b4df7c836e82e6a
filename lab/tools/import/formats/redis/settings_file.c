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
#include "lab/session/language/text_file.h"
#include "lab/tools/import/formats/redis/command_line.h"
#include "lab/tools/import/formats/redis/settings_internal.h"

#define MAX_REDIS_INCLUDE_DEPTH 16u   /* The maximum nesting of includes. */
#define MAX_REDIS_FILES         1000u /* The maximum for one import. */

uint32_t settings_file_add(struct settings *settings, const char *path)
{
    settings->files = xrealloc(settings->files, (settings->file_count + 1) * sizeof(char *));
    settings->files[settings->file_count] = xstrdup(path);
    return settings->file_count++;
}

static void parse_redis_conf_lines(struct settings *settings, const char *text)
{
    const char *at = text, *line;
    size_t bytes;
    for (uint32_t number = 1; (line = import_line(&at, &bytes)) != NULL; number++)
        settings_parse_line(settings, line, bytes, number);
}

void settings_parse_text(struct settings *settings, const char *text)
{
    settings->save_replaces = false;
    parse_redis_conf_lines(settings, text);
}

void settings_parse_inline(struct settings *settings, const char *text, struct source_line start)
{
    const char *outer = settings->import->file, *line;
    uint32_t file = settings->file;
    size_t bytes;
    settings->file = settings_file_add(settings, start.file);
    settings->import->file = start.file;
    settings->save_replaces = false;
    while ((line = import_line(&text, &bytes)) != NULL)
        settings_parse_line(settings, line, bytes, start.line++);
    settings->file = file;
    settings->import->file = outer;
}

/* --- Includes --------------------------------------------------------------------------------- */

static bool exceeds_include_limits(struct settings *settings, const struct command *command)
{
    char limit[12];
    struct error error;
    bool too_deep = settings->depth >= MAX_REDIS_INCLUDE_DEPTH;
    if (!too_deep && settings->file_count < MAX_REDIS_FILES)
        return false;
    text_add_u64(&TEXT(limit), too_deep ? MAX_REDIS_INCLUDE_DEPTH : MAX_REDIS_FILES);
    error_set(&error, too_deep ? ERROR_CONF_DEEP : ERROR_CONF_FILES, 1, command_word(command, 1),
              limit);
    return !setting_report_error(settings, command, &error);
}

static void parse_included_file(struct settings *settings, const char *path,
                                const struct command *command)
{
    struct import *import = settings->import;
    const char *outer = import->file;
    uint32_t file = settings->file;
    size_t bytes;
    struct error error;
    char *text = text_file_read(path, &bytes, &error);
    if (!text) {
        setting_report_error(settings, command, &error);
        return;
    }
    settings->file = settings_file_add(settings, path);
    import->file = settings->files[settings->file];
    settings->depth++;
    if (import_validate_text(import, text, bytes))
        parse_redis_conf_lines(settings, text);
    settings->depth--;
    settings->file = file;
    import->file = outer;
    free(text);
}

/* Parses all files that match a path, which may have wildcards. Returns false if there are none. */
static bool parse_matching_files(struct settings *settings, const char *path,
                                 const struct command *command)
{
    glob_t found;
    bool any = false;
    if (!strpbrk(path, "*?[")) {
        any = import_is_file(settings->import, path);
        if (any && !exceeds_include_limits(settings, command))
            parse_included_file(settings, path, command);
        return any;
    }
    if (glob(path, 0, NULL, &found) != 0)
        return false;
    for (size_t i = 0; i < found.gl_pathc && settings->import->error_count == 0; i++) {
        if (!import_is_file(settings->import, found.gl_pathv[i]))
            continue;
        any = true;
        if (!exceeds_include_limits(settings, command))
            parse_included_file(settings, found.gl_pathv[i], command);
    }
    globfree(&found);
    return any;
}

/* Resolves a relative path against the including file's folder. redis-server uses its working
 * directory, but such files are usually kept together. */
static bool parse_sibling_files(struct settings *settings, const char *path,
                                const struct command *command)
{
    const char *file = settings->files[settings->file], *slash = strrchr(file, '/');
    char sibling_path[4096];
    if (path[0] == '/' || !slash)
        return false;
    snprintf(sibling_path, sizeof sibling_path, "%.*s/%s", (int)(slash - file), file, path);
    return parse_matching_files(settings, sibling_path, command);
}

void settings_parse_include(struct settings *settings, const struct directive *directive)
{
    const char *path = command_word(directive->command, 1);
    uint32_t index = directive->index;
    unsigned skipped_links = settings->import->skipped_links;
    settings->save_replaces = false;
    bool found = parse_matching_files(settings, path, directive->command) ||
                 parse_sibling_files(settings, path, directive->command);
    settings->save_replaces = true;
    /* A skipped symbolic link gets its own note. */
    found = found || settings->import->skipped_links != skipped_links;
    struct entry *entry = &settings->entries[index]; /* The array may have been reallocated. */
    entry->outcome = found ? LINE_INCLUDED : LINE_FILE_MISSING;
    if (!found)
        entry->detail = entry->owned_text = setting_copy_text(path);
}

void settings_parse_file(struct settings *settings, const struct flag *path)
{
    struct command command;
    struct error error;
    command_of(&command, path->text, (const char *)NULL);
    command.line = path->line;
    command.words[0].column = (uint16_t)(path->column < UINT16_MAX ? path->column : UINT16_MAX);
    settings->save_replaces = false;
    unsigned skipped_links = settings->import->skipped_links;
    if (parse_matching_files(settings, path->text, &command) ||
        parse_sibling_files(settings, path->text, &command) ||
        settings->import->skipped_links != skipped_links)
        return;
    if (settings->import->is_typed) {
        error_set(&error, ERROR_NO_FILE, 0, path->text, strerror(ENOENT));
        setting_report_error(settings, &command, &error);
        return;
    }
    struct entry *entry = setting_reserve_entry(settings);
    *entry = (struct entry){.line = path->line, .row = -1, .outcome = LINE_FILE_MISSING};
    entry->name = "redis-server";
    entry->detail = entry->owned_text = setting_copy_text(path->text);
    settings->count++;
}
