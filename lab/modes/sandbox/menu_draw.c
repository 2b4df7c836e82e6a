/* Draws a menu over the screen that opened it: tabs, rows and the button. */
#include "lab/modes/sandbox/menu.h"

#include <stdio.h>

#include "lab/tui/ui/controls.h"

enum { MAX_COLUMNS = 98, EXTRA_COMMAND_ROWS = 5, DIGIT_COLUMNS = 5 };

/* Nothing here depends on the selected row, so the overlay keeps its shape while the user moves. */
struct layout {
    int group_columns, label_columns;
    int tab_rows, list_rows, description_rows, command_rows, button_rows;
    bool has_group_gaps; /* An empty line separates the groups. */
};

static bool starts_group(const struct menu *menu, uint32_t index)
{
    return index > 0 && menu->rows[index].group != menu->rows[index - 1].group;
}

static struct layout measure_layout(const struct menu *menu, bool large, int rows, int columns)
{
    struct layout layout = {.tab_rows = (menu->tabs[0] ? 2 : 0) + large * (menu->tabs[0] ? 2 : 1),
                            .button_rows = large ? 4 : 2 + menu->has_long_plans};
    int note_columns = 0, gaps = 0;
    for (uint32_t i = 0; i < menu->count; i++) {
        const struct menu_row *row = &menu->rows[i];
        layout.group_columns =
            ui_max(layout.group_columns, row->group ? ui_width(row->group) + 2 : 0);
        layout.label_columns = ui_max(layout.label_columns, ui_width(row->label) + 2);
        note_columns = ui_max(note_columns, ui_width(row->note));
        if (row->description)
            layout.description_rows =
                ui_max(layout.description_rows, ui_paragraph_rows(columns, row->description) + 1);
        gaps += starts_group(menu, i);
    }
    layout.label_columns =
        ui_min(layout.label_columns, ui_max(columns / 2, columns - DIGIT_COLUMNS - note_columns));
    if (layout.group_columns + DIGIT_COLUMNS + layout.label_columns + note_columns > columns)
        layout.group_columns = 0;
    if (menu->edited_line)
        layout.command_rows = 3 + large + menu->has_long_plans;
    int room =
        rows - layout.tab_rows - layout.description_rows - layout.command_rows - layout.button_rows;
    layout.has_group_gaps = (int)menu->count + gaps <= room;
    layout.list_rows = ui_min(room, (int)menu->count + (layout.has_group_gaps ? gaps : 0));
    if (menu->edited_line && menu->has_long_plans)
        layout.command_rows += ui_min(room - layout.list_rows, EXTRA_COMMAND_ROWS);
    return layout;
}

void menu_draw_tabs(struct canvas *canvas, int row, struct rect area, const struct menu *menu)
{
    const int top = row - canvas->phone, rows = 1 + 2 * canvas->phone;
    ui_rule(canvas, row + 1, area.column, area.columns);
    for (int i = 0, column = area.column; i < menu->tab_count; i++) {
        int columns = ui_width(menu->tabs[i]);
        ui_text(canvas, row, column, 0, i == menu->tab ? STYLE_YOU | STYLE_BOLD : STYLE_TEXT,
                menu->tabs[i]);
        if (i == menu->tab)
            ui_repeat(canvas, row + 1, column, columns, STYLE_YOU, "━");
        else if (i == (menu->tab + 1) % menu->tab_count)
            canvas_spot(canvas, top, column, rows, columns + canvas->phone, spot_key("]"));
        else
            canvas_spot(canvas, top, column, rows, columns + canvas->phone, spot_key("["));
        column += columns + 3;
    }
}

static void draw_row(struct canvas *canvas, struct rect area, const struct menu *menu,
                     uint32_t index, int label_columns, enum language language)
{
    const struct menu_row *row = &menu->rows[index];
    bool selected = index == menu->cursor;
    int label = area.column + DIGIT_COLUMNS, end = area.column + area.columns;
    if (selected)
        ui_selection(canvas, area);
    if (row->digit)
        ui_printf(canvas, area.row, area.column + 2, 0,
                  row->disabled || row->is_applied ? STYLE_MUTED : STYLE_YOU | STYLE_BOLD, "%c",
                  row->digit);
    ui_text_ellipsis(canvas, area.row, label, label + label_columns - 1,
                     selected                           ? STYLE_YOU | STYLE_BOLD
                     : row->disabled || row->is_applied ? STYLE_MUTED
                                                        : STYLE_TEXT,
                     row->label);
    const char *note = row->note;
    char reason[LINE_BYTES];
    if (row->disabled && !row->is_applied &&
        !selected) { /* The first sentence of a refusal gives its reason. */
        snprintf(reason, sizeof reason, "(%.*s)", (int)strcspn(row->disabled, "."), row->disabled);
        note = ui_width(reason) <= end - label - label_columns
                   ? reason
                   : tr(language, "(not available)", "(사용 불가)");
    }
    int used = ui_text_ellipsis(canvas, area.row, label + label_columns, end,
                                selected ? STYLE_TEXT : STYLE_MUTED, note);
    int key_column = end - 1 - ui_width(row->key);
    if (row->shows_key && key_column >= used + 2)
        ui_text(canvas, area.row, key_column, end, STYLE_MUTED, row->key);
    canvas_spot(canvas, area.row, area.column, 1, area.columns,
                spot_row((int)index - (int)menu->cursor));
}

