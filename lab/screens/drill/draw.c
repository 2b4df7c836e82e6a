/* Draws a drill: its caption and picture above the checklist and the console. */
#include "lab/screens/drill/screen.h"

#include <string.h>

#include "lab/app/view/console.h"
#include "lab/app/view/file_editor.h"
#include "lab/app/view/page.h"
#include "lab/course/incident/play/program_prompt.h"
#include "lab/session/language/shell/editor.h"
#include "lab/session/shell.h"

enum {
    DRILL_SCROLLBACK_ENTRIES = 200,
    DRILL_MAX_PICTURE_ROWS = 9,
    DRILL_MIN_CONSOLE_ROWS = 8,
    DRILL_READING_ROWS = 14, /* A lower console covers the picture to show long output. */
    DRILL_CHECKLIST_COLUMNS = 32,
    DRILL_MIN_CONSOLE_COLUMNS = 76, /* Beside the checklist. */
    DRILL_UNDO_COLUMNS = 11         /* On a phone. */
};

static uint32_t drill_view_find_step(const struct drill *drill)
{
    uint32_t index = 0;
    while (index + 1 < drill_step_count(drill) && !drill_step(drill, index).is_current)
        index++;
    return index;
}

struct rect drill_screen_draw_header(const struct model *model, struct canvas *canvas)
{
    const struct drill *drill = drill_view_of(model)->drill;
    enum language language = model->language;
    char title[LINE_BYTES], progress[64];
    text_printf(&TEXT(title), "%s%s", canvas->phone ? "" : tr(language, "Drill: ", "실습: "),
                drill_about(drill)->title[language]);
    text_printf(&TEXT(progress), tr(language, "step %u of %u", "%u/%u단계"),
                drill_view_find_step(drill) + 1, drill_step_count(drill));
    if (drill_verdict(drill) == DRILL_PASSED)
        text_printf(&TEXT(progress), UI_GOOD("✓ %s"), tr(language, "passed", "통과"));
    else if (drill_verdict(drill) == DRILL_FAILED)
        text_printf(&TEXT(progress), UI_BAD("× %s"), tr(language, "failed", "실패"));
    return page_center_body(page_header(
        canvas, &(struct page_header){title, .right = canvas->phone ? NULL : progress}));
}

int drill_screen_draw_caption(const struct model *model, struct canvas *canvas, struct rect area)
{
    const struct drill_view *view = drill_view_of(model);
    enum style style = view->caption.is_mistake ? STYLE_BAD | STYLE_BOLD : STYLE_STRONG;
    char text[CONSOLE_TEXT_BYTES];
    if (drill_verdict(view->drill) == DRILL_PASSED)
        style = STYLE_GOOD | STYLE_BOLD;
    text_printf(&TEXT(text), UI_STYLED("%s") "%s%s", UI_LETTER(style), view->caption.headline,
                canvas->phone ? " " : "\n", view->caption.detail);
    console_style_code(text);
    area.rows = ui_min(area.rows, canvas->phone ? 6 : 4);
    return ui_min(area.rows, ui_paragraph(canvas, area, 0, STYLE_TEXT, text));
}

/* --- The checklist ---------------------------------------------------------------------------- */

static const char *drill_view_get_mark(const struct drill *drill, uint32_t index)
{
    if (index + 1 == drill_step_count(drill) && drill_verdict(drill) == DRILL_FAILED)
        return UI_BAD_BOLD("×");
    if (drill_step(drill, index).is_done)
        return UI_GOOD("✓");
    return drill_step(drill, index).is_current ? UI_YOU("▶") : UI_MUTED("○");
}

static void drill_view_append_goal(struct text *to, const struct model *model)
{
    text_printf(to, tr(model->language, "Goal: %s", "목표: %s"),
                drill_about(drill_view_of(model)->drill)->goal[model->language]);
    console_style_code(to->at);
}

