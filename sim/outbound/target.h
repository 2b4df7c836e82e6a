/*
 * The targets of a process's calls, and their connections.
 *
 * A route's targets are found by name (call_target).  Parameters such as `calls=` use reserved
 * indexes instead, because `set` redirects their waiting calls to the new target.
 */
#ifndef SIM_OUTBOUND_TARGET_H
#define SIM_OUTBOUND_TARGET_H

#include "sim/outbound/call.h"
#include "sim/engine/busy_time.h"
#include "sim/ids.h"
#include "sim/net/slot_map.h"
#include "sim/rabbitmq/amqp_exchange.h"

#define CALL_EXCHANGE "rooms" /* The fanout exchange to which a RESP_POST goes at a RabbitMQ. */

/* The choices of `calls_op=`. */
enum call_op {
    CALL_OP_GET,
    CALL_OP_SET,
    CALL_OP_INCR,
    CALL_OP_SELECT,
    CALL_OP_INSERT,
    CALL_OP_UPDATE,
    CALL_OP_TRANSFER,
    CALL_OP_HTTP
};

enum call_lookup {
    LOOKUP_DIRECT,
    LOOKUP_SENTINELS, /* Each new connection asks a Sentinel for the master. */
    LOOKUP_CLUSTER    /* Each call goes to the node that serves its slot. */
};

struct call_settings {
    char name[NAME_BYTES];      /* The name in errors, and of its circuit breaker. */
    uint64_t keys, value_bytes; /* Of generated requests; 0 keys gives each write its own key. */
    uint64_t timeout_ns;        /* Of generated requests; 0 for none. */
    uint32_t connections; /* The maximum, for each node; 0 for a database's maximumPoolSize. */
    uint8_t op;           /* enum call_op */
    uint8_t sql;          /* Each call is a transaction of sim/pool. */
    uint8_t lookup;       /* enum call_lookup */
    uint8_t reads_later;  /* As in struct pool_ask. */
    uint8_t optional, at_start, cached; /* The shorthand compiles these into its steps. */
    uint8_t keepalive;                  /* SO_KEEPALIVE, with the three options below. */
    uint16_t keepcnt;
    uint16_t lettuce; /* Commands use Lettuce's shared connection instead of the pool. */
    uint64_t keepidle_ns, keepintvl_ns;
};

/* The share of a target's queue and connections that belongs to one node of a cluster. */
struct node_pool {
    uint32_t node, connections;
    uint32_t first_waiter; /* The oldest call in the target's queue that waits for it, or 0. */
};

struct call_target {
    struct row_list queue; /* Calls that wait for a connection. */
    uint32_t queued;
    uint32_t next_waiting;
    uint32_t connection_count, idle; /* `idle` is the connection that was used last. */
    uint32_t gate;                   /* Its gate in sim/resilience, or 0 until it is needed. */
    uint16_t is_waiting;             /* It is in the list that starts at calls.waiting. */
    uint16_t is_reserved;
    ref names;
    uint32_t first; /* What call_target_first found last, which may be outdated. */
    uint64_t sent;  /* Requests other than health checks. */
    struct busy_time busy;
    struct discovery discovery;
    struct slot_map slots;
    struct vector node_pools;
    struct call_settings settings;
    ref replica_scan;        /* The state of sim/outbound/replica_reads.c, or 0. */
    uint32_t reads_replicas; /* It has had one, so its connections may lead to several nodes. */
};

enum call_connection_state { CONNECTION_IS_IDLE = 1, CONNECTION_IS_OPENING, CONNECTION_IS_BUSY };

struct call_connection {
    uint32_t next; /* In its target's list of idle connections. */
    uint32_t call; /* 0 while it is idle. */
    union {
        struct connector on;
        struct exchange_link link; /* To a RabbitMQ; it begins with `on`. */
    };
    uint32_t target;
    uint32_t node;     /* Of a cluster, or 0. */
    uint8_t state;     /* enum call_connection_state */
    uint8_t obsolete;  /* Its target has changed, so it is closed after this call. */
    uint8_t dedicated; /* It belongs to a subscription, and not to the pool. */
    uint8_t is_pooled; /* It is established, and carries RESP or HTTP for the pool. */
    uint32_t is_redis;
    uint64_t released_ns; /* When it last became idle. */
};

