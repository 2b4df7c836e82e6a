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
                                          .key_random = stream_of(world->seed, name, "rows"),
                                          .random = stream_of(world->seed, name, "pool")};
    meter_start(&pools_of(world, id)->active_meter, world->now_ns / POOL_MEAN_SECONDS);
}

/* --- Settings --------------------------------------------------------------------------------- */

static bool check_standbys(const struct world *world, const char *names, uint16_t parameter,
                           struct error *error)
{
    char name[NAME_BYTES];
    while (text_list_next(&names, name, sizeof name)) {
        uint32_t component = component_find(world, name);
        if (component == 0)
            return error_set(error, ERROR_NOTHING_NAMED, parameter, name);
        if (!pools_accepts_sql(world, component))
            return error_set(error, ERROR_POOL_READ_FROM, parameter, name,
                             component_kind(world, component)->name);
    }
    return true;
}

bool pools_check(struct world *world, uint32_t id, const uint64_t *values, unsigned first_parameter,
                 struct error *error)
{
    const uint64_t *pool_values = values + first_parameter;
    const char *standbys = string_at(world, (ref)pool_values[POOL_READ_FROM]);
    const char *table = string_at(world, (ref)pool_values[POOL_TABLE]);
    uint64_t timeout_ms = pool_values[POOL_CONNECTION_TIMEOUT];
    if (pool_values[POOL_RULES] == POOL_HIKARI && timeout_ms != 0 &&
        timeout_ms < CONNECTION_TIMEOUT_MIN_MS)
        return error_set(error, ERROR_POOL_TIMEOUT,
                         (uint16_t)(first_parameter + POOL_CONNECTION_TIMEOUT), NULL);
    if (sql_table(world, table) == SQL_NO_NUMBER)
        return error_set(error, ERROR_POOL_TABLE, (uint16_t)(first_parameter + POOL_TABLE), table);
    unsigned parameter = first_parameter + POOL_READ_FROM;
    return strcmp(standbys, parameter_text(world, id, parameter)) == 0 ||
           check_standbys(world, standbys, (uint16_t)parameter, error);
}

bool pools_check_commit_level(const struct world *world, uint32_t database, const uint64_t *values,
                              unsigned first_parameter, struct error *error)
{
    unsigned parameter = first_parameter + POOL_SYNCHRONOUS_COMMIT;
    return database == 0 || values[parameter] == SQL_LEVEL_DEFAULT ||
           sql_dialect_of(world, database) == SQL_POSTGRES ||
           error_set(error, ERROR_POOL_LEVEL, (uint16_t)parameter,
                     component_at(world, database)->name, component_kind(world, database)->name);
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
    for (uint32_t connection = 1;
         p->total != 0 && connection <= pools_of(world, id)->connections.used; connection++) {
        struct pool_connection *conn = pool_connection_at(world, id, connection);
        if (conn->state == 0 || conn->pool != pool)
            continue;
        if (conn->call == 0) {
            driver_close(world, id, connection);
        } else {
            conn->pool = 0;
            p->total--;
        }
    }
    busy_time_set(&p->busy, world->now_ns, 0);
    pool_timer_stop(world, &p->adder_timer);
    pool_timer_stop(world, &p->housekeeper_timer);
    p->adder = ADDER_IDLE;
    p->pending_adds = 0;
    p->failure = (struct pool_failure){0};
}

static void pool_reload_time_limits(struct world *world, uint32_t id, uint32_t pool)
{
    if (!hikari_read_limits(world, id, pool))
        return;
    for (uint32_t connection = 1; connection <= pools_of(world, id)->connections.used;
         connection++) {
        const struct pool_connection *conn = pool_connection_at(world, id, connection);
        if (conn->state > POOL_CONN_CONNECTING && conn->pool == pool)
            hikari_set_lifetime_timers(world, id, connection);
    }
}

