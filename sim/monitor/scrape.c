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

static struct scrape_target *scrape_target_at(const struct world *world, uint32_t id,
                                              uint32_t index)
{
    return vector_at(&world->region, &monitor_of(world, id)->parts, index);
}

/* --- Target discovery ------------------------------------------------------------------------- */

static bool is_wanted(const struct world *world, uint32_t scraped)
{
    const struct kind *kind = component_kind(world, scraped);
    int scrape = parameter_find(kind, "scrape");
    return kind_is_scraped(kind) &&
           (scrape < 0 || parameter_get(world, scraped, (unsigned)scrape) != 0);
}

static bool is_scrape_target(const struct world *world, uint32_t id, uint32_t component)
{
    for (uint32_t i = 0; i < monitor_of(world, id)->parts.count; i++)
        if (scrape_target_at(world, id, i)->component == component)
            return true;
    return false;
}

static void scrape_next(struct world *world, uint32_t id, uint32_t index)
{
    struct scrape_target *scraped = scrape_target_at(world, id, index);
    uint64_t interval_ns = parameter_get(world, id, MONITOR_SCRAPE_INTERVAL);
    const char *name = component_at(world, scraped->component)->name;
    uint64_t next_ns = phase_next(world, name, "scrape", interval_ns);
    scraped->next = monitor_at(world, id, next_ns, MONITOR_EVENT_SCRAPE, index);
}

static void add_scrape_target(struct world *world, uint32_t id, uint32_t component)
{
    struct monitor *monitor = monitor_of(world, id);
    uint32_t index = 0;
    while (index < monitor->parts.count && scrape_target_at(world, id, index)->component != 0)
        index++;
    if (index == monitor->parts.count &&
        vector_push(&world->region, &monitor->parts, sizeof(struct scrape_target)) == NULL)
        return;
    *scrape_target_at(world, id, index) = (struct scrape_target){
        .component = component,
        .target = samples_target(world, &monitor->samples, component_at(world, component)->name,
                                 (enum kind_id)component_at(world, component)->kind)};
    scrape_next(world, id, index);
}

/* Ends the series of a component that was removed or should no longer be scraped. */
static void remove_scrape_target(struct world *world, uint32_t id, uint32_t index)
{
    struct scrape_target *scraped = scrape_target_at(world, id, index);
    if (scraped->socket != 0)
        tcp_close(world, scraped->socket, id);
    world_cancel(world, scraped->next);
    world_cancel(world, scraped->patience);
    samples_end_target(world, &monitor_of(world, id)->samples, scraped->target, world->now_ns,
                       true);
    *scraped = (struct scrape_target){0};
}

void scrape_discover(struct world *world, uint32_t id)
{
    monitor_at(world, id, world->now_ns + DISCOVERY_NS, MONITOR_EVENT_DISCOVER, 0);
    if (component_at(world, id)->paused != 0)
        return;
    for (uint32_t i = 0; i < monitor_of(world, id)->parts.count; i++) {
        uint32_t component = scrape_target_at(world, id, i)->component;
        if (component != 0 && component_kind(world, component) != NULL &&
            !is_wanted(world, component))
            remove_scrape_target(world, id, i);
    }
    for (uint32_t one = 0; (one = component_next(world, one, KIND_NONE)) != 0;)
        if (is_wanted(world, one) && !is_scrape_target(world, id, one))
            add_scrape_target(world, id, one);
}

/* --- One scrape ------------------------------------------------------------------------------- */

static uint64_t scrape_timeout_ns(const struct world *world, uint32_t id)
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
static void send_scrape_request(struct world *world, uint32_t id, uint32_t index)
{
    static const struct message actuator_get = {
        .bytes = sizeof "GET /actuator/prometheus HTTP/1.1\r\nHost: x\r\n\r\n" - 1,
        .type = HTTP_REQUEST,
        .flags = HTTP_1_1 | HTTP_FLAG_HEALTH | HTTP_FLAG_METRICS};
    struct scrape_target *scraped = scrape_target_at(world, id, index);
    const bool is_shared = shares_application_port(world, scraped->component);
    const struct tcp_options options = {.nodelay = true, .port = is_shared ? 0 : TCP_EXPORTER_PORT};
    bool is_local = scraped->component == id ||
                    kind_is_scraped_by_name(component_kind(world, scraped->component));
    uint32_t at = is_local ? component_at(world, id)->machine : scraped->component;
    if (scraped->socket == 0) {
        scraped->socket = tcp_connect(world, id, at, &options);
        scraped->used = 0;
        tcp_set_cookie(world, scraped->socket, id, index);
    }
    const struct message get = is_shared ? actuator_get : exporter_get(scraped->component);
    tcp_send(world, scraped->socket, id, &get);
}

static void finish_scrape(struct world *world, uint32_t id, struct scrape_target *scraped, bool up)
{
    struct monitor *monitor = monitor_of(world, id);
    world_cancel_timer(world, &scraped->patience);
    scraped->asks = 0;
    scraped->down_ns = up ? 0 : scraped->down_ns != 0 ? scraped->down_ns : world->now_ns;
    samples_add(world, &monitor->samples, (struct series_name){scraped->target, SERIES_UP, 0},
                scraped->began_ns, up ? 1 : 0);
    if (up)
        return;
    samples_end_target(world, &monitor->samples, scraped->target, scraped->began_ns, false);
    memset(scraped->had, 0, sizeof scraped->had);
}

