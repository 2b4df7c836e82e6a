/* `view: taxi`: a taxi on its road, and behind it the taxi that one phone shows.  Of two cases:
 * what travels between phone and server, and how many bytes that took. */
#include "lab/course/lesson/lesson.h"
#include "lab/app/pictures/crowd.h"

#define NAME_COLUMNS 12
#define AHEAD_NS     (10 * SECOND_NS) /* the scale of the bytes ends so far ahead */

struct ride {
    const struct look *look;
    const struct part *crowd, *server;
    const struct phone_sight *phone;
    bool hidden, dead;
};

static bool ride_take(const struct stage *stage, unsigned side, struct ride *ride)
{
    const struct look *look = stage->looks[side];
    const struct part *crowd = crowd_of(stage, side);
    if (!crowd || !look->crowd.location)
        return false;
    const struct part *server = look_part_id(look, crowd->to);
    *ride = (struct ride){look,
                          crowd,
                          server,
                          &look->crowd.phone,
                          crowd_hides(look, crowd, "delay_mean") ||
                              crowd_hides(look, crowd, "updates_seen"),
                          stage_is_dead(stage, side, server)};
    return true;
}

/* --- the roads -------------------------------------------------------------------------------- */

struct street {
    struct phrase name;
    struct road road;
};

static void street_draw(struct canvas *canvas, const void *what)
{
    const struct street *street = what;
    const struct box boxes[] = {{.across = true, .gap = 1},
                                {.columns = {canvas->columns < 70 ? 6 : NAME_COLUMNS, 0, 0}},
                                {1, .rows = {(canvas->rows - 1) / 2, 0, 0}},
                                {1, .rows = {1, 0, 1}, .draw = text_draw, .what = &street->name},
                                {.columns = {1, 0, 1}, .draw = road_draw, .what = &street->road}};
    boxes_draw(boxes, sizeof boxes / sizeof *boxes, canvas);
}

static void streets_take(struct stage *stage, const struct ride *ride, struct street streets[2])
{
    const struct phone_sight *phone = ride->phone;
    const char *word = tr(stage->model->language, "TAXI", "택시");
    bool half = stage->sides > 1;
    enum fill fill = ride->hidden                  ? FILL_HIDDEN
                     : !phone->answered            ? FILL_OVER
                     : phone->shows < phone->moves ? FILL_WAITS
                                                   : FILL_MOVES;
    streets[0] = (struct street){{half ? tr(stage->model->language, "real", "실제")
                                       : tr(stage->model->language, "the taxi", "실제 택시"),
                                  STYLE_STRONG},
                                 {phone->moves, 0, phone->moves, UINT64_MAX, FILL_MOVES, word}};
    streets[1] =
        (struct street){{half ? tr(stage->model->language, "phone", "휴대폰")
                              : tr(stage->model->language, "on the phone", "휴대폰 화면"),
                         STYLE_STRONG},
                        {phone->moves, phone->first, phone->shows, phone->shown, fill, word}};
}

/* How far behind the phone is. */
static struct phrase behind_words(struct stage *stage, const struct ride *ride)
{
    const struct phone_sight *phone = ride->phone;
    int64_t moves = (int64_t)(phone->moves - phone->shows),
            ms = (int64_t)(phone->behind_ns / MS_NS);
    if (ride->hidden)
        return (struct phrase){tr(stage->model->language, "? behind", "얼마나 늦을까요?"),
                               STYLE_GUESS};
    if (!phone->answered)
        return (struct phrase){tr(stage->model->language, "no position yet", "아직 위치 없음"),
                               STYLE_DIM};
    if (moves > 1 || ms >= 1000)
        return (struct phrase){crowd_words(stage, moves > 1 ? "%s moves behind" : "%s move behind",
                                           "%s번 뒤처짐", moves),
                               STYLE_RISK};
    if (moves)
        return (struct phrase){crowd_words(stage, "%s ms behind", "%s ms째 뒤처짐", ms),
                               STYLE_RISK};
    if (!phone->late_ns)
        return (struct phrase){tr(stage->model->language, "up to date", "최신 위치"), STYLE_PLAIN};
    return (struct phrase){crowd_words(stage, "shown %s ms late", "%s ms 늦게 보임",
                                       (int64_t)(phone->late_ns / MS_NS)),
                           STYLE_PLAIN};
}

static struct phrase asks_words(struct stage *stage, unsigned side, const struct ride *ride)
{
    const struct phone_sight *phone = ride->phone;
    if (ride->dead)
        return (struct phrase){stage_print(stage,
                                           tr(stage->model->language, "server %s", "서버 %s"),
                                           stage_state(stage, side, ride->server)),
                               STYLE_GONE};
    if (ride->phone->polls && phone->asks_in_ns && !phone->waits)
        return (struct phrase){
            stage_print(stage, tr(stage->model->language, "asks in %s s", "%s초 뒤 폴링"),
                        stage_seconds(stage, (int64_t)phone->asks_in_ns)),
            STYLE_MOVES};
    if (!phone->connected)
        return (struct phrase){tr(stage->model->language, "not connected", "연결 없음"),
                               STYLE_RISK};
    return (struct phrase){ride->phone->told ? tr(stage->model->language, "is told", "푸시 대기")
                           : ride->phone->polls
                               ? tr(stage->model->language, "asks now", "폴링 중")
                               : tr(stage->model->language, "has asked, waits", "응답 대기"),
                           STYLE_MOVES};
}

