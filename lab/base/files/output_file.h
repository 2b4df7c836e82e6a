/*
 * Writes output files atomically.
 *
 * Data goes to a temporary file beside the destination, which is renamed on commit. Until then, the
 * destination is unchanged, even after an error, Ctrl-C or SIGTERM. Devices and pipes are written
 * directly.
 */
#ifndef LAB_BASE_FILES_OUTPUT_FILE_H
#define LAB_BASE_FILES_OUTPUT_FILE_H

#include <stdio.h>
#include <sys/stat.h>

#include "sim/engine/error.h"

struct output_file {
    FILE *stream;
    /* The stream is a private temporary file, so unlike a pipe, it can be read and truncated
     * before the commit. */
    bool own;
    /* The remaining members are private. */
    /* `path` is as given, and `destination` is the path after following symbolic links. */
    char *path, *destination;
    /* The temporary file beside the destination. NULL for a device, or if the data will be
     * copied. */
    char *temp_path;
    struct stat folder; /* The destination's parent folder. */
    struct output_file *next;
};

/* Opens `path`, which may be a file, a device, a FIFO, /dev/stdout or /dev/fd/N. Returns NULL
 * and sets `error` if the path is not writable, is the same file as `input` under any name, or
 * is being written by another open output. `input` is the file that the program reads: `-` for
 * standard input, or NULL for none. */
struct output_file *output_file_open(const char *path, const char *input, struct error *error);

/* Like output_file_open, but fails if the file already exists. */
struct output_file *output_file_new(const char *path, struct error *error);

/* Commits the file to its destination and closes it. Returns false and sets `error` if not
 * everything could be written. */
bool output_file_commit(struct output_file *output, struct error *error);

/* Closes the file and discards its data. `output` may be NULL. */
void output_file_discard(struct output_file *output);

/* Removes all temporary files. Only a signal handler that ends the program may call this. */
void output_files_remove(void);

#endif
