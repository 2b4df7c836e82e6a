/*
 * Prepares the warmed-up world from which steps are copied. All clients first connect without
 * sending. Then the file's own load runs, so that caches, pools and connections are as they would
 * be in production. The world is ready at a moment when nothing is queued.
 *
 * A step must not inherit the effects of a higher load. The warm-up load is therefore halved until
 * it does not exceed the step's load, and halved again while it builds a queue or causes failures.
 * The last resort is no load at all.
 */
#include <stdlib.h>
#include <string.h>

#include "lab/tools/limit/worker.h"
#include "sim/client/client.h"
#include "sim/engine/minmax.h"
#include "sim/server/server.h"

#define FAULT_DETECTION_NS (45 * SECOND_NS) /* Sentinels take 30 s to declare a failure. */
#define STARTUP_MAX_NS     (3600 * SECOND_NS)
#define WARM_UP_MIN_NS     (5 * SECOND_NS)
#define WARM_UP_REQUESTS   20000
/* The mean backlog over these ticks is the normal backlog for the load. */
#define BASELINE_TICKS    50
#define MAX_WARM_UP_LOADS 4
/* How long to wait for a moment without a queue. */
#define DRAIN_WAIT_NS (6 * SECOND_NS)
/* After this many messages per room on average, fewer than 0.1% of the rooms are still silent. */
#define CHAT_MESSAGES_PER_ROOM 7

/* --- Pausing and resuming the clients --------------------------------------------------------- */

uint64_t client_connect_duration_ns(const struct world *world, uint32_t client)
{
    uint64_t rate = parameter_get(world, client, CLIENT_CONNECT_RATE);
    if (!goals_has_ws_users(world, client) || rate == 0 || rate == CLIENT_RATE_MAX)
        return 0;
    uint64_t seconds = parameter_get(world, client, CLIENT_CONNECTIONS) * RATE_ONE / rate;
    return seconds < STARTUP_MAX_NS / SECOND_NS ? seconds * SECOND_NS : STARTUP_MAX_NS;
}

/* Saves each client's rate. Returns the time by which all clients have started and connected. */
static uint64_t save_client_rates(struct warm_up *warm_up)
{
    struct world *world = world_of(warm_up->session);
    uint64_t longest_ns = 0;
    free(warm_up->saved_rates);
    warm_up->saved_rate_count = 0;
    if (!(warm_up->saved_rates = calloc(world->components + 1, sizeof *warm_up->saved_rates)))
        abort();
    for (uint32_t id = 0; (id = component_next(world, id, KIND_CLIENT));) {
        unsigned parameter = goals_has_ws_users(world, id) ? CLIENT_SEND : CLIENT_RATE;
        uint64_t startup_ns =
            parameter_get(world, id, CLIENT_START) + client_connect_duration_ns(world, id);
        warm_up->saved_rates[warm_up->saved_rate_count++] = (struct saved_rate){
            .client = id, .parameter = parameter, .value = parameter_get(world, id, parameter)};
        longest_ns = startup_ns > longest_ns ? startup_ns : longest_ns;
    }
    return longest_ns < STARTUP_MAX_NS ? longest_ns : STARTUP_MAX_NS;
}

void warm_up_pause_clients(struct limit_worker *worker, struct session *session)
{
    for (uint32_t i = 0; i < worker->warm_up.saved_rate_count; i++) {
        const struct saved_rate *saved = &worker->warm_up.saved_rates[i];
        step_set(worker, session, component_at(world_of(session), saved->client)->name,
                 catalog[KIND_CLIENT]->parameters[saved->parameter].name, "0/s");
    }
}

void warm_up_resume_clients(struct limit_worker *worker, struct session *session)
{
    const struct limit_setup *setup = worker->setup;
    struct world *world = world_of(session);
    char value[48];
    struct text text = TEXT(value);
    for (uint32_t i = 0; i < worker->warm_up.saved_rate_count; i++) {
        const struct saved_rate *saved = &worker->warm_up.saved_rates[i];
        const struct parameter *parameter = &catalog[KIND_CLIENT]->parameters[saved->parameter];
        const char *name = component_at(world, saved->client)->name;
        bool is_load_setting = setup->varies_load &&
                               strcmp(name, setup->load_setting.component) == 0 &&
                               strcmp(parameter->name, setup->load_setting.key) == 0;
        /* A client with `count` keeps its requests for the step. */
        bool stays_paused =
            (worker->phase == PHASE_WARMING_UP || worker->phase == PHASE_CHATTING) &&
            parameter_get(world, saved->client, CLIENT_REQUESTS) != UINT64_MAX;
        if (is_load_setting || stays_paused ||
            parameter_get(world, saved->client, saved->parameter) == saved->value)
            continue;
        text_clear(&text);
        parameter_add(&text, world, parameter, saved->value);
        step_set(worker, session, name, parameter->name, value);
    }
}

/* --- Choosing the warm-up load ---------------------------------------------------------------- */

