/* Text on a sheet: wrapped, and drawn as far as it is seen. */
#include "lab/app/view/sheet.h"

#include <string.h>

#include "lab/tui/widgets/boxes.h"
#include "lab/app/view/draw.h"

int sheet_row(const struct sheet *sheet)
{
    int row = sheet->top + sheet->line - sheet->skip;
    return row >= sheet->top && row < sheet->end ? row : -1;
}

struct writing {
    struct sheet *sheet;
    int indent;
    enum style style;
};

static void write_line(void *user, const char *line)
{
    struct writing *writing = user;
    struct sheet *sheet = writing->sheet;
    int row = sheet_row(sheet);
    if (row >= 0)
        canvas_write(sheet->canvas, row, sheet->column + writing->indent,
                     sheet->column + sheet->width, writing->style, line);
    sheet->line++;
}

void sheet_write(struct sheet *sheet, int indent, enum style style, const char *words)
{
    struct writing writing = {sheet, indent, style};
    canvas_wrap(words, sheet->width - indent, write_line, &writing);
}

void sheet_blank(struct sheet *sheet)
{
    sheet->line++;
}

void sheet_pair(struct sheet *sheet, int indent, enum style style, const char *word, int at,
                const char *words)
{
    int row = sheet_row(sheet), before = sheet->line;
    if (row >= 0)
        canvas_write(sheet->canvas, row, sheet->column + indent, sheet->column + at - 1, style,
                     word);
    sheet_write(sheet, at, STYLE_PLAIN, words);
    if (sheet->line == before)
        sheet->line++;
}

void sheet_ended(struct sheet *sheet, struct phrase sign, struct phrase words, struct phrase end)
{
    struct sheet rest = *sheet;
    int row = sheet_row(sheet);
    rest.width -= canvas_width(end.words);
    canvas_write(sheet->canvas, row, sheet->column, 0, sign.style, sign.words ? sign.words : "");
    canvas_write(sheet->canvas, row, sheet->column + rest.width, 0, end.style, end.words);
    sheet_write(&rest, sign.words ? canvas_width(sign.words) : 0, words.style, words.words);
    sheet->line = rest.line;
}

void sheet_part(struct sheet *sheet, const struct lesson_text *text, unsigned part)
{
    for (uint32_t i = 0; i < text->block_count[part]; i++) {
        const struct block *block = &text->blocks[part][i];
        bool item = block->kind == BLOCK_ITEM;
        char plain[4096];
        struct text words = TEXT(plain);
        if (i && !(item && block[-1].kind == BLOCK_ITEM))
            sheet_blank(sheet);
        if (block->kind == BLOCK_CODE) {
            sheet_write(sheet, 3, STYLE_ACTION, block->words);
            continue;
        }
        text_clear(&words);
        lesson_plain(&words, block->words, block->words + strlen(block->words));
        if (item)
            sheet_pair(sheet, 1, STYLE_PLAIN, "-", 3, plain);
        else
            sheet_write(sheet, 0, STYLE_PLAIN, plain);
    }
}

void scrolled_draw(struct canvas *canvas, const void *what)
{
    const struct scrolled *text = what;
    int width = text->width && text->width < canvas->columns ? text->width : canvas->columns;
    struct sheet sheet = {.canvas = canvas, .width = width}; /* nothing is seen: it counts */
    text->write(&sheet, text->model);
    int lines = sheet.line, over = lines > canvas->rows ? lines - canvas->rows : 0;
    int scroll = text->scroll < over ? text->scroll : over;
    canvas_scrolls(canvas, lines, canvas->rows);
    sheet.top = text->low && !over ? canvas->rows - lines : 0;
    sheet.end = canvas->rows;
    sheet.skip = text->from_end ? over - scroll : scroll;
    sheet.line = 0;
    text->write(&sheet, text->model);
}

void sheet_body(struct canvas *canvas, bool prompt,
                void (*draw)(struct canvas *canvas, const void *what), const void *what)
{
    enum { ALL, TITLE, BODY, LEFT, OWN, RIGHT, FOOT, BOXES };
    const struct box boxes[BOXES] = {
        [TITLE] = {.rows = {BODY_TOP, 0, 0}},
        [BODY] = {.across = true, .rows = {1, 0, 1}},
        [LEFT] = {BODY, .columns = {MARGIN, 0, 0}},
        [OWN] = {BODY, .columns = {1, 0, 1}, .draw = draw, .what = what},
        [RIGHT] = {BODY, .columns = {MARGIN, 0, 0}},
        [FOOT] = {.rows = {prompt ? 1 : canvas->rows - draw_body_end(canvas), 0, 0}},
    };
    if (prompt)
        draw_blank(canvas, draw_body_end(canvas), 1);
    boxes_draw(boxes, BOXES, canvas);
}
