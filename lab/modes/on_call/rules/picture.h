/*
 * Describes an incident's picture, which shows what the learner knows: boxes in columns, with
 * arrows between them. lab/modes/on_call/console/incident_picture.h draws it.
 */
#ifndef LAB_MODES_ON_CALL_RULES_PICTURE_H
#define LAB_MODES_ON_CALL_RULES_PICTURE_H

#include <stdint.h>

#define INCIDENT_PICTURE_BOXES 24
#define INCIDENT_BOX_LINES     4

enum incident_tone {
    INCIDENT_TONE_UNKNOWN, /* For "not checked". */
    INCIDENT_TONE_NORMAL,
    INCIDENT_TONE_GOOD,
    INCIDENT_TONE_WARNING,
    INCIDENT_TONE_BAD
};

struct incident_box {
    char title[96];
    int column; /* From 0. The boxes of a column are stacked in the order of the list. */
    /* A bit for the index of each box whose arrow leads here. Only the arrows from the previous
     * column are drawn. */
    uint32_t callers;
    struct incident_box_line {
        enum incident_tone tone;
        char text[192];
    } lines[INCIDENT_BOX_LINES]; /* A low picture omits the last ones. An empty text ends them. */
};

struct incident_picture {
    struct incident_box boxes[INCIDENT_PICTURE_BOXES];
    int box_count;
};

#endif
