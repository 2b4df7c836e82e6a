/* Plays the moves of a race, and judges the order. See race.h. */
#include "lab/course/experiment/races/race.h"

#include <assert.h>
#include <string.h>

#include "lab/base/errors.h"
#include "lab/course/experiment/races/request_tracking.h"
#include "lab/course/experiment/races/route_facts.h"
#include "lab/course/experiment/races/stall.h"
#include "lab/judge/condition.h"
#include "sim/engine/names.h"
#include "sim/engine/hash.h"
#include "sim/ids.h"

/* This outlasts the defaults of InnoDB's lock timeout (50 s) and of a pool's timeout (30 s). */
#define STUCK_NS         (120 * SECOND_NS)
#define ORDER_MAX_EVENTS 2000000

const struct race_move *race_find_move(const struct race *race, char key)
{
    for (int i = 0; i < race->move_count; i++)
        if (race->moves[i].key == key)
            return &race->moves[i];
    return NULL;
}

/* A move may have edited the route, but a request keeps the code with which it started. */
const struct route_line *race_get_played_line(const struct race_run *run,
                                              const struct order_step *step)
{
    const struct world *world = session_variant(run->race->start, 0)->world;
    const struct route_definition *code =
        route_facts_get_code(world, run->race->requests[step->side].route);
    return &code->lines[step->line < code->line_count ? step->line : 0];
}

const struct route_step *race_get_played_step(const struct race_run *run,
                                              const struct order_step *step)
{
    const struct route_line *line = race_get_played_line(run, step);
    return step->in_handler ? &line->handler : &line->step;
}

bool race_has_played_fault(const struct race_run *run)
{
    for (int i = 0; i < run->move_count; i++)
        if (run->steps[i].side == RACE_NO_SIDE)
            return true;
    return false;
}

uint32_t race_get_user(const struct race *race, int side)
{
    const int sender = race->requests[side].is_retry ? 0 : side;
    return race->requests[sender].client ? (uint32_t)sender + 1 : 0;
}

static void fail_run(struct race_run *run, const struct error *error, uint32_t line)
{
    run->error = *error;
    run->error.line = line;
    run->error.column = 1;
    run->outcome = ORDER_ERROR;
}

/* --- What is possible ------------------------------------------------------------------------- */

static bool can_run_next_line(const struct race_run *run, int side)
{
    enum side_state state = run->sides[side].state;
    return state == SIDE_READY || (state == SIDE_UNSENT && (!run->race->requests[side].is_retry ||
                                                            run->sides[0].line_count > 0));
}

static bool can_make_move(const struct race_run *run, const struct race_move *move)
{
    if (strchr(run->order, move->key) || (move->during_request != RACE_NO_SIDE &&
                                          (!run->sides[move->during_request].line_count ||
                                           run->sides[move->during_request].state == SIDE_ENDED)))
        return false;
    return !move->condition || judge_check(run->session, move->condition).holds;
}

void race_list_moves(const struct race_run *run, char letters[RACE_CHOICES + 1])
{
    int count = 0;
    for (int side = 0; run->outcome == ORDER_UNFINISHED && side < RACE_SIDES; side++)
        if (can_run_next_line(run, side))
            letters[count++] = (char)('a' + side);
    for (int i = 0; run->outcome == ORDER_UNFINISHED && i < run->race->move_count; i++)
        if (can_make_move(run, &run->race->moves[i]))
            letters[count++] = run->race->moves[i].key;
    if (run->outcome == ORDER_UNFINISHED && stall_find_deadline(run))
        letters[count++] = RACE_STALL;
    letters[count] = 0;
}

bool race_allows_move(const struct race_run *run, char letter)
{
    char letters[RACE_CHOICES + 1];
    race_list_moves(run, letters);
    return letter && strchr(letters, letter);
}

/* --- The outcome ------------------------------------------------------------------------------ */

static bool is_any_request_waiting(const struct race_run *run)
{
    return run->sides[0].step >= 0 || run->sides[1].step >= 0;
}

bool race_has_harmless_deadlock(const struct race_run *run)
{
    return run->outcome == ORDER_DEADLOCK && run->had_deadlock && !run->had_timeout_deadlock &&
           !run->violated && !is_any_request_waiting(run);
}

static void check_invariants(struct race_run *run)
{
    for (int i = 0; i < run->race->invariant_count; i++) {
        const struct race_invariant *invariant = &run->race->invariants[i];
        struct judge_reading reading = judge_check(run->session, invariant->condition);
        if (!reading.holds)
            run->violated |= 1u << i;
        if (reading.is_known)
            continue;
        if (!reading.error.id)
            error_set(&reading.error, ERROR_RACE_NO_VALUE, 0, invariant->condition);
        fail_run(run, &reading.error, invariant->line);
    }
}

/* A request that a deadlock has ended leaves its work undone, which may break an invariant too.
 * If the request continued instead, a broken invariant is the more serious outcome. */
