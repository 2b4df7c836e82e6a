/* Finds a picture by its name. */
#include <string.h>

#include "lab/pictures/map/map.h"
#include "lab/pictures/picture.h"

static const struct picture *const pictures[] = {
#define VIEW(variable, name, parts) &picture_##variable,
#include "lab/pictures/views.def"
#undef VIEW
    NULL,
};

const struct picture *picture_named(const char *view)
{
    for (size_t i = 0; view && pictures[i]; i++)
        if (strcmp(pictures[i]->name, view) == 0)
            return pictures[i];
    return &picture_map;
}
