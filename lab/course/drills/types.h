/*
 * A drill is guided, an incident or an advanced incident. This table says how each is offered.
 *
 * Code asks a table for the property that it means, and never compares types. The rules, the screen
 * and `--plain` each have a further table, which `id` indexes.
 */
#ifndef LAB_COURSE_DRILLS_TYPES_H
#define LAB_COURSE_DRILLS_TYPES_H

#include "lab/base/words/words.h"

enum drill_type_id { DRILL_TYPE_GUIDED, DRILL_TYPE_INCIDENT, DRILL_TYPE_ADVANCED, DRILL_TYPES };

/* The groups of the On call list, in its order. */
enum drill_group {
    DRILL_GROUP_INCIDENTS, /* `outage on-call` lists them, and they end the learning path. */
    DRILL_GROUP_JOBS,      /* `outage drill` lists them, and topics offer them. */
    DRILL_GROUPS
};

struct drill_type {
    enum drill_type_id id;
    enum drill_group group;
    /* Its captions report only symptoms, and search finds it only by its name or title. */
    bool hides_cause;
    struct words name;   /* In `outage list`. */
    struct words teaser; /* Styled text, with a %s for the goal. */
    struct words start_label;
    struct words link_note; /* It accompanies a copied link. */
};

extern const struct drill_type drill_types[DRILL_TYPES];

#endif
