/*
 * Send buffer autotuning, as in Linux's tcp_sndbuf_expand and tcp_should_expand_sndbuf.
 *
 * A buffer starts with room for a few initial windows, and grows toward tcp_wmem only when an ACK
 * finds the writer waiting. A peer that has vanished sends no ACK, so its buffer stays small.
 */
#include "sim/net/tcp/tcp_send_buffer.h"

#include "sim/engine/minmax.h"

/* The kernel rounds a segment and its headers up to a power of two, and adds a struct sk_buff. */
#define SEGMENT_MEMORY_BYTES          (2048u + 256u)
#define LOOPBACK_SEGMENT_MEMORY_BYTES (131072u + 256u)
/* This is BBR's factor. CUBIC's is 2, but small writes then overfill the last sk_buff, so that the
 * socket takes about as much (TRUTH ws.slow.vanished). */
#define SEND_BUFFER_WINDOWS 3u

static uint32_t send_buffer_bytes_for(const struct tcp_site *site, uint64_t cwnd)
{
    const uint64_t segment_bytes =
        way_mss(site->path) == TCP_MSS_BYTES ? SEGMENT_MEMORY_BYTES : LOOPBACK_SEGMENT_MEMORY_BYTES;
    return (uint32_t)min_u64(SEND_BUFFER_WINDOWS * cwnd * segment_bytes,
                             site->settings[MACHINE_TCP_WMEM]);
}

bool tcp_send_buffer_check_room(struct world *world, const struct tcp_site *site)
{
    const uint64_t used = tcp_send_buffer_used(site->end);
    const uint32_t initial_bytes = send_buffer_bytes_for(site, TCP_INITIAL_WINDOW);
    if (used < initial_bytes)
        return true;
    struct tcp_keepalive *options = tcp_options_need(world, site->end);
    if (options == NULL)
        return false; /* The region is full, so the simulation stops. */
    options->sndbuf_bytes = (uint32_t)max_u64(options->sndbuf_bytes, initial_bytes);
    return used < options->sndbuf_bytes;
}

bool tcp_send_buffer_on_ack(struct world *world, uint32_t connection, unsigned e)
{
    const struct tcp_site site = tcp_site(world, connection, e);
    uint64_t bytes = site.settings[MACHINE_TCP_WMEM];
    if (tcp_keepalive_of(world, site.end).sndbuf_bytes != 0) {
        struct tcp_keepalive *options = tcp_options_need(world, site.end);
        const struct tcp_flight *flight = tcp_flight(world, site.end);
        /* If the congestion window is full, a larger buffer would not send anything sooner. */
        if (flight == NULL || tcp_in_flight(flight) < site.end->cwnd)
            options->sndbuf_bytes = (uint32_t)max_u64(options->sndbuf_bytes,
                                                      send_buffer_bytes_for(&site, site.end->cwnd));
        bytes = min_u64(bytes, options->sndbuf_bytes);
    }
    return tcp_send_buffer_used(site.end) <= bytes - bytes / 3;
}
