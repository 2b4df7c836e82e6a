/* What a start would load from a store's files, for the questions about what a fault takes. */
#ifndef SIM_REDIS_PERSISTENCE_AT_RISK_H
#define SIM_REDIS_PERSISTENCE_AT_RISK_H

#include "sim/redis/journal/journal.h"

/* Only this many intervals are compared when the files hold another history than the process. */
#define PIECES_MAX 64

struct pieces {
    struct journal_interval rows[PIECES_MAX];
    uint32_t count;
    uint32_t unused;
};

/* Returns the last position that a start would load, and appends all of them to `pieces` unless it
 * is NULL.  With `power`, the page cache does not count. */
uint64_t store_find_restorable_position(const struct world *world, uint32_t id, bool power,
                                        struct pieces *pieces);

/* Returns why the files of a store that is down lack a write that they held when it went down. */
enum ledger_cause store_get_file_loss_cause(const struct world *world, uint32_t id);

/* The `find_missing` of a store's struct ledger_keeper. */
void store_find_missing_writes(const struct world *world, uint32_t member, struct loss_scan *scan);

#endif
