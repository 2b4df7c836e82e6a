/* The key that opens the screen of replicas and Sentinels, and its own keys. */
#include "lab/screens/copies/screen.h"

#include <stdio.h>

#include "lab/app/guide.h"
#include "lab/app/keys.h"
#include "sim/redis/cluster_view.h"

static bool has_log(const struct model *model)
{
    return component_next(model_world(model), 0, KIND_KAFKA) != 0;
}

static bool has_sentinel(const struct model *model)
{
    for (uint32_t i = 0; i < model->look.part_count; i++)
        if (model->look.parts[i].kind == KIND_SENTINEL)
            return true;
    return false;
}

static bool has_cluster(const struct model *model)
{
    struct cluster_seat seat;
    return cluster_seats(model_world(model), &seat, 1) > 0;
}

static bool copies_exist(const struct model *model)
{
    const struct look *look = &model->look;
    if (!model->session)
        return false;
    for (uint32_t i = 0; i < look->part_count; i++) {
        const struct figure *lag = look_figure_of(look, &look->parts[i], "replica_lag");
        uint32_t kind = look->parts[i].kind;
        if (kind == KIND_SENTINEL || kind == KIND_KAFKA || (lag && lag->known))
            return true;
    }
    return false;
}

static void press_copies(struct model *model)
{
    if (guide_asks(model)) {
        model_tell(model, "%s", model_say(model, WORD_SHOWN_AFTER_GUESS));
        return;
    }
    model->message[0] = 0;
    snprintf(model->last_command, sizeof model->last_command, "%s",
             has_log(model)        ? "report partitions"
             : has_cluster(model)  ? "report cluster"
             : has_sentinel(model) ? "report sentinels"
                                   : "report replication");
    model_show(model, PLACE_COPIES);
}

/* The newest rows are seen first: up leads to older ones. */
static void copies_step(struct model *model, int by)
{
    scroll_step(model, -by);
}

static bool scrolls(int by)
{
    return by != 0;
}

static const struct action keys[] = {{.also = clock_keys},
                                     {.also = fault_keys},
                                     {.also = panel_keys},
                                     {.also = cursor_keys},
                                     {.also = prompt_keys},
                                     {"w", IN_HELP, {"back", "뒤로"}, .call = model_back},
                                     {"Up",
                                      IF_ROOM,
                                      {"earlier rows", "이전 줄"},
                                      .step = screen_step,
                                      .by = -1,
                                      .second = 'k',
                                      .moves = true},
                                     {"Down",
                                      IN_HELP,
                                      {"later rows", "다음 줄"},
                                      .step = screen_step,
                                      .by = 1,
                                      .second = 'j',
                                      .moves = true},
                                     {.also = page_keys},
                                     {0}};
static const struct action offers[] = {{"w",
                                        IF_ROOM,
                                        {"replicas, Sentinels", "레플리카와 Sentinel"},
                                        .call = press_copies,
                                        .on = SHOWS_PARTS,
                                        .here = copies_exist},
                                       {0}};

const struct screen copies_screen = {
    .name = "copies",
    .help = {"Which master each sentinel sees, and how far the replicas are",
             "센티널마다 마스터로 아는 Redis, 복제본이 따라온 정도"},
    .shows = SHOWS_CLOCK | SHOWS_DETAIL | SHOWS_WORK,
    .back = TO_BELOW,
    .draw = view_copies,
    .keys = keys,
    .offers = offers,
    .step = copies_step,
    .scrolls = scrolls};