/* A list that does not fit uses its last line for the number of hidden rows. */
static void draw_list(struct canvas *canvas, struct rect area, const struct menu *menu,
                      const struct layout *layout, enum language language)
{
    int count = (int)menu->count, shown = count > area.rows ? area.rows - 1 : count;
    int first = ui_max(0, ui_min((int)menu->cursor - shown + 2, count - shown)), row = area.row;
    for (uint32_t i = (uint32_t)first; i < (uint32_t)(first + shown); i++, row++) {
        row += layout->has_group_gaps && starts_group(menu, i);
        if (layout->group_columns && (i == (uint32_t)first || starts_group(menu, i)))
            ui_text(canvas, row, area.column, 0, STYLE_STRONG, menu->rows[i].group);
        draw_row(canvas,
                 (struct rect){row, area.column + layout->group_columns, 1,
                               area.columns - layout->group_columns},
                 menu, i, layout->label_columns, language);
    }
    int column = area.column + layout->group_columns + DIGIT_COLUMNS;
    const char *more = tr(language, "%s %d more   ", "%s %d개 더   ");
    if (first)
        column = ui_printf(canvas, row, column, 0, STYLE_MUTED, more, "↑", first);
    if (first + shown < count)
        ui_printf(canvas, row, column, 0, STYLE_MUTED, more, "↓", count - first - shown);
}

/* Commands wrap, so this returns the first command to show such that the edited command still
 * fits. */
static int first_visible_command(const struct menu *menu, int rows, int columns)
{
    char line[COMMAND_BYTES];
    int first = 0, used = 0;
    size_t head = 0, tail = 0;
    for (unsigned i = 0; i < menu->edited_line && plan_next(&menu->plan, &head, line); i++)
        used += ui_paragraph_rows(columns, line);
    for (; used > rows && first + 1 < (int)menu->edited_line && plan_next(&menu->plan, &tail, line);
         first++)
        used -= ui_paragraph_rows(columns, line);
    return first;
}

static void draw_commands(struct canvas *canvas, struct rect area, const struct menu *menu,
                          enum language language)
{
    char line[COMMAND_BYTES], title[80];
    int count = 0, rows = area.rows - 1;
    int first = first_visible_command(menu, rows, area.columns), shown = 0, used = 0;
    for (size_t at = 0; plan_next(&menu->plan, &at, line); count++) {
        if (count < first)
            continue;
        struct rect rest = {area.row + 1 + used, area.column, rows - used, area.columns};
        used += ui_paragraph_rows(area.columns, line);
        if (used > rows && shown)
            continue;
        ui_paragraph(canvas, rest, 0, count + 1 == (int)menu->edited_line ? STYLE_YOU : STYLE_CODE,
                     line);
        shown++;
    }
    if (count > shown)
        snprintf(title, sizeof title,
                 tr(language, "Commands " UI_MUTED("(%d of %d shown)"),
                    "명령 " UI_MUTED("(%d/%d개 표시)")),
                 shown, count);
    else
        snprintf(title, sizeof title, "%s", tr(language, "Commands", "명령"));
    if (count)
        ui_heading(canvas, area.row, area.column, area.columns, title, menu->cost);
}

const char *menu_get_button_label(const struct model *model)
{
    if (menu_of(model)->button[0])
        return menu_of(model)->button;
    return tr(model->language, "Change", "변경");
}

/* Draws the button with the plan's cost, or else the reason why the plan is refused. */
static void draw_button(struct canvas *canvas, struct rect area, const struct model *model)
{
    const struct menu *menu = menu_of(model);
    if (menu->plan.refusal) {
        ui_paragraph(canvas, area, 0, STYLE_WARN, menu->plan.refusal[model->language]);
        return;
    }
    if (model->asking)
        return;
    const char *label = menu_get_button_label(model);
    int column =
        ui_button(canvas, area.row, area.column,
                  &(struct ui_button){"Enter", label, .primary = true, .padded = canvas->large});
    ui_text_ellipsis(canvas, area.row, column + 2, area.column + area.columns, STYLE_MUTED,
                     menu->cost);
}

void menu_draw(const struct model *model, struct canvas *canvas)
{
    if (canvas->phone) {
        menu_draw_for_phone(model, canvas);
        return;
    }

    const struct menu *menu = menu_of(model);
    bool large = canvas->large;
    model->below[model->depth - 1]->draw(model, canvas);
    canvas->scroll_most = 0;
    int columns = ui_min(MAX_COLUMNS, canvas->columns), top = large ? 1 : 0;
    int max_rows = canvas->rows - top - 2; /* The prompt and the key line stay free. */
    struct layout layout = measure_layout(menu, large, max_rows - 2, columns - (large ? 8 : 4));
    int rows = 2 + layout.tab_rows + layout.list_rows + layout.description_rows +
               layout.command_rows + layout.button_rows;
    struct rect frame = {top + ui_min(2, max_rows - rows), (canvas->columns - columns) / 2, rows,
                         columns};
    struct rect area =
        ui_overlay(canvas, frame, &(struct ui_frame){menu->title, menu->tag, .border = STYLE_YOU});
    if (menu->tabs[0])
        menu_draw_tabs(canvas, area.row + large, area, menu);
    area.row += layout.tab_rows;
    area.rows = layout.list_rows;
    draw_list(canvas, area, menu, &layout, model->language);
    area.row += layout.list_rows;
    ui_paragraph(canvas,
                 (struct rect){area.row + 1, area.column, ui_max(0, layout.description_rows - 1),
                               area.columns},
                 0, STYLE_TEXT, menu->rows[menu->cursor].description);
    area.row += layout.description_rows;
    if (layout.command_rows)
        draw_commands(
            canvas,
            (struct rect){area.row + large, area.column, layout.command_rows - large, area.columns},
            menu, model->language);
    area.row += layout.command_rows + 1 + large;
    area.rows = layout.button_rows - 1 - large;
    draw_button(canvas, area, model);
}
