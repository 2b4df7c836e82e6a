/*
 * Ways: one direction between two machines, as a packet sees it.  See way.h.
 */
#include "sim/net/way.h"

#include "sim/net/wire.h"

#define FIRST_BUCKETS 64u
#define LOSS_ONE      (100 * PERCENT_ONE)

/* --- finding ---------------------------------------------------------------------------- */

static uint32_t *bucket_of(const struct world *world, uint32_t from, uint32_t to)
{
    const struct network_state *state = component_state(world, world->network);
    uint32_t *buckets = arena_at(&world->region, state->buckets);
    uint64_t mixed = ((uint64_t)from << 32 | to) * 0x9e3779b97f4a7c15ull;
    return buckets + (mixed >> 32 & (state->bucket_count - 1));
}

uint32_t way_find(const struct world *world, uint32_t from, uint32_t to)
{
    const struct network_state *state = component_state(world, world->network);
    if (state->bucket_count == 0)
        return 0;
    uint32_t index = *bucket_of(world, from, to);
    while (index != 0) {
        const struct way *way = way_at(world, index);
        if (way->from == from && way->to == to)
            return index;
        index = way->next;
    }
    return 0;
}

/* Twice the buckets once there are as many ways; false when the region is full. */
static bool buckets_grow(struct world *world)
{
    struct network_state *state = component_state(world, world->network);
    uint32_t old_count = state->bucket_count;
    if (old_count != 0 && world->links.count <= old_count)
        return true;
    uint32_t count = old_count == 0 ? FIRST_BUCKETS : old_count * 2;
    ref buckets = arena_take(&world->region, (uint64_t)count * sizeof(uint32_t));
    if (buckets == 0)
        return false;
    arena_give(&world->region, state->buckets, (uint64_t)old_count * sizeof(uint32_t));
    state->buckets = buckets;
    state->bucket_count = count;
    for (uint32_t i = 1; i < world->links.count; i++) {
        struct way *way = way_at(world, i);
        uint32_t *bucket = bucket_of(world, way->from, way->to);
        way->next = *bucket;
        *bucket = i;
    }
    return true;
}

static void streams_start(const struct world *world, struct way *way)
{
    char buffer[2 * NAME_BYTES + 4];
    struct text name = TEXT(buffer);
    text_add(&name, component_at(world, way->from)->name);
    text_add(&name, "->");
    text_add(&name, component_at(world, way->to)->name);
    way->loss = stream_of(world->seed, buffer, "loss");
    way->jitter = stream_of(world->seed, buffer, "jitter");
}

bool way_is_machine_isolated(const struct world *world, uint32_t machine)
{
    uint32_t cut_count = 0;
    for (uint32_t other = 0; (other = component_next(world, other, KIND_MACHINE)) != 0;) {
        if (other == machine)
            continue;
        if (!way_is_cut(world, machine, other))
            return false;
        cut_count++;
    }
    return cut_count > 1;
}

uint32_t way_need(struct world *world, uint32_t from, uint32_t to)
{
    uint32_t index = way_find(world, from, to);
    if (index != 0)
        return index;
    if (world->links.count == 0 &&
        vector_push(&world->region, &world->links, sizeof(struct way)) == NULL)
        return 0;
    index = world->links.count;
    struct way *way = vector_push(&world->region, &world->links, sizeof *way);
    if (way == NULL)
        return 0;
    way->from = from;
    way->to = to;
    streams_start(world, way);
    way_reset(world, index);
    const struct network_state *state = component_state(world, world->network);
    uint32_t buckets_before = state->bucket_count;
    if (!buckets_grow(world))
        return 0;
    if (state->bucket_count == buckets_before) {
        uint32_t *bucket = bucket_of(world, way->from, way->to);
        way->next = *bucket;
        *bucket = index;
    }
    return index;
}

void way_reset(struct world *world, uint32_t index)
{
    struct way *way = way_at(world, index);
    for (unsigned i = 0; i < LINK_PARAMETERS; i++)
        way->values[i] = parameter_get(world, world->network, i);
    if (way->from == way->to)
        way->values[LINK_LATENCY] = LOOPBACK_LATENCY_NS;
    for (unsigned i = 0; i <= PACKET_OTHER; i++)
        way->drop[i] = way->skip[i] = 0;
    way->link = 0;
    world->reachability_changed |= way->cut;
    way->cut = 0;
}

static struct network_card *card_of(const struct world *world, uint32_t machine)
{
    return &((struct machine_state *)component_state(world, machine))->card;
}

/* --- sending ---------------------------------------------------------------------------- */

/* Counts a packet as gone.  Who tells it: the link, or the sender where none is written. */
static bool way_drop(struct world *world, struct way *way, uint32_t bytes)
{
    way->dropped++;
    trace(world, way->link != 0 ? way->link : way->from, TRACE_SEGMENT_DROPPED, bytes, way->to);
    return false;
}

