/* Plain text in some rows of a screen. */
#include "lab/tui/widgets/widgets.h"
#include "lab/app/view/draw.h"

int draw_lines(struct canvas *canvas, int row, int top, int end, const char *words)
{
    const struct phrase lines = {words, STYLE_PLAIN};
    struct canvas part;
    if (end <= top || !canvas_init(&part, end - top, canvas->columns - MARGIN))
        return text_lines(&(struct canvas){.columns = canvas->columns - MARGIN}, 0, MARGIN, &lines);
    part.ascii = canvas->ascii;
    int rows = text_lines(&part, row - top, MARGIN, &lines);
    part.rows = row - top + rows < part.rows ? row - top + rows : part.rows;
    canvas_paste(canvas, top, 0, &part);
    canvas_release(&part);
    return rows;
}
