/*
 * HikariCP's background threads: the connection adder, which opens one connection at a time, and
 * the housekeeper. Source: HikariPool.java of 6.3.3; TRUTH db.pool.defaults, db.pool.backoff.
 */
#include "sim/engine/minmax.h"
#include "sim/pool/pool_state.h"

#define PAUSE_AFTER_ADD_NS     (30 * MS_NS)
#define FIRST_BACKOFF_NS       (10 * MS_NS)
#define ADDER_BACKOFF_MAX_NS   (5 * SECOND_NS)
#define HOUSEKEEPING_DELAY_NS  (100 * MS_NS)
#define HOUSEKEEPING_PERIOD_NS (30 * SECOND_NS)

#define LIFETIME_VARIANCE_DIVISOR  4u
#define KEEPALIVE_VARIANCE_DIVISOR 5u

static uint32_t minimum_idle(const struct world *world, uint32_t id, const struct sql_pool *p)
{
    uint64_t idle = pool_setting(world, id, POOL_MINIMUM_IDLE);
    return idle < p->size ? (uint32_t)idle : p->size;
}

/* --- The connection adder --------------------------------------------------------------------- */

void hikari_begin(struct world *world, uint32_t id, uint32_t pool)
{
    struct sql_pool *p = sql_pool_at(world, id, pool);
    p->pending_adds = 1 + p->waiting_count;
    p->started = 0;
    p->backoff_ns = FIRST_BACKOFF_NS;
    p->housekeeper_ran_ns = world->now_ns;
    pool_timer_set(world, id, &p->housekeeper_timer, TIMER_HOUSEKEEPER, pool,
                   HOUSEKEEPING_DELAY_NS);
    pool_log_message(world, id, pool, SEVERITY_INFO, "Starting...");
}

void hikari_request_connection(struct sql_pool *pool)
{
    pool->pending_adds +=
        pool->waiting_count > pool->pending_adds - (pool->adder == ADDER_CONNECTING);
}

void hikari_fill(struct world *world, uint32_t id, uint32_t pool)
{
    struct sql_pool *p = sql_pool_at(world, id, pool);
    uint32_t min_idle = minimum_idle(world, id, p);
    uint32_t missing = p->waiting_count + (min_idle > p->idle_count ? min_idle - p->idle_count : 0);
    if (p->pending_adds < missing)
        p->pending_adds = missing;
}

void hikari_add(struct world *world, uint32_t id, uint32_t pool)
{
    struct sql_pool *p = sql_pool_at(world, id, pool);
    if (p->adder != ADDER_IDLE || p->pending_adds == 0)
        return;
    bool needed = p->idle_count < minimum_idle(world, id, p) || p->waiting_count > p->idle_count;
    if (p->total >= p->size || !needed) {
        p->pending_adds = 0;
        p->backoff_ns = FIRST_BACKOFF_NS;
        return;
    }
    p->adder = ADDER_CONNECTING;
    driver_open(world, id, pool);
}

void hikari_on_add_finished(struct world *world, uint32_t id, uint32_t pool, bool succeeded)
{
    struct sql_pool *p = sql_pool_at(world, id, pool);
    p->adder = ADDER_SLEEPING;
    pool_timer_set(world, id, &p->adder_timer, TIMER_ADDER, pool,
                   succeeded ? PAUSE_AFTER_ADD_NS : p->backoff_ns);
    if (succeeded) {
        if (p->started == 0)
            pool_log_message(world, id, pool, SEVERITY_INFO, "Start completed.");
        p->started = 1;
        p->pending_adds--;
        p->backoff_ns = FIRST_BACKOFF_NS;
        p->failure = (struct pool_failure){0};
    } else {
        p->backoff_ns =
            2 * p->backoff_ns < ADDER_BACKOFF_MAX_NS ? 2 * p->backoff_ns : ADDER_BACKOFF_MAX_NS;
    }
}

/* --- The housekeeper -------------------------------------------------------------------------- */

/* Shortens a period by a random part of up to 1/`divisor`, so that the connections' timers do not
 * all fire at once. */
static uint64_t shorten_randomly(struct world *world, uint32_t id, uint64_t ms, unsigned divisor)
{
    return ms * MS_NS - stream_below(&pools_of(world, id)->random, ms * MS_NS / divisor);
}

