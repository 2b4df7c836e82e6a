/*
 * A log for who looks at the world: who leads each partition, who is in sync, and how far each
 * group of readers is.
 */
#ifndef SIM_KAFKA_PARTITION_VIEW_H
#define SIM_KAFKA_PARTITION_VIEW_H

#include "sim/engine/world.h"

/* Of the topic; `log` is any of its brokers.  Sets of brokers have a bit for each, by the number of
 * partition_broker. */
struct partition_seat {
    uint32_t leader; /* a component; 0: none */
    uint32_t first;  /* who led it first, and leads it again when all is well */
    uint32_t replicas, isr;
    uint64_t end; /* offset behind the last record */
};
uint32_t partitions_count(const struct world *world, uint32_t log);
struct partition_seat partition_seat(const struct world *world, uint32_t log, uint32_t partition);
uint32_t partition_brokers(const struct world *world, uint32_t log); /* how many there ever were */
uint32_t partition_broker(const struct world *world, uint32_t log, uint32_t i); /* 0: removed */

/* Most brokers run, so that the controllers can change something. */
bool partitions_have_majority(const struct world *world, uint32_t log);

/* Groups that have ever read the log, by their numbers: the one after `group`; 0 at the end. */
uint32_t partition_group_next(const struct world *world, uint32_t log, uint32_t group);
const char *partition_group_name(const struct world *world, uint32_t group);
struct partition_reader {
    uint32_t worker;   /* that has to read it, as the group last shared; 0: nobody */
    bool away;         /* its process does not run, or is paused */
    bool known;        /* the group has a position there */
    uint64_t lag;      /* records that it has not committed */
    uint64_t since_ns; /* the time of the first of them */
    /* While it is away: when the group notices, and shares its partitions among the others. */
    uint64_t until_ns;
};
struct partition_reader partition_reader(const struct world *world, uint32_t log, uint32_t group,
                                         uint32_t partition);

extern const struct kind_report partition_table; /* report partitions */

#endif
