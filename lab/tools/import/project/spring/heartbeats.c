/*
 * Follows the rules of Spring's SimpleBrokerMessageHandler. It has no heartbeats without a
 * scheduler, and setTaskScheduler turns them on at 10 s unless setHeartbeatValue sets other values.
 */
#include "lab/tools/import/project/spring/heartbeats.h"

#include <string.h>

#include "lab/tools/import/project/source/numbers.h"
#include "lab/tools/import/project/spring/code_settings.h"

#define SPRING_HEARTBEAT "10s"
#define SIMPLE_BROKER    "enableSimpleBroker SimpleBroker*"
/* These have a setTaskScheduler of their own. */
#define OTHER_SCHEDULER_USERS                                                                      \
    "withSockJS enableStompBrokerRelay ScheduledTaskRegistrar WebSocketStompClient"

/* --- The sources --- */

/* Returns true if the call's receiver is the simple broker. A chain of calls names its receiver,
 * and for a variable, the method around the call usually does. */
static bool heartbeats_is_broker_call(const struct source_file *file, uint32_t call)
{
    uint32_t start = call;
    while (token_is(file, start - 1, ".") && start > 2) {
        start -= 2;
        if (token_is(file, start, ")") && token_at(file, start)->match < start)
            start = token_at(file, start)->match - 1;
    }
    if (token_find(file, start, call, OTHER_SCHEDULER_USERS))
        return false;

    const struct source_scope method = scope_around(file, call);
    return token_find(file, method.name, method.end, SIMPLE_BROKER) ||
           !token_find(file, method.name, method.end, OTHER_SCHEDULER_USERS);
}

static void heartbeats_read_values(struct mentions *mentions, const struct source_file *file,
                                   uint32_t call, uint32_t argument)
{
    const struct source_scope scope = scope_around(file, call);
    uint32_t element = source_array_find(&scope, argument);
    for (unsigned feature = FEATURE_HEARTBEAT_SENT; feature <= FEATURE_HEARTBEAT_EXPECTED;
         feature++) {
        struct mention *mention =
            mention_add(mentions, file, (enum spring_feature)feature, token_at(file, call)->start);
        if (element == 0)
            continue;
        source_number_read(&scope, element, &TEXT(mention->value));
        element = scope_expression_end(file, element) + 1;
    }
}

void heartbeats_read(struct mentions *mentions, const struct source_file *file)
{
    if (!strstr(file->code, "SimpleBroker"))
        return;

    for (uint32_t at = 1; at < file->end; at++) {
        if (code_setting_find_argument(file, at, "setTaskScheduler") &&
            heartbeats_is_broker_call(file, at))
            mention_add(mentions, file, FEATURE_BROKER_SCHEDULER, token_at(file, at)->start);
        const uint32_t argument = code_setting_find_argument(file, at, "setHeartbeatValue");
        if (argument != 0)
            heartbeats_read_values(mentions, file, at, argument);
    }
}

/* --- The model --- */

/* Returns false if an interval is unknown, or if two calls disagree. */
static bool heartbeats_find_interval(const struct compose_service *service,
                                     enum spring_feature feature, uint64_t *interval_ms)
{
    const struct mentions *mentions = &service->spring->app.mentions;
    bool is_found = false;
    for (uint32_t i = 0; i < mentions->count; i++) {
        const uint64_t previous_ms = *interval_ms;
        if (mentions->rows[i].feature != feature)
            continue;
        if (!code_setting_resolve(service, &mentions->rows[i], UNIT_DURATION, interval_ms) ||
            (is_found && *interval_ms != previous_ms))
            return false;
        is_found = true;
    }
    return is_found;
}

