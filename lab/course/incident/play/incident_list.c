/* Lists incidents, and finds them by number, name or path. */
#include "lab/course/incident/play/incident_list.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "lab/base/errors.h"
#include "lab/base/files/file_system.h"
#include "lab/base/paths/content_paths.h"

struct incident *oncall_find(const char *name, enum language language, struct text *why)
{
    struct error error;
    bool exists = file_type_of(name) != FILE_TYPE_MISSING;
    char *path = exists && strchr(name, '/') ? NULL : content_paths_named(SHELF_ON_CALL, name);
    text_clear(why);
    if (path || exists) {
        struct incident *incident = incident_open(path ? path : name, language, why);
        free(path);
        return incident;
    }
    error_set(&error, ERROR_NO_INCIDENT, 0, name);
    error_add(why, &error, language);
    return NULL;
}

uint32_t oncall_list_incidents(struct oncall_offer *offers, uint32_t max_count)
{
    uint32_t count, read = 0;
    struct content *items = content_paths_list(SHELF_ON_CALL, &count);
    for (uint32_t i = 0; i < count && read < max_count; i++) {
        char why[512];
        struct text text = TEXT(why);
        struct incident *incident = incident_open(items[i].path, LANGUAGE_EN, &text);
        if (!incident)
            continue;
        struct oncall_offer *offer = &offers[read++];
        offer->number = items[i].number;
        offer->own = items[i].own;
        offer->seed = incident->seed;
        snprintf(offer->id, sizeof offer->id, "%s", incident->id);
        for (unsigned language = 0; language < LANGUAGES; language++)
            snprintf(offer->sentence[language], sizeof offer->sentence[0], "%s",
                     incident->text[language].title);
        incident_close(incident);
    }
    content_paths_free(items, count);
    return read;
}
