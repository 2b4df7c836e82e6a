/* Dispatches a command to the shell tool that its first word names. */
#include "sim/shell_tools/tools.h"

#include "sim/shell_tools/cluster_cli.h"
#include "sim/shell_tools/internal.h"

static const struct {
    const char *name, *arguments;
    bool (*run)(const struct shell_run *run);
} tools[] = {
#define TOOL(name, function, arguments, ...) {name, arguments, shell_##function},
#include "sim/machine/tools.def"
#undef TOOL
};

bool tools_tell(struct world *world, uint32_t machine, const struct command *args,
                struct text *output, struct error *error)
{
    const struct shell_run run = {world, machine, args, output, error};
    const char *name = command_word(args, 0);
    struct cluster_cli_options options;
    if (cluster_cli_parse(args, &options))
        return cluster_cli_run(&run, &options);
    for (size_t i = 0; i < sizeof tools / sizeof *tools; i++) {
        if (!str_equals(name, tools[i].name))
            continue;
        error->id = ERROR_NONE;
        if (tools[i].run(&run))
            return true;
        if (error->id != ERROR_NONE)
            return false;
        return error_set(error, ERROR_TOOL_WORDS, 0, name, tools[i].arguments);
    }
    return error_set(error, ERROR_UNKNOWN_TOOL, 0, name);
}
