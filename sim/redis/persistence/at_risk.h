/*
 * Computes what a Redis server would load from its files at startup, in order to determine which
 * writes a fault would lose.
 */
#ifndef SIM_REDIS_PERSISTENCE_AT_RISK_H
#define SIM_REDIS_PERSISTENCE_AT_RISK_H

#include "sim/redis/journal/journal.h"

/* At most this many intervals are compared if the files' history differs from the process's. */
#define PIECES_MAX 64

struct pieces {
    struct journal_interval rows[PIECES_MAX];
    uint32_t count;
    uint32_t unused;
};

/* Returns the last position that a restart would load, and appends all loaded intervals to
 * `pieces` unless it is NULL. With `power`, data that is only in the page cache is
 * excluded. */
uint64_t store_find_restorable_position(const struct world *world, uint32_t id, bool power,
                                        struct pieces *pieces);

/* Returns the age of the oldest acknowledged write that a power cut would lose, or 0. */
uint64_t store_at_risk_age_ns(const struct world *world, uint32_t id);

struct store_loss;
enum ledger_cause store_get_fault_cause(const struct world *world, uint32_t id,
                                        const struct store_loss *fault);
/* Returns why the files of a stopped Redis server lack a write that they held when it went down. */
enum ledger_cause store_get_file_loss_cause(const struct world *world, uint32_t id);

/* The `find_missing` callback of the Redis server's struct ledger_keeper. */
void store_find_missing_writes(const struct world *world, uint32_t member, struct loss_scan *scan);
/* Its `count_unshared` callback. */
uint64_t store_count_unshared_writes(const struct world *world, uint32_t id, uint32_t peer);

#endif
