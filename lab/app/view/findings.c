/*
 * The rules that produce findings. Each rule examines one running component and states only what
 * its metrics and settings show.
 */
#include "lab/app/view/findings.h"

#include <string.h>

#include "lab/session/snapshot/metric_history.h"
#include "lab/tui/ui/text.h"
#include "sim/net/sql.h"

struct scene {
    struct frame_context *frame;
    unsigned side;
    const struct look *snapshot;
};

#define FINDING_TEXT(en, ko, ...)                                                                  \
    frame_context_print(scene->frame, tr(scene->frame->model->language, en, ko), __VA_ARGS__)
#define NO_FINDING ((struct finding){0})

#define SUGGEST(label, ...)                                                                        \
    ((struct suggestion){SUGGEST_COMMAND, label,                                                   \
                         .command = frame_context_print(scene->frame, __VA_ARGS__)})

static const char *metric_text_of(const struct scene *scene, const struct part *component,
                                  const char *metric)
{
    const struct figure *figure = look_figure_of(scene->snapshot, component, metric);
    return figure && figure->known && !figure->hidden ? figure->value.words : "";
}

static const char *metric_count_text_of(const struct scene *scene, const struct part *component,
                                        const char *metric)
{
    return frame_context_count(scene->frame, look_number(scene->snapshot, component, metric));
}

static bool is_component_running(const struct scene *scene, const struct part *component)
{
    return component && !frame_context_is_dead(scene->frame, scene->side, component);
}

/* Returns the Redis server (if `redis` is set), or else the database or PgBouncer, to which the
 * component currently sends requests. */
static const struct part *target_of(const struct scene *scene, const struct part *component,
                                    bool redis)
{
    const struct look *snapshot = scene->snapshot;
    for (const struct look_call *call = snapshot->calls;
         call < snapshot->calls + snapshot->call_count; call++) {
        const struct part *to =
            call->from == component->id ? look_part_id(snapshot, call->to) : NULL;
        if (to && call->used && !call->copies &&
            (redis ? to->kind == KIND_STORE : sql_is_spoken(to->kind)))
            return to;
    }
    return NULL;
}

/* Returns a running master or primary of the component's replication group, or NULL. */
static const struct part *primary_of(const struct scene *scene, const struct part *component)
{
    const struct look *snapshot = scene->snapshot;
    for (const struct part *other = snapshot->parts; other < snapshot->parts + snapshot->part_count;
         other++) {
        const char *role =
            other->family == component->family ? metric_text_of(scene, other, "role") : "";
        if ((strcmp(role, "master") == 0 || strcmp(role, "primary") == 0) &&
            is_component_running(scene, other))
            return other;
    }
    return NULL;
}

/* Returns the names of the Redis server's Sentinels in the format of the `via` parameter, and
 * sets `master` to the master that they report. */
static const char *sentinels_of(const struct scene *scene, const struct part *redis,
                                const struct part **master)
{
    const struct look *snapshot = scene->snapshot;
    const char *names = "";
    for (const struct part *component = snapshot->parts;
         component < snapshot->parts + snapshot->part_count; component++) {
        const struct part *reported =
            component->kind == KIND_SENTINEL
                ? look_part(snapshot, metric_text_of(scene, component, "master"))
                : NULL;
        if (!reported || reported->family != redis->family)
            continue;
        names = frame_context_print(scene->frame, "%s%s%s", names, names[0] ? "," : "",
                                    component->name);
        if (is_component_running(scene, component) && (!*master || *master == redis))
            *master = reported;
    }
    return names;
}

/* --- Failover --------------------------------------------------------------------------------- */

static struct suggestion suggest_redirect(const struct scene *scene, const struct part *caller,
                                          const struct part *from, const struct part *to)
{
    return (struct suggestion){
        SUGGEST_REDIRECT,
        FINDING_TEXT("Point %s at %s", "%s의 접속 대상 변경: %s", caller->name, to->name),
        .component = caller->name, .old_target = from->name, .new_target = to->name};
}

