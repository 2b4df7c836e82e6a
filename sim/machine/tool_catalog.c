/* Lists the shell tools of a machine, for help and completion. */
#include "sim/machine/inside.h"

bool machine_tool(uint32_t i, struct tool_command *command)
{
    static const struct tool_command tools[] = {
#define TOOL(name, function, arguments, offers, en, ko) {name, arguments, {en, ko}},
#include "sim/machine/tools.def"
#undef TOOL
    };
    if (i < sizeof tools / sizeof *tools)
        *command = tools[i];
    return i < sizeof tools / sizeof *tools;
}

const char machine_offers[] =
#define TOOL(name, function, arguments, offers, en, ko) "|" offers
#include "sim/machine/tools.def"
#undef TOOL
    ;
