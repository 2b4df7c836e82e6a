/* `view: mails`: a worker does what waits in a RabbitMQ; who got a mail, and who got two. */
#include "lab/app/pictures/lineup.h"
#include "lab/screens/lesson/steps/screen.h"

/* A mail for each order that got its OK. */
struct mails {
    const struct part *queue, *worker, *user;
    int64_t all, once, twice;
    int64_t rate, rate_again; /* in the last second */
};

static bool mails_take(const struct stage *stage, unsigned side, struct mails *mails)
{
    const struct look *look = stage->looks[side];
    *mails = (struct mails){.queue = lineup_part(look, KIND_RABBITMQ),
                            .worker = lineup_part(look, KIND_WORKER),
                            .user = stage_user(stage, side)};
    if (!mails->queue || !mails->worker || !mails->user)
        return false;
    mails->all = look_number(look, mails->user, "acked");
    mails->twice = look_number(look, mails->user, "done_twice");
    mails->once = look_number(look, mails->user, "done") - mails->twice;
    bool works = mails->worker->up && mails->queue->up;
    mails->rate = works ? lineup_rate(look, mails->worker, "done+done_twice") : 0;
    mails->rate_again = works ? lineup_rate(look, mails->worker, "done_twice") : 0;
    return true;
}

static struct tank queue_tank(struct stage *stage, unsigned side, const struct mails *mails)
{
    const struct look *look = stage->looks[side];
    struct tank tank = lineup_tank(stage, side, mails->queue);
    int64_t waiting =
        look_number(look, mails->queue, "ready") + look_number(look, mails->queue, "unacked");
    int64_t again = waiting - (mails->all - mails->once - mails->twice);
    tank.title = "RabbitMQ";
    if (lineup_is_dead(&tank))
        return tank;
    tank.fill = FILL_WAITS;
    tank.amount = waiting;
    tank.most = mails->all > 0 ? mails->all : 1;
    if (lineup_starts(stage, side, mails->queue)) {
        tank.lines[0] = (struct phrase){
            tr(stage->model->language, "starts again", "다시 켜지는 중"), STYLE_RISK};
        return tank;
    }
    tank.lines[0] = lineup_says(stage, STYLE_RISK, "%s in the queue", "주문 %s건 대기", waiting);
    /* Acks and confirms that are on their way make a few seem done. */
    if (again >
        look_number(look, mails->queue, "unacked") + look_number(look, mails->user, "in_flight"))
        tank.lines[1] = lineup_says(stage, STYLE_GONE, "%s sent before", "%s건은 이미 보냄", again);
    else
        tank.lines[1] = lineup_oldest(stage, look_number(look, mails->worker, "oldest"));
    return tank;
}

static struct tank worker_tank(struct stage *stage, unsigned side, const struct mails *mails)
{
    struct tank tank = lineup_tank(stage, side, mails->worker);
    if (lineup_is_dead(&tank))
        return tank;
    tank.lines[0] = lineup_says(stage, STYLE_PLAIN, "%s mails/s", "초당 %s통", mails->rate);
    if (lineup_hides(stage->looks[side], mails->worker, "done_twice"))
        tank.lines[0].words = lineup_works(stage, side, mails->worker)
                                  ? tr(stage->model->language, "sends mails", "보내는 중")
                                  : NULL;
    else if (mails->rate_again > 0 && mails->rate_again >= mails->rate)
        tank.lines[1] =
            (struct phrase){tr(stage->model->language, "all again", "모두 두 번째"), STYLE_GONE};
    else if (mails->rate_again > 0)
        tank.lines[1] =
            lineup_says(stage, STYLE_GONE, "%s repeats", "%s통 중복", mails->rate_again);
    return tank;
}

static void people_take(struct stage *stage, unsigned side, const struct mails *mails,
                        struct piece pieces[3])
{
    int64_t none = mails->all - mails->once - mails->twice;
    pieces[0] =
        (struct piece){mails->twice, FILL_GONE,
                       mails->twice ? tr(stage->model->language, "two mails", "두 통") : NULL};
    pieces[1] =
        (struct piece){mails->once, FILL_SAFE,
                       mails->once ? tr(stage->model->language, "one mail", "한 통") : NULL};
    pieces[2] =
        (struct piece){none > 0 ? none : 0, FILL_NOTHING,
                       none > 0 ? tr(stage->model->language, "none yet", "아직 없음") : NULL};
    if (lineup_hides(stage->looks[side], mails->user, "done_twice"))
        pieces[0] =
            (struct piece){0, FILL_HIDDEN, tr(stage->model->language, "two: ?", "두 통: ?")};
}

static void draw(struct stage *stage, unsigned side, struct canvas *canvas)
{
    struct mails mails;
    struct piece pieces[3];
    if (!mails_take(stage, side, &mails)) {
        picture_parts.draw(stage, side, canvas);
        return;
    }
    people_take(stage, side, &mails, pieces);
    const struct band band = {pieces, 3, mails.all, 0};
    const struct wire wire = {.flows = mails.queue->up && lineup_works(stage, side, mails.worker),
                              .beat = stage->beat};
    const struct tank people = {
        .title = lineup_says(stage, STYLE_PLAIN, "%s people", "%s명", mails.all).words};
    const struct lineup_link links[] = {
        {.frame = {.tank = queue_tank(stage, side, &mails)}, .columns = {12, 25, 2}},
        {wire, {.tank = worker_tank(stage, side, &mails)}, {16, 0, 0}, 1},
        {wire, {people, band_draw, &band}, {14, 25, 3}, 0}};
    lineup_draw(canvas, &(struct lineup){links, 3});
}

static bool count(struct stage *stage, unsigned side, struct tally *tally)
{
    struct mails mails;
    if (!mails_take(stage, side, &mails))
        return false;
    *tally = (struct tally){
        true, mails.twice, mails.twice ? FILL_GONE : FILL_MOVES,
        flow_of(stage->model)->script.done
            ? tr(stage->model->language, "got two mails", "메일을 두 번 받음")
            : tr(stage->model->language, "have two mails so far", "지금까지 두 번 받음")};
    return true;
}

const struct picture picture_mails = {.name = "mails", .draw = draw, .count = count};