static enum order_outcome classify_finished_order(const struct race_run *run)
{
    bool is_fatal = is_any_request_waiting(run), has_success = false;
    for (int i = 0; i < RACE_SIDES; i++) {
        const struct race_side *side = &run->sides[i];
        is_fatal |= name_lookup(race_get_world(run), side->outcome) == NAME_DEADLOCK ||
                    (side->has_failed && side->has_timed_out_in_deadlock);
        has_success |= race_has_request_succeeded(run, i);
    }
    if (run->violated && !is_fatal)
        return ORDER_VIOLATION;
    if (is_fatal || run->had_deadlock || run->had_timeout_deadlock)
        return ORDER_DEADLOCK;
    return has_success || race_has_played_fault(run) ? ORDER_SAFE : ORDER_INCONCLUSIVE;
}

/* Returns true if the condition has a route's metric, such as `orders.rows == checkout.ok`, and so
 * already allows for a request that fails. */
static bool counts_outcomes(const struct world *world, const char *condition)
{
    struct command command;
    struct metric_ref metric;
    struct error error;
    if (!language_split(&command, condition, 0, &error))
        return false;
    for (unsigned i = 0; i < command.count; i++)
        if (world_metric(world, command_word(&command, i), &metric, &error) &&
            metric.component != 0 && component_at(world, metric.component)->kind == KIND_ROUTE)
            return true;
    return false;
}

static void decide_order_outcome(struct race_run *run)
{
    assert(run->outcome == ORDER_UNFINISHED);
    struct world *world = race_get_world(run);
    const struct race_side sides[RACE_SIDES] = {run->sides[0], run->sides[1]};
    for (int i = 0; i < RACE_SIDES; i++) {
        hold_stop_step_mode(world, run->race->requests[i].route);
        run->sides[i].state = SIDE_ENDED;
    }
    race_advance_time(run, run->race->settle_ns);
    memcpy(run->sides, sides, sizeof sides);
    if (run->outcome != ORDER_ERROR)
        check_invariants(run);
    /* An invariant such as `stock.sum == 8` assumes that both requests do their work.  If one gave
     * up, the other ran alone, and nothing raced. */
    if (run->violated && stall_find_request_that_gave_up(run) != RACE_NO_SIDE) {
        for (int i = 0; i < run->race->invariant_count; i++)
            if (!counts_outcomes(world, run->race->invariants[i].condition))
                run->violated &= ~(1u << i);
        run->is_violation_excused = run->violated == 0;
    }
    if (run->outcome != ORDER_ERROR)
        run->outcome = classify_finished_order(run);
}

static bool has_line_to_run(const struct race_run *run)
{
    return can_run_next_line(run, 0) || can_run_next_line(run, 1);
}

/* If so, advancing the time is left to the learner, because that move shows what the wait is
 * for. */
static bool has_wait_move_available(const struct race_run *run)
{
    for (int i = 0; is_any_request_waiting(run) && i < run->race->move_count; i++)
        if (run->race->moves[i].wait_ns && can_make_move(run, &run->race->moves[i]))
            return true;
    return false;
}

/* If neither request has a line to run, only time can end a wait: a deadlock check, a timeout, a
 * lease, or the start of a consumer. */
static void wait_until_move_possible(struct race_run *run)
{
    while (!has_line_to_run(run) && !has_wait_move_available(run)) {
        bool is_expected =
            run->sides[0].state == SIDE_ARRIVING || run->sides[1].state == SIDE_ARRIVING;
        uint64_t max_ns = is_any_request_waiting(run) ? STUCK_NS
                          : is_expected               ? run->race->settle_ns
                                                      : 0;
        if (!race_wait_for_state_change(run, max_ns))
            return;
    }
}

/* The line of the move comes first, so that the lines that it has released follow it. */
static void record_finished_steps(struct race_run *run, const int pending[RACE_SIDES],
                                  int moving_side)
{
    for (int i = 0; i < RACE_SIDES; i++) {
        int side = moving_side == 1 ? !i : i;
        if (pending[side] >= 0 && run->sides[side].step < 0)
            race_finish_step(run, pending[side]);
    }
}

static void finish_move(struct race_run *run, int moving_side, uint64_t wait_ns)
{
    const int pending[RACE_SIDES] = {run->sides[0].step, run->sides[1].step};
    if (wait_ns)
        race_advance_time(run, wait_ns);
    race_wait_until_idle(run);
    if (moving_side != RACE_NO_SIDE && run->sides[moving_side].step >= 0)
        run->steps[run->sides[moving_side].step].has_waited = true;
    wait_until_move_possible(run);
    record_finished_steps(run, pending, moving_side);
    if (run->outcome != ORDER_UNFINISHED)
        return;
    if (!has_line_to_run(run) && !has_wait_move_available(run))
        decide_order_outcome(run);
    else if (run->move_count == ORDER_MAX_MOVES)
        run->outcome = ORDER_TOO_LONG;
}

/* --- Playing ---------------------------------------------------------------------------------- */

