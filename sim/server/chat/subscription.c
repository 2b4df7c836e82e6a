/*
 * Manages a server's subscription to its bus, a dedicated connection on which only the bus sends
 * messages.
 *
 * A subscriber sends nothing, so it notices a failure only when the connection ends
 * (pubsub.failover.1), or through keepalive or bus_monitor.c. It then reconnects every 100 ms, or
 * with Lettuce's backoff.
 */
#include "sim/net/payload.h"
#include "sim/net/bus_message.h"
#include "sim/net/resp.h"
#include "sim/sentinel/sentinel.h"
#include "sim/server/server_state.h"

#define RECONNECT_DELAY_NS (100 * MS_NS)

static struct subscription *subscription_of(const struct world *world, uint32_t id)
{
    return &server_of(world, id)->subscription;
}

const char *subscription_names(const struct world *world, uint32_t id)
{
    const char *bus = parameter_text(world, id, SERVER_BUS);
    return bus[0] != 0 ? bus : parameter_text(world, id, SERVER_SUBSCRIBE);
}

static struct connecting connecting_of(const struct world *world, uint32_t id)
{
    return (struct connecting){.component = id,
                               .to = subscription_names(world, id),
                               .via = bus_via(world, subscription_names(world, id)),
                               .guide = &sentinel_guide,
                               .route = &subscription_of(world, id)->route,
                               .open = bus_open,
                               .cookie = (uint64_t)SERVER_SOCKET_BUS << 32};
}

static bool subscribes_with_lettuce(const struct world *world, uint32_t id)
{
    const char *names = subscription_names(world, id);
    return lettuce_serves(world, id, names, call_lookup_of(world, names, LOOKUP_DIRECT), false);
}

static uint64_t subscription_connect_timeout(const struct world *world, uint32_t id)
{
    const uint64_t timeout_ns = server_target(world, id, POOL_BUS)->settings.timeout_ns;
    return timeout_ns > LETTUCE_CONNECT_TIMEOUT_NS && subscribes_with_lettuce(world, id)
               ? LETTUCE_CONNECT_TIMEOUT_NS
               : timeout_ns;
}

static uint64_t subscription_reconnect_delay(const struct world *world, uint32_t id,
                                             uint32_t attempt)
{
    if (!subscribes_with_lettuce(world, id))
        return RECONNECT_DELAY_NS;
    /* The timer's phase is arbitrary, so buffered messages may be published before this attempt. */
    struct stream phase = stream_of(world->seed, component_at(world, id)->name, "timer");
    return lettuce_reconnect_delay(world, id, attempt, stream_below(&phase, SECOND_NS));
}

bool subscription_is_down(const struct world *world, uint32_t id)
{
    return component_at(world, id)->up && subscription_of(world, id)->away != 0;
}

/* --- Connecting ------------------------------------------------------------------------------- */

static void subscription_set_timer(struct world *world, uint32_t id, uint64_t delay_ns)
{
    static const struct payload nothing;
    struct subscription *s = subscription_of(world, id);
    if (s->event != 0)
        world_cancel(world, s->event);
    s->event = delay_ns == 0 ? 0 : world_after(world, delay_ns, id, SERVER_EVENT_BUS, &nothing);
}

static void subscription_back_off(struct world *world, uint32_t id)
{
    struct subscription *s = subscription_of(world, id);
    if (s->state == SUBSCRIPTION_ACTIVE)
        trace(world, id, TRACE_BUS_LOST, s->on.to, 0);
    else
        call_skip_broker(world, subscription_names(world, id), &s->route, s->on.to);
    s->on.socket = 0;
    s->state = SUBSCRIPTION_BACKING_OFF;
    s->away = 1;
    s->readable = s->ended = 0;
    subscription_set_timer(world, id,
                           subscription_reconnect_delay(world, id, (uint32_t)++s->attempts));
}

static void subscription_connect(struct world *world, uint32_t id)
{
    const struct connecting by = connecting_of(world, id);
    struct subscription *s = subscription_of(world, id);
    s->state = SUBSCRIPTION_CONNECTING;
    subscription_set_timer(world, id, subscription_connect_timeout(world, id));
    if (call_is_exchange(world, component_named(world, by.to, 0)))
        exchange_open(world, &by, CALL_EXCHANGE, true, &s->link);
    else
        connector_open(world, &by, &s->on);
}

static void subscription_close(struct world *world, uint32_t id)
{
    struct subscription *s = subscription_of(world, id);
    if (s->on.socket != 0)
        tcp_close(world, s->on.socket, id);
    s->on.socket = 0;
}

