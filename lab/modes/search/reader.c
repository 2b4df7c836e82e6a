/*
 * Shows the passage that matched a search, within its section. It opens no lesson, so it changes no
 * progress, and it shows no figure that a question asks for.
 */
#include "lab/modes/search/screen.h"

#include <string.h>

#include "lab/app/input/keys.h"
#include "lab/app/open/open.h"
#include "lab/app/view/code_block.h"
#include "lab/app/view/console.h"
#include "lab/app/view/page.h"
#include "lab/app/view/scroll_marks.h"
#include "lab/course/lesson/lesson.h"
#include "lab/modes/search/index/passage.h"

#define READER_INDENT 2

struct reader_section {
    const struct passage *first, *match, *end;
    int match_top, match_end; /* The rows on which the match was drawn. */
};

static const struct found_row *reader_get_row(const struct model *model)
{
    return &found_of(model)->rows[found_of(model)->cursor];
}

static bool reader_shares_section(const struct passage *a, const struct passage *b)
{
    return a->section == b->section && a->part == b->part;
}

static struct reader_section reader_get_section(const struct model *model)
{
    const struct found_row *row = reader_get_row(model);
    const struct passages *all = passages_list(model, row, model->language);
    const struct passage *match =
        &all->items[ui_max(0, ui_min(row->passage_number, all->count) - 1)];
    struct reader_section section = {.first = match, .match = match, .end = match};
    while (section.first > all->items && reader_shares_section(section.first - 1, match))
        section.first--;
    while (section.end < all->items + all->count && reader_shares_section(section.end, match))
        section.end++;
    return section;
}

/* Returns the row after the section. */
static int reader_draw_section(struct reader_section *section, struct canvas *canvas, int row,
                               enum language language)
{
    struct rect area = {row, READER_INDENT, INT16_MAX, canvas->columns - READER_INDENT - 1};
    bool hides_figures = false;
    for (const struct passage *at = section->first; at < section->end; at++, area.row++) {
        char text[PASSAGE_BYTES] = "";
        const int top = area.row;
        hides_figures |= !passage_append_text(&TEXT(text), at);
        if (!at->syntax[0])
            console_style_code(text);
        if (!text[0] && at != section->match) {
            area.row--;
            continue;
        }
        if (at->label[0])
            area.row += ui_paragraph(canvas, area, 0, STYLE_STRONG, at->label);
        area.row += at->syntax[0] ? code_draw(canvas, area, at->syntax, text)
                                  : ui_paragraph(canvas, area, 0, STYLE_TEXT, text);
        if (at != section->match)
            continue;
        section->match_top = top;
        section->match_end = area.row;
        for (int marked = top; marked < area.row; marked++)
            ui_text(canvas, marked, 0, 0, STYLE_YOU, "▌");
    }
    if (!hides_figures)
        return area.row - 1;
    return area.row +
           ui_paragraph(canvas, area, 0, STYLE_MUTED,
                        tr(language, "The lesson also gives the figures that its run measures.",
                           "강의를 열면 실행에서 측정한 수치도 함께 볼 수 있습니다."));
}

/* Leaves room for the scroll hint and the button. */
static struct rect reader_get_area(const struct canvas *canvas)
{
    struct rect area = page_center_body(page_body(canvas));
    area.rows -= canvas->phone ? TAP_ROWS : 2;
    return area;
}

static int reader_measure(struct reader_section *section, const struct canvas *canvas,
                          enum language language)
{
    struct canvas scratch;
    if (!ui_part_begin(&scratch, canvas, (struct rect){0, 0, 1, reader_get_area(canvas).columns}))
        return 0;
    int rows = reader_draw_section(section, &scratch, 0, language);
    canvas_release(&scratch);
    return rows;
}

static void reader_draw(const struct model *model, struct canvas *canvas)
{
    struct reader_section section = reader_get_section(model);
    struct rect area = reader_get_area(canvas);
    struct canvas viewport;
    page_header(canvas, &(struct page_header){.title = reader_get_row(model)->name,
                                              .right = model_say(model, section.match->section)});
    const int rows = reader_measure(&section, canvas, model->language);
    const int hidden = ui_max(0, rows - area.rows), first = ui_min((int)model->scroll, hidden);
    if (!ui_part_begin(&viewport, canvas, area))
        return;
    reader_draw_section(&section, &viewport, -first, model->language);
    ui_part_end(&viewport, canvas, area);
    scroll_marks_draw(model, canvas, area, first, rows);
    area.row += 1 + (canvas->phone ? area.rows : rows - hidden);
    area.rows = 1;
    if (canvas->phone && hidden)
        page_scroll_button(canvas, &area, first < hidden ? "PgDn" : "Home", first == hidden);
    ui_button(canvas, area.row, area.column,
              &(struct ui_button){"Enter",
                                  found_get_open_label(reader_get_row(model), model->language),
                                  .primary = true, .padded = canvas->phone,
                                  .columns = canvas->phone ? area.columns : 0});
}

static void reader_describe(const struct model *model, struct text *to)
{
    const struct passage *match = reader_get_section(model).match;
    char text[PASSAGE_BYTES] = "";
    passage_append_text(&TEXT(text), match);
    text_printf(to, "%s: %s\n%s\n", reader_get_row(model)->name, model_say(model, match->section),
                match->label);
    lesson_plain(to, text, text + strlen(text));
}

static void reader_open(struct model *model, uint64_t)
{
    struct reader_section section = reader_get_section(model);
    struct canvas canvas;
    model_show(model, &passage_screen);
    if (!canvas_init(&canvas, model->rows, model->columns))
        return;
    const int visible = reader_get_area(&canvas).rows;
    const int rows = reader_measure(&section, &canvas, model->language);
    if (section.match_end > visible)
        model->scroll = (uint32_t)ui_min(section.match_top, rows - visible);
    canvas_release(&canvas);
}

static const struct action reader_keys[] = {
    {"Enter", IN_HELP, {"open", "열기"}, .call = found_open_selected},
    {.also = scroll_keys},
    {"Esc", ON_LINE, {"results", "검색 결과"}, .call = model_back, .group = KEYS_GENERAL},
    {0}};

const struct screen passage_screen = {.name = "passage",
                                      .shows = SHOWS_WORK | SHOWS_PHONE,
                                      .back = TO_HOME,
                                      .draw = reader_draw,
                                      .keys = reader_keys,
                                      .step = scroll_step,
                                      .open = reader_open,
                                      .describe = reader_describe};
