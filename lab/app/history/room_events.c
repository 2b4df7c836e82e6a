/* Follows the messages of a chat room through the world's trace records. */
#include <string.h>

#include "lab/app/history/rooms.h"
#include "sim/client/room_view.h"

static uint32_t room_ring_index(const struct room *room, uint32_t i)
{
    return (room->first + i) % room->limit;
}

struct room_message *room_message_at(const struct room *room, uint32_t i)
{
    return &room->messages[room_ring_index(room, i)];
}

struct room_reader *room_readers(const struct room *room, uint32_t i)
{
    return &room->readers[(size_t)room_ring_index(room, i) * room->size];
}

/* Returns the index of the newest message with this number, or room->count without one. */
static uint32_t room_find_message(const struct room *room, uint64_t number)
{
    for (uint32_t i = room->count; i-- > 0;)
        if (room_message_at(room, i)->number == number)
            return i;
    return room->count;
}

static struct room_server *find_or_add_server(struct room_message *message, uint32_t id)
{
    for (uint32_t i = 0; i < message->server_count; i++)
        if (message->servers[i].id == id)
            return &message->servers[i];
    if (id == 0 || message->server_count == ROOM_SERVERS)
        return NULL;
    message->servers[message->server_count] = (struct room_server){.id = id};
    return &message->servers[message->server_count++];
}

static void room_update_bus_states(const struct world *world, struct room_message *message)
{
    for (uint32_t i = 0; i < message->server_count; i++)
        message->servers[i].bus = server_bus_now(world, message->servers[i].id);
}

static void room_on_message_sent(struct room *room, const struct world *world,
                                 const struct record *record)
{
    uint64_t member_index = record->b - room->seats.first;
    if (record->b < room->seats.first || member_index >= room->seats.count)
        return;
    if (room->count == room->limit) {
        room->first = (room->first + 1) % room->limit;
        room->count--;
    }
    struct room_message *message = &room->messages[room_ring_index(room, room->count)];
    struct room_reader *readers = room_readers(room, room->count++);
    *message = (struct room_message){
        .number = record->a, .sent_ns = record->time_ns, .sender = (uint32_t)member_index};
    memset(readers, 0, room->size * sizeof *readers);
    for (uint32_t i = 0; i < room->seats.count; i++) {
        readers[i].waits = true;
        readers[i].server = room_view_server(world, room->client, room->seats.first + i);
        find_or_add_server(message, readers[i].server);
    }
    room_update_bus_states(world, message);
}

static void room_on_message_delivered(struct room *room, const struct world *world,
                                      const struct record *record)
{
    uint64_t member_index = record->b - room->seats.first;
    uint32_t i = record->b < room->seats.first || member_index >= room->seats.count
                     ? room->count
                     : room_find_message(room, record->a);
    struct room_reader *reader = i == room->count ? NULL : &room_readers(room, i)[member_index];
    if (!reader || reader->got_ns)
        return;
    reader->got_ns = record->time_ns;
    reader->again = room_view_was_retransmitted(world, room->client, (uint32_t)record->b);
    room->messages[room_ring_index(room, i)].got++;
}

/* A message of another client, or another room, may have the same number. */
static bool room_owns_client(const struct room *room, const struct world *world, uint64_t client)
{
    return client && component_at(world, (uint32_t)client)->kind == KIND_CLIENT &&
           room_view_host(world, (uint32_t)client) == room->client;
}

/* Returns true if this component has received the message and so can forward it. */
static bool message_reached_component(const struct room_message *message, uint64_t id)
{
    for (uint32_t i = 0; i < message->hop_count; i++)
        if (message->hops[i].to == id)
            return true;
    return id && message->by == id;
}

static void add_hop(struct room_message *message, const struct record *record, uint64_t from,
                    uint64_t to)
{
    if (message->hop_count < ROOM_HOPS && !message_reached_component(message, to))
        message->hops[message->hop_count++] = (struct room_hop){
            .from = (uint32_t)from, .to = (uint32_t)to, .time_ns = record->time_ns};
}

