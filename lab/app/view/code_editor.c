/* Draws the editor of a route: its lines, the instructions or choices, and the command. */
#include <string.h>

#include "lab/app/view/code.h"
#include "lab/app/view/live.h"
#include "lab/app/view/page.h"
#include "lab/world_edit/plan.h"
#include "sim/route/definition.h"

enum { PANEL_COLUMNS = 53, NOTE_COLUMNS = 16, MIN_LINES = 3 };

static const struct {
    struct words title, text, button, rerun;
} modes[] = {
    [CODE_BROWSING] =
        {{{"Edit the code", "코드 수정"}},
         {{UI_STRONG("Select a step, and move or replace it.") " The brackets mark the "
                                                               "transaction and the lock.",
           UI_STRONG("단계를 골라 옮기거나 바꾸세요.") " 괄호는 트랜잭션과 락의 범위입니다."}},
         {{"Move this step", "이 단계 옮기기"}},
         {{"Move this step", "이 단계 옮기기"}}},
    [CODE_MOVING] =
        {{{"Move a step", "단계 옮기기"}},
         {{UI_STRONG(
               "Choose a new place for this step.") " The brackets show which steps the "
                                                    "transaction and the lock will then cover.",
           UI_STRONG("이 단계를 놓을 자리를 고르세요.") " 괄호는 옮긴 뒤의 트랜잭션과 락의 범위를 "
                                                        "보여 줍니다."}},
         {{"Drop it", "내려놓기"}},
         {{"Drop it and run", "내려놓고 실행"}}},
    [CODE_REPLACING] = {{{"Replace the step", "단계 바꾸기"}},
                        .button = {{"Apply", "적용"}},
                        .rerun = {{"Apply and run", "적용하고 실행"}}},
    [CODE_ADDING] = {{{"Add a step below", "아래에 단계 추가"}},
                     .button = {{"Add", "추가"}},
                     .rerun = {{"Add and run", "추가하고 실행"}}},
    [CODE_BREAKING] = {
        {{"When the next request reaches this step", "다음 요청이 이 단계에 도달하면"}},
        .button = {{"Inject the fault", "장애 설정"}},
        .rerun = {{"Inject and run", "설정하고 실행"}}}};

/* --- The instructions
 * ------------------------------------------------------------------------------- */

struct help {
    struct code_choices choices;
    const char *text, *commands;
};

static void editor_help_init(struct help *help, struct frame_context *frame,
                             const struct code_subject *subject)
{
    const struct model *model = frame->model;
    const char *text = modes[code_editor_of(model)->mode].text.in[model->language];
    struct plan plan;
    code_editor_build_plan(model, &plan);
    help->commands =
        frame_context_print(frame, "%.*s", (int)plan.used - (plan.used > 0), plan.lines);
    help->text = text ? text : "";
    help->choices.count = 0;
    if (code_editor_of(model)->mode > CODE_MOVING)
        code_choices_build(&help->choices, subject, code_editor_of(model)->mode);
    if (code_editor_of(model)->mode == CODE_BROWSING && !code_editor_of(model)->host->reruns)
        help->commands = code_editor_last_edit(model);
}

/* The command always has a row, so that the lines stay in place while the selection moves. */
static int help_rows(const struct help *help, int columns)
{
    return (*help->text ? ui_paragraph_rows(columns, help->text) : (int)help->choices.count) +
           ui_max(1, ui_min(2, ui_paragraph_rows(columns, help->commands))) + 1;
}

static void buttons_draw(const struct model *model, struct canvas *canvas, struct rect line,
                         bool padded)
{
    enum code_mode mode = code_editor_of(model)->mode;
    const struct words *label =
        code_editor_of(model)->host->reruns ? &modes[mode].rerun : &modes[mode].button;
    struct ui_button first = {"Enter", label->in[model->language], .primary = true,
                              .padded = padded};
    struct ui_button second = {mode ? "Esc" : "e",
                               mode ? tr(model->language, "Cancel", "취소")
                                    : tr(model->language, "Replace", "바꾸기"),
                               .padded = padded};
    if (canvas->phone) {
        second.columns = 10;
        first.columns = line.columns - second.columns - 1;
    }
    int column = ui_button(canvas, line.row, line.column, &first) + (canvas->phone ? 1 : 2);
    if (column + ui_button_width(canvas, &second) <= line.column + line.columns)
        ui_button(canvas, line.row, column, &second);
}

