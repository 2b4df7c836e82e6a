/* Declares the state that the drawing functions of the `outage serve` screen share. */
#ifndef LAB_TOOLS_SERVE_SCREEN_VIEW_H
#define LAB_TOOLS_SERVE_SCREEN_VIEW_H

#include "lab/app/view/live.h"
#include "lab/tools/serve/screen/screen.h"
#include "lab/tools/serve/screen/serving.h"

#define SERVED_SLOW_NS (SECOND_NS / 2) /* A longer wait for a response is shown in red. */

struct served_view {
    struct frame_context frame;
    const struct model *model;
    const struct serving *serving;
    enum language language;
    enum serving_stage phase;
    bool wiped; /* The Redis process is gone, and its memory with it. */
    const struct part *app, *redis;
    struct served_keys keys;
};

/* Draws the app's commands and its acknowledged keys, side by side. */
void served_lists_draw(struct served_view *view, struct canvas *canvas, struct rect area);

/* Draws the card at the bottom: the guess, the result, or how to connect. It leaves at least
 * `list_rows` of `body` to the lists, unless it needs an answer. */
void served_card_draw(struct served_view *view, struct canvas *canvas, struct rect *body,
                      int list_rows);

#endif
