/*
 * What hinders a process although it runs: a fault of its host, a lock, or a saturated resource.
 *
 * A fault may be present and harmless, as a full disk is for a server that writes nothing. Each
 * impairment therefore also has a test for whether it holds up the process's work now.
 */
#ifndef LAB_SESSION_SNAPSHOT_IMPAIRMENTS_H
#define LAB_SESSION_SNAPSHOT_IMPAIRMENTS_H

#include <stdint.h>

/* An earlier one can lead to a later one in the same process, but not the reverse. */
enum impairment {
    IMPAIRMENT_DISK_FAILED,
    IMPAIRMENT_DISK_FULL,
    IMPAIRMENT_CRASH_LOOP,
    IMPAIRMENT_STALLED_LOG,
    IMPAIRMENT_DISK_ALARM,
    IMPAIRMENT_MEMORY_ALARM,
    IMPAIRMENT_DROPPED_TABLE,
    IMPAIRMENT_LONG_TRANSACTION,
    IMPAIRMENT_TABLE_LOCK,
    IMPAIRMENT_ALTER_TABLE,
    IMPAIRMENT_DUMP,
    IMPAIRMENT_WAITING_ALTER,
    IMPAIRMENT_DEAD_CONNECTIONS,
    IMPAIRMENT_DEAD_REDIS_CONNECTION,
    IMPAIRMENT_RECONNECT_DELAY,
    IMPAIRMENT_INJECTED_ERRORS,
    IMPAIRMENT_INJECTED_DELAYS,
    /* These three explain most of a server's errors so far, and are never `present`. */
    IMPAIRMENT_DEADLOCKS,
    IMPAIRMENT_POOL_TIMEOUTS,
    IMPAIRMENT_UNKNOWN_SESSIONS,
    IMPAIRMENT_STANDBY_WAIT,
    IMPAIRMENT_CONNECTION_LIMIT,
    IMPAIRMENT_CPU_CONTENTION,
    IMPAIRMENT_DISK_CONTENTION,
    IMPAIRMENT_SLOW_DISK,
    IMPAIRMENT_SLOW_LINK,
    IMPAIRMENT_GC, /* This and the following ones are saturated resources. */
    IMPAIRMENT_CPU,
    IMPAIRMENT_HIGH_CPU,
    IMPAIRMENT_SINGLE_THREAD,
    IMPAIRMENT_NETWORK,
    IMPAIRMENT_DISK_IO,
    IMPAIRMENT_ROW_LOCKS,
    /* It is `present` while requests queue inside a client, as they do behind any slow server. It
     * is `suspected` if the connections could not carry the load even at the best latency so far.
     */
    IMPAIRMENT_CLIENT_CONNECTIONS,
    IMPAIRMENT_COUNT
};

#define IMPAIRMENT_BIT(impairment) (UINT64_C(1) << (impairment))

#define IMPAIRMENT_DISK_FAULTS                                                                     \
    (IMPAIRMENT_BIT(IMPAIRMENT_DISK_FAILED) | IMPAIRMENT_BIT(IMPAIRMENT_DISK_FULL))

struct impairments {
    uint64_t present, harmful; /* Sets of IMPAIRMENT_BIT. `harmful` is a subset of `present`. */
    uint64_t suspected; /* These slow its work, and explain a symptom if nothing else does. */
    /* The messages that RabbitMQ has delivered to a consumer that can no longer acknowledge them.
     */
    uint32_t stuck_messages;
    uint32_t dead_websockets;   /* A server keeps them open although their other end is gone. */
    bool blocks_only_consumers; /* All the writes that wait in this database are consumers'. */
    uint32_t awaited_peer;      /* A process that is down or cut off, and for which a call waits. */
};

static inline bool impairment_is_saturation(enum impairment impairment)
{
    return impairment >= IMPAIRMENT_GC;
}

static inline bool impairment_is_of_host(enum impairment impairment)
{
    return impairment <= IMPAIRMENT_DISK_FULL || impairment == IMPAIRMENT_CPU_CONTENTION ||
           impairment == IMPAIRMENT_DISK_CONTENTION;
}

static inline bool impairment_is_redis_stall(enum impairment impairment)
{
    return impairment == IMPAIRMENT_DEAD_REDIS_CONNECTION ||
           impairment == IMPAIRMENT_RECONNECT_DELAY;
}

static inline bool impairment_is_admin_lock(enum impairment impairment)
{
    return impairment >= IMPAIRMENT_LONG_TRANSACTION && impairment <= IMPAIRMENT_DUMP;
}

struct look;
struct world;

/* Fills each process's `impairments`. The snapshot must already have its utilizations. */
void impairments_take(struct look *snapshot, const struct world *world);

#endif
