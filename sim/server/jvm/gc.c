/*
 * The collectors: how much may be allocated between two collections, and how long one stands still.
 *
 * Serial and Parallel (generations): young is a third of the heap (NewRatio=2), the old generation
 * the rest.  A young collection copies what was allocated since the last one and still lives; it is
 * made only while the old generation could take all of eden (the guarantee of promotion).  Else it
 * is a full one, whose pause goes with all that is live.  What does not fit into the old generation
 * stays in the young one and takes the room of what is allocated: from there on the room shrinks
 * to nothing within a few percent.  TRUTH ws.gc.serial.model: room = H - L - H/30.
 *
 * Parallel's survivor spaces are larger and of no use to what a full collection leaves young, so it
 * falls before Serial: room = 11/12 H - L (ws.gc.curve at 90 %: 11 of 512 MB, 41 of 2,048).
 *
 * G1 collects its young regions, in about a millisecond whatever else is live, as long as it has
 * regions to copy to; without them it compacts the whole heap.  Its concurrent marking is taken to
 * keep up and to cost no CPU.  TRUTH ws.gc.curve, ws.gc.cliff-position.
 *
 * A heap that starts below its maximum has smaller spaces.  When the old generation cannot take
 * what survives, a full collection grows it until MinHeapFreeRatio of it is free, and the young
 * generation follows.  G1 does the same for the whole heap after each collection.
 */
#include "sim/engine/minmax.h"
#include "sim/server/server_state.h"

#define MIB             (1ull << 20)
#define YOUNG_PAUSE_NS  MS_NS /* ws.gc.curve: 0.65 to 1.57 ms at 50 to 98.5 % live */
#define G1_ROOM_PERCENT 30u   /* of what is free; ws.gc.curve: 22 to 46 % between two pauses */
#define G1_LEAST        6u    /* regions; with fewer free it compacts: ws.gc.cliff-position */

/* MinHeapFreeRatio: the heap grows until this share is free (TRUTH ws.deflate.resident). */
#define HEAP_MIN_FREE_PERCENT 40u

struct gc_spaces gc_spaces(enum collector collector, uint64_t size)
{
    uint64_t young = size / 3;
    /* SurvivorRatio=8: eden is 8 of 10 parts; Parallel begins with InitialSurvivorRatio=8, of 8. */
    uint64_t survivor = collector == GC_PARALLEL ? young / 8 : young / 10;
    return (struct gc_spaces){
        .old = size - young, .eden = young - 2 * survivor, .survivor = survivor};
}

static uint64_t above(uint64_t a, uint64_t b)
{
    return a > b ? a - b : 0;
}

uint64_t gc_region(uint64_t size)
{
    uint64_t region = MIB;
    while (region < 32 * MIB && region * 2 * 2048 <= size)
        region *= 2;
    return region;
}

uint64_t gc_most(enum collector collector, uint64_t size)
{
    struct gc_spaces spaces = gc_spaces(collector, size);
    if (collector == GC_SERIAL)
        return spaces.old + spaces.eden + spaces.survivor;
    return collector == GC_PARALLEL ? spaces.old + spaces.eden : size;
}

/* ParallelGCThreads: a thread a core up to eight, five for eight more. */
static uint32_t collector_threads(const struct world *world, uint32_t id)
{
    uint32_t cores =
        (uint32_t)parameter_get(world, component_at(world, id)->machine, MACHINE_CORES);
    return cores <= 8 ? cores : 8 + (cores - 8) * 5 / 8;
}

static bool is_full(const struct heap *heap, enum collector collector, uint64_t size)
{
    struct gc_spaces spaces = gc_spaces(collector, size);
    if (heap->out != 0 || heap->lacking != 0)
        return true;
    if (collector == GC_G1)
        return above(size, heap_live(heap)) < G1_LEAST * gc_region(size);

    const struct gc_spaces committed = gc_spaces(collector, heap->size);
    if (heap->size < size && heap->tenured + heap->fresh > committed.old)
        return true;
    return above(spaces.old, heap->tenured) < committed.eden;
}

