/* Decides which rows the stepper shows, and what its main button does. */
#include <string.h>

#include "lab/modes/explore/stepper/stepper.h"

/* An edit is one more row of the setting that chooses the code. Under any other setting, it applies
 * to every row. */
static bool is_code_setting_selected(const struct explore *explore)
{
    int tab = explore->position.tab;
    return tab != EXPERIMENT_NONE && explore->experiment->controls[tab].changes_code;
}

int stepper_list_rows(const struct explore *explore, int rows[STEPPER_ROWS])
{
    int count = explore_list_values(explore, rows);
    if (!count)
        rows[count++] = 0;
    if (is_code_setting_selected(explore) && explore->position.edits[0])
        rows[count++] = STEPPER_EDITED_ROW;
    return count;
}

int stepper_get_selected_row(const struct explore *explore)
{
    const struct explore_position *position = &explore->position;
    if (is_code_setting_selected(explore) && position->uses_edits)
        return STEPPER_EDITED_ROW;
    return position->tab == EXPERIMENT_NONE ? 0 : position->plan.values[position->tab];
}

struct explore_position stepper_get_row_position(const struct explore *explore, int row)
{
    struct explore_position position = explore->position;
    position.order[0] = 0;
    if (is_code_setting_selected(explore))
        position.uses_edits = row == STEPPER_EDITED_ROW;
    if (position.tab != EXPERIMENT_NONE)
        position.plan.values[position.tab] =
            row == STEPPER_EDITED_ROW ? position.edited_values[position.tab] : (uint8_t)row;
    return position;
}

struct race_version stepper_get_race_version(const struct explore *explore,
                                             const struct explore_position *position)
{
    struct race_version version = {.plan = position->plan, .actions = ~explore->hidden.actions};
    text_add(&TEXT(version.edits), position->uses_edits ? position->edits : "");
    return version;
}

const struct order_row *stepper_find_row(const struct explore *explore, int row)
{
    const struct explore_position position = stepper_get_row_position(explore, row);
    const struct race_version version = stepper_get_race_version(explore, &position);
    if (explore->position.tab != EXPERIMENT_NONE && row != STEPPER_EDITED_ROW &&
        explore_hides_result(explore, row))
        return NULL;
    return order_rows_find(&explore->stepper->rows, &version);
}

bool stepper_has_challenge(const struct explore *explore)
{
    const struct experiment_stop *stop = explore_get_tour_stop(explore);
    return stop && stop->is_challenge && !explore->position.has_won;
}

/* The table would reveal how many orders win, so it waits for the tour's first challenge. */
bool stepper_shows_table(const struct explore *explore)
{
    const struct explore_position *position = &explore->position;
    if (position->stop == EXPERIMENT_NONE)
        return true;
    if (stepper_has_challenge(explore))
        return false;
    for (int i = 0; i < explore->tour->stop_count; i++)
        if (explore->tour->stops[i].is_challenge)
            return i <= position->stop;
    return !explore_is_touring(explore);
}

const char *stepper_get_unsafe_order(const struct explore *explore)
{
    const struct order_row *row =
        order_rows_find(&explore->stepper->rows, &explore->stepper->version);
    if (!row || (!row->counts.violations && !row->counts.deadlocks))
        return NULL;
    return row->counts.violations ? row->counts.shortest_violation : row->counts.shortest_deadlock;
}

static struct stepper_step get_tour_step(const struct explore *explore)
{
    bool has_ended = explore->stepper->run.outcome != ORDER_UNFINISHED;
    if (stepper_has_challenge(explore))
        return (struct stepper_step){has_ended ? STEPPER_START_OVER : STEPPER_NO_STEP, 0};
    if (explore_is_touring(explore))
        return (struct stepper_step){
            explore_get_tour_stop(explore) ? STEPPER_NEXT_STOP : STEPPER_BACK_TO_TOUR, 0};
    return (struct stepper_step){STEPPER_LEAVE, 0};
}

/* Outside a tour, the button shows each row's failure, and then goes through the rows and tabs. */
struct stepper_step stepper_get_next_step(const struct explore *explore)
{
    const struct stepper *stepper = explore->stepper;
    int rows[STEPPER_ROWS], tabs[EXPERIMENT_CONTROLS];
    if (explore_is_touring(explore) || stepper_has_challenge(explore) ||
        (explore->position.stop != EXPERIMENT_NONE && explore->host->go_next))
        return get_tour_step(explore);
    if (stepper_get_unsafe_order(explore) && !stepper->autoplay_order[0] &&
        (stepper->run.outcome == ORDER_SAFE || stepper->run.outcome == ORDER_INCONCLUSIVE ||
         !stepper->run.move_count))
        return (struct stepper_step){STEPPER_PLAY_UNSAFE, 0};
    int row_count = stepper_list_rows(explore, rows);
    int row = explore_next_in_list(rows, row_count, stepper_get_selected_row(explore));
    int tab = explore_next_in_list(tabs, explore_list_tabs(explore, tabs), explore->position.tab);
    if (row != EXPERIMENT_NONE)
        return (struct stepper_step){STEPPER_NEXT_ROW, row};
    if (explore->host->go_next)
        return (struct stepper_step){STEPPER_LEAVE, 0};
    if (tab != EXPERIMENT_NONE)
        return (struct stepper_step){STEPPER_NEXT_TAB, tab};
    if (row_count > 1)
        return (struct stepper_step){STEPPER_NEXT_ROW, rows[0]};
    return (struct stepper_step){stepper->run.move_count ? STEPPER_START_OVER : STEPPER_NO_STEP, 0};
}
