/*
 * Detects silent failures of a server's bus, through AMQP heartbeats and the Sentinels'
 * +switch-master channel (as go-redis uses it). TCP keepalive is in bus_open.
 */
#include "sim/net/payload.h"
#include "sim/engine/component_log.h"
#include "sim/net/redis_string.h"
#include "sim/net/resp.h"
#include "sim/server/server_state.h"

#define SENTINEL_PING_NS (3 * SECOND_NS) /* The health check interval of go-redis's Pub/Sub. */

struct sentinel_watch {
    uint32_t socket;
    uint16_t connected;
    uint16_t has_switched; /* Every later address follows a +switch-master message. */
    uint32_t master;       /* The master last reported on this connection, or 0. */
};

static struct sentinel_watch *watch_at(const struct world *world,
                                       const struct subscription *subscription, uint32_t index)
{
    return vector_at(&world->region, &subscription->sentinels, index);
}

void bus_monitor_arm(struct world *world, uint32_t id, uint64_t due_ns)
{
    static const struct payload empty_payload;
    struct subscription *subscription = &server_of(world, id)->subscription;
    if (due_ns == TIME_NEVER ||
        (subscription->monitor_event != 0 && subscription->monitor_ns <= due_ns))
        return;
    world_cancel(world, subscription->monitor_event);
    subscription->monitor_ns = due_ns;
    subscription->monitor_event =
        world_at(world, due_ns, id, SERVER_EVENT_BUS_MONITOR, &empty_payload);
}

/* --- RabbitMQ --------------------------------------------------------------------------------- */

/* Returns false if the link timed out; its socket is then closed. */
static bool check_heartbeat(struct world *world, uint32_t id, struct exchange_link *link)
{
    if (exchange_heartbeat(world, id, link)) {
        bus_monitor_arm(world, id, exchange_heartbeat_due(link));
        return true;
    }
    component_log_often_at(world, id, SEVERITY_ERROR,
                           "com.rabbitmq.client.MissedHeartbeatException: Heartbeat missing");
    tcp_close(world, link->connector.socket, id);
    return false;
}

static void check_heartbeats(struct world *world, uint32_t id)
{
    struct server *server = server_of(world, id);
    if (!check_heartbeat(world, id, &server->subscription.link))
        subscription_socket(world, id, server->subscription.connector.socket, SOCKET_RESET);
    for (uint32_t i = 1; i <= server->calls.connections.used; i++) {
        struct exchange_link *link = &call_connection_at(world, id, i)->link;
        if (!check_heartbeat(world, id, link))
            server_call_socket(world, id, CALL_COOKIE_BIT | i, link->connector.socket,
                               SOCKET_RESET);
    }
}

/* --- Sentinel --------------------------------------------------------------------------------- */

/* Spring opens a plain subscription with Lettuce, which stays on the master that it found first. */
static bool follows_failover(const struct world *world, uint32_t id)
{
    if (parameter_is_written(world, id, SERVER_FOLLOW_FAILOVER))
        return parameter_get(world, id, SERVER_FOLLOW_FAILOVER) != 0;
    return parameter_get(world, id, SERVER_LETTUCE + LETTUCE_CLIENT) == 0;
}

static const char *sentinel_names(const struct world *world, uint32_t id)
{
    const char *names = bus_sentinel_names(world, subscription_names(world, id));
    if (!follows_failover(world, id))
        return "";
    return names[0] != 0 ? names : bus_sentinel_names(world, bus_names(world, id));
}

static void send_command(struct world *world, uint32_t id, uint32_t socket, enum resp_type type)
{
    const struct message command = {.bytes = resp_request_bytes(type, 0, 0),
                                    .type = (uint16_t)type};
    tcp_send(world, socket, id, &command);
}

/* The PING makes a Sentinel whose host has restarted reset the old connection. */
static void ping_sentinels(struct world *world, uint32_t id)
{
    struct subscription *subscription = &server_of(world, id)->subscription;
    const char *names = sentinel_names(world, id);
    for (uint32_t i = 0; i < names_count(names); i++) {
        if (i == subscription->sentinels.count &&
            vector_push(&world->region, &subscription->sentinels, sizeof(struct sentinel_watch)) ==
                NULL)
            return;
        struct sentinel_watch *watch = watch_at(world, subscription, i);
        if (watch->connected != 0)
            send_command(world, id, watch->socket, RESP_PING);
        else if (watch->socket == 0 &&
                 (watch->socket = bus_open(world, id, component_named(world, names, i))) != 0)
            tcp_set_cookie(world, watch->socket, id, (uint64_t)SERVER_SOCKET_BUS << 32);
        bus_monitor_arm(world, id, world->now_ns + SENTINEL_PING_NS);
    }
}

