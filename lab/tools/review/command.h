/* Declares the `outage review` subcommand. */
#ifndef LAB_TOOLS_REVIEW_COMMAND_H
#define LAB_TOOLS_REVIEW_COMMAND_H

#include "sim/engine/error.h"

/* argv[0] is the subcommand's name.  Returns the exit status. */
int review_command(int argc, char **argv, enum language language);

#endif
