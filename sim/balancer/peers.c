/*
 * Keeps nginx's state of each backend: the options of its server line, its passive health check and
 * its weight in the smooth round robin (ngx_http_upstream_round_robin.c).
 */
#include "sim/balancer/addresses.h"
#include "sim/balancer/balancer_state.h"
#include "sim/engine/minmax.h"
#include "sim/kubernetes/fleet.h"

static bool peers_check_list(const struct world *world, const uint64_t *values, uint16_t parameter,
                             enum unit unit, struct error *error)
{
    const char *list = string_at(world, (ref)values[parameter]);
    char item[NAME_BYTES];
    uint64_t value;
    while (text_list_next(&list, item, sizeof item)) {
        if (!value_parse(item, unit, NULL, &value, error)) {
            error->word = parameter;
            return false;
        }
    }
    return true;
}

bool peers_check(const struct world *world, const uint64_t *values, struct error *error)
{
    const char *names = string_at(world, (ref)values[BALANCER_DOWN]);
    char name[NAME_BYTES];
    while (text_list_next(&names, name, sizeof name))
        if (!list_has(string_at(world, (ref)values[BALANCER_TO]), name))
            return error_set(error, ERROR_BALANCER_BACKUP, BALANCER_DOWN, name);

    return peers_check_list(world, values, BALANCER_SERVER_MAX_FAILS, UNIT_COUNT, error) &&
           peers_check_list(world, values, BALANCER_SERVER_FAIL_TIMEOUT, UNIT_DURATION, error);
}

static uint64_t peers_next_value(const char **list, enum unit unit, uint64_t fallback)
{
    char item[NAME_BYTES];
    struct error error;
    uint64_t value;
    if (text_list_next(list, item, sizeof item) && value_parse(item, unit, NULL, &value, &error))
        return value;
    return fallback;
}

static void peer_set_options(struct balancer *b, uint32_t server, bool is_down, uint64_t max_fails,
                             uint64_t fail_timeout_ns)
{
    if (server == 0)
        return;

    struct backend *backend = &b->backends[server - 1];
    if (backend->is_listed_down && !is_down)
        backend_join(b, backend);
    backend->is_listed_down = is_down;
    backend->max_fails = b->nginx.is_active ? max_fails : 0;
    backend->fail_timeout_ns = fail_timeout_ns;
}

void peers_load_settings(struct world *world, uint32_t id)
{
    struct balancer *b = balancer_of(world, id);
    const char *names = parameter_text(world, id, BALANCER_TO);
    const char *counts = parameter_text(world, id, BALANCER_SERVER_MAX_FAILS);
    const char *timeouts = parameter_text(world, id, BALANCER_SERVER_FAIL_TIMEOUT);
    char name[NAME_BYTES];

    while (text_list_next(&names, name, sizeof name)) {
        const uint64_t max_fails =
            peers_next_value(&counts, UNIT_COUNT, parameter_get(world, id, BALANCER_MAX_FAILS));
        const uint64_t timeout_ns = peers_next_value(
            &timeouts, UNIT_DURATION, parameter_get(world, id, BALANCER_FAIL_TIMEOUT));
        const bool is_down = list_has(parameter_text(world, id, BALANCER_DOWN), name);
        const uint32_t first = component_find(world, name);
        uint32_t instance, cursor = 0;

        peer_set_options(b, addresses_find(b, name), is_down, max_fails, timeout_ns);
        while ((instance = fleet_next_listed(world, first, &cursor)) != 0)
            peer_set_options(b, backend_find(world, b, component_at(world, instance)->name),
                             is_down, max_fails, timeout_ns);
    }
}

void peers_reset(struct balancer *b)
{
    for (struct backend *backend = b->backends; backend < b->backends + b->backend_count;
         backend++) {
        backend->fails = backend->failed_ns = backend->tried_ns = 0;
        backend->current_weight = 0;
        backend->weight_penalty = 0;
        backend_join(b, backend);
    }
}

/* --- Passive health checks -------------------------------------------------------------------- */

