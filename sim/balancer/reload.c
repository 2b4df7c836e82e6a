/*
 * Shuts nginx's workers down gracefully, for a reload or a stop.
 *
 * Old workers close their idle connections, and finish their requests and WebSockets with the old
 * timeouts. Their connections and failures do not count for the new workers. Unlike in nginx, a
 * retry by an old worker chooses among the new backends.
 */
#include "sim/balancer/balancer_state.h"
#include "sim/engine/minmax.h"

struct old_workers *reload_workers_at(const struct world *world, uint32_t id, uint32_t row)
{
    return rows_at(&world->region, &balancer_of(world, id)->nginx.old_workers,
                   sizeof(struct old_workers), row);
}

static void reload_arm_timer(struct world *world, uint32_t id)
{
    static const struct payload nothing;
    struct nginx *n = &balancer_of(world, id)->nginx;
    uint64_t due_ns = TIME_NEVER;
    for (uint32_t row = 1; row <= n->old_workers.used; row++) {
        const struct old_workers *workers = reload_workers_at(world, id, row);
        if (workers->fronts != 0)
            due_ns = min_u64(due_ns, workers->deadline_ns);
    }
    if (n->is_stopping && n->old_connections == 0)
        due_ns = world->now_ns;

    world_cancel_timer(world, &n->shutdown_timer);
    if (due_ns != TIME_NEVER)
        n->shutdown_timer =
            world_at(world, max_u64(due_ns, world->now_ns), id, BALANCER_EVENT_SHUTDOWN, &nothing);
}

static void reload_retire_front(struct world *world, uint32_t id, uint32_t front, uint32_t row)
{
    struct balancer *b = balancer_of(world, id);
    struct front *f = front_at(world, b, front);
    /* A new connection may still send its first request. */
    if (f->state == FRONT_IDLE && (f->flags & FRONT_KEPT) != 0 && f->streams == 0) {
        front_close(world, id, front);
        return;
    }

    workers_idle(world, id, front, false);
    b->nginx.upstreams -= (f->flags & FRONT_UPSTREAM) != 0;
    b->nginx.old_connections += f->connection == 0;
    f->flags = (uint16_t)((f->flags & ~FRONT_UPSTREAM) | FRONT_LAST);
    f->old_workers = row;
    reload_workers_at(world, id, row)->fronts++;
}

static void reload_retire_workers(struct world *world, uint32_t id)
{
    struct balancer *b = balancer_of(world, id);
    const uint32_t row =
        rows_take(&world->region, &b->nginx.old_workers, sizeof(struct old_workers));
    if (row == 0)
        return; /* The region is full, so the simulation stops. */

    struct old_workers *workers = reload_workers_at(world, id, row);
    const uint64_t timeout_ns = parameter_get(world, id, BALANCER_WORKER_SHUTDOWN_TIMEOUT);
    workers->processes = balancer_worker_count(world, id);
    workers->timeouts = b->nginx.timeouts;
    workers->deadline_ns = TIME_NEVER;
    if (timeout_ns != 0)
        workers->deadline_ns = world->now_ns + timeout_ns;

    back_retire_all(world, id);
    for (uint32_t front = 1; front <= b->fronts.used; front++) {
        const struct front *f = front_at(world, b, front);
        if (f->socket != 0 && f->old_workers == 0)
            reload_retire_front(world, id, front, row);
    }
    if (workers->fronts == 0)
        rows_give(&world->region, &b->nginx.old_workers, sizeof *workers, row);
}

void reload_release_front(struct world *world, uint32_t id, uint32_t front)
{
    struct balancer *b = balancer_of(world, id);
    struct front *f = front_at(world, b, front);
    struct old_workers *workers = reload_workers_at(world, id, f->old_workers);
    b->nginx.old_connections -= f->connection == 0;
    if (--workers->fronts == 0) {
        rows_give(&world->region, &b->nginx.old_workers, sizeof *workers, f->old_workers);
        reload_arm_timer(world, id);
    }
    f->old_workers = 0;
}

void reload_expire_workers(struct world *world, uint32_t id)
{
    const struct balancer *b = balancer_of(world, id);
    if (component_at(world, id)->paused)
        return;

    for (uint32_t front = 1; front <= b->fronts.used; front++) {
        const struct front *f = front_at(world, b, front);
        if (f->old_workers == 0 ||
            reload_workers_at(world, id, f->old_workers)->deadline_ns > world->now_ns)
            continue;
        if (f->state == FRONT_TUNNEL)
            relay_end(world, id, front);
        else
            front_close(world, id, front);
    }

    if (b->nginx.is_stopping && b->nginx.old_connections == 0)
        balancer_exit(world, id);
    else
        reload_arm_timer(world, id);
}

void reload_stop_gracefully(struct world *world, uint32_t id, uint64_t deadline_ns)
{
    struct nginx *n = &balancer_of(world, id)->nginx;
    if (!component_at(world, id)->up)
        return;

    n->is_stopping = 1;
    tcp_unlisten(world, id);
    reload_retire_workers(world, id);
    for (uint32_t row = 1; row <= n->old_workers.used; row++) {
        struct old_workers *workers = reload_workers_at(world, id, row);
        workers->deadline_ns = min_u64(workers->deadline_ns, deadline_ns);
    }
    reload_expire_workers(world, id);
}

void reload_reset(struct world *world, uint32_t id)
{
    struct nginx *n = &balancer_of(world, id)->nginx;
    world_cancel_timer(world, &n->shutdown_timer);
    rows_clear(&world->region, &n->old_workers, sizeof(struct old_workers));
}

void balancer_reload(struct world *world, uint32_t id)
{
    struct balancer *b = balancer_of(world, id);
    if (!component_at(world, id)->up || b->nginx.is_stopping)
        return;

    reload_retire_workers(world, id);
    reload_arm_timer(world, id);

    b->nginx.reloads++;
    nginx_load_settings(world, id);
    backends_read(world, id);
    peers_reset(b);
    back_idle_changed(world, id);
    balancer_settle(world, id);
}

uint32_t balancer_reloads(const struct world *world, uint32_t id)
{
    return balancer_of(world, id)->nginx.reloads;
}

uint32_t balancer_old_workers(const struct world *world, uint32_t id)
{
    uint32_t count = 0;
    for (uint32_t row = 1; row <= balancer_of(world, id)->nginx.old_workers.used; row++) {
        const struct old_workers *workers = reload_workers_at(world, id, row);
        count += (uint32_t)min_u64(workers->processes, workers->fronts);
    }
    return count;
}
