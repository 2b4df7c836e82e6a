/* A caption combines the current fault, the most pressing finding, and the effect on clients. */
#include "lab/app/view/caption.h"

#include <string.h>

#include "lab/app/diagram/health.h"
#include "lab/app/view/fact_text.h"
#include "lab/app/view/findings.h"
#include "lab/app/view/problems.h"
#include "lab/app/view/status_bar.h"
#include "sim/net/sql.h"

#define TR(en, ko)       tr(frame->model->language, en, ko)
#define SAY(en, ko, ...) frame_context_print(frame, TR(en, ko), __VA_ARGS__)

const char *caption_name_unit(enum caption_unit unit, int64_t count, enum language language)
{
    static const char *const names[][3] = {
        [CAPTION_REQUESTS] = {"requests", "request", "요청"},
        [CAPTION_ORDERS] = {"orders", "order", "주문"},
        [CAPTION_MESSAGES] = {"messages", "message", "메시지"},
        [CAPTION_WRITES] = {"writes", "write", "쓰기"},
        [CAPTION_DELIVERIES] = {"deliveries", "delivery", "메시지 전달"}};
    return tr(language, names[unit][count == 1], names[unit][2]);
}

/* Describes the latest component that stopped, or else the most serious other problem. Returns NULL
 * if there is neither. */
static const char *describe_fault(struct frame_context *frame, unsigned side)
{
    const struct look *snapshot = frame->looks[side];
    const struct part *latest = NULL;
    int stopped = 0;
    bool one_host = true;
    for (const struct part *component = snapshot->parts;
         component < snapshot->parts + snapshot->part_count; component++) {
        if (catalog[component->kind]->role == ROLE_GROUND || component->awaited ||
            health_of(snapshot, component) < HEALTH_PAUSED)
            continue;
        stopped++;
        one_host = one_host && (!latest || latest->machine == component->machine);
        latest = !latest || component->stopped_ns > latest->stopped_ns ? component : latest;
    }
    if (!latest || look_number(snapshot, look_part_id(snapshot, latest->machine), "boot_left") > 0)
        return problems_list(frame, side).sentences[0];
    const char *age = frame_context_age(frame, snapshot->now_ns - latest->stopped_ns);
    enum health health = health_of(snapshot, latest);
    const char *name = latest->name;
    if (stopped > 1 && health == HEALTH_NO_POWER && one_host)
        name = look_part_id(snapshot, latest->machine)->name;
    else if (stopped > 1)
        return SAY("%d components are down. The last to stop was %s.",
                   "구성 요소 %d개가 중단되었습니다(마지막 중단: %s).", stopped, name);
    if (latest->destroyed)
        return SAY("The host of %s was destroyed.", "%s의 호스트가 파괴되었습니다.", latest->name);
    if (snapshot->now_ns - latest->stopped_ns < 100 * MS_NS)
        return health == HEALTH_NO_POWER
                   ? SAY("%s just lost power.", "방금 %s의 전원이 차단되었습니다.", name)
               : health == HEALTH_DOWN
                   ? SAY("%s just went down.", "방금 %s 프로세스가 종료되었습니다.", name)
                   : SAY("%s was just frozen.", "방금 %s 프로세스가 프리즈되었습니다.", name);
    return health == HEALTH_NO_POWER
               ? SAY("%s lost power %s ago.", "%s의 전원이 %s 전에 차단되었습니다.", name, age)
           : health == HEALTH_DOWN
               ? SAY("%s has been down for %s.", "%s 프로세스가 %s째 다운 상태입니다.", name, age)
               : SAY("%s has been frozen for %s.", "%s 프로세스가 %s째 프리즈 상태입니다.", name,
                     age);
}

static const struct system_status *status_second_ago(const struct look *snapshot)
{
    static const struct system_status start;
    uint32_t count =
        snapshot->now_ns > SECOND_NS
            ? status_history_until(&snapshot->tracks.status, snapshot->now_ns - SECOND_NS)
            : 0;
    return count ? &snapshot->tracks.status.samples[count - 1] : &start;
}

const char *caption_describe_stranded(struct frame_context *frame, const struct look *snapshot)
{
    const int64_t count = snapshot->status.requests.stranded;
    if (count == 1)
        return TR("One user is stranded on a dead connection.",
                  "사용자 1명이 죽은 연결에 고립됐습니다.");
    return SAY("%s users are stranded on dead connections.",
               "사용자 %s명이 죽은 연결에 고립됐습니다.", frame_context_count(frame, count));
}