static inline struct call_target *call_target_at(const struct world *world, uint32_t id,
                                                 uint32_t target)
{
    return vector_at_sized(&world->region, &calls_of(world, id)->targets, target - 1,
                           sizeof(struct call_target));
}

static inline struct call_connection *call_connection_at(const struct world *world, uint32_t id,
                                                         uint32_t connection)
{
    return rows_at(&world->region, &calls_of(world, id)->connections,
                   sizeof(struct call_connection), connection);
}

static inline const char *call_target_names(const struct world *world,
                                            const struct call_target *target)
{
    return string_at(world, target->names);
}

static inline bool call_writes(const struct call_settings *settings)
{
    return settings->op != CALL_OP_GET && settings->op != CALL_OP_SELECT &&
           settings->op != CALL_OP_HTTP;
}

/* Reserves the indexes 1 to `count`, right after calls_init.  Waiting calls proceed in the order
 * of their targets' indexes. */
void call_targets_reserve(struct world *world, uint32_t id, uint32_t count);
/* The target that call_target has created for these names, or NULL. */
struct call_target *call_target_find(const struct world *world, uint32_t id, const char *names);
void call_target_set(struct world *world, uint32_t id, uint32_t index, const char *names,
                     const struct call_settings *settings);
/* The component that the first of the target's names denotes, or 0. */
uint32_t call_target_first(const struct world *world, struct call_target *target);
/* Closes the idle connections, and each other one after its call. */
void call_target_reconnect(struct world *world, uint32_t id, uint32_t target);
uint32_t call_target_gate(struct world *world, uint32_t id, uint32_t index);

/* Whether these names lead to Redis. */
bool call_names_are_redis(const struct world *world, const char *names, enum call_lookup lookup);
/* How these names lead to a target.  It is `otherwise` if the first one has been removed. */
enum call_lookup call_lookup_of(const struct world *world, const char *names,
                                enum call_lookup otherwise);
/* Returns component `i`, from 0, of those that calls to these names go to, or 0 after the last.
 * `target` adds what the process has learned, and may be NULL. */
uint32_t call_names_lead_to(const struct world *world, const char *names,
                            const struct call_target *target, uint32_t i);
/* Adds them as one need, or as one for each node of a cluster. */
void call_names_depend(const struct world *world, const char *names,
                       const struct call_target *target, bool optional, struct dependencies *on);
static inline uint32_t call_target_leads_to(const struct world *world,
                                            const struct call_target *target, uint32_t i)
{
    return call_names_lead_to(world, call_target_names(world, target), target, i);
}
uint16_t dependencies_next_need(const struct dependencies *on);
/* Lists the target's connection pool if it has ever been used. */
void call_target_resources(const struct world *world, uint32_t id, uint32_t index,
                           struct resource_list *list);

static inline bool call_is_exchange(const struct world *world, uint32_t component)
{
    return component != 0 && component_at(world, component)->kind == KIND_RABBITMQ;
}
/* An AMQP client that cannot connect to a node tries the next address in its list. */
void call_skip_broker(const struct world *world, const char *names, struct discovery *discovery,
                      uint32_t failed);

/* The transaction in sim/pool that a call waits for, or 0. */
uint32_t call_transaction(const struct world *world, uint32_t id, uint32_t call);
/* Whether there is such a transaction, and its pool has no connection at all. */
bool call_lacks_database(const struct world *world, uint32_t id, uint32_t call);
/* Abandons that transaction, and ends the attempt as call_finish does. */
bool call_abort_transaction(struct world *world, uint32_t id, uint32_t call, unsigned why,
                            struct call_result *result);

#endif
