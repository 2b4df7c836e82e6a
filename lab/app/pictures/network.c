/* `view: ports`, `view: time-wait`, `view: connections`: what the two ends of a connection keep of
 * it. */
#include "lab/tui/widgets/boxes.h"
#include "lab/app/pictures/packets.h"
#include "lab/app/pictures/picture.h"

#include <string.h>

/* The user, its machine, its server and the server's machine. */
struct ends {
    const struct look *look;
    const struct part *user, *server, *here, *there;
};

static struct ends ends_of(const struct stage *stage, unsigned side)
{
    const struct look *look = stage->looks[side];
    const struct part *user = NULL;
    for (uint32_t i = 0; i < look->part_count;
         i++) /* the last one: a lesson adds it to its world */
        if (part_is_user(&look->parts[i]) && look->parts[i].to)
            user = &look->parts[i];
    const struct part *server = user ? look_part_id(look, user->to) : NULL;
    return (struct ends){look, user, server, user ? look_part_id(look, user->machine) : NULL,
                         server ? look_part_id(look, server->machine) : NULL};
}

static struct tank server_tank(struct stage *stage, unsigned side, const struct ends *ends)
{
    const char *state = stage_state(stage, side, ends->server);
    return (struct tank){.title = tr(stage->model->language, "server", "서버"),
                         .state = state,
                         .frame = state ? STYLE_GONE : STYLE_PLAIN,
                         .fill = FILL_GONE,
                         .amount = state ? 1 : 0,
                         .most = state ? 1 : 0};
}

/* --- ports ------------------------------------------------------------------------------------ */

static struct phrase app_does(struct stage *stage, unsigned side, const struct ends *ends,
                              bool blocked)
{
    if (blocked)
        return (struct phrase){tr(stage->model->language, "cannot connect", "연결 못 함"),
                               STYLE_GONE};
    if (ends->user && !stage_is_answered(stage, side, ends->user))
        return (struct phrase){tr(stage->model->language, "gets no OK", "OK 없음"), STYLE_GONE};
    if (ends->user && stage_setting(stage, side, ends->user, "keepalive"))
        return (struct phrase){
            stage_print(stage, tr(stage->model->language, "keeps %s open", "연결 %s개 유지"),
                        stage_count(stage, look_number(ends->look, ends->user, "connections"))),
            STYLE_PLAIN};
    return (struct phrase){tr(stage->model->language, "connects anew", "매번 새로 연결"),
                           STYLE_PLAIN};
}

