/*
 * Takes a snapshot of one proxy endpoint, with its counters and the connections that have waited
 * longest.
 */
#include "lab/serve/proxy/state.h"

static bool comes_before(const struct link_look *a, const struct link_look *b)
{
    return a->state != b->state ? a->state < b->state : a->for_ns > b->for_ns;
}

static void row_add(struct line_look *look, const struct link_look *row)
{
    uint32_t at = look->row_count;
    look->row_count += at < THROUGH_ROWS;
    for (; at > 0 && comes_before(row, &look->rows[at - 1]); at--)
        if (at < THROUGH_ROWS)
            look->rows[at] = look->rows[at - 1];
    if (at < THROUGH_ROWS)
        look->rows[at] = *row;
}

static void link_add(struct line_look *look, const struct link *link, uint64_t now_ns)
{
    struct link_look row = {.state = link->state,
                            .from = link->from,
                            .lost = link->lost,
                            .for_ns = now_ns - link->since_ns,
                            .sent = link->sent,
                            .received = link->received};
    for (const struct side *side = link->sides; side < link->sides + SIDES; side++) {
        if (look->state != LINE_CUT && side->again_ns > now_ns + row.again_ns)
            row.again_ns = side->again_ns - now_ns;
        for (const struct piece *piece = side->first; piece; piece = piece->next)
            look->held += piece->bytes - piece->written;
    }
    look->links++;
    look->in_state[row.state]++;
    look->resending += row.again_ns > 0;
    if (row.state == LINK_WAITS && row.for_ns > look->longest_ns)
        look->longest_ns = row.for_ns;
    row_add(look, &row);
}

void through_look(const struct through *through, uint32_t line, struct line_look *look)
{
    const struct plug_line *of = &through->lines[line];
    uint64_t now_ns = through->options.wall_ns(), ago = now_ns / THROUGH_SECOND - of->second;
    *look = (struct line_look){.target = &through->targets.at[line],
                               .port = of->port.number,
                               .state = of->state,
                               .down = of->down,
                               .for_ns = now_ns - of->since_ns,
                               .delay_ns = of->delay_ns,
                               .counts = of->counts,
                               .rate = ago < 2 ? of->answers[1 - ago] : 0};
    for (const struct link *link = through->links; link < through->links + through->used; link++)
        if (link->open && link->line == line)
            link_add(look, link, now_ns);
}
