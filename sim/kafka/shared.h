/*
 * What is the same wherever it lies: records, versions of the metadata, and the names of groups.
 *
 * Each stands once in a table of the world and is never changed; logs, messages and brokers name it
 * by its row + 1.  What a log holds is which records, in which order.
 */
#ifndef SIM_KAFKA_SHARED_H
#define SIM_KAFKA_SHARED_H

#include "sim/engine/world.h"

/* A record of the topic, or of __consumer_offsets: then write is 0, producer the group, sequence
 * the place, and key the position.  Of a group's members the place is 0, key where their block
 * stands, and keyed the generation. */
struct log_record {
    uint64_t key;
    uint64_t time_ns;
    uint32_t write;
    uint32_t bytes;    /* in the log, with its part of the batch */
    uint32_t producer; /* 0: not idempotent */
    uint32_t sequence; /* of this producer in this partition, from 0 in each epoch */
    uint32_t keyed;    /* 1: others may have the same key: their order counts */
    uint32_t count;    /* of members in the block; of a record: ms since its request was due */
    ref post;          /* a message of a chat, which has no write: sim/net/bus_message.h; 0 none */
    uint32_t epoch;    /* of its producer; of a position: the leader epoch */
};

/* The metadata as one controller wrote it, whole: a newer version takes the place of all before. */
struct log_version {
    uint32_t term, index; /* which of two is newer */
    uint32_t nodes, places;
    ref at; /* struct log_node of each node, then struct log_place */
    uint32_t unused;
};

#define KAFKA_BROKER_NODES_MOST 32u

struct log_node {
    uint32_t component; /* 0: it was removed */
    uint32_t life;      /* of its process, when it last registered */
    uint32_t fenced;    /* 1: it serves nobody */
    uint32_t unused;
};

/* Nodes are told by place + 1; sets of them have a bit for each, from bit 0. */
struct log_place {
    uint32_t leader; /* 0: none */
    uint32_t epoch;  /* of the leader */
    uint32_t version;
    uint32_t isr, replicas;
    uint32_t first; /* the preferred leader */
};

struct log_record *log_record(const struct world *world, uint32_t record);
/* `count` in a row, zeroed; the first, 0: the region is full. */
uint32_t log_record_new(struct world *world, uint32_t count);
uint32_t log_producer_new(struct world *world);

const struct log_version *log_version(const struct world *world, uint32_t version);
struct log_node *log_node_at(const struct world *world, uint32_t version, uint32_t node);
/* The number of a broker's node in that version, or 0 if the broker is not a member. */
uint32_t log_node_of(const struct world *world, uint32_t version, uint32_t component);
struct log_place *log_place_at(const struct world *world, uint32_t version, uint32_t place);
/* A new version with the next index, the content of `like` (0: empty), and room for so many. */
uint32_t log_version_new(struct world *world, uint32_t like, uint32_t term, uint32_t nodes,
                         uint32_t places);
void log_version_drop(struct world *world, uint32_t version); /* the newest: nobody has seen it */
/* Is `one` newer than `other`? */
bool log_version_newer(const struct world *world, uint32_t one, uint32_t other);

/* The number of a group of a cluster, which its brokers call by `cluster`. */
uint32_t kafka_broker_group(struct world *world, const char *cluster, const char *name);
const char *log_group_name(const struct world *world, uint32_t group);
uint32_t log_groups(const struct world *world);

/* The writes that lie before a group's position although the group has not processed them. */
struct skipped_writes {
    struct vector bits; /* uint64_t: one bit per write */
    uint64_t count;
};
struct skipped_writes *log_group_skipped(const struct world *world, uint32_t group);
bool skipped_has(const struct world *world, const struct skipped_writes *skipped, uint32_t write);
void skipped_set(struct world *world, uint32_t group, uint32_t write, bool value);

#endif
