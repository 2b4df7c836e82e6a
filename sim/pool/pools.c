/*
 * Manages a component's SQL pools: creates and closes them, runs their timers, and reports finished
 * calls to the owner.
 */
#include <string.h>

#include "sim/ledger/ledger.h"
#include "sim/net/connector.h"
#include "sim/pool/pool_state.h"

#define CONNECTION_TIMEOUT_MIN_MS 250u /* HikariConfig.SOFT_TIMEOUT_FLOOR */

void pools_init(struct world *world, uint32_t id, unsigned first_parameter,
                unsigned connect_parameter, uint8_t event)
{
    const char *name = component_at(world, id)->name;
    *pools_of(world, id) = (struct pools){.first_parameter = (uint16_t)first_parameter,
                                          .connect_parameter = (uint16_t)connect_parameter,
                                          .event = event,
                                          .keys = stream_of(world->seed, name, "rows"),
                                          .chance = stream_of(world->seed, name, "pool")};
    meter_start(&pools_of(world, id)->active_meter, world->now_ns / POOL_MEAN_SECONDS);
}

/* --- Settings --------------------------------------------------------------------------------- */

static bool standbys_check(const struct world *world, const char *names, uint16_t row,
                           struct error *error)
{
    char name[NAME_BYTES];
    while (text_list_next(&names, name, sizeof name)) {
        uint32_t part = component_find(world, name);
        if (part == 0)
            return error_set(error, ERROR_NOTHING_NAMED, row, name);
        if (!pools_accepts_sql(world, part))
            return error_set(error, ERROR_POOL_READ_FROM, row, name,
                             component_kind(world, part)->name);
    }
    return true;
}

bool pools_check(struct world *world, uint32_t id, const uint64_t *values, unsigned first_parameter,
                 struct error *error)
{
    const uint64_t *own = values + first_parameter;
    const char *standbys = string_at(world, (ref)own[POOL_READ_FROM]);
    const char *table = string_at(world, (ref)own[POOL_TABLE]);
    uint64_t timeout_ms = own[POOL_CONNECTION_TIMEOUT];
    if (own[POOL_RULES] == POOL_HIKARI && timeout_ms != 0 && timeout_ms < CONNECTION_TIMEOUT_MIN_MS)
        return error_set(error, ERROR_POOL_TIMEOUT,
                         (uint16_t)(first_parameter + POOL_CONNECTION_TIMEOUT), NULL);
    if (sql_table(world, table) == SQL_NO_NUMBER)
        return error_set(error, ERROR_POOL_TABLE, (uint16_t)(first_parameter + POOL_TABLE), table);
    unsigned row = first_parameter + POOL_READ_FROM;
    return strcmp(standbys, parameter_text(world, id, row)) == 0 ||
           standbys_check(world, standbys, (uint16_t)row, error);
}

bool pools_check_level(const struct world *world, uint32_t database, const uint64_t *values,
                       unsigned first_parameter, struct error *error)
{
    unsigned row = first_parameter + POOL_SYNCHRONOUS_COMMIT;
    return database == 0 || values[row] == SQL_LEVEL_DEFAULT ||
           sql_dialect_of(world, database) == SQL_POSTGRES ||
           error_set(error, ERROR_POOL_LEVEL, (uint16_t)row, component_at(world, database)->name,
                     component_kind(world, database)->name);
}

uint32_t pools_standby(const struct world *world, uint32_t id, uint32_t i)
{
    return component_named(world, pool_setting_text(world, id, POOL_READ_FROM), i);
}

/* --- Creating and closing pools --------------------------------------------------------------- */

/* Closes the pool's unused connections. Those in use finish their work, but no longer belong to
 * any pool. */
static void pool_detach_connections(struct world *world, uint32_t id, uint32_t pool)
{
    struct sql_pool *p = sql_pool_at(world, id, pool);
    for (uint32_t line = 1; p->total != 0 && line <= pools_of(world, id)->lines.used; line++) {
        struct pool_line *l = pool_line_at(world, id, line);
        if (l->state == 0 || l->pool != pool)
            continue;
        if (l->call == 0) {
            driver_close(world, id, line);
        } else {
            l->pool = 0;
            p->total--;
        }
    }
    busy_time_set(&p->busy, world->now_ns, 0);
    pool_timer_stop(world, &p->sleep);
    pool_timer_stop(world, &p->house);
    p->adder = ADDER_IDLE;
    p->tasks = 0;
    p->failure = (struct trouble){0};
}

