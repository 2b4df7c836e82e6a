/* Keeps the entries in the model. See home_faq.h. */
#include "lab/course/path/home_faq.h"

#include "lab/course/path/home.h"
#include "lab/course/path/home_experiments.h"

struct home_faq {
    struct faq faq;
    bool is_loaded;
};

static struct home_faq *home_get_faq_state(const struct model *model)
{
    static const struct state_type type = {sizeof(struct home_faq)};
    return model_state(model, &type);
}

const struct faq *home_get_faq(const struct model *model)
{
    struct home_faq *state = home_get_faq_state(model);
    if (state->is_loaded)
        return &state->faq;

    const struct home_experiments *experiments = home_get_experiments(model);
    const struct home *home = home_of(model);
    char ignored[LINE_BYTES];
    for (uint32_t i = 0; i < experiments->searchable_count; i++)
        faq_read_experiment(&state->faq, experiments->items[i], model->language, &TEXT(ignored));
    for (uint32_t i = 0; i < home->lesson_count; i++)
        faq_read_lesson(&state->faq, home->lessons[i], model->language, &TEXT(ignored));

    state->is_loaded = true;
    return &state->faq;
}

void home_release_faq(struct model *model)
{
    struct home_faq *state = home_get_faq_state(model);
    faq_release(&state->faq);
    state->is_loaded = false;
}
