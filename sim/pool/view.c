/* Reports the state of SQL pools to screens and reports. */
#include "sim/pool/view.h"

#include "sim/pool/pool_state.h"
#include "sim/engine/resource.h"

bool pools_exist_in(const struct world *world, uint32_t id)
{
    uint16_t kind = id != 0 ? component_at(world, id)->kind : KIND_NONE;
    bool is_sql_client = kind == KIND_CLIENT || kind == KIND_SERVER || kind == KIND_WORKER;
    return is_sql_client && pools_of(world, id)->event != 0;
}

bool pool_status(const struct world *world, uint32_t id, uint32_t i, struct pool_status *status)
{
    if (!pools_exist_in(world, id) || i >= pools_of(world, id)->list.count)
        return false;
    const struct sql_pool *p = sql_pool_at(world, id, i + 1);
    *status = (struct pool_status){
        .database = component_find(world, p->name),
        .size = p->size == UINT32_MAX ? 0 : p->size,
        .active = p->total - p->idle_count - (p->adder == ADDER_CONNECTING),
        .idle = p->idle_count,
        .waiting = p->waiting_count,
        .waiting_since_ns = p->waiting.first != 0
                                ? pool_call_at(world, id, p->waiting.first)->requested_ns
                                : TIME_NEVER};
    return true;
}

bool pool_connection_status(const struct world *world, uint32_t id, uint32_t *cursor,
                            struct pool_connection_status *status)
{
    while (pools_exist_in(world, id) && *cursor < pools_of(world, id)->connections.used) {
        const struct pool_connection *conn = pool_connection_at(world, id, ++*cursor);
        if (conn->state == 0)
            continue;
        *status = (struct pool_connection_status){.pool = conn->pool - 1,
                                                  .number = conn->connection_number,
                                                  .socket = conn->socket,
                                                  .database = conn->database,
                                                  .state = (enum pool_connection_state)conn->state,
                                                  .since_ns = conn->state_since_ns};
        return true;
    }
    return false;
}

void pools_resources(struct world *world, uint32_t id, struct resource_list *list)
{
    struct pool_status pool;
    for (uint32_t i = 0; pool_status(world, id, i, &pool); i++)
        resource_add(list,
                     (struct resource){.type = RESOURCE_POOL,
                                       .metric = "pool_active",
                                       .used = pool.active,
                                       .limit = pool.size,
                                       .busy_ns = busy_time_ns(&sql_pool_at(world, id, i + 1)->busy,
                                                               world->now_ns),
                                       .has_busy_ns = true,
                                       .instance = (uint8_t)i,
                                       .peer = pool.database});
}

bool pools_read_active_mean(struct world *world, uint32_t id, struct value *value)
{
    return metric_result(value, meter_last_second(&pools_of(world, id)->active_meter,
                                                  world->now_ns / POOL_MEAN_SECONDS));
}

uint64_t pool_expected_wait(const struct world *world, uint32_t id, const char *name,
                            uint64_t *timeout_ns)
{
    uint32_t pool = pool_for_name(world, id, name), progressing = 0;
    *timeout_ns = pool_setting(world, id, POOL_CONNECTION_TIMEOUT) * MS_NS;
    const struct sql_pool *p = pool != 0 ? sql_pool_at(world, id, pool) : NULL;
    if (p == NULL || p->idle_count != 0)
        return 0;
    /* A connection that has been stuck for a whole timeout is not expected to be returned. */
    for (uint32_t connection = 1; connection <= pools_of(world, id)->connections.used;
         connection++) {
        const struct pool_connection *conn = pool_connection_at(world, id, connection);
        progressing += conn->pool == pool && conn->state > POOL_CONN_IDLE &&
                       conn->state != POOL_CONN_LEAKED &&
                       (*timeout_ns == 0 || world->now_ns - conn->state_since_ns < *timeout_ns);
    }
    bool cannot_connect = p->rules == POOL_HIKARI && p->failure.kind != POOL_FAILURE_NONE;
    if (progressing == 0 && (p->total >= p->size || cannot_connect))
        return TIME_NEVER;
    uint32_t first = p->waiting.first;
    return first != 0 ? world->now_ns - pool_call_at(world, id, first)->requested_ns : 0;
}
