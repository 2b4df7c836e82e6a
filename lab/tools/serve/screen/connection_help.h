/* The Connect card, which shows how to connect a real app to a simulated Redis or Sentinel. */
#ifndef LAB_TOOLS_SERVE_SCREEN_CONNECTION_HELP_H
#define LAB_TOOLS_SERVE_SCREEN_CONNECTION_HELP_H

#include "lab/app/model/screens.h"
#include "lab/tui/ui/controls.h"

#define CONNECT_MIN_ROWS 6
#define CONNECT_ROWS     11 /* The maximum height of the card. */

/* Returns whether a port can be opened for the component in this environment. `component` may be
 * NULL. */
bool connect_applies(const struct model *model, const struct part *component);
/* Returns the component's open port, or 0 if it has none. */
unsigned connect_port(const struct model *model, const struct part *component);
/* Draws a framed card at the top of the area.  Without an open port, it offers to open one. */
void connect_draw(struct canvas *canvas, struct rect area, const struct model *model,
                  const struct part *component);

/* Key bindings for model->selected: Enter opens the ports or shows the app, and 1-4 copy a line. */
extern const struct action connect_keys[];
/* The subset of connect_keys that copies a line. */
extern const struct action connect_copy_keys[];

#endif
