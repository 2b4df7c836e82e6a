/* Looks up what the model uses for a server's unset parameters. See server_defaults.h. */
#include "lab/tools/import/common/server_defaults.h"

#include <assert.h>

#include "sim/server/server.h"

static const struct parameter *server_defaults_find(enum kind_id kind, const char *name)
{
    const int index = parameter_find(catalog[kind], name);
    assert(index >= 0);
    return &catalog[kind]->parameters[index];
}

/* A NULL text gives the parameter's own default. */
static uint64_t server_defaults_parse(const struct parameter *parameter, const char *text)
{
    struct error error;
    uint64_t value = 0;
    parameter_parse(NULL, parameter, text ? text : parameter->initial, &value, &error);
    return value;
}

static uint64_t server_defaults_parse_stack(const char *stack)
{
    return server_defaults_parse(server_defaults_find(KIND_SERVER, "stack"), stack);
}

static uint64_t server_defaults_of_stack(uint64_t stack, const char *name)
{
    const struct kind *kind = catalog[KIND_SERVER];
    const struct parameter *parameter = server_defaults_find(KIND_SERVER, name);
    for (const struct preset *row = kind->presets; row->choice != 0; row++)
        if (row->parameter == SERVER_STACK && row->choice == stack &&
            &kind->parameters[row->sets] == parameter)
            return row->value;
    return server_defaults_parse(parameter, NULL);
}

uint64_t server_defaults_get(const char *stack, const char *parameter)
{
    return server_defaults_of_stack(server_defaults_parse_stack(stack), parameter);
}

void server_defaults_append(struct text *text, const char *stack, const char *parameter)
{
    value_add_exact(text, server_defaults_get(stack, parameter),
                    server_defaults_find(KIND_SERVER, parameter)->unit, NULL);
}

uint64_t server_defaults_get_host(const char *parameter)
{
    return server_defaults_parse(server_defaults_find(KIND_MACHINE, parameter), NULL);
}

void server_defaults_record(struct import *import, const char *stack)
{
    import->server_stacks |= 1U << server_defaults_parse_stack(stack);
}

static void server_defaults_assume_service(struct import *import, uint64_t stack)
{
    const uint64_t service_ns = server_defaults_of_stack(stack, "service");
    char value[48], milliseconds[32], stack_name[48] = "";
    snprintf(milliseconds, sizeof milliseconds, "%g", (double)service_ns / (double)MS_NS);
    value_add_exact(&TEXT_CLEARED(value), service_ns, UNIT_DURATION, NULL);
    if (service_ns != server_defaults_get(NULL, "service") && server_stack_name(stack))
        text_printf(&TEXT(stack_name), " (%s)", server_stack_name(stack));

    import_assume_setting(import, "service",
                          tr(import->language,
                             "service=%s: a request takes %s ms of CPU%s. The actual CPU time "
                             "cannot be determined from the files.",
                             "service=%s: 요청 하나가 CPU를 %s ms 사용합니다%s. 실제 값은 "
                             "파일만으로 알 수 없습니다."),
                          value, milliseconds, stack_name);
}

void server_defaults_assume(struct import *import)
{
    if (import->server_stacks == 0)
        return;

    for (uint64_t stack = 0; import->server_stacks >> stack != 0; stack++)
        if ((import->server_stacks >> stack & 1) != 0)
            server_defaults_assume_service(import, stack);
    const unsigned cores = (unsigned)server_defaults_get_host("cores");
    import_assume_setting(import, "cores",
                          tr(import->language, "cores=%u: a host without a CPU limit has %u cores.",
                             "cores=%u: CPU 한도가 없는 호스트는 코어가 %u개입니다."),
                          cores, cores);
}
