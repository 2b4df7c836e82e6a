/*
 * Declarations shared by the Redis lock (redis_lock.c) and its wait for replicas
 * (redis_lock_wait.c).
 */
#ifndef SIM_ROUTE_REDIS_LOCK_H
#define SIM_ROUTE_REDIS_LOCK_H

#include <string.h>

#include "sim/route/redis.h"

/* The values of run->phase. */
enum lock_phase {
    LOCK_TRYING,
    LOCK_TRYING_SIGNALED, /* A release arrived during the attempt, whose reply may be outdated. */
    LOCK_TRYING_WOKEN,    /* The attempt uses this process's one wake-up. */
    LOCK_SLEEPING,
    LOCK_COUNTING_REPLICAS,
    LOCK_REPLICATING,
    LOCK_RELEASING,
    LOCK_BACKING_OFF
};

/* A step keeps this in run->scratch. */
struct acquisition {
    int64_t key;
    uint64_t deadline_ns;
    uint32_t handle;      /* Unique within the simulation. It is the lower half of the token. */
    uint32_t queue_entry; /* Entry in QUEUE_REDIS_LOCK, or 0 if releases do not wake the run. */
    uint32_t master;
    uint16_t target;
    uint8_t awaited_replicas; /* The replicas that the last WAIT asked for. */
    uint8_t retries : 7;      /* Retries after attempts that no replica confirmed. */
    /* The lock of such an attempt is being released, and the replicas are asked to confirm that. */
    uint8_t is_released : 1;
};
static_assert(sizeof(struct acquisition) == sizeof((struct run *)0)->scratch, "it fits");

struct lock_subscription {
    uint32_t target;
    uint16_t is_confirmed, is_backing_off;
    uint32_t call;
    uint32_t replicas;    /* The last count from INFO plus 1, or 0.  It outlives the connection. */
    uint64_t received_ns; /* The time of its last message. */
};

static inline struct acquisition acquisition_of(const struct run *run)
{
    struct acquisition acquisition;
    memcpy(&acquisition, run->scratch, sizeof acquisition);
    return acquisition;
}

static inline void acquisition_save(struct run *run, struct acquisition acquisition)
{
    memcpy(run->scratch, &acquisition, sizeof acquisition);
}

/* Returns the process's state for the target, or NULL if the region is full. */
struct lock_subscription *redis_lock_subscription(struct world *world, uint32_t id,
                                                  uint32_t target);
struct call_request redis_lock_request(struct world *world, const struct run *run,
                                       const struct route_step *step,
                                       enum resp_operation operation);
void redis_lock_send(struct world *world, struct run *run, const struct route_step *step,
                     enum resp_operation operation, enum lock_phase phase);
/* Ends a `lock` step successfully. */
void redis_lock_acquired(struct world *world, struct run *run, const struct route_step *step);

/* The master has granted or released the lock.  The step ends once `replicas=` is satisfied. */
void redis_lock_confirm(struct world *world, struct run *run, const struct route_step *step);
/* Handles the results of the phases from LOCK_COUNTING_REPLICAS on. */
void redis_lock_confirm_result(struct world *world, struct run *run, const struct route_step *step,
                               const struct call_result *result);

#endif
