/* Hints: each belongs to what it stands behind, a question or vary. */
#include "lab/screens/lesson/flow/flow.h"

/* Those that stand directly behind the question; without any, those behind the next one of its
 * part, which are for both. */
static uint32_t first_behind(const struct model *model, const struct lesson_text *text)
{
    const struct block *blocks = text->blocks[STEP_PREDICT];
    uint32_t count = text->block_count[STEP_PREDICT], at = 0;
    while (at < count &&
           (blocks[at].kind != BLOCK_QUESTION || blocks[at].index != flow_of(model)->question))
        at++;
    uint32_t part = at < count ? blocks[at].part : 0;
    while (at < count && blocks[at].part == part && blocks[at].kind != BLOCK_HINT)
        at++;
    return at < count && blocks[at].part == part ? at : count;
}

/* The hint at this place, or how many there are: `*count`. */
static const char *hint_at(const struct model *model, uint32_t wanted, uint32_t *count)
{
    const struct lesson_text *text = flow_text(model);
    bool guessing = model->asking == FIELD_GUESS;
    enum lesson_step step = guessing ? STEP_PREDICT : STEP_VARY;
    const char *hint = NULL;
    *count = 0;
    for (uint32_t i = guessing ? first_behind(model, text) : 0; i < text->block_count[step]; i++) {
        const struct block *block = &text->blocks[step][i];
        if (guessing && block->kind != BLOCK_HINT)
            break;
        if (block->kind != BLOCK_HINT)
            continue;
        if (*count == wanted)
            hint = block->words;
        ++*count;
    }
    return hint;
}

uint32_t flow_hints(const struct model *model)
{
    uint32_t count = 0;
    if (flow_active(model))
        hint_at(model, 0, &count);
    return count;
}

const char *flow_hint(const struct model *model, uint32_t at)
{
    uint32_t count;
    return hint_at(model, at, &count);
}
