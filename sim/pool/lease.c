/* Implements leases, which are pool calls whose statements are supplied by the caller. */
#include <string.h>

#include "sim/engine/hot.h"
#include "sim/pool/pool_state.h"

uint32_t pools_acquire(struct world *world, uint32_t id, const char *name, uint32_t caller,
                       bool reads, uint32_t view)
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
    call->home = pool;
    call->pool = reads ? pool_for_reading(world, id, pool) : pool;
    call->asked_ns = world->now_ns;
    lending_wait(world, id, lease);
    return lease;
}

/* A connection that stays in use changes no list and no gauge. */
static inline void connection_set_state(struct world *world, uint32_t id, uint32_t line,
                                        enum pool_line_state state)
{
    struct pool_line *connection = pool_line_at(world, id, line);
    if (connection->state <= POOL_LINE_IDLE) {
        driver_set_state(world, id, line, state);
        return;
    }
    connection->state = (uint8_t)state;
    connection->since_ns = world->now_ns;
}

void pools_send(struct world *world, uint32_t id, uint32_t lease, struct message *statement)
{
    struct pool_call *call = pool_call_at(world, id, lease);
    /* The exception that caused a rollback hides a failure of the rollback itself. */
    call->undoes = statement->type == SQL_ROLLBACK;
    call->why = call->undoes ? REFUSED_BROKEN : 0;
    if (statement->payload != 0)
        call->table = statement->sql.table;
    if (sql_dialect_in(statement) == SQL_POSTGRES)
        statement->flags |= (uint16_t)pool_setting(world, id, POOL_SYNCHRONOUS_COMMIT);
    connection_set_state(world, id, call->line, POOL_LINE_QUERYING);
    driver_send(world, id, call->line, statement,
                pool_setting(world, id, POOL_SOCKET_TIMEOUT) * MS_NS);
}

COLD static void keys_copy(struct world *world, struct lease_answer *copy,
                           const struct sql_result *result)
{
    uint64_t bytes = result->rows * sizeof(int64_t);
    copy->keys = bytes != 0 ? arena_take(&world->region, bytes) : 0;
    if (copy->keys != 0)
        memcpy(arena_at(&world->region, copy->keys), result->keys, bytes);
}

/* The result is copied, because its payload is freed before a paused process resumes. */
void lease_notify(struct world *world, uint32_t id, uint32_t lease, const struct message *answer)
{
    const struct row_links links = pool_call_links(world, id);
    struct pool_call *call = (struct pool_call *)links.first + (lease - 1);
    row_list_put_last(links, &pools_of(world, id)->answered, lease);
    call->has_news = 1;
    if (call->line != 0)
        connection_set_state(world, id, call->line, POOL_LINE_HELD);
    if (answer == NULL)
        return;
    const struct sql_result *result = sql_result_of(world, answer);
    call->why = 0;
    call->answer.flags = answer->flags;
    call->answer.place = answer->sql.place;
    if (result != NULL) {
        call->answer.value = result->value;
        call->answer.rows = result->rows;
        if (answer->payload_bytes > sizeof *result)
            keys_copy(world, &call->answer, result);
    } else if (answer->type == SQL_ERROR && !call->undoes) {
        call->why = trouble_throw(world, id, lease, call->line, trouble_of(answer));
    }
}

static inline void remove_lease_notification(struct world *world, uint32_t id,
                                             struct pool_call *call, uint32_t lease)
{
    call->answer = (struct lease_answer){0};
    call->has_news = 0;
    row_list_take_out(pool_call_links(world, id), &pools_of(world, id)->answered, lease);
}

void lease_discard_result(struct world *world, uint32_t id, uint32_t lease)
{
    struct pool_call *call = pool_call_at(world, id, lease);
    if (!call->has_news)
        return;
    if (call->answer.keys != 0)
        arena_give(&world->region, call->answer.keys, call->answer.rows * sizeof(int64_t));
    remove_lease_notification(world, id, call, lease);
}

void pools_next_lease(struct world *world, uint32_t id, struct lease_news *news)
{
    uint32_t lease = pools_of(world, id)->answered.first;
    struct pool_call *call = pool_call_at(world, id, lease);
    news->caller = call->caller;
    news->why = call->why;
    news->to = call->to;
    news->has_connection = call->line != 0;
    news->is_standby = call->pool != call->home && call->pool != 0;
    news->dialect = call->line != 0 ? (enum sql_dialect)pool_line_at(world, id, call->line)->dialect
                                    : SQL_POSTGRES;
    news->answer = call->answer;
    remove_lease_notification(world, id, call, lease);
}

bool pools_can_send(const struct world *world, uint32_t id, uint32_t lease)
{
    const struct pool_call *call = pool_call_at(world, id, lease);
    return call->state == CALL_HAS_CONNECTION &&
           pool_line_at(world, id, call->line)->state == POOL_LINE_HELD;
}

enum sql_dialect pools_dialect(const struct world *world, uint32_t id, uint32_t lease)
{
    return (enum sql_dialect)pool_line_at(world, id, pool_call_at(world, id, lease)->line)->dialect;
}

void pools_release(struct world *world, uint32_t id, uint32_t lease)
{
    const struct pool_call *call = pool_call_at(world, id, lease);
    lease_discard_result(world, id, lease);
    if (pools_can_send(world, id, lease)) {
        lending_return(world, id, call->line);
    } else if (call->state != CALL_IS_OVER) {
        pools_abandon(world, id, lease, false);
        return;
    }
    rows_give(&world->region, &pools_of(world, id)->calls, sizeof *call, lease);
}
