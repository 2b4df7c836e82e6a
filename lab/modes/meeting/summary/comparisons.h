/*
 * The Explore tables that a group ran in a meeting. They are stored as text, because the experiment
 * may have changed by the time that someone reads the notes.
 */
#ifndef LAB_MODES_MEETING_SUMMARY_COMPARISONS_H
#define LAB_MODES_MEETING_SUMMARY_COMPARISONS_H

#include "lab/progress/progress.h"

#define COMPARISONS_MAX 32 /* The maximum for each question of a meeting. */

struct comparison {
    char heading[LANGUAGES][512]; /* The compared setting, the other settings and the faults. */
    char table[LANGUAGES][1536];
    char link[1024]; /* A URL if `is_url`, and otherwise a shell command. */
    bool is_url;
    int row_count;
};

/* Replaces the attempt's comparison with this index. */
bool comparison_store(struct progress *progress, const struct saved_attempt *attempt,
                      uint32_t index, const struct comparison *comparison, uint64_t now_ms);
/* Returns false if the attempt has no comparison with this index. The indexes have no gaps. */
bool comparison_load(struct progress *progress, const struct saved_attempt *attempt, uint32_t index,
                     struct comparison *comparison);

#endif
