/* Decides how long a balancer waits for a server's data and for a client's next request. */
#include "sim/balancer/balancer_state.h"
#include "sim/net/tcp/tcp_tell.h"

#define HAPROXY_TIMEOUT_CLIENT_NS      (50 * SECOND_NS) /* from Debian's haproxy.cfg */
#define NGINX_KEEPALIVE_TIMEOUT_NS     (75 * SECOND_NS)
#define NGINX_CLIENT_HEADER_TIMEOUT_NS (60 * SECOND_NS)

struct proxy_timeouts timeouts_load(struct world *world, uint32_t id, const struct front *front)
{
    if (front->old_workers != 0)
        return reload_workers_at(world, id, front->old_workers)->timeouts;

    /* A reload needs this copy, because the parameters already have their new values by then. */
    struct proxy_timeouts *timeouts = &balancer_of(world, id)->nginx.timeouts;
    timeouts->read_ns = parameter_get(world, id, BALANCER_TIMEOUT_SERVER);
    timeouts->tunnel_ns = parameter_get(world, id, BALANCER_TIMEOUT_TUNNEL);
    return *timeouts;
}

void timeouts_await_data(struct world *world, uint32_t id, uint32_t front)
{
    struct front *f = front_at(world, balancer_of(world, id), front);
    const struct proxy_timeouts timeouts = timeouts_load(world, id, f);
    if (f->state == FRONT_TUNNEL && timeouts.tunnel_ns != 0)
        front_timer_start(world, id, front, timeouts.tunnel_ns);
    else if (timeouts.read_ns != 0)
        front_timer_start(world, id, front, timeouts.read_ns);
    else
        front_timer_stop(world, f);
}

bool timeouts_extend_read(struct world *world, uint32_t id, uint32_t front)
{
    const struct balancer *b = balancer_of(world, id);
    const struct front *f = front_at(world, b, front);
    const uint64_t timeout_ns = timeouts_load(world, id, f).read_ns;
    const uint64_t silence_ns = tcp_silence_ns(world, back_at(world, b, f->back)->socket, id);
    /* The silence is only known to the millisecond. */
    if (silence_ns >= timeout_ns || timeout_ns - silence_ns <= MS_NS)
        return false;
    front_timer_start(world, id, front, timeout_ns - silence_ns);
    return true;
}

void timeouts_await_request(struct world *world, uint32_t id, uint32_t front)
{
    const struct balancer *b = balancer_of(world, id);
    const struct front *f = front_at(world, b, front);
    const bool is_first = (f->flags & FRONT_KEPT) == 0;
    uint64_t timeout_ns = parameter_get(world, id, BALANCER_CLIENT_KEEPALIVE_TIMEOUT);

    if (is_first && b->nginx.is_active)
        timeout_ns = NGINX_CLIENT_HEADER_TIMEOUT_NS;
    else if (f->old_workers != 0)
        timeout_ns = 0;
    else if (timeout_ns == UINT64_MAX && b->nginx.is_active)
        timeout_ns = NGINX_KEEPALIVE_TIMEOUT_NS;
    else if (timeout_ns == UINT64_MAX || (is_first && timeout_ns == 0))
        timeout_ns = HAPROXY_TIMEOUT_CLIENT_NS;

    /* `unlimited` is stored as a year, and needs no timer. */
    if (timeout_ns != YEAR_NS)
        front_timer_start(world, id, front, timeout_ns);
}
