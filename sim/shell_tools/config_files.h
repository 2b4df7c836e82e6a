/* The files of a machine that can be edited: redis.conf, sentinel.conf and text files. */
#ifndef SIM_SHELL_TOOLS_CONFIG_FILES_H
#define SIM_SHELL_TOOLS_CONFIG_FILES_H

#include "sim/redis/config_inode.h"
#include "sim/redis/config_text.h"

/* Returns the path of a component's file, or "" if it has none. */
const char *config_files_path(const struct world *world, uint32_t id);
/* Returns the component that reads this file, or 0. */
uint32_t config_files_find(const struct world *world, uint32_t machine, const char *path);
/* Appends the component's file, and returns when it was last modified. */
uint64_t config_files_read(const struct world *world, uint32_t id, struct text *text);

struct config_inode *config_files_inode(const struct world *world, uint32_t id);
/* Returns false, with an error, if the component's file cannot hold this text. */
bool config_files_accepts(struct world *world, uint32_t id, const struct text *text,
                          struct error *error);

/* Redis and Sentinel keep their files in their own state. While a file tool runs, those at or below
 * `path` are ordinary files on the disk, and config_files_collect takes back whatever is there. */
void config_files_expose(struct world *world, uint32_t machine, const char *path);
void config_files_collect(struct world *world);

/* A world may put scripts here as evidence, but nothing runs them. */
#define CRON_DAILY_DIRECTORY "/etc/cron.daily"

enum config_access { CONFIG_FILE_FIXED, CONFIG_FILE_NEW, CONFIG_FILE_EXISTS };
/* Returns whether an absolute path can be edited, and appends the file if it exists. */
enum config_access config_files_open(const struct world *world, uint32_t machine, const char *path,
                                     struct text *text);
/* Replaces or creates a file.  A text that was cut is refused as too large. */
bool config_files_save(struct world *world, uint32_t machine, const char *path,
                       const struct text *text, struct error *error);
/* Returns whether the file at this absolute path may hold OUTPUT_FILE_BYTES_MAX bytes, because no
 * program reads it. */
bool config_files_may_grow(const struct world *world, uint32_t machine, const char *path);
/* Creates the file's directory if that is /etc/default or directly below /opt, for `file`. */
void config_files_make_parent(struct world *world, uint32_t machine, const char *path);
/* Appends a command's word, in which \n ends a line, \t is a tab and \\ is a backslash. */
void config_files_unescape(struct text *text, const char *word);

#endif
