/*
 * Predicts the response that a request would get from a route now. The lines run against the
 * committed rows and the current Redis keys, but like every shell tool this changes nothing: a
 * write is checked and then dropped, and a lock is assumed to be free.
 */
#include "sim/shell_tools/internal.h"

#include "sim/outbound/target.h"
#include "sim/ledger/requests.h"
#include "sim/machine/machine.h"
#include "sim/redis/store.h"
#include "sim/redis/versions.h"
#include "sim/route/route.h"
#include "sim/route/run.h"
#include "sim/sql/table.h"
#include "sim/shell_tools/redis.h"

#define NO_RESPONSE                                                                                \
    NAME_ERROR /* No step fails with this name, so it stands for an endless wait.                  \
                */

struct dry_run {
    struct probe_request *request;
    struct world *world;
    uint32_t server;
    uint64_t timeout_ns, sql_timeout_ns;
    struct sql_value variables[ROUTE_VARIABLES_MAX]; /* A list is only its length. */
    struct sql_value result;
    name_id outcome;
    unsigned depth;      /* The number of open transactions. */
    bool has_connection; /* They have borrowed a connection. */
};

/* The request has the next id, which is also its `user`, and its `key` is 1. */
static struct sql_value term_value(struct dry_run *run, const struct route_term *term)
{
    switch ((enum term_type)term->type) {
    case TERM_NUMBER:
        return sql_number(term->number);
    case TERM_VARIABLE:
        return run->variables[term->number];
    case TERM_ID:
    case TERM_USER:
        return sql_number(request_last(run->world) + 1);
    case TERM_KEY:
        return sql_number(1);
    case TERM_NOW:
        return sql_number(machine_clock_ms(run->world, run->server,
                                           run->world->now_ns + run->request->probe->elapsed_ns));
    case TERM_RANDOM:
        return sql_number(
            1 + (int64_t)stream_below(&run->request->probe->random, (uint64_t)term->number));
    default:
        return (struct sql_value){.type = term->type == TERM_VALUE ? SQL_COLUMN : 0};
    }
}

static struct sql_expression expression_of(struct dry_run *run, const struct route_expression *e)
{
    _Static_assert((int)OPERATOR_GREATER_EQUAL == (int)SQL_GREATER_OR_EQUAL, "the same operators");
    const struct sql_value left = term_value(run, &e->left);
    return (struct sql_expression){left, term_value(run, &e->right), e->op};
}

static bool condition_is_true(struct dry_run *run, const struct route_expression *condition,
                              int64_t row)
{
    const struct sql_expression expression = expression_of(run, condition);
    const struct sql_value value = sql_number(row);
    return sql_is_true(&expression, &value);
}

static name_id run_statement(struct dry_run *run, const struct route_step *step)
{
    const uint32_t table = route_step_target(run->world, step);
    const bool has_key = step->key.type != TERM_ABSENT && step->limit == 0;
    const int64_t key = term_value(run, &step->key).number;
    const struct table_row row =
        has_key ? table_row(run->world, table, key) : (struct table_row){0};
    struct value rows = {0};
    metric_read(run->world, table, (unsigned)metric_find(&table_kind, "rows"), &rows);
    if (step->type == STEP_INSERT) {
        run->result = sql_number(has_key ? key : table_next_key(run->world, table));
        const bool is_unique =
            !parameter_is_set_to(run->world, table, "unique", "no") &&
            !parameter_get(run->world, table, (unsigned)parameter_find(&table_kind, "index"));
        return is_unique && row.count != 0 ? NAME_DUPLICATE_KEY : NAME_NONE;
    }
    if (!has_key && step->where.op != OPERATOR_NONE) {
        const struct sql_expression where = expression_of(run, &step->where);
        rows.number = (int64_t)table_count(run->world, table, &where);
    }
    if (step->limit != 0)
        run->result = sql_number(rows.number <= key                ? 0
                                 : rows.number - key < step->limit ? rows.number - key
                                                                   : step->limit);
    else if (!has_key || step->key.is_list)
        run->result = sql_number(has_key ? key : rows.number);
    else if (step->type != STEP_SELECT || (step->flags & STEP_COUNT_ROWS))
        run->result = sql_number(condition_is_true(run, &step->where, row.value) ? row.count : 0);
    else if (row.count != 0)
        run->result = sql_number(row.value);
    return NAME_NONE;
}

