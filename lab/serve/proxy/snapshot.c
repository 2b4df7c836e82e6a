/*
 * Takes a snapshot of one proxy endpoint, with its counters and the connections that have waited
 * longest.
 */
#include "lab/serve/proxy/state.h"

static bool comes_before(const struct link_snapshot *a, const struct link_snapshot *b)
{
    return a->state != b->state ? a->state < b->state : a->for_ns > b->for_ns;
}

static void row_add(struct line_snapshot *snapshot, const struct link_snapshot *row)
{
    uint32_t at = snapshot->row_count;
    snapshot->row_count += at < FAULT_PROXY_ROWS;
    for (; at > 0 && comes_before(row, &snapshot->rows[at - 1]); at--)
        if (at < FAULT_PROXY_ROWS)
            snapshot->rows[at] = snapshot->rows[at - 1];
    if (at < FAULT_PROXY_ROWS)
        snapshot->rows[at] = *row;
}

static void link_add(struct line_snapshot *snapshot, const struct link *link, uint64_t now_ns)
{
    struct link_snapshot row = {.state = link->state,
                                .from = link->from,
                                .lost = link->lost,
                                .for_ns = now_ns - link->since_ns,
                                .sent = link->sent,
                                .received = link->received};
    for (const struct side *side = link->sides; side < link->sides + SIDES; side++) {
        if (snapshot->state != LINE_CUT && side->again_ns > now_ns + row.again_ns)
            row.again_ns = side->again_ns - now_ns;
        for (const struct piece *piece = side->first; piece; piece = piece->next)
            snapshot->held += piece->bytes - piece->written;
    }
    snapshot->links++;
    snapshot->in_state[row.state]++;
    snapshot->resending += row.again_ns > 0;
    if (row.state == LINK_WAITS && row.for_ns > snapshot->longest_ns)
        snapshot->longest_ns = row.for_ns;
    row_add(snapshot, &row);
}

void fault_proxy_snapshot(const struct through *through, uint32_t line,
                          struct line_snapshot *snapshot)
{
    const struct proxy_endpoint *endpoint = &through->lines[line];
    uint64_t now_ns = through->options.wall_ns(),
             ago = now_ns / FAULT_PROXY_SECOND - endpoint->second;
    *snapshot = (struct line_snapshot){.target = &through->targets.at[line],
                                       .port = endpoint->port.number,
                                       .state = endpoint->state,
                                       .down = endpoint->down,
                                       .for_ns = now_ns - endpoint->since_ns,
                                       .delay_ns = endpoint->delay_ns,
                                       .counts = endpoint->counts,
                                       .rate = ago < 2 ? endpoint->answers[1 - ago] : 0};
    for (const struct link *link = through->links; link < through->links + through->used; link++)
        if (link->open && link->line == line)
            link_add(snapshot, link, now_ns);
}