/* Gives the run its own copy of `from`, in the memory of `spare` if that is not NULL. */
static bool copy_race_session(struct race_run *run, const struct session *from,
                              struct session *spare)
{
    const struct session_options options = {.spare = spare,
                                            .file = session_file(run->race->start),
                                            .events_max = session_events(run->race->start) +
                                                          ORDER_MAX_EVENTS};
    run->session = session_copy(from, 0, &options, &run->error);
    if (!run->session) {
        run->outcome = ORDER_ERROR;
        return false;
    }
    run->watch.user = run;
    race_get_world(run)->outside->watch = &run->watch;
    return true;
}

void race_run_open(struct race_run *run, const struct race *race)
{
    struct session *spare = run->session;
    *run = (struct race_run){.race = race, .watch = {.listener = race_record_event}};
    for (int i = 0; i < RACE_SIDES; i++)
        run->sides[i] = (struct race_side){
            .state = race->requests[i].client ? SIDE_UNSENT : SIDE_ARRIVING, .step = -1};
    if (copy_race_session(run, race->start, spare) &&
        (!race->requests[0].client || !race->requests[1].client))
        finish_move(run, RACE_NO_SIDE, 0);
}

void race_run_copy(struct race_run *run, const struct race_run *from)
{
    struct session *spare = run->session;
    *run = *from;
    copy_race_session(run, from->session, spare);
}

void race_run_close(struct race_run *run)
{
    session_close(run->session);
    run->session = NULL;
}

static void start_request_line(struct race_run *run, int index, struct order_step *step)
{
    struct race_side *side = &run->sides[index];
    char line[COMMAND_BYTES] = "";
    struct error error;
    assert(side->state == SIDE_READY || side->state == SIDE_UNSENT);
    assert(side->step < 0);
    step->line = side->run.origin.line;
    step->iteration = side->run.origin.iteration;
    step->in_handler = side->run.in_handler;
    side->step = run->move_count - 1;
    side->line_count++;
    if (side->state == SIDE_READY) {
        hold_release_run(race_get_world(run), &side->run);
    } else {
        side->sent_ns = session_now(run->session);
        text_printf(&TEXT(line), "rush %s 1 within 1us",
                    component_at(race_get_world(run), run->race->requests[index].client)->name);
        if (!session_line(run->session, line, &error))
            fail_run(run, &error, 0);
    }
    side->state = SIDE_BUSY;
}

static void run_move_commands(struct race_run *run, const struct race_move *move)
{
    for (const char *at = move->commands; *at; at += strcspn(at, "\n") + 1) {
        char line[sizeof move->commands] = "";
        struct error error;
        text_add_bytes(&TEXT(line), at, strcspn(at, "\n"));
        if (!session_line(run->session, line, &error)) {
            fail_run(run, &error, move->line);
            return;
        }
    }
}

void race_play_move(struct race_run *run, char letter)
{
    const struct race_move *move = race_find_move(run->race, letter);
    int side = race_get_request_index(letter);
    assert(race_allows_move(run, letter));
    assert(run->move_count < ORDER_MAX_MOVES);
    struct order_step *step = &run->steps[run->move_count];
    const uint64_t start_ns = session_now(run->session);
    const enum side_state before[RACE_SIDES] = {run->sides[0].state, run->sides[1].state};
    uint64_t wait_ns = move ? move->wait_ns : 0;
    *step = (struct order_step){
        .side = side, .status = side == RACE_NO_SIDE ? ORDER_STEP_DONE : ORDER_STEP_IN_PROGRESS};
    if (letter == RACE_STALL) {
        step->stall = *stall_find_deadline(run);
        wait_ns = step->stall.time_ns - start_ns;
    }
    run->order[run->move_count++] = letter;
    if (side == RACE_NO_SIDE)
        race_finish_step(run, run->move_count - 1);
    else
        start_request_line(run, side, step);
    if (move)
        run_move_commands(run, move);
    finish_move(run, side, wait_ns);
    step->duration_ns = session_now(run->session) - start_ns;
    for (int i = 0; i < RACE_SIDES; i++)
        step->has_killed[i] = before[i] != SIDE_ENDED && run->sides[i].state == SIDE_ENDED &&
                              !run->sides[i].outcome[0];
}

int race_play_order(struct race_run *run, const char *order)
{
    int count = 0;
    for (; race_allows_move(run, order[count]); count++)
        race_play_move(run, order[count]);
    return count;
}

uint64_t race_hash_order(const struct race_run *run)
{
    uint64_t hash = hash_add_bytes(HASH_START, &run->outcome, sizeof run->outcome);
    for (int i = 0; i < run->finished_count; i++) {
        const struct order_step *step = &run->steps[run->finished[i]];
        const int64_t fields[] = {run->order[run->finished[i]], step->line, step->status,
                                  step->has_result, step->result};
        hash = hash_add_bytes(hash, fields, sizeof fields);
        hash = hash_add_bytes(hash, step->error, strlen(step->error));
    }
    return hash;
}
