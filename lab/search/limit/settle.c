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

#include "lab/search/limit/worker.h"
#include "sim/client/client.h"

#define SETTLE_FAULT_NS  (45 * SECOND_NS) /* Sentinels take 30 s to declare a failure. */
#define SETTLE_MAX_NS    (3600 * SECOND_NS)
#define WARM_UP_MIN_NS   (5 * SECOND_NS)
#define WARM_UP_REQUESTS 20000
/* The mean backlog over these ticks is the normal backlog for the load. */
#define FIRST_TICKS 50
#define LOADS_TRIED 4
/* How long to wait for a moment without a queue. */
#define CALM_WAIT_NS (6 * SECOND_NS)

/* --- Pausing and resuming the clients --------------------------------------------------------- */

uint64_t connecting_ns(const struct world *world, uint32_t client)
{
    uint64_t rate = parameter_get(world, client, CLIENT_CONNECT_RATE);
    if (!goals_is_crowd(world, client) || rate == 0 || rate == CLIENT_RATE_MAX)
        return 0;
    uint64_t seconds = parameter_get(world, client, CLIENT_CONNECTIONS) * RATE_ONE / rate;
    return seconds < SETTLE_MAX_NS / SECOND_NS ? seconds * SECOND_NS : SETTLE_MAX_NS;
}

/* Saves each client's rate. Returns the time by which all clients have started and connected. */
static uint64_t save_client_rates(struct settled *settled)
{
    struct world *world = world_of(settled->session);
    uint64_t longest_ns = 0;
    free(settled->voices);
    settled->voice_count = 0;
    if (!(settled->voices = calloc(world->components + 1, sizeof *settled->voices)))
        abort();
    for (uint32_t id = 0; (id = component_next(world, id, KIND_CLIENT));) {
        unsigned row = goals_is_crowd(world, id) ? CLIENT_SEND : CLIENT_RATE;
        uint64_t takes_ns = parameter_get(world, id, CLIENT_START) + connecting_ns(world, id);
        settled->voices[settled->voice_count++] =
            (struct voice){.client = id, .row = row, .value = parameter_get(world, id, row)};
        longest_ns = takes_ns > longest_ns ? takes_ns : longest_ns;
    }
    return longest_ns < SETTLE_MAX_NS ? longest_ns : SETTLE_MAX_NS;
}

void settle_pause_clients(struct limit_worker *worker, struct session *session)
{
    for (uint32_t i = 0; i < worker->settled.voice_count; i++) {
        const struct voice *voice = &worker->settled.voices[i];
        step_set(worker, session, component_at(world_of(session), voice->client)->name,
                 catalog[KIND_CLIENT]->parameters[voice->row].name, "0/s");
    }
}

void settle_resume_clients(struct limit_worker *worker, struct session *session)
{
    const struct limit_setup *setup = worker->setup;
    struct world *world = world_of(session);
    char value[48];
    struct text text = TEXT(value);
    for (uint32_t i = 0; i < worker->settled.voice_count; i++) {
        const struct voice *voice = &worker->settled.voices[i];
        const struct parameter *row = &catalog[KIND_CLIENT]->parameters[voice->row];
        const char *name = component_at(world, voice->client)->name;
        bool rises = setup->raised_is_load && strcmp(name, setup->raised.part) == 0 &&
                     strcmp(row->name, setup->raised.key) == 0;
        /* A client with `count` keeps its requests for the step. */
        bool waits = worker->phase == PHASE_WARMS &&
                     parameter_get(world, voice->client, CLIENT_REQUESTS) != UINT64_MAX;
        if (rises || waits || parameter_get(world, voice->client, voice->row) == voice->value)
            continue;
        text_clear(&text);
        parameter_add(&text, world, row, voice->value);
        step_set(worker, session, name, row->name, value);
    }
}

/* --- Choosing the warm-up load ---------------------------------------------------------------- */

/* The result depends only on the step, and not on the steps that this worker ran before. */
static unsigned halvings_for(const struct limit_worker *worker)
{
    uint64_t own = worker->setup->raised.start;
    unsigned first = 0;
    if (!worker->setup->raised_is_load) /* There is no load to halve. */
        return worker->settled.too_much ? SETTLED_SILENT : 0;
    while (own >> first > worker->step.load)
        first++;
    for (unsigned i = first; i < first + LOADS_TRIED && own >> i; i++)
        if (!(worker->settled.too_much >> i & 1))
            return i;
    return SETTLED_SILENT;
}

bool settled_fits(const struct limit_worker *worker)
{
    return worker->settled.is_ready && worker->settled.halvings == halvings_for(worker);
}

