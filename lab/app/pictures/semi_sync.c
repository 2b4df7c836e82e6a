/* `view: semi-sync`: orders with an OK that a database has, and how many of them its replica has
 * too.  The rest goes with the machine. */
#include "lab/app/pictures/shop.h"

#include <string.h>

#define REACH_SECONDS 75 /* a database is full with the orders of so many */
#define WAITS_FROM_NS                                                                              \
    (SECOND_NS / 10) /* a COMMIT that takes less does not wait for the replica                     \
                      */

struct pair_of_copies {
    const struct look *look;
    const struct part *user, *source, *replica;
    int64_t acked, alone; /* alone: no replica has them */
    int64_t most;
    bool burned, cut, promoted;
};

static bool has_burned(const struct stage *stage, unsigned side, const struct part *part)
{
    const struct model *model = stage->model;
    for (uint32_t i = 0; i < model->news_count; i++)
        if (model->news[i].what == TRACE_DESTROYED &&
            stage_has_news(stage, side, &model->news[i]) &&
            strcmp(model->news[i].who, stage_machine(stage, side, part)) == 0)
            return true;
    return false;
}

/* The replica that got the orders, else the one that is least behind. */
static const struct part *replica_of(const struct stage *stage, unsigned side,
                                     const struct pair_of_copies *two)
{
    const struct part *best = NULL, *part = two->source;
    while ((part = database_next(two->look, part)) != NULL) {
        if (part->id == two->user->to)
            return part;
        if (!best || stage_is_cut(stage, side, two->source, best))
            best = part;
    }
    return best;
}

static bool two_take(const struct stage *stage, unsigned side, struct pair_of_copies *two)
{
    const struct look *look = stage->looks[side];
    *two = (struct pair_of_copies){
        .look = look, .user = stage_user(stage, side), .source = database_next(look, NULL)};
    if (!two->user || !two->source || !(two->replica = replica_of(stage, side, two)))
        return false;
    two->acked = look_number(look, two->user, "acked");
    two->burned = has_burned(stage, side, two->source);
    two->cut = stage_is_cut(stage, side, two->source, two->replica);
    two->promoted = two->user->to == two->replica->id;
    two->alone = look_number(look, two->user, "acked_lost");
    if (!two->alone)
        two->alone = look_number(look, two->source, "at_risk_disk");
    two->most = 1 + REACH_SECONDS * look_number(look, two->user, "due");
    while (two->most < two->acked)
        two->most *= 2;
    return true;
}

/* Whether COMMIT waits for the replica. */
static struct phrase promise_words(struct stage *stage, unsigned side,
                                   const struct pair_of_copies *two)
{
    int64_t waits_ns = look_number(two->look, two->user, "waits");
    if (lineup_hides(two->look, two->source, "semi_sync"))
        return (struct phrase){"semi-sync ?", STYLE_GUESS};
    if (!look_number(two->look, two->source, "semi_sync"))
        return (struct phrase){
            tr(stage->model->language, "semi-sync OFF: alone", "semi-sync OFF: 혼자"), STYLE_RISK};
    if (waits_ns < (int64_t)WAITS_FROM_NS || stage_is_dead(stage, side, two->source))
        return (struct phrase){"semi-sync ON", STYLE_SAFE};
    return (struct phrase){
        stage_print(stage, tr(stage->model->language, "COMMIT waits %s s", "COMMIT %s초째 대기"),
                    stage_seconds(stage, waits_ns)),
        STYLE_RISK};
}

static struct framed source_frame(struct stage *stage, unsigned side,
                                  const struct pair_of_copies *two, struct piece pieces[2],
                                  struct band *band)
{
    const char *state = two->burned ? tr(stage->model->language, "BURNED", "불탐")
                                    : stage_state(stage, side, two->source);
    struct tank tank = {.title = stage_machine(stage, side, two->source),
                        .state = state,
                        .frame = state ? STYLE_GONE : STYLE_PLAIN};
    /* What the replica took after the fault was never here. */
    const struct look *last = state && stage->before[side] ? stage->before[side] : two->look;
    int64_t acked = look_number(last, look_part(last, two->user->name), "acked");
    acked = acked > two->alone ? acked : two->alone;
    pieces[0] = (struct piece){acked - two->alone,
                               two->burned   ? FILL_OVER
                               : stage->open ? FILL_MOVES
                                             : FILL_SAFE,
                               NULL};
    pieces[1] = (struct piece){two->alone, two->burned ? FILL_GONE : FILL_WAITS, NULL};
    *band = (struct band){pieces, 2, two->most, 0};
    if (!state)
        tank.lines[0] = promise_words(stage, side, two);
    if (two->alone)
        tank.lines[!state] = two->burned ? lineup_says(stage, STYLE_GONE, "%s were only here",
                                                       "%s건은 여기뿐이었음", two->alone)
                                         : lineup_says(stage, STYLE_RISK, "%s only here",
                                                       "%s건은 여기에만", two->alone);
    return (struct framed){tank, band_draw, band};
}

