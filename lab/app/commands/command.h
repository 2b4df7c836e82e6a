/* Runs one command in the open world. */
#ifndef LAB_APP_COMMAND_H
#define LAB_APP_COMMAND_H

#include "lab/app/model/model.h"

/* Runs a line as if it were typed, and records it as the last command. Listeners may refuse it,
 * for example to protect the fault of an open question. On failure, returns false with the
 * reason in model->message. */
bool model_command(struct model *model, const char *line);

#endif
