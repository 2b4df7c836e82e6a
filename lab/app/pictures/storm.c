/* `view: storm`: an app that tries again, a server's queue, and whether anybody still waits for
 * what its threads do. */
#include <string.h>

#include "lab/course/lesson/lesson.h"
#include "lab/session/snapshot/tracks.h"
#include "lab/app/pictures/shop.h"

#define QUEUE_FULL 400 /* requests that fill the frame; more share it */

struct storm {
    const struct look *look;
    const struct part *user, *server;
    bool hidden, dead;
    int64_t due, retries; /* each second; retries -1: the world does not watch them */
    int64_t queued, busy, threads;
    struct queue_view left;
    struct phrase gate; /* what refuses requests in the app; no words: nothing can */
    bool shut;          /* nothing passes it */
};

static int64_t retries_now(const struct look *look, const struct part *user)
{
    struct track track;
    for (uint32_t i = 0; i < look->chart_count; i++)
        if (track_watched(look, i, &track) == user &&
            strcmp(strchr(look->charts[i].name, '.'), ".retries") == 0)
            return track.known ? track.now : 0;
    return -1;
}

/* The circuit breaker, else the rate limiter. */
static void gate_take(struct stage *stage, struct storm *storm)
{
    const struct figure *state = look_figure_of(storm->look, storm->user, "breaker_state");
    int64_t limit = (int64_t)look_setting(storm->look, storm->user, "rate_limit");
    if (!state || !look_setting(storm->look, storm->user, "breaker")) {
        if (limit > 0 && limit % (int64_t)RATE_ONE == 0)
            storm->gate =
                lineup_says(stage, storm->due > limit / (int64_t)RATE_ONE ? STYLE_RISK : STYLE_DIM,
                            "at most %s/s", "최대 %s/s 통과", limit / (int64_t)RATE_ONE);
    } else if (storm->hidden || state->hidden) {
        storm->gate =
            (struct phrase){tr(stage->model->language, "breaker ?", "브레이커 ?"), STYLE_GUESS};
    } else if (strcmp(state->value.words, "open") == 0) {
        storm->gate = (struct phrase){tr(stage->model->language, "─/ breaker open", "─/ 서킷 열림"),
                                      STYLE_GONE};
        storm->shut = true;
    } else if (strcmp(state->value.words, "closed") == 0) {
        storm->gate =
            (struct phrase){tr(stage->model->language, "breaker closed", "서킷 닫힘"), STYLE_SAFE};
    } else {
        storm->gate =
            (struct phrase){tr(stage->model->language, "─/ half open", "─/ 반만 열림"), STYLE_RISK};
    }
}

static bool storm_take(struct stage *stage, unsigned side, struct storm *storm)
{
    const struct look *look = stage->looks[side];
    const struct part *user = stage_user(stage, side), *server = lineup_part(look, KIND_SERVER);
    if (!user || !server || look->walls.loops)
        return false;
    *storm = (struct storm){.look = look,
                            .user = user,
                            .server = server,
                            .hidden = lineup_hides(look, server, "queued"),
                            .dead = !server->up,
                            .due = look_number(look, user, "due"),
                            .retries = retries_now(look, user),
                            .queued = look_number(look, server, "queued"),
                            .busy = look_number(look, server, "threads_busy"),
                            .threads = (int64_t)look_setting(look, server, "maxThreads"),
                            .left = look->waits.queue};
    gate_take(stage, storm);
    return true;
}

/* First attempts and retries, on a scale that holds every attempt of a storm. */
static struct framed app_frame(struct stage *stage, const struct storm *storm, struct throng *field)
{
    int64_t retries = storm->retries > 0 ? storm->retries : 0, most = 3 * storm->due;
    struct tank tank = {.title = tr(stage->model->language, "the app", "앱")};
    tank.lines[0] = lineup_says(stage, STYLE_MOVES, "%s orders/s", "주문 %s/s", storm->due);
    if (storm->hidden)
        tank.lines[1] =
            (struct phrase){tr(stage->model->language, "? retries/s", "재시도 ?/s"), STYLE_GUESS};
    else if (storm->retries >= 0)
        tank.lines[1] = lineup_says(stage, retries ? STYLE_RISK : STYLE_DIM, "+ %s retries/s",
                                    "+ 재시도 %s/s", retries);
    tank.lines[2] = storm->gate;
    *field = (struct throng){
        .meter = {.spans = {{storm->due, {"●", STYLE_MOVES}}, {retries, {"●", STYLE_RISK}}},
                  .most = most > storm->due + retries ? most : storm->due + retries,
                  .bare = true}};
    return (struct framed){tank, throng_draw, field};
}

