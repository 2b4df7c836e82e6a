/*
 * Determines whether a server can actually receive from its bus, which the server itself may not
 * know.
 */
#include "sim/net/tcp/tcp_state.h"
#include "sim/net/tcp/tcp_reachability.h"
#include "sim/sentinel/sentinel.h"
#include "sim/server/blocker.h"
#include "sim/server/server_state.h"

/* In the order of BUS_STATES. */
enum state { SUBSCRIBED, DISCONNECTED, UNREACHABLE, HALF_OPEN, OLD_MASTER };

static enum state connection_state(const struct world *world, uint32_t socket)
{
    if (socket == 0 || tcp_at(world, socket)->ends[0].state == TCP_SYN_SENT)
        return DISCONNECTED;
    if (tcp_is_unreachable(world, socket))
        return UNREACHABLE;
    if (tcp_is_half_open(world, socket))
        return HALF_OPEN;
    return SUBSCRIBED;
}

/* A Kafka consumer needs the leader of every partition. */
static enum state topic_state(const struct world *world, const struct kafka_view *view)
{
    enum state state = SUBSCRIBED;
    for (uint32_t partition = 1; state == SUBSCRIBED && partition <= view_partitions(view);
         partition++)
        state = connection_state(world,
                                 view_socket_to(world, view, view_leader(world, view, partition)));
    return state;
}

/* Returns whether a majority of the running Sentinels report another master. */
static bool was_replaced(const struct world *world, const char *sentinels, uint32_t master)
{
    int votes = 0;
    for (uint32_t i = 0; i < names_count(sentinels); i++) {
        uint32_t sentinel = component_named(world, sentinels, i);
        if (sentinel != 0 && sentinel_answers(world, sentinel))
            votes += sentinel_master(world, sentinel) != master ? 1 : -1;
    }
    return votes > 0;
}

static enum state state_of(const struct world *world, uint32_t id)
{
    const struct server *server = server_of(world, id);
    if (server->subscription.state != SUBSCRIPTION_ACTIVE)
        return DISCONNECTED;
    if (server->topic.is_consumer != 0)
        return topic_state(world, &server->topic.producer.view);
    return was_replaced(world, bus_sentinel_names(world, subscription_names(world, id)),
                        server->subscription.connector.to)
               ? OLD_MASTER
               : connection_state(world, server->subscription.connector.socket);
}

enum server_bus server_bus_now(const struct world *world, uint32_t id)
{
    const struct server *server = server_of(world, id);
    if (!bus_subscribes(world, id))
        return BUS_NONE;
    if (server->topic.is_consumer != 0 && server->subscription.state == SUBSCRIPTION_ACTIVE)
        return BUS_HEARS; /* A Kafka consumer catches up after an outage. */
    enum state state = state_of(world, id);
    if (state == UNREACHABLE && component_at(world, server->subscription.connector.to)->paused)
        return BUS_HEARS; /* A frozen bus delivers when it resumes. */
    return state == SUBSCRIBED ? BUS_HEARS : state >= HALF_OPEN ? BUS_STALE : BUS_AWAY;
}

struct failure_cause server_explain_subscription(const struct world *world, uint32_t id)
{
    if (!bus_subscribes(world, id))
        return (struct failure_cause){REASON_NO_BROKER, id};

    const enum state state = state_of(world, id);
    if (state == SUBSCRIBED)
        return (struct failure_cause){0};
    if (state == OLD_MASTER)
        return (struct failure_cause){REASON_OLD_MASTER, id};
    if (state == HALF_OPEN)
        return (struct failure_cause){REASON_HALF_OPEN, id};

    uint32_t broker = server_of(world, id)->subscription.connector.to;
    if (broker == 0)
        broker = component_named(world, subscription_names(world, id), 0);
    const struct failure_cause cause = failure_cause_of_peer(world, id, broker, REASON_NONE);
    if (cause.reason != REASON_NONE && component_at(world, broker)->kind != KIND_SENTINEL)
        return cause;
    return (struct failure_cause){REASON_UNSUBSCRIBED, id};
}

bool bus_read_down(struct world *world, uint32_t id, struct value *value)
{
    return metric_result(value, bus_subscribes(world, id) && state_of(world, id) != SUBSCRIBED);
}

bool bus_read_state(struct world *world, uint32_t id, struct value *value)
{
    static const char *const names[] = {"subscribed", "disconnected", "unreachable", "half_open",
                                        "old_master"};
    value->number = state_of(world, id);
    text_add(&TEXT(value->words), names[value->number]);
    return bus_subscribes(world, id);
}
