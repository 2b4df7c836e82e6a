/* LOST, LATENCY, CAPACITY: three numbers of any world, grey until they get worse. */
#include "lab/app/view/vitals.h"

#include <string.h>

#include "lab/app/view/service.h"

#define SLOWER_TIMES 4                     /* p99 against the usual median, ... */
#define SLOWER_NS    (20 * (int64_t)MS_NS) /* ... and by at least so much */
#define WAITING_FROM 10                    /* fewer are always under way */

/* --- LOST ------------------------------------------------------------------------------------- */

/* A question says what it counts; else the world does. */
static struct phrase loss(struct stage *stage, int64_t number, const char *unit)
{
    bool told = stage->now.question || stage->unit_told;
    return (struct phrase){stage_amount_of(stage, number, told ? stage->unit : unit),
                           number ? STYLE_GONE : STYLE_PLAIN};
}

static struct phrase lost_of_crowd(struct stage *stage, const struct service *service)
{
    if (service->moves)
        return (struct phrase){stage_print(stage,
                                           tr(stage->model->language, "%s moves", "이동 %s번"),
                                           stage_count(stage, service->moves_missed)),
                               service->moves_missed ? STYLE_GONE : STYLE_PLAIN};
    bool messages = service->missed || (service->talks && !service->refused);
    int64_t number = messages ? service->missed : service->refused;
    bool rooms = stage->now.question && stage->looks[0]->crowd.room.seats > 1;
    if (stage->sides > 1 && stage->now.question) /* two are long */
        return (struct phrase){stage_count(stage, number), number ? STYLE_GONE : STYLE_PLAIN};
    const char *unit = !messages                                         ? "connections"
                       : rooms || strcmp(stage->unit, "deliveries") == 0 ? "deliveries"
                                                                         : "messages";
    return (struct phrase){stage_amount_of(stage, number, unit), number ? STYLE_GONE : STYLE_PLAIN};
}

static struct phrase lost(struct stage *stage, unsigned side, const struct service *service)
{
    struct writes all = stage_writes(stage, side);
    const char *unit = service->messages ? "messages" : "writes";
    bool crowd = service->crowd && (!service->requests || service->missed || service->refused);
    bool kept = all.any && (all.acked > 0 || (!service->failed && !crowd));
    if (all.hidden || service->hides_lost)
        return (struct phrase){"?", STYLE_GUESS};
    if (stage->failures && !all.gone)
        return loss(stage, service->failed, "requests");
    if (kept && all.gone && stage->sides > 1 && stage->now.question) /* two are long */
        return (struct phrase){stage_count(stage, all.gone), STYLE_GONE};
    if (kept && all.gone)
        return loss(stage, all.gone, unit);
    if (crowd && (!kept || all.judged || service->missed))
        return lost_of_crowd(stage, service);
    if (kept && !all.judged)
        return (struct phrase){tr(stage->model->language, "counting", "세는 중"), STYLE_RISK};
    if (kept && service->failed && stage->now.question && stage->sides == 1)
        return (struct phrase){tr(stage->model->language, "0 with an OK", "OK 받은 것은 0건"),
                               STYLE_PLAIN};
    if (kept && service->twice && stage->now.question && stage->sides == 1)
        return (struct phrase){
            stage_print(stage, tr(stage->model->language, "none; %s twice", "없음, 중복 %s"),
                        stage_count(stage, service->twice)),
            STYLE_RISK};
    return kept ? loss(stage, 0, unit) : loss(stage, service->failed, "requests");
}

/* --- LATENCY ---------------------------------------------------------------------------------- */

/* Nothing was asked yet, or all that was is answered. */
static bool is_quiet(const struct service *service)
{
    return !service->asks || (!service->answered && !service->waiting &&
                              (!service->failed || service->outside) && !service->stopped);
}

static struct phrase answer_time(struct stage *stage, const struct service *service)
{
    bool slower = service->latency_ns > SLOWER_TIMES * service->usual_ns &&
                  service->latency_ns > service->usual_ns + SLOWER_NS;
    return (struct phrase){
        service->latency_ns ? stage_value(stage, UNIT_DURATION, service->latency_ns) : "0 ms",
        slower ? STYLE_RISK : STYLE_PLAIN};
}

/* Clearly more is due for a crowd than the nothing that arrives. */
static bool is_starved(const struct service *service)
{
    return !service->answered && stage_is_less(0, service->due);
}

