/* The card above the On call list, which describes the selected incident or drill. */
#ifndef LAB_MODES_ON_CALL_INCIDENT_CARD_H
#define LAB_MODES_ON_CALL_INCIDENT_CARD_H

#include "lab/modes/on_call/drill/screen.h"

/* It has text and buttons at the left, and the graph of the page's alert at the right. */
struct incident_card {
    const char *title, *tag, *text, *button;
    struct drill *preview; /* May be NULL. */
};

/* Returns the row after the card. */
int incident_card_draw(const struct model *model, struct canvas *canvas, struct rect body,
                       const struct incident_card *card);

#endif
