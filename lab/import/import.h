/*
 * outage import: a configuration file of a real system becomes a world.
 */
#ifndef LAB_IMPORT_IMPORT_H
#define LAB_IMPORT_IMPORT_H

#include "lab/cli/batch.h"

/* Its own words (argv[0] is the subcommand's name); the exit status. */
int import_command(int argc, char **argv, enum language language);

#endif
