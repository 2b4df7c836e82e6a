/* The latest messages of a client's first room, for screens.  Nothing here changes the world. */
#ifndef SIM_SQL_HISTORY_VIEW_H
#define SIM_SQL_HISTORY_VIEW_H

#include "sim/engine/world.h"

#define HISTORY_VIEW_ENTRIES 24u
#define HISTORY_VIEW_USERS   64u

enum history_mark {
    HISTORY_DELIVERED,
    HISTORY_RECOVERED,
    HISTORY_DUPLICATE,
    HISTORY_PENDING,
    HISTORY_MISSING,
    HISTORY_MARKS
};

/* A stored row, or a message that has none. */
struct history_entry {
    uint32_t id;    /* The message ID, or 0 if it never had a row. */
    bool is_stored; /* False also if the row was deleted or lost. */
    /* A bit for each user. A user has no mark if they joined later, or if they were shown the
     * message only under another ID. */
    uint64_t users[HISTORY_MARKS];
};

struct history_view {
    uint32_t database; /* The database with the history table, or 0 if there is no history. */
    uint32_t count;
    struct history_entry entries[HISTORY_VIEW_ENTRIES]; /* In the order of their IDs. */
    uint32_t highest[HISTORY_VIEW_USERS]; /* The highest ID that each user has received. */
};

/* `host` is the client that numbers the users, or 0. */
void history_view_take(const struct world *world, uint32_t host, struct history_view *view);

/* Returns whether a committed row holds the message with this number of TRACE_MESSAGE_SENT. */
bool history_is_stored(const struct world *world, uint32_t host, uint64_t number);

#endif