/* Where nothing arrives, it is the time that getting in takes. */
static struct phrase latency_of_crowd(struct stage *stage, const struct service *service)
{
    const char *delay = stage_value(stage, UNIT_DURATION, service->delay_ns);
    if (service->answered && service->delay_ns)
        return (struct phrase){
            service->moves_missed && stage->sides == 1
                ? stage_print(stage, tr(stage->model->language, "%s if shown", "보인 것만 %s"),
                              delay)
                : delay,
            STYLE_PLAIN};
    if (service->answered)
        return answer_time(stage, service);
    if (service->hides_crowd)
        return (struct phrase){"?", STYLE_GUESS};
    if (service->connected < service->wanted && !service->enters)
        return (struct phrase){tr(stage->model->language, "no answer", "답 없음"), STYLE_GONE};
    if (service->talks || service->moves || !service->enter_ns)
        return (struct phrase){tr(stage->model->language, "nothing arrives", "수신 없음"),
                               is_starved(service) ? STYLE_GONE : STYLE_DIM};
    if (stage->sides > 1)
        return (struct phrase){stage_value(stage, UNIT_DURATION, service->enter_ns), STYLE_PLAIN};
    return (struct phrase){stage_print(stage,
                                       tr(stage->model->language, "%s to connect", "접속 %s"),
                                       stage_value(stage, UNIT_DURATION, service->enter_ns)),
                           STYLE_PLAIN};
}

/* "no answer, 2,000 wait" */
static struct phrase with_waiting(struct stage *stage, struct phrase phrase, int64_t waiting)
{
    if (stage->sides > 1 || waiting < WAITING_FROM)
        return phrase;
    return (struct phrase){stage_print(stage,
                                       tr(stage->model->language, "%s, %s wait", "%s, %s건 대기"),
                                       phrase.words, stage_count(stage, waiting)),
                           phrase.style == STYLE_GONE ? STYLE_GONE : STYLE_RISK};
}

/* Nobody asks any more, and workers still have what was asked before. */
static bool is_worked_off(const struct service *service)
{
    return service->queue && service->acked && !service->wanted && is_quiet(service) &&
           (service->queued || service->worked || service->queue_down ||
            service->done < service->acked);
}

static struct phrase latency_of_queue(struct stage *stage, const struct service *service)
{
    int64_t seconds = service->oldest_ns / (int64_t)SECOND_NS;
    if (seconds > 0)
        return (struct phrase){
            stage_print(stage, tr(stage->model->language, "oldest %s s", "최장 %s초 대기"),
                        stage_count(stage, seconds)),
            STYLE_RISK};
    if (!service->queued && service->done < service->acked && !service->worked)
        return (struct phrase){tr(stage->model->language, "counting", "세는 중"), STYLE_RISK};
    return service->queued
               ? (struct phrase){stage_print(stage,
                                             tr(stage->model->language, "%s wait", "%s건 대기"),
                                             stage_count(stage, service->queued)),
                                 STYLE_PLAIN}
               : (struct phrase){tr(stage->model->language, "nothing waits", "대기 없음"),
                                 STYLE_DIM};
}

static struct phrase latency(struct stage *stage, const struct service *service)
{
    bool crowd = service->wanted && is_quiet(service);
    if (service->hides_rate && !crowd) /* that nobody is answered is not known */
        return service->hides_latency || !service->latency_ns ? (struct phrase){"?", STYLE_GUESS}
                                                              : answer_time(stage, service);
    if (is_worked_off(service))
        return latency_of_queue(stage, service);
    if (!crowd && is_quiet(service))
        return (struct phrase){tr(stage->model->language, "nobody asks", "요청 없음"), STYLE_DIM};
    if (service->hides_latency)
        return (struct phrase){"?", STYLE_GUESS};
    if (crowd)
        return latency_of_crowd(stage, service);
    if (service->first_ns)
        return (struct phrase){stage_print(stage,
                                           tr(stage->model->language, "%d ms so far", "%d ms 지남"),
                                           (int)(service->first_ns / (int64_t)MS_NS)),
                               STYLE_RISK};
    if (service->answered == 0)
        return with_waiting(
            stage, (struct phrase){tr(stage->model->language, "no answer", "답 없음"), STYLE_GONE},
            stage->now.question ? 0 : service->waiting);
    if (service->unserved && stage->sides > 1)
        return (struct phrase){tr(stage->model->language, "some get none", "일부 답 없음"),
                               STYLE_GONE};
    if (service->unserved)
        return (struct phrase){
            stage_print(stage, tr(stage->model->language, "no answer for %s", "%s 답 없음"),
                        service->unserved->name),
            STYLE_GONE};
    if (service->outside && !service->latency_ns)
        return (struct phrase){tr(stage->model->language, "not measured", "재지 않음"), STYLE_DIM};
    /* A lesson draws one group of readers. */
    int64_t queued =
        stage->now.question && service->first_lag ? service->first_lag : service->queued;
    return with_waiting(stage, answer_time(stage, service),
                        service_is_behind(service) && !stage->open ? queued : 0);
}

/* --- CAPACITY --------------------------------------------------------------------------------- */

