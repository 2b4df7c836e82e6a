/* The room that is seen: which one, which message of it, and hearing it again after a way back. */
#include "lab/app/history/rooms.h"

#include <stdlib.h>
#include <string.h>

#include "lab/app/model/screens.h"
#include "lab/app/model/variants.h"
#include "sim/client/client.h"
#include "sim/client/room_view.h"
#include "sim/sql/history_view.h"

#define BEFORE_NS      (3 * SECOND_NS)
#define SILENT_NS      (30 * SECOND_NS) /* so far back a first message is looked for */
#define BEFORE_MOST_NS (600 * SECOND_NS)
#define MESSAGES_MOST  256u
#define MESSAGES_LEAST 4u
#define READERS_MOST   500000u /* of all messages that are kept */

struct room *room_of(const struct model *model)
{
    static const struct state_type type = {sizeof(struct room)};
    return model_state(model, &type);
}

static bool talks_in_rooms(const struct world *world, uint32_t client)
{
    return component_at(world, client)->kind == KIND_CLIENT &&
           parameter_get(world, client, CLIENT_OP) == CLIENT_OP_WS;
}

bool rooms_exist(const struct model *model)
{
    const struct part *part = look_part(&model->look, model->selected);
    return model->session && part && part->stays && talks_in_rooms(model_world(model), part->id);
}

void rooms_heard(struct model *model, const struct world *world, const struct record *record)
{
    if (room_of(model)->messages)
        room_hear(room_of(model), world, record);
}

static void hear_again(void *user, struct world *world, const struct record *record)
{
    room_hear(user, world, record);
}

/* --- room for its messages -------------------------------------------------------------------- */

static void forget(struct room *room)
{
    free(room->messages);
    free(room->readers);
    room->messages = NULL;
    room->readers = NULL;
    room->first = room->count = room->limit = 0;
}

/* The larger the room, the fewer of its messages are kept. */
static void make(struct room *room)
{
    uint32_t limit = READERS_MOST / (room->size + 1);
    limit = limit > MESSAGES_MOST ? MESSAGES_MOST : limit < MESSAGES_LEAST ? MESSAGES_LEAST : limit;
    room->messages = calloc(limit, sizeof *room->messages);
    room->readers = calloc((size_t)limit * room->size, sizeof *room->readers);
    room->limit = limit;
    room->stale = true;
    if (!room->messages || !room->readers)
        forget(room);
}

/* The size of the rooms and their number may have been set anew. */
static void take_sizes(struct model *model, struct room *room)
{
    struct world *world = model_world(model);
    uint32_t all = room_view_seat_count(world, room->client);
    uint32_t size = room_view_room_of_seat(world, room->client, 1).count;
    size = size ? size : 1;
    if (size != room->size)
        forget(room);
    room->size = size;
    room->rooms = all ? (all + size - 1) / size : 1;
    if (room->number >= room->rooms)
        room->number = room->rooms - 1;
    struct ws_room seats = room_view_room_of_seat(world, room->client, room->number * size + 1);
    room->stale =
        room->stale || seats.first != room->seats.first || seats.count != room->seats.count;
    room->seats = seats;
}

/* --- looking ---------------------------------------------------------------------------------- */

/* Is it seen, and still there? */
static bool is_seen(struct model *model)
{
    return screen_records(model, RECORDS_ROOM) && room_of(model)->client &&
           component_at(model_world(model), room_of(model)->client)->kind == KIND_CLIENT;
}

/* Reads earlier records.  True: there are still earlier ones. */
static bool hear_past(struct model *model)
{
    struct room *room = room_of(model);
    const struct variant *of = session_variant(model->session, twins_focus(model));
    uint64_t now_ns = of->world->now_ns, start_ns = history_start(of->history);
    uint64_t from_ns = now_ns > start_ns + room->before_ns ? now_ns - room->before_ns : start_ns;
    room->first = room->count = 0;
    room->stale = !history_replay(of->history, of->world, from_ns, hear_again, room);
    return !room->stale && from_ns > start_ns && room->before_ns < BEFORE_MOST_NS;
}

