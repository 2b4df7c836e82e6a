/* See save_warning.h. */
#include "lab/app/open/save_warning.h"

#include "lab/app/model/screens.h"

struct save_warning {
    bool has_checked; /* The file was tested for the open screen. */
};

static struct save_warning *save_warning_get_state(const struct model *model)
{
    static const struct state_type type = {sizeof(struct save_warning)};
    return model_state(model, &type);
}

void save_warning_report(struct model *model)
{
    char warning[sizeof model->trouble] = "";
    if (progress_words(model->progress, model->language, &TEXT(warning)) && warning[0])
        text_add(&TEXT_CLEARED(model->trouble), warning);
    if (model->trouble[0])
        model_tell(model, "%s", model->trouble);
}

void save_warning_update(struct model *model)
{
    struct save_warning *state = save_warning_get_state(model);
    /* A lesson stores its work on each of its screens. */
    const bool stores_work = (model->screen->shows & SHOWS_SAVED_WORK) || model->guide;
    if (stores_work && !state->has_checked) {
        state->has_checked = true;
        if (!progress_test_write(model->progress))
            progress_repeat_words(model->progress);
    }

    if (progress_has_words(model->progress))
        save_warning_report(model);
}

void save_warning_reset(struct model *model)
{
    save_warning_get_state(model)->has_checked = false;
}
