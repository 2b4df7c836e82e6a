/* Lists the drills, and remembers which of them have been passed. See home_drills.h. */
#include "lab/course/path/home_drills.h"

#include <string.h>

#include "lab/app/open/save_warning.h"
#include "lab/course/path/path.h"

_Static_assert(DRILLS_MAX <= PATH_KIND_STEPS, "each drill can be a step");

static const struct state_type home_drills_type = {sizeof(struct home_drills)};

static struct saved_result make_drill_result(const char *id)
{
    struct saved_result result = {.topic = "drill", .name = "passed", .number = 1};
    text_add(&TEXT(result.subject), id);
    return result;
}

void home_restore_drills(const struct model *model)
{
    struct home_drills *drills = model_state(model, &home_drills_type);
    for (uint32_t i = 0; i < drills->count; i++) {
        struct saved_result result = make_drill_result(drills->items[i].id);
        drills->is_passed[i] |=
            progress_result_find(model->progress, &result, result.words, sizeof result.words);
    }
}

const struct home_drills *home_get_drills(const struct model *model)
{
    struct home_drills *drills = model_state(model, &home_drills_type);
    if (!drills->is_read) {
        drills->is_read = true;
        drills->count = drill_list(drills->items, DRILLS_MAX);
        home_restore_drills(model);
    }
    return drills;
}

int home_find_drill(const struct model *model, const char *id)
{
    const struct home_drills *drills = home_get_drills(model);
    for (uint32_t i = 0; i < drills->count; i++)
        if (strcmp(drills->items[i].id, id) == 0)
            return (int)i;
    return -1;
}

bool home_has_passed_drill(const struct model *model, const struct drill_listing *drill)
{
    return home_get_drills(model)->is_passed[drill - home_get_drills(model)->items];
}

void home_append_drill_teaser(struct text *to, const struct drill_listing *drill,
                              enum language language)
{
    text_printf(to, drill->type->teaser.in[language], drill->goal[language]);
}

void home_mark_drill_passed(struct model *model, uint32_t index)
{
    struct home_drills *drills = model_state(model, &home_drills_type);
    const struct saved_result result = make_drill_result(drills->items[index].id);
    if (drills->is_passed[index])
        return;
    drills->is_passed[index] = true;
    if (!path_store_result_text(model, &result, result.words)) {
        progress_repeat_words(model->progress);
        save_warning_report(model);
    }
    if (home_of(model)->cursor == path_make_step(PATH_DRILL, index))
        home_select(model, path_find_next(model, home_of(model)->cursor));
}
