/*
 * Makes Lettuce follow a Sentinel failover with any read-from (SentinelConnector).
 *
 * An event from a Sentinel schedules a refresh. The refresh asks the first Sentinel that responds
 * for the master and its replicas, connects to all of them, and waits until each has responded or
 * failed. Commands switch to the new master only after that. Just after a failover, the old master
 * is listed as a replica that is not down yet, so an unresponsive old master delays that refresh by
 * a whole timeout. Refreshes can overlap, and a later one that no longer lists the old master may
 * finish first.
 */
#include "sim/outbound/lettuce_state.h"
#include "sim/outbound/replica_reads.h"
#include "sim/net/payload.h"
#include "sim/net/redis_string.h"
#include "sim/net/resp.h"

#define SENTINEL_REFRESH_DELAY_NS (5 * SECOND_NS) /* TRUTH lettuce.read-from */

/* --- The Sentinels' events -------------------------------------------------------------------- */

static bool follows_sentinels(const struct world *world, uint32_t id, uint32_t target)
{
    return call_target_at(world, id, target)->settings.lookup == LOOKUP_SENTINELS &&
           lettuce_of(world, id)->settings[LETTUCE_READ_FROM] != 0;
}

static void sentinels_connect(struct world *world, uint32_t id, uint32_t target)
{
    const char *names = call_target_names(world, call_target_at(world, id, target));
    for (uint32_t i = 0; i < names_count(names); i++) {
        const uint32_t sentinel = component_named(world, names, i);
        if (sentinel != 0)
            lettuce_ensure(world, id, target, ENDPOINT_SENTINEL_EVENTS, sentinel);
    }
}

/* Lettuce subscribes to all channels, and reacts to these (TopologyRefreshMessagePredicate). */
static void events_subscribe(struct world *world, uint32_t id, uint32_t socket)
{
    const struct string args[] = {
        string_of("SUBSCRIBE"), string_of("+elected-leader"), string_of("+switch-master"),
        string_of("+slave"),    string_of("+reset-master"),   string_of("+convert-to-slave"),
        string_of("+sdown"),    string_of("-sdown"),          string_of("+role-change")};
    const uint32_t count = sizeof args / sizeof *args;
    struct message subscribe = {.bytes = 120, .type = RESP_QUERY};
    char *packed = payload_write(world, &subscribe, strings_packed_bytes(args, count));
    if (packed == NULL)
        return;
    strings_pack(packed, args, count);
    tcp_send(world, socket, id, &subscribe);
}

/* The first event schedules a refresh, which also covers the events that arrive until then. */
void lettuce_on_sentinel_event(struct world *world, uint32_t id, uint32_t target,
                               const struct message *event)
{
    if ((event->flags & RESP_EVENT_MASTER_STATUS) != 0)
        return;
    for (uint32_t index = 1; index <= lettuce_of(world, id)->endpoints.used; index++) {
        const struct lettuce_endpoint *endpoint = lettuce_endpoint_at(world, id, index);
        if (endpoint->target == target && endpoint->role == ENDPOINT_REFRESH &&
            endpoint->state == ENDPOINT_WAITING && !endpoint->is_retired)
            return;
    }
    uint32_t index = lettuce_create(world, id, target, ENDPOINT_REFRESH, 0);
    if (index != 0)
        lettuce_timer_set(world, id, index, SENTINEL_REFRESH_DELAY_NS);
}

void lettuce_follow_master(struct world *world, uint32_t id, uint32_t target, uint32_t master)
{
    uint32_t index = lettuce_find(world, id, target, ENDPOINT_COMMANDS, 0);
    uint32_t last_peer = index != 0 ? lettuce_endpoint_at(world, id, index)->last_peer : 0;
    if (last_peer != 0 && last_peer != master)
        lettuce_retire(world, id, target);
}

