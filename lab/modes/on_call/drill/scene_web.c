/* Reads and draws the picture of a web tier: its users, its proxy and the apps behind it. */
#include "lab/modes/on_call/drill/scene.h"

#include "sim/balancer/access_log.h"
#include "sim/balancer/balancer.h"
#include "sim/balancer/nginx_files.h"
#include "sim/balancer/nginx_view.h"
#include "sim/net/failure_cause.h"
#include "sim/net/tcp/tcp_tell.h"
#include "sim/net/ws.h"

enum { WEB_USERS, WEB_PROXY, WEB_FIRST_APP };
enum { WEB_WIDE_COLUMNS = 100, WEB_MIN_TIME_WAIT_SCALE = 3200 };

struct web_reader {
    struct drill_scene *scene;
    struct world *world;
    uint32_t proxy;
    enum language language;
};

static void web_add_count(struct ui_graph_box *box, const char *label, uint64_t count)
{
    struct text value = ui_graph_add_line(box, STYLE_MUTED, label);
    text_printf(&value, UI_STRONG("%s"), count == UINT64_MAX ? "-" : GROUPED(count));
}

/* Times are written as in nginx's files. */
static void web_add_time(struct ui_graph_box *box, const char *label, uint64_t time_ns)
{
    const uint64_t ms = time_ns / MS_NS;
    struct text value = ui_graph_add_line(box, STYLE_MUTED, label);
    if (time_ns == 0 || time_ns == UINT64_MAX)
        text_add(&value, "-");
    else if (ms != 0 && ms % 3600000 == 0)
        text_printf(&value, UI_STRONG("%" PRIu64 "h"), ms / 3600000);
    else if (ms % 1000 == 0)
        text_printf(&value, UI_STRONG("%" PRIu64 "s"), ms / 1000);
    else
        text_printf(&value, UI_STRONG("%" PRIu64 "ms"), ms);
}

/* Returns the highest status of the last half second in access.log, or 0. */
static uint32_t web_find_status(const struct web_reader *reader, bool is_handshake)
{
    const struct access_entry *entry = NULL;
    uint32_t status = 0;
    if (reader->proxy == 0)
        return 0;

    for (uint32_t i = 0; (entry = access_log_entry(reader->world, reader->proxy, i)) != NULL; i++) {
        const bool is_recent = reader->world->now_ns - entry->time_ns <= 600 * MS_NS;
        if (is_recent && (entry->type == WS_UPGRADE) == is_handshake && entry->status > status)
            status = entry->status;
    }
    return status;
}

static void web_add_status(struct ui_graph_box *box, const char *label, uint32_t status,
                           uint32_t expected)
{
    struct text value = ui_graph_add_line(box, STYLE_MUTED, label);
    if (status != 0 && status != expected) {
        text_printf(&value, UI_BAD_BOLD("%u"), status);
        box->border = STYLE_BAD;
    } else if (status != 0) {
        text_printf(&value, UI_GOOD("%u"), status);
    } else {
        text_add(&value, "-");
    }
}

static uint64_t web_sum_clients(struct world *world, const char *metric, bool is_websocket)
{
    uint64_t sum = 0;
    for (uint32_t id = 0; (id = component_next(world, id, KIND_CLIENT)) != 0;)
        if (component_at(world, id)->up &&
            (metric_by_name(world, id, "arrived") > 0) == is_websocket)
            sum += (uint64_t)metric_by_name(world, id, metric);
    return sum;
}

static void web_read_users(const struct web_reader *reader, struct ui_graph_box *box)
{
    const enum language language = reader->language;
    text_add(&TEXT(box->title), tr(language, "users", "사용자"));
    if (reader->scene->subject == SCENE_REUSE && reader->proxy != 0 &&
        access_log_errors(reader->world, reader->proxy).count != 0) {
        /* These errors are rare, so the status of the last half second would hide them. */
        const struct access_errors errors = access_log_errors(reader->world, reader->proxy);
        web_add_status(box, "HTTP", (uint32_t)errors.last_status, 200);
        web_add_count(box, tr(language, "failed", "실패"), errors.count);
        return;
    }
    if (reader->scene->subject != SCENE_WEBSOCKETS) {
        web_add_status(box, "HTTP", web_find_status(reader, false), 200);
        if (reader->scene->subject == SCENE_UPSTREAMS)
            web_add_count(box, tr(language, "waiting", "응답 대기"),
                          web_sum_clients(reader->world, "in_flight", false));
        return;
    }

    const uint64_t connected = web_sum_clients(reader->world, "connections", true);
    const uint64_t arrived = web_sum_clients(reader->world, "arrived", true);
    /* nginx logs a successful handshake only when its WebSocket closes. */
    web_add_status(box, "WebSocket", connected != 0 ? 101 : web_find_status(reader, true), 101);
    web_add_status(box, "HTTP", web_find_status(reader, false), 200);
    web_add_count(box, tr(language, "in chat", "채팅 접속"), connected);
    box->dots = (struct ui_dots){
        {{(int64_t)connected, STYLE_GOOD}, {(int64_t)(arrived - connected), STYLE_BAD}},
        .capacity = (int64_t)arrived};
}

