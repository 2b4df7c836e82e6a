/*
 * The main number of a world that no lesson asks about: what its last fault cost, else what tells
 * most of the chosen part.  It has a question, and a bar of the whole that it is a part of.
 */
#ifndef LAB_APP_VIEW_MEASURE_H
#define LAB_APP_VIEW_MEASURE_H

#include "lab/tui/widgets/table.h"
#include "lab/app/view/stage.h"

/* From MEASURE_QUEUED on something is wrong: the worse, the later. */
enum measure_kind {
    MEASURE_ANSWERS,
    MEASURE_CONNECTED,
    MEASURE_RISK,
    MEASURE_QUEUED,
    MEASURE_WAITING,
    MEASURE_OUTSIDE,
    MEASURE_FAILED,
    MEASURE_TWICE,
    MEASURE_MISSED,
    MEASURE_LOST
};

struct measure {
    const char *question;
    int64_t number; /* or NOT_COUNTED */
    struct answer answer;
    struct meter meter;
    struct phrase legend[METER_SPANS]; /* what each span is, with its number */
    int spans;
};

/* The same for both of two cases.  It tells the stage what LOST counts. */
enum measure_kind measure_choose(struct stage *stage);
void measure_take(struct stage *stage, unsigned side, enum measure_kind kind,
                  struct measure *measure);
/* Its bar, and below that the words for it. */
void measure_bar_draw(struct canvas *canvas, const void *what); /* struct measure */

#endif
