/*
 * The exporter that runs beside each component and on each machine, and serves its metrics to the
 * monitor.
 *
 * It is not a component itself. TCP recognizes its port (TCP_EXPORTER_PORT) and delivers its socket
 * events here. It fails together with its process: nothing listens after a kill, and nothing
 * responds during a pause.
 */
#include "sim/balancer/balancer.h"
#include "sim/engine/process_counters.h"
#include "sim/kubernetes/fleet.h"
#include "sim/monitor/monitor_state.h"
#include "sim/net/http.h"
#include "sim/net/payload.h"
#include "sim/net/protocol.h"
#include "sim/pool/pool.h"
#include "sim/pool/view.h"
#include "sim/redis/store.h"
#include "sim/server/server.h"
#include "sim/client/client.h"
#include "sim/worker/worker.h"

#define GET_BYTES 296u /* Prometheus 2.42's request, with its Accept and timeout headers */

struct message exporter_request(uint32_t component)
{
    return (struct message){
        .bytes = GET_BYTES, .type = EXPORTER_GET, .http = {.number = component}};
}

/* --- The response ----------------------------------------------------------------------------- */

static uint32_t export_buckets(struct world *world, uint32_t component, unsigned metric,
                               struct exported_value *values)
{
    uint64_t counts[BUCKET_COUNT];
    buckets_read(world, component, metric, counts);
    for (unsigned bucket = 1; bucket <= BUCKET_COUNT; bucket++) {
        int64_t count = (int64_t)counts[bucket - 1] -
                        process_counter_at_restart(world, component, metric, bucket);
        values[bucket - 1] = (struct exported_value){
            .metric = (uint16_t)metric, .bucket = (uint16_t)bucket, .value = (double)count};
    }
    return BUCKET_COUNT;
}

/* An app without a database exports no pool metrics, and likewise no resilience metrics if it
 * has no such policy. */
static bool is_unused_pool_or_policy_metric(const struct world *world, uint32_t component,
                                            const struct metric *definition)
{
    if (definition->read == mitigation_read_state ||
        definition->read == mitigation_read_open_time ||
        (definition->read == NULL && definition->offset < sizeof(struct mitigations) &&
         pools_exist_in(world, component)))
        return !mitigations_are_on(world, component);
    bool is_pool_metric = definition->read == pools_read_active_mean ||
                          (definition->read == NULL && definition->offset < sizeof(struct pools));
    return is_pool_metric && pools_exist_in(world, component) &&
           pools_of(world, component)->named == 0 &&
           pools_of(world, component)->lease_targets.count == 0;
}

static bool is_restart_metric(const struct metric *definition)
{
    return definition->read == restart_read_count || definition->read == restart_read_wait;
}

static bool is_probe_metric(const struct metric *definition)
{
    return definition->read == restart_read_probe_failures ||
           definition->read == restart_read_readiness;
}

/* A component exports no metrics for a feature that it does not use. */
static bool is_unused(const struct world *world, uint32_t component,
                      const struct metric *definition)
{
    const uint16_t kind = component_at(world, component)->kind;
    if (is_restart_metric(definition))
        return !restart_is_set(world, component);
    if (is_probe_metric(definition))
        return !restart_is_probed(world, component);
    if (kind == KIND_CLIENT && (definition->read == client_read_recovered ||
                                definition->offset == offsetof(struct client, crowd.resends)))
        return world->history == 0;
    if (kind == KIND_CLIENT && definition->offset == offsetof(struct client, logged_out))
        return client_of(world, component)->people.count == 0;
    return (definition->flags & METRIC_UNSCRAPED) != 0 ||
           (kind == KIND_SERVER && server_keeps_quiet(world, component, definition)) ||
           (kind == KIND_WORKER && worker_hides_metric(world, component, definition)) ||
           is_unused_pool_or_policy_metric(world, component, definition) ||
           balancer_metric_is_off(world, component, definition) ||
           fleet_hides_metric(world, component, definition);
}

