/*
 * Collects the request outcomes that a world's clients have seen, in total and for each independent
 * subsystem (island).
 */
#include "lab/output/report/spof_run.h"

#include <string.h>

#include "sim/client/client.h"
#include "sim/client/deadlines.h"
#include "sim/ledger/ledger.h"
#include "sim/net/deliveries.h"
#include "sim/route/route.h"
#include "sim/server/chat/bus.h"
#include "sim/server/server.h"

enum counted_metric {
    ACKED,
    REFUSED,
    TIMED_OUT,
    IN_FLIGHT,
    CALLS_FAILED,
    CONNECTIONS,
    BUS_SENT,
    APPENDED,
    COUNTED_METRICS
};

/* Returns the metric's index, or -1 if the kind lacks it. The lookup is cached because metrics
 * are read ten times per simulated second. */
static int metric_index_of(const struct world *world, uint32_t id,
                           enum counted_metric counted_metric)
{
    static const char *const names[COUNTED_METRICS] = {"acked",     "refused",      "timed_out",
                                                       "in_flight", "calls_failed", "connections",
                                                       "bus_sent",  "appended"};
    static _Thread_local bool is_cached[KIND_COUNT][COUNTED_METRICS];
    static _Thread_local int indexes[KIND_COUNT][COUNTED_METRICS];
    unsigned kind = component_at(world, id)->kind;
    if (!is_cached[kind][counted_metric])
        indexes[kind][counted_metric] =
            metric_find(component_kind(world, id), names[counted_metric]);
    is_cached[kind][counted_metric] = true;
    return indexes[kind][counted_metric];
}

static int64_t number_of(struct world *world, uint32_t id, enum counted_metric counted_metric)
{
    struct value value;
    int index = metric_index_of(world, id, counted_metric);
    return index >= 0 && metric_read(world, id, (unsigned)index, &value) ? value.number : 0;
}

static void accumulate_client_counts(struct client_counts *sum, const struct client_counts *counts,
                                     int64_t factor)
{
    sum->acked += factor * counts->acked;
    sum->refused += factor * counts->refused;
    sum->timed_out += factor * counts->timed_out;
    sum->in_flight += factor * counts->in_flight;
    sum->expected += factor * counts->expected;
    sum->delivered += factor * counts->delivered;
    sum->missed += factor * counts->missed;
    sum->recovered += factor * counts->recovered;
    sum->offline += factor * counts->offline;
    sum->stranded += factor * counts->stranded;
    sum->calls_failed += factor * counts->calls_failed;
    sum->produced += factor * counts->produced;
    sum->appended += factor * counts->appended;
    sum->lost += factor * counts->lost;
    sum->unreachable += factor * counts->unreachable;
}

struct client_counts spof_replace_counts(const struct client_counts *total,
                                         const struct client_counts *removed,
                                         const struct client_counts *added)
{
    struct client_counts sum = *total;
    accumulate_client_counts(&sum, removed, -1);
    accumulate_client_counts(&sum, added, 1);
    return sum;
}

static struct client_counts read_counts_of_client(struct world *world, uint32_t id)
{
    struct client_counts counts = {.acked = number_of(world, id, ACKED),
                                   .refused = number_of(world, id, REFUSED),
                                   .timed_out = number_of(world, id, TIMED_OUT),
                                   .in_flight = number_of(world, id, IN_FLIGHT)};
    if (component_kind(world, id) != &client_kind)
        return counts;

    const struct delivery_outcomes outcomes = deadlines_count_outcomes(world, id);
    counts.acked += (int64_t)outcomes.on_time;
    counts.refused += (int64_t)outcomes.missed;
    counts.timed_out += (int64_t)(outcomes.late + outcomes.overdue);
    counts.expected = (int64_t)deliveries_of(world, id).expected;
    counts.delivered = (int64_t)outcomes.on_time;
    counts.missed = (int64_t)deadlines_sum_failures(&outcomes);
    counts.recovered = (int64_t)deliveries_of(world, id).recovered;
    counts.offline = client_of(world, id)->crowd.offline.count;
    counts.stranded = client_of(world, id)->crowd.offline.stranded;
    return counts;
}

