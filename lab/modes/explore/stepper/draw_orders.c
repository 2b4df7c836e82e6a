/* Draws the stepper's table, in which each order of a row is a dot or a cross. */
#include "lab/modes/explore/stepper/stepper.h"
#include "lab/tui/ui/comparison_table.h"

#define RATIO_COLUMNS 10

struct orders_table {
    struct ui_comparison_row rows[STEPPER_ROWS];
    const struct order_row *results[STEPPER_ROWS];
    uint32_t max_orders;
};

static const char *get_deadlock_heading(enum language language)
{
    return tr(language, "Deadlock", "데드락");
}

/* A row that fits has a dot for each order. When one dot represents several orders, every
 * outcome that occurs still gets a dot, so that a rare failure is visible. */
static void draw_outcome_dots(const void *user, struct canvas *canvas, struct rect line, int index)
{
    const struct orders_table *table = user;
    if (!table->results[index] || table->results[index]->counts.error.id)
        return;

    const struct order_counts *counts = &table->results[index]->counts;
    const struct {
        uint32_t count;
        const char *glyph;
        enum style style;
    } kinds[] = {
        {counts->orders - counts->violations - counts->deadlocks, "●",
         counts->is_complete && counts->verdict != RACE_INCONCLUSIVE ? STYLE_GOOD : STYLE_MUTED},
        {counts->deadlocks, "■", STYLE_WARN},
        {counts->violations, "×", STYLE_BAD}};
    uint32_t available = (uint32_t)line.columns, rounding = 2;
    int pitch = 2 * table->max_orders <= available ? 2 : 1, column = line.column;
    for (size_t i = 0; available && i < sizeof kinds / sizeof *kinds; i++) {
        uint32_t count = kinds[i].count;
        if (counts->orders > available && count)
            count = (count * (available - rounding) + counts->orders - 1) / counts->orders;
        for (; count > 0; count--, column += pitch)
            ui_text(canvas, line.row, column, 0, kinds[i].style, kinds[i].glyph);
    }
}

/* A phone has no other column, so this one also says what the count alone would hide. */
static void append_orders_figure(struct text *to, const struct order_row *row, bool is_phone,
                                 enum language language)
{
    const struct order_counts *counts = &row->counts;
    char ratio[EXPLORE_LABEL_BYTES] = "...";
    if (counts->orders)
        stepper_append_violation_count(&TEXT_CLEARED(ratio), row, language);

    if (counts->error.id)
        text_printf(to, UI_BAD_BOLD("%s"), tr(language, "error", "오류"));
    else if (is_phone && counts->needs_only_retry)
        text_printf(to, UI_WARN_BOLD("%s"), tr(language, "safe with a retry", "재시도하면 안전"));
    else if (is_phone && counts->deadlocks && !counts->violations)
        text_printf(to, UI_WARN_BOLD("%s"), get_deadlock_heading(language));
    else if (is_phone && order_row_is_inconclusive(row))
        text_printf(to, UI_WARN_BOLD("%s"), verdict_get_label(RACE_INCONCLUSIVE, language));
    else if (counts->violations)
        text_printf(to, UI_BAD_BOLD("%s"), ratio);
    else if (!counts->is_complete)
        text_printf(to, UI_WARN("%s"), ratio);
    else
        text_add(to, ratio);
}

static void fill_orders_row(struct ui_comparison_row *to, const struct order_row *row,
                            bool is_phone, enum language language)
{
    static const enum style verdict_styles[] = {
        [RACE_INCONCLUSIVE] = STYLE_WARN, [RACE_UNSAFE] = STYLE_BAD, [RACE_SAFE] = STYLE_GOOD};
    const struct order_counts *counts = &row->counts;
    append_orders_figure(&TEXT(to->figures[0]), row, is_phone, language);
    if (counts->orders && !counts->error.id)
        text_printf(&TEXT(to->figures[1]), counts->deadlocks ? UI_WARN_BOLD("%s") : "%s",
                    GROUPED(counts->deadlocks));
    if (is_phone || !order_row_has_verdict(row))
        return;

    text_printf(&TEXT(to->verdict), UI_STYLED("%s"),
                UI_LETTER(counts->needs_only_retry ? STYLE_WARN : verdict_styles[counts->verdict]),
                stepper_get_verdict_label(counts, language));
    text_add(&TEXT(to->short_verdict), to->verdict);
}

void stepper_draw_table(const struct model *model, struct canvas *canvas, struct rect area)
{
    static struct orders_table orders; /* It is too large for the stack. */
    const struct explore *explore = explore_get_state(model);
    const enum language language = model->language;
    int values[STEPPER_ROWS];
    struct ui_comparison table = {
        .labels.heading = tr(language, UI_MUTED("Every order"), UI_MUTED("모든 실행 순서")),
        .figures = {{stepper_get_violation_heading(explore, language), RATIO_COLUMNS},
                    {get_deadlock_heading(language), 0}},
        .figure_count = 1,
        .verdicts.min_width = ui_width(verdict_get_label(RACE_UNSAFE, language)),
        .rows = orders.rows,
        .row_count = stepper_list_rows(explore, values),
        .draw_bar = draw_outcome_dots,
        .user = &orders};
    orders = (struct orders_table){0};

    for (int i = 0; i < table.row_count; i++) {
        struct ui_comparison_row *row = &orders.rows[i];
        const struct order_row *result = orders.results[i] = stepper_find_row(explore, values[i]);
        row->target = (struct spot){SPOT_ITEM, EXPLORE_FIRST_VALUE + values[i]};
        stepper_append_row_label(&TEXT(row->label), explore, values[i], language);
        if (values[i] == stepper_get_selected_row(explore))
            table.selected = i;
        if (!result) {
            text_add(&TEXT(row->figures[0]), UI_HIDDEN);
            continue;
        }

        fill_orders_row(row, result, canvas->phone, language);
        table.short_verdict_width = ui_max(table.short_verdict_width, ui_width(row->verdict));
        if (result->counts.orders > orders.max_orders)
            orders.max_orders = result->counts.orders;
        if (result->counts.deadlocks && !canvas->phone)
            table.figure_count = 2;
        if (result->is_done && !result->counts.is_complete && !result->counts.error.id)
            table.labels.heading = tr(language, UI_WARN("Incomplete"), UI_WARN("일부만 확인"));
    }
    ui_comparison_draw(canvas, area, &table);
}
