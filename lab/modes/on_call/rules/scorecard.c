/* Measures the result of one response to an incident. See scorecard.h. */
#include "lab/modes/on_call/rules/scorecard.h"
#include "lab/base/files/alloc.h"
#include "lab/judge/condition.h"
#include "lab/modes/on_call/rules/invariants.h"

#include <stdlib.h>
#include <string.h>

#include "sim/client/client.h"
#include "sim/engine/minmax.h"
#include "sim/monitor/monitor.h"
#include "sim/reachability.h"

#define SCORECARD_CLIENT_BITS 59 /* Further clients share these bits of `defects`. */
/* Service is normal if this share of the work succeeded in the last one to two windows. */
#define SCORECARD_NORMAL_PERCENT 95
#define SCORECARD_WINDOW_NS      (10 * SECOND_NS)
#define SCORECARD_RESTART_NS     (5 * SECOND_NS) /* A restarted client is running again by then. */

/* A client that existed at the page. Loads are in thousandths of a request per second, and a
 * long-lived connection counts as one request per second, as it does for downtime. */
struct scored_client {
    char name[NAME_BYTES];
    uint64_t load, acked, downtime_ns; /* The values at the last observation. */
    uint64_t demand; /* Its load before the response reduced it, or 0 if it is not reduced. */
    uint64_t excess; /* The load that the response has added. */
    uint64_t load_per_user; /* The average before the page, for a closed loop. */
    /* The loads to which a correct response reduces it, at any time and at the end. */
    uint64_t allowed_load, allowed_final_load;
    struct {
        uint64_t sent, acked;
    } windows[2]; /* The counters at the start of the previous and the current window. */
};

struct scorecard {
    const struct incident *incident;
    struct invariants invariants;
    unsigned violated_scopes;
    bool had_monitor;
    bool has_added_load; /* The response has added a client or raised a rate. */
    uint64_t observed_ns, window_ns;
    /* The simulator's counters at the last observation. Lost writes keep the value at the page. */
    struct incident_losses counters;
    uint64_t failed_thousandths, downtime_ns;
    uint32_t client_count;
    struct scored_client clients[];
};

/* --- Measuring losses ------------------------------------------------------------------------- */

/* For clients with persistent connections, each failed connection attempt also counts as a
 * failure. If the author has a goal for failures, only that goal's metric counts. */
static int64_t failed_connects(const struct incident *incident, struct session *session)
{
    struct world *world = session_variant(session, 0)->world;
    int64_t sum = 0;
    for (uint32_t i = 0; i < incident->goal_count; i++)
        if (!incident->goals[i].condition && incident->goals[i].loss == INCIDENT_FAILED)
            return 0;
    for (uint32_t id = 0; (id = component_next_in(world, id, ROLE_USER)) != 0;) {
        const struct kind *kind = component_kind(world, id);
        int index = metric_find(kind, "connect_failures");
        struct value value = {0};
        if (index >= 0 && kind->asks && (kind->asks(world, id) & ASKS_STAYS) &&
            metric_read(world, id, (unsigned)index, &value))
            sum += value.number;
    }
    return sum;
}

static int64_t scorecard_read_loss(const struct incident *incident, struct session *session,
                                   enum incident_loss loss)
{
    struct value value;
    int64_t total =
        session_figure(session, incident->loss_metrics[loss], &value) ? value.number : 0;
    return loss == INCIDENT_FAILED ? total + failed_connects(incident, session) : total;
}

/* Returns a bit for each of the goals whose condition is false. */
static uint32_t scorecard_find_unmet(struct session *session, const struct incident_goal *goals,
                                     uint32_t count)
{
    uint32_t unmet = 0;
    for (uint32_t i = 0; i < count; i++)
        if (goals[i].condition && !judge_check(session, goals[i].condition).holds)
            unmet |= 1u << goals[i].index;
    return unmet;
}

void incident_measure_losses(const struct incident *incident, struct session *session,
                             struct incident_losses *losses)
{
    *losses = (struct incident_losses){0};
    for (unsigned loss = 0; loss < INCIDENT_LOSSES; loss++)
        losses->totals[loss] = scorecard_read_loss(incident, session, loss);
    losses->unmet_goals = scorecard_find_unmet(session, incident->goals, incident->goal_count);
    losses->unmet_lasting_goals =
        scorecard_find_unmet(session, incident->lasting_goals, incident->lasting_goal_count);
}

