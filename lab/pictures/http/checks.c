/*
 * `view: checks` shows a load balancer's health checks of a dead server, and the requests sent to
 * it. If the balancer has a standby, the view shows which member of each tier serves the requests.
 */
#include "lab/pictures/box_chain.h"
#include "lab/pictures/endpoints.h"
#include "lab/pictures/explore.h"

struct backends {
    const struct look *snapshot;
    const struct part *balancer;
    /* The first backend that is down or removed, or else the first; and another one, or NULL. */
    const struct backend_view *target, *other;
};

static bool find_backends(const struct frame_context *frame, unsigned side,
                          struct backends *backends)
{
    const struct look *snapshot = frame->looks[side];
    const struct backend_view *views = snapshot->waits.backends;
    uint32_t count = 0, target = 0;
    while (count < snapshot->waits.backend_count && views[count].balancer == views[0].balancer &&
           look_part_id(snapshot, views[count].server))
        count++;
    for (uint32_t i = count; i-- > 0;)
        if (!views[i].up ||
            frame_context_is_dead(frame, side, look_part_id(snapshot, views[i].server)))
            target = i;
    *backends = (struct backends){snapshot, look_part_id(snapshot, views[0].balancer),
                                  &views[target], count > 1 ? &views[!target] : NULL};
    return count > 0 && backends->balancer;
}

static const char *timeout_text(struct frame_context *frame, int64_t timeout_ns)
{
    return PRINT("%g s", "%g초", (double)timeout_ns / SECOND_NS);
}

static void describe_checks(struct frame_context *frame, unsigned side,
                            const struct backends *backends, struct ui_box *box)
{
    const struct backend_view *target = backends->target;
    int64_t interval_ns = frame_context_setting(frame, side, backends->balancer, "inter");
    int64_t fall = frame_context_setting(frame, side, backends->balancer, "fall");
    int64_t failed = target->up ? target->contrary_checks : fall;
    bool unanswered = target->up && target->check_age_ns > 10 * MS_NS;
    const char *count_text = styled_count(frame, failed, STYLE_BAD);
    box->lines[0] = PRINT("%s of %d checks failed", "체크 실패 %s / %d", count_text, (int)fall);
    box->short_lines[0] = PRINT("%s/%d failures", "체크 실패 %s/%d", count_text, (int)fall);
    box->lines[1] = unanswered ? PRINT(UI_WARN("no response for %s s"), UI_WARN("%s초째 응답 없음"),
                                       frame_context_seconds(frame, (int64_t)target->check_age_ns))
                    : !failed  ? PRINT("%s s between checks", "체크 간격 %s초",
                                       frame_context_seconds(frame, interval_ns))
                    : target->check_timed_out ? SAY("timed out", "응답 없이 실패")
                                              : SAY("refused at once", "즉시 거절됨");
    box->short_lines[1] = unanswered ? SAY(UI_WARN("no response"), UI_WARN("응답 없음")) : "";
    /* The timeout meter would reveal the answer, which is that a check must time out first. */
    if (frame->unanswered)
        return;
    box->meter = (struct ui_meter){.label = SAY("timeout", "타임아웃"),
                                   .value = timeout_text(frame, interval_ns),
                                   .used = unanswered ? (int64_t)target->check_age_ns : 0,
                                   .total = interval_ns,
                                   .style = STYLE_WARN};
}

/* The meter shows how close the oldest connection attempt is to the connect timeout. */
static void describe_requests(struct frame_context *frame, unsigned side,
                              const struct backends *backends, struct ui_box *box)
{
    const struct backend_view *target = backends->target;
    bool waiting = target->oldest_connect_ns > 10 * MS_NS;
    const char *count_text = styled_count(frame, waiting ? target->connecting : 0, STYLE_WARN);
    const char *retried =
        metric_text(frame, backends->snapshot, backends->balancer, "redispatched", STYLE_STRONG);
    box->lines[0] = frame_context_amount(frame, STYLE_WARN, waiting ? target->connecting : 0,
                                         "%s waiting to connect", "연결 대기 %s건");
    box->short_lines[0] = PRINT("%s waiting", "대기 %s건", count_text);
    box->lines[1] = PRINT("%s retried elsewhere", "다른 서버로 %s건", retried);
    box->short_lines[1] = PRINT("%s retried", "재시도 %s건", retried);
    int64_t timeout_ns = frame_context_setting(frame, side, backends->balancer, "timeout_connect");
    box->meter = (struct ui_meter){.label = SAY("timeout", "타임아웃"),
                                   .value = timeout_text(frame, timeout_ns),
                                   .used = waiting ? (int64_t)target->oldest_connect_ns : 0,
                                   .total = timeout_ns,
                                   .style = STYLE_WARN};
}

static struct ui_node backend_node(struct frame_context *frame, unsigned side,
                                   const struct backend_view *view)
{
    const struct part *server = look_part_id(frame->looks[side], view->server);
    struct ui_node node = {.box = endpoint_box(frame, side, server, NULL, server->name)};
    bool dead = node.box.state, lost_power = dead && frame_context_lost_power(frame, side, server);
    node.box.tag = NULL;
    node.box.lines[0] = !view->up ? SAY(UI_STRONG("removed"), UI_STRONG("제외됨"))
                        : dead    ? SAY(UI_WARN("in rotation"), UI_WARN("라우팅 대상"))
                                  : SAY("in rotation", "라우팅 대상");
    node.wire = (struct ui_wire){!view->up    ? WIRE_UNUSED
                                 : lost_power ? WIRE_WAITING
                                 : dead       ? WIRE_FAILING
                                              : WIRE_FLOWING,
                                 .animation_step = frame->animation_tick};
    return node;
}

