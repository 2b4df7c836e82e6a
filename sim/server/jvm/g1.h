/*
 * The G1 collector's policy: how large eden is, when the old generation is marked, and when only a
 * full collection helps. gc.c calls it.
 */
#ifndef SIM_SERVER_JVM_G1_H
#define SIM_SERVER_JVM_G1_H

#include "sim/server/jvm/heap.h"

/* A cycle passes through these phases in order, and a full collection ends it early. */
enum g1_phase {
    G1_YOUNG_ONLY,
    G1_REQUESTED, /* The old generation has passed the threshold, so the next collection starts. */
    G1_MARKING,   /* Concurrent threads trace the live objects, while the application runs. */
    G1_MARKED,    /* One more young collection precedes the mixed one. */
    G1_MIXED      /* The next collection also frees the old garbage that the marking found. */
};

/* Returns the kind of the collection that is due. */
enum collection_kind g1_choose_collection(const struct world *world, uint32_t server,
                                          const struct heap *heap);
/* Returns the bytes that may be allocated in a committed heap of `size`, of which `used` are
 * occupied. Of each 1,000 new bytes, `survival_permille` are expected to survive. */
uint64_t g1_size_eden(uint64_t size, uint64_t used, uint32_t survival_permille);
/* Returns the capacity of the survivor regions for an eden of this size. */
uint64_t g1_size_survivors(uint64_t eden_bytes);
/* Advances the cycle once a collection has moved its survivors. */
void g1_finish_collection(struct world *world, uint32_t server, struct heap *heap);
/* Handles SERVER_EVENT_MARKED. */
void g1_finish_marker(struct world *world, uint32_t server, uint32_t marker);

#endif
