/*
 * Models the consumers of Spring AMQP's SimpleMessageListenerContainer. Each has one thread and a
 * buffer of the messages that the broker delivered to it, which no other thread can take.
 */
#include <assert.h>

#include "sim/worker/worker.h"

#define CHANNELS_MAX 2047u /* RabbitMQ's channel_max.  Each consumer needs a channel. */

struct consumer {
    uint32_t first, last; /* Its waiting tasks, linked by `next_buffered`. */
    uint32_t running;     /* It exceeds 1 only while tasks from before a new setting finish. */
};

static struct consumer *worker_get_consumer(const struct world *world, const struct worker *worker,
                                            uint32_t index)
{
    assert(index < worker->consumers.count);
    return vector_at_sized(&world->region, &worker->consumers, index, sizeof(struct consumer));
}

uint32_t worker_get_configured_consumer_count(const struct world *world, uint32_t id)
{
    uint64_t concurrency = parameter_get(world, id, WORKER_CONCURRENCY);
    return concurrency < CHANNELS_MAX ? (uint32_t)concurrency : CHANNELS_MAX;
}

void consumer_buffer_task(struct world *world, uint32_t id, uint32_t task)
{
    struct task *t = tasks_at(world, id, task);
    struct consumer *consumer = worker_get_consumer(world, worker_of(world, id), t->consumer);
    t->next_buffered = 0;
    if (consumer->first == 0)
        consumer->first = task;
    else
        tasks_at(world, id, consumer->last)->next_buffered = task;
    consumer->last = task;
}

void consumers_reset(struct world *world, uint32_t id)
{
    struct worker *worker = worker_of(world, id);
    uint32_t count = worker_get_configured_consumer_count(world, id);
    vector_clear(&world->region, &worker->consumers);
    if (count == 0 ||
        !vector_reach(&world->region, &worker->consumers, count - 1, sizeof(struct consumer)))
        return;
    for (uint32_t task = worker->running.first; task != 0; task = tasks_at(world, id, task)->next) {
        tasks_at(world, id, task)->consumer %= count;
        worker_get_consumer(world, worker, tasks_at(world, id, task)->consumer)->running++;
    }
    for (uint32_t task = worker->waiting.first; task != 0; task = tasks_at(world, id, task)->next) {
        tasks_at(world, id, task)->consumer %= count;
        consumer_buffer_task(world, id, task);
    }
}

void consumers_start_tasks(struct world *world, uint32_t id)
{
    struct worker *worker = worker_of(world, id);
    for (uint32_t i = 0; worker->waiting.first != 0 && i < worker->consumers.count; i++) {
        struct consumer *consumer = worker_get_consumer(world, worker, i);
        uint32_t task = consumer->first;
        if (task == 0 || consumer->running != 0)
            continue;
        assert(tasks_at(world, id, task)->consumer == i);
        consumer->first = tasks_at(world, id, task)->next_buffered;
        consumer->running = 1;
        tasks_start(world, id, task);
    }
}

void consumer_end_task(struct world *world, uint32_t id, uint32_t task)
{
    struct consumer *consumer =
        worker_get_consumer(world, worker_of(world, id), tasks_at(world, id, task)->consumer);
    assert(consumer->running != 0);
    consumer->running--;
}
