/*
 * Executes `lock ITEM in DATABASE` and its `unlock`, which must use the same connection.
 *
 * A lock that lies within a transaction uses the transaction's connection, as a native query in a
 * @Transactional method does. Any other lock borrows a connection from the pool until its `unlock`,
 * and the run's further locks in that database share it. The `handle` of a run_lock is that lease,
 * and its `position` is the transaction's depth, or else 0.
 */
#include "sim/ledger/ledger.h"
#include "sim/route/interpreter.h"
#include "sim/sql/table.h"

/* The indexes into the run's `scratch`, and the values of its `phase`. */
enum { NAMED_KEY, SCRATCH_LEASE, SCRATCH_DEPTH };
enum { PHASE_ACQUIRING, PHASE_SENT };

static struct run_item named_item(const struct run *run, const struct route_step *step)
{
    return (struct run_item){.key = (int64_t)run->scratch[NAMED_KEY],
                             .name = step->name,
                             .has_key = step->key.type != TERM_ABSENT};
}

static struct run_session *lock_transaction(struct run *run)
{
    return run->scratch[SCRATCH_DEPTH] != 0 ? &run->sessions[run->scratch[SCRATCH_DEPTH] - 1]
                                            : NULL;
}

/* An `unlock` after `if` may be left to the cleanup, when the transaction has already ended. */
static bool lies_within_transaction(const struct world *world, const struct run *run,
                                    const struct route_step *step)
{
    const struct route_line *lines = route_definition_at(world, run->definition)->lines;
    if (run->depth == 0 || lines[step->partner].condition.left.type != TERM_ABSENT)
        return false;
    const struct route_step *begin = &lines[run->sessions[run->depth - 1].line].step;
    const uint32_t table = route_step_target(world, begin);
    return step->partner < begin->partner && table != 0 &&
           table_database(world, table) ==
               sql_resolve_database(world, route_step_target(world, step));
}

/* Returns a lock that the run holds on a borrowed connection to the step's database, or NULL. */
static struct run_lock *find_lock_with_lease(const struct world *world, struct run *run,
                                             const struct route_step *step)
{
    const struct route_line *lines = route_definition_at(world, run->definition)->lines;
    for (struct run_lock *lock = run->locks; lock < run->locks + ROUTE_LOCKS_MAX; lock++)
        if (lock->holder_entry != 0 && lock->handle != 0 && lock->position == 0 &&
            lines[lock->line].step.targets == step->targets)
            return lock;
    return NULL;
}

/* Ends a step after which the lock is not held. As with Redis, an `unlock` never fails. */
static void end_step_unlocked(struct world *world, struct run *run, const struct route_step *step,
                              unsigned refusal)
{
    const uint32_t lease = (uint32_t)run->scratch[SCRATCH_LEASE];
    if (lease != 0 && lock_transaction(run) == NULL &&
        find_lock_with_lease(world, run, step) == NULL)
        pools_release(world, run->process, lease);
    if (step->type == STEP_UNLOCK)
        run_done(world, run, (struct sql_value){0});
    else
        run_fail(world, run, refusal, NAME_NONE);
}

static void handle_lost_connection(struct world *world, struct run *run,
                                   const struct route_step *step, unsigned refusal)
{
    if (lock_transaction(run) != NULL)
        run_session_break(world, run, lock_transaction(run));
    else
        for (struct run_lock *lock; (lock = find_lock_with_lease(world, run, step)) != NULL;)
            lock->handle = 0;
    calls_of(world, run->process)->failed++;
    end_step_unlocked(world, run, step, refusal);
}