void subscription_begin(struct world *world, uint32_t id)
{
    struct server *v = server_of(world, id);
    struct subscription *s = &v->subscription;
    subscription_close(world, id);
    subscription_set_timer(world, id, 0);
    s->state = SUBSCRIPTION_NONE;
    s->away = 0;
    s->readable = s->ended = 0;
    s->link = (struct exchange_link){0};
    s->attempts = 0;
    bus_monitor_begin(world, id);
    if (!bus_subscribes(world, id) || !component_at(world, id)->up)
        return;
    if (s->channel == 0) {
        s->channel = rows_take(&world->region, &v->channels, sizeof(struct channel));
        if (s->channel == 0)
            return; /* The region is full, so the simulation stops. */
        *channel_at(world, v, s->channel) =
            (struct channel){.state = CHANNEL_OPEN, .flags = CHANNEL_BUS};
    }
    if (!bus_is_topic(world, subscription_names(world, id)))
        subscription_connect(world, id);
}

void subscription_follow(struct world *world, uint32_t id, uint32_t master)
{
    const struct connecting by = connecting_of(world, id);
    struct subscription *s = subscription_of(world, id);
    if (by.via[0] == 0 || s->on.socket == 0 || s->on.asks != 0 || s->on.to == master)
        return;
    char line[100];
    text_printf(&TEXT(line), "sentinel: new master addr=%s, resubscribing",
                component_at(world, master)->name);
    component_log(world, id, line);
    subscription_close(world, id);
    subscription_back_off(world, id);
    s->state = SUBSCRIPTION_CONNECTING;
    s->route.told = master;
    subscription_set_timer(world, id, subscription_connect_timeout(world, id));
    connector_redirect(world, &by, &s->on, master);
}

void subscription_due(struct world *world, uint32_t id)
{
    struct subscription *s = subscription_of(world, id);
    s->event = 0;
    if (server_stands(world, id)) {
        s->late = 1;
        return;
    }
    if (s->state == SUBSCRIPTION_BACKING_OFF) {
        subscription_connect(world, id);
    } else if (s->state == SUBSCRIPTION_CONNECTING) {
        connector_skip_discovery_node(&s->on, &s->route);
        subscription_close(world, id);
        subscription_back_off(world, id);
    }
}

void subscription_thaw(struct world *world, uint32_t id)
{
    struct subscription *s = subscription_of(world, id);
    if (s->late == 0 || server_stands(world, id))
        return;
    s->late = 0;
    subscription_due(world, id);
}

/* --- Socket events ---------------------------------------------------------------------------- */

static void subscription_send_psubscribe(struct world *world, uint32_t id)
{
    const struct message command = {.bytes = resp_request_bytes(RESP_PSUBSCRIBE, 0, 0),
                                    .type = RESP_PSUBSCRIBE};
    tcp_send(world, subscription_of(world, id)->on.socket, id, &command);
}

void subscription_established(struct world *world, uint32_t id, uint32_t at)
{
    struct subscription *s = subscription_of(world, id);
    subscription_set_timer(world, id, 0);
    s->state = SUBSCRIPTION_ACTIVE;
    s->away = 0;
    s->attempts = 0;
    s->readable = 1;
    s->on.to = at;
    trace(world, id, TRACE_BUS_JOINED, at, 0);
}

/* After an error such as -LOADING or too many clients, the server reconnects. */
static void subscription_handle_reply(struct world *world, uint32_t id)
{
    struct subscription *s = subscription_of(world, id);
    struct message answer;
    if (!tcp_receive(world, s->on.socket, id, &answer))
        return;
    if (answer.type != RESP_SUBSCRIBED) {
        subscription_close(world, id);
        subscription_back_off(world, id);
        return;
    }
    subscription_established(world, id, s->on.to);
}

/* Handles a socket event for RabbitMQ. Messages after the handshake are read later, by
 * subscription_read_next. */
static void subscription_exchange(struct world *world, uint32_t id, enum socket_event what)
{
    struct subscription *s = subscription_of(world, id);
    struct exchange_link_event news;
    if (what == SOCKET_CLOSED && s->state == SUBSCRIPTION_ACTIVE) {
        s->ended = 1;
    } else if (!exchange_socket(world, id, &s->link, what)) {
        subscription_back_off(world, id);
    } else if (s->state == SUBSCRIPTION_ACTIVE) {
        s->readable = 1;
    } else if (exchange_receive(world, id, &s->link, &news)) {
        subscription_established(world, id, s->on.to);
        if (parameter_text(world, id, SERVER_BUS)[0] != 0) /* Publish to the same node. */
            server_target(world, id, POOL_BUS)->discovery.turn = s->route.turn;
        bus_monitor_arm(world, id, exchange_heartbeat_due(&s->link));
    }
}

