/* `view: walls`: who comes to a server, what waits in front of it, and a bar for each of its
 * limits. */
#include "lab/course/lesson/lesson.h"
#include "lab/app/pictures/crowd.h"

/* In the order in which they are drawn.  The last two only where they are nearly full. */
static const struct {
    enum server_wall wall;
    const char *metric; /* that hides it */
    bool of_machine;
    const char *en, *ko;
} rows[WALLS] = {{WALL_CONNECTIONS, "connections", false, "connections", "연결"},
                 {WALL_HEAP, "heap_live", false, "heap", "힙 메모리"},
                 {WALL_THREADS, "threads_busy", false, "threads", "스레드"},
                 {WALL_CPU, "cpu", true, "CPU", "CPU"},
                 {WALL_GC, "gc_share", false, "GC", "GC"},
                 {WALL_FILES, "connections", false, "open files", "열린 파일"},
                 {WALL_RAM, "ram_used", true, "RAM", "RAM"}};

struct door {
    const struct look *look;
    const struct part *user, *server;
    bool talks; /* its people send something, or a database is there for it */
};

static bool door_take(const struct stage *stage, unsigned side, struct door *door)
{
    const struct look *look = stage->looks[side];
    const struct part *crowd = crowd_of(stage, side);
    *door =
        (struct door){look, crowd ? crowd : look_user(look),
                      look->walls.server ? look_part_id(look, look->walls.server) : NULL, false};
    door->talks =
        !crowd || look_setting(look, crowd, "send") || look_setting(look, door->server, "external");
    return door->user && door->server;
}

static bool is_hidden(const struct door *door, int row)
{
    return crowd_hides(door->look,
                       rows[row].of_machine ? look_part_id(door->look, door->server->machine)
                                            : door->server,
                       rows[row].metric);
}

/* --- the bars --------------------------------------------------------------------------------- */

#define WORDS_SHORT 10 /* the number, or FULL */
#define WORDS_BOTH  16 /* the number and its limit, or the number and FULL */
#define WORDS_ALL   24

/* Memory in the unit of its limit, as -Xmx has it: "0.6" of "3 GiB". */
static const char *size_words(struct stage *stage, uint64_t bytes, uint64_t limit, bool unit)
{
    unsigned shift = limit >> 30 ? 30 : 20;
    int64_t tenths = (int64_t)((bytes * 10 + ((uint64_t)1 << (shift - 1))) >> shift);
    const char *name = !unit ? "" : shift == 30 ? " GiB" : " MiB";
    if (shift == 20 || (bytes == limit && tenths % 10 == 0))
        return stage_print(stage, "%s%s", stage_count(stage, tenths / 10), name);
    return stage_print(stage, "%s.%d%s", stage_count(stage, tenths / 10), (int)(tenths % 10), name);
}

static const char *amount_words(struct stage *stage, const struct wall_use *use, uint64_t amount,
                                bool unit)
{
    return use->unit == UNIT_SIZE      ? size_words(stage, amount, use->limit, unit)
           : use->unit == UNIT_PERCENT ? stage_print(stage, "%d %%", (int)(amount / PERCENT_ONE))
                                       : stage_count(stage, (int64_t)amount);
}

static const char *use_words(struct stage *stage, const struct wall_use *use, int columns)
{
    const char *used = amount_words(stage, use, use->used, true), *both = used;
    const char *full = tr(stage->model->language, "FULL", "가득 참");
    if (use->unit != UNIT_PERCENT && use->limit != UINT64_MAX)
        both = stage_print(stage, tr(stage->model->language, "%s of %s", "%s / %s"),
                           amount_words(stage, use, use->used, false),
                           amount_words(stage, use, use->limit, true));
    const char *all = use->full ? stage_print(stage, "%s %s", both, full) : both;
    const char *less = use->full ? stage_print(stage, "%s %s", used, full) : used;
    return canvas_width(all) <= columns                  ? all
           : canvas_width(less) <= columns || !use->full ? less
                                                         : full;
}

static struct gauge gauge_of(struct stage *stage, const struct door *door, int row, int columns)
{
    enum server_wall wall = rows[row].wall;
    const struct wall_use *use = &door->look->walls.of[wall];
    struct gauge gauge = {
        tr(stage->model->language, rows[row].en, rows[row].ko),           "?", 1, 1, FILL_HIDDEN,
        .rank = wall == WALL_CONNECTIONS && door->talks ? WALLS : 1 + row};
    if (wall == WALL_THREADS && door->look->walls.loops)
        gauge.label = tr(stage->model->language, "event loops", "이벤트 루프");
    if (is_hidden(door, row))
        return gauge;
    gauge.endless = use->limit == UINT64_MAX;
    gauge.amount = (int64_t)use->used;
    gauge.most =
        (int64_t)(gauge.endless ? look_setting(door->look, door->user, "connections") : use->limit);
    gauge.fill = FILL_MOVES;
    gauge.full = use->full;
    gauge.rank = use->full ? 0 : gauge.rank;
    gauge.words = use_words(stage, use, columns);
    return gauge;
}

