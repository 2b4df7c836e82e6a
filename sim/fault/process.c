/*
 * Faults of a process: kill, stop, start, restart, pause, resume.
 */
#include "sim/fault/fault.h"

#include "sim/machine/machine.h"
#include "sim/sql/sql.h"
#include "sim/engine/restart_job.h"

#define STOP_WORDS "fast|smart|immediate" /* enum sql_stop */
#define STOP_USAGE "stop NAME [smart|fast|immediate]"

/* The process that the command names, which must be up; 0 with the error. */
static uint32_t need_up(struct world *world, const struct command *command, struct error *error)
{
    uint32_t id = need_process(world, command, 1, error);
    if (id != 0 && !component_at(world, id)->up) {
        error_set(error, ERROR_NOT_UP, 1, component_at(world, id)->name);
        return 0;
    }
    return id;
}

/* The command that ends a fault of this process by itself. */
static void end_of(struct command *end, const char *verb, const struct world *world, uint32_t id)
{
    command_of(end, verb, component_at(world, id)->name, "if-needed", (const char *)NULL);
}

static bool machine_has_power(const struct world *world, uint32_t id, struct error *error)
{
    return machine_require_up(world, component_at(world, id)->machine, 1, error);
}

bool fault_kill(struct world *world, const struct command *command, struct text *answer,
                struct error *error)
{
    bool manual = text_same_key(command_word(command, 2), "no-restart");
    (void)answer;
    if (!need_count(command, 2, manual ? 3 : 2, fault_usage(command), error))
        return false;
    uint32_t id = component_find(world, command_word(command, 1));
    bool cancels_restart = manual && id != 0 && restart_is_waiting(world, id);
    if (!cancels_restart && (id = need_up(world, command, error)) == 0)
        return false;
    if (manual)
        restart_note_manual_stop(world, id);
    component_signal(world, id, SIGNAL_KILL);
    return true;
}

bool fault_stop(struct world *world, const struct command *command, struct text *answer,
                struct error *error)
{
    uint32_t id = component_find(world, command_word(command, 1));
    bool manual = !text_same_key(command_word(command, 2), "allow-restart");
    bool has_ways = id != 0 && component_at(world, id)->kind == KIND_POSTGRES;
    uint64_t way = STOP_FAST;
    (void)answer;
    if (!need_count(command, 2, has_ways || !manual ? 3 : 2,
                    has_ways ? STOP_USAGE : fault_usage(command), error))
        return false;
    if (command->count == 3 && manual &&
        !value_parse(command_word(command, 2), UNIT_CHOICE, STOP_WORDS, &way, error)) {
        error->word = 2;
        return false;
    }
    if (manual && id != 0 && restart_is_waiting(world, id)) {
        restart_note_manual_stop(world, id);
        return true;
    }
    id = need_up(world, command, error);
    if (id == 0)
        return false;
    if (has_ways)
        sql_of(world, id)->stop = (uint32_t)way;
    if (manual)
        restart_stop(world, id);
    else
        restart_terminate(world, id);
    return true;
}

/* start NAME if-needed: somebody may have started or removed it, or cut its power. */
static bool start_if_needed(struct world *world, const struct command *command)
{
    uint32_t id = component_find(world, command_word(command, 1));
    if (id != 0 && component_kind(world, id)->process && !component_at(world, id)->up &&
        component_at(world, component_at(world, id)->machine)->up)
        component_signal(world, id, SIGNAL_START);
    return true;
}

bool fault_start(struct world *world, const struct command *command, struct text *answer,
                 struct error *error)
{
    struct command start;
    (void)answer;
    if (fault_if_needed(command))
        return start_if_needed(world, command);
    if (!need_count(command, 2, 2, fault_usage(command), error))
        return false;
    uint32_t id = need_process(world, command, 1, error);
    if (id == 0)
        return false;
    if (component_at(world, id)->up)
        return error_set(error, ERROR_IS_UP, 1, component_at(world, id)->name);
    if (!machine_has_power(world, id, error))
        return false;
    end_of(&start, "start", world, id);
    fault_end_after(world, 0, &start, error); /* nobody has to start it any more */
    component_signal(world, id, SIGNAL_START);
    return true;
}