/* Without a canvas, this only measures. Returns the number of rows. */
static int drill_view_draw_checklist(const struct model *model, struct canvas *canvas,
                                     struct rect area, int gap)
{
    const struct drill *drill = drill_view_of(model)->drill;
    char text[LINE_BYTES];
    int rows = 0;
    for (uint32_t i = 0; i < drill_step_count(drill); i++) {
        const struct drill_step step = drill_step(drill, i);
        enum style style = step.is_done ? STYLE_TEXT : STYLE_MUTED;
        text_add(&TEXT_CLEARED(text), step.title);
        console_style_code(text);
        if (canvas && rows < area.rows)
            ui_text(canvas, area.row + rows, area.column, 0, style, drill_view_get_mark(drill, i));
        rows += gap + ui_paragraph(canvas,
                                   (struct rect){area.row + rows, area.column + 2, area.rows - rows,
                                                 area.columns - 2},
                                   0, step.is_current ? STYLE_STRONG : style, text);
    }
    drill_view_append_goal(&TEXT(text), model);
    rows += rows + ui_paragraph_rows(area.columns, text) < area.rows;
    area.row += rows;
    area.rows -= rows;
    return rows + ui_paragraph(canvas, area, 0, STYLE_MUTED, text);
}

/* A narrow screen names only the current step, after the marks of all. Returns the rows. */
static int drill_view_draw_progress(const struct model *model, struct canvas *canvas,
                                    struct rect area)
{
    const struct drill *drill = drill_view_of(model)->drill;
    char line[DRILL_TEXT_BYTES];
    struct text text = TEXT(line);
    for (uint32_t i = 0; i < drill_step_count(drill); i++)
        text_add(&text, drill_view_get_mark(drill, i));
    text_printf(&text, " %s", drill_step(drill, drill_view_find_step(drill)).title);
    console_style_code(line);
    int rows = ui_paragraph(canvas, area, 0, STYLE_STRONG, line);
    int spare = area.columns - ui_width(line) - 2;
    if (canvas->phone && canvas->rows < SHORT_PHONE_ROWS) /* The transcript has the goal instead. */
        return rows;
    drill_view_append_goal(&TEXT(line), model);
    if (!canvas->phone && ui_width(line) <= spare) {
        ui_right(canvas, area.row, area.column + area.columns, STYLE_MUTED, line);
        return rows;
    }
    area.row += rows;
    return rows + ui_paragraph(canvas, area, 0, STYLE_MUTED, line);
}

/* --- The console ------------------------------------------------------------------------------ */

static void drill_view_list_completions(const struct model *model, const char *line,
                                        language_candidate *candidate, void *user)
{
    drill_complete(drill_view_of(model)->drill, line, candidate, user);
}

/* Draws the line that is being typed after its prompt, and wraps it between words. */
static void drill_view_write_input(struct document *document, const char *prompt)
{
    const struct field *field = &document->model->field;
    struct canvas *canvas = document->canvas;
    int start = document->area.column, end = start + document->area.columns;
    if (ui_width(prompt) >= end - start) {
        document_paragraph(document, 0, STYLE_TEXT, prompt);
        prompt = "";
    }
    int row = document_row(document), column = start + ui_width(prompt);
    ui_text(canvas, row, start, end, STYLE_MUTED, prompt);
    for (const char *at = field->text;;) {
        char letter[8] = "";
        size_t bytes = *at != 0;
        while ((at[bytes] & 0xc0) == 0x80)
            bytes++;
        text_add_bytes(&TEXT(letter), at, bytes);
        int width = ui_max(1, canvas_width(letter));
        int word = at > field->text && at[-1] == ' ' ? (int)strcspn(at, " ") : 0;
        if (column + width > end || (column + word > end && start + word <= end)) {
            row = document_row(document);
            column = start;
        }
        if (at == field->text + field->cursor) {
            canvas->cursor_row = row;
            canvas->cursor_column = column;
        }
        if (!bytes)
            break;
        canvas_write(canvas, row, column, end, STYLE_STRONG, letter);
        column += width;
        at += bytes;
    }
    if (row >= 0 && !canvas->phone)
        console_draw_completion(document->model, canvas, column, end, drill_view_list_completions);
}

