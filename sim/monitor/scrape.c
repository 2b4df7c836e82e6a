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
    return vector_at(&world->region, &monitor_of(world, id)->targets, index);
}

/* --- Target discovery ------------------------------------------------------------------------- */

static bool should_scrape(const struct world *world, uint32_t component)
{
    const struct kind *kind = component_kind(world, component);
    int scrape = parameter_find(kind, "scrape");
    return kind_is_scraped(kind) &&
           (scrape < 0 || parameter_get(world, component, (unsigned)scrape) != 0);
}

static bool is_scrape_target(const struct world *world, uint32_t id, uint32_t component)
{
    for (uint32_t i = 0; i < monitor_of(world, id)->targets.count; i++)
        if (scrape_target_at(world, id, i)->component == component)
            return true;
    return false;
}

static void schedule_next_scrape(struct world *world, uint32_t id, uint32_t index)
{
    struct scrape_target *target = scrape_target_at(world, id, index);
    uint64_t interval_ns = parameter_get(world, id, MONITOR_SCRAPE_INTERVAL);
    const char *name = component_at(world, target->component)->name;
    uint64_t next_ns = next_phase_ns(world, name, "scrape", interval_ns);
    target->next_scrape = monitor_schedule(world, id, next_ns, MONITOR_EVENT_SCRAPE, index);
}

static void add_scrape_target(struct world *world, uint32_t id, uint32_t component)
{
    struct monitor *monitor = monitor_of(world, id);
    uint32_t index = 0;
    while (index < monitor->targets.count && scrape_target_at(world, id, index)->component != 0)
        index++;
    if (index == monitor->targets.count &&
        vector_push(&world->region, &monitor->targets, sizeof(struct scrape_target)) == NULL)
        return;
    *scrape_target_at(world, id, index) = (struct scrape_target){
        .component = component,
        .target = samples_target(world, &monitor->samples, component_at(world, component)->name,
                                 (enum kind_id)component_at(world, component)->kind)};
    schedule_next_scrape(world, id, index);
}

/* Ends the series of a component that was removed or should no longer be scraped. */
static void remove_scrape_target(struct world *world, uint32_t id, uint32_t index)
{
    struct scrape_target *target = scrape_target_at(world, id, index);
    if (target->socket != 0)
        tcp_close(world, target->socket, id);
    world_cancel(world, target->next_scrape);
    world_cancel(world, target->timeout_timer);
    samples_end_target(world, &monitor_of(world, id)->samples, target->target, world->now_ns, true);
    *target = (struct scrape_target){0};
}

void scrape_discover(struct world *world, uint32_t id)
{
    monitor_schedule(world, id, world->now_ns + DISCOVERY_NS, MONITOR_EVENT_DISCOVER, 0);
    if (component_at(world, id)->paused != 0)
        return;
    for (uint32_t i = 0; i < monitor_of(world, id)->targets.count; i++) {
        uint32_t component = scrape_target_at(world, id, i)->component;
        if (component != 0 && component_kind(world, component) != NULL &&
            !should_scrape(world, component))
            remove_scrape_target(world, id, i);
    }
    for (uint32_t candidate = 0; (candidate = component_next(world, candidate, KIND_NONE)) != 0;)
        if (should_scrape(world, candidate) && !is_scrape_target(world, id, candidate))
            add_scrape_target(world, id, candidate);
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
    struct scrape_target *target = scrape_target_at(world, id, index);
    const bool is_shared = shares_application_port(world, target->component);
    const struct tcp_options options = {.nodelay = true, .port = is_shared ? 0 : TCP_EXPORTER_PORT};
    bool is_local = target->component == id ||
                    kind_is_scraped_by_name(component_kind(world, target->component));
    uint32_t host = is_local ? component_at(world, id)->machine : target->component;
    if (target->socket == 0) {
        target->socket = tcp_connect(world, id, host, &options);
        target->is_reused = 0;
        tcp_set_cookie(world, target->socket, id, index);
    }
    const struct message get = is_shared ? actuator_get : exporter_request(target->component);
    tcp_send(world, target->socket, id, &get);
}

static void finish_scrape(struct world *world, uint32_t id, struct scrape_target *target, bool up)
{
    struct monitor *monitor = monitor_of(world, id);
    world_cancel_timer(world, &target->timeout_timer);
    target->in_progress = 0;
    target->down_since_ns = up                           ? 0
                            : target->down_since_ns != 0 ? target->down_since_ns
                                                         : world->now_ns;
    samples_add(world, &monitor->samples, (struct series_name){target->target, SERIES_UP, 0},
                target->start_ns, up ? 1 : 0);
    if (up)
        return;
    samples_end_target(world, &monitor->samples, target->target, target->start_ns, false);
    memset(target->last_metrics, 0, sizeof target->last_metrics);
}

void scrape_on_timer(struct world *world, uint32_t id, uint32_t index)
{
    struct scrape_target *target = scrape_target_at(world, id, index);
    if (component_kind(world, target->component) == NULL) {
        remove_scrape_target(world, id, index);
        return;
    }
    bool should_start = component_at(world, id)->paused == 0 && target->in_progress == 0;
    /* Schedule the timeout first, because it may coincide with the next scrape and must fire
     * before it. */
    if (should_start)
        target->timeout_timer =
            monitor_schedule(world, id, world->now_ns + scrape_timeout_ns(world, id),
                             MONITOR_EVENT_SCRAPE_TIMEOUT, index);
    schedule_next_scrape(world, id, index);
    if (!should_start)
        return;
    monitor_of(world, id)->scrapes++;
    target->in_progress = 1;
    target->start_ns = world->now_ns;
    send_scrape_request(world, id, index);
}

