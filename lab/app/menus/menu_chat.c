/* Fills the add menu's Chat tab with the changes of "Grow a chat". */
#include "lab/app/menus/menu.h"
#include "lab/world_edit/catalog/chat.h"

struct chat_row {
    const char *change; /* Its id in the catalog. */
    const struct words *group;
    enum chat_tier tier;         /* The tier that the change needs, and is planned for. */
    bool restarts;               /* It would not affect the connections that are already open. */
    bool is_for_each_tier;       /* It is planned for each tier in `off`. */
    const char *off[CHAT_TIERS]; /* The settings of each tier that turn the change off. */
};

static const struct words chat_servers = {{"Servers", "서버"}}, chat_data = {{"Data", "데이터"}},
                          chat_alerts = {{"Alerts", "알림"}},
                          chat_optional = {{"Optional", "선택 사항"}};

#define NO_RESTARTS "restart=no restart_by=unset"

/* Together, the first three groups make examples/chat. */
/* clang-format off */
static const struct chat_row chat_rows[] = {
    {"nginx-connections", &chat_servers, CHAT_TIER_NGINX,
     .off = {[CHAT_TIER_NGINX] = "worker_connections=768 worker_rlimit_nofile=unset"}},
    {"stomp-threads", &chat_servers, .off = {[CHAT_TIER_SERVER] = "inbound_threads=auto outbound_threads=auto"}},
    {"chat-server", &chat_servers, .restarts = true},
    {"chat-pubsub", &chat_servers, .restarts = true},
    {"heartbeats", &chat_servers, .restarts = true,
     .off = {[CHAT_TIER_USERS] = "heartbeat=0s", [CHAT_TIER_SERVER] = "heartbeat=unset",
             [CHAT_TIER_NGINX] = "timeout_connect=60s"}},
    {"chat-store", .group = &chat_data},
    {"chat-fetch", &chat_data, CHAT_TIER_DATABASE, .restarts = true,
     .off = {[CHAT_TIER_USERS] = "catch_up=no catch_up_on_ack=no catch_up_interval=off resend=no "
                                 "resend_delay=timeout resend_delay_max=off resend_jitter=none",
             [CHAT_TIER_SERVER] = "ack_after=route history_failure=close"}},
    {"aof", &chat_data, CHAT_TIER_REDIS, .off = {[CHAT_TIER_REDIS] = "appendonly=no"}},
    {"chat-sentinels", &chat_data, CHAT_TIER_REDIS, .restarts = true},
    {"chat-follow", &chat_data, CHAT_TIER_SENTINEL, .restarts = true,
     .off = {[CHAT_TIER_SERVER] = "lettuce.read-from=none redis_timeout=unset"}},
    {"queue-alert", .group = &chat_alerts},
    {"slow-alert", .group = &chat_alerts},
    {"down-alert", .group = &chat_alerts},
    {"standby-balancer", &chat_optional, .tier = CHAT_TIER_BALANCER},
    {"chat-failover", &chat_optional, CHAT_TIER_DATABASE, .restarts = true},
    {"chat-twin", &chat_optional, .restarts = true},
    {"restart-policy", &chat_optional, .is_for_each_tier = true,
     .off = {[CHAT_TIER_SERVER] = NO_RESTARTS, [CHAT_TIER_DATABASE] = NO_RESTARTS, [CHAT_TIER_REDIS] = NO_RESTARTS}},
    {"haproxy", &chat_optional, CHAT_TIER_NGINX, .restarts = true}};
/* clang-format on */

bool menu_has_chat(const struct model *model)
{
    const struct world *world = model_world(model);
    struct chat_system chat;
    return !menu_of(model)->design.brief &&
           chat_system_find(&chat, world, component_find(world, model->selected));
}