/* The oldest requests come first: they are the ones that the app has given up. */
static struct framed queue_frame(struct stage *stage, const struct storm *storm,
                                 struct throng *field)
{
    struct tank tank = {.title = tr(stage->model->language, "queue", "큐")};
    int64_t left = storm->left.queued_left,
            most = storm->queued > QUEUE_FULL ? storm->queued : QUEUE_FULL;
    uint64_t limit = look_setting(storm->look, storm->server, "queue");
    if (storm->dead) {
        tank.lines[0] =
            (struct phrase){tr(stage->model->language, "thrown away", "큐가 사라짐"), STYLE_PLAIN};
        return (struct framed){.tank = tank};
    }
    if (storm->hidden) {
        tank.lines[0] =
            (struct phrase){tr(stage->model->language, "? wait", "?건 대기"), STYLE_GUESS};
        *field = (struct throng){{.spans = {meter_span(FILL_HIDDEN, 1)}, .most = 1}, true};
        return (struct framed){tank, throng_draw, field};
    }
    tank.state = lineup_says(stage, STYLE_PLAIN, "%s wait", "%s건 대기", storm->queued).words;
    tank.frame = left ? STYLE_GONE : STYLE_PLAIN;
    if (left)
        tank.lines[0] = lineup_says(stage, STYLE_GONE, "x %s given up", "x %s건 이미 포기", left);
    else if (limit < (uint64_t)most)
        tank.lines[0] = lineup_says(stage, STYLE_DIM, "room for %s", "최대 %s건", (int64_t)limit);
    else
        tank.lines[0] = (struct phrase){
            tr(stage->model->language, "none given up", "포기한 요청 없음"), STYLE_DIM};
    *field = (struct throng){.meter = {.spans = {meter_span(FILL_GONE, left),
                                                 {storm->queued - left, {"●", STYLE_MOVES}}},
                                       .most = most}};
    return (struct framed){tank, throng_draw, field};
}

static struct framed threads_frame(struct stage *stage, unsigned side, const struct storm *storm,
                                   struct throng *field)
{
    const struct look *look = storm->look;
    struct tank tank = lineup_tank(stage, side, storm->server);
    int64_t useful = look_number(look, storm->user, "throughput"), left = storm->left.working_left;
    int64_t cpu = look_number(look, look_part_id(look, storm->server->machine), "cpu");
    tank.title = lineup_says(stage, STYLE_PLAIN, "%s threads", "스레드 %s개", storm->threads).words;
    if (lineup_is_dead(&tank))
        return (struct framed){.tank = tank};
    if (storm->hidden) {
        tank.lines[0] = (struct phrase){
            tr(stage->model->language, "? useful answers/s", "쓸모 있는 응답 ?/s"), STYLE_GUESS};
        *field = (struct throng){{.spans = {meter_span(FILL_HIDDEN, 1)}, .most = 1}, true};
        return (struct framed){tank, throng_draw, field};
    }
    tank.lines[0] = lineup_says(stage,
                                useful ? STYLE_SAFE
                                : left ? STYLE_GONE
                                       : STYLE_DIM,
                                "%s useful answers/s", "쓸모 있는 응답 %s/s", useful);
    tank.lines[1] = (struct phrase){
        stage_print(stage, tr(stage->model->language, "%s busy, CPU %d %%", "%s개 바쁨, CPU %d %%"),
                    stage_count(stage, storm->busy),
                    look->now_ns ? (int)((cpu * 100 + CPU_ALL / 2) / CPU_ALL) : 0),
        storm->busy >= storm->threads ? STYLE_RISK : STYLE_DIM};
    *field = (struct throng){
        .meter = {.spans = {meter_span(FILL_GONE, left), meter_span(FILL_SAFE, storm->busy - left)},
                  .most = storm->threads}};
    return (struct framed){tank, throng_draw, field};
}

static void draw(struct stage *stage, unsigned side, struct canvas *canvas)
{
    struct storm storm;
    struct throng app, queue, threads;
    if (!storm_take(stage, side, &storm)) {
        picture_parts.draw(stage, side, canvas);
        return;
    }
    bool sends = storm.look->now_ns > 0 && storm.due > 0;
    bool works = !stage_is_dead(stage, side, storm.server) && (storm.hidden ? sends : storm.busy);
    const struct lineup_link links[] = {
        {.frame = app_frame(stage, &storm, &app), .columns = {19, 0, 1}, .rank = 2},
        {{.flows = sends && !storm.shut, .fails = storm.dead || storm.shut, .beat = stage->beat},
         queue_frame(stage, &storm, &queue),
         .columns = {23, 0, 3}},
        {{.flows = works,
          .fails = works && !storm.hidden && storm.left.working_left == storm.busy,
          .beat = stage->beat},
         threads_frame(stage, side, &storm, &threads),
         .columns = {24, 0, 1},
         .rank = 1}};
    lineup_draw(canvas, &(struct lineup){links, 3});
}

/* The seconds without service count from the script's mark, not before.  A choice has the useful
 * answers. */
static bool count(struct stage *stage, unsigned side, struct tally *tally)
{
    const struct part *user = stage_user(stage, side);
    int64_t seconds = 0;
    if (user && stage->now.question->form == QUESTION_CHOICE) {
        int64_t useful = look_number(stage->looks[side], user, "throughput");
        *tally = (struct tally){
            !lineup_hides(stage->looks[side], user, "throughput"), useful,
            useful ? FILL_SAFE : FILL_GONE,
            tr(stage->model->language, "useful answers a second", "매초 쓸모 있는 응답")};
        return true;
    }
    if (!shop_asks_for(stage, ".dark.since"))
        return false;
    if (!shop_counted(stage, side, &seconds))
        *tally = tally_none(tr(stage->model->language, "not counted yet", "아직 세기 전"));
    else
        *tally = (struct tally){true, seconds, seconds ? FILL_GONE : FILL_SAFE,
                                tr(stage->model->language, "down", "죽어 있음")};
    return true;
}

const struct picture picture_storm = {
    .name = "storm", .draw = draw, .count = count, .unit = "orders"};