static void add_to_island(const struct islands *islands, uint32_t id,
                          const struct client_counts *counts, struct client_counts *rows)
{
    accumulate_client_counts(&rows[0], counts, 1);
    if (islands->of)
        accumulate_client_counts(&rows[1 + islands->of[id]], counts, 1);
}

/* Reads the lost and unreachable writes. The total counts each write once. An island's row has
 * only its clients' writes, which is complete as long as no server writes. */
static void read_write_losses(struct world *world, const struct islands *islands,
                              struct client_counts *rows)
{
    const struct ledger_losses total = ledger_of_all(world);
    for (uint32_t id = 0; islands->of && (id = component_next_in(world, id, ROLE_USER)) != 0;) {
        struct client_counts *row = &rows[1 + islands->of[id]];
        row->lost += (int64_t)ledger_acked_lost(world, id);
        row->unreachable += (int64_t)ledger_unreachable(world, id);
    }
    rows[0].lost = (int64_t)total.lost;
    rows[0].unreachable = (int64_t)total.unreachable;
}

static bool is_producer(const struct world *world, uint32_t id)
{
    return component_at(world, id)->kind == KIND_SERVER &&
           bus_is_topic(world, parameter_text(world, id, SERVER_PUBLISH));
}

void spof_read_counts(struct world *world, const struct islands *islands, bool include_losses,
                      struct client_counts *rows)
{
    memset(rows, 0, (1 + islands->count) * sizeof *rows);
    for (uint32_t id = 0; (id = component_next_in(world, id, ROLE_USER)) != 0;) {
        const struct client_counts counts = read_counts_of_client(world, id);
        add_to_island(islands, id, &counts, rows);
    }
    for (uint32_t id = 0; (id = component_next_in(world, id, ROLE_SERVICE)) != 0;) {
        const struct client_counts one = {
            .calls_failed = number_of(world, id, CALLS_FAILED),
            .produced = is_producer(world, id) ? number_of(world, id, BUS_SENT) : 0,
            .appended = number_of(world, id, APPENDED)};
        add_to_island(islands, id, &one, rows);
    }
    if (include_losses)
        read_write_losses(world, islands, rows);
}

static bool is_websocket(const struct world *world, uint32_t id)
{
    return component_kind(world, id) == &client_kind &&
           parameter_get(world, id, CLIENT_OP) == CLIENT_OP_WS;
}

/* A message that is still pending counts as not delivered. */
void spof_read_clients(struct world *world, struct spof_client_tally *clients, uint32_t count)
{
    uint32_t i = 0;
    for (uint32_t id = 0; i < count && (id = component_next_in(world, id, ROLE_USER)) != 0; i++) {
        const struct client_counts counts = read_counts_of_client(world, id);
        int64_t pending = counts.expected - counts.delivered - counts.missed;
        clients[i] = (struct spof_client_tally){
            .well = counts.acked,
            .ended = counts.acked + counts.refused + counts.timed_out + (pending > 0 ? pending : 0),
            .waiting =
                counts.in_flight + (is_websocket(world, id) ? client_unacknowledged(world, id) : 0),
            .connected =
                is_websocket(world, id) ? number_of(world, id, CONNECTIONS) - counts.stranded : 0,
            .stranded = counts.stranded};
    }
    for (uint32_t id = 0; i < count && (id = component_next(world, id, KIND_ROUTE)) != 0; i++) {
        const struct route *route = route_of(world, id);
        clients[i] = (struct spof_client_tally){.well = (int64_t)(route->runs - route->failed),
                                                .ended = (int64_t)route->runs,
                                                .waiting = (int64_t)route->running};
    }
}
