/* Builds a stepper's world, adds the two clients and holds the routes. See build_race.h. */
#include "lab/course/experiment/build_race.h"

#include <assert.h>
#include <string.h>

#include "lab/base/errors.h"
#include "lab/judge/condition.h"
#include "sim/route/route.h"

#define CLIENT_HOST "request-clients"

bool race_version_equals(const struct experiment *experiment, const struct race_version *a,
                         const struct race_version *b)
{
    return plan_equals(experiment, &a->plan, &b->plan) && a->actions == b->actions &&
           strcmp(a->edits, b->edits) == 0;
}

const struct experiment_request *experiment_find_request(const struct experiment *experiment,
                                                         const struct experiment_plan *plan,
                                                         int side)
{
    for (int i = experiment->request_count; i-- > 0;) {
        const struct experiment_request *request = &experiment->requests[i];
        if (request->side == side &&
            plan_meets_filter(experiment, plan, EXPERIMENT_NONE, &request->when))
            return request;
    }
    return NULL;
}

const struct experiment_invariant *experiment_get_invariant(const struct experiment *experiment,
                                                            const struct experiment_plan *plan,
                                                            int index)
{
    for (int i = 0; i < experiment->invariant_count; i++)
        if (plan_meets_filter(experiment, plan, EXPERIMENT_NONE, &experiment->invariants[i].when) &&
            index-- == 0)
            return &experiment->invariants[i];
    return NULL;
}

static bool fail_at_source_line(struct error *error, uint32_t line)
{
    error->line = line;
    error->column = 1;
    return false;
}

static bool apply_learner_edits(struct session *session, const char *edits, struct error *error)
{
    for (const char *at = edits; *at; at += strcspn(at, "\n") + 1) {
        char line[RACE_EDITS_BYTES] = "";
        text_add_bytes(&TEXT(line), at, strcspn(at, "\n"));
        if (!session_line(session, line, error))
            return false;
    }
    return true;
}

/* A worker's route starts with a message, and a scheduled one with its timer. */
static bool route_starts_without_client(const struct world *world, uint32_t process,
                                        const char *route)
{
    const char *scheduled = parameter_text_by_name(world, process, "scheduled");
    return component_at(world, process)->kind == KIND_WORKER || strcmp(scheduled, route) == 0;
}

/* Before the warm-up, a backend may not be usable yet, so this reads the configuration. */
static uint32_t find_race_backend(const struct world *world, uint32_t id, uint32_t index)
{
    if (!id || component_at(world, id)->kind != KIND_BALANCER)
        return 0;
    const char *backends = parameter_text_by_name(world, id, "to");
    char name[NAME_BYTES];
    while (text_list_next(&backends, name, sizeof name))
        if (index-- == 0)
            return component_find(world, name);
    return 0;
}

/* An HTTP balancer accepts plain requests too, whereas a TCP balancer passes the handshake on. */
static bool race_target_needs_tls(const struct world *world, uint32_t id)
{
    for (unsigned hops = 0;
         id && hops < BALANCER_HOPS_MAX && parameter_is_set_to(world, id, "mode", "tcp"); hops++)
        id = find_race_backend(world, id, 0);
    return id && component_at(world, id)->kind == KIND_SERVER &&
           !parameter_is_set_to(world, id, "tls", "no");
}

static bool add_race_request(struct race *race, const struct experiment_request *line,
                             struct error *error)
{
    assert(line->side >= 0 && line->side < RACE_SIDES);
    struct race_request *request = &race->requests[line->side];
    const struct world *world = session_variant(race->start, 0)->world;
    const char *client = line->side ? "request-b" : "request-a";
    char command[COMMAND_BYTES] = "";
    uint32_t process = component_find(world, line->process);
    *request = (struct race_request){.route = component_find(world, line->route),
                                     .is_retry = line->is_retry};
    if (!request->route || component_at(world, request->route)->kind != KIND_ROUTE)
        return error_set(error, ERROR_RACE_ROUTE, 0, line->route);
    if (process && route_starts_without_client(world, process, line->route)) {
        request->process = process;
        request->is_retry = false;
        return true;
    }
    struct text text = TEXT(command);
    text_printf(&text,
                "add client %s on " CLIENT_HOST " to=%s op=http route=%s method=POST rate=0/s "
                "keys=1 timeout=24h",
                client, line->process, line->route);
    if (race_target_needs_tls(world, process))
        text_add(&text, " tls=1.3");
    request->has_server_choice = find_race_backend(world, process, 1) != 0;
    if (!session_line(race->start, command, error))
        return false;
    request->client = component_find(world, client);
    return true;
}