static uint32_t find_pool(const struct world *world, uint32_t id, const char *name, uint32_t count)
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
        next = pool_call_at(world, id, call)->next;
        if (pool_call_at(world, id, call)->op == POOL_LEASE && strcmp(p->name, name) != 0) {
            checkout_dequeue(world, id, call);
            transaction_end(world, id, call, REFUSED_BROKEN);
        }
    }
}

/* Points the pool at index `pool` to this database, and creates the pool if necessary. Returns
 * false if the region is full. */
static bool pool_configure_target(struct world *world, uint32_t id, uint32_t pool,
                                  const struct pool_target *target)
{
    struct pools *pools = pools_of(world, id);
    uint32_t rules = pools->rules_override != 0 ? pools->rules_override - 1u
                                                : (uint32_t)pool_setting(world, id, POOL_RULES);
    if (pool > pools->list.count &&
        vector_push(&world->region, &pools->list, sizeof(struct sql_pool)) == NULL)
        return false;
    struct sql_pool *p = sql_pool_at(world, id, pool);
    bool is_new = p->rules != rules || strcmp(p->name, target->name) != 0;
    if (is_new) {
        fail_waiting_leases(world, id, pool, target->name);
        pool_detach_connections(world, id, pool);
        text_add(&TEXT(p->name), target->name);
        p->rules = rules;
    }
    p->size =
        target->size != 0 ? target->size : (uint32_t)pool_setting(world, id, POOL_MAXIMUM_SIZE);
    if (rules == POOL_NONE && pools->rules_override == 0)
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
    struct pools *pools = pools_of(world, id);
    uint32_t pool = pools->list.count;
    struct sql_pool *p = sql_pool_at(world, id, pool);
    pool_detach_connections(world, id, pool);
    for (uint32_t call; (call = p->waiting.first) != 0;) {
        checkout_dequeue(world, id, call);
        transaction_end(world, id, call, REFUSED_BROKEN);
    }
    for (uint32_t call = 1; call <= pools->calls.used; call++)
        if (pool_call_at(world, id, call)->pool == pool)
            pool_call_at(world, id, call)->pool = 0;
    *p = (struct sql_pool){0};
    pools->list.count--;
}

void pools_use(struct world *world, uint32_t id, const struct pool_target *targets, uint32_t count)
{
    struct pools *pools = pools_of(world, id);
    const char *standbys = pool_setting_text(world, id, POOL_READ_FROM);
    uint32_t used = 0;
    for (uint32_t i = 0; i < count; i++)
        if (find_pool(world, id, targets[i].name, used) == 0)
            used += pool_configure_target(world, id, used + 1, &targets[i]);
    pools->named = (uint16_t)used;
    if (used != 0)
        pools->table = sql_table(world, pool_setting_text(world, id, POOL_TABLE));
    struct pool_target standby = {.size = count != 0 ? targets[0].size : 0};
    while (count + pools->lease_targets.count != 0 &&
           text_list_next(&standbys, standby.name, sizeof standby.name))
        used += pool_configure_target(world, id, used + 1, &standby);
    pools->standby_count = used - pools->named;
    for (uint32_t i = 0; i < pools->lease_targets.count; i++)
        used += pool_configure_target(world, id, used + 1,
                                      vector_at(&world->region, &pools->lease_targets, i));
    while (pools->list.count > used)
        pool_drop_last(world, id);
    pools->has_work |= used != 0;
}

uint32_t pool_for_name(const struct world *world, uint32_t id, const char *name)
{
    return find_pool(world, id, name, pools_of(world, id)->named);
}

uint32_t pool_find_for_lease(const struct world *world, uint32_t id, const char *name)
{
    const struct pools *pools = pools_of(world, id);
    uint32_t pool = pool_for_name(world, id, name);
    for (uint32_t i = pools->named + pools->standby_count + 1; pool == 0 && i <= pools->list.count;
         i++)
        if (strcmp(sql_pool_at(world, id, i)->name, name) == 0)
            pool = i;
    return pool;
}

