/* A picture of the live screen draws one world; of two cases each gets a half of the screen. */
#ifndef LAB_APP_VIEW_PICTURE_H
#define LAB_APP_VIEW_PICTURE_H

#include "lab/app/view/frame_context.h"
#include "lab/tui/canvas/canvas.h"

/* The large number that runs towards the guesses. */
struct tally {
    bool known;
    int64_t number; /* In the question's unit. */
    /* What the number counts, with its unit: "orders at risk". If it is empty, the question's
     * `label=` or its unit is shown. If the number is not known, this says why. */
    const char *words;
    enum style style; /* Of the number and the bar. 0 is the style of healthy traffic. */
    bool provisional; /* It counts something else for now, so `words` wins over `label=`. */
};

static inline struct tally tally_none(const char *why)
{
    return (struct tally){.words = why};
}

struct picture {
    const char *name;
    void (*draw)(struct stage *stage, unsigned side, struct canvas *canvas);
    /* The number while it runs; false: the metric that answers the question is the number.  NULL:
     * it always is. */
    bool (*count)(struct stage *stage, unsigned side, struct tally *tally);
    const char *unit;   /* what LOST counts, where that is not the unit of the question */
    bool whole;         /* draws both cases by itself */
    bool machines;      /* calls stores by their machines, and so do the news beside it */
    unsigned records;   /* What must be recorded for it, such as RECORDS_WIRE. */
    bool has_time_axis; /* Explore draws no timeline below it. */
    /* How many items the learner can select in Explore (stage.selected). May be NULL. */
    unsigned (*count_items)(const struct stage *stage);
    /* The rows that a picture needs, if it cannot lose detail.  May be NULL. */
    int (*rows)(const struct stage *stage, int columns);
};

/* Draws stage->picture on the whole canvas.  Two cases get a half and a heading each. */
void picture_draw_stage(struct stage *stage, struct canvas *canvas);

#endif
