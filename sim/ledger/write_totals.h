/*
 * Divides the acknowledged writes into safe, at risk and lost, for the screens.
 *
 * Deliveries that a chat's users missed are not writes, and are not counted here.
 */
#ifndef SIM_LEDGER_WRITE_TOTALS_H
#define SIM_LEDGER_WRITE_TOTALS_H

#include "sim/ledger/ledger.h"

struct write_totals {
    uint64_t acked; /* The sum of the next three. */
    uint64_t safe;
    /* Neither a disk nor a replica has them, or only a replica or one of two masters does. */
    uint64_t at_risk;
    /* No copy survives, or the store that their client uses lacks them. This is `world.lost`. */
    uint64_t lost;
    uint64_t stranded;    /* The lost writes that remain on a store which their client has left. */
    uint32_t stranded_on; /* The store that has the most of them, or 0. */
    /* The lost writes that a replica held until it copied a master without them. */
    uint64_t resynced;
    uint32_t resynced_on; /* The replica that discarded the most of them, or 0. */
    struct write_loss {
        uint32_t count;     /* The counts add up to `lost`. */
        uint32_t component; /* The store that discarded or lacks the most of them. */
    } losses[LOST_CAUSES];
};

/* Does not change the world. */
struct write_totals write_totals_compute(struct world *world);
/* Returns the cause of most writes that were lost since `earlier`, which may be NULL for the whole
 * run. Returns LOST_CAUSES if the total has not grown. */
enum ledger_cause write_totals_find_cause(const struct write_totals *totals,
                                          const struct write_totals *earlier);

/* The acknowledged writes of one store, such as the master on one side of a network split. */
struct store_writes {
    uint64_t accepted;  /* It received them from clients, rather than by replication. */
    uint64_t exclusive; /* No other running store holds them. This is 0 while it is down. */
    /* Another running master of the same data if this store is one too, and otherwise 0. */
    uint32_t rival;
};
struct store_writes write_totals_of_store(const struct world *world, uint32_t id);

#endif
