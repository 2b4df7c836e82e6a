/*
 * Exports a Redis server's files in Redis 7.0's exact formats, for programs outside the simulation.
 *
 * The contents are what a process on the server's machine would read now. That includes data that
 * is only in the page cache or, after a power cut, only what had reached the disk. If the simulated
 * file ends in the middle of a command or is corrupt, so is the exported one.
 */
#ifndef SIM_REDIS_REAL_FILES_H
#define SIM_REDIS_REAL_FILES_H

#include "sim/engine/world.h"

/* Iterates over the files that Redis would read at startup. Start with 0, which is also returned
 * at the end. Files that a child process has not finished are skipped. */
uint32_t real_file_next(const struct world *world, uint32_t redis_id, uint32_t file);
/* Appends the path relative to the server's directory, such as dump.rdb or
 * appendonlydir/appendonly.aof.manifest. */
void real_file_append_path(struct text *text, const struct world *world, uint32_t file);

typedef void byte_sink(void *user, const char *bytes, size_t count);

/* Passes the file's contents to `sink` in pieces. `date_ms` is the Unix time of simulated time
 * 0, so a key with ten seconds left expires ten seconds after date_ms + now. The world is left
 * exactly as it was. Returns false if the region has no room for the file's keys. */
bool real_file_write(struct world *world, uint32_t file, uint64_t date_ms, byte_sink *sink,
                     void *user);

/* Does the same for a shell tool. The file may be a copy on any host, and its bytes depend only on
 * its data, so that every copy has the same checksum at any time. */
bool real_file_read(struct world *world, uint32_t file, byte_sink *sink, void *user);

struct snapshot_counts {
    uint64_t expires, expired; /* The keys with a TTL, and those whose TTL has passed. */
};
struct snapshot_counts real_file_count_keys(struct world *world, uint32_t file);

#endif
