/* A scrolling page of steps to copy, which an answer and a drill's result both show. */
#ifndef LAB_APP_VIEW_ADVICE_PAGE_H
#define LAB_APP_VIEW_ADVICE_PAGE_H

#include "lab/advice/advice.h"
#include "lab/app/model/model.h"
#include "lab/base/words/words.h"
#include "lab/tui/ui/text.h"

struct advice_page {
    const struct advice *advice;
    int *selected_step; /* The screen stores it. It is in range unless there are no steps, or -1
                           while only the summary is open. */
    int32_t first_item; /* A click on a step is this SPOT_ITEM plus its index. */
    /* The first two stand above the steps, and the others below. Each may be NULL. */
    const char *heading, *caution, *conditions;
    const char *summary; /* Shell lines below the heading, which are not copied. May be NULL. */
    bool has_outline;    /* A list of the checklists and their steps precedes them. */
    const struct words *warnings; /* They come first, each after the label. */
    int warning_count;
    const char *warning_label;
    const struct words *notes;
    int note_count;
    /* Returns the page's place on the screen. It may draw what surrounds that place. */
    struct rect (*get_area)(const struct model *model, struct canvas *canvas);
};

/* Draws the page with its scroll marks, and returns its area. */
struct rect advice_page_draw(const struct advice_page *page, const struct model *model,
                             struct canvas *canvas);

enum advice_action {
    ADVICE_SELECT,        /* The argument is a step's index. */
    ADVICE_SELECT_NUMBER, /* The argument is a step's number in the present checklist. */
    ADVICE_SELECT_NEXT,
    ADVICE_MOVE, /* Scrolls by 1 or -1, but leaves a checklist's step once its end is in view. */
    ADVICE_COPY
};

/* A step that is selected scrolls into view. One that does not exist is ignored. */
void advice_page_act(const struct advice_page *page, struct model *model, enum advice_action action,
                     int argument);

#endif
