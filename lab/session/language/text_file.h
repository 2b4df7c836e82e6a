/*
 * Text files as people save them: UTF-8 with or without a byte-order mark, and UTF-16, as Windows
 * writes it.
 */
#ifndef LAB_SESSION_LANGUAGE_TEXT_FILE_H
#define LAB_SESSION_LANGUAGE_TEXT_FILE_H

#include "sim/sim.h"

/* All of a file as UTF-8, `-` is standard input; a NUL that is not counted ends it, and the caller
 * frees it.  What is neither UTF-8 nor UTF-16 stays as it is.  NULL with the error when it cannot
 * be read or has more than 32 MiB; a shared run, which the lab wrote itself, may have 512. */
char *text_file_read(const char *path, size_t *bytes, struct error *error);

#endif
