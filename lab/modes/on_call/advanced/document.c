/* Draws the scrolling text of the on-call screens. */
#include "lab/modes/on_call/advanced/draw.h"

struct document document_show(const struct model *model, struct canvas *canvas, struct rect area,
                              void (*write)(struct document *document))
{
    struct on_call *call = on_call_of(model);
    return document_draw((struct document){model, call->oncall, canvas, .area = area},
                         &call->scroll, write);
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
