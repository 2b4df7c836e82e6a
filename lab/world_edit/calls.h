/*
 * Represents a server's downstream calls as a list, built from `calls=` and the settings that have
 * one value per call.
 */
#ifndef LAB_WORLD_EDIT_CALLS_H
#define LAB_WORLD_EDIT_CALLS_H

#include "lab/world_edit/plan.h"

#define MAX_CALLEES 32

enum { CALL_OP, CALL_KEYS, CALL_VALUE, CALL_CONNECTIONS, CALL_TIMEOUT, CALL_SETTINGS };

struct callee {
    char name[NAME_BYTES];
    char values[CALL_SETTINGS][32];
};

struct callees {
    /* The entry after the last one holds the default values for a new call. */
    struct callee entries[MAX_CALLEES + 1];
    unsigned count;
};

void callees_read(struct callees *calls, const struct world *world, uint32_t server);
/* Inserts a call at index `position`. `op` and `keys` may be NULL. A full list is left
 * unchanged. */
void callees_insert(struct callees *calls, unsigned position, const char *name, const char *op,
                    const char *keys);
void callees_remove(struct callees *calls, unsigned position);
/* Appends " calls=..." and any per-call settings that differ from the server's current ones. */
void callees_append_settings(struct text *pairs, const struct callees *calls,
                             const struct world *world, uint32_t server);
/* Returns the first database or PgBouncer that the component calls, or 0. */
uint32_t find_called_database(const struct world *world, uint32_t id);

#endif
