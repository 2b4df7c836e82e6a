/* Maps a recorded cause, or a failover that needs a manual step, to a change. */
#include "lab/modes/sandbox/suggestions.h"

#include <string.h>

#include "lab/app/view/fact_text.h"
#include "lab/session/snapshot/job_name.h"
#include "lab/session/snapshot/root_cause.h"
#include "sim/net/sql.h"

struct scene {
    struct frame_context *frame;
    const struct look *snapshot;
    struct described_cause cause; /* The one that the caption names. */
    bool shows_jobs;
};

typedef struct suggestion suggestion_rule(const struct scene *scene, const struct part *component);

#define SUGGESTION_TEXT(en, ko, ...)                                                               \
    frame_context_print(scene->frame, tr(scene->frame->model->language, en, ko), __VA_ARGS__)
#define NO_SUGGESTION ((struct suggestion){0})

#define SUGGEST(label, ...)                                                                        \
    ((struct suggestion){SUGGEST_COMMAND, label,                                                   \
                         .command = frame_context_print(scene->frame, __VA_ARGS__)})

static const char *metric_text_of(const struct scene *scene, const struct part *component,
                                  const char *metric)
{
    const struct figure *figure = look_figure_of(scene->snapshot, component, metric);
    return figure && figure->known && !figure->hidden ? figure->value.words : "";
}

/* Returns the title that the component has in the diagram. */
static const char *title_of(const struct scene *scene, const struct part *component)
{
    if (!scene->shows_jobs)
        return component->name;
    const enum language language = scene->frame->model->language;
    return frame_context_print(scene->frame, "%s",
                               job_name_of(scene->snapshot, component, language).text);
}

static bool is_component_running(const struct scene *scene, const struct part *component)
{
    return component && !frame_context_is_dead(scene->frame, 0, component);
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
    return (struct suggestion){SUGGEST_REDIRECT,
                               SUGGESTION_TEXT("Point %s at %s", "%s의 접속 대상 변경: %s",
                                               title_of(scene, caller), title_of(scene, to)),
                               .component = caller->name, .old_target = from->name,
                               .new_target = to->name};
}

static struct suggestion suggest_new_master(const struct scene *scene, const struct part *caller)
{
    const struct part *redis = target_of(scene, caller, true), *master = NULL;
    if (!redis || caller->kind == KIND_SENTINEL ||
        parameter_find(catalog[caller->kind], "via") < 0 ||
        look_setting(scene->snapshot, caller, "via"))
        return NO_SUGGESTION;

    /* Only these settings can be redirected. A route or a subscription names its own targets. */
    const struct look *snapshot = scene->snapshot;
    if (caller->kind == KIND_SERVER && !look_setting(snapshot, caller, "calls") &&
        !look_setting(snapshot, caller, "cache") && !look_setting(snapshot, caller, "sessions"))
        return NO_SUGGESTION;

    const char *sentinels = sentinels_of(scene, redis, &master);
    if (!sentinels[0] && !is_component_running(scene, redis))
        master = primary_of(scene, redis);
    if (!master || master == redis)
        return NO_SUGGESTION;
    if (!sentinels[0])
        return suggest_redirect(scene, caller, redis, master);
    return SUGGEST(SUGGESTION_TEXT("Connect %s through Sentinel",
                                   "%s의 접속을 Sentinel 경유로 변경", title_of(scene, caller)),
                   "set %s via=%s", caller->name, sentinels);
}

static struct suggestion suggest_redis_promotion(const struct scene *scene,
                                                 const struct part *replica)
{
    const struct part *master =
        look_part(scene->snapshot, metric_text_of(scene, replica, "replicaof"));
    const struct part *reported = NULL;
    if (replica->kind != KIND_STORE || !master || is_component_running(scene, master) ||
        look_setting(scene->snapshot, replica, "cluster-enabled") || primary_of(scene, replica) ||
        sentinels_of(scene, replica, &reported)[0])
        return NO_SUGGESTION;
    return SUGGEST(SUGGESTION_TEXT("Promote %s (REPLICAOF NO ONE)", "%s 승격 (REPLICAOF NO ONE)",
                                   title_of(scene, replica)),
                   "tell %s REPLICAOF NO ONE", replica->name);
}

static bool fails_over_automatically(const struct scene *scene, const struct part *database)
{
    const struct look *snapshot = scene->snapshot;
    for (uint32_t i = 0; i < snapshot->call_count; i++) {
        const struct part *from = look_part_id(snapshot, snapshot->calls[i].from);
        const struct part *to = look_part_id(snapshot, snapshot->calls[i].to);
        if (is_component_running(scene, from) && from->kind == KIND_ENDPOINT && to &&
            to->family == database->family &&
            look_setting(snapshot, from, "failover_after") != TIME_NEVER)
            return true;
    }
    return false;
}

static struct suggestion suggest_database_failover(const struct scene *scene,
                                                   const struct part *caller)
{
    const struct part *database = target_of(scene, caller, false);
    if (!database || is_component_running(scene, database) ||
        fails_over_automatically(scene, database))
        return NO_SUGGESTION;

    const struct part *primary = primary_of(scene, database);
    if (primary)
        return suggest_redirect(scene, caller, database, primary);
    for (uint32_t i = 0; i < scene->snapshot->part_count; i++) {
        const struct part *other = &scene->snapshot->parts[i];
        if (other->family == database->family && is_component_running(scene, other))
            return SUGGEST(SUGGESTION_TEXT("Promote %s", "%s 승격", title_of(scene, other)),
                           "promote %s", other->name);
    }
    return NO_SUGGESTION;
}

