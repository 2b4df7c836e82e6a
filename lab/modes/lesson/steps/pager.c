/* Places blocks on pages.  See pager.h. */
#include "lab/modes/lesson/steps/pager.h"

void pager_break(struct pager *pager)
{
    pager->page += pager->row > 0;
    pager->row = 0;
}

bool pager_place(struct pager *pager, int gap, int rows, struct rect *area)
{
    if (pager->row + gap + rows > pager->area.rows)
        pager_break(pager);
    pager->row += pager->row ? gap : 0;
    *area =
        (struct rect){pager->area.row + pager->row, pager->area.column, rows, pager->area.columns};
    pager->row += rows;
    return pager->page == pager->shown_page;
}

int pager_text_rows(const struct pager *pager, int indent, const char *text)
{
    return text && *text ? ui_paragraph_rows(pager->area.columns - indent, text) : 0;
}

void pager_text(struct pager *pager, const char *text, struct paragraph_style format)
{
    int indent = ui_width(format.prefix), rows = pager_text_rows(pager, indent, text);
    for (int first = 0; first < rows; first += pager->area.rows) {
        struct rect area;
        if (!pager_place(pager, !format.is_tight, ui_min(rows - first, pager->area.rows), &area))
            continue;
        for (int i = 0; i < (format.repeats_prefix ? area.rows : first == 0); i++)
            ui_text(pager->canvas, area.row + i, area.column, 0, STYLE_MUTED, format.prefix);
        ui_paragraph(
            pager->canvas,
            (struct rect){area.row, area.column + indent, area.rows, area.columns - indent}, first,
            format.style, text);
    }
}
