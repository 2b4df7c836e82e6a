/*
 * Reads a script's `system` lines. The first names a file of lessons/systems, and stands for its
 * commands. That line and any later ones may change how its components are created.
 *
 * The script keeps these lines, so its line numbers never move.
 */
#ifndef LAB_SESSION_LANGUAGE_SCRIPT_SYSTEM_H
#define LAB_SESSION_LANGUAGE_SCRIPT_SYSTEM_H

#include "lab/session/language/script.h"

#define SCRIPT_SYSTEM_USAGE                                                                        \
    "system [NAME] [COMPONENT.KEY=VALUE...] [without=COMPONENT,...] [seed=N]"

/* Returns whether the line that starts here is a `system` line. */
bool script_system_is_line(const char *line);
/* Returns the script's first such line, or NULL. */
const char *script_system_find_line(const char *script);
/* Returns false unless that line names a system. */
bool script_system_get_name(const char *script, char name[NAME_BYTES]);
/* Returns the file of a built-in system, which the caller frees, or NULL. */
char *script_system_read_file(const char *name);

/* Visits the commands that the script's `system` lines stand for, up to the first failure. A
 * command has the number of the last line that changed it. */
typedef bool script_system_visitor(void *user, const struct command *command, struct error *error);
bool script_system_visit(const char *script, script_system_visitor *visit, void *user,
                         struct error *error);
/* Returns a copy with these commands in place of the `system` lines, which the caller frees.
 * Invalid lines stay, so that a session reports them. */
char *script_system_expand(const char *script);

#endif
