/* Builds the snapshot of a load balancer's backends for display. */
#include "sim/balancer/backend_view.h"

#include "sim/balancer/balancer_state.h"

static void count_pending_connects(const struct world *world, const struct balancer *b,
                                   uint32_t index, struct backend_view *view)
{
    uint32_t remaining = b->backends[index].current; /* This count includes pending connects. */
    for (uint32_t i = 1; remaining != 0 && i <= b->backs.used; i++) {
        const struct back *connection = back_at(world, b, i);
        if (connection->state != BACK_CONNECTS || connection->server != index + 1)
            continue;
        remaining--;
        view->connecting++;
        if (world->now_ns - connection->since_ns > view->oldest_connect_ns)
            view->oldest_connect_ns = world->now_ns - connection->since_ns;
    }
}

uint32_t backend_views_fill(const struct world *world, uint32_t balancer, struct backend_view *rows,
                            uint32_t max_rows)
{
    const struct balancer *b = balancer_of(world, balancer);
    uint32_t count = 0;
    for (uint32_t i = 0; i < b->backend_count && count < max_rows; i++) {
        const struct backend *backend = &b->backends[i];
        if (backend->component == 0 || backend->port != 0)
            continue;
        rows[count] = (struct backend_view){
            .balancer = balancer,
            .server = backend->component,
            .up = backend->up != 0,
            .check_timed_out = backend->status == CHECK_L4TOUT || backend->status == CHECK_L7TOUT,
            .contrary_checks = backend->in_a_row,
            .check_age_ns = backend->check != 0 ? world->now_ns - backend->check_ns : 0,
            .changed_ns = backend->changed_ns};
        count_pending_connects(world, b, i, &rows[count++]);
    }
    return count;
}