/* Appends the current values of one metric and returns their number. */
static uint32_t export_metric(struct world *world, uint32_t component, unsigned metric,
                              struct exported_value *values)
{
    const struct kind *kind = component_kind(world, component);
    const struct metric *definition = &kind->metrics[metric];
    struct value value;
    double number;
    if (metric_is_histogram(definition))
        return export_buckets(world, component, metric, values);
    if (is_unused(world, component, definition) || !metric_read(world, component, metric, &value))
        return 0;
    if (definition->read_monotonic != NULL)
        value.number = (int64_t)definition->read_monotonic(world, component);
    /* Restarts and probes are counted outside the process, so they outlive it. */
    if (definition->type == METRIC_COUNTER && !is_restart_metric(definition) &&
        !is_probe_metric(definition))
        value.number -= process_counter_at_restart(world, component, metric, 0);
    if (!sample_value(kind, metric, &value, &number))
        return 0;
    *values = (struct exported_value){.metric = (uint16_t)metric, .value = number};
    return 1;
}

/* The Redis exporter connects like any other client, so Redis may reject it. */
static bool exporter_can_connect(struct world *world, uint32_t component)
{
    return component_at(world, component)->kind != KIND_STORE || !store_is_full(world, component);
}

uint32_t exporter_values(struct world *world, uint32_t component, struct exported_value *values)
{
    const struct kind *kind = component_kind(world, component);
    uint32_t count = 0;
    if (kind == NULL || !exporter_can_connect(world, component))
        return 0;
    for (unsigned i = 0;
         i < component_metric_count(world, component) && count < SCRAPED_METRICS_MAX; i++)
        count += export_metric(world, component, i, &values[count]);
    return count;
}

struct message exporter_response(struct world *world, uint32_t component)
{
    struct message response = {.type = EXPORTER_METRICS, .http = {.number = component}};
    struct exported_value values[EXPORTED_VALUES_MAX];
    uint32_t count = exporter_values(world, component, values);
    uint64_t body_bytes = count != 0 ? HTTP_METRICS_BYTES : 0;
    response.http.status =
        component_kind(world, component) != NULL && exporter_can_connect(world, component) ? 200
                                                                                           : 503;
    void *payload = count == 0 ? NULL : payload_write(world, &response, count * sizeof *values);
    if (payload != NULL)
        memcpy(payload, values, count * sizeof *values);
    response.http.body_bytes = body_bytes;
    response.bytes =
        (uint32_t)http_response_bytes(HTTP_1_1, response.http.status, body_bytes, true);
    return response;
}

void exporter_on_socket(struct world *world, uint32_t component, uint32_t socket,
                        enum socket_event event)
{
    struct message request;
    while (event == SOCKET_READABLE && tcp_receive(world, socket, component, &request)) {
        const struct message response = exporter_response(world, (uint32_t)request.http.number);
        tcp_send(world, socket, component, &response);
    }
    if (event == SOCKET_CLOSED)
        tcp_close(world, socket, component);
}

/* --- Descriptions for display ----------------------------------------------------------------- */

static void append_scrape_status(struct text *text, const struct message *message)
{
    text_printf(text, "%u %s B", message->http.status, GROUPED(message->bytes));
}

static const struct message_row rows[] = {
    [EXPORTER_GET & 0xff] = {"GET /metrics", MESSAGE_IS_REQUEST, NULL, spelling_write_wire,
                             "GET /metrics HTTP/1.1\r\nHost: x:9100\r\n"},
    [EXPORTER_METRICS & 0xff] = {"", MESSAGE_IS_RESPONSE, append_scrape_status, spelling_write_wire,
                                 "HTTP/1.1 200 OK\r\nContent-Type: text/plain; version=0.0.4\r\n"},
};

const struct protocol exporter_protocol = {PROTOCOL_OF(KIND_MONITOR), false,
                                           sizeof rows / sizeof *rows, rows};