/* The result depends only on the step, and not on the steps that this worker ran before. */
static unsigned choose_halvings(const struct limit_worker *worker)
{
    uint64_t start_load = worker->setup->load_setting.start;
    unsigned first = 0;
    if (!worker->setup->varies_load) /* There is no load to halve. */
        return worker->warm_up.failed_halvings ? WARM_UP_NO_LOAD : 0;
    while (start_load >> first > worker->step.load)
        first++;
    for (unsigned i = first; i < first + MAX_WARM_UP_LOADS && start_load >> i; i++)
        if (!(worker->warm_up.failed_halvings >> i & 1))
            return i;
    return WARM_UP_NO_LOAD;
}

bool warm_up_is_reusable(const struct limit_worker *worker)
{
    return worker->warm_up.is_ready && worker->warm_up.halvings == choose_halvings(worker);
}

void warm_up_begin(struct limit_worker *worker)
{
    const struct limit_setup *setup = worker->setup;
    struct warm_up *warm_up = &worker->warm_up;
    warm_up->is_ready = false;
    session_close(warm_up->session);
    warm_up->session = limit_setup_build(setup, warm_up->seed, &worker->verdict.error);
    if (!warm_up->session) {
        step_refuse(worker);
        return;
    }
    worker->phase = PHASE_STARTING;
    /* A spike belongs to the step, so the warm-up has no load. Users who poll all connect in the
     * step, because two groups would each cause a smaller burst. */
    if (world_of(warm_up->session)->shapes.count ||
        (setup->poll_interval_ns && setup->load_setting.unit == LIMIT_USERS))
        warm_up->failed_halvings = UINT64_MAX;
    warm_up->halvings = choose_halvings(worker);
    for (uint32_t i = 0; warm_up->changes && i < warm_up->changes->count; i++) {
        const struct limit_change *change = &warm_up->changes->list[i];
        step_set(worker, warm_up->session, change->component, change->key, change->value);
    }
    if (!setup->varies_load)
        step_set_load(worker, warm_up->session, worker->step.load);
    else
        step_set(worker, warm_up->session, setup->load_setting.component, "count", "unlimited");
    uint64_t load = setup->load_setting.start >> warm_up->halvings;
    if (setup->load_setting.unit == LIMIT_USERS || setup->load_setting.unit == LIMIT_CONNECTIONS)
        step_set_load(worker, warm_up->session, load ? load : 1);
    warm_up->lead_ns = save_client_rates(warm_up) + (setup->has_faults ? FAULT_DETECTION_NS : 0);
    warm_up_pause_clients(worker, warm_up->session);
    worker->until_ns = warm_up->lead_ns + (setup->has_faults ? 0 : STARTUP_WAIT_NS);
}

bool warm_up_retry_lower_load(struct limit_worker *worker)
{
    if (worker->warm_up.halvings == WARM_UP_NO_LOAD)
        return false;
    worker->warm_up.failed_halvings |= (uint64_t)1 << worker->warm_up.halvings;
    warm_up_begin(worker);
    return true;
}

/* --- Warming up ------------------------------------------------------------------------------- */

static int64_t count_failures_and_losses(struct world *world, uint32_t client)
{
    return goals_failed(world, client) + metric_by_name(world, client, "acked_lost");
}

/* Returns the number of requests and messages that are in flight or waiting. *queued receives
 * the requests that wait for a thread or for a pooled connection. */
static int64_t backlog_of(struct world *world, int64_t *queued)
{
    int64_t backlog = 0;
    *queued = 0;
    for (uint32_t id = 0; (id = component_next(world, id, KIND_NONE));) {
        if (component_at(world, id)->kind == KIND_CLIENT)
            backlog += metric_by_name(world, id, "in_flight");
        else if (component_is_process(world, id))
            backlog += goals_waiting(world, id);
        if (component_at(world, id)->kind == KIND_SERVER)
            *queued +=
                metric_by_name(world, id, "queued") + metric_by_name(world, id, "pool_pending");
    }
    return backlog;
}

static void start_warm_up_load(struct limit_worker *worker)
{
    const struct limit_load_setting *load_setting = &worker->setup->load_setting;
    struct warm_up *warm_up = &worker->warm_up;
    struct world *world = world_of(warm_up->session);
    worker->phase = PHASE_WARMING_UP;
    warm_up->requests = clients_sum(world, goals_request_count);
    warm_up->failures = clients_sum(world, count_failures_and_losses);
    warm_up->backlog_sum = 0;
    warm_up->warm_ns = 0;
    for (struct saved_rate *saved = warm_up->saved_rates;
         saved < warm_up->saved_rates + warm_up->saved_rate_count; saved++)
        saved->arrivals = client_of(world, saved->client)->arrivals;
    if (worker->setup->varies_load && load_setting->value_unit == UNIT_RATE)
        step_set_load(worker, warm_up->session, load_setting->start >> warm_up->halvings);
    warm_up_resume_clients(worker, warm_up->session);
}

/* Rewinds the random streams, so that a step draws its inter-arrival times from their beginning.
 * Its arrivals then do not depend on the warm-up load, and `outage run` at the same load has the
 * same bursts. The key streams are not rewound, because repeated keys would all be in the cache. */
