/* Declares the button that runs what the current finding suggests. */
#ifndef LAB_SCREENS_WORLD_SUGGESTION_H
#define LAB_SCREENS_WORLD_SUGGESTION_H

#include "lab/app/model/actions.h"
#include "lab/tui/ui/text.h"

/* Returns whether the button is shown. It is then the primary (violet) button, so no other
 * button may be. */
bool suggestion_is_offered(const struct model *model);
/* Draws the button, if there is one, below the caption that ends above `body`.  It uses the blank
 * row there so that the diagram does not move, or else takes the first row of `body`. */
void suggestion_draw(const struct model *model, struct canvas *canvas, struct rect *body);

/* Binds Enter while the button is shown. List it before the screen's other entries for Enter. */
extern const struct action suggestion_keys[];

#endif
