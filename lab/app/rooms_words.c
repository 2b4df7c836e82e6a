/* What is said of a message of a room: who misses it or got it late, and why. */
#include <stdio.h>

#include "lab/app/rooms.h"
#include "sim/client/heard.h"

#define SEATS_NAMED 5u /* of more their number is said */
#define LATE_NS     (20 * MS_NS)
#define LATE_TIMES  5

enum room_state room_state(const struct room_message *message, const struct room_reader *reader)
{
    if (reader->got_ns)
        return ROOM_GOT;
    bool on_bus = message->passed_on && !message->ended;
    return reader->waits || on_bus ? ROOM_NOT_YET : ROOM_NEVER;
}

uint64_t room_late_ns(const struct room_message *message, const struct room_reader *readers,
                      uint32_t count)
{
    uint64_t first_ns = TIME_NEVER;
    for (uint32_t i = 0; i < count; i++)
        if (readers[i].got_ns && readers[i].got_ns - message->sent_ns < first_ns)
            first_ns = readers[i].got_ns - message->sent_ns;
    if (first_ns == TIME_NEVER)
        return TIME_NEVER;
    uint64_t late_ns = LATE_TIMES * first_ns;
    return message->sent_ns + (late_ns > LATE_NS ? late_ns : LATE_NS);
}

/* --- causes ----------------------------------------------------------------------------------- */

static const struct room_server *server_at(const struct room_message *message, uint32_t id)
{
    for (uint32_t i = 0; i < message->server_count; i++)
        if (message->servers[i].id == id)
            return &message->servers[i];
    return NULL;
}

static bool is_paused(const struct world *world, uint32_t id)
{
    return id && component_at(world, id)->paused;
}

/* A sentence about a part: its word, and the part in it; 0 none. */
struct cause {
    const struct words *word;
    uint32_t part;
};

static struct cause never_had(const struct room_message *message, const struct room_server *server)
{
    if (!message->by)
        return (struct cause){WORD_ROOM_NOT_READ, 0};
    if (!message->passed_on)
        return (struct cause){WORD_ROOM_NO_BUS_AT, message->by};
    if (!message->bus && message->failed)
        return (struct cause){message->timed_out ? WORD_ROOM_BUS_SILENT : WORD_ROOM_BUS_AWAY,
                              message->failed};
    if (!message->bus)
        return (struct cause){WORD_ROOM_NO_WAY, message->by};
    if (server->bus == BUS_HEARS)
        return (struct cause){WORD_ROOM_BUS_BROKE, server->id};
    return (struct cause){server->bus == BUS_AWAY ? WORD_ROOM_LOST_BUS : WORD_ROOM_NOT_SUBSCRIBED,
                          server->id};
}

/* Of one that has not got it yet. */
static struct cause waits_for(const struct world *world, const struct room *room,
                              const struct room_message *message, const struct room_reader *reader,
                              uint32_t seat)
{
    uint32_t paused = is_paused(world, reader->server) ? reader->server
                      : is_paused(world, message->by)  ? message->by
                                                       : 0;
    for (uint32_t i = 0; i < message->hop_count && !paused; i++)
        paused = is_paused(world, message->hops[i].to) ? message->hops[i].to : 0;
    if (paused)
        return (struct cause){WORD_ROOM_PAUSED, paused};
    bool unread = heard_unread(world, room->client, seat);
    return (struct cause){unread ? WORD_ROOM_UNREAD : WORD_ROOM_ON_ITS_WAY, 0};
}

static struct cause cause_of(const struct world *world, const struct room *room,
                             const struct room_message *message, const struct room_reader *reader,
                             uint32_t seat)
{
    const struct room_server *server = server_at(message, reader->server);
    enum room_state state = room_state(message, reader);
    if (state == ROOM_GOT && message->stood && reader->got_ns >= message->stood_ns)
        return (struct cause){WORD_ROOM_STOOD, message->stood};
    if (state == ROOM_GOT)
        return (struct cause){reader->again ? WORD_ROOM_SENT_AGAIN : WORD_ROOM_LATE, 0};
    if (state == ROOM_NOT_YET)
        return waits_for(world, room, message, reader, seat);
    if (!server)
        return (struct cause){WORD_ROOM_UNCONNECTED, 0};
    if (message->failed && !message->passed_on && !message->got)
        return (struct cause){WORD_ROOM_CALL_FAILED, message->failed};
    if (reader->dropped)
        return (struct cause){WORD_ROOM_DROPPED, server->id};
    return server->got_ns ? (struct cause){WORD_ROOM_CONNECTION_ENDED, 0}
                          : never_had(message, server);
}

/* --- sentences -------------------------------------------------------------------------------- */

/* Those of the room to whom the same happened. */
struct group {
    struct cause cause;
    uint32_t count;
    uint64_t seats[SEATS_NAMED];
};

/* "62, 64, 66", of many "1,000". */
static void who_add(struct text *to, const struct group *group, enum language language)
{
    if (group->count > SEATS_NAMED) {
        text_add_grouped(to, group->count);
        text_add(to, word_in(language, WORD_ROOM_PEOPLE));
        return;
    }
    for (uint32_t i = 0; i < group->count; i++) {
        text_add(to, i ? ", " : "");
        text_add_u64(to, group->seats[i]);
    }
    text_add(to, word_in(language, WORD_ROOM_SEAT));
}

static void tell(struct room_told *told, const struct world *world, const struct group *group,
                 enum language language)
{
    const char *name = group->cause.part ? component_at(world, group->cause.part)->name : "";
    char words[200], who[80];
    struct text text = TEXT(who);
    text_clear(&text);
    who_add(&text, group, language);
    snprintf(words, sizeof words, word_in(language, group->cause.word), name);
    snprintf(told->words, sizeof told->words, "%s: %s", who, words);
}

uint32_t room_tell(const struct room *room, const struct world *world, uint32_t at,
                   enum language language, struct room_told *told, uint32_t limit)
{
    const struct room_message *message = room_message_at(room, at);
    const struct room_reader *readers = room_readers(room, at);
    uint64_t late_ns = room_late_ns(message, readers, room->seats.count);
    struct group groups[ROOM_TOLD];
    uint32_t count = 0;
    for (uint32_t i = 0; i < room->seats.count; i++) {
        if (readers[i].got_ns && readers[i].got_ns < late_ns)
            continue;
        const struct cause cause =
            cause_of(world, room, message, &readers[i], room->seats.first + i);
        uint32_t k = 0;
        while (k < count &&
               (groups[k].cause.word != cause.word || groups[k].cause.part != cause.part))
            k++;
        if (k == ROOM_TOLD || k == limit)
            continue;
        if (k == count)
            groups[count++] = (struct group){.cause = cause};
        if (groups[k].count < SEATS_NAMED)
            groups[k].seats[groups[k].count] = room->seats.first + i;
        groups[k].count++;
    }
    for (uint32_t k = 0; k < count; k++)
        tell(&told[k], world, &groups[k], language);
    return count;
}
