/*
 * outage progress, outage retro: what main's table calls.
 */
#ifndef LAB_MAIN_PROGRESS_H
#define LAB_MAIN_PROGRESS_H

#include "lab/cli/batch.h"

/* Each gets its own words (argv[0] is the subcommand's name) and returns the exit status; retro's
 * is STATUS_FAILED when there is no such meeting. */
int progress_command(int argc, char **argv, enum language language);
/* `told`: the page is in this language; else in that of its meeting. */
int retro_command(int argc, char **argv, enum language language, bool told);

#endif
