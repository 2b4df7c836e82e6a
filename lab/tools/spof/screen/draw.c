/*
 * Draws the result of `report spof`: the system, and the clients' availability while each component
 * was down.
 */
#include "lab/tools/spof/screen/screen.h"

#include <string.h>

#include "lab/app/commands/singles.h"
#include "lab/app/view/live.h"
#include "lab/app/view/phone_controls.h"
#include "lab/pictures/map/map.h"

enum { FAULT_COLUMNS = 13, MAX_NAME_COLUMNS = 24, WORDS_BYTES = 500 };

static const char *format_availability(struct frame_context *frame, uint64_t availability)
{
    return availability == SPOF_UNKNOWN
               ? "-"
               : frame_context_print(frame, "%u%%", (unsigned)(availability / PERCENT_ONE));
}

static const char *format_spof_reason(struct frame_context *frame, const struct spof *spof,
                                      const struct spof_part *component)
{
    char text[WORDS_BYTES] = "";
    spof_why(&TEXT(text), spof, component, frame->model->language);
    return frame_context_print(frame, "%s", text);
}

static const char *format_spof_result(struct frame_context *frame, const struct spof *spof,
                                      const struct spof_part *component)
{
    char impact[WORDS_BYTES] = "";
    impact_append_line(&TEXT(impact), &component->impact, frame->model->language);
    return frame_context_print(frame, "%s (%s)", format_spof_reason(frame, spof, component),
                               impact);
}

static void mark_spof(struct frame_context *frame, const struct part *component, struct ui_box *box)
{
    const struct spof *spof = singles_of(frame->model)->spof;
    for (uint32_t i = 0; i < spof->count; i++)
        if (spof->parts[i].spof && strcmp(spof->parts[i].name, component->name) == 0)
            box->legend = UI_BAD_BOLD("SPOF");
}

/* A cell that covers several slices shows the worst of them. */
static void slices_draw(struct canvas *canvas, int row, int column, int columns,
                        const struct spof_part *component)
{
    static const char *const glyphs[] = {[SLICE_QUIET] = UI_LINE("·"),
                                         [SLICE_WELL] = UI_FLOW("━"),
                                         [SLICE_SOME] = UI_WARN("╌"),
                                         [SLICE_NONE] = UI_BAD("×")};
    for (int i = 0; i < columns; i++) {
        int worst = SLICE_QUIET;
        for (int k = i * SPOF_SLICES / columns; k < (i + 1) * SPOF_SLICES / columns; k++)
            worst = ui_max(worst, component->slices[k]);
        ui_text(canvas, row, column + i, 0, STYLE_TEXT, glyphs[worst]);
    }
}

static void table_draw(struct frame_context *frame, struct canvas *canvas, struct rect area)
{
    const struct spof *spof = singles_of(frame->model)->spof;
    int count = (int)spof->count, cursor = (int)singles_of(frame->model)->cursor;
    int name_columns = ui_width(tr(frame->model->language, "Component", "구성 요소")),
        end = area.column + area.columns - 2;
    for (int i = 0; i < count; i++)
        name_columns =
            ui_max(name_columns, ui_min(ui_width(spof->parts[i].name), MAX_NAME_COLUMNS));
    const char *availability = frame_context_print(
        frame, tr(frame->model->language, "Availability, last %d s", "가용성(마지막 %d초)"),
        (int)(SPOF_GOES_ON_NS / SECOND_NS));
    int fault_column = area.column + 4 + name_columns,
        availability_end = fault_column + FAULT_COLUMNS + ui_width(availability),
        slices_column = availability_end + 8;
    int slices = area.columns >= 160 ? SPOF_SLICES : ui_min(SPOF_SLICES / 3, end - slices_column),
        reason_column = slices_column + slices + 2;
    bool shows_reason = end - reason_column >= 36;
    int visible = ui_min(count, area.rows - 1),
        first = ui_max(0, ui_min(cursor - visible / 2, count - visible));
    ui_text(canvas, area.row, area.column + 2, 0, STYLE_MUTED,
            tr(frame->model->language, "Component", "구성 요소"));
    ui_text(canvas, area.row, fault_column, 0, STYLE_MUTED,
            tr(frame->model->language, "Worst fault", "최악의 장애"));
    ui_right(canvas, area.row, availability_end, STYLE_MUTED, availability);
    ui_printf(canvas, area.row, slices_column, 0, STYLE_MUTED,
              tr(frame->model->language, "Requests over %d s", "%d초 동안의 요청"),
              (int)((spof->settle_ns + SPOF_GOES_ON_NS) / SECOND_NS));
    ui_text(canvas, area.row, reason_column, 0, STYLE_MUTED,
            shows_reason ? tr(frame->model->language, "Result", "결과") : NULL);
    for (int i = first; i < first + visible; i++) {
        const struct spof_part *component = &spof->parts[i];
        int row = area.row + 1 + i - first;
        enum style style = component->spof ? STYLE_BAD | STYLE_BOLD : STYLE_TEXT;
        if (i == cursor)
            ui_selection(canvas, (struct rect){row, area.column, 1, area.columns - 1});
        ui_text_ellipsis(canvas, row, area.column + 2, area.column + 2 + name_columns, STYLE_STRONG,
                         component->name);
        ui_text(canvas, row, fault_column, 0, STYLE_TEXT,
                spof_fault_label(component->fault, frame->model->language));
        ui_right(canvas, row, availability_end, style,
                 format_availability(frame, spof_shown_availability(spof, component)));
        ui_text(canvas, row, availability_end + 2, 0, style, component->spof ? "SPOF" : NULL);
        slices_draw(canvas, row, slices_column, slices, component);
        if (shows_reason)
            ui_text_ellipsis(canvas, row, reason_column, end, STYLE_TEXT,
                             format_spof_reason(frame, spof, component));
        canvas_spot(canvas, row, area.column, 1, area.columns, spot_row(i - cursor));
    }
    ui_scrollbar(canvas, area.row + 1, end + 1, visible, first, visible, count);
}

