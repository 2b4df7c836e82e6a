/*
 * The recent starts and exits of a process, from which the journal prints systemd's lines. They are
 * stored beside the log's lines, so that a busy log cannot push them out. The first start is not
 * recorded, which spares most components the memory.
 */
#ifndef SIM_ENGINE_UNIT_EVENTS_H
#define SIM_ENGINE_UNIT_EVENTS_H

#include "sim/engine/world.h"

#define UNIT_EVENTS_MAX 32u

enum unit_event_type {
    UNIT_STARTED,
    UNIT_STOPPING,
    UNIT_STOP_TIMED_OUT, /* The value is the PID. */
    UNIT_OOM_KILLED,
    UNIT_EXITED,           /* The value is the exit status plus 1, or 0 after SIGKILL. */
    UNIT_RESTART_SCHEDULED /* The value is the restart counter. */
};

struct unit_event {
    uint64_t time_ns;
    uint64_t lines_before; /* The number of log lines that precede it in the same instant. */
    uint32_t type, value;
};

void unit_event_add(struct world *world, uint32_t id, enum unit_event_type type, uint32_t value);
/* Fills `events`, oldest first, and returns their number. */
uint32_t unit_events_read(const struct world *world, uint32_t id,
                          struct unit_event events[UNIT_EVENTS_MAX]);

#endif
