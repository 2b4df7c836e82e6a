/* Reads one message of a room: its way, and who got it when. */
#include "lab/screens/room/seen.h"

#include <string.h>
#include "lab/screens/room/words.h"

struct looking {
    const struct model *model;
    const struct room *room;
    const struct room_message *message;
    const struct room_reader *readers;
    uint64_t late_ns;
    uint32_t near, far; /* the sender's server, and the other one that is shown; 0 none */
    uint32_t lanes[ROOM_LANES];
    bool hidden;   /* a guess is open: nothing of what is beyond the sender's server */
    bool no_times; /* nor how long anything took */
};

static const char *say(const struct looking *at, const struct words *word)
{
    return model_say(at->model, word);
}

static const char *name_of(const struct looking *at, uint32_t id)
{
    const struct part *part = look_part_id(&at->model->look, id);
    return part ? part->name : "?";
}

/* "3 ms", since the message was sent. */
static const char *time_of(const struct looking *at, uint64_t time_ns)
{
    uint64_t took_ns = time_ns - at->message->sent_ns;
    uint64_t unit_ns = took_ns < 10 * MS_NS  ? MS_NS / 10
                       : took_ns < SECOND_NS ? MS_NS
                                             : SECOND_NS / 10;
    return at->no_times ? "" : inside_duration((took_ns + unit_ns / 2) / unit_ns * unit_ns);
}

static bool is_well(const struct looking *at, uint32_t i)
{
    return at->readers[i].got_ns && at->readers[i].got_ns < at->late_ns;
}

/* --- the way ---------------------------------------------------------------------------------- */

/* -1: the part has none. */
static int lane_of(const struct looking *at, const struct room_way *way, uint32_t part)
{
    int i = way->count;
    while (--i >= 0 && at->lanes[i] != part)
        ;
    return i;
}

static void add_lane(struct looking *at, struct room_way *way, uint32_t part)
{
    if (!part || lane_of(at, way, part) >= 0 || way->count == ROOM_LANES)
        return;
    at->lanes[way->count] = part;
    way->names[way->count++] = name_of(at, part);
}

static struct hop hop_of(const struct looking *at, const struct room_way *way, uint32_t from,
                         uint32_t to, const char *words)
{
    int first = lane_of(at, way, from), second = lane_of(at, way, to);
    return (struct hop){first > 0 ? first : 0, second > 0 ? second : 0, words, false};
}

static const struct room_server *server_at(const struct room_message *message, uint32_t id)
{
    for (uint32_t i = 0; i < message->server_count; i++)
        if (message->servers[i].id == id)
            return &message->servers[i];
    return NULL;
}

/* From who gave it on to the servers that write to the room. */
static void take_last_hops(const struct looking *at, struct room_way *way)
{
    const struct room_message *message = at->message;
    const struct room_server *near = server_at(message, at->near),
                             *far = server_at(message, at->far);
    uint32_t last = message->bus ? message->bus : at->lanes[way->count > 1 ? way->count - 2 : 0];
    const char *when = message->bus ? time_of(at, message->published_ns) : "";
    if (message->bus && near && near->got_ns)
        way->last[way->last_count++] = hop_of(at, way, message->bus, at->near, when);
    if (!far || (!far->got_ns && message->passed_on && !message->ended))
        return;
    const struct words *why = !message->passed_on    ? WORD_ROOM_NO_BUS
                              : !message->bus        ? WORD_ROOM_UNPUBLISHED
                              : far->bus == BUS_NONE ? WORD_ROOM_NO_SUBSCRIBER
                                                     : WORD_ROOM_SUBSCRIBER_CUT;
    way->last[way->last_count] = hop_of(at, way, last, at->far, far->got_ns ? when : say(at, why));
    way->last[way->last_count++].broken = !far->got_ns;
}

static void take_way(struct looking *at, struct room_way *way)
{
    const struct room_message *message = at->message;
    add_lane(at, way, at->near);
    if (at->hidden)
        return;
    for (uint32_t i = 0; i < message->hop_count; i++)
        if (message->hops[i].to != at->far)
            add_lane(at, way, message->hops[i].to);
    add_lane(at, way, at->far);
    way->far = at->far != 0;
    for (const struct room_hop *hop = message->hops; hop < message->hops + message->hop_count;
         hop++)
        way->hops[way->hop_count++] =
            hop_of(at, way, hop->from, hop->to, time_of(at, hop->time_ns));
    if (message->by)
        take_last_hops(at, way);
}

/* --- people ----------------------------------------------------------------------------------- */

enum { IN, SEAT, STATE, OUT }; /* the arrow of the right side, and of the left */

