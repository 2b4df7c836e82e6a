/*
 * Draws a system by its hosts. A host is a band and a tier is a column, so a tier without a spare
 * has only one entry. The layout depends on the components but not on their state.
 */
#ifndef LAB_MODES_BRIEF_BANDS_H
#define LAB_MODES_BRIEF_BANDS_H

#include "lab/app/view/frame_context.h"
#include "lab/tui/ui/text.h"

struct bands_options {
    /* Returns the price to show beside a host, or NULL. May be NULL. */
    const char *(*price)(struct frame_context *frame, const struct part *host);
    /* Returns true to mark a component as added. May be NULL. */
    bool (*is_new)(const struct frame_context *frame, const struct part *component);
    /* If this is set, every component appears under its name, and a click selects it. */
    const char *selected;
    /* This host or component gets the timeline's mark of a fault while it runs. May be NULL. */
    const char *struck;
    bool omits_traffic;
};

/* With `is_spaced`, a blank row separates the bands. */
int bands_count_rows(struct frame_context *frame, int columns, bool is_spaced,
                     const struct bands_options *options);
/* The bands that do not fit are counted in the last row. */
void bands_draw(struct frame_context *frame, struct canvas *canvas, struct rect area,
                const struct bands_options *options);

#endif
