/*
 * What a server's process has of its machine's memory: the heap as far as it was ever used, what it
 * needs besides, and its threads' stacks as far as they were touched.
 *
 * A megabyte of stack is only reserved (TRUTH ws.thread.stack).  A page of the heap that was used
 * once stays with the process.
 */
#include "sim/server/server_state.h"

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

void resident_settle(struct world *world, uint32_t id, struct server *v)
{
    uint64_t wanted = v->usual.base_memory + v->heap.touched + v->native_bytes +
                      (threads_of(v) + v->stomp.inbound.started + v->stomp.outbound.started) *
                          v->usual.thread_memory;
    uint64_t held = v->resident;
    v->resident = wanted;
    if (wanted < held)
        memory_give(world, id, held - wanted);
    else if (wanted > held)
        memory_take(world, id, wanted - held);
}
