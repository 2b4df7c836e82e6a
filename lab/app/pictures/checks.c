/*
 * `view: checks` shows a load balancer's health checks of a dead server, and the requests sent to
 * it. If the balancer has a standby, the view shows which member of each tier serves the requests.
 */
#include "lab/app/pictures/box_chain.h"
#include "lab/app/pictures/endpoints.h"
#include "lab/app/pictures/explore/explore.h"

struct backends {
    const struct look *look;
    const struct part *balancer;
    /* The first backend that is down or removed, or else the first; and another one, or NULL. */
    const struct backend_view *target, *other;
};

static bool backends_find(const struct frame_context *stage, unsigned side,
                          struct backends *backends)
{
    const struct look *look = stage->looks[side];
    const struct backend_view *views = look->waits.backends;
    uint32_t count = 0, target = 0;
    while (count < look->waits.backend_count && views[count].balancer == views[0].balancer &&
           look_part_id(look, views[count].server))
        count++;
    for (uint32_t i = count; i-- > 0;)
        if (!views[i].up || frame_context_is_dead(stage, side, look_part_id(look, views[i].server)))
            target = i;
    *backends = (struct backends){look, look_part_id(look, views[0].balancer), &views[target],
                                  count > 1 ? &views[!target] : NULL};
    return count > 0 && backends->balancer;
}

static const char *timeout_text(struct frame_context *stage, int64_t timeout_ns)
{
    return PRINT("%g s", "%g초", (double)timeout_ns / SECOND_NS);
}

static void describe_checks(struct frame_context *stage, unsigned side,
                            const struct backends *backends, struct ui_box *box)
{
    const struct backend_view *target = backends->target;
    int64_t interval_ns = frame_context_setting(stage, side, backends->balancer, "inter");
    int64_t fall = frame_context_setting(stage, side, backends->balancer, "fall");
    int64_t failed = target->up ? target->against : fall;
    bool unanswered = target->up && target->checks_ns > 10 * MS_NS;
    const char *count = styled_count(stage, failed, STYLE_BAD);
    box->lines[0] = PRINT("%s of %d checks failed", "체크 실패 %s / %d", count, (int)fall);
    box->short_lines[0] = PRINT("%s/%d failures", "체크 실패 %s/%d", count, (int)fall);
    box->lines[1] = unanswered ? PRINT(UI_WARN("no response for %s s"), UI_WARN("%s초째 응답 없음"),
                                       frame_context_seconds(stage, (int64_t)target->checks_ns))
                    : !failed        ? PRINT("%s s between checks", "체크 간격 %s초",
                                             frame_context_seconds(stage, interval_ns))
                    : target->silent ? SAY("timed out", "응답 없이 실패")
                                     : SAY("refused at once", "즉시 거절됨");
    box->short_lines[1] = unanswered ? SAY(UI_WARN("no response"), UI_WARN("응답 없음")) : "";
    /* The timeout meter would reveal the answer, which is that a check must time out first. */
    if (stage->open)
        return;
    box->meter = (struct ui_meter){.label = SAY("timeout", "타임아웃"),
                                   .value = timeout_text(stage, interval_ns),
                                   .used = unanswered ? (int64_t)target->checks_ns : 0,
                                   .total = interval_ns,
                                   .style = STYLE_WARN};
}

/* The meter shows how close the oldest connection attempt is to the connect timeout. */
static void describe_requests(struct frame_context *stage, unsigned side,
                              const struct backends *backends, struct ui_box *box)
{
    const struct backend_view *target = backends->target;
    bool waiting = target->connects_ns > 10 * MS_NS;
    const char *count = styled_count(stage, waiting ? target->connecting : 0, STYLE_WARN);
    const char *retried =
        metric_text(stage, backends->look, backends->balancer, "redispatched", STYLE_STRONG);
    box->lines[0] = frame_context_amount(stage, STYLE_WARN, waiting ? target->connecting : 0,
                                         "%s waiting to connect", "연결 대기 %s건");
    box->short_lines[0] = PRINT("%s waiting", "대기 %s건", count);
    box->lines[1] = PRINT("%s retried elsewhere", "다른 서버로 %s건", retried);
    box->short_lines[1] = PRINT("%s retried", "재시도 %s건", retried);
    int64_t timeout_ns = frame_context_setting(stage, side, backends->balancer, "timeout_connect");
    box->meter = (struct ui_meter){.label = SAY("timeout", "타임아웃"),
                                   .value = timeout_text(stage, timeout_ns),
                                   .used = waiting ? (int64_t)target->connects_ns : 0,
                                   .total = timeout_ns,
                                   .style = STYLE_WARN};
}