static void pool_reload_time_limits(struct world *world, uint32_t id, uint32_t pool)
{
    if (!hikari_read_limits(world, id, pool))
        return;
    for (uint32_t line = 1; line <= pools_of(world, id)->lines.used; line++) {
        const struct pool_line *l = pool_line_at(world, id, line);
        if (l->state > POOL_LINE_CONNECTING && l->pool == pool)
            hikari_set_lifetime_timers(world, id, line);
    }
}

static uint32_t pool_named(const struct world *world, uint32_t id, const char *name, uint32_t count)
{
    for (uint32_t pool = 1; pool <= count; pool++)
        if (strcmp(sql_pool_at(world, id, pool)->name, name) == 0)
            return pool;
    return 0;
}

/* Fails the waiting leases, because a lease must not get a connection to a database other than
 * the one that has its table. */
static void fail_waiting_leases(struct world *world, uint32_t id, uint32_t pool, const char *name)
{
    const struct sql_pool *p = sql_pool_at(world, id, pool);
    for (uint32_t call = p->waiting.first, next; call != 0; call = next) {
        next = pool_call_at(world, id, call)->after;
        if (pool_call_at(world, id, call)->op == POOL_LEASE && strcmp(p->name, name) != 0) {
            lending_leave(world, id, call);
            transaction_end(world, id, call, REFUSED_BROKEN);
        }
    }
}

/* Points the pool at index `pool` to this database, and creates the pool if necessary. Returns
 * false if the region is full. */
static bool pool_configure_target(struct world *world, uint32_t id, uint32_t pool,
                                  const struct pool_target *to)
{
    struct pools *all = pools_of(world, id);
    uint32_t rules = all->own != 0 ? all->own - 1u : (uint32_t)pool_setting(world, id, POOL_RULES);
    if (pool > all->each.count &&
        vector_push(&world->region, &all->each, sizeof(struct sql_pool)) == NULL)
        return false;
    struct sql_pool *p = sql_pool_at(world, id, pool);
    bool is_new = p->rules != rules || strcmp(p->name, to->name) != 0;
    if (is_new) {
        fail_waiting_leases(world, id, pool, to->name);
        pool_detach_connections(world, id, pool);
        text_add(&TEXT(p->name), to->name);
        p->rules = rules;
    }
    p->size = to->size != 0 ? to->size : (uint32_t)pool_setting(world, id, POOL_MAXIMUM_SIZE);
    if (rules == POOL_NONE && all->own == 0)
        p->size = UINT32_MAX;
    while (p->total > p->size && p->idle.last != 0)
        driver_close(world, id, p->idle.last);
    if (rules != POOL_HIKARI)
        return true;
    pool_reload_time_limits(world, id, pool);
    if (is_new)
        hikari_begin(world, id, pool);
    else
        hikari_fill(world, id, pool);
    return true;
}

static void pool_drop_last(struct world *world, uint32_t id)
{
    struct pools *all = pools_of(world, id);
    uint32_t pool = all->each.count;
    struct sql_pool *p = sql_pool_at(world, id, pool);
    pool_detach_connections(world, id, pool);
    for (uint32_t call; (call = p->waiting.first) != 0;) {
        lending_leave(world, id, call);
        transaction_end(world, id, call, REFUSED_BROKEN);
    }
    for (uint32_t call = 1; call <= all->calls.used; call++)
        if (pool_call_at(world, id, call)->pool == pool)
            pool_call_at(world, id, call)->pool = 0;
    *p = (struct sql_pool){0};
    all->each.count--;
}

void pools_use(struct world *world, uint32_t id, const struct pool_target *targets, uint32_t count)
{
    struct pools *all = pools_of(world, id);
    const char *standbys = pool_setting_text(world, id, POOL_READ_FROM);
    uint32_t used = 0;
    for (uint32_t i = 0; i < count; i++)
        if (pool_named(world, id, targets[i].name, used) == 0)
            used += pool_configure_target(world, id, used + 1, &targets[i]);
    all->named = (uint16_t)used;
    if (used != 0)
        all->table = sql_table(world, pool_setting_text(world, id, POOL_TABLE));
    struct pool_target standby = {.size = count != 0 ? targets[0].size : 0};
    while (count + all->required.count != 0 &&
           text_list_next(&standbys, standby.name, sizeof standby.name))
        used += pool_configure_target(world, id, used + 1, &standby);
    all->standbys = used - all->named;
    for (uint32_t i = 0; i < all->required.count; i++)
        used += pool_configure_target(world, id, used + 1,
                                      vector_at(&world->region, &all->required, i));
    while (all->each.count > used)
        pool_drop_last(world, id);
    all->to_do |= used != 0;
}

