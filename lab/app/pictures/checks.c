/* `view: checks`: a balancer's checks of a server that is dead, and the requests that wait for it.
 */
#include <string.h>

#include "lab/app/pictures/lineup.h"

#define SERVERS_MOST 4

struct checked {
    const struct part *balancer;
    const struct backend_view *servers; /* of the balancer */
    int count;
    const struct backend_view *dead; /* the first that does not run, or is out; NULL none */
};

/* False: there is no balancer, or it has more servers than can be drawn. */
static bool checked_take(const struct stage *stage, unsigned side, struct checked *checked)
{
    const struct look *look = stage->looks[side];
    const struct look_waits *waits = &look->waits;
    *checked = (struct checked){.servers = waits->backends};
    if (waits->backend_count == 0)
        return false;
    checked->balancer = look_part_id(look, waits->backends[0].balancer);
    for (uint32_t i = 0; i < waits->backend_count; i++) {
        const struct backend_view *view = &waits->backends[i];
        const struct part *server = look_part_id(look, view->server);
        if (view->balancer != waits->backends[0].balancer)
            break;
        if (!server)
            return false;
        checked->count++;
        if (!checked->dead && (!view->up || stage_is_dead(stage, side, server)))
            checked->dead = view;
    }
    return checked->balancer && checked->count <= SERVERS_MOST;
}

/* The question is about the slowest answer, not about the checks. */
static bool asks_latency(const struct stage *stage)
{
    return stage->now.question && strstr(stage->now.question->answer, ".latency_max") != NULL;
}

/* What the balancer's frame holds. */
struct inside {
    struct piece pieces[2];
    struct band band;
    struct framed frame;
};

/* A step for each check that has to fail; one that gets no answer fills until its timeout. */
static void checks_take(struct stage *stage, unsigned side, const struct checked *checked,
                        struct inside *inside)
{
    const struct backend_view *dead = checked->dead;
    struct phrase *lines = inside->frame.tank.lines;
    int64_t inter_ns = stage_setting(stage, side, checked->balancer, "inter");
    int64_t fall = stage_setting(stage, side, checked->balancer, "fall");
    int64_t failed = !dead ? 0 : dead->up ? dead->against : fall;
    int64_t waits_ns = dead && dead->up ? (int64_t)dead->checks_ns : 0;
    inside->pieces[0] = (struct piece){failed * inter_ns, FILL_GONE, NULL};
    inside->pieces[1] = (struct piece){waits_ns, FILL_WAITS, NULL};
    inside->band = (struct band){inside->pieces, 2, fall * inter_ns, inter_ns};
    lines[0] = (struct phrase){
        stage_print(stage, tr(stage->model->language, "%d of %d checks fail", "체크 실패 %d / %d"),
                    (int)failed, (int)fall),
        failed ? STYLE_GONE : STYLE_PLAIN};
    if (waits_ns > 10 * (int64_t)MS_NS)
        lines[1] = (struct phrase){
            stage_print(stage, tr(stage->model->language, "no answer, %s s", "응답 없이 %s초"),
                        stage_seconds(stage, waits_ns)),
            STYLE_RISK};
    else if (failed)
        lines[1] = (struct phrase){
            dead->silent ? tr(stage->model->language, "each timed out", "모두 타임아웃")
                         : tr(stage->model->language, "refused at once", "곧바로 거절됨"),
            STYLE_PLAIN};
    else
        lines[1] = (struct phrase){
            stage_print(stage, tr(stage->model->language, "one every %s s", "%s초마다 체크"),
                        stage_seconds(stage, inter_ns)),
            STYLE_DIM};
}

/* The request that has waited longest for a connection, until it goes to another server. */
static void requests_take(struct stage *stage, unsigned side, const struct checked *checked,
                          struct inside *inside)
{
    const struct backend_view *dead = checked->dead;
    struct phrase *lines = inside->frame.tank.lines;
    int64_t waiting = dead ? dead->connecting : 0, waits_ns = dead ? (int64_t)dead->connects_ns : 0;
    inside->pieces[0] = (struct piece){waits_ns, FILL_WAITS, NULL};
    inside->band = (struct band){
        inside->pieces, 1, stage_setting(stage, side, checked->balancer, "timeout_connect"), 0};
    lines[0] = lineup_says(stage, waiting ? STYLE_RISK : STYLE_PLAIN, "%s try to connect",
                           "%s건 연결 대기", waiting);
    lines[1] = lineup_says(stage, STYLE_PLAIN, "%s sent on", "%s건 다른 서버로",
                           look_number(stage->looks[side], checked->balancer, "redispatched"));
    if (waiting)
        lines[2] = lineup_says(stage, STYLE_RISK, "one for %s ms", "최장 %s ms",
                               waits_ns / (int64_t)MS_NS);
}

static void balancer_take(struct stage *stage, unsigned side, const struct checked *checked,
                          struct inside *inside)
{
    inside->frame =
        (struct framed){lineup_tank(stage, side, checked->balancer), NULL, &inside->band};
    if (lineup_is_dead(&inside->frame.tank))
        return;
    inside->frame.draw = band_draw;
    if (asks_latency(stage))
        requests_take(stage, side, checked, inside);
    else
        checks_take(stage, side, checked, inside);
    if (!stage->open)
        return;
    inside->pieces[0] = (struct piece){1, FILL_HIDDEN, NULL};
    inside->band.count = 1;
    inside->pieces[0].amount = inside->band.most;
    if (checked->dead)
        memset(inside->frame.tank.lines, 0, sizeof inside->frame.tank.lines);
}