static struct finding uses_old_master(const struct scene *scene, const struct part *component)
{
    const struct part *redis = target_of(scene, component, true), *master = NULL;
    if (!redis || component->kind == KIND_SENTINEL ||
        parameter_find(catalog[component->kind], "via") < 0 ||
        look_setting(scene->snapshot, component, "via"))
        return NO_FINDING;
    const char *sentinels = sentinels_of(scene, redis, &master);
    if (!sentinels[0] && !is_component_running(scene, redis))
        master = primary_of(scene, redis);
    if (!master || master == redis)
        return NO_FINDING;
    return (struct finding){
        FINDING_TEXT("%s still connects to %s, but the master is now %s.",
                     "%s에서 아직 %s에 접속하지만, 현재 마스터는 %s입니다.", component->name,
                     redis->name, master->name),
        .suggestion = sentinels[0] ? SUGGEST(FINDING_TEXT("Connect %s through Sentinel",
                                                          "%s의 접속을 Sentinel 경유로 변경",
                                                          component->name),
                                             "set %s via=%s", component->name, sentinels)
                                   : suggest_redirect(scene, component, redis, master)};
}

static struct finding replica_is_not_promoted(const struct scene *scene,
                                              const struct part *component)
{
    const struct part *master =
                          look_part(scene->snapshot, metric_text_of(scene, component, "replicaof")),
                      *reported = NULL;
    if (!master || is_component_running(scene, master) ||
        look_setting(scene->snapshot, component, "cluster-enabled") || primary_of(scene, component))
        return NO_FINDING;
    if (sentinels_of(scene, component, &reported)[0])
        return (struct finding){FINDING_TEXT("The Sentinels have not promoted a replica of %s yet.",
                                             "Sentinel이 아직 %s의 레플리카를 승격하지 않았습니다.",
                                             master->name),
                                .advice = NULL};
    return (struct finding){
        tr(scene->frame->model->language, "Without Sentinel, no replica is promoted.",
           "Sentinel이 없으면 레플리카는 승격되지 않습니다."),
        .suggestion = SUGGEST(FINDING_TEXT("Promote %s (REPLICAOF NO ONE)",
                                           "%s 승격 (REPLICAOF NO ONE)", component->name),
                              "tell %s REPLICAOF NO ONE", component->name)};
}

/* A master that restarts with fewer keys than its replica has makes the replica drop them. */
static struct finding replica_resyncs(const struct scene *scene, const struct part *component)
{
    const struct model *model = scene->frame->model;
    const struct part *master =
        look_part(scene->snapshot, metric_text_of(scene, component, "replicaof"));
    const struct news *start = NULL;
    for (uint32_t i = 0; is_component_running(scene, master) && i < model->news_count; i++)
        if (model->news[i].what == TRACE_READY && strcmp(model->news[i].who, master->name) == 0 &&
            frame_context_has_event(scene->frame, scene->side, &model->news[i]))
            start = &model->news[i];
    struct track track;
    int64_t keys_before;
    if (!start || scene->snapshot->now_ns - start->time_ns > 60 * SECOND_NS ||
        !track_named(scene->snapshot, component, "keys", &track) ||
        !track_at(&track, (uint32_t)(start->time_ns / track.chart->step_ns) - 1, &keys_before) ||
        keys_before <= (int64_t)start->number)
        return NO_FINDING;
    const char *keys = frame_context_count(scene->frame, keys_before - (int64_t)start->number);
    bool is_link_up = strcmp(metric_text_of(scene, component, "master_link_status"), "up") == 0;
    if (!is_link_up && look_number(scene->snapshot, component, "keys") == keys_before)
        return (struct finding){
            FINDING_TEXT("%s still has %s keys that its master lost.",
                         "%s에는 마스터에서 유실된 키 %s개가 남아 있습니다.", component->name,
                         keys),
            .advice = FINDING_TEXT("The next full sync from %s will delete them.",
                                   "%s에서 전체 동기화하면 이 키도 삭제됩니다.", master->name)};
    if (!is_link_up || !look_number(scene->snapshot, master, "sync_full"))
        return NO_FINDING;
    return (struct finding){
        FINDING_TEXT("%s deleted %s keys in a full sync from its restarted master.",
                     "재시작한 마스터와 전체 동기화를 하면서 %s에서 키 %s개가 삭제되었습니다.",
                     component->name, keys),
        .advice = NULL};
}

