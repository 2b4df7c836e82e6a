/*
 * Read-only queries about a Kafka cluster: each partition's leader and ISR, and each consumer
 * group's progress. The `broker` argument is any broker of the cluster.
 */
#ifndef SIM_KAFKA_PARTITION_VIEW_H
#define SIM_KAFKA_PARTITION_VIEW_H

#include "sim/engine/world.h"

/* The state of one of the topic's partitions. A set of brokers has one bit per broker, indexed
 * as in partition_broker. */
struct partition_status {
    uint32_t leader;           /* a component ID, or 0 if there is no leader */
    uint32_t preferred_leader; /* the preferred leader */
    uint32_t replicas, isr;
    uint64_t end_offset; /* the offset after the last record */
};
uint32_t partitions_count(const struct world *world, uint32_t broker);
struct partition_status partition_status(const struct world *world, uint32_t broker,
                                         uint32_t partition);
uint32_t partition_broker_count(const struct world *world,
                                uint32_t broker); /* Includes removed brokers. */
/* Returns 0 if it was removed. */
uint32_t partition_broker(const struct world *world, uint32_t broker, uint32_t i);

/* Returns whether a majority of the brokers is running, so that the controllers can change the
 * metadata. */
bool partitions_have_majority(const struct world *world, uint32_t broker);

/* Iterates over the consumer groups that have members or committed offsets. Returns the group
 * after `group`, or 0 at the end. */
uint32_t partition_group_next(const struct world *world, uint32_t broker, uint32_t group);
const char *partition_group_name(const struct world *world, uint32_t group);
struct partition_consumer {
    uint32_t worker;           /* the consumer assigned in the last rebalance, or 0 */
    bool is_unavailable;       /* Its process is down or paused. */
    bool has_committed_offset; /* The group has a committed offset here. */
    uint64_t lag;              /* records after the committed offset */
    uint64_t oldest_record_ns; /* timestamp of the oldest of them */
    /* While the consumer is unavailable: the time at which its session expires and its
     * partitions are reassigned. */
    uint64_t session_expiry_ns;
};
struct partition_consumer partition_consumer(const struct world *world, uint32_t broker,
                                             uint32_t group, uint32_t partition);

extern const struct kind_report partition_table; /* `report partitions` */

#endif
