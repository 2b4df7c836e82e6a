/*
 * The percentages are HotSpot's defaults in OpenJDK 17, and TRUTH ws.gc.chat compares the result
 * with a real chat.
 *
 * A young collection frees only eden. Objects that were promoted and died later stay in the old
 * regions until a marking cycle has found them, and each cycle traces all live data. The fuller the
 * heap is, the smaller eden becomes, so more objects are promoted and more cycles are needed.
 */
#include "sim/server/jvm/g1.h"

#include "sim/engine/minmax.h"
#include "sim/server/server_state.h"

enum {
    G1_MIN_YOUNG_PERCENT = 5,  /* G1NewSizePercent */
    G1_MAX_YOUNG_PERCENT = 60, /* G1MaxNewSizePercent */
    G1_RESERVE_PERCENT = 10,   /* G1ReservePercent */
    G1_WASTE_PERCENT = 5,      /* G1HeapWastePercent */
    G1_SURVIVOR_RATIO = 8,
    G1_INITIAL_IHOP_PERCENT = 45, /* InitiatingHeapOccupancyPercent */
    G1_IHOP_SAMPLES = 3,          /* G1AdaptiveIHOPNumInitialSamples */
    /* The free regions must hold this multiple of the survivors that G1 predicts. */
    G1_COPY_SAFETY_PERCENT = 250,
    /* In a nearly full heap, G1 collects early so that it still has regions to copy into. */
    G1_MAX_EDEN_PERCENT_OF_FREE = 38,
    /* With fewer free regions, it compacts the whole heap (TRUTH ws.gc.cliff-position). */
    G1_MIN_FREE_REGIONS = 7
};

static uint64_t g1_take_percent(uint64_t bytes, uint64_t percent)
{
    return bytes * percent / 100;
}

uint64_t g1_size_eden(uint64_t size, uint64_t used, uint32_t survival_permille)
{
    const uint64_t free_bytes = gc_subtract(size, used);
    const uint64_t available = gc_subtract(free_bytes, g1_take_percent(size, G1_RESERVE_PERCENT));
    const uint64_t wanted =
        available * 1000 / (1000 + g1_take_percent(survival_permille, G1_COPY_SAFETY_PERCENT));

    const uint64_t min_bytes = min_u64(g1_take_percent(size, G1_MIN_YOUNG_PERCENT),
                                       g1_take_percent(free_bytes, G1_MAX_EDEN_PERCENT_OF_FREE));
    return min_u64(max_u64(wanted, min_bytes), g1_take_percent(size, G1_MAX_YOUNG_PERCENT));
}

uint64_t g1_size_survivors(uint64_t eden_bytes)
{
    return eden_bytes / G1_SURVIVOR_RATIO;
}

/* After a few cycles, G1 waits until a young generation like the last one would barely fit. */
static uint64_t g1_get_marking_threshold(const struct heap *heap)
{
    if (heap->g1.cycles < G1_IHOP_SAMPLES)
        return g1_take_percent(heap->size, G1_INITIAL_IHOP_PERCENT);
    return gc_subtract(g1_take_percent(heap->size, 100 - G1_RESERVE_PERCENT - G1_WASTE_PERCENT),
                       heap->room + heap->survivors);
}

enum collection_kind g1_choose_collection(const struct world *world, uint32_t server,
                                          const struct heap *heap)
{
    static const enum collection_kind kind_by_phase[] = {[G1_YOUNG_ONLY] = COLLECTION_YOUNG,
                                                         [G1_REQUESTED] =
                                                             COLLECTION_CONCURRENT_START,
                                                         [G1_MARKING] = COLLECTION_YOUNG,
                                                         [G1_MARKED] = COLLECTION_PREPARE_MIXED,
                                                         [G1_MIXED] = COLLECTION_MIXED};
    const uint64_t max_bytes = parameter_get(world, server, SERVER_HEAP);
    const uint64_t retained = max_u64(heap->tenured + heap->survivors, heap_live(heap));
    if (gc_subtract(max_bytes, retained) < G1_MIN_FREE_REGIONS * gc_region(max_bytes))
        return COLLECTION_FULL;

    return kind_by_phase[heap->g1.phase];
}