/* Records the message's hops from the first server to the message bus. */
static void room_on_message_hop(struct room_message *message, const struct world *world,
                                const struct record *record)
{
    switch (record->what) {
    case TRACE_CALLED:
        if (message->passed_on && !message->ended && !message->bus &&
            message_reached_component(message, record->who))
            add_hop(message, record, record->who, record->b);
        break;
    case TRACE_REQUEST_GOT: /* The request came through a balancer. */
        if (message_reached_component(message, record->b) && record->b != message->by &&
            !message->bus)
            add_hop(message, record, record->b, record->who);
        break;
    case TRACE_CALL_FAILED:
        if (!message_reached_component(message, record->who) || message->failed)
            break;
        message->failed = record->who;
        message->timed_out = record->b == REFUSED_TIMED_OUT;
        break;
    case TRACE_PUBLISHED:
        if (message->bus || !message_reached_component(message, record->who))
            break;
        message->bus = record->who;
        message->published_ns = record->time_ns;
        message->subscribers = (uint32_t)record->b;
        room_update_bus_states(world, message);
        break;
    default:
        break;
    }
}

static void room_on_message_dropped(struct room *room, uint32_t i, const struct record *record)
{
    uint64_t member_index = record->b - room->seats.first;
    struct room_reader *reader =
        member_index < room->seats.count ? &room_readers(room, i)[member_index] : NULL;
    if (reader && reader->server == record->who)
        reader->dropped = true;
}

/* A server has received the message. It either writes the message to the room, or forwards it
 * and waits for the message bus. */
static void room_on_server_received(struct room *room, const struct world *world, uint32_t i,
                                    const struct record *record)
{
    struct room_message *message = &room->messages[room_ring_index(room, i)];
    if (!room_owns_client(room, world, record->b))
        return;
    if (record->what == TRACE_MESSAGE_GOT) {
        message->by = record->who;
        message->passed_on = server_passes_on(world, record->who);
    }
    struct room_server *server = find_or_add_server(message, record->who);
    if (server && !server->got_ns && (record->what == TRACE_BUS_HEARD || !message->passed_on))
        server->got_ns = record->time_ns;
}

/* Readers that lack the message may have been waiting for this component to resume. */
static void room_on_process_resumed(struct room *room, const struct record *record)
{
    for (uint32_t i = 0; i < room->count; i++) {
        struct room_message *message = &room->messages[room_ring_index(room, i)];
        bool is_on_path = message_reached_component(message, record->who);
        for (uint32_t k = 0; k < message->server_count; k++)
            is_on_path = is_on_path || message->servers[k].id == record->who;
        if (!is_on_path || message->got == room->seats.count)
            continue;
        message->stood = record->who;
        message->stood_ns = record->time_ns;
    }
}

void room_hear(struct room *room, const struct world *world, const struct record *record)
{
    switch (record->what) {
    case TRACE_RESUMED:
        room_on_process_resumed(room, record);
        return;
    case TRACE_MESSAGE_SENT:
        if (record->who == room->client)
            room_on_message_sent(room, world, record);
        return;
    case TRACE_MESSAGE_DELIVERED:
    case TRACE_MESSAGE_RECOVERED:
        if (record->who == room->client)
            room_on_message_delivered(room, world, record);
        return;
    case TRACE_MESSAGE_ENDED:
    case TRACE_MESSAGE_GOT:
    case TRACE_BUS_HEARD:
    case TRACE_MESSAGE_DROPPED:
    case TRACE_CALLED:
    case TRACE_REQUEST_GOT:
    case TRACE_CALL_FAILED:
    case TRACE_PUBLISHED:
        break;
    default:
        return;
    }
    uint32_t i = room_find_message(room, record->a);
    if (i == room->count)
        return;
    if (record->what == TRACE_MESSAGE_ENDED)
        room->messages[room_ring_index(room, i)].ended |= record->who == room->client;
    else if (record->what == TRACE_MESSAGE_GOT || record->what == TRACE_BUS_HEARD)
        room_on_server_received(room, world, i, record);
    else if (record->what == TRACE_MESSAGE_DROPPED)
        room_on_message_dropped(room, i, record);
    else
        room_on_message_hop(&room->messages[room_ring_index(room, i)], world, record);
}
