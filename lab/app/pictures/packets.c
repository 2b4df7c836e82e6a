/* `view: ladder`: the packets of one exchange between an app and a server, a row each.  One under
 * way ends at its dot, so that people see who waits for whom.  A request that passes the end of its
 * connection is drawn with it, time running down. */
#include "lab/app/pictures/packets.h"
#include "lab/tui/widgets/boxes.h"
#include "lab/app/pictures/picture.h"
#include "lab/screens/lesson/steps/screen.h"

#include <string.h>

#define PACKETS_MOST 24

/* What a packet says, in the words of the two that talk.  A reset before any request refuses the
 * connection itself. */
static const char *words_of(struct stage *stage, const char *says, bool asked)
{
    const char *word =
        strncmp(says, "SYN+ACK", 7) == 0 ? tr(stage->model->language, "yes", "네")
        : strncmp(says, "SYN", 3) == 0 ? tr(stage->model->language, "may I connect?", "연결할까요?")
        : strncmp(says, "GET", 3) == 0 ? tr(stage->model->language, "the request", "요청")
        : strncmp(says, "200", 3) == 0 ? tr(stage->model->language, "the answer", "응답")
        : strncmp(says, "FIN", 3) == 0 ? tr(stage->model->language, "I close", "닫습니다")
        : strncmp(says, "RST", 3) == 0 && !asked ? tr(stage->model->language, "refused", "거절")
        : strncmp(says, "RST", 3) == 0
            ? tr(stage->model->language, "no such connection", "그런 연결 없음")
            : NULL;
    return word ? stage_print(stage, "%s  %s", says, word) : stage_print(stage, "%s", says);
}

/* While a guess is open only requests and their answers are told: what else is sent answers it. */
static bool is_told(const struct stage *stage, const struct ladder_row *row,
                    const struct ladder_segment *segment)
{
    return row->number && strcmp(row->words, "ACK") != 0 &&
           (!stage->open || segment->begins || (segment->wire.flags & WIRE_RST));
}

/* The rows of a scene; what only confirms is left out. */
static int crossings_take(struct stage *stage, unsigned side, struct crossing rows[PACKETS_MOST])
{
    const struct ladder_side *shown = packets_heard(stage, side);
    int count = 0;
    bool asked = false;
    for (uint32_t i = 0; shown && i < shown->scene.count && count < PACKETS_MOST; i++) {
        const struct ladder_row *row = &shown->scene.rows[i];
        const struct ladder_segment *segment = ladder_at(&shown->record, row->segment);
        if (!is_told(stage, row, segment))
            continue;
        bool refuses = strncmp(row->words, "RST", 3) == 0;
        asked = asked || segment->begins;
        rows[count++] =
            (struct crossing){.words = words_of(stage, row->words, asked),
                              .back = segment->wire.opener == 0,
                              .thousandth = packets_way(segment, stage->looks[side]->now_ns),
                              .lost = segment->fate != WIRE_LEFT && segment->fate != WIRE_ARRIVED,
                              .style = refuses ? STYLE_GONE : STYLE_MOVES};
    }
    return count;
}

/* --- the two ends ----------------------------------------------------------------------------- */

/* An app or a server: what it says first, and at the bottom what it learns last. */
struct end {
    struct tank tank;
    struct phrase last;
};

static void end_draw(struct canvas *canvas, const void *what)
{
    const struct end *end = what;
    tank_draw(canvas, &end->tank);
    if (end->last.words && canvas->rows > 3)
        canvas_write(canvas, canvas->rows - 2, 2, canvas->columns - 1, end->last.style,
                     end->last.words);
}