static struct finding database_is_down(const struct scene *scene, const struct part *component)
{
    const struct look *snapshot = scene->snapshot;
    const struct part *database = target_of(scene, component, false);
    if (!database || is_component_running(scene, database))
        return NO_FINDING;
    const struct part *primary = primary_of(scene, database);
    if (primary)
        return (struct finding){
            FINDING_TEXT("%s still connects to %s, but the primary is %s.",
                         "%s에서 아직 %s에 접속하지만, 현재 프라이머리는 %s입니다.",
                         component->name, database->name, primary->name),
            .suggestion = suggest_redirect(scene, component, database, primary)};
    for (const struct part *other = snapshot->parts; other < snapshot->parts + snapshot->part_count;
         other++)
        if (other->family == database->family && is_component_running(scene, other))
            return (struct finding){
                tr(scene->frame->model->language, "The replica is not promoted automatically.",
                   "레플리카는 자동으로 승격되지 않습니다."),
                .suggestion = SUGGEST(FINDING_TEXT("Promote %s", "%s 승격", other->name),
                                      "promote %s", other->name)};
    return NO_FINDING;
}

/* Returns the balancer's record of a backend that is down or unreachable. `in_rotation` selects
 * whether the balancer still considers that backend up. */
static const struct backend_view *dead_backend(const struct scene *scene,
                                               const struct part *balancer, bool in_rotation)
{
    const struct look_waits *waits = &scene->snapshot->waits;
    for (const struct backend_view *view = waits->backends;
         view < waits->backends + waits->backend_count; view++) {
        const struct part *server =
            view->balancer == balancer->id ? look_part_id(scene->snapshot, view->server) : NULL;
        if (server && view->up == in_rotation && !server->awaited &&
            (!is_component_running(scene, server) ||
             frame_context_is_cut(scene->frame, scene->side, balancer, server)))
            return view;
    }
    return NULL;
}

/* Whether most requests fail because the client times out while the balancer retries them. */
static bool retries_outlast_client_timeout(const struct look *snapshot, const struct part *balancer)
{
    const struct system_status *status = &snapshot->status;
    int64_t timed_out = 0;
    for (const struct part *component = snapshot->parts;
         component < snapshot->parts + snapshot->part_count; component++)
        if (component->kind == KIND_CLIENT && !component->hides)
            timed_out += look_number(snapshot, component, "timed_out");
    return !status->hidden[STATUS_FAILURES] && !status->hidden[STATUS_THROUGHPUT] &&
           2 * timed_out > status->values[STATUS_FAILURES] &&
           2 * status->values[STATUS_THROUGHPUT] < status->offered &&
           look_number(snapshot, balancer, "redispatched") > 0;
}

static struct finding balancer_routes_to_dead_backend(const struct scene *scene,
                                                      const struct part *component)
{
    const struct backend_view *view = dead_backend(scene, component, true);
    if (!view)
        return NO_FINDING;
    const char *fact =
        FINDING_TEXT("%s still routes requests to %s.", "%s에서 아직 %s(다운)에도 요청을 보냅니다.",
                     component->name, look_part_id(scene->snapshot, view->server)->name);
    if (!look_setting(scene->snapshot, component, "check"))
        return (struct finding){
            fact, .suggestion = SUGGEST(FINDING_TEXT("Enable health checks on %s",
                                                     "%s 헬스 체크 켜기", component->name),
                                        "set %s check=yes", component->name)};
    return (struct finding){
        fact,
        .advice =
            retries_outlast_client_timeout(scene->snapshot, component)
                ? FINDING_TEXT(
                      "Clients time out before the retries finish. Failed health checks: %u of %u.",
                      "재시도가 끝나기 전에 클라이언트가 타임아웃됩니다. 헬스 체크는 %u/%u번 "
                      "실패했습니다.",
                      view->contrary_checks,
                      (unsigned)look_setting(scene->snapshot, component, "fall"))
                : FINDING_TEXT("A server is removed after %u failed health checks (%u so far).",
                               "헬스 체크가 %u번 연속 실패하면 제외됩니다(현재 %u번).",
                               (unsigned)look_setting(scene->snapshot, component, "fall"),
                               view->contrary_checks)};
}

