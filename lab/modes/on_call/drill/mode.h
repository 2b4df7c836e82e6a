/* The row of the drills and the six incidents in the table of modes. */
#ifndef LAB_MODES_ON_CALL_DRILL_MODE_H
#define LAB_MODES_ON_CALL_DRILL_MODE_H

#include "lab/app/model/mode.h"

extern const struct mode drill_mode;

/* Plays a drill. Without a name, lists the drills. */
int drill_command(int argc, char **argv, const struct launcher *launcher);

#endif
