/* Maintains a Kafka client's cached metadata and its connections to the brokers. */
#include "sim/kafka/view.h"

#include "sim/engine/hot.h"
#include "sim/net/connector.h"
#include "sim/net/payload.h"
#include "sim/net/tcp/tcp.h"
#include "sim/rabbitmq/message_tracking.h"

#define BACKOFF_NS            (100 * MS_NS) /* retry.backoff.ms */
#define RETRY_BACKOFF_MAX_NS  SECOND_NS     /* retry.backoff.max.ms */
#define VIEW_SETUP_TIMEOUT_NS (10 * SECOND_NS)
#define METADATA_MAX_AGE_NS   (300 * SECOND_NS) /* metadata.max.age.ms */

uint64_t view_backoff_ns(struct kafka_view *view, uint32_t tries)
{
    uint64_t delay_ns = BACKOFF_NS;
    for (uint32_t i = 1; i < tries && delay_ns < RETRY_BACKOFF_MAX_NS; i++)
        delay_ns *= 2;
    delay_ns = delay_ns < RETRY_BACKOFF_MAX_NS ? delay_ns : RETRY_BACKOFF_MAX_NS;
    return delay_ns - delay_ns / 5 + stream_below(&view->random, 2 * delay_ns / 5 + 1);
}

void view_begin(struct world *world, uint32_t id, struct kafka_view *view)
{
    if (view->random.s[0] == 0)
        view->random = stream_of(world->seed, component_at(world, id)->name, "kafka");
    view->stale = 1;
    view->next_refresh_ns = world->now_ns;
}

void view_reset(struct world *world, struct kafka_view *view)
{
    const struct stream random = view->random;
    vector_clear(&world->region, &view->links);
    vector_clear(&world->region, &view->leaders);
    *view = (struct kafka_view){.random = random, .round_robin = view->round_robin};
}

void view_mark_stale(struct world *world, struct kafka_view *view)
{
    if (view->stale != 0)
        return;
    view->stale = 1;
    view->next_refresh_ns = world->now_ns + view_backoff_ns(view, ++view->tries);
}

uint32_t view_leader(const struct world *world, const struct kafka_view *view, uint32_t partition)
{
    return partition >= view->leaders.count
               ? 0
               : ((struct kafka_leader *)vector_at(&world->region, &view->leaders, partition))
                     ->component;
}

/* --- Connections ------------------------------------------------------------------------------ */

static struct view_link *link_at(const struct world *world, const struct kafka_view *view,
                                 uint32_t i)
{
    return vector_at_sized(&world->region, &view->links, i, sizeof(struct view_link));
}

static struct view_link *link_to(const struct world *world, const struct kafka_view *view,
                                 uint32_t component)
{
    for (uint32_t i = 0; i < view->links.count; i++)
        if (link_at(world, view, i)->component == component)
            return link_at(world, view, i);
    return NULL;
}

uint32_t view_connections(const struct world *world, const struct kafka_view *view)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < view->links.count; i++)
        count += link_at(world, view, i)->up;
    return count;
}

uint32_t view_socket_to(const struct world *world, const struct kafka_view *view,
                        uint32_t component)
{
    const struct view_link *link = link_to(world, view, component);
    return link == NULL ? 0 : link->socket;
}

static struct view_link *broker_link_find_or_connect(struct world *world, uint32_t id,
                                                     struct kafka_view *view, uint32_t component)
{
    struct view_link *link = link_to(world, view, component);
    if (link == NULL && component != 0) {
        link = vector_push(&world->region, &view->links, sizeof *link);
        if (link == NULL)
            return NULL;
        link->component = component;
    }
    if (link == NULL || link->socket != 0 || link->retry_ns > world->now_ns)
        return link;
    link->socket = connector_connect(world, id, component);
    link->wait_start_ns = world->now_ns;
    if (link->socket != 0) {
        message_tracking_open(world, link->socket);
        tcp_set_cookie(world, link->socket, id, view->cookie);
        return link;
    }
    link->retry_ns = world->now_ns + view_backoff_ns(view, ++link->failed_attempts);
    view_mark_stale(world, view); /* The broker no longer exists. */
    return link;
}

