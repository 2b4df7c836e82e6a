/* Text that scrolls, such as a console's transcript. A callback writes it from top to bottom. */
#ifndef LAB_APP_VIEW_DOCUMENT_H
#define LAB_APP_VIEW_DOCUMENT_H

#include "lab/app/model/model.h"
#include "lab/tui/ui/controls.h"

struct document {
    const struct model *model;
    struct oncall *oncall; /* NULL outside an incident. */
    struct canvas *canvas;
    struct rect area;
    int first, lines;
    int anchor;       /* The line that is at the top, as far as possible, until the user scrolls. */
    const void *user; /* For the callback. */
};
/* Calls `write` to measure, and again to draw. `scroll` counts lines from the anchor, and is kept
 * in range. Returns the document as it was drawn. */
struct document document_draw(struct document blank, int *scroll,
                              void (*write)(struct document *document));
/* Adds a line, and returns its row, or -1 if it is not visible. */
int document_row(struct document *document);
/* Both return the row of their first line, or -1. */
int document_paragraph(struct document *document, int indent, enum style style, const char *text);
int document_item(struct document *document, const char *label, int indent, const char *text);
int document_heading(struct document *document, const char *title);

#endif
