/* Tracks a worker's messages as tasks, which wait for a thread, run, and are acknowledged. */
#include <string.h>

#include "sim/kafka/shared.h"
#include "sim/net/tcp/tcp.h"
#include "sim/worker/worker.h"

/* The minimum delay before a retry, because a call that is refused immediately takes no time. */
#define REDELIVERY_NS MS_NS

static struct task *task_at(const struct world *world, const struct worker *w, uint32_t task)
{
    return vector_at_sized(&world->region, &w->tasks, task - 1, sizeof(struct task));
}

static struct row_links task_links(const struct world *world, const struct worker *w)
{
    return ROW_LINKS(struct task, before, arena_at(&world->region, w->tasks.at));
}

static void task_free(struct world *world, struct worker *w, uint32_t task)
{
    *task_at(world, w, task) = (struct task){.after = w->free};
    w->free = task;
}

static void task_send_ack_or_reject(struct world *world, uint32_t id, struct task *t,
                                    enum amqp_outcome outcome)
{
    struct worker *w = worker_of(world, id);
    struct message ack = amqp_message(outcome == OUTCOME_ACKED ? AMQP_ACK : AMQP_REJECT);
    ack.flags = outcome == OUTCOME_REQUEUED ? AMQP_REQUEUE : 0;
    ack.amqp.write = t->write;
    ack.amqp.tag = t->tag;
    t->acked = 1;
    if (t->connection != w->connections || w->on.socket == 0 ||
        tcp_send(world, w->on.socket, id, &ack))
        return;
    /* A dropped ack would use up a prefetch slot until the broker's consumer timeout. */
    struct message *unsent = vector_push(&world->region, &w->unsent_acks, sizeof ack);
    if (unsent != NULL)
        *unsent = ack;
}

void tasks_flush_acks(struct world *world, uint32_t id)
{
    struct worker *w = worker_of(world, id);
    if (w->unsent_acks.count == 0)
        return;
    struct message *acks = vector_at(&world->region, &w->unsent_acks, 0);
    uint32_t sent = 0;
    while (sent < w->unsent_acks.count && tcp_send(world, w->on.socket, id, &acks[sent]))
        sent++;
    w->unsent_acks.count -= sent;
    memmove(acks, acks + sent, w->unsent_acks.count * sizeof *acks);
    memset(acks + w->unsent_acks.count, 0, sent * sizeof *acks);
}

static uint32_t task_new(struct world *world, struct worker *w)
{
    uint32_t task = w->free;
    if (task != 0)
        w->free = task_at(world, w, task)->after;
    else if (vector_push(&world->region, &w->tasks, sizeof(struct task)) != NULL)
        task = w->tasks.count;
    return task;
}

void tasks_take(struct world *world, uint32_t id, const struct message *what)
{
    struct worker *w = worker_of(world, id);
    uint32_t task = task_new(world, w);
    if (task == 0)
        return; /* The region is full, so the world stops. */
    message_tracking_received(world, w->on.socket, MESSAGE_TRACKING_TO_WORKER, what->amqp.write);
    *task_at(world, w, task) =
        (struct task){.write = (uint32_t)what->amqp.write,
                      .state = TASK_WAITS,
                      .flags = what->flags,
                      .key = what->amqp.key,
                      .tag = (uint32_t)what->amqp.tag,
                      .consumer = (uint32_t)(what->amqp.tag >> 32),
                      .connection = w->connections,
                      .acked = parameter_get(world, id, WORKER_ACK) == ACK_NONE};
    row_list_put_last(task_links(world, w), &w->waiting, task);
    w->waiting_count++;
    if (w->consumers.count != 0)
        consumer_buffer_task(world, id, task);
    trace(world, id, TRACE_WORK_GOT, what->amqp.write, w->waiting_count - 1);
}

uint32_t tasks_read(struct world *world, uint32_t id, const struct reader_record *record)
{
    struct worker *w = worker_of(world, id);
    const struct log_record *what = log_record(world, record->record);
    uint32_t task = task_new(world, w);
    if (task == 0)
        return 0; /* The region is full, so the world stops. */
    *task_at(world, w, task) = (struct task){.write = what->write,
                                             .state = TASK_WAITS,
                                             .flags = what->keyed != 0 ? AMQP_KEYED : 0,
                                             .key = what->key,
                                             .tag = record->offset,
                                             .epoch = record->epoch,
                                             .connection = record->place,
                                             .acked = 1};
    row_list_put_last(task_links(world, w), &w->waiting, task);
    w->waiting_count++;
    trace(world, id, TRACE_WORK_GOT, what->write, w->waiting_count - 1);
    return task;
}

void tasks_start(struct world *world, uint32_t id, uint32_t task)
{
    struct worker *w = worker_of(world, id);
    struct task *t = task_at(world, w, task);
    const struct payload payload = {
        .u32 = {WORKER_EVENT_DONE, task, component_at(world, id)->life}};
    row_list_take_out(task_links(world, w), &w->waiting, task);
    row_list_put_last(task_links(world, w), &w->running, task);
    w->waiting_count--;
    w->busy++;
    t->state = TASK_RUNS;
    trace(world, id, TRACE_WORK_BEGAN, t->write, 0);
    if (parameter_get(world, id, WORKER_ACK) == ACK_BEFORE && t->acked == 0)
        task_send_ack_or_reject(world, id, t, OUTCOME_ACKED);
    world_after(world, parameter_get(world, id, WORKER_WORK), id, WORKER_EVENT_DONE, &payload);
}

