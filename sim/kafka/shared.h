/*
 * The Kafka data that all brokers share: records, metadata versions and consumer group names.
 *
 * Each item is stored once in a table of the world and is never modified. Logs, messages and
 * brokers refer to it by its index + 1, so a partition's log is only an ordered list of record IDs.
 */
#ifndef SIM_KAFKA_SHARED_H
#define SIM_KAFKA_SHARED_H

#include "sim/engine/world.h"

/* A record of the topic or of __consumer_offsets. In an offset commit, `write` is 0, `producer`
 * is the group, `sequence` is the partition and `key` is the offset. In a membership record,
 * `sequence` is 0, `key` refers to the block of members and `keyed` is the generation. */
struct log_record {
    uint64_t key;
    uint64_t time_ns;
    uint32_t write;
    uint32_t bytes;    /* size in the log, including its share of the batch header */
    uint32_t producer; /* 0 if the producer is not idempotent */
    uint32_t sequence; /* per producer and partition, starting at 0 in each epoch */
    uint32_t keyed;    /* 1 if other records may have the same key, so their order matters */
    /* members in the block; for a topic record, ms since its request was scheduled */
    uint32_t count;
    ref chat_message; /* a chat message, which has no `write` (sim/net/bus_message.h), or 0 */
    uint32_t epoch;   /* the producer's epoch; for an offset commit, the leader epoch */
};

/* A complete version of the metadata, as written by one controller. A newer version replaces all
 * earlier ones. */
struct kafka_metadata {
    uint32_t term, index; /* These determine which of two versions is newer. */
    uint32_t node_count, partition_count;
    ref entries; /* a struct kafka_node per node, then a struct kafka_partition_state per partition
                  */
    uint32_t unused;
};

#define KAFKA_BROKER_NODES_MAX 32u

struct kafka_node {
    uint32_t component;  /* 0 if the broker was removed */
    uint32_t generation; /* its process generation when it last registered */
    uint32_t fenced;     /* 1 if it is fenced and serves no clients */
    uint32_t unused;
};

/* The metadata of one partition. Nodes are numbered from 1, and a set of nodes has bit 0 for
 * node 1. */
struct kafka_partition_state {
    uint32_t leader; /* 0 if there is no leader */
    uint32_t epoch;  /* the leader epoch */
    uint32_t version;
    uint32_t isr, replicas;
    uint32_t preferred_leader; /* the preferred leader */
};

struct log_record *log_record(const struct world *world, uint32_t record);
/* Allocates `count` consecutive zeroed records. Returns the first, or 0 if the region is full. */
uint32_t log_record_new(struct world *world, uint32_t count);
uint32_t kafka_producer_id_new(struct world *world);

const struct kafka_metadata *kafka_metadata(const struct world *world, uint32_t version);
struct kafka_node *kafka_node_at(const struct world *world, uint32_t version, uint32_t node);
/* The number of a broker's node in that version, or 0 if the broker is not a member. */
uint32_t kafka_node_of(const struct world *world, uint32_t version, uint32_t component);
struct kafka_partition_state *kafka_partition_state_at(const struct world *world, uint32_t version,
                                                       uint32_t partition);
/* Creates a version with the next index, a copy of the contents of `base` (empty if 0), and room
 * for the given numbers of nodes and partitions. */
uint32_t kafka_metadata_new(struct world *world, uint32_t base, uint32_t term, uint32_t node_count,
                            uint32_t partition_count);
/* Discards a version. It must be the newest and not yet published. */
void kafka_metadata_drop(struct world *world, uint32_t version);
/* Returns whether `version` is newer than `other`. */
bool kafka_metadata_is_newer(const struct world *world, uint32_t version, uint32_t other);

/* Returns the number of the named consumer group in the cluster `cluster`, creating the group if
 * necessary. */
uint32_t kafka_broker_group(struct world *world, const char *cluster, const char *name);
const char *kafka_group_name(const struct world *world, uint32_t group);
uint32_t kafka_group_count(const struct world *world);

/* The writes that lie before a group's position although the group has not processed them. */
struct skipped_writes {
    struct vector bits; /* uint64_t: one bit per write */
    uint64_t count;
};
struct skipped_writes *kafka_group_skipped(const struct world *world, uint32_t group);
bool skipped_has(const struct world *world, const struct skipped_writes *skipped, uint32_t write);
void skipped_set(struct world *world, uint32_t group, uint32_t write, bool value);

#endif
