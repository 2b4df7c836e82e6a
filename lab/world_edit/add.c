/*
 * Plans the additions of clients, servers, load balancers, Redis and Prometheus: where each goes in
 * a world, and which commands add it.
 */
#include <stdio.h>
#include <string.h>

#include "lab/world_edit/add_plans.h"
#include "lab/world_edit/calls.h"
#include "lab/world_edit/spring.h"
#include "lab/world_edit/wiring.h"

static const char *plan_http_client(struct plan *plan, const char *to)
{
    return plan_component_with(plan, "client", "users", "users-1", "to", to, "op=http rate=200/s");
}

static const char *plan_chat_client(struct plan *plan, const char *to)
{
    return plan_component_with(
        plan, "client", "people", "phones-1", "to", to,
        "op=ws connections=200 room=10 send=0.2/s retry=unlimited retry_delay=1s "
        "jitter=full permessage-deflate=yes");
}

#define ORDER_RATE "100/s"

static const char *plan_order_client(struct plan *plan, const char *key, const char *to,
                                     const char *op)
{
    char settings[60];
    snprintf(settings, sizeof settings, "op=%s rate=" ORDER_RATE, op);
    return plan_component_with(plan, "client", "orders", "shop-1", key, to, settings);
}

/* The mark is a setting, so it survives undo, saving and sharing, and the user can clear it. */
void plan_placeholder_client(struct plan *plan, const char *key, const char *to, const char *op)
{
    char settings[60];
    snprintf(settings, sizeof settings, "op=%s rate=" ORDER_RATE " placeholder=yes", op);
    plan_component_with(plan, "client", "orders", "shop-1", key, to, settings);
}

static const char *plan_web_server(struct plan *plan, const char *base_name, const char *settings)
{
    char all_settings[LIST_BYTES];
    snprintf(all_settings, sizeof all_settings, "service=2ms%s", settings);
    return plan_new_component(plan, "server", base_name, "app-1", all_settings);
}

const char *plan_site(struct plan *plan, const char *settings)
{
    const char *web = plan_web_server(plan, "web", settings);
    plan_http_client(plan, web);
    return web;
}

/* --- Clients and servers ---------------------------------------------------------------------- */

static const char *plan_client_for(struct plan *plan, uint32_t to)
{
    const struct world *world = plan->world;
    char list[LIST_BYTES];
    uint32_t backend_id = to;
    for (unsigned i = 0; is_kind(world, backend_id, KIND_BALANCER) && i < CALL_CHAIN_MAX_HOPS; i++)
        backend_id = first_target_of(world, backend_id);
    list_cluster_members(&TEXT(list), world, to);
    if (is_kind(world, to, KIND_RABBITMQ) || is_kind(world, to, KIND_KAFKA))
        return plan_order_client(plan, "to", list,
                                 is_kind(world, to, KIND_KAFKA) ? "produce" : "publish");
    if (is_clustered(world, to))
        return plan_order_client(plan, "via", list, "set");
    if (speaks_sql(world, to))
        return plan_order_client(plan, "to", name_of(world, master_of(world, to)), "insert");
    if (is_kind(world, backend_id, KIND_STORE))
        return plan_order_client(plan, "to", name_of(world, master_of(world, to)), "set");
    if (backend_id && setting_is(world, backend_id, "websocket", "yes"))
        return plan_chat_client(plan, name_of(world, to));
    return plan_http_client(plan, name_of(world, to));
}

void add_users(struct plan *plan, uint32_t chosen)
{
    const struct world *world = plan->world;
    uint32_t to = chosen;
    if (is_kind(world, chosen, KIND_CLIENT)) {
        plan_choose(plan, plan_component_copy(plan, chosen, "start,placeholder", ""));
        return;
    }
    if (is_kind(world, to, KIND_WORKER) || is_kind(world, to, KIND_SENTINEL))
        to = first_target_of(world, to);
    if (!to || !component_kind(world, to)->process || is_kind(world, to, KIND_MONITOR) ||
        is_kind(world, to, KIND_GUEST))
        to = find_nearest(world, 0, KIND_SERVER);
    if (to && is_kind(world, to, KIND_SERVER) && find_balancer_for(world, to))
        to = find_balancer_for(world, to);
    plan_choose(plan, to ? plan_client_for(plan, to) : plan_site(plan, ""));
}