static void drill_view_write_entry(struct document *document, struct oncall_entry entry)
{
    static const enum style styles[] = {[ONCALL_REJECTED] = STYLE_WARN,
                                        [ONCALL_ALERT] = STYLE_WARN | STYLE_BOLD,
                                        [ONCALL_STATUS] = STYLE_MUTED};
    char text[CONSOLE_TEXT_BYTES];
    if (entry.kind == ONCALL_TYPED && strcmp(entry.prompt, SHELL_EDITOR_PROMPT) == 0)
        return; /* The editor has submitted this line. */
    if (entry.kind == ONCALL_TYPED) {
        text_printf(&TEXT(text), UI_MUTED("%s%s") "%s", *entry.prompt ? "" : entry.host,
                    *entry.prompt ? entry.prompt : "$ ", entry.text);
        document_paragraph(document, 0, STYLE_STRONG, text);
    } else if (entry.kind == ONCALL_OUTPUT) {
        console_write_output(document, entry.text);
    } else {
        const char *hint = tr(document->model->language, UI_YOU("Hint: "), UI_YOU("힌트: "));
        text_printf(&TEXT(text), "%s%s", entry.kind == ONCALL_HINT ? hint : "", entry.text);
        console_write_message(document, styles[entry.kind], text);
    }
}

/* After a command that did not advance the drill, the learner wants to read its output. */
static bool drill_view_is_reading(const struct drill_view *view)
{
    const struct oncall *console = drill_console(view->drill);
    return view->previous_caption == view->caption.name && !drill_busy(view->drill) &&
           !shell_is_asking(session_shell(drill_session(view->drill))) &&
           oncall_entry(console, oncall_entry_count(console) - 1).kind == ONCALL_OUTPUT;
}

static bool drill_view_needs_reading_room(const struct drill_view *view, struct rect console_area)
{
    const struct oncall *console = drill_console(view->drill);
    const uint32_t last = oncall_entry_count(console) - 1;
    if (console_area.rows >= DRILL_READING_ROWS || last < oncall_first_visible_entry(console))
        return false;
    return drill_view_is_reading(view) &&
           ui_paragraph_rows(console_area.columns - 4, oncall_entry(console, last).text) >
               console_area.rows - 4;
}

/* Long output is shown from its first line, and a log from its end. */
static void drill_view_write_transcript(struct document *document)
{
    const struct model *model = document->model;
    const struct drill_view *view = drill_view_of(model);
    const char *headline = drill_view_of(model)->caption.headline;
    int count = (int)oncall_entry_count(document->oncall);
    for (int i = ui_max((int)oncall_first_visible_entry(document->oncall),
                        count - DRILL_SCROLLBACK_ENTRIES);
         i < count; i++) {
        const struct oncall_entry entry = oncall_entry(document->oncall, (uint32_t)i);
        if (entry.kind == ONCALL_TYPED)
            document->anchor = document->lines;
        /* A running event is announced by the caption, and joins the transcript when it ends. */
        if (entry.kind != ONCALL_ALERT || strncmp(entry.text, headline, strlen(headline)) != 0)
            drill_view_write_entry(document, entry);
        if (i == 0 && document->canvas->phone && model->rows < SHORT_PHONE_ROWS) {
            char goal[LINE_BYTES];
            drill_view_append_goal(&TEXT(goal), model);
            document_paragraph(document, 0, STYLE_TEXT, goal);
        }
    }
    if (!drill_view_is_reading(view) || session_shell(drill_session(view->drill))->prints_log)
        document->anchor = document->lines;
}