uint32_t pool_require(struct world *world, uint32_t id, const char *name)
{
    struct pools *pools = pools_of(world, id);
    uint32_t pool = pool_find_for_lease(world, id, name);
    if (pool != 0)
        return pool;
    struct pool_target *target = vector_push(&world->region, &pools->lease_targets, sizeof *target);
    if (target == NULL)
        return 0;
    text_add(&TEXT(target->name), name);
    pools->has_work = 1;
    if (pools->list.count == 0) /* The standbys need their pools now, too. */
        pools_use(world, id, NULL, 0);
    else
        pool_configure_target(world, id, pools->list.count + 1, target);
    return world->region.full ? 0 : pools->list.count;
}

void pools_require(struct world *world, uint32_t id, const char *const *names, uint32_t count)
{
    struct pools *pools = pools_of(world, id);
    /* Only the last pools are closed, because the others would have to move. */
    while (pools->lease_targets.count != 0 && !world->region.full) {
        const struct sql_pool *last = sql_pool_at(world, id, pools->list.count);
        bool is_needed = last->waiting_count != 0;
        for (uint32_t i = 0; i < count; i++)
            is_needed = is_needed || strcmp(names[i], last->name) == 0;
        if (is_needed)
            break;
        pool_drop_last(world, id);
        memset(vector_at(&world->region, &pools->lease_targets, --pools->lease_targets.count), 0,
               sizeof(struct pool_target));
    }
    for (uint32_t i = 0; i < count; i++)
        pool_require(world, id, names[i]);
}

