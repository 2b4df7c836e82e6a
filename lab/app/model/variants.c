/* Works out which variants are A and B, and which of them a screen or a command means. */
#include "lab/app/model/variants.h"

#include <stdio.h>
#include <string.h>

#include "lab/app/model/guide.h"
#include "lab/app/model/screens.h"

bool twins_exist(const struct model *model)
{
    uint32_t pair[2];
    return model->session && session_pair(model->session, pair);
}

bool twins_shown(const struct model *model)
{
    return twins_exist(model) && !model->twins.large && model->screen->compares_variants &&
           model->screen->compares_variants(model);
}

uint32_t twins_variant(const struct model *model, unsigned side)
{
    uint32_t pair[2] = {0, 0};
    return session_pair(model->session, pair) ? pair[side] : 0;
}

/* Returns the variant that a metric names, as in "b:cache.keys", or else the first one. */
static uint32_t variant_of(const struct model *model, const struct metric_name *name)
{
    for (uint32_t i = 0; name->variants[0] && i < session_variants(model->session); i++)
        if (strcmp(session_variant(model->session, i)->name, name->variants) == 0)
            return i;
    return 0;
}

static bool names_variant(const char *metric_or_condition)
{
    return metric_name_of(metric_or_condition).variants[0] != 0;
}

/* While both variants are shown outside a lesson, A is the baseline and edits go to B. */
static bool edits_go_to_b(const struct model *model)
{
    return !model->guide && !model->twins.large && twins_exist(model) &&
           !session_fork_of_file(model->session);
}

/* During an explanation, the focus is the variant whose metric the question asked about. */
uint32_t twins_focus(const struct model *model)
{
    const struct metric_name *explained =
        model->guide ? model->guide->explained_metric(model) : NULL;
    if (explained && !model->twins.large && session_fork_of_file(model->session))
        return variant_of(model, explained);
    return twins_variant(model, model->twins.large == 2 || edits_go_to_b(model));
}

void twins_label_add(struct text *to, const struct model *model, unsigned side)
{
    const char *name = session_variant(model->session, twins_variant(model, side))->name;
    const char *difference = model->twins.differs[side];
    bool is_letter = name[0] == (side ? 'b' : 'a') && !name[1];
    if (is_letter && !difference[0])
        difference = tr(model->language, "unchanged", "변경 없음");
    text_printf(to, "%c%s%s%s%s", side ? 'B' : 'A', is_letter ? "" : " ", is_letter ? "" : name,
                difference[0] ? "  " : "", difference);
}

const char *twins_prefix(const struct model *model, char to[40])
{
    to[0] = 0;
    if ((twins_exist(model) && model->twins.large) || edits_go_to_b(model))
        snprintf(to, 40, "%s: ", session_variant(model->session, twins_focus(model))->name);
    return to;
}

const char *variant_qualify_condition(const struct model *model, const char *condition,
                                      char buffer[LINE_BYTES])
{
    if (!twins_exist(model) || session_fork_of_file(model->session) || names_variant(condition))
        return condition;
    snprintf(buffer, LINE_BYTES, "%s:%s",
             session_variant(model->session, twins_variant(model, 1))->name, condition);
    return buffer;
}

const char *twins_figure_name(const struct model *model, const char *name, char buffer[LINE_BYTES])
{
    if (!session_forked(model->session) || !session_fork_of_file(model->session) ||
        names_variant(name))
        return variant_qualify_condition(model, name, buffer);
    snprintf(buffer, LINE_BYTES, "%s:%s", session_variant(model->session, 0)->name, name);
    return buffer;
}
