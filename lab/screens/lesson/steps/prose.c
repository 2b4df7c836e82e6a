/* A lesson's prose on the canvas: wrapped, strong words and code in their own style. */
#include "lab/screens/lesson/steps/prose.h"

#include <string.h>

#include "lab/screens/lesson/flow/flow.h"
#include "lab/screens/lesson/flow/prose_words.h"

#define LINE_COLUMNS 100 /* longer lines are hard to read */

/* --- what is said ----------------------------------------------------------------------------- */

void prose_put(struct prose *prose, struct paragraph paragraph)
{
    if (prose->count < PROSE_PARAGRAPHS && paragraph.text.words)
        prose->rows[prose->count++] = paragraph;
}

void prose_put_note(struct prose *prose, const char *label, const char *words, enum style style)
{
    prose_put(prose, (struct paragraph){{label, STYLE_DIM}, {words, style}, PARAGRAPH_PLAIN, true});
}

void prose_put_question(struct prose *prose, const struct question *question)
{
    prose->wide = true;
    prose_put(prose, (struct paragraph){.text = {question ? question->words : NULL, STYLE_STRONG}});
}

void prose_put_step(struct prose *prose, enum lesson_step step)
{
    const struct lesson_text *text = flow_text(prose->model);
    bool in_list = false;
    for (uint32_t i = 0; i < text->block_count[step]; i++) {
        const struct block *block = &text->blocks[step][i];
        bool item = block->kind == BLOCK_ITEM, code = block->kind == BLOCK_CODE;
        if ((block->kind != BLOCK_PARAGRAPH && !item && !code) ||
            !flow_shows(prose->model, step, block))
            continue;
        prose_put(prose,
                  (struct paragraph){.label.words = item   ? "-"
                                                    : code ? " "
                                                           : NULL,
                                     .text = {block->words, code ? STYLE_ACTION : STYLE_PLAIN},
                                     .kind = code ? PARAGRAPH_LINES : PARAGRAPH_MARKED,
                                     .close = item && in_list});
        in_list = item;
    }
}

void prose_put_paragraphs(struct prose *prose, enum lesson_step step, unsigned first,
                          unsigned count)
{
    const struct lesson_text *text = flow_text(prose->model);
    unsigned at = 0;
    for (uint32_t i = 0; i < text->block_count[step] && at < first + count; i++) {
        const struct block *block = &text->blocks[step][i];
        if (block->kind == BLOCK_PARAGRAPH && flow_shows(prose->model, step, block) &&
            at++ >= first)
            prose_put(prose, (struct paragraph){.text.words = block->words});
    }
}

unsigned prose_paragraphs_before(const struct model *model, enum lesson_step step,
                                 enum block_kind kind)
{
    const struct lesson_text *text = flow_text(model);
    unsigned count = 0;
    for (uint32_t i = 0; i < text->block_count[step]; i++) {
        if (!flow_shows(model, step, &text->blocks[step][i]))
            continue;
        if (text->blocks[step][i].kind == kind)
            break;
        count += text->blocks[step][i].kind == BLOCK_PARAGRAPH;
    }
    return count;
}

/* --- how it is drawn -------------------------------------------------------------------------- */

struct drawing {
    struct canvas *canvas;
    const struct marked *marked;
    size_t at; /* of the marked text: behind the lines drawn so far */
    int row, column;
    enum style plain; /* of what is not marked */
};

/* A line is drawn in runs of one style; its bytes stand in the marked text in the same order. */
static void draw_line(void *user, const char *line)
{
    struct drawing *drawing = user;
    const struct marked *marked = drawing->marked;
    int row = drawing->row++, column = drawing->column;
    while (*line) {
        while (marked->text[drawing->at] == ' ' && *line != ' ')
            drawing->at++;
        uint8_t style = marked->style[drawing->at];
        char run[PROSE_BYTES];
        size_t length = 0;
        while (*line && drawing->at < marked->used && marked->style[drawing->at] == style) {
            drawing->at++;
            run[length++] = *line++;
        }
        if (length == 0) /* composed otherwise than written: the rest in one style */
            while (*line)
                run[length++] = *line++;
        run[length] = 0;
        column = canvas_write(drawing->canvas, row, column, 0,
                              style == STYLE_PLAIN ? drawing->plain : style, run);
    }
}

static bool continues(const struct prose *prose, int at)
{
    return at > 0 && at < prose->count && prose->rows[at].close && prose->rows[at].label.words &&
           prose->rows[at - 1].label.words;
}

/* Where the text of a paragraph begins: behind the widest label of its column. */
static int indent_of(const struct prose *prose, int at)
{
    int widest = 0;
    if (!prose->rows[at].label.words)
        return 0;
    while (continues(prose, at))
        at--;
    do {
        int width = canvas_width(prose->rows[at].label.words);
        widest = width > widest ? width : widest;
    } while (continues(prose, ++at));
    return widest + (widest > 1 ? 2 : 1);
}

/* Returns the row after it.  Rows outside the canvas are only counted. */
static int paragraph_draw(const struct prose *prose, int at, struct canvas *canvas, int row)
{
    const struct paragraph *paragraph = &prose->rows[at];
    int column = indent_of(prose, at), width = canvas->columns - column;
    struct marked marked;
    if (paragraph->label.words)
        canvas_write(canvas, row, 0, 0, paragraph->label.style, paragraph->label.words);
    if (paragraph->kind == PARAGRAPH_LINES)
        return row + text_lines(canvas, row, column, &paragraph->text);
    if (paragraph->kind == PARAGRAPH_MARKED) {
        prose_mark(prose->model, &marked, paragraph->text.words);
    } else {
        struct text text = TEXT(marked.text);
        text_add(&text, paragraph->text.words);
        marked.used = text.used;
        memset(marked.style, STYLE_PLAIN, sizeof marked.style);
    }
    struct drawing drawing = {canvas, &marked, 0, row, column, paragraph->text.style};
    canvas_wrap(marked.text, width < LINE_COLUMNS || prose->wide ? width : LINE_COLUMNS, draw_line,
                &drawing);
    if (paragraph->label.words && paragraph->label.style == STYLE_ACTION) /* a choice */
        canvas_spot(canvas, row, 0, drawing.row - row, canvas->columns,
                    spot_key(paragraph->label.words));
    return drawing.row > row ? drawing.row : row + 1;
}

static int paragraphs_draw(const struct prose *prose, struct canvas *canvas, int first)
{
    int row = first;
    for (int i = 0; i < prose->count; i++)
        row = paragraph_draw(prose, i, canvas, row + (i > 0 && !prose->rows[i].close));
    return row - first;
}

int prose_rows(const struct prose *prose, int columns)
{
    return paragraphs_draw(prose, &(struct canvas){.columns = columns}, 0);
}

void prose_draw(struct canvas *canvas, const void *what)
{
    const struct prose *prose = what;
    int rows = paragraphs_draw(prose, canvas, prose->scrolls ? -(int)prose->model->scroll : 0);
    if (prose->scrolls)
        canvas_scrolls(canvas, rows, canvas->rows);
}
