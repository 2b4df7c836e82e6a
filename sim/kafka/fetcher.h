/*
 * A consumer's fetch state: its position in each partition, and its outstanding request to each
 * leader.
 *
 * The consumer has at most one fetch in flight per leader, which covers all of that leader's
 * partitions that have no buffered records. On the wire, a fetch is as large as if it listed them
 * all. Its payload lists only the partitions that changed since the last fetch on that connection,
 * and the broker remembers the rest.
 */
#ifndef SIM_KAFKA_FETCHER_H
#define SIM_KAFKA_FETCHER_H

#include "sim/kafka/partition_set.h"
#include "sim/kafka/view.h"

enum fetcher_position : uint32_t { POSITION_UNKNOWN, POSITION_KNOWN, POSITION_REQUESTED };

/* The state of one partition. Call fetcher_update_partition after every change to it. */
struct fetcher_partition {
    enum fetcher_position position;
    uint32_t buffered;    /* records not yet returned by a poll; fetching pauses until they are */
    uint64_t next_offset; /* the next offset to fetch */
    /* index + 1 in `sources` of its leader, or of a former leader with a fetch in flight; 0 if
     * none */
    uint32_t source;
    uint32_t epoch; /* the leader epoch of the record before `next_offset`; 0: unknown */
};

struct fetcher {
    struct vector partitions; /* struct fetcher_partition, indexed by partition - first */
    struct vector sources;    /* one entry per broker that has led one of the partitions */
    uint32_t first;
    /* the view's count of metadata responses when the partitions were last grouped by leader */
    uint32_t metadata_updates;
    /* partitions without a position or a leader, or in flight to a former leader */
    struct partition_set unresolved;
};

/* Returns NULL if the partition is not assigned. */
static inline struct fetcher_partition *
fetcher_partition(const struct world *world, const struct fetcher *f, uint32_t partition)
{
    return partition - f->first >= f->partitions.count
               ? NULL
               : vector_at_sized(&world->region, &f->partitions, partition - f->first,
                                 sizeof(struct fetcher_partition));
}

/* Assigns `count` partitions starting at `first`. Partitions that are already assigned must be
 * the start of this range. */
void fetcher_assign(struct world *world, struct fetcher *f, uint32_t first, uint32_t count);
void fetcher_reset(struct world *world, struct fetcher *f);
void fetcher_update_partition(struct world *world, struct fetcher *f, const struct kafka_view *view,
                              uint32_t partition);

enum fetcher_flag {
    FETCHER_LATEST = 1,       /* Without a position, start at the end of the log. */
    FETCHER_FETCH_RECORDS = 2 /* Without this flag, only positions are requested. */
};
/* Requests whatever is missing for each partition, in order: the leader, the position or the
 * records. */
void fetcher_send_requests(struct world *world, uint32_t id, struct fetcher *f,
                           struct kafka_view *view, unsigned flags);

/* Returns the partitions in the outstanding fetch to this broker, or NULL if the broker is
 * unknown. */
const struct partition_set *fetcher_in_flight_partitions(const struct world *world,
                                                         const struct fetcher *f, uint32_t broker);
/* Applies one partition of a fetch response to the position.  Returns true if the caller should
 * take its records, advancing `next_offset` for each. */
bool fetcher_accept(struct world *world, struct fetcher_partition *state, struct kafka_view *view,
                    const struct kafka_fetch_result *response);
void fetcher_on_response(struct world *world, struct fetcher *f, uint32_t broker);
/* Call this when the connection to a broker is lost, because the broker's fetch session is lost
 * with it. */
void fetcher_on_disconnect(struct world *world, struct fetcher *f, uint32_t broker);
/* Resets the outstanding position lookups, so that they are sent again. */
void fetcher_retry_position_lookups(struct world *world, struct fetcher *f,
                                    const struct kafka_view *view);

#endif
