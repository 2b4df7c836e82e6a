/*
 * Keeps a command line working if its options name something that was removed from a lesson's
 * world, by falling back to the earlier version of that world.
 */
#ifndef LAB_CLI_EARLIER_WORLD_H
#define LAB_CLI_EARLIER_WORLD_H

#include "sim/engine/language.h"

struct option;

/* `argv` has been parsed with these getopt options already, and `file_index` is the index of its
 * world. If only the lesson's earlier world has the names in the options, this prints a notice,
 * and points `argv[file_index]` to that world's name in static memory. */
void earlier_world_substitute(int argc, char **argv, int file_index, const struct option *options,
                              enum language language);

#endif
