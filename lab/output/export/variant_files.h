/* Keeps what each variant writes after a fork in a temporary file, until the run is over. */
#ifndef LAB_OUTPUT_EXPORT_VARIANT_FILES_H
#define LAB_OUTPUT_EXPORT_VARIANT_FILES_H

#include <stdio.h>

#include "lab/session/session.h"

struct variant_files {
    /* It has the only world, or what came before the fork. It is the output itself, or a temporary
     * file if a rewind may cut it. It is NULL once it is closed. */
    FILE *base;
    FILE *variants[VARIANTS_MAX];
    uint64_t before[VARIANTS_MAX]; /* The records that came before the variant's own file. */
    bool failed;                   /* A temporary file could not be made. */
};

/* Moves past one record, or returns false at the end of the file. */
typedef bool record_skipper(FILE *file);

/* Returns the file of a variant or of the base (-1), or NULL if it cannot be made. In both
 * functions, `records` is the number that the variant's world has produced so far. */
FILE *variant_files_get(struct variant_files *files, int variant, uint64_t records);
void variant_files_cut(struct variant_files *files, int variant, uint64_t records,
                       record_skipper *skip);
void variant_files_remove(struct variant_files *files, int variant); /* Later ones move up. */
bool variant_files_are_whole(const struct variant_files *files);
/* Closes every file but `output`. */
void variant_files_close(struct variant_files *files, const FILE *output);
void variant_file_copy(FILE *to, FILE *from);

#endif