static struct finding balancer_removed_backend(const struct scene *scene,
                                               const struct part *component)
{
    const struct backend_view *view = dead_backend(scene, component, false);
    return view ? (struct finding){FINDING_TEXT("%s has taken %s out of rotation.",
                                                "%s에서 %s 서버로의 요청 분배를 중단했습니다.",
                                                component->name,
                                                look_part_id(scene->snapshot, view->server)->name),
                                   .advice = NULL}
                : NO_FINDING;
}

static struct finding subscriber_is_cut_off(const struct scene *scene, const struct part *component)
{
    const char *state = metric_text_of(scene, component, "bus_state");
    if (!state[0] || strcmp(state, "subscribed") == 0 || scene->snapshot->now_ns < SECOND_NS)
        return NO_FINDING;
    enum language language = scene->frame->model->language;
    if (strcmp(state, "old_master") == 0) {
        const char *fact =
            FINDING_TEXT("%s is still subscribed to the old master.",
                         "%s에서 아직 이전 마스터를 구독하고 있습니다.", component->name);
        if (look_setting(scene->snapshot, component, "follow_failover"))
            return (struct finding){
                fact, .advice = tr(language, "It has not received +switch-master from a Sentinel.",
                                   "Sentinel의 +switch-master를 아직 받지 못했습니다.")};
        return (struct finding){
            fact, .suggestion = SUGGEST(FINDING_TEXT("Make %s follow failovers",
                                                     "%s에서 페일오버 따라가기", component->name),
                                        "set %s follow_failover=yes", component->name)};
    }
    if (strcmp(state, "half_open") != 0)
        return (struct finding){FINDING_TEXT("%s gets no messages from the bus.",
                                             "%s에서 버스의 메시지를 받지 못합니다.",
                                             component->name),
                                .advice = NULL};
    bool probes =
        look_setting(scene->snapshot, component, "so_keepalive") &&
        (uint64_t)look_setting(scene->snapshot, component, "tcp_keepidle") <= 300 * SECOND_NS;
    const bool detects =
        probes || look_broker(scene->snapshot, component, KIND_KAFKA) ||
        look_setting(scene->snapshot, look_broker(scene->snapshot, component, KIND_RABBITMQ),
                     "heartbeat");
    const char *fact = FINDING_TEXT("%s gets no messages because its subscription is half-open.",
                                    "%s의 구독 커넥션이 half-open 상태라 메시지를 받지 못합니다.",
                                    component->name);
    if (detects)
        return (struct finding){
            fact, .advice = tr(language, "It reconnects after a failed probe or a timeout.",
                               "프로브나 타임아웃으로 이를 감지하면 재접속합니다.")};
    return (struct finding){
        fact, .suggestion = SUGGEST(FINDING_TEXT("Enable TCP keepalive (10 s) on %s",
                                                 "%s TCP keepalive 켜기 (10초)", component->name),
                                    "set %s so_keepalive=yes tcp_keepidle=10s", component->name)};
}

