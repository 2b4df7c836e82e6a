/* Remembers the tours and answers that the learner has seen. See path.h. */
#include <stdlib.h>
#include <string.h>

#include "lab/app/open/path.h"
#include "lab/base/files/alloc.h"
#include "lab/course/experiment/lesson_names.h"
#include "lab/course/experiment/questions.h"

/* Results are stored by name, so they survive a change of a file's order. */
static const char *const seen_topics[PATH_KINDS] = {
    [PATH_TOUR] = "seen-tour", [PATH_ANSWER] = "seen-answer"};

static uint32_t *get_seen_set(const struct model *model, enum path_kind kind, int experiment)
{
    static const struct state_type type = {sizeof(uint32_t[PATH_KINDS * PATH_KIND_STEPS])};
    return (uint32_t *)model_state(model, &type) + path_make_step(kind, (uint32_t)experiment);
}

/* Returns NULL after the last item. Without a tour, Try it is free play, which has no name. */
static const char *get_item_name(const struct experiment *experiment, enum path_kind kind, int item)
{
    if (kind == PATH_ANSWER)
        return item < questions_count(experiment) ? questions_get_name(experiment, item) : NULL;
    if (item < experiment->tour_count)
        return experiment->tours[item].name;
    return item == 0 ? "" : NULL;
}

/* Returns the set that holds the named item, if it exists. An empty name means the first. */
static uint32_t find_named_item(const struct experiment *experiment, enum path_kind kind,
                                const char *name)
{
    const char *candidate;
    for (int i = 0; (candidate = get_item_name(experiment, kind, i)) != NULL; i++)
        if (!name[0] || strcmp(candidate, name) == 0)
            return bitset_of(i);
    return 0;
}

/* Returns the set of the experiment's tours, or answers, that the lesson shows. */
static uint32_t find_lesson_items(const struct experiment *experiment, enum path_kind kind,
                                  const struct lesson *lesson)
{
    const struct experiment_lesson_names names = experiment_read_lesson_names(lesson);
    bool is_tour = kind == PATH_TOUR;
    if (strcmp(experiment->name, is_tour ? names.experiment : names.answer_experiment) != 0)
        return 0;
    return find_named_item(experiment, kind, is_tour ? names.tour : names.question);
}

static uint32_t list_seen_items(const struct model *model, enum path_kind kind, int experiment)
{
    const struct home *home = home_of(model);
    uint32_t seen = *get_seen_set(model, kind, experiment);
    for (uint32_t i = 0; i < home->lesson_count; i++)
        if (home->done[i])
            seen |= find_lesson_items(home_get_experiments(model)->items[experiment], kind,
                                      home->lessons[i]);
    return seen;
}

bool path_has_seen(const struct model *model, enum path_kind kind, int experiment, int item)
{
    return bitset_contains(list_seen_items(model, kind, experiment), item);
}

bool path_has_seen_in_lesson(const struct model *model, enum path_kind kind,
                             const struct lesson *lesson)
{
    const struct home_experiments *experiments = home_get_experiments(model);
    for (int i = 0; i < (int)experiments->searchable_count; i++) {
        uint32_t items = find_lesson_items(experiments->items[i], kind, lesson);
        if (items)
            return (items & list_seen_items(model, kind, i)) != 0;
    }
    return false;
}

void path_mark_seen(struct model *model, enum path_kind kind, const struct experiment *experiment,
                    int item)
{
    int index = home_find_experiment(model, experiment->name);
    const char *name = get_item_name(experiment, kind, item);
    if (!experiment->is_built_in || index == EXPERIMENT_NONE || !name ||
        bitset_contains(*get_seen_set(model, kind, index), item))
        return;
    struct saved_result result = {.number = 1};
    text_add(&TEXT(result.topic), seen_topics[kind]);
    text_add(&TEXT(result.subject), experiment->name);
    text_add(&TEXT(result.name), name);
    progress_result(model->progress, &result, model->wall_ms ? model->wall_ms() : 0);
    *get_seen_set(model, kind, index) |= bitset_of(item);
    if (item == 0 && home_of(model)->cursor == path_make_step(kind, (uint32_t)index))
        home_select(model, path_find_next(model, home_of(model)->cursor));
}

void path_restore_seen(struct model *model)
{
    for (enum path_kind kind = PATH_TOUR; kind <= PATH_ANSWER; kind++) {
        uint32_t count = progress_results(model->progress, seen_topics[kind], NULL, NULL, 0);
        struct saved_result *results = xcalloc((size_t)count + 1, sizeof *results);
        progress_results(model->progress, seen_topics[kind], NULL, results, count);
        for (uint32_t i = 0; i < count; i++) {
            int index = home_find_experiment(model, results[i].subject);
            if (index != EXPERIMENT_NONE)
                *get_seen_set(model, kind, index) |= find_named_item(
                    home_get_experiments(model)->items[index], kind, results[i].name);
        }
        free(results);
    }
}
