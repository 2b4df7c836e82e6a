/* The configuration files of a machine that can be read and edited: redis.conf and sentinel.conf.
 */
#ifndef SIM_SHELL_TOOLS_CONFIG_FILES_H
#define SIM_SHELL_TOOLS_CONFIG_FILES_H

#include "sim/redis/config_text.h"

/* Returns the path of a component's file, or "" if it has none. */
const char *config_files_path(const struct world *world, uint32_t id);
/* Returns the component that reads this file, or 0. */
uint32_t config_files_find(const struct world *world, uint32_t machine, const char *path);
/* Appends the component's file, and returns when it was last modified. */
uint64_t config_files_read(const struct world *world, uint32_t id, struct text *text);

#endif
