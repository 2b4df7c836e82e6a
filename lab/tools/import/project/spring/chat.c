/* Finds how a Spring app accepts WebSockets, and how its instances share chat messages. */
#include "lab/tools/import/project/spring/chat.h"

#include <string.h>

#include "lab/tools/import/project/compose/redis_roles.h"

/* The evidence for a bus, strongest first. */
static const struct chat_bus {
    enum spring_feature listener, delivery;
    enum compose_service_type type;
    bool is_certain;
    struct words assumption;
} chat_buses[] = {{FEATURE_BROKER_RELAY,
                   FEATURE_BROKER_RELAY,
                   PART_QUEUE,
                   true,
                   {{"a fanout exchange stands in for the STOMP broker relay",
                     "STOMP 브로커 릴레이 대신 fanout exchange를 사용합니다"}}},
                  {FEATURE_REDIS_LISTENER,
                   FEATURE_REDIS_TO_USERS,
                   PART_STORE,
                   true,
                   {{"a Redis listener sends to WebSocket users",
                     "Redis 리스너가 WebSocket 사용자에게 메시지를 보냅니다"}}},
                  {FEATURE_KAFKA_LISTENER,
                   FEATURE_KAFKA_TO_USERS,
                   PART_LOG,
                   false,
                   {{"each instance needs its own group.id, which was not checked",
                     "인스턴스마다 group.id가 달라야 하지만 확인하지 못했습니다"}}},
                  {FEATURE_RABBIT_LISTENER,
                   FEATURE_RABBIT_TO_USERS,
                   PART_QUEUE,
                   false,
                   {{"each instance needs its own queue, which was not checked",
                     "인스턴스마다 별도의 큐가 필요하지만 확인하지 못했습니다"}}},
                  {FEATURE_REDIS_LISTENER,
                   FEATURE_REDIS_LISTENER,
                   PART_STORE,
                   false,
                   {{"the Redis listener may have another purpose",
                     "Redis 리스너가 다른 용도일 수도 있습니다"}}}};

static bool spring_chat_has(const struct compose_service *service, enum spring_feature feature)
{
    return spring_feature(service, feature).file != NULL;
}

bool spring_chat_is_enabled(const struct compose_service *service)
{
    return !service->is_worker &&
           (spring_chat_has(service, FEATURE_STOMP) || spring_chat_has(service, FEATURE_WEBSOCKET));
}

bool spring_chat_append_path(const struct compose_service *service, struct text *path)
{
    if (!spring_chat_is_enabled(service))
        return false;

    char context[PROPERTY_VALUE_BYTES];
    spring_value(service, "server.servlet.context-path", context);
    if (strpbrk(context, "$\"\\# \t\r\n"))
        return false;
    if (context[0] && context[strlen(context) - 1] == '/')
        context[strlen(context) - 1] = 0;

    const struct mentions *mentions = &service->spring->app.mentions;
    for (uint32_t i = 0; i < mentions->count; i++) {
        if (mentions->rows[i].feature != FEATURE_CHAT_ENDPOINT || !mentions->rows[i].target[0])
            continue;
        text_printf(path, "%s%s", context, mentions->rows[i].target);
        if (spring_chat_has(service, FEATURE_SOCKJS))
            text_add(path, "/0/session/websocket");
        return true;
    }
    return false;
}

static const struct chat_bus *spring_chat_find_bus(const struct compose_service *service)
{
    for (size_t i = 0; i < sizeof chat_buses / sizeof *chat_buses; i++)
        if (spring_chat_has(service, chat_buses[i].listener) &&
            spring_chat_has(service, chat_buses[i].delivery))
            return &chat_buses[i];
    return NULL;
}

static int spring_chat_find_broker(const struct compose *compose,
                                   const struct compose_service *service,
                                   enum compose_service_type type)
{
    for (uint32_t i = 0; i < service->use_count; i++) {
        const struct compose_service *used = &compose->services[service->uses[i].service];
        const uint32_t links[] = {used->watched_redis, used->proxied_service, used->group,
                                  used->primary};
        for (size_t j = sizeof links / sizeof *links; j-- > 0;)
            if (links[j] != 0)
                used = &compose->services[links[j] - 1];
        if (used->type == type && used->component_count > 0 &&
            (redis_roles(compose, service, used) & ROLE_BUS))
            return (int)(used - compose->services);
    }
    return -1;
}