COLD static void link_on_disconnect(struct world *world, struct kafka_view *view,
                                    struct view_link *link)
{
    link->failed_attempts += link->up == 0;
    link->socket = link->up = link->pending_responses = 0;
    link->retry_ns = world->now_ns + view_backoff_ns(view, link->failed_attempts + 1);
    if (view->metadata_broker == link->component)
        view->metadata_broker = view->is_connecting = 0;
    view_mark_stale(world, view);
}

bool view_send(struct world *world, uint32_t id, struct kafka_view *view, uint32_t component,
               const struct message *message, bool expects_response)
{
    struct view_link *link = broker_link_find_or_connect(world, id, view, component);
    if (link == NULL || link->up == 0 || !tcp_send(world, link->socket, id, message))
        return false;
    if (expects_response && link->pending_responses++ == 0)
        link->wait_start_ns = world->now_ns;
    return true;
}

COLD void view_disconnect(struct world *world, uint32_t id, struct kafka_view *view,
                          uint32_t component)
{
    struct view_link *link = link_to(world, view, component);
    if (link == NULL || link->socket == 0)
        return;
    tcp_close(world, link->socket, id);
    link_on_disconnect(world, view, link);
}

uint32_t view_close_timed_out(struct world *world, uint32_t id, struct kafka_view *view)
{
    for (uint32_t i = 0; i < view->links.count; i++) {
        struct view_link *link = link_at(world, view, i);
        uint64_t timeout_ns = link->up != 0 ? VIEW_REQUEST_NS : VIEW_SETUP_TIMEOUT_NS;
        if (link->socket == 0 || (link->up != 0 && link->pending_responses == 0) ||
            link->wait_start_ns + timeout_ns > world->now_ns)
            continue;
        view_disconnect(world, id, view, link->component);
        return link->component;
    }
    return 0;
}

/* --- Metadata --------------------------------------------------------------------------------- */

/* Prefers a connected broker without outstanding requests, and falls back to the bootstrap list. */
static uint32_t choose_metadata_broker(const struct world *world, const struct kafka_view *view,
                                       const char *bootstrap_brokers)
{
    for (uint32_t i = 0; i < view->links.count; i++) {
        uint32_t at = (view->round_robin + i) % view->links.count;
        const struct view_link *link = link_at(world, view, at);
        if (link->up != 0 && link->pending_responses == 0)
            return link->component;
    }
    uint32_t count = names_count(bootstrap_brokers);
    return count == 0 ? 0 : component_named(world, bootstrap_brokers, view->round_robin % count);
}

void view_refresh_metadata(struct world *world, uint32_t id, struct kafka_view *view,
                           const char *bootstrap_brokers)
{
    const struct message request = kafka_message(KAFKA_METADATA);
    const struct view_link *connecting =
        view->is_connecting != 0 ? link_to(world, view, view->metadata_broker) : NULL;
    if (connecting != NULL && connecting->up != 0)
        view->metadata_broker = view->is_connecting = 0;
    if (view->leaders.count != 0 && view->last_refresh_ns + METADATA_MAX_AGE_NS <= world->now_ns)
        view->stale = 1;
    if (view->stale == 0 || view->metadata_broker != 0 || view->next_refresh_ns > world->now_ns)
        return;
    uint32_t component = choose_metadata_broker(world, view, bootstrap_brokers);
    if (view_send(world, id, view, component, &request, true)) {
        view->metadata_broker = component;
        return;
    }
    const struct view_link *link = link_to(world, view, component);
    if (link != NULL && link->socket != 0) {
        view->metadata_broker = component;
        view->is_connecting = 1;
        return;
    }
    view->round_robin++; /* That broker is unavailable, so try the next one. */
    view->next_refresh_ns = world->now_ns + view_backoff_ns(view, ++view->tries);
}