/* Without a broker, a message reaches only the users on the sender's server. */
static struct finding chat_has_no_broker(const struct scene *scene, const struct part *component)
{
    const struct look *snapshot = scene->snapshot;
    const struct look_waits *waits = &snapshot->waits;
    const struct part *isolated = NULL;
    unsigned servers = 0;
    for (uint32_t i = 0; i < waits->backend_count; i++) {
        const struct backend_view *view = &waits->backends[i];
        const struct part *server =
            view->balancer == component->id ? look_part_id(snapshot, view->server) : NULL;
        if (!is_component_running(scene, server) || !look_setting(snapshot, server, "websocket"))
            continue;
        servers++;
        if (!look_setting(snapshot, server, "bus") && !look_setting(snapshot, server, "subscribe"))
            isolated = server;
    }
    if (servers < 2 || !isolated)
        return NO_FINDING;
    for (const struct part *user = snapshot->parts; user < snapshot->parts + snapshot->part_count;
         user++)
        if (user->kind == KIND_CLIENT && !user->hides && look_setting(snapshot, user, "room") > 1 &&
            look_number(snapshot, user, "missed"))
            return (struct finding){
                tr(scene->frame->model->language, "The chat servers share no broker.",
                   "채팅 서버끼리 공유하는 브로커가 없습니다."),
                tr(scene->frame->model->language,
                   "Users miss the messages that are sent to another server.",
                   "그래서 다른 서버로 보낸 메시지는 사용자에게 전달되지 않습니다."),
                {SUGGEST_PUBSUB,
                 tr(scene->frame->model->language, "Add Redis Pub/Sub", "Redis Pub/Sub 추가"),
                 .component = isolated->name, .can_wait = true}};
    return NO_FINDING;
}

/* --- Overload --------------------------------------------------------------------------------- */

static struct finding waits_for_lock(const struct scene *scene, const struct part *component)
{
    if (!sql_is_database(component->kind) || look_number(scene->snapshot, component, "waiting") < 2)
        return NO_FINDING;
    return (struct finding){
        FINDING_TEXT("%s sessions on %s are waiting for a lock.",
                     "세션 %s개가 %s에서 락을 기다리고 있습니다.",
                     metric_count_text_of(scene, component, "waiting"), component->name),
        .suggestion =
            SUGGEST(FINDING_TEXT("List the sessions on %s", "%s의 세션 목록 보기", component->name),
                    "tell %s %s", component->name,
                    component->kind == KIND_POSTGRES ? "SELECT * FROM pg_stat_activity"
                                                     : "SHOW PROCESSLIST")};
}

static struct finding pool_is_exhausted(const struct scene *scene, const struct part *component)
{
    int64_t active = look_number(scene->snapshot, component, "pool_active");
    if (active == 0 || look_number(scene->snapshot, component, "pool_pending") <= active)
        return NO_FINDING;
    return (struct finding){
        FINDING_TEXT("%s has exhausted its connection pool.", "%s의 커넥션 풀이 고갈되었습니다.",
                     component->name),
        .advice = FINDING_TEXT("%s requests are waiting for a database connection.",
                               "요청 %s건이 DB 커넥션을 기다리고 있습니다.",
                               metric_count_text_of(scene, component, "pool_pending"))};
}

static struct finding breaker_is_open(const struct scene *scene, const struct part *component)
{
    if (strcmp(metric_text_of(scene, component, "breaker_state"), "open") != 0)
        return NO_FINDING;
    return (struct finding){
        FINDING_TEXT("%s's circuit breaker is open.", "%s의 서킷 브레이커가 열려 있습니다.",
                     component->name),
        .advice = FINDING_TEXT("%s calls have been rejected so far.",
                               "지금까지 호출 %s건을 즉시 거절했습니다.",
                               metric_count_text_of(scene, component, "not_permitted"))};
}

static struct finding is_in_retry_storm(const struct scene *scene, const struct part *component)
{
    const struct look *snapshot = scene->snapshot;
    const struct part *user = look_user(snapshot);
    if (component->kind != KIND_SERVER || scene->frame->model->guide || !user || user->hides ||
        !user->dark || !look_number(snapshot, user, "retries") ||
        !look_number(snapshot, component, "useless") || !look_number(snapshot, component, "queued"))
        return NO_FINDING;
    return (struct finding){
        FINDING_TEXT("Clients time out and retry while %s works through its backlog.",
                     "%s에 요청이 밀려 있는 동안 클라이언트는 타임아웃 후 재시도합니다.",
                     component->name),
        .advice = FINDING_TEXT("%s responses were sent after the client had given up.",
                               "응답 %s건은 클라이언트가 포기한 뒤에 전송되었습니다.",
                               metric_count_text_of(scene, component, "useless"))};
}

