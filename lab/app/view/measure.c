/* Chooses the main number of a world, and says it. */
#include "lab/app/view/measure.h"

#include "lab/app/view/service.h"

#define STRAY_MISSED 200 /* one message in so many is missed while people still come in */

/* --- which number ----------------------------------------------------------------------------- */

/* What got worse since the last fault, of two cases since the start; MEASURE_ANSWERS: nothing. */
static enum measure_kind trouble_of(const struct stage *stage, unsigned side)
{
    const struct look *look = stage->looks[side], *before = stage->before[side];
    struct service now, then = {0};
    int64_t gone = 0;
    service_take(&now, look);
    if (before && stage->sides == 1) {
        service_take(&then, before);
        gone = writes_of_all(before).gone;
    }
    int64_t missed = now.missed - then.missed;
    bool outside = now.connected < now.wanted && !now.enters;
    struct writes writes = stage_writes(stage, side);
    if (writes.gone > gone || writes_only_copied(&writes))
        return MEASURE_LOST;
    if (missed * STRAY_MISSED > now.delivered - then.delivered && !outside)
        return MEASURE_MISSED;
    if (now.twice > then.twice && !service_is_behind(&now))
        return MEASURE_TWICE;
    if (now.failed > then.failed)
        return MEASURE_FAILED;
    if (outside)
        return MEASURE_OUTSIDE;
    if (now.waiting > 1 && now.acked && stage_is_less(now.answered, now.due))
        return MEASURE_WAITING;
    return service_is_behind(&now) ? MEASURE_QUEUED : MEASURE_ANSWERS;
}

static enum measure_kind calm_of(const struct stage *stage)
{
    const struct look *look = stage->looks[0];
    const struct part *part = look_part(look, stage->model->selected);
    struct writes writes = writes_of_all(look);
    struct service service;
    service_take(&service, look);
    bool kept = writes.any && (writes.acked > 0 || !service.asks);
    if (part && service.queue && (catalog[part->kind]->hands_out || part->kind == KIND_WORKER))
        return MEASURE_QUEUED;
    if (kept && (!part || part_keeps(part) || stage->sides > 1))
        return MEASURE_RISK;
    return service.crowd && (!service.requests || (part && part->stays)) ? MEASURE_CONNECTED
                                                                         : MEASURE_ANSWERS;
}

enum measure_kind measure_choose(struct stage *stage)
{
    enum measure_kind kind = MEASURE_ANSWERS;
    for (unsigned side = 0; side < stage->sides; side++) {
        enum measure_kind own = trouble_of(stage, side);
        kind = own > kind ? own : kind;
    }
    stage->failures = kind == MEASURE_FAILED;
    return kind == MEASURE_ANSWERS ? calm_of(stage) : kind;
}

/* --- in words --------------------------------------------------------------------------------- */

struct taking {
    struct stage *stage;
    struct measure *measure;
    struct service service;
    struct writes writes;
    bool messages;     /* they are what is written */
    const char *whose; /* "cache: " of the writes of one store among others */
};

/* Of what is bad none is green. */
static void number_set(struct taking *taking, int64_t number, enum fill fill, const char *words)
{
    bool bad = fill == FILL_GONE || fill == FILL_WAITS;
    enum style style = number == NOT_COUNTED ? STYLE_RISK
                       : bad && number == 0  ? STYLE_SAFE
                                             : fill_style(fill);
    taking->measure->number = number;
    taking->measure->answer.number = stage_count(taking->stage, number);
    taking->measure->answer.unit = (struct phrase){words, style};
}

/* "39,891 on disk"; `words` has a %s for the number. */
static void span_add(struct taking *taking, enum fill fill, int64_t amount, const char *words)
{
    struct measure *measure = taking->measure;
    struct stage *stage = taking->stage;
    if (amount <= 0)
        return;
    measure->meter.spans[measure->spans] = meter_span(fill, amount);
    measure->meter.most += amount;
    measure->legend[measure->spans++] = (struct phrase){
        stage_print(stage, "%s   ", stage_print(stage, words, stage_count(stage, amount))),
        fill_style(fill)};
}