static void draw_help(const struct model *model, struct canvas *canvas, struct rect area,
                      const struct help *help)
{
    bool padded = canvas->large && area.rows >= help_rows(help, area.columns) + 2;
    struct rect buttons = live_take_last_rows(&area, padded ? 3 : 1);
    buttons.row += padded;
    buttons_draw(model, canvas, buttons, padded);
    if (*help->text)
        live_take_rows(&area, ui_paragraph(canvas, area, 0, STYLE_TEXT, help->text));
    for (uint32_t i = 0; i < help->choices.count && area.rows > 0; i++) {
        struct rect line = live_take_rows(&area, 1);
        if (i == code_editor_of(model)->cursor)
            ui_selection(canvas, line);
        ui_printf(canvas, line.row, line.column + 2, 0,
                  i == code_editor_of(model)->cursor ? STYLE_STRONG : STYLE_TEXT,
                  UI_YOU("%u") "  %s", i + 1, help->choices.items[i].label[model->language]);
        canvas_spot(canvas, line.row, line.column, 1, line.columns,
                    spot_row((int)i - (int)code_editor_of(model)->cursor));
    }
    int rows = ui_paragraph_rows(area.columns, help->commands);
    live_take_rows(&area, area.rows > rows);
    if (area.rows > 0 && ui_paragraph(canvas, area, 0, STYLE_CODE, help->commands) > area.rows)
        ui_right(canvas, area.row + area.rows - 1, area.column + area.columns, STYLE_MUTED, " ..");
}

/* --- The lines -------------------------------------------------------------------------------- */

/* Returns the selected line.  While a line moves, the listing shows it in its new place. */
static int build_editor_listing(struct code_listing *listing, const struct model *model,
                                const struct code_subject *subject)
{
    const struct code_editor *editor = code_editor_of(model);
    struct route_definition moved;
    if (editor->mode == CODE_MOVING && code_preview_move(subject, editor->cursor, &moved)) {
        moved.route = subject->definition->route;
        code_listing_print(listing, subject->world, &moved);
        return (int)editor->cursor;
    }
    code_listing_take(listing, subject->world, subject->definition_ref);
    if (!subject->definition->route)
        listing->owners[listing->owner_count++] = editor->process;
    return (int)subject->line;
}

static int first_visible(int selected, int visible, int count)
{
    return ui_max(0, ui_min(selected - visible / 2, count - visible));
}

static const char *route_position(struct frame_context *frame, const struct code_subject *subject)
{
    return subject->route_count < 2
               ? ""
               : frame_context_print(frame,
                                     tr(frame->model->language, "route %u of %u", "라우트 %u/%u"),
                                     subject->index + 1, subject->route_count);
}

/* Returns the number of rows that the lines from `first` up to `end` occupy after wrapping. */
static int wrapped_rows(const struct code_listing *listing, int first, int end, int columns)
{
    int rows = 0, margin = 4 + (int)listing->lanes + (listing->lanes > 0);
    for (int i = first; i < end; i++)
        rows += ui_paragraph_rows(columns - margin, listing->lines[i].text);
    return rows;
}