/* "1.25 of 2.00 s", as a bar that is full when the end acts. */
static void quiet(struct stage *stage, struct end *end, const char *words, uint64_t since_ns,
                  uint64_t now_ns, int64_t most_ns)
{
    int64_t for_ns = now_ns > since_ns ? (int64_t)(now_ns - since_ns) : 0;
    for_ns = for_ns < most_ns ? for_ns : most_ns;
    int is = (int)(for_ns / (int64_t)(10 * MS_NS)), most = (int)(most_ns / (int64_t)(10 * MS_NS));
    end->tank.lines[0] = (struct phrase){words, STYLE_PLAIN};
    end->tank.lines[1] = (struct phrase){
        stage_print(stage,
                    tr(stage->model->language, "%d.%02d of %d.%02d s", "%d.%02d / %d.%02d초"),
                    is / 100, is % 100, most / 100, most % 100),
        STYLE_RISK};
    end->tank.fill = FILL_WAITS;
    end->tank.amount = for_ns;
    end->tank.most = most_ns;
}

/* A connection that rests between two requests: each end counts from what it did last. */
static void rest(struct stage *stage, unsigned side, const struct talk *talk, struct end *app,
                 struct end *web)
{
    const struct ladder_segment *answer =
        talk->answer && talk->answer->settled_ns ? talk->answer : NULL;
    const struct part *user = stage_user(stage, side);
    const struct part *server = look_part_id(stage->looks[side], user->to);
    uint64_t now_ns = stage->looks[side]->now_ns;
    quiet(stage, app, tr(stage->model->language, "next GET after", "다음 GET까지"),
          answer ? answer->settled_ns : now_ns, now_ns, stage_setting(stage, side, user, "think"));
    quiet(stage, web, tr(stage->model->language, "closes after", "닫을 때까지"),
          answer ? answer->wire.time_ns : now_ns, now_ns,
          stage_setting(stage, side, server, "keepalive_timeout"));
}

/* The request left before the FIN came, and came after it had left. */
static void pass(struct stage *stage, unsigned side, const struct talk *talk, struct end *app,
                 struct end *web)
{
    uint64_t now_ns = stage->looks[side]->now_ns;
    app->tank.lines[0] = (struct phrase){
        tr(stage->model->language, "asks again: GET", "다시 요청: GET"), STYLE_MOVES};
    web->tank.lines[0] =
        (struct phrase){tr(stage->model->language, "closes: FIN", "닫음: FIN"), STYLE_STRONG};
    if (packets_way(talk->closing, now_ns) == 1000)
        app->last = (struct phrase){tr(stage->model->language, "learns: closed", "연결 닫힘 확인"),
                                    STYLE_GONE};
    if (packets_way(talk->request, now_ns) == 1000)
        web->last = (struct phrase){
            tr(stage->model->language, "GET came too late", "GET이 너무 늦음"), STYLE_GONE};
}

/* Before the guess: how long one round trip takes. */
static void app_waits(struct stage *stage, unsigned side, const struct ladder_side *heard,
                      struct end *app)
{
    const struct part *user = stage_user(stage, side);
    int64_t waits = user ? look_number(stage->looks[side], user, "waits") : 0;
    bool tells = stage->open && heard && !heard->scene.opens; /* to connect is asked about */
    uint64_t answer_ns = tells ? heard->scene.answer_ns : 0;
    if (waits > 0)
        app->tank.lines[0] =
            (struct phrase){tr(stage->model->language, "waits", "기다림"), STYLE_RISK};
    else if (answer_ns)
        app->tank.lines[0] =
            (struct phrase){tr(stage->model->language, "answer after", "응답까지"), STYLE_PLAIN};
    if (tells && (waits > 0 || answer_ns))
        app->tank.lines[1] = (struct phrase){
            stage_print(stage, "%d ms", (int)((waits > 0 ? (uint64_t)waits : answer_ns) / MS_NS)),
            waits > 0 ? STYLE_RISK : STYLE_STRONG};
}

/* --- the picture ------------------------------------------------------------------------------ */

