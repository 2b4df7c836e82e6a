/* Finds the next fault that will hit a component by scanning the scheduled commands. */
#include "sim/machine/next_fault.h"

#include <string.h>

#include "sim/engine/schedule.h"
#include "sim/machine/machine.h"
#include "sim/engine/verb.h"

/* Returns whether the argument, MACHINE or zone=ZONE, selects this machine. */
static bool argument_selects_machine(const struct world *world, const char *argument,
                                     uint32_t machine)
{
    if (strncmp(argument, "zone=", strlen("zone=")) == 0)
        return strcmp(argument + strlen("zone="), parameter_text(world, machine, MACHINE_ZONE)) ==
               0;
    return strcmp(argument, component_at(world, machine)->name) == 0;
}

static enum next_fault fault_of_scheduled_command(const struct world *world, uint32_t id,
                                                  const struct command_packed *command)
{
    const char *verb = command_packed_word(command, 0), *argument = command_packed_word(command, 1);
    if (verb_has_flags(verb, VERB_KILLS))
        return strcmp(argument, component_at(world, id)->name) == 0 ? NEXT_FAULT_KILL
                                                                    : NEXT_FAULT_NOTHING;
    if (!verb_has_flags(verb, VERB_CUTS_POWER) ||
        !argument_selects_machine(world, argument, component_at(world, id)->machine))
        return NEXT_FAULT_NOTHING;
    return verb_has_flags(verb, VERB_WIPES_DISK) ? NEXT_FAULT_DESTROY : NEXT_FAULT_POWER;
}

/* Returns whether the command is a network partition that names the machine: cut A B, cut A ->
 * B, cut A~B or isolate A. */
static bool command_partitions_machine(const struct command_packed *command, const char *machine)
{
    const char *verb = command_packed_word(command, 0);
    size_t bytes = strlen(machine);
    if (!verb_has_flags(verb, VERB_PARTITIONS))
        return false;
    for (unsigned i = 1; i < command->count; i++) {
        const char *argument = command_packed_word(command, i), *other = strchr(argument, '~');
        if ((strncmp(argument, machine, bytes) == 0 &&
             (!argument[bytes] || argument[bytes] == '~')) ||
            (other && strcmp(other + 1, machine) == 0))
            return true;
    }
    return false;
}

enum next_fault next_fault_for_component(const struct world *world, uint32_t id)
{
    const char *machine = component_at(world, component_at(world, id)->machine)->name;
    enum next_fault next = NEXT_FAULT_NOTHING;
    uint64_t first_ns = TIME_NEVER, time_ns;
    for (uint32_t i = 0; i < world->schedule.count; i++) {
        const struct command_packed *command = world_scheduled_at(world, i, &time_ns);
        enum next_fault fault = command && time_ns < first_ns
                                    ? fault_of_scheduled_command(world, id, command)
                                    : NEXT_FAULT_NOTHING;
        if (fault != NEXT_FAULT_NOTHING) {
            next = fault;
            first_ns = time_ns;
        }
    }
    for (uint32_t i = 0; i < world->schedule.count && next == NEXT_FAULT_POWER; i++) {
        const struct command_packed *command = world_scheduled_at(world, i, &time_ns);
        if (command && time_ns == first_ns && command_partitions_machine(command, machine))
            next = NEXT_FAULT_CUT;
    }
    return next;
}
