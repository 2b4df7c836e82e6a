/* The dependencies of a server, and how its requests call them through sim/route and sim/outbound.
 */
#ifndef SIM_SERVER_CALLS_H
#define SIM_SERVER_CALLS_H

#include "sim/outbound/idle.h"
#include "sim/outbound/lettuce.h"
#include "sim/route/process_routes.h"
#include "sim/route/shorthand.h"
#include "sim/server/server.h"

#define CALL_TIMEOUT_DEFAULT_NS SECOND_NS /* Spring's clients have no default. */

/* These are the first rows of the blocks of parameters that a server shares with other kinds. */
#define SERVER_MITIGATIONS   (SERVER_POOL + POOL_PARAMETERS)
#define SERVER_RETRY         (SERVER_MITIGATIONS + MITIGATION_PARAMETERS)
#define SERVER_HTTP_POOL     (SERVER_RETRY + MITIGATION_RETRY_PARAMETERS)
#define SERVER_LETTUCE       (SERVER_HTTP_POOL + IDLE_PARAMETERS)
#define SERVER_REDIS_OPTIONS (SERVER_LETTUCE + LETTUCE_PARAMETERS)
#define SERVER_PARAMETERS    (SERVER_REDIS_OPTIONS + REDIS_OPTIONS)

#define CALLS_MOST PARAMETER_LIST_MOST

/* The indexes of a server's call targets. */
enum server_pool {
    POOL_BUS,      /* bus= or publish= */
    POOL_SESSIONS, /* sessions=NAME */
    POOL_CACHE,
    POOL_CALLS, /* The first of calls= or via=. The others follow, then calls_at_start=. */
    POOLS = POOL_CALLS + CALLS_MOST
};

/* A queue of jobs, linked through `next`. */
struct job_queue {
    struct row_list jobs;
    uint32_t count;
};

/* Converts an enum server_pool to a target index. Waiting calls of `calls=` proceed before the
 * others. */
static inline uint32_t server_target_index(uint32_t pool)
{
    return pool >= POOL_CALLS ? pool - POOL_CALLS + 1 : CALLS_MOST + 1 + pool;
}
static inline struct call_target *server_target(const struct world *world, uint32_t id,
                                                uint32_t pool)
{
    return call_target_at(world, id, server_target_index(pool));
}

/* The purpose of a call that the job makes itself, outside a route. */
enum job_stage {
    STAGE_NONE,
    STAGE_DIRECT,
    STAGE_SESSION, /* HGETALL loads the session before the handler runs. */
    STAGE_BUS,
    STAGE_HEALTH,
    /* These save the session after the handler, in this order. */
    STAGE_SESSION_EXISTS,
    STAGE_SESSION_WRITE,
    STAGE_SESSION_EXPIRE,
    STAGE_SESSION_RELOAD,
    STAGE_SESSION_RECHECK
};

struct job;

/* --- call_list.c: the call settings ----------------------------------------------------------- */

bool calls_take_list(unsigned parameter);
bool calls_check(struct world *world, uint32_t id, const uint64_t *values, struct error *error);
/* Checks a parameter that names a Redis server, its Sentinels, a balancer in front of Redis, or
 * a cluster. */
bool calls_check_redis(struct world *world, const char *names, uint16_t parameter,
                       const struct error_code *wrong_kind, struct error *error);
void calls_read(struct world *world, uint32_t id); /* Called at startup and after each change. */
void server_update_scheduler(struct world *world, uint32_t id);
void calls_changed(struct world *world, uint32_t id, unsigned parameter);

/* --- calls.c: runs and calls --- */

/* Runs the job's route or shorthand, and calls work_back each time that it can continue. */
void job_run_start(struct world *world, uint32_t id, uint32_t job);
/* Starts the next stage of the shorthand.  Returns false if a run has to continue instead. */
bool job_direct_continue(struct world *world, uint32_t id, uint32_t job);
/* Returns the status of the response, or 0 if the run has to wait. */
uint32_t job_run_continue(struct world *world, uint32_t id, uint32_t job);
/* Fills in the rest of the request and starts the call. Calls work_back when the call ends. */
void job_call_start(struct world *world, uint32_t id, uint32_t job, enum job_stage stage,
                    struct call_request *request);
/* Reports a timeout that expired while the process was stopped. */
void job_call_expire(struct world *world, uint32_t id, uint32_t job);
void server_call_result(struct world *world, uint32_t id, const struct call_result *result);
bool calls_settle(struct world *world, uint32_t id); /* Returns true if a call made progress. */
/* Starts the calls of calls_at_start=, and calls lifetime_asked when they end. Returns false if
 * there are none. */
bool calls_at_start(struct world *world, uint32_t id);

/* --- actuator.c: /actuator/health --- */

/* Runs the job's next indicator, or responds if there is none. */
void actuator_continue(struct world *world, uint32_t id, uint32_t job);

/* --- dependencies.c: the call targets, the bus, the cache and the session store --------------- */

unsigned server_asks(const struct world *world, uint32_t id);
uint32_t server_leads_to(const struct world *world, uint32_t id, uint32_t i);
void server_depends(const struct world *world, uint32_t id, struct dependencies *dependencies);

#endif