uint32_t pool_for_name(const struct world *world, uint32_t id, const char *name)
{
    return pool_named(world, id, name, pools_of(world, id)->named);
}

uint32_t pool_require(struct world *world, uint32_t id, const char *name)
{
    struct pools *all = pools_of(world, id);
    uint32_t pool = pool_for_name(world, id, name);
    for (uint32_t i = all->named + all->standbys + 1; pool == 0 && i <= all->each.count; i++)
        if (strcmp(sql_pool_at(world, id, i)->name, name) == 0)
            pool = i;
    if (pool != 0)
        return pool;
    struct pool_target *target = vector_push(&world->region, &all->required, sizeof *target);
    if (target == NULL)
        return 0;
    text_add(&TEXT(target->name), name);
    all->to_do = 1;
    if (all->each.count == 0) /* The standbys need their pools now, too. */
        pools_use(world, id, NULL, 0);
    else
        pool_configure_target(world, id, all->each.count + 1, target);
    return world->region.full ? 0 : all->each.count;
}

void pools_require(struct world *world, uint32_t id, const char *const *names, uint32_t count)
{
    struct pools *all = pools_of(world, id);
    /* Only the last pools are closed, because the others would have to move. */
    while (all->required.count != 0 && !world->region.full) {
        const struct sql_pool *last = sql_pool_at(world, id, all->each.count);
        bool is_needed = last->waiting_count != 0;
        for (uint32_t i = 0; i < count; i++)
            is_needed = is_needed || strcmp(names[i], last->name) == 0;
        if (is_needed)
            break;
        pool_drop_last(world, id);
        memset(vector_at(&world->region, &all->required, --all->required.count), 0,
               sizeof(struct pool_target));
    }
    for (uint32_t i = 0; i < count; i++)
        pool_require(world, id, names[i]);
}

/* With several databases, a read may only go to a standby of its own database. */
uint32_t pool_for_reading(struct world *world, uint32_t id, uint32_t pool)
{
    struct pools *all = pools_of(world, id);
    uint32_t count = all->standbys;
    for (uint32_t i = 0; i < count; i++) {
        uint32_t other = all->named + 1 + all->turn++ % count;
        if (all->each.count == count + 1)
            return other;
        uint32_t a = component_find(world, sql_pool_at(world, id, pool)->name);
        uint32_t b = component_find(world, sql_pool_at(world, id, other)->name);
        a = a != 0 ? ledger_member(world, a) : 0;
        b = b != 0 ? ledger_member(world, b) : 0;
        if (a != 0 && b != 0 && ledger_are_kin(world, a, b))
            return other;
    }
    return pool;
}

/* --- Timers ----------------------------------------------------------------------------------- */

void pool_timer_stop(struct world *world, struct pool_timer *timer)
{
    if (timer->serial != 0)
        world_cancel(world, timer->event);
    *timer = (struct pool_timer){0};
}

void pool_timer_set(struct world *world, uint32_t id, struct pool_timer *timer,
                    enum pool_timer_kind kind, uint32_t row, uint64_t delay_ns)
{
    struct pools *all = pools_of(world, id);
    pool_timer_stop(world, timer);
    all->serial += all->serial == UINT32_MAX ? 2u : 1u;
    const struct payload payload = {.u32 = {(uint32_t)kind, row, all->serial}};
    timer->serial = all->serial;
    timer->event = world_after(world, delay_ns, id, all->event, &payload);
}

void pools_event(struct world *world, uint32_t id, const struct event *event)
{
    struct pools *all = pools_of(world, id);
    struct payload *due = vector_push(&world->region, &all->due, sizeof *due);
    if (due != NULL)
        *due = event->payload;
    all->to_do = 1;
}

static struct pool_timer *timer_of(struct world *world, uint32_t id, enum pool_timer_kind kind,
                                   uint32_t row)
{
    const struct pools *all = pools_of(world, id);
    if (kind == TIMER_WAIT)
        return row <= all->calls.used ? &pool_call_at(world, id, row)->timer : NULL;
    if (kind >= TIMER_ADDER) {
        struct sql_pool *p = row <= all->each.count ? sql_pool_at(world, id, row) : NULL;
        return p == NULL ? NULL : kind == TIMER_ADDER ? &p->sleep : &p->house;
    }
    if (row > all->lines.used)
        return NULL;
    struct pool_line *l = pool_line_at(world, id, row);
    return kind == TIMER_LINE   ? &l->timer
           : kind == TIMER_LIFE ? &l->life
           : kind == TIMER_LEAK ? &l->leak
                                : &l->keepalive;
}

