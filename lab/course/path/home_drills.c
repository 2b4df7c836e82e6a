/* Lists the drills, and remembers which of them have been passed. See home_drills.h. */
#include "lab/course/path/home_drills.h"

#include <string.h>

#include "lab/app/open/save_warning.h"
#include "lab/course/path/path.h"

static_assert(DRILLS_MAX <= PATH_KIND_STEPS, "each drill can be a step");

static const struct state_type home_drills_type = {sizeof(struct home_drills)};

struct saved_result home_make_drill_work_key(const char *id)
{
    struct saved_result key = {.topic = "drill-work", .name = "journal"};
    text_add(&TEXT(key.subject), id);
    return key;
}

void home_restore_drills(const struct model *model)
{
    struct home_drills *drills = model_state(model, &home_drills_type);
    for (uint32_t i = 0; model->progress && i < drills->count; i++) {
        const char *id = drills->items[i].id;
        struct saved_result work = home_make_drill_work_key(id);
        progress_result_find(model->progress, &work, work.words, sizeof work.words);
        drills->is_started[i] = work.words[0] != 0;
        drills->is_passed[i] |= progress_drill_find(model->progress, id, &drills->used_hints[i]);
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

void home_append_drill_teaser(struct text *to, const struct drill_listing *drill,
                              enum language language)
{
    text_printf(to, drill->type->teaser.in[language], drill->goal[language]);
}

void home_mark_drill_started(struct model *model, uint32_t index, bool is_started)
{
    struct home_drills *drills = model_state(model, &home_drills_type);
    drills->is_started[index] = is_started;
}

void home_mark_drill_passed(struct model *model, uint32_t index, bool used_hints)
{
    struct home_drills *drills = model_state(model, &home_drills_type);
    if (drills->is_passed[index] && (used_hints || !drills->used_hints[index]))
        return;

    drills->is_passed[index] = true;
    drills->used_hints[index] = used_hints;
    if (!progress_drill_pass(model->progress, drills->items[index].id, used_hints,
                             model->wall_ms ? model->wall_ms() : 0))
        progress_repeat_words(model->progress);
    save_warning_report(model);
}