static name_id run_redis_command(struct dry_run *run, const struct route_step *step, uint32_t redis)
{
    char name[NAME_BYTES + 24];
    int64_t number = 0;
    text_printf(&TEXT(name), step->key.type != TERM_ABSENT ? "%s:%" PRId64 : "%s",
                name_text(run->world, step->name), term_value(run, &step->key).number);
    const bool needs_memory =
        step->type != STEP_GET && step->type != STEP_DEL && step->type != STEP_EXPIRE;
    if (redis_refuses(run->world, redis, step->type != STEP_GET) ||
        (needs_memory && redis_refuses_for_memory(run->world, redis)))
        return NAME_REFUSED;
    const bool exists = store_peek_number(run->world, redis, name, &number);
    const int64_t increment =
        step_has_option(step, OPTION_BY) ? term_value(run, &step->value.left).number : 1;
    if (step->type == STEP_INCR)
        run->result = sql_number((int64_t)((uint64_t)number + (uint64_t)increment));
    else if (step->type == STEP_EXPIRE)
        run->result =
            sql_number(redis_peek_expirable(run->world, redis, name, step->flags & STEP_NX));
    else if (step->type != STEP_GET)
        run->result =
            sql_number(step->type == STEP_DEL ? exists : !exists || !(step->flags & STEP_NX));
    else if (exists)
        run->result = sql_number(number);
    return NAME_NONE;
}

/* Returns NAME_NONE if the step gets a connection to *to, which becomes the listener. */
static name_id dry_run_connect(struct dry_run *run, const char *database, uint32_t *to,
                               uint64_t timeout_ns)
{
    struct probe *probe = run->request->probe;
    if (database != NULL && !run->has_connection) {
        const uint32_t status =
            probe_borrow_connection(probe, run->server, database, to, timeout_ns);
        run->has_connection = status == 200 && run->depth != 0;
        if (status == 200)
            return NAME_NONE;
        if (status == STATUS_SILENT)
            return NO_RESPONSE;
        return status == 504 ? NAME_TIMEOUT : NAME_REFUSED;
    }

    const enum probe_result result = probe_connect_to_component(
        probe, component_at(run->world, run->server)->machine, to, timeout_ns);
    if (result == PROBE_TIMED_OUT)
        return NAME_TIMEOUT;
    return result == PROBE_OPEN && *to != 0 ? NAME_NONE : NAME_REFUSED;
}

/* Returns the error of a step that leaves the process, or NAME_NONE. */
static name_id run_remote_step(struct dry_run *run, const struct route_step *step)
{
    struct probe *probe = run->request->probe;
    const struct world *world = run->world;
    const bool is_sql = step_is_sql(step);
    const bool is_named_lock = (step->flags & STEP_IN_DATABASE) != 0;
    const uint32_t machine = component_at(world, run->server)->machine,
                   target = route_step_target(world, step);
    const uint64_t start_ns = probe->elapsed_ns;
    const char *names = name_text(world, step->targets);
    uint64_t default_ns = is_sql || is_named_lock ? run->sql_timeout_ns : run->timeout_ns;
    if (!is_sql && call_names_are_redis(world, names, call_lookup_of(world, names, LOOKUP_DIRECT)))
        default_ns = calls_redis_timeout(world, run->server, default_ns);
    const uint64_t timeout_ns = probe_timeout_ns(step_option(step, OPTION_TIMEOUT, default_ns));
    if (target == 0)
        return NAME_REFUSED;
    if (component_at(world, target)->kind == KIND_KAFKA && !step_option(step, OPTION_CONFIRMS, 0))
        return NAME_NONE; /* The producer only buffers the record. */
    const char *database = is_sql ? table_target(world, target) : NULL;
    uint32_t to = call_names_destination(world, run->server, is_sql ? database : names, NULL, 0);
    const name_id error = dry_run_connect(run, database, &to, timeout_ns);
    if (error != NAME_NONE)
        return error;
    struct probe_response response = {component_at(world, to)->paused ? STATUS_SILENT : 200, to, 0};
    if (step->type == STEP_CALL) {
        run->request->route = step->route;
        response = probe_http_request(run->request, machine, to);
        run->result = sql_number(1);
    }
    probe->elapsed_ns += step_option(step, OPTION_TIME, 0) + step_option(step, OPTION_CPU, 0);
    if (probe_times_out(probe, response.status == STATUS_SILENT, start_ns, timeout_ns))
        return NAME_TIMEOUT;
    if (response.status != 200)
        return response.status == STATUS_SILENT ? NO_RESPONSE
               : response.outcome               ? response.outcome
                                                : NAME_REFUSED;
    const enum step_class step_class = step_class_of(step->type);
    if (step_class == STEP_CLASS_REDIS || (step_class == STEP_CLASS_LOCK && !is_named_lock))
        return run_redis_command(run, step, to);
    return is_sql ? run_statement(run, step) : NAME_NONE;
}

