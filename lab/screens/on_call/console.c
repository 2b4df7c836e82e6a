/* Draws the page that starts an incident, and the incident itself around its console. */
#include "lab/screens/on_call/draw.h"

#include <string.h>

#include "lab/app/view/lesson_list.h"
#include "lab/base/words/words.h"
#include "lab/course/incident/play/service_map.h"
#include "lab/course/incident/play/program_prompt.h"
#include "lab/session/language/script.h"
#include "lab/session/shell.h"

enum { MAX_COMMAND_COSTS = 12, COMMANDS_SHOWN = 4, KNOWN_COLUMNS = 27, TEXT_BYTES = 2048 };
enum { DIAGRAM_ROWS = 5, COMPACT_DIAGRAM_ROWS = 2, MAX_GOAL_ROWS = 3 };

static void append_role(struct text *to, const struct oncall *oncall, int role)
{
    const char *person = oncall_role_person(oncall, (enum oncall_role)role);
    text_printf(to, UI_YOU("%s") "%s%s", person, *person ? ": " : "",
                oncall_role_task(oncall, (enum oncall_role)role));
}

/* --- The page --------------------------------------------------------------------------------- */

static void write_overview(struct document *document)
{
    enum language language = document->model->language;
    struct oncall_delay costs[MAX_COMMAND_COSTS];
    char text[TEXT_BYTES];
    if (on_call_of(document->model)->stage == ONCALL_RINGING) {
        oncall_goals_add(on_call_of(document->model)->oncall, &TEXT(text));
        document_paragraph(document, 0, STYLE_STRONG, text);
    }
    document_heading(document, tr(language, "Your service", "담당 서비스"));
    document_section(document, INCIDENT_SERVICE);
    document_heading(document, tr(language, "How long your console commands will take",
                                  "콘솔 명령이 적용되기까지 걸리는 시간"));
    for (uint32_t i = 0, count = oncall_list_delays(document->oncall, costs, MAX_COMMAND_COSTS);
         i < count; i++) {
        oncall_delay_add(document->oncall, &TEXT(text), &costs[i]);
        ui_text(document->canvas, document_paragraph(document, 11, STYLE_CODE, costs[i].commands),
                document->area.column, 0, STYLE_MUTED, text);
    }
    document_heading(document, tr(language, "Roles for a group", "여러 명이 함께할 때의 역할"));
    for (int role = 0; role < ONCALL_ROLES; role++) {
        append_role(&TEXT(text), document->oncall, role);
        document_item(document, oncall_role_name(document->oncall, (enum oncall_role)role), 11,
                      text);
    }
    document_paragraph(
        document, 0, STYLE_MUTED,
        tr(language,
           "Write commands, predictions and notes in your group's chat, then paste the chat here.",
           "명령, 예측, 메모를 모임 채팅에 쓴 뒤 그 채팅을 여기에 붙여 넣으세요."));
}

void view_pager(const struct model *model, struct canvas *canvas)
{
    struct on_call *call = on_call_of(model);
    enum language language = model->language;
    bool paged = call->stage == ONCALL_RINGING;
    char report[TEXT_BYTES];
    struct text text = TEXT(report);
    struct rect body = home_body(canvas);
    incident_header(model, canvas);
    text_printf(&text, UI_STRONG("%s") "\n",
                paged ? tr(language, "You have been paged.", "온콜 호출입니다.")
                      : tr(language, "No alerts yet. Fast-forwarding to the page.",
                           "아직 알림이 없어 온콜 호출까지 빨리 감습니다."));
    if (paged)
        oncall_section_add(call->oncall, &text, INCIDENT_PAGE);
    int row =
        incident_card_draw(
            model, canvas, body,
            &(struct incident_card){
                oncall_incident(call->oncall)->text[language].title,
                paged ? tr(language, "the clock is running", "시간이 흐르는 중") : NULL, report,
                tr(language, "Acknowledge", "호출 확인"), paged ? call->oncall : NULL}) +
        canvas->large;
    row += service_diagram_draw(model, canvas,
                                (struct rect){row, body.column, DIAGRAM_ROWS, body.columns}) +
           canvas->large;
    document_show(model, canvas,
                  (struct rect){row, body.column, body.row + body.rows - row, body.columns},
                  write_overview);
}

