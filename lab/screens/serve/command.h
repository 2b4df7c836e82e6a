/* Declares `outage serve`. */
#ifndef LAB_SCREENS_SERVE_COMMAND_H
#define LAB_SCREENS_SERVE_COMMAND_H

#include "lab/cli/launch.h"

/* Serves a world on real ports, with a screen or in plain-text mode. */
int lab_serve_command(int argc, char **argv, const struct launcher *launcher);

#endif
