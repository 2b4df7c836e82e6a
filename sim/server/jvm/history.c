/* Records the last 20 s of a heap. See history.h. */
#include "sim/server/jvm/history.h"

#include "sim/engine/minmax.h"
#include "sim/server/server_state.h"

static struct heap_slot heap_history_measure(const struct world *world, uint32_t server)
{
    const struct heap *heap = &server_of(world, server)->heap;
    const uint64_t max_bytes = parameter_get(world, server, SERVER_HEAP);
    return (struct heap_slot){
        .live_permille = (uint16_t)(min_u64(heap_live(heap), max_bytes) * 1000 / max_bytes),
        .used_permille = (uint16_t)(min_u64(heap->used, max_bytes) * 1000 / max_bytes),
        .has_full_gc = heap->threads != 0 && heap->kind == COLLECTION_FULL};
}

static void heap_history_add(struct heap_history *history, uint64_t now_ns, struct heap_slot now)
{
    const uint64_t number = now_ns / HEAP_HISTORY_SLOT_NS;
    const uint64_t skipped = min_u64(number - history->newest, HEAP_HISTORY_SLOTS);
    for (uint64_t age = 0; age < skipped; age++)
        history->slots[(number - age) % HEAP_HISTORY_SLOTS] = history->latest;

    struct heap_slot *slot = &history->slots[number % HEAP_HISTORY_SLOTS];
    slot->live_permille = now.live_permille;
    slot->used_permille = (uint16_t)max_u64(slot->used_permille, now.used_permille);
    slot->has_full_gc |= now.has_full_gc;
    history->newest = number;
    history->latest = now;
}

void heap_history_record(const struct world *world, uint32_t server)
{
    heap_history_add(&server_of(world, server)->heap_history, world->now_ns,
                     heap_history_measure(world, server));
}

void heap_history_take_view(const struct world *world, uint32_t server, struct heap_view *view)
{
    *view = (struct heap_view){0};
    if (server == 0)
        return;

    const struct server *state = server_of(world, server);
    struct heap_history history = state->heap_history;
    heap_history_add(&history, world->now_ns, heap_history_measure(world, server));
    for (uint32_t i = 0; i < HEAP_HISTORY_SLOTS; i++)
        view->slots[i] = history.slots[(history.newest + 1 + i) % HEAP_HISTORY_SLOTS];
    view->full_pause_ns = state->heap.full_pause_ns;
}
