/* A Redis server's redis.conf, which decides the settings of its next start. */
#ifndef SIM_REDIS_CONFIG_FILE_H
#define SIM_REDIS_CONFIG_FILE_H

#include "sim/redis/config_text.h"

/* Appends the file, and returns when it was last modified. */
uint64_t config_file_read(const struct world *world, uint32_t id, struct text *text);
/* Replaces the file unless `check` refuses a line. The running process is not affected. */
void config_file_write(struct world *world, uint32_t id, const char *text,
                       struct config_check *check);
/* Checks a text as config_file_write would, without saving it. */
void config_file_test(struct world *world, uint32_t id, const char *text,
                      struct config_check *check);
/* Appends the running value of a setting that config_fixed_value knows. */
void config_file_append_running(struct text *text, const struct world *world, uint32_t id,
                                const char *name);
/* Returns whether the file has a `dir` line, without which Redis does not find its data. */
bool config_file_has_directory(const struct world *world, uint32_t id);
/* Returns whether the file has the running `dir`, `dbfilename` and `protected-mode`. */
bool config_file_matches_startup(const struct world *world, uint32_t id);
/* Returns whether protected mode makes the server close connections from this machine. */
bool config_file_denies_machine(const struct world *world, uint32_t id, uint32_t machine);
/* Updates the lines of the parameters that the lab's `set` has changed. */
void config_file_was_set(struct world *world, uint32_t id, const bool *given);

/* Returns false if the next start will fail because of the file. */
bool config_file_is_valid(const struct world *world, uint32_t id);
uint64_t config_file_value(const struct world *world, uint32_t id, unsigned parameter);
/* Returns the server that the file's `replicaof` names, or 0. */
uint32_t config_file_master(const struct world *world, uint32_t id);

#endif
