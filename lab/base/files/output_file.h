/*
 * Output files: complete, or as they were before.
 *
 * A file is written beside its place and moved there when it is kept.  Until then, after an error,
 * Ctrl-C or SIGTERM, the place holds what it held.  Devices and pipes are written to at once.
 */
#ifndef LAB_BASE_FILES_OUTPUT_FILE_H
#define LAB_BASE_FILES_OUTPUT_FILE_H

#include <stdio.h>
#include <sys/stat.h>

#include "sim/engine/error.h"

struct output_file {
    FILE *stream;
    bool own; /* a file of its own: it can be read, and cut, until it is kept.  A pipe cannot */
    /* The rest is for the module. */
    char *path, *place; /* as it was named; behind symbolic links */
    char *part;         /* beside its place; NULL: a device, or a place that is copied to */
    struct stat folder; /* of the place */
    struct output_file *next;
};

/* Opens `path`: a file, a device, a FIFO, /dev/stdout, /dev/fd/N.  Refused with the error: what
 * cannot be written, `input` (what the program reads; `-` standard input, NULL nothing) under any
 * name, and a file that another open output writes. */
struct output_file *output_file_open(const char *path, const char *input, struct error *error);

/* The same, and refuses what is there already. */
struct output_file *output_file_new(const char *path, struct error *error);

/* Closes it: the file is complete at its place.  False with the error: not all was written, and the
 * place holds what it held. */
bool output_file_keep(struct output_file *output, struct error *error);

/* Closes it: as if it had never been opened.  NULL is allowed. */
void output_file_drop(struct output_file *output);

/* Removes what is half written; only for a signal handler that ends the program. */
void output_files_remove(void);

#endif
