/* Draws the scrollbar and the hint of a page that scrolls. */
#include "lab/app/view/scroll_marks.h"

void scroll_marks_draw(const struct model *model, struct canvas *canvas, struct rect area,
                       int first, int total)
{
    const char *more = tr(model->language, "↓ more below", "↓ 아래에 더 있습니다");
    int below = area.row + area.rows, right = area.column + area.columns;
    ui_scrollbar(canvas, area.row, right + canvas->large, area.rows, first, area.rows, total);
    if (first + area.rows < total && !canvas->phone) /* A phone has a button for this. */
        canvas_spot(canvas, below, ui_right(canvas, below, right, STYLE_MUTED, more), 1,
                    ui_width(more), spot_key("PgDn"));
    canvas->scroll_most = (uint32_t)ui_max(0, total - area.rows);
}
