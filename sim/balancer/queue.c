/* Holds the requests that wait for a server below its maxconn. */
#include "sim/balancer/balancer_state.h"

/* HAProxy's queue: as long as `timeout queue`, which is `timeout connect` where it is not given.
 * server: the one that its cookie or its address names; 0: any. */
COLD void front_queue(struct world *world, uint32_t id, uint32_t front, uint32_t server)
{
    struct balancer *b = balancer_of(world, id);
    struct front *f = front_at(world, b, front);
    f->state = FRONT_QUEUED;
    f->server = server;
    f->turn = ++b->queue_turn;
    b->queued++;

    uint64_t timeout_ns = parameter_get(world, id, BALANCER_TIMEOUT_QUEUE);
    if (timeout_ns == 0)
        timeout_ns = parameter_get(world, id, BALANCER_TIMEOUT_CONNECT);
    front_timer_start(world, id, front, timeout_ns);
}

static bool front_may_go(const struct world *world, uint32_t id, const struct front *f)
{
    return f->server == 0 ? backends_have_room(world, id)
                          : !backend_full(&balancer_of(world, id)->backends[f->server - 1]);
}

COLD void front_queue_moves(struct world *world, uint32_t id)
{
    const struct balancer *b = balancer_of(world, id);
    uint32_t next = 0;
    for (uint32_t i = 1; b->queued != 0 && i <= b->fronts.used; i++) {
        const struct front *f = front_at(world, b, i);
        if (f->state == FRONT_QUEUED && (f->flags & FRONT_NOTED) == 0 &&
            (next == 0 || f->turn < front_at(world, b, next)->turn) && front_may_go(world, id, f))
            next = i;
    }
    if (next != 0)
        front_note(world, id, next);
}

void front_queue_leaves(struct world *world, uint32_t id, uint32_t server)
{
    struct balancer *b = balancer_of(world, id);
    if (b->queued == 0 || parameter_get(world, id, BALANCER_REDISPATCH) == 0)
        return;
    for (uint32_t i = 1; i <= b->fronts.used; i++) {
        struct front *f = front_at(world, b, i);
        if (f->state != FRONT_QUEUED || f->server != server)
            continue;
        front_timer_stop(world, f);
        b->queued--;
        f->state = FRONT_CHOOSES;
        front_note(world, id, i);
    }
}

COLD void front_dequeue(struct world *world, uint32_t id, uint32_t front)
{
    struct balancer *b = balancer_of(world, id);
    struct front *f = front_at(world, b, front);
    if (!front_may_go(world, id, f))
        return;
    front_timer_stop(world, f);
    b->queued--;
    f->state = FRONT_CHOOSES;
    if (f->server == 0) {
        front_choose(world, id, front, 0);
    } else {
        backend_take(world, id, f, (f->flags & FRONT_STUCK) != 0);
        front_connect(world, id, front);
    }
    front_queue_moves(world, id);
}