void lettuce_on_active(struct world *world, uint32_t id, uint32_t index)
{
    struct lettuce_endpoint *endpoint = lettuce_endpoint_at(world, id, index);
    if (endpoint->role == ENDPOINT_SENTINEL_EVENTS) {
        events_subscribe(world, id, endpoint->connector.socket);
    } else if (endpoint->role == ENDPOINT_REPLICA &&
               call_target_at(world, id, endpoint->target)->settings.lookup == LOOKUP_CLUSTER) {
        replica_reads_enable(world, id, endpoint->connector.socket);
        endpoint->sent++; /* No call has this sequence number, so the reply is discarded. */
    } else if (endpoint->role == ENDPOINT_PROBE) {
        calls_of(world, id)->lettuce_has_work = 1;
    } else if (endpoint->role == ENDPOINT_COMMANDS &&
               follows_sentinels(world, id, endpoint->target)) {
        endpoint->node = endpoint->connector.to; /* From now on it reconnects without a lookup. */
        sentinels_connect(world, id, endpoint->target);
    }
}

/* --- A refresh (MasterReplicaTopologyRefresh.getNodes) ---------------------------------------- */

static void probe_start(struct world *world, uint32_t id, uint32_t refresh, uint32_t node)
{
    const uint32_t target = lettuce_endpoint_at(world, id, refresh)->target;
    const uint32_t index = node != 0 ? lettuce_create(world, id, target, ENDPOINT_PROBE, node) : 0;
    if (index == 0)
        return;
    lettuce_endpoint_at(world, id, index)->refresh = refresh;
    lettuce_connect(world, id, index);
}

void lettuce_refresh_on_socket(struct world *world, uint32_t id, uint32_t index,
                               enum socket_event event)
{
    struct lettuce_endpoint *refresh = lettuce_endpoint_at(world, id, index);
    struct message message = {.bytes = resp_request_bytes(RESP_GET_TOPOLOGY, 0, 0),
                              .type = RESP_GET_TOPOLOGY};
    if (event == SOCKET_CONNECTED) {
        tcp_send(world, refresh->connector.socket, id, &message);
        return;
    }
    if (!tcp_receive(world, refresh->connector.socket, id, &message))
        return;
    tcp_close(world, refresh->connector.socket, id);
    refresh->connector = (struct connector){0};
    refresh->node = message.address.master;
    refresh->state = ENDPOINT_PROBING;
    lettuce_timer_set(world, id, index, 0);
    probe_start(world, id, index, message.address.master);
    for (uint32_t i = 0; i < message.payload_bytes / sizeof(uint32_t); i++)
        probe_start(world, id, index, ((const uint32_t *)payload_of(world, &message))[i]);
}

static bool is_probe_of(const struct lettuce_endpoint *endpoint, uint32_t refresh)
{
    return endpoint->target != 0 && endpoint->role == ENDPOINT_PROBE &&
           endpoint->refresh == refresh && endpoint->state != ENDPOINT_CLOSED;
}

/* Returns the probe that has reached this node, or any node if it is 0. Returns 0 if none has. */
static uint32_t probe_find(const struct world *world, uint32_t id, uint32_t refresh, uint32_t node)
{
    for (uint32_t index = 1; index <= lettuce_of(world, id)->endpoints.used; index++) {
        const struct lettuce_endpoint *probe = lettuce_endpoint_at(world, id, index);
        if (is_probe_of(probe, refresh) && probe->state == ENDPOINT_ACTIVE &&
            (node == 0 || probe->node == node))
            return index;
    }
    return 0;
}

