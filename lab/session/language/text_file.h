/*
 * Reads text files in the encodings that editors save: UTF-8 with or without a byte-order mark, and
 * UTF-16 with one.
 */
#ifndef LAB_SESSION_LANGUAGE_TEXT_FILE_H
#define LAB_SESSION_LANGUAGE_TEXT_FILE_H

#include "sim/sim.h"

/* Reads a whole file as UTF-8, where `-` means standard input. The result is NUL-terminated,
 * *bytes excludes the NUL, and the caller frees it. Content that is neither UTF-8 nor UTF-16 is
 * not converted. Returns NULL and sets the error if the file cannot be read, contains a NUL byte or
 * exceeds 32 MiB, or 512 MiB for a shared run written by the lab. */
char *text_file_read(const char *path, size_t *bytes, struct error *error);
/* Likewise, but leaves any NUL bytes to the caller. */
char *text_file_read_with_nuls(const char *path, size_t *bytes, struct error *error);
/* Returns whether text_file_read() found the file, but refused its content. */
bool text_file_was_refused(const struct error *error);
/* Returns false if the text contains a NUL byte, whose line and column the error then has. */
bool text_file_check_no_nul(const char *text, size_t bytes, struct error *error);

#endif
