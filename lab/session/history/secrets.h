/* Passwords that an app sends: nothing that is kept may have them. */
#ifndef LAB_SESSION_HISTORY_SECRETS_H
#define LAB_SESSION_HISTORY_SECRETS_H

#include "sim/client/external_app.h"

/* Stars of the same length stand for them in what the app says.  Returns memory that holds the new
 * words, for free(); NULL: there was no password. */
char *secrets_hide(struct external_app_input *input);

#endif
