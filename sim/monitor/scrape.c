/*
 * Scrapes the exporter of every component and machine over the network.
 *
 * Prometheus keeps each connection open between scrapes. A sample's timestamp is the start of its
 * scrape. Sources: Prometheus 2.42 (scrape/scrape.go, discovery/manager.go); TRUTH
 * alarm.scrape-short.1, scrape-timeout.1, up.causes.1, stale.1.
 */
#include "sim/monitor/monitor_state.h"
#include "sim/net/http.h"
#include "sim/net/payload.h"
#include "sim/server/server_state.h"

#define DISCOVERY_NS (5 * SECOND_NS) /* discovery.Manager publishes changes every 5 s. */

static struct scraped_part *part_at(const struct world *world, uint32_t id, uint32_t place)
{
    return vector_at(&world->region, &monitor_of(world, id)->parts, place);
}

/* --- Target discovery ------------------------------------------------------------------------- */

static bool is_wanted(const struct world *world, uint32_t part)
{
    const struct kind *kind = component_kind(world, part);
    int scrape = parameter_find(kind, "scrape");
    return kind_is_scraped(kind) &&
           (scrape < 0 || parameter_get(world, part, (unsigned)scrape) != 0);
}

static bool has_place(const struct world *world, uint32_t id, uint32_t component)
{
    for (uint32_t i = 0; i < monitor_of(world, id)->parts.count; i++)
        if (part_at(world, id, i)->component == component)
            return true;
    return false;
}

static void scrape_next(struct world *world, uint32_t id, uint32_t place)
{
    struct scraped_part *part = part_at(world, id, place);
    uint64_t interval_ns = parameter_get(world, id, MONITOR_SCRAPE_INTERVAL);
    const char *name = component_at(world, part->component)->name;
    uint64_t next_ns = phase_next(world, name, "scrape", interval_ns);
    part->next = monitor_at(world, id, next_ns, MONITOR_EVENT_SCRAPE, place);
}

static void part_add(struct world *world, uint32_t id, uint32_t component)
{
    struct monitor *monitor = monitor_of(world, id);
    uint32_t place = 0;
    while (place < monitor->parts.count && part_at(world, id, place)->component != 0)
        place++;
    if (place == monitor->parts.count &&
        vector_push(&world->region, &monitor->parts, sizeof(struct scraped_part)) == NULL)
        return;
    *part_at(world, id, place) = (struct scraped_part){
        .component = component,
        .target = samples_target(world, &monitor->samples, component_at(world, component)->name,
                                 (enum kind_id)component_at(world, component)->kind)};
    scrape_next(world, id, place);
}

/* Ends the series of a component that was removed or should no longer be scraped. */
static void part_remove(struct world *world, uint32_t id, uint32_t place)
{
    struct scraped_part *part = part_at(world, id, place);
    if (part->socket != 0)
        tcp_close(world, part->socket, id);
    world_cancel(world, part->next);
    world_cancel(world, part->patience);
    samples_end_target(world, &monitor_of(world, id)->samples, part->target, world->now_ns, true);
    *part = (struct scraped_part){0};
}

void scrape_discover(struct world *world, uint32_t id)
{
    monitor_at(world, id, world->now_ns + DISCOVERY_NS, MONITOR_EVENT_DISCOVER, 0);
    if (component_at(world, id)->paused != 0)
        return;
    for (uint32_t i = 0; i < monitor_of(world, id)->parts.count; i++) {
        uint32_t component = part_at(world, id, i)->component;
        if (component != 0 && component_kind(world, component) != NULL &&
            !is_wanted(world, component))
            part_remove(world, id, i);
    }
    for (uint32_t one = 0; (one = component_next(world, one, KIND_NONE)) != 0;)
        if (is_wanted(world, one) && !has_place(world, id, one))
            part_add(world, id, one);
}

/* --- One scrape ------------------------------------------------------------------------------- */

static uint64_t patience_ns(const struct world *world, uint32_t id)
{
    uint64_t timeout_ns = parameter_get(world, id, MONITOR_SCRAPE_TIMEOUT);
    uint64_t interval_ns = parameter_get(world, id, MONITOR_SCRAPE_INTERVAL);
    return timeout_ns < interval_ns ? timeout_ns : interval_ns;
}

