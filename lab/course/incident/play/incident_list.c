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
    bool there = file_type_of(name) != FILE_TYPE_MISSING;
    char *path = there && strchr(name, '/') ? NULL : content_paths_named(SHELF_ON_CALL, name);
    text_clear(why);
    if (path || there) {
        struct incident *incident = incident_open(path ? path : name, language, why);
        free(path);
        return incident;
    }
    error_set(&error, ERROR_NO_INCIDENT, 0, name);
    error_add(why, &error, language);
    return NULL;
}

uint32_t oncall_offers(struct oncall_offer *offers, uint32_t most)
{
    uint32_t count, read = 0;
    struct content *places = content_paths_list(SHELF_ON_CALL, &count);
    for (uint32_t i = 0; i < count && read < most; i++) {
        char why[512];
        struct text text = TEXT(why);
        struct incident *incident = incident_open(places[i].path, LANGUAGE_EN, &text);
        if (!incident)
            continue;
        struct oncall_offer *offer = &offers[read++];
        offer->number = places[i].number;
        offer->own = places[i].own;
        offer->seed = incident->seed;
        snprintf(offer->id, sizeof offer->id, "%s", incident->id);
        for (unsigned language = 0; language < LANGUAGES; language++)
            snprintf(offer->sentence[language], sizeof offer->sentence[0], "%s",
                     incident->text[language].title);
        incident_close(incident);
    }
    content_paths_free(places, count);
    return read;
}
