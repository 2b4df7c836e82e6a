/* `view: commits`: where a database has the orders that got their OK: only in memory, or on its
 * disk. */
#include "lab/app/pictures/shop.h"

#define MEMORY_MS 1200  /* the memory is full with the orders of so long, ... */
#define DISK_MS   40000 /* ... and the disk */

static int64_t scale_of(const struct stage *stage, unsigned side, int64_t ms, int64_t amount)
{
    int64_t most = 1 + look_number(stage->looks[side], stage_user(stage, side), "due") * ms / 1000;
    while (most < amount)
        most *= 2;
    return most;
}

static struct tank memory_tank(struct stage *stage, unsigned side, const struct part *database,
                               const struct writes *writes)
{
    const char *state = stage_state(stage, side, database);
    int64_t amount = writes->gone ? writes->gone : writes->risk;
    struct tank tank = {.title = tr(stage->model->language, "only in memory", "메모리에만"),
                        .frame = state ? STYLE_GONE : STYLE_PLAIN,
                        .fill = writes->gone ? FILL_GONE : FILL_WAITS,
                        .amount = amount,
                        .most = scale_of(stage, side, MEMORY_MS, amount)};
    if (state)
        tank.title = state;
    else if (look_number(stage->looks[side], database, "recovering"))
        tank.title = tr(stage->model->language, "reads its log", "로그 읽는 중");
    if (stage->open) {
        tank.lines[0] =
            (struct phrase){tr(stage->model->language, "? with an OK", "OK 받은 ?건"), STYLE_GUESS};
        tank.fill = FILL_HIDDEN;
        tank.amount = tank.most;
    } else if (writes->gone) {
        tank.lines[0] = lineup_says(stage, STYLE_GONE, "%s are gone", "%s건 사라짐", amount);
    } else {
        tank.lines[0] = lineup_says(stage, amount ? STYLE_RISK : STYLE_DIM, "%s with an OK",
                                    "OK 받은 %s건", amount);
    }
    return tank;
}

static struct tank disk_tank(struct stage *stage, unsigned side, const struct writes *writes)
{
    int64_t most = scale_of(stage, side, DISK_MS, writes->acked);
    return (struct tank){
        .title = tr(stage->model->language, "disk", "디스크"),
        .lines = {stage->open ? (struct phrase){"?", STYLE_GUESS}
                              : lineup_says(stage, STYLE_SAFE, "%s", "%s건", writes->safe)},
        .fill = stage->open ? FILL_HIDDEN : FILL_SAFE,
        .amount = stage->open ? most : writes->safe,
        .most = most};
}

static void draw(struct stage *stage, unsigned side, struct canvas *canvas)
{
    const struct part *database = database_next(stage->looks[side], NULL);
    const struct part *user = stage_user(stage, side);
    if (!database || !user) {
        picture_parts.draw(stage, side, canvas);
        return;
    }
    const struct writes writes = stage_writes(stage, side);
    /* Where orders wait for an fsync, nothing flows until it comes. */
    bool syncs = stage->looks[side]->now_ns > 0 && stage_is_answered(stage, side, user) &&
                 (stage->open || writes.risk * 5 < look_number(stage->looks[side], user, "due"));
    struct lineup_link links[] = {
        {.frame = {.tank = stage_user_tank(stage, side)}, .columns = {16, 20, 0}},
        {stage_user_wire(stage, side),
         {.tank = memory_tank(stage, side, database, &writes)},
         .columns = {20, 26, 3}},
        {{.flows = syncs, .beat = stage->beat},
         {.tank = disk_tank(stage, side, &writes)},
         .columns = {12, 16, 2}}};
    int first = stage->sides > 1;
    lineup_draw(canvas, &(struct lineup){links + first, 3 - first});
}

static bool count(struct stage *stage, unsigned side, struct tally *tally)
{
    if (!shop_asks_for(stage, ".acked_lost"))
        return false;
    const struct writes writes = stage_writes(stage, side);
    const struct look *before = stage->before[side];
    bool after = !writes.judged || (before && before->now_ns < stage->looks[side]->now_ns);
    bool broke = writes.gone || (after && !writes.risk);
    int64_t number = broke ? writes.gone : writes.risk;
    *tally = (struct tally){writes.judged || number, number,
                            !number ? FILL_SAFE
                            : broke ? FILL_GONE
                                    : FILL_WAITS,
                            broke ? tr(stage->model->language, "gone", "사라짐")
                                  : tr(stage->model->language, "at risk", "위험")};
    return true;
}

const struct picture picture_commits = {.name = "commits", .draw = draw, .count = count};
