/* Loads and frees an incident. */
#include "lab/base/errors.h"
#include "lab/base/files/alloc.h"
#include "lab/modes/on_call/rules/seal.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "lab/course/drills/sections.h"
#include "lab/course/lesson/reading.h"
#include "lab/session/language/pasted.h"
#include "lab/session/language/script.h"
#include "lab/base/paths/content_paths.h"
#include "lab/session/language/text_file.h"

#define PATH_BYTES 4096

static const char *const headings[] = {"page",  "service", "hints",   "ways",
                                       "cause", "changed", "sources", NULL};
const struct lesson_form incident_form = {headings, ERROR_INCIDENT_PART, ERROR_INCIDENT_BEFORE,
                                          ERROR_INCIDENT_FRONT};
const char *const incident_file_names[INCIDENT_FILES] = {"world.lab", "en.md", "ko.md"};

bool incident_fail(struct text *error_text, const char *path, const struct command *command,
                   const struct error *error, enum language language)
{
    language_error(error_text, path, command, error, language);
    return false;
}

void *incident_grow(void *array, uint32_t count, size_t item_bytes)
{
    char *larger = xrealloc(array, (count + 1) * item_bytes);
    memset(larger + count * item_bytes, 0, item_bytes);
    return larger;
}

/* --- Texts ------------------------------------------------------------------------------------ */

/* Returns a copy of the text without the marks of **strong** and `code`. */
static char *copy_plain_text(const char *from, const char *end)
{
    size_t bytes = (size_t)(end - from) + 1;
    struct text text = {xmalloc(bytes), bytes, 0, false};
    text_clear(&text);
    lesson_plain(&text, from, end);
    return text.at;
}

static void free_incident_goals(struct incident_goal *goals, uint32_t count)
{
    for (uint32_t i = 0; i < count; i++) {
        free(goals[i].condition);
        for (unsigned language = 0; language < LANGUAGES; language++)
            free(goals[i].description[language]);
    }
    free(goals);
}

static struct incident_goal *find_undescribed_goal(struct incident_goal *goals, uint32_t count,
                                                   const char *metric, enum language language)
{
    for (uint32_t i = 0; i < count; i++)
        if (incident_goal_uses_metric(&goals[i], metric) && !goals[i].description[language])
            return &goals[i];
    return NULL;
}

/* Parses a "NAME: sentence" item of the list under `## ways`. NAME is a variant or a goal's
 * metric. */
static void parse_mitigation_description(struct incident *incident, enum language language,
                                         const char *item)
{
    const char *colon = strchr(item, ':');
    if (!colon)
        return;
    char *name = copy_plain_text(item, colon);
    const char *sentence = colon + 1 + strspn(colon + 1, " \x01\x02\x03\x04");
    for (uint32_t i = 0; i < incident->mitigation_count; i++) {
        struct incident_mitigation *mitigation = &incident->mitigations[i];
        if (strcmp(mitigation->name, name) != 0 || mitigation->description[language])
            continue;
        mitigation->description[language] = copy_plain_text(sentence, sentence + strlen(sentence));
    }
    struct incident_goal *goal =
        find_undescribed_goal(incident->goals, incident->goal_count, name, language);
    if (!goal)
        goal = find_undescribed_goal(incident->lasting_goals, incident->lasting_goal_count, name,
                                     language);
    if (goal && *sentence)
        goal->description[language] = copy_plain_text(sentence, sentence + strlen(sentence));
    free(name);
}

static void parse_hints_and_mitigations(struct incident *incident, enum language language)
{
    const struct lesson_text *text = &incident->text[language];
    uint32_t hints = 0;
    for (uint32_t i = 0; i < text->block_count[INCIDENT_HINTS]; i++) {
        const struct block *block = &text->blocks[INCIDENT_HINTS][i];
        if (block->kind == BLOCK_ITEM && hints < INCIDENT_HINT_COUNT)
            incident->hints[language][hints++] =
                copy_plain_text(block->words, block->words + strlen(block->words));
    }
    for (uint32_t i = 0; i < text->block_count[INCIDENT_MITIGATIONS]; i++)
        if (text->blocks[INCIDENT_MITIGATIONS][i].kind == BLOCK_ITEM)
            parse_mitigation_description(incident, language,
                                         text->blocks[INCIDENT_MITIGATIONS][i].words);
}

/* --- Loading and freeing ---------------------------------------------------------------------- */

struct incident *incident_new(const char *path, const char *world)
{
    char name[PATH_BYTES + 16];
    struct incident *incident = xcalloc(1, sizeof *incident);
    snprintf(name, sizeof name, "%s/world.lab", path);
    incident->path = xstrdup(name);
    incident->world = xstrdup(world);
    return incident;
}

bool incident_read_lines(const struct incident *incident, struct world_reader *reader,
                         enum language language, struct text *error_text)
{
    char *source = xstrdup(incident->world), *rest = source;
    bool ok = true;
    for (uint32_t number = 1; ok && rest && *rest; number += reader->line_count) {
        reader->offset = (size_t)(rest - source);
        ok = reader->read_line(reader, language_next_line(&rest, &reader->line_count), number);
    }
    free(source);
    if (!ok)
        diagnose_paste_error_in_line(&reader->error, &reader->command, incident->world,
                                     PASTED_WORLD);
    return (ok && reader->finish(reader)) ||
           incident_fail(error_text, incident->path, &reader->command, &reader->error, language);
}

