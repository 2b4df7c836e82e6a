/* Draws a level's list of changes, and what the selected one does. */
#include "lab/app/view/live.h"
#include "lab/app/view/live_layout.h"
#include "lab/modes/brief/state.h"

#define CHANGES_LIST_COLUMNS 62
#define CHANGES_WIDE_COLUMNS 104 /* From this width on, the explanation is beside the list. */

void changes_append_heading(struct text *to, const struct model *model)
{
    const struct design *design = design_of(model);
    const struct level_progress *levels = &design->levels;
    if (levels->listed_level == levels->level)
        text_printf(to, tr(model->language, "Choose up to %u changes", "최대 %u개를 선택하세요"),
                    levels_get(design->brief, levels->level)->max_changes);
    else
        text_printf(to, tr(model->language, "Changes of level %u", "레벨 %u의 변경"),
                    levels->listed_level);
}

void changes_append_price(struct text *to, const struct model *model, uint32_t row)
{
    const struct design *design = design_of(model);
    const int64_t price = design->levels.prices[row];
    if (price == 0) {
        text_add(to, tr(model->language, "free", "무료"));
        return;
    }

    text_add_char(to, price > 0 ? '+' : '-');
    brief_money_add(to, design->brief, (uint64_t)(price > 0 ? price : -price), model->language);
}

static void changes_append_explanation(struct text *to, const struct model *model, uint32_t row)
{
    const struct design *design = design_of(model);
    const struct level *listed = levels_get(design->brief, design->levels.listed_level);
    const struct level_change *change = &design->brief->levels->changes[listed->offers[row]];
    text_add(to, change->effect[model->language]);
    if (change->settings[model->language])
        text_printf(to, "\n" UI_CODE("%s"), change->settings[model->language]);
}

/* Every row gets the room of the longest explanation, so that the list stays still. */
static int changes_count_explanation_rows(const struct model *model, int columns)
{
    const struct design *design = design_of(model);
    int rows = 0;
    for (uint32_t i = 0; i < levels_get(design->brief, design->levels.listed_level)->offer_count;
         i++) {
        char explanation[ANSWER_BYTES] = "";
        changes_append_explanation(&TEXT(explanation), model, i);
        rows = ui_max(rows, ui_paragraph_rows(columns, explanation));
    }
    return rows;
}

int changes_count_rows(const struct model *model, const struct canvas *canvas, int columns)
{
    const struct design *design = design_of(model);
    const int rows = 1 + (int)levels_get(design->brief, design->levels.listed_level)->offer_count;
    if (columns >= CHANGES_WIDE_COLUMNS)
        return rows + 1;
    return rows + changes_count_explanation_rows(model, columns - 2 * !canvas->phone);
}

/* A phone has no digits, and wraps a title instead of shortening it. */
static void changes_draw_row(const struct model *model, struct canvas *canvas, struct rect area,
                             uint32_t row)
{
    const struct design *design = design_of(model);
    const struct level_progress *levels = &design->levels;
    const uint32_t change = levels_get(design->brief, levels->listed_level)->offers[row];
    const char *title = design->brief->levels->changes[change].title[model->language];
    const bool is_selected = row == levels->cursor;
    const int line = area.row + (area.rows == TAP_ROWS);
    const enum style style = is_selected ? STYLE_STRONG : STYLE_TEXT;
    char price[48] = "";

    /* Two changes that share a host are each free, although the host is not. */
    if (levels->prices[row] || !(levels->changes & levels_bit(change)))
        changes_append_price(&TEXT(price), model, row);

    if (is_selected)
        ui_fill_panel(canvas,
                      (struct rect){canvas->phone ? area.row : line, area.column,
                                    canvas->phone ? area.rows : 1, area.columns},
                      STYLE_SURFACE, false);
    if (is_selected && !canvas->phone)
        ui_selection(canvas, (struct rect){line, area.column, 1, area.columns});

    int column = area.column;
    if (!canvas->phone)
        column = ui_printf(canvas, line, column + 1, 0, STYLE_YOU | STYLE_BOLD, "%u ", row + 1);
    column = ui_text(canvas, line, column, 0, STYLE_MUTED,
                     levels->changes & levels_bit(change) ? UI_YOU("[✓] ") : "[ ] ");
    const int end = area.column + area.columns - !canvas->phone;
    const int title_end =
        ui_right(canvas, line, end, levels->prices[row] ? STYLE_TEXT : STYLE_MUTED, price) - 1;

    const struct rect room = {line, column, area.row + area.rows - line, title_end - column};
    if (canvas->phone && ui_paragraph_rows(room.columns, title) <= room.rows)
        ui_paragraph(canvas, room, 0, style, title);
    else
        ui_text_ellipsis(canvas, line, column, title_end, style, title);
    canvas_spot(canvas, area.row, area.column, area.rows, area.columns,
                (struct spot){SPOT_ITEM, (int32_t)row});
}

static void changes_draw_list(const struct model *model, struct canvas *canvas, struct rect *area,
                              int row_height)
{
    const struct design *design = design_of(model);
    const struct rect heading = live_take_rows(area, 1);
    const int margin = !canvas->phone;
    char title[120] = "";
    changes_append_heading(&TEXT(title), model);
    ui_text(canvas, heading.row, heading.column + margin, 0, STYLE_YOU | STYLE_BOLD, title);
    ui_right(canvas, heading.row, heading.column + heading.columns - margin, STYLE_MUTED,
             tr(model->language, "A month", "월 비용"));

    if (row_height > 1 && !canvas->phone)
        live_take_rows(area, 1);
    for (uint32_t i = 0;
         i < levels_get(design->brief, design->levels.listed_level)->offer_count && area->rows > 0;
         i++)
        changes_draw_row(model, canvas, live_take_rows(area, row_height), i);
}

void changes_draw(struct frame_context *frame, struct canvas *canvas, struct rect area)
{
    const struct model *model = frame->model;
    const struct design *design = design_of(model);
    const int count = (int)levels_get(design->brief, design->levels.listed_level)->offer_count;
    const int spare = area.rows - changes_count_rows(model, canvas, area.columns);
    const int max_height = canvas->phone ? TAP_ROWS : 1 + (canvas->rows >= LIVE_GAP_ROWS);
    const int row_height = ui_max(1, ui_min(1 + (spare - !canvas->phone) / count, max_height));
    char explanation[ANSWER_BYTES] = "";
    changes_append_explanation(&TEXT(explanation), model, design->levels.cursor);

    if (area.columns < CHANGES_WIDE_COLUMNS) {
        changes_draw_list(model, canvas, &area, row_height);
        live_take_rows(&area, row_height == 1 && spare > 0);
        area.column += !canvas->phone;
        area.columns -= 2 * !canvas->phone;
        ui_paragraph(canvas, area, 0, STYLE_TEXT, explanation);
        return;
    }

    struct rect card = {area.row, area.column + CHANGES_LIST_COLUMNS + 2, area.rows,
                        ui_min(area.columns, PAGE_TEXT_COLUMNS + 6) - CHANGES_LIST_COLUMNS - 2};
    card.rows = ui_min(card.rows, changes_count_explanation_rows(model, card.columns - 6) + 2);
    area.columns = CHANGES_LIST_COLUMNS;
    changes_draw_list(model, canvas, &area, row_height);

    const char *title =
        frame_context_print(frame, tr(model->language, "What change %u does", "%u번 변경의 내용"),
                            design->levels.cursor + 1);
    ui_paragraph(canvas, ui_frame(canvas, card, 2, &(struct ui_frame){.title = title}), 0,
                 STYLE_TEXT, explanation);
}
