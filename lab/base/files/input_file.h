/*
 * Files that a person names to be read: worlds, lessons, configuration.
 */
#ifndef LAB_BASE_FILES_INPUT_FILE_H
#define LAB_BASE_FILES_INPUT_FILE_H

#include <stddef.h>

/* All bytes of a file, with a NUL behind them; `-` is standard input.  NULL with errno: it cannot
 * be read, it is a folder (EISDIR), it is a FIFO into which nobody writes (ETIMEDOUT), or
 * it has more bytes than `most` says for its beginning (EFBIG; *bytes is that limit).
 *
 * Three NUL bytes in a row stand in no text, of UTF-16 neither: the reading ends soon after them,
 * for a device may never end. */
char *input_file_read(const char *path, size_t (*most)(const char *beginning), size_t *bytes);

#endif