int spring_chat_import(struct compose *compose, const struct compose_service *service,
                       struct component_settings *settings)
{
    if (!spring_chat_is_enabled(service))
        return -1;

    const char *stack = variables_find(&settings->values, "stack");
    if (!stack || strcmp(stack, "stomp") != 0)
        component_settings_try(settings, "websocket", "yes");
    if (spring_chat_has(service, FEATURE_ALLOWED_ORIGINS))
        component_settings_try(settings, "allowed_origins", "any");
    char path[128];
    if (spring_chat_append_path(service, &TEXT_CLEARED(path)))
        variables_add(&settings->values, "ws_path", path);

    const struct chat_bus *bus = spring_chat_find_bus(service);
    const int broker = bus ? spring_chat_find_broker(compose, service, bus->type) : -1;
    if (broker >= 0)
        import_assume_setting(compose->import, "bus",
                              TR("bus=%s: every chat message passes through this bus; %s.",
                                 "bus=%s: 모든 채팅 메시지가 이 버스를 거친다고 가정합니다. %s."),
                              compose->services[broker].address,
                              bus->assumption.in[compose->import->language]);
    else if (bus)
        import_note(compose->import,
                    TR("The chat bus of %s was not found, so its messages stay on one instance in "
                       "the model. Set bus= to correct that.",
                       "%s의 채팅 버스를 찾지 못해 모델에서는 메시지가 한 인스턴스 안에서만 "
                       "전달됩니다. bus=로 지정하세요."),
                    service->name);
    return broker;
}

static uint32_t spring_chat_count_instances(const struct compose *compose,
                                            const struct compose_service *service)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < compose->service_count; i++) {
        const struct compose_service *other = &compose->services[i];
        if (other->component_count > 0 && !other->background && spring_chat_is_enabled(other) &&
            other->spring->app.modules[0] == service->spring->app.modules[0] &&
            other->behind_balancer == service->behind_balancer)
            count += other->pod ? other->pod->replicas : other->component_count;
    }
    return count;
}

void spring_chat_check_instances(struct compose *compose, const struct compose_service *service)
{
    const struct chat_bus *bus = spring_chat_find_bus(service);
    if (service->component_count == 0 || !spring_chat_has(service, FEATURE_STOMP) ||
        (bus && bus->is_certain))
        return;
    const uint32_t count = spring_chat_count_instances(compose, service);
    if (count < 2)
        return;

    /* Spring also uses the simple broker if the app configures none. */
    struct source_line broker = spring_feature(service, FEATURE_SIMPLE_BROKER);
    if (!broker.file)
        broker = spring_feature(service, FEATURE_STOMP);
    if (!bus)
        import_assume(compose->import, "%s",
                      TR("No bus was found between the chat's instances, so each delivers only to "
                         "its own users.",
                         "채팅 인스턴스 사이의 버스를 찾지 못해 각 인스턴스가 자신의 사용자에게만 "
                         "전달합니다."));

    const char *outer = compose->import->component;
    compose->import->component = service->names[0];
    if (bus)
        import_unknown_fact(compose->import, FACT_NO_CHAT_BUS, NULL,
                            spring_feature(service, bus->delivery),
                            bus->assumption.in[compose->import->language]);
    else if (spring_chat_has(service, FEATURE_OTHER_LISTENER))
        import_unknown_fact(compose->import, FACT_NO_CHAT_BUS, NULL,
                            spring_feature(service, FEATURE_OTHER_LISTENER),
                            TR("this listener may carry chat messages",
                               "이 리스너가 채팅 메시지를 전달할 수도 있음"));
    else if (import_has_word(service->name, "blue|green") ||
             (!service->behind_balancer && service->component_count == 1 && !service->pod))
        import_unknown_fact(compose->import, FACT_NO_CHAT_BUS, NULL, broker,
                            TR("only one instance may have users at a time",
                               "한 번에 한 인스턴스만 사용할 수도 있음"));
    else
        import_fact(compose->import, FACT_NO_CHAT_BUS, NULL, broker,
                    TR("each of %u instances has its own simple broker",
                       "인스턴스 %u개가 각자 심플 브로커 사용"),
                    count);
    compose->import->component = outer;
}
