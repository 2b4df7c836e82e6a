/*
 * Tracks the requests acknowledged in the last second, for their count and exact latency
 * percentiles.
 */
#ifndef SIM_CLIENT_RECENT_H
#define SIM_CLIENT_RECENT_H

#include "sim/engine/world.h"

/* Every acknowledgment is kept. At 16 bytes each, that is 320 KB at 20,000/s, and a lesson gets
 * the exact throughput in the second of a fault instead of an estimate from buckets. */
struct ack {
    uint64_t time_ns, latency_ns;
};
struct recent {
    ref ring; /* array of struct ack, with a power-of-two size */
    uint32_t limit, head, count;
};

void recent_add(struct world *world, struct recent *recent, uint64_t latency_ns);
uint32_t recent_count(const struct world *world, const struct recent *recent);
/* Returns the exact nearest-rank percentile without modifying the ring. recent_count must not be
 * 0. */
uint64_t recent_percentile(const struct world *world, const struct recent *recent,
                           uint32_t permille);
/* Copies the latencies of at least `min_ns` to `latencies`, which has room for recent_count, and
 * returns their number. */
uint32_t recent_latencies(const struct world *world, const struct recent *recent, uint64_t min_ns,
                          uint64_t *latencies);

/* Watches for a percentile to enter a range, for a caller that asks after every event.  It lives
 * outside the world, and is valid only while that world's time moves forward. */
struct recent_watch {
    uint32_t permille;
    bool above; /* The range is from threshold_ns upward, or else below it. */
    uint64_t threshold_ns;
    uint64_t checked_ns, max_in_range; /* Both start at 0. */
};
/* Returns whether the percentile has a value in the range.  It usually reads only the new acks. */
bool recent_watch_holds(const struct world *world, uint32_t client, struct recent_watch *watch);

void recent_release(struct world *world, struct recent *recent);

#endif
