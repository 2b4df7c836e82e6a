/* What the search has found so far, in words: for the screen and for --plain. */
#ifndef LAB_SCREENS_LIMIT_FINDINGS_H
#define LAB_SCREENS_LIMIT_FINDINGS_H

#include "lab/screens/limit/walk.h"
#include "lab/app/view/stage.h"

#define FINDINGS_MOST 8

struct findings {
    struct pair rows[FINDINGS_MOST]; /* the most telling first */
    int count;
};

/* "4,000 people" */
const char *findings_load(struct stage *stage, const struct walk *walk, uint64_t load);
/* "set chat maxThreads=400" */
const char *findings_changes(struct stage *stage, const struct limit_changes *changes);
const char *findings_goals(struct stage *stage, const struct walk *walk);
/* "p99 74 ms", or the goal that broke. */
const char *findings_judged(struct stage *stage, const struct walk *walk,
                            const struct goals_judged *judged);
const char *findings_answer(struct stage *stage, const struct walk *walk);
/* Who is nearest; NULL: nobody guessed, or there is no limit yet. */
const char *findings_nearest(struct stage *stage, const struct walk *walk);

/* How to guess; then the steps, the newest first; then the wall and the way back. */
void findings_take(struct stage *stage, const struct walk *walk, struct findings *findings);
void findings_tell(struct stage *stage, const struct walk *walk, struct text *to);

#endif
