/*
 * Gives Redis's data files their paths, owners and modes, so that a user can copy and move them.
 *
 * Redis finds a file by its owner and name. Putting a file at a path that Redis opens gives it that
 * owner and name, and a file anywhere else only stores its path. A directory is an empty file.
 * Redis's own two directories are implied until a shell command needs to store them.
 */
#ifndef SIM_REDIS_PERSISTENCE_DATA_FILES_H
#define SIM_REDIS_PERSISTENCE_DATA_FILES_H

#include "sim/machine/text_file.h"

#define FILE_PATH_BYTES 160
/* These are the `name` of each of Redis's directories. */
#define DATA_DIRECTORY "."
#define AOF_DIRECTORY  "appendonlydir"

#define REDIS_DIRECTORY_ATTRIBUTES                                                                 \
    ((struct file_attributes){DATA_FOLDER, 0, 0750, FILE_USER_REDIS, FILE_USER_REDIS})

/* Iterates over a machine's Redis servers. Start with 0, which is also returned at the end. */
uint32_t store_next_on_machine(const struct world *world, uint32_t machine, uint32_t id);
/* Appends /var/lib/redis for a machine's first server, and /var/lib/redis-NAME for the others. */
void store_append_home(struct text *text, const struct world *world, uint32_t id);
/* Appends the `dir` of the last start. */
void store_append_directory(struct text *text, const struct world *world, uint32_t id);
const char *store_dump_name(const struct world *world, uint32_t id);
/* Applies `dir` and `dbfilename` at startup. All files keep their paths, so Redis finds others. */
void store_set_data_paths(struct world *world, uint32_t id, const char *directory,
                          const char *dump_name);
/* Debian's unit has ProtectSystem=strict, so Redis can write only below its home. */
bool store_directory_is_read_only(const struct world *world, uint32_t id);
bool store_has_aof_files(const struct world *world, uint32_t id);
/* Stores the server's implied directories, so that they outlive their files and can change. */
void store_keep_directories(struct world *world, uint32_t id);

void file_append_path(struct text *text, const struct world *world, uint32_t file);
struct file_attributes data_file_attributes(const struct world *world, uint32_t file);
/* Returns false if Redis would open this path and expect another format. */
bool data_path_accepts(const struct world *world, uint32_t machine, const char *path,
                       enum data_format format);
/* Returns the server that is appending to the file, which may have been moved since, or 0. */
uint32_t data_file_find_writer(const struct world *world, uint32_t file);
/* Returns true while Redis is loading the file, or is about to rename it. */
bool data_file_is_busy(const struct world *world, uint32_t file);
/* Returns false if an open AOF would get a name under which a server may replace or delete it. */
bool data_file_may_move(const struct world *world, uint32_t file, const char *path);
/* Moves the file to an absolute path on its machine, which must be free. */
void data_file_link(struct world *world, uint32_t file, const char *path);
/* Removes the file. If it is an open AOF, Redis keeps writing to it, and it keeps its disk space
 * until store_close_unlinked finds it closed. */
void data_file_unlink(struct world *world, uint32_t file);
void store_close_unlinked(struct world *world, uint32_t id);
/* Call this after replacing the file's bytes. */
void data_file_overwritten(struct world *world, uint32_t file);

/* `access` is a combination of enum file_access, and the server runs as the user redis. */
bool redis_may_access(const struct world *world, uint32_t file, unsigned access);
bool store_may_use_directory(const struct world *world, uint32_t id, const char *name,
                             unsigned access);
/* These return false, and log the reason, if the server may not create its next file. */
bool store_check_temp_file(struct world *world, uint32_t id, const char *name);
bool aof_check_directory(struct world *world, uint32_t id);
/* Reads the manifest into the process at startup. */
void aof_read_manifest(struct world *world, uint32_t id);

/* Returns true if the server is free to start a snapshot now. */
bool store_can_fork(const struct world *world, uint32_t id);

/* Describes a complete, undamaged RDB snapshot. `file` is 0 if there is none. */
struct snapshot_summary {
    uint32_t file;
    uint64_t keys;
};
struct snapshot_summary file_snapshot_summary(const struct world *world, uint32_t file);
struct snapshot_summary store_dump_summary(const struct world *world, uint32_t id);
/* Returns the snapshot with the most keys anywhere on the machine. */
struct snapshot_summary machine_best_snapshot(const struct world *world, uint32_t machine);

#endif
