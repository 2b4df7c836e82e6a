/* Draws a pasted line above its options, which work as radio buttons. See chat_options.h. */
#include "lab/app/view/chat_options.h"

#include "lab/app/messenger/paste_preview.h"
#include "lab/app/view/page.h"
#include "lab/tui/ui/text.h"

#define CHAT_OPTION_KEY_COLUMN   2
#define CHAT_OPTION_MARK_COLUMN  4
#define CHAT_OPTION_LABEL_COLUMN 6

static int chat_options_draw_text(struct canvas *canvas, int row, int column, enum style style,
                                  const char *text)
{
    const int columns = canvas->columns - column;
    const struct rect area = {row, column, ui_paragraph_rows(columns, text), columns};
    return ui_paragraph(canvas, area, 0, style, text);
}

static int chat_options_draw_option(const struct model *model, struct canvas *canvas, int row,
                                    const struct chat_entry *entry, uint32_t option,
                                    bool is_collapsed)
{
    char label[2 * CHAT_TEXT_BYTES] = "";
    struct text text = TEXT(label);
    paste_preview_of(model)->reader->append_option(&text, model, entry, option);
    if (is_collapsed && entry->option_count > 1)
        text_printf(&text,
                    tr(model->language, " " UI_MUTED("(%u more)"), " " UI_MUTED("(외 %u개)")),
                    entry->option_count - 1);

    const bool is_chosen = option == entry->option;
    const enum style style = is_chosen ? STYLE_YOU | STYLE_BOLD : STYLE_TEXT;
    ui_text(canvas, row, CHAT_OPTION_MARK_COLUMN, 0, style, is_chosen ? "●" : "○");
    return chat_options_draw_text(canvas, row, CHAT_OPTION_LABEL_COLUMN, style, label);
}

int chat_options_draw(const struct model *model, struct canvas *canvas, int top, uint32_t line,
                      bool is_collapsed)
{
    const struct paste_preview *preview = paste_preview_of(model);
    const struct chat_entry *entry = &preview->entries[line];
    char heading[CHAT_NAME_BYTES + CHAT_TEXT_BYTES + 2];
    text_printf(&TEXT(heading), "%s%s%s", entry->name, entry->name[0] ? ": " : "", entry->text);

    int row =
        top + chat_options_draw_text(canvas, top, CHAT_OPTION_KEY_COLUMN, STYLE_STRONG, heading);
    if (is_collapsed)
        row += chat_options_draw_option(model, canvas, row, entry, entry->option, true);
    canvas_spot(canvas, top, 0, row - top, canvas->columns,
                spot_row((int)line - (int)preview->selected));

    for (uint32_t i = 1; !is_collapsed && i <= entry->option_count; i++) {
        const uint32_t option = i % entry->option_count;
        int rows = chat_options_draw_option(model, canvas, row, entry, option, false);
        if (canvas->phone)
            rows = ui_max(rows, TAP_ROWS);
        if (line == preview->selected)
            ui_printf(canvas, row, CHAT_OPTION_KEY_COLUMN, 0, STYLE_YOU, "%u", option);

        canvas_spot(canvas, row, 0, rows, canvas->columns,
                    (struct spot){SPOT_ITEM, (int32_t)((line * CHAT_MAX_OPTIONS) + option)});
        row += rows;
    }
    return row - top;
}

int chat_options_draw_readings(const struct model *model, struct canvas *canvas, int top,
                               uint32_t line)
{
    enum { INDENT = 3, GAP = 2 };
    const struct paste_preview *preview = paste_preview_of(model);
    const struct chat_entry *entry = &preview->entries[line];
    struct rect area = {top, INDENT, 0, 0};

    for (uint32_t option = 1; option < entry->option_count; option++) {
        char label[2 * CHAT_TEXT_BYTES] = "";
        struct text text = TEXT(label);
        text_printf(&text, UI_YOU("%s %u") " ", option == entry->option ? "●" : "○", option);
        preview->reader->append_option(&text, model, entry, option);

        if (area.column + ui_width(label) > canvas->columns) {
            area.row += area.rows;
            area.column = INDENT;
        }
        area.columns = ui_min(ui_width(label), canvas->columns - area.column);
        area.rows = chat_options_draw_text(canvas, area.row, area.column, STYLE_TEXT, label);
        if (canvas->phone)
            area.rows = ui_max(area.rows, TAP_ROWS);

        canvas_spot(canvas, area.row, area.column, area.rows, area.columns,
                    (struct spot){SPOT_ITEM, (int32_t)((line * CHAT_MAX_OPTIONS) + option)});
        area.column += area.columns + GAP;
    }
    return area.row + area.rows - top;
}
