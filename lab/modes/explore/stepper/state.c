/* Keeps the race and the rows in step with Explore's position. */
#include <assert.h>
#include <string.h>

#include "lab/base/errors.h"
#include "lab/base/files/alloc.h"
#include "lab/modes/explore/stepper/stepper.h"

#define AUTOPLAY_MOVE_NS (450 * MS_NS)

static void close_race(struct stepper *stepper)
{
    race_run_close(&stepper->run);
    session_close(stepper->race.start);
    stepper->race.start = NULL;
}

void stepper_close(struct explore *explore)
{
    if (!explore->stepper)
        return;
    close_race(explore->stepper);
    order_rows_clear_cache(&explore->stepper->rows);
    free(explore->stepper);
    explore->stepper = NULL;
}

/* An order only ever grows or is played again from the start, because a run cannot go back. A move
 * that is impossible, as a link may have, ends the order there. */
static void replay_missing_moves(struct explore *explore)
{
    struct stepper *stepper = explore->stepper;
    struct explore_position *position = &explore->position;
    struct race_run *run = &stepper->run;
    if (stepper->error.id) {
        position->order[0] = 0;
        return;
    }
    if (!run->session || strncmp(run->order, position->order, (size_t)run->move_count) != 0)
        race_run_open(run, &stepper->race);
    race_play_order(run, position->order + run->move_count);
    position->order[run->move_count] = 0;
    assert(strcmp(position->order, run->order) == 0);
    if (run->outcome == ORDER_ERROR) {
        stepper->autoplay_order[0] = 0;
        return;
    }
    stepper->result = experiment_measure_race(explore->experiment, run);
    position->has_won |=
        run->outcome == ORDER_VIOLATION && stepper_has_challenge(explore) && !position->uses_edits;
}

void stepper_set_move_error(struct error *error, const char *order, size_t index)
{
    char order_text[ORDER_BYTES] = "";
    assert(index < strlen(order));
    stepper_append_execution_order(&TEXT(order_text), order);
    error_set(error, ERROR_RACE_IMPOSSIBLE, 0, order_text, GROUPED(index + 1));
}

bool stepper_find_impossible_move(const struct explore *explore, const char *requested,
                                  struct error *error)
{
    size_t played = strlen(explore->position.order);
    if (!explore->stepper || explore->stepper->error.id || strlen(requested) <= played)
        return false;
    stepper_set_move_error(error, requested, played);
    return true;
}

/* The selected row comes first, because the hint and the main button depend on it. */
static void queue_execution_order_searches(struct explore *explore)
{
    struct race_version versions[ORDER_REQUESTED_ROWS] = {explore->stepper->version};
    int rows[STEPPER_ROWS], count = stepper_list_rows(explore, rows);
    for (int i = 0; i < count; i++) {
        const struct explore_position position = stepper_get_row_position(explore, rows[i]);
        versions[1 + i] = stepper_get_race_version(explore, &position);
    }
    order_rows_queue_searches(&explore->stepper->rows, explore->experiment, versions,
                              explore->is_preview ? 0 : 1 + count);
}

void stepper_sync(struct explore *explore, bool has_entered_stop)
{
    const struct race_version version = stepper_get_race_version(explore, &explore->position);
    const struct experiment_stop *stop = explore_get_tour_stop(explore);
    if (!explore->stepper)
        explore->stepper = xcalloc(1, sizeof *explore->stepper);
    struct stepper *stepper = explore->stepper;
    if (!stepper->race.start ||
        !race_version_equals(explore->experiment, &version, &stepper->version)) {
        close_race(stepper);
        stepper->version = version;
        experiment_build_race(&stepper->race, explore->experiment, &version, &stepper->error);
    }
    stepper->autoplay_order[0] = 0;
    stepper->autoplay_wait_ns = 0;
    if (has_entered_stop) {
        stepper->shows_hint = stepper->shows_orders = false;
        if (stop && stop->order && !explore->position.order[0])
            text_add(&TEXT(stepper->autoplay_order), stop->order);
    }
    replay_missing_moves(explore);
    queue_execution_order_searches(explore);
}

void stepper_make_move(struct model *model, char letter)
{
    const struct explore *explore = explore_get_state(model);
    struct explore_position next = explore->position;
    if (explore->stepper->error.id || !race_allows_move(&explore->stepper->run, letter))
        return;
    assert(strlen(next.order) < ORDER_MAX_MOVES);
    next.order[strlen(next.order) + 1] = 0;
    next.order[strlen(next.order)] = letter;
    explore->stepper->shows_orders = false;
    explore_move_to_position(model, &next);
}

void stepper_play_execution_order(struct model *model, const char *order)
{
    struct explore_position next = explore_get_state(model)->position;
    struct stepper *stepper = explore_get_state(model)->stepper;
    char script[ORDER_BYTES] = ""; /* The order may belong to a row that the move replaces. */
    text_add(&TEXT(script), order);
    next.order[0] = 0;
    explore_move_to_position(model, &next);
    memcpy(stepper->autoplay_order, script, sizeof script);
    stepper->shows_orders = false;
}

void stepper_choose_row(struct model *model, int row)
{
    if (row == stepper_get_selected_row(explore_get_state(model)))
        return;
    const struct explore_position next = stepper_get_row_position(explore_get_state(model), row);
    explore_move_to_position(model, &next);
}

static void autoplay_next_move(struct explore *explore)
{
    struct stepper *stepper = explore->stepper;
    size_t played = strlen(explore->position.order);
    assert(played < strlen(stepper->autoplay_order));
    text_add_bytes(&TEXT_CLEARED(explore->position.order), stepper->autoplay_order, played + 1);
    replay_missing_moves(explore);
    if (strlen(explore->position.order) == played || !stepper->autoplay_order[played + 1])
        stepper->autoplay_order[0] = 0;
}

bool stepper_advance_autoplay(struct explore *explore, uint64_t elapsed_ns)
{
    struct stepper *stepper = explore->stepper;
    if (!stepper->autoplay_order[0] || (stepper->autoplay_wait_ns += elapsed_ns) < AUTOPLAY_MOVE_NS)
        return false;
    stepper->autoplay_wait_ns = 0;
    autoplay_next_move(explore);
    return true;
}

void stepper_run_to_completion(struct explore *explore)
{
    while (explore->stepper->autoplay_order[0])
        autoplay_next_move(explore);
    while (order_rows_run_slice(&explore->stepper->rows))
        continue;
}
