/* Places a screen's main buttons. See button_row.h. */
#include "lab/app/view/button_row.h"

#include "lab/app/view/live.h"

struct rect button_row_get_area_in(const struct canvas *canvas, struct rect body)
{
    const int indent = ui_max(0, body.column - page_body(canvas).column);
    body.column -= indent;
    body.columns += indent;

    if (canvas->large || canvas->phone)
        return live_take_last_rows(&body, TAP_ROWS);
    return live_take_last_rows(&body, 1);
}

struct rect button_row_get_area(const struct canvas *canvas)
{
    return button_row_get_area_in(canvas, page_body(canvas));
}

void button_row_reserve(const struct canvas *canvas, struct rect *area)
{
    area->rows = ui_max(0, ui_min(area->rows, button_row_get_area(canvas).row - area->row));
}

static int button_row_measure(const struct canvas *canvas, const struct ui_button *button)
{
    if (canvas->phone)
        return ui_max(TAP_COLUMNS, ui_button_width(canvas, button));
    return ui_button_width(canvas, button);
}

void button_row_draw(struct canvas *canvas, const struct ui_button *buttons, int count)
{
    const struct rect area = button_row_get_area(canvas);
    const int gap = 2 - canvas->phone, end = area.column + area.columns;
    int first_columns = area.columns;
    for (int i = 1; i < count; i++)
        if (buttons[i].label)
            first_columns -= gap + button_row_measure(canvas, &buttons[i]);

    for (int i = 0, column = area.column; i < count; i++) {
        struct ui_button button = buttons[i];
        if (!button.label)
            continue;

        button.padded = area.rows == TAP_ROWS;
        button.columns = ui_min(area.columns, button_row_measure(canvas, &button));
        if (canvas->phone && i == 0)
            button.columns = ui_max(area.columns / 3, first_columns);
        if (column + button.columns <= end)
            column = ui_button(canvas, area.row + button.padded, column, &button) + gap;
    }
}
