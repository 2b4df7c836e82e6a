/* Draws the stepper's table, in which each order of a row is a dot or a cross. */
#include "lab/app/explore/stepper/stepper.h"
#include "lab/app/view/page.h"

#define LABEL_INDENT    3 /* " ● " */
#define RATIO_COLUMNS   10
#define MIN_DOT_COLUMNS 8

struct orders_table {
    int rows[STEPPER_ROWS], count, selected;
    const struct order_row *results[STEPPER_ROWS];
    char labels[STEPPER_ROWS][EXPLORE_LABEL_BYTES];
    int dots_start, dots_end;                 /* They are equal if there is no room for dots. */
    int ratio_start, ratio_end, deadlock_end; /* The last is 0 if no row has a deadlock. */
    int verdict_start;                        /* 0 on a phone, which has no room for the column. */
    uint32_t max_orders;
    bool has_stopped; /* A search has reached its limit. */
};

static const char *get_deadlock_heading(enum language language)
{
    return tr(language, "Deadlock", "데드락");
}

static void build_orders_table(struct orders_table *table, const struct model *model,
                               const struct canvas *canvas, struct rect area)
{
    const struct explore *explore = explore_get_state(model);
    int label_columns = 0, ratio_columns = RATIO_COLUMNS, end = area.column + area.columns - 1;
    int verdict_columns = ui_width(verdict_get_label(RACE_UNSAFE, model->language));
    bool has_deadlocks = false;
    *table = (struct orders_table){0};
    table->count = stepper_list_rows(explore, table->rows);
    for (int i = 0; i < table->count; i++) {
        const struct order_row *row = table->results[i] = stepper_find_row(explore, table->rows[i]);
        char ratio[EXPLORE_LABEL_BYTES] = "";
        stepper_append_row_label(&TEXT(table->labels[i]), explore, table->rows[i], model->language);
        label_columns = ui_max(label_columns, ui_width(table->labels[i]));
        table->selected = table->rows[i] == stepper_get_selected_row(explore) ? i : table->selected;
        if (!row)
            continue;
        stepper_append_violation_count(&TEXT(ratio), row, model->language);
        ratio_columns = ui_max(ratio_columns, ui_width(ratio));
        table->max_orders =
            row->counts.orders > table->max_orders ? row->counts.orders : table->max_orders;
        table->has_stopped |= row->is_done && !row->counts.is_complete && !row->counts.error.id;
        has_deadlocks |= row->counts.deadlocks > 0;
        if (order_row_has_verdict(row))
            verdict_columns =
                ui_max(verdict_columns,
                       ui_width(stepper_get_verdict_label(&row->counts, model->language)));
    }
    if (!canvas->phone) {
        table->verdict_start = end - verdict_columns;
        end = table->verdict_start - 2;
    }
    table->deadlock_end = has_deadlocks && !canvas->phone ? end : 0;
    table->ratio_end =
        table->deadlock_end ? end - ui_width(get_deadlock_heading(model->language)) - 3 : end;
    table->ratio_start = table->ratio_end - ratio_columns;
    table->dots_start = area.column + LABEL_INDENT + label_columns + 2;
    table->dots_end = canvas->phone || table->ratio_start - 2 - table->dots_start < MIN_DOT_COLUMNS
                          ? table->dots_start
                          : table->ratio_start - 2;
}

/* A row that fits has a dot for each order. When one dot represents several orders, every
 * outcome that occurs still gets a dot, so that a rare failure is visible. */
static void draw_outcome_dots(const struct orders_table *table, struct canvas *canvas, int row,
                              const struct order_counts *counts)
{
    const struct {
        uint32_t count;
        const char *glyph;
        enum style style;
    } kinds[] = {
        {counts->orders - counts->violations - counts->deadlocks, "●",
         counts->is_complete && counts->verdict != RACE_INCONCLUSIVE ? STYLE_GOOD : STYLE_MUTED},
        {counts->deadlocks, "■", STYLE_WARN},
        {counts->violations, "×", STYLE_BAD}};
    uint32_t available = (uint32_t)(table->dots_end - table->dots_start), rounding = 2;
    int pitch = 2 * table->max_orders <= available ? 2 : 1, column = table->dots_start;
    for (size_t i = 0; available && i < sizeof kinds / sizeof *kinds; i++) {
        uint32_t count = kinds[i].count;
        if (counts->orders > available && count)
            count = (count * (available - rounding) + counts->orders - 1) / counts->orders;
        for (; count > 0; count--, column += pitch)
            ui_text(canvas, row, column, 0, kinds[i].style, kinds[i].glyph);
    }
}