/* Adds a load balancer and redirects the server's callers to it. */
static void plan_load_balancer(struct plan *plan, uint32_t server, const char *list)
{
    static const char *const keys[] = {"to", "calls"};
    const struct world *world = plan->world;
    bool is_websocket = setting_is(world, server, "websocket", "yes");
    const char *balancer = plan_component_with(plan, "balancer", "lb", "edge-1", "to", list,
                                               is_websocket ? "policy=leastconn" : "");
    for (uint32_t id = 0; (id = component_next(world, id, KIND_NONE)) != 0;)
        for (unsigned i = 0; i < sizeof keys / sizeof *keys; i++)
            if (strcmp(setting_text(world, id, keys[i]), name_of(world, server)) == 0)
                plan_redirect(plan, id, keys[i], balancer);
    plan_choose(plan, balancer);
}

void add_second_server(struct plan *plan, uint32_t chosen)
{
    const struct world *world = plan->world;
    char list[LIST_BYTES];
    uint32_t server = find_nearest(world, chosen, KIND_SERVER);
    const char *first = server ? name_of(world, server) : plan_web_server(plan, "web", "");
    const char *second =
        server ? plan_component_copy(plan, server, "", "") : plan_web_server(plan, "web", "");
    snprintf(list, sizeof list, "%s,%s", first, second);
    if (!server)
        plan_http_client(plan,
                         plan_component_with(plan, "balancer", "lb", "edge-1", "to", list, ""));
    else if (!find_balancer_for(world, server))
        plan_load_balancer(plan, server, list);
    for (uint32_t id = 0; (id = component_next(world, id, KIND_BALANCER)) != 0;)
        if (server && list_has(setting_text(world, id, "to"), first))
            plan_line(plan, "set %s to=%s,%s", name_of(world, id), setting_text(world, id, "to"),
                      second);
    plan_choose(plan, second);
}

void add_balancer(struct plan *plan, uint32_t chosen)
{
    static const char *const already_has_standby[LANGUAGES] = {
        "This load balancer already has a standby.",
        "이 로드 밸런서에는 이미 스탠바이가 있습니다."};
    const struct world *world = plan->world;
    uint32_t server = find_nearest(world, chosen, KIND_SERVER);
    uint32_t balancer = is_kind(world, chosen, KIND_BALANCER) ? chosen
                        : server                              ? find_balancer_for(world, server)
                                                              : 0;
    if (balancer) {
        for (uint32_t id = 0; (id = component_next(world, id, KIND_BALANCER)) != 0;)
            if (*setting_text(world, id, "standby") &&
                (id == balancer || refers_to_component(world, id, name_of(world, balancer))))
                plan->refusal = already_has_standby;
        plan_choose(plan, plan_component_copy(plan, balancer, "standby", ""));
        plan_set(plan, name_of(world, balancer), "standby", plan->chosen);
    } else if (server) {
        plan_load_balancer(plan, server, name_of(world, server));
    } else {
        const char *web = plan_web_server(plan, "web", "");
        plan_choose(plan, plan_component_with(plan, "balancer", "lb", "edge-1", "to", web, ""));
        plan_http_client(plan, plan->chosen);
    }
}

/* A request holds its thread while it waits for a call. */
const char *thread_setting_for_calls(const struct world *world, uint32_t server)
{
    int threads = parameter_find(catalog[KIND_SERVER], "maxThreads");
    return parameter_get(world, server, (unsigned)threads) < 50 ? " maxThreads=50" : "";
}

/* Makes the server and its peers call the new component and nothing else. */
static void redirect_peer_calls(struct plan *plan, uint32_t server, const char *callee,
                                const char *op, const char *keys)
{
    static const char *const other_keys[] = {"via", "cache", "read_from"};
    const struct world *world = plan->world;
    for (uint32_t id = 0; (id = component_next(world, id, KIND_SERVER)) != 0;) {
        char pairs[COMMAND_BYTES] = "";
        struct text text = TEXT(pairs);
        struct callees calls;
        if (!is_peer(world, server, id))
            continue;
        callees_read(&calls, world, id);
        callees_insert(&calls, 0, callee,
                       op                                ? op
                       : find_called_database(world, id) ? "get"
                                                         : NULL,
                       keys);
        calls.count = 1;
        callees_append_settings(&text, &calls, world, id);
        for (unsigned i = 0; i < sizeof other_keys / sizeof *other_keys; i++)
            if (*setting_text(world, id, other_keys[i]))
                pair_append(&text, other_keys[i], "");
        plan_line(plan, "set %s%s%s", name_of(world, id), pairs,
                  thread_setting_for_calls(world, id));
    }
}

