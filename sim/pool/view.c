/* Reports the state of SQL pools to screens and reports. */
#include "sim/pool/view.h"

#include "sim/pool/pool_state.h"
#include "sim/engine/resource.h"
#include "sim/sql/table.h"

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