void hikari_set_lifetime_timers(struct world *world, uint32_t id, uint32_t connection)
{
    struct pool_connection *conn = pool_connection_at(world, id, connection);
    pool_timer_stop(world, &conn->lifetime_timer);
    pool_timer_stop(world, &conn->keepalive_timer);
    if (conn->pool == 0)
        return;

    const struct sql_pool *p = sql_pool_at(world, id, conn->pool);
    if (p->max_lifetime.ms != 0) {
        const uint64_t age_ns = world->now_ns - conn->created_ns;
        const uint64_t lifetime_ns =
            shorten_randomly(world, id, p->max_lifetime.ms, LIFETIME_VARIANCE_DIVISOR);
        pool_timer_set(world, id, &conn->lifetime_timer, TIMER_MAX_LIFETIME, connection,
                       lifetime_ns - min_u64(lifetime_ns, age_ns));
    }
    if (p->keepalive.ms != 0) {
        conn->keepalive_ns =
            shorten_randomly(world, id, p->keepalive.ms, KEEPALIVE_VARIANCE_DIVISOR);
        pool_timer_set(world, id, &conn->keepalive_timer, TIMER_KEEPALIVE, connection,
                       conn->keepalive_ns);
    }
}

void hikari_retire(struct world *world, uint32_t id, uint32_t connection)
{
    struct pool_connection *conn = pool_connection_at(world, id, connection);
    conn->evicted = 1;
    if (conn->state == POOL_CONN_IDLE)
        driver_close(world, id, connection);
}

void hikari_keep_alive(struct world *world, uint32_t id, uint32_t connection)
{
    struct pool_connection *conn = pool_connection_at(world, id, connection);
    pool_timer_set(world, id, &conn->keepalive_timer, TIMER_KEEPALIVE, connection,
                   conn->keepalive_ns);
    if (conn->state == POOL_CONN_IDLE)
        driver_validate(world, id, connection);
}

/* Formats the delay like ClockSource.elapsedDisplayString, for example 1m5s3ms. */
static void log_starvation(struct world *world, uint32_t id, uint32_t pool, uint64_t delta_ns)
{
    static const struct {
        const char *name;
        uint64_t ns;
    } units[] = {{"h", 3600 * SECOND_NS}, {"m", 60 * SECOND_NS}, {"s", SECOND_NS},
                 {"ms", MS_NS},           {"µs", US_NS},         {"ns", 1}};
    struct text text = TEXT((char[128]){0});
    text_add(&text, "Thread starvation or clock leap detected (housekeeper delta=");
    for (unsigned i = 0; i < sizeof units / sizeof units[0]; i++) {
        if (delta_ns < units[i].ns)
            continue;
        text_printf(&text, "%" PRIu64 "%s", delta_ns / units[i].ns, units[i].name);
        delta_ns %= units[i].ns;
    }
    text_add(&text, ").");
    pool_log_message(world, id, pool, SEVERITY_WARN, text.at);
}

void hikari_run_housekeeper(struct world *world, uint32_t id, uint32_t pool)
{
    struct sql_pool *p = sql_pool_at(world, id, pool);
    uint64_t idle_ns = p->idle_timeout.ms * MS_NS;
    uint32_t min_idle = minimum_idle(world, id, p);
    if (world->now_ns - p->housekeeper_ran_ns > HOUSEKEEPING_PERIOD_NS * 3 / 2)
        log_starvation(world, id, pool, world->now_ns - p->housekeeper_ran_ns);
    p->housekeeper_ran_ns = world->now_ns;
    for (uint32_t connection = p->idle.first, next; connection != 0 && idle_ns != 0;
         connection = next) {
        const struct pool_connection *conn = pool_connection_at(world, id, connection);
        next = conn->next;
        if (p->idle_count > min_idle && world->now_ns - conn->used_ns > idle_ns)
            driver_close(world, id, connection);
    }
    hikari_fill(world, id, pool);
    pool_timer_set(world, id, &p->housekeeper_timer, TIMER_HOUSEKEEPER, pool,
                   HOUSEKEEPING_PERIOD_NS);
}