static void writes_spans(struct taking *taking)
{
    const struct writes *writes = &taking->writes;
    span_add(taking, FILL_SAFE, writes->safe,
             writes->copies || taking->messages
                 ? tr(taking->stage->model->language, "%s safe", "안전 %s")
                 : tr(taking->stage->model->language, "%s on disk", "디스크에 %s"));
    span_add(taking, FILL_WAITS, writes->risk,
             writes_only_copied(writes)
                 ? tr(taking->stage->model->language, "%s only in a replica", "레플리카에만 %s")
                 : tr(taking->stage->model->language, "%s at risk", "위험 %s"));
    span_add(taking, FILL_GONE, writes->gone,
             writes->judged
                 ? tr(taking->stage->model->language, "%s lost", "유실 %s")
                 : tr(taking->stage->model->language, "%s not on disk", "디스크에 없음 %s"));
}

static void risk_take(struct taking *taking)
{
    const struct writes *writes = &taking->writes;
    bool queue = taking->messages, down = !writes->judged;
    const char *fault =
        writes->together ? tr(taking->stage->model->language, "all brokers lost power",
                              "모든 브로커의 전원이 나가면")
        : writes->coming == COMING_KILL
            ? tr(taking->stage->model->language, "the process were killed", "프로세스가 죽으면")
        : writes->coming == COMING_CUT
            ? tr(taking->stage->model->language, "power and network went",
                 "전원과 네트워크가 끊기면")
            : tr(taking->stage->model->language, "the power went", "전원이 나가면");
    taking->measure->question =
        stage_print(taking->stage,
                    tr(taking->stage->model->language, "%sIf %s now, how many %s would be gone?",
                       "%s지금 %s %s 몇 건이 사라질까요?"),
                    taking->whose, fault,
                    queue ? tr(taking->stage->model->language, "messages", "메시지")
                          : tr(taking->stage->model->language, "writes", "쓰기"));
    number_set(taking, down && !writes->risk ? NOT_COUNTED : writes->risk, FILL_WAITS,
               queue
                   ? tr(taking->stage->model->language, "messages would be gone", "건이 사라집니다")
                   : tr(taking->stage->model->language, "writes would be gone", "건이 사라집니다"));
    writes_spans(taking);
}

static void lost_take(struct taking *taking)
{
    const struct writes *writes = &taking->writes;
    bool queue = taking->messages;
    taking->measure->question =
        queue ? tr(taking->stage->model->language, "How many messages got an OK and are gone?",
                   "OK를 받고도 사라진 메시지는 몇 건일까요?")
              : tr(taking->stage->model->language, "How many writes got an OK and are gone?",
                   "OK를 받고도 사라진 쓰기는 몇 건일까요?");
    bool known = writes->judged || writes->gone;
    if (!writes->gone && writes->copied) {
        taking->measure->question = tr(taking->stage->model->language,
                                       "How many writes with an OK does only a replica have?",
                                       "OK를 받았지만 레플리카에만 있는 쓰기는 몇 건일까요?");
        number_set(taking, writes->copied, FILL_WAITS,
                   tr(taking->stage->model->language, "writes are only in a replica",
                      "건이 레플리카에만 있음"));
        writes_spans(taking);
        return;
    }
    number_set(taking, known ? writes->gone : NOT_COUNTED, FILL_GONE,
               !known ? tr(taking->stage->model->language, "until it is back", "다시 켜질 때까지")
               : !writes->judged
                   ? tr(taking->stage->model->language, "got an OK and are not on disk",
                        "건이 OK를 받았지만 디스크에 없음")
               : queue ? tr(taking->stage->model->language, "messages lost", "건 유실")
                       : tr(taking->stage->model->language, "writes lost", "건 유실"));
    writes_spans(taking);
}

