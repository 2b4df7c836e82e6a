/* Dead-letter cycles, as detect_cycles in rabbit_dead_letter.erl finds them. */
#include "sim/rabbitmq/death_history.h"

#include <assert.h>

#include "sim/machine/log.h"
#include "sim/rabbitmq/broker.h"

struct death {
    uint32_t queue;       /* The broker that declared the queue. */
    uint32_t queue_order; /* Distinguishes that broker from a later one with the same index. */
    ref earlier;
    /* The list begins at `death_histories` of the broker that created this entry. */
    ref next_of_broker;
    uint32_t logged_starts; /* The broker's `start_count` plus 1 when it logged the cycle. */
};

static struct death *death_history_get_entry(const struct world *world, ref history)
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
    if (history != 0 &&
        was_dead_lettered_from_queue(world, death_history_get_entry(world, history), queue))
        return history;
    for (ref known = b->deaths; known != 0;
         known = death_history_get_entry(world, known)->next_of_broker)
        if (death_history_get_entry(world, known)->earlier == history &&
            was_dead_lettered_from_queue(world, death_history_get_entry(world, known), queue))
            return known;
    ref longer = arena_take(&world->region, sizeof(struct death));
    if (longer == 0)
        return 0;
    *death_history_get_entry(world, longer) =
        (struct death){.queue = queue,
                       .queue_order = component_at(world, queue)->order,
                       .earlier = history,
                       .next_of_broker = b->deaths};
    b->deaths = longer;
    return longer;
}

bool death_history_has_queue(const struct world *world, ref history, uint32_t broker)
{
    uint32_t queue = raft_root(world, broker);
    for (; history != 0; history = death_history_get_entry(world, history)->earlier)
        if (was_dead_lettered_from_queue(world, death_history_get_entry(world, history), queue))
            return true;
    return false;
}

void death_history_log_cycle(struct world *world, uint32_t broker, ref history, uint32_t target)
{
    uint32_t starts = broker_of(world, broker)->starts + 1;
    if (death_history_get_entry(world, history)->logged_starts == starts)
        return;
    death_history_get_entry(world, history)->logged_starts = starts;
    char queues[160];
    struct text text = TEXT(queues);
    text_printf(&text, "<<\"%s\">>", component_at(world, raft_root(world, target))->name);
    for (; history != 0; history = death_history_get_entry(world, history)->earlier) {
        const struct death *death = death_history_get_entry(world, history);
        if (was_dead_lettered_from_queue(world, death, death->queue))
            text_printf(&text, ",<<\"%s\">>", component_at(world, death->queue)->name);
    }
    log_printf(world, broker, "Message dropped. Dead-letter queues cycle detected: [%s]", queues);
    component_log(world, broker, "This cycle will NOT be reported again.");
}
