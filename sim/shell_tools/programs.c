/* Names the real program that a component stands for. */
#include "sim/shell_tools/programs.h"

#include "sim/balancer/balancer.h"
#include "sim/server/server.h"

static uint64_t program_stack(const struct world *world, uint32_t id)
{
    if (component_at(world, id)->kind != KIND_SERVER)
        return STACK_CUSTOM;
    return parameter_get(world, id, SERVER_STACK);
}

bool shell_is_java_app(const struct world *world, uint32_t id)
{
    const uint64_t stack = program_stack(world, id);
    return server_stack_is_tomcat(stack) || stack == STACK_NETTY || stack == STACK_WEBFLUX;
}

const char *shell_program_name(const struct world *world, uint32_t id)
{
    if (balancer_is_nginx(world, id))
        return "nginx";
    if (shell_is_java_app(world, id))
        return "java";
    if (program_stack(world, id) == STACK_NODE)
        return "node";
    return component_program(world, id);
}

void shell_append_command_line(struct text *text, const struct world *world, uint32_t id)
{
    const struct component *service = component_at(world, id);
    text_add(text, shell_program_name(world, id));

    if (balancer_is_nginx(world, id))
        text_add(text, ": master process /usr/sbin/nginx -g daemon on; master_process on;");
    else if (shell_is_java_app(world, id))
        text_printf(text, " -jar %s.jar", service->name);
    else if (program_stack(world, id) == STACK_NODE)
        text_printf(text, " %s.js", service->name);
    else if (service->kind == KIND_STORE || service->kind == KIND_SENTINEL)
        text_printf(text, " *:%u", component_port(world, id));
}