static void draw_ports(struct stage *stage, unsigned side, struct canvas *canvas)
{
    struct ends ends = ends_of(stage, side);
    int64_t free = look_number(ends.look, ends.user, "free_ports");
    int64_t locked = look_number(ends.look, ends.here, "tcp_time_wait");
    int64_t failed = look_number(ends.look, ends.user, "connect_failures");
    bool full = !stage->open && free == 0, idle = look_number(ends.look, ends.server, "busy") == 0;
    const struct tank app = {.title = tr(stage->model->language, "app", "앱"),
                             .lines = {app_does(stage, side, &ends, full && failed)}};
    const struct tank ports = {
        .title = tr(stage->model->language, "app's ports", "앱의 포트"),
        .state = full ? tr(stage->model->language, "ALL TAKEN", "모두 사용 중") : NULL,
        .lines = {{stage->open
                       ? stage_say(stage, WORD_SHOWN_AFTER_GUESS)
                       : stage_print(stage,
                                     tr(stage->model->language, "%s closed ones", "닫은 포트 %s개"),
                                     stage_count(stage, locked)),
                   stage->open ? STYLE_GUESS : STYLE_RISK},
                  {stage->open
                       ? NULL
                       : tr(stage->model->language, "stay locked for 60 s", "60초 동안 잠김"),
                   STYLE_RISK}},
        .fill = stage->open ? FILL_HIDDEN : FILL_WAITS,
        .amount = stage->open ? 1 : locked,
        .most = stage->open ? 1 : locked + free};
    struct tank web = server_tank(stage, side, &ends);
    int64_t there = look_number(ends.look, ends.there, "tcp_time_wait");
    if (!web.state && full && idle)
        web.lines[0] =
            (struct phrase){tr(stage->model->language, "has no work", "놀고 있음"), STYLE_DIM};
    if (!web.state && there && !stage->open) {
        web.lines[1] = (struct phrase){"TIME_WAIT", STYLE_RISK};
        web.lines[2] = (struct phrase){stage_count(stage, there), STYLE_RISK};
    }
    struct wire connects = stage_user_wire(stage, side), on = connects;
    connects.fails = full || (connects.fails && !stage->open);
    connects.flows = look_number(ends.look, ends.user, "sent") > 0;
    on.flows = connects.flows && !full;
    on.fails = false; /* nothing that fails here comes so far */
    enum { ALL, APP, CONNECTS, PORTS, ON, SERVER, BOXES };
    const struct box boxes[BOXES] = {
        [ALL] = {.across = true},
        [APP] = {.columns = {16, 20, 0}, .draw = tank_draw, .what = &app},
        [CONNECTS] = {.columns = {3, 9, 0}, .draw = wire_draw, .what = &connects},
        [PORTS] = {.columns = {30, 0, 1}, .draw = tank_draw, .what = &ports},
        [ON] = {.columns = {3, 9, 0}, .draw = wire_draw, .what = &on},
        [SERVER] = {.columns = {14, 18, 0}, .draw = tank_draw, .what = &web},
    };
    boxes_draw(boxes, BOXES, canvas);
}

static bool count_ports(struct stage *stage, unsigned side, struct tally *tally)
{
    const struct ends ends = ends_of(stage, side);
    if (!strstr(stage->now.question->answer, ".connects"))
        return false;
    *tally = (struct tally){true, look_number(ends.look, ends.user, "connects"), FILL_MOVES,
                            tr(stage->model->language, "succeeded", "연결 성공")};
    return true;
}

const struct picture picture_ports = {.name = "ports", .draw = draw_ports, .count = count_ports};

/* --- who remembers ---------------------------------------------------------------------------- */

/* "" before there is a connection: nobody has forgotten anything yet. */
static const char *end_words(struct stage *stage, unsigned side, unsigned end)
{
    const struct ladder_side *heard = packets_heard(stage, side);
    if (stage->open)
        return tr(stage->model->language, "remembers?", "기억할까요?");
    if (!heard)
        return "";
    const char *state = wire_state_name(heard->scene.states[end]);
    if (!state[0])
        return heard->scene.closed_ns ? tr(stage->model->language, "forgot it", "잊음") : "";
    return strcmp(state, "ESTAB") == 0       ? tr(stage->model->language, "connected", "연결됨")
           : strcmp(state, "TIME-WAIT") == 0 ? tr(stage->model->language, "remembers", "기억함")
           : strncmp(state, "SYN", 3) == 0   ? tr(stage->model->language, "connects", "연결 중")
                                             : tr(stage->model->language, "closes", "닫는 중");
}

/* How long the end that closed first still keeps it; 0: it does not. */
static int64_t kept_ns(const struct stage *stage, unsigned side)
{
    const struct ladder_side *heard = packets_heard(stage, side);
    if (!heard || !heard->scene.closed_ns)
        return 0;
    uint64_t end_ns = heard->scene.closed_ns + LADDER_TIME_WAIT_NS;
    uint64_t now_ns = stage->looks[side]->now_ns;
    return now_ns < end_ns ? (int64_t)(end_ns - now_ns) : 0;
}