static void abort_scrape(struct world *world, uint32_t id, struct scrape_target *target)
{
    if (target->socket != 0)
        tcp_close(world, target->socket, id);
    target->socket = 0;
    finish_scrape(world, id, target, false);
}

void scrape_on_timeout(struct world *world, uint32_t id, uint32_t index)
{
    if (component_at(world, id)->paused == 0)
        abort_scrape(world, id, scrape_target_at(world, id, index));
}

static bool has_scrape_timed_out(const struct world *world, uint32_t id,
                                 const struct scrape_target *target)
{
    return world->now_ns >= target->start_ns + scrape_timeout_ns(world, id);
}

void scrape_on_resume(struct world *world, uint32_t id)
{
    for (uint32_t i = 0; i < monitor_of(world, id)->targets.count; i++)
        if (scrape_target_at(world, id, i)->in_progress != 0 &&
            has_scrape_timed_out(world, id, scrape_target_at(world, id, i)))
            abort_scrape(world, id, scrape_target_at(world, id, i));
}

/* --- The response ----------------------------------------------------------------------------- */

/* Marks a series as stale if its metric is missing from the response. */
static void mark_missing_series_stale(struct world *world, uint32_t id,
                                      const struct scrape_target *target,
                                      const uint64_t *seen_metrics)
{
    for (unsigned metric = 0; metric < SCRAPED_METRICS_MAX; metric++)
        if ((target->last_metrics[metric / 64] & ~seen_metrics[metric / 64]) >> metric % 64 & 1)
            samples_add_stale(world, &monitor_of(world, id)->samples,
                              (struct series_name){target->target, (uint16_t)metric, 0},
                              target->start_ns);
}

static void handle_scrape_response(struct world *world, uint32_t id, uint32_t index,
                                   const struct message *response)
{
    struct scrape_target *target = scrape_target_at(world, id, index);
    uint64_t seen_metrics[SCRAPED_METRICS_MAX / 64] = {0};
    target->is_reused = 1;
    if (target->in_progress == 0 || has_scrape_timed_out(world, id, target))
        return;
    finish_scrape(world, id, target, response->http.status == 200);
    for (uint32_t i = 0; i < response->payload_bytes / sizeof(struct exported_value); i++) {
        /* Copy the value, because adding a sample may move the payload. */
        const struct exported_value exported =
            ((const struct exported_value *)payload_of(world, response))[i];
        seen_metrics[exported.metric / 64] |= (uint64_t)1 << exported.metric % 64;
        samples_add(world, &monitor_of(world, id)->samples,
                    (struct series_name){target->target, exported.metric, exported.bucket},
                    target->start_ns, exported.value);
    }
    mark_missing_series_stale(world, id, target, seen_metrics);
    memcpy(target->last_metrics, seen_metrics, sizeof seen_metrics);
}

/* HTTP messages carry no payload, so the values are read once the whole response has arrived. */
static void handle_actuator_response(struct world *world, uint32_t id, uint32_t index,
                                     const struct message *chunk)
{
    if ((chunk->flags & HTTP_FLAG_LAST) == 0)
        return;
    struct message response = {.http = {.status = chunk->http.status}};
    if (chunk->http.status == 200)
        response = exporter_response(world, scrape_target_at(world, id, index)->component);
    handle_scrape_response(world, id, index, &response);
}

/* Go's HTTP client retries on a new connection if a reused one was closed. */
static void handle_scrape_disconnect(struct world *world, uint32_t id, uint32_t index)
{
    struct scrape_target *target = scrape_target_at(world, id, index);
    target->socket = 0;
    if (target->in_progress == 0)
        return;
    if (target->is_reused != 0)
        send_scrape_request(world, id, index);
    else
        finish_scrape(world, id, target, false);
}

void scrape_on_socket(struct world *world, uint32_t id, uint32_t socket, enum socket_event event)
{
    uint32_t index = (uint32_t)tcp_cookie(world, socket, id);
    struct message response;
    while (event == SOCKET_READABLE && tcp_receive(world, socket, id, &response))
        if (message_protocol(&response) == PROTOCOL_HTTP)
            handle_actuator_response(world, id, index, &response);
        else
            handle_scrape_response(world, id, index, &response);
    if (event == SOCKET_CLOSED)
        tcp_close(world, socket, id);
    if (event == SOCKET_CLOSED || event == SOCKET_RESET || event == SOCKET_FAILED)
        handle_scrape_disconnect(world, id, index);
}

/* --- Process lifecycle ------------------------------------------------------------------------ */

void scrape_start(struct world *world, uint32_t id)
{
    monitor_schedule(world, id, world->now_ns, MONITOR_EVENT_DISCOVER, 0);
}

/* No stale markers are written, so each series' last sample remains valid for 5 minutes. */
void scrape_stop(struct world *world, uint32_t id)
{
    struct monitor *monitor = monitor_of(world, id);
    for (uint32_t i = 0; i < monitor->targets.count; i++) {
        world_cancel(world, scrape_target_at(world, id, i)->next_scrape);
        world_cancel(world, scrape_target_at(world, id, i)->timeout_timer);
    }
    vector_clear(&world->region, &monitor->targets);
}

void scrape_reschedule(struct world *world, uint32_t id)
{
    for (uint32_t i = 0; i < monitor_of(world, id)->targets.count; i++)
        if (scrape_target_at(world, id, i)->component != 0 &&
            component_kind(world, scrape_target_at(world, id, i)->component) != NULL) {
            world_cancel(world, scrape_target_at(world, id, i)->next_scrape);
            schedule_next_scrape(world, id, i);
        }
}
