/* Resolves the tours and questions that lessons/order names. See path_items.h. */
#include "lab/course/path/path_items.h"

#include <string.h>

#include "lab/course/experiment/questions.h"
#include "lab/course/experiment/topics.h"

static_assert(EXPERIMENTS_BUILT_IN_MAX <= PATH_KIND_STEPS, "each experiment can have a story");
static_assert(TOPICS_MAX_ITEMS <= PATH_KIND_STEPS, "a checked list of topics fits");

static const struct state_type path_items_type = {sizeof(struct path_items)};

const struct path_items *path_list_items(const struct model *model)
{
    return model_state(model, &path_items_type);
}

/* An entry with a mistake is left out, and `outage check` reports it. */
static bool resolve_path_item(struct path_item *item, const struct model *model,
                              const struct topic_entry *entry)
{
    int index = home_find_experiment(model, entry->name);
    if (index == EXPERIMENT_NONE)
        return false;

    const struct experiment *experiment = home_get_loaded_experiments(model)->items[index];
    struct topic_target target;
    if (!topics_resolve_entry(&target, experiment, entry))
        return false;

    *item = (struct path_item){experiment, index, target.tour, target.question, entry->topic};
    return true;
}

/* An experiment that `was=` names in a topic without a story has no entry. */
static struct path_item make_story_item(const struct model *model, int index)
{
    const struct topics *topics = home_of(model)->topics;
    const struct experiment *experiment = home_get_loaded_experiments(model)->items[index];
    struct path_item item = {.experiment = experiment, .experiment_index = index};
    item.tour = experiment->tour_count ? experiment->tours : NULL;
    item.question = topics_find_tour_answer(experiment, item.tour);

    for (uint32_t i = 0; topics && !item.topic && i < topics->entry_count; i++) {
        const struct topic_entry *entry = &topics->entries[i];
        if (entry->kind != TOPIC_STORY ||
            strcmp(topics->experiments[entry->topic - 1], experiment->name) != 0)
            continue;
        item.topic = entry->topic;
        resolve_path_item(&item, model, entry);
    }
    return item;
}

void path_read_items(struct model *model)
{
    const struct home_experiments *experiments = home_get_loaded_experiments(model);
    const struct topics *topics = home_of(model)->topics;
    struct path_items *list = model_state(model, &path_items_type);
    list->count = list->story_count = experiments->count;
    for (uint32_t i = 0; i < list->story_count; i++)
        list->items[i] = make_story_item(model, (int)i);

    for (uint32_t i = 0; topics && i < topics->entry_count && list->count < PATH_KIND_STEPS; i++) {
        const struct topic_entry *entry = &topics->entries[i];
        struct path_item *item = &list->items[list->count];
        if (entry->kind != TOPIC_TOUR && entry->kind != TOPIC_ANSWER)
            continue;
        if (resolve_path_item(item, model, entry) && item->question != EXPERIMENT_NONE)
            list->count++;
    }
}

const struct path_item *path_get_item(const struct model *model, uint32_t step)
{
    enum path_kind kind = path_get_kind(step);
    if (kind != PATH_TOUR && kind != PATH_ANSWER && kind != PATH_TAKEAWAYS && kind != PATH_QUESTION)
        return NULL;
    return &path_list_items(model)->items[step % PATH_KIND_STEPS];
}

/* If several items share the question, that of the given experiment is preferred. */
uint32_t path_find_question(const struct model *model, const struct experiment *experiment,
                            int question)
{
    const struct path_items *list = path_list_items(model);
    uint32_t step = PATH_END;
    for (uint32_t i = 0; experiment->is_built_in && i < list->count; i++) {
        const struct path_item *item = &list->items[i];
        if (item->question == EXPERIMENT_NONE ||
            !topics_is_same_question(item->experiment, item->question, experiment, question))
            continue;
        if (step == PATH_END || strcmp(item->experiment->name, experiment->name) == 0)
            step = path_make_step(i < list->story_count ? PATH_ANSWER : PATH_QUESTION, i);
    }
    return step;
}

uint32_t path_find_story(const struct model *model, const char *name)
{
    const struct path_items *list = path_list_items(model);
    for (uint32_t i = 0; i < list->story_count; i++)
        if (strcmp(list->items[i].experiment->name, name) == 0 ||
            strcmp(home_get_loaded_experiments(model)->items[i]->name, name) == 0)
            return path_make_step(PATH_TOUR, i);
    return PATH_END;
}

struct words path_get_experiment_title(const struct model *model,
                                       const struct experiment *experiment)
{
    const struct path_items *list = path_list_items(model);
    for (uint32_t i = 0; experiment->is_built_in && !experiment->parent && i < list->story_count;
         i++) {
        const struct path_topic *topic = path_find_topic(model, path_make_step(PATH_TOUR, i), NULL);
        if (topic && strcmp(list->items[i].experiment->name, experiment->name) == 0)
            return topic->name;
    }
    return experiment->title;
}

bool path_open_question_tour(struct model *model, const struct experiment *experiment)
{
    uint32_t step = path_find_question(model, experiment, questions_find_selected(experiment));
    const struct path_item *item = path_get_item(model, step);
    if (step == PATH_END || !item->tour || strcmp(item->experiment->name, experiment->name) == 0)
        return false;

    if (path_get_kind(step) == PATH_ANSWER)
        step = path_find_story(model, item->experiment->name);
    path_open(model, step);
    return true;
}
