/* See listing.h. */
#include "lab/course/drills/listing.h"

#include <string.h>

#include "lab/base/files/alloc.h"
#include "lab/base/paths/drill_paths.h"
#include "lab/course/drills/sections.h"
#include "lab/course/lesson/reading.h"

#define DRILL_IGNORED_ERROR_BYTES 256

/* Returns NULL if the file cannot be read. The caller frees the text. */
static char *drill_read_source(const char *folder, enum language language)
{
    char path[CONTENT_PATH_BYTES + 16];
    drill_text_path(&TEXT(path), folder, language);
    return reading_file(path, NULL, &(struct error){0});
}

static bool drill_has_readable_world(const char *folder)
{
    char path[CONTENT_PATH_BYTES + 16];
    text_printf(&TEXT(path), "%s/world.lab", folder);

    char *world = reading_file(path, NULL, &(struct error){0});
    const bool is_readable = world != NULL;
    free(world);
    return is_readable;
}

bool drill_read_folder_texts(struct lesson_text texts[LANGUAGES], struct drill_listing *about,
                             const char *folder)
{
    char *sources[LANGUAGES], ignored[DRILL_IGNORED_ERROR_BYTES];
    bool is_valid = true;
    for (enum language i = 0; i < LANGUAGES; i++) {
        sources[i] = drill_read_source(folder, i);
        is_valid = is_valid && sources[i];
    }

    is_valid =
        is_valid && drill_read_texts(texts, about, folder, sources, LANGUAGE_EN, &TEXT(ignored));
    for (enum language i = 0; i < LANGUAGES; i++)
        free(sources[i]);
    return is_valid;
}

/* Returns false if a file is missing or a text has an error, which opening the drill reports. */
static bool drill_read_listing(const char *folder, struct drill_listing *listing)
{
    struct lesson_text *texts = xcalloc(LANGUAGES, sizeof *texts);
    const bool is_valid =
        drill_has_readable_world(folder) && drill_read_folder_texts(texts, listing, folder);

    for (enum language i = 0; i < LANGUAGES; i++)
        lesson_text_release(&texts[i]);
    free(texts);
    return is_valid;
}

bool content_folder_has_heading(const char *folder, const char *heading)
{
    bool found = false;
    for (enum language i = 0; i < LANGUAGES && !found; i++) {
        char *source = drill_read_source(folder, i);
        found = source && strstr(source, heading);
        free(source);
    }
    return found;
}

bool drill_is_folder(const char *path)
{
    return content_folder_has_heading(path, "\n## captions") ||
           content_folder_has_heading(path, "\n## runbook");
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
    for (uint32_t i = 0; i < count && listed < max_count; i++)
        listed += drill_read_listing(items[i].path, &listings[listed]);
    content_paths_free(items, count);
    return listed;
}

bool drill_names_incident(const char *name)
{
    /* An error in the second text does not matter here, because opening the drill explains it. */
    struct drill_listing listing = {0};
    char *folder = drill_find(name);
    if (folder)
        drill_read_listing(folder, &listing);

    free(folder);
    return listing.type && listing.type->group == DRILL_GROUP_INCIDENTS;
}
