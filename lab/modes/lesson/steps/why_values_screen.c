/*
 * Implements the screen that `e` opens in the Why step, which has a field for each setting and
 * shows the results of the runs.
 */
#include "lab/modes/lesson/steps/why_values.h"

#include <string.h>

#include "lab/app/view/button_row.h"
#include "lab/app/open/open.h"
#include "lab/app/view/frame_context.h"
#include "lab/modes/lesson/flow/flow.h"
#include "lab/modes/lesson/flow/prose_words.h"
#include "lab/modes/lesson/steps/screen.h"
#include "lab/tui/ui/diagram.h"

#define FIELD_COLUMNS 24
#define METERS_MAX    (1 + PEOPLE_MAX + VALUES_RUNS_MAX)

/* --- Drawing ---------------------------------------------------------------------------------- */

/* Scrolls so that the selected setting is visible. */
static void settings_draw(struct frame_context *frame, struct canvas *canvas, struct rect area)
{
    const struct values *values = values_of(frame->model);
    int first = ui_max(0, (int)values->selected - area.rows + 1), label_columns = 0;
    int field_columns = canvas->phone ? 12 : FIELD_COLUMNS;
    /* A field shows only the end of a longer value, and needs two margins and the cursor. */
    for (uint32_t i = 0; i < values->setting_count; i++)
        field_columns = ui_max(field_columns, ui_min(area.columns * 3 / 4,
                                                     ui_width(values->settings[i].original) + 3));
    for (uint32_t i = 0; i < values->setting_count; i++)
        label_columns = ui_max(label_columns, ui_width(values->settings[i].component) + 1 +
                                                  ui_width(values->settings[i].name));
    label_columns = ui_min(label_columns, area.columns - field_columns - 3);
    for (int i = first; i < first + area.rows; i++) {
        const struct values_setting *setting = &values->settings[i];
        bool selected = i == (int)values->selected;
        int row = area.row + i - first, column = area.column + label_columns + 3;
        const char *label =
            frame_context_print(frame, UI_MUTED("%s") " %s", setting->component, setting->name);
        ui_text(canvas, row, area.column, 0, STYLE_YOU, selected ? "▌" : "");
        ui_text_ellipsis(canvas, row, area.column + 2, column - 1, STYLE_CODE,
                         ui_width(label) <= label_columns ? label : setting->name);
        ui_field(canvas, (struct rect){row, column, 1, field_columns},
                 &(struct ui_field){.text = setting->field.text, .focused = selected});
        if (selected && setting->field.cursor < setting->field.used)
            canvas->cursor_column =
                ui_max(column + 1, canvas->cursor_column -
                                       ui_width(setting->field.text + setting->field.cursor));
        column += field_columns + 2;
        if (strcmp(setting->field.text, setting->original) != 0)
            ui_text(canvas, row, column, 0, STYLE_MUTED,
                    UI_FIT(area.column + area.columns - column,
                           frame_context_print(frame,
                                               tr(frame->model->language, "lesson: %s", "강의: %s"),
                                               setting->original)));
        canvas_spot(canvas, row, area.column, 1, area.columns, spot_row(i - (int)values->selected));
    }
}

struct meters {
    struct ui_meter rows[METERS_MAX];
    const char *changes[METERS_MAX];
    int count;
};

static void meter_add(struct meters *meters, struct frame_context *frame, const char *label,
                      const struct value *result, enum style style)
{
    char text[120];
    values_append_result(&TEXT(text), frame->model, result);
    meters->rows[meters->count++] = (struct ui_meter){label, frame_context_print(frame, "%s", text),
                                                      .used = result->number, .style = style};
}

