/*
 * The system that runs in home's card. The selected experiment, or the selected lesson's first
 * step, is open in a second model that keeps no progress, so the card hides exactly what that step
 * hides.
 */
#ifndef LAB_SCREENS_HOME_PREVIEW_H
#define LAB_SCREENS_HOME_PREVIEW_H

#include "lab/app/model/model.h"
#include "lab/tui/canvas/canvas.h"

struct preview {
    struct model *model; /* NULL until it is first needed */
    uint32_t cursor;     /* home.cursor + 1 of the row that was opened last */
    bool paused;
};

struct preview *preview_of(const struct model *model);
bool preview_moves(const struct model *model);
/* Opens the selected row if it changed, and lets time pass. */
void preview_time(struct model *model, uint64_t elapsed_ns);
bool preview_work(struct model *model); /* Returns true while more is due. */
void preview_language(struct model *model);
void preview_close(struct model *model);
/* Draws nothing until the selected row is open. */
void preview_draw(const struct model *model, struct canvas *canvas);

#endif
