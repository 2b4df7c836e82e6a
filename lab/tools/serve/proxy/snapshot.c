/*
 * Takes a snapshot of one proxy endpoint, with its counters and the connections that have waited
 * longest.
 */
#include "lab/tools/serve/proxy/state.h"

static bool comes_before(const struct link_snapshot *a, const struct link_snapshot *b)
{
    return a->state != b->state ? a->state < b->state : a->duration_ns > b->duration_ns;
}

static void row_add(struct endpoint_snapshot *snapshot, const struct link_snapshot *row)
{
    uint32_t at = snapshot->row_count;
    snapshot->row_count += at < FAULT_PROXY_ROWS;
    for (; at > 0 && comes_before(row, &snapshot->rows[at - 1]); at--)
        if (at < FAULT_PROXY_ROWS)
            snapshot->rows[at] = snapshot->rows[at - 1];
    if (at < FAULT_PROXY_ROWS)
        snapshot->rows[at] = *row;
}

static void link_add(struct endpoint_snapshot *snapshot, const struct link *link, uint64_t now_ns)
{
    struct link_snapshot row = {.state = link->state,
                                .source_port = link->source_port,
                                .lost_response = link->lost_response,
                                .duration_ns = now_ns - link->since_ns,
                                .sent = link->sent,
                                .received = link->received};
    for (const struct side *side = link->sides; side < link->sides + SIDES; side++) {
        if (snapshot->state != ENDPOINT_PARTITIONED &&
            side->retransmit_ns > now_ns + row.retransmit_ns)
            row.retransmit_ns = side->retransmit_ns - now_ns;
        for (const struct piece *chunk = side->first; chunk; chunk = chunk->next)
            snapshot->buffered_bytes += chunk->bytes - chunk->written;
    }
    snapshot->links++;
    snapshot->in_state[row.state]++;
    snapshot->retransmitting += row.retransmit_ns > 0;
    if (row.state == LINK_WAITING && row.duration_ns > snapshot->longest_ns)
        snapshot->longest_ns = row.duration_ns;
    row_add(snapshot, &row);
}

void fault_proxy_snapshot(const struct proxy *proxy, uint32_t endpoint_index,
                          struct endpoint_snapshot *snapshot)
{
    const struct proxy_endpoint *endpoint = &proxy->endpoints[endpoint_index];
    uint64_t now_ns = proxy->options.wall_ns(),
             age_seconds = now_ns / FAULT_PROXY_SECOND - endpoint->second;
    *snapshot = (struct endpoint_snapshot){
        .target = &proxy->targets.items[endpoint_index],
        .port = endpoint->port.number,
        .state = endpoint->state,
        .down = endpoint->down,
        .duration_ns = now_ns - endpoint->since_ns,
        .delay_ns = endpoint->delay_ns,
        .counts = endpoint->counts,
        .rate = age_seconds < 2 ? endpoint->responses[1 - age_seconds] : 0};
    for (const struct link *link = proxy->links; link < proxy->links + proxy->used; link++)
        if (link->open && link->endpoint_index == endpoint_index)
            link_add(snapshot, link, now_ns);
}
