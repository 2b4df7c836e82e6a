/* Draws the picture of an incident as boxes with arrows, or as a list where those do not fit. */
#ifndef LAB_MODES_ON_CALL_CONSOLE_INCIDENT_PICTURE_H
#define LAB_MODES_ON_CALL_CONSOLE_INCIDENT_PICTURE_H

#include "lab/modes/on_call/rules/picture.h"
#include "lab/tui/ui/controls.h"

/* Returns the number of rows that it uses. */
int incident_picture_draw(const struct incident_picture *picture, struct canvas *canvas,
                          struct rect area);

#endif
