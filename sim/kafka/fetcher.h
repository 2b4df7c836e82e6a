/*
 * The fetches of a consumer: where it is in each partition, and what it has asked of which leader.
 *
 * It has one fetch at a time under way to each leader, for all partitions there whose records it
 * has taken.  On the wire a fetch is as long as if it named them all.  Its payload names only those
 * that changed since the last one on that connection, and the broker remembers the others.
 */
#ifndef SIM_KAFKA_FETCHER_H
#define SIM_KAFKA_FETCHER_H

#include "sim/kafka/partition_set.h"
#include "sim/kafka/view.h"

enum fetcher_position { POSITION_UNKNOWN, POSITION_KNOWN, POSITION_ASKED };

/* Call fetcher_changed after each change of one. */
struct fetcher_part {
    uint32_t position; /* enum fetcher_position */
    uint32_t buffered; /* records that no poll has taken: it fetches no more until then */
    uint64_t next;     /* offset */
    uint32_t source;   /* its row + 1: the leader, or an earlier one that is still asked; 0: none */
    uint32_t epoch;    /* the leader epoch of the record before `next`; 0: unknown */
};

struct fetcher {
    struct vector parts;   /* struct fetcher_part by place - first */
    struct vector sources; /* a row for each broker that has led a part */
    uint32_t first;
    uint32_t answers;            /* of the view, when the parts were last sorted by leader */
    struct partition_set unsure; /* no position, no leader, or asked of an earlier leader */
};

/* NULL: it does not read that one. */
static inline struct fetcher_part *fetcher_part(const struct world *world, const struct fetcher *f,
                                                uint32_t place)
{
    return place - f->first >= f->parts.count
               ? NULL
               : vector_at_sized(&world->region, &f->parts, place - f->first,
                                 sizeof(struct fetcher_part));
}

/* It reads `count` places from `first` on; those that it has read so far are the first of them. */
void fetcher_assign(struct world *world, struct fetcher *f, uint32_t first, uint32_t count);
void fetcher_forget(struct world *world, struct fetcher *f);
void fetcher_changed(struct world *world, struct fetcher *f, const struct log_view *view,
                     uint32_t place);

enum fetcher_flag {
    FETCHER_LATEST = 1, /* without a position it begins at the end */
    FETCHER_FETCHES = 2 /* else it asks only for positions */
};
/* Asks for what is missing, in the order of the places: leaders, positions and records. */
void fetcher_look(struct world *world, uint32_t id, struct fetcher *f, struct log_view *view,
                  unsigned flags);

/* The places that an answer from this broker is awaited for; NULL: none. */
const struct partition_set *fetcher_asked(const struct world *world, const struct fetcher *f,
                                          uint32_t broker);
/* Applies one partition of a fetch response to the position.  Returns true if the caller should
 * take its records, advancing `next` for each. */
bool fetcher_accept(struct world *world, struct fetcher_part *part, struct log_view *view,
                    const struct kafka_part *response);
void fetcher_answered(struct world *world, struct fetcher *f, uint32_t broker);
/* The connection to it is gone, and with it what the broker remembered. */
void fetcher_cut_off(struct world *world, struct fetcher *f, uint32_t broker);
/* It asks again for the positions that it has asked for. */
void fetcher_ask_again(struct world *world, struct fetcher *f, const struct log_view *view);

#endif