static void collect_result_meters(struct meters *meters, struct frame_context *frame)
{
    const struct model *model = frame->model;
    const struct values *values = values_of(model);
    struct value guess;
    if (values->original_known)
        meter_add(meters, frame, tr(model->language, "lesson", "강의"), &values->original.result,
                  STYLE_MUTED);
    for (uint32_t i = 0; i < flow_of(model)->people; i++)
        if (values_get_guess(model, i, &guess))
            meter_add(meters, frame,
                      flow_of(model)->people > 1 ? person_name(model, i)
                                                 : tr(model->language, "your guess", "내 예측"),
                      &guess, STYLE_YOU);
    for (uint32_t i = 0; i < values->count; i++) {
        char changes[LINE_BYTES];
        values_append_changes(&TEXT(changes), model, values->runs[i].line);
        meters->changes[meters->count] = frame_context_print(frame, "%s", changes);
        meter_add(meters, frame,
                  frame_context_print(frame, tr(model->language, "run %u", "실행 %u"),
                                      values->total - values->count + i + 1),
                  &values->runs[i].result, STYLE_FLOW);
    }
}

/* If there are too few rows, only the lesson's result and the newest runs are shown. */
static void results_draw(struct frame_context *frame, struct canvas *canvas, struct rect area)
{
    struct meters meters = {0};
    struct ui_meter meter = {.total = 1};
    collect_result_meters(&meters, frame);
    for (int i = 0; i < meters.count; i++) {
        meter.total = meters.rows[i].used > meter.total ? meters.rows[i].used : meter.total;
        meter.label_columns =
            ui_min(12, ui_max(meter.label_columns, ui_width(meters.rows[i].label) + 1));
        meter.value_columns = ui_max(meter.value_columns, ui_width(meters.rows[i].value) + 1);
    }
    int skipped = ui_max(0, meters.count - area.rows),
        columns = canvas->phone ? area.columns : area.columns * 3 / 5;
    for (int row = 0; row + skipped < meters.count; row++) {
        int index = row ? row + skipped : 0;
        meter.label = meters.rows[index].label;
        meter.value = meters.rows[index].value;
        meter.used = meters.rows[index].used;
        meter.style = meters.rows[index].style;
        ui_meter(canvas, area.row + row, area.column, columns, &meter);
        if (!canvas->phone)
            ui_text_ellipsis(canvas, area.row + row, area.column + columns + 2,
                             area.column + area.columns, STYLE_CODE, meters.changes[index]);
    }
}

static void values_draw(const struct model *model, struct canvas *canvas)
{
    static struct frame_context frame;
    char subject[PROSE_BYTES];
    struct rect area = lesson_header(model, canvas);
    const int bottom = button_row_get_area(canvas).row;
    frame_context_init(&frame, model);
    prose_format(&TEXT(subject), model, values_subject(model));
    const char *intro =
        frame_context_print(&frame, UI_STRONG("%s") "\n%s",
                            tr(model->language, "Run the same scenario with your own values.",
                               "같은 시나리오를 원하는 값으로 실행해 보세요."),
                            subject);
    area.row += ui_paragraph(canvas, area, 0, STYLE_TEXT, intro) + 1;
    area.rows = ui_max(1, ui_min((int)values_of(model)->setting_count, bottom - area.row - 5));
    settings_draw(&frame, canvas, area);
    const struct ui_button buttons[] = {
        {"Enter", tr(model->language, "Run", "실행"), .primary = true},
        {"Esc", .label = tr(model->language, "Back", "돌아가기")}};
    button_row_draw(canvas, buttons, 2);

    int row = area.row + area.rows + 1;
    if (values_of(model)->original_known)
        ui_heading(canvas, row, area.column, area.columns, tr(model->language, "Results", "결과"),
                   NULL);
    results_draw(&frame, canvas,
                 (struct rect){row + 1, area.column, bottom - row - 1, area.columns});
}

/* --- Keys ------------------------------------------------------------------------------------- */

static struct field *selected_field(struct model *model)
{
    return &values_of(model)->settings[values_of(model)->selected].field;
}

