/*
 * What a server's process has of its machine's memory: the heap as far as it was ever used, what it
 * needs besides, and its threads' stacks as far as they were touched.
 *
 * A megabyte of stack is only reserved (TRUTH ws.thread.stack).  A page of the heap that was used
 * once stays with the process.
 */
#include "sim/machine/address_space.h"
#include "sim/server/server_state.h"

/* OpenJDK 17 maps its whole heap, 3.7% more for G1's tables, a stack for each thread, and this much
 * for the class space, the code cache and malloc's arenas. The figures were fitted to the VSZ of
 * heaps of 320 MiB and 1 GiB with 22 to 223 threads, on two cores. */
#define JVM_MAPPED_BYTES      (UINT64_C(2571000) << 10)
#define JVM_HEAP_MAPPED_MILLI 1037u
#define JVM_STACK_BYTES       (UINT64_C(1) << 20)

static uint64_t threads_of(const struct server *v)
{
    if (v->loop_count != 0)
        return v->loop_count;
    return v->usual.connection_threads ? v->connections : v->threads_made;
}

uint64_t resident_threads(const struct world *world, uint32_t id)
{
    return threads_of(server_of(world, id));
}

struct server_memory resident_memory(const struct server *v)
{
    const uint64_t buffered =
        v->stomp.queued_bytes + v->kept_bytes + (uint64_t)v->kept_count * KEPT_BYTES;
    return (struct server_memory){.connections = v->connections,
                                  .connection_heap = v->heap.kept - v->heap.base - buffered,
                                  .heap_live = heap_live(&v->heap),
                                  .heap_resident = v->heap.touched,
                                  .native = v->native_bytes};
}

static void resident_map(struct world *world, uint32_t id, const struct server *v, uint64_t threads)
{
    if (server_stack_is_java(parameter_get(world, id, SERVER_STACK)))
        address_space_set(world, id,
                          JVM_MAPPED_BYTES + v->native_bytes + threads * JVM_STACK_BYTES +
                              parameter_get(world, id, SERVER_HEAP) / 1000 * JVM_HEAP_MAPPED_MILLI);
}

void resident_settle(struct world *world, uint32_t id, struct server *v)
{
    const uint64_t threads = threads_of(v) + v->stomp.inbound.started + v->stomp.outbound.started;
    uint64_t wanted =
        v->usual.base_memory + v->heap.touched + v->native_bytes + threads * v->usual.thread_memory;
    uint64_t held = v->resident;
    if (wanted == held)
        return;

    v->resident = wanted;
    if (wanted < held)
        memory_give(world, id, held - wanted);
    else
        memory_take(world, id, wanted - held);
    resident_map(world, id, v, threads);
}
