/* Plans the addition of Redis Pub/Sub between chat servers that share users. */
#include "lab/world_edit/add.h"
#include "lab/world_edit/add_plans.h"
#include "lab/world_edit/wiring.h"

static bool chat_lacks_broker(const struct world *world, uint32_t id)
{
    return is_kind(world, id, KIND_SERVER) && setting_is(world, id, "websocket", "yes") &&
           !*setting_text(world, id, "bus") && !*setting_text(world, id, "subscribe");
}

uint32_t find_chat_server_without_broker(const struct world *world, uint32_t chosen)
{
    uint32_t id = find_nearest(world, chosen, KIND_SERVER);
    if (chat_lacks_broker(world, id))
        return id;
    for (id = 0; (id = component_next(world, id, KIND_SERVER)) != 0;)
        if (chat_lacks_broker(world, id))
            return id;
    return 0;
}

void add_pubsub(struct plan *plan, uint32_t chosen)
{
    static const char *const not_needed[LANGUAGES] = {"No chat server needs a broker.",
                                                      "브로커가 필요한 채팅 서버가 없습니다."};
    const struct world *world = plan->world;
    uint32_t server = find_chat_server_without_broker(world, chosen);
    if (!server) {
        plan->refusal = not_needed;
        return;
    }
    /* Two brokers would split the rooms again, so a peer's broker is reused. */
    const char *broker = NULL;
    for (uint32_t id = 0; !broker && (id = component_next(world, id, KIND_SERVER)) != 0;)
        if (is_peer(world, server, id) && *setting_text(world, id, "bus"))
            broker = setting_text(world, id, "bus");
    if (!broker) {
        broker = plan_new_component(plan, "store", "pubsub", "redis-1", "save=\"\"");
        plan_choose(plan, broker);
    }
    for (uint32_t id = 0; (id = component_next(world, id, KIND_SERVER)) != 0;)
        if (is_peer(world, server, id) && chat_lacks_broker(world, id))
            plan_set(plan, name_of(world, id), "bus", broker);
}
