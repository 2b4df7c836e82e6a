/* Maintains a Kafka client's cached metadata and its connections to the brokers. */
#include "sim/kafka/view.h"

#include "sim/engine/hot.h"
#include "sim/net/connector.h"
#include "sim/net/payload.h"
#include "sim/net/tcp/tcp.h"
#include "sim/rabbitmq/message_tracking.h"

#define BACKOFF_NS           (100 * MS_NS) /* retry.backoff.ms */
#define RETRY_BACKOFF_MAX_NS SECOND_NS     /* retry.backoff.max.ms */
#define SETUP_NS             (10 * SECOND_NS)
#define AGE_NS               (300 * SECOND_NS) /* metadata.max.age.ms */

uint64_t view_backoff_ns(struct kafka_view *view, uint32_t tries)
{
    uint64_t delay_ns = BACKOFF_NS;
    for (uint32_t i = 1; i < tries && delay_ns < RETRY_BACKOFF_MAX_NS; i++)
        delay_ns *= 2;
    delay_ns = delay_ns < RETRY_BACKOFF_MAX_NS ? delay_ns : RETRY_BACKOFF_MAX_NS;
    return delay_ns - delay_ns / 5 + stream_below(&view->draws, 2 * delay_ns / 5 + 1);
}

void view_begin(struct world *world, uint32_t id, struct kafka_view *view)
{
    if (view->draws.s[0] == 0)
        view->draws = stream_of(world->seed, component_at(world, id)->name, "kafka");
    view->stale = 1;
    view->ask_ns = world->now_ns;
}

void view_forget(struct world *world, struct kafka_view *view)
{
    const struct stream draws = view->draws;
    vector_clear(&world->region, &view->links);
    vector_clear(&world->region, &view->leaders);
    *view = (struct kafka_view){.draws = draws, .turn = view->turn};
}

void view_mark_stale(struct world *world, struct kafka_view *view)
{
    if (view->stale != 0)
        return;
    view->stale = 1;
    view->ask_ns = world->now_ns + view_backoff_ns(view, ++view->tries);
}

uint32_t view_leader(const struct world *world, const struct kafka_view *view, uint32_t place)
{
    return place >= view->leaders.count
               ? 0
               : ((struct kafka_leader *)vector_at(&world->region, &view->leaders, place))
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
    link->asked_ns = world->now_ns;
    if (link->socket != 0) {
        message_tracking_open(world, link->socket);
        tcp_set_cookie(world, link->socket, id, view->cookie);
        return link;
    }
    link->retry_ns = world->now_ns + view_backoff_ns(view, ++link->failed);
    view_mark_stale(world, view); /* The broker no longer exists. */
    return link;
}

COLD static void link_end(struct world *world, struct kafka_view *view, struct view_link *link)
{
    link->failed += link->up == 0;
    link->socket = link->up = link->awaited = 0;
    link->retry_ns = world->now_ns + view_backoff_ns(view, link->failed + 1);
    if (view->asked == link->component)
        view->asked = view->pending = 0;
    view_mark_stale(world, view);
}

bool view_send(struct world *world, uint32_t id, struct kafka_view *view, uint32_t component,
               const struct message *what, bool answered)
{
    struct view_link *link = broker_link_find_or_connect(world, id, view, component);
    if (link == NULL || link->up == 0 || !tcp_send(world, link->socket, id, what))
        return false;
    if (answered && link->awaited++ == 0)
        link->asked_ns = world->now_ns;
    return true;
}

COLD void view_disconnect(struct world *world, uint32_t id, struct kafka_view *view,
                          uint32_t component)
{
    struct view_link *link = link_to(world, view, component);
    if (link == NULL || link->socket == 0)
        return;
    tcp_close(world, link->socket, id);
    link_end(world, view, link);
}

uint32_t view_close_timed_out(struct world *world, uint32_t id, struct kafka_view *view)
{
    for (uint32_t i = 0; i < view->links.count; i++) {
        struct view_link *link = link_at(world, view, i);
        uint64_t timeout_ns = link->up != 0 ? VIEW_REQUEST_NS : SETUP_NS;
        if (link->socket == 0 || (link->up != 0 && link->awaited == 0) ||
            link->asked_ns + timeout_ns > world->now_ns)
            continue;
        view_disconnect(world, id, view, link->component);
        return link->component;
    }
    return 0;
}

/* --- Metadata --------------------------------------------------------------------------------- */

/* Prefers a connected broker without outstanding requests, and falls back to the bootstrap list. */
static uint32_t choose_metadata_broker(const struct world *world, const struct kafka_view *view,
                                       const char *names)
{
    for (uint32_t i = 0; i < view->links.count; i++) {
        uint32_t at = (view->turn + i) % view->links.count;
        const struct view_link *link = link_at(world, view, at);
        if (link->up != 0 && link->awaited == 0)
            return link->component;
    }
    uint32_t count = names_count(names);
    return count == 0 ? 0 : component_named(world, names, view->turn % count);
}

