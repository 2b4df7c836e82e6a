/* Pages of text and drawings, for the Why step. */
#ifndef LAB_SCREENS_LESSON_STEPS_PAGER_H
#define LAB_SCREENS_LESSON_STEPS_PAGER_H

#include "lab/app/view/frame_context.h"
#include "lab/tui/ui/text.h"

/* Lays blocks out over pages, and draws those of one page. */
struct pager {
    struct stage *stage;
    struct canvas *canvas;
    struct rect area;
    int shown;     /* the page that is drawn, or -1 to count the pages */
    int page, row; /* where the next block goes */
};

struct paragraph_style {
    enum style style;
    const char *prefix; /* before the first line, or before each if `repeats` */
    bool repeats;
    bool close; /* No blank line goes before it. */
};

void pager_break(struct pager *pager);
/* Takes rows after a gap, on a new page if necessary.  Returns whether they are to be drawn. */
bool pager_place(struct pager *pager, int gap, int rows, struct rect *area);
int pager_text_rows(const struct pager *pager, int indent, const char *text);
/* A paragraph is split only if it is longer than a page. */
void pager_text(struct pager *pager, const char *text, struct paragraph_style how);

#endif
