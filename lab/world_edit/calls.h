/*
 * The calls of a server as a list: `calls=` and the settings that have a value for each of them.
 */
#ifndef LAB_WORLD_EDIT_CALLS_H
#define LAB_WORLD_EDIT_CALLS_H

#include "lab/world_edit/plan.h"

#define CALLS_MOST 32

enum { CALL_OP, CALL_KEYS, CALL_VALUE, CALL_CONNECTIONS, CALL_TIMEOUT, CALL_SETTINGS };

struct callee {
    char name[NAME_BYTES];
    char values[CALL_SETTINGS][32];
};

struct callees {
    struct callee at[CALLS_MOST + 1]; /* behind the last: the values of one more */
    unsigned count;
};

void callees_read(struct callees *calls, const struct world *world, uint32_t server);
/* Puts a call before the one at `place`; `op` and `keys` may be NULL.  A full list stays as it is.
 */
void callees_insert(struct callees *calls, unsigned place, const char *name, const char *op,
                    const char *keys);
void callees_remove(struct callees *calls, unsigned place);
/* Adds " calls=..." and the settings that the server has to change for it. */
void callees_add(struct text *pairs, const struct callees *calls, const struct world *world,
                 uint32_t server);
/* The first database or pgbouncer that it calls; 0: none. */
uint32_t database_called(const struct world *world, uint32_t id);

#endif
