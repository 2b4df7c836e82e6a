/*
 * Writes the line "Changed: ...", which says how a case departs from its topic's system. The
 * system's `changed` lines choose the settings and their wording, and the values come from the
 * built worlds.
 */
#ifndef LAB_SESSION_DEPARTURES_H
#define LAB_SESSION_DEPARTURES_H

#include "lab/session/session.h"

#define DEPARTURES_USAGE                                                                           \
    "changed COMPONENT.KEY[=VALUE]|+COMPONENT|-COMPONENT \"TEXT\" [ko=\"TEXT\"]"

struct departures;
struct call;

/* Returns NULL unless the script starts from a system that can be built. */
struct departures *departures_open(const char *script);
/* Adds each variant of a built session, and leaves out the settings in which the cases differ. It
 * first runs the `set` commands that are due by `until_ns`, so the session can only be closed. */
void departures_add_cases(struct departures *departures, struct session *session,
                          uint64_t until_ns);
void departures_hide(struct departures *departures, const char *setting);
/* Frees `departures`, which may be NULL. The caller frees the lines, which may be empty. */
void departures_finish(struct departures *departures, char *lines[LANGUAGES]);

/* When a system's own file runs, this checks each of its `changed` lines. */
bool departures_check_line(struct session *session, struct call *call);

#endif