static bool add_race_requests(struct race *race, const struct experiment *experiment,
                              const struct experiment_plan *plan, struct error *error)
{
    if (!session_line(race->start, "machine " CLIENT_HOST, error))
        return fail_at_source_line(error, experiment->requests[0].line);
    for (int side = 0; side < RACE_SIDES; side++) {
        const struct experiment_request *line = experiment_find_request(experiment, plan, side);
        if (!line)
            error_set(error, ERROR_RACE_MISSING, 0, side ? "request B" : "request A");
        if (!line || !add_race_request(race, line, error))
            return fail_at_source_line(error, line ? line->line : experiment->requests[0].line);
    }
    for (int side = 0; side < RACE_SIDES; side++)
        hold_start_step_mode(session_variant(race->start, 0)->world, race->requests[side].route);
    return true;
}

static bool add_actions_as_race_moves(struct race *race, const struct experiment *experiment,
                                      const struct race_version *version, struct error *error)
{
    for (int i = 0; i < experiment->action_count; i++) {
        const struct experiment_action *action = &experiment->actions[i];
        if (!bitset_contains(version->actions, i) ||
            !plan_meets_filter(experiment, &version->plan, EXPERIMENT_NONE, &action->when))
            continue;
        assert(race->move_count < RACE_MOVES);
        struct race_move *move = &race->moves[race->move_count++];
        *move = (struct race_move){.key = action->key[0],
                                   .during_request = action->during,
                                   .condition = action->condition.text,
                                   .wait_ns = action->wait_ns,
                                   .line = action->line};
        struct text commands = TEXT(move->commands);
        operation_append_commands(&commands, experiment, &version->plan,
                                  (struct plan_operation){.action = i});
        if (commands.cut) {
            error_set(error, ERROR_EXPLORE_LONG, 0, GROUPED(sizeof move->commands));
            return fail_at_source_line(error, action->line);
        }
        if (move->condition && !judge_accepts(race->start, move->condition, error))
            return fail_at_source_line(error, action->line);
    }
    return true;
}

static bool add_race_invariants(struct race *race, const struct experiment *experiment,
                                const struct experiment_plan *plan, struct error *error)
{
    for (const struct experiment_invariant *invariant;
         (invariant = experiment_get_invariant(experiment, plan, race->invariant_count));) {
        const struct experiment_condition *condition = &invariant->condition;
        assert(race->invariant_count < RACE_INVARIANTS);
        race->invariants[race->invariant_count++] =
            (struct race_invariant){condition->text, condition->line};
        if (!judge_accepts(race->start, condition->text, error))
            return fail_at_source_line(error, condition->line);
    }
    if (race->invariant_count)
        return true;
    error_set(error, ERROR_RACE_MISSING, 0, "invariant");
    return fail_at_source_line(error, experiment->invariants[0].condition.line);
}

bool experiment_build_race(struct race *race, const struct experiment *experiment,
                           const struct race_version *version, struct error *error)
{
    struct experiment_run run;
    bool is_built =
        experiment_run_open(&run, experiment, &version->plan, (struct session_options){0});
    *race = (struct race){.start = run.session,
                          .settle_ns = experiment->settle_ns,
                          .has_no_stalls = experiment->has_no_stalls};
    *error = run.result.error;
    if (!is_built || !apply_learner_edits(race->start, version->edits, error) ||
        !add_race_requests(race, experiment, &version->plan, error))
        return false;
    experiment_run_advance(&run, experiment->warm_up_ns, 0);
    *error = run.result.error;
    if (error->id || !add_actions_as_race_moves(race, experiment, version, error) ||
        !add_race_invariants(race, experiment, &version->plan, error))
        return false;
    *error = (struct error){0};
    return true;
}

struct experiment_result experiment_measure_race(const struct experiment *experiment,
                                                 const struct race_run *run)
{
    struct experiment_run measured = {.experiment = experiment, .session = run->session};
    experiment_run_measure_results(&measured);
    return measured.result;
}
