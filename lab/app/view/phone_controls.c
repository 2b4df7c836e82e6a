/* Draws controls that are large enough for a finger. See phone_controls.h. */
#include "lab/app/view/phone_controls.h"

#include <string.h>

#include "lab/app/input/dispatch.h"
#include "lab/app/view/live.h"

void phone_draw_buttons(struct canvas *canvas, struct rect *body, const struct ui_button *buttons,
                        int count)
{
    const struct rect area = live_take_last_rows(body, TAP_ROWS);
    int spare = area.columns + 1, remaining = 0;
    for (int i = 0; i < count; i++)
        if (buttons[i].key) {
            spare -= ui_button_width(canvas, &buttons[i]) + 1;
            remaining++;
        }

    for (int column = area.column; remaining > 0; buttons++) {
        struct ui_button button = *buttons;
        if (!button.key)
            continue;

        const int extra = spare / remaining--;
        spare -= extra;
        button.columns = ui_button_width(canvas, &button) + extra;
        button.padded = true;
        column = ui_button(canvas, area.row + 1, column, &button) + 1;
    }
}

struct ui_button phone_make_play_button(const struct model *model)
{
    const char *pause = tr(model->language, "Pause", "정지");
    struct ui_button button = {"Space", pause, .columns = ui_width(pause) + 2};
    if (!drive_moving(&model->drive))
        button.label = tr(model->language, "Run", "실행");
    return button;
}

/* --- The menu --------------------------------------------------------------------------------- */

static void phone_open_more(struct model *model)
{
    model->overlay = OVERLAY_MENU;
}

/* No terminal sends this key, so only the button presses it. */
const struct action phone_more_keys[] = {{"Ctrl-.", UNLISTED, .call = phone_open_more}, {0}};

struct ui_button phone_make_more_button(const struct model *model)
{
    return (struct ui_button){phone_more_keys->label, .label = tr(model->language, "Menu", "메뉴")};
}

unsigned phone_list_working_keys(const struct model *model, const struct action *offered,
                                 struct action rows[MENU_ROWS_MAX])
{
    struct actions keys;
    unsigned count = 0;
    actions_take(&keys, model);

    for (; offered->label && count < MENU_ROWS_MAX; offered++) {
        const struct action *key = keys.rows, *end = keys.rows + keys.count;
        while (key < end && strcmp(key->label, offered->label) != 0)
            key++;
        if (key == end || (key->useful && !key->useful(model)) ||
            (offered->here && !offered->here(model)))
            continue;

        rows[count] = *offered;
        if (!offered->words[model->language])
            rows[count].words[model->language] = action_words(model, key, 0);
        count++;
    }
    return count;
}

/* --- Lists ------------------------------------------------------------------------------------ */

static void phone_draw_page_button(struct canvas *canvas, struct rect area, int steps, int hidden,
                                   enum language language)
{
    char label[40];
    if (!hidden)
        return;

    text_printf(&TEXT(label), tr(language, "%s %d more", "%s %d개 더"), steps < 0 ? "↑" : "↓",
                hidden);
    ui_button(canvas, area.row + 1, area.column,
              &(struct ui_button){.label = label, .padded = true, .columns = area.columns});
    canvas_spot(canvas, area.row, area.column, area.rows, area.columns,
                (struct spot){SPOT_ITEM, steps});
}

struct phone_list phone_begin_list(struct canvas *canvas, struct rect area, int count, int cursor,
                                   enum language language)
{
    struct phone_list list = {area, cursor, .end = count};
    if (count * TAP_ROWS <= area.rows)
        return list;

    struct rect button = live_take_last_rows(&list.area, TAP_ROWS);
    const int per_page = ui_max(1, list.area.rows / TAP_ROWS);
    list.first = cursor - cursor % per_page;
    list.end = ui_min(count, list.first + per_page);

    button.columns = (area.columns - 1) / 2;
    phone_draw_page_button(canvas, button, list.first - per_page - cursor, list.first, language);
    button.column += area.columns - button.columns;
    phone_draw_page_button(canvas, button, list.end - cursor, count - list.end, language);
    return list;
}

void phone_draw_row(struct canvas *canvas, const struct phone_list *list, int index,
                    const struct phone_row *row)
{
    const struct rect area = {list->area.row + (index - list->first) * TAP_ROWS, list->area.column,
                              TAP_ROWS, list->area.columns};
    struct rect text = {area.row, area.column + 2, area.rows, area.columns - 2};
    const int end = text.column + text.columns;
    const int rows =
        ui_paragraph_rows(text.columns, row->label) + ui_paragraph_rows(text.columns, row->note);

    enum style style = row->is_muted ? STYLE_MUTED : STYLE_STRONG;
    struct spot spot = spot_row(index - list->cursor);
    if (index == list->cursor) {
        ui_selection(canvas, area);
        style = STYLE_YOU | STYLE_BOLD;
    } else if (list->selects_first) {
        spot.kind = SPOT_ITEM;
    }

    live_take_rows(&text, rows == 1);
    ui_right(canvas, text.row, end - 1, STYLE_MUTED,
             UI_FIT(text.columns - ui_width(row->label) - 3, row->tag));
    live_take_rows(&text, ui_paragraph(canvas, text, 0, style, row->label));
    if (rows <= TAP_ROWS)
        ui_paragraph(canvas, text, 0, STYLE_MUTED, row->note);
    else if (text.rows)
        ui_text_ellipsis(canvas, text.row, text.column, end, STYLE_MUTED, row->note);
    canvas_spot(canvas, area.row, area.column, area.rows, area.columns, spot);
}