void incident_measure_baseline(const struct incident *incident, struct session *session,
                               struct incident_losses *losses)
{
    incident_measure_losses(incident, session, losses);
    if (incident->counts_earlier_losses)
        losses->totals[INCIDENT_LOST] = 0;
}

void incident_losses_subtract(struct incident_losses *losses, const struct incident_losses *before)
{
    for (unsigned loss = 0; loss < INCIDENT_LOSSES; loss++) {
        losses->totals[loss] -= before->totals[loss];
        if (losses->totals[loss] < 0) /* Lost writes reappeared when their data store recovered. */
            losses->totals[loss] = 0;
    }
}

/* --- Clients ---------------------------------------------------------------------------------- */

static uint32_t scorecard_find_client(const struct world *world, const struct scored_client *client)
{
    uint32_t id = component_find(world, client->name);
    return id && component_at(world, id)->kind == KIND_CLIENT ? id : 0;
}

static uint32_t scorecard_count_clients(const struct world *world)
{
    uint32_t count = 0;
    for (uint32_t id = 0; (id = component_next(world, id, KIND_CLIENT)) != 0;)
        count++;
    return count;
}

static uint64_t scorecard_user_count(const struct world *world, uint32_t id)
{
    uint64_t people = parameter_get(world, id, CLIENT_PEOPLE);
    return people ? people : max_u64(parameter_get(world, id, CLIENT_CONNECTIONS), 1);
}

/* Returns the load that the client's settings ask for, whether or not it is running. */
static uint64_t scorecard_configured_load(const struct world *world,
                                          const struct scored_client *client)
{
    uint32_t id = scorecard_find_client(world, client);
    if (!id || client_of(world, id)->sent >= parameter_get(world, id, CLIENT_REQUESTS))
        return 0;
    if (client_of(world, id)->is_crowd)
        return scorecard_user_count(world, id) * 1000;
    if (client_closed_loop(world, id))
        return scorecard_user_count(world, id) * client->load_per_user;
    return parameter_get(world, id, CLIENT_RATE) / (RATE_ONE / 1000);
}

static uint64_t scorecard_offered_load(const struct world *world,
                                       const struct scored_client *client)
{
    uint32_t id = scorecard_find_client(world, client);
    if (!id || client_of(world, id)->state != CLIENT_RUNNING || client_of(world, id)->nowhere)
        return 0;
    return scorecard_configured_load(world, client);
}

/* A counter falls when its component is removed, which must not erase earlier losses. */
static uint64_t scorecard_increase(uint64_t from, uint64_t to)
{
    return to > from ? to - from : 0;
}

static bool scorecard_counts_client(const struct scorecard *scorecard,
                                    const struct scored_client *client, enum incident_loss loss)
{
    const struct metric_name metric = metric_name_of(scorecard->incident->loss_metrics[loss]);
    return metric.scope != OWNER_COMPONENT || strcmp(metric.owner, client->name) == 0;
}

static bool scorecard_is_served(const struct world *world, const struct scored_client *client)
{
    if (!client->allowed_final_load || !scorecard_configured_load(world, client))
        return true;
    if (!client->load)
        return false;
    uint32_t id = scorecard_find_client(world, client);
    const struct client *state = client_of(world, id);
    if (state->is_crowd)
        return state->dark.open_connections * 100 >=
               state->dark.expected_connections * SCORECARD_NORMAL_PERCENT;
    uint64_t sent = scorecard_increase(client->windows[0].sent, state->sent);
    uint64_t acked = scorecard_increase(client->windows[0].acked, state->acked);
    if (!acked && request_oldest_age_ns(world, id) > SCORECARD_WINDOW_NS)
        return false;
    /* At a low rate, a few requests in flight would be a large share. */
    return (acked + min_u64(state->in_flight, 3)) * 100 >= sent * SCORECARD_NORMAL_PERCENT;
}

/* --- Following a response --------------------------------------------------------------------- */

