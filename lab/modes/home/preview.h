/*
 * Runs the system that the home screen's card previews. The selected experiment, or the selected
 * lesson's first step, is opened in a second model that saves no progress, so the card hides
 * exactly what that step hides.
 */
#ifndef LAB_MODES_HOME_PREVIEW_H
#define LAB_MODES_HOME_PREVIEW_H

#include "lab/app/model/model.h"
#include "lab/tui/canvas/canvas.h"

struct preview {
    struct model *model; /* NULL until it is first needed. */
    uint32_t cursor;     /* The step that was opened last, plus 1. */
    bool paused;
};

struct preview *preview_of(const struct model *model);
bool preview_has_picture(const struct model *model);
bool preview_shows_experiment(const struct model *model);
bool preview_is_animating(const struct model *model);
/* Opens the selected row if it has changed, and advances the time. */
void preview_advance(struct model *model, uint64_t elapsed_ns);
bool preview_work(struct model *model); /* Returns true while more work is pending. */
void preview_sync_language(struct model *model);
void preview_close(struct model *model);
/* Draws nothing until the selected row is open. */
void preview_draw(const struct model *model, struct canvas *canvas);

#endif
