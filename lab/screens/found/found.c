/* What a search found: lessons first, then settings and metrics, then error texts; one is chosen.
 */
#include "lab/screens/found/screen.h"

#include <stdio.h>

#include "lab/tui/widgets/widgets.h"
#include "lab/screens/found/words.h"
#include "lab/app/view/draw.h"
#include "lab/app/view/sheet.h"

void view_found(const struct model *model, struct canvas *canvas)
{
    static struct pair rows[FOUND_MAX];
    const struct found *found = found_of(model);
    const struct list list = {rows, (int)found->count, (int)found->cursor};
    char title[120], right[40];
    for (uint32_t i = 0; i < found->count; i++)
        rows[i].first = (struct phrase){
            found->rows[i].words, found->rows[i].kind == FOUND_LESSON ? STYLE_STRONG : STYLE_PLAIN};
    snprintf(title, sizeof title, "/ %s", found->wanted);
    snprintf(right, sizeof right,
             model_say(model, found->more ? WORD_FOUND_MANY : WORD_FOUND_COUNT), found->count);
    draw_frame(model, canvas, title, right);
    sheet_body(canvas, false, list_draw, &list);
    /* What has no room in its row, behind the cursor, is read below. */
    if (found->cursor < found->count &&
        canvas_width(found->rows[found->cursor].words) > canvas->columns - 2 * MARGIN - 2)
        draw_status(model, canvas, STYLE_PLAIN, model_say(model, WORD_FOUND_WHOLE));
}
