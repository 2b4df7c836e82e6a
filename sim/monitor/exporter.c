/*
 * The exporter that runs beside each component and on each machine, and serves its metrics to the
 * monitor.
 *
 * It is not a component itself. TCP recognizes its port (TCP_EXPORTER_PORT) and delivers its socket
 * events here. It shares the fate of its process: nothing listens after a kill, and nothing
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

struct message exporter_get(uint32_t part)
{
    return (struct message){.bytes = GET_BYTES, .type = EXPORTER_GET, .http = {.number = part}};
}

/* --- The response ----------------------------------------------------------------------------- */

static uint32_t export_buckets(struct world *world, uint32_t part, unsigned metric,
                               struct exported *values)
{
    uint64_t counts[BUCKETS];
    buckets_read(world, part, metric, counts);
    for (unsigned bucket = 1; bucket <= BUCKETS; bucket++) {
        int64_t count = (int64_t)counts[bucket - 1] - counted_before(world, part, metric, bucket);
        values[bucket - 1] = (struct exported){
            .metric = (uint16_t)metric, .bucket = (uint16_t)bucket, .value = (double)count};
    }
    return BUCKETS;
}

/* An app without a database exports no pool metrics, and likewise no resilience metrics if it
 * has no such policy. */
static bool is_of_no_pool(const struct world *world, uint32_t part, const struct metric *row)
{
    if (row->read == mitigation_read_state || row->read == mitigation_read_open_time ||
        (row->read == NULL && row->offset < sizeof(struct mitigations) &&
         pools_are_in(world, part)))
        return !mitigations_are_on(world, part);
    bool of_pool = row->read == pools_read_active_mean ||
                   (row->read == NULL && row->offset < sizeof(struct pools));
    return of_pool && pools_are_in(world, part) && pools_of(world, part)->named == 0 &&
           pools_of(world, part)->required.count == 0;
}

static bool is_of_restarts(const struct metric *row)
{
    return row->read == restart_read_count || row->read == restart_read_wait;
}

static bool is_of_probes(const struct metric *row)
{
    return row->read == restart_read_probe_failures || row->read == restart_read_readiness;
}

/* A component exports no metrics for a feature that it does not use. */
static bool is_unused(const struct world *world, uint32_t part, const struct metric *row)
{
    const uint16_t kind = component_at(world, part)->kind;
    if (is_of_restarts(row))
        return !restart_is_set(world, part);
    if (is_of_probes(row))
        return !restart_is_probed(world, part);
    if (kind == KIND_CLIENT && (row->read == client_read_recovered ||
                                row->offset == offsetof(struct client, crowd.resends)))
        return world->history == 0;
    if (kind == KIND_CLIENT && row->offset == offsetof(struct client, logged_out))
        return client_of(world, part)->people.count == 0;
    return (kind == KIND_CLIENT && client_hides_metric(row)) ||
           (kind == KIND_SERVER && server_keeps_quiet(world, part, row)) ||
           (kind == KIND_WORKER && worker_keeps_quiet(world, part, row)) ||
           is_of_no_pool(world, part, row) || balancer_metric_is_off(world, part, row) ||
           fleet_hides(world, part, row);
}

/* Appends the current values of one metric and returns their number. */
static uint32_t export_one(struct world *world, uint32_t part, unsigned metric,
                           struct exported *values)
{
    const struct kind *kind = component_kind(world, part);
    const struct metric *row = &kind->metrics[metric];
    struct value value;
    double number;
    if (metric_is_histogram(row))
        return export_buckets(world, part, metric, values);
    if (is_unused(world, part, row) || !metric_read(world, part, metric, &value))
        return 0;
    if (row->read_monotonic != NULL)
        value.number = (int64_t)row->read_monotonic(world, part);
    /* Restarts and probes are counted outside the process, so they outlive it. */
    if (row->type == METRIC_COUNTER && !is_of_restarts(row) && !is_of_probes(row))
        value.number -= counted_before(world, part, metric, 0);
    if (!sample_value(kind, metric, &value, &number))
        return 0;
    *values = (struct exported){.metric = (uint16_t)metric, .value = number};
    return 1;
}

/* The Redis exporter connects like any other client, so Redis may reject it. */
static bool is_let_in(struct world *world, uint32_t part)
{
    return component_at(world, part)->kind != KIND_STORE || !store_is_full(world, part);
}

uint32_t exporter_values(struct world *world, uint32_t part, struct exported *values)
{
    const struct kind *kind = component_kind(world, part);
    uint32_t count = 0;
    if (kind == NULL || !is_let_in(world, part))
        return 0;
    for (unsigned i = 0; i < component_metric_count(world, part) && count < SCRAPED_METRICS; i++)
        count += export_one(world, part, i, &values[count]);
    return count;
}

struct message exporter_page(struct world *world, uint32_t part)
{
    struct message answer = {.type = EXPORTER_METRICS, .http = {.number = part}};
    struct exported values[EXPORTED_MOST];
    uint32_t count = exporter_values(world, part, values);
    uint64_t body_bytes = count != 0 ? HTTP_METRICS_BYTES : 0;
    answer.http.status = component_kind(world, part) != NULL && is_let_in(world, part) ? 200 : 503;
    void *payload = count == 0 ? NULL : payload_write(world, &answer, count * sizeof *values);
    if (payload != NULL)
        memcpy(payload, values, count * sizeof *values);
    answer.http.body_bytes = body_bytes;
    answer.bytes = (uint32_t)http_response_bytes(HTTP_1_1, answer.http.status, body_bytes, true);
    return answer;
}

void exporter_socket(struct world *world, uint32_t part, uint32_t socket, enum socket_event what)
{
    struct message asked;
    while (what == SOCKET_READABLE && tcp_receive(world, socket, part, &asked)) {
        const struct message answer = exporter_page(world, (uint32_t)asked.http.number);
        tcp_send(world, socket, part, &answer);
    }
    if (what == SOCKET_CLOSED)
        tcp_close(world, socket, part);
}

/* --- Descriptions for display ----------------------------------------------------------------- */

static void get_spell(struct spelling *to, const struct message *message, const char *wire)
{
    (void)message;
    text_add(&to->head, wire);
}

static void metrics_words(struct text *text, const struct message *message)
{
    text_printf(text, "%u %s B", message->http.status, GROUPED(message->bytes));
}

static const struct message_row rows[] = {
    [EXPORTER_GET & 0xff] = {"GET /metrics", MESSAGE_ASKS, NULL, get_spell,
                             "GET /metrics HTTP/1.1\r\nHost: x:9100\r\n"},
    [EXPORTER_METRICS & 0xff] = {"", MESSAGE_ANSWERS, metrics_words, get_spell,
                                 "HTTP/1.1 200 OK\r\nContent-Type: text/plain; version=0.0.4\r\n"},
};

const struct protocol exporter_protocol = {PROTOCOL_OF(KIND_MONITOR), false,
                                           sizeof rows / sizeof *rows, rows};