static void drill_view_write_prompt(struct document *document)
{
    const struct model *model = document->model;
    const char *prompt = oncall_program_prompt(document->oncall);
    /* A phone has a field below, which is too short to show a long command. */
    if (!document->canvas->phone || *prompt || ui_width(model->field.text) > 20) {
        char host_prompt[NAME_BYTES + 2];
        text_printf(&TEXT(host_prompt), "%s$ ", oncall_host(document->oncall));
        prompt = *prompt ? prompt : host_prompt;
        drill_view_write_input(document, drill_busy(drill_view_of(model)->drill) ? "" : prompt);
    }
}

static void drill_view_draw_console(const struct model *model, struct canvas *canvas,
                                    struct rect area)
{
    struct drill_view *view = drill_view_of(model);
    struct oncall *console = drill_console(view->drill);
    struct ui_frame frame = {oncall_host(console), tr(model->language, "simulated", "시뮬레이션"),
                             .border = STYLE_YOU};
    if (drill_busy(view->drill))
        frame.legend = tr(model->language, "running...", "실행 중...");
    else if (oncall_is_command_incomplete(console))
        frame.legend = tr(model->language, "incomplete command", "명령 입력 중");
    struct rect inside = ui_frame(canvas, area, 1 + canvas->large, &frame);
    inside.rows = ui_max(1, inside.rows - 2 * canvas->phone);

    /* The prompt stays below the transcript, wherever that is scrolled to. */
    struct document prompt = {model, console, canvas, .area = inside}, transcript = prompt;
    prompt.area.rows = 0;
    drill_view_write_prompt(&prompt);
    prompt.area.rows = ui_min(prompt.lines, inside.rows);
    prompt.first = prompt.lines - prompt.area.rows;
    prompt.lines = 0;

    transcript.area.rows -= prompt.area.rows;
    if (transcript.area.rows > 0)
        transcript = document_draw(transcript, &view->scroll, drill_view_write_transcript);
    prompt.area.row += ui_min(transcript.lines, inside.rows - prompt.area.rows);
    drill_view_write_prompt(&prompt);
    if (transcript.first)
        console_draw_scroll_hint(canvas, area, frame, model->language);
    if (canvas->phone)
        input_draw(canvas,
                   (struct rect){area.row + area.rows - 2, area.column + 1, 1, area.columns - 2},
                   "›", &model->field);
}

/* --- The screen ------------------------------------------------------------------------------- */

static const char *drill_view_get_enter_label(const struct model *model)
{
    static const struct words labels[] = {
        [DRILL_ENTER_NOTHING] = {{"See the runbook", "런북 보기"}},
        [DRILL_ENTER_HINT] = {{"Show a hint", "힌트 보기"}},
        [DRILL_ENTER_COMMAND] = {{"Show the command", "명령 보기"}},
        [DRILL_ENTER_WAIT] = {{"Wait", "기다리기"}},
        [DRILL_ENTER_TEST] = {{"Test your work", "장애로 검증하기"}}};
    const struct drill *drill = drill_view_of(model)->drill;
    if (model->field.used)
        return tr(model->language, "Run the command", "명령 실행");
    if (session_shell(drill_session(drill))->reader.is_in_document)
        return tr(model->language, "Add an empty line", "빈 줄 입력");
    if (drill_is_following(drill) || oncall_is_command_incomplete(drill_console(drill)))
        return tr(model->language, "Stop the command", "명령 중단");
    if (drill_busy(drill))
        return tr(model->language, "Skip ahead", "건너뛰기");
    if (drill_view_of(model)->offers_edit)
        return tr(model->language, "Show the edit", "수정 내용 보기");
    return model_say(model, &labels[drill_next_enter(drill)]);
}

/* The main button has one width, so that a repeated click never lands on undo. */
static void drill_view_draw_buttons(const struct model *model, struct canvas *canvas,
                                    struct rect area)
{
    if (file_editor_is_open(model)) {
        file_editor_draw_buttons(model, canvas, area);
        return;
    }

