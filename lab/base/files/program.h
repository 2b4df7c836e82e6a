/*
 * What only the system knows of this program: program_linux.c and program_mac.c ask it.
 */
#ifndef LAB_BASE_FILES_PROGRAM_H
#define LAB_BASE_FILES_PROGRAM_H

#include <stddef.h>
#include <stdint.h>

/* Its file, without links; "": unknown. */
void program_path(char *path, size_t bytes);

/* The word that started it, as it was typed: `./play`. */
const char *program_called(void);

/* The cores that it may use; at least 1. */
uint32_t program_cores(void);

#endif
