/* Loads and opens the built-in experiments of the home screen. See home_experiments.h. */
#include "lab/app/open/home_experiments.h"

#include <assert.h>
#include <string.h>

#include "lab/app/model/screens.h"
#include "lab/app/open/home.h"
#include "lab/base/paths/content_paths.h"
#include "lab/tui/canvas/canvas.h"

#define MORE_VALUES " ..."

struct home_experiments *home_get_loaded_experiments(const struct model *model)
{
    static const struct state_type type = {sizeof(struct home_experiments)};
    return model_state(model, &type);
}

static void load_experiments(const struct model *model, bool is_featured)
{
    struct home_experiments *experiments = home_get_loaded_experiments(model);
    uint32_t count;
    struct content *files = content_paths_list(SHELF_EXPERIMENTS, &count);
    uint32_t featured_count = content_paths_order(SHELF_EXPERIMENTS, files, count, NULL);
    for (uint32_t i = 0; i < count && i < EXPERIMENTS_BUILT_IN_MAX && !files[i].own; i++) {
        if ((i < featured_count) != is_featured ||
            experiments->searchable_count == EXPERIMENTS_BUILT_IN_MAX)
            continue;
        char error_text[LINE_BYTES] = "";
        struct experiment *experiment =
            experiment_open_listed(files[i].path, model->language, &TEXT(error_text));
        if (!experiment)
            continue;
        experiments->built_in_indexes[experiments->searchable_count] = (uint8_t)i;
        experiments->items[experiments->searchable_count++] = experiment;
        experiments->count += is_featured;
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
    const struct home_experiments *experiments = home_get_loaded_experiments(model);
    /* The others are loaded only if none of those on home has the name. */
    for (uint32_t i = 0;
         i < experiments->count || i < home_get_experiments(model)->searchable_count; i++)
        if (strcmp(experiments->items[i]->name, name) == 0)
            return (int)i;
    return EXPERIMENT_NONE;
}

void home_open_experiment(struct model *model, uint32_t index)
{
    assert(index < home_get_loaded_experiments(model)->searchable_count);
    screen_enter(model, "experiment", home_get_loaded_experiments(model)->built_in_indexes[index]);
}

void home_append_experiment_teaser(struct text *to, const struct experiment *experiment,
                                   int max_columns, enum language language)
{
    const struct experiment_control *control = &experiment->controls[0];
    int count = control->value_count - control->values[control->value_count - 1].is_typed;
    int columns = canvas_width(control->label.in[language]);
    text_add(to, control->label.in[language]);
    for (int i = 0; i < count; i++) {
        const char *separator = i ? " · " : ": ", *label = control->values[i].label.in[language];
        columns += canvas_width(separator) + canvas_width(label);
        if (columns + (i + 1 < count ? canvas_width(MORE_VALUES) : 0) > max_columns) {
            text_add(to, MORE_VALUES);
            return;
        }
        text_printf(to, "%s%s", separator, label);
    }
}