static void lines_draw(struct frame_context *frame, struct canvas *canvas, struct rect area,
                       const struct code_listing *listing, int selected)
{
    const struct model *model = frame->model;
    int count = (int)listing->line_count, end = area.column + area.columns, widest = 0;
    int first = first_visible(selected, area.rows, count);
    while (first < selected && wrapped_rows(listing, first, selected + 1, area.columns) > area.rows)
        first++;
    for (int i = 0; i < count; i++)
        widest = ui_max(widest, ui_width(listing->lines[i].text));
    for (int i = first; i < count && area.rows > 0; i++) {
        const struct code_line *line = &listing->lines[i];
        struct rect at =
            live_take_rows(&area, ui_min(area.rows, wrapped_rows(listing, i, i + 1, area.columns)));
        const char *note = line->opens_transaction ? tr(model->language, "transaction", "트랜잭션")
                           : line->opens_lock      ? tr(model->language, "lock", "락")
                                                   : "";
        if (i == selected)
            ui_selection(canvas, at);
        if (i == selected && code_editor_of(model)->mode == CODE_MOVING)
            note = frame_context_print(
                frame,
                tr(model->language, UI_YOU("↑↓") " was line %u", UI_YOU("↑↓") " 원래 %u번 줄"),
                code_editor_of(model)->line + 1);
        else if (area.rows == 0 && i + 1 < count)
            note = frame_context_print(frame, tr(model->language, "↓ %d more", "↓ %d줄 더"),
                                       count - i - 1);
        int column =
            code_margin_draw(canvas, at.row, at.column + 1, i + 1, (int)listing->lanes, line);
        ui_paragraph(canvas, (struct rect){at.row, column, at.rows, end - column}, 0,
                     i == selected ? STYLE_YOU | STYLE_BOLD : STYLE_CODE, line->text);
        int notes = ui_max(column + ui_width(line->text) + 1,
                           ui_min(column + widest + 3, end - NOTE_COLUMNS));
        ui_text(canvas, at.row, notes, 0, STYLE_MUTED, UI_FIT(end - notes, note));
        if (code_editor_of(model)->mode == CODE_BROWSING)
            canvas_spot(canvas, at.row, at.column, at.rows, at.columns, spot_row(i - selected));
    }
}

/* Arrow buttons select and move a line, so that the code keeps one row for each line. */
static void draw_phone_buttons(const struct model *model, struct canvas *canvas, struct rect area)
{
    enum language language = model->language;
    struct ui_button buttons[] = {{"Up", "↑", .columns = TAP_COLUMNS},
                                  {"Down", "↓", .columns = TAP_COLUMNS},
                                  {"a", .label = tr(language, "Add", "추가")},
                                  {"Delete", .label = tr(language, "Remove", "삭제")},
                                  {"Esc", .label = tr(language, "Close", "닫기")}};
    if (code_subject(model).route_count > 1) /* The header's back arrow also closes the editor. */
        buttons[4] = (struct ui_button){"->", .label = tr(language, "Route", "라우트")};
    int count = code_editor_of(model)->mode == CODE_BROWSING ? 5 : 2, column = area.column;
    for (int i = 0; i < count; i++) {
        buttons[i].padded = true;
        if (i >= 2 || count == 2)
            buttons[i].columns = (area.column + area.columns + 1 - column) / (count - i) - 1;
        column = ui_button(canvas, area.row + 1, column, &buttons[i]) + 1;
    }
    area.row += TAP_ROWS + 1;
    buttons_draw(model, canvas, area, true);
}

static void draw_phone_choices(const struct model *model, struct canvas *canvas, struct rect area,
                               const struct code_choices *choices)
{
    int count = (int)choices->count, selected = (int)code_editor_of(model)->cursor;
    int first = first_visible(selected, area.rows / TAP_ROWS, count);
    for (int i = first; i < count && area.rows >= TAP_ROWS; i++) {
        struct rect item = live_take_rows(&area, TAP_ROWS);
        const char *label = choices->items[i].label[model->language];
        int rows = ui_min(TAP_ROWS, ui_paragraph_rows(item.columns - 5, label));
        int row = item.row + (rows == 1);
        if (i == selected)
            ui_selection(canvas, item);
        ui_printf(canvas, row, item.column + 2, 0, STYLE_YOU, "%d", i + 1);
        ui_paragraph(canvas, (struct rect){row, item.column + 5, rows, item.columns - 5}, 0,
                     i == selected ? STYLE_STRONG : STYLE_TEXT, label);
        canvas_spot(canvas, item.row, item.column, TAP_ROWS, item.columns, spot_row(i - selected));
    }
}

static void draw_phone_editor(struct frame_context *frame, struct canvas *canvas, struct rect area,
                              const struct code_listing *listing, int selected,
                              const struct help *help)
{
    draw_phone_buttons(frame->model, canvas, live_take_last_rows(&area, 2 * TAP_ROWS));
    int choice_rows = TAP_ROWS * (int)help->choices.count;
    int rows = ui_min(ui_max(MIN_LINES, area.rows - choice_rows),
                      wrapped_rows(listing, 0, (int)listing->line_count, area.columns));
    lines_draw(frame, canvas, live_take_rows(&area, rows), listing, selected);
    draw_phone_choices(frame->model, canvas, area, &help->choices);
    if (ui_paragraph_rows(area.columns, help->text) < area.rows) {
        live_take_rows(&area, 1);
        ui_paragraph(canvas, area, 0, STYLE_TEXT, help->text);
    }
}

