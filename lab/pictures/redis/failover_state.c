/* Reads the state of a Redis failover from a snapshot. See failover_state.h. */
#include "lab/pictures/redis/failover_state.h"

#include "lab/pictures/endpoints.h"
#include "lab/pictures/redis/redis.h"

static const struct part *get_other_redis(const struct failover *view, const struct part *redis)
{
    return redis == view->left ? view->right : view->left;
}

/* The app is the client, or the server that the client calls. */
static const struct part *find_writing_app(const struct failover *view)
{
    const struct part *app = look_part_id(view->snapshot, view->client->to);
    return app && app->kind == KIND_SERVER ? app : view->client;
}

static const struct part *find_addressed_redis(const struct failover *view)
{
    return view->right && find_writing_app(view)->to == view->right->id ? view->right : view->left;
}

/* A promoted replica is the master even before the Sentinels or the app have switched to it. */
static const struct part *find_current_master(const struct failover *view)
{
    const struct part *believed_master = find_addressed_redis(view);
    if (!view->right)
        return believed_master;
    bool is_suspected = !redis_has_role(view->snapshot, believed_master, "master");
    if (view->sentinel) {
        const struct figure *name = look_figure_of(view->snapshot, view->sentinel, "master");
        if (name->known)
            believed_master = look_part(view->snapshot, name->value.words) == view->right
                                  ? view->right
                                  : view->left;
        /* A master that the Sentinel cannot reach is left over from before a split. */
        unsigned other_bit = believed_master == view->left ? 2U : 1U;
        bool can_promote = view->other_nodes > 0 || (view->sentinel->reachable_stores & other_bit);
        is_suspected = can_promote && look_number(view->snapshot, view->sentinel, "sdown") != 0;
    }
    const struct part *other = get_other_redis(view, believed_master);
    return is_suspected && redis_has_role(view->snapshot, other, "master") ? other
                                                                           : believed_master;
}

/* Of several replicas, the one that was promoted gets the box. */
static void place_redis_node(struct failover *view, const struct part *redis)
{
    if (!view->right) {
        *(view->left ? &view->right : &view->left) = redis;
        return;
    }
    const struct part *omitted = redis;
    if (redis_has_role(view->snapshot, redis, "master")) {
        omitted = view->right;
        view->right = redis;
    }
    view->other_nodes++;
    view->other_nodes_down += !omitted->up || omitted->paused;
}

bool failover_read_roles(const struct look *snapshot, struct failover *view)
{
    *view = (struct failover){.snapshot = snapshot, .client = look_user(snapshot)};
    for (const struct part *component = snapshot->parts;
         component < snapshot->parts + snapshot->part_count; component++) {
        view->sentinels += component->kind == KIND_SENTINEL;
        if (component->kind == KIND_SENTINEL && !view->running)
            view->clicked_sentinel = component;
        if (component->kind == KIND_SENTINEL && component->up && !component->paused) {
            /* A Sentinel behind a partition has not learned of the failover. */
            if (look_number(snapshot, component, "failovers") >=
                look_number(snapshot, view->sentinel, "failovers"))
                view->sentinel = component;
            view->running++;
        }
        if (!part_keeps(component))
            continue;
        if (component->kind != KIND_STORE || look_setting(snapshot, component, "cluster-enabled"))
            return false;
        place_redis_node(view, component);
    }
    if (!view->client || !view->left)
        return false;
    view->master = find_current_master(view);
    view->peer = get_other_redis(view, view->master);
    view->has_failed_over =
        view->master != view->left || look_number(snapshot, view->sentinel, "failovers") > 0;
    return true;
}

static bool is_client_stalled(const struct failover *view)
{
    return look_number(view->snapshot, view->client, "throughput") == 0 &&
           look_number(view->snapshot, view->client, "waits") > (int64_t)(SECOND_NS / 2);
}

/* An app that keeps its old connection has not moved to the master that the Sentinels name. */
static const struct part *find_write_target(const struct failover *view)
{
    const struct part *used = look_used_store(view->snapshot, find_writing_app(view));
    if (used && (used == view->left || used == view->right))
        return used;
    return find_addressed_redis(view);
}

/* A Redis that is down has no role, so its configuration decides. */
bool failover_is_replica(const struct look *snapshot, const struct part *redis)
{
    for (uint32_t i = 0; !redis->up && i < snapshot->call_count; i++)
        if (snapshot->calls[i].copies && snapshot->calls[i].to == redis->id)
            return true;
    return redis_has_role(snapshot, redis, "replica");
}

const char *failover_name_role(const struct frame_context *frame, const struct failover *view,
                               const struct part *redis)
{
    if (!view->peer)
        return "Redis";
    if (failover_is_replica(view->snapshot, redis))
        return SAY("replica", "레플리카");
    if (redis != view->master)
        return SAY("old master", "이전 마스터");
    return view->has_failed_over ? SAY("new master", "새 마스터") : SAY("master", "마스터");
}

bool failover_read_state(struct frame_context *frame, struct failover *view)
{
    const struct look *snapshot = frame->looks[0];
    struct failover before;
    if (!failover_read_roles(snapshot, view))
        return false;
    view->target = find_write_target(view);
    view->app_state = frame_context_state(frame, 0, find_writing_app(view));
    view->in_outage = view->app_state || view->target->is_unreachable ||
                      frame_context_is_dead(frame, 0, view->target) ||
                      redis_has_role(snapshot, view->target, "replica") || is_client_stalled(view);
    view->acked = look_number(snapshot, view->client, "acked");
    view->latest_lost = view->lost = (int64_t)snapshot->status.writes.lost;
    view->fault_target = view->left;
    view->is_flushed = frame_context_find_event(frame, 0, TRACE_FLUSHED, view->left->name);
    if (frame->pre_fault[0] && failover_read_roles(frame->pre_fault[0], &before)) {
        if (frame->exploring) /* A lesson's question is about the whole run. */
            view->latest_lost -= (int64_t)before.snapshot->status.writes.lost;
        const struct part *fault_target = find_write_target(&before);
        fault_target = fault_target->up ? fault_target : before.master;
        if (view->right && fault_target->id == view->right->id)
            view->fault_target = view->right;
    }
    if (view->latest_lost == 0 && view->target == view->peer &&
        redis_has_role(snapshot, view->peer, "master"))
        view->diverged = (int64_t)view->peer->own_writes.exclusive;
    /* A link holds less than a second of writes, so a larger loss belongs in a box. */
    bool fits_link =
        view->latest_lost <= (int64_t)(look_setting(snapshot, view->client, "rate") / RATE_ONE);
    view->lost_in_flight = view->latest_lost > 0 && fits_link && view->peer &&
                           !view->fault_target->up && get_other_redis(view, view->fault_target)->up;
    return true;
}
