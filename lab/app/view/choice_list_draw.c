/* Lays out and draws a list of choices. See choice_list_draw.h. */
#include "lab/app/view/choice_list_draw.h"

#include "lab/app/view/live.h"
#include "lab/tui/ui/table.h"

enum { CHOICE_CHECKBOX_COLUMNS = 4, CHOICE_DIGIT_COLUMNS = 2, CHOICE_NUMBERED_ROWS = 9 };

struct choice_layout {
    const struct model *model;
    const struct choice_list *list;
    bool is_phone, has_digits;
    int columns;
    int mark_columns, indent;       /* The label starts `indent` columns from the left. */
    int text_rows[CHOICE_ROWS_MAX]; /* The height of each row's label and note. */
    int gap, min_height;            /* A row's height is its text and the gap, or this minimum. */
    int first, end;                 /* The visible rows. */
};

/* --- Layout ----------------------------------------------------------------------------------- */

static void choice_layout_describe(const struct choice_layout *layout, int index,
                                   struct choice_row *row)
{
    *row = (struct choice_row){0};
    layout->list->describe(layout->model, index, row);
}

/* The label leaves room for the tag, but the note may extend below it. */
static int choice_layout_count_label_columns(const struct choice_layout *layout,
                                             const struct choice_row *row)
{
    int columns = layout->columns - layout->indent - 1;
    if (row->tag[0])
        columns -= ui_width(row->tag) + 1;
    return ui_max(1, columns);
}

static void choice_layout_init(struct choice_layout *layout, const struct model *model,
                               const struct canvas *canvas, int columns,
                               const struct choice_list *list)
{
    struct choice_row row;
    *layout = (struct choice_layout){.model = model,
                                     .list = list,
                                     .is_phone = canvas->phone,
                                     .has_digits =
                                         !list->hides_digits && !(canvas->phone && list->toggle),
                                     .columns = columns,
                                     .end = list->count};

    for (int i = 0; i < list->count; i++) {
        choice_layout_describe(layout, i, &row);
        if (row.mark[0])
            layout->mark_columns = ui_max(layout->mark_columns, ui_width(row.mark) + 1);
    }
    layout->indent = 1 + layout->has_digits * CHOICE_DIGIT_COLUMNS + layout->mark_columns;
    if (list->toggle)
        layout->indent += CHOICE_CHECKBOX_COLUMNS;

    for (int i = 0; i < list->count; i++) {
        choice_layout_describe(layout, i, &row);
        layout->text_rows[i] =
            ui_max(1,
                   ui_paragraph_rows(choice_layout_count_label_columns(layout, &row), row.label)) +
            ui_paragraph_rows(columns - layout->indent - 1, row.note);
    }
}

/* On a phone, each row has its own padding above and below. Elsewhere, neighbors share a row. */
static void choice_layout_set_spacing(struct choice_layout *layout, bool is_spaced)
{
    layout->gap = is_spaced;
    if (layout->is_phone) {
        layout->gap++;
        layout->min_height = TAP_ROWS;
    }
}

static int choice_layout_get_height(const struct choice_layout *layout, int index)
{
    return ui_max(layout->min_height, layout->text_rows[index] + layout->gap);
}

/* This is the padding above the first row, which no neighbor provides. */
static int choice_layout_get_top_gap(const struct choice_layout *layout)
{
    return !layout->is_phone && layout->gap;
}

static int choice_layout_sum_heights(const struct choice_layout *layout, int first, int end)
{
    int rows = choice_layout_get_top_gap(layout);
    for (int i = first; i < end; i++)
        rows += choice_layout_get_height(layout, i);
    return rows;
}

/* Shows the rows around the selected one. */
static void choice_layout_scroll(struct choice_layout *layout, int rows)
{
    layout->first = ui_max(0, layout->list->selected);
    layout->end = layout->first + 1;

    for (bool has_grown = true; has_grown;) {
        const int visible = layout->end - layout->first;
        if (layout->end < layout->list->count &&
            choice_layout_sum_heights(layout, layout->first, layout->end + 1) <= rows)
            layout->end++;
        if (layout->first > 0 &&
            choice_layout_sum_heights(layout, layout->first - 1, layout->end) <= rows)
            layout->first--;
        has_grown = layout->end - layout->first > visible;
    }
}

/* Shows the page that has the selected row. */
static void choice_layout_turn_page(struct choice_layout *layout, int rows)
{
    layout->end = 0;
    do {
        layout->first = layout->end++;
        while (layout->end < layout->list->count &&
               choice_layout_sum_heights(layout, layout->first, layout->end + 1) <= rows)
            layout->end++;
    } while (layout->end <= layout->list->selected);
}

/* Returns the rows that are needed below the list to lead to its hidden part. */
static int choice_layout_fit(struct choice_layout *layout, int rows)
{
    const int count = layout->list->count;
    choice_layout_set_spacing(layout, true);
    if (choice_layout_sum_heights(layout, 0, count) > rows)
        choice_layout_set_spacing(layout, false);
    if (choice_layout_sum_heights(layout, 0, count) <= rows)
        return 0;

    layout->gap = 0;
    if (choice_layout_sum_heights(layout, 0, count) <= rows)
        return 0;
    if (layout->is_phone && rows >= 2 * TAP_ROWS) {
        choice_layout_set_spacing(layout, false);
        choice_layout_turn_page(layout, rows - TAP_ROWS);
        return TAP_ROWS;
    }

    layout->min_height = 0;
    if (choice_layout_sum_heights(layout, 0, count) <= rows)
        return 0;
    choice_layout_scroll(layout, rows - 1);
    return rows > 1;
}