/* Describes the selected row in full, with each client's availability if there are several
 * clients. */
static const char *describe_selected_spof(struct frame_context *frame, const struct spof *spof,
                                          const struct spof_part *component)
{
    const char *text =
        frame_context_print(frame,
                            tr(frame->model->language, UI_STRONG("Without %s:") " %s.",
                               UI_STRONG("%s 중단 시:") " %s."),
                            component->name, format_spof_result(frame, spof, component));
    for (uint32_t i = 0; spof->client_count > 1 && i < spof->client_count; i++)
        text = frame_context_print(
            frame, "%s%s %s %s", text,
            i ? "," : tr(frame->model->language, " Availability:", " 가용성:"), spof->clients[i],
            format_availability(frame, component->answered[i]));
    return text;
}

static void summary_draw(struct frame_context *frame, struct canvas *canvas, struct rect *body)
{
    const struct spof *spof = singles_of(frame->model)->spof;
    char summary[WORDS_BYTES] = "";
    spof_sum(&TEXT(summary), spof, frame->model->language);
    const char *text = frame_context_print(
        frame,
        tr(frame->model->language,
           UI_STRONG("%s") "\nEach component was killed, frozen and powered off in turn for %d s. "
                           "Availability "
                           "is measured over the last %d s of each outage.",
           UI_STRONG("%s") "\n구성 요소마다 강제 종료, 프리즈, 전원 차단을 %d초씩 주입했습니다. "
                           "가용성은 마지막 %d초의 "
                           "측정값입니다."),
        summary, (int)((spof->settle_ns + SPOF_GOES_ON_NS) / SECOND_NS),
        (int)(SPOF_GOES_ON_NS / SECOND_NS));
    ui_paragraph(canvas, live_take_rows(body, ui_paragraph_rows(body->columns, text) + 1), 0,
                 STYLE_TEXT, text);
}

static void draw_phone_spofs(struct frame_context *frame, struct canvas *canvas, struct rect body)
{
    const struct singles *state = singles_of(frame->model);
    const enum language language = frame->model->language;
    const struct phone_list list =
        phone_begin_list(canvas, body, (int)state->spof->count, (int)state->cursor, language);
    for (int i = list.first; i < list.end; i++) {
        const struct spof_part *component = &state->spof->parts[i];
        const char *label = frame_context_print(frame, "%s%s", component->name,
                                                component->spof ? UI_BAD_BOLD(" SPOF") : "");
        const char *tag = frame_context_print(
            frame, "%s: %s", spof_fault_label(component->fault, language),
            format_availability(frame, spof_shown_availability(state->spof, component)));
        phone_draw_row(canvas, &list, i,
                       &(struct phone_row){
                           label, tag, .note = format_spof_result(frame, state->spof, component)});
    }
}

void spof_screen_draw(const struct model *model, struct canvas *canvas)
{
    static struct frame_context context; /* It is too large for the web page's stack. */
    struct frame_context *frame = &context;
    const struct spof *spof = singles_of(model)->spof;
    frame_context_init(frame, model);
    struct rect body =
        live_header(frame, canvas,
                    &(struct live_header){.title = tr(frame->model->language,
                                                      "Single points of failure", "단일 장애 지점"),
                                          .omits_clock = canvas->phone});
    if (!spof)
        return;
    summary_draw(frame, canvas, &body);
    if (singles_of(model)->cursor >= spof->count)
        return;
    if (canvas->phone) {
        draw_phone_spofs(frame, canvas, body);
        return;
    }

    const char *text = describe_selected_spof(frame, spof, &spof->parts[singles_of(model)->cursor]);
    struct rect footer = live_take_last_rows(&body, 3 + 3 * canvas->large);
    const struct map_options options = {.selected = model->selected, .edit = mark_spof};
    int spare = body.rows - 3 - ui_min((int)spof->count, body.rows / 2);
    int rows = spare >= 4 ? map_height(frame, body.columns, spare, &options) : 0;
    map_show(frame, canvas, live_take_rows(&body, rows), &options);
    live_take_rows(&body, rows > 0);
    struct rect table = live_take_rows(&body, ui_min(body.rows - 1, (int)spof->count + 1));
    table_draw(frame, canvas, table);
    footer.row = table.row + table.rows + 1;
    ui_paragraph(canvas, live_take_rows(&footer, 2 + canvas->large), 0, STYLE_TEXT, text);
    ui_button(canvas, footer.row + canvas->large, footer.column,
              &(struct ui_button){
                  .key = "Enter",
                  .label = tr(frame->model->language, "Replay this failure", "이 장애 재현"),
                  .primary = true,
                  .padded = canvas->large});
}
