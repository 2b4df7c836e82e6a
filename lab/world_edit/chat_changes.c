/* Finds the tiers of a chat, and plans the changes in chat_changes.def. */
#include "lab/world_edit/chat_changes.h"

#include <string.h>

#include "lab/world_edit/add_plans.h"
#include "lab/world_edit/edit.h"
#include "lab/world_edit/wiring.h"

/* --- The tiers -------------------------------------------------------------------------------- */

static uint32_t chat_find_users(const struct world *world, uint32_t server)
{
    for (uint32_t id = 0; (id = component_next(world, id, KIND_CLIENT)) != 0;)
        if (setting_is(world, id, "op", "ws") &&
            is_peer(world, server, find_nearest(world, id, KIND_SERVER)))
            return id;
    return 0;
}

static void chat_find_redis(struct chat_system *chat)
{
    static const char *const keys[] = {"bus", "subscribe", "via", "calls"};
    const struct world *world = chat->world;
    for (size_t i = 0; i < sizeof keys / sizeof *keys && !chat->tiers[CHAT_TIER_REDIS]; i++) {
        uint32_t id = find_first_listed(world, chat->tiers[CHAT_TIER_SERVER], keys[i]);
        if (is_kind(world, id, KIND_SENTINEL)) {
            chat->tiers[CHAT_TIER_SENTINEL] = id;
            id = first_target_of(world, id);
        }
        if (is_kind(world, id, KIND_STORE))
            chat->tiers[CHAT_TIER_REDIS] = master_of(world, id);
    }
}

bool chat_system_find(struct chat_system *chat, const struct world *world, const char *chosen)
{
    const uint32_t server = find_nearest(world, component_find(world, chosen), KIND_SERVER);
    *chat = (struct chat_system){world, {[CHAT_TIER_SERVER] = server}};
    if (!server || !setting_is(world, server, "stack", "stomp"))
        return false;

    const uint32_t users = chat_find_users(world, server);
    if (!users)
        return false;

    const uint32_t entry = first_target_of(world, users);
    chat->tiers[CHAT_TIER_USERS] = users;
    if (is_kind(world, entry, KIND_BALANCER))
        chat->tiers[CHAT_TIER_BALANCER] = entry;
    if (is_nginx(world, entry))
        chat->tiers[CHAT_TIER_NGINX] = entry;
    if (*setting_text(world, server, "history"))
        chat->tiers[CHAT_TIER_DATABASE] = find_related_database(world, server);
    chat_find_redis(chat);
    return true;
}

/* --- Changes that add components -------------------------------------------------------------- */

static bool chat_has_peer(const struct chat_system *chat, bool on_same_host)
{
    const struct world *world = chat->world;
    const uint32_t server = chat->tiers[CHAT_TIER_SERVER];
    const uint32_t host = component_at(world, server)->machine;
    for (uint32_t id = 0; (id = component_next(world, id, KIND_SERVER)) != 0;)
        if (id != server && is_peer(world, server, id) &&
            (component_at(world, id)->machine == host) == on_same_host)
            return true;
    return false;
}

static bool chat_has_server_elsewhere(const struct chat_system *chat)
{
    return chat_has_peer(chat, false);
}

static void chat_plan_server(struct plan *plan, const struct chat_system *chat)
{
    add_second_server(plan, chat->tiers[CHAT_TIER_SERVER]);
}

static bool chat_has_twin(const struct chat_system *chat)
{
    return chat_has_peer(chat, true);
}

static void chat_plan_twin(struct plan *plan, const struct chat_system *chat)
{
    const uint32_t server = chat->tiers[CHAT_TIER_SERVER];
    plan->next_host = name_of(chat->world, component_at(chat->world, server)->machine);
    add_second_server(plan, server);
}

static bool chat_has_bus(const struct chat_system *chat)
{
    return !chat_lacks_broker(chat->world, chat->tiers[CHAT_TIER_SERVER]);
}

static void chat_plan_bus(struct plan *plan, const struct chat_system *chat)
{
    plan_chat_bus(plan, chat->tiers[CHAT_TIER_SERVER]);
}

static bool chat_has_database(const struct chat_system *chat)
{
    return chat->tiers[CHAT_TIER_DATABASE] != 0;
}

static void chat_plan_mysql(struct plan *plan, const struct chat_system *chat)
{
    add_mysql(plan, chat->tiers[CHAT_TIER_SERVER]);
}

static bool chat_has_sentinels(const struct chat_system *chat)
{
    return chat->tiers[CHAT_TIER_SENTINEL] != 0;
}

static void chat_plan_sentinels(struct plan *plan, const struct chat_system *chat)
{
    add_sentinels(plan, chat->tiers[CHAT_TIER_REDIS]);
}

static bool chat_has_standby(const struct chat_system *chat)
{
    return *setting_text(chat->world, chat->tiers[CHAT_TIER_BALANCER], "standby") != 0;
}

static void chat_plan_standby(struct plan *plan, const struct chat_system *chat)
{
    add_balancer(plan, chat->tiers[CHAT_TIER_BALANCER]);
}

static bool chat_has_failover(const struct chat_system *chat)
{
    return find_endpoint_for(chat->world, chat->tiers[CHAT_TIER_DATABASE]) != 0;
}

static void chat_plan_failover(struct plan *plan, const struct chat_system *chat)
{
    add_endpoint(plan, chat->tiers[CHAT_TIER_DATABASE]);
}

