/* Read-only access to the disk and to the built-in files (built_in.h). The disk takes precedence.
 */
#ifndef LAB_BASE_FILES_FILE_SYSTEM_H
#define LAB_BASE_FILES_FILE_SYSTEM_H

#include <stdint.h>
#include <stdio.h>

#define FILE_SYSTEM_PATH_BYTES 4096

enum file_type { FILE_TYPE_MISSING, FILE_TYPE_REGULAR, FILE_TYPE_FOLDER, FILE_TYPE_SPECIAL };
/* Follows symbolic links. For a missing file, errno has the reason. */
enum file_type file_type_of(const char *path);

/* This works like realpath. */
bool file_real_path(const char *path, char real[FILE_SYSTEM_PATH_BYTES]);

/* Returns the names in a folder without "." and "..", in byte order. The list is empty if the
 * folder cannot be read, and the caller frees it with folder_names_free. */
char **folder_names(const char *path, uint32_t *count);
void folder_names_free(char **names, uint32_t count);

#endif
