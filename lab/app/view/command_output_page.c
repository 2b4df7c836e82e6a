/* Draws a command's output as a full page, for tables and links that do not fit in an overlay. */
#include "lab/app/view/chrome.h"

#include <stdlib.h>
#include <string.h>

#include "lab/app/open/linked_run.h"
#include "lab/app/view/console.h"

/* A link uses whole rows without a margin, so that selecting it does not copy any spaces. */
static void draw_link(struct canvas *canvas, struct rect area, int row, const char *link)
{
    char url[ANSWER_BYTES];
    text_add_bytes(&TEXT_CLEARED(url), link, strcspn(link, "\n"));

    for (int left = (int)strlen(url); left > 0; left -= canvas->columns, row++) {
        int bytes = ui_min(left, canvas->columns);
        if (row >= area.row && row < area.row + area.rows) {
            ui_printf(canvas, row, 0, 0, STYLE_CODE, "%.*s", bytes, link);
            canvas_link(canvas, row, 0, bytes, url);
        }
        link += bytes;
    }
}

void chrome_wide_answer(const struct model *model, struct canvas *canvas)
{
    char text[ANSWER_BYTES], title[LINE_BYTES];
    const char *link = linked_run_in_answer(model);
    text_printf(&TEXT(text), "%.*s", (int)(link ? link - model->answer : ANSWER_BYTES),
                model->answer);
    text_printf(&TEXT(title), "%s", UI_FIT(canvas->columns - 16, model->last_command));
    canvas_clear(canvas);
    struct rect body = page_header(canvas, &(struct page_header){.title = *title ? title : NULL});
    struct rect area = {body.row, 1, canvas->rows - 1 - body.row, canvas->columns - 1};
    char *output = console_expand_tabs(text);
    int text_rows = ui_paragraph_rows(area.columns, output);
    int link_rows = link ? ((int)strcspn(link, "\n") + canvas->columns - 1) / canvas->columns : 0;
    canvas_scrolls(canvas, text_rows + link_rows, area.rows);
    int first = (int)(model->scroll < canvas->scroll_most ? model->scroll : canvas->scroll_most);
    ui_paragraph(canvas, area, first, STYLE_TEXT, output);
    free(output);
    if (link)
        draw_link(canvas, area, area.row + text_rows - first, link);
    int column = body.column;
    if (canvas->scroll_most) {
        column = 3 + ui_text(canvas, canvas->rows - 1, column, 0, STYLE_MUTED,
                             tr(model->language, UI_YOU("↑↓") " scroll", UI_YOU("↑↓") " 스크롤"));
        canvas_spot(canvas, canvas->rows - 1, body.column, 1, column - 3 - body.column,
                    spot_key("Down"));
        canvas_spot(canvas, canvas->rows - 1, body.column, 1, 1, spot_key("Up"));
    }
    ui_text(canvas, canvas->rows - 1, column, 0, STYLE_MUTED,
            tr(model->language, UI_YOU("Esc") " close", UI_YOU("Esc") " 닫기"));
}
