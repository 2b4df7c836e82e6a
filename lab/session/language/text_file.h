/*
 * Reads text files in the encodings that editors save: UTF-8 with or without a byte-order mark, and
 * UTF-16 as Windows writes it.
 */
#ifndef LAB_SESSION_LANGUAGE_TEXT_FILE_H
#define LAB_SESSION_LANGUAGE_TEXT_FILE_H

#include "sim/sim.h"

/* Reads a whole file as UTF-8, where `-` means standard input. The result is NUL-terminated,
 * *bytes excludes the NUL, and the caller frees it. Content that is neither UTF-8 nor UTF-16 is
 * not converted. Returns NULL and sets the error if the file cannot be read or exceeds 32 MiB,
 * or 512 MiB for a shared run written by the lab. */
char *text_file_read(const char *path, size_t *bytes, struct error *error);

#endif
