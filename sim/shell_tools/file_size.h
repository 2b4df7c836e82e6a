/* The sizes and dates that ls, du and find show for the entries of the directory tree. */
#ifndef SIM_SHELL_TOOLS_FILE_SIZE_H
#define SIM_SHELL_TOOLS_FILE_SIZE_H

#include "sim/shell_tools/file_tree.h"
#include "sim/shell_tools/internal.h"

struct file_size file_size_of(const struct shell_run *run, const struct tree_entry *entry);
/* Looks up an operand. Other programs' directories are not simulated, so /var/lib/postgresql and
 * the like all stand for /var/lib. */
struct tree_entry file_size_find(const struct shell_run *run, const char *path);

#endif
