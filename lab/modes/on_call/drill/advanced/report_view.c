/* Draws the blocks of an incident's briefing and retrospective as scrolling text. */
#include "lab/modes/on_call/drill/advanced/advanced.h"

enum { REPORT_VIEW_LOSS_COLUMNS = 10, REPORT_VIEW_TEXT_BYTES = 4096 };

struct report_view {
    struct document *document;
    struct report_block previous; /* Its strings are no longer valid. */
};

/* Writes the text, and leaves room at the right for the columns of a table. Returns its row. */
static int report_view_write_row_text(struct document *document, const struct report_block *block,
                                      const char *text)
{
    const int columns = document->area.columns;
    int row;
    if (!document->canvas->phone)
        document->area.columns -= INCIDENT_LOSSES * REPORT_VIEW_LOSS_COLUMNS + 2;
    if (block->kind == REPORT_TABLE)
        row = document_heading(document, block->text);
    else if (block->is_highlighted)
        row = document_paragraph(document, 4, STYLE_YOU | STYLE_BOLD, text);
    else
        row = document_paragraph(document, 4, STYLE_TEXT, text);
    document->area.columns = columns;
    return row;
}

static void report_view_draw_cells(const struct document *document,
                                   const struct report_block *block, int row)
{
    const enum language language = document->model->language;
    const struct rect area = document->area;
    for (enum incident_loss loss = 0; loss < INCIDENT_LOSSES; loss++) {
        const int end = area.column + area.columns - 1 -
                        (int)(INCIDENT_LOSSES - 1 - loss) * REPORT_VIEW_LOSS_COLUMNS;
        char cell[64];
        report_append_loss(&TEXT_CLEARED(cell), &block->losses, loss, language);
        if (block->kind == REPORT_TABLE)
            ui_right(document->canvas, row, end, STYLE_MUTED,
                     report_loss_headings[loss].in[language]);
        else
            ui_right(document->canvas, row, end, block->is_highlighted ? STYLE_STRONG : STYLE_TEXT,
                     cell);
    }
}

/* A phone has no room for columns. Returns the first row. */
static int report_view_write_row(struct document *document, const struct report_block *block,
                                 const char *text)
{
    struct document probe = *document;
    if (block->is_highlighted && !document->canvas->phone)
        ui_selection(document->canvas, (struct rect){document_row(&probe), document->area.column, 1,
                                                     document->area.columns});

    const int row = report_view_write_row_text(document, block, text);
    if (!document->canvas->phone) {
        report_view_draw_cells(document, block, row);
    } else if (block->kind == REPORT_ROW) {
        char losses[LINE_BYTES];
        oncall_losses_add(&TEXT_CLEARED(losses), &block->losses, document->model->language);
        document_paragraph(document, 6, STYLE_MUTED, losses);
    }
    if (*block->commands)
        document_paragraph(document, 6, STYLE_CODE, block->commands);
    if (*block->note)
        document_paragraph(document, 6, STYLE_MUTED, block->note);
    return row;
}

static void report_view_append_text(struct text *to, const struct report_block *block)
{
    if (*block->author)
        text_printf(to, UI_YOU("%s") ": ", block->author);
    if (block->kind == REPORT_ANSWER)
        text_printf(to, UI_MUTED("%s") " ", block->note);
    if (block->kind == REPORT_EVENT && block->is_highlighted)
        text_printf(to, UI_BAD("%s"), block->text);
    else
        text_add(to, block->text);
    if (block->kind == REPORT_EVENT)
        text_printf(to, "   " UI_MUTED("%s"), block->note);
}

static void report_view_write_block(void *user, const struct report_block *block)
{
    static const char *const marks[] = {
        [REPORT_UNMARKED] = "", [REPORT_PASSED] = UI_GOOD("✓"), [REPORT_FAILED] = UI_BAD("×")};
    static const enum style styles[] = {
        [REPORT_PARAGRAPH] = STYLE_TEXT, [REPORT_REMARK] = STYLE_MUTED, [REPORT_CODE] = STYLE_CODE};
    struct report_view *view = user;
    struct document *document = view->document;
    const struct report_block *previous = &view->previous;
    if (block->is_prose && previous->is_prose)
        document->lines += block->kind != REPORT_ITEM || previous->kind != REPORT_ITEM;
    document->lines += block->kind == REPORT_REMARK && previous->kind != REPORT_REMARK;
    view->previous = *block;

    char text[REPORT_VIEW_TEXT_BYTES];
    int row = -1;
    report_view_append_text(&TEXT_CLEARED(text), block);
    if (block->kind == REPORT_HEADING)
        document_heading(document, block->text);
    else if (block->kind == REPORT_TABLE || block->kind == REPORT_ROW)
        row = report_view_write_row(document, block, text);
    else if (block->label_columns)
        document_item(document, block->label, block->label_columns, text);
    else if (block->mark)
        row = document_paragraph(document, 4, STYLE_TEXT, text);
    else if (block->kind == REPORT_ITEM)
        document_item(document, "-", 2, block->text);
    else
        document_paragraph(document, 0, block->is_highlighted ? STYLE_STRONG : styles[block->kind],
                           block->text);
    ui_text(document->canvas, row, document->area.column + 2, 0, STYLE_TEXT, marks[block->mark]);
}

void report_view_write(struct document *document, enum report_part part)
{
    report_compose(advanced_get_console(document->model), part, report_view_write_block,
                   &(struct report_view){.document = document});
}