static void web_add_time_wait(struct ui_graph_box *box, struct world *world, uint32_t id)
{
    const int64_t count = metric_by_name(world, component_at(world, id)->machine, "tcp_time_wait");
    web_add_count(box, "TIME_WAIT", (uint64_t)count);
    box->dots = (struct ui_dots){{{count, STYLE_WARN}}, .capacity = WEB_MIN_TIME_WAIT_SCALE};
    while (box->dots.capacity < count)
        box->dots.capacity *= 2;
}

static void web_read_settings(const struct web_reader *reader, struct ui_graph_box *box)
{
    struct world *world = reader->world;
    const uint32_t id = reader->proxy;
    if (reader->scene->subject == SCENE_WEBSOCKETS) {
        web_add_time(box, "proxy_read_timeout", parameter_get(world, id, BALANCER_TIMEOUT_TUNNEL));
        web_add_count(box, "worker_connections",
                      parameter_get(world, id, BALANCER_WORKER_CONNECTIONS));
        web_add_count(box, tr(reader->language, "open file limit", "열린 파일 한도"),
                      balancer_file_limit(world, id));
    } else if (reader->scene->subject == SCENE_UPSTREAMS) {
        web_add_time(box, "proxy_connect_timeout",
                     parameter_get(world, id, BALANCER_TIMEOUT_CONNECT));
    } else {
        const bool is_pooled = parameter_get(world, id, BALANCER_KEEPALIVE) != 0;
        struct text value =
            ui_graph_add_line(box, STYLE_MUTED, tr(reader->language, "connections", "커넥션"));
        text_add(&value,
                 is_pooled ? tr(reader->language, UI_GOOD("reused"), UI_GOOD("재사용"))
                           : tr(reader->language, UI_WARN("not reused"), UI_WARN("요청마다 생성")));
        web_add_time(box, "keepalive_timeout",
                     is_pooled ? parameter_get(world, id, BALANCER_KEEPALIVE_TIMEOUT) : 0);
        web_add_time_wait(box, world, id);
    }
}

/* Returns the styled reason why a process serves nobody, or NULL. */
static const char *web_describe_outage(const struct web_reader *reader, uint32_t id)
{
    const struct world *world = reader->world;
    if (!component_at(world, id)->up)
        return tr(reader->language, UI_BAD_BOLD("stopped"), UI_BAD_BOLD("중지됨"));
    if (reader->proxy != 0 &&
        failure_cause_of_peer(world, reader->proxy, id, REASON_NONE).reason == REASON_PARTITION)
        return tr(reader->language, UI_BAD_BOLD("no reply"), UI_BAD_BOLD("응답 없음"));
    if (!tcp_listens_at(world, id, component_port(world, id)))
        return tr(reader->language, UI_WARN_BOLD("not ready"), UI_WARN_BOLD("준비 안 됨"));
    return NULL;
}

static void web_read_process(const struct web_reader *reader, struct ui_graph_box *box, uint32_t id)
{
    const struct component *process = component_at(reader->world, id);
    text_add(&TEXT(box->title), component_at(reader->world, process->machine)->name);
    box->tag = web_describe_outage(reader, id);
    box->wire.state = box->tag ? WIRE_FAILING : WIRE_FLOWING;
}

static void web_read_proxy(const struct web_reader *reader, struct ui_graph_box *box)
{
    web_read_process(reader, box, reader->proxy);
    if (!balancer_is_nginx(reader->world, reader->proxy))
        return;

    if (!box->tag && nginx_files_need_reload(reader->world, reader->proxy))
        box->tag =
            tr(reader->language, UI_WARN_BOLD("needs a reload"), UI_WARN_BOLD("리로드 필요"));
    if (!box->tag)
        box->tag = "nginx";
    web_read_settings(reader, box);
}