static void draw_orders_row(const struct orders_table *table, struct canvas *canvas,
                            struct rect line, int index, enum language language)
{
    static const enum style verdict_styles[] = {
        [RACE_INCONCLUSIVE] = STYLE_WARN, [RACE_UNSAFE] = STYLE_BAD, [RACE_SAFE] = STYLE_GOOD};
    const struct order_row *row = table->results[index];
    bool is_selected = index == table->selected;
    char ratio[EXPLORE_LABEL_BYTES] = "";
    if (row && row->counts.error.id)
        text_add(&TEXT(ratio), tr(language, "error", "오류"));
    else if (row && row->counts.needs_only_retry && !table->verdict_start)
        text_printf(&TEXT(ratio), UI_WARN_BOLD("%s"),
                    tr(language, "safe with a retry", "재시도하면 안전"));
    else if (row && row->counts.deadlocks && !row->counts.violations && !table->deadlock_end)
        text_printf(&TEXT(ratio), UI_WARN_BOLD("%s"), get_deadlock_heading(language));
    else if (order_row_is_inconclusive(row) && !table->verdict_start)
        text_printf(&TEXT(ratio), UI_WARN_BOLD("%s"),
                    verdict_get_label(RACE_INCONCLUSIVE, language));
    else if (row && row->counts.orders)
        stepper_append_violation_count(&TEXT(ratio), row, language);
    else
        text_add(&TEXT(ratio), row ? "..." : UI_HIDDEN);
    int start =
        ui_right(canvas, line.row, table->ratio_end,
                 row && (row->counts.violations || row->counts.error.id) ? STYLE_BAD | STYLE_BOLD
                 : row && !row->counts.is_complete                       ? STYLE_WARN
                 : is_selected                                           ? STYLE_STRONG
                                                                         : STYLE_TEXT,
                 ratio);
    ui_text(canvas, line.row, line.column + 1, 0, is_selected ? STYLE_YOU : STYLE_MUTED,
            is_selected ? "●" : "○");
    ui_text_ellipsis(canvas, line.row, line.column + LABEL_INDENT, start - 1,
                     is_selected ? STYLE_STRONG : STYLE_TEXT, table->labels[index]);
    if (table->verdict_start && order_row_has_verdict(row))
        ui_text(canvas, line.row, table->verdict_start, 0,
                row->counts.needs_only_retry ? STYLE_WARN : verdict_styles[row->counts.verdict],
                stepper_get_verdict_label(&row->counts, language));
    if (!row || !row->counts.orders || row->counts.error.id)
        return;
    draw_outcome_dots(table, canvas, line.row, &row->counts);
    if (table->deadlock_end)
        ui_right(canvas, line.row, table->deadlock_end,
                 row->counts.deadlocks ? STYLE_WARN | STYLE_BOLD : STYLE_TEXT,
                 GROUPED(row->counts.deadlocks));
}

static void draw_orders_headings(const struct orders_table *table, const struct model *model,
                                 struct canvas *canvas, struct rect area, bool scrolls)
{
    const enum language language = model->language;
    int start = ui_right(canvas, area.row, table->ratio_end, STYLE_MUTED,
                         stepper_get_violation_heading(explore_get_state(model), language));
    int column = area.column + 1;
    if (table->deadlock_end)
        ui_right(canvas, area.row, table->deadlock_end, STYLE_MUTED,
                 get_deadlock_heading(language));
    if (scrolls)
        column = 2 + ui_printf(canvas, area.row, column, 0, STYLE_MUTED, "↑↓ %d/%d",
                               table->selected + 1, table->count);
    column = table->dots_end > table->dots_start ? ui_max(column, table->dots_start) : column;
    if (table->has_stopped)
        ui_text(canvas, area.row, column, 0, STYLE_WARN,
                UI_FIT(start - column - 1,
                       tr(language, "Incomplete: the search stopped at its limit",
                          "탐색 한도에 걸려 일부만 확인했습니다"),
                       tr(language, "Incomplete", "일부만 확인")));
    else
        ui_text(canvas, area.row, column, 0, STYLE_MUTED,
                UI_FIT(start - column - 1,
                       tr(language, "Every possible order of the lines", "가능한 모든 실행 순서"),
                       tr(language, "Every order", "모든 실행 순서")));
}

void stepper_draw_table(const struct model *model, struct canvas *canvas, struct rect area)
{
    struct orders_table table;
    build_orders_table(&table, model, canvas, area);
    int available = area.rows - 1, pitch = canvas->phone ? TAP_ROWS : canvas->large ? 2 : 1;
    while (pitch > 1 && pitch * table.count > available)
        pitch--;
    int visible = ui_min(table.count, available), top = area.row + 1 + (pitch > 1);
    int first = ui_max(0, ui_min(table.selected - visible / 2, table.count - visible));
    draw_orders_headings(&table, model, canvas, area, visible < table.count);
    for (int i = 0; i < visible; i++) {
        struct rect line = {top + i * pitch, area.column, 1, area.columns};
        if (first + i == table.selected)
            ui_fill_panel(canvas, line, STYLE_SURFACE,
                          pitch > 1 && line.row + 1 < area.row + area.rows);
        else if (pitch == TAP_ROWS)
            ui_fill_panel(canvas, line, STYLE_BAND, true);
        draw_orders_row(&table, canvas, line, first + i, model->language);
    }
    /* The padding of the selected row would erase the targets of its neighbors. */
    for (int i = 0; i < visible; i++)
        canvas_spot(canvas, area.row + 1 + i * pitch, area.column, pitch, area.columns,
                    (struct spot){SPOT_ITEM, EXPLORE_FIRST_VALUE + table.rows[first + i]});
}
