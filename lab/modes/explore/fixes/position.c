/* Derives the responses and their times from Explore's position. See fixes.h. */
#include <assert.h>

#include "lab/modes/explore/story/story.h"

static int get_fix_index(const struct explore *explore)
{
    int index = trouble_find_latest_fix(explore->experiment, &explore->position.plan);
    assert(index != EXPERIMENT_NONE);
    return index;
}

const struct experiment_trouble *fixes_get_trouble(const struct explore *explore)
{
    if (explore->position.fix_stage < FIXES_CHOOSING)
        return NULL;
    return trouble_of_fix(explore->experiment,
                          explore->position.plan.faults[get_fix_index(explore)].action);
}

uint64_t fixes_get_time_ns(const struct explore *explore)
{
    return explore->position.plan.faults[get_fix_index(explore)].time_ns;
}

int fixes_get_selected_response(const struct explore *explore)
{
    const int action = explore->position.plan.faults[get_fix_index(explore)].action;
    int response = 0;
    if (fixes_is_choosing(explore))
        return explore->position.chosen_response;
    while (trouble_of_fix(explore->experiment, action)->responses[response] != action)
        response++;
    return response;
}

struct experiment_plan fixes_make_plan(const struct explore *explore, int response)
{
    struct experiment_plan plan = explore->position.plan;
    struct experiment_fault *fix = &plan.faults[get_fix_index(explore)];
    fix->action = trouble_of_fix(explore->experiment, fix->action)->responses[response];
    return plan;
}

const struct experiment_trouble *fixes_get_story_trouble(const struct explore *explore)
{
    if (story_is_at_outage(explore))
        return &explore->experiment->troubles[explore->tour->trouble];
    return &explore->experiment->troubles[0];
}

bool fixes_has_played_story(const struct explore *explore)
{
    const struct player *player = &explore->player;
    if (explore->position.fix_stage != FIXES_STORY)
        return false;
    if (!explore->is_live || player->limit_ns || player->rows[0]->run.result.error.id)
        return true;
    return !player->is_seeking && player->shown_ns >= fixes_get_pause_ns(explore);
}

static bool is_response_offered(const struct explore *explore,
                                const struct experiment_trouble *trouble, int response)
{
    if (fixes_are_listed(explore) && response == fixes_get_selected_response(explore))
        return true;
    return plan_meets_filter(explore->experiment, &explore->position.plan, EXPERIMENT_NONE,
                             &explore->experiment->actions[trouble->responses[response]].when);
}

int fixes_list_responses(const struct explore *explore, const struct experiment_trouble *trouble,
                         int responses[EXPERIMENT_VALUES])
{
    const bool is_ordered = trouble->order_count && !explore->is_printed;
    int count = 0;
    responses[count++] = 0;
    for (int i = 0; is_ordered && i < trouble->order_count; i++)
        if (is_response_offered(explore, trouble, trouble->order[i]))
            responses[count++] = trouble->order[i];
    if (is_ordered && story_is_at_outage(explore))
        return count;

    for (int i = 1; i < trouble->response_count; i++)
        if (!(is_ordered && trouble_orders_response(trouble, i)) &&
            is_response_offered(explore, trouble, i))
            responses[count++] = i;
    return count;
}

/* A story omits the other values of its setting, because their rows would give the fix away. */
int fixes_list_values(const struct explore *explore, int values[EXPERIMENT_VALUES])
{
    if (fixes_are_listed(explore))
        return fixes_list_responses(explore, fixes_get_trouble(explore), values);
    values[0] = explore_get_selected_value(explore);
    return 1;
}

uint64_t fixes_get_end_ns(const struct explore *explore)
{
    if (fixes_is_choosing(explore))
        return fixes_get_time_ns(explore);
    return fixes_are_listed(explore) ? plan_get_end_ns(explore->experiment, &explore->position.plan)
                                     : TIME_NEVER;
}

uint64_t fixes_get_pause_ns(const struct explore *explore)
{
    if (explore->position.fix_stage == FIXES_STORY)
        return fixes_get_story_trouble(explore)->story.moment_ns;
    return fixes_get_end_ns(explore);
}

void fixes_update_stage(struct explore_position *position, const struct experiment *experiment)
{
    const struct experiment_plan *plan = &position->plan, *story = &experiment->troubles[0].story;
    if (position->fix_stage == FIXES_STORY) {
        if (!plan_has_same_values(experiment, plan, story) || !plan_has_same_faults(plan, story))
            position->fix_stage = FIXES_CLOSED;
    } else if (trouble_find_latest_fix(experiment, plan) == EXPERIMENT_NONE) {
        position->fix_stage = FIXES_CLOSED;
    } else if (position->fix_stage != FIXES_CLOSED && !plan_ends_with_fix(experiment, plan)) {
        position->fix_stage = FIXES_KEPT;
    }
}

/* With one trouble no run is needed, because the rows themselves report that it is absent. */
static const struct experiment_trouble *find_trouble_of_plan(const struct experiment *experiment,
                                                             const struct experiment_plan *plan)
{
    struct experiment_result result = {0};
    if (experiment->trouble_count == 1)
        return experiment->troubles;
    experiment_compute_result(experiment, plan, &result);
    return trouble_find(experiment, plan, &result);
}

bool fixes_parse_position(struct explore_position *position, const struct experiment *experiment,
                          struct error *error)
{
    struct experiment_plan *plan = &position->plan;
    if (plan_equals(experiment, plan, &experiment->defaults))
        *plan = experiment->troubles[0].story;
    const uint64_t last_ns = plan_get_last_fault_ns(plan);
    if (plan_ends_with_fix(experiment, plan) &&
        plan->moment_ns <= last_ns + plan_get_settle_ns(experiment, plan)) {
        bool is_undecided =
            plan->moment_ns == last_ns &&
            experiment->actions[plan->faults[plan->fault_count - 1].action].is_inaction;
        position->fix_stage = is_undecided ? FIXES_CHOOSING : FIXES_COMPARING;
        return true;
    }
    plan->moment_ns = plan_get_end_ns(experiment, plan);
    const struct experiment_trouble *trouble = find_trouble_of_plan(experiment, plan);
    if (!trouble)
        return error_set(error, TROUBLE_ABSENT, 0, NULL);
    if (!plan_add_fault(plan, trouble->responses[0], plan->moment_ns))
        return error_set(error, ERROR_EXPLORE_FAULTS, 0, GROUPED(EXPERIMENT_FAULTS));
    position->fix_stage = FIXES_CHOOSING;
    return true;
}
