/*
 * Exports the files on the simulated disks of Redis servers as real files, which redis-check-rdb,
 * redis-check-aof and redis-server can read.
 */
#ifndef LAB_OUTPUT_EXPORT_DISK_FILES_H
#define LAB_OUTPUT_EXPORT_DISK_FILES_H

#include "lab/session/session_state.h"

/* Writes FOLDER/NAME/dump.rdb and FOLDER/NAME/appendonlydir/... for each Redis server that has
 * files, or FOLDER/VARIANT/NAME/... if there are variants. Either all files are written or none.
 * Returns false and sets `error` on failure. */
bool disk_files_write(struct session *session, const char *folder, bool no_values,
                      struct error *error);

bool act_files(struct session *session, struct call *call);

#endif