/* Adds a second tier, which takes over the calls of the server in front of it. */
static const char *plan_second_tier(struct plan *plan, uint32_t server)
{
    static const char *const keys[] = {"calls",       "via",   "calls_op", "calls_keys",
                                       "calls_value", "cache", "read_from"};
    const struct world *world = plan->world;
    char settings[LIST_BYTES / 2] = "";
    struct text text = TEXT(settings);
    for (unsigned i = 0; i < sizeof keys / sizeof *keys && !has_no_calls(world, server); i++) {
        char value[LIST_BYTES / 4] = "";
        setting_append(&TEXT(value), world, server, keys[i]);
        if (*value)
            pair_append(&text, keys[i], value);
    }
    const char *api = plan_web_server(plan, "api", settings);
    redirect_peer_calls(plan, server, api, NULL, NULL);
    return api;
}

/* A Redis, database or queue that was added before any server came with a placeholder client, so
 * that it had traffic. The first web server replaces that client, unless the user has customized
 * it by changing its rate or sharing its host. */
static void remove_placeholder_clients(struct plan *plan, uint32_t backend)
{
    const struct world *world = plan->world;
    for (uint32_t id = 0; backend && (id = component_next(world, id, KIND_CLIENT)) != 0;) {
        uint32_t host = component_at(world, id)->machine;
        if (first_target_of(world, id) != backend || !setting_is(world, id, "placeholder", "yes") ||
            !setting_is(world, id, "rate", ORDER_RATE) || !is_alone_on_host(world, id))
            continue;
        plan_line(plan, "remove %s", name_of(world, id));
        plan_line(plan, "remove %s", name_of(world, host));
    }
}

static bool is_plain_redis(const struct world *world, uint32_t id)
{
    return is_kind(world, id, KIND_STORE) && !is_clustered(world, id);
}

static bool is_first_broker(const struct world *world, uint32_t id)
{
    return (is_kind(world, id, KIND_RABBITMQ) || is_kind(world, id, KIND_KAFKA)) &&
           !*setting_text(world, id, "join");
}

/* Returns the primary of the chosen component if that matches, or else of the newest one that
 * does. */
static uint32_t find_backend(const struct world *world, uint32_t chosen,
                             bool (*matches)(const struct world *world, uint32_t id))
{
    uint32_t found = matches(world, chosen) ? chosen : 0;
    for (uint32_t id = 0;
         !matches(world, chosen) && (id = component_next(world, id, KIND_NONE)) != 0;)
        found = matches(world, id) ? id : found;
    return found ? master_of(world, found) : 0;
}

/* A web server with its own users.  The first one uses the database, Redis and queue that exist, so
 * the order in which they were added does not matter. */
static const char *plan_new_site(struct plan *plan, uint32_t target)
{
    const struct world *world = plan->world;
    char settings[LIST_BYTES / 2] = "", brokers[LIST_BYTES / 4] = "";
    struct text text = TEXT(settings);
    bool is_first_server = !component_next(world, 0, KIND_SERVER);
    uint32_t database =
        is_first_server || speaks_sql(world, target) ? find_backend(world, target, speaks_sql) : 0;
    uint32_t redis = is_first_server || is_plain_redis(world, target)
                         ? find_backend(world, target, is_plain_redis)
                         : 0;
    uint32_t queue = is_first_server ? find_backend(world, target, is_first_broker) : 0;
    if (queue)
        list_cluster_members(&TEXT(brokers), world, queue);
    if (is_first_server) {
        remove_placeholder_clients(plan, queue);
        remove_placeholder_clients(plan, database);
        remove_placeholder_clients(plan, redis);
    }
    if (is_first_server && database && redis)
        plan_empty_redis(plan, redis);
    if (database)
        return plan_site_with_database(plan, name_of(world, database),
                                       redis ? name_of(world, redis) : NULL, brokers);
    if (redis || is_clustered(world, target))
        text_printf(&text, " %s=%s calls_op=set calls_keys=unique", redis ? "calls" : "via",
                    name_of(world, redis ? redis : master_of(world, target)));
    if (queue)
        pair_append(&text, "publish", brokers);
    return plan_site(plan, settings);
}

void add_web(struct plan *plan, uint32_t chosen)
{
    const struct world *world = plan->world;
    uint32_t target = is_kind(world, chosen, KIND_CLIENT) ? first_target_of(world, chosen) : chosen;
    if (is_kind(world, target, KIND_BALANCER) &&
        is_kind(world, first_target_of(world, target), KIND_SERVER)) {
        add_second_server(plan, target);
    } else if (is_kind(world, target, KIND_SERVER) &&
               !setting_is(world, target, "websocket", "yes") && !runs_routes(world, target)) {
        plan_choose(plan, plan_second_tier(plan, target));
    } else if (is_kind(world, target, KIND_WORKER) && has_no_calls(world, target) &&
               component_next(world, 0, KIND_SERVER)) {
        plan_choose(plan, plan_web_server(plan, "api", ""));
        plan_set(plan, name_of(world, target), "calls", plan->chosen);
    } else {
        plan_choose(plan, plan_new_site(plan, target));
    }
}

