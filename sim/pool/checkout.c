/*
 * Checks connections out of a SQL pool and back in.
 *
 * The first idle connection (see add_to_idle_list) goes to the caller that has waited longest.
 * HikariCP validates a connection that has been idle, and opens new ones on a separate thread
 * (hikari.c). Without HikariCP, each caller opens its own connection and gets the error if that
 * fails.
 */
#include "sim/pool/pool_state.h"

#define ALIVE_BYPASS_WINDOW_NS (500 * MS_NS) /* aliveBypassWindowMs */
/* A caller that arrives during a connection handoff races with the waiting thread, which has to
 * wake up first. The new caller wins one race in this many (TRUTH db.pool.fair). */
#define HANDOFF_RACE_ODDS 3u

/* --- Waiting for a connection ----------------------------------------------------------------- */

static uint64_t deadline_of(const struct world *world, uint32_t id, const struct pool_call *c)
{
    uint64_t timeout_ms = pool_setting(world, id, POOL_CONNECTION_TIMEOUT);
    bool is_unlimited = timeout_ms == 0 || pools_of(world, id)->rules_override != 0;
    return is_unlimited ? TIME_NEVER : c->requested_ns + timeout_ms * MS_NS;
}

static void enqueue_waiting_call(struct world *world, uint32_t id, uint32_t call, bool at_front)
{
    struct pool_call *c = pool_call_at(world, id, call);
    struct sql_pool *p = sql_pool_at(world, id, c->pool);
    uint64_t deadline_ns = deadline_of(world, id, c);
    c->state = CALL_IS_WAITING;
    c->connection = 0;
    if (at_front)
        row_list_put_first(pool_call_links(world, id), &p->waiting, call);
    else
        row_list_put_last(pool_call_links(world, id), &p->waiting, call);
    p->waiting_count++;
    pools_of(world, id)->pending++;
    pools_of(world, id)->has_work = 1;
    if (deadline_ns != TIME_NEVER)
        pool_timer_set(world, id, &c->timer, TIMER_WAIT, call, deadline_ns - world->now_ns);
    if (p->rules == POOL_HIKARI && p->waiting_count > p->idle_count)
        hikari_request_connection(p);
}

void checkout_enqueue(struct world *world, uint32_t id, uint32_t call)
{
    if (pool_call_at(world, id, call)->view != 0 && open_in_view_reuse(world, id, call))
        return;
    struct sql_pool *p = sql_pool_at(world, id, pool_call_at(world, id, call)->pool);
    uint32_t loser = p->waiting.first;
    bool wins_race = p->returned != 0 && loser != 0 && p->rules == POOL_HIKARI &&
                     stream_chance(&pools_of(world, id)->random, 1, HANDOFF_RACE_ODDS);
    p->returned = 0;
    if (wins_race) {
        row_list_take_out(pool_call_links(world, id), &p->waiting, loser);
        row_list_put_last(pool_call_links(world, id), &p->waiting, loser);
    }
    enqueue_waiting_call(world, id, call, wins_race);
}

void checkout_dequeue(struct world *world, uint32_t id, uint32_t call)
{
    struct pool_call *c = pool_call_at(world, id, call);
    struct sql_pool *p = sql_pool_at(world, id, c->pool);
    row_list_take_out(pool_call_links(world, id), &p->waiting, call);
    pool_timer_stop(world, &c->timer);
    p->waiting_count--;
    pools_of(world, id)->pending--;
}

static void fail_connection_not_available(struct world *world, uint32_t id, uint32_t call)
{
    const struct pool_failure failure = {.kind = POOL_FAILURE_NOT_AVAILABLE};
    transaction_end(world, id, call, pool_throw_exception(world, id, call, 0, failure));
}

void checkout_time_out(struct world *world, uint32_t id, uint32_t call)
{
    checkout_dequeue(world, id, call);
    fail_connection_not_available(world, id, call);
}

/* --- Checkout --------------------------------------------------------------------------------- */

static void lend_connection(struct world *world, uint32_t id, uint32_t connection)
{
    struct pool_connection *conn = pool_connection_at(world, id, connection);
    uint64_t leak_ms = conn->pool == 0 ? 0 : sql_pool_at(world, id, conn->pool)->leak_threshold.ms;
    if (leak_ms != 0 && conn->rules == POOL_HIKARI)
        pool_timer_set(world, id, &conn->leak_timer, TIMER_LEAK, connection, leak_ms * MS_NS);
    transaction_begin(world, id, connection);
}

/* Assigns the connection to the first waiting call. */
static void assign_to_first_waiter(struct world *world, uint32_t id, struct sql_pool *p,
                                   uint32_t connection)
{
    uint32_t call = p->waiting.first;
    checkout_dequeue(world, id, call);
    pool_call_at(world, id, call)->state = CALL_HAS_CONNECTION;
    pool_call_at(world, id, call)->connection = connection;
    pool_connection_at(world, id, connection)->call = call;
}

