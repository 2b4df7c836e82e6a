/* The dependencies of a server, and how its requests call them through sim/route and sim/outbound.
 */
#ifndef SIM_SERVER_CALLS_H
#define SIM_SERVER_CALLS_H

#include "sim/outbound/idle.h"
#include "sim/outbound/lettuce.h"
#include "sim/route/process_routes.h"
#include "sim/route/shorthand.h"
#include "sim/server/server.h"

/* Traces record a parameter's index, so new parameters come last to keep existing digests. */
#define SERVER_MITIGATIONS        (SERVER_POOL + POOL_PARAMETERS)
#define SERVER_RETRY              (SERVER_MITIGATIONS + MITIGATION_PARAMETERS)
#define SERVER_RETRY_ATTEMPTS     (SERVER_RETRY + MITIGATION_RETRY_PARAMETERS)
#define SERVER_CACHE_TIMEOUT      (SERVER_RETRY_ATTEMPTS + 1)
#define SERVER_CACHE_BREAKER      (SERVER_CACHE_TIMEOUT + 1)
#define SERVER_REPLICAS           (SERVER_CACHE_BREAKER + 1)
#define SERVER_SO_KEEPALIVE       (SERVER_REPLICAS + 1)
#define SERVER_TCP_KEEPIDLE       (SERVER_SO_KEEPALIVE + 1)
#define SERVER_TCP_KEEPINTVL      (SERVER_TCP_KEEPIDLE + 1)
#define SERVER_TCP_KEEPCNT        (SERVER_TCP_KEEPINTVL + 1)
#define SERVER_FOLLOW_FAILOVER    (SERVER_TCP_KEEPCNT + 1)
#define SERVER_DELIVERY_TIMEOUT   (SERVER_FOLLOW_FAILOVER + 1)
#define SERVER_ROUTE              (SERVER_DELIVERY_TIMEOUT + 1)
#define SERVER_SCHEDULED          (SERVER_ROUTE + 1)
#define SERVER_FIXED_DELAY        (SERVER_SCHEDULED + 1)
#define SERVER_OPEN_IN_VIEW       (SERVER_FIXED_DELAY + 1)
#define SERVER_LETTUCE            (SERVER_OPEN_IN_VIEW + 1)
#define SERVER_MAX_BLOCK          (SERVER_LETTUCE + LETTUCE_PARAMETERS)
#define SERVER_HISTORY            (SERVER_MAX_BLOCK + 1)
#define SERVER_HISTORY_ROUTE      (SERVER_HISTORY + 1)
#define SERVER_HTTP_POOL          (SERVER_HISTORY_ROUTE + 1)
#define SERVER_ACTUATOR_PORT      (SERVER_HTTP_POOL + IDLE_PARAMETERS)
#define SERVER_REDIS_OPTIONS      (SERVER_ACTUATOR_PORT + 1)
#define SERVER_DEFLATE            (SERVER_REDIS_OPTIONS + REDIS_OPTIONS)
#define SERVER_HTTP_CONN_MEMORY   (SERVER_DEFLATE + 1)
#define SERVER_INBOUND_THREADS    (SERVER_HTTP_CONN_MEMORY + 1)
#define SERVER_OUTBOUND_THREADS   (SERVER_INBOUND_THREADS + 1)
#define SERVER_SEND_TIME_LIMIT    (SERVER_OUTBOUND_THREADS + 1)
#define SERVER_BROKER_CACHE_LIMIT (SERVER_SEND_TIME_LIMIT + 1)
#define SERVER_BROKER_SCAN_COST   (SERVER_BROKER_CACHE_LIMIT + 1)
#define SERVER_DEFLATE_COST       (SERVER_BROKER_SCAN_COST + 1)
#define SERVER_PORT               (SERVER_DEFLATE_COST + 1)
#define SERVER_ALLOWED_ORIGINS    (SERVER_PORT + 1)
#define SERVER_WS_PATH            (SERVER_ALLOWED_ORIGINS + 1)
#define SERVER_PUBLISH_CHAT       (SERVER_WS_PATH + 1)
#define SERVER_HEARTBEAT          (SERVER_PUBLISH_CHAT + 1)
#define SERVER_STATS_PERIOD       (SERVER_HEARTBEAT + 1)
#define SERVER_INITIAL_HEAP       (SERVER_STATS_PERIOD + 1)
#define SERVER_CONFIG_FILE        (SERVER_INITIAL_HEAP + 1)
#define SERVER_ENVIRONMENT_FILE   (SERVER_CONFIG_FILE + 1)
#define SERVER_ACK_AFTER          (SERVER_ENVIRONMENT_FILE + 1)
#define SERVER_HISTORY_FAILURE    (SERVER_ACK_AFTER + 1)
#define SERVER_EXIT_ON_OOM        (SERVER_HISTORY_FAILURE + 1)
#define SERVER_SESSION_TIMEOUT    (SERVER_EXIT_ON_OOM + 1)
#define SERVER_CACHE_HANDLER      (SERVER_SESSION_TIMEOUT + 1)
#define SERVER_MAX_MESSAGE        (SERVER_CACHE_HANDLER + 1)
#define SERVER_PARAMETERS         (SERVER_MAX_MESSAGE + 1)

enum ack_after { ACK_AFTER_ROUTE, ACK_AFTER_PUBLISH };
enum history_failure { HISTORY_FAILURE_CLOSE, HISTORY_FAILURE_REPLY };
enum actuator_port { ACTUATOR_PORT_OWN, ACTUATOR_PORT_SHARED };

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
    STAGE_SESSION,
    STAGE_BUS,
    STAGE_HEALTH,
    STAGE_SESSION_SAVE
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

/* Returns whether the target of this call has a health indicator. */
bool actuator_has_indicator(const struct world *world, uint32_t id, uint32_t pool);
/* Returns whether a route's target has an indicator that no setting of the server has added. */
bool actuator_checks_route_target(const struct world *world, uint32_t id, const char *names);
/* Returns 0 if there is none. */
uint32_t actuator_target(const struct world *world, uint32_t id, uint32_t pool);
/* Returns whether the server subscribes to a bus that has an indicator, and is disconnected from
 * it. */
bool actuator_bus_is_down(const struct world *world, uint32_t id);
/* Returns whether the disk has too little free space, and then logs that. */
bool actuator_disk_is_down(struct world *world, uint32_t id);
/* Runs the job's next indicator, or responds if there is none. */
void actuator_continue(struct world *world, uint32_t id, uint32_t job);

/* --- dependencies.c: the call targets, the bus, the cache and the session store --------------- */

unsigned server_asks(const struct world *world, uint32_t id);
uint32_t server_leads_to(const struct world *world, uint32_t id, uint32_t i);
void server_depends(const struct world *world, uint32_t id, struct dependencies *dependencies);

#endif
