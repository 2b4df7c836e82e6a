/* sentinel.conf, in which a Sentinel keeps both its settings and what it has discovered. */
#ifndef SIM_SENTINEL_SENTINEL_CONF_H
#define SIM_SENTINEL_SENTINEL_CONF_H

#include "sim/redis/config_text.h"

#define SENTINEL_CONF_PATH "/etc/redis/sentinel.conf"

/* Appends the file, and returns when it was last modified. */
uint64_t sentinel_conf_read(const struct world *world, uint32_t id, struct text *text);
/* Replaces the file unless `check` refuses a line. The running process is not affected. */
void sentinel_conf_write(struct world *world, uint32_t id, const char *text,
                         struct config_check *check);
/* Checks a text as sentinel_conf_write would, without saving it. */
struct config_check sentinel_conf_test(const struct world *world, uint32_t id, const char *text);
struct config_inode *sentinel_conf_inode(const struct world *world, uint32_t id);
/* Returns false if the next start will fail because of the file. */
bool sentinel_conf_is_valid(const struct world *world, uint32_t id);
/* Applies an edited file at startup. Returns false, and logs why, if the process must exit. */
bool sentinel_conf_load(struct world *world, uint32_t id);
/* Writes the state over the file's `sentinel` lines, edited or not (sentinelFlushConfig). */
void sentinel_conf_flush(struct world *world, uint32_t id);
/* The lab's `set` rewrites the file as SENTINEL SET does. */
void sentinel_conf_was_set(struct world *world, uint32_t id, const bool *given);
void sentinel_conf_forget(struct world *world, uint32_t id); /* Frees the edited text. */

#endif