static void web_read_upstream(const struct web_reader *reader, struct ui_graph_box *app,
                              uint32_t id)
{
    static const struct words states[] = {
        [UPSTREAM_MISSING] = {{"not listed", "목록에 없음"}},
        [UPSTREAM_DOWN] = {{UI_WARN("down"), UI_WARN("down")}},
        [UPSTREAM_FAILED] = {{UI_BAD("failed, skipped"), UI_BAD("실패해 제외됨")}},
        [UPSTREAM_BACKUP] = {{"backup", "backup"}},
        [UPSTREAM_ACTIVE] = {{UI_TEXT("in use"), UI_TEXT("사용 중")}}};
    const enum upstream_state state = nginx_view_upstream(reader->world, reader->proxy, id).state;
    if (state != UPSTREAM_ACTIVE)
        app->wire.state = WIRE_UNUSED;

    struct text value = ui_graph_add_line(&reader->scene->web[WEB_PROXY], STYLE_MUTED, app->title);
    text_add(&value, states[state].in[reader->language]);
}

static void web_read_app(const struct web_reader *reader, struct ui_graph_box *box, uint32_t id)
{
    struct world *world = reader->world;
    const enum language language = reader->language;
    web_read_process(reader, box, id);

    if (reader->scene->subject == SCENE_WEBSOCKETS) {
        web_add_count(box, tr(language, "connections", "커넥션"),
                      (uint64_t)metric_by_name(world, id, "connections"));
    } else if (reader->scene->subject == SCENE_UPSTREAMS) {
        web_add_count(box, tr(language, "requests", "받은 요청"),
                      (uint64_t)metric_by_name(world, id, "requests"));
        if (reader->proxy != 0)
            web_read_upstream(reader, box, id);
    } else {
        web_add_count(box, tr(language, "accepted", "누적 커넥션"),
                      (uint64_t)metric_by_name(world, id, "accepted"));
        web_add_time(box, tr(language, "idle timeout", "유휴 타임아웃"),
                     parameter_by_name(world, id, "keepalive_timeout"));
        web_add_time_wait(box, world, id);
    }
}

void scene_read_web(struct drill_scene *scene, struct world *world)
{
    const struct web_reader reader = {scene, world, component_next(world, 0, KIND_BALANCER),
                                      scene->language};
    uint32_t app = component_next(world, 0, KIND_SERVER);
    scene->subject = SCENE_REUSE;
    for (uint32_t id = 0; (id = component_next(world, id, KIND_CLIENT)) != 0;)
        if (metric_by_name(world, id, "arrived") > 0)
            scene->subject = SCENE_WEBSOCKETS;
    if (component_next(world, app, KIND_SERVER) != 0)
        scene->subject = SCENE_UPSTREAMS;

    web_read_users(&reader, &scene->web[WEB_USERS]);
    for (scene->web_count = WEB_FIRST_APP; app != 0 && scene->web_count < SCENE_WEB_BOXES;
         app = component_next(world, app, KIND_SERVER))
        web_read_app(&reader, &scene->web[scene->web_count++], app);
    if (reader.proxy != 0)
        web_read_proxy(&reader, &scene->web[WEB_PROXY]);
}

/* The apps share the last column. A world without a proxy has no title in that box. */
int scene_draw_web(const struct drill_scene *scene, struct ui_graph *graph, struct canvas *canvas,
                   struct rect area)
{
    const bool has_several_apps = scene->web_count > WEB_FIRST_APP + 1;
    const int widths[] = {19 - 3 * has_several_apps, 30, 21 + 3 * has_several_apps};
    const int app_column = scene->web[WEB_PROXY].title[0] ? WEB_FIRST_APP : WEB_PROXY;
    graph->min_gap = 2;
    for (int i = 0; i < scene->web_count; i++) {
        if (!scene->web[i].title[0])
            continue;

        struct ui_graph_box *box = &graph->boxes[graph->count++];
        *box = scene->web[i];
        box->column = ui_min(i, app_column);
        box->callers = UINT32_MAX;
        box->min_width = widths[ui_min(i, WEB_FIRST_APP)];
        box->width = box->min_width + 6 * (area.columns >= WEB_WIDE_COLUMNS);
        if (i < WEB_FIRST_APP || !has_several_apps)
            box->height = canvas->large ? 8 : 6;
    }

    const int rows = ui_graph_draw_columns(graph, canvas, area);
    return rows ? rows : ui_graph_draw_list(graph, canvas, area);
}