void add_chat(struct plan *plan, uint32_t chosen)
{
    const struct world *world = plan->world;
    bool is_redis_chosen = is_kind(world, chosen, KIND_STORE) && !is_clustered(world, chosen);
    const char *broker = is_redis_chosen
                             ? name_of(world, master_of(world, chosen))
                             : plan_new_component(plan, "store", "hub", "redis-1", "save=\"\"");
    plan_choose(plan, plan_component_with(plan, "server", "chat", "app-1", "bus", broker,
                                          "stack=tomcat websocket=yes"));
    plan_chat_client(plan, plan->chosen);
}

/* --- Redis ------------------------------------------------------------------------------------ */

#define NO_SYNC_DELAY                                                                              \
    "repl-diskless-sync-delay=0" /* Otherwise a new replica waits five seconds.                    \
                                  */

static const char *plan_redis_cache(struct plan *plan, uint32_t chosen)
{
    const struct world *world = plan->world;
    const char *cache = plan_new_component(plan, "store", "cache", "redis-1", "");
    uint32_t hop = find_nearest(world, chosen, KIND_SERVER);
    if (is_kind(world, chosen, KIND_WORKER) && has_no_calls(world, chosen)) {
        plan_set(plan, name_of(world, chosen), "calls", cache);
        return cache;
    }
    if (plan_cache_in_front(plan, find_related_database(world, chosen ? chosen : hop), cache))
        return cache;
    for (unsigned i = 0; hop && i < CALL_CHAIN_MAX_HOPS; i++, hop = first_target_of(world, hop))
        if (is_kind(world, hop, KIND_SERVER) && has_no_calls(world, hop)) {
            redirect_peer_calls(plan, hop, cache, "set", "unique");
            return cache;
        }
    plan_placeholder_client(plan, "to", cache, "set");
    return cache;
}

void add_cache(struct plan *plan, uint32_t chosen)
{
    plan_choose(plan, plan_redis_cache(plan, chosen));
}

/* Returns the name of the master that gets a replica or Sentinels, adding one if necessary. *id
 * is 0 if it is new. */
static const char *find_or_add_master(struct plan *plan, uint32_t chosen, uint32_t *id)
{
    static const char *const in_cluster[LANGUAGES] = {
        "A Redis Cluster has its own replicas and failover. Select another Redis instance.",
        "Redis Cluster는 레플리카와 페일오버를 직접 관리합니다. 다른 Redis를 선택하세요."};
    uint32_t redis = find_nearest(plan->world, chosen, KIND_STORE);
    if (is_clustered(plan->world, redis))
        plan->refusal = in_cluster;
    *id = redis ? master_of(plan->world, redis) : 0;
    return *id ? name_of(plan->world, *id) : plan_redis_cache(plan, chosen);
}

static const char *plan_redis_replica(struct plan *plan, const char *master, uint32_t id)
{
    char extra_settings[NAME_BYTES + 60];
    snprintf(extra_settings, sizeof extra_settings, " replicaof=%s", master);
    if (!id || !setting_is(plan->world, id, "repl-diskless-sync-delay", "0"))
        plan_line(plan, "set %s " NO_SYNC_DELAY, master);
    return id ? plan_component_copy(plan, id, "replicaof,config-file", extra_settings)
              : plan_new_component(plan, "store", master, "redis-1", extra_settings + 1);
}

void add_replica(struct plan *plan, uint32_t chosen)
{
    const struct world *world = plan->world;
    uint32_t id =
        find_related_database(world, chosen ? chosen : component_next(world, 0, KIND_SERVER));
    if (id) {
        plan_database_replica(plan, id);
        if (!plan->is_design)
            spring_prepare_for_replica(plan, id);
        return;
    }
    const char *master = find_or_add_master(plan, chosen, &id);
    plan_redis_replica(plan, master, id);
    plan_choose(plan, master); /* The user will want to break the master next. */
}

