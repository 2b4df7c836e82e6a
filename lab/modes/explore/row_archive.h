/* Keeps computed rows after their experiment is closed, so that no answer is computed twice. */
#ifndef LAB_MODES_EXPLORE_ROW_ARCHIVE_H
#define LAB_MODES_EXPLORE_ROW_ARCHIVE_H

#include "lab/modes/explore/rows.h"

/* All built-in answers fit together. Beyond that, a new row replaces the oldest. */
#define ROW_ARCHIVE_ROWS 512

/* A zeroed archive is empty. */
struct row_archive {
    struct archived_row {
        uint64_t key;
        struct explore_row *row;
    } entries[ROW_ARCHIVE_ROWS];
    int next_entry;
};

struct model;

/* Returns the archive that all screens share. Explore clears it when the program ends. */
struct row_archive *row_archive_of(const struct model *model);

/* Summarizes what decides a row besides its plan: the file, its system, numbers and seed. */
uint64_t row_archive_make_key(const struct experiment *experiment);

/* These two use `rows->archive`, which may be NULL. A stored row is either finished, or a search
 * between two of its trials. */
const struct explore_row *row_archive_find(const struct explore_rows *rows,
                                           const struct experiment_plan *plan);
void row_archive_store(const struct explore_rows *rows, const struct explore_row *row);

void row_archive_clear(struct row_archive *archive);

#endif
