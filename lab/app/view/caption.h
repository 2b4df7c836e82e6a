/*
 * Describes what is happening in a running system in two sentences. They state only what the
 * simulation knows, and nothing that an open guess hides.
 */
#ifndef LAB_APP_VIEW_CAPTION_H
#define LAB_APP_VIEW_CAPTION_H

#include "lab/app/view/frame_context.h"

/* Each string fits on one line of `columns`, may carry styles (lab/tui/ui/text.h), is never
 * NULL, and is valid as long as the frame is. `with_loss` adds the total of lost data. */
struct system_caption {
    const char *headline, *detail;
};
struct system_caption caption_of_system(struct frame_context *frame, unsigned side, int columns,
                                        bool with_loss);

#endif
