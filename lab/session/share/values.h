/* Masks an app's data in Redis commands, and runs a session again with the masked commands. */
#ifndef LAB_SESSION_SHARE_VALUES_H
#define LAB_SESSION_SHARE_VALUES_H

#include "lab/session/session.h"
#include "lab/session/share/placeholders.h"

/* Masks a request in place. Its arguments are packed (sim/net/redis_string.h). */
void mask_request(struct placeholders *table, char *packed_args, uint32_t bytes);
/* Masks a `tell` to a Redis in a line of a shared run, because the user may have typed one of the
 * app's keys. Returns false if the line has none. */
bool mask_tell(struct placeholders *table, const struct world *world, struct command *line);

/* --- sharing.c --- */

/* Returns the session from which files and links are written. If an app has sent requests and
 * `no_values` is set, that is a masked replay, which the caller closes. Otherwise it is `session`
 * itself. Returns NULL on failure. */
struct session *session_for_export(struct session *session, bool no_values, struct error *error);
/* Appends a sentence that says what happens to the app's data, unless there is none. */
void session_append_values_note(struct text *text, const struct session *session, bool no_values);
/* Prints that sentence if the command was typed. */
struct call;
void session_say_values_note(struct session *session, const struct call *call, bool no_values);

#endif
