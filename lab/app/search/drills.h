/* Decides whether a query asks for a drill. */
#ifndef LAB_APP_SEARCH_DRILLS_H
#define LAB_APP_SEARCH_DRILLS_H

#include "lab/app/open/home_drills.h"
#include "lab/app/search/cues.h"

enum drill_match {
    DRILL_MATCH_NONE,
    DRILL_MATCH_SUBJECT, /* "Sentinel" */
    DRILL_MATCH_JOB      /* "set up Sentinel" */
};

enum drill_match search_match_drill(const struct drill_listing *drill,
                                    const struct cue_text *query);

#endif