uint64_t view_next_deadline(const struct world *world, const struct kafka_view *view)
{
    uint64_t due_ns = view->metadata_broker != 0 ? TIME_NEVER
                      : view->stale != 0         ? view->next_refresh_ns
                                                 : view->last_refresh_ns + METADATA_MAX_AGE_NS;
    for (uint32_t i = 0; i < view->links.count; i++) {
        const struct view_link *link = link_at(world, view, i);
        bool is_waiting = link->socket != 0 && (link->up == 0 || link->pending_responses != 0);
        uint64_t deadline_ns =
            link->wait_start_ns + (link->up != 0 ? VIEW_REQUEST_NS : VIEW_SETUP_TIMEOUT_NS);
        due_ns = is_waiting && deadline_ns < due_ns ? deadline_ns : due_ns;
    }
    return due_ns;
}

COLD static void apply_metadata_response(struct world *world, struct kafka_view *view,
                                         const struct message *message)
{
    uint32_t count = message->payload_bytes / (uint32_t)sizeof(struct kafka_leader);
    view->metadata_broker = 0;
    view->last_refresh_ns = world->now_ns;
    view->metadata_updates++;
    if (count <= 1) { /* The topic does not exist yet. */
        view->stale = 0;
        view_mark_stale(world, view);
        return;
    }
    while (view->leaders.count < count)
        if (vector_push(&world->region, &view->leaders, sizeof(struct kafka_leader)) == NULL)
            return;
    bool all_have_leaders = true;
    for (uint32_t i = 0; i < count; i++) {
        const struct kafka_leader reported =
            ((const struct kafka_leader *)payload_of(world, message))[i];
        struct kafka_leader *cached = vector_at(&world->region, &view->leaders, i);
        if (reported.epoch >= cached->epoch) /* A broker may have stale metadata. */
            *cached = reported;
        all_have_leaders = all_have_leaders && cached->component != 0;
    }
    view->stale = 0;
    if (all_have_leaders)
        view->tries = 0;
    else
        view_mark_stale(world, view);
}

/* --- Socket events ---------------------------------------------------------------------------- */

enum view_event view_on_socket(struct world *world, uint32_t id, struct kafka_view *view,
                               uint32_t socket, enum socket_event event, uint32_t *component)
{
    struct view_link *link = NULL;
    for (uint32_t i = 0; i < view->links.count && link == NULL; i++)
        link = link_at(world, view, i)->socket == socket ? link_at(world, view, i) : NULL;
    if (link == NULL || socket == 0)
        return VIEW_NOTHING;
    *component = link->component;
    switch (event) {
    case SOCKET_CONNECTED:
        link->up = 1;
        link->failed_attempts = 0;
        trace(world, id, TRACE_CONNECTED, link->component, 0);
        return VIEW_UP;
    case SOCKET_WRITABLE:
        return VIEW_UP;
    case SOCKET_READABLE:
        return VIEW_READABLE;
    case SOCKET_CLOSED:
        tcp_close(world, socket, id);
        trace(world, id, TRACE_CONNECTION_LOST, link->component, 0);
        link_on_disconnect(world, view, link);
        return VIEW_DOWN;
    case SOCKET_RESET:
        trace(world, id, TRACE_CONNECTION_LOST, link->component, 0);
        link_on_disconnect(world, view, link);
        return VIEW_DOWN;
    case SOCKET_FAILED:
        trace(world, id, TRACE_CONNECT_FAILED, link->component, 0);
        link_on_disconnect(world, view, link);
        view->round_robin++;
        return VIEW_DOWN;
    default:
        return VIEW_NOTHING;
    }
}

bool view_receive(struct world *world, uint32_t id, struct kafka_view *view, uint32_t component,
                  struct message *message)
{
    struct view_link *link = link_to(world, view, component);
    while (link != NULL && link->socket != 0 && tcp_receive(world, link->socket, id, message)) {
        bool was_awaited =
            message->type != KAFKA_JOIN_RESPONSE && message->type != KAFKA_LEAVE_RESPONSE;
        link->pending_responses -= was_awaited && link->pending_responses != 0;
        link->wait_start_ns = world->now_ns;
        if (message->type != KAFKA_METADATA_RESPONSE)
            return true;
        apply_metadata_response(world, view, message);
    }
    return false;
}
