/*
 * Enforces nginx's worker_connections. A client connection uses one, and its request uses another
 * for the upstream.
 *
 * When at most a sixteenth are free, nginx closes connections that have no request, including those
 * whose first request it has not read yet (ngx_drain_connections; TRUTH
 * cures.nginx.worker_connections). In this model, all workers share one count. Idle upstream
 * connections are not counted, because nginx has none without `keepalive`.
 */
#include "sim/balancer/balancer_state.h"

#define WORKER_RESERVED_CONNECTIONS                                                                \
    2u /* the listening socket and the channel to the master process */
/* The standard streams, two logs, the listening socket, the channel, epoll and an eventfd. */
#define WORKER_RESERVED_FILES 9u
#define SCARCE_DIVISOR        16u
#define DRAIN_DIVISOR         8u
#define DRAIN_COUNT_MAX       32u

void workers_idle(struct world *world, uint32_t id, uint32_t front, bool idle)
{
    struct balancer *b = balancer_of(world, id);
    struct front *f = front_at(world, b, front);
    bool was_idle = (f->flags & FRONT_REUSABLE) != 0;
    if (was_idle == idle ||
        (idle && (b->nginx.room == 0 || f->old_workers != 0 || balancer_is_tcp(world, id))))
        return;
    struct row_links links = ROW_LINKS(struct front, idle, front_at(world, b, 1));
    f->flags = (uint16_t)(f->flags ^ FRONT_REUSABLE);
    if (idle) {
        row_list_put_last(links, &b->nginx.idle, front);
        b->nginx.idle_count++;
    } else {
        row_list_take_out(links, &b->nginx.idle, front);
        b->nginx.idle_count--;
    }
}

struct balancer_workers balancer_workers_of(const struct world *world, uint32_t id)
{
    const struct balancer *b = balancer_of(world, id);
    uint64_t reserved =
        WORKER_RESERVED_CONNECTIONS * parameter_get(world, id, BALANCER_WORKER_PROCESSES);
    uint64_t used = reserved + b->connections - b->nginx.old_connections + b->nginx.upstreams;
    uint64_t limit = b->nginx.room;
    return (struct balancer_workers){used, limit, used + limit / SCARCE_DIVISOR >= limit};
}

static void report_connection_shortage(struct world *world, uint32_t id, const char *suffix)
{
    char message[96];
    text_printf(&TEXT(message), "%" PRIu64 " worker_connections are not enough%s",
                parameter_get(world, id, BALANCER_WORKER_CONNECTIONS), suffix);
    component_log_often(world, id, message);
    balancer_of(world, id)->nginx.dropped++;
}

static void drain_idle_connections(struct world *world, uint32_t id)
{
    const struct balancer *b = balancer_of(world, id);
    uint32_t count = b->nginx.idle_count / DRAIN_DIVISOR;
    count = count == 0 ? 1 : count < DRAIN_COUNT_MAX ? count : DRAIN_COUNT_MAX;
    for (; count > 0 && b->nginx.idle.first != 0; count--) {
        report_connection_shortage(world, id, ", reusing connections");
        front_close(world, id, b->nginx.idle.first);
    }
}

bool workers_make_room(struct world *world, uint32_t id)
{
    if (balancer_of(world, id)->nginx.room == 0)
        return true;
    if (balancer_workers_of(world, id).scarce)
        drain_idle_connections(world, id);
    struct balancer_workers workers = balancer_workers_of(world, id);
    if (workers.used >= workers.limit)
        report_connection_shortage(world, id, "");
    return workers.used < workers.limit;
}

bool workers_check_files(struct world *world, uint32_t id, const char *failure)
{
    const struct balancer *b = balancer_of(world, id);
    const uint64_t reserved =
        WORKER_RESERVED_FILES * parameter_get(world, id, BALANCER_WORKER_PROCESSES);
    if (reserved + b->connections - b->nginx.old_connections + b->open_backs < b->nginx.max_files)
        return true;
    component_log_often(world, id, failure);
    return false;
}
