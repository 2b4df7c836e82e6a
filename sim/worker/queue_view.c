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
    return broker_is_serving(broker_of(world, broker)) && component_at(world, broker)->paused == 0;
}

bool queue_is_quorum(const struct world *world, uint32_t queue)
{
    return raft_is_quorum_node(world, queue);
}

uint32_t queue_leader(const struct world *world, uint32_t queue)
{
    uint32_t root = raft_root(world, queue), leader = 0, responsive = 0;
    if (!queue_is_quorum(world, queue))
        return broker_is_responsive(world, root) ? root : 0;
    for (uint32_t i = 0; (i = queue_broker_next(world, queue, i)) != 0;) {
        responsive += broker_is_responsive(world, i);
        const struct raft *raft = &broker_of(world, i)->raft;
        bool newer = leader == 0 || raft->term > broker_of(world, leader)->raft.term;
        if (broker_is_responsive(world, i) && raft->role == RAFT_LEADER && newer)
            leader = i;
    }
    return responsive < raft_majority(world, queue) ? 0 : leader;
}

/* --- messages --------------------------------------------------------------------------------- */

uint32_t queue_read_ready_messages(const struct world *world, uint32_t leader, uint32_t per_row,
                                   struct queue_message *rows, uint32_t capacity)
{
    const struct broker *broker = broker_of(world, leader);
    uint32_t count = 0;
    uint64_t seen = 0;
    for (uint32_t i = broker->ready.first; i != 0; i = entry_at(world, broker, i)->next, seen++) {
        const struct entry *entry = entry_at(world, broker, i);
        if (seen % per_row == 0 && count == capacity)
            break;
        if (seen % per_row == 0)
            rows[count++] = (struct queue_message){.write = entry->write};
        rows[count - 1].redelivered |= (entry->flags & AMQP_REDELIVERED) != 0;
    }
    return count;
}

uint32_t queue_read_worker_messages(const struct world *world, uint32_t worker,
                                    struct queue_message *rows, uint32_t capacity)
{
    const struct worker *w = worker_of(world, worker);
    const uint32_t list_heads[] = {w->running.first, w->waiting.first};
    uint32_t count = 0;
    for (unsigned list = 0; list < 2; list++)
        for (uint32_t i = list_heads[list], next; i != 0; i = next, count++) {
            const struct task *t = vector_at(&world->region, &w->tasks, i - 1);
            next = t->next;
            if (count < capacity)
                rows[count] =
                    (struct queue_message){.write = t->write,
                                           .redelivered = (t->flags & AMQP_REDELIVERED) != 0,
                                           .in_progress = t->state == TASK_RUNNING,
                                           .acked = t->acked != 0};
        }
    return count;
}

/* --- Stopped workers -------------------------------------------------------------------------- */

/* A quorum queue identifies a consumer by its channel on the node that it is connected to. */
static uint32_t quorum_unacked_count(const struct world *world, const struct broker *broker,
                                     uint32_t worker)
{
    uint32_t unacked = 0;
    for (uint32_t i = 1; i <= broker->raft.consumers.count; i++) {
        const struct raft_consumer *consumer = raft_consumer_at(world, &broker->raft, i);
        const struct broker *node = consumer->node == 0 ? NULL : broker_of(world, consumer->node);
        if (node == NULL || consumer->channel > node->channels.count)
            continue;
        const struct channel *channel = channel_at(world, node, consumer->channel);
        unacked += channel->serial == consumer->serial && channel->consumer == worker
                       ? consumer->unacked_count
                       : 0;
    }
    return unacked;
}

struct stopped_worker_messages queue_stopped_worker_messages(const struct world *world,
                                                             uint32_t leader, uint32_t worker)
{
    const struct broker *broker = broker_of(world, leader);
    const struct worker *w = worker_of(world, worker);
    struct stopped_worker_messages messages = {.in_progress = w->in_progress_at_exit,
                                               .lost = w->lost_at_exit};
    for (uint32_t i = 1; i <= broker->channels.count; i++)
        if (channel_at(world, broker, i)->consumer == worker)
            messages.unacked += channel_at(world, broker, i)->unacked_count;
    if (broker->is_quorum != 0)
        messages.unacked = quorum_unacked_count(world, broker, worker);
    for (uint32_t i = 0; i < broker->requeue_records.count; i++) {
        const struct requeue_record *row = vector_at(&world->region, &broker->requeue_records, i);
        if (row->consumer != worker)
            continue;
        messages.requeued = row->count;
        messages.requeued_ns = row->at_ns;
    }
    return messages;
}

uint64_t queue_waiting_since(const struct world *world, uint32_t leader, uint32_t worker)
{
    const struct broker *broker = broker_of(world, leader);
    const struct worker *w = worker_of(world, worker);
    uint64_t queue_ns = TIME_NEVER, worker_ns = TIME_NEVER;
    for (uint32_t i = broker->ready.first; i != 0 && queue_ns == TIME_NEVER;
         i = entry_at(world, broker, i)->next)
        queue_ns = message_tracking_accepted_ns(world, entry_at(world, broker, i)->write);
    for (uint32_t i = w->waiting.first; i != 0 && worker_ns == TIME_NEVER;) {
        const struct task *task = vector_at(&world->region, &w->tasks, i - 1);
        worker_ns = message_tracking_accepted_ns(world, task->write);
        i = task->next;
    }
    return queue_ns < worker_ns ? queue_ns : worker_ns;
}
