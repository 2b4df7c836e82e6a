/* What a way to meet the goals costs, in words. */
#include <stdio.h>
#include <string.h>

#include "lab/app/figures.h"
#include "lab/screens/lesson/flow/flow.h"
#include "lab/screens/lesson/flow/prose_words.h"
#include "lab/screens/lesson/words.h"

/* The metric of a price, and its name; NULL: the block is not a price. */
static const char *price_of(const struct block *block, char *name, size_t bytes)
{
    const char *blank = block->kind == BLOCK_PRICE ? strrchr(block->words, ' ') : NULL;
    if (!blank)
        return NULL;
    snprintf(name, bytes, "%.*s", (int)(blank - block->words), block->words);
    return blank + 1;
}

void price_add(struct text *to, const struct model *model)
{
    const struct lesson_text *text = flow_text(model);
    unsigned count = 0, paid = 0;
    text_add(to, model_say(model, WORD_PASSED));
    for (uint32_t i = 0; i < text->block_count[STEP_VARY] && count < PRICES_MAX; i++) {
        char name[80];
        const char *metric = price_of(&text->blocks[STEP_VARY][i], name, sizeof name);
        if (!metric)
            continue;
        const struct price_state *first = &flow_of(model)->at_first[count++];
        bool had = first->known && first->value.number != 0;
        struct value value;
        bool known = flow_figure(model, metric, &value);
        if (had && known && value.number == first->value.number)
            continue; /* the cost did not change */
        text_add(to, paid ? ", " : " ");
        text_add(to, paid ? "" : model_say(model, WORD_PRICE));
        text_add(to, paid++ ? "" : " ");
        text_add(to, word_price(model->language, name));
        text_add(to, " ");
        if (had)
            figures_add_value(to, model, &first->value);
        text_add(to, had ? " -> " : "");
        if (known)
            figures_add_value(to, model, &value);
    }
    if (count && !paid) {
        text_add(to, " ");
        text_add(to, model_say(model, WORD_NO_PRICE));
    }
}

bool price_add_cheaper(struct text *to, const struct model *model)
{
    const struct lesson_text *text = flow_text(model);
    char prices[200], words[300];
    struct text list = TEXT(prices);
    unsigned count = 0;
    if (!flow_of(model)->passed || !flow_of(model)->cheaper)
        return false;
    text_clear(&list);
    for (uint32_t i = 0; i < text->block_count[STEP_VARY] && count < PRICES_MAX; i++) {
        char name[80];
        const char *metric = price_of(&text->blocks[STEP_VARY][i], name, sizeof name);
        if (!metric)
            continue;
        text_add(&list, count ? ", " : "");
        text_add(&list, word_price(model->language, name));
        text_add(&list, " ");
        figures_add_value(&list, model, &flow_of(model)->prices[count++].value);
    }
    snprintf(words, sizeof words, model_say(model, WORD_CHEAPER), prices);
    text_add(to, words);
    return true;
}
