/*
 * Parses the `scene` lines, which define the comparisons that the main button steps through outside
 * a tour.
 */
#include <string.h>

#include "lab/course/experiment/loader.h"

/* Reads `SETTING` or `SETTING:VALUE,...`. */
static bool read_scene_tab(struct experiment_loader *loader, struct experiment_scene *scene)
{
    const struct experiment *experiment = loader->experiment;
    struct experiment_filter filter = {0};
    char name[2 * NAME_BYTES] = "";
    const char *word;
    if (!loader_read_word(loader, &word))
        return false;
    text_add_bytes(&TEXT(name), word, strcspn(word, ":"));
    scene->tab = plan_parse_control_name(experiment, name, &loader->error);
    if (scene->tab == EXPERIMENT_NONE)
        return loader_fail_at_last_word(loader);
    if (strchr(word, ':') && !loader_parse_when_filter(loader, word, &filter))
        return false;
    const struct experiment_control *control = &experiment->controls[scene->tab];
    unsigned values = filter.values[scene->tab];
    if (!values)
        values = ~(unsigned)experiment->unlisted.values[scene->tab];
    for (int i = control->value_count; i-- > 0;) {
        if (!bitset_contains(values, i) || control->values[i].is_typed)
            continue;
        scene->values |= (uint8_t)bitset_of(i);
        scene->plan.values[scene->tab] = (uint8_t)i;
    }
    return true;
}

bool loader_read_scene(struct experiment_loader *loader)
{
    struct experiment *experiment = loader->experiment;
    struct experiment_scene scene = {.plan = experiment->defaults, .line = loader->command.line};
    if (!loader_check_list_capacity(loader, experiment->scene_count, EXPERIMENT_SCENES, "scene") ||
        !read_scene_tab(loader, &scene) || !loader_read_label(loader, &scene.button) ||
        !loader_read_changes(loader, &scene.plan, &scene.controls, &(int){0}))
        return false;
    if (!plan_require_control(experiment, &scene.plan, scene.tab, &loader->error))
        return loader_fail_at_last_word(loader);
    experiment->scenes[experiment->scene_count++] = scene;
    return true;
}