static uint64_t scorecard_take_increase(struct scorecard *scorecard, struct session *session,
                                        enum incident_loss loss)
{
    int64_t before = scorecard->counters.totals[loss];
    scorecard->counters.totals[loss] = scorecard_read_loss(scorecard->incident, session, loss);
    return scorecard_increase((uint64_t)before, (uint64_t)scorecard->counters.totals[loss]);
}

/* Returns the new downtime of the original clients, if it affects most of their load. The
 * simulator's own total would be diluted by successful requests that a response has added. */
static uint64_t scorecard_take_client_downtime(struct scorecard *scorecard,
                                               const struct world *world)
{
    uint64_t total_load = 0, down_load = 0, increase_ns = 0;
    for (uint32_t i = 0; i < scorecard->client_count; i++) {
        struct scored_client *client = &scorecard->clients[i];
        uint32_t id = scorecard_find_client(world, client);
        if (!id || !scorecard_counts_client(scorecard, client, INCIDENT_DOWNTIME))
            continue;
        uint64_t downtime_ns = outage_seconds_ns(world, &client_of(world, id)->dark);
        uint64_t load = scorecard_increase(client->excess, client->load);
        total_load += load;
        down_load += downtime_ns > client->downtime_ns ? load : 0;
        increase_ns = max_u64(increase_ns, scorecard_increase(client->downtime_ns, downtime_ns));
        client->downtime_ns = downtime_ns;
    }
    return 2 * down_load > total_load ? increase_ns : 0;
}

void scorecard_observe(struct scorecard *scorecard, struct session *session)
{
    const struct world *world = session_variant(session, 0)->world;
    uint64_t elapsed_ns = session_now(session) - scorecard->observed_ns, offered = 0, withheld = 0,
             misrouted = 0;
    bool skips_work = scorecard->violated_scopes & INVARIANT_WORK;
    scorecard->observed_ns += elapsed_ns;
    if (scorecard->observed_ns >= scorecard->window_ns + SCORECARD_WINDOW_NS)
        scorecard->window_ns = scorecard->observed_ns;
    for (uint32_t i = 0; i < scorecard->client_count; i++) {
        struct scored_client *client = &scorecard->clients[i];
        uint32_t id = scorecard_find_client(world, client);
        uint64_t acked = id ? client_of(world, id)->acked : 0;
        uint64_t missing =
            scorecard_increase(client->load, min_u64(client->demand, client->allowed_load));
        bool is_misrouted = shards_fails_client(&scorecard->invariants.shards, client->name);
        if (scorecard_counts_client(scorecard, client, INCIDENT_FAILED))
            scorecard->failed_thousandths +=
                missing * (elapsed_ns / MS_NS) / 1000 +
                (skips_work || is_misrouted ? scorecard_increase(client->acked, acked) * 1000 : 0);
        if (scorecard_counts_client(scorecard, client, INCIDENT_DOWNTIME)) {
            offered += client->load;
            withheld += missing;
            if (is_misrouted)
                misrouted += client->load;
        }
        client->acked = acked;
        client->load = scorecard_offered_load(world, client);
        if (client->load >= client->demand)
            client->demand = 0;
        if (elapsed_ns && scorecard->window_ns == scorecard->observed_ns) {
            client->windows[0] = client->windows[1];
            client->windows[1].sent = id ? client_of(world, id)->sent : 0;
            client->windows[1].acked = acked;
        }
    }
    scorecard->failed_thousandths +=
        scorecard_take_increase(scorecard, session, INCIDENT_FAILED) * 1000;
    uint64_t measured_ns = scorecard_take_increase(scorecard, session, INCIDENT_DOWNTIME);
    uint64_t original_ns = scorecard_take_client_downtime(scorecard, world);
    if (scorecard->has_added_load)
        measured_ns = original_ns;
    bool is_down = skips_work || withheld + misrouted > offered - misrouted;
    scorecard->downtime_ns += is_down ? elapsed_ns : measured_ns;
    /* The simulator counts a second late, so these seconds came before the clients stopped. */
    if (is_down && !offered)
        scorecard->downtime_ns += measured_ns;
}

uint64_t scorecard_observe_when_due(struct scorecard *scorecard, struct session *session)
{
    if (session_now(session) >= scorecard->observed_ns + SECOND_NS)
        scorecard_observe(scorecard, session);
    return scorecard->observed_ns + SECOND_NS;
}