/* Subscribes and also asks for the master, because the server may have missed a failover while
 * disconnected. */
static void sentinel_subscribe(struct world *world, uint32_t id, uint32_t socket)
{
    const struct string args[] = {string_of("SUBSCRIBE"), string_of("+switch-master")};
    struct message subscribe = {.bytes = 40, .type = RESP_QUERY};
    char *packed = payload_write(world, &subscribe, strings_packed_bytes(args, 2));
    if (packed == NULL)
        return;
    strings_pack(packed, args, 2);
    tcp_send(world, socket, id, &subscribe);
    send_command(world, id, socket, RESP_GET_MASTER);
}

/* A Sentinel that has just restarted may still report the old master, so without +switch-master
 * an address counts only if no other Sentinel contradicts it. */
static void on_master_reported(struct world *world, uint32_t id, uint32_t index, uint32_t master)
{
    struct server *server = server_of(world, id);
    struct sentinel_watch *watch = watch_at(world, &server->subscription, index);
    bool is_unanimous = true;
    watch->master = master;
    for (uint32_t i = 0; i < server->subscription.sentinels.count; i++) {
        uint32_t other = watch_at(world, &server->subscription, i)->master;
        is_unanimous = is_unanimous && (other == 0 || other == master);
    }
    if (master == 0 || !(watch->has_switched != 0 || is_unanimous))
        return;
    uint32_t bus = server_target_index(POOL_BUS);
    for (uint32_t i = 1; i <= server->calls.connections.used; i++) {
        const struct call_connection *connection = call_connection_at(world, id, i);
        if (connection->target == bus && connection->connector.asks == 0 &&
            connection->connector.to != master &&
            call_target_at(world, id, bus)->settings.lookup == LOOKUP_SENTINELS)
            call_target_reconnect(world, id, bus);
    }
    if (call_target_at(world, id, bus)->settings.lookup == LOOKUP_SENTINELS)
        lettuce_follow_master(world, id, bus, master);
    subscription_follow_master(world, id, master);
}

void bus_monitor_on_socket(struct world *world, uint32_t id, uint32_t socket,
                           enum socket_event event)
{
    struct subscription *subscription = &server_of(world, id)->subscription;
    uint32_t index = 0;
    while (index < subscription->sentinels.count &&
           watch_at(world, subscription, index)->socket != socket)
        index++;
    if (index == subscription->sentinels.count)
        return;
    struct sentinel_watch *watch = watch_at(world, subscription, index);
    if (event == SOCKET_CONNECTED) {
        watch->connected = 1;
        sentinel_subscribe(world, id, socket);
    }
    if (event == SOCKET_CLOSED)
        tcp_close(world, socket, id);
    if (event == SOCKET_CLOSED || event == SOCKET_FAILED || event == SOCKET_RESET)
        *watch = (struct sentinel_watch){0};
    struct message message;
    while (event == SOCKET_READABLE && tcp_receive(world, socket, id, &message)) {
        if (message.type == RESP_ADDRESS)
            on_master_reported(world, id, index, message.address.master);
        if (message.type != RESP_ANSWER || message.flags == 0)
            continue;
        watch->has_switched = 1;
        send_command(world, id, socket, RESP_GET_MASTER);
    }
}

/* --- Lifecycle -------------------------------------------------------------------------------- */

void bus_monitor_due(struct world *world, uint32_t id)
{
    server_of(world, id)->subscription.monitor_event = 0;
    if (server_stands(world, id)) {
        bus_monitor_arm(world, id, world->now_ns + 100 * MS_NS);
        return;
    }
    check_heartbeats(world, id);
    ping_sentinels(world, id);
}

void bus_monitor_begin(struct world *world, uint32_t id)
{
    struct subscription *subscription = &server_of(world, id)->subscription;
    for (uint32_t i = 0; i < subscription->sentinels.count; i++)
        if (watch_at(world, subscription, i)->socket != 0)
            tcp_close(world, watch_at(world, subscription, i)->socket, id);
    vector_clear(&world->region, &subscription->sentinels);
    if (component_at(world, id)->up)
        ping_sentinels(world, id);
}