static void add_both(struct people *people, const struct table_row *row)
{
    memcpy(inside_row(&people->each), row, sizeof *row);
    memcpy(inside_row(&people->folded), row, sizeof *row);
}

static void add_words(struct people *people, enum style style, const char *words)
{
    add_both(people, &(struct table_row){.at[SEAT] = {words, style, .runs_on = true}});
}

static void add_person(struct table *table, bool right, const char *seat, struct entry state,
                       bool got)
{
    struct entry *row = inside_row(table);
    row[SEAT] = seat ? inside_words(STYLE_PLAIN, seat) : state;
    row[SEAT].runs_on = !seat;
    row[STATE] = state;
    row[right ? IN : OUT] = inside_words(STYLE_PLAIN, !got ? NULL : right ? "──>" : "<──────");
}

/* "3 ms", "not yet", "x never". */
static struct entry state_of(const struct looking *at, uint32_t i)
{
    enum room_state state = room_state(at->message, &at->readers[i]);
    if (state == ROOM_NEVER)
        return inside_words(STYLE_GONE, inside_print("x %s", say(at, WORD_ROOM_NEVER)));
    return inside_words(is_well(at, i) ? STYLE_SAFE : STYLE_RISK,
                        state != ROOM_GOT ? say(at, WORD_ROOM_YET)
                        : at->no_times    ? say(at, WORD_ROOM_GOT)
                                          : time_of(at, at->readers[i].got_ns));
}

/* Those of one server among the seats from `first` to before `end`. */
static void take_people(const struct looking *at, struct people *people, bool right,
                        uint32_t server, uint32_t first, uint32_t end)
{
    uint32_t well = 0;
    uint64_t last_ns = 0;
    for (uint32_t i = first; i < end; i++)
        if (at->readers[i].server == server && is_well(at, i)) {
            well++;
            last_ns = last_ns > at->readers[i].got_ns ? last_ns : at->readers[i].got_ns;
        }
    if (well)
        add_person(&people->folded, right, NULL,
                   inside_words(
                       STYLE_SAFE,
                       inside_print(say(at, at->no_times ? WORD_ROOM_MORE_UNTIMED : WORD_ROOM_MORE),
                                    well, time_of(at, last_ns))),
                   true);
    for (uint32_t i = first; i < end; i++) {
        if (at->readers[i].server != server)
            continue;
        const char *seat = inside_print("%u", at->room->seats.first + i);
        add_person(&people->each, right, seat, state_of(at, i), at->readers[i].got_ns);
        if (!is_well(at, i))
            add_person(&people->folded, right, seat, state_of(at, i), at->readers[i].got_ns);
    }
}

static uint32_t count_at(const struct looking *at, uint32_t server, bool got)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < at->room->seats.count; i++)
        count += at->readers[i].server == server && (!got || at->readers[i].got_ns);
    return count;
}

static const char *heading_of(const struct looking *at, uint32_t server)
{
    uint32_t count = count_at(at, server, false);
    return server ? inside_print(say(at, WORD_ROOM_AT), name_of(at, server), count)
                  : inside_print(say(at, WORD_ROOM_NOWHERE), count);
}

/* The people begin in the row in which the message reaches their servers. */
static void take_head(struct people *people, const char *heading, const struct table_row *sender,
                      int hops)
{
    people->each.columns[IN].share.least = people->each.columns[IN].share.wish = sender ? 0 : 3;
    people->each.columns[STATE].share.weight = 1;
    people->each.columns[OUT].right = people->each.tight = true;
    people->folded = people->each;
    add_words(people, STYLE_DIM, heading);
    for (int i = 0; i <= hops; i++)
        add_both(people, sender && i == 0 ? sender : &(struct table_row){0});
}

static void take_sides(const struct looking *at, struct room_seen *seen)
{
    const struct room_message *message = at->message;
    uint32_t all = at->room->seats.count, nowhere = at->near ? count_at(at, 0, false) : 0;
    /* All are at one server, and it writes to them by itself: they stand on both sides of it. */
    bool alone = at->near && !message->hop_count && count_at(at, at->near, false) == all;
    const struct table_row sender = {
        .at[SEAT] = {inside_print("%u", at->room->seats.first + message->sender),
                     .style = STYLE_STRONG},
        .at[STATE] = {say(at, WORD_ROOM_SENDS), .style = STYLE_STRONG},
        .at[OUT].words = message->by ? "──────>" : NULL};
    take_head(&seen->left, heading_of(at, at->near), &sender, seen->way.hop_count);
    take_people(at, &seen->left, false, at->near, 0, alone ? (all + 1) / 2 : all);
    if (at->hidden)
        return;
    for (uint32_t i = 0; i < message->server_count; i++) {
        uint32_t id = message->servers[i].id, count = count_at(at, id, false);
        if (count && id != at->near && id != at->far)
            add_words(&seen->left, count_at(at, id, true) == count ? STYLE_SAFE : STYLE_RISK,
                      inside_print("%s  %u/%u", name_of(at, id), count_at(at, id, true), count));
    }
    take_head(&seen->right, at->far || nowhere ? heading_of(at, at->far) : "", NULL,
              seen->way.hop_count);
    if (at->far || alone)
        take_people(at, &seen->right, true, alone ? at->near : at->far, alone ? (all + 1) / 2 : 0,
                    all);
    if (at->far && nowhere)
        add_words(&seen->right, STYLE_DIM, heading_of(at, 0));
    if (nowhere)
        take_people(at, &seen->right, true, 0, 0, all);
    seen->way.alone = alone;
}

