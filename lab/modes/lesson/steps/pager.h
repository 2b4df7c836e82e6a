/* Lays out text and drawings over several pages, for the Why step. */
#ifndef LAB_MODES_LESSON_STEPS_PAGER_H
#define LAB_MODES_LESSON_STEPS_PAGER_H

#include "lab/app/view/frame_context.h"
#include "lab/tui/ui/text.h"

/* Places blocks on pages, and draws only the blocks of one page. */
struct pager {
    struct frame_context *context;
    struct canvas *canvas;
    struct rect area;
    int shown_page; /* The page to draw, or -1 to only count the pages. */
    int page, row;  /* The position of the next block. */
};

struct paragraph_style {
    enum style style;
    /* Drawn before the first line, or before every line if `repeats_prefix` is set. */
    const char *prefix;
    bool repeats_prefix;
    bool is_tight; /* Omit the blank line before the paragraph. */
};

void pager_break(struct pager *pager);
/* Reserves rows after a gap, on a new page if necessary. Returns whether they are on the page
 * that is being drawn. */
bool pager_place(struct pager *pager, int gap, int rows, struct rect *area);
int pager_text_rows(const struct pager *pager, int indent, const char *text);
/* A paragraph is split only if it is longer than a page. */
void pager_text(struct pager *pager, const char *text, struct paragraph_style format);

#endif