void code_editor_card_draw(struct frame_context *frame, struct canvas *canvas, struct rect area)
{
    const struct model *model = frame->model;
    struct code_subject subject = code_subject(model);
    struct code_listing listing;
    struct help help;
    int selected = build_editor_listing(&listing, model, &subject);
    const char *title = modes[code_editor_of(model)->mode].title.in[model->language];
    const char *tag = code_title(frame, &listing), *position = route_position(frame, &subject);
    editor_help_init(&help, frame, &subject);
    if (!canvas->large) {
        ui_heading(canvas, area.row, area.column, area.columns, title,
                   frame_context_print(frame, "%s%s%s", tag, *position ? ", " : "", position));
        live_take_rows(&area, 1);
        if (canvas->phone) {
            draw_phone_editor(frame, canvas, area, &listing, selected, &help);
            return;
        }
        int rows = ui_max(MIN_LINES, area.rows - help_rows(&help, area.columns));
        lines_draw(
            frame, canvas,
            live_take_rows(&area, ui_min(rows, wrapped_rows(&listing, 0, (int)listing.line_count,
                                                            area.columns))),
            &listing, selected);
        live_take_rows(&area, area.rows > help_rows(&help, area.columns));
        area.rows = ui_min(area.rows, help_rows(&help, area.columns) + 2);
        draw_help(model, canvas, area, &help);
        return;
    }
    area = ui_frame(canvas, area, 3, &(struct ui_frame){title, tag, position, STYLE_YOU});
    live_take_rows(&area, 1);
    lines_draw(frame, canvas,
               (struct rect){area.row, area.column + PANEL_COLUMNS + 2, area.rows - 1,
                             area.columns - PANEL_COLUMNS - 2},
               &listing, selected);
    area.columns = PANEL_COLUMNS;
    draw_help(model, canvas, area, &help);
}

void code_editor_live_draw(struct frame_context *frame, struct canvas *canvas, struct rect area,
                           bool editable)
{
    const struct model *model = frame->model;
    struct code_subject subject = code_subject(model);
    struct code_listing listing;
    struct code_box box = {.sides = 1, .legends = {{route_position(frame, &subject)}}};
    struct help help;
    box.selected = 1 + build_editor_listing(&listing, model, &subject);
    box.legends[0][0] = subject.route_count > 1 ? box.legends[0][0] : NULL;
    code_box_add(&box, &listing, NULL);
    code_box_wrap(&box, ui_min(area.columns, PAGE_TEXT_COLUMNS));
    editor_help_init(&help, frame, &subject);
    int below = editable ? help_rows(&help, area.columns) + 1 : 0;
    int lines = ui_min(box.count, ui_max(MIN_LINES, area.rows - below - 2));
    box.first = first_visible(box.selected - 1, lines, box.count);
    box.footer = code_footer(frame, &box);
    struct rect top = live_take_rows(&area, lines + 2);
    top.columns = ui_min(top.columns, PAGE_TEXT_COLUMNS);
    code_box_draw(frame, canvas, top, &box);
    if (code_editor_of(model)->mode !=
        CODE_BROWSING) /* A click must not step through the choices. */
        canvas_spot(canvas, top.row, top.column, top.rows, top.columns, (struct spot){0});
    if (!editable)
        return;
    live_take_rows(&area, area.rows > below);
    ui_heading(canvas, area.row, area.column, top.columns,
               modes[code_editor_of(model)->mode].title.in[model->language],
               code_editor_of(model)->host->reruns && code_editor_of(model)->mode != CODE_BREAKING
                   ? tr(model->language, "restarts the system at 0 s", "0초부터 다시 실행")
                   : tr(model->language, "applies from the next request", "다음 요청부터 적용"));
    live_take_rows(&area, 1);
    draw_help(model, canvas,
              (struct rect){area.row, area.column, ui_min(area.rows, below + 3), top.columns},
              &help);
}