/* --- The transcript --------------------------------------------------------------------------- */

/* A command joins the transcript only when it is complete. */
static void write_incomplete_command(struct document *document)
{
    const struct shell_reader *reader =
        &session_shell(oncall_shell_session(document->oncall))->reader;
    char text[TEXT_BYTES];
    text_printf(&TEXT(text), UI_YOU("›") " %s", reader->command);
    document_paragraph(document, 0, STYLE_STRONG, text);
    if (reader->is_in_document)
        console_write_output(document, reader->documents + reader->document_start);
    document->anchor = document->lines;
}

/* Long output is scrolled to its command, and a log to its end. While the incident is paused,
 * only notes are shown. */
static void write_transcript(struct document *document)
{
    static const enum style styles[] = {
        [ONCALL_PAGED] = STYLE_BAD,     [ONCALL_ACKNOWLEDGED] = STYLE_MUTED,
        [ONCALL_REJECTED] = STYLE_WARN, [ONCALL_ALERT] = STYLE_STRONG,
        [ONCALL_HINT] = STYLE_STRONG,   [ONCALL_STATUS] = STYLE_MUTED};
    bool is_log = false;
    for (uint32_t i = oncall_first_visible_entry(document->oncall);
         i < oncall_entry_count(document->oncall); i++) {
        struct oncall_entry entry = oncall_entry(document->oncall, i);
        char text[TEXT_BYTES];
        if (oncall_stage(document->oncall) == ONCALL_PAUSED && entry.kind != ONCALL_NOTE)
            continue;
        if (entry.kind == ONCALL_OUTPUT) {
            console_write_output(document, entry.text);
            document->anchor = is_log ? document->lines : document->anchor;
            continue;
        }
        document->anchor = document->lines;
        is_log = line_is_command(entry.text, "logs");
        text_printf(&TEXT(text), UI_YOU("%s%s%s") " %s", entry.author, *entry.author ? " " : "",
                    entry.kind == ONCALL_NOTE ? "#" : "›", entry.text);
        if (entry.kind == ONCALL_TYPED || entry.kind == ONCALL_NOTE)
            document_paragraph(document, 0, entry.kind == ONCALL_NOTE ? STYLE_TEXT : STYLE_STRONG,
                               text);
        else
            console_write_message(document, styles[entry.kind], entry.text);
    }
    if (oncall_is_command_incomplete(document->oncall))
        write_incomplete_command(document);
}

/* --- The prompt ------------------------------------------------------------------------------- */

static void list_completions(const struct model *model, const char *line,
                             language_candidate *candidate, void *user)
{
    oncall_complete(on_call_of(model)->oncall, line, candidate, user);
}

static void prompt_draw(const struct model *model, struct canvas *canvas, struct rect area)
{
    struct oncall *oncall = on_call_of(model)->oncall;
    const struct field *field = &model->field;
    char prompt[LINE_BYTES];
    int end = area.column + area.columns - 1;
    const char *program = UI_FIT(area.columns - 8, oncall_program_prompt(oncall), "> ");
    if (*program) /* input_draw() adds the prompt's last space. */
        text_printf(&TEXT(prompt), "%.*s", (int)strlen(program) - 1, program);
    else
        text_printf(&TEXT(prompt), "%s›", oncall_host(oncall));
    int column = input_draw(canvas, area, prompt, field);
    column = console_draw_completion(model, canvas, column, end, list_completions);
    bool ends_word = field->used && field->text[field->used - 1] == ' ';
    for (const struct oncall_command *command = oncall_commands; command->name && ends_word;
         command++)
        if (field->used == strlen(command->name) + 1 &&
            strncmp(field->text, command->name, field->used - 1) == 0)
            column = ui_text(canvas, area.row, column, end, STYLE_MUTED, command->arguments);
    const char *note =
        oncall_busy(oncall) ? tr(model->language, "running...", "실행 중...")
        : oncall_prompt_state(oncall) == ONCALL_PROMPT_COMMAND
            ? tr(model->language, UI_YOU("Tab") " complete", UI_YOU("Tab") " 자동 완성")
            : "";
    column = ui_right(canvas, area.row, end, STYLE_MUTED, UI_FIT(end - column - 2, note));
    canvas_spot(canvas, area.row, column, 1, end - column, spot_key("Tab"));
}