/* Whose phone it is; once it has jumped, what an x is. */
static struct phrase phone_words(struct stage *stage, const struct ride *ride)
{
    const struct phone_sight *phone = ride->phone;
    uint64_t count = phone->shows - phone->first + 1;
    uint64_t all = count < SIGHT_MOVES ? ((uint64_t)1 << count) - 1 : UINT64_MAX;
    if (!ride->hidden && phone->answered && (phone->shown & all) != all)
        return (struct phrase){
            tr(stage->model->language, "x: a move never shown", "x: 끝내 안 보인 이동"),
            STYLE_GONE};
    return (struct phrase){
        ride->look->crowd.came > 1
            ? crowd_words(stage, "one of %s phones", "휴대폰 %s대 중 하나", ride->look->crowd.came)
            : tr(stage->model->language, "one phone", "휴대폰 한 대"),
        STYLE_DIM};
}

static void words_draw(struct canvas *canvas, const void *what)
{
    const struct phrase *words = what;
    const struct fact facts[FACTS_MOST] = {{"", words[0]}, {"", words[1]}, {"", words[2]}};
    facts_draw(canvas, facts);
}

/* --- between phone and server ----------------------------------------------------------------- */

struct exchange {
    struct tank phone, server;
    struct wire asks, tells;
};

static struct exchange exchange_of(struct stage *stage, unsigned side, const struct ride *ride)
{
    bool polls = ride->phone->polls, told = ride->phone->told;
    bool hidden = crowd_hides(ride->look, ride->crowd, "requests");
    bool open = !ride->dead && look_number(ride->look, ride->crowd, "connections") > 0;
    return (struct exchange){
        {.title = tr(stage->model->language, "phones", "휴대폰")},
        crowd_tank(stage, side, ride->server, tr(stage->model->language, "server", "서버")),
        {.flows = !told,
         .fails = ride->dead && !told,
         .beat = stage->beat,
         .above = hidden ? tr(stage->model->language, "where is it?", "지금 어디?")
                         : crowd_words(stage, "%s requests", "요청 %s건",
                                       look_number(ride->look, ride->crowd, "requests"))},
        {.flows = open,
         .back = true,
         .beat = stage->beat,
         .below = !open   ? NULL
                  : polls ? tr(stage->model->language, "an answer each", "매번 응답")
                          : tr(stage->model->language, "only for a move", "움직일 때만")}};
}

static void exchange_draw(struct canvas *canvas, const void *what)
{
    const struct exchange *exchange = what;
    int ends = canvas->columns / 5 > 10 ? canvas->columns / 5 : 10;
    enum { ALL, PHONE, WIRES, ASKS, TELLS, SERVER, BOXES };
    const struct box boxes[BOXES] = {
        [ALL] = {.across = true},
        [PHONE] = {.columns = {ends, 0, 0}, .draw = tank_draw, .what = &exchange->phone},
        [WIRES] = {.columns = {4, 0, 1}},
        [ASKS] = {WIRES, .rows = {3, 0, 1}, .draw = wire_draw, .what = &exchange->asks},
        [TELLS] = {WIRES, .rows = {2, 0, 1}, .draw = wire_draw, .what = &exchange->tells},
        [SERVER] = {.columns = {ends, 0, 0}, .draw = tank_draw, .what = &exchange->server},
    };
    boxes_draw(boxes, BOXES, canvas);
}

static int64_t bytes_of(const struct stage *stage, unsigned side)
{
    return look_number(stage->looks[side], crowd_of(stage, side), "bytes");
}

/* In MB on both sides: a smaller unit would make the smaller amount look larger. */
static struct gauge bytes_gauge(struct stage *stage, unsigned side, const struct ride *ride)
{
    int64_t bytes = bytes_of(stage, side), other = bytes_of(stage, stage->sides - 1 - side);
    double now_ns = (double)ride->look->now_ns + 1;
    double most = (double)(bytes > other ? bytes : other) * (now_ns + (double)AHEAD_NS) / now_ns;
    int64_t tenths = (bytes + 50000) / 100000;
    struct gauge gauge = {
        tr(stage->model->language, "bytes", "전송량"), "?", 1, 1, FILL_HIDDEN, .endless = true};
    if (crowd_hides(ride->look, ride->crowd, "bytes"))
        return gauge;
    gauge.words = bytes < 1000000 ? stage_print(stage, "0.%02d MB", (int)(bytes / 10000))
                                  : stage_print(stage, "%s.%d MB", stage_count(stage, tenths / 10),
                                                (int)(tenths % 10));
    gauge.amount = bytes;
    gauge.most = (int64_t)most;
    gauge.fill = FILL_MOVES;
    return gauge;
}

/* The moves of all phones: shown, or never. */
struct share_bar {
    struct phrase name;
    struct meter meter;
};