struct bars {
    struct stage *stage;
    const struct door *door;
};

static void bars_draw(struct canvas *canvas, const void *what)
{
    const struct bars *bars = what;
    struct gauge all[WALLS];
    struct gauges gauges = {all, 0,
                            canvas->columns < 42   ? WORDS_SHORT
                            : canvas->columns < 66 ? WORDS_BOTH
                                                   : WORDS_ALL};
    for (int row = 0; row < WALLS; row++) {
        const struct wall_use *use = &bars->door->look->walls.of[rows[row].wall];
        bool rare = rows[row].wall == WALL_FILES || rows[row].wall == WALL_RAM;
        if (!rare || (use->used > use->limit / 20 * 19 && !is_hidden(bars->door, row)))
            all[gauges.count++] = gauge_of(bars->stage, bars->door, row, gauges.words_columns);
    }
    gauges_draw(canvas, &gauges);
}

static bool is_out_of_memory(const struct door *door)
{
    return look_number(door->look, door->server, "oom") > 0 && door->look->walls.of[WALL_HEAP].full;
}

static struct tank server_tank(struct stage *stage, unsigned side, const struct door *door)
{
    struct tank tank =
        crowd_tank(stage, side, door->server, tr(stage->model->language, "server", "서버"));
    tank.fill = FILL_GONE;
    tank.amount = tank.most = !door->server->up;
    if (!tank.state && is_out_of_memory(door)) {
        tank.state = "OutOfMemoryError";
        tank.frame = STYLE_GONE;
    }
    return tank;
}

/* --- in front of it --------------------------------------------------------------------------- */

/* Silent people: how many came, and what became of them. */
static struct tank comers_tank(struct stage *stage, const struct door *door, struct throng *throng)
{
    const struct look *look = door->look;
    int64_t came = look->crowd.came, waiting = look_number(look, door->user, "connecting");
    int64_t gone = look_number(look, door->user, "gave_up");
    struct tank tank = {.title = tr(stage->model->language, "people", "사람들"),
                        .lines = {{crowd_words(stage, "%s came", "%s명 도착", came), STYLE_PLAIN}}};
    *throng = (struct throng){
        {.spans = {meter_span(FILL_MOVES, look_number(look, door->user, "connections")),
                   meter_span(FILL_GONE, gone), meter_span(FILL_WAITS, waiting)},
         .most = (int64_t)look_setting(look, door->user, "connections")},
        false};
    if (crowd_hides(look, door->user, "connections")) {
        tank.lines[1] =
            (struct phrase){tr(stage->model->language, "? are in", "접속 ?명"), STYLE_GUESS};
        throng->meter.spans[0] = meter_span(FILL_HIDDEN, came);
        throng->meter.spans[1].amount = throng->meter.spans[2].amount = 0;
        return tank;
    }
    tank.lines[1] = (struct phrase){
        crowd_words(stage, "%s wait outside", "%s명 밖에서 대기", waiting),
        look_number(look, door->user, "waits") > (int64_t)SECOND_NS / 10 ? STYLE_RISK : STYLE_DIM};
    tank.lines[2] = (struct phrase){crowd_words(stage, "%s gave up", "%s명 포기", gone),
                                    gone ? STYLE_GONE : STYLE_DIM};
    return tank;
}

/* What its people send each second. */
static int64_t sent_each_second(const struct door *door)
{
    if (!door->user->stays)
        return stage_due(door->look, door->user);
    return look_number(door->look, door->user, "connections") *
           (int64_t)(look_setting(door->look, door->user, "send") / 1000) /
           (int64_t)(RATE_ONE / 1000);
}

static struct tank talkers_tank(struct stage *stage, const struct door *door)
{
    int64_t sent = sent_each_second(door);
    struct tank tank = {.title = tr(stage->model->language, "people", "사람들")};
    if (door->user->stays)
        tank.lines[0] = (struct phrase){
            crowd_words(stage, "%s came", "%s명", door->look->crowd.came), STYLE_PLAIN};
    tank.lines[1] =
        sent ? (struct phrase){tr(stage->model->language, "they send", "보내는 양"), STYLE_PLAIN}
             : (struct phrase){tr(stage->model->language, "silent", "메시지 없음"), STYLE_DIM};
    if (sent)
        tank.lines[2] = (struct phrase){crowd_words(stage, "%s/s", "%s/s", sent), STYLE_MOVES};
    return tank;
}

/* On a scale of what comes in a second. */
static struct tank line_tank(struct stage *stage, const struct door *door, struct throng *throng)
{
    int64_t queued = look_number(door->look, door->server, "queued"), sent = sent_each_second(door);
    bool hidden = crowd_hides(door->look, door->server, "queued");
    *throng = (struct throng){
        {.spans = {hidden ? meter_span(FILL_HIDDEN, 1) : meter_span(FILL_WAITS, queued)},
         .most = hidden          ? 1
                 : queued > sent ? queued
                                 : sent},
        false};
    return (struct tank){
        .title = tr(stage->model->language, "in line", "대기 줄"),
        .lines = {hidden ? (struct phrase){"?", STYLE_GUESS}
                         : (struct phrase){crowd_words(stage, "%s wait", "%s건", queued),
                                           queued ? STYLE_RISK : STYLE_DIM}}};
}

