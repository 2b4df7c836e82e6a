/* `view: phones`: the people of one room at their servers, and who got its last message. */
#include "lab/app/pictures/crowd.h"

/* Those of the room who are at one server. */
struct seated {
    struct phone all[SIGHT_SEATS];
    struct phones phones;
    int has[SEAT_GOT + 1];
};

static struct phone phone_of(const struct room_sight *room, uint32_t seat, bool hidden)
{
    if (hidden)
        return (struct phone){NULL, FILL_HIDDEN};
    if (!room->said_ns)
        return (struct phone){NULL, FILL_OVER};
    if (room->has[seat] == SEAT_GOT)
        return (struct phone){"hi!", seat == room->sender ? FILL_MOVES : FILL_SAFE};
    return room->has[seat] == SEAT_WAITS ? (struct phone){NULL, FILL_WAITS}
                                         : (struct phone){"x", FILL_GONE};
}

static struct phrase seated_words(struct stage *stage, const struct seated *seated, bool said)
{
    int got = seated->has[SEAT_GOT], nothing = seated->has[SEAT_NOTHING];
    if (!said || !seated->phones.count)
        return (struct phrase){
            crowd_words(stage, "%s of the room", "이 방의 %s명", seated->phones.count), STYLE_DIM};
    if (nothing)
        return (struct phrase){crowd_words(stage, "%s got nothing", "%s명은 못 받음", nothing),
                               STYLE_GONE};
    if (seated->has[SEAT_WAITS])
        return (struct phrase){
            crowd_words(stage, "%s waiting for it", "%s명이 기다림", seated->has[SEAT_WAITS]),
            STYLE_RISK};
    return (struct phrase){crowd_words(stage, "%s got it", "%s명이 받음", got), STYLE_SAFE};
}

static void seated_take(struct stage *stage, const struct room_sight *room, uint32_t server,
                        bool hidden, struct seated *seated, struct framed *frame)
{
    *seated = (struct seated){.phones = {seated->all, 0}};
    for (uint32_t seat = 0; seat < room->seats; seat++) {
        if (room->servers[seat] != server)
            continue;
        seated->all[seated->phones.count++] = phone_of(room, seat, hidden);
        seated->has[room->has[seat]]++;
    }
    if (frame->tank.most)
        return;
    frame->tank.lines[0] = seated_words(stage, seated, room->said_ns && !hidden);
    frame->draw = phones_draw;
    frame->what = &seated->phones;
}

/* --- between the servers ---------------------------------------------------------------------- */

static const struct part *bus_of(const struct look *look, const struct hall *hall)
{
    for (int i = 0; i < hall->count; i++)
        for (uint32_t k = 0; k < look->call_count; k++) {
            const struct part *to = look_part_id(look, look->calls[k].to);
            if (look->calls[k].from == hall->servers[i]->id && to && to->kind == KIND_STORE &&
                look_setting(look, hall->servers[i], "bus"))
                return to;
        }
    return NULL;
}

/* Dots run from the sender's side to the other one. */
static void bus_take(struct stage *stage, unsigned side, const struct part *bus, bool from_right,
                     struct hall *hall)
{
    bool dead = stage_is_dead(stage, side, bus), said = stage->looks[side]->crowd.room.said_ns;
    struct tank *tank = &hall->middle.tank;
    *tank = crowd_tank(stage, side, bus, "Redis");
    tank->lines[0] =
        dead ? (struct phrase){tank->state, STYLE_GONE} : (struct phrase){"Pub/Sub", STYLE_PLAIN};
    tank->state = NULL;
    tank->fill = FILL_GONE;
    tank->amount = tank->most = !bus->up;
    for (int i = 0; i < 2; i++) {
        hall->wires[i].flows = said;
        hall->wires[i].fails = dead && said;
        hall->wires[i].back = dead ? i == 1 : from_right;
    }
}

/* Without a bus: the way that a message would have to take to those who got nothing. */
static void way_take(struct stage *stage, const struct seated *seated, bool from_right,
                     struct hall *hall)
{
    for (int i = 0; i < hall->count; i++)
        if (seated[i].has[SEAT_NOTHING] && (i > (hall->count - 1) / 2) != from_right)
            hall->wires[0] = (struct wire){.flows = true,
                                           .back = from_right,
                                           .fails = true,
                                           .beat = stage->beat,
                                           .below = tr(stage->model->language, "no way", "길 없음"),
                                           .words = STYLE_GONE};
}

static struct phrase room_words(struct stage *stage, const struct room_sight *room)
{
    int away = 0;
    for (uint32_t seat = 0; seat < room->seats; seat++)
        away += room->servers[seat] == 0;
    if (away && (room->said_ns || away < (int)room->seats))
        return (struct phrase){
            crowd_words(stage, "%s of the room: not connected", "이 방의 %s명은 연결 없음", away),
            STYLE_RISK};
    return (struct phrase){crowd_words(stage, "one room of %s, and its last message",
                                       "방 %s개 중 하나와 그 방의 마지막 메시지", room->rooms),
                           STYLE_DIM};
}

static void hall_of(struct canvas *canvas, const void *what)
{
    hall_draw(what, canvas);
}

static void draw(struct stage *stage, unsigned side, struct canvas *canvas)
{
    const struct look *look = stage->looks[side];
    const struct room_sight *room = &look->crowd.room;
    const struct part *crowd = crowd_of(stage, side);
    struct hall hall;
    struct seated seated[HALL_SERVERS];
    if (!crowd || !room->seats || !hall_take(stage, side, &hall)) {
        picture_parts.draw(stage, side, canvas);
        return;
    }
    bool hidden = crowd_hides(look, crowd, "availability") || crowd_hides(look, crowd, "missed");
    bool from_right = false, reached = false;
    for (int i = 0; i < hall.count; i++) {
        seated_take(stage, room, hall.servers[i]->id, hidden, &seated[i], &hall.frames[i]);
        reached = reached || seated[i].has[SEAT_GOT];
        if (room->sender < room->seats && room->servers[room->sender] == hall.servers[i]->id)
            from_right = i > (hall.count - 1) / 2;
    }
    const struct part *bus = bus_of(look, &hall);
    if (bus)
        bus_take(stage, side, bus, from_right, &hall);
    else if (reached && !hidden)
        way_take(stage, seated, from_right, &hall);
    const struct phrase words = room_words(stage, room);
    const struct box boxes[] = {{0},
                                {.rows = {6, 0, 1}, .draw = hall_of, .what = &hall},
                                {.rank = 1, .rows = {1, 0, 0}, .draw = text_draw, .what = &words}};
    boxes_draw(boxes, 3, canvas);
}

static bool count(struct stage *stage, unsigned side, struct tally *tally)
{
    if (crowd_count(stage, side, "availability", tally)) {
        tally->fill = FILL_SAFE;
        tally->words = tr(stage->model->language, "get a message, in all rooms", "도착 (모든 방)");
        return true;
    }
    if (!crowd_count(stage, side, "missed", tally))
        return false;
    tally->fill = tally->number ? FILL_GONE : FILL_MOVES;
    tally->words =
        tr(stage->model->language, "never arrived, in all rooms", "도착 못 함 (모든 방)");
    return true;
}

const struct picture picture_phones = {.name = "phones", .draw = draw, .count = count};
