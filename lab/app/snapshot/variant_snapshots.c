/* Takes a snapshot of each variant and samples its charts. */
#include "lab/app/snapshot/variant_snapshots.h"

#include <string.h>

#include "lab/app/model/variants.h"
#include "lab/session/snapshot/metric_history.h"
#include "lab/session/twins.h"

static const struct state_type variant_split_type = {sizeof(struct variant_split)};

const struct variant_split *variants_get_split(const struct model *model)
{
    return model_state(model, &variant_split_type);
}

static void copy_charts(struct look *to, const struct look *from)
{
    to->chart_count = from->chart_count;
    memcpy(to->charts, from->charts, sizeof to->charts);
    metric_history_copy(&to->tracks, &from->tracks);
}

void twins_follow(struct model *model)
{
    struct twins *comparison = &model->twins;
    bool forked = session_forked(model->session);
    if (forked == comparison->forked)
        return;
    comparison->forked = forked;
    comparison->large = 0;
    for (uint32_t i = 0; i < VARIANTS_MAX && forked; i++)
        copy_charts(&comparison->looks[i], &model->look);
    if (forked)
        return;
    copy_charts(&model->look, &comparison->looks[0]);
    for (uint32_t i = 0; i < model->news_count; i++)
        model->news[i].variant = -1;
}

static bool is_hidden(void *user, const char *metric)
{
    return session_hidden(user, metric);
}

static void update_differences(struct model *model)
{
    struct twins *comparison = &model->twins;
    struct world *worlds[2];
    for (unsigned side = 0; side < 2; side++) {
        struct text text = TEXT(comparison->change[side]);
        uint32_t i = twins_variant(model, side);
        worlds[side] = session_variant(model->session, i)->world;
        comparison->changes[side] = session_change(model->session, i, &text);
    }
    variants_build_labels(model, worlds);
}

void variants_take_snapshots(struct model *model)
{
    struct twins *comparison = &model->twins;
    if (!twins_exist(model))
        return;

    const struct world *base = session_split_world(model->session);
    struct variant_split *split = model_state(model, &variant_split_type);
    *split = (struct variant_split){0};
    if (base)
        *split = (struct variant_split){base->now_ns, impact_read(base)};

    for (uint32_t i = 0; i < session_variants(model->session); i++)
        look_take(&comparison->looks[i], session_variant(model->session, i)->world,
                  session_hides(model->session) ? is_hidden : NULL, model->session);
    update_differences(model);
    copy_charts(&model->look, &comparison->looks[twins_focus(model)]);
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
        struct look *snapshot = &model->twins.looks[i];
        metric_history_sample(&snapshot->tracks, session_variant(model->session, i)->world);
        for (uint32_t k = 0; k < snapshot->chart_count; k++)
            look_sample(snapshot, k, session_now(model->session),
                        read_current_metric_value(session_variant(model->session, i)->world,
                                                  &snapshot->charts[k].metric));
    }
}

void twins_closed(struct model *model, uint32_t variant)
{
    struct look *snapshots = model->twins.looks;
    uint32_t kept_count = 0;
    look_release(&snapshots[variant]);
    memmove(snapshots + variant, snapshots + variant + 1,
            (VARIANTS_MAX - 1 - variant) * sizeof *snapshots);
    memset(&snapshots[VARIANTS_MAX - 1], 0, sizeof *snapshots);
    for (uint32_t i = 0; i < model->news_count; i++) {
        struct news event = model->news[i];
        if (event.variant == (int)variant)
            continue;
        event.variant -= event.variant > (int)variant;
        model->news[kept_count++] = event;
    }
    model->news_count = kept_count;
    model->twins.large = 0;
}
