/* Decides whether a query asks for a drill. */
#ifndef LAB_MODES_SEARCH_INDEX_DRILLS_H
#define LAB_MODES_SEARCH_INDEX_DRILLS_H

#include "lab/course/path/home_drills.h"
#include "lab/modes/search/index/cues.h"

enum drill_match {
    DRILL_MATCH_NONE,
    DRILL_MATCH_SUBJECT, /* "Sentinel" */
    DRILL_MATCH_JOB      /* "set up Sentinel" */
};

enum drill_match search_match_drill(const struct drill_listing *drill,
                                    const struct cue_text *query);

#endif
