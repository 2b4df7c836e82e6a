/* Parses the options that are valid before and after every subcommand. */
#ifndef LAB_CLI_GLOBAL_OPTIONS_H
#define LAB_CLI_GLOBAL_OPTIONS_H

#include "lab/cli/launch.h"

/* Removes --lang, --theme, --plain, --ascii and --no-mouse from argv, and applies them. The locale
 * chooses the language unless --lang does. Returns false after reporting a bad value. */
bool global_options_take(int *argc, char **argv, struct lab_options *options);
/* `name` has no dashes. */
bool global_options_contain(const char *name);

#endif