/* --- below it --------------------------------------------------------------------------------- */

/* How many got it, why the others did not, and "before   62: 5/10   61: 5/10". */
static void take_sum(const struct looking *at, struct room_seen *seen)
{
    const struct room *room = at->room;
    struct room_told told[ROOM_TOLD];
    uint32_t chosen = room_chosen(room), all = room->seats.count;
    uint32_t count =
        room_tell(room, model_world(at->model), chosen, at->model->language, told, ROOM_TOLD);
    seen->got.number = inside_exact(at->message->got);
    seen->got.unit = (struct phrase){
        inside_print(tr(seen->stage->model->language, "of %u got it", "명 받음 (%u명 중)"), all),
        at->message->got < all ? STYLE_RISK : STYLE_SAFE};
    for (uint32_t i = 0; i < count; i++)
        seen->told.words = inside_below(seen->told.words, inside_print("%s", told[i].words));
    if (at->message->bus && at->message->got < all)
        seen->told.words =
            inside_below(seen->told.words,
                         inside_print(say(at, WORD_ROOM_PUBLISHED), name_of(at, at->message->bus),
                                      at->message->subscribers));
    if (chosen)
        inside_add(&seen->earlier, STYLE_DIM, say(at, WORD_ROOM_EARLIER));
    while (chosen-- > 0)
        inside_add(&seen->earlier, STYLE_PLAIN,
                   inside_print("   %u%s: %u/%u",
                                room->seats.first + room_message_at(room, chosen)->sender,
                                say(at, WORD_ROOM_SEAT), room_message_at(room, chosen)->got, all));
}

static void take_hiding(struct looking *at)
{
    static const char *const delays[] = {"latency_p50", "latency_p99", "last_latency_p99"};
    const struct look *look = &at->model->look;
    const struct part *client = look_part_id(look, at->room->client);
    at->hidden = !client || client->hides;
    for (uint32_t i = 0; i < at->message->server_count; i++) {
        const struct part *server = look_part_id(look, at->message->servers[i].id);
        at->hidden = at->hidden || (server && server->hides);
    }
    for (size_t i = 0; i < sizeof delays / sizeof *delays; i++) {
        const struct figure *figure = look_figure_of(look, client, delays[i]);
        at->no_times = at->no_times || (figure && figure->hidden);
    }
}

/* The other server that is shown: the first at which somebody lacks the message. */
static uint32_t far_server(const struct looking *at)
{
    uint32_t any = 0;
    for (uint32_t i = 0; i < at->room->seats.count; i++) {
        uint32_t server = at->readers[i].server;
        if (!server || server == at->near)
            continue;
        if (!at->hidden && !is_well(at, i))
            return server;
        any = any ? any : server;
    }
    return any;
}

void room_look(const struct model *model, struct room_seen *seen)
{
    const struct room *room = &model->room;
    struct looking at = {.model = model, .room = room};
    *seen = (struct room_seen){.stage = inside_take(model)};
    if (room->messages)
        seen->heading = inside_print(say(&at, WORD_ROOM_SILENT), room->number + 1, room->rooms);
    if (!room->messages || !room->count)
        return;
    at.message = room_message_at(room, room_chosen(room));
    at.readers = room_readers(room, room_chosen(room));
    at.late_ns = room_late_ns(at.message, at.readers, room->seats.count);
    at.near = at.message->by ? at.message->by : at.readers[at.message->sender].server;
    take_hiding(&at);
    at.far = far_server(&at);
    seen->heading = inside_print(say(&at, WORD_ROOM_HEADING), room->number + 1, room->rooms,
                                 (unsigned long long)room->seats.first + at.message->sender);
    if (at.hidden)
        seen->told = (struct phrase){say(&at, WORD_SHOWN_AFTER_GUESS), STYLE_GUESS};
    else
        take_sum(&at, seen);
    if (at.hidden && !at.far)
        return;
    take_way(&at, &seen->way);
    take_sides(&at, seen);
}