bool scorecard_advance(struct scorecard *scorecard, struct session *session, uint64_t until_ns,
                       uint64_t budget)
{
    uint64_t events = session_events(session);
    while (session_now(session) < until_ns) {
        uint64_t used = session_events(session) - events;
        const uint64_t stop_ns = min_u64(until_ns, scorecard_observe_when_due(scorecard, session));
        if ((budget && used >= budget) ||
            !session_advance(session, stop_ns, budget ? budget - used : 0))
            return false;
    }
    return true;
}

bool scorecard_command(struct scorecard *scorecard, struct session *session,
                       const struct command *command, struct error *error)
{
    scorecard_observe(scorecard, session);
    invariants_refresh(&scorecard->invariants, session_variant(session, 0)->world);
    uint32_t client_count = scorecard_count_clients(session_variant(session, 0)->world);
    bool succeeded = session_command(session, command, error);
    const struct world *world = session_variant(session, 0)->world;
    scorecard->has_added_load |= scorecard_count_clients(world) > client_count;
    if (succeeded && strcmp(command_word(command, 0), "restore") == 0)
        shards_record_restore(&scorecard->invariants.shards, command_word(command, 1));
    scorecard->violated_scopes = invariants_check(&scorecard->invariants, world);
    for (uint32_t i = 0; i < scorecard->client_count; i++) {
        struct scored_client *client = &scorecard->clients[i];
        uint64_t load = scorecard_offered_load(world, client);
        /* Undoing an increase of the response's own withholds nothing. */
        uint64_t normal =
            client->demand ? client->demand : scorecard_increase(client->excess, client->load);
        client->excess = normal ? scorecard_increase(normal, load) : 0;
        client->demand = load < normal ? normal : 0;
        scorecard->has_added_load |= load > normal;
    }
    scorecard_observe(scorecard, session);
    return succeeded;
}

uint64_t scorecard_violations(const struct scorecard *scorecard, struct session *session)
{
    const struct world *world = session_variant(session, 0)->world;
    uint64_t defects = 0;
    if (scorecard->violated_scopes & (INVARIANT_WORK | INVARIANT_SHARDS))
        defects |= DEFECT_WORK;
    if (scorecard->violated_scopes & INVARIANT_MONITORING)
        defects |= DEFECT_RULES;
    for (uint32_t id = 0; (id = component_next(world, id, KIND_ALERT)) != 0;)
        if (parameter_is_set_to(world, id, "severity", "page") && alert_is_silenced(world, id))
            defects |= DEFECT_RULES;
    for (uint32_t i = 0; i < scorecard->client_count; i++) {
        const struct scored_client *client = &scorecard->clients[i];
        if (client->load < min_u64(client->demand, client->allowed_final_load))
            defects |= DEFECT_TRAFFIC;
    }
    return defects;
}

static uint64_t scorecard_find_defects(const struct scorecard *scorecard, struct session *session)
{
    struct world *world = session_variant(session, 0)->world;
    uint64_t defects = scorecard_violations(scorecard, session);
    uint32_t monitor = component_next(world, 0, KIND_MONITOR);
    if (monitor ? reachability_check(world, monitor).status != REACHABILITY_OK
                : scorecard->had_monitor)
        defects |= DEFECT_MONITOR;
    for (uint32_t id = 0; (id = component_next(world, id, KIND_ALERT)) != 0;)
        if (parameter_is_set_to(world, id, "severity", "page") &&
            metric_by_name(world, id, "state") != ALERT_INACTIVE)
            defects |= DEFECT_ALERT;
    for (uint32_t i = 0; i < scorecard->client_count; i++)
        if (!scorecard_is_served(world, &scorecard->clients[i]))
            defects |= (uint64_t)DEFECT_CLIENT << i % SCORECARD_CLIENT_BITS;
    return defects;
}

void scorecard_measure(struct scorecard *scorecard, struct session *session,
                       struct incident_losses *losses)
{
    scorecard_observe(scorecard, session);
    incident_measure_losses(scorecard->incident, session, losses);
    incident_losses_subtract(losses, &scorecard->counters);
    losses->totals[INCIDENT_FAILED] = (int64_t)(scorecard->failed_thousandths / 1000);
    losses->totals[INCIDENT_DOWNTIME] = (int64_t)scorecard->downtime_ns;
    losses->defects = scorecard_find_defects(scorecard, session);
}

