/* `view: orders`: what waits in a RabbitMQ, and whether that is in its memory or on its disk. */
#include "lab/app/pictures/lineup.h"

#define SCALE_LEAST 1000 /* a few messages are no full queue */

/* What a broker has, or had when it died. */
struct held {
    int64_t waiting, memory, gone; /* memory: of those that wait, so many are not on the disk */
    bool away, hidden;             /* away: nobody can say yet what is left */
};

static struct held held_of(const struct stage *stage, unsigned side)
{
    const struct look *look = stage->looks[side];
    const struct part *queue = lineup_part(look, KIND_RABBITMQ), *user = stage_user(stage, side);
    struct held held = {.waiting =
                            look_number(look, queue, "ready") + look_number(look, queue, "unacked"),
                        .memory = look_number(look, queue, "at_risk_kill"),
                        .gone = look_number(look, user, "acked_lost"),
                        .away = look_number(look, user, "unreachable") > 0,
                        .hidden = lineup_hides(look, queue, "at_risk_kill")};
    held.memory = held.memory < held.waiting ? held.memory : held.waiting;
    return held;
}

/* Of both cases, with what they held at the fault; it grows in few steps. */
static int64_t scale_of(const struct stage *stage)
{
    int64_t scale = SCALE_LEAST;
    for (unsigned side = 0; side < stage->sides; side++) {
        const struct held held = held_of(stage, side);
        while (scale < held.waiting + held.gone)
            scale *= scale < 5 * SCALE_LEAST ? 5 : 2;
    }
    return scale;
}

static struct phrase where_words(struct stage *stage, const struct held *held)
{
    if (held->hidden)
        return (struct phrase){tr(stage->model->language, "on the disk: ?", "디스크에는 ?건"),
                               STYLE_GUESS};
    if (held->gone)
        return lineup_says(stage, STYLE_GONE, "%s are gone", "%s건 사라짐", held->gone);
    if (held->memory > held->waiting - held->memory)
        return lineup_says(stage, STYLE_RISK, "%s in memory", "%s건 메모리에만", held->memory);
    return lineup_says(stage, held->waiting ? STYLE_SAFE : STYLE_DIM, "%s on the disk",
                       "%s건은 디스크에", held->waiting - held->memory);
}

static void queue_take(struct stage *stage, unsigned side, struct piece pieces[3],
                       struct band *band, struct framed *frame)
{
    const struct part *queue = lineup_part(stage->looks[side], KIND_RABBITMQ);
    const struct held held = held_of(stage, side);
    *frame = (struct framed){lineup_tank(stage, side, queue), NULL, band};
    frame->tank.title = "RabbitMQ";
    if (lineup_is_dead(&frame->tank))
        return;
    frame->draw = band_draw;
    pieces[0] = (struct piece){held.hidden ? 0 : held.gone, FILL_GONE, NULL};
    pieces[1] =
        (struct piece){held.waiting - held.memory, held.hidden ? FILL_MOVES : FILL_SAFE, NULL};
    pieces[2] = (struct piece){held.memory, FILL_WAITS, NULL};
    *band = (struct band){pieces, 3, scale_of(stage), 0};
    frame->tank.lines[0] =
        lineup_starts(stage, side, queue)
            ? (struct phrase){tr(stage->model->language, "starts again", "다시 켜지는 중"),
                              STYLE_RISK}
            : lineup_says(stage, STYLE_STRONG, "%s in the queue", "주문 %s건 대기", held.waiting);
    if (!held.away || held.gone)
        frame->tank.lines[1] = where_words(stage, &held);
}

static struct tank worker_tank(struct stage *stage, unsigned side, const struct part *worker)
{
    const struct look *look = stage->looks[side];
    struct tank tank = lineup_tank(stage, side, worker);
    if (!lineup_is_dead(&tank))
        tank.lines[0] = lineup_says(stage, STYLE_PLAIN, "does %s/s", "%s/s 처리",
                                    lineup_rate(look, worker, "done+done_twice"));
    return tank;
}

static bool fits(const struct stage *stage, unsigned side)
{
    return lineup_part(stage->looks[side], KIND_RABBITMQ) && stage_user(stage, side);
}

static void draw(struct stage *stage, unsigned side, struct canvas *canvas)
{
    const struct look *look = stage->looks[side];
    const struct part *worker = lineup_part(look, KIND_WORKER);
    struct piece pieces[3];
    struct band band;
    if (!fits(stage, side)) {
        picture_parts.draw(stage, side, canvas);
        return;
    }
    struct lineup_link links[] = {{.frame = {.tank = stage_user_tank(stage, side)},
                                   .columns = {10, stage->sides > 1 ? 0 : 16, 1}},
                                  {stage_user_wire(stage, side), .columns = {22, 27, 3}},
                                  {.columns = {16, 0, 1}, .rank = 1}};
    queue_take(stage, side, pieces, &band, &links[1].frame);
    if (links[0].frame.tank.lines[0].style == STYLE_GONE) /* short enough for a half */
        links[0].frame.tank.lines[0].words = tr(stage->model->language, "no OK", "OK 없음");
    if (worker) {
        links[1].frame.tank.lines[2] = lineup_oldest(stage, look_number(look, worker, "oldest"));
        links[2].frame.tank = worker_tank(stage, side, worker);
        links[2].wire =
            (struct wire){.flows = lineup_works(stage, side, worker), .beat = stage->beat};
    }
    lineup_draw(canvas, &(struct lineup){links, worker && stage->sides == 1 ? 3 : 2});
}

/* At risk until the broker dies; what is gone is known when it answers again. */
static bool count(struct stage *stage, unsigned side, struct tally *tally)
{
    if (!fits(stage, side))
        return false;
    const struct held held = held_of(stage, side);
    const struct look *before = stage->before[side];
    const struct part *queue = lineup_part(stage->looks[side], KIND_RABBITMQ);
    bool died = held.away || held.gone || !queue->up || (before && queue->stopped_ns > 0);
    int64_t number = died ? held.gone : held.memory;
    *tally = (struct tally){!held.away || held.gone, number,
                            !number ? FILL_SAFE
                            : died  ? FILL_GONE
                                    : FILL_WAITS,
                            died ? tr(stage->model->language, "gone", "사라짐")
                                 : tr(stage->model->language, "at risk", "위험")};
    return true;
}

const struct picture picture_orders = {.name = "orders", .draw = draw, .count = count};
