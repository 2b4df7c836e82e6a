/* `view: pool`: each connection of a shop's pool, and the pages that wait for one. */
#include "lab/app/pictures/shop.h"

#define WIRED_FROM 43  /* columns; in fewer the connections need those of the wire */
#define LINE_LEAST 100 /* pages: the scale of those that wait */

/* Of a shop that reads one key: whether the cache has it. */
static struct phrase key_words(struct stage *stage, const struct shop *shop)
{
    const struct part *cache = lineup_part(shop->look, KIND_STORE);
    if (!cache || look_setting(shop->look, shop->server, "calls_keys") != 1 ||
        look_number(shop->look, cache, "keys") > 1)
        return (struct phrase){0};
    return look_number(shop->look, cache, "keys")
               ? (struct phrase){tr(stage->model->language, "key in Redis", "키 있음"), STYLE_SAFE}
               : (struct phrase){tr(stage->model->language, "key is gone", "키 없음"), STYLE_GONE};
}

static void draw(struct stage *stage, unsigned side, struct canvas *canvas)
{
    struct shop shop;
    struct places_taken places;
    if (!shop_take(stage, side, &shop)) {
        picture_parts.draw(stage, side, canvas);
        return;
    }
    const struct phrase key = key_words(stage, &shop);
    bool asks = shop.look->now_ns > 0 && !stage_is_dead(stage, side, shop.server) &&
                (!key.words || shop.used > 0);
    struct lineup_link links[] = {
        {.frame = {.tank = shop_tank(stage, side, &shop, LINE_LEAST)}, .columns = {14, 18, 1}},
        {{.flows = asks, .beat = stage->beat},
         shop_pool(stage, &shop, &places),
         .columns = {POOL_COLUMNS, 33, 3}},
        {{.flows = asks, .fails = stage_is_dead(stage, side, shop.database), .beat = stage->beat},
         {.tank = shop_database(stage, side, &shop)},
         .columns = {18, 0, 1},
         .rank = 1}};
    if (key.words && !lineup_is_dead(&links[0].frame.tank))
        links[0].frame.tank.lines[shop.waiting > 0 && !shop.hides_waiting] = key;
    const struct box narrow[] = {
        {.across = true},
        {.columns = {1, 0, 1}, .draw = lineup_frame_draw, .what = &links[0].frame},
        {.columns = {POOL_COLUMNS, 0, 0}, .draw = lineup_frame_draw, .what = &links[1].frame}};
    if (canvas->columns < WIRED_FROM)
        boxes_draw(narrow, 3, canvas);
    else
        lineup_draw(canvas, &(struct lineup){links, stage->sides > 1 ? 2 : 3});
}

/* The most connections that were in use, or the queries that the database ran. */
static bool count(struct stage *stage, unsigned side, struct tally *tally)
{
    bool most = shop_asks_for(stage, ".pool_active.peak");
    struct shop shop;
    if ((!most && !shop_asks_for(stage, ".since")) || !shop_take(stage, side, &shop))
        return false;
    *tally = (struct tally){true, most ? shop.used : 0, FILL_MOVES,
                            tr(stage->model->language, "run by the database", "실행")};
    bool marked = shop_counted(stage, side, &tally->number);
    if (most)
        tally->words = marked ? tr(stage->model->language, "in use at most", "동시 사용 (최대)")
                              : tr(stage->model->language, "in use", "사용 중");
    else if (tally->number > shop.size)
        tally->fill = FILL_WAITS;
    return true;
}

const struct picture picture_pool = {
    .name = "pool", .draw = draw, .count = count, .unit = "requests"};
