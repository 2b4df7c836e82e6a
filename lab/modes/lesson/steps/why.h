/* Declares the Why step. Its first page shows the cause, and the pages after it have the detail. */
#ifndef LAB_MODES_LESSON_STEPS_WHY_H
#define LAB_MODES_LESSON_STEPS_WHY_H

#include "lab/modes/lesson/steps/callouts.h"
#include "lab/modes/lesson/steps/charts.h"
#include "lab/modes/lesson/steps/pager.h"

/* The contents of the first page. A section with 0 rows is omitted. */
struct why_page {
    struct frame_context *context;
    uint32_t part; /* The part of the Why step to show. */
    struct lesson_callout lines[LESSON_CALLOUTS];
    struct picture_callout callouts[LESSON_CALLOUTS];
    int callout_count;
    unsigned side_mask; /* The sides that the callouts name, or LESSON_ALL_SIDES. */
    const struct race_replay *collision; /* It replaces the picture, or is NULL. */
    const char *cause, *sentence, *concept;
    const struct annotation *chart;
    struct lesson_chart plot; /* What `chart` draws. */
    struct rect picture;      /* The area that the picture may use. */
    struct callout_layout callout_layout;
    int sentence_rows, chart_rows, concept_rows;
    int spare_rows;
    bool omits_concept_gap;
};

/* Draws the header, and returns the area between it and the buttons. */
struct rect why_header(const struct model *model, struct canvas *canvas);

/* --- why_page.c ------------------------------------------------------------------------------- */

/* Fills the frame context and plans the first page for this area. */
void why_page_plan(struct why_page *page, struct frame_context *frame, const struct model *model,
                   const struct canvas *canvas, struct rect area);
/* Draws the first page, and returns the row below the last row used. */
int why_page_draw(const struct why_page *page, struct canvas *canvas, struct rect area);

/* --- why_detail.c ----------------------------------------------------------------------------- */

/* Lays out everything else, and returns the number of its pages. */
int why_detail_lay_out(struct pager pager, const struct why_page *page);

#endif