void tasks_begin(struct world *world, uint32_t id)
{
    struct worker *w = worker_of(world, id);
    if (w->reads != 0 ? w->reader.holds != 0 : w->state == WORKER_STOPPING)
        return;
    if (w->consumers.count != 0) {
        consumers_start_tasks(world, id);
        return;
    }
    while (w->reader.listeners.count == 0 && w->waiting.first != 0 &&
           w->busy < parameter_get(world, id, WORKER_THREADS))
        tasks_start(world, id, w->waiting.first);
    for (uint32_t i = 0; w->waiting.first != 0 && i < w->reader.listeners.count; i++) {
        struct listener *listener = listener_at(world, &w->reader, i);
        uint32_t task = listener->next;
        if (listener->busy != 0 || listener->waiting == 0)
            continue;
        listener->next = task_at(world, w, task)->after;
        listener->waiting--;
        listener->busy = 1;
        tasks_start(world, id, task);
    }
}

void tasks_remove(struct world *world, uint32_t id, uint32_t task)
{
    struct worker *w = worker_of(world, id);
    const struct task *t = task_at(world, w, task);
    bool runs = t->state == TASK_RUNS;
    if (runs && w->reader.listeners.count != 0)
        listener_of(world, &w->reader, t->connection)->busy = 0;
    else if (runs && w->consumers.count != 0)
        consumer_end_task(world, id, task);
    row_list_take_out(task_links(world, w), runs ? &w->running : &w->waiting, task);
    --*(runs ? &w->busy : &w->waiting_count);
    task_free(world, w, task);
}

void tasks_reject(struct world *world, uint32_t id, uint32_t task, bool requeue)
{
    struct task *t = tasks_at(world, id, task);
    if (t->acked == 0)
        task_send_ack_or_reject(world, id, t, requeue ? OUTCOME_REQUEUED : OUTCOME_REJECTED);
    message_tracking_drop(world, t->write, LOST_REJECTED);
    tasks_remove(world, id, task);
}

void tasks_retry(struct world *world, uint32_t id, uint32_t task)
{
    const struct payload payload = {
        .u32 = {WORKER_EVENT_DONE, task, component_at(world, id)->life}};
    uint64_t work_ns = parameter_get(world, id, WORKER_WORK);
    if ((mitigations_are_on(world, id) || worker_of(world, id)->route != 0) &&
        work_ns < REDELIVERY_NS)
        work_ns = REDELIVERY_NS;
    world_after(world, work_ns, id, WORKER_EVENT_DONE, &payload);
}

struct task *tasks_at(const struct world *world, uint32_t id, uint32_t task)
{
    return task_at(world, worker_of(world, id), task);
}

void tasks_done(struct world *world, uint32_t id, uint32_t task)
{
    struct worker *w = worker_of(world, id);
    struct task *t = task_at(world, w, task);
    const struct task what = *t;
    bool keyed = (t->flags & AMQP_KEYED) != 0;
    bool first = w->reads != 0
                     ? message_tracking_done_in(world, w->reader.group, t->write, t->key, keyed)
                     : message_tracking_done(world, t->write, t->key, keyed);
    if (w->reads != 0)
        skipped_set(world, w->reader.group, t->write, false);
    w->done += first;
    w->done_twice += !first;
    trace(world, id, first ? TRACE_WORK_DONE : TRACE_WORK_DONE_AGAIN, t->write, 0);
    if (t->acked == 0)
        task_send_ack_or_reject(world, id, t, OUTCOME_ACKED);
    if (w->reads == 0)
        message_tracking_drop(world, t->write, LOST_WORKER);
    tasks_remove(world, id, task);
    if (w->reads != 0)
        poll_done(world, id, what.connection, what.tag, what.epoch);
}

void tasks_on_disconnect(struct world *world, uint32_t id)
{
    struct worker *w = worker_of(world, id);
    for (uint32_t task = w->waiting.first, next; task != 0; task = next) {
        struct task *t = task_at(world, w, task);
        next = t->after;
        if (t->acked != 0)
            continue;
        message_tracking_drop(world, t->write, LOST_SOCKET);
        tasks_remove(world, id, task);
    }
    vector_clear(&world->region, &w->unsent_acks);
    consumers_reset(world, id); /* Their buffers still name the removed tasks. */
}

void tasks_forget(struct world *world, uint32_t id)
{
    struct worker *w = worker_of(world, id);
    uint32_t lost = 0;
    w->failed += w->busy;
    for (uint32_t i = 1; w->reads == 0 && i <= w->tasks.count; i++) {
        const struct task *t = task_at(world, w, i);
        if (t->state == TASK_FREE)
            continue;
        lost += t->acked;
        message_tracking_drop(world, t->write, LOST_WORKER);
    }
    w->begun_last = w->busy;
    w->lost_last = lost;
    if (lost != 0)
        trace(world, id, TRACE_MESSAGES_LOST, lost, trace_lost(0, LOST_WORKER, 0));
    vector_clear(&world->region, &w->tasks);
    vector_clear(&world->region, &w->consumers);
    vector_clear(&world->region, &w->unsent_acks);
    w->waiting = w->running = (struct row_list){0, 0};
    w->free = w->busy = w->waiting_count = 0;
}
