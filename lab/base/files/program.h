/*
 * Information about the running program that comes from the operating system. program_linux.c and
 * program_mac.c implement it.
 */
#ifndef LAB_BASE_FILES_PROGRAM_H
#define LAB_BASE_FILES_PROGRAM_H

#include <stddef.h>
#include <stdint.h>

/* Writes the path of the executable, with symbolic links resolved, or "" if it is unknown. */
void program_path(char *path, size_t bytes);

/* Returns the command name as it was typed, such as `./play`. */
const char *program_invoked_name(void);

/* Returns the number of cores that the process may use, which is at least 1. */
uint32_t program_cores(void);

#endif
