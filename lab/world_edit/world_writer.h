/*
 * A session's parts and settings as a world file that people can read: one line a part, with all
 * that was set since.  Faults, failovers and the clock are not in it.
 */
#ifndef LAB_WORLD_EDIT_WORLD_WRITER_H
#define LAB_WORLD_EDIT_WORLD_WRITER_H

#include "lab/session/input_history.h"

/* Does this command make or change parts?  The others break, mend or ask them. */
bool command_builds(const struct command *command);

/* The lines of the file and what was typed for a variant, without a title.  `own` false: only what
 * the file and a shared run in it did.  The caller frees it. */
char *world_writer_write(struct session *session, uint32_t variant, bool own);

/* The same of a script and more lines, which need not be able to run one after the other: a `set`
 * goes into the line that makes its part.  The caller frees it. */
char *world_writer_fold(const char *script, const char *more);

/* A session that was put back to its start gets the commands again that built and set its parts.
 * `variant`: whose, when the fork is gone.  False: one of them needs a later moment. */
bool world_writer_again(struct session *session, const struct input_history *typed,
                        const char *variant);

#endif
