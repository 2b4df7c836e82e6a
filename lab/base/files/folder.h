/*
 * A folder of files that the program made: there whole or not at all, and never in the place of
 * what somebody else put there.
 *
 * Files are written into a folder `.part` inside of it and take their places at its end.  A README
 * says that all of it is the program's, so the next export may replace it.
 */
#ifndef LAB_BASE_FILES_FOLDER_H
#define LAB_BASE_FILES_FOLDER_H

#include <stdio.h>

#include "sim/engine/error.h"

struct folder {
    char path[2048];
    char part[2056];
    bool made; /* it was not there before */
};

/* Says whether an export may go there, and changes nothing.  False with the error. */
bool folder_is_free(const char *path, struct error *error);
bool folder_open(struct folder *folder, const char *path, struct error *error);
/* A new file below it; folders on the way are made.  NULL: errno. */
FILE *folder_file(const struct folder *folder, const char *path);
/* All of it takes its place; `written` false: all of it goes.  False when it is not there now; with
 * an error only when it was written. */
bool folder_close(struct folder *folder, bool written, struct error *error);

#endif
