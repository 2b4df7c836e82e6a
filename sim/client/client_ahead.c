/* What a request touches of a client, in the order in which one address leads to the next. */
#include "sim/client/client_ahead.h"

#include "sim/engine/ask.h"
#include "sim/ledger/ledger_ahead.h"
#include "sim/net/quic/quic.h"
#include "sim/net/tcp/tcp_ahead.h"
#include "sim/client/places.h"

/* Where an answer is counted. */
static void ask_tallies(const struct world *world, const struct client *c)
{
    const struct ack *ring = arena_at(&world->region, c->recent.ring);
    ask_line(ring + ((c->recent.head + c->recent.count) & (c->recent.limit - 1)));
    histogram_ask(&world->region, &c->latency);
}

void client_ask_ahead(const struct world *world, uint32_t id, unsigned step)
{
    const struct client *c = client_of(world, id);
    ledger_ask_client(world, id, step);
    if (step == 0) {
        ask_bytes(&c->state, offsetof(struct client, refused) - offsetof(struct client, state));
        return;
    }
    if (step == 1)
        ask_tallies(world, c);
    if (c->first.roomy.first == 0)
        return;
    const struct place *next = place_at(world, c, c->first.roomy.first); /* of the next request */
    if (step == 1)
        ask_bytes(next, sizeof *next);
    else if (next->on.socket != 0 && !quic_is(next->on.socket))
        tcp_ask_step(world, next->on.socket, step - 2);
}
