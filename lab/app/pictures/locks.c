/* `view: locks`: who waits for whom in front of a table.  An ALTER TABLE that waits stands in the
 * way of the pool's connections, and they in that of all other pages. */
#include "lab/app/pictures/shop.h"

#define LINE_SECONDS 60 /* the shop is full with the pages of so many */

/* The people in a table's line: who has the table, and the first who waits for all of it. */
struct jam {
    const struct lock_party *holder, *blocker;
    const struct lock_party *stuck; /* the first statement of a program that waits */
    bool hidden;
};

static bool is_person(const struct lock_party *party)
{
    return party->doing >= LOCK_DOING_LONG_TRANSACTION;
}

static struct jam jam_of(const struct shop *shop)
{
    const struct lock_line *line = &shop->look->waits.table;
    struct jam jam = {.hidden = lineup_hides(shop->look, shop->database, "waiting")};
    for (uint32_t i = 0; i < line->holders && i < LOCK_VIEW_HOLDERS && !jam.holder; i++)
        jam.holder = is_person(&line->holder[i]) ? &line->holder[i] : NULL;
    for (uint32_t i = 0; !jam.hidden && i < line->waiters && i < LOCK_VIEW_WAITERS; i++) {
        if (!is_person(&line->waiter[i]))
            jam.stuck = jam.stuck ? jam.stuck : &line->waiter[i];
        else if (!jam.blocker)
            jam.blocker = &line->waiter[i];
    }
    return jam;
}

static const char *name_of(struct stage *stage, const struct lock_party *party)
{
    return party->doing == LOCK_DOING_ALTER  ? "ALTER TABLE"
           : party->doing == LOCK_DOING_LOCK ? "LOCK TABLE"
           : party->doing == LOCK_DOING_DROP
               ? "DROP TABLE"
               : tr(stage->model->language, "the report", "통계 쿼리");
}

static int64_t seconds_of(const struct shop *shop, const struct lock_party *party)
{
    return (int64_t)((shop->look->now_ns - party->since_ns) / SECOND_NS);
}

static struct tank blocker_tank(struct stage *stage, const struct shop *shop,
                                const struct lock_party *party)
{
    struct tank tank = {.title = name_of(stage, party),
                        .frame = STYLE_RISK,
                        .fill = FILL_WAITS,
                        .amount = 1,
                        .most = 1};
    tank.lines[0] =
        lineup_says(stage, STYLE_RISK, "waits %s s", "%s초째 대기", seconds_of(shop, party));
    if (party->work_ns)
        tank.lines[1] = (struct phrase){
            stage_print(stage, tr(stage->model->language, "to work %s", "할 일은 %s"),
                        stage_value(stage, UNIT_DURATION, (int64_t)party->work_ns)),
            STYLE_PLAIN};
    return tank;
}

static struct tank table_tank(struct stage *stage, unsigned side, const struct shop *shop,
                              const struct jam *jam)
{
    struct tank tank = lineup_tank(stage, side, shop->database);
    bool cause = jam->blocker || jam->stuck;
    tank.title = tr(stage->model->language, "table", "테이블");
    if (lineup_is_dead(&tank))
        return tank;
    if (!jam->holder) {
        tank.lines[0] =
            (struct phrase){tr(stage->model->language, "open to all", "누구나 사용"), STYLE_DIM};
        return tank;
    }
    enum style style = cause ? STYLE_GONE : STYLE_MOVES;
    tank.frame = cause ? STYLE_GONE : STYLE_PLAIN;
    tank.lines[0] = (struct phrase){name_of(stage, jam->holder), style};
    tank.lines[1] =
        lineup_says(stage, style, "holds it, %s s", "%s초째 점유", seconds_of(shop, jam->holder));
    return tank;
}

/* Below them, how little the database does. */
static struct phrase work_words(struct stage *stage, const struct shop *shop, const struct jam *jam)
{
    const char *name = database_product(shop->database), *cpu = shop_cpu_words(stage, shop);
    int64_t queries = look_number(shop->look, shop->database, "throughput");
    if (jam->hidden)
        return (struct phrase){stage_print(stage, "%s: ?", name), STYLE_GUESS};
    if (!queries && jam->stuck)
        return (struct phrase){
            stage_print(stage,
                        tr(stage->model->language, "%s does nothing: %s", "%s은 놀고 있음: %s"),
                        name, cpu),
            STYLE_SAFE};
    return (struct phrase){
        stage_print(stage, tr(stage->model->language, "%s: %s queries/s, %s", "%s: 쿼리 %s/s, %s"),
                    name, stage_count(stage, queries), cpu),
        STYLE_DIM};
}

