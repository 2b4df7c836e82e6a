/* Reads the state of a RabbitMQ queue, its brokers and its workers without changing it. */
#include "sim/worker/queue_view.h"

#include "sim/rabbitmq/broker.h"
#include "sim/worker/worker.h"

/* --- Brokers and workers ---------------------------------------------------------------------- */

uint32_t queue_broker_next(const struct world *world, uint32_t queue, uint32_t broker)
{
    uint32_t root = raft_root(world, queue);
    while ((broker = component_next(world, broker, KIND_RABBITMQ)) != 0)
        if (raft_root(world, broker) == root)
            return broker;
    return 0;
}

uint32_t queue_worker_next(const struct world *world, uint32_t queue, uint32_t worker)
{
    uint32_t root = raft_root(world, queue);
    while ((worker = component_next(world, worker, KIND_WORKER)) != 0) {
        uint32_t from = component_named(world, parameter_text(world, worker, WORKER_FROM), 0);
        if (from != 0 && component_at(world, from)->kind == KIND_RABBITMQ &&
            raft_root(world, from) == root)
            return worker;
    }
    return 0;
}

static bool broker_is_responsive(const struct world *world, uint32_t broker)
{
    return broker_serves(broker_of(world, broker)) && component_at(world, broker)->paused == 0;
}

bool queue_is_quorum(const struct world *world, uint32_t queue)
{
    return raft_is_quorum_node(world, queue);
}

uint32_t queue_home(const struct world *world, uint32_t queue)
{
    uint32_t root = raft_root(world, queue), home = 0, responsive = 0;
    if (!queue_is_quorum(world, queue))
        return broker_is_responsive(world, root) ? root : 0;
    for (uint32_t i = 0; (i = queue_broker_next(world, queue, i)) != 0;) {
        responsive += broker_is_responsive(world, i);
        const struct raft *r = &broker_of(world, i)->raft;
        bool newer = home == 0 || r->term > broker_of(world, home)->raft.term;
        if (broker_is_responsive(world, i) && r->role == RAFT_LEADER && newer)
            home = i;
    }
    return responsive < raft_majority(world, queue) ? 0 : home;
}

/* --- messages --------------------------------------------------------------------------------- */

uint32_t queue_read_ready_messages(const struct world *world, uint32_t home, uint32_t each,
                                   struct queue_message *rows, uint32_t max)
{
    const struct broker *b = broker_of(world, home);
    uint32_t count = 0;
    uint64_t seen = 0;
    for (uint32_t i = b->ready.first; i != 0; i = entry_at(world, b, i)->after, seen++) {
        const struct entry *e = entry_at(world, b, i);
        if (seen % each == 0 && count == max)
            break;
        if (seen % each == 0)
            rows[count++] = (struct queue_message){.write = e->write};
        rows[count - 1].again |= (e->flags & AMQP_REDELIVERED) != 0;
    }
    return count;
}

uint32_t queue_read_worker_messages(const struct world *world, uint32_t worker,
                                    struct queue_message *rows, uint32_t max)
{
    const struct worker *w = worker_of(world, worker);
    const uint32_t firsts[] = {w->running.first, w->waiting.first};
    uint32_t count = 0;
    for (unsigned list = 0; list < 2; list++)
        for (uint32_t i = firsts[list], next; i != 0; i = next, count++) {
            const struct task *t = vector_at(&world->region, &w->tasks, i - 1);
            next = t->after;
            if (count < max)
                rows[count] = (struct queue_message){.write = t->write,
                                                     .again = (t->flags & AMQP_REDELIVERED) != 0,
                                                     .works = t->state == TASK_RUNS,
                                                     .acked = t->acked != 0};
        }
    return count;
}

/* --- Stopped workers -------------------------------------------------------------------------- */

/* A quorum queue identifies a consumer by its channel on the node that it is connected to. */
static uint32_t quorum_unacked_count(const struct world *world, const struct broker *b,
                                     uint32_t worker)
{
    uint32_t held = 0;
    for (uint32_t i = 1; i <= b->raft.consumers.count; i++) {
        const struct raft_consumer *c = raft_consumer_at(world, &b->raft, i);
        const struct broker *node = c->node == 0 ? NULL : broker_of(world, c->node);
        if (node == NULL || c->channel > node->channels.count)
            continue;
        const struct channel *channel = channel_at(world, node, c->channel);
        held += channel->serial == c->serial && channel->consumer == worker ? c->in_hand : 0;
    }
    return held;
}

struct queue_left queue_left_by(const struct world *world, uint32_t home, uint32_t worker)
{
    const struct broker *b = broker_of(world, home);
    const struct worker *w = worker_of(world, worker);
    struct queue_left left = {.begun = w->begun_last, .lost = w->lost_last};
    for (uint32_t i = 1; i <= b->channels.count; i++)
        if (channel_at(world, b, i)->consumer == worker)
            left.held += channel_at(world, b, i)->in_hand;
    if (b->quorum != 0)
        left.held = quorum_unacked_count(world, b, worker);
    for (uint32_t i = 0; i < b->returns.count; i++) {
        const struct queue_return *row = vector_at(&world->region, &b->returns, i);
        if (row->consumer != worker)
            continue;
        left.back = row->count;
        left.back_ns = row->at_ns;
    }
    return left;
}

uint64_t queue_waits_since(const struct world *world, uint32_t home, uint32_t worker)
{
    const struct broker *b = broker_of(world, home);
    const struct worker *w = worker_of(world, worker);
    uint64_t queue_ns = TIME_NEVER, worker_ns = TIME_NEVER;
    for (uint32_t i = b->ready.first; i != 0 && queue_ns == TIME_NEVER;
         i = entry_at(world, b, i)->after)
        queue_ns = message_tracking_waits_since(world, entry_at(world, b, i)->write);
    for (uint32_t i = w->waiting.first; i != 0 && worker_ns == TIME_NEVER;) {
        const struct task *task = vector_at(&world->region, &w->tasks, i - 1);
        worker_ns = message_tracking_waits_since(world, task->write);
        i = task->after;
    }
    return queue_ns < worker_ns ? queue_ns : worker_ns;
}
