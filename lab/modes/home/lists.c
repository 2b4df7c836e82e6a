/* Builds the lists of home. See lists.h. */
#include "lab/modes/home/lists.h"

#include "lab/course/path/path_stages.h"
#include "lab/modes/home/card.h"
#include "lab/modes/home/other_rows.h"

static_assert(PATH_TOPIC_STEPS <= TOPICS_MAX_ROWS, "a list holds the steps of any topic");

static void topics_list_add(struct topics_list *list, uint32_t cursor, bool is_selected)
{
    if (list->count == TOPICS_MAX_ROWS)
        return;

    if (is_selected)
        list->selected = list->count;
    list->cursors[list->count++] = cursor;
}

/* The user's own lessons keep their row, and so do the groups of a course without stories. */
bool topics_is_folded(const struct model *model, const struct path_topic *topic)
{
    const uint32_t first = topic ? topic->steps[0] : PATH_END;
    return path_get_kind(first) == PATH_LESSON && home_of(model)->topic[first] &&
           home_get_loaded_experiments(model)->count;
}

/* --- Rows ------------------------------------------------------------------------------------- */

static void topics_list_other_rows(struct topics_list *list, const struct model *model,
                                   enum other_row_place place)
{
    for (const struct other_row *row = other_rows; row->cursor; row++)
        if (row->place == place && row->is_listed(model))
            topics_list_add(list, row->cursor, row->cursor == home_of(model)->cursor);
}

/* "More lessons" offers the step of the first group that needs attention, or is unfinished. */
static uint32_t topics_choose_folded_step(const struct model *model)
{
    const struct path *path = path_list_topics(model);
    uint32_t chosen = PATH_END;
    int max_priority = -1;
    for (int i = 0; i < path->topic_count; i++) {
        if (!topics_is_folded(model, &path->topics[i]))
            continue;

        const uint32_t step = path_choose_step(model, &path->topics[i]);
        const struct path_step_info info = path_describe_step(model, step, LANGUAGE_EN);
        const int priority = 4 * info.is_resumed + 2 * info.is_due + !info.is_done;
        if (priority > max_priority) {
            max_priority = priority;
            chosen = step;
        }
    }
    return chosen;
}

struct topics_list topics_list_rows(const struct model *model)
{
    const uint32_t cursor = home_of(model)->cursor;
    const struct path *path = path_list_topics(model);
    const struct path_topic *selected = path_find_topic(model, cursor, NULL);
    struct topics_list list = {0};
    bool has_folded_row = false;
    if (home_shows_stages(model))
        topics_list_add(&list, HOME_PATH, true);
    topics_list_other_rows(&list, model, ROW_BEFORE_TOPICS);

    for (int i = 0; i < path->topic_count; i++) {
        const struct path_topic *topic = &path->topics[i];
        const bool is_folded = topics_is_folded(model, topic);
        if (is_folded && has_folded_row)
            continue;

        if (is_folded)
            topics_list_other_rows(&list, model, ROW_AFTER_TOPICS);
        has_folded_row |= is_folded;
        if (topic == selected || (is_folded && topics_is_folded(model, selected)))
            topics_list_add(&list, cursor, true);
        else if (is_folded)
            topics_list_add(&list, topics_choose_folded_step(model), false);
        else
            topics_list_add(&list, path_choose_topic_step(model, topic), false);
    }

    if (!has_folded_row)
        topics_list_other_rows(&list, model, ROW_AFTER_TOPICS);
    topics_list_other_rows(&list, model, ROW_AT_END);
    return list;
}

/* --- Steps ------------------------------------------------------------------------------------ */

static void topics_list_stage(struct topics_list *list, const struct model *model,
                              enum path_stage stage, uint32_t step)
{
    const struct path_stage_steps steps = path_list_stage(model, stage);
    const int selected = path_find_in_stage(model, &steps, step);
    for (int i = 0; i < steps.count; i++)
        topics_list_add(list, steps.steps[i], i == selected);
}

struct topics_list topics_list_steps(const struct model *model)
{
    const uint32_t step = home_card_get_step(model);
    const struct path *path = path_list_topics(model);
    int position = 0;
    const struct path_topic *selected = path_find_topic(model, step, &position);
    struct topics_list list = {0};
    if (path_is_practice(model, step))
        topics_list_stage(&list, model, path_get_stage(model, step), step);

    for (int i = 0; selected && i < path->topic_count; i++) {
        const struct path_topic *topic = &path->topics[i];
        if (topic != selected &&
            !(topics_is_folded(model, topic) && topics_is_folded(model, selected)))
            continue;
        for (int k = 0; k < topic->step_count; k++)
            topics_list_add(&list, topic->steps[k], topic == selected && k == position);
    }
    return list;
}

struct topics_list topics_list_practice(const struct model *model)
{
    struct topics_list list = {0};
    for (enum path_stage stage = PATH_STAGE_DESIGN; stage < PATH_STAGES; stage++)
        topics_list_stage(&list, model, stage, home_of(model)->cursor);
    return list;
}
