/* Declares `outage serve`. */
#ifndef LAB_TOOLS_SERVE_SCREEN_COMMAND_H
#define LAB_TOOLS_SERVE_SCREEN_COMMAND_H

#include "lab/cli/launch.h"

/* Serves a world on real ports, with a screen or in plain-text mode. */
int lab_serve_command(int argc, char **argv, const struct launcher *launcher);

#endif
