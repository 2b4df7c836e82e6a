/*
 * The lab as a program: the model in a terminal, or as lines.
 */
#ifndef LAB_MAIN_LAB_H
#define LAB_MAIN_LAB_H

#include "lab/cli/launch.h"

/* From now on --svg charts show the vitals and the parts of their worlds. */
void charts_show_worlds(void);

/* Runs the lab until it is left.  Returns the exit status. */
int lab_main(const struct lab_options *options);

#endif