const char *caption_describe_impact(struct frame_context *frame, const struct look *snapshot,
                                    enum caption_unit unit)
{
    /* A chat's failures include its handshakes, so they are not all messages. */
    enum caption_unit failing = unit == CAPTION_ORDERS ? unit : CAPTION_REQUESTS;
    const char *one = caption_name_unit(failing, 1, frame->model->language),
               *many = caption_name_unit(failing, 2, frame->model->language);
    const struct system_status *status = &snapshot->status;
    if (status->hidden[STATUS_FAILURES] || status->hidden[STATUS_LATENCY] ||
        status->hidden[STATUS_THROUGHPUT])
        return NULL;
    if (status->requests.stranded)
        return caption_describe_stranded(frame, snapshot);
    if (status->response == STATUS_ONLY_ERRORS)
        return SAY("Every %s is failing.", "모든 %s이 실패하고 있습니다.", one);
    if (status->response == STATUS_NO_RESPONSE)
        return TR("Clients are getting no response.", "클라이언트가 응답을 받지 못하고 있습니다.");
    for (const struct part *component = snapshot->parts;
         component < snapshot->parts + snapshot->part_count; component++)
        if (component->kind == KIND_CLIENT && component->dark && !component->hides &&
            !component->stays && status->values[STATUS_THROUGHPUT] > 0 &&
            !look_number(snapshot, component, "throughput"))
            return SAY("All requests from %s fail; other clients succeed.",
                       "%s의 요청은 모두 실패하지만 다른 요청은 성공합니다.", component->name);
    int64_t failed =
        status->values[STATUS_FAILURES] - status_second_ago(snapshot)->values[STATUS_FAILURES];
    if (failed == 1)
        return SAY("One %s just failed.", "방금 %s 1건이 실패했습니다.", one);
    /* `failed` may cover up to two seconds, so the last second's rates must agree. */
    if (failed > status->values[STATUS_THROUGHPUT] &&
        2 * status->values[STATUS_THROUGHPUT] < status->offered)
        return SAY("Most %s are failing.", "대부분의 %s이 실패하고 있습니다.", many);
    /* Older requests may time out while every new one succeeds. */
    if (failed > 0 && frame->exploring && status->values[STATUS_THROUGHPUT] >= status->offered)
        return SAY("Some %s just failed.", "방금 일부 %s이 실패했습니다.", many);
    if (failed > 0)
        return SAY("Some %s are failing.", "일부 %s이 실패하고 있습니다.", many);
    if (status->response != STATUS_RESPONDING)
        return NULL;
    const struct status_bar bar = status_bar_of(frame);
    if (status_style(&bar, status, STATUS_THROUGHPUT) != STYLE_STRONG)
        return status->lost_unit == STATUS_DELIVERIES
                   ? TR("Some messages are late or missing.",
                        "일부 메시지가 늦거나 전달되지 않고 있습니다.")
                   : TR("Some requests are waiting for a response.",
                        "일부 요청이 응답을 기다리고 있습니다.");
    /* An experiment has no latency goal, and its round trip alone may take 300 ms. */
    if (frame->exploring)
        return NULL;
    if ((uint64_t)status->values[STATUS_LATENCY] >= STATUS_DEFAULT_GOAL_NS)
        return TR("The p99 latency is above 200 ms.", "p99 지연 시간이 200 ms를 넘습니다.");
    return NULL;
}

/* A host with a single process goes by the name of that process. */
static const char *busiest_name(struct frame_context *frame, unsigned side)
{
    const struct look *snapshot = frame->looks[side];
    const struct part *busiest = look_part_id(snapshot, snapshot->status.busiest), *hosted = NULL;
    int count = 0;
    for (const struct part *component = snapshot->parts;
         busiest && component < snapshot->parts + snapshot->part_count; component++)
        if (component != busiest && component->machine == busiest->id)
            hosted = component, count++;
    if (!busiest || snapshot->status.hidden[STATUS_CAPACITY])
        return NULL;
    return problems_name_component(frame, side, count == 1 ? hosted : busiest);
}

