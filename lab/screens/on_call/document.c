/* Draws the scrolling text of the on-call screens, and the input line below it. */
#include "lab/screens/on_call/draw.h"

struct document document_show(const struct model *model, struct canvas *canvas, struct rect area,
                              void (*write)(struct document *document))
{
    struct on_call *call = on_call_of(model);
    struct document document = {model, call->oncall, canvas, .area = area};
    document.area.rows = 0;
    write(&document);
    int lines = document.lines, max = ui_max(0, lines - area.rows);
    int anchor = ui_min(document.anchor, max),
        first = ui_max(0, ui_min(anchor + call->scroll, max));
    call->scroll = first - anchor;
    canvas->scroll_most = (uint32_t)max;
    document = (struct document){model, call->oncall, canvas, area, .first = first};
    document.area.rows -= first < max;
    write(&document);
    if (first < max) {
        int row = area.row + area.rows - 1;
        int end =
            ui_printf(canvas, row, area.column, 0, STYLE_MUTED,
                      tr(model->language, "↓ %d more lines (PgDn)", "↓ 아래에 %d줄 더 (PgDn)"),
                      max - first + 1);
        canvas_spot(canvas, row, area.column, 1, end - area.column, spot_key("PgDn"));
    }
    return document;
}

int document_row(struct document *document)
{
    int offset = document->lines++ - document->first;
    return offset >= 0 && offset < document->area.rows ? document->area.row + offset : -1;
}

int document_paragraph(struct document *document, int indent, enum style style, const char *text)
{
    struct rect area = document->area;
    int offset = document->lines - document->first, below = ui_max(0, offset);
    int row = document_row(document);
    area = (struct rect){area.row + below, area.column + indent, area.rows - below,
                         area.columns - indent};
    document->lines += ui_max(1, ui_paragraph(area.rows > 0 ? document->canvas : NULL, area,
                                              below - offset, style, text)) -
                       1;
    return row;
}

int document_item(struct document *document, const char *label, int indent, const char *text)
{
    int row = document_paragraph(document, indent, STYLE_TEXT, text);
    ui_text(document->canvas, row, document->area.column, 0, STYLE_MUTED, label);
    return row;
}

int document_heading(struct document *document, const char *title)
{
    document->lines += document->lines > 0;
    int row = document_row(document);
    ui_heading(document->canvas, row, document->area.column, document->area.columns, title, NULL);
    return row;
}

void document_section(struct document *document, enum incident_section part)
{
    const struct lesson_text *text =
        &oncall_incident(document->oncall)->text[document->model->language];
    for (uint32_t i = 0; i < text->block_count[part]; i++) {
        const struct block *block = &text->blocks[part][i];
        bool item = block->kind == BLOCK_ITEM;
        document->lines += i && !(item && block[-1].kind == BLOCK_ITEM);
        if (item)
            document_item(document, "-", 2, block->words);
        else
            document_paragraph(document, 0, block->kind == BLOCK_CODE ? STYLE_CODE : STYLE_TEXT,
                               block->words);
    }
}

int input_draw(struct canvas *canvas, struct rect area, const char *prompt,
               const struct field *field)
{
    char before[FIELD_BYTES] = "";
    const char *visible = before;
    int end = area.column + area.columns - 1;
    ui_fill_panel(canvas, area, STYLE_SURFACE, canvas->large);
    int column = ui_text(canvas, area.row, area.column + 1, end, STYLE_YOU, prompt) + 1;
    text_add_bytes(&TEXT(before), field->text, field->cursor);
    while (*visible && (ui_width(visible) > end - column - 3 || (*visible & 0xc0) == 0x80))
        visible++;
    canvas->cursor_row = area.row;
    canvas->cursor_column = ui_text(canvas, area.row, column, end, STYLE_STRONG, visible);
    return ui_text_ellipsis(canvas, area.row, canvas->cursor_column, end, STYLE_STRONG,
                            field->text + field->cursor);
}