/* While something is wrong, what was answered is over. */
static void requests_spans(struct taking *taking)
{
    const struct service *service = &taking->service;
    enum style style = taking->measure->answer.unit.style;
    span_add(taking, style == STYLE_GONE || style == STYLE_RISK ? FILL_OVER : FILL_SAFE,
             service->acked, tr(taking->stage->model->language, "%s answered", "응답 %s"));
    span_add(taking, FILL_WAITS, service->waiting,
             tr(taking->stage->model->language, "%s wait", "대기 %s"));
    span_add(taking, FILL_GONE, service->failed,
             tr(taking->stage->model->language, "%s failed", "실패 %s"));
}

static void failed_take(struct taking *taking)
{
    taking->measure->question = tr(taking->stage->model->language, "How many requests failed?",
                                   "실패한 요청은 몇 건일까요?");
    number_set(taking, taking->service.failed, FILL_GONE,
               tr(taking->stage->model->language, "requests failed", "건 실패"));
    requests_spans(taking);
}

static void waiting_take(struct taking *taking)
{
    taking->measure->question =
        tr(taking->stage->model->language, "How many requests wait for an answer?",
           "응답을 기다리는 요청은 몇 건일까요?");
    number_set(taking, taking->service.waiting, FILL_WAITS,
               tr(taking->stage->model->language, "requests wait", "건 대기"));
    requests_spans(taking);
}

static void answers_take(struct taking *taking)
{
    const struct service *service = &taking->service;
    bool less = stage_is_less(service->answered, service->due);
    taking->measure->question =
        tr(taking->stage->model->language, "How many requests get an answer each second?",
           "1초에 응답을 받는 요청은 몇 건일까요?");
    number_set(taking, service->answered, FILL_MOVES,
               tr(taking->stage->model->language, "answers a second", "건/초 응답"));
    if (less)
        taking->measure->answer.unit.style = STYLE_RISK;
    requests_spans(taking);
}

static void crowd_spans(struct taking *taking, enum fill outside)
{
    const struct service *service = &taking->service;
    span_add(taking, FILL_SAFE, service->connected,
             tr(taking->stage->model->language, "%s connected", "접속 %s"));
    span_add(taking, outside, service->wanted - service->connected,
             tr(taking->stage->model->language, "%s outside", "밖에서 대기 %s"));
}

static void connected_take(struct taking *taking)
{
    taking->measure->question = tr(taking->stage->model->language, "How many people are connected?",
                                   "접속한 사람은 몇 명일까요?");
    number_set(taking, taking->service.connected, FILL_MOVES,
               tr(taking->stage->model->language, "people are connected", "명 접속"));
    crowd_spans(taking, FILL_WAITS);
}

static void outside_take(struct taking *taking)
{
    int64_t outside = taking->service.wanted - taking->service.connected;
    taking->measure->question =
        tr(taking->stage->model->language, "How many people cannot connect?",
           "접속하지 못하는 사람은 몇 명일까요?");
    number_set(taking, outside > 0 ? outside : 0, FILL_GONE,
               tr(taking->stage->model->language, "people have no connection", "명 접속 못 함"));
    crowd_spans(taking, FILL_GONE);
}

static void missed_take(struct taking *taking)
{
    const struct service *service = &taking->service;
    taking->measure->question =
        tr(taking->stage->model->language, "How many messages never arrived?",
           "도착하지 못한 메시지는 몇 건일까요?");
    number_set(taking, service->missed, FILL_GONE,
               tr(taking->stage->model->language, "messages never arrived", "건 도착 못 함"));
    span_add(taking, FILL_SAFE, service->delivered,
             tr(taking->stage->model->language, "%s arrived", "도착 %s"));
    span_add(taking, FILL_GONE, service->missed,
             tr(taking->stage->model->language, "%s never arrived", "도착 못 함 %s"));
}

static void queue_spans(struct taking *taking)
{
    const struct service *service = &taking->service;
    span_add(taking, FILL_SAFE, service->done - service->twice,
             tr(taking->stage->model->language, "%s done", "처리 %s"));
    span_add(taking, FILL_WAITS, service->queued,
             tr(taking->stage->model->language, "%s wait", "대기 %s"));
    span_add(taking, FILL_GONE, service->twice,
             tr(taking->stage->model->language, "%s done twice", "두 번 처리 %s"));
}

