/*
 * Which node Lettuce sends a command to.
 *
 * By default it asks the Sentinels only when it connects (TRUTH lettuce.sentinel-silent), and it
 * never reloads a cluster's slot map (TRUTH lettuce.cluster-stale).
 */
#include "sim/call/lettuce_state.h"
#include "sim/net/payload.h"
#include "sim/net/redis_string.h"
#include "sim/net/resp.h"

#define SENTINEL_REFRESH_DELAY_NS (5 * SECOND_NS) /* TRUTH lettuce.read-from */

/* --- Redis Cluster ---------------------------------------------------------------------------- */

static void slots_reload(struct world *world, uint32_t id, uint32_t index)
{
    struct lettuce_endpoint *endpoint = lettuce_endpoint_at(world, id, index);
    uint32_t target = endpoint->target;
    if (endpoint->state == ENDPOINT_CONNECTING)
        return;
    endpoint->state = ENDPOINT_CONNECTING;
    lettuce_timer_set(world, id, index, lettuce_connect_timeout(world, id, target));
    call_cluster_refresh(world, id, target);
    /* A map that has just been loaded is not requested again. */
    if (call_target_at(world, id, target)->slots.socket == 0)
        lettuce_slots_news(world, id, target, SLOTS_NOBODY);
}

void lettuce_slots_due(struct world *world, uint32_t id, uint32_t index)
{
    struct lettuce_endpoint *endpoint = lettuce_endpoint_at(world, id, index);
    uint32_t target = endpoint->target;
    if (endpoint->state == ENDPOINT_WAITING) {
        slots_reload(world, id, index);
        return;
    }
    lettuce_timer_set(world, id, index, lettuce_connect_timeout(world, id, target));
    call_cluster_silent(world, id, target);
    if (call_target_at(world, id, target)->slots.socket == 0)
        lettuce_slots_news(world, id, target, SLOTS_NOBODY);
}

void lettuce_slots_news(struct world *world, uint32_t id, uint32_t target, enum slot_news news)
{
    uint32_t index = lettuce_find(world, id, target, ENDPOINT_SLOT_LOOKUP, 0);
    if (index == 0 || news == SLOTS_AWAITED)
        return;
    if (call_target_at(world, id, target)->slots.ranges.count == 0) {
        lettuce_first_attempt_fail(world, id, index);
        return;
    }
    struct lettuce_endpoint *endpoint = lettuce_endpoint_at(world, id, index);
    uint64_t period_ns = lettuce_of(world, id)->settings[LETTUCE_REFRESH_PERIOD];
    endpoint->state = ENDPOINT_WAITING;
    lettuce_timer_set(
        world, id, index,
        period_ns == 0 ? 0 : period_ns - (world->now_ns - endpoint->created_ns) % period_ns);
    for (uint32_t call; (call = lettuce_endpoint_at(world, id, index)->buffered.first) != 0;) {
        lettuce_withdraw(world, id, call);
        lettuce_submit(world, id, call);
    }
}

/* TRUTH lettuce.cluster-adaptive */
void lettuce_adaptive_refresh(struct world *world, uint32_t id, uint32_t target)
{
    uint32_t index = lettuce_find(world, id, target, ENDPOINT_SLOT_LOOKUP, 0);
    if (index == 0 || lettuce_of(world, id)->settings[LETTUCE_REFRESH_ADAPTIVE] == 0 ||
        world->now_ns < lettuce_endpoint_at(world, id, index)->quiet_until_ns)
        return;
    lettuce_endpoint_at(world, id, index)->quiet_until_ns =
        world->now_ns + lettuce_of(world, id)->adaptive_timeout_ns;
    slots_reload(world, id, index);
}

/* --- Sentinel --------------------------------------------------------------------------------- */

static bool follows_sentinels(const struct world *world, uint32_t id, uint32_t target)
{
    return call_target_at(world, id, target)->settings.lookup == LOOKUP_SENTINELS &&
           lettuce_of(world, id)->settings[LETTUCE_READ_FROM] != 0;
}

static void sentinels_connect(struct world *world, uint32_t id, uint32_t target)
{
    const char *names = call_target_names(world, call_target_at(world, id, target));
    for (uint32_t i = 0; i < names_count(names); i++) {
        uint32_t sentinel = component_named(world, names, i), index;
        if (sentinel != 0 &&
            lettuce_find(world, id, target, ENDPOINT_SENTINEL_EVENTS, sentinel) == 0 &&
            (index = lettuce_create(world, id, target, ENDPOINT_SENTINEL_EVENTS, sentinel)) != 0)
            lettuce_connect(world, id, index);
    }
}

