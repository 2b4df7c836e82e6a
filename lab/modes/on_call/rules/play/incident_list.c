/* Lists incidents, and finds them by number, name or path. */
#include "lab/modes/on_call/rules/play/incident_list.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "lab/base/errors.h"
#include "lab/base/files/file_system.h"
#include "lab/base/paths/content_paths.h"

struct incident *oncall_find(const char *name, enum language language, struct text *error_text)
{
    struct error error;
    bool exists = file_type_of(name) != FILE_TYPE_MISSING;
    char *path = exists && strchr(name, '/') ? NULL : content_paths_find(SHELF_ON_CALL, name);
    text_clear(error_text);
    if (path || exists) {
        struct incident *incident = incident_open(path ? path : name, language, error_text);
        free(path);
        return incident;
    }
    error_set(&error, ERROR_NO_INCIDENT, 0, name);
    error_add(error_text, &error, language);
    return NULL;
}

uint32_t oncall_list_incidents(struct oncall_listing *listings, uint32_t max_count)
{
    uint32_t count, listed = 0;
    struct content *items = content_paths_list(SHELF_ON_CALL, &count);
    for (uint32_t i = 0; i < count && listed < max_count; i++) {
        char message[512];
        struct text text = TEXT(message);
        struct incident *incident = incident_open(items[i].path, LANGUAGE_EN, &text);
        if (!incident)
            continue;
        struct oncall_listing *listing = &listings[listed++];
        listing->number = items[i].number;
        listing->user_owned = items[i].own;
        listing->seed = incident->seed;
        snprintf(listing->id, sizeof listing->id, "%s", incident->id);
        for (unsigned language = 0; language < LANGUAGES; language++)
            snprintf(listing->title[language], sizeof listing->title[0], "%s",
                     incident->text[language].title);
        incident_close(incident);
    }
    content_paths_free(items, count);
    return listed;
}

bool oncall_is_listed(const struct incident *incident)
{
    char *listed = content_paths_find(SHELF_ON_CALL, incident->id);
    const bool is_listed = listed && strncmp(incident->path, listed, strlen(listed)) == 0;
    free(listed);
    return is_listed;
}
