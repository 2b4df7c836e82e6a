/* Projects a server's heap and compression buffers. See outlook.h. */
#include "sim/server/jvm/outlook.h"

#include "sim/engine/minmax.h"
#include "sim/server/server_state.h"

uint64_t outlook_heap_bytes(const struct world *world, uint32_t server, uint64_t added_live)
{
    const enum collector collector = (enum collector)parameter_get(world, server, SERVER_GC);
    struct heap heap = server_of(world, server)->heap;
    if (collector == GC_NONE)
        return parameter_get(world, server, SERVER_HEAP);

    /* Only G1 resizes a heap whose live data is constant. */
    heap.kept += added_live;
    if (collector == GC_G1 || added_live != 0)
        gc_grow(world, server, &heap);
    return max_u64(heap.touched, gc_steady_state_bytes(world, server, &heap));
}

uint64_t outlook_window_bytes(const struct world *world, uint32_t server)
{
    const struct server *state = server_of(world, server);
    uint64_t bytes = 0;
    for (uint32_t i = 1; state->native_bytes != 0 && i <= state->channels.used; i++) {
        const struct channel *channel = channel_at(world, state, i);
        if (channel->state != CHANNEL_FREE)
            bytes += channel->deflate.sent + channel->deflate.received;
    }
    return bytes;
}

uint64_t outlook_native_bytes(const struct world *world, uint32_t server, uint64_t percent)
{
    const struct server *state = server_of(world, server);
    uint64_t bytes = 0;
    for (uint32_t i = 1; state->native_bytes != 0 && i <= state->channels.used; i++) {
        const struct channel *channel = channel_at(world, state, i);
        if (channel->state != CHANNEL_FREE)
            bytes += deflate_project_bytes(channel, percent);
    }
    return bytes;
}
