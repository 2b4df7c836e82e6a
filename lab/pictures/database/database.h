/* Finds the SQL databases of a snapshot. */
#ifndef LAB_PICTURES_DATABASE_DATABASE_H
#define LAB_PICTURES_DATABASE_DATABASE_H

#include "lab/session/snapshot/look.h"

/* Returns the first database if `after` is NULL, and otherwise the next one, or NULL. */
static inline const struct part *database_next(const struct look *snapshot,
                                               const struct part *after)
{
    for (uint32_t i = after ? (uint32_t)(after - snapshot->parts) + 1 : 0; i < snapshot->part_count;
         i++)
        if (look_figure_of(snapshot, &snapshot->parts[i], "log_since_checkpoint"))
            return &snapshot->parts[i];
    return NULL;
}

#endif