static void timer_fired(struct world *world, uint32_t id, struct payload payload)
{
    enum pool_timer_kind kind = (enum pool_timer_kind)payload.u32[0];
    uint32_t row = payload.u32[1];
    struct pool_timer *timer = timer_of(world, id, kind, row);
    if (timer == NULL || timer->serial != payload.u32[2])
        return;
    *timer = (struct pool_timer){0};
    switch (kind) {
    case TIMER_WAIT:
        lending_time_out(world, id, row);
        break;
    case TIMER_LINE:
        driver_timer(world, id, row);
        break;
    case TIMER_LIFE:
        hikari_retire(world, id, row);
        break;
    case TIMER_KEEPALIVE:
        hikari_keep_alive(world, id, row);
        break;
    case TIMER_LEAK:
        pool_line_at(world, id, row)->warned = 1;
        trouble_log_leak(world, id, row, false);
        break;
    case TIMER_ADDER:
        sql_pool_at(world, id, row)->adder = ADDER_IDLE;
        break;
    case TIMER_HOUSEKEEPER:
        hikari_run_housekeeper(world, id, row);
        break;
    }
}

/* --- Pending work ----------------------------------------------------------------------------- */

/* Finished calls are reported before connections are handed off, so a caller that submits again
 * immediately takes part in the handoff race. */
bool pools_work(struct world *world, uint32_t id, struct pool_end *end)
{
    struct pools *all = pools_of(world, id);
    for (uint32_t i = 0; i < all->due.count; i++)
        timer_fired(world, id, *(const struct payload *)vector_at(&world->region, &all->due, i));
    if (all->due.count != 0)
        memset(vector_at(&world->region, &all->due, 0), 0, all->due.count * sizeof(struct payload));
    all->due.count = 0;
    while (all->ended.first == 0 && all->to_do != 0) {
        all->to_do = 0;
        for (uint32_t pool = 1; pool <= all->each.count; pool++)
            lending_serve_waiting(world, id, pool);
    }
    uint32_t call = all->ended.first;
    if (call == 0)
        return false;
    const struct pool_call *c = pool_call_at(world, id, call);
    *end = (struct pool_end){c->caller, c->why, c->to, c->key, c->write, c->place, c->seen};
    row_list_take_out(pool_call_links(world, id), &all->ended, call);
    rows_give(&world->region, &all->calls, sizeof *c, call);
    all->to_do = 1;
    return true;
}

/* --- Shutdown --------------------------------------------------------------------------------- */

void pools_process_exited(struct world *world, uint32_t id)
{
    struct pools *all = pools_of(world, id);
    for (uint32_t call = 1; call <= all->calls.used; call++) {
        struct pool_call *c = pool_call_at(world, id, call);
        pool_timer_stop(world, &c->timer);
        lease_discard_result(world, id, call);
        if (c->state == CALL_HAS_CONNECTION && c->numbers != 0 && c->write != 0)
            ledger_end(world, c->write, LEDGER_TIMED_OUT);
    }
    for (uint32_t line = 1; line <= all->lines.used; line++)
        driver_stop_timers(world, pool_line_at(world, id, line));
    for (uint32_t pool = 1; pool <= all->each.count; pool++) {
        pool_timer_stop(world, &sql_pool_at(world, id, pool)->sleep);
        pool_timer_stop(world, &sql_pool_at(world, id, pool)->house);
    }
    rows_clear(&world->region, &all->calls, sizeof(struct pool_call));
    rows_clear(&world->region, &all->lines, sizeof(struct pool_line));
    vector_clear(&world->region, &all->each);
    vector_clear(&world->region, &all->due);
    vector_clear(&world->region, &all->required);
    vector_clear(&world->region, &all->kept);
    all->ended = (struct row_list){0, 0};
    all->active = all->idle = all->pending = all->connected = 0;
    meter_set(&all->active_meter, world->now_ns / POOL_MEAN_SECONDS, 0);
    all->to_do = 0;
    all->named = 0;
    all->standbys = 0;
}

void pools_removed(struct world *world, uint32_t id)
{
    pools_process_exited(world, id);
    vector_clear(&world->region, &pools_of(world, id)->errors);
    written_forget(world, pools_of(world, id));
}
