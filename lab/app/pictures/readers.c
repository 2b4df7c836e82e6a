/* `view: readers`: the workers of one Kafka group, each with its partitions and what waits there.
 */
#include "lab/app/pictures/lineup.h"

#define READERS_MOST 4
#define SCALE_LEAST  1000 /* a few records are no backlog */

/* The workers that read with the first one, in the order of the world. */
struct group {
    const struct part *workers[READERS_MOST];
    struct look_share shares[READERS_MOST];
    int count;
    int64_t lag;
    const struct part *dead; /* the one that ended last */
};

static struct look_share share_of(const struct look *look, const struct part *worker)
{
    for (uint32_t i = 0; i < look->waits.share_count; i++)
        if (look->waits.shares[i].worker == worker->id)
            return look->waits.shares[i];
    return (struct look_share){.since_ns = TIME_NEVER};
}

/* False: there is no log, or its group has more workers than can be drawn. */
static bool group_take(const struct stage *stage, unsigned side, struct group *group)
{
    const struct look *look = stage->looks[side];
    const struct part *first = lineup_part(look, KIND_WORKER);
    uint32_t number = first ? share_of(look, first).group : 0;
    *group = (struct group){.count = 0};
    for (uint32_t i = 0; first && i < look->part_count; i++) {
        const struct part *part = &look->parts[i];
        if (part->kind != KIND_WORKER || share_of(look, part).group != number)
            continue;
        if (group->count == READERS_MOST)
            return false;
        group->workers[group->count] = part;
        group->shares[group->count] = share_of(look, part);
        group->lag += (int64_t)group->shares[group->count++].lag;
        if (stage_is_dead(stage, side, part) &&
            (!group->dead || part->stopped_ns > group->dead->stopped_ns))
            group->dead = part;
    }
    return first && lineup_part(look, KIND_KAFKA) && stage_user(stage, side);
}

static struct tank partitions_tank(struct stage *stage, unsigned side, const struct group *group,
                                   int at)
{
    const struct look_share *share = &group->shares[at];
    uint64_t now_ns = stage->looks[side]->now_ns;
    struct phrase oldest =
        lineup_oldest(stage, share->since_ns < now_ns ? (int64_t)(now_ns - share->since_ns) : 0);
    struct tank tank = {.title = lineup_says(stage, STYLE_PLAIN, "Kafka: %s partitions",
                                             "Kafka 파티션 %s개", share->partitions)
                                     .words,
                        .frame = share->partitions ? STYLE_PLAIN : STYLE_DIM,
                        .fill = oldest.words ? FILL_WAITS : FILL_MOVES,
                        .amount = oldest.words ? (int64_t)share->lag : 0,
                        .most = share->partitions ? SCALE_LEAST : 0};
    while (tank.most && tank.most < group->lag)
        tank.most *= tank.most < 5 * SCALE_LEAST ? 5 : 2;
    if (!share->partitions && share->unread && group->workers[at] == group->dead)
        return (struct tank){.title = lineup_says(stage, STYLE_PLAIN, "%s partitions, no worker",
                                                  "워커 없는 파티션 %s개", share->unread)
                                          .words,
                             .lines = {lineup_says(stage, STYLE_RISK, "%s wait", "%s건 대기",
                                                   (int64_t)share->unread_lag)}};
    if (!share->partitions)
        return tank;
    tank.lines[0] = lineup_says(stage, oldest.words ? STYLE_RISK : STYLE_DIM, "%s wait",
                                "%s건 대기", (int64_t)share->lag);
    tank.within = oldest.words ? tank.lines[0].words : NULL;
    tank.lines[0] = oldest.words ? oldest : tank.lines[0];
    return tank;
}

/* Of a dead one, how long the group has missed its heartbeats; its timeout would be the answer. */
static struct tank worker_tank(struct stage *stage, unsigned side, const struct group *group,
                               int at)
{
    const struct look *look = stage->looks[side];
    const struct part *worker = group->workers[at];
    const struct look_share *share = &group->shares[at];
    struct tank tank = lineup_tank(stage, side, worker);
    int64_t session_ns = stage_setting(stage, side, worker, "session-timeout");
    int64_t silent_ns = session_ns - ((int64_t)share->until_ns - (int64_t)look->now_ns);
    if (lineup_is_dead(&tank) && share->partitions && !stage->open) {
        silent_ns = silent_ns < session_ns ? silent_ns : session_ns;
        tank.lines[0] = (struct phrase){
            stage_print(stage, tr(stage->model->language, "silent %d of %d s", "무응답 %d / %d초"),
                        (int)(silent_ns / (int64_t)SECOND_NS),
                        (int)(session_ns / (int64_t)SECOND_NS)),
            STYLE_GONE};
        tank.state = stage_state(stage, side, worker);
    } else if (!lineup_is_dead(&tank)) {
        bool behind = share->since_ns < look->now_ns && look->now_ns - share->since_ns >= SECOND_NS;
        tank.lines[0] = lineup_says(stage, STYLE_PLAIN, "does %s/s", "%s/s 처리",
                                    lineup_rate(look, worker, "done+done_twice"));
        if (behind)
            tank.lines[1] = (struct phrase){tr(stage->model->language, "catches up", "따라잡는 중"),
                                            STYLE_SAFE};
        else if (group->dead)
            tank.lines[1] = (struct phrase){
                tr(stage->model->language, "has time to spare", "한가함"), STYLE_RISK};
    }
    return tank;
}