/* Without a management port, a scrape is an ordinary request to the application. */
static bool shares_application_port(const struct world *world, uint32_t component)
{
    return component_at(world, component)->kind == KIND_SERVER &&
           parameter_get(world, component, SERVER_ACTUATOR_PORT) == ACTUATOR_PORT_SHARED;
}

/* The monitor reads its own metrics at its host's exporter.
 * Routes and tables have no process, and their metrics cover all processes, so it reads them there
 * too. */
static void ask(struct world *world, uint32_t id, uint32_t place)
{
    static const struct message actuator_get = {
        .bytes = sizeof "GET /actuator/prometheus HTTP/1.1\r\nHost: x\r\n\r\n" - 1,
        .type = HTTP_REQUEST,
        .flags = HTTP_1_1 | HTTP_FLAG_HEALTH | HTTP_FLAG_METRICS};
    struct scraped_part *part = part_at(world, id, place);
    const bool is_shared = shares_application_port(world, part->component);
    const struct tcp_options options = {.nodelay = true, .port = is_shared ? 0 : TCP_EXPORTER_PORT};
    bool is_local =
        part->component == id || kind_is_scraped_by_name(component_kind(world, part->component));
    uint32_t at = is_local ? component_at(world, id)->machine : part->component;
    if (part->socket == 0) {
        part->socket = tcp_connect(world, id, at, &options);
        part->used = 0;
        tcp_set_cookie(world, part->socket, id, place);
    }
    const struct message get = is_shared ? actuator_get : exporter_get(part->component);
    tcp_send(world, part->socket, id, &get);
}

static void scrape_over(struct world *world, uint32_t id, struct scraped_part *part, bool up)
{
    struct monitor *monitor = monitor_of(world, id);
    world_cancel_timer(world, &part->patience);
    part->asks = 0;
    part->down_ns = up ? 0 : part->down_ns != 0 ? part->down_ns : world->now_ns;
    samples_add(world, &monitor->samples, (struct series_name){part->target, SERIES_UP, 0},
                part->began_ns, up ? 1 : 0);
    if (up)
        return;
    samples_end_target(world, &monitor->samples, part->target, part->began_ns, false);
    memset(part->had, 0, sizeof part->had);
}

void scrape_due(struct world *world, uint32_t id, uint32_t place)
{
    struct scraped_part *part = part_at(world, id, place);
    if (component_kind(world, part->component) == NULL) {
        part_remove(world, id, place);
        return;
    }
    bool asks = component_at(world, id)->paused == 0 && part->asks == 0;
    /* Schedule the timeout first, because it may coincide with the next scrape and must fire
     * before it. */
    if (asks)
        part->patience = monitor_at(world, id, world->now_ns + patience_ns(world, id),
                                    MONITOR_EVENT_PATIENCE, place);
    scrape_next(world, id, place);
    if (!asks)
        return;
    monitor_of(world, id)->scrapes++;
    part->asks = 1;
    part->began_ns = world->now_ns;
    ask(world, id, place);
}

static void give_up(struct world *world, uint32_t id, struct scraped_part *part)
{
    if (part->socket != 0)
        tcp_close(world, part->socket, id);
    part->socket = 0;
    scrape_over(world, id, part, false);
}

void scrape_times_out(struct world *world, uint32_t id, uint32_t place)
{
    if (component_at(world, id)->paused == 0)
        give_up(world, id, part_at(world, id, place));
}

static bool is_late(const struct world *world, uint32_t id, const struct scraped_part *part)
{
    return world->now_ns >= part->began_ns + patience_ns(world, id);
}

void scrape_thaw(struct world *world, uint32_t id)
{
    for (uint32_t i = 0; i < monitor_of(world, id)->parts.count; i++)
        if (part_at(world, id, i)->asks != 0 && is_late(world, id, part_at(world, id, i)))
            give_up(world, id, part_at(world, id, i));
}

