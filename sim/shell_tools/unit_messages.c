/* Words the events of a unit as systemd 252 does in the journal. */
#include "sim/shell_tools/services.h"

#include "sim/balancer/balancer.h"

/* Returns whether the process that exits in events[index] had an earlier event of this type. */
static bool unit_life_has(const struct unit_event *events, uint32_t index,
                          enum unit_event_type type)
{
    while (index-- > 0 && events[index].type != UNIT_STARTED)
        if (events[index].type == type)
            return true;
    return false;
}

const char *unit_exit_result(const struct unit_event *events, uint32_t index)
{
    if (unit_life_has(events, index, UNIT_OOM_KILLED))
        return "oom-kill";
    if (unit_life_has(events, index, UNIT_STOP_TIMED_OUT))
        return "timeout";
    if (events[index].value == 1)
        return NULL;
    return events[index].value == 0 ? "signal" : "exit-code";
}

/* nginx's unit tests the files in ExecStartPre, so an invalid one never starts a main process. */
static bool unit_is_failed_start(const struct world *world, uint32_t id,
                                 const struct unit_event *event)
{
    return balancer_is_nginx(world, id) && event->type == UNIT_EXITED && event->value == 2;
}

static void unit_append_job(struct text *text, const struct world *world, uint32_t id,
                            const char *verb, const char *end)
{
    text_printf(text, "%s %s.service%s%s\n", verb, service_unit_name(world, id),
                service_description_suffix(world, id), end);
}

static void unit_append_exit(struct text *text, const struct world *world, uint32_t id,
                             const struct unit_event *events, uint32_t index)
{
    const char *unit = service_unit_name(world, id), *result = unit_exit_result(events, index);
    const uint32_t exited = events[index].value;
    const bool is_failed_start = unit_is_failed_start(world, id, &events[index]);
    if (exited == 0)
        text_printf(text, "%s.service: Main process exited, code=killed, status=9/KILL\n", unit);
    else if (exited != 1)
        text_printf(text, "%s.service: %s process exited, code=exited, status=%u/%s\n", unit,
                    is_failed_start ? "Control" : "Main", exited - 1,
                    exited == 2 ? "FAILURE" : "n/a");

    if (result == NULL)
        text_printf(text, "%s.service: Deactivated successfully.\n", unit);
    else
        text_printf(text, "%s.service: Failed with result '%s'.\n", unit, result);

    if (is_failed_start)
        unit_append_job(text, world, id, "Failed to start", ".");
    else if (unit_life_has(events, index, UNIT_STOPPING))
        unit_append_job(text, world, id, "Stopped", ".");
}

void unit_append_messages(struct text *text, const struct world *world, uint32_t id, uint32_t index)
{
    struct unit_event events[UNIT_EVENTS_MAX];
    const uint32_t count = unit_events_read(world, id, events);
    const char *unit = service_unit_name(world, id);
    switch ((enum unit_event_type)events[index].type) {
    case UNIT_STARTED:
        if (index + 1 < count && unit_is_failed_start(world, id, &events[index + 1]))
            unit_append_job(text, world, id, "Starting", "...");
        else
            unit_append_job(text, world, id, "Started", ".");
        break;
    case UNIT_STOPPING:
        unit_append_job(text, world, id, "Stopping", "...");
        break;
    case UNIT_STOP_TIMED_OUT:
        text_printf(text, "%s.service: State 'stop-sigterm' timed out. Killing.\n", unit);
        text_printf(text, "%s.service: Killing process %u (%s) with signal SIGKILL.\n", unit,
                    events[index].value, component_process_name(world, id));
        break;
    case UNIT_OOM_KILLED:
        text_printf(text, "%s.service: A process of this unit has been killed by the OOM killer.\n",
                    unit);
        break;
    case UNIT_EXITED:
        unit_append_exit(text, world, id, events, index);
        break;
    case UNIT_RESTART_SCHEDULED:
        text_printf(text, "%s.service: Scheduled restart job, restart counter is at %u.\n", unit,
                    events[index].value);
        unit_append_job(text, world, id, "Stopped", ".");
        break;
    }
}

enum log_severity unit_event_severity(const struct unit_event *event)
{
    if (event->type == UNIT_STOP_TIMED_OUT || (event->type == UNIT_EXITED && event->value != 1))
        return SEVERITY_WARN;
    return event->type == UNIT_OOM_KILLED ? SEVERITY_NOTICE : SEVERITY_INFO;
}