static void send_lock_statement(struct world *world, struct run *run, const struct route_step *step)
{
    const uint32_t lease = (uint32_t)run->scratch[SCRATCH_LEASE];
    const struct run_item item = named_item(run, step);
    struct run_session *session = lock_transaction(run);
    struct message message = sql_message(pools_dialect(world, run->process, lease), SQL_SELECT);
    struct sql_query *query = sql_query_write(world, &message, 0);
    if (query == NULL)
        return;
    message.sql.key = (uint64_t)item.key;
    query->origin = run->origin;
    query->scope = step->type == STEP_LOCK ? SQL_GET_LOCK : SQL_RELEASE_LOCK;
    query->lock_name = item.name | (item.has_key ? SQL_LOCK_HAS_KEY : 0);
    query->wait_ns = step_option(step, OPTION_WAIT, TIME_NEVER);
    if (session != NULL && session->state == SESSION_EMPTY) {
        run_statement_add_begin(world, run, session, &message, query);
        session->state = SESSION_OPEN;
    }
    run->phase = PHASE_SENT;
    run->wait = RUN_WAIT_NONE;
    route_of(world, run->origin.route)->statements++;
    pools_send(world, run->process, lease, &message);
}

static struct run_lock prepare_lock(struct world *world, struct run *run,
                                    const struct route_step *step)
{
    if (step->type == STEP_UNLOCK)
        return run_lock_released(world, run, step);
    const struct run_lock *other = find_lock_with_lease(world, run, step);
    return (struct run_lock){.item = run_item(world, run, step),
                             .position = lies_within_transaction(world, run, step) ? run->depth : 0,
                             .handle = other != NULL ? other->handle : 0};
}

static void database_lock_start(struct world *world, struct run *run, const struct route_step *step)
{
    const struct run_lock lock = prepare_lock(world, run, step);
    const uint64_t timeout_ns =
        step_option(step, OPTION_TIMEOUT, runs_of(world, run->process)->sql_timeout_ns);
    run->scratch[NAMED_KEY] = (uint64_t)lock.item.key;
    run->scratch[SCRATCH_DEPTH] = lock.position;
    run->scratch[SCRATCH_LEASE] =
        lock.position != 0 ? run->sessions[lock.position - 1].lease : lock.handle;
    run_trace(world, run,
              (struct request_event){.kind = REQUEST_STEP_STARTED,
                                     .flags = lock.item.has_key ? REQUEST_EVENT_HAS_KEY : 0,
                                     .key = lock.item.key});
    calls_of(world, run->process)->started++;
    if (timeout_ns != 0)
        run_timer_set(world, run, timeout_ns);
    if (run->scratch[SCRATCH_LEASE] != 0) {
        send_lock_statement(world, run, step);
    } else if (step->type == STEP_UNLOCK || lock.position != 0) {
        end_step_unlocked(world, run, step, REFUSED_BROKEN);
    } else {
        run->wait = RUN_WAIT_POOL;
        run->scratch[SCRATCH_LEASE] = pools_acquire(
            world, run->process, name_text(world, step->targets), run->index, false, 0);
    }
}

void database_lock_receive(struct world *world, struct run *run, const struct route_step *step,
                           const struct lease_event *event)
{
    struct run_session *session = lock_transaction(run);
    if (!event->has_connection) {
        handle_lost_connection(world, run, step, event->refusal);
    } else if (event->refusal != 0) {
        if (session != NULL && (event->result.flags & SQL_ROLLED_BACK) != 0)
            session->state = SESSION_ABORTED;
        calls_of(world, run->process)->failed++;
        end_step_unlocked(world, run, step, event->refusal);
    } else if (run->phase == PHASE_ACQUIRING) {
        send_lock_statement(world, run, step);
    } else if (step->type == STEP_UNLOCK || event->result.value.number == 0) {
        end_step_unlocked(world, run, step, REFUSED_LOCK_TIMEOUT);
    } else {
        const uint32_t lease = (uint32_t)run->scratch[SCRATCH_LEASE];
        struct run_lock *lock = run_lock_acquired(world, run, named_item(run, step), lease, 0);
        lock->position = (uint32_t)run->scratch[SCRATCH_DEPTH];
        run_done(world, run, (struct sql_value){0});
    }
}

static void database_lock_time_out(struct world *world, struct run *run,
                                   const struct route_step *step)
{
    handle_lost_connection(world, run, step, REFUSED_TIMED_OUT);
}

const struct step_executor database_lock_executor = {.start = database_lock_start,
                                                     .timer = database_lock_time_out};