/* With several databases, a read may only go to a standby of its own database. */
uint32_t pool_for_reading(struct world *world, uint32_t id, uint32_t pool)
{
    struct pools *pools = pools_of(world, id);
    uint32_t count = pools->standby_count;
    for (uint32_t i = 0; i < count; i++) {
        uint32_t other = pools->named + 1 + pools->next_standby++ % count;
        if (pools->list.count == count + 1)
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
                    enum pool_timer_kind kind, uint32_t index, uint64_t delay_ns)
{
    struct pools *pools = pools_of(world, id);
    pool_timer_stop(world, timer);
    pools->serial += pools->serial == UINT32_MAX ? 2u : 1u;
    const struct payload payload = {.u32 = {(uint32_t)kind, index, pools->serial}};
    timer->serial = pools->serial;
    timer->event = world_after(world, delay_ns, id, pools->event, &payload);
}

void pools_event(struct world *world, uint32_t id, const struct event *event)
{
    struct pools *pools = pools_of(world, id);
    struct payload *due = vector_push(&world->region, &pools->fired_timers, sizeof *due);
    if (due != NULL)
        *due = event->payload;
    pools->has_work = 1;
}

static struct pool_timer *timer_of(struct world *world, uint32_t id, enum pool_timer_kind kind,
                                   uint32_t index)
{
    const struct pools *pools = pools_of(world, id);
    if (kind == TIMER_WAIT)
        return index <= pools->calls.used ? &pool_call_at(world, id, index)->timer : NULL;
    if (kind >= TIMER_ADDER) {
        struct sql_pool *p = index <= pools->list.count ? sql_pool_at(world, id, index) : NULL;
        return p == NULL ? NULL : kind == TIMER_ADDER ? &p->adder_timer : &p->housekeeper_timer;
    }
    if (index > pools->connections.used)
        return NULL;
    struct pool_connection *conn = pool_connection_at(world, id, index);
    return kind == TIMER_CONNECTION     ? &conn->timer
           : kind == TIMER_MAX_LIFETIME ? &conn->lifetime_timer
           : kind == TIMER_LEAK         ? &conn->leak_timer
                                        : &conn->keepalive_timer;
}

static void handle_timer(struct world *world, uint32_t id, struct payload payload)
{
    enum pool_timer_kind kind = (enum pool_timer_kind)payload.u32[0];
    uint32_t index = payload.u32[1];
    struct pool_timer *timer = timer_of(world, id, kind, index);
    if (timer == NULL || timer->serial != payload.u32[2])
        return;
    *timer = (struct pool_timer){0};
    switch (kind) {
    case TIMER_WAIT:
        checkout_time_out(world, id, index);
        break;
    case TIMER_CONNECTION:
        driver_handle_timer(world, id, index);
        break;
    case TIMER_MAX_LIFETIME:
        hikari_retire(world, id, index);
        break;
    case TIMER_KEEPALIVE:
        hikari_keep_alive(world, id, index);
        break;
    case TIMER_LEAK:
        pool_connection_at(world, id, index)->leak_reported = 1;
        pool_log_leak(world, id, index, false);
        break;
    case TIMER_ADDER:
        sql_pool_at(world, id, index)->adder = ADDER_IDLE;
        break;
    case TIMER_HOUSEKEEPER:
        hikari_run_housekeeper(world, id, index);
        break;
    }
}

/* --- Pending work ----------------------------------------------------------------------------- */

/* Finished calls are reported before connections are handed off, so a caller that submits again
 * immediately takes part in the handoff race. */
bool pools_run_pending(struct world *world, uint32_t id, struct pool_result *result)
{
    struct pools *pools = pools_of(world, id);
    for (uint32_t i = 0; i < pools->fired_timers.count; i++)
        handle_timer(world, id,
                     *(const struct payload *)vector_at(&world->region, &pools->fired_timers, i));
    if (pools->fired_timers.count != 0)
        memset(vector_at(&world->region, &pools->fired_timers, 0), 0,
               pools->fired_timers.count * sizeof(struct payload));
    pools->fired_timers.count = 0;
    while (pools->finished_calls.first == 0 && pools->has_work != 0) {
        pools->has_work = 0;
        for (uint32_t pool = 1; pool <= pools->list.count; pool++)
            checkout_serve_waiting(world, id, pool);
    }
    uint32_t call = pools->finished_calls.first;
    if (call == 0)
        return false;
    const struct pool_call *c = pool_call_at(world, id, call);
    *result = (struct pool_result){c->caller, c->refusal,      c->database,      c->key,
                                   c->write,  c->log_position, c->observed_write};
    row_list_take_out(pool_call_links(world, id), &pools->finished_calls, call);
    rows_give(&world->region, &pools->calls, sizeof *c, call);
    pools->has_work = 1;
    return true;
}

/* --- Shutdown --------------------------------------------------------------------------------- */

void pools_process_exited(struct world *world, uint32_t id)
{
    struct pools *pools = pools_of(world, id);
    for (uint32_t call = 1; call <= pools->calls.used; call++) {
        struct pool_call *c = pool_call_at(world, id, call);
        pool_timer_stop(world, &c->timer);
        lease_discard_result(world, id, call);
        if (c->state == CALL_HAS_CONNECTION && c->tracks_write != 0 && c->write != 0)
            ledger_end(world, c->write, LEDGER_TIMED_OUT);
    }
    for (uint32_t connection = 1; connection <= pools->connections.used; connection++)
        driver_stop_timers(world, pool_connection_at(world, id, connection));
    for (uint32_t pool = 1; pool <= pools->list.count; pool++) {
        pool_timer_stop(world, &sql_pool_at(world, id, pool)->adder_timer);
        pool_timer_stop(world, &sql_pool_at(world, id, pool)->housekeeper_timer);
    }
    rows_clear(&world->region, &pools->calls, sizeof(struct pool_call));
    rows_clear(&world->region, &pools->connections, sizeof(struct pool_connection));
    vector_clear(&world->region, &pools->list);
    vector_clear(&world->region, &pools->fired_timers);
    vector_clear(&world->region, &pools->lease_targets);
    vector_clear(&world->region, &pools->view_leases);
    pools->finished_calls = (struct row_list){0, 0};
    pools->active = pools->idle = pools->pending = pools->connected = 0;
    meter_set(&pools->active_meter, world->now_ns / POOL_MEAN_SECONDS, 0);
    pools->has_work = 0;
    pools->named = 0;
    pools->standby_count = 0;
}

void pools_removed(struct world *world, uint32_t id)
{
    pools_process_exited(world, id);
    vector_clear(&world->region, &pools_of(world, id)->errors);
    last_writes_clear(world, pools_of(world, id));
}
