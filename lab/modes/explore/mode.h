/* The row of Try it and the topics in the table of modes. */
#ifndef LAB_MODES_EXPLORE_MODE_H
#define LAB_MODES_EXPLORE_MODE_H

#include "lab/app/model/mode.h"

extern const struct mode explore_mode;

/* Opens an experiment on the screen, as plain text or as a table. Without a name, lists the
 * experiments. */
int explore_command(int argc, char **argv, const struct launcher *launcher);

#endif
