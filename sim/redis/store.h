/*
 * The kind `store`: Redis 7.0 as a process on a machine.
 */
#ifndef SIM_REDIS_STORE_H
#define SIM_REDIS_STORE_H

#include "sim/engine/world.h"
#include "sim/redis/journal/journal.h"

/* The order of the rows in store_rows.c. */
enum store_parameter {
    STORE_SAVE,
    STORE_APPENDONLY,
    STORE_APPENDFSYNC,
    STORE_NO_APPENDFSYNC_ON_REWRITE,
    STORE_AUTO_AOF_REWRITE_PERCENTAGE,
    STORE_AUTO_AOF_REWRITE_MIN_SIZE,
    STORE_AOF_USE_RDB_PREAMBLE,
    STORE_AOF_LOAD_TRUNCATED,
    STORE_STOP_WRITES,
    STORE_RDBCHECKSUM,
    STORE_RDB_KEY_SAVE_DELAY,
    STORE_MAXMEMORY,
    STORE_MAXMEMORY_POLICY,
    STORE_MAXMEMORY_SAMPLES,
    STORE_REPLICAOF,
    STORE_REPL_BACKLOG_SIZE,
    STORE_REPL_DISKLESS_SYNC,
    STORE_REPL_DISKLESS_SYNC_DELAY,
    STORE_REPL_TIMEOUT,
    STORE_REPL_PING_REPLICA_PERIOD,
    STORE_MIN_REPLICAS_TO_WRITE,
    STORE_MIN_REPLICAS_MAX_LAG,
    STORE_REPLICA_SERVE_STALE_DATA,
    STORE_REPLICA_PRIORITY,
    STORE_OUTPUT_BUFFER_LIMIT,
    STORE_SHUTDOWN_TIMEOUT,
    STORE_IGNORE_DISK_ERRORS,
    STORE_MAXCLIENTS,
    STORE_CONFIG_FILE,
    STORE_ENABLE_DEBUG,
    STORE_CLUSTER_ENABLED,
    STORE_CLUSTER_NODE_TIMEOUT, /* ms */
    STORE_CLUSTER_REQUIRE_FULL_COVERAGE,
    STORE_CLUSTER_REPLICA_NO_FAILOVER,
    STORE_CLUSTER_ALLOW_READS_WHEN_DOWN,
    STORE_SLOWLOG_SLOWER_THAN, /* us */
    STORE_SLOWLOG_MAX_LEN,
    STORE_LATENCY_THRESHOLD, /* ms */
    STORE_NOTIFY,
    STORE_HASH_MAX_LISTPACK_ENTRIES,
    STORE_HASH_MAX_LISTPACK_VALUE,
    STORE_SET_MAX_INTSET_ENTRIES,
    STORE_ZSET_MAX_LISTPACK_ENTRIES,
    STORE_ZSET_MAX_LISTPACK_VALUE,
    STORE_LFU_LOG_FACTOR,
    STORE_LFU_DECAY_TIME, /* min */
    STORE_PORT,
    STORE_STREAM_NODE_MAX_BYTES,
    STORE_STREAM_NODE_MAX_ENTRIES,
    STORE_LAZY_USER_FLUSH,
    STORE_LAZY_USER_DEL,
    STORE_REPLICA_LAZY_FLUSH,
    /* The remaining ones describe the data and its load, so Redis itself does not have them. */
    STORE_DATASET,
    STORE_DATASET_VALUE,
    STORE_DATASET_AOF_GROWTH,
    STORE_OVERWRITES,
    STORE_COMPRESSION_RATIO,
    STORE_DATASET_SESSION_TTL,
    STORE_PARAMETERS
};

/* Whether redis.conf and CONFIG know this parameter.  config-file is a command-line argument. */
static inline bool store_is_redis_setting(unsigned parameter)
{
    return parameter != STORE_CONFIG_FILE &&
           (parameter < STORE_DATASET || parameter >= STORE_PARAMETERS);
}

enum store_appendfsync { FSYNC_EVERYSEC, FSYNC_ALWAYS, FSYNC_NO };
enum store_policy {
    POLICY_NOEVICTION,
    POLICY_ALLKEYS_LRU,
    POLICY_VOLATILE_LRU,
    POLICY_ALLKEYS_LFU,
    POLICY_VOLATILE_LFU,
    POLICY_ALLKEYS_RANDOM,
    POLICY_VOLATILE_RANDOM,
    POLICY_VOLATILE_TTL
};