static struct share_bar share_of(struct stage *stage, const struct ride *ride)
{
    int64_t seen = look_number(ride->look, ride->crowd, "updates_seen");
    int64_t missed = look_number(ride->look, ride->crowd, "updates_missed");
    struct share_bar bar = {{tr(stage->model->language, "all phones", "모든 휴대폰"), STYLE_PLAIN},
                            {.spans = {meter_span(FILL_HIDDEN, 1)}, .most = 1}};
    if (!ride->hidden)
        bar.meter =
            (struct meter){.spans = {meter_span(FILL_MOVES, seen), meter_span(FILL_GONE, missed)},
                           .most = seen + missed};
    return bar;
}

static void share_draw(struct canvas *canvas, const void *what)
{
    const struct share_bar *bar = what;
    const struct box boxes[] = {
        {.across = true, .gap = 1},
        {.columns = {NAME_COLUMNS, 0, 0}, .draw = text_draw, .what = &bar->name},
        {.columns = {1, 0, 1}, .draw = meter_draw, .what = &bar->meter}};
    boxes_draw(boxes, 3, canvas);
}

static void draw(struct stage *stage, unsigned side, struct canvas *canvas)
{
    struct ride ride;
    struct street streets[2];
    if (!ride_take(stage, side, &ride)) {
        picture_parts.draw(stage, side, canvas);
        return;
    }
    streets_take(stage, &ride, streets);
    const struct phrase words[FACTS_MOST] = {phone_words(stage, &ride), behind_words(stage, &ride),
                                             asks_words(stage, side, &ride)};
    const struct exchange exchange = exchange_of(stage, side, &ride);
    const struct gauge bytes = bytes_gauge(stage, side, &ride);
    const struct gauges gauges = {&bytes, 1, 8};
    const struct share_bar share = share_of(stage, &ride);
    bool two = stage->sides > 1, jumps = !two && ride.phone->polls &&
                                         look_setting(ride.look, ride.crowd, "interval") >
                                             look_setting(ride.look, ride.crowd, "update");
    /* Both roads are as high, so that their moves stand above each other. */
    int road = canvas->rows >= (two ? 20 : 13) ? 5 : two || canvas->rows >= 7 ? 3 : 2;
    enum { ALL, ROADS, REAL, SHOWN, WORDS, SHARE, EXCHANGE, BYTES, BOXES };
    const struct box boxes[BOXES] = {
        [ALL] = {.gap = canvas->rows >= 20},
        [ROADS] = {.rank = two, .gap = canvas->rows >= (two || jumps ? 20 : 8)},
        [REAL] = {ROADS, .rows = {road, 0, 0}, .draw = street_draw, .what = &streets[0]},
        [SHOWN] = {ROADS, .rows = {road, 0, 0}, .draw = street_draw, .what = &streets[1]},
        [WORDS] = {.rows = {!two, 0, 0}, .draw = words_draw, .what = words},
        [SHARE] = {.rank = 1, .rows = {jumps, 3 * jumps, 0}, .draw = share_draw, .what = &share},
        [EXCHANGE] = {.rank = two ? 0 : 2,
                      .rows = {5, 6, 0},
                      .draw = exchange_draw,
                      .what = &exchange},
        [BYTES] = {.rows = {two, 4 * two, 0}, .draw = gauges_draw, .what = &gauges},
    };
    boxes_draw(boxes, BOXES, canvas);
}

/* --- the number ------------------------------------------------------------------------------- */

/* Of two cases the bytes, as a multiple of the fewer. */
static struct tally bytes_tally(struct stage *stage, unsigned side)
{
    int64_t bytes = bytes_of(stage, side), other = bytes_of(stage, !side);
    if (!bytes || !other)
        return (struct tally){.words = ""};
    if (bytes <= other)
        return (struct tally){true, 1, FILL_SAFE,
                              tr(stage->model->language, "for comparison", "기준")};
    return (struct tally){true, (bytes + other / 2) / other, FILL_WAITS,
                          tr(stage->model->language, "times the bytes", "배의 전송량")};
}

static bool count(struct stage *stage, unsigned side, struct tally *tally)
{
    struct ride ride;
    if (!ride_take(stage, side, &ride))
        return false;
    if (crowd_count(stage, side, "delay_mean", tally)) {
        tally->fill = FILL_WAITS;
        tally->words = tr(stage->model->language, "late, on average of all phones",
                          "늦음 (모든 휴대폰의 평균)");
        return true;
    }
    if (stage->now.question->form != QUESTION_CHOICE)
        return false;
    int64_t seen = look_number(ride.look, ride.crowd, "updates_seen");
    int64_t all = seen + look_number(ride.look, ride.crowd, "updates_missed");
    *tally = stage->sides > 1
                 ? bytes_tally(stage, side)
                 : (struct tally){
                       all > 0, all ? (100 * seen + all / 2) / all : 0, FILL_MOVES,
                       tr(stage->model->language, "% of all moves are shown", "%의 이동만 보임")};
    return true;
}

const struct picture picture_taxi = {.name = "taxi", .draw = draw, .count = count};
