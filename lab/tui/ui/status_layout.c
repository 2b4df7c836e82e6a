/* Lays out and draws status bars. See status_layout.h. */
#include "lab/tui/ui/status_layout.h"

/* Returns a field's width including its gap, or 0 if the field is omitted. */
static int width_with_gap(const struct ui_status_column *field, bool one_row)
{
    int label = ui_width(field->label);
    if (!field->label)
        return 0;
    return UI_STATUS_GAP + (one_row ? label + (label > 0) + field->value_columns
                                    : ui_max(label, field->value_columns));
}

struct ui_status_layout ui_status_lay_out(const struct ui_status_form *forms, int count,
                                          int columns, bool one_row)
{
    struct ui_status_layout layout = {.one_row = one_row};
    int spare = columns + UI_STATUS_GAP, visible_count = 0;
    for (const struct ui_status_form *form = forms; form < forms + count; form++) {
        struct ui_status_column *field = &layout.fields[form->field], wider = *field;
        wider.label =
            form->label && (field->label || form->value_columns) ? form->label : field->label;
        wider.value_columns = ui_max(field->value_columns, form->value_columns);
        int added = width_with_gap(&wider, one_row) - width_with_gap(field, one_row);
        /* A value can have any width, so it can use whatever space is left. */
        if (!form->label && added > spare) {
            wider.value_columns -= added - spare;
            added = spare;
        }
        if (!wider.label || added > spare)
            continue;
        visible_count += !field->label;
        *field = wider;
        spare -= added;
    }
    for (int i = 0, column = 0; i < UI_STATUS_FIELDS; i++) {
        struct ui_status_column *field = &layout.fields[i];
        if (!field->label)
            continue;
        int extra_columns = spare / visible_count--;
        field->column = column;
        field->columns = width_with_gap(field, one_row) - UI_STATUS_GAP + extra_columns;
        column += field->columns + UI_STATUS_GAP;
        spare -= extra_columns;
    }
    return layout;
}

void ui_status_bar(struct canvas *canvas, struct rect *body, const struct ui_status_field *fields,
                   int count)
{
    bool large = canvas->large;
    struct ui_status_form forms[2 * UI_STATUS_FIELDS] = {0};
    body->rows -= large ? 4 : 2;
    int row = body->row + body->rows + large, margin = 3 * large;
    ui_fill_panel(canvas, (struct rect){row, body->column - !large, 2, body->columns + 2 * !large},
                  STYLE_BAND, large);
    for (int i = 0; i < count; i++) {
        forms[i] = (struct ui_status_form){i, fields[i].label, 1};
        forms[count + i] = (struct ui_status_form){i, NULL, fields[i].columns - UI_STATUS_GAP};
    }
    struct ui_status_layout layout =
        ui_status_lay_out(forms, 2 * count, body->columns - 2 * margin, false);
    for (int i = 0; i < count; i++) {
        const struct ui_status_field *field = &fields[i];
        if (!layout.fields[i].label)
            continue;
        int column = body->column + margin + layout.fields[i].column;
        int end = column + layout.fields[i].columns;
        int used = ui_text(canvas, row, column, end, STYLE_MUTED, field->label);
        if (canvas->flat)
            ui_rule(canvas, row, used + 1, end - used - 1);
        enum style style = !field->style || field->style == STYLE_STRONG ? STYLE_TEXT
                           : field->style == STYLE_MUTED ? STYLE_MUTED
                                                         : field->style | STYLE_BOLD;
        used = ui_text_ellipsis(canvas, row + 1, column, end, style, field->value);
        ui_text(canvas, row + 1, used, end, STYLE_MUTED, UI_FIT(end - used, field->detail));
    }
}