int choice_list_measure(const struct model *model, const struct canvas *canvas, int columns,
                        const struct choice_list *list, bool is_spaced)
{
    struct choice_layout layout;
    choice_layout_init(&layout, model, canvas, columns, list);
    choice_layout_set_spacing(&layout, is_spaced);
    return (list->heading != NULL) + choice_layout_sum_heights(&layout, 0, list->count);
}

/* --- Drawing ---------------------------------------------------------------------------------- */

/* A phone fills every row, so that it looks like a button. `text` lies within `target`. */
static void choice_list_draw_background(const struct choice_layout *layout, struct canvas *canvas,
                                        struct rect target, struct rect text, bool is_selected)
{
    const bool is_padded = text.row > target.row || choice_layout_get_top_gap(layout);
    if (is_selected) {
        ui_fill_panel(canvas, text, STYLE_SURFACE, is_padded);
        ui_selection(canvas, text);
    } else if (layout->is_phone && target.rows > text.rows) {
        ui_fill_panel(canvas, text, STYLE_BAND, is_padded);
    }
}

static void choice_list_draw_row(const struct choice_layout *layout, struct canvas *canvas,
                                 struct rect target, int index)
{
    const struct choice_list *list = layout->list;
    const bool is_selected = index == list->selected;
    const int number = index + 1 - list->has_baseline;
    struct rect text = target;
    text.rows = ui_min(target.rows, layout->text_rows[index]);
    text.row += (target.rows - text.rows) / 2;
    choice_list_draw_background(layout, canvas, target, text, is_selected);

    enum style digit_style = STYLE_MUTED, label_style = STYLE_TEXT;
    if (is_selected) {
        digit_style = STYLE_YOU | STYLE_BOLD;
        label_style = STYLE_STRONG;
    }

    struct choice_row row;
    choice_layout_describe(layout, index, &row);
    const int label_column = text.column + layout->indent;
    const int mark_column = label_column - layout->mark_columns;
    if (layout->has_digits && number >= 1 && number <= CHOICE_NUMBERED_ROWS)
        ui_printf(canvas, text.row, text.column + 1, 0, digit_style, "%d", number);
    if (list->toggle)
        ui_text(canvas, text.row, mark_column - CHOICE_CHECKBOX_COLUMNS, 0, STYLE_MUTED,
                row.is_checked ? UI_YOU("[✓]") : "[ ]");
    ui_text(canvas, text.row, mark_column, 0, STYLE_TEXT, row.mark);
    ui_right(canvas, text.row, text.column + text.columns - 1, STYLE_MUTED, row.tag);

    text.column = label_column;
    text.columns = choice_layout_count_label_columns(layout, &row);
    live_take_rows(&text, ui_paragraph(canvas, text, 0, label_style, row.label));
    text.columns = layout->columns - layout->indent - 1;
    ui_paragraph(canvas, text, 0, STYLE_MUTED, row.note);
}

static void choice_list_draw_page_button(const struct choice_layout *layout, struct canvas *canvas,
                                         struct rect area, bool is_forward)
{
    char label[40];
    int hidden = layout->first, index = layout->first - 1;
    const char *arrow = "↑";
    if (is_forward) {
        hidden = layout->list->count - layout->end;
        index = layout->end;
        arrow = "↓";
    }
    if (!hidden)
        return;

    text_printf(&TEXT(label), tr(layout->model->language, "%s %d more", "%s %d개 더"), arrow,
                hidden);
    ui_button(canvas, area.row + 1, area.column,
              &(struct ui_button){.label = label, .padded = true, .columns = area.columns});
    canvas_spot(canvas, area.row, area.column, area.rows, area.columns,
                choice_list_make_page_spot(index));
}

static void choice_list_draw_footer(const struct choice_layout *layout, struct canvas *canvas,
                                    struct rect footer)
{
    if (footer.rows < TAP_ROWS) {
        ui_hidden_rows(canvas, footer.row, footer.column + 1, layout->first,
                       layout->list->count - layout->end, layout->model->language);
        return;
    }

    struct rect button = footer;
    button.columns = (footer.columns - 1) / 2;
    choice_list_draw_page_button(layout, canvas, button, false);
    button.column += footer.columns - button.columns;
    choice_list_draw_page_button(layout, canvas, button, true);
}

int choice_list_draw(const struct model *model, struct canvas *canvas, struct rect area,
                     const struct choice_list *list)
{
    const int top = area.row, right = area.column + area.columns - 1;
    if (list->heading && area.rows > 1) {
        const int end = ui_right(canvas, top, right, STYLE_MUTED, list->tag_heading);
        ui_text_ellipsis(canvas, top, area.column + 1, end, STYLE_YOU | STYLE_BOLD, list->heading);
        live_take_rows(&area, 1);
    }
    if (area.rows < 1)
        return 0;

    struct choice_layout layout;
    choice_layout_init(&layout, model, canvas, area.columns, list);
    const struct rect footer = live_take_last_rows(&area, choice_layout_fit(&layout, area.rows));
    live_take_rows(&area, choice_layout_get_top_gap(&layout));

    struct rect targets[CHOICE_ROWS_MAX];
    for (int i = layout.first; i < layout.end; i++) {
        targets[i] = live_take_rows(&area, choice_layout_get_height(&layout, i));
        choice_list_draw_row(&layout, canvas, targets[i], i);
    }
    /* The targets come last, because the selected row's padding would erase its neighbor's. */
    for (int i = layout.first; i < layout.end; i++)
        canvas_spot(canvas, targets[i].row, targets[i].column, targets[i].rows, targets[i].columns,
                    choice_list_make_spot(i));

    if (!footer.rows)
        return area.row - top;
    choice_list_draw_footer(&layout, canvas, footer);
    return footer.row + footer.rows - top;
}