    bool padded = canvas->large || canvas->phone;
    struct ui_button enter = {"Enter", drill_view_get_enter_label(model), .primary = true,
                              .padded = padded, .columns = 25 + 2 * canvas->large};
    struct ui_button undo = {
        "undo", tr(model->language, "Take back the last command", "마지막 명령 되돌리기"),
        .disabled = !drill_can_undo(drill_view_of(model)->drill), .padded = padded};
    if (drill_undo_count(drill_view_of(model)->drill) > 1)
        undo.label = tr(model->language, "Go back to before the mistake", "실수 전으로 되돌리기");
    if (canvas->phone) {
        undo.label = tr(model->language, "Undo", "되돌리기");
        undo.columns = DRILL_UNDO_COLUMNS;
        enter.columns = area.columns - DRILL_UNDO_COLUMNS - 1;
    }
    int column = ui_button(canvas, area.row + padded, area.column, &enter) + 1 + canvas->large;
    int end = ui_button(canvas, area.row + padded, column, &undo);
    if (!undo.disabled)
        canvas_spot(canvas, area.row, column, area.rows, end - column,
                    (struct spot){SPOT_ITEM, DRILL_UNDO_ITEM});
}

static void drill_view_take_rows(struct rect *area, int rows)
{
    area->row += rows;
    area->rows -= rows;
}

/* On a tall phone, the picture keeps the lines near the field, and so in view above a keyboard. */
static bool drill_view_editor_hides_picture(const struct model *model, const struct canvas *canvas)
{
    if (!file_editor_is_open(model) || canvas->large)
        return false;
    return canvas->rows < SHORT_PHONE_ROWS || file_editor_of(model)->hint[0];
}

void drill_screen_draw(const struct model *model, struct canvas *canvas)
{
    struct rect area = drill_screen_draw_header(model, canvas);
    int large = canvas->large, button_rows = large || canvas->phone ? TAP_ROWS : 1;
    int message_rows = ui_paragraph_rows(area.columns - 3, model->message);
    /* A message, such as a list of completions, replaces the buttons unless a finger needs them. */
    if (canvas->phone || !message_rows)
        drill_view_draw_buttons(model, canvas,
                                (struct rect){area.row + area.rows - button_rows, area.column,
                                              button_rows, area.columns});
    area.rows -= canvas->phone ? button_rows + message_rows : ui_max(button_rows, message_rows);
    drill_view_take_rows(&area, large + ui_max(2 + 2 * canvas->phone,
                                               drill_screen_draw_caption(model, canvas, area)));
    if (drill_view_editor_hides_picture(model, canvas)) {
        file_editor_draw(model, canvas, area);
        return;
    }

    struct rect picture = area;
    picture.rows = ui_min(canvas->phone ? area.rows / 2 : DRILL_MAX_PICTURE_ROWS,
                          area.rows - DRILL_MIN_CONSOLE_ROWS - 3 * canvas->phone);
    struct rect below = area;
    drill_view_take_rows(&below, picture.rows);
    if (!drill_view_needs_reading_room(drill_view_of(model), below))
        drill_view_take_rows(&area,
                             large + scene_draw(&drill_view_of(model)->scene, canvas, picture));
    if (area.columns <= DRILL_CHECKLIST_COLUMNS + DRILL_MIN_CONSOLE_COLUMNS) {
        drill_view_take_rows(&area, drill_view_draw_progress(model, canvas, area));
    } else {
        struct rect list = {area.row, area.column, area.rows, DRILL_CHECKLIST_COLUMNS};
        drill_view_take_rows(&list, drill_view_draw_checklist(model, NULL, list, 0) < list.rows);
        drill_view_draw_checklist(model, canvas, list,
                                  drill_view_draw_checklist(model, NULL, list, 1) <= list.rows);
        area.column += list.columns + 1;
        area.columns -= list.columns + 1;
    }
    if (file_editor_is_open(model))
        file_editor_draw(model, canvas, area);
    else
        drill_view_draw_console(model, canvas, area);
}
