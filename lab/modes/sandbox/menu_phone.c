/* Draws a menu as a whole page of a phone. */
#include "lab/app/view/live.h"
#include "lab/app/view/phone_controls.h"
#include "lab/modes/sandbox/menu.h"

/* The height is the same for every row, so that a selection does not move the list. */
static int count_phone_description_rows(const struct menu *menu, int columns)
{
    int rows = 0;
    for (uint32_t i = 0; i < menu->count; i++) {
        rows = ui_max(rows, ui_paragraph_rows(columns, menu->rows[i].description));
        rows = ui_max(rows, ui_paragraph_rows(columns, menu->rows[i].disabled) - TAP_ROWS - 1);
    }
    return rows;
}

/* Draws the selected row's description, cost and button, or the reason why it is refused. */
static void draw_phone_menu_choice(const struct model *model, struct canvas *canvas,
                                   struct rect area)
{
    const struct menu *menu = menu_of(model);
    ui_rule(canvas, live_take_rows(&area, 1).row, area.column, area.columns);
    if (menu->plan.refusal) {
        ui_paragraph(canvas, area, 0, STYLE_WARN, menu->plan.refusal[model->language]);
        return;
    }

    const struct ui_button button = {"Enter", menu_get_button_label(model), .primary = true};
    phone_draw_buttons(canvas, &area, &button, 1);
    ui_paragraph(canvas, live_take_last_rows(&area, 1), 0, STYLE_STRONG, menu->cost);
    ui_paragraph(canvas, area, 0, STYLE_TEXT, menu->rows[menu->cursor].description);
}

void menu_draw_for_phone(const struct model *model, struct canvas *canvas)
{
    const struct menu *menu = menu_of(model);
    const char *search = tr(model->language, "Search", "검색");
    char right[LINE_BYTES];
    text_printf(&TEXT(right), "%s  " UI_YOU("%s"), menu->tag, search);
    const char *tag = UI_FIT(canvas->columns - ui_width(menu->title) - 7, menu->tag);
    if (menu->tab_count)
        tag = UI_FIT(canvas->columns - ui_width(menu->title) - 7, right, search);

    struct rect body = page_header(canvas, &(struct page_header){menu->title, .right = tag});
    if (menu->tab_count) {
        const int columns = ui_width(search) + 2;
        canvas_spot(canvas, 0, canvas->columns - columns, TAP_ROWS, columns, spot_key("/"));
        menu_draw_tabs(canvas, live_take_rows(&body, TAP_ROWS).row + 1, page_body(canvas), menu);
    }

    /* A change takes a second tap, so that its cost is seen before it runs. */
    const bool confirms = menu->changes_system || menu->plan.refusal;
    if (confirms) {
        const int rows = 2 + count_phone_description_rows(menu, body.columns) + TAP_ROWS;
        draw_phone_menu_choice(model, canvas, live_take_last_rows(&body, rows));
    }

    struct phone_list list =
        phone_begin_list(canvas, body, (int)menu->count, (int)menu->cursor, model->language);
    list.selects_first = confirms;
    for (int i = list.first; i < list.end; i++) {
        const struct menu_row *row = &menu->rows[i];
        struct phone_row shown = {row->label, NULL, row->note, row->disabled || row->is_applied};
        if (i == list.first || row->group != row[-1].group)
            shown.tag = row->group;
        phone_draw_row(canvas, &list, i, &shown);
    }
}