static struct ui_node backend_node(struct frame_context *stage, unsigned side,
                                   const struct backend_view *view)
{
    const struct part *server = look_part_id(stage->looks[side], view->server);
    struct ui_node node = {.box = endpoint_box(stage, side, server, NULL, server->name)};
    bool dead = node.box.state, powerless = dead && frame_context_lost_power(stage, side, server);
    node.box.tag = NULL;
    node.box.lines[0] = !view->up ? SAY(UI_STRONG("removed"), UI_STRONG("제외됨"))
                        : dead    ? SAY(UI_WARN("in rotation"), UI_WARN("라우팅 대상"))
                                  : SAY("in rotation", "라우팅 대상");
    node.wire = (struct ui_wire){!view->up   ? WIRE_UNUSED
                                 : powerless ? WIRE_WAITING
                                 : dead      ? WIRE_FAILING
                                             : WIRE_FLOWING,
                                 .beat = stage->beat};
    return node;
}

/* The load balancer is at the left, with a wire to each of two servers. */
static void fan_out_draw(struct canvas *canvas, const struct ui_box *balancer,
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
static bool asks_about_requests(const struct frame_context *stage)
{
    const struct question *question = stage->now.question;
    return question &&
           (question->form == QUESTION_CHOICE || stage_asks_for(stage, "latency_max", METRIC_NOW));
}

static bool has_standby_balancer(const struct look *look)
{
    for (const struct part *part = look->parts; part < look->parts + look->part_count; part++)
        if (part->kind == KIND_BALANCER && part->family != part->id)
            return true;
    return false;
}

static void draw(struct frame_context *stage, unsigned side, struct canvas *canvas)
{
    struct backends backends;
    if (stage->sides == 1 && has_standby_balancer(stage->looks[0])) {
        if (!tiers_draw_system(stage, canvas))
            picture_map.draw(stage, side, canvas);
        return;
    }
    if (!backends_find(stage, side, &backends)) {
        picture_map.draw(stage, side, canvas);
        return;
    }
    struct ui_node nodes[3] = {{.box = endpoint_box(stage, side, backends.balancer, "balancer",
                                                    SAY("load balancer", "로드 밸런서"))},
                               backend_node(stage, side, backends.target)};
    struct ui_box *balancer = &nodes[0].box;
    nodes[1].box.name = "target";
    if (asks_about_requests(stage) && !stage->open)
        describe_requests(stage, side, &backends, balancer);
    else
        describe_checks(stage, side, &backends, balancer);
    if (canvas->columns < ENDPOINTS_MIN_COLUMNS) {
        labelled_row_draw(canvas, 0, "lb", balancer->short_lines[0]);
        labelled_row_draw(canvas, 1, nodes[1].box.title, nodes[1].box.lines[0]);
        labelled_row_draw(canvas, 2, "",
                          frame_context_print(stage, UI_BAD_BOLD("%s"),
                                              nodes[1].box.state ? nodes[1].box.state : ""));
    } else if (backends.other && canvas->rows >= 7 && canvas->columns >= 52) {
        nodes[2] = backend_node(stage, side, backends.other);
        fan_out_draw(canvas, balancer, nodes + 1);
    } else {
        ui_chain(canvas, ui_whole(canvas), nodes, 2);
    }
}

/* A request that is still waiting will take at least as long as it has waited. */
static struct tally slowest_request(struct frame_context *stage, unsigned side,
                                    const struct backends *backends)
{
    int64_t slowest_ns =
        look_number(backends->look, frame_context_user(stage, side), "latency_max");
    int64_t waiting_ns = (int64_t)backends->target->connects_ns;
    bool waiting = waiting_ns > slowest_ns;
    bool slow =
        slowest_ns >= frame_context_setting(stage, side, backends->balancer, "timeout_connect");
    return (struct tally){.known = true,
                          .number = question_time(stage, waiting ? waiting_ns : slowest_ns),
                          .words = waiting ? SAY("ms, still waiting", "ms째 대기") : "",
                          .style = waiting || slow ? STYLE_WARN : STYLE_FLOW,
                          .provisional = waiting};
}

/* The number is the slowest request, or the time from the failure until the server is removed. */
static bool count(struct frame_context *stage, unsigned side, struct tally *tally)
{
    struct backends backends;
    if (!backends_find(stage, side, &backends))
        return false;
    if (stage_asks_for(stage, "latency_max", METRIC_NOW)) {
        *tally = slowest_request(stage, side, &backends);
        return true;
    }
    const struct backend_view *target = backends.target;
    const struct part *server = look_part_id(backends.look, target->server);
    bool dead = frame_context_is_dead(stage, side, server);
    uint64_t end_ns = target->up ? backends.look->now_ns : target->changed_ns + SECOND_NS / 2;
    uint64_t elapsed_ns = dead && end_ns > server->stopped_ns ? end_ns - server->stopped_ns : 0;
    *tally = (struct tally){
        .known = true,
        .number = (int64_t)(elapsed_ns / SECOND_NS),
        .words = dead && target->up ? SAY("seconds undetected", "초 경과 (감지 전)") : "",
        .style = dead && target->up ? STYLE_WARN : STYLE_FLOW,
        .provisional = target->up};
    return stage_asks_for(stage, "time", METRIC_SINCE);
}

const struct picture picture_checks = {.name = "checks", .draw = draw, .count = count};
