/*
 * Declares the embedded screen, which shows a running world without the rest of the interface, for
 * a blog or a slide.
 */
#ifndef LAB_MODES_EMBED_SCREEN_H
#define LAB_MODES_EMBED_SCREEN_H

#include "lab/app/model/screens.h"

extern const struct screen embed_screen;
#define PLACE_EMBED (&embed_screen)

/* The screen is opened with a lesson's index plus 1. With 0, it plays the open world, or shows
 * the message if no world is open. */
struct embed {
    uint64_t lesson; /* The lesson's index plus 1, or 0. */
    uint64_t end_ns; /* When a world's playback ends, or TIME_NEVER to end at its last line. */
    uint64_t end_shown_ns; /* How long the final state has been shown, in wall-clock time. */
    bool paused;
};

static inline struct embed *embed_of(const struct model *model)
{
    return screen_state(model, &embed_screen);
}

void view_embed(const struct model *model, struct canvas *canvas);

#endif
