/* Explains a failed `nginx` command whose own message cannot show the cause. */
#ifndef LAB_SESSION_NGINX_NOTES_H
#define LAB_SESSION_NGINX_NOTES_H

#include "sim/sim.h"

/* If the command is `tell HOST nginx ...`, names the first invisible character in that host's
 * configuration. */
void nginx_notes_append(struct text *output, const struct world *world,
                        const struct command *command, enum language language);

#endif