/* Marking sees the heap as it was at the start, so later garbage waits for the next cycle. */
static void g1_start_marking(struct world *world, uint32_t server, struct heap *heap)
{
    struct g1_cycle *cycle = &heap->g1;
    cycle->phase = G1_MARKING;
    /* Mixed collections skip the regions with the least garbage, up to G1HeapWastePercent. */
    const uint64_t garbage = gc_subtract(heap->used, heap_live(heap));
    cycle->found_bytes =
        garbage - min_u64(garbage / 2, g1_take_percent(heap->size, G1_WASTE_PERCENT));
    cycle->began_ns = world->now_ns;
    /* ConcGCThreads is about a quarter of the threads of a pause. */
    cycle->threads =
        (uint16_t)min_u64(max_u64(1, (gc_count_threads(world, server) + 2) / 4), G1_MAX_MARKERS);
    cycle->thread_cost_ns = (parameter_get(world, server, SERVER_GC_PAUSE_BASE) +
                             gc_trace_cost_ns(world, server, heap_live(heap))) /
                            cycle->threads;

    for (uint32_t marker = 0; marker < cycle->threads; marker++)
        cycle->markers[marker] =
            cpu_run_charged(world, server, cycle->thread_cost_ns, SERVER_EVENT_MARKED,
                            (struct payload){.u32 = {marker}});
}

static void g1_abort_cycle(struct world *world, uint32_t server, struct heap *heap)
{
    struct g1_cycle *cycle = &heap->g1;
    for (uint32_t marker = 0; marker < G1_MAX_MARKERS; marker++) {
        if (cycle->markers[marker] == 0)
            continue;
        cpu_cancel(world, cycle->markers[marker]);
        heap->cpu_total_ns += min_u64(cpu_time_ns(world, server, cycle->thread_cost_ns),
                                      heap->began_ns - cycle->began_ns);
    }
    *cycle = (struct g1_cycle){.cycles = cycle->cycles};
}

void g1_finish_collection(struct world *world, uint32_t server, struct heap *heap)
{
    struct g1_cycle *cycle = &heap->g1;
    if (heap->kind == COLLECTION_FULL)
        g1_abort_cycle(world, server, heap);
    else if (heap->kind == COLLECTION_CONCURRENT_START)
        g1_start_marking(world, server, heap);
    else if (heap->kind == COLLECTION_PREPARE_MIXED)
        cycle->phase = G1_MIXED;
    else if (heap->kind == COLLECTION_MIXED)
        cycle->phase = G1_YOUNG_ONLY;

    if (cycle->phase == G1_YOUNG_ONLY && heap->kind != COLLECTION_FULL &&
        heap->tenured > g1_get_marking_threshold(heap))
        cycle->phase = G1_REQUESTED;
}

void g1_finish_marker(struct world *world, uint32_t server, uint32_t marker)
{
    struct heap *heap = &server_of(world, server)->heap;
    struct g1_cycle *cycle = &heap->g1;
    assert(cycle->phase == G1_MARKING && cycle->markers[marker] != 0);
    cycle->markers[marker] = 0;
    heap->cpu_total_ns += cpu_time_ns(world, server, cycle->thread_cost_ns);
    if (--cycle->threads > 0)
        return;

    cycle->cycles++;
    cycle->phase = G1_YOUNG_ONLY;
    if (cycle->found_bytes >= gc_region(parameter_get(world, server, SERVER_HEAP)))
        cycle->phase = G1_MARKED;
    /* The Remark pause resizes the heap, and counts the old garbage as used. */
    gc_grow_for(world, server, heap, heap->tenured + heap->survivors);
}
