/*
 * What the stores have on their simulated disks, as files that real tools read: redis-check-rdb,
 * redis-check-aof, redis-server.
 */
#ifndef LAB_OUTPUT_EXPORT_DISK_FILES_H
#define LAB_OUTPUT_EXPORT_DISK_FILES_H

#include "lab/session/session_state.h"

/* FOLDER/NAME/dump.rdb and FOLDER/NAME/appendonlydir/... of each store that has files, of variants
 * FOLDER/VARIANT/NAME/...; all of them or none.  False with the error. */
bool disk_files_write(struct session *session, const char *folder, struct error *error);

bool act_files(struct session *session, struct call *call);

#endif