struct incident *incident_read(const char *path, const struct incident_files *files,
                               enum language language, struct text *error_text)
{
    if (script_runs(files->world, "login", NULL)) {
        struct error error;
        error_set(&error, ERROR_IS_DRILL, 0, path);
        error_add(error_text, &error, language);
        return NULL;
    }
    struct incident *incident = incident_new(path, files->world);
    if (!incident_world_read(incident, language, error_text) ||
        content_parse_texts(incident->text, &incident_form, path, files->text, language,
                            error_text) < LANGUAGES) {
        incident_close(incident);
        return NULL;
    }
    for (enum language i = 0; i < LANGUAGES; i++)
        parse_hints_and_mitigations(incident, i);
    return incident;
}

char **incident_file_at(struct incident_files *files, unsigned index)
{
    char **const contents[INCIDENT_FILES] = {&files->world, &files->text[LANGUAGE_EN],
                                             &files->text[LANGUAGE_KO]};
    return contents[index];
}

void incident_files_release(struct incident_files *files)
{
    for (unsigned i = 0; i < INCIDENT_FILES; i++)
        free(*incident_file_at(files, i));
    memset(files, 0, sizeof *files);
}

/* Reports error `id`, unless the real cause is that the file is too large or is not text. */
static bool report_file_error(const char *path, const struct error_code *id, struct error *error,
                              enum language language, struct text *error_text)
{
    struct command no_command = {.line = 1};
    if (!text_file_was_refused(error))
        error_set(error, id, 0, path);
    return incident_fail(error_text, path, &no_command, error, language);
}

static bool read_incident_folder(const char *folder, struct incident_files *files,
                                 enum language language, struct text *error_text)
{
    for (unsigned i = 0; i < INCIDENT_FILES; i++) {
        char path[PATH_BYTES + 16];
        snprintf(path, sizeof path, "%s/%s", folder, incident_file_names[i]);
        struct error error;
        *incident_file_at(files, i) = reading_file(path, NULL, &error);
        if (!*incident_file_at(files, i))
            return report_file_error(path, ERROR_INCIDENT_FILE, &error, language, error_text);
    }
    return true;
}

bool incident_files_read(const char *path, struct incident_files *files, enum language language,
                         struct text *error_text)
{
    size_t bytes;
    memset(files, 0, sizeof *files);
    struct error error = {0};
    char *sealed = reading_file(path, &bytes, &error); /* This fails if the path is a folder. */
    if (text_file_was_refused(&error))
        return report_file_error(path, error.id, &error, language, error_text);
    const struct error_code *seal_error = sealed ? seal_read(sealed, bytes, files) : ERROR_NONE;
    bool ok = sealed ? seal_error == ERROR_NONE ||
                           report_file_error(path, seal_error, &error, language, error_text)
                     : read_incident_folder(path, files, language, error_text);
    free(sealed);
    if (!ok)
        incident_files_release(files);
    return ok;
}

struct incident *incident_open(const char *path, enum language language, struct text *error_text)
{
    char folder[PATH_BYTES];
    struct incident_files files;
    size_t end = strlen(path);
    while (end > 1 && path[end - 1] == '/')
        end--;
    snprintf(folder, sizeof folder, "%.*s", (int)end, path);
    text_clear(error_text);
    if (!incident_files_read(folder, &files, language, error_text))
        return NULL;
    struct incident *incident = incident_read(folder, &files, language, error_text);
    incident_files_release(&files);
    if (!incident)
        return NULL;
    struct text id = TEXT(incident->id);
    content_id(folder, &id);
    return incident;
}

static void free_mitigations(struct incident *incident)
{
    for (uint32_t i = 0; i < incident->mitigation_count; i++) {
        free(incident->mitigations[i].steps);
        for (unsigned language = 0; language < LANGUAGES; language++)
            free(incident->mitigations[i].description[language]);
    }
    free(incident->mitigations);
}

void incident_close(struct incident *incident)
{
    if (!incident)
        return;
    free_mitigations(incident);
    for (unsigned language = 0; language < LANGUAGES; language++) {
        lesson_text_release(&incident->text[language]);
        for (unsigned i = 0; i < INCIDENT_HINT_COUNT; i++)
            free(incident->hints[language][i]);
    }
    for (uint32_t i = 0; i < incident->sign_count; i++) {
        free(incident->signs[i].word);
        free(incident->signs[i].command);
    }
    for (uint32_t i = 0; i < incident->secret_count; i++)
        free(incident->secrets[i]);
    free(incident->secrets);
    free(incident->signs);
    free(incident->delays);
    free_incident_goals(incident->goals, incident->goal_count);
    free_incident_goals(incident->lasting_goals, incident->lasting_goal_count);
    free(incident->path);
    free(incident->world);
    free(incident->script);
    free(incident);
}

bool incident_is_folder(const char *path)
{
    return content_folder_has_heading(path, "\n## page");
}