/* Lettuce subscribes to all channels, and reacts to these. */
static void events_subscribe(struct world *world, uint32_t id, uint32_t socket)
{
    const struct string words[] = {string_of("SUBSCRIBE"),      string_of("+elected-leader"),
                                   string_of("+switch-master"), string_of("+slave"),
                                   string_of("+reset-master"),  string_of("+convert-to-slave")};
    const uint32_t count = sizeof words / sizeof *words;
    struct message subscribe = {.bytes = 120, .type = RESP_QUERY};
    char *packed = payload_write(world, &subscribe, strings_packed_bytes(words, count));
    if (packed == NULL)
        return;
    strings_pack(packed, words, count);
    tcp_send(world, socket, id, &subscribe);
}

/* The first event schedules a lookup, which also covers the events that arrive until then. */
void lettuce_sentinel_event(struct world *world, uint32_t id, uint32_t target)
{
    for (uint32_t index = 1; index <= lettuce_of(world, id)->endpoints.used; index++) {
        const struct lettuce_endpoint *endpoint = lettuce_endpoint_at(world, id, index);
        if (endpoint->target == target && endpoint->role == ENDPOINT_MASTER_LOOKUP &&
            endpoint->state == ENDPOINT_WAITING && !endpoint->is_retired)
            return;
    }
    uint32_t index = lettuce_create(world, id, target, ENDPOINT_MASTER_LOOKUP, 0);
    if (index != 0)
        lettuce_timer_set(world, id, index, SENTINEL_REFRESH_DELAY_NS);
}

void lettuce_follow_master(struct world *world, uint32_t id, uint32_t target, uint32_t master)
{
    uint32_t index = lettuce_find(world, id, target, ENDPOINT_COMMANDS, 0);
    uint32_t last = index != 0 ? lettuce_endpoint_at(world, id, index)->last : 0;
    if (last != 0 && last != master)
        lettuce_retire(world, id, target);
}

void lettuce_activated(struct world *world, uint32_t id, uint32_t index)
{
    struct lettuce_endpoint *endpoint = lettuce_endpoint_at(world, id, index);
    if (endpoint->role == ENDPOINT_SENTINEL_EVENTS) {
        events_subscribe(world, id, endpoint->on.socket);
        return;
    }
    if (endpoint->role == ENDPOINT_PIPELINE || !follows_sentinels(world, id, endpoint->target))
        return;
    if (endpoint->role == ENDPOINT_MASTER_LOOKUP) {
        uint32_t current = lettuce_find(world, id, endpoint->target, ENDPOINT_COMMANDS, 0);
        if (current == 0 || lettuce_endpoint_at(world, id, current)->node == endpoint->on.to) {
            lettuce_close(world, id, index, 0);
            return;
        }
        /* The commands for the old master fail, and are not sent to the new one. */
        lettuce_close(world, id, current, REFUSED_BROKEN);
        endpoint->role = ENDPOINT_COMMANDS;
    }
    endpoint->node = endpoint->on.to; /* From now on it reconnects without a lookup. */
    sentinels_connect(world, id, endpoint->target);
}

/* --- routing ---------------------------------------------------------------------------------- */

uint32_t lettuce_route(struct world *world, uint32_t id, struct outgoing_call *c)
{
    const uint32_t target = c->request.target;
    const struct call_target *to = call_target_at(world, id, target);
    uint32_t index, node = 0;
    if (call_has(c, CALL_PIPELINED)) { /* TRUTH lettuce.pipeline */
        if ((index = lettuce_create(world, id, target, ENDPOINT_PIPELINE, 0)) != 0)
            lettuce_connect(world, id, index);
        return index;
    }
    if (to->settings.lookup == LOOKUP_CLUSTER) {
        index = lettuce_find(world, id, target, ENDPOINT_SLOT_LOOKUP, 0);
        if (index == 0 && (index = lettuce_create(world, id, target, ENDPOINT_SLOT_LOOKUP, 0)) != 0)
            slots_reload(world, id, index);
        node = c->node != 0 ? c->node : call_cluster_node(world, to, c);
        if (node == 0)
            return index;
    }
    index = lettuce_find(world, id, target, ENDPOINT_COMMANDS, node);
    if (index == 0 && (index = lettuce_create(world, id, target, ENDPOINT_COMMANDS, node)) != 0)
        lettuce_connect(world, id, index);
    return index;
}