static void draw(struct stage *stage, unsigned side, struct canvas *canvas)
{
    struct shop shop;
    struct places_taken places;
    if (stage->sides > 1 || !shop_take(stage, side, &shop)) {
        picture_pool.draw(stage, side, canvas);
        return;
    }
    const struct jam jam = jam_of(&shop);
    const struct tank pages =
        shop_tank(stage, side, &shop, 1 + LINE_SECONDS * look_number(shop.look, shop.user, "due"));
    const struct tank table = table_tank(stage, side, &shop, &jam);
    const struct tank blocker =
        jam.blocker ? blocker_tank(stage, &shop, jam.blocker) : (struct tank){0};
    const struct phrase work = work_words(stage, &shop, &jam);
    struct framed pool = shop_pool(stage, &shop, &places);
    bool runs = shop.look->now_ns > 0 && !stage_is_dead(stage, side, shop.server);
    const struct wire asks = {.flows = runs && !(jam.stuck && shop.waiting), .beat = stage->beat};
    const struct wire reads = {.flows = runs && !jam.stuck && !jam.blocker, .beat = stage->beat};
    if (jam.stuck) {
        places.fill = FILL_WAITS;
        pool.tank.lines[0] =
            lineup_says(stage, STYLE_RISK, "%s readers wait", "읽기 %s건 대기", shop.used);
    }
    bool blocks = jam.blocker != NULL;
    int wire = canvas->columns / 26;
    enum { ALL, ROW, SHOP, ASKS, POOL, WAY, READS, BLOCKER, WANTS, TABLE, WORK, BOXES };
    const struct box boxes[BOXES] = {
        [ROW] = {.across = true, .rows = {4, 0, 1}},
        [SHOP] = {ROW, .columns = {14, 0, 2}, .draw = tank_draw, .what = &pages},
        [ASKS] = {ROW, .columns = {wire, 0, 0}, .draw = wire_draw, .what = &asks},
        [POOL] = {ROW, .columns = {POOL_COLUMNS, 0, 2}, .draw = lineup_frame_draw, .what = &pool},
        [WAY] = {ROW, .across = true, .columns = {16 + 2 * wire, 0, 1},
                 .draw = blocks ? NULL : wire_draw, .what = &reads},
        [READS] = {WAY, .columns = {wire, 0, 0}, .draw = blocks ? wire_draw : NULL, .what = &reads},
        [BLOCKER] = {WAY, .columns = {16, 0, 1}, .draw = blocks ? tank_draw : NULL,
                     .what = &blocker},
        [WANTS] = {WAY, .columns = {wire, 0, 0}, .draw = blocks ? wire_draw : NULL, .what = &reads},
        [TABLE] = {ROW, .columns = {18, 0, 1}, .draw = tank_draw, .what = &table},
        [WORK] = {.rows = {1, 0, 0}, .rank = 1, .draw = text_draw, .what = &work},
    };
    boxes_draw(boxes, BOXES, canvas);
}

/* `dark` judges a second only when the next one is over; a full pool that waits says so at once. */
static bool count(struct stage *stage, unsigned side, struct tally *tally)
{
    struct shop shop;
    if (!shop_asks_for(stage, ".dark") || !shop_take(stage, side, &shop))
        return false;
    const struct jam jam = jam_of(&shop);
    int64_t seconds = look_number(shop.look, shop.user, "dark") / (int64_t)SECOND_NS;
    if (jam.stuck && shop.used >= shop.size && seconds_of(&shop, jam.stuck) > seconds)
        seconds = seconds_of(&shop, jam.stuck);
    *tally = (struct tally){true, seconds, seconds ? FILL_GONE : FILL_MOVES,
                            tr(stage->model->language, "without a page", "동안 멈춤")};
    return true;
}

const struct picture picture_locks = {
    .name = "locks", .draw = draw, .count = count, .unit = "requests"};