/* --- Opening ---------------------------------------------------------------------------------- */

static bool scorecard_limits_client(const struct scorecard *scorecard,
                                    const struct scored_client *client)
{
    for (uint32_t i = 0; i < scorecard->incident->goal_count; i++) {
        const struct incident_goal *goal = &scorecard->incident->goals[i];
        if (!goal->condition && goal->loss != INCIDENT_LOST &&
            scorecard_counts_client(scorecard, client, goal->loss))
            return true;
    }
    return false;
}

/* Allows whatever a correct response does, such as stopping a batch job. A temporary reduction
 * is free only if it would count against a limit, which the author chose without that cost. */
static void scorecard_allow(struct scorecard *scorecard, const struct session *paged,
                            const struct incident_mitigation *mitigation)
{
    struct error error;
    struct session *session = session_copy(paged, 0, &(struct session_options){0}, &error);
    if (!session)
        return;
    struct scorecard *copy = scorecard_copy(scorecard);
    for (uint32_t step = 0; step <= mitigation->step_count; step++) {
        bool is_end = step == mitigation->step_count;
        if (!is_end)
            scorecard_command(copy, session, &mitigation->steps[step].command, &error);
        else if (scorecard_violations(copy, session) & DEFECT_TRAFFIC)
            scorecard_advance(copy, session, session_now(session) + SCORECARD_RESTART_NS, 0);
        invariants_waive(&scorecard->invariants, &copy->invariants);
        for (uint32_t i = 0; i < scorecard->client_count; i++) {
            struct scored_client *client = &scorecard->clients[i];
            uint64_t load = copy->clients[i].demand ? copy->clients[i].load : UINT64_MAX;
            if (is_end || scorecard_limits_client(scorecard, client))
                client->allowed_load = min_u64(client->allowed_load, load);
            if (is_end)
                client->allowed_final_load = min_u64(client->allowed_final_load, load);
            if (!client->allowed_final_load)
                invariants_waive_component(&scorecard->invariants, client->name);
        }
    }
    scorecard_close(copy);
    session_close(session);
}

struct scorecard *scorecard_open(const struct incident *incident, struct session *session)
{
    const struct world *world = session_variant(session, 0)->world;
    uint32_t count = scorecard_count_clients(world);
    struct scorecard *scorecard =
        xcalloc(1, sizeof *scorecard + count * sizeof *scorecard->clients);
    scorecard->incident = incident;
    scorecard->observed_ns = scorecard->window_ns = session_now(session);
    scorecard->had_monitor = component_next(world, 0, KIND_MONITOR) != 0;
    incident_measure_baseline(incident, session, &scorecard->counters);
    invariants_init(&scorecard->invariants, world);
    for (uint32_t id = 0; (id = component_next(world, id, KIND_CLIENT)) != 0;) {
        struct scored_client *client = &scorecard->clients[scorecard->client_count++];
        const struct client *state = client_of(world, id);
        uint64_t user_seconds =
            scorecard_user_count(world, id) * (scorecard->observed_ns / SECOND_NS + 1);
        memcpy(client->name, component_at(world, id)->name, NAME_BYTES);
        client->load_per_user = state->sent * 1000 / user_seconds + 1;
        client->allowed_load = client->allowed_final_load = UINT64_MAX;
        client->windows[0].sent = state->sent;
        client->windows[0].acked = state->acked;
        client->windows[1] = client->windows[0];
    }
    scorecard_observe(scorecard, session);
    for (uint32_t i = 0; i < incident->mitigation_count; i++)
        if (incident->mitigations[i].is_correct)
            scorecard_allow(scorecard, session, &incident->mitigations[i]);
    return scorecard;
}

struct scorecard *scorecard_copy(const struct scorecard *scorecard)
{
    size_t bytes = sizeof *scorecard + scorecard->client_count * sizeof *scorecard->clients;
    struct scorecard *copy = memcpy(xmalloc(bytes), scorecard, bytes);
    invariants_copy(&copy->invariants, &scorecard->invariants);
    return copy;
}

void scorecard_close(struct scorecard *scorecard)
{
    if (!scorecard)
        return;
    invariants_release(&scorecard->invariants);
    free(scorecard);
}
