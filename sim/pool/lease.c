/* Implements leases, which are pool calls whose statements are supplied by the caller. */
#include <string.h>

#include "sim/engine/hot.h"
#include "sim/pool/pool_state.h"

uint32_t pools_acquire(struct world *world, uint32_t id, const char *name, uint32_t caller,
                       bool read_only, uint32_t view)
{
    uint32_t pool = pool_require(world, id, name);
    struct rows *calls = &pools_of(world, id)->calls;
    uint32_t lease = pool != 0 ? rows_take(&world->region, calls, sizeof(struct pool_call)) : 0;
    if (lease == 0)
        return 0;
    struct pool_call *call = pool_call_at(world, id, lease);
    call->caller = caller;
    call->op = POOL_LEASE;
    call->view = view;
    call->requested_pool = pool;
    call->pool = read_only ? pool_for_reading(world, id, pool) : pool;
    call->requested_ns = world->now_ns;
    checkout_enqueue(world, id, lease);
    return lease;
}

/* A connection that stays in use changes no list and no gauge. */
static inline void connection_set_state(struct world *world, uint32_t id, uint32_t index,
                                        enum pool_connection_state state)
{
    struct pool_connection *connection = pool_connection_at(world, id, index);
    if (connection->state <= POOL_CONN_IDLE) {
        driver_set_state(world, id, index, state);
        return;
    }
    connection->state = (uint8_t)state;
    connection->state_since_ns = world->now_ns;
}

void pools_send(struct world *world, uint32_t id, uint32_t lease, struct message *statement)
{
    struct pool_call *call = pool_call_at(world, id, lease);
    /* The exception that caused a rollback hides a failure of the rollback itself. */
    call->rolling_back = statement->type == SQL_ROLLBACK;
    call->refusal = call->rolling_back ? REFUSED_BROKEN : 0;
    if (statement->payload != 0)
        call->table = statement->sql.table;
    if (sql_message_dialect(statement) == SQL_POSTGRES)
        statement->flags |= (uint16_t)pool_setting(world, id, POOL_SYNCHRONOUS_COMMIT);
    connection_set_state(world, id, call->connection, POOL_CONN_QUERYING);
    driver_send(world, id, call->connection, statement,
                pool_setting(world, id, POOL_SOCKET_TIMEOUT) * MS_NS);
}

COLD static void keys_copy(struct world *world, struct lease_result *copy,
                           const struct sql_result *result, uint64_t payload_bytes)
{
    const bool has_entities = payload_bytes >= result->rows * sizeof(struct sql_entity);
    copy->row_bytes = has_entities ? sizeof(struct sql_entity) : sizeof(int64_t);
    const uint64_t bytes = result->rows * copy->row_bytes;
    copy->keys = bytes != 0 ? arena_take(&world->region, bytes) : 0;
    if (copy->keys != 0)
        memcpy(arena_at(&world->region, copy->keys), result->keys, bytes);
}

/* The result is copied, because its payload is freed before a paused process resumes. */
void lease_notify(struct world *world, uint32_t id, uint32_t lease, const struct message *response)
{
    const struct row_links links = pool_call_links(world, id);
    struct pool_call *call = (struct pool_call *)links.first + (lease - 1);
    row_list_put_last(links, &pools_of(world, id)->ready_leases, lease);
    call->has_result = 1;
    if (call->connection != 0)
        connection_set_state(world, id, call->connection, POOL_CONN_HELD);
    if (response == NULL)
        return;
    const struct sql_result *result = sql_result_of(world, response);
    call->refusal = 0;
    call->lease_result.flags = response->flags;
    call->lease_result.log_position = response->sql.index;
    if (result != NULL) {
        call->lease_result.value = result->value;
        call->lease_result.rows = result->rows;
        if (response->payload_bytes > sizeof *result)
            keys_copy(world, &call->lease_result, result, response->payload_bytes - sizeof *result);
    } else if (response->type == SQL_ERROR && !call->rolling_back) {
        call->refusal = pool_throw_exception(world, id, lease, call->connection,
                                             pool_failure_from_response(response));
    }
}

static inline void remove_lease_notification(struct world *world, uint32_t id,
                                             struct pool_call *call, uint32_t lease)
{
    call->lease_result = (struct lease_result){0};
    call->has_result = 0;
    row_list_take_out(pool_call_links(world, id), &pools_of(world, id)->ready_leases, lease);
}

void lease_discard_result(struct world *world, uint32_t id, uint32_t lease)
{
    struct pool_call *call = pool_call_at(world, id, lease);
    if (!call->has_result)
        return;
    if (call->lease_result.keys != 0)
        arena_give(&world->region, call->lease_result.keys,
                   call->lease_result.rows * call->lease_result.row_bytes);
    remove_lease_notification(world, id, call, lease);
}

void pools_next_lease(struct world *world, uint32_t id, struct lease_event *event)
{
    uint32_t lease = pools_of(world, id)->ready_leases.first;
    struct pool_call *call = pool_call_at(world, id, lease);
    event->caller = call->caller;
    event->refusal = call->refusal;
    event->database = call->database;
    event->has_connection = call->connection != 0;
    event->is_standby = call->pool != call->requested_pool && call->pool != 0;
    event->dialect =
        call->connection != 0
            ? (enum sql_dialect)pool_connection_at(world, id, call->connection)->dialect
            : SQL_POSTGRES;
    event->result = call->lease_result;
    remove_lease_notification(world, id, call, lease);
}

bool pools_can_send(const struct world *world, uint32_t id, uint32_t lease)
{
    const struct pool_call *call = pool_call_at(world, id, lease);
    return call->state == CALL_HAS_CONNECTION &&
           pool_connection_at(world, id, call->connection)->state == POOL_CONN_HELD;
}

enum sql_dialect pools_dialect(const struct world *world, uint32_t id, uint32_t lease)
{
    return (enum sql_dialect)pool_connection_at(world, id,
                                                pool_call_at(world, id, lease)->connection)
        ->dialect;
}

void pools_release(struct world *world, uint32_t id, uint32_t lease)
{
    const struct pool_call *call = pool_call_at(world, id, lease);
    lease_discard_result(world, id, lease);
    if (pools_can_send(world, id, lease)) {
        checkout_release(world, id, call->connection);
    } else if (call->state != CALL_IS_FINISHED) {
        pools_abandon(world, id, lease, false);
        return;
    }
    rows_give(&world->region, &pools_of(world, id)->calls, sizeof *call, lease);
}
