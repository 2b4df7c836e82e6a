/*
 * Checks connections out of a SQL pool and back in.
 *
 * The most recently returned connection goes to the caller that has waited longest. HikariCP
 * validates a connection that has been idle, and opens new ones on a separate thread (hikari.c).
 * Without HikariCP, each caller opens its own connection and gets the error if that fails.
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
    bool is_unlimited = timeout_ms == 0 || pools_of(world, id)->own != 0;
    return is_unlimited ? TIME_NEVER : c->asked_ns + timeout_ms * MS_NS;
}

static void enqueue_waiting_call(struct world *world, uint32_t id, uint32_t call, bool first)
{
    struct pool_call *c = pool_call_at(world, id, call);
    struct sql_pool *p = sql_pool_at(world, id, c->pool);
    uint64_t deadline_ns = deadline_of(world, id, c);
    c->state = CALL_IS_WAITING;
    c->line = 0;
    if (first)
        row_list_put_first(pool_call_links(world, id), &p->waiting, call);
    else
        row_list_put_last(pool_call_links(world, id), &p->waiting, call);
    p->waiting_count++;
    pools_of(world, id)->pending++;
    pools_of(world, id)->to_do = 1;
    if (deadline_ns != TIME_NEVER)
        pool_timer_set(world, id, &c->timer, TIMER_WAIT, call, deadline_ns - world->now_ns);
    if (p->rules == POOL_HIKARI && p->waiting_count > p->idle_count)
        hikari_request_connection(p);
}

void lending_wait(struct world *world, uint32_t id, uint32_t call)
{
    if (pool_call_at(world, id, call)->view != 0 && open_in_view_reuse(world, id, call))
        return;
    struct sql_pool *p = sql_pool_at(world, id, pool_call_at(world, id, call)->pool);
    uint32_t loser = p->waiting.first;
    bool wins = p->returned != 0 && loser != 0 && p->rules == POOL_HIKARI &&
                stream_chance(&pools_of(world, id)->chance, 1, HANDOFF_RACE_ODDS);
    p->returned = 0;
    if (wins) {
        row_list_take_out(pool_call_links(world, id), &p->waiting, loser);
        row_list_put_last(pool_call_links(world, id), &p->waiting, loser);
    }
    enqueue_waiting_call(world, id, call, wins);
}

void lending_leave(struct world *world, uint32_t id, uint32_t call)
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
    const struct trouble trouble = {.kind = TROUBLE_NOT_AVAILABLE};
    transaction_end(world, id, call, trouble_throw(world, id, call, 0, trouble));
}

void lending_time_out(struct world *world, uint32_t id, uint32_t call)
{
    lending_leave(world, id, call);
    fail_connection_not_available(world, id, call);
}

/* --- Checkout --------------------------------------------------------------------------------- */

static void lend_connection(struct world *world, uint32_t id, uint32_t line)
{
    struct pool_line *l = pool_line_at(world, id, line);
    uint64_t leak_ms = l->pool == 0 ? 0 : sql_pool_at(world, id, l->pool)->leak.ms;
    if (leak_ms != 0 && l->rules == POOL_HIKARI)
        pool_timer_set(world, id, &l->leak, TIMER_LEAK, line, leak_ms * MS_NS);
    transaction_begin(world, id, line);
}

/* Assigns the connection to the first waiting call. */
static void assign_to_first_waiter(struct world *world, uint32_t id, const struct sql_pool *p,
                                   uint32_t line)
{
    uint32_t call = p->waiting.first;
    lending_leave(world, id, call);
    pool_call_at(world, id, call)->state = CALL_HAS_CONNECTION;
    pool_call_at(world, id, call)->line = line;
    pool_line_at(world, id, line)->call = call;
}