static struct phrase capacity_of_crowd(struct stage *stage, const struct service *service)
{
    bool less = service->connected < service->wanted;
    const char *in = stage_count(stage, service->connected);
    if (service->hides_crowd)
        return (struct phrase){"?", STYLE_GUESS};
    const char *words =
        less && stage->sides == 1
            ? stage_print(stage, tr(stage->model->language, "%s of %s in", "%s / %s 접속"), in,
                          stage_count(stage, service->wanted))
        : stage->sides > 1
            ? stage_print(stage, tr(stage->model->language, "%s in", "%s 접속"), in)
            : stage_print(stage, tr(stage->model->language, "%s connected", "%s 접속"), in);
    return (struct phrase){words, !less || service->enters ? STYLE_PLAIN
                                  : service->connected     ? STYLE_RISK
                                                           : STYLE_GONE};
}

static struct phrase capacity(struct stage *stage, const struct service *service)
{
    bool outside = service->connected < service->wanted && !service->hides_crowd;
    bool idle = is_quiet(service) && !service->answered && !is_starved(service);
    if (outside || (service->wanted && idle))
        return capacity_of_crowd(stage, service);
    if (service->hides_rate || (is_worked_off(service) && service->hides_work))
        return (struct phrase){"?", STYLE_GUESS};
    if (is_worked_off(service))
        return (struct phrase){stage_print(stage,
                                           tr(stage->model->language, "%s/s done", "%s/s 처리"),
                                           stage_count(stage, service->worked)),
                               service->worked ? STYLE_PLAIN : STYLE_GONE};
    if (idle)
        return (struct phrase){tr(stage->model->language, "nobody asks", "요청 없음"), STYLE_DIM};
    int64_t off = service->answered - service->due;
    /* What is due for a crowd was counted, not drawn by chance: a twentieth less is less. */
    bool less = stage_is_less(service->answered, service->due) ||
                (!service->requests && -off > service->due / 20 && off * off > 25 * service->due);
    const char *now = stage_count(stage, service->answered);
    if (off && !less && service->requests && !service->failed && service->due >= 100 &&
        off * off <= 9 * service->due)
        now = stage_print(stage,
                          tr(stage->model->language, "about %s", "약 %s"), /* no more than chance */
                          stage_count(stage, service->due));
    const char *words =
        less && stage->sides == 1
            ? stage_print(stage, tr(stage->model->language, "%s of %s/s", "%s/s, 요청 %s"), now,
                          stage_count(stage, service->due))
            : stage_print(stage, "%s/s", now);
    return (struct phrase){words, !less               ? STYLE_PLAIN
                                  : service->answered ? STYLE_RISK
                                                      : STYLE_GONE};
}

/* --- of two cases ----------------------------------------------------------------------------- */

/* The unit that both end in, from its blank on: " orders" of "500 orders" and "39 orders". */
static size_t common_unit(const char *one, const char *other)
{
    size_t bytes = strlen(one), left = strlen(other), unit = 0;
    for (size_t i = 1; i <= bytes && i <= left && one[bytes - i] == other[left - i]; i++)
        if (one[bytes - i] == ' ' || one[bytes - i] == '/')
            unit = i;
    return unit;
}

/* Of two cases: both, where they differ. */
static struct phrase both(struct stage *stage, const struct phrase *one, const struct phrase *other)
{
    if (strcmp(one->words, other->words) == 0)
        return *one;
    int first = (int)(strlen(one->words) - common_unit(one->words, other->words));
    return (struct phrase){stage_print(stage, "%.*s | %s", first, one->words, other->words),
                           one->style > other->style ? one->style : other->style};
}

void vitals_take(struct stage *stage, struct fact facts[FACTS_MOST])
{
    const char *const labels[FACTS_MOST] = {tr(stage->model->language, "LOST", "유실"),
                                            tr(stage->model->language, "LATENCY", "지연"),
                                            tr(stage->model->language, "CAPACITY", "처리량")};
    for (unsigned side = 0; side < stage->sides; side++) {
        struct service service;
        service_take(&service, stage->looks[side]);
        struct phrase values[FACTS_MOST] = {lost(stage, side, &service), latency(stage, &service),
                                            capacity(stage, &service)};
        if (!service.answered && values[1].style == STYLE_GONE && stage_is_back(stage, side)) {
            values[1] =
                (struct phrase){tr(stage->model->language, "just back", "방금 복구됨"), STYLE_RISK};
            values[2].style = values[2].style == STYLE_GONE ? STYLE_RISK : values[2].style;
        }
        for (int i = 0; i < FACTS_MOST; i++) {
            facts[i].label = labels[i];
            facts[i].value = side ? both(stage, &facts[i].value, &values[i]) : values[i];
        }
    }
}
