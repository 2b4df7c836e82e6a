/*
 * Writes output files atomically.
 *
 * Data goes to a temporary file beside the destination, which is renamed on commit. Until then, the
 * destination is unchanged, even after an error, Ctrl-C or SIGTERM. Devices and pipes are written
 * directly. A destination that cannot be renamed over is overwritten in place, where SIGKILL or a
 * failing disk can leave it incomplete.
 */
#ifndef LAB_BASE_FILES_OUTPUT_FILE_H
#define LAB_BASE_FILES_OUTPUT_FILE_H

#include <stdio.h>
#include <sys/stat.h>

#include "lab/base/files/file_system.h"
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

/* The path of the copy that was kept of a replaced file, or "" if none was needed. */
struct output_backup {
    char path[FILE_SYSTEM_PATH_BYTES];
};

/* Like output_file_commit, but if the destination has content that does not start with `signature`,
 * it is first copied to NAME.bak, or to the first unused NAME.bak-N. If that fails, the destination
 * is not replaced. */
bool output_file_commit_with_backup(struct output_file *output, const char *signature,
                                    struct output_backup *backup, struct error *error);
void output_backup_append_notice(struct text *to, const struct output_backup *backup,
                                 enum language language);

/* Closes the file and discards its data. `output` may be NULL. */
void output_file_discard(struct output_file *output);

/* Removes all temporary files. Only a signal handler that ends the program may call this. */
void output_files_remove(void);

#endif
