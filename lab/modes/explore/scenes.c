/* Chooses the main button's next step through the experiment's scenes. */
#include "lab/modes/explore/explore.h"
#include "lab/pictures/picture.h"

/* The learner chooses the time of a fault, so only the faults' order has to match. */
static bool is_scene_shown(const struct explore *explore, const struct experiment_scene *scene)
{
    const struct experiment_plan *plan = &explore->position.plan;
    if (scene->tab != explore->position.tab || scene->plan.fault_count != plan->fault_count)
        return false;
    for (int i = 0; i < plan->fault_count; i++)
        if (plan->faults[i].action != scene->plan.faults[i].action)
            return false;
    for (int i = 0; i < explore->experiment->control_count; i++)
        if (i != scene->tab && bitset_contains(scene->controls, i) &&
            plan->values[i] != scene->plan.values[i])
            return false;
    return true;
}

static int find_shown_scene(const struct explore *explore)
{
    const struct experiment *experiment = explore->experiment;
    int entered = explore->position.scene_number - 1;
    if (entered >= 0 && is_scene_shown(explore, &experiment->scenes[entered]))
        return entered;
    for (int i = 0; i < experiment->scene_count; i++)
        if (is_scene_shown(explore, &experiment->scenes[i]))
            return i;
    return EXPERIMENT_NONE;
}

static struct experiment_plan make_joined_plan(const struct explore *explore,
                                               const struct experiment_scene *scene)
{
    struct experiment_plan plan = scene->plan;
    plan_copy_values(&plan, &explore->position.plan, ~scene->controls);
    return plan;
}

/* If the scene only adds a fault, that fault happens now, to the system that is on the screen. */
static struct explore_step make_joining_step(const struct explore *explore, int index)
{
    struct experiment_plan plan = make_joined_plan(explore, &explore->experiment->scenes[index]);
    bool has_one_fault = plan.fault_count == 1;
    plan.fault_count = 0;
    if (has_one_fault && plan_equals(explore->experiment, &plan, &explore->position.plan) &&
        !explore_get_current_picture(explore)->has_time_axis &&
        explore_is_action_available(explore, plan.faults[0].action))
        return (struct explore_step){EXPLORE_SCENE_FAULT, index};
    return (struct explore_step){EXPLORE_JOIN_SCENE, index};
}

static struct explore_step make_step_within_scene(const struct explore *explore, int index)
{
    const struct experiment_scene *scene = &explore->experiment->scenes[index];
    for (int value = explore->position.plan.values[scene->tab] + 1; value < EXPERIMENT_VALUES;
         value++)
        if (bitset_contains(scene->values, value))
            return (struct explore_step){EXPLORE_NEXT_VALUE, value};
    if (index + 1 < explore->experiment->scene_count)
        return (struct explore_step){EXPLORE_NEXT_SCENE, index + 1};
    return (struct explore_step){
        questions_count(explore->experiment) ? EXPLORE_SHOW_TRADEOFFS : EXPLORE_NEXT_SCENE, 0};
}

bool explore_find_scene_step(const struct explore *explore, struct explore_step *step)
{
    int shown = find_shown_scene(explore);
    if (shown != EXPERIMENT_NONE) {
        *step = make_step_within_scene(explore, shown);
        return true;
    }
    for (int i = 0; i < explore->experiment->scene_count; i++)
        if (explore->experiment->scenes[i].tab == explore->position.tab) {
            *step = make_joining_step(explore, i);
            return true;
        }
    return false;
}

void explore_enter_scene(struct model *model, struct explore_step step)
{
    const struct explore *explore = explore_get_state(model);
    const struct experiment_scene *scene = &explore->experiment->scenes[step.index];
    struct explore_position position = {.plan = scene->plan,
                                        .tab = scene->tab,
                                        .stop = EXPERIMENT_NONE,
                                        .scene_number = step.index + 1};
    if (step.kind != EXPLORE_NEXT_SCENE)
        position.plan = make_joined_plan(explore, scene);
    explore_move_to_position(model, &position);
}
