/* What a program printed: the last lines that have room, the newest at the bottom. */
#ifndef LAB_TUI_WIDGETS_LOG_H
#define LAB_TUI_WIDGETS_LOG_H

#include "lab/tui/widgets/widgets.h"

struct printed {
    const char *lines;   /* each ends in \n; a long one wraps */
    struct phrase empty; /* stands there when there is none */
};
void printed_draw(struct canvas *canvas, const void *what);

#endif