void view_refresh_metadata(struct world *world, uint32_t id, struct kafka_view *view,
                           const char *names)
{
    const struct message ask = kafka_message(KAFKA_METADATA);
    const struct view_link *waits = view->pending != 0 ? link_to(world, view, view->asked) : NULL;
    if (waits != NULL && waits->up != 0)
        view->asked = view->pending = 0;
    if (view->leaders.count != 0 && view->told_ns + AGE_NS <= world->now_ns)
        view->stale = 1;
    if (view->stale == 0 || view->asked != 0 || view->ask_ns > world->now_ns)
        return;
    uint32_t component = choose_metadata_broker(world, view, names);
    if (view_send(world, id, view, component, &ask, true)) {
        view->asked = component;
        return;
    }
    const struct view_link *link = link_to(world, view, component);
    if (link != NULL && link->socket != 0) {
        view->asked = component;
        view->pending = 1;
        return;
    }
    view->turn++; /* That broker is unavailable, so try the next one. */
    view->ask_ns = world->now_ns + view_backoff_ns(view, ++view->tries);
}

uint64_t view_due(const struct world *world, const struct kafka_view *view)
{
    uint64_t due_ns = view->asked != 0   ? TIME_NEVER
                      : view->stale != 0 ? view->ask_ns
                                         : view->told_ns + AGE_NS;
    for (uint32_t i = 0; i < view->links.count; i++) {
        const struct view_link *link = link_at(world, view, i);
        bool waits = link->socket != 0 && (link->up == 0 || link->awaited != 0);
        uint64_t deadline_ns = link->asked_ns + (link->up != 0 ? VIEW_REQUEST_NS : SETUP_NS);
        due_ns = waits && deadline_ns < due_ns ? deadline_ns : due_ns;
    }
    return due_ns;
}

COLD static void apply_metadata_response(struct world *world, struct kafka_view *view,
                                         const struct message *what)
{
    uint32_t count = what->payload_bytes / (uint32_t)sizeof(struct kafka_leader);
    view->asked = 0;
    view->told_ns = world->now_ns;
    view->answers++;
    if (count <= 1) { /* The topic does not exist yet. */
        view->stale = 0;
        view_mark_stale(world, view);
        return;
    }
    while (view->leaders.count < count)
        if (vector_push(&world->region, &view->leaders, sizeof(struct kafka_leader)) == NULL)
            return;
    bool all = true;
    for (uint32_t i = 0; i < count; i++) {
        const struct kafka_leader reported =
            ((const struct kafka_leader *)payload_of(world, what))[i];
        struct kafka_leader *known = vector_at(&world->region, &view->leaders, i);
        if (reported.epoch >= known->epoch) /* A broker may have stale metadata. */
            *known = reported;
        all = all && known->component != 0;
    }
    view->stale = 0;
    if (all)
        view->tries = 0;
    else
        view_mark_stale(world, view);
}

/* --- Socket events ---------------------------------------------------------------------------- */

enum view_news view_socket(struct world *world, uint32_t id, struct kafka_view *view,
                           uint32_t socket, enum socket_event what, uint32_t *component)
{
    struct view_link *link = NULL;
    for (uint32_t i = 0; i < view->links.count && link == NULL; i++)
        link = link_at(world, view, i)->socket == socket ? link_at(world, view, i) : NULL;
    if (link == NULL || socket == 0)
        return VIEW_NOTHING;
    *component = link->component;
    switch (what) {
    case SOCKET_CONNECTED:
        link->up = 1;
        link->failed = 0;
        trace(world, id, TRACE_CONNECTED, link->component, 0);
        return VIEW_UP;
    case SOCKET_WRITABLE:
        return VIEW_UP;
    case SOCKET_READABLE:
        return VIEW_READS;
    case SOCKET_CLOSED:
        tcp_close(world, socket, id);
        trace(world, id, TRACE_CONNECTION_LOST, link->component, 0);
        link_end(world, view, link);
        return VIEW_DOWN;
    case SOCKET_RESET:
        trace(world, id, TRACE_CONNECTION_LOST, link->component, 0);
        link_end(world, view, link);
        return VIEW_DOWN;
    case SOCKET_FAILED:
        trace(world, id, TRACE_CONNECT_FAILED, link->component, 0);
        link_end(world, view, link);
        view->turn++;
        return VIEW_DOWN;
    default:
        return VIEW_NOTHING;
    }
}

bool view_receive(struct world *world, uint32_t id, struct kafka_view *view, uint32_t component,
                  struct message *what)
{
    struct view_link *link = link_to(world, view, component);
    while (link != NULL && link->socket != 0 && tcp_receive(world, link->socket, id, what)) {
        bool counted = what->type != KAFKA_JOINED && what->type != KAFKA_LEFT;
        link->awaited -= counted && link->awaited != 0;
        link->asked_ns = world->now_ns;
        if (what->type != KAFKA_METADATA_RESPONSE)
            return true;
        apply_metadata_response(world, view, what);
    }
    return false;
}
