/* Dead-letter cycles, as detect_cycles in rabbit_dead_letter.erl finds them. */
#include "sim/rabbitmq/death_history.h"

#include <assert.h>

#include "sim/machine/log.h"
#include "sim/rabbitmq/broker.h"

struct death {
    uint32_t queue;       /* The broker that declared the queue. */
    uint32_t queue_order; /* Distinguishes that broker from a later one with the same index. */
    ref previous;
    /* The list begins at `death_histories` of the broker that created this entry. */
    ref next_of_broker;
    uint32_t logged_in_start; /* The broker's `start_count` plus 1 when it logged the cycle. */
};

static struct death *death_at(const struct world *world, ref history)
{
    assert(history != 0);
    return arena_at(&world->region, history);
}

static bool was_dead_lettered_from_queue(const struct world *world, const struct death *death,
                                         uint32_t queue)
{
    return death->queue == queue && death->queue_order == component_at(world, queue)->order;
}

ref death_history_append(struct world *world, uint32_t broker, ref history)
{
    struct broker *b = broker_of(world, broker);
    uint32_t queue = raft_root(world, broker);
    /* A broker that restarts puts its unsent dead letters back, so they expire a second time. */
    if (history != 0 && was_dead_lettered_from_queue(world, death_at(world, history), queue))
        return history;
    for (ref existing = b->death_histories; existing != 0;
         existing = death_at(world, existing)->next_of_broker)
        if (death_at(world, existing)->previous == history &&
            was_dead_lettered_from_queue(world, death_at(world, existing), queue))
            return existing;
    ref extended = arena_take(&world->region, sizeof(struct death));
    if (extended == 0)
        return 0;
    *death_at(world, extended) = (struct death){.queue = queue,
                                                .queue_order = component_at(world, queue)->order,
                                                .previous = history,
                                                .next_of_broker = b->death_histories};
    b->death_histories = extended;
    return extended;
}

bool death_history_has_queue(const struct world *world, ref history, uint32_t broker)
{
    uint32_t queue = raft_root(world, broker);
    for (; history != 0; history = death_at(world, history)->previous)
        if (was_dead_lettered_from_queue(world, death_at(world, history), queue))
            return true;
    return false;
}

void death_history_log_cycle(struct world *world, uint32_t broker, ref history, uint32_t target)
{
    uint32_t start_number = broker_of(world, broker)->start_count + 1;
    if (death_at(world, history)->logged_in_start == start_number)
        return;
    death_at(world, history)->logged_in_start = start_number;
    char queues[160];
    struct text text = TEXT(queues);
    text_printf(&text, "<<\"%s\">>", component_at(world, raft_root(world, target))->name);
    for (; history != 0; history = death_at(world, history)->previous) {
        const struct death *death = death_at(world, history);
        if (was_dead_lettered_from_queue(world, death, death->queue))
            text_printf(&text, ",<<\"%s\">>", component_at(world, death->queue)->name);
    }
    log_printf(world, broker, "Message dropped. Dead-letter queues cycle detected: [%s]", queues);
    component_log(world, broker, "This cycle will NOT be reported again.");
}
