/* A line that is being typed, behind its sign. */
#ifndef LAB_TUI_WIDGETS_FIELD_H
#define LAB_TUI_WIDGETS_FIELD_H

#include "lab/tui/widgets/widgets.h"

/* A line that is too long loses its beginning: the cursor is always seen. */
struct typed {
    const char *sign; /* ">" */
    const char *text;
    size_t cursor; /* bytes before it */
};
void typed_draw(struct canvas *canvas, const void *what);

#endif