void scrape_due(struct world *world, uint32_t id, uint32_t index)
{
    struct scrape_target *scraped = scrape_target_at(world, id, index);
    if (component_kind(world, scraped->component) == NULL) {
        remove_scrape_target(world, id, index);
        return;
    }
    bool asks = component_at(world, id)->paused == 0 && scraped->asks == 0;
    /* Schedule the timeout first, because it may coincide with the next scrape and must fire
     * before it. */
    if (asks)
        scraped->patience = monitor_at(world, id, world->now_ns + scrape_timeout_ns(world, id),
                                       MONITOR_EVENT_SCRAPE_TIMEOUT, index);
    scrape_next(world, id, index);
    if (!asks)
        return;
    monitor_of(world, id)->scrapes++;
    scraped->asks = 1;
    scraped->began_ns = world->now_ns;
    send_scrape_request(world, id, index);
}

static void abort_scrape(struct world *world, uint32_t id, struct scrape_target *scraped)
{
    if (scraped->socket != 0)
        tcp_close(world, scraped->socket, id);
    scraped->socket = 0;
    finish_scrape(world, id, scraped, false);
}

void scrape_times_out(struct world *world, uint32_t id, uint32_t index)
{
    if (component_at(world, id)->paused == 0)
        abort_scrape(world, id, scrape_target_at(world, id, index));
}

static bool is_late(const struct world *world, uint32_t id, const struct scrape_target *scraped)
{
    return world->now_ns >= scraped->began_ns + scrape_timeout_ns(world, id);
}

void scrape_thaw(struct world *world, uint32_t id)
{
    for (uint32_t i = 0; i < monitor_of(world, id)->parts.count; i++)
        if (scrape_target_at(world, id, i)->asks != 0 &&
            is_late(world, id, scrape_target_at(world, id, i)))
            abort_scrape(world, id, scrape_target_at(world, id, i));
}

/* --- The response ----------------------------------------------------------------------------- */

/* Marks a series as stale if its metric is missing from the response. */
static void series_end(struct world *world, uint32_t id, const struct scrape_target *scraped,
                       const uint64_t *had)
{
    for (unsigned metric = 0; metric < SCRAPED_METRICS; metric++)
        if ((scraped->had[metric / 64] & ~had[metric / 64]) >> metric % 64 & 1)
            samples_add_stale(world, &monitor_of(world, id)->samples,
                              (struct series_name){scraped->target, (uint16_t)metric, 0},
                              scraped->began_ns);
}

static void handle_scrape_response(struct world *world, uint32_t id, uint32_t index,
                                   const struct message *answer)
{
    struct scrape_target *scraped = scrape_target_at(world, id, index);
    uint64_t had[SCRAPED_METRICS / 64] = {0};
    scraped->used = 1;
    if (scraped->asks == 0 || is_late(world, id, scraped))
        return;
    finish_scrape(world, id, scraped, answer->http.status == 200);
    for (uint32_t i = 0; i < answer->payload_bytes / sizeof(struct exported); i++) {
        /* Copy the value, because adding a sample may move the payload. */
        const struct exported one = ((const struct exported *)payload_of(world, answer))[i];
        had[one.metric / 64] |= (uint64_t)1 << one.metric % 64;
        samples_add(world, &monitor_of(world, id)->samples,
                    (struct series_name){scraped->target, one.metric, one.bucket},
                    scraped->began_ns, one.value);
    }
    series_end(world, id, scraped, had);
    memcpy(scraped->had, had, sizeof had);
}

/* HTTP messages carry no payload, so the values are read once the whole response has arrived. */
static void handle_actuator_response(struct world *world, uint32_t id, uint32_t index,
                                     const struct message *piece)
{
    if ((piece->flags & HTTP_FLAG_LAST) == 0)
        return;
    struct message page = {.http = {.status = piece->http.status}};
    if (piece->http.status == 200)
        page = exporter_page(world, scrape_target_at(world, id, index)->component);
    handle_scrape_response(world, id, index, &page);
}

/* Go's HTTP client retries on a new connection if a reused one was closed. */
static void handle_scrape_disconnect(struct world *world, uint32_t id, uint32_t index)
{
    struct scrape_target *scraped = scrape_target_at(world, id, index);
    scraped->socket = 0;
    if (scraped->asks == 0)
        return;
    if (scraped->used != 0)
        send_scrape_request(world, id, index);
    else
        finish_scrape(world, id, scraped, false);
}

void scrape_socket(struct world *world, uint32_t id, uint32_t socket, enum socket_event what)
{
    uint32_t index = (uint32_t)tcp_cookie(world, socket, id);
    struct message answer;
    while (what == SOCKET_READABLE && tcp_receive(world, socket, id, &answer))
        if (message_protocol(&answer) == PROTOCOL_HTTP)
            handle_actuator_response(world, id, index, &answer);
        else
            handle_scrape_response(world, id, index, &answer);
    if (what == SOCKET_CLOSED)
        tcp_close(world, socket, id);
    if (what == SOCKET_CLOSED || what == SOCKET_RESET || what == SOCKET_FAILED)
        handle_scrape_disconnect(world, id, index);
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
        world_cancel(world, scrape_target_at(world, id, i)->next);
        world_cancel(world, scrape_target_at(world, id, i)->patience);
    }
    vector_clear(&world->region, &monitor->parts);
}

void scrape_reschedule(struct world *world, uint32_t id)
{
    for (uint32_t i = 0; i < monitor_of(world, id)->parts.count; i++)
        if (scrape_target_at(world, id, i)->component != 0 &&
            component_kind(world, scrape_target_at(world, id, i)->component) != NULL) {
            world_cancel(world, scrape_target_at(world, id, i)->next);
            scrape_next(world, id, i);
        }
}
