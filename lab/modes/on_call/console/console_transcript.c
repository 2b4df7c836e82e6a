/* Draws the console of a drill or an incident: its transcript, and its prompt below that. */
#include "lab/modes/on_call/console/console_page.h"

#include <string.h>

#include "lab/modes/on_call/rules/play/program_prompt.h"
#include "lab/session/language/shell/editor.h"
#include "lab/session/shell.h"

enum { TRANSCRIPT_SCROLLBACK_ENTRIES = 200, TRANSCRIPT_PHONE_FIELD_COLUMNS = 20 };

static const struct console_page *transcript_view_get_page(const struct document *document)
{
    return document->user;
}

/* Draws the line that is being typed after its prompt, and wraps it between words. */
static void transcript_view_write_input(struct document *document, const char *prompt)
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
        console_draw_completion(document->model, canvas, column, end,
                                transcript_view_get_page(document)->complete);
}

static void transcript_view_write_command(struct document *document, struct oncall_entry entry)
{
    char line[CONSOLE_TEXT_BYTES];
    struct text text = TEXT_CLEARED(line);
    if (strcmp(entry.prompt, SHELL_EDITOR_PROMPT) == 0)
        return; /* The editor has submitted this line. */

    if (*entry.author)
        text_printf(&text, UI_YOU("%s") " ", entry.author);
    if (entry.kind == ONCALL_NOTE)
        text_printf(&text, UI_YOU("#") " " UI_TEXT("%s"), entry.text);
    else if (*entry.prompt)
        text_printf(&text, UI_MUTED("%s") "%s", entry.prompt, entry.text);
    else
        text_printf(&text, UI_MUTED("%s$ ") "%s", entry.host, entry.text);
    document_paragraph(document, 0, STYLE_STRONG, line);
}

static void transcript_view_write_entry(struct document *document, struct oncall_entry entry)
{
    static const enum style styles[] = {[ONCALL_PAGED] = STYLE_BAD,
                                        [ONCALL_ACKNOWLEDGED] = STYLE_MUTED,
                                        [ONCALL_REJECTED] = STYLE_WARN,
                                        [ONCALL_ALERT] = STYLE_WARN | STYLE_BOLD,
                                        [ONCALL_STATUS] = STYLE_MUTED};
    if (entry.kind == ONCALL_TYPED || entry.kind == ONCALL_NOTE) {
        transcript_view_write_command(document, entry);
        return;
    }
    if (entry.kind == ONCALL_OUTPUT) {
        console_write_output(document, entry.text);
        return;
    }

    char message[CONSOLE_TEXT_BYTES];
    struct text text = TEXT_CLEARED(message);
    if (entry.kind == ONCALL_HINT)
        text_add(&text, tr(document->model->language, UI_YOU("Hint: "), UI_YOU("힌트: ")));
    text_add(&text, entry.text);
    console_write_message(document, styles[entry.kind], message);
}

static void transcript_view_write_incomplete(struct document *document)
{
    const struct shell_reader *reader =
        &session_shell(oncall_shell_session(document->oncall))->reader;
    transcript_view_write_command(
        document, (struct oncall_entry){ONCALL_TYPED, .text = reader->command, .author = "",
                                        .host = oncall_host(document->oncall), .prompt = ""});
    if (reader->is_in_document)
        console_write_output(document, reader->documents + reader->document_start);
}

/* Long output is shown from its first line, and a log from its end. */
static void transcript_view_write_entries(struct document *document)
{
    const struct console_page *page = transcript_view_get_page(document);
    const char *headline = page->caption.headline;
    const bool is_short_phone = document->canvas->phone && document->model->rows < SHORT_PHONE_ROWS;
    const int count = (int)oncall_entry_count(page->console);
    for (int i = ui_max((int)oncall_first_visible_entry(page->console),
                        count - TRANSCRIPT_SCROLLBACK_ENTRIES);
         i < count; i++) {
        const struct oncall_entry entry = oncall_entry(page->console, (uint32_t)i);
        if (entry.kind == ONCALL_TYPED)
            document->anchor = document->lines;
        /* A running event is announced by the caption, and joins the transcript when it ends. */
        if (entry.kind != ONCALL_ALERT || strncmp(entry.text, headline, strlen(headline)) != 0)
            transcript_view_write_entry(document, entry);
        if (i == 0 && is_short_phone && page->goal)
            console_write_message(document, STYLE_TEXT, page->goal);
    }
    if (page->shows_incomplete_command && oncall_is_command_incomplete(page->console))
        transcript_view_write_incomplete(document);
    if (!page->is_reading || session_shell(oncall_shell_session(page->console))->prints_log)
        document->anchor = document->lines;
}

static void transcript_view_write_prompt(struct document *document)
{
    const struct console_page *page = transcript_view_get_page(document);
    const char *prompt = oncall_program_prompt(page->console);
    /* A phone has a field below, which is too short to show a long command. */
    if (document->canvas->phone && !*prompt &&
        ui_width(document->model->field.text) <= TRANSCRIPT_PHONE_FIELD_COLUMNS)
        return;

    char host_prompt[NAME_BYTES + 2];
    text_printf(&TEXT(host_prompt), "%s$ ", oncall_host(page->console));
    if (page->is_busy)
        prompt = "";
    else if (!*prompt)
        prompt = host_prompt;
    transcript_view_write_input(document, prompt);
}

void console_transcript_draw(const struct console_page *page, const struct model *model,
                             struct canvas *canvas, struct rect area)
{
    struct ui_frame frame = {oncall_host(page->console),
                             tr(model->language, "simulated", "시뮬레이션"), .border = STYLE_YOU};
    if (page->is_busy)
        frame.legend = tr(model->language, "running...", "실행 중...");
    else if (oncall_is_command_incomplete(page->console))
        frame.legend = tr(model->language, "incomplete command", "명령 입력 중");
    struct rect inside = ui_frame(canvas, area, 1 + canvas->large, &frame);
    inside.rows = ui_max(1, inside.rows - 2 * canvas->phone);

    int footer_rows = 0;
    if (page->draw_footer)
        footer_rows =
            ui_min(page->count_footer_rows(model, canvas, inside.columns), inside.rows - 1);
    if (footer_rows > 0) {
        inside.rows -= footer_rows;
        page->draw_footer(
            model, canvas,
            (struct rect){inside.row + inside.rows, inside.column, footer_rows, inside.columns});
    }

    /* The prompt stays below the transcript, wherever that is scrolled to. */
    struct document prompt = {model, page->console, canvas, .area = inside, .user = page};
    struct document transcript = prompt;
    prompt.area.rows = 0;
    transcript_view_write_prompt(&prompt);
    prompt.area.rows = ui_min(prompt.lines, inside.rows);
    prompt.first = prompt.lines - prompt.area.rows;
    prompt.lines = 0;

    transcript.area.rows -= prompt.area.rows;
    if (transcript.area.rows > 0)
        transcript = document_draw(transcript, page->scroll, transcript_view_write_entries);
    if (page->add_links)
        page->add_links(model, canvas, transcript.area);
    prompt.area.row += ui_min(transcript.lines, inside.rows - prompt.area.rows);
    transcript_view_write_prompt(&prompt);
    if (transcript.first)
        console_draw_scroll_hint(canvas, area, frame, model->language);
    if (canvas->phone)
        input_draw(canvas,
                   (struct rect){area.row + area.rows - 2, area.column + 1, 1, area.columns - 2},
                   "›", &model->field);
}
