/*
 * Rooms: the server knows each WebSocket by its client and its number there, and a room is a range
 * of numbers, so that who shares a room lies together and nothing has to be looked up for a
 * delivery.
 */
#include "sim/server/server_state.h"

#define AUDIENCE_FIRST 16u

static struct connected_users *row_of(const struct world *world, const struct rows *audiences,
                                      uint32_t audience)
{
    return rows_at(&world->region, audiences, sizeof(struct connected_users), audience);
}

uint32_t connected_users_find(const struct world *world, const struct rows *audiences,
                              uint32_t client)
{
    for (uint32_t i = 1; i <= audiences->used; i++)
        if (row_of(world, audiences, i)->client == client)
            return i;
    return 0;
}

uint32_t *connected_users_entry(const struct world *world, const struct rows *audiences,
                                uint32_t audience, uint32_t number)
{
    const struct connected_users *row = audience == 0 ? NULL : row_of(world, audiences, audience);
    return row == NULL || number > row->limit
               ? NULL
               : (uint32_t *)arena_at(&world->region, row->words) + (number - 1);
}

/* Room for this number; false when the region is full. */
static bool audience_reach(struct world *world, struct connected_users *audience, uint32_t number)
{
    uint32_t limit = audience->limit == 0 ? AUDIENCE_FIRST : audience->limit;
    while (limit < number)
        limit *= 2;
    if (limit == audience->limit)
        return true;
    ref at =
        arena_grow(&world->region, audience->words, (uint64_t)audience->limit * sizeof(uint32_t),
                   (uint64_t)limit * sizeof(uint32_t));
    if (at == 0)
        return false;
    audience->words = at;
    audience->limit = limit;
    return true;
}

uint32_t connected_users_need(struct world *world, struct rows *audiences, struct ws_who who)
{
    uint32_t audience = connected_users_find(world, audiences, who.client);
    if (audience == 0) {
        audience = rows_take(&world->region, audiences, sizeof(struct connected_users));
        if (audience == 0)
            return 0;
        row_of(world, audiences, audience)->client = who.client;
    }
    return audience_reach(world, row_of(world, audiences, audience), who.number) ? audience : 0;
}

void audiences_clear(struct world *world, struct rows *audiences)
{
    for (uint32_t i = 1; i <= audiences->used; i++) {
        const struct connected_users *audience = row_of(world, audiences, i);
        if (audience->words != 0)
            arena_give(&world->region, audience->words,
                       (uint64_t)audience->limit * sizeof(uint32_t));
    }
    rows_clear(&world->region, audiences, sizeof(struct connected_users));
}

bool room_counts_channel(const struct world *world, const struct server *server, uint32_t channel)
{
    if (channel == 0)
        return false;

    const struct channel *connection = channel_at(world, server, channel);
    return (connection->flags & (CHANNEL_WS | CHANNEL_ENDED)) == CHANNEL_WS &&
           room_channel(world, server, connection->audience, connection->member) == channel;
}

/* Changes a user's entry, or a link behind it, and keeps the count of users up to date. */
static void room_replace_channel(const struct world *world, struct server *server, uint32_t *seat,
                                 uint32_t channel)
{
    server->room_users -= room_counts_channel(world, server, *seat);
    *seat = channel;
    server->room_users += room_counts_channel(world, server, channel);
}

void room_join(struct world *world, uint32_t id, uint32_t channel, struct ws_who who)
{
    struct server *v = server_of(world, id);
    uint32_t audience = connected_users_need(world, &v->audiences, who);
    if (audience == 0)
        return;
    struct channel *s = channel_at(world, v, channel);
    s->audience = audience;
    s->member = who.number;
    uint32_t *seat = connected_users_entry(world, &v->audiences, audience, who.number);
    s->earlier = *seat;
    room_replace_channel(world, v, seat, channel);
}

/* Another connection may have come in its place meanwhile; or it came late, by a balancer that
 * tried for long, and the one before is alive. */
void room_leave(struct world *world, uint32_t id, uint32_t channel)
{
    struct server *v = server_of(world, id);
    const struct channel *s = channel_at(world, v, channel);
    uint32_t *seat = connected_users_entry(world, &v->audiences, s->audience, s->member);
    while (seat != NULL && *seat != 0 && *seat != channel)
        seat = &channel_at(world, v, *seat)->earlier;
    if (seat != NULL && *seat == channel)
        room_replace_channel(world, v, seat, s->earlier);
}

void room_note_peer_closing(struct world *world, uint32_t id, uint32_t channel)
{
    struct server *server = server_of(world, id);
    server->room_users -= room_counts_channel(world, server, channel);
}

uint32_t room_channel(const struct world *world, const struct server *v, uint32_t row,
                      uint32_t number)
{
    const uint32_t *seat = connected_users_entry(world, &v->audiences, row, number);
    return seat == NULL ? 0 : *seat;
}

/* --- for who looks at them -------------------------------------------------------------------- */

uint32_t server_count_users(const struct world *world, uint32_t id)
{
    return server_of(world, id)->room_users;
}

bool server_seats(const struct world *world, uint32_t id, uint32_t client, uint32_t number)
{
    const struct server *v = server_of(world, id);
    uint32_t row = connected_users_find(world, &v->audiences, ws_client_key(world, client));
    return row != 0 && room_channel(world, v, row, number) != 0;
}

void server_holds(const struct world *world, uint32_t id, uint32_t client, uint64_t number,
                  struct ws_room room, bool *waits)
{
    const struct server *v = server_of(world, id);
    uint32_t row = connected_users_find(world, &v->audiences, ws_client_key(world, client));
    for (uint32_t i = 1; i <= v->jobs.used && row != 0; i++) {
        const struct job *j = job_at(world, v, i);
        if (j->state == 0 || j->type != WS_TEXT || j->post != 0 || j->audience != row ||
            j->number != number)
            continue;
        for (uint32_t at = j->at; at < room.count && (j->end == 0 || at < j->end); at++)
            waits[at] = true;
    }
    for (uint32_t i = 0; i < room.count && row != 0; i++) {
        uint32_t channel = room_channel(world, v, row, room.first + i);
        waits[i] = waits[i] || (channel != 0 && kept_has(world, v, channel, number));
    }
}

bool server_passes_on(const struct world *world, uint32_t id)
{
    return bus_is_used(world, id);
}
