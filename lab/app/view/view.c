/* The screen that is open, or what is shown when the terminal is too small for any. */
#include "lab/app/view/view.h"

#include <stdio.h>

#include "lab/app/model/screens.h"
#include "lab/app/input/update.h"
#include "lab/app/view/chrome.h"
#include "lab/app/view/file_editor.h"

/* Returns how far the window must grow to have this size. A row is as high as two columns. */
static int view_measure_shortfall(const struct model *model, int columns, int rows)
{
    return ui_max(0, columns - model->columns) + 2 * ui_max(0, rows - model->rows);
}

/* Of the two layouts, the notice names the one that is nearer to the window's size. */
static void view_too_small(const struct model *model, struct canvas *canvas)
{
    char words[300];
    const bool narrow = (model->screen->shows & SHOWS_PHONE) &&
                        view_measure_shortfall(model, PHONE_COLUMNS, PHONE_ROWS) <
                            view_measure_shortfall(model, COLUMNS_NEEDED, ROWS_NEEDED);
    snprintf(words, sizeof words,
             tr(model->language,
                "The window is %dx%d, but this screen needs at least %dx%d. Enlarge it.",
                "창 크기가 %dx%d입니다. 이 화면은 %dx%d 이상이 필요하니 창을 키우세요."),
             model->columns, model->rows, narrow ? PHONE_COLUMNS : COLUMNS_NEEDED,
             narrow ? PHONE_ROWS : ROWS_NEEDED);
    int rows = ui_paragraph(canvas, ui_whole(canvas), 0, STYLE_TEXT, words);
    if (update_can_leave_too_small(model))
        ui_button(canvas, rows + 2, 1,
                  &(struct ui_button){"Esc", tr(model->language, "Back (Esc)", "뒤로 (Esc)"),
                                      .padded = true, .columns = canvas->columns - 2});
}

static void draw_overlay(const struct model *model, struct canvas *canvas)
{
    uint32_t scroll_most = canvas->scroll_most;
    canvas->scroll_most = 0;
    if (model->overlay == OVERLAY_HELP)
        chrome_help(model, canvas, scroll_most);
    else if (model->overlay == OVERLAY_MENU)
        chrome_menu(model, canvas);
    else if (model->overlay == OVERLAY_CHAT)
        view_chat(model, canvas);
    else if (!chrome_answer(model, canvas))
        chrome_wide_answer(model, canvas);
}

uint32_t view_render(const struct model *model, struct canvas *canvas)
{
    canvas_clear(canvas);
    if (update_is_too_small(model)) {
        view_too_small(model, canvas);
        return 0;
    }
    model->screen->draw(model, canvas);
    if (model->asking && model->asking->draw) /* A field may draw over its screen. */
        model->asking->draw(model, canvas);
    if (file_editor_is_open(model) && !file_editor_of(model)->console->draws_editor)
        file_editor_draw_page(model, canvas);
    if (!(model->screen->shows & SHOWS_ALONE))
        chrome_foot(model, canvas);
    if (model->overlay != OVERLAY_NONE)
        draw_overlay(model, canvas);
    return canvas->scroll_most;
}