void lending_serve_waiting(struct world *world, uint32_t id, uint32_t pool)
{
    struct sql_pool *p = sql_pool_at(world, id, pool);
    p->returned = 0;
    while (p->waiting.first != 0 && p->idle.first != 0) {
        uint32_t line = p->idle.first;
        assign_to_first_waiter(world, id, p, line);
        if (p->rules == POOL_HIKARI &&
            world->now_ns - pool_line_at(world, id, line)->used_ns > ALIVE_BYPASS_WINDOW_NS)
            driver_test(world, id, line);
        else
            lend_connection(world, id, line);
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

void lending_connected(struct world *world, uint32_t id, uint32_t line)
{
    struct pool_line *l = pool_line_at(world, id, line);
    l->born_ns = l->used_ns = world->now_ns;
    if (l->rules == POOL_HIKARI) {
        hikari_added(world, id, l->pool, true);
        hikari_set_lifetime_timers(world, id, line);
    }
    lending_tested(world, id, line);
}

void lending_tested(struct world *world, uint32_t id, uint32_t line)
{
    if (pool_line_at(world, id, line)->call != 0)
        lend_connection(world, id, line);
    else
        lending_make_idle(world, id, line);
}

/* --- Returning connections -------------------------------------------------------------------- */

void lending_make_idle(struct world *world, uint32_t id, uint32_t line)
{
    const struct pool_line *l = pool_line_at(world, id, line);
    const struct sql_pool *p = l->pool != 0 ? sql_pool_at(world, id, l->pool) : NULL;
    if (p == NULL || l->evicted != 0 || p->rules == POOL_NONE || p->total > p->size)
        driver_close(world, id, line);
    else
        driver_set_state(world, id, line, POOL_LINE_IDLE);
}

void lending_return(struct world *world, uint32_t id, uint32_t line)
{
    struct pool_line *l = pool_line_at(world, id, line);
    if (pool_call_at(world, id, l->call)->view != 0 && open_in_view_keep(world, id, l->call, line))
        return;
    bool validated = pool_call_at(world, id, l->call)->op == POOL_VALIDATE;
    uint64_t leak = validated ? 0 : pool_setting(world, id, POOL_LEAK);
    l->call = 0;
    if (leak != 0 && stream_chance(&pools_of(world, id)->chance, leak, 100 * PERCENT_ONE)) {
        driver_set_state(world, id, line, POOL_LINE_LEAKED);
        return;
    }
    pool_timer_stop(world, &l->leak);
    if (l->warned != 0)
        trouble_log_leak(world, id, line, true);
    l->warned = 0;
    l->used_ns = world->now_ns;
    if (l->pool != 0)
        sql_pool_at(world, id, l->pool)->returned = 1;
    lending_make_idle(world, id, line);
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

void lending_failed(struct world *world, uint32_t id, uint32_t line, struct trouble trouble)
{
    const struct pool_line l = *pool_line_at(world, id, line);
    bool was_connecting = l.state == POOL_LINE_CONNECTING,
         was_validating = l.state == POOL_LINE_VALIDATING;
    unsigned why = 0;
    if ((was_connecting || was_validating) && l.pool != 0)
        sql_pool_at(world, id, l.pool)->failure = trouble;
    if (was_validating)
        trouble_log_invalid(world, id, line);
    else if (l.rules == POOL_HIKARI && was_connecting)
        hikari_added(world, id, l.pool, false);
    else if (l.rules == POOL_HIKARI)
        trouble_log_broken(world, id, line, trouble);
    if (l.call == 0 && was_connecting && trouble.kind == TROUBLE_ANSWER)
        trouble_throw(world, id, 0, line, trouble);
    if (l.call != 0 && !was_validating) {
        const struct pool_call *c = pool_call_at(world, id, l.call);
        why = c->undoes != 0 ? c->why : trouble_throw(world, id, l.call, line, trouble);
        if (c->view != 0 && !was_connecting)
            open_in_view_keep(world, id, l.call, 0);
    }
    driver_close(world, id, line);
    if (l.call != 0 && was_validating)
        retry_checkout(world, id, l.call);
    else if (l.call != 0)
        transaction_end(world, id, l.call, why);
}