bool fault_restart(struct world *world, const struct command *command, struct text *answer,
                   struct error *error)
{
    uint64_t after_ns = 0;
    struct command start;
    const bool waits = text_same_key(command_word(command, 3), "no-timeout");
    bool clean = command->count == 3u + waits && text_same_key(command_word(command, 2), "clean");
    (void)answer;
    if (!need_count(command, 2, 4, fault_usage(command), error) ||
        (!clean && !fault_duration(command, 2, "after", &after_ns, error)))
        return false;
    uint32_t id = need_process(world, command, 1, error);
    if (id == 0 || !machine_has_power(world, id, error))
        return false;
    if (clean) {
        (waits ? restart_without_timeout : restart_cleanly)(world, id);
        return true;
    }
    end_of(&start, "start", world, id);
    if (!fault_end_after(world, after_ns, &start, error))
        return false;
    restart_note_manual_stop(world, id);
    component_signal(world, id, SIGNAL_KILL);
    if (after_ns == 0)
        component_signal(world, id, SIGNAL_START);
    return true;
}

bool fault_pause(struct world *world, const struct command *command, struct text *answer,
                 struct error *error)
{
    uint64_t for_ns;
    struct command resume;
    (void)answer;
    if (!need_count(command, 2, 4, fault_usage(command), error) ||
        !fault_duration(command, 2, "for", &for_ns, error))
        return false;
    uint32_t id = need_up(world, command, error);
    if (id == 0)
        return false;
    if (component_at(world, id)->paused)
        return error_set(error, ERROR_IS_PAUSED, 1, component_at(world, id)->name);
    end_of(&resume, "resume", world, id);
    if (!fault_end_after(world, for_ns, &resume, error))
        return false;
    component_signal(world, id, SIGNAL_STOP);
    return true;
}

bool fault_resume(struct world *world, const struct command *command, struct text *answer,
                  struct error *error)
{
    struct command resume;
    (void)answer;
    if (fault_if_needed(command)) {
        uint32_t paused = component_find(world, command_word(command, 1));
        if (paused != 0 && component_at(world, paused)->paused)
            component_signal(world, paused, SIGNAL_CONT);
        return true;
    }
    if (!need_count(command, 2, 2, fault_usage(command), error))
        return false;
    uint32_t id = need_up(world, command, error);
    if (id == 0)
        return false;
    if (!component_at(world, id)->paused)
        return error_set(error, ERROR_NOT_PAUSED, 1, component_at(world, id)->name);
    end_of(&resume, "resume", world, id);
    fault_end_after(world, 0, &resume, error);
    component_signal(world, id, SIGNAL_CONT);
    return true;
}

bool fault_crash_after(struct world *world, const struct command *command, struct text *answer,
                       struct error *error)
{
    uint64_t run_ns;
    (void)answer;
    if (!need_count(command, 3, 3, fault_usage(command), error))
        return false;
    uint32_t id = need_process(world, command, 1, error);
    if (id == 0 || !need_value(command, 2, UNIT_DURATION, NULL, &run_ns, error))
        return false;
    if (run_ns == 0)
        return error_set(error, ERROR_OUT_OF_RANGE, 2, command_word(command, 2), "1ns", "365d");
    restart_crash_after(world, id, run_ns);
    return true;
}

bool fault_mend(struct world *world, const struct command *command, struct text *answer,
                struct error *error)
{
    (void)answer;
    if (!need_count(command, 2, 2, fault_usage(command), error))
        return false;
    uint32_t id = need_process(world, command, 1, error);
    if (id == 0)
        return false;
    if (component_at(world, id)->restart.crash_ns == 0)
        return error_set(error, ERROR_NO_CRASH, 1, component_at(world, id)->name);
    restart_crash_after(world, id, 0);
    return true;
}
