/* The row that shows the three stages of the path, and how far the learner has come in each. */
#ifndef LAB_MODES_HOME_STAGES_H
#define LAB_MODES_HOME_STAGES_H

#include "lab/course/path/path_stages.h"
#include "lab/tui/ui/text.h"

#define STAGES_FIRST_ITEM 30000 /* A stage's SPOT_ITEM is this plus the stage. */

/* Draws at the top of the area, and returns the number of rows with the gap below them. */
int stages_draw_row(const struct model *model, struct canvas *canvas, struct rect area);
/* Returns the step of the stage that a click on its name selects. The stage must have steps. */
uint32_t stages_choose_step(const struct model *model, enum path_stage stage);
/* Prints the row, the levels and the incidents for --plain. */
void stages_print(const struct model *model);
/* Returns the level or the incident that a line of --plain names, or PATH_END. */
uint32_t stages_find_typed_step(const struct model *model, const char *line);

#endif
