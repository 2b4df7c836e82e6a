/* Records the last 20 s of a heap for its picture. */
#ifndef SIM_SERVER_JVM_HISTORY_H
#define SIM_SERVER_JVM_HISTORY_H

#include "sim/engine/world.h"

#define HEAP_HISTORY_SLOTS   80
#define HEAP_HISTORY_SLOT_NS (250 * MS_NS)

/* The shares are in thousandths of the maximum heap. */
struct heap_slot {
    uint16_t live_permille;
    uint16_t used_permille; /* It is the peak of the slot, and includes the live data. */
    uint16_t has_full_gc;
    uint16_t unused;
};

struct heap_history {
    uint64_t newest;         /* The number of the newest slot, counted from 0 s. */
    struct heap_slot latest; /* The heap stayed like this until the next record. */
    struct heap_slot slots[HEAP_HISTORY_SLOTS]; /* A ring, indexed by the slot's number. */
};

/* What the picture of a heap shows. */
struct heap_view {
    uint64_t full_pause_ns; /* The last full collection took this long, or this is 0. */
    struct heap_slot slots[HEAP_HISTORY_SLOTS]; /* The newest is last. */
};

/* Records the heap as it is now. Call it in every slot in which the heap changes. */
void heap_history_record(const struct world *world, uint32_t server);
/* `server` may be 0, which gives an empty view. */
void heap_history_take_view(const struct world *world, uint32_t server, struct heap_view *view);

#endif
