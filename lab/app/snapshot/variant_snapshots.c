/* Takes a snapshot of each variant and samples its charts. */
#include "lab/app/snapshot/variant_snapshots.h"

#include <string.h>

#include "lab/app/model/variants.h"
#include "lab/session/snapshot/metric_history.h"

static void charts_copy(struct look *to, const struct look *from)
{
    to->chart_count = from->chart_count;
    memcpy(to->charts, from->charts, sizeof to->charts);
    metric_history_copy(&to->tracks, &from->tracks);
}

void twins_follow(struct model *model)
{
    struct twins *twins = &model->twins;
    bool forked = session_forked(model->session);
    if (forked == twins->forked)
        return;
    twins->forked = forked;
    twins->large = 0;
    for (uint32_t i = 0; i < VARIANTS_MAX && forked; i++)
        charts_copy(&twins->looks[i], &model->look);
    if (forked)
        return;
    charts_copy(&model->look, &twins->looks[0]);
    for (uint32_t i = 0; i < model->news_count; i++)
        model->news[i].variant = -1;
}

static bool is_hidden(void *user, const char *metric)
{
    return session_hidden(user, metric);
}

static void differences_take(struct model *model)
{
    struct twins *twins = &model->twins;
    struct world *worlds[2];
    for (unsigned side = 0; side < 2; side++) {
        struct text text = TEXT(twins->change[side]);
        uint32_t i = twins_variant(model, side);
        worlds[side] = session_variant(model->session, i)->world;
        twins->changes[side] = session_change(model->session, i, &text);
    }
    twins_differs_take(model, worlds);
}

void twins_look(struct model *model)
{
    struct twins *twins = &model->twins;
    if (!twins_exist(model))
        return;
    for (uint32_t i = 0; i < session_variants(model->session); i++)
        look_take(&twins->looks[i], session_variant(model->session, i)->world,
                  session_hides(model->session) ? is_hidden : NULL, model->session);
    differences_take(model);
    charts_copy(&model->look, &twins->looks[twins_focus(model)]);
}

static int64_t read_current_metric_value(struct world *world, const struct metric_name *name)
{
    struct metric_ref metric;
    struct error error;
    struct value value = {0};
    bool known =
        world_metric(world, name->path, &metric, &error) && world_read(world, metric, &value);
    return known ? value.number : 0;
}

void twins_sample(struct model *model)
{
    uint32_t count = session_forked(model->session) ? session_variants(model->session) : 0;
    twins_follow(model);
    for (uint32_t i = 0; i < count; i++) {
        struct look *look = &model->twins.looks[i];
        metric_history_sample(&look->tracks, session_variant(model->session, i)->world);
        for (uint32_t k = 0; k < look->chart_count; k++)
            look_sample(look, k, session_now(model->session),
                        read_current_metric_value(session_variant(model->session, i)->world,
                                                  &look->charts[k].metric));
    }
}

void twins_closed(struct model *model, uint32_t variant)
{
    struct look *looks = model->twins.looks;
    uint32_t kept = 0;
    look_release(&looks[variant]);
    memmove(looks + variant, looks + variant + 1, (VARIANTS_MAX - 1 - variant) * sizeof *looks);
    memset(&looks[VARIANTS_MAX - 1], 0, sizeof *looks);
    for (uint32_t i = 0; i < model->news_count; i++) {
        struct news news = model->news[i];
        if (news.variant == (int)variant)
            continue;
        news.variant -= news.variant > (int)variant;
        model->news[kept++] = news;
    }
    model->news_count = kept;
    model->twins.large = 0;
}