/* Suggests more threads, but only if the threads are not waiting for another resource. */
static struct finding threads_are_exhausted(const struct scene *scene, const struct part *component)
{
    const struct look *snapshot = scene->snapshot;
    const struct part *redis = target_of(scene, component, true),
                      *host = look_part_id(snapshot, component->machine);
    int64_t threads = component->max_threads;
    if (!threads || !component->full || look_number(snapshot, component, "queued") <= threads ||
        look_number(snapshot, component, "threads_busy") < threads ||
        (redis && !is_component_running(scene, redis)) ||
        look_number(snapshot, component, "pool_pending") ||
        (host && host->percent[RESOURCE_CPU] >= 90))
        return NO_FINDING;
    return (struct finding){
        FINDING_TEXT("All threads on %s are busy, so requests are queuing.",
                     "%s의 스레드가 모두 사용 중이라 요청이 대기합니다.", component->name),
        .suggestion =
            SUGGEST(FINDING_TEXT("Give %s %s threads", "%s의 스레드를 %s개로 늘리기",
                                 component->name, frame_context_count(scene->frame, threads * 4)),
                    "set %s maxThreads=%lld", component->name, (long long)threads * 4)};
}

static struct finding only_reads(const struct scene *scene, const struct part *component)
{
    const struct look *snapshot = scene->snapshot;
    const struct part *redis =
        component->kind == KIND_SERVER ? target_of(scene, component, true) : NULL;
    if (!is_component_running(scene, redis) || snapshot->now_ns < 2 * SECOND_NS ||
        redis->kept.acked || look_number(snapshot, redis, "keys") ||
        !look_number(snapshot, redis, "keyspace_misses") ||
        !look_number(snapshot, component, "calls") ||
        look_setting(snapshot, component, "sessions") ||
        look_setting(snapshot, component, "cache") ||
        look_number(snapshot, component, "pool_active") ||
        look_number(snapshot, component, "pool_idle"))
        return NO_FINDING;
    struct finding finding = {
        FINDING_TEXT("%s only reads, so %s stays empty.",
                     "%s 서버는 읽기만 해서 %s에 키가 없습니다.", component->name, redis->name),
        .suggestion = SUGGEST(
            FINDING_TEXT("Make %s write instead", "%s의 요청을 쓰기로 변경", component->name),
            "set %s calls_op=set", component->name)};
    finding.suggestion.can_wait = true;
    return finding;
}

struct finding finding_most_urgent(struct frame_context *frame, unsigned side)
{
    static struct finding (*const rules[])(const struct scene *,
                                           const struct part *) = {uses_old_master,
                                                                   replica_is_not_promoted,
                                                                   replica_resyncs,
                                                                   database_is_down,
                                                                   balancer_routes_to_dead_backend,
                                                                   waits_for_lock,
                                                                   breaker_is_open,
                                                                   is_in_retry_storm,
                                                                   pool_is_exhausted,
                                                                   threads_are_exhausted,
                                                                   subscriber_is_cut_off,
                                                                   chat_has_no_broker,
                                                                   balancer_removed_backend,
                                                                   only_reads};
    const struct look *snapshot = frame->looks[side];
    const struct scene scene = {frame, side, snapshot};
    for (size_t i = 0; i < sizeof rules / sizeof *rules; i++)
        for (const struct part *component = snapshot->parts;
             component < snapshot->parts + snapshot->part_count; component++) {
            bool applies = catalog[component->kind]->role != ROLE_GROUND && !component->hides &&
                           is_component_running(&scene, component);
            struct finding finding = applies ? rules[i](&scene, component) : NO_FINDING;
            if (finding.fact)
                return finding;
        }
    return NO_FINDING;
}