bool peers_is_single(const struct balancer *b)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < b->backend_count; i++)
        count += b->backends[i].component != 0;
    return count == 1;
}

static bool peer_trial_is_due(const struct world *world, const struct backend *backend)
{
    return world->now_ns - max_u64(backend->tried_ns, backend->failed_ns) >
           backend->fail_timeout_ns;
}

/* After max_fails failures, a server gets one trial request per fail_timeout. The only server is
 * never disabled. */
bool peer_is_disabled(const struct world *world, uint32_t id, const struct backend *backend)
{
    if (backend->max_fails == 0 || backend->fails < backend->max_fails)
        return false;
    return !peer_trial_is_due(world, backend) && !peers_is_single(balancer_of(world, id));
}

void peer_note_attempt(const struct world *world, struct backend *backend)
{
    if (backend->fails != 0 && peer_trial_is_due(world, backend))
        backend->tried_ns = world->now_ns;
}

/* A success clears the failures only if a trial has begun since the last of them. */
void peer_note_success(struct world *world, uint32_t id, const struct front *front)
{
    struct balancer *b = balancer_of(world, id);
    struct backend *backend = &b->backends[front->server - 1];
    if (backend->fails == 0 || backend->tried_ns <= backend->failed_ns || front->old_workers != 0)
        return;
    backend_join(b, backend);
    backend->fails = 0;
}

void peer_note_failure(struct world *world, uint32_t id, const struct front *front)
{
    struct backend *backend = &balancer_of(world, id)->backends[front->server - 1];
    if (backend->max_fails == 0 || backend->component == 0 || front->old_workers != 0)
        return;
    /* A server that has sent its response header has passed, whatever happens afterwards. */
    if ((front->flags & FRONT_BEGUN) != 0 || front->state == FRONT_TUNNEL)
        return;

    backend->fails++;
    backend->failed_ns = world->now_ns;
    backend->weight_penalty = (uint32_t)min_u64(
        backend->weight, backend->weight_penalty + backend->weight / backend->max_fails);
    if (peer_is_disabled(world, id, backend))
        trace(world, id, TRACE_BACKEND_RESTS, backend->component, backend->fails);
}

/* --- Smooth weighted round robin -------------------------------------------------------------- */

static int64_t peer_effective_weight(const struct backend *backend)
{
    return (int64_t)(backend->weight - min_u64(backend->weight, backend->weight_penalty));
}

static bool peer_precedes(const struct world *world, uint32_t id, const struct backend *peer,
                          const struct backend *best)
{
    if (peer->backup != best->backup)
        return best->backup;
    if (peer->backup && parameter_get(world, id, BALANCER_ALLBACKUPS) == 0)
        return false;
    return peer->current_weight + peer_effective_weight(peer) >
           best->current_weight + peer_effective_weight(best);
}

uint32_t peers_pick(const struct world *world, uint32_t id, const struct front *front,
                    uint32_t avoid)
{
    const struct balancer *b = balancer_of(world, id);
    uint32_t best = 0;
    for (uint32_t i = 0; i < b->backend_count; i++) {
        if (i + 1 == avoid || !backend_is_candidate(world, id, front, i))
            continue;
        if (best == 0 || peer_precedes(world, id, &b->backends[i], &b->backends[best - 1]))
            best = i + 1;
    }
    return best;
}

/* Each candidate gains its weight, and the chosen one loses the sum. A retry with one candidate
 * therefore changes nothing, so a failing server is not tried first more often than the others. */
void peers_advance(struct world *world, uint32_t id, const struct front *front)
{
    struct balancer *b = balancer_of(world, id);
    struct backend *chosen = &b->backends[front->server - 1];
    for (uint32_t i = 0; i < b->backend_count; i++) {
        struct backend *peer = &b->backends[i];
        if (peer->backup != chosen->backup || !backend_is_candidate(world, id, front, i))
            continue;
        peer->current_weight += peer_effective_weight(peer);
        chosen->current_weight -= peer_effective_weight(peer);
        if (peer->weight_penalty != 0)
            peer->weight_penalty--;
    }
}
