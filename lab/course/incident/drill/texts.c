/* Finds drills, and reads their texts. */
#include <stdio.h>

#include "lab/base/files/alloc.h"
#include "lab/base/paths/drill_paths.h"
#include "lab/course/incident/drill/state.h"
#include "lab/course/incident/reading.h"
#include "lab/course/lesson/reading.h"

#define DRILL_MINUTES 5 /* The limit on steps keeps every drill at about this length. */

static const char *const drill_headings[] = {"goal",    "service", "steps",  "captions", "hints",
                                             "runbook", "answers", "ending", NULL};
const struct lesson_form drill_form = {drill_headings, ERROR_DRILL_HEADING, ERROR_DRILL_BEFORE,
                                       ERROR_INCIDENT_FRONT};

/* The console marks code with backticks, and has no other emphasis. */
static void drill_convert_marks(char *text)
{
    for (const char *from = text; *from; from++)
        if (*from == '\x03' || *from == '\x04')
            *text++ = '`';
        else if (*from != '\x01' && *from != '\x02')
            *text++ = *from;
    *text = 0;
}

/* Directives that are listed after a colon get a line each, as in their file. */
static void drill_split_directives(char *hint)
{
    char *text = strchr(hint, ' '); /* The hint's name also ends with a colon. */
    if (!text || !strstr(text, ";` `"))
        return;
    for (char *at = strstr(text, ": `"); at; at = strstr(at, "` `"))
        at[1] = '\n';
}

static void drill_text_path(struct text *path, const char *folder, enum language language)
{
    text_printf(path, "%s/%s.md", folder, language == LANGUAGE_KO ? "ko" : "en");
}

struct incident *drill_read_folder(const char *folder, struct drill_listing *about,
                                   enum language language, struct text *error_text)
{
    char path[CONTENT_PATH_BYTES + 16];
    struct incident_files files;
    if (!incident_files_read(folder, &files, language, error_text))
        return NULL;
    struct incident *incident = xcalloc(1, sizeof *incident);
    snprintf(path, sizeof path, "%s/world.lab", folder);
    incident->path = xstrdup(path);
    incident->world = xstrdup(files.world);
    *about = (struct drill_listing){.minutes = DRILL_MINUTES};
    content_base_name(folder, &TEXT(about->id));
    for (enum language i = 0; i < LANGUAGES; i++) {
        struct lesson_text *text = &incident->text[i];
        drill_text_path(&TEXT(path), folder, i);
        if (!lesson_text_read(text, path, files.text[i], &drill_form, language, error_text)) {
            incident_close(incident);
            incident = NULL;
            break;
        }
        for (unsigned section = 0; section < DRILL_SECTIONS; section++)
            for (uint32_t k = 0; k < text->block_count[section]; k++)
                drill_convert_marks(text->blocks[section][k].words);
        for (uint32_t k = 0; k < text->block_count[DRILL_SECTION_HINTS]; k++)
            drill_split_directives(text->blocks[DRILL_SECTION_HINTS][k].words);
        about->is_incident = about->is_incident || text->block_count[DRILL_SECTION_ANSWERS];
        text_add(&TEXT(about->title[i]), text->title);
        if (text->block_count[DRILL_SECTION_GOAL])
            text_add(&TEXT(about->goal[i]), text->blocks[DRILL_SECTION_GOAL][0].words);
    }
    incident_files_release(&files);
    return incident;
}

const char *drill_find_item(const struct lesson_text *text, enum drill_section section,
                            const char *name)
{
    size_t bytes = strlen(name);
    for (uint32_t i = 0; i < text->block_count[section]; i++) {
        const char *item = text->blocks[section][i].words;
        if (strncmp(item, name, bytes) == 0 && strncmp(item + bytes, ": ", 2) == 0)
            return item + bytes + 2;
    }
    return NULL;
}

const char *drill_find_evidence(const struct lesson_text *text)
{
    for (uint32_t i = 0; i < text->block_count[DRILL_SECTION_ENDING]; i++)
        if (text->blocks[DRILL_SECTION_ENDING][i].kind == BLOCK_CODE)
            return text->blocks[DRILL_SECTION_ENDING][i].words;
    return "";
}

void drill_split_first_sentence(char *text, struct text *rest)
{
    char *end = strstr(text, ". ");
    if (!end)
        return;

    text_add(rest, end + 2);
    end[1] = 0;
}

/* --- Finding drills --------------------------------------------------------------------------- */

bool drill_is_folder(const char *path)
{
    bool found = false;
    for (enum language i = 0; i < LANGUAGES && !found; i++) {
        char name[CONTENT_PATH_BYTES];
        drill_text_path(&TEXT(name), path, i);
        char *source = reading_file(name, NULL, &(struct error){0});
        found = source && (strstr(source, "\n## captions") || strstr(source, "\n## runbook"));
        free(source);
    }
    return found;
}

char *drill_find(const char *name)
{
    char *path = strchr(name, '/') ? NULL : content_paths_find_drill(name);
    return !path && drill_is_folder(name) ? xstrdup(name) : path;
}

static int drill_course_position(const struct content *item)
{
    static const char *const course[] = {"/site-down",
                                         "/site-down-again",
                                         "/logins-fail",
                                         "/logins-fail-again",
                                         "/chat-lags",
                                         "/chat-lags-again",
                                         "/aof",
                                         "/backup",
                                         "/replica",
                                         "/sentinel",
                                         "/cluster",
                                         "/upgrade",
                                         "/spare",
                                         "/reuse",
                                         NULL};
    int position = 0;
    while (course[position] &&
           (item->own || strcmp(course[position], strrchr(item->path, '/')) != 0))
        position++;
    return position;
}

static int drill_compare_items(const void *a, const void *b)
{
    const struct content *first = a, *second = b;
    int order = drill_course_position(first) - drill_course_position(second);
    return order ? order : strcmp(first->path, second->path);
}

uint32_t drill_list(struct drill_listing *listings, uint32_t max_count)
{
    uint32_t count, listed = 0;
    struct content *items = content_paths_list_drills(&count);
    if (count)
        qsort(items, count, sizeof *items, drill_compare_items);
    for (uint32_t i = 0; i < count && listed < max_count; i++) {
        char ignored[DRILL_TEXT_BYTES];
        struct incident *incident =
            drill_read_folder(items[i].path, &listings[listed], LANGUAGE_EN, &TEXT(ignored));
        listed += incident != NULL;
        incident_close(incident);
    }
    content_paths_free(items, count);
    return listed;
}

bool drill_names_incident(const char *name)
{
    char ignored[DRILL_TEXT_BYTES];
    struct drill_listing listing = {0};
    char *folder = drill_find(name);
    if (folder)
        incident_close(drill_read_folder(folder, &listing, LANGUAGE_EN, &TEXT(ignored)));

    free(folder);
    return listing.is_incident;
}
