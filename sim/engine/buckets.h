/*
 * Presents a histogram as a Prometheus exporter does, with the cumulative count of durations up to
 * each bound.
 *
 * The bounds are the defaults of the Prometheus client libraries.
 */
#ifndef SIM_ENGINE_BUCKETS_H
#define SIM_ENGINE_BUCKETS_H

#include "sim/engine/world.h"

#define BUCKET_COUNT  12u
#define BUCKET_SUFFIX "_bucket" /* ends the name of every histogram metric */

/* Returns the upper bound of a bucket (numbered from 1) as its `le` label: "0.005" ... "10",
 * "+Inf". */
const char *bucket_bound(unsigned bucket);
/* Returns the same bound in nanoseconds, or UINT64_MAX for +Inf. */
uint64_t bucket_bound_ns(unsigned bucket);

/* Returns whether the metric is a `struct histogram` at its `offset` in the component's state. */
bool metric_is_histogram(const struct metric *metric);
/* Reads the cumulative count of each bucket. The first bucket is counts[0]. */
void buckets_read(const struct world *world, uint32_t id, unsigned metric,
                  uint64_t counts[BUCKET_COUNT]);

#endif
