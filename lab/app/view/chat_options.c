/* Draws the options of a pasted line, which work as radio buttons. See chat_options.h. */
#include "lab/app/view/chat_options.h"

#include "lab/app/messenger/paste_preview.h"
#include "lab/app/view/page.h"
#include "lab/tui/ui/text.h"

static int chat_options_draw_text(struct canvas *canvas, int row, int column, enum style style,
                                  const char *text)
{
    const int columns = canvas->columns - column;
    const struct rect area = {row, column, ui_paragraph_rows(columns, text), columns};
    return ui_paragraph(canvas, area, 0, style, text);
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