static const char *chat_plan_haproxy_beside(struct plan *plan, uint32_t nginx)
{
    const struct world *world = plan->world;
    plan->next_host = name_of(world, component_at(world, nginx)->machine);
    return plan_component_with(plan, "balancer", "haproxy", NULL, "to",
                               setting_text(world, nginx, "to"),
                               "inter=1s fall=2 on_marked_down=shutdown-sessions redispatch=yes "
                               "timeout_connect=1s httpchk=/health timeout_tunnel=1h");
}

static void chat_plan_haproxy(struct plan *plan, const struct chat_system *chat)
{
    const struct world *world = chat->world;
    const uint32_t nginx = chat->tiers[CHAT_TIER_NGINX];
    const uint32_t standby = find_first_listed(world, nginx, "standby");

    plan_choose(plan, chat_plan_haproxy_beside(plan, nginx));
    if (standby) {
        plan_set(plan, plan->chosen, "standby", chat_plan_haproxy_beside(plan, standby));
        plan_set(plan, plan->chosen, "track_script", "http");
    }
    plan_redirect_callers(plan, name_of(world, nginx), plan->chosen);

    plan_line(plan, "remove %s", name_of(world, nginx));
    if (standby)
        plan_line(plan, "remove %s", name_of(world, standby));
}

/* --- The table -------------------------------------------------------------------------------- */

static const struct words chat_servers_group = {{"Servers", "서버"}};
static const struct words chat_data_group = {{"Data", "데이터"}};
static const struct words chat_alerts_group = {{"Alerts", "알림"}};
static const struct words chat_further_group = {{"Optional", "선택 사항"}};

#define CHAT_AUTOSTART "restart=always restart_by=docker", "restart=no restart_by=unset"

const struct chat_change chat_changes[] = {
#include "lab/world_edit/chat_changes.def"
    {0}};

/* Other rows add these tiers, so the changes that need one of them stay in the list. */
static const char *const chat_missing_tiers[CHAT_TIERS][LANGUAGES] = {
    [CHAT_TIER_DATABASE] = {"It needs MySQL.", "MySQL 필요"},
    [CHAT_TIER_REDIS] = {"It needs Pub/Sub.", "Pub/Sub 필요"},
    [CHAT_TIER_SENTINEL] = {"It needs Sentinel.", "Sentinel 필요"}};

bool chat_change_is_listed(const struct chat_change *change, const struct chat_system *chat)
{
    if (change->plan == chat_plan_failover &&
        is_kind(chat->world, chat->tiers[CHAT_TIER_DATABASE], KIND_POSTGRES))
        return false;
    return chat->tiers[change->required_tier] || *chat_missing_tiers[change->required_tier];
}

static uint32_t chat_find_alert(const struct world *world, const struct chat_change *change)
{
    for (uint32_t id = 0; (id = component_next(world, id, KIND_ALERT)) != 0;)
        if (setting_is(world, id, "expr", change->alert.expression) &&
            edit_has_value(world, id, "for", change->alert.duration))
            return id;
    return 0;
}

static bool chat_setting_is_on(const struct chat_setting *setting, const struct chat_system *chat)
{
    char pairs[LIST_BYTES / 4] = "";
    text_add(&TEXT(pairs), setting->off);

    char *rest = pairs;
    const char *key = strsep(&rest, "=");
    return !edit_has_value(chat->world, chat->tiers[setting->tier], key, strsep(&rest, " "));
}

bool chat_change_is_applied(const struct chat_change *change, const struct chat_system *chat)
{
    if (!chat->tiers[change->required_tier])
        return false;
    if (change->plan)
        return change->is_applied && change->is_applied(chat);
    if (change->alert.name)
        return chat_find_alert(chat->world, change) != 0;
    return chat_setting_is_on(&change->settings[0], chat);
}

static void chat_plan_alert(struct plan *plan, const struct chat_change *change)
{
    const uint32_t alert = chat_find_alert(plan->world, change);
    if (alert) {
        plan_line(plan, "remove %s", name_of(plan->world, alert));
        return;
    }

    if (!component_next(plan->world, 0, KIND_MONITOR))
        plan_prometheus(plan);
    plan_line(plan, "alert %s \"%s\" for=%s", plan_new_name(plan, change->alert.name),
              change->alert.expression, change->alert.duration);
}

static void chat_plan_settings(struct plan *plan, const struct chat_change *change,
                               const struct chat_system *chat)
{
    const bool is_applied = chat_change_is_applied(change, chat);
    for (unsigned i = 0; i < CHAT_CHANGE_MAX_SETTINGS && change->settings[i].on; i++) {
        const struct chat_setting *setting = &change->settings[i];
        const uint32_t id = chat->tiers[setting->tier];
        if (id && is_applied)
            plan_set_tier(plan, id, setting->off);
        else if (id)
            plan_set_tier(plan, id, setting->on);
    }
}

void chat_change_plan(struct plan *plan, const struct chat_change *change,
                      const struct chat_system *chat)
{
    static const char *const not_listed[LANGUAGES] = {"This change does not apply to the chat.",
                                                      "이 채팅에는 적용할 수 없는 변경입니다."};
    static const char *const already_added[LANGUAGES] = {"The chat already has this.",
                                                         "이미 적용되어 있습니다."};
    plan_begin(plan, chat->world);
    plan->restarts = change->restarts;

    if (!chat->tiers[CHAT_TIER_USERS] || !chat_change_is_listed(change, chat))
        plan->refusal = not_listed;
    else if (!chat->tiers[change->required_tier])
        plan->refusal = chat_missing_tiers[change->required_tier];
    else if (change->plan && chat_change_is_applied(change, chat))
        plan->refusal = already_added;
    else if (change->plan)
        change->plan(plan, chat);
    else if (change->alert.name)
        chat_plan_alert(plan, change);
    else
        chat_plan_settings(plan, change, chat);
}