static struct tank replica_tank(struct stage *stage, unsigned side,
                                const struct pair_of_copies *two)
{
    struct tank tank = lineup_tank(stage, side, two->replica);
    tank.title = stage_print(stage, tr(stage->model->language, "%s, replica", "%s 레플리카"),
                             stage_machine(stage, side, two->replica));
    if (lineup_is_dead(&tank))
        return tank;
    tank.most = two->most;
    tank.fill = stage->open ? FILL_HIDDEN : FILL_SAFE;
    tank.amount = stage->open ? two->most : two->acked - two->alone;
    tank.lines[0] =
        stage->open ? (struct phrase){tr(stage->model->language, "has ?", "?건 있음"), STYLE_GUESS}
                    : lineup_says(stage, STYLE_SAFE, "has %s", "%s건 있음", tank.amount);
    if (two->promoted)
        tank.lines[1] =
            (struct phrase){tr(stage->model->language, "took over", "승격됨"), STYLE_PLAIN};
    return tank;
}

static struct tank app_tank(struct stage *stage, unsigned side, const struct pair_of_copies *two)
{
    struct tank tank = stage_user_tank(stage, side);
    int64_t failed = look_number(two->look, two->user, "failed");
    if (!stage_is_answered(stage, side, two->user))
        return tank;
    tank.lines[0] = lineup_says(stage, STYLE_PLAIN, "%s OKs", "OK %s건", two->acked);
    tank.lines[1] =
        failed ? lineup_says(stage, STYLE_GONE, "%s errors", "오류 %s건", failed)
               : (struct phrase){tr(stage->model->language, "no error", "오류 없음"), STYLE_SAFE};
    return tank;
}

static void draw(struct stage *stage, unsigned side, struct canvas *canvas)
{
    struct pair_of_copies two;
    struct piece pieces[2];
    struct band band;
    if (!two_take(stage, side, &two)) {
        picture_parts.draw(stage, side, canvas);
        return;
    }
    bool runs = two.look->now_ns > 0 && !stage_is_dead(stage, side, two.source);
    const struct lineup_link links[] = {
        {.frame = {.tank = app_tank(stage, side, &two)}, .columns = {14, 0, 0}, .rank = 1},
        {{.flows = runs && stage_is_answered(stage, side, two.user),
          .fails = !runs && !two.promoted && two.look->now_ns > 0,
          .beat = stage->beat},
         source_frame(stage, side, &two, pieces, &band),
         .columns = {25, 0, 1}},
        {{.flows = runs && !two.cut,
          .fails = two.cut,
          .beat = stage->beat,
          .below = two.cut ? tr(stage->model->language, "cut", "끊김") : NULL,
          .words = STYLE_GONE},
         {.tank = replica_tank(stage, side, &two)},
         .columns = {25, 0, 1}}};
    lineup_draw(canvas, &(struct lineup){links, 3});
}

static bool count(struct stage *stage, unsigned side, struct tally *tally)
{
    struct pair_of_copies two;
    if (!shop_asks_for(stage, ".acked_lost") || !two_take(stage, side, &two))
        return false;
    *tally = (struct tally){
        true, two.alone,
        !two.alone   ? FILL_SAFE
        : two.burned ? FILL_GONE
                     : FILL_WAITS,
        two.burned ? tr(stage->model->language, "gone", "사라짐")
                   : tr(stage->model->language, "that the replica lacks", "레플리카에 없음")};
    return true;
}

const struct picture picture_semi_sync = {
    .name = "semi-sync", .draw = draw, .count = count, .machines = true};