/* --- The response ----------------------------------------------------------------------------- */

/* Marks a series as stale if its metric is missing from the response. */
static void series_end(struct world *world, uint32_t id, const struct scraped_part *part,
                       const uint64_t *had)
{
    for (unsigned metric = 0; metric < SCRAPED_METRICS; metric++)
        if ((part->had[metric / 64] & ~had[metric / 64]) >> metric % 64 & 1)
            samples_add_stale(world, &monitor_of(world, id)->samples,
                              (struct series_name){part->target, (uint16_t)metric, 0},
                              part->began_ns);
}

static void answered(struct world *world, uint32_t id, uint32_t place, const struct message *answer)
{
    struct scraped_part *part = part_at(world, id, place);
    uint64_t had[SCRAPED_METRICS / 64] = {0};
    part->used = 1;
    if (part->asks == 0 || is_late(world, id, part))
        return;
    scrape_over(world, id, part, answer->http.status == 200);
    for (uint32_t i = 0; i < answer->payload_bytes / sizeof(struct exported); i++) {
        /* Adding a sample may move what the region holds. */
        const struct exported one = ((const struct exported *)payload_of(world, answer))[i];
        had[one.metric / 64] |= (uint64_t)1 << one.metric % 64;
        samples_add(world, &monitor_of(world, id)->samples,
                    (struct series_name){part->target, one.metric, one.bucket}, part->began_ns,
                    one.value);
    }
    series_end(world, id, part, had);
    memcpy(part->had, had, sizeof had);
}

/* HTTP messages carry no payload, so the values are read when the page has arrived. */
static void actuator_answered(struct world *world, uint32_t id, uint32_t place,
                              const struct message *piece)
{
    if ((piece->flags & HTTP_FLAG_LAST) == 0)
        return;
    struct message page = {.http = {.status = piece->http.status}};
    if (piece->http.status == 200)
        page = exporter_page(world, part_at(world, id, place)->component);
    answered(world, id, place, &page);
}

/* Go's HTTP client retries on a new connection if a reused one was closed. */
static void closed(struct world *world, uint32_t id, uint32_t place)
{
    struct scraped_part *part = part_at(world, id, place);
    part->socket = 0;
    if (part->asks == 0)
        return;
    if (part->used != 0)
        ask(world, id, place);
    else
        scrape_over(world, id, part, false);
}

void scrape_socket(struct world *world, uint32_t id, uint32_t socket, enum socket_event what)
{
    uint32_t place = (uint32_t)tcp_cookie(world, socket, id);
    struct message answer;
    while (what == SOCKET_READABLE && tcp_receive(world, socket, id, &answer))
        if (message_protocol(&answer) == PROTOCOL_HTTP)
            actuator_answered(world, id, place, &answer);
        else
            answered(world, id, place, &answer);
    if (what == SOCKET_CLOSED)
        tcp_close(world, socket, id);
    if (what == SOCKET_CLOSED || what == SOCKET_RESET || what == SOCKET_FAILED)
        closed(world, id, place);
}

/* --- Process lifecycle ------------------------------------------------------------------------ */

void scrape_start(struct world *world, uint32_t id)
{
    monitor_at(world, id, world->now_ns, MONITOR_EVENT_DISCOVER, 0);
}

/* No stale markers are written, so each series' last sample remains valid for 5 minutes. */
void scrape_stop(struct world *world, uint32_t id)
{
    struct monitor *monitor = monitor_of(world, id);
    for (uint32_t i = 0; i < monitor->parts.count; i++) {
        world_cancel(world, part_at(world, id, i)->next);
        world_cancel(world, part_at(world, id, i)->patience);
    }
    vector_clear(&world->region, &monitor->parts);
}

void scrape_anew(struct world *world, uint32_t id)
{
    for (uint32_t i = 0; i < monitor_of(world, id)->parts.count; i++)
        if (part_at(world, id, i)->component != 0 &&
            component_kind(world, part_at(world, id, i)->component) != NULL) {
            world_cancel(world, part_at(world, id, i)->next);
            scrape_next(world, id, i);
        }
}
