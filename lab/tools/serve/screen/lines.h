/*
 * Implements `outage serve --plain`, which serves a world on real ports and reads commands from
 * standard input.
 */
#ifndef LAB_TOOLS_SERVE_SCREEN_LINES_H
#define LAB_TOOLS_SERVE_SCREEN_LINES_H

#include "lab/app/model/screens.h"
#include "lab/tools/serve/serve.h"

/* `home` was typed. The ports are closed, and the following input lines have not been read. */
#define SERVED_HOME (-1)

/* Returns the exit status, or SERVED_HOME. */
int serve_plain(const struct screen *const *screens, const struct serve_arguments *arguments,
                enum language language);

#endif
