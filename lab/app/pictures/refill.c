/* `view: refill`: a cache that came back empty fills no faster than the database can answer, and
 * meanwhile pages wait in the shop. */
#include "lab/app/pictures/shop.h"

#define LINE_SECONDS 10 /* the shop is full with the pages of so many */

static struct tank cache_tank(struct stage *stage, unsigned side, const struct shop *shop,
                              const struct part *cache)
{
    struct tank tank = lineup_tank(stage, side, cache);
    int64_t keys = look_number(shop->look, cache, "keys");
    int64_t all = (int64_t)look_setting(shop->look, shop->server, "calls_keys");
    tank.title = stage_print(stage, "Redis (%s)", cache->name);
    if (lineup_is_dead(&tank))
        return tank;
    tank.most = all > keys ? all : keys;
    if (stage->open && stage->before[side]) { /* how fast it fills is the answer */
        tank.lines[0] =
            (struct phrase){tr(stage->model->language, "? keys", "키 ?개"), STYLE_GUESS};
        tank.fill = FILL_HIDDEN;
        tank.amount = tank.most;
        return tank;
    }
    tank.lines[0] = lineup_says(stage, STYLE_MOVES, "%s keys", "키 %s개", keys);
    tank.fill = FILL_MOVES;
    tank.amount = keys;
    return tank;
}

static void draw(struct stage *stage, unsigned side, struct canvas *canvas)
{
    const struct part *cache = lineup_part(stage->looks[side], KIND_STORE);
    struct shop shop;
    if (!shop_take(stage, side, &shop) || !cache) {
        picture_parts.draw(stage, side, canvas);
        return;
    }
    int64_t line = 1 + LINE_SECONDS * look_number(shop.look, shop.user, "due");
    bool away = stage_is_dead(stage, side, cache);
    bool asks = shop.look->now_ns > 0 && !stage_is_dead(stage, side, shop.server);
    bool fills = asks && !stage_is_dead(stage, side, shop.database);
    const struct lineup_link links[] = {
        {.frame = {.tank = shop_tank(stage, side, &shop, line)}, .columns = {16, 20, 2}},
        {{.flows = asks, .fails = away, .beat = stage->beat},
         {.tank = cache_tank(stage, side, &shop, cache)},
         .columns = {19, 26, 3}},
        {{.flows = fills, .back = true, .fails = fills && away, .beat = stage->beat},
         {.tank = shop_database(stage, side, &shop)},
         .columns = {18, 20, 1},
         .rank = 1}};
    lineup_draw(canvas, &(struct lineup){links, 3});
}

/* The seconds begin when the cache is back. */
static bool count(struct stage *stage, unsigned side, struct tally *tally)
{
    if (!shop_asks_for(stage, "world.time.since"))
        return false;
    *tally = (struct tally){true, 0, FILL_WAITS,
                            tr(stage->model->language, "of slow pages", "동안 느림")};
    shop_counted(stage, side, &tally->number);
    return true;
}

const struct picture picture_refill = {
    .name = "refill", .draw = draw, .count = count, .unit = "requests"};