static void queued_take(struct taking *taking)
{
    const struct service *service = &taking->service;
    taking->measure->question =
        tr(taking->stage->model->language, "How many messages wait for a worker?",
           "워커를 기다리는 메시지는 몇 건일까요?");
    number_set(taking, service->queue_down ? NOT_COUNTED : service->queued, FILL_WAITS,
               tr(taking->stage->model->language, "messages wait", "건 대기"));
    queue_spans(taking);
}

static void twice_take(struct taking *taking)
{
    taking->measure->question =
        tr(taking->stage->model->language, "How many messages were done twice?",
           "두 번 처리된 메시지는 몇 건일까요?");
    number_set(taking, taking->service.twice, FILL_GONE,
               tr(taking->stage->model->language, "messages done twice", "건 두 번 처리"));
    queue_spans(taking);
}

static bool hides(const struct look *look)
{
    bool any = false;
    for (uint32_t i = 0; i < look->part_count; i++)
        any = any || look->parts[i].hides;
    return any;
}

void measure_take(struct stage *stage, unsigned side, enum measure_kind kind,
                  struct measure *measure)
{
    const struct look *look = stage->looks[side];
    static void (*const takes[])(struct taking *) = {
        [MEASURE_ANSWERS] = answers_take, [MEASURE_CONNECTED] = connected_take,
        [MEASURE_RISK] = risk_take,       [MEASURE_QUEUED] = queued_take,
        [MEASURE_WAITING] = waiting_take, [MEASURE_OUTSIDE] = outside_take,
        [MEASURE_FAILED] = failed_take,   [MEASURE_TWICE] = twice_take,
        [MEASURE_MISSED] = missed_take,   [MEASURE_LOST] = lost_take};
    struct taking taking = {
        .stage = stage, .measure = measure, .writes = stage_writes(stage, side)};
    *measure = (struct measure){0};
    if (hides(look)) {
        measure->number = NOT_COUNTED;
        measure->answer =
            (struct answer){"?", {stage_say(stage, WORD_SHOWN_AFTER_GUESS), STYLE_GUESS}, {0}};
        return;
    }
    service_take(&taking.service, look);
    taking.messages = taking.service.messages;
    taking.whose = "";
    const struct part *chosen = look_part(look, stage->model->selected);
    if (kind == MEASURE_RISK && chosen && chosen->kind == KIND_STORE && chosen->kept.acked &&
        (int64_t)chosen->kept.acked < taking.writes.acked) {
        taking.writes = writes_of(look, chosen);
        taking.messages = false;
        taking.whose = stage_print(stage, "%s: ", chosen->name);
    }
    takes[kind](&taking);
    if (kind >= MEASURE_WAITING && taking.service.darkest)
        measure->answer.who = (struct phrase){
            stage_print(stage,
                        tr(stage->model->language, "%s: %s s of outage", "%s: %s초 동안 장애"),
                        taking.service.darkest->name,
                        stage_count(stage, taking.service.dark_ns / (int64_t)SECOND_NS)),
            STYLE_PLAIN};
}

void measure_bar_draw(struct canvas *canvas, const void *what)
{
    struct measure measure = *(const struct measure *)what;
    struct strip legend = {.phrases = measure.legend, .count = measure.spans};
    if (strip_rows(&legend, canvas->columns) > 1 &&
        canvas->rows < 3) { /* what is well goes first */
        legend.phrases++;
        legend.count--;
    }
    enum { ALL, BAR, LEGEND, BOXES };
    const struct box boxes[BOXES] = {
        [BAR] = {.rows = {1, 0, 1}, .draw = meter_draw, .what = &measure.meter},
        [LEGEND] = {.rank = 1,
                    .rows = {1, strip_rows(&legend, canvas->columns), 0},
                    .draw = strip_draw,
                    .what = &legend},
    };
    boxes_draw(boxes, BOXES, canvas);
}