const char *caption_describe_saturation(struct frame_context *frame, unsigned side)
{
    const struct system_status *status = &frame->looks[side]->status;
    const char *name = busiest_name(frame, side);
    if (!name || status->values[STATUS_CAPACITY] < 98 ||
        status_second_ago(frame->looks[side])->values[STATUS_CAPACITY] < 90)
        return NULL;
    name = problems_capitalize(frame, name);
    if (status->resource == RESOURCE_PORTS && status->failing)
        return SAY("%s has run out of ports.", "%s의 포트가 고갈됐습니다.", name);
    return SAY("%s has saturated its %s.", "%s의 %s 사용률이 한계에 도달했습니다.", name,
               resource_label(status->resource, status->peer_kind, frame->model->language));
}

/* A resource with spare capacity is not worth mentioning, and the status bar already names it. */
static const char *describe_utilization(struct frame_context *frame, unsigned side)
{
    const struct system_status *status = &frame->looks[side]->status;
    const char *name = busiest_name(frame, side);
    if (!name || status->values[STATUS_CAPACITY] < 80)
        return NULL;
    return SAY("Utilization is highest on %s: %s at %d%%.",
               "사용률이 가장 높은 자원은 %s의 %s(%d%%)입니다.", name,
               resource_label(status->resource, status->peer_kind, frame->model->language),
               (int)status->values[STATUS_CAPACITY]);
}

/* Returns the database of a server whose cache is down; NULL if there is none. */
static const struct part *uncached_database(const struct look *snapshot)
{
    for (const struct part *component = snapshot->parts;
         component < snapshot->parts + snapshot->part_count; component++) {
        const struct part *cache = NULL, *database = NULL;
        if (component->kind != KIND_SERVER || !look_setting(snapshot, component, "cache"))
            continue;
        for (const struct look_call *call = snapshot->calls;
             call < snapshot->calls + snapshot->call_count; call++) {
            const struct part *to =
                call->from == component->id ? look_part_id(snapshot, call->to) : NULL;
            if (to && to->kind == KIND_STORE && !to->awaited && (!to->up || to->paused))
                cache = to;
            else if (to && sql_is_database(to->kind) && to->up && !to->hides &&
                     (!database || look_number(snapshot, to, "throughput") >
                                       look_number(snapshot, database, "throughput")))
                database = to;
        }
        if (cache && database)
            return database;
    }
    return NULL;
}

/* Clients may not notice that a cache is down, but the database does. */
static const char *describe_cache_bypass(struct frame_context *frame, const struct look *snapshot)
{
    const struct part *database = uncached_database(snapshot);
    if (!database || snapshot->status.hidden[STATUS_CAPACITY])
        return NULL;
    return SAY("Without the cache, reads go to %s.", "캐시가 없어 조회는 %s에서 처리합니다.",
               database->name);
}

static const char *describe_loss(struct frame_context *frame, unsigned side)
{
    const struct system_status *status = &frame->looks[side]->status;
    if (status->hidden[STATUS_LOST] || !status->values[STATUS_LOST])
        return NULL;
    const char *count = frame_context_count(frame, status->values[STATUS_LOST]);
    if (status_is_wrong(status))
        return SAY("Wrong data so far: %s%s.", "지금까지의 정합성 오류: %s%s.", count,
                   status_wrong_suffix(status->lost_unit, status->values[STATUS_LOST], false,
                                       frame->model->language));
    if (status->lost_unit == STATUS_DELIVERIES)
        return SAY("Deliveries lost so far: %s.", "메시지 전달 %s건이 유실되었습니다.", count);
    return fact_text_describe_loss(
        frame, side, status->lost_unit == STATUS_WRITES ? CAPTION_WRITES : CAPTION_MESSAGES);
}