void subscription_socket(struct world *world, uint32_t id, uint32_t connection,
                         enum socket_event what)
{
    struct subscription *s = subscription_of(world, id);
    if (s->on.socket != connection) {
        bus_monitor_socket(world, id, connection, what);
        return;
    }
    if (s->on.asks != 0) {
        const struct connecting by = connecting_of(world, id);
        if (!connector_handle_discovery(world, &by, &s->on, what))
            subscription_back_off(world, id);
        return;
    }
    if (call_is_exchange(world, s->on.to)) {
        subscription_exchange(world, id, what);
        return;
    }
    switch (what) {
    case SOCKET_CONNECTED:
        subscription_send_psubscribe(world, id);
        break;
    case SOCKET_READABLE:
        if (s->state == SUBSCRIPTION_CONNECTING)
            subscription_handle_reply(world, id);
        s->readable = 1;
        break;
    case SOCKET_CLOSED:
        s->ended = 1; /* Data that has already arrived is read first. */
        break;
    case SOCKET_FAILED:
    case SOCKET_RESET:
        subscription_back_off(world, id);
        break;
    default:
        break;
    }
}

/* --- Messages --------------------------------------------------------------------------------- */

static void subscription_queue_message(struct world *world, uint32_t id, ref post)
{
    struct server *v = server_of(world, id);
    uint32_t job = rows_take(&world->region, &v->jobs, sizeof(struct job));
    if (job == 0)
        return; /* The region is full, so the simulation stops. */
    const struct bus_message *p = bus_message_at(world, post);
    *job_at(world, v, job) =
        (struct job){.channel = v->subscription.channel,
                     .type = RESP_PUSHED,
                     .since_ns = world->now_ns,
                     .number = p->number,
                     .who = p->who,
                     .room = p->room,
                     .sent_ns = p->sent_ns,
                     .body = p->body,
                     .audience = connected_users_find(world, &v->audiences, p->audience),
                     .post = post};
    bus_message_hold(world, post);
    channel_at(world, v, v->subscription.channel)->jobs++;
    v->subscription.job = job;
    trace(world, id, TRACE_BUS_HEARD, p->number, ws_client_of(world, p->who.client));
    work_queue(world, id, job);
}

/* Reads the next message, and returns false if there is none. *post is 0 for a message from an
 * operator, which has no recipients. */
static bool subscription_receive(struct world *world, uint32_t id, ref *post)
{
    struct subscription *s = subscription_of(world, id);
    struct exchange_link_event news;
    struct message message = {0};
    if (server_of(world, id)->topic.reads != 0) {
        if (!topic_read(world, &server_of(world, id)->topic, post))
            return false;
        bus_message_carry(&message, *post);
        payload_drop(world, &message); /* The message stays valid until this event ends. */
        if (server_of(world, id)->topic.records.count == 0) /* poll() fetches again at once. */
            bus_topic_poll(world, id);
        return true;
    }
    if (call_is_exchange(world, s->on.to)) {
        bool received = exchange_receive(world, id, &s->link, &news);
        *post = received ? news.word.post : 0;
        return received;
    }
    bool received = tcp_receive(world, s->on.socket, id, &message);
    *post = received ? bus_message_of(&message) : 0;
    return received;
}

bool subscription_settle(struct world *world, uint32_t id)
{
    struct server *v = server_of(world, id);
    struct subscription *s = &v->subscription;
    ref post;
    bool waits = s->readable != 0 || s->ended != 0 || v->topic.records.count != 0;
    if (s->state != SUBSCRIPTION_ACTIVE || s->job != 0 || !waits)
        return false;
    if (subscription_receive(world, id, &post)) {
        v->bus_received++;
        if (post != 0)
            subscription_queue_message(world, id, post);
        return true;
    }
    s->readable = 0;
    if (s->ended == 0)
        return false;
    subscription_close(world, id);
    subscription_back_off(world, id);
    return true;
}

void subscription_job_done(struct world *world, uint32_t id, uint32_t job)
{
    struct subscription *s = subscription_of(world, id);
    if (s->job == job)
        s->job = 0;
}

void subscription_end(struct world *world, uint32_t id)
{
    struct subscription *s = subscription_of(world, id);
    subscription_set_timer(world, id, 0);
    if (s->monitor_event != 0)
        world_cancel(world, s->monitor_event);
    vector_clear(&world->region, &s->sentinels);
    *s = (struct subscription){.route = s->route};
}