/* The first character replaces the value, as in a form. */
static void type_key(struct model *model, struct field *field, const struct key *key)
{
    struct values *values = values_of(model);
    struct field replaced = {0};
    if (!values->edited && field_key(&replaced, key) && replaced.used > 0)
        *field = replaced;
    else if (!field_key(field, key))
        return;
    values->edited = true;
    model->message[0] = 0;
    model->redraw = true;
}

static void select_setting(struct model *model, int delta)
{
    struct values *values = values_of(model);
    values->selected =
        (uint32_t)((int)(values->selected + values->setting_count) + delta) % values->setting_count;
    values->edited = false;
    model->redraw = true;
}

static void press_run(struct model *model)
{
    struct values *values = values_of(model);
    char buffer[LINE_BYTES];
    struct text line = TEXT(buffer);
    for (uint32_t i = 0; i < values->setting_count; i++) {
        struct values_setting *setting = &values->settings[i];
        if (setting->field.used == 0)
            field_set(&setting->field, setting->original);
        if (i == 0 || strcmp(setting[-1].component, setting->component) != 0)
            text_printf(&line, "%sset %s", i ? "; " : "", setting->component);
        text_printf(&line, " %s=%s", setting->name, setting->field.text);
    }
    values->edited = false;
    if (line.cut)
        model_tell(model, "%s",
                   tr(model->language, "These values are too long.", "값이 너무 깁니다."));
    else
        values_run(model, buffer);
}

static bool has_edited_values(const struct model *model)
{
    const struct values *values = values_of(model);
    for (uint32_t i = 0; i < values->setting_count; i++)
        if (strcmp(values->settings[i].field.text, values->settings[i].original) != 0)
            return true;
    return false;
}

static bool has_several_settings(const struct model *model)
{
    return values_of(model)->setting_count > 1;
}

static void press_reset(struct model *model)
{
    struct values *values = values_of(model);
    for (uint32_t i = 0; i < values->setting_count; i++)
        field_set(&values->settings[i].field, values->settings[i].original);
    values->edited = false;
    model->redraw = true;
}

static void press_back(struct model *model)
{
    model->asking = NULL;
    model->message[0] = 0;
    model_back(model);
}

static void request_values_redraw(struct model *model)
{
    model->redraw = true;
}

static void reset_values_lesson(struct model *model)
{
    values_of(model)->lesson = NULL;
}

static const struct action keys[] = {{"Enter", IN_HELP, {"run", "실행"}, .call = press_run},
                                     {"Down",
                                      ON_LINE,
                                      {"select a setting", "설정 선택"},
                                      .step = select_setting,
                                      .by = 1,
                                      .shown = "↑↓",
                                      .useful = has_several_settings},
                                     {"Up", UNLISTED, {"", ""}, .step = select_setting, .by = -1},
                                     {"Tab", UNLISTED, {"", ""}, .step = select_setting, .by = 1},
                                     {"Ctrl-X",
                                      ON_LINE,
                                      {"reset to the lesson's values", "강의 값으로 되돌리기"},
                                      .call = press_reset,
                                      .useful = has_edited_values},
                                     {"Esc", ON_LINE, {"back", "돌아가기"}, .call = press_back},
                                     {0}};

static const struct screen values_field = {.keys = keys, .field = selected_field, .type = type_key};
static const struct listener listener = {.left = reset_values_lesson};

const struct screen values_screen = {.name = "values",
                                     .bytes = sizeof(struct values),
                                     .shows = SHOWS_PHONE | SHOWS_WORK,
                                     .back = TO_BELOW,
                                     .draw = values_draw,
                                     .step = select_setting,
                                     .row_clicked = request_values_redraw,
                                     .listener = &listener};

void values_show(struct model *model)
{
    if (!values_load(model) || values_of(model)->setting_count == 0)
        return;
    model_show(model, &values_screen);
    model->asking = &values_field;
    model->message[0] = 0;
    values_of(model)->edited = false;
}
