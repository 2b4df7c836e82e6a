/* Declares the button that runs what the current finding suggests. */
#ifndef LAB_MODES_SANDBOX_SUGGESTION_H
#define LAB_MODES_SANDBOX_SUGGESTION_H

#include "lab/app/model/actions.h"
#include "lab/tui/ui/text.h"

/* Returns whether the button is shown. It is then the primary (violet) button, so no other
 * button may be. */
bool suggestion_is_offered(const struct model *model);
/* Draws the button at the left of the area, and removes its columns. Returns false without one.
 * `shows_jobs` says how the diagram names the components, which the label follows. */
bool suggestion_draw(const struct model *model, struct canvas *canvas, struct rect *area,
                     bool shows_jobs);

/* Binds Enter while the button is shown. List it before the screen's other entries for Enter. */
extern const struct action suggestion_keys[];

#endif