void checkout_serve_waiting(struct world *world, uint32_t id, uint32_t pool)
{
    struct sql_pool *p = sql_pool_at(world, id, pool);
    p->returned = 0;
    while (p->waiting.first != 0 && p->idle.first != 0) {
        uint32_t connection = p->idle.first;
        assign_to_first_waiter(world, id, p, connection);
        if (p->rules == POOL_HIKARI &&
            world->now_ns - pool_connection_at(world, id, connection)->used_ns >
                ALIVE_BYPASS_WINDOW_NS)
            driver_validate(world, id, connection);
        else
            lend_connection(world, id, connection);
    }
    if (p->rules == POOL_HIKARI) {
        hikari_add(world, id, pool);
        return;
    }
    for (uint32_t line; p->waiting.first != 0 && p->total < p->size;) {
        if ((line = driver_open(world, id, pool)) == 0)
            return;
        assign_to_first_waiter(world, id, p, line);
    }
}

void checkout_on_connected(struct world *world, uint32_t id, uint32_t connection)
{
    struct pool_connection *conn = pool_connection_at(world, id, connection);
    conn->created_ns = conn->used_ns = world->now_ns;
    if (conn->rules == POOL_HIKARI) {
        hikari_on_add_finished(world, id, conn->pool, true);
        hikari_set_lifetime_timers(world, id, connection);
    }
    checkout_on_validated(world, id, connection);
}

void checkout_on_validated(struct world *world, uint32_t id, uint32_t connection)
{
    if (pool_connection_at(world, id, connection)->call != 0)
        lend_connection(world, id, connection);
    else
        checkout_make_idle(world, id, connection);
}

/* --- Returning connections -------------------------------------------------------------------- */

void checkout_make_idle(struct world *world, uint32_t id, uint32_t connection)
{
    const struct pool_connection *conn = pool_connection_at(world, id, connection);
    const struct sql_pool *p = conn->pool != 0 ? sql_pool_at(world, id, conn->pool) : NULL;
    if (p == NULL || conn->evicted != 0 || p->rules == POOL_NONE || p->total > p->size)
        driver_close(world, id, connection);
    else
        driver_set_state(world, id, connection, POOL_CONN_IDLE);
}

void checkout_release(struct world *world, uint32_t id, uint32_t connection)
{
    struct pool_connection *conn = pool_connection_at(world, id, connection);
    if (pool_call_at(world, id, conn->call)->view != 0 &&
        open_in_view_keep(world, id, conn->call, connection))
        return;
    bool was_validation = pool_call_at(world, id, conn->call)->op == POOL_VALIDATE;
    uint64_t leak_chance = was_validation ? 0 : pool_setting(world, id, POOL_LEAK);
    conn->call = 0;
    if (leak_chance != 0 &&
        stream_chance(&pools_of(world, id)->random, leak_chance, 100 * PERCENT_ONE)) {
        driver_set_state(world, id, connection, POOL_CONN_LEAKED);
        return;
    }
    pool_timer_stop(world, &conn->leak_timer);
    if (conn->leak_reported != 0)
        pool_log_leak(world, id, connection, true);
    conn->leak_reported = 0;
    conn->used_ns = world->now_ns;
    if (conn->pool != 0)
        sql_pool_at(world, id, conn->pool)->returned = 1;
    checkout_make_idle(world, id, connection);
}

/* Retries the checkout after a connection has failed validation. connectionTimeout does not
 * interrupt a validation. */
static void retry_checkout(struct world *world, uint32_t id, uint32_t call)
{
    const struct pool_call *c = pool_call_at(world, id, call);
    if (c->pool == 0)
        transaction_end(world, id, call, REFUSED_BROKEN);
    else if (deadline_of(world, id, c) <= world->now_ns)
        fail_connection_not_available(world, id, call);
    else
        enqueue_waiting_call(world, id, call, sql_pool_at(world, id, c->pool)->idle_count != 0);
}

void checkout_on_failure(struct world *world, uint32_t id, uint32_t connection,
                         struct pool_failure failure)
{
    const struct pool_connection conn = *pool_connection_at(world, id, connection);
    bool was_connecting = conn.state == POOL_CONN_CONNECTING,
         was_validating = conn.state == POOL_CONN_VALIDATING;
    unsigned refusal = 0;
    if ((was_connecting || was_validating) && conn.pool != 0)
        sql_pool_at(world, id, conn.pool)->failure = failure;
    if (was_validating)
        pool_log_invalid(world, id, connection);
    else if (conn.rules == POOL_HIKARI && was_connecting)
        hikari_on_add_finished(world, id, conn.pool, false);
    else if (conn.rules == POOL_HIKARI)
        pool_log_broken(world, id, connection, failure);
    if (conn.call == 0 && was_connecting && failure.kind == POOL_FAILURE_SQL_ERROR)
        pool_throw_exception(world, id, 0, connection, failure);
    if (conn.call != 0 && !was_validating) {
        const struct pool_call *c = pool_call_at(world, id, conn.call);
        refusal = c->rolling_back != 0
                      ? c->refusal
                      : pool_throw_exception(world, id, conn.call, connection, failure);
        if (c->view != 0 && !was_connecting)
            open_in_view_keep(world, id, conn.call, 0);
    }
    driver_close(world, id, connection);
    if (conn.call != 0 && was_validating)
        retry_checkout(world, id, conn.call);
    else if (conn.call != 0)
        transaction_end(world, id, conn.call, refusal);
}