/* The file that the words aof, rdb or manifest mean to faults; 0 when there is none. */
uint32_t store_file(struct world *world, uint32_t store, const char *which);
/* Returns the dump.rdb of a running store, or 0 if it has none or is still loading it. */
uint32_t store_find_closed_snapshot(const struct world *world, uint32_t store);

/* The last position that a start would bring back if the process were killed now, or (power) its
 * machine lost power: what the files hold, by the rules of the start itself. */
uint64_t store_restores(const struct world *world, uint32_t store, bool power);
/* The last position that its log has; 0: it writes none. */
uint64_t store_logged(const struct world *world, uint32_t store, bool power);
/* Acked writes that would be lost.  STAGE_KILL, STAGE_POWER: what a start from the files would not
 * bring back; STAGE_DISK: what no copy has. */
uint64_t store_at_risk(struct world *world, uint32_t store, enum journal_stage stage);
/* Acked writes of a store that does not run which its files do not have, but a copy that runs. */
uint64_t store_only_copied(const struct world *world, uint32_t store);
/* The same when power and all lines of its machine went together: what is on its way to a copy does
 * not come. */
uint64_t store_at_risk_cut(struct world *world, uint32_t store);
/* By the next scheduled fault (sim/machine/next_fault.h), without one by a power cut; of a store
 * that is down or reads its files: what that start misses. */
uint64_t store_at_risk_next(struct world *world, uint32_t store);

/* Where others remember that it listens; of none (0), and of one that was removed, Redis's own
 * port. */
static inline uint16_t store_port(const struct world *world, uint32_t store)
{
    return store == 0 || component_kind(world, store) == NULL ? 6379 : component_port(world, store);
}

/* A store's place in the replication stream, in bytes of it (INFO replication of Redis 7.0). */
struct store_stream {
    uint32_t master;    /* component; 0: it is a master itself */
    bool up, link_up;   /* its process; of a replica: its link to the master */
    bool syncing;       /* of a replica: a snapshot comes */
    bool listed;        /* of a replica: its master has it in its list (slave0, ...) */
    uint64_t offset;    /* what it has; of a master master_repl_offset */
    uint64_t acked;     /* of a listed replica: what its master knows that it has */
    uint64_t lag_s;     /* of a listed one: seconds since its last ACK, as `lag=` */
    uint64_t kept_from; /* bytes before this one are not in the backlog any more */
    uint64_t behind;    /* of a replica: bytes of its master's stream that it lacks */
    bool goes_on;       /* of a replica without a link: the backlog covers what it lacks */
};
void store_stream_read(const struct world *world, uint32_t store, struct store_stream *stream);
/* The table of `report replication`: each master, and below it its replicas. */
void store_replication_report(const struct world *world, struct text *text, enum language language);

/* The key of an acked write that is the last one of its key. */
struct store_key {
    uint32_t store, key;
    bool deleted;       /* the write deleted it, or its time to live is over */
    bool lost;          /* the write is gone, */
    bool there;         /* and the key may have an older value */
    bool on_disk;       /* it would be there after a power cut, */
    bool older_on_disk; /* or an older value would */
};
/* What a store's files would bring back after a power cut: looked at once for many keys. */
struct store_kept {
    uint32_t store; /* 0: none was looked at yet */
    uint64_t position;
};
/* False: the key has a newer one, or it is deleted for good. */
bool store_key_of(const struct world *world, uint64_t write, struct store_kept *kept,
                  struct store_key *key);
/* What the write's client found of the key when the store was back after a fault at this time,
 * whatever happened to the key since then: deleted, lost and there.  False: nothing that the client
 * could miss, or did not expect. */
bool store_key_found(const struct world *world, uint64_t write, uint64_t fault_ns,
                     struct store_key *key);
/* What the write wrote: a string, or the words of its command. */
void store_write_value(struct text *text, const struct world *world, uint64_t write);
/* Names and values of keys for people. */
void store_key_name(struct text *text, const struct world *world, uint32_t key);
void store_key_value(struct text *text, struct world *world, uint32_t store, uint32_t key);

/* Reads a key without changing anything.  `id` may also be a balancer or any node of a cluster.
 *  Returns false if the key is missing, has expired or is not a number. */
bool store_peek_number(struct world *world, uint32_t id, const char *name, int64_t *number);

/* Has it as many clients as `maxclients` allows?  Then it refuses the next. */
bool store_is_full(const struct world *world, uint32_t store);
/* The one core that its commands run on had no rest in the last second. */
bool store_core_is_full(const struct world *world, uint32_t store);

extern const struct kind store_kind;

#endif