const char *caption_describe_health(struct frame_context *frame, const struct look *snapshot,
                                    enum caption_unit unit)
{
    const struct system_status *status = &snapshot->status;
    bool has_client = false;
    for (uint32_t i = 0; i < snapshot->part_count; i++)
        has_client = has_client || part_is_user(&snapshot->parts[i]);
    if (!look_has_process(snapshot))
        return TR("The system has no components yet.", "아직 구성 요소가 없습니다.");
    if (!has_client)
        return TR("The system has no client, so it gets no traffic.",
                  "클라이언트가 없어 트래픽이 들어오지 않습니다.");
    if (status->hidden[STATUS_FAILURES] || status->hidden[STATUS_LATENCY] ||
        status->hidden[STATUS_THROUGHPUT])
        return TR("The system is running.", "시스템이 실행 중입니다.");
    if (status->response == STATUS_RESPONDING && status_is_wrong(status))
        return TR("Requests are succeeding, but some data is wrong.",
                  "요청은 성공하지만 데이터 정합성이 깨졌습니다.");
    if (status->response == STATUS_RESPONDING && unit == CAPTION_ORDERS)
        return TR("Orders are succeeding.", "주문이 처리되고 있습니다.");
    if (status->response == STATUS_RESPONDING && unit == CAPTION_MESSAGES)
        return TR("Messages are being delivered.", "메시지가 전달되고 있습니다.");
    if (status->response == STATUS_IDLE && unit == CAPTION_MESSAGES)
        return TR("The users are connected.", "사용자는 접속해 있습니다.");
    if (status->response == STATUS_RESPONDING)
        return TR("Requests are succeeding.", "요청이 정상적으로 처리되고 있습니다.");
    if (snapshot->now_ns == 0)
        return TR("The system is ready to run.", "시스템을 실행할 준비가 되었습니다.");
    return status->response == STATUS_IDLE
               ? TR("No requests are in flight.", "진행 중인 요청이 없습니다.")
               : TR("The first requests are in flight.", "첫 요청이 응답을 기다리고 있습니다.");
}

/* A reader takes the first sentence for the cause of the impact, so the recorded cause replaces a
 * fault that may be unrelated. A finding already explains a system in which nothing has stopped. */
static const char *describe_cause_or_fault(struct frame_context *frame, unsigned side,
                                           bool has_impact, bool has_finding)
{
    const struct described_cause cause = fact_text_describe_cause(frame, side);
    if (!has_impact || !cause.sentence || cause.reason == REASON_NO_RESPONSE)
        return describe_fault(frame, side);

    bool is_fault = cause.reason == REASON_UNAVAILABLE || cause.reason == REASON_PARTITION;
    if (!is_fault)
        return has_finding ? NULL : cause.sentence;
    if (problems_list_others(frame, side, cause.component, cause.reason).count == 0)
        return describe_fault(frame, side);
    return cause.sentence;
}

/* Lists the sentences by importance, and fills two lines with as many as fit. */
struct system_caption caption_of_system(struct frame_context *frame, unsigned side, int columns,
                                        bool with_loss)
{
    const struct look *snapshot = frame->looks[side];
    struct finding finding = finding_most_urgent(frame, side);
    const char *impact = caption_describe_impact(frame, snapshot, CAPTION_REQUESTS);
    const char *saturation = caption_describe_saturation(frame, side);
    const char *fault =
        describe_cause_or_fault(frame, side, impact != NULL, finding.fact || saturation);
    /* The last second's successes say nothing about a fault that is younger than that. */
    bool settled = true;
    for (const struct part *component = snapshot->parts;
         component < snapshot->parts + snapshot->part_count; component++)
        settled = settled && ((component->up && !component->paused) ||
                              snapshot->now_ns - component->stopped_ns >= SECOND_NS);
    const char *lead = fault;
    if (fault && finding.advice && ui_width(fault) + ui_width(finding.fact) >= columns &&
        ui_width(finding.fact) + ui_width(finding.advice) >= columns)
        lead = NULL; /* The diagram shows the fault, but only the caption has the advice. */
    const char *sentences[] = {
        lead,
        finding.fact,
        finding.advice,
        finding.fact ? NULL : saturation,
        impact,
        impact || finding.advice || finding.suggestion.action || !settled
            ? NULL
            : caption_describe_health(frame, snapshot, CAPTION_REQUESTS),
        impact || !settled ? NULL : describe_cache_bypass(frame, snapshot),
        with_loss ? describe_loss(frame, side) : NULL,
        saturation || fault || finding.fact ? NULL : describe_utilization(frame, side)};
    const char *lines[2] = {"", ""};
    for (size_t i = 0; i < sizeof sentences / sizeof *sentences; i++) {
        bool joins_fault =
            i == 1 && finding.advice && ui_width(lead) + ui_width(finding.fact) < columns;
        const char **line = &lines[lines[0][0] && !joins_fault];
        if (sentences[i] && ui_width(*line) + !!(*line)[0] + ui_width(sentences[i]) <= columns)
            *line =
                frame_context_print(frame, "%s%s%s", *line, (*line)[0] ? " " : "", sentences[i]);
    }
    return (struct system_caption){lines[0], lines[1]};
}
