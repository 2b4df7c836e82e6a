/*
 * What the player's commands have found out about each component, and the picture that shows it.
 *
 * A finding is what a command could see at the time when it ran, so it may be out of date.
 */
#ifndef LAB_COURSE_INCIDENT_PLAY_INSPECTIONS_H
#define LAB_COURSE_INCIDENT_PLAY_INSPECTIONS_H

#include "lab/course/incident/picture.h"
#include "lab/course/incident/play/on_call.h"
#include "sim/reachability.h"

enum inspection_state {
    INSPECTION_NOT_CHECKED,
    INSPECTION_HOST_UP, /* A command has looked at its host or its log, but not at the process. */
    INSPECTION_RUNNING,
    INSPECTION_STARTED, /* The player has started it, and has not looked since. */
    INSPECTION_STOPPED,
    INSPECTION_NO_REPLY,
    INSPECTION_HOST_DOWN
};

enum inspection_role {
    INSPECTION_AS_DESIGNED,
    INSPECTION_ROLE_UNKNOWN, /* The player has requested a failover. */
    INSPECTION_PRIMARY,
    INSPECTION_REPLICA
};

struct inspection {
    enum inspection_state state;
    enum inspection_role role;
};

/* Call this after an inspection has answered, or a change has taken effect. */
void inspections_record_command(struct oncall *oncall, const struct command *command);
/* Records that a command could not connect to a host or a process. */
void inspections_record_failure(struct oncall *oncall, uint32_t id,
                                enum reachability_status status);

/* --- inspections_picture.c -----------------------------------------------------------------------
 */

void inspections_describe_picture(struct oncall *oncall, struct incident_picture *picture);

#endif
