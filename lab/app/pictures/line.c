/* `view: line`: writes on their way from a master to its replica.  What is on the line when both
 * it and the master go is in neither of them; a FLUSHALL crosses it like any write. */
#include "lab/session/snapshot/writes.h"
#include "lab/tui/widgets/boxes.h"
#include "lab/app/pictures/picture.h"

#include <string.h>

struct way {
    const struct part *master, *copy; /* as the world's file has them */
    bool dead, cut, follows;          /* the copy still follows the master */
    bool syncs;     /* it waits for its first snapshot: no single write is on the line yet */
    int64_t behind; /* writes with an OK that the copy does not have yet */
    int64_t gone;   /* that it never gets */
    uint64_t flushed_ns, arrived_ns; /* FLUSHALL at the master, at the copy; 0: no */
};

/* When all keys of this store were deleted. */
static uint64_t flushed_at(const struct stage *stage, const struct part *store)
{
    const struct model *model = stage->model;
    for (uint32_t i = 0; i < model->news_count; i++)
        if (model->news[i].what == TRACE_FLUSHED && strcmp(model->news[i].who, store->name) == 0 &&
            model->news[i].time_ns <= stage->looks[0]->now_ns)
            return model->news[i].time_ns;
    return 0;
}

static bool way_take(const struct stage *stage, struct way *way)
{
    const struct look *look = stage->looks[0];
    *way = (struct way){0};
    for (uint32_t i = 0; i < look->part_count; i++) {
        const struct part *part = &look->parts[i];
        if (part_keeps(part) && part->family == part->id && !way->master)
            way->master = part;
        else if (part_keeps(part) && !way->copy)
            way->copy = part;
    }
    if (!way->master || !way->copy)
        return false;
    const struct figure *behind = look_figure_of(look, way->copy, "writes_behind");
    way->dead = stage_is_dead(stage, 0, way->master);
    way->cut = stage_is_cut(stage, 0, way->master, way->copy);
    way->follows = behind && behind->known;
    way->behind = look_number(look, way->copy, "writes_behind");
    way->syncs = way->follows && !way->dead && !way->cut && way->master->kept.acked > 0 &&
                 look_number(look, way->copy, "keys") == 0 && !flushed_at(stage, way->master);
    way->behind = way->syncs ? 0 : way->behind;
    way->gone = writes_of_all(look).gone;
    way->flushed_ns = flushed_at(stage, way->master);
    way->arrived_ns = way->flushed_ns ? flushed_at(stage, way->copy) : 0;
    return true;
}

/* Nothing comes any more of what was under way. */
static bool is_lost(const struct way *way)
{
    return way->dead && (way->cut || !way->follows);
}

static struct tank master_of(struct stage *stage, const struct way *way)
{
    const char *state = stage_state(stage, 0, way->master);
    struct tank tank = {.title = tr(stage->model->language, "master", "마스터"),
                        .state = state             ? state
                                 : way->flushed_ns ? "FLUSHALL"
                                                   : NULL,
                        .frame = state || way->flushed_ns ? STYLE_GONE : STYLE_PLAIN};
    int64_t acked = (int64_t)way->master->kept.acked;
    if (way->flushed_ns) {
        tank.lines[0] = (struct phrase){
            stage_print(stage, tr(stage->model->language, "%s deleted", "%s건 삭제됨"),
                        stage_count(stage, way->gone)),
            STYLE_GONE};
        tank.fill = FILL_GONE;
        tank.amount = tank.most = 1;
    } else if (way->follows) {
        tank.lines[0] = (struct phrase){
            stage_print(stage, tr(stage->model->language, "said OK to %s", "%s건에 OK"),
                        stage_count(stage, acked)),
            STYLE_PLAIN};
        tank.fill = way->dead ? FILL_OVER : FILL_MOVES;
        tank.amount = acked > 0;
        tank.most = 1;
    }
    return tank;
}

static struct tank copy_of(struct stage *stage, const struct way *way)
{
    int64_t keys = look_number(stage->looks[0], way->copy, "keys");
    const char *number = stage_count(stage, keys);
    struct tank tank = {
        .title = tr(stage->model->language, "replica", "레플리카"), .amount = 1, .most = 1};
    if (stage->open) {
        tank.lines[0] = (struct phrase){stage_say(stage, WORD_SHOWN_AFTER_GUESS), STYLE_GUESS};
        tank.fill = FILL_HIDDEN;
        return tank;
    }
    if (way->arrived_ns) {
        tank.lines[0] = (struct phrase){
            tr(stage->model->language, "all deleted, too", "여기도 모두 삭제됨"), STYLE_GONE};
        tank.lines[1] = (struct phrase){
            stage_print(stage, tr(stage->model->language, "%s new since", "그 뒤 새로 %s건"),
                        number),
            STYLE_PLAIN};
        tank.fill = FILL_GONE;
        return tank;
    }
    tank.lines[0] = (struct phrase){
        stage_print(stage, tr(stage->model->language, "has %s", "%s건 있음"), number), STYLE_SAFE};
    if (!way->follows)
        tank.lines[1] = (struct phrase){
            tr(stage->model->language, "is the master now", "이제 마스터"), STYLE_PLAIN};
    const struct part *user = stage_user(stage, 0);
    if (!way->follows && user && !stage_is_answered(stage, 0, user))
        tank.lines[2] = (struct phrase){
            tr(stage->model->language, "app gets no OK", "앱에 OK 없음"), STYLE_GONE};
    tank.fill = FILL_SAFE;
    tank.amount = keys > 0;
    return tank;
}