uint32_t room_chosen(const struct room *room)
{
    for (uint32_t i = 0; room->chosen && i < room->count; i++)
        if (room_message_at(room, i)->number == room->chosen)
            return i;
    return room->count ? room->count - 1 : 0;
}

static void take_receipts(const struct world *world, const struct room *room, uint32_t at)
{
    struct room_message *message = room_message_at(room, at);
    message->has_history =
        history_message(world, ws_client_key(world, room->client), message->number) != 0;
    message->is_stored = history_is_stored(world, room->client, message->number);
    for (uint32_t i = 0; message->has_history && i < room->seats.count; i++) {
        const struct history_receipt receipt =
            history_receipt_of(world, room->client, message->number, room->seats.first + i);
        room_readers(room, at)[i].source = receipt.recovered_by;
        room_readers(room, at)[i].duplicates = receipt.duplicates;
        message->id = receipt.id;
        message->resends = receipt.resends;
    }
}

/* Whether more of the room may get the message is asked of the world as it is now. */
static void take_waits(struct model *model)
{
    struct room *room = room_of(model);
    uint32_t at = room_chosen(room);
    bool *waits = at < room->count ? calloc(room->size, sizeof *waits) : NULL;
    if (!waits)
        return;
    const struct room_message *message = room_message_at(room, at);
    if (message->got < room->seats.count)
        room_view_mark_pending(model_world(model), room->client, message->number, room->seats,
                               waits);
    for (uint32_t i = 0; i < room->seats.count; i++)
        room_readers(room, at)[i].waits = waits[i];
    free(waits);
    take_receipts(model_world(model), room, at);
}

void rooms_look(struct model *model)
{
    struct room *room = room_of(model);
    if (!is_seen(model)) {
        forget(room);
        return;
    }
    take_sizes(model, room);
    if (!room->messages)
        make(room);
    if (!room->messages)
        return;
    bool more = room->stale && hear_past(model);
    while (more && room->count == 0 && room->before_ns < SILENT_NS) {
        room->before_ns *= 2;
        more = hear_past(model);
    }
    take_waits(model);
}

void rooms_went_back(struct model *model)
{
    room_of(model)->stale = true;
}

void rooms_close(struct model *model)
{
    forget(room_of(model));
    memset(room_of(model), 0, sizeof *room_of(model));
}

void rooms_open(struct model *model)
{
    rooms_close(model);
    const struct world *world = model_world(model);
    uint32_t client = look_part(&model->look, model->selected)->id;
    room_of(model)->client = room_view_host(world, client);
    uint32_t size = room_view_room_of_seat(world, room_of(model)->client, 1).count;
    room_of(model)->number = size ? (room_view_first_seat(world, client) - 1) / size : 0;
    room_of(model)->before_ns = BEFORE_NS;
    rooms_look(model);
}

/* --- keys ------------------------------------------------------------------------------------- */

void rooms_step(struct model *model, int by)
{
    struct room *room = room_of(model);
    room->number = step_within(room->number, by, room->rooms ? room->rooms - 1 : 0);
    room->chosen = 0;
    room->before_ns = BEFORE_NS;
    rooms_look(model);
    model->redraw = true;
}

/* An older one is looked for further back, unless the ring is full of newer ones. */
void rooms_message_before(struct model *model)
{
    struct room *room = room_of(model);
    uint32_t at = room_chosen(room);
    if (!room->messages || room->count == 0)
        return;
    uint64_t shown = room_message_at(room, at)->number;
    for (bool more = true; at == 0 && more && room->count < room->limit;) {
        room->chosen = shown;
        room->before_ns *= 2;
        more = hear_past(model);
        at = room_chosen(room);
    }
    if (at > 0)
        room->chosen = room_message_at(room, at - 1)->number;
    take_waits(model);
    model->redraw = true;
}

/* After the newest one comes whatever is said next. */
void rooms_message_after(struct model *model)
{
    struct room *room = room_of(model);
    uint32_t at = room_chosen(room);
    if (!room->messages || room->count == 0)
        return;
    room->chosen = at + 2 < room->count ? room_message_at(room, at + 1)->number : 0;
    take_waits(model);
    model->redraw = true;
}