static void route_callers_via_sentinels(struct plan *plan, const char *master,
                                        const char *sentinels)
{
    static const char *const redis_keys[] = {"bus", "subscribe", "publish", "cache", "sessions"};
    const struct world *world = plan->world;
    for (uint32_t id = 0; (id = component_next(world, id, KIND_NONE)) != 0;) {
        const char *key = is_kind(world, id, KIND_CLIENT)   ? "to"
                          : is_kind(world, id, KIND_SERVER) ? "calls"
                                                            : NULL;
        if (key && list_has(setting_text(world, id, key), master) &&
            !*setting_text(world, id, "via"))
            plan_set(plan, name_of(world, id), "via", sentinels);
        for (unsigned i = 0; i < sizeof redis_keys / sizeof *redis_keys; i++)
            if (strcmp(setting_text(world, id, redis_keys[i]), master) == 0)
                plan_set(plan, name_of(world, id), redis_keys[i], sentinels);
    }
}

void add_sentinels(struct plan *plan, uint32_t chosen)
{
    static const char *const already_monitored[LANGUAGES] = {
        "Sentinel already monitors this Redis instance.",
        "이 Redis는 이미 Sentinel이 감시하고 있습니다."};
    static const char *const no_redis[LANGUAGES] = {
        "Add a Redis cache first. Sentinel needs one to monitor.",
        "감시할 Redis 캐시를 먼저 추가하세요."};
    const struct world *world = plan->world;
    char list[3 * NAME_BYTES] = "";
    struct text text = TEXT(list);
    uint32_t master;
    bool has_replica = false;
    const char *name = find_or_add_master(plan, chosen, &master);
    if (!master) {
        plan->refusal = no_redis;
        return;
    }
    for (uint32_t id = 0; (id = component_next(world, id, KIND_SENTINEL)) != 0;)
        if (first_target_of(world, id) && master_of(world, first_target_of(world, id)) == master)
            plan->refusal = already_monitored;
    for (uint32_t id = 0; (id = component_next(world, id, KIND_STORE)) != 0;)
        has_replica = has_replica || (id != master && master_of(world, id) == master);
    if (!has_replica)
        plan_redis_replica(plan, name, master);
    for (unsigned i = 0; i < 3; i++) {
        text_add(&text, i ? "," : "");
        text_add(&text, plan_component_with(plan, "sentinel", "s1", "sentinel-1", "watch", name,
                                            "quorum=2 down-after-milliseconds=5000"));
    }
    route_callers_via_sentinels(plan, name, list);
    plan_choose(plan, name);
}

void add_cluster(struct plan *plan, uint32_t chosen)
{
    static const char *const already_exists[LANGUAGES] = {
        "This system already has a Redis Cluster.", "이미 Redis Cluster가 있습니다."};
    const struct world *world = plan->world;
    const char *nodes[6];
    char masters[3 * NAME_BYTES];
    uint32_t server = find_nearest(world, chosen, KIND_SERVER);
    for (uint32_t id = 0; (id = component_next(world, id, KIND_STORE)) != 0;)
        if (is_clustered(world, id))
            plan->refusal = already_exists;
    for (unsigned i = 0; i < 6; i++)
        nodes[i] = plan_new_component(plan, "store", "n1", "redis-1",
                                      "cluster-enabled=yes cluster-node-timeout=5s " NO_SYNC_DELAY);
    snprintf(masters, sizeof masters, "%s,%s,%s", nodes[0], nodes[1], nodes[2]);
    plan_line(plan, "cluster create %s replicas=%s,%s,%s", masters, nodes[3], nodes[4], nodes[5]);
    if (!server || !has_no_calls(world, server))
        plan_placeholder_client(plan, "via", masters, "set");
    for (uint32_t id = 0; (id = component_next(world, id, KIND_SERVER)) != 0;)
        if (has_no_calls(world, server) && is_peer(world, server, id))
            plan_line(plan, "set %s via=%s calls_op=set calls_keys=unique", name_of(world, id),
                      masters);
    plan_choose(plan, nodes[0]);
}

/* --- Prometheus ------------------------------------------------------------------------------- */

void add_monitor(struct plan *plan, uint32_t chosen)
{
    static const char *const already_exists[LANGUAGES] = {"This system already has Prometheus.",
                                                          "이미 Prometheus가 있습니다."};
    (void)chosen;
    if (component_next(plan->world, 0, KIND_MONITOR))
        plan->refusal = already_exists;
    plan_new_component(plan, "monitor", "prom", "ops-1",
                       "scrape_interval=5s scrape_timeout=2s evaluation_interval=5s group_wait=5s");
    plan_line(plan, "alert %s \"up == 0\" for=10s", plan_new_name(plan, "down"));
}