void settle_begin(struct limit_worker *worker)
{
    const struct limit_setup *setup = worker->setup;
    struct settled *settled = &worker->settled;
    settled->is_ready = false;
    session_close(settled->session);
    settled->session = limit_setup_build(setup, settled->seed, &worker->verdict.error);
    if (!settled->session) {
        step_refuse(worker);
        return;
    }
    worker->phase = PHASE_SETTLES;
    /* A spike belongs to the step, so the warm-up has no load. */
    if (world_of(settled->session)->shapes.count)
        settled->too_much = UINT64_MAX;
    settled->halvings = halvings_for(worker);
    for (uint32_t i = 0; settled->changes && i < settled->changes->count; i++) {
        const struct limit_change *change = &settled->changes->list[i];
        step_set(worker, settled->session, change->part, change->key, change->value);
    }
    if (!setup->raised_is_load)
        step_load_set(worker, settled->session, worker->step.load);
    else
        step_set(worker, settled->session, setup->raised.part, "count", "unlimited");
    uint64_t load = setup->raised.start >> settled->halvings;
    if (setup->raised.unit == LIMIT_USERS || setup->raised.unit == LIMIT_CONNECTIONS)
        step_load_set(worker, settled->session, load ? load : 1);
    settled->lead_ns = save_client_rates(settled) + (setup->has_faults ? SETTLE_FAULT_NS : 0);
    settle_pause_clients(worker, settled->session);
    worker->until_ns = settled->lead_ns + (setup->has_faults ? 0 : SETTLE_NS);
}

bool settle_retry_with_lower_load(struct limit_worker *worker)
{
    if (worker->settled.halvings == SETTLED_SILENT)
        return false;
    worker->settled.too_much |= (uint64_t)1 << worker->settled.halvings;
    settle_begin(worker);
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

static void load_begin(struct limit_worker *worker)
{
    const struct limit_raised *raised = &worker->setup->raised;
    struct settled *settled = &worker->settled;
    struct world *world = world_of(settled->session);
    worker->phase = PHASE_WARMS;
    settled->asked = clients_sum(world, goals_request_count);
    settled->harm = clients_sum(world, count_failures_and_losses);
    settled->backlog_sum = 0;
    settled->warm_ns = 0;
    for (struct voice *at = settled->voices; at < settled->voices + settled->voice_count; at++)
        at->arrivals = client_of(world, at->client)->arrivals;
    if (worker->setup->raised_is_load && raised->kept_as == UNIT_RATE)
        step_load_set(worker, settled->session, raised->start >> settled->halvings);
    settle_resume_clients(worker, settled->session);
}

/* Rewinds the random streams, so that a step draws its inter-arrival times from their beginning.
 * Its arrivals then do not depend on the warm-up load, and `outage run` at the same load has the
 * same bursts. The key streams are not rewound, because repeated keys would all be in the cache. */
static void arrivals_rewind(const struct settled *settled)
{
    struct world *world = world_of(settled->session);
    for (uint32_t i = 0; i < settled->voice_count; i++)
        /* WebSocket and location users would repeat their draws. */
        if (!goals_is_crowd(world, settled->voices[i].client))
            client_of(world, settled->voices[i].client)->arrivals = settled->voices[i].arrivals;
}

/* Checks the warm-up, and marks the world as ready when it is. Returns false if the load is too
 * high. */
static bool check_warm_up(struct limit_worker *worker)
{
    struct settled *settled = &worker->settled;
    struct world *world = world_of(settled->session);
    uint64_t ran_ns = world->now_ns - settled->loaded_ns;
    int64_t queued, backlog = backlog_of(world, &queued);
    if (step_queue_buildup(world) ||
        clients_sum(world, count_failures_and_losses) > settled->harm ||
        clients_sum(world, goals_unconnected_users))
        return false;
    if (ran_ns <= FIRST_TICKS * TICK_NS)
        settled->backlog_sum += backlog;
    bool enough = clients_sum(world, goals_request_count) - settled->asked >= WARM_UP_REQUESTS;
    if (!settled->warm_ns && ran_ns >= (enough ? WARM_UP_MIN_NS : WARM_UP_MAX_NS))
        settled->warm_ns = ran_ns;
    if (!settled->warm_ns)
        return true;
    settled->is_ready = queued == 0 && backlog * FIRST_TICKS <= settled->backlog_sum;
    if (settled->is_ready)
        arrivals_rewind(settled);
    return settled->is_ready || ran_ns < settled->warm_ns + CALM_WAIT_NS;
}

void settle_tick(struct limit_worker *worker)
{
    worker->until_ns += TICK_NS;
    if (worker->phase == PHASE_WARMS) {
        if (!check_warm_up(worker))
            settle_retry_with_lower_load(worker);
        return;
    }
    worker->settled.loaded_ns = session_now(worker->settled.session);
    if (worker->settled.halvings == SETTLED_SILENT)
        worker->settled.is_ready = true;
    else
        load_begin(worker);
}