void gc_plan(const struct world *world, uint32_t id, const struct heap *heap, struct gc_plan *plan)
{
    enum collector collector = (enum collector)parameter_get(world, id, SERVER_GC);
    uint64_t per_mb_ns = parameter_get(world, id, SERVER_GC_PAUSE_PER_MB);
    plan->full = is_full(heap, collector, parameter_get(world, id, SERVER_HEAP));
    plan->threads = collector == GC_SERIAL ? 1 : collector_threads(world, id);
    uint64_t live = plan->full ? heap_live(heap) : heap->fresh + heap->working;
    uint64_t base_ns = plan->full ? parameter_get(world, id, SERVER_GC_PAUSE_BASE) : YOUNG_PAUSE_NS;
    plan->pause_ns =
        base_ns + (live / MIB * per_mb_ns + live % MIB * per_mb_ns / MIB) / plan->threads;
}

/* Between the generations after a collection; what does not fit into the old one stays young. */
static void generations_done(struct heap *heap, const struct gc_spaces *spaces)
{
    uint64_t old = heap->tenured + heap->fresh + above(heap->working, spaces->survivor);
    if (heap->full != 0)
        old = heap_live(heap);
    heap->tenured = min_u64(old, spaces->old);
    heap->used = heap->full != 0 ? old : old + min_u64(heap->working, spaces->survivor);
}

static uint64_t generations_room(const struct heap *heap, enum collector collector,
                                 const struct gc_spaces *spaces)
{
    uint64_t in_young = above(heap_live(heap), heap->tenured);
    if (collector == GC_SERIAL || heap->full == 0)
        return min_u64(spaces->eden, above(spaces->eden + spaces->survivor, in_young));
    return above(spaces->eden, in_young);
}

uint64_t gc_room(const struct world *world, uint32_t id, const struct heap *heap)
{
    enum collector collector = (enum collector)parameter_get(world, id, SERVER_GC);
    uint64_t size = heap->size, free = above(size, heap->used);
    struct gc_spaces spaces = gc_spaces(collector, size);
    if (collector == GC_NONE)
        return free;
    if (collector == GC_G1)
        return free / 100 * G1_ROOM_PERCENT + free % 100 * G1_ROOM_PERCENT / 100;
    return generations_room(heap, collector, &spaces);
}

uint64_t gc_steady_state_bytes(enum collector collector, uint64_t size, uint64_t live)
{
    if (collector != GC_G1)
        return min_u64(size, live + gc_spaces(collector, size).eden);
    const uint64_t before_collection = live + above(size, live) * G1_ROOM_PERCENT / 100;
    return min_u64(size, max_u64(before_collection, live * 100 / (100 - HEAP_MIN_FREE_PERCENT)));
}

static void g1_done(struct heap *heap)
{
    heap->used = heap_live(heap);
    heap->expanded = heap->used * 100 / (100 - HEAP_MIN_FREE_PERCENT);
}

void gc_grow(const struct world *world, uint32_t id, struct heap *heap)
{
    const enum collector collector = (enum collector)parameter_get(world, id, SERVER_GC);
    uint64_t wanted = heap_live(heap) * 100 / (100 - HEAP_MIN_FREE_PERCENT);
    if (collector == GC_NONE)
        wanted = UINT64_MAX;
    else if (collector != GC_G1)
        wanted += wanted / 2; /* The young generation is half as large as the old one. */

    wanted = max_u64(wanted, parameter_get(world, id, SERVER_INITIAL_HEAP));
    heap->size = min_u64(max_u64(heap->size, wanted), parameter_get(world, id, SERVER_HEAP));
}

void gc_done(const struct world *world, uint32_t id, struct heap *heap)
{
    enum collector collector = (enum collector)parameter_get(world, id, SERVER_GC);
    if (heap->full != 0 || collector == GC_G1)
        gc_grow(world, id, heap);

    struct gc_spaces spaces = gc_spaces(collector, heap->size);
    if (collector == GC_SERIAL || collector == GC_PARALLEL)
        generations_done(heap, &spaces);
    else if (collector == GC_G1)
        g1_done(heap);
    heap->fresh = 0;
    heap->room = gc_room(world, id, heap);
}
