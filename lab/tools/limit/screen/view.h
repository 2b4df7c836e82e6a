/* Declares what the files that draw the "Find the limit" screen share. */
#ifndef LAB_TOOLS_LIMIT_SCREEN_VIEW_H
#define LAB_TOOLS_LIMIT_SCREEN_VIEW_H

#include "lab/app/view/live.h"
#include "lab/tools/limit/screen/findings.h"

#define LIMIT_VIEW_TEXT_BYTES 1024

struct limit_view {
    struct frame_context *frame;
    struct canvas *canvas;
    enum language language;
    const struct finder *finder;
    const struct limit_result *result;
};

/* Draws the text, or `shorter` if the text does not fit, and removes the rows used from the
 * area. */
void limit_view_draw_paragraph(const struct limit_view *view, struct rect *area, enum style style,
                               const char *text, const char *shorter);
/* Draws a frame, and returns the area inside it. */
struct rect limit_view_draw_card(const struct limit_view *view, struct rect area,
                                 struct ui_frame style);

/* Draws the guess or the replay, which show the running system (system_view.c). */
void limit_view_draw_system(const struct limit_view *view, struct rect body);
/* Draws the load that is being tested, or the limit, in the first `rows` of the body. Notes may
 * follow below it. Removes all these rows from the body (banner.c). */
void limit_view_draw_banner(const struct limit_view *view, struct rect *body, int rows);

#endif
