/*
 * The monitor's time series storage, which keeps samples oldest first, as Prometheus does.
 *
 * A target is identified by its component's name, so a component that is removed and added again
 * continues its series. A scrape that fails or omits a series ends it with a stale marker.
 * Timestamps are truncated to milliseconds, as in Prometheus.
 */
#ifndef SIM_MONITOR_SAMPLES_H
#define SIM_MONITOR_SAMPLES_H

#include "sim/engine/buckets.h"
#include "sim/engine/world.h"

#define SERIES_UP    0xffffu              /* the `up` metric: whether the scrape succeeded */
#define LOOK_BACK_NS (5 * 60 * SECOND_NS) /* how long a series' last sample remains valid */

/* Identifies a series by its target and the metric's index in the kind's table. `bucket` starts
 * at 1 for a histogram and is 0 otherwise. */
struct series_name {
    uint32_t target;
    uint16_t metric, bucket;
};

struct sample {
    uint64_t at_ns;
    double value;
    bool stale; /* a marker that the series ended here */
};

/* A zeroed struct is empty. The owner may set retention_ns at any time. */
struct samples {
    struct vector targets; /* name, kind and series of each target (sim/monitor/samples.c) */
    struct vector by_name; /* uint32_t: the targets, sorted by name */
    uint64_t retention_ns; /* retention; older samples are freed as new ones arrive */
};

/* Processes, machines, routes and tables are scraped. */
/* Routes and tables repeat what processes count, so an expression must name them. */
static inline bool kind_is_scraped_by_name(const struct kind *kind)
{
    return kind == catalog[KIND_ROUTE] || kind == catalog[KIND_TABLE];
}

static inline bool kind_is_scraped(const struct kind *kind)
{
    return kind->process || kind == catalog[KIND_MACHINE] || kind_is_scraped_by_name(kind);
}

/* Finds or creates the target with this name and kind. Returns its number from 1, or 0 if out of
 * memory. */
uint32_t samples_target(struct world *world, struct samples *samples, const char *name,
                        enum kind_id kind);
/* Finds the target without creating it. Returns 0 if there is none. */
uint32_t samples_find(const struct world *world, const struct samples *samples, const char *name,
                      enum kind_id kind);
const char *samples_target_name(const struct world *world, const struct samples *samples,
                                uint32_t target);
enum kind_id samples_target_kind(const struct world *world, const struct samples *samples,
                                 uint32_t target);

/* The sample must be newer than all others in the series. */
void samples_add(struct world *world, struct samples *samples, struct series_name name,
                 uint64_t at_ns, double value);
void samples_add_stale(struct world *world, struct samples *samples, struct series_name name,
                       uint64_t at_ns);
/* Adds a stale marker to all of the target's series except `up`, after a failed scrape. If the
 * target was `removed`, `up` gets one too. */
void samples_end_target(struct world *world, struct samples *samples, uint32_t target,
                        uint64_t at_ns, bool removed);
/* Frees all samples and targets. */
void samples_clear(struct world *world, struct samples *samples);

/* Finds the newest sample in the 5 minutes up to `at_ns`. Returns false if there is none or a
 * stale marker is newer. */
bool samples_last(const struct world *world, const struct samples *samples, struct series_name name,
                  uint64_t at_ns, struct sample *sample);

/* A cursor iterates over a series from a given time, oldest first and including stale markers.
 * It is valid until the next sample is added. */
struct sample_run;
struct sample_cursor {
    const struct sample_run *run, *end;
    uint32_t index;
};
struct sample_cursor samples_from(const struct world *world, const struct samples *samples,
                                  struct series_name name, uint64_t from_ns);
bool samples_next(struct sample_cursor *cursor,
                  struct sample *sample); /* Returns false at the end. */

/* Converts a metric's value to an exporter's units: seconds, bytes, bits, percent or counts. A
 * choice becomes the index of its name. Returns false for text, which cannot be scraped. */
bool sample_value(const struct kind *kind, unsigned metric, const struct value *value,
                  double *number);

#endif