static void heartbeats_apply_values(const struct compose_service *service,
                                    struct component_settings *settings, struct source_line source)
{
    uint64_t sent_ms = 0, expected_ms = 0;
    char value[48] = "off";
    const bool is_known =
        heartbeats_find_interval(service, FEATURE_HEARTBEAT_SENT, &sent_ms) &&
        heartbeats_find_interval(service, FEATURE_HEARTBEAT_EXPECTED, &expected_ms);
    if (expected_ms != 0)
        value_add_exact(&TEXT_CLEARED(value), expected_ms * MS_NS, UNIT_DURATION, NULL);
    if (!is_known || !component_settings_try(settings, "heartbeat", value)) {
        component_settings_try(settings, "heartbeat", SPRING_HEARTBEAT);
        code_setting_note_unread(service, settings, source, "setHeartbeatValue", "heartbeat");
        return;
    }

    import_fact(service->import, "heartbeat", NULL, source,
                "setHeartbeatValue(%" PRIu64 ", %" PRIu64 ")", sent_ms, expected_ms);
    if (sent_ms != expected_ms)
        import_assume_setting(
            service->import, "heartbeat",
            tr(service->import->language,
               "heartbeat=%s: the model has one interval for both directions, so %s uses the "
               "second value of setHeartbeatValue, which decides when it closes a silent session.",
               "heartbeat=%s: 모델은 양방향에 같은 주기를 쓰므로 %s에는 setHeartbeatValue의 두 "
               "번째 값을 적용합니다. 이 값이 응답 없는 세션을 닫는 시점을 결정합니다."),
            value, service->name);
}

static void heartbeats_explain_absence(const struct compose_service *service,
                                       struct source_line values)
{
    uint64_t sent_ms = 0, expected_ms = 0;
    heartbeats_find_interval(service, FEATURE_HEARTBEAT_SENT, &sent_ms);
    heartbeats_find_interval(service, FEATURE_HEARTBEAT_EXPECTED, &expected_ms);

    if (sent_ms != 0 || expected_ms != 0)
        import_note(service->import,
                    tr(service->import->language,
                       "%s:%u: setHeartbeatValue needs setTaskScheduler, which was not found. "
                       "Without it the real app does not start, and the model has heartbeat=off.",
                       "%s:%u: setHeartbeatValue에 필요한 setTaskScheduler를 찾지 못했습니다. "
                       "스케줄러가 없으면 실제 앱은 기동하지 못하며, 모델은 heartbeat=off로 "
                       "동작합니다."),
                    import_short_path(service->import, values.file), values.line);
    else if (spring_feature(service, FEATURE_SOCKJS).file)
        import_assume_setting(service->import, "heartbeat",
                              tr(service->import->language,
                                 "heartbeat=off: the broker of %s has no scheduler, and SockJS's "
                                 "own heartbeats are not simulated.",
                                 "heartbeat=off: %s의 브로커에 스케줄러가 없으며, SockJS 자체의 "
                                 "하트비트는 시뮬레이션하지 않습니다."),
                              service->name);
}

void heartbeats_import(const struct compose_service *service, struct component_settings *settings)
{
    const struct source_line scheduler = spring_feature(service, FEATURE_BROKER_SCHEDULER);
    const struct source_line values = spring_feature(service, FEATURE_HEARTBEAT_SENT);
    if (spring_feature(service, FEATURE_BROKER_RELAY).file) {
        component_settings_try(settings, "heartbeat", SPRING_HEARTBEAT);
        import_assume_setting(service->import, "heartbeat",
                              tr(service->import->language,
                                 "heartbeat=%s: %s relays heartbeats to an external broker, whose "
                                 "interval was not read.",
                                 "heartbeat=%s: %s 앱은 하트비트를 외부 브로커로 전달하며, 그 "
                                 "브로커의 주기는 읽지 않았습니다."),
                              SPRING_HEARTBEAT, service->name);
    } else if (!scheduler.file) {
        heartbeats_explain_absence(service, values);
    } else if (values.file) {
        heartbeats_apply_values(service, settings, values);
    } else {
        component_settings_try(settings, "heartbeat", SPRING_HEARTBEAT);
        import_fact(service->import, "heartbeat", NULL, scheduler, "%s", "setTaskScheduler");
    }
}