static struct tank memory_tank(struct stage *stage, unsigned side, unsigned end, const char *title)
{
    const struct ladder_side *heard = packets_heard(stage, side);
    bool waits = heard && (end ? heard->scene.right_waits : heard->scene.left_waits);
    int64_t left_ns = waits ? kept_ns(stage, side) : 0;
    const char *left = stage_print(stage, tr(stage->model->language, "%d s left", "%d초 남음"),
                                   (int)((left_ns + (int64_t)SECOND_NS / 2) / (int64_t)SECOND_NS));
    return (struct tank){.title = title,
                         .lines = {{end_words(stage, side, end), stage->open ? STYLE_GUESS
                                                                 : waits     ? STYLE_RISK
                                                                             : STYLE_DIM},
                                   {left_ns && !stage->open ? left : NULL, STYLE_RISK}},
                         .fill = stage->open ? FILL_HIDDEN : FILL_WAITS,
                         .amount = stage->open ? 1 : left_ns,
                         .most = stage->open ? 1
                                 : waits     ? (int64_t)LADDER_TIME_WAIT_NS
                                             : 0};
}

static void draw_time_wait(struct stage *stage, unsigned side, struct canvas *canvas)
{
    const struct tank app = memory_tank(stage, side, 0, tr(stage->model->language, "app", "앱"));
    const struct tank web =
        memory_tank(stage, side, 1, tr(stage->model->language, "server", "서버"));
    const struct box boxes[] = {{.across = true, .gap = 1},
                                {.columns = {12, 0, 1}, .draw = tank_draw, .what = &app},
                                {.columns = {12, 0, 1}, .draw = tank_draw, .what = &web}};
    boxes_draw(boxes, 3, canvas);
}

/* How many of the two ends remember it, and which. */
static bool count_time_wait(struct stage *stage, unsigned side, struct tally *tally)
{
    const struct ladder_side *heard = packets_heard(stage, side);
    int64_t left_ns = kept_ns(stage, side);
    int ends = left_ns ? heard->scene.left_waits + heard->scene.right_waits : 0;
    *tally = ends ? (struct tally){true, ends, FILL_WAITS, ""}
                  : tally_none(tr(stage->model->language, "no side is in TIME_WAIT",
                                  "TIME_WAIT인 쪽 없음"));
    if (ends)
        tally->words =
            ends > 1 ? tr(stage->model->language, "sides remember it", "곳이 기억함")
            : heard->scene.left_waits
                ? tr(stage->model->language, "side remembers: THE APP", "곳만 기억함: 앱")
                : tr(stage->model->language, "side remembers: THE SERVER", "곳만 기억함: 서버");
    return true;
}

const struct picture picture_time_wait = {
    .name = "time-wait", .draw = draw_time_wait, .count = count_time_wait};

/* --- who still believes ----------------------------------------------------------------------- */

/* What the app can know of its connections. */
static const char *app_thinks(struct stage *stage, const struct ends *ends, bool gone, bool knows)
{
    int64_t answers = look_number(ends->look, ends->user, "acked");
    int64_t open = look_number(ends->look, ends->user, "connections");
    if (stage->open)
        return gone ? "?" : "";
    if (gone)
        return knows ? tr(stage->model->language, "closed", "닫힘 확인")
                     : tr(stage->model->language, "seem alive", "정상으로 봄");
    return open > 1  ? stage_print(stage, tr(stage->model->language, "%s open", "연결 %s개"),
                                   stage_count(stage, open))
           : answers ? stage_print(stage,
                                   tr(stage->model->language,
                                      answers == 1 ? "%s answer" : "%s answers", "응답 %s건"),
                                   stage_count(stage, answers))
                     : "";
}

/* The last packet of a connection, from the server's kernel. */
static void goodbye_draw(struct canvas *canvas, const void *what)
{
    const struct phrase *words = what;
    int row = (canvas->rows - 1) / 2, column = (canvas->columns - canvas_width(words->words)) / 2;
    for (int i = 0; i < canvas->columns; i++)
        canvas_write(canvas, row, i, 0, words->style, i ? "─" : "<");
    if (row > 0)
        canvas_write(canvas, row - 1, column > 0 ? column : 0, 0, words->style, words->words);
}