static void refresh_apply_master(struct world *world, uint32_t id, uint32_t index)
{
    const uint32_t target = lettuce_endpoint_at(world, id, index)->target;
    const uint32_t master = lettuce_endpoint_at(world, id, index)->node;
    const uint32_t current = lettuce_find(world, id, target, ENDPOINT_COMMANDS, 0);
    const uint32_t probe = master != 0 ? probe_find(world, id, index, master) : 0;
    struct lettuce_endpoint *commands =
        current != 0 ? lettuce_endpoint_at(world, id, current) : NULL;
    const bool has_connection =
        commands != NULL && commands->state != ENDPOINT_NO_MASTER && commands->node != 0;
    if (probe != 0 && has_connection && commands->node == master) {
        commands->latency_ns = lettuce_endpoint_at(world, id, probe)->latency_ns;
        return;
    }
    /* Commands for an unreachable node fail, and are not sent to the new master. */
    if (has_connection && (probe_find(world, id, index, commands->node) != 0 ||
                           lettuce_find(world, id, target, ENDPOINT_REPLICA, commands->node) != 0))
        commands->is_retired = 1;
    else if (current != 0)
        lettuce_close(world, id, current, REFUSED_BROKEN);
    const uint32_t next =
        probe != 0 ? probe : lettuce_create(world, id, target, ENDPOINT_COMMANDS, master);
    if (next == 0)
        return; /* The region is full, so the simulation stops. */
    commands = lettuce_endpoint_at(world, id, next);
    commands->role = ENDPOINT_COMMANDS;
    if (probe == 0)
        commands->state = ENDPOINT_NO_MASTER;
    else
        call_target_at(world, id, target)->discovery.told = master;
    sentinels_connect(world, id, target);
}

static void refresh_apply_replicas(struct world *world, uint32_t id, uint32_t index)
{
    const uint32_t target = lettuce_endpoint_at(world, id, index)->target;
    const uint32_t master = lettuce_endpoint_at(world, id, index)->node;
    for (uint32_t i = 1; i <= lettuce_of(world, id)->endpoints.used; i++) {
        struct lettuce_endpoint *replica = lettuce_endpoint_at(world, id, i);
        if (replica->target != target || replica->role != ENDPOINT_REPLICA ||
            replica->state == ENDPOINT_CLOSED)
            continue;
        const uint32_t probe = probe_find(world, id, index, replica->node);
        if (probe == 0)
            lettuce_close(world, id, i, REFUSED_BROKEN);
        else if (replica->node == master)
            replica->is_retired = 1;
        else
            replica->latency_ns = lettuce_endpoint_at(world, id, probe)->latency_ns;
    }
    for (uint32_t i = 1; i <= lettuce_of(world, id)->endpoints.used; i++) {
        struct lettuce_endpoint *probe = lettuce_endpoint_at(world, id, i);
        if (is_probe_of(probe, index) && probe->node != master &&
            lettuce_find(world, id, target, ENDPOINT_REPLICA, probe->node) == 0)
            probe->role = ENDPOINT_REPLICA;
    }
}

/* MasterReplicaConnectionProvider.setKnownNodes keeps only the nodes that have responded. */
static void refresh_apply(struct world *world, uint32_t id, uint32_t index)
{
    const uint32_t target = lettuce_endpoint_at(world, id, index)->target;
    const bool reads_replicas =
        lettuce_reads_replicas(world, id, call_target_at(world, id, target));
    if (probe_find(world, id, index, 0) == 0 ||
        (!reads_replicas && lettuce_find(world, id, target, ENDPOINT_COMMANDS, 0) == 0))
        return;
    if (reads_replicas)
        refresh_apply_replicas(world, id, index);
    refresh_apply_master(world, id, index);
    lettuce_resubmit(world, id, index);
}

void lettuce_refresh_try_finish(struct world *world, uint32_t id, uint32_t index)
{
    for (uint32_t i = 1; i <= lettuce_of(world, id)->endpoints.used; i++) {
        const struct lettuce_endpoint *probe = lettuce_endpoint_at(world, id, i);
        if (is_probe_of(probe, index) && probe->state != ENDPOINT_ACTIVE)
            return;
    }
    refresh_apply(world, id, index);
    for (uint32_t i = 1; i <= lettuce_of(world, id)->endpoints.used; i++)
        if (is_probe_of(lettuce_endpoint_at(world, id, i), index))
            lettuce_close(world, id, i, 0);
    lettuce_close(world, id, index, REFUSED_CONNECT); /* Calls remain if no node responded. */
}
