/* The row of System design in the table of modes. */
#ifndef LAB_MODES_BRIEF_MODE_H
#define LAB_MODES_BRIEF_MODE_H

#include "lab/app/model/mode.h"

extern const struct mode brief_mode;

/* Shows a design brief on the screen or as plain text, or runs a design through its trials. */
int brief_command(int argc, char **argv, const struct launcher *launcher);

#endif
