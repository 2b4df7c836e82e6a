/* Gives tools the bytes of a text file or of one of Redis's data files. */
#ifndef SIM_SHELL_TOOLS_FILE_READ_H
#define SIM_SHELL_TOOLS_FILE_READ_H

#include "sim/redis/real_files.h"
#include "sim/shell_tools/file_tree.h"
#include "sim/shell_tools/internal.h"

struct tree_entry file_read_find(const struct shell_run *run, const char *name);
/* Returns why the user cannot read the entry, or NULL. */
const char *file_read_error(const struct shell_run *run, const struct tree_entry *entry);
/* Prints that reason as "TOOL: NAME: reason", and returns false if there is one. */
bool file_read_check(const struct shell_run *run, const struct tree_entry *entry, const char *name);
/* Passes the bytes to `sink`. Refuses the command and returns false if they are not simulated. */
bool file_read_bytes(const struct shell_run *run, const struct tree_entry *entry, byte_sink *sink,
                     void *user);

#endif