/* Nobody more gets in. */
static bool is_shut(const struct stage *stage, unsigned side, const struct door *door)
{
    const struct wall_use *of = door->look->walls.of;
    bool full = !is_hidden(door, 0) && (of[WALL_CONNECTIONS].full || of[WALL_FILES].full);
    return stage_is_dead(stage, side, door->server) || is_out_of_memory(door) ||
           (full && !door->talks);
}

static void draw(struct stage *stage, unsigned side, struct canvas *canvas)
{
    struct door door;
    struct throng comers, waiting;
    if (!door_take(stage, side, &door)) {
        picture_parts.draw(stage, side, canvas);
        return;
    }
    bool talks = door.talks, shut = is_shut(stage, side, &door);
    int64_t external_ns = stage_setting(stage, side, door.server, "external");
    const struct bars bars = {stage, &door};
    const struct framed people = {talks ? talkers_tank(stage, &door)
                                        : comers_tank(stage, &door, &comers),
                                  talks ? NULL : throng_draw, &comers};
    const struct framed line = {line_tank(stage, &door, &waiting), throng_draw, &waiting};
    const struct framed server = {server_tank(stage, side, &door),
                                  door.server->up ? bars_draw : NULL, &bars};
    const struct tank database = {
        .title = "DB",
        .lines = {{stage_value(stage, UNIT_DURATION, external_ns), STYLE_PLAIN},
                  {tr(stage->model->language, "each", "한 건에"), STYLE_DIM}}};
    bool sends = sent_each_second(&door) > 0;
    bool comes = door.look->crowd.came < look_setting(door.look, door.user, "connections") ||
                 look_number(door.look, door.user, "connecting") > 0;
    const struct wire in = {.flows = sends || comes, .fails = shut, .beat = stage->beat};
    const struct wire on = {.flows = sends && !shut, .beat = stage->beat};
    int wire = canvas->columns / 20, never = canvas->columns + 1;
    enum { ALL, FRONT, PEOPLE, IN, QUEUE, LINE, ON, SERVER, BACK, ASKS, DATABASE, BOXES };
    const struct box boxes[BOXES] = {
        [ALL] = {.across = true},
        [FRONT] = {.across = true, .rank = 2, .columns = {0, 0, !talks}},
        [PEOPLE] = {FRONT, .columns = {talks ? 14 : 24, 0, 1}, .draw = framed_draw,
                    .what = &people},
        [IN] = {FRONT, .columns = {3, wire, 0}, .draw = wire_draw, .what = &in},
        [QUEUE] = {.across = true, .rank = 1, .columns = {talks ? 0 : never, 0, 2}},
        [LINE] = {QUEUE, .columns = {14, 0, 1}, .draw = framed_draw, .what = &line},
        [ON] = {QUEUE, .columns = {3, wire, 0}, .draw = wire_draw, .what = &on},
        [SERVER] = {.columns = {37, 48, 3}, .draw = framed_draw, .what = &server},
        [BACK] = {.across = true, .rank = 3, .columns = {external_ns ? 0 : never, 0, 0}},
        [ASKS] = {BACK, .columns = {3, wire, 0}, .draw = wire_draw, .what = &on},
        [DATABASE] = {BACK, .columns = {11, 0, 0}, .draw = tank_draw, .what = &database},
    };
    boxes_draw(boxes, BOXES, canvas);
}

/* --- the number ------------------------------------------------------------------------------- */

/* Where the guesses are words: the people who are in, or the threads that their messages hold. */
static bool count(struct stage *stage, unsigned side, struct tally *tally)
{
    struct door door;
    if (!door_take(stage, side, &door))
        return false;
    const struct wall_use *of = door.look->walls.of;
    if (crowd_count(stage, side, "last_latency_p50", tally)) {
        tally->fill = of[WALL_THREADS].full ? FILL_WAITS : FILL_MOVES;
        tally->words = tr(stage->model->language, "for a message (median)", "걸림 (중앙값)");
        return true;
    }
    if (crowd_count(stage, side, "connections", tally)) {
        tally->fill = is_shut(stage, side, &door) ? FILL_WAITS : FILL_MOVES;
        tally->words = tr(stage->model->language, "", "연결됨");
        return true;
    }
    if (stage->now.question->form != QUESTION_CHOICE)
        return false;
    const struct wall_use *use = &of[door.talks ? WALL_THREADS : WALL_CONNECTIONS];
    *tally = (struct tally){
        true, (int64_t)use->used, use->full ? FILL_WAITS : FILL_MOVES,
        !door.talks ? tr(stage->model->language, "people are in", "명 접속")
        : use->full ? tr(stage->model->language, "threads are busy, and none is free",
                         "개 스레드가 모두 사용 중")
                    : tr(stage->model->language, "threads are busy", "개 스레드 사용 중")};
    return true;
}

const struct picture picture_walls = {.name = "walls", .draw = draw, .count = count};