static void draw(struct stage *stage, unsigned side, struct canvas *canvas)
{
    const struct part *user = stage_user(stage, side);
    const struct part *server = user ? look_part_id(stage->looks[side], user->to) : NULL;
    const char *state = stage_state(stage, side, server);
    const struct ladder_side *heard = packets_heard(stage, side);
    struct crossing rows[PACKETS_MOST];
    const struct crossings crossings = {rows, crossings_take(stage, side, rows)};
    const struct talk talk =
        heard && !stage->open ? packets_talk(heard) : (struct talk){NULL, NULL, NULL};
    const struct passing passing = {&talk, stage->looks[side]->now_ns,
                                    tr(stage->model->language, "they cross", "서로 엇갈림"),
                                    tr(stage->model->language, "time runs down", "시간은 아래로")};
    bool rests = user && server && stage_setting(stage, side, user, "think") > 0;
    struct end app = {.tank = {.title = tr(stage->model->language, "app", "앱")}};
    struct end web = {.tank = {.title = tr(stage->model->language, "server", "서버"),
                               .frame = state ? STYLE_GONE : STYLE_PLAIN,
                               .lines = {{state, STYLE_GONE}}}};
    app_waits(stage, side, heard, &app);
    if (talk.closing)
        pass(stage, side, &talk, &app, &web);
    else if (rests && !state)
        rest(stage, side, &talk, &app, &web);
    const struct phrase hidden = {tr(stage->model->language,
                                     "the packets are shown after your guess",
                                     "패킷은 예측한 뒤에 보입니다"),
                                  STYLE_GUESS};
    bool hides = stage->open && !heard;
    const struct share ends = {rests ? 18 : 12, rests ? 22 : 16, 0};
    enum { ALL, APP, WIRE, ROWS, SERVER, BOXES };
    const struct box boxes[BOXES] = {
        [ALL] = {.across = true, .gap = 1},
        [APP] = {.columns = ends, .draw = end_draw, .what = &app},
        [WIRE] = {.columns = {20, 0, 1}},
        [ROWS] = {WIRE, .rows = {1, 0, 1},
                  .draw = talk.closing ? passing_draw
                          : hides      ? text_draw
                                       : crossings_draw,
                  .what = talk.closing ? (const void *)&passing
                          : hides      ? (const void *)&hidden
                                       : &crossings},
        [SERVER] = {.columns = ends, .draw = end_draw, .what = &web},
    };
    boxes_draw(boxes, BOXES, canvas);
}

/* A time that is asked for runs while the request waits; of a request that came too late nothing
 * comes back. */
static bool count(struct stage *stage, unsigned side, struct tally *tally)
{
    const struct part *user = stage_user(stage, side);
    const struct ladder_side *heard = packets_heard(stage, side);
    const struct question *question = stage->now.question;
    int64_t scale;
    if (!user)
        return false;
    if (question->form == QUESTION_CHOICE) {
        bool late = heard && packets_talk(heard).closing &&
                    look_number(stage->looks[side], user, "refused") > 0;
        *tally = (struct tally){
            true, late ? 0 : look_number(stage->looks[side], user, "acked"),
            late ? FILL_GONE : FILL_MOVES,
            late ? tr(stage->model->language, "answers to the late request", "늦은 요청에 온 응답")
                 : tr(stage->model->language, "answered", "응답 받음")};
        return true;
    }
    if (stage->asks[side].question && flow_of(stage->model)->counted_known[stage->asks[side].at]) {
        *tally = (struct tally){true, 0, FILL_MOVES, ""}; /* it has ended once: its count stands */
        return lesson_unit(question, &scale) == UNIT_DURATION;
    }
    if (lesson_unit(question, &scale) != UNIT_DURATION ||
        look_number(stage->looks[side], user, "acked") > 0)
        return false;
    *tally = (struct tally){true, look_number(stage->looks[side], user, "waits") / scale,
                            FILL_WAITS, tr(stage->model->language, "so far", "지남")};
    return true;
}

const struct picture picture_ladder = {.name = "ladder", .draw = draw, .count = count};