static struct tank server_tank(struct stage *stage, unsigned side, const struct backend_view *view,
                               struct wire *wire)
{
    struct tank tank = lineup_tank(stage, side, look_part_id(stage->looks[side], view->server));
    bool in = view->up || stage->open;
    *wire = (struct wire){.flows = in, .fails = in && lineup_is_dead(&tank), .beat = stage->beat};
    if (!in) {
        tank.fill = FILL_OVER;
        tank.lines[0] =
            (struct phrase){tr(stage->model->language, "taken out", "제외됨"), STYLE_SAFE};
    } else if (!lineup_is_dead(&tank)) {
        tank.lines[0] =
            (struct phrase){tr(stage->model->language, "answers", "응답함"), STYLE_SAFE};
    }
    tank.most = in ? tank.most : 0;
    return tank;
}

static void draw(struct stage *stage, unsigned side, struct canvas *canvas)
{
    struct checked checked;
    struct inside inside;
    struct tank servers[SERVERS_MOST];
    struct wire wires[SERVERS_MOST];
    if (!checked_take(stage, side, &checked) || canvas->rows < 3 * checked.count) {
        picture_parts.draw(stage, side, canvas);
        return;
    }
    balancer_take(stage, side, &checked, &inside);
    const struct tank user = stage_user_tank(stage, side);
    const struct wire asks = stage_user_wire(stage, side);
    enum { ALL, FRONT, USER, ASKS, BALANCER, SERVERS, FIRST };
    struct box boxes[FIRST + 3 * SERVERS_MOST] = {
        [ALL] = {.across = true},
        [FRONT] = {.across = true, .rank = 1, .columns = {20, 0, 1}},
        [USER] = {FRONT, .columns = {14, 0, 1}, .draw = tank_draw, .what = &user},
        [ASKS] = {FRONT, .columns = {6, 0, 1}, .draw = wire_draw, .what = &asks},
        [BALANCER] = {.columns = {22, 0, 2}, .draw = lineup_frame_draw, .what = &inside.frame},
        [SERVERS] = {.columns = {15, 30, 1}}};
    for (int i = 0; i < checked.count; i++) {
        int at = FIRST + 3 * i;
        servers[i] = server_tank(stage, side, &checked.servers[i], &wires[i]);
        boxes[at] = (struct box){SERVERS, .across = true, .rows = {3, 0, 1}};
        boxes[at + 1] =
            (struct box){at, .columns = {3, 0, 1}, .draw = wire_draw, .what = &wires[i]};
        boxes[at + 2] =
            (struct box){at, .columns = {12, 0, 3}, .draw = tank_draw, .what = &servers[i]};
    }
    boxes_draw(boxes, FIRST + 3 * checked.count, canvas);
}

/* A request that still waits will take at least as long as it has so far. */
static void count_slowest(struct stage *stage, unsigned side, const struct checked *checked,
                          struct tally *tally)
{
    int64_t slowest_ns = look_number(stage->looks[side], stage_user(stage, side), "latency_max");
    int64_t waits_ns = checked->dead ? (int64_t)checked->dead->connects_ns : 0, scale;
    bool late = slowest_ns >= stage_setting(stage, side, checked->balancer, "timeout_connect");
    lesson_unit(stage->now.question, &scale);
    if (waits_ns > slowest_ns)
        *tally =
            (struct tally){true, waits_ns / scale, FILL_WAITS,
                           tr(stage->model->language, "and still waiting", "동안 아직 대기 중")};
    else
        *tally = (struct tally){true, slowest_ns / scale, late ? FILL_WAITS : FILL_SAFE,
                                tr(stage->model->language, "for the slowest", "걸린 응답이 최장")};
}

/* The second of the run at which the server is out; or the slowest answer so far. */
static bool count(struct stage *stage, unsigned side, struct tally *tally)
{
    const struct look *look = stage->looks[side];
    struct checked checked;
    if (!checked_take(stage, side, &checked))
        return false;
    if (asks_latency(stage)) {
        count_slowest(stage, side, &checked, tally);
        return true;
    }
    if (!strstr(stage->now.question->answer, "world.time"))
        return false;
    bool out = checked.dead && !checked.dead->up;
    uint64_t at_ns = out ? checked.dead->changed_ns + SECOND_NS / 2 : look->now_ns;
    *tally = (struct tally){
        true, (int64_t)(at_ns / SECOND_NS), checked.dead && !out ? FILL_WAITS : FILL_MOVES,
        out ? tr(stage->model->language, "on the clock: taken out", "시점에 제외됨")
        : checked.dead
            ? tr(stage->model->language, "on the clock: dead, but still in", "현재, 아직 안 빠짐")
            : tr(stage->model->language, "on the clock: all is well", "현재, 모두 정상")};
    return true;
}

const struct picture picture_checks = {.name = "checks", .draw = draw, .count = count};
