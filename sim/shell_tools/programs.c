/* Names the real program that a component stands for. */
#include "sim/shell_tools/programs.h"

#include "sim/balancer/balancer.h"
#include "sim/server/jvm/ergonomics.h"
#include "sim/server/app/app.h"
#include "sim/server/server.h"

static uint64_t program_stack(const struct world *world, uint32_t id)
{
    if (component_at(world, id)->kind != KIND_SERVER)
        return STACK_CUSTOM;
    return parameter_get(world, id, SERVER_STACK);
}

bool shell_is_java_app(const struct world *world, uint32_t id)
{
    return server_stack_is_java(program_stack(world, id));
}

bool shell_is_node_app(const struct world *world, uint32_t id)
{
    return program_stack(world, id) == STACK_NODE;
}

/* An app ends without an error only after SIGTERM, for which a JVM exits with 128 + 15. */
unsigned shell_exited(const struct world *world, uint32_t id)
{
    const unsigned exited = component_at(world, id)->restart.exited;
    return exited == 1 && shell_is_java_app(world, id) ? 143 + 1 : exited;
}

const char *shell_program_name(const struct world *world, uint32_t id)
{
    return component_process_name(world, id);
}

void shell_append_jar(struct text *text, const struct world *world, uint32_t id, bool with_path)
{
    if (!with_path || !app_append_jar_path(text, world, id))
        text_printf(text, "%s.jar", component_at(world, id)->name);
}

void shell_append_java_options(struct text *text, const struct world *world, uint32_t id)
{
    if (app_has_files(world, id))
        app_append_java_options(text, world, id);
    else if (jvm_has_explicit_heap(world, id))
        text_printf(text, " -Xmx%" PRIu64 "m", parameter_get(world, id, SERVER_HEAP) >> 20);
}

static void append_java_arguments(struct text *text, const struct world *world, uint32_t id)
{
    shell_append_java_options(text, world, id);
    text_add(text, " -jar ");
    shell_append_jar(text, world, id, true);
}

void shell_append_command_line(struct text *text, const struct world *world, uint32_t id)
{
    const struct component *service = component_at(world, id);
    if (app_append_command_line(text, world, id))
        return;

    text_add(text, shell_program_name(world, id));

    if (balancer_is_nginx(world, id))
        text_add(text, ": master process /usr/sbin/nginx -g daemon on; master_process on;");
    else if (shell_is_java_app(world, id))
        append_java_arguments(text, world, id);
    else if (shell_is_node_app(world, id))
        text_printf(text, " %s.js", service->name);
    else if (service->kind == KIND_STORE || service->kind == KIND_SENTINEL)
        text_printf(text, " *:%u", component_port(world, id));
}