static void menu_plan_chat_row_on(struct plan *plan, const struct chat_row *row,
                                  const struct chat_system *chat)
{
    /* Other rows add these tiers, so the changes that need one of them stay in the list. */
    static const char *const missing_tiers[CHAT_TIERS][LANGUAGES] = {
        [CHAT_TIER_DATABASE] = {"It needs MySQL.", "MySQL 필요"},
        [CHAT_TIER_REDIS] = {"It needs Pub/Sub.", "Pub/Sub 필요"},
        [CHAT_TIER_SENTINEL] = {"It needs Sentinel.", "Sentinel 필요"}};
    const struct change *change = catalog_find(row->change);
    plan_begin(plan, chat->world);
    if (!chat->tiers[row->tier]) {
        plan->refusal =
            *missing_tiers[row->tier] ? missing_tiers[row->tier] : change_does_not_apply;
        return;
    }

    for (unsigned tier = 0; row->is_for_each_tier && tier < CHAT_TIERS; tier++)
        if (row->off[tier] && chat->tiers[tier] && tier != row->tier)
            change->plan(plan, chat->tiers[tier]);
    change_plan(plan, change, chat->tiers[row->tier]);
}

/* Plans the change, or turns it off if it is in place. Returns whether it is in place. */
static bool menu_plan_chat_row(struct model *model, struct plan *plan, const struct chat_row *row,
                               const char *chosen)
{
    const struct world *world = model_world(model);
    struct chat_system chat;
    chat_system_find(&chat, world, component_find(world, chosen));
    menu_plan_chat_row_on(plan, row, &chat);
    plan->restarts |= row->restarts;
    if (plan->refusal != change_in_place)
        return false;

    plan->refusal = NULL;
    if (row->group == &chat_alerts)
        plan_line(plan, "remove %s", plan->chosen);
    plan_choose(plan, "");
    for (unsigned tier = 0; tier < CHAT_TIERS; tier++)
        if (row->off[tier])
            chat_set_tier(plan, &chat, (enum chat_tier)tier, row->off[tier]);
    if (!plan->used)
        plan->refusal = change_in_place;
    return true;
}

static void menu_plan_chat_change(struct model *model, struct menu *menu,
                                  const struct menu_row *row)
{
    if (menu_plan_chat_row(model, &menu->plan, &chat_rows[row->value], row->component) &&
        !menu->plan.refusal)
        text_add(&TEXT(menu->button), tr(model->language, "Turn off", "끄기"));
    else
        text_add(&TEXT(menu->button), tr(model->language, "Apply", "적용"));
}

static bool menu_remember_chat_change(struct model *, struct menu *menu, const struct menu_row *row)
{
    menu->chat_change = row->value;
    return false;
}

void menu_fill_chat(struct model *model, struct menu *menu)
{
    const enum language language = model->language;
    menu->plan_row = menu_plan_chat_change;
    menu->choose = menu_remember_chat_change;

    for (int i = 0; i < (int)(sizeof chat_rows / sizeof *chat_rows); i++) {
        const struct change *change = catalog_find(chat_rows[i].change);
        const bool is_applied =
            menu_plan_chat_row(model, &menu->plan, &chat_rows[i], menu->component);
        if (menu->plan.refusal == change_does_not_apply)
            continue;

        struct menu_row *row = menu_append(menu, chat_rows[i].group->in[language],
                                           change->title.in[language], NULL, i);
        row->description = change->description.in[language];
        row->is_applied = is_applied;
        if (row->is_applied)
            text_add(&TEXT(row->note), "✓");
    }
    menu_disable_refused_rows(model);

    /* Enter alone then walks on from the latest change, through those that are still missing. */
    uint32_t start = 0;
    for (uint32_t i = 0; i < menu->count; i++)
        if (menu->rows[i].value == menu->chat_change && menu->rows[i].is_applied)
            start = i;
    for (uint32_t i = 0; i < menu->count; i++) {
        menu->cursor = (start + i) % menu->count;
        if (!menu->rows[menu->cursor].is_applied && !menu->rows[menu->cursor].disabled)
            break;
    }
}
