/* A shop, its pool of connections and its database, as several pictures draw them. */
#include "lab/app/pictures/shop.h"

#include <string.h>

#include "lab/screens/lesson/flow/flow.h"

#define CPU_FULL (CPU_ALL / 100 * 95)

const struct part *database_next(const struct look *look, const struct part *after)
{
    for (uint32_t i = after ? (uint32_t)(after - look->parts) + 1 : 0; i < look->part_count; i++)
        if (look_figure_of(look, &look->parts[i], "log_since_checkpoint"))
            return &look->parts[i];
    return NULL;
}

const char *database_product(const struct part *database)
{
    const char *kind = catalog[database->kind]->name;
    return strcmp(kind, "mysql") == 0     ? "MySQL"
           : strcmp(kind, "mariadb") == 0 ? "MariaDB"
                                          : "PostgreSQL";
}

bool shop_take(const struct stage *stage, unsigned side, struct shop *shop)
{
    const struct look *look = stage->looks[side];
    const struct part *server = lineup_part(look, KIND_SERVER);
    *shop = (struct shop){.look = look,
                          .user = stage_user(stage, side),
                          .server = server,
                          .database = database_next(look, NULL)};
    if (!shop->user || !server || !shop->database)
        return false;
    shop->size = (int64_t)look_setting(look, server, "maximumPoolSize");
    shop->used = look_number(look, server, "pool_active");
    shop->hides_used = lineup_hides(look, server, "pool_active");
    shop->hides_waiting = lineup_hides(look, server, "pool_pending");
    /* With single flight a page waits for another one's query in its thread, not at the pool. */
    int64_t beside = look_number(look, server, "threads_busy") - shop->used;
    bool shares = look_setting(look, server, "single_flight") && shop->used && beside > 0;
    shop->waiting = look_number(look, server, "queued") +
                    (shares ? beside : look_number(look, server, "pool_pending"));
    return true;
}

struct tank shop_tank(struct stage *stage, unsigned side, const struct shop *shop, int64_t most)
{
    struct tank tank = lineup_tank(stage, side, shop->server);
    if (lineup_is_dead(&tank))
        return tank;
    while (most < shop->waiting)
        most *= 2;
    tank.most = shop->hides_waiting ? 0 : most;
    tank.amount = shop->waiting;
    tank.fill = FILL_WAITS;
    if (shop->hides_waiting)
        tank.lines[1] =
            (struct phrase){tr(stage->model->language, "? wait", "?건 대기"), STYLE_GUESS};
    tank.lines[0] = shop->waiting && !shop->hides_waiting
                        ? lineup_says(stage, STYLE_RISK, "%s wait", "%s건 대기", shop->waiting)
                        : lineup_says(stage, STYLE_PLAIN, "%s pages/s", "요청 %s/s",
                                      look_number(shop->look, shop->user, "due"));
    return tank;
}

struct framed shop_pool(struct stage *stage, const struct shop *shop, struct places_taken *places)
{
    bool full = shop->used >= shop->size;
    struct tank tank = {.title = tr(stage->model->language, "connection pool", "커넥션 풀")};
    *places = shop->hides_used
                  ? (struct places_taken){shop->size, shop->size, FILL_HIDDEN}
                  : (struct places_taken){shop->used, shop->size, full ? FILL_WAITS : FILL_MOVES};
    tank.lines[0] = (struct phrase){
        stage_print(stage, tr(stage->model->language, "%s of %s in use", "%s / %s 사용 중"),
                    shop->hides_used ? "?" : stage_count(stage, shop->used),
                    stage_count(stage, shop->size)),
        fill_style(places->fill)};
    return (struct framed){tank, places_taken_draw, places};
}

int64_t shop_cpu(const struct shop *shop)
{
    if (!shop->look->now_ns) /* no time has passed that it could be a share of */
        return 0;
    return look_number(shop->look, look_part_id(shop->look, shop->database->machine), "cpu");
}

const char *shop_cpu_words(struct stage *stage, const struct shop *shop)
{
    return stage_print(stage, "CPU %d %%", (int)((shop_cpu(shop) * 100 + CPU_ALL / 2) / CPU_ALL));
}

struct tank shop_database(struct stage *stage, unsigned side, const struct shop *shop)
{
    struct tank tank = lineup_tank(stage, side, shop->database);
    bool full = shop_cpu(shop) >= CPU_FULL;
    tank.title = database_product(shop->database);
    if (lineup_is_dead(&tank))
        return tank;
    tank.most = CPU_ALL;
    if (lineup_hides(shop->look, shop->database, "throughput")) {
        tank.lines[0] =
            (struct phrase){tr(stage->model->language, "? queries/s", "쿼리 ?/s"), STYLE_GUESS};
        tank.fill = FILL_HIDDEN;
        tank.amount = CPU_ALL;
        return tank;
    }
    tank.fill = full ? FILL_WAITS : FILL_MOVES;
    tank.amount = shop_cpu(shop);
    tank.lines[0] = lineup_says(stage, full ? STYLE_RISK : STYLE_PLAIN, "%s queries/s", "쿼리 %s/s",
                                look_number(shop->look, shop->database, "throughput"));
    tank.lines[1] = (struct phrase){shop_cpu_words(stage, shop), full ? STYLE_RISK : STYLE_DIM};
    return tank;
}

bool shop_asks_for(const struct stage *stage, const char *metric)
{
    const char *answer = stage->now.question->answer;
    size_t bytes = strlen(answer), end = strlen(metric);
    return bytes >= end && strcmp(answer + bytes - end, metric) == 0;
}

bool shop_counted(struct stage *stage, unsigned side, int64_t *number)
{
    const struct model *model = stage->model;
    const char *answer = stage->now.question->answer, *colon = strchr(answer, ':');
    struct value now, since, value;
    int64_t scale;
    if (colon)
        answer = stage_print(stage, "%s%s",
                             session_variant(model->session, stage->variants[side])->name, colon);
    if (!flow_figure_now(model, "world.time", &now) ||
        !flow_figure_now(model, "world.time.since", &since) || since.number == now.number ||
        !flow_figure_now(model, answer, &value))
        return false;
    lesson_unit(stage->now.question, &scale);
    *number = value.number / scale;
    return true;
}
