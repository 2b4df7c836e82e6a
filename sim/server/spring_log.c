/* Writes Spring Boot's own log lines. See spring_log.h. */
#include "sim/server/spring_log.h"

#include "sim/engine/minmax.h"
#include "sim/server/app/app.h"
#include "sim/server/server_state.h"

#define SPRING_MESSAGE_BYTES 320

void spring_log(struct world *world, uint32_t id, enum log_severity severity, const char *logger,
                const char *format, ...)
{
    char message[SPRING_MESSAGE_BYTES], console_line[SPRING_MESSAGE_BYTES + 64];
    va_list arguments;
    va_start(arguments, format);
    text_vprintf(&TEXT(message), format, arguments);
    va_end(arguments);

    text_printf(&TEXT(console_line), "%s : %s", logger, message);
    const struct log_facts facts = {
        .severity = severity, .is_rare = severity == SEVERITY_INFO, .console_text = console_line};
    component_log_often_with(world, id, facts, message);
}

void spring_append_class_name(struct text *text, const char *name)
{
    bool starts_word = true;
    for (; *name != 0; name++) {
        const bool is_separator = *name == '-' || *name == '_' || *name == '.';
        if (starts_word && *name >= 'a' && *name <= 'z')
            text_add_char(text, (char)(*name - 'a' + 'A'));
        else if (!is_separator)
            text_add_char(text, *name);
        starts_word = is_separator;
    }
}

void spring_log_started(struct world *world, uint32_t id)
{
    const uint64_t stack = parameter_get(world, id, SERVER_STACK);
    const char *scheme = parameter_get(world, id, SERVER_TLS) != TLS_NO ? "https" : "http";
    if (!server_stack_is_spring(stack))
        return;

    if (server_stack_is_tomcat(stack))
        spring_log(world, id, SEVERITY_INFO, "o.s.b.w.embedded.tomcat.TomcatWebServer",
                   "Tomcat started on port %u (%s) with context path '/'",
                   app_listening_port(world, id), scheme);
    else
        spring_log(world, id, SEVERITY_INFO, "o.s.b.web.embedded.netty.NettyWebServer",
                   "Netty started on port %u (%s)", app_listening_port(world, id), scheme);

    char name[NAME_BYTES], logger[NAME_BYTES + 8], seconds[32];
    const struct component *server = component_at(world, id);
    spring_append_class_name(&TEXT_CLEARED(name), server->name);
    text_printf(&TEXT(logger), "demo.%s", name);

    /* A newly added server has spent its startup time before it was added. */
    const uint64_t took_ns = max_u64(world->now_ns - server->restart.started_ns,
                                     parameter_get(world, id, SERVER_STARTUP));
    text_add_fixed(&TEXT(seconds), (int64_t)(took_ns / MS_NS), 3);
    spring_log(world, id, SEVERITY_INFO, logger,
               "Started %s in %s seconds (process running for %s)", name, seconds, seconds);
}

void spring_log_shutdown(struct world *world, uint32_t id, enum spring_shutdown stage)
{
    static const char *const messages[] = {
        [SHUTDOWN_BEGUN] = "Commencing graceful shutdown. Waiting for active requests to complete",
        [SHUTDOWN_COMPLETE] = "Graceful shutdown complete",
        [SHUTDOWN_ABORTED] = "Graceful shutdown aborted with one or more requests still active"};
    const uint64_t stack = parameter_get(world, id, SERVER_STACK);
    if (server_stack_is_tomcat(stack))
        spring_log(world, id, SEVERITY_INFO, "o.s.b.w.e.tomcat.GracefulShutdown", "%s",
                   messages[stage]);
    else if (stack == STACK_WEBFLUX)
        spring_log(world, id, SEVERITY_INFO, "o.s.b.w.embedded.netty.GracefulShutdown", "%s",
                   messages[stage]);
}

void spring_log_inbound_timeout(struct world *world, uint32_t id)
{
    spring_log(world, id, SEVERITY_INFO, "o.s.c.support.DefaultLifecycleProcessor",
               "Shutdown phase 0 ends with 1 bean still running after timeout of %llums: "
               "[clientInboundChannelExecutor]",
               (unsigned long long)(parameter_get(world, id, SERVER_SHUTDOWN_TIMEOUT) / MS_NS));
}
