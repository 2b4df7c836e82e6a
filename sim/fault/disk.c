/*
 * Faults of a disk: fill-disk, free-disk, fail-disk, mend-disk; and who else writes to it:
 * bulk-write, sync-every.
 */
#include "sim/fault/fault.h"

#include <string.h>

#include "sim/machine/machine.h"

/* The machine of a command that has only this word. */
static uint32_t only_machine(struct world *world, const struct command *command,
                             struct error *error)
{
    return need_count(command, 2, 2, fault_usage(command), error)
               ? need_machine(world, command, 1, error)
               : 0;
}

bool fault_fill_disk(struct world *world, const struct command *command, struct text *answer,
                     struct error *error)
{
    uint64_t bytes = UINT64_MAX; /* to the last byte */
    (void)answer;
    if (!need_count(command, 2, 3, fault_usage(command), error))
        return false;
    uint32_t machine = need_machine(world, command, 1, error);
    if (machine == 0 ||
        (command->count == 3 && !need_value(command, 2, UNIT_SIZE, NULL, &bytes, error)))
        return false;
    disk_fill(world, machine, bytes);
    trace(world, machine, TRACE_DISK_FILLED, bytes, 0);
    return true;
}

bool fault_free_disk(struct world *world, const struct command *command, struct text *answer,
                     struct error *error)
{
    (void)answer;
    uint32_t machine = only_machine(world, command, error);
    if (machine == 0)
        return false;
    disk_free_fill(world, machine);
    trace(world, machine, TRACE_DISK_FREED, 0, 0);
    return true;
}

bool fault_fail_disk(struct world *world, const struct command *command, struct text *answer,
                     struct error *error)
{
    (void)answer;
    uint32_t machine = only_machine(world, command, error);
    if (machine == 0)
        return false;
    disk_fail(world, machine, true);
    return true;
}

bool fault_mend_disk(struct world *world, const struct command *command, struct text *answer,
                     struct error *error)
{
    (void)answer;
    uint32_t machine = only_machine(world, command, error);
    if (machine == 0)
        return false;
    disk_fail(world, machine, false);
    trace(world, machine, TRACE_DISK_MENDED, 0, 0);
    return true;
}

/* --- who else writes to it -------------------------------------------------------------------- */

/* Schedules `VERB MACHINE 0 if-needed` after the duration that the command names. */
static bool end_later(struct world *world, const struct command *command, uint32_t machine,
                      struct error *error)
{
    const char *name = component_at(world, machine)->name;
    uint64_t for_ns;
    struct command end;
    if (fault_if_needed(command))
        return true;
    if (!fault_duration(command, 3, "for", &for_ns, error))
        return false;
    if (!machine_require_up(world, machine, 1, error))
        return false;
    command_of(&end, command_word(command, 0), name, "0", "if-needed", (const char *)NULL);
    return fault_end_after(world, for_ns, &end, error);
}

/* The machine of `VERB MACHINE VALUE [for D]`; 0 with `error`, or when it was removed meanwhile. */
static uint32_t burdened_machine(struct world *world, const struct command *command,
                                 struct error *error)
{
    if (fault_if_needed(command) && component_find(world, command_word(command, 1)) == 0)
        return 0;
    return need_count(command, 3, 5, fault_usage(command), error)
               ? need_machine(world, command, 1, error)
               : 0;
}

bool fault_bulk_write(struct world *world, const struct command *command, struct text *answer,
                      struct error *error)
{
    const char *words = command_word(command, 2);
    uint64_t rate = 0;
    (void)answer;
    uint32_t machine = burdened_machine(world, command, error);
    if (machine == 0)
        return fault_if_needed(command);
    if (strcmp(words, "max") == 0)
        rate = UINT64_MAX;
    else if (strcmp(words, "0") != 0 && !fault_byte_rate(command, 2, &rate, error))
        return false;
    if (!end_later(world, command, machine, error))
        return false;
    disk_bulk_write(world, machine, rate);
    trace(world, machine, rate == 0 ? TRACE_BULK_ENDED : TRACE_BULK_WRITE, rate, 0);
    return true;
}

bool fault_sync_every(struct world *world, const struct command *command, struct text *answer,
                      struct error *error)
{
    uint64_t every_ns = 0;
    (void)answer;
    uint32_t machine = burdened_machine(world, command, error);
    if (machine == 0)
        return fault_if_needed(command);
    if (strcmp(command_word(command, 2), "0") != 0 &&
        !need_value(command, 2, UNIT_DURATION, NULL, &every_ns, error))
        return false;
    if (every_ns != 0 && every_ns < MS_NS)
        return error_set(error, ERROR_OUT_OF_RANGE, 2, command_word(command, 2), "1ms", "1h");
    if (!end_later(world, command, machine, error))
        return false;
    disk_sync_every(world, machine, every_ns);
    trace(world, machine, every_ns == 0 ? TRACE_SYNC_ENDED : TRACE_SYNC_EVERY, every_ns, 0);
    return true;
}
