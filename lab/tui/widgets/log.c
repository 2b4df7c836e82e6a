/* The end of a log. */
#include "lab/tui/widgets/log.h"

struct writing {
    struct canvas *canvas;
    int row; /* below 0: it has scrolled out */
};

static void write_line(void *user, const char *line)
{
    struct writing *writing = user;
    canvas_write(writing->canvas, writing->row++, 0, 0, STYLE_PLAIN, line);
}

void printed_draw(struct canvas *canvas, const void *what)
{
    const struct printed *printed = what;
    int over = canvas_wrap(printed->lines, canvas->columns, NULL, NULL) - canvas->rows;
    struct writing writing = {canvas, over > 0 ? -over : 0};
    if (canvas_wrap(printed->lines, canvas->columns, write_line, &writing) == 0)
        text_draw(canvas, &printed->empty);
}
