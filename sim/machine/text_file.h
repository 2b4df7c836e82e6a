/*
 * Text files on a machine's disk.  Any text can be saved, and a program checks it when it reads it.
 *
 * A text file is an ordinary file that has a path and keeps its bytes, so the file tools need no
 * special case for it.  Saving is atomic and durable, like an editor's fsync and rename.
 */
#ifndef SIM_MACHINE_TEXT_FILE_H
#define SIM_MACHINE_TEXT_FILE_H

#include "sim/machine/machine.h"

#define TEXT_FILE_BYTES_MAX   8000u
#define OUTPUT_FILE_BYTES_MAX 32000u /* Only text_file_append makes a file this long. */

/* The values of `format` in struct file_attributes. */
enum data_format {
    DATA_OTHER, /* The file belongs to another program, so it can only be listed. */
    DATA_FOLDER,
    DATA_RDB,
    DATA_AOF_BASE,
    DATA_AOF_INCR,
    DATA_MANIFEST,
    DATA_TEXT,
    DATA_LINK /* A symbolic link, whose contents are the path of its target. */
};

/* Returns the attributes with which root creates a text file, a link or a directory. */
static inline struct file_attributes text_file_attributes(enum data_format format)
{
    if (format == DATA_LINK)
        return (struct file_attributes){.format = DATA_LINK, .mode = 0777};
    return (struct file_attributes){.format = (uint16_t)format,
                                    .mode = format == DATA_FOLDER ? 0755 : 0644};
}

/* Appends the components of a path to an absolute one, and applies each `.` and `..`. */
void file_path_append(struct text *text, const char *path);
/* Finds a file that stores this path, or returns 0. */
uint32_t file_find_path(const struct world *world, uint32_t machine, const char *path);
/* Creates an empty text file or directory for root at a free path.  Returns 0 if the world is
 * full. */
uint32_t text_file_create(struct world *world, uint32_t machine, const char *path,
                          enum data_format format);
/* Returns the contents, which may lack a final NUL, and sets *bytes to their length. */
const char *text_file_contents(const struct world *world, uint32_t file, size_t *bytes);
/* Replaces the contents with at most TEXT_FILE_BYTES_MAX bytes.  An error changes nothing. */
enum file_error text_file_write(struct world *world, uint32_t file, const char *contents);
/* Appends to the contents, up to OUTPUT_FILE_BYTES_MAX bytes.  An error changes nothing. */
enum file_error text_file_append(struct world *world, uint32_t file, const char *more);

#endif
