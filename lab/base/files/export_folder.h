/*
 * Writes an export folder as a unit, without overwriting files that the program did not create.
 *
 * Files are written to a `.part` subfolder and moved into place at the end. A README marks the
 * folder as created by this program, so the next export may replace its contents.
 */
#ifndef LAB_BASE_FILES_EXPORT_FOLDER_H
#define LAB_BASE_FILES_EXPORT_FOLDER_H

#include <stdio.h>

#include "sim/engine/error.h"

struct folder {
    char path[2048];
    char staging_path[2056];
    bool created; /* The folder did not exist before folder_open. */
};

/* Checks whether an export may be written to `path`, without leaving any changes. Returns false
 * and sets `error` if not. */
bool folder_can_export(const char *path, struct error *error);
bool folder_open(struct folder *folder, const char *path, struct error *error);
/* Creates a file in the folder, along with any missing parent folders. Returns NULL and sets
 * errno on failure. */
FILE *folder_create_file(const struct folder *folder, const char *path);
/* Moves the files into place if `written` is true, and discards them otherwise. Returns whether
 * the files are in place. Sets `error` only if `written` is true and the move fails. */
bool folder_close(struct folder *folder, bool written, struct error *error);

#endif
