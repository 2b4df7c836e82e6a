/* The rows of the ledger that a write touches.  See ledger_ahead.h. */
#include "sim/ledger/ledger_ahead.h"

#include "sim/engine/ask.h"
#include "sim/ledger/ledger_state.h"

void ledger_ask_client(const struct world *world, uint32_t id, unsigned step)
{
    const struct ledger_root *root = ledger_root(world);
    if (step > 3 || root == NULL || id >= root->components.count)
        return;
    const struct ledger_component *place = vector_at(&world->region, &root->components, id);
    if (step == 0) {
        ask_line(place);
        return;
    }
    if (place->client == 0)
        return;
    const struct ledger_client *client = client_at(world, place->client - 1);
    if (step == 1) {
        ask_bytes(client, offsetof(struct ledger_client, work));
    } else if (client->open != 0 && step == 2) {
        ask_line(account_at(world, client->open));
        ask_bytes(account_at(world, client->account), sizeof(struct ledger_account));
    } else if (client->open != 0 && account_at(world, client->account)->sums != 0) {
        ask_bytes(sums_at(world, account_at(world, client->account)->sums), REGION_LINE_BYTES);
    }
}

void ledger_ask_member(const struct world *world, uint32_t member)
{
    if (member != 0)
        ask_line(member_at(world, member));
}
