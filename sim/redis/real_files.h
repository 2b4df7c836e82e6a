/*
 * The files of a store as Redis 7.0 writes them, byte by byte: for programs outside of the world.
 *
 * They are what a process on the store's machine would read now: also what only the page cache has;
 * after a power cut what the disk had.  Where the simulated file ends in the middle of a command or
 * is damaged, so are they.
 */
#ifndef SIM_REDIS_REAL_FILES_H
#define SIM_REDIS_REAL_FILES_H

#include "sim/engine/world.h"

/* The store's next file that a start of Redis would read; begin with 0, 0 ends.  Files that a child
 * has not finished are left out. */
uint32_t real_file_next(const struct world *world, uint32_t store, uint32_t file);
/* Below the store's folder: dump.rdb, appendonlydir/appendonly.aof.manifest. */
void real_file_add_path(struct text *text, const struct world *world, uint32_t file);

typedef void take_bytes(void *user, const char *bytes, size_t count);

/* Gives all bytes of a file, in pieces.  date_ms: since 1970, when the simulated clock stood at 0.
 * A key that goes in ten seconds of simulated time goes ten seconds after date_ms + now.  The world
 * stays as it is, byte by byte.  False: it has no room for the keys of the file. */
bool real_file_write(struct world *world, uint32_t file, uint64_t date_ms, take_bytes *take,
                     void *user);

#endif