static name_id step_run(struct dry_run *run, const struct route_step *step)
{
    const struct sql_expression value = expression_of(run, &step->value);
    const uint64_t time_ns = step_option(step, OPTION_TIME, 0);
    run->result = (struct sql_value){0};
    switch ((enum step_type)step->type) {
    case STEP_ASSIGN:
        run->result = sql_evaluate(&value, NULL);
        break;
    case STEP_RETURN:
    case STEP_THROW:
        run->outcome = step->name;
        return step->type == STEP_THROW ? step->name : NAME_NONE;
    case STEP_CPU:
        run->request->probe->elapsed_ns += cpu_time_ns(run->world, run->server, time_ns);
        break;
    case STEP_SLEEP:
        run->request->probe->elapsed_ns += time_ns;
        break;
    case STEP_SELECT:
    case STEP_INSERT:
    case STEP_UPDATE:
    case STEP_DELETE:
    case STEP_GET:
    case STEP_SET:
    case STEP_INCR:
    case STEP_EXPIRE:
    case STEP_DEL:
    case STEP_LOCK:
    case STEP_PUBLISH:
    case STEP_CALL:
        return step->target != 0 ? run_remote_step(run, step) : NAME_NONE;
    case STEP_BEGIN:
        run->depth++;
        break;
    case STEP_COMMIT:
        if (run->depth <= 1)
            run->has_connection = false;
        run->depth -= run->depth != 0;
        break;
    case STEP_UNLOCK: /* A dry run holds no lock, and writes nothing. */
    case STEP_LOG:
    case STEP_ABSENT:
    case STEP_TYPES:
        break;
    }
    return NAME_NONE;
}

/* Only the first iteration of `for` is run, and it represents all of them. */
static name_id line_run(struct dry_run *run, const struct route_line *line)
{
    struct probe *probe = run->request->probe;
    const uint64_t start_ns = probe->elapsed_ns;
    const int64_t iterations = line->iterator != 0 ? term_value(run, &line->list).number : 1;
    if (iterations == 0 || !condition_is_true(run, &line->condition, 0))
        return NAME_NONE;
    if (line->iterator != 0)
        run->variables[line->iterator - 1] = sql_number(1);
    name_id error = step_run(run, &line->step);
    if (error != NAME_NONE && error != NO_RESPONSE &&
        (line->caught_error == error || line->caught_error == NAME_ERROR)) {
        run->outcome = NAME_NONE;
        error = step_run(run, &line->handler);
        run->result = (struct sql_value){0};
    }
    if (line->variable != 0)
        run->variables[line->variable - 1] = run->result;
    if (error == NAME_NONE && run->outcome == NAME_NONE && !step_is_pipelined(&line->step))
        probe->elapsed_ns += (probe->elapsed_ns - start_ns) * (uint64_t)(iterations - 1);
    return error;
}

struct probe_response probe_route(struct probe_request *request, uint32_t server, uint32_t route)
{
    struct world *world = request->probe->world;
    const struct runs *runs = runs_of(world, server);
    const struct route_definition *definition =
        route_definition_at(world, route_of(world, route)->definition);
    struct dry_run run = {.request = request,
                          .world = world,
                          .server = server,
                          .timeout_ns = runs->timeout_ns,
                          .sql_timeout_ns = runs->sql_timeout_ns};
    for (uint32_t i = 0; i < definition->line_count && run.outcome == NAME_NONE; i++) {
        const name_id error = line_run(&run, &definition->lines[i]);
        if (error == NO_RESPONSE)
            return (struct probe_response){STATUS_SILENT, server, NAME_NONE};
        if (error != NAME_NONE)
            return (struct probe_response){run.outcome != NAME_NONE || error >= NAME_FIRST_CUSTOM
                                               ? 500
                                           : error == NAME_TIMEOUT ? 504
                                                                   : 502,
                                           server, error};
    }
    return (struct probe_response){200, server, run.outcome};
}