/* The load balancer is at the left, with a wire to each of two servers. */
static void draw_fan_out(struct canvas *canvas, const struct ui_box *balancer,
                         const struct ui_node *servers)
{
    int width = ui_min(canvas->columns, 76), left = (canvas->columns - width) / 2;
    int top = (canvas->rows - 7) / 2, first = width / 2, last = 18;
    ui_box(canvas, (struct rect){top, left, 7, first},
           &(struct ui_box){.title = balancer->title,
                            .name = balancer->name,
                            .component = balancer->component,
                            .state = balancer->state,
                            .border = balancer->border,
                            .lines = {"", balancer->lines[0], balancer->lines[1]},
                            .meter = balancer->meter});
    for (int i = 0; i < 2; i++) {
        ui_wire(canvas, top + 1 + 4 * i, left + first, width - first - last, &servers[i].wire);
        ui_box(canvas, (struct rect){top + 4 * i, left + width - last, 3, last}, &servers[i].box);
    }
}

/* A question about the clients' requests is explained by the retries, and not by the checks. */
static bool asks_about_requests(const struct frame_context *frame)
{
    const struct question *question = frame->current.question;
    return question && (question->form == QUESTION_CHOICE ||
                        question_asks_for(frame, "latency_max", METRIC_NOW));
}

static bool has_standby_balancer(const struct look *snapshot)
{
    for (const struct part *component = snapshot->parts;
         component < snapshot->parts + snapshot->part_count; component++)
        if (component->kind == KIND_BALANCER && component->family != component->id)
            return true;
    return false;
}

static void draw_checks(struct frame_context *frame, unsigned side, struct canvas *canvas)
{
    struct backends backends;
    if (frame->sides == 1 && has_standby_balancer(frame->looks[0])) {
        if (!tiers_draw_system(frame, canvas))
            picture_map.draw(frame, side, canvas);
        return;
    }
    if (!find_backends(frame, side, &backends)) {
        picture_map.draw(frame, side, canvas);
        return;
    }
    struct ui_node nodes[3] = {{.box = endpoint_box(frame, side, backends.balancer, "balancer",
                                                    SAY("load balancer", "로드 밸런서"))},
                               backend_node(frame, side, backends.target)};
    struct ui_box *balancer = &nodes[0].box;
    nodes[1].box.name = "target";
    if (asks_about_requests(frame) && !frame->unanswered)
        describe_requests(frame, side, &backends, balancer);
    else
        describe_checks(frame, side, &backends, balancer);
    if (canvas->columns < ENDPOINTS_MIN_COLUMNS) {
        draw_labeled_row(canvas, 0, "lb", balancer->short_lines[0]);
        draw_labeled_row(canvas, 1, nodes[1].box.title, nodes[1].box.lines[0]);
        draw_labeled_row(canvas, 2, "",
                         frame_context_print(frame, UI_BAD_BOLD("%s"),
                                             nodes[1].box.state ? nodes[1].box.state : ""));
    } else if (backends.other && canvas->rows >= 7 && canvas->columns >= 52) {
        nodes[2] = backend_node(frame, side, backends.other);
        draw_fan_out(canvas, balancer, nodes + 1);
    } else {
        ui_chain(canvas, ui_whole(canvas), nodes, 2);
    }
}

/* A request that is still waiting will take at least as long as it has waited. */
static struct running_count slowest_request(struct frame_context *frame, unsigned side,
                                            const struct backends *backends)
{
    int64_t slowest_ns =
        look_number(backends->snapshot, frame_context_client(frame, side), "latency_max");
    int64_t waiting_ns = (int64_t)backends->target->oldest_connect_ns;
    bool waiting = waiting_ns > slowest_ns;
    bool slow =
        slowest_ns >= frame_context_setting(frame, side, backends->balancer, "timeout_connect");
    return (struct running_count){.known = true,
                                  .number = question_time(frame, waiting ? waiting_ns : slowest_ns),
                                  .label = waiting ? SAY("ms, still waiting", "ms째 대기") : "",
                                  .style = waiting || slow ? STYLE_WARN : STYLE_FLOW,
                                  .provisional = waiting};
}

/* The number is the slowest request, or the time from the failure until the server is removed. */
static bool count_checks(struct frame_context *frame, unsigned side, struct running_count *tally)
{
    struct backends backends;
    if (!find_backends(frame, side, &backends))
        return false;
    if (question_asks_for(frame, "latency_max", METRIC_NOW)) {
        *tally = slowest_request(frame, side, &backends);
        return true;
    }
    const struct backend_view *target = backends.target;
    const struct part *server = look_part_id(backends.snapshot, target->server);
    bool dead = frame_context_is_dead(frame, side, server);
    uint64_t end_ns = target->up ? backends.snapshot->now_ns : target->changed_ns + SECOND_NS / 2;
    uint64_t elapsed_ns = dead && end_ns > server->stopped_ns ? end_ns - server->stopped_ns : 0;
    *tally = (struct running_count){
        .known = true,
        .number = (int64_t)(elapsed_ns / SECOND_NS),
        .label = dead && target->up ? SAY("seconds undetected", "초 경과 (감지 전)") : "",
        .style = dead && target->up ? STYLE_WARN : STYLE_FLOW,
        .provisional = target->up};
    return question_asks_for(frame, "time", METRIC_SINCE);
}

const struct picture picture_checks = {
    .name = "checks", .draw = draw_checks, .count = count_checks};
