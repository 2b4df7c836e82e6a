/* Finds the SQL databases of a snapshot. */
#ifndef LAB_APP_PICTURES_DATABASE_H
#define LAB_APP_PICTURES_DATABASE_H

#include "lab/session/snapshot/look.h"

/* Returns the first database if `after` is NULL, and otherwise the next one, or NULL. */
static inline const struct part *database_next(const struct look *look, const struct part *after)
{
    for (uint32_t i = after ? (uint32_t)(after - look->parts) + 1 : 0; i < look->part_count; i++)
        if (look_figure_of(look, &look->parts[i], "log_since_checkpoint"))
            return &look->parts[i];
    return NULL;
}

#endif