static void draw_connections(struct stage *stage, unsigned side, struct canvas *canvas)
{
    struct ends ends = ends_of(stage, side);
    int64_t open = look_number(ends.look, ends.user, "connections");
    const struct part *then = stage->before[side]
                                  ? look_part(stage->before[side], ends.user ? ends.user->name : "")
                                  : NULL;
    int64_t most = then ? look_number(stage->before[side], then, "connections") : open;
    const char *state = stage_state(stage, side, ends.server);
    bool gone = state != NULL, knows = gone && open < most;
    bool asks = look_number(ends.look, ends.user, "throughput") > 0;
    int64_t connects = look_number(ends.look, ends.user, "connects");
    bool begins = !asks && look_number(ends.look, ends.user, "in_flight") > 0;
    const struct tank app = {.title = tr(stage->model->language, "app", "앱"),
                             .lines = {{app_thinks(stage, &ends, gone, knows),
                                        gone && !knows ? STYLE_RISK : STYLE_PLAIN}},
                             .fill = stage->open ? FILL_HIDDEN
                                     : gone      ? FILL_WAITS
                                                 : FILL_MOVES,
                             .amount = stage->open ? 1 : open,
                             .most = stage->open   ? 1
                                     : most > open ? most
                                                   : open};
    const struct tank web = {.title = tr(stage->model->language, "server", "서버"),
                             .frame = gone ? STYLE_GONE : STYLE_PLAIN,
                             .lines = {{state, STYLE_GONE}},
                             .fill = FILL_GONE,
                             .amount = gone,
                             .most = gone};
    const struct wire wire = {.flows = !gone && asks,
                              .beat = stage->beat,
                              .above =
                                  gone ? tr(stage->model->language, "no packet", "패킷 없음")
                                  : stage->open ? NULL
                                  : begins ? tr(stage->model->language, "connects", "연결 중")
                                  : !asks  ? tr(stage->model->language, "quiet", "유휴")
                                  : connects == 1 ? tr(stage->model->language, "reused", "재사용")
                                  : open <= 1 ? tr(stage->model->language, "new ones", "매번 새로")
                                              : NULL,
                              .words = gone ? STYLE_RISK : STYLE_DIM};
    const struct phrase goodbye = {tr(stage->model->language, "FIN: closed", "FIN: 닫힘"),
                                   STYLE_MOVES};
    enum { ALL, APP, WIRE, SERVER, BOXES };
    const struct box boxes[BOXES] = {
        [ALL] = {.across = true},
        [APP] = {.columns = {14, 0, 2}, .draw = tank_draw, .what = &app},
        [WIRE] = {.columns = {8, 14, 1},
                  .draw = knows ? goodbye_draw : wire_draw,
                  .what = knows ? (const void *)&goodbye : &wire},
        [SERVER] = {.columns = {12, 0, 1}, .draw = tank_draw, .what = &web},
    };
    boxes_draw(boxes, BOXES, canvas);
}

/* How often it connected, where the guesses are words; else how many connections it believes in. */
static bool count_connections(struct stage *stage, unsigned side, struct tally *tally)
{
    const struct ends ends = ends_of(stage, side);
    int64_t connects = look_number(ends.look, ends.user, "connects");
    if (stage->now.question->form != QUESTION_CHOICE) {
        int64_t open = look_number(ends.look, ends.user, "connections");
        bool gone = stage_is_dead(stage, side, ends.server);
        *tally = (struct tally){true, open,
                                !gone  ? FILL_MOVES
                                : open ? FILL_WAITS
                                       : FILL_SAFE,
                                tr(stage->model->language, "seem alive", "정상으로 봄")};
        return true;
    }
    *tally = (struct tally){true, connects, FILL_MOVES,
                            connects == 1
                                ? tr(stage->model->language, "connection opened", "번 연결함")
                                : tr(stage->model->language, "connections opened", "번 연결함")};
    return true;
}

const struct picture picture_connections = {
    .name = "connections", .draw = draw_connections, .count = count_connections};