static struct suggestion suggest_health_checks(const struct scene *scene,
                                               const struct part *balancer)
{
    const struct look *snapshot = scene->snapshot;
    for (uint32_t i = 0; scene->cause.component && i < snapshot->waits.backend_count; i++) {
        const struct backend_view *view = &snapshot->waits.backends[i];
        if (view->balancer == balancer->id && view->server == scene->cause.component->id &&
            view->up &&
            (scene->cause.reason == REASON_UNAVAILABLE ||
             scene->cause.reason == REASON_PARTITION) &&
            !look_setting(snapshot, balancer, "check") && !look_is_nginx(snapshot, balancer))
            return SUGGEST(SUGGESTION_TEXT("Enable health checks on %s", "%s 헬스 체크 켜기",
                                           title_of(scene, balancer)),
                           "set %s check=yes", balancer->name);
    }
    return NO_SUGGESTION;
}

/* --- Servers and databases -------------------------------------------------------------------- */

static bool detects_dead_broker(const struct look *snapshot, const struct part *server)
{
    if (look_setting(snapshot, server, "so_keepalive") &&
        look_setting(snapshot, server, "tcp_keepidle") <= 300 * SECOND_NS)
        return true;
    return look_broker(snapshot, server, KIND_KAFKA) ||
           look_setting(snapshot, look_broker(snapshot, server, KIND_RABBITMQ), "heartbeat");
}

/* More threads help only if the caption finds no other cause behind the busy ones. */
static bool needs_more_threads(const struct look *snapshot, const struct part *server)
{
    const struct root_causes roots =
        root_causes_of_client(snapshot, caption_find_affected_client(snapshot),
                              (struct failure_cause){REASON_THREADS, server->id});
    const struct part *host = look_part_id(snapshot, server->machine);
    return server->max_threads && roots.list[0].reason == REASON_THREADS &&
           look_number(snapshot, server, "threads_busy") >= server->max_threads &&
           !look_number(snapshot, server, "pool_pending") && host &&
           host->percent[RESOURCE_CPU] < 90;
}

static struct suggestion suggest_for_cause(const struct scene *scene, const struct part *server)
{
    const enum failure_reason reason = scene->cause.reason;
    const long long threads = 4LL * server->max_threads;
    const char *name = server->name;
    if (server != scene->cause.component)
        return NO_SUGGESTION;

    const char *title = title_of(scene, server);
    if (reason == REASON_OLD_MASTER && !look_setting(scene->snapshot, server, "follow_failover"))
        return SUGGEST(
            SUGGESTION_TEXT("Make %s follow failovers", "%s에서 페일오버 따라가기", title),
            "set %s follow_failover=yes", name);
    if (reason == REASON_HALF_OPEN && !detects_dead_broker(scene->snapshot, server))
        return SUGGEST(SUGGESTION_TEXT("Enable TCP keepalive (10 s) on %s",
                                       "%s TCP keepalive 켜기 (10초)", title),
                       "set %s so_keepalive=yes tcp_keepidle=10s", name);
    if (reason == REASON_THREADS && needs_more_threads(scene->snapshot, server))
        return SUGGEST(SUGGESTION_TEXT("Give %s %s threads", "%s의 스레드를 %s개로 늘리기", title,
                                       frame_context_count(scene->frame, threads)),
                       "set %s maxThreads=%lld", name, threads);
    if (reason == REASON_NO_BROKER)
        return (struct suggestion){
            SUGGEST_PUBSUB,
            tr(scene->frame->model->language, "Add Redis Pub/Sub", "Redis Pub/Sub 추가"),
            .component = name, .can_wait = true};
    return NO_SUGGESTION;
}

static struct suggestion suggest_session_list(const struct scene *scene,
                                              const struct part *database)
{
    if (!sql_is_database(database->kind) || look_number(scene->snapshot, database, "waiting") < 2)
        return NO_SUGGESTION;
    return SUGGEST(SUGGESTION_TEXT("List the sessions on %s", "%s의 세션 목록 보기",
                                   title_of(scene, database)),
                   "tell %s %s", database->name,
                   database->kind == KIND_POSTGRES ? "SELECT * FROM pg_stat_activity"
                                                   : "SHOW PROCESSLIST");
}

/* A Redis that is only read stays empty, so no fault could lose anything. */
static struct suggestion suggest_writes(const struct scene *scene, const struct part *component)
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
        return NO_SUGGESTION;

    struct suggestion suggestion =
        SUGGEST(SUGGESTION_TEXT("Make %s write instead", "%s의 요청을 쓰기로 변경",
                                title_of(scene, component)),
                "set %s calls_op=set", component->name);
    suggestion.can_wait = true;
    return suggestion;
}

struct suggestion suggestion_choose(struct frame_context *frame, bool shows_jobs)
{
    static suggestion_rule *const rules[] = {suggest_for_cause,       suggest_new_master,
                                             suggest_redis_promotion, suggest_database_failover,
                                             suggest_health_checks,   suggest_session_list,
                                             suggest_writes};
    struct scene scene = {frame, .snapshot = frame->looks[0], .shows_jobs = shows_jobs};
    const struct part *client = caption_find_affected_client(scene.snapshot);
    if (client)
        scene.cause =
            fact_text_choose_cause(frame, 0, client->facts.failure, client->facts.blocker);

    for (size_t rule = 0; rule < sizeof rules / sizeof *rules; rule++)
        for (uint32_t i = 0; i < scene.snapshot->part_count; i++) {
            const struct part *component = &scene.snapshot->parts[i];
            if (catalog[component->kind]->role == ROLE_GROUND || component->hides ||
                !is_component_running(&scene, component))
                continue;
            const struct suggestion suggestion = rules[rule](&scene, component);
            if (suggestion.action != SUGGEST_NOTHING)
                return suggestion;
        }
    return NO_SUGGESTION;
}