/* One worker's row: the wire from the user, its partitions, and itself.  A flat one has a single
 * line inside its frames. */
struct row {
    struct wire in;
    struct lineup_link links[2];
    struct lineup lineup;
};

static void row_take(struct stage *stage, unsigned side, const struct group *group, int at,
                     bool flat, struct row *row)
{
    bool has = group->shares[at].partitions > 0;
    row->in = has ? stage_user_wire(stage, side) : (struct wire){0};
    row->links[0] = (struct lineup_link){.frame = {.tank = partitions_tank(stage, side, group, at)},
                                         .columns = {14, 26, 3}};
    row->links[1] = (struct lineup_link){.frame = {.tank = worker_tank(stage, side, group, at)},
                                         .columns = {12, 23, 1}};
    bool dead = lineup_is_dead(&row->links[1].frame.tank);
    row->links[1].frame.tank.most *= !flat;
    row->links[1].wire =
        (struct wire){.flows = has && !dead, .fails = has && dead, .beat = stage->beat};
    row->lineup = (struct lineup){row->links, 2};
}

static void draw(struct stage *stage, unsigned side, struct canvas *canvas)
{
    struct group group;
    struct row rows[READERS_MOST];
    if (!group_take(stage, side, &group) || canvas->rows < 3 * group.count) {
        picture_parts.draw(stage, side, canvas);
        return;
    }
    const struct tank user = stage_user_tank(stage, side);
    enum { ALL, USER, ROWS, FIRST };
    struct box boxes[FIRST + 3 * READERS_MOST] = {
        [ALL] = {.across = true},
        [USER] = {.rank = 1, .columns = {11, 0, 1}, .draw = tank_draw, .what = &user},
        [ROWS] = {.columns = {34, 60, 7}}};
    for (int i = 0; i < group.count; i++) {
        int at = FIRST + 3 * i;
        row_take(stage, side, &group, i, canvas->rows < 4 * group.count, &rows[i]);
        boxes[at] = (struct box){ROWS, .across = true, .rows = {3, 0, 1}};
        boxes[at + 1] =
            (struct box){at, .columns = {4, 0, 1}, .draw = wire_draw, .what = &rows[i].in};
        boxes[at + 2] =
            (struct box){at, .columns = {30, 56, 10}, .draw = lineup_draw, .what = &rows[i].lineup};
    }
    boxes_draw(boxes, FIRST + 3 * group.count, canvas);
}

/* Seconds since a worker ended, until another one has its partitions. */
static bool count(struct stage *stage, unsigned side, struct tally *tally)
{
    const struct look *look = stage->looks[side];
    struct group group;
    if (!group_take(stage, side, &group))
        return false;
    *tally = (struct tally){
        true, 0, FILL_MOVES,
        tr(stage->model->language, "so far: all workers run", "아직 모든 워커가 정상")};
    if (group.dead)
        *tally = (struct tally){
            true, (int64_t)((look->now_ns - group.dead->stopped_ns) / SECOND_NS), FILL_WAITS,
            tr(stage->model->language, "so far, and nobody takes over",
               "지났지만 아직 이어받지 않음")};
    for (int i = 0; group.dead && i < group.count; i++) {
        int64_t took_ns = look_number(look, group.workers[i], "takeover");
        if (took_ns)
            *tally = (struct tally){true, (took_ns + (int64_t)SECOND_NS / 2) / (int64_t)SECOND_NS,
                                    FILL_WAITS,
                                    stage_print(stage,
                                                tr(stage->model->language, "until %s took over",
                                                   "뒤에 %s 워커가 이어받음"),
                                                group.workers[i]->name)};
    }
    return true;
}

const struct picture picture_readers = {.name = "readers", .draw = draw, .count = count};