static void rewind_arrivals(const struct warm_up *warm_up)
{
    struct world *world = world_of(warm_up->session);
    for (uint32_t i = 0; i < warm_up->saved_rate_count; i++)
        /* WebSocket and location users would repeat their draws. */
        if (!goals_has_ws_users(world, warm_up->saved_rates[i].client))
            client_of(world, warm_up->saved_rates[i].client)->arrivals =
                warm_up->saved_rates[i].arrivals;
}

/* Checks the warm-up, and marks the world as ready when it is. Returns false if the load is too
 * high. */
static bool check_warm_up(struct limit_worker *worker)
{
    struct warm_up *warm_up = &worker->warm_up;
    struct world *world = world_of(warm_up->session);
    uint64_t elapsed_ns = world->now_ns - warm_up->load_start_ns;
    int64_t queued, backlog = backlog_of(world, &queued);
    if (step_queue_buildup(world) ||
        clients_sum(world, count_failures_and_losses) > warm_up->failures ||
        clients_sum(world, goals_unconnected_users))
        return false;
    if (elapsed_ns <= BASELINE_TICKS * TICK_NS)
        warm_up->backlog_sum += backlog;
    bool has_enough_requests =
        clients_sum(world, goals_request_count) - warm_up->requests >= WARM_UP_REQUESTS;
    if (!warm_up->warm_ns && elapsed_ns >= (has_enough_requests ? WARM_UP_MIN_NS : WARM_UP_MAX_NS))
        warm_up->warm_ns = elapsed_ns;
    if (!warm_up->warm_ns)
        return true;
    warm_up->is_ready = queued == 0 && backlog * BASELINE_TICKS <= warm_up->backlog_sum;
    if (warm_up->is_ready)
        rewind_arrivals(warm_up);
    return warm_up->is_ready || elapsed_ns < warm_up->warm_ns + DRAIN_WAIT_NS;
}

void warm_up_tick(struct limit_worker *worker)
{
    worker->until_ns += TICK_NS;
    if (worker->phase == PHASE_WARMING_UP) {
        if (!check_warm_up(worker))
            warm_up_retry_lower_load(worker);
        return;
    }
    worker->warm_up.load_start_ns = session_now(worker->warm_up.session);
    if (worker->warm_up.halvings == WARM_UP_NO_LOAD)
        worker->warm_up.is_ready = true;
    else
        start_warm_up_load(worker);
}

/* --- Warming the brokers' caches -------------------------------------------------------------- */

static uint32_t next_scanning_broker(const struct world *world, uint32_t id)
{
    while ((id = component_next(world, id, KIND_SERVER)) != 0)
        if (parameter_is_set_to(world, id, "stack", "stomp") &&
            parameter_get(world, id, SERVER_BROKER_SCAN_COST) != 0)
            break;
    return id;
}

/* Every user sends once in each interval, so a large room needs only a part of one. */
static uint64_t compute_chat_duration_ns(const struct world *world)
{
    uint64_t longest_ns = 0;
    for (uint32_t id = 0; (id = component_next(world, id, KIND_CLIENT)) != 0;) {
        const uint64_t rate = parameter_get(world, id, CLIENT_SEND);
        const uint64_t room = parameter_get(world, id, CLIENT_ROOM);
        if (parameter_get(world, id, CLIENT_OP) == CLIENT_OP_WS && rate != 0)
            longest_ns =
                max_u64(longest_ns, RATE_PERIOD / rate / max_u64(room, CHAT_MESSAGES_PER_ROOM) *
                                        CHAT_MESSAGES_PER_ROOM);
    }
    return min_u64(longest_ns, STARTUP_MAX_NS);
}

/* Real rooms are cached one by one over hours. Here their first messages come within seconds, so
 * the scans that they cause are free. */
bool warm_up_begin_chat(struct limit_worker *worker)
{
    const struct limit_setup *setup = worker->setup;
    struct world *world = world_of(worker->session);
    /* A spike belongs to the measurement, and would be over by then. */
    if (world->shapes.count || !next_scanning_broker(world, 0))
        return false;

    worker->phase = PHASE_CHATTING;
    for (uint32_t id = 0; (id = next_scanning_broker(world, id)) != 0;)
        step_set(worker, worker->session, component_at(world, id)->name, "broker_scan_cost", "0s");
    if (setup->load_setting.unit == LIMIT_MESSAGES_PER_USER)
        step_set_load(worker, worker->session, worker->step.load);
    warm_up_resume_clients(worker, worker->session);
    worker->until_ns = world->now_ns + compute_chat_duration_ns(world) + TICK_NS;
    worker->check_ns = world->now_ns + SECOND_NS;
    return true;
}

void warm_up_end_chat(struct limit_worker *worker)
{
    const struct world *original = world_of(worker->warm_up.session);
    char cost[48];
    for (uint32_t id = 0; (id = next_scanning_broker(original, id)) != 0;) {
        value_add_exact(&TEXT_CLEARED(cost), parameter_get(original, id, SERVER_BROKER_SCAN_COST),
                        UNIT_DURATION, NULL);
        step_set(worker, worker->session, component_at(original, id)->name, "broker_scan_cost",
                 cost);
    }
}
