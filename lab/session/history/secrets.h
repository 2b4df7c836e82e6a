/* Masks the passwords that an app sends, so that they are never recorded. */
#ifndef LAB_SESSION_HISTORY_SECRETS_H
#define LAB_SESSION_HISTORY_SECRETS_H

#include "sim/client/external_app.h"

/* Replaces each password in the input with asterisks of the same length. Returns the buffer that
 * holds the new arguments, which the caller frees, or NULL if the command cannot contain a
 * password. */
char *secrets_hide(struct external_app_input *input);

#endif
