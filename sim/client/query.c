/*
 * Sends a client's SQL requests. Each attempt is a call through sim/pool.
 *
 * If no pool parameter is set, the client manages its own `connections` and closes one when its
 * request times out. With a pool, `connections` is the maximum number of concurrent callers. A
 * caller that times out leaves the pool's queue, but a call that is already waiting for the
 * database is not interrupted.
 */
#include "sim/client/query.h"

#include <string.h>

#include "sim/engine/component_log.h"

bool query_op(uint64_t op)
{
    return op >= CLIENT_OP_SELECT && op <= CLIENT_OP_SELECT + POOL_TRANSFER;
}

static bool has_pool(const struct world *world, uint32_t id)
{
    for (unsigned i = 0; i < POOL_TABLE; i++)
        if (parameter_is_written(world, id, CLIENT_POOL + i))
            return true;
    return false;
}

/* --- Settings --------------------------------------------------------------------------------- */

static bool parameter_is_changing(const struct world *world, uint32_t id, const uint64_t *values,
                                  unsigned index)
{
    if (client_parameters[index].unit == UNIT_TEXT)
        return strcmp(string_at(world, (ref)values[index]), parameter_text(world, id, index)) != 0;
    const uint64_t *file = arena_at(&world->region, component_at(world, id)->file);
    return values[index] != file[index];
}

static bool reject_client_parameter(struct error *error, const struct error_code *code,
                                    unsigned index)
{
    return error_set(error, code, (uint16_t)index, client_parameters[index].name);
}

bool query_check(struct world *world, uint32_t id, const uint64_t *values, struct error *error)
{
    if (!query_op(values[CLIENT_OP])) {
        for (unsigned index = CLIENT_POOL; index < CLIENT_POOL + POOL_PARAMETERS; index++)
            if (parameter_is_changing(world, id, values, index))
                return reject_client_parameter(error, ERROR_CLIENT_NO_SQL, index);
        return true;
    }
    if (values[CLIENT_PIPELINE] != 1)
        return reject_client_parameter(error, ERROR_CLIENT_ONLY_STORE, CLIENT_PIPELINE);
    if (values[CLIENT_WAIT] != 0)
        return reject_client_parameter(error, ERROR_CLIENT_ONLY_STORE, CLIENT_WAIT);
    if (string_at(world, (ref)values[CLIENT_VIA])[0] != 0)
        return reject_client_parameter(error, ERROR_CLIENT_ONLY_STORE, CLIENT_VIA);
    uint32_t to = component_find(world, string_at(world, (ref)values[CLIENT_TO]));
    return pools_check_commit_level(world, to, values, CLIENT_POOL, error) &&
           pools_check(world, id, values, CLIENT_POOL, error);
}

void query_configure(struct world *world, uint32_t id)
{
    struct pools *pools = pools_of(world, id);
    struct pool_target target = {.size = 0};
    bool pooled = client_queries(world, id) && has_pool(world, id);
    if (!parameter_is_written(world, id, CLIENT_CONNECT_TIMEOUT))
        parameter_put(world, id, CLIENT_CONNECT_TIMEOUT, pooled ? POOL_CONNECT_TIMEOUT_AUTO : 0);
    if (!client_queries(world, id))
        return;
    text_add(&TEXT(target.name), parameter_text(world, id, CLIENT_TO));
    pools->rules_override = 0;
    if (pooled && !client_closed_loop(world, id)) { /* `auto` keeps its meaning of no limit. */
        const uint64_t *file = arena_at(&world->region, component_at(world, id)->file);
        parameter_put(world, id, CLIENT_CONNECTIONS, file[CLIENT_CONNECTIONS]);
    }
    if (!pooled) {
        pools->rules_override =
            1 + (parameter_get(world, id, CLIENT_KEEPALIVE) != 0 ? POOL_CLIENT_MANAGED : POOL_NONE);
        target.size = pool_limit(world, id);
    }
    const struct tcp_options options = speak_options(world, id);
    pools->keepalive = options.keepalive;
    pools->keepcnt = options.keepcnt;
    pools->keepidle_ns = options.keepidle_ns;
    pools->keepintvl_ns = options.keepintvl_ns;
    pools->user_timeout_ns = options.user_timeout_ns;
    pools_use(world, id, &target, 1);
}

/* --- Requests --------------------------------------------------------------------------------- */

static enum pool_op op_of(const struct request *r)
{
    return r->type == SQL_SELECT   ? POOL_SELECT
           : r->type == SQL_INSERT ? POOL_INSERT
           : r->type == SQL_UPDATE ? POOL_UPDATE
                                   : POOL_TRANSFER;
}

static void submit_waiting_queries(struct world *world, uint32_t id)
{
    struct client *c = client_of(world, id);
    bool limited = c->pools.rules_override == 0 && pool_limit(world, id) != CLIENT_CONNECTIONS_AUTO;
    while (c->first.waiting.first != 0 && (!limited || c->callers < pool_limit(world, id))) {
        uint32_t request = request_pop(world, &c->first.waiting);
        struct request *r = request_at(world, request);
        const struct pool_request call = {.caller = request,
                                          .op = op_of(r),
                                          .key_count = parameter_get(world, id, CLIENT_KEYS),
                                          .has_key = true,
                                          .key = r->key,
                                          .write = r->write,
                                          .value_bytes = r->value_bytes};
        c->first.waiting_count--;
        c->callers++;
        r->state = REQUEST_ASKED;
        r->place = pools_submit(world, id, &call);
    }
}

void query_settle(struct world *world, uint32_t id)
{
    struct pool_result result;
    for (submit_waiting_queries(world, id); pools_next(world, id, &result);
         submit_waiting_queries(world, id)) {
        client_of(world, id)->callers--;
        arrival_users_done(
            world, id,
            result.refusal == 0
                ? request_ack(world, id, result.caller, result.database, result.log_position)
                : request_fail(world, id, result.caller, (enum request_outcome)result.refusal));
    }
}

void query_give_up(struct world *world, uint32_t id, uint32_t request)
{
    struct client *c = client_of(world, id);
    bool keeps_running = c->pools.rules_override == 0;
    if (request_at(world, request)->place != 0)
        pools_abandon(world, id, request_at(world, request)->place, keeps_running);
    c->callers--;
    component_log_often_at(world, id, SEVERITY_ERROR, "java.util.concurrent.TimeoutException");
    arrival_users_done(world, id, request_fail(world, id, request, REQUEST_TIMED_OUT));
}
