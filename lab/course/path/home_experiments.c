/* Loads and opens the experiments of home and of search. See home_experiments.h. */
#include "lab/course/path/home_experiments.h"

#include <assert.h>
#include <string.h>

#include "lab/app/model/screens.h"
#include "lab/base/paths/content_paths.h"
#include "lab/course/experiment/questions.h"
#include "lab/course/experiment/topics.h"
#include "lab/course/path/home.h"

struct home_experiments *home_get_loaded_experiments(const struct model *model)
{
    static const struct state_type type = {sizeof(struct home_experiments)};
    return model_state(model, &type);
}

static int find_loaded_experiment(const struct home_experiments *experiments, const char *name)
{
    for (uint32_t i = 0; i < experiments->searchable_count; i++)
        if (strcmp(experiments->items[i]->name, name) == 0)
            return (int)i;
    return EXPERIMENT_NONE;
}

static bool is_named_by_topic(const struct topics *topics, const char *name)
{
    for (uint32_t i = 0; topics && i < topics->entry_count; i++)
        if (topics->entries[i].kind <= TOPIC_ANSWER && strcmp(topics->entries[i].name, name) == 0)
            return true;
    return false;
}

static void load_experiments(const struct model *model, bool is_on_home)
{
    struct home_experiments *experiments = home_get_loaded_experiments(model);
    uint32_t count;
    struct content *files = content_paths_list(SHELF_EXPERIMENTS, &count);
    uint32_t topic_count = content_paths_order(SHELF_EXPERIMENTS, files, count, NULL);
    for (uint32_t i = 0; i < count && i < EXPERIMENTS_BUILT_IN_MAX; i++) {
        char name[LINE_BYTES] = "", error_text[LINE_BYTES] = "";
        content_short_name(files[i].path, &TEXT(name));
        if ((i < topic_count || is_named_by_topic(home_of(model)->topics, name)) != is_on_home ||
            experiments->searchable_count == EXPERIMENTS_BUILT_IN_MAX)
            continue;
        /* A name refers to the built-in experiment, even if one of the user's has it too. */
        if (find_loaded_experiment(experiments, name) != EXPERIMENT_NONE)
            continue;
        struct experiment *experiment =
            experiment_open_listed(files[i].path, model->language, &TEXT(error_text));
        if (!experiment)
            continue;
        experiments->built_in_indexes[experiments->searchable_count] = (uint8_t)i;
        experiments->items[experiments->searchable_count++] = experiment;
        experiments->count += i < topic_count;
    }
    content_paths_free(files, count);
}

void home_read_experiments(struct model *model)
{
    load_experiments(model, true);
    home_get_loaded_experiments(model)->has_unloaded = true;
}

struct home_experiments *home_get_experiments(const struct model *model)
{
    struct home_experiments *experiments = home_get_loaded_experiments(model);
    if (experiments->has_unloaded)
        load_experiments(model, false);
    experiments->has_unloaded = false;
    return experiments;
}

void home_release_experiments(struct model *model)
{
    struct home_experiments *experiments = home_get_loaded_experiments(model);
    for (uint32_t i = 0; i < experiments->searchable_count; i++)
        experiment_free(experiments->items[i]);
    *experiments = (struct home_experiments){0};
}

int home_find_experiment(const struct model *model, const char *name)
{
    /* The others are loaded only if none of those on home has the name. */
    int index = find_loaded_experiment(home_get_loaded_experiments(model), name);
    if (index == EXPERIMENT_NONE)
        index = find_loaded_experiment(home_get_experiments(model), name);
    return index;
}

static uint32_t rank_question_owner(const struct model *model, uint32_t experiment)
{
    const struct home *home = home_of(model);
    for (uint32_t i = 0; i < home->lesson_count; i++)
        if (experiment_is_named_by_lesson(home_get_experiments(model)->items[experiment],
                                          home->lessons[i]))
            return experiment;
    return EXPERIMENTS_BUILT_IN_MAX + experiment;
}

bool home_is_question_copy(const struct model *model, uint32_t experiment, int question)
{
    const struct home_experiments *experiments = home_get_experiments(model);
    for (uint32_t i = 0; i < experiments->searchable_count; i++)
        for (int k = 0; i != experiment && k < questions_count(experiments->items[i]); k++)
            if (topics_is_same_question(experiments->items[experiment], question,
                                        experiments->items[i], k) &&
                rank_question_owner(model, i) < rank_question_owner(model, experiment))
                return true;
    return false;
}

void home_open_experiment(struct model *model, uint32_t index)
{
    assert(index < home_get_loaded_experiments(model)->searchable_count);
    screen_enter(model, "experiment", home_get_loaded_experiments(model)->built_in_indexes[index]);
}