/* Takes one off each count of `drop-next` that the packet falls under. */
static bool drop_next_hits(struct way *way, uint32_t kinds)
{
    bool hit = false;
    for (unsigned kind = 0; kind <= PACKET_OTHER; kind++) {
        if (way->drop[kind] == 0 || (kind != 0 && (kinds >> kind & 1) == 0))
            continue;
        if (way->skip[kind] != 0) {
            way->skip[kind]--;
            continue;
        }
        way->drop[kind]--;
        hit = true;
    }
    return hit;
}

/* Lost at the sender's side of the way: what a cable that is cut, `drop-next` and chance take.
 * Chance draws once a packet, whatever else took it. */
static enum wire_fate lost_on_the_way(struct way *way, uint32_t kinds)
{
    bool dropped = drop_next_hits(way, kinds);
    bool unlucky =
        way->values[LINK_LOSS] != 0 && stream_chance(&way->loss, way->values[LINK_LOSS], LOSS_ONE);
    bool cut = way->cut != 0 || (kinds & WAY_FORGOTTEN) != 0;
    return cut ? WIRE_CUT : dropped ? WIRE_DROPPED : unlucky ? WIRE_LOST : WIRE_LEFT;
}

/* Through the card that all ways of the machine share. */
static bool card_sends(struct world *world, uint32_t machine, uint32_t bytes,
                       struct network_card_slot *turn)
{
    struct network_card *card = card_of(world, machine);
    if (card->lines != 0 && !network_card_enqueue(world, machine, NETWORK_CARD_OUT, bytes, turn))
        return false;
    card->traffic[NETWORK_CARD_OUT].packets++;
    card->traffic[NETWORK_CARD_OUT].bytes += bytes;
    return true;
}

bool way_send(struct world *world, uint32_t index, uint32_t bytes, uint32_t kinds,
              struct trip *trip)
{
    *trip = (struct trip){.fate = WIRE_QUEUE_FULL};
    if (index == 0)
        return false; /* the region is full */
    struct way *way = way_at(world, index);
    way->packets++;
    way->bytes += bytes;
    trip->epoch = way->epoch;
    trip->fate = WIRE_LEFT;
    if (way->from == way->to) {
        trip->arrival_ns = world->now_ns + LOOPBACK_LATENCY_NS;
        way->left++;
        return true;
    }
    trip->fate = lost_on_the_way(way, kinds);
    struct network_card_slot turn = {world->now_ns, world->now_ns};
    if (!card_sends(world, way->from, bytes, &turn)) {
        trip->fate = WIRE_QUEUE_FULL;
        return way_drop(world, way, bytes);
    }
    if (trip->fate != WIRE_LEFT)
        return way_drop(world, way, bytes);
    /* One packet is on the wire while `queue` of them wait. */
    if (transmit_queue_after(world, &way->leaving, turn.begin_ns) > way->values[LINK_QUEUE]) {
        trip->fate = WIRE_QUEUE_FULL;
        return way_drop(world, way, bytes);
    }
    trip->arrival_ns = way_arrival(way, bytes, &turn);
    if (!transmit_queue_push(world, &way->leaving, way->free_ns))
        return false;
    way->left++;
    return true;
}

bool way_arrives(struct world *world, uint32_t index, uint32_t bytes, uint32_t epoch)
{
    struct way *way = way_at(world, index);
    way->came++;
    if (way->epoch != epoch)
        return way_drop(world, way, bytes);
    if (way->from != way->to && component_at(world, way->to)->up) {
        struct network_card_traffic *traffic = &card_of(world, way->to)->traffic[NETWORK_CARD_IN];
        traffic->packets++;
        traffic->bytes += bytes;
    }
    return true;
}

/* The receiver's card works on a packet that is there.  True: it is done.  If not, the event comes
 * once more, behind those of the packets before it: one that is dropped, too. */
static bool card_gives(struct world *world, struct way *way, uint32_t bytes,
                       const struct event *event)
{
    uint32_t machine = way->to;
    struct network_card_slot turn;
    uint64_t now_ns = world->now_ns, before_ns = network_card_done_ns(world, machine);
    bool room = network_card_enqueue(world, machine, NETWORK_CARD_IN, bytes, &turn);
    if (room && turn.end_ns <= now_ns && before_ns < now_ns)
        return true;
    uint64_t time_ns = room ? turn.end_ns : before_ns;
    if (way->held_ns < time_ns)
        way->held_ns = time_ns;
    uint8_t what = (uint8_t)(event_what(event) | (room ? WAY_KEPT : WAY_OVERFLOWED));
    return world_at(world, time_ns > now_ns ? time_ns : now_ns, event->who, what,
                    &event->payload) == 0;
}

unsigned way_delivers(struct world *world, uint32_t index, uint32_t bytes, uint32_t epoch,
                      const struct event *event)
{
    struct way *way = way_at(world, index);
    if ((event_what(event) & WAY_OVERFLOWED) != 0) {
        way->came++;
        way_drop(world, way, bytes);
        return WIRE_QUEUE_FULL;
    }
    if (way->from != way->to && card_of(world, way->to)->lines != 0 &&
        (event_what(event) & WAY_KEPT) == 0 && !card_gives(world, way, bytes, event))
        return WIRE_LEFT;
    return way_arrives(world, index, bytes, epoch) ? WIRE_ARRIVED : WIRE_CUT;
}