/* If there are too few rows for the table, each group of commands takes one row, with as many
 * summaries as fit. */
static void commands_draw(struct canvas *canvas, struct rect area, enum language language)
{
    static const int percent[ONCALL_PURPOSES + 1] = {0, 33, 62, 100};
    bool table = area.rows > COMMANDS_SHOWN;
    for (int purpose = 0; purpose < ONCALL_PURPOSES; purpose++) {
        const struct oncall_command *commands = &oncall_commands[(size_t)purpose * COMMANDS_SHOWN];
        int column = area.column + (table ? area.columns * percent[purpose] / 100 : 0),
            name_columns = 0;
        int spare = area.columns + 2;
        for (int i = 0; i < COMMANDS_SHOWN; i++) {
            name_columns = ui_max(name_columns, ui_width(commands[i].name) + 2);
            spare -= ui_width(commands[i].name) + 2;
        }
        if (table)
            ui_text(canvas, area.row, column, 0, STYLE_TEXT, oncall_purposes[purpose].in[language]);
        for (int i = 0; i < COMMANDS_SHOWN; i++) {
            const char *summary = commands[i].summary.in[language];
            int row = area.row + (table ? 1 + i : purpose);
            int end = ui_text(canvas, row, column, 0, STYLE_CODE, commands[i].name);
            if (table || (spare > ui_width(summary) + 1 && strcmp(commands[i].name, "help") != 0)) {
                end = table ? ui_text(canvas, row, column + name_columns, 0, STYLE_MUTED, summary)
                            : ui_printf(canvas, row, end, 0, STYLE_MUTED, ": %s", summary);
                spare -= ui_width(summary) + 2;
            }
            canvas_spot(canvas, row, column, 1, end - column,
                        spot_row(LINK_COMMAND + purpose * COMMANDS_SHOWN + i));
            column = table ? column : end + 2;
        }
    }
}

/* Appends the open question, the predictions so far, and the number of queued pasted lines. */
static void append_question(struct text *to, const struct oncall *oncall, enum language language)
{
    const struct oncall_prediction *predictions;
    uint32_t count = oncall_open_predictions(oncall, &predictions),
             queued = oncall_chat_queued_count(oncall);
    if (*oncall_question(oncall))
        text_printf(to, UI_STRONG("%s") "\n", oncall_question(oncall));
    for (uint32_t i = 0; i < count; i++)
        text_printf(to, "%s%s → " UI_YOU("%u"), i ? ", " : tr(language, "Predictions: ", "예측: "),
                    *predictions[i].author ? predictions[i].author : tr(language, "you", "나"),
                    predictions[i].graph);
    if (queued)
        text_printf(to, tr(language, "%sQueued lines: %u", "%s대기 중인 줄: %u개"),
                    to->used && to->at[to->used - 1] != '\n' ? "   " : "", queued);
}

/* Makes each answer to a prediction, such as "1 (yes)", a click target that presses its digit. */
static void add_answer_targets(struct canvas *canvas, struct rect area)
{
    for (int row = area.row; row < area.row + area.rows; row++) {
        struct cell *cells = &canvas->cells[row * canvas->columns + area.column];
        for (int i = 0; i + 2 < area.columns; i++) {
            if (!strspn(cells[i].bytes, "01234") || cells[i + 2].bytes[0] != '(' ||
                (i && (i < 2 || cells[i - 2].bytes[0] != ',')))
                continue;
            int end = i;
            while (end < area.columns - 1 && cells[end].bytes[0] != ')')
                end++;
            cells[i].style = STYLE_YOU;
            canvas_spot(canvas, row, area.column + i, 1, end + 1 - i, spot_key(cells[i].bytes));
        }
    }
}

