/*
 * HikariCP's background threads: the connection adder, which opens one connection at a time, and
 * the housekeeper. Source: HikariPool.java of 6.0; TRUTH db.pool.defaults, db.pool.backoff.
 */
#include "sim/pool/pool_state.h"

#define AFTER_ADDING_NS        (30 * MS_NS)
#define FIRST_BACKOFF_NS       (10 * MS_NS)
#define ADDER_BACKOFF_MAX_NS   (5 * SECOND_NS)
#define HOUSEKEEPING_DELAY_NS  (100 * MS_NS)
#define HOUSEKEEPING_PERIOD_NS (30 * SECOND_NS)

static uint32_t minimum_idle(const struct world *world, uint32_t id, const struct sql_pool *p)
{
    uint64_t idle = pool_setting(world, id, POOL_MINIMUM_IDLE);
    return idle < p->size ? (uint32_t)idle : p->size;
}

/* --- The connection adder --------------------------------------------------------------------- */

void hikari_begin(struct world *world, uint32_t id, uint32_t pool)
{
    struct sql_pool *p = sql_pool_at(world, id, pool);
    p->tasks = 1 + p->waiting_count;
    p->started = 0;
    p->backoff_ns = FIRST_BACKOFF_NS;
    p->housekept_ns = world->now_ns;
    pool_timer_set(world, id, &p->house, TIMER_HOUSEKEEPER, pool, HOUSEKEEPING_DELAY_NS);
    trouble_log_pool(world, id, pool, "Starting...");
}

void hikari_request_connection(struct sql_pool *pool)
{
    pool->tasks += pool->waiting_count > pool->tasks - (pool->adder == ADDER_CONNECTING);
}

void hikari_fill(struct world *world, uint32_t id, uint32_t pool)
{
    struct sql_pool *p = sql_pool_at(world, id, pool);
    uint32_t min_idle = minimum_idle(world, id, p);
    uint32_t missing = p->waiting_count + (min_idle > p->idle_count ? min_idle - p->idle_count : 0);
    if (p->tasks < missing)
        p->tasks = missing;
}

void hikari_add(struct world *world, uint32_t id, uint32_t pool)
{
    struct sql_pool *p = sql_pool_at(world, id, pool);
    if (p->adder != ADDER_IDLE || p->tasks == 0)
        return;
    bool needed = p->idle_count < minimum_idle(world, id, p) || p->waiting_count > p->idle_count;
    if (p->total >= p->size || !needed) {
        p->tasks = 0;
        p->backoff_ns = FIRST_BACKOFF_NS;
        return;
    }
    p->adder = ADDER_CONNECTING;
    driver_open(world, id, pool);
}

void hikari_added(struct world *world, uint32_t id, uint32_t pool, bool made)
{
    struct sql_pool *p = sql_pool_at(world, id, pool);
    p->adder = ADDER_SLEEPING;
    pool_timer_set(world, id, &p->sleep, TIMER_ADDER, pool, made ? AFTER_ADDING_NS : p->backoff_ns);
    if (made) {
        if (p->started == 0)
            trouble_log_pool(world, id, pool, "Start completed.");
        p->started = 1;
        p->tasks--;
        p->backoff_ns = FIRST_BACKOFF_NS;
        p->failure = (struct trouble){0};
    } else {
        p->backoff_ns =
            2 * p->backoff_ns < ADDER_BACKOFF_MAX_NS ? 2 * p->backoff_ns : ADDER_BACKOFF_MAX_NS;
    }
}

/* --- The housekeeper -------------------------------------------------------------------------- */

/* The interval is shortened by up to 10%, so that the checks do not all run at once. */
static void keepalive_set(struct world *world, uint32_t id, uint32_t line)
{
    struct pool_line *l = pool_line_at(world, id, line);
    uint64_t every_ns = l->pool == 0 ? 0 : sql_pool_at(world, id, l->pool)->keepalive.ms * MS_NS;
    pool_timer_stop(world, &l->keepalive);
    if (every_ns != 0)
        pool_timer_set(world, id, &l->keepalive, TIMER_KEEPALIVE, line,
                       every_ns - stream_below(&pools_of(world, id)->chance, every_ns / 10));
}

/* The lifetime is shortened by up to 2.5%, so that the connections do not all expire at once. */
void hikari_set_lifetime_timers(struct world *world, uint32_t id, uint32_t line)
{
    struct pool_line *l = pool_line_at(world, id, line);
    uint64_t lifetime_ns = l->pool == 0 ? 0 : sql_pool_at(world, id, l->pool)->life.ms * MS_NS;
    uint64_t age_ns = world->now_ns - l->born_ns;
    if (lifetime_ns != 0)
        lifetime_ns -= stream_below(&pools_of(world, id)->chance, lifetime_ns / 40);
    pool_timer_stop(world, &l->life);
    if (lifetime_ns != 0)
        pool_timer_set(world, id, &l->life, TIMER_LIFE, line,
                       lifetime_ns > age_ns ? lifetime_ns - age_ns : 0);
    keepalive_set(world, id, line);
}

void hikari_retire(struct world *world, uint32_t id, uint32_t line)
{
    struct pool_line *l = pool_line_at(world, id, line);
    l->evicted = 1;
    if (l->state == POOL_LINE_IDLE)
        driver_close(world, id, line);
}

void hikari_keep_alive(struct world *world, uint32_t id, uint32_t line)
{
    keepalive_set(world, id, line);
    if (pool_line_at(world, id, line)->state == POOL_LINE_IDLE)
        driver_test(world, id, line);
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
    trouble_log_pool(world, id, pool, text.at);
}

void hikari_run_housekeeper(struct world *world, uint32_t id, uint32_t pool)
{
    struct sql_pool *p = sql_pool_at(world, id, pool);
    uint64_t idle_ns = p->rest.ms * MS_NS;
    uint32_t min_idle = minimum_idle(world, id, p);
    if (world->now_ns - p->housekept_ns > HOUSEKEEPING_PERIOD_NS * 3 / 2)
        log_starvation(world, id, pool, world->now_ns - p->housekept_ns);
    p->housekept_ns = world->now_ns;
    for (uint32_t line = p->idle.last, next; line != 0 && idle_ns != 0; line = next) {
        const struct pool_line *l = pool_line_at(world, id, line);
        next = l->before;
        if (p->idle_count > min_idle && world->now_ns - l->used_ns > idle_ns)
            driver_close(world, id, line);
    }
    hikari_fill(world, id, pool);
    pool_timer_set(world, id, &p->house, TIMER_HOUSEKEEPER, pool, HOUSEKEEPING_PERIOD_NS);
}
