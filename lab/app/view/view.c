/* The screen that is open, or what is shown when the terminal is too small for any. */
#include "lab/app/view/view.h"

#include <stdio.h>

#include "lab/app/screens.h"
#include "lab/app/update.h"
#include "lab/app/view/draw.h"

static void write_line(void *user, const char *line)
{
    struct canvas *canvas = user;
    canvas_write(canvas, canvas->cursor_row++, 0, 0, STYLE_PLAIN, line);
}

static void view_too_small(const struct model *model, struct canvas *canvas)
{
    char words[300];
    snprintf(words, sizeof words, model_say(model, WORD_TOO_SMALL), model->columns, model->rows,
             COLUMNS_NEEDED, ROWS_NEEDED);
    canvas->cursor_row = 0;
    canvas_wrap(words, canvas->columns, write_line, canvas);
    canvas->cursor_row = -1;
}

uint32_t view_render(const struct model *model, struct canvas *canvas)
{
    canvas_clear(canvas);
    if (update_is_too_small(model)) {
        view_too_small(model, canvas);
        return 0;
    }
    model->screen->draw(model, canvas);
    if (model->overlay != OVERLAY_NONE) {
        uint32_t under = canvas->scroll_most;
        canvas_clear(canvas);
        view_overlay(model, canvas, under);
    } else if (!(model->screen->shows & SHOWS_ALONE)) {
        draw_foot(model, canvas);
    }
    return canvas->scroll_most;
}