/* The lower border lists the commands that the table has no room for, or the most common ones if
 * there is no table. A link to all commands follows. */
static void other_commands_draw(const struct model *model, struct canvas *canvas, struct rect area,
                                bool has_table)
{
    const char *more = tr(model->language, " all commands ", " 모든 명령 ");
    int row = area.row + area.rows - 1, column = area.column + 2;
    for (int i = 0; oncall_commands[i].name; i++) {
        if (has_table ? i < ONCALL_PURPOSES * COMMANDS_SHOWN
                      : !word_listed(oncall_commands[i].name,
                                     "show logs print tell set hint resolve start wait"))
            continue;
        int end = canvas_print(canvas, row, column, 0, STYLE_CODE, " %s ", oncall_commands[i].name);
        canvas_spot(canvas, row, column, 1, end - column, spot_row(LINK_COMMAND + i));
        column = end;
    }
    canvas_write(canvas, row, column, 0, STYLE_MUTED, more);
    canvas_spot(canvas, row, column, 1, ui_width(more), spot_row(LINK_MORE));
}

/* A low console explains the commands only until there is output to read. */
static int command_table_rows(const struct oncall *oncall, bool is_large, int console_rows)
{
    enum { MIN_ROWS = 9, ROOMY_ROWS = 18 };
    if (is_large)
        return COMMANDS_SHOWN + 1;
    for (uint32_t i = 0; console_rows < ROOMY_ROWS && i < oncall_entry_count(oncall); i++)
        if (oncall_entry(oncall, i).kind == ONCALL_OUTPUT)
            return 0;
    return console_rows < MIN_ROWS ? 0 : ONCALL_PURPOSES;
}

static void console_draw(const struct model *model, struct canvas *canvas, struct rect area)
{
    const struct on_call *call = on_call_of(model);
    enum language language = model->language;
    char question[TEXT_BYTES] = "";
    int large = canvas->large;
    struct ui_frame frame = {tr(language, "Console", "콘솔"), .border = STYLE_YOU};
    struct rect inside = ui_frame(canvas, area, 1 + large, &frame);
    append_question(&TEXT(question), call->oncall, language);
    static struct choices choices; /* It is too large for the stack. */
    choices_collect(&choices, model);
    int table_rows = command_table_rows(call->oncall, large, inside.rows);
    int rows = choices.count ? ui_max(table_rows, ONCALL_PURPOSES) : table_rows;
    if (*question)
        rows = ui_paragraph_rows(inside.columns, question);
    struct rect below = {inside.row + inside.rows - rows, inside.column, rows, inside.columns};
    int prompt = below.row - 1 - large;
    if (*question) { /* A question is drawn above the prompt that takes its answer. */
        prompt = inside.row + inside.rows - 1 - large;
        below.row -= 1 + 2 * large;
        ui_paragraph(canvas, below, 0, STYLE_TEXT, question);
        add_answer_targets(canvas, below);
    } else if (choices.count) {
        choices_draw(&choices, canvas, below, language);
    } else if (rows) {
        commands_draw(canvas, below, language);
    }
    prompt_draw(model, canvas, (struct rect){prompt, inside.column - 1, 1, inside.columns + 2});
    inside.rows = (*question ? below.row - large : prompt - large) - inside.row;
    if (document_show(model, canvas, inside, write_transcript).first)
        console_draw_scroll_hint(canvas, area, frame, language);
    links_add(call, canvas, inside);
    if (!*question)
        other_commands_draw(model, canvas, area, table_rows > 0);
}

/* --- The incident ----------------------------------------------------------------------------- */

