/*
 * Assigns the connections of op=ws clients to chat rooms.
 *
 * Each connection has a member ID (a "seat" in the function names), and every `room` consecutive
 * IDs share a room. A client with join= (a guest) continues the numbering of the client that it
 * names (the host). This lets a phone with its own machine and link share a room with the host's
 * connections.
 */
#include "sim/client/crowd.h"

#include <string.h>

#include "sim/client/unsent_deliveries.h"

static bool is_host(const struct world *world, uint32_t id, uint32_t guest)
{
    return id != 0 && id != guest && component_at(world, id)->kind == KIND_CLIENT &&
           parameter_get(world, id, CLIENT_OP) == CLIENT_OP_WS &&
           parameter_text(world, id, CLIENT_JOIN)[0] == 0;
}

uint32_t seat_host(const struct world *world, uint32_t id)
{
    const char *name = parameter_text(world, id, CLIENT_JOIN);
    uint32_t host = name[0] == 0 ? id : component_find(world, name);
    return is_host(world, host, id) ? host : id; /* The host may have been removed. */
}

static uint32_t connection_count(const struct world *world, uint32_t id)
{
    return (uint32_t)parameter_get(world, id, CLIENT_CONNECTIONS);
}

static bool is_guest(const struct world *world, uint32_t id, uint32_t host)
{
    return id != host && parameter_get(world, id, CLIENT_OP) == CLIENT_OP_WS &&
           seat_host(world, id) == host;
}

/* Counts the connections of the host and of its guests that come before `guest`. If `guest` is
 * 0, counts all of them. */
static uint32_t count_members_before(const struct world *world, uint32_t host, uint32_t guest)
{
    uint32_t count = connection_count(world, host);
    for (uint32_t id = 0; (id = component_next(world, id, KIND_CLIENT)) != 0 && id != guest;)
        if (is_guest(world, id, host))
            count += connection_count(world, id);
    return count;
}

uint32_t seat_number(const struct world *world, uint32_t id, uint32_t number)
{
    uint32_t host = seat_host(world, id);
    return host == id ? number : count_members_before(world, host, id) + number;
}

struct ws_room seat_room(const struct world *world, uint32_t host, uint32_t seat)
{
    uint32_t size = (uint32_t)parameter_get(world, host, CLIENT_ROOM);
    uint32_t first = seat - (seat - 1) % size, member_count = connection_count(world, host);
    if (first + size - 1 > member_count)
        member_count = count_members_before(world, host, 0);
    if (member_count < seat)
        member_count = seat;
    return (struct ws_room){first,
                            member_count - first + 1 < size ? member_count - first + 1 : size};
}

/* Returns the client that owns a member ID, or 0, and converts *member_id to that client's own
 * connection number. */
static uint32_t find_member_owner(const struct world *world, uint32_t host, uint32_t *member_id)
{
    uint32_t id = host;
    for (uint32_t next = 0; *member_id > connection_count(world, id);) {
        *member_id -= connection_count(world, id);
        do
            next = component_next(world, next, KIND_CLIENT);
        while (next != 0 && !is_guest(world, next, host));
        if (next == 0)
            return 0;
        id = next;
    }
    return id;
}

/* Returns NULL if no connection has this member ID. */
static const struct member *find_member(const struct world *world, uint32_t host,
                                        uint32_t member_id, uint32_t *owner)
{
    uint32_t id = *owner = find_member_owner(world, host, &member_id);
    const struct client *c = id == 0 ? NULL : client_of(world, id);
    return c != NULL && c->is_crowd && !c->crowd.is_location && member_id <= c->crowd.limit
               ? member_at(world, c, member_id)
               : NULL;
}

bool seat_is_open(const struct world *world, uint32_t host, uint32_t seat)
{
    uint32_t owner;
    const struct member *member = find_member(world, host, seat, &owner);
    return member != NULL && member->state == MEMBER_OPEN;
}

bool seat_is_half_open(const struct world *world, uint32_t host, uint32_t seat)
{
    const uint32_t owner = find_member_owner(world, host, &seat);
    return owner != 0 && offline_is_half_open(world, owner, seat);
}

uint32_t seat_socket(const struct world *world, uint32_t host, uint32_t seat, uint32_t *owner)
{
    const struct member *member = find_member(world, host, seat, owner);
    return member == NULL ? 0 : member->socket;
}

uint32_t seats_all(const struct world *world, uint32_t host)
{
    return count_members_before(world, host, 0);
}

bool seat_check(struct world *world, uint32_t id, const uint64_t *values, struct error *error)
{
    const char *name = string_at(world, (ref)values[CLIENT_JOIN]);
    bool is_unchanged = strcmp(name, parameter_text(world, id, CLIENT_JOIN)) == 0;
    if (name[0] == 0 || is_unchanged)
        return true;
    uint32_t host = component_find(world, name);
    if (host == 0)
        return error_set(error, ERROR_NOTHING_NAMED, CLIENT_JOIN, name);
    return is_host(world, host, id) || error_set(error, ERROR_CLIENT_NO_ROOMS, CLIENT_JOIN, name);
}

void seats_anew(struct world *world, uint32_t changed)
{
    for (uint32_t id = 0; (id = component_next(world, id, KIND_CLIENT)) != 0;) {
        struct client *c = client_of(world, id);
        unsent_deliveries_recount(world, id);
        bool is_affected = parameter_text(world, id, CLIENT_JOIN)[0] != 0 || id == changed;
        if (!is_affected || c->state != CLIENT_RUNNING || !c->is_crowd || c->crowd.is_location)
            continue;
        for (uint32_t number = 1; number <= c->crowd.begun; number++) {
            unsigned state = member_at(world, c, number)->state;
            if (state != MEMBER_OPEN && state != MEMBER_CONNECTING)
                continue;
            member_close(world, id, number);
            member_connect(world, id, number);
        }
    }
}