/* --- between them ----------------------------------------------------------------------------- */

static struct line line_of(struct stage *stage, const struct way *way)
{
    bool lost = is_lost(way);
    int64_t cells = lost ? way->gone : way->behind;
    const char *number = stage_count(stage, cells);
    if (stage->open)
        return (struct line){.fill = FILL_HIDDEN,
                             .above = tr(stage->model->language, "? on the line", "전송 중 ?건")};
    return (struct line){
        .cells = cells,
        .fill = lost ? FILL_GONE : FILL_WAITS,
        .above =
            way->syncs ? tr(stage->model->language, "the first sync", "첫 동기화 중")
            : !cells   ? NULL
            : lost
                ? stage_print(stage,
                              tr(stage->model->language, "%s never arrive", "%s건은 도착하지 못함"),
                              number)
                : stage_print(stage, tr(stage->model->language, "%s on the line", "전송 중 %s건"),
                              number),
        .beat = lost ? 0 : stage->beat};
}

/* FLUSHALL stands between the writes before it, which still arrive, and those after it. */
static struct crossing flush_of(struct stage *stage, const struct way *way)
{
    int64_t before = way->gone - look_number(stage->looks[0], way->copy, "keys");
    int64_t after = way->behind, all = after + (before > 0 ? before : 0);
    unsigned ms = (unsigned)((way->arrived_ns - way->flushed_ns) / MS_NS);
    return (struct crossing){
        .words = way->arrived_ns ? stage_print(stage,
                                               tr(stage->model->language, "FLUSHALL took %u ms",
                                                  "FLUSHALL, %u ms 걸림"),
                                               ms)
                                 : "FLUSHALL",
        .thousandth = way->arrived_ns ? 1000
                      : all           ? (int)(after * 1000 / all)
                                      : 0,
        .style = STYLE_GONE};
}

static void draw(struct stage *stage, unsigned side, struct canvas *canvas)
{
    struct way way;
    (void)side;
    if (!way_take(stage, &way))
        return;
    const struct tank master = master_of(stage, &way), copy = copy_of(stage, &way);
    const struct line line = line_of(stage, &way);
    const struct crossing flush = flush_of(stage, &way);
    const struct crossings crossings = {&flush, 1};
    bool flushed = way.flushed_ns != 0;
    enum { ALL, MASTER, LINE, ABOVE, FLUSH, BELOW, COPY, BOXES };
    const struct box boxes[BOXES] = {
        [ALL] = {.across = true},
        [MASTER] = {.columns = {20, 26, 0}, .draw = tank_draw, .what = &master},
        [LINE] = {.columns = {20, 0, 1}, .draw = flushed ? NULL : line_draw, .what = &line},
        [ABOVE] = {LINE, .rows = {0, 0, 1}},
        [FLUSH] = {LINE, .rows = {1, 0, 0}, .draw = flushed ? crossings_draw : NULL,
                   .what = &crossings},
        [BELOW] = {LINE, .rows = {0, 0, 1}},
        [COPY] = {.columns = {20, 26, 0}, .draw = tank_draw, .what = &copy},
    };
    boxes_draw(boxes, BOXES, canvas);
}

/* --- the number ------------------------------------------------------------------------------- */

static bool count(struct stage *stage, unsigned side, struct tally *tally)
{
    struct way way;
    (void)side;
    if (!way_take(stage, &way))
        return false;
    bool lost = is_lost(&way);
    if (stage->now.question->form == QUESTION_NUMBER)
        *tally = (struct tally){true, lost ? way.gone : way.behind, lost ? FILL_GONE : FILL_WAITS,
                                lost ? tr(stage->model->language, "gone", "사라짐")
                                     : tr(stage->model->language, "on the line", "전송 중")};
    else if (way.arrived_ns)
        *tally = (struct tally){
            true, 0, FILL_GONE,
            stage_print(stage,
                        tr(stage->model->language, "of the %s are left in the replica",
                           "남음 (지우기 전의 %s건 중)"),
                        stage_count(stage, way.gone))};
    else
        *tally = (struct tally){true, look_number(stage->looks[0], way.copy, "keys"), FILL_SAFE,
                                tr(stage->model->language, "in the replica", "레플리카에 있음")};
    return true;
}

const struct picture picture_line = {.name = "line", .draw = draw, .count = count};