/* Draws the goals, or a notice in their place. Returns the number of rows that the goals take. */
static int goal_draw(const struct model *model, struct canvas *canvas, struct rect body)
{
    const struct on_call *call = on_call_of(model);
    enum language language = model->language;
    const char *headline, *detail;
    char goals[TEXT_BYTES];
    oncall_goals_add(call->oncall, &TEXT(goals));
    body.rows = ui_min(ui_paragraph_rows(body.columns, goals), MAX_GOAL_ROWS);
    if (call->stage == ONCALL_PAUSED) {
        headline = tr(language, "Paused. Graphs and output are hidden.",
                      "일시 정지 중에는 그래프와 출력을 가립니다.");
        detail =
            tr(language, "Press Space to resume, # for notes.", "Space로 재개, #으로 메모합니다.");
    } else if (call->stage == ONCALL_RESOLVED) {
        headline = tr(language, "Fast-forwarding.", "빨리 감는 중입니다.");
        detail = tr(language, "If no alert fires, the retrospective starts.",
                    "알림이 다시 발생하지 않으면 회고로 넘어갑니다.");
    } else if (call->stage != ONCALL_WORKING) {
        headline =
            tr(language, "Fast-forwarding to the next event.", "변화가 생길 때까지 빨리 감습니다.");
        detail = "";
    } else if (oncall_alerts_cleared(call->oncall)) {
        headline = tr(language, "The alert has cleared.", "알림이 해제됐습니다.");
        detail = tr(language, "If the service is healthy, type " UI_CODE("resolve") ".",
                    "서비스가 정상이면 " UI_CODE("resolve") "를 입력하세요.");
    } else {
        ui_paragraph(canvas, body, 0, STYLE_TEXT, goals);
        return body.rows;
    }
    int column = ui_text(canvas, body.row, body.column, 0, STYLE_STRONG, headline) + 1;
    ui_text(canvas, body.row, column, 0, STYLE_TEXT,
            UI_FIT(body.column + body.columns - column, detail));
    links_add(call, canvas, (struct rect){body.row, body.column, 1, body.columns});
    return body.rows;
}

/* Draws the group's current tasks, and returns the number of rows used. */
static int roles_draw(const struct oncall *oncall, struct canvas *canvas, struct rect area)
{
    if (!*oncall_role_person(oncall, ONCALL_OBSERVER))
        return 0;
    for (int role = 0; role < ONCALL_ROLES; role++) {
        char task[TEXT_BYTES];
        append_role(&TEXT(task), oncall, role);
        ui_text(canvas, area.row + role, area.column, 0, STYLE_TEXT,
                oncall_role_name(oncall, (enum oncall_role)role));
        ui_text_ellipsis(canvas, area.row + role, area.column + 11, area.column + area.columns,
                         STYLE_MUTED, task);
    }
    return ONCALL_ROLES + canvas->large;
}

void view_console(const struct model *model, struct canvas *canvas)
{
    const struct on_call *call = on_call_of(model);
    struct rect body = incident_header(model, canvas);
    int large = canvas->large, end = body.row + body.rows;
    int graphs = body.rows >= 48 ? 14 : large ? 8 : body.rows >= 28 && body.columns >= 100 ? 7 : 2;
    int row = body.row + goal_draw(model, canvas, body);
    if (call->stage != ONCALL_PAUSED) {
        alerts_draw(model, canvas, (struct rect){row, body.column, 1 + large, body.columns});
        row += 1 + large;
        graphs_draw(model, canvas, (struct rect){row, body.column, graphs, body.columns});
        row += graphs;
    }
    struct rect diagram = {row, body.column, body.rows >= 26 ? DIAGRAM_ROWS : COMPACT_DIAGRAM_ROWS,
                           body.columns};
    diagram.rows = service_diagram_draw(model, canvas, diagram);
    links_add(call, canvas, diagram);
    row += diagram.rows;
    row +=
        roles_draw(call->oncall, canvas, (struct rect){row, body.column, end - row, body.columns});
    struct rect area = {row, body.column, end - row, body.columns};
    if (body.columns >= 110 && call->stage != ONCALL_PAUSED) {
        int columns = ui_max(KNOWN_COLUMNS, body.columns / 5);
        known_components_draw(model, canvas, (struct rect){row, body.column, area.rows, columns});
        area.column += columns + 2;
        area.columns -= columns + 2;
    }
    console_draw(model, canvas, area);
}
