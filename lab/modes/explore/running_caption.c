/* Keeps a caption on the screen while the clock runs, until it has been read. */
#include "lab/modes/explore/explore.h"

#define SHORT_RUN_NS (10 * SECOND_NS) /* This is simulated time, from the last fault. */
/* A generated caption gains a sentence with each of a fault's first effects, so it waits. */
#define FIRST_EFFECTS_NS SECOND_NS

static bool is_caption_held(const struct explore *explore, const struct explore_caption *caption)
{
    return caption->is_transient && explore->player.is_playing && !explore->is_preview;
}

/* The second before a replayed fault is too short for a caption of its own. */
static bool is_too_early_for_caption(const struct player *player,
                                     const struct explore_caption *caption)
{
    const struct experiment_plan *past = &player->rows[0]->shown.plan;
    if (player->is_seeking || (!player->is_clip && player->shown_ns < player->pace.sweep_to_ns))
        return true;
    return !caption->source && past->fault_count && player->pace.outcome_ns < FIRST_EFFECTS_NS &&
           player->shown_ns < plan_get_last_fault_ns(past) + FIRST_EFFECTS_NS;
}

static bool is_short_run(const struct player *player)
{
    const struct experiment_plan *plan = &player->rows[0]->run.plan;
    return player->is_clip ||
           plan_get_end_ns(player->experiment, plan) <= plan_get_last_fault_ns(plan) + SHORT_RUN_NS;
}

static struct caption_offer make_caption_offer(const struct player *player,
                                               const struct explore_caption *caption,
                                               enum language language)
{
    char words[sizeof caption->headline + sizeof caption->detail] = "";
    text_printf(&TEXT(words), "%s %s", caption->headline, caption->detail);

    struct caption_offer offer = {
        .wording = caption_hold_hash_wording(words),
        .reading_ns = caption_hold_compute_reading_ns(words, language == LANGUAGE_KO),
        .now_ns = player->pace.played_ns,
        .awaits_result = player_awaits_result(player),
        .must_be_first = !caption->source || is_short_run(player)};

    /* The figures of an authored caption may also change their units. */
    if (caption->source)
        offer.wording = caption_hold_hash_wording(caption->source->headline.in[language]);
    if (is_too_early_for_caption(player, caption))
        offer.wording = 0;
    return offer;
}

static bool is_held_caption_valid(const struct explore *explore, enum language language)
{
    return explore->running.cut_count == explore->player.cut_count &&
           explore->running.language == language;
}

void explore_update_running_caption(struct model *model)
{
    struct explore *explore = explore_get_state(model);
    struct running_caption *running = &explore->running;
    struct player *player = &explore->player;
    struct explore_caption caption;
    explore_make_frame_caption(&caption, model);

    const bool is_held = is_caption_held(explore, &caption);
    if (!is_held || !is_held_caption_valid(explore, model->language))
        running->hold = (struct caption_hold){0};
    running->cut_count = player->cut_count;
    running->language = model->language;
    running->is_active = is_held;

    if (is_held) {
        /* The cards show the totals, and a shorter caption delays the result less. */
        if (!caption.source && player_awaits_result(player))
            caption.detail[0] = 0;
        const struct caption_offer offer = make_caption_offer(player, &caption, model->language);
        if (caption_hold_offer(&running->hold, &offer))
            running->caption = caption;
    }
    player->pace.caption_read_ns = running->hold.read_ns;
}

void explore_make_caption(struct explore_caption *caption, const struct model *model)
{
    const struct explore *explore = explore_get_state(model);
    const struct running_caption *running = &explore->running;
    explore_make_frame_caption(caption, model);
    if (!is_caption_held(explore, caption))
        return;

    const bool is_valid = running->is_active && is_held_caption_valid(explore, model->language);
    if (is_valid && running->hold.wording) {
        *caption = running->caption;
    } else if (is_valid || explore->player.is_seeking) {
        *caption = (struct explore_caption){.is_pending = true};
        text_add(&TEXT(caption->headline), tr(model->language, "Running...", "실행 중..."));
    }
}
