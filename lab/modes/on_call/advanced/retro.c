/* Draws the retrospective: the result, the root cause, the timeline and three optional questions.
 */
#include "lab/modes/on_call/advanced/draw.h"

#include <string.h>

#include "lab/course/path/lesson_list.h"
#include "lab/modes/on_call/rules/play/hints.h"
#include "lab/modes/on_call/rules/play/shared_results.h"
#include "lab/modes/on_call/rules/play/verdict.h"
#include "lab/pictures/map/map.h"
#include "lab/session/snapshot/metric_name.h"

enum { MAX_TIMELINE_EVENTS = 256, MAX_RESPONSES = 32, LOSS_COLUMNS = 10, TEXT_BYTES = 4096 };

static const char *author_separator(const char *author)
{
    return *author ? ": " : "";
}

/* Writes the text that `append` produces, if it produces any. */
static void write_lines(struct document *document, enum style style,
                        void (*append)(struct oncall *oncall, struct text *to))
{
    char text[TEXT_BYTES] = "";
    append(document->oncall, &TEXT(text));
    if (*text)
        document_paragraph(document, 0, style, text);
}

/* --- The timeline and the questions ----------------------------------------------------------- */

static void write_timeline_events(struct document *document)
{
    static struct oncall_timeline_entry events[MAX_TIMELINE_EVENTS];
    enum language language = document->model->language;
    uint32_t count = oncall_list_timeline(document->oncall, events, MAX_TIMELINE_EVENTS);
    document_heading(document,
                     tr(language, "Timeline, relative to the alert", "타임라인 (온콜 알림 기준)"));
    for (const struct oncall_timeline_entry *event = events; event < events + count; event++) {
        char time[24], text[TEXT_BYTES];
        oncall_relative_time_add(&TEXT(time), event->from_page_ns);
        text_printf(&TEXT(text), UI_YOU("%s") "%s" UI_STYLED("%s") "   " UI_MUTED("%s"),
                    event->author, author_separator(event->author),
                    UI_LETTER(event->is_fault ? STYLE_BAD : STYLE_TEXT), event->text,
                    event->is_fault ? tr(language, "(the fault)", "(장애 원인)")
                                    : event->graph_change);
        document_item(document, time, 8, text);
    }
}

static void write_answers(struct document *document, const char *heading)
{
    const struct oncall *oncall = document->oncall;
    char text[TEXT_BYTES];
    document_heading(document, heading);
    for (uint32_t i = 0; i < ONCALL_QUESTIONS; i++) {
        const char *author = oncall_retro_writer(oncall, i),
                   *answer = oncall_retro_answer(oncall, i);
        text_printf(&TEXT(text), UI_YOU("%s") "%s" UI_MUTED("%s") " %s", author,
                    author_separator(author), oncall_retro_question(oncall, i),
                    *answer || i >= oncall_retro_current_question(oncall)
                        ? answer
                        : tr(document->model->language, "(skipped)", "(건너뜀)"));
        document_item(document, GROUPED(i + 1), 3, text);
    }
}

static void write_questions(struct document *document)
{
    write_timeline_events(document);
    write_answers(document,
                  tr(document->model->language, "Three optional questions", "세 가지 질문 (선택)"));
    document->anchor = document->lines;
}

static void write_timeline(struct document *document)
{
    write_lines(document, STYLE_TEXT, oncall_credits_add);
    write_timeline_events(document);
}

/* --- The result ------------------------------------------------------------------------------- */

static void cells_draw(const struct document *document, int row, enum style style,
                       const char *const cells[INCIDENT_LOSSES])
{
    for (int i = 0; i < INCIDENT_LOSSES; i++)
        ui_right(document->canvas, row,
                 document->area.column + document->area.columns - 1 -
                     (INCIDENT_LOSSES - 1 - i) * LOSS_COLUMNS,
                 style, cells[i]);
}

static void write_table_heading(struct document *document, const char *title)
{
    enum language language = document->model->language;
    if (document->canvas->phone) {
        document_heading(document, title);
        return;
    }
    document->area.columns -= INCIDENT_LOSSES * LOSS_COLUMNS + 3;
    int row = document_heading(document, title);
    document->area.columns += INCIDENT_LOSSES * LOSS_COLUMNS + 3;
    cells_draw(document, row, STYLE_MUTED,
               (const char *const[]){tr(language, "Lost writes", "쓰기 유실"),
                                     tr(language, "Failed", "실패"),
                                     tr(language, "Downtime", "중단 시간")});
}

static void write_table_row(struct document *document, const char *mark, const char *text,
                            bool is_own, const int64_t losses[INCIDENT_LOSSES], uint64_t downtime_s)
{
    char downtime[40];
    struct document probe = *document;
    if (document->canvas->phone) { /* It has no room for columns. */
        char line[TEXT_BYTES];
        const struct incident_losses row = {.totals = {losses[INCIDENT_LOST],
                                                       losses[INCIDENT_FAILED],
                                                       (int64_t)(downtime_s * SECOND_NS)}};
        ui_text(document->canvas,
                document_paragraph(document, 4, is_own ? STYLE_YOU | STYLE_BOLD : STYLE_TEXT, text),
                document->area.column + 2, 0, STYLE_TEXT, mark);
        oncall_losses_add(&TEXT_CLEARED(line), &row, document->model->language);
        document_paragraph(document, 6, STYLE_MUTED, line);
        return;
    }
    if (is_own)
        ui_selection(document->canvas, (struct rect){document_row(&probe), document->area.column, 1,
                                                     document->area.columns});
    document->area.columns -= INCIDENT_LOSSES * LOSS_COLUMNS - 1;
    int row = document_paragraph(document, 4, is_own ? STYLE_YOU | STYLE_BOLD : STYLE_TEXT, text);
    document->area.columns += INCIDENT_LOSSES * LOSS_COLUMNS - 1;
    ui_text(document->canvas, row, document->area.column + 2, 0, STYLE_TEXT, mark);
    text_printf(&TEXT(downtime), tr(document->model->language, "%s s", "%s초"),
                GROUPED(downtime_s));
    cells_draw(document, row, is_own ? STYLE_STRONG : STYLE_TEXT,
               (const char *const[]){oncall_loss_digits(losses[INCIDENT_LOST]).digits,
                                     oncall_loss_digits(losses[INCIDENT_FAILED]).digits, downtime});
}

static void write_group_results(struct document *document)
{
    static struct shared_result rows[SHARED_ROWS_MAX];
    uint32_t count = shared_results_list_rows(document->oncall, rows);
    if (!count)
        return;
    write_table_heading(document, shared_results_heading(document->oncall));
    for (const struct shared_result *row = rows; row < rows + count; row++) {
        char text[TEXT_BYTES];
        text_printf(&TEXT(text), UI_YOU("%s") "%s%s", row->name, *row->name ? "  " : "",
                    row->changes);
        write_table_row(document, "", text, false, row->losses,
                        (uint64_t)row->losses[INCIDENT_DOWNTIME]);
    }
    document_paragraph(document, 4, STYLE_MUTED, shared_results_remark(document->oncall));
}

static void write_prediction(struct document *document, const char *author, int64_t predicted,
                             int64_t failed)
{
    char text[TEXT_BYTES];
    text_printf(
        &TEXT(text),
        tr(document->model->language,
           "%s%sFailed requests since the page: predicted " UI_YOU("%s") ", actual " UI_STRONG(
               "%s") ".",
           "%s%s알림 이후 실패한 요청: 예측 " UI_YOU("%s") "건, 실제 " UI_STRONG("%s") "건"),
        author, author_separator(author), GROUPED((uint64_t)predicted), GROUPED((uint64_t)failed));
    document_paragraph(document, 0, STYLE_TEXT, text);
}

/* The missed goals come first, because a low-ranking row is below the fold of a small window.
 * While the alternatives run, a defect may still turn out to be one that the author accepts. */
static void write_verdict(struct document *document)
{
    struct oncall_response player;
    char missed[TEXT_BYTES];
    if (!oncall_list_responses(document->oncall, &player, 1) || !player.known ||
        (player.losses.defects && !on_call_of(document->model)->responses_simulated))
        return;

    write_lines(document, STYLE_STRONG, oncall_verdict_add);
    if (player.goals_met)
        return;
    oncall_missed_goals_add(document->oncall, &TEXT_CLEARED(missed), &player);
    document_paragraph(document, 0, STYLE_TEXT, missed);
}

/* While the other responses are being simulated, only their names are listed, so that the user
 * can guess. */
static void write_progress(struct document *document)
{
    const struct incident *incident = oncall_incident(document->oncall);
    enum language language = document->model->language;
    char percent[16];
    unsigned done = oncall_retro_percent(document->oncall);
    write_verdict(document);
    text_printf(&TEXT(percent), "%u%%", done);
    ui_meter(document->canvas, document_row(document), document->area.column,
             document->area.columns,
             &(struct ui_meter){
                 tr(language, "Simulating other responses", "다른 대응 방법 시뮬레이션 중"),
                 percent, done, 100, .style = STYLE_FLOW});
    document_heading(document, tr(language, "Meanwhile: which of these would do the most damage?",
                                  "기다리는 동안: 어느 방법의 피해가 가장 클까요?"));
    for (uint32_t i = 0; i < incident->mitigation_count; i++)
        document_item(document, "-", 2,
                      incident->mitigations[i].description[language]
                          ? incident->mitigations[i].description[language]
                          : incident->mitigations[i].name);
}

static void write_result(struct document *document)
{
    static const char *const marks[] = {UI_BAD("×"), UI_GOOD("✓")};
    const struct on_call *call = on_call_of(document->model);
    const struct incident *incident = oncall_incident(call->oncall);
    enum language language = document->model->language;
    struct oncall_response responses[MAX_RESPONSES];
    struct oncall_goal goals[ONCALL_GOALS_MAX];
    struct oncall_result result;
    char text[TEXT_BYTES];
    oncall_result(call->oncall, &result);
    write_verdict(document);
    for (uint32_t i = 0; i < call->guess_count; i++)
        write_prediction(document, call->guesses[i].author, call->guesses[i].failed,
                         result.total.totals[INCIDENT_FAILED]);
    if (oncall_replay_prediction(call->oncall) >= 0)
        write_prediction(document, "", oncall_replay_prediction(call->oncall),
                         result.total.totals[INCIDENT_FAILED]);
    write_group_results(document);
    struct oncall_period periods[ONCALL_PERIODS];
    for (uint32_t i = 0, count = oncall_earlier_periods(call->oncall, periods); i < count; i++) {
        if (i == 0)
            write_table_heading(document, tr(language, "Before any response", "대응 이전"));
        write_table_row(document, "", periods[i].label, false, periods[i].losses.totals,
                        (uint64_t)periods[i].losses.totals[INCIDENT_DOWNTIME] / SECOND_NS);
    }
    oncall_compared_period_add(call->oncall, &TEXT(text));
    write_table_heading(document, text);
    for (uint32_t i = 0, count = oncall_list_responses(call->oncall, responses, MAX_RESPONSES);
         i < count; i++) {
        write_table_row(document, marks[responses[i].goals_met], responses[i].description,
                        responses[i].is_player, responses[i].losses.totals,
                        (uint64_t)responses[i].losses.totals[INCIDENT_DOWNTIME] / SECOND_NS);
        oncall_response_commands_add(call->oncall, &TEXT_CLEARED(text), responses[i].mitigation);
        if (*text)
            document_paragraph(document, 6, STYLE_CODE, text);
        oncall_missed_goals_add(call->oncall, &TEXT_CLEARED(text), &responses[i]);
        if (*text)
            document_paragraph(document, 6, STYLE_MUTED, text);
    }
    const struct metric_name failure_metric =
        metric_name_of(incident->loss_metrics[INCIDENT_FAILED]);
    if (failure_metric.scope == OWNER_COMPONENT) { /* Other clients may fail too. */
        text_printf(&TEXT(text),
                    tr(language, "Failed requests are counted on %s only.",
                       "실패한 요청은 %s에서만 집계했습니다."),
                    failure_metric.owner);
        document_paragraph(document, 0, STYLE_MUTED, text);
    }
    document_heading(document, tr(language, "Goals for that time", "이 구간의 목표"));
    for (uint32_t i = 0, count = oncall_list_goals(call->oncall, goals); i < count; i++)
        ui_text(document->canvas, document_paragraph(document, 4, STYLE_TEXT, goals[i].text),
                document->area.column + 2, 0, STYLE_TEXT, marks[goals[i].met]);
    document->lines++;
    write_lines(document, STYLE_MUTED, oncall_remarks_add);
}

/* --- The root cause --------------------------------------------------------------------------- */

/* A single snapshot has no rates, and would show each of them as 0. */
static void drop_rates(struct frame_context *frame, const struct part *component,
                       struct ui_box *box)
{
    (void)frame, (void)component;
    for (int i = 0; i < UI_BOX_LINES; i++)
        if (box->topics[i] == UI_TOPIC_RATE)
            box->lines[i] = box->short_lines[i] = NULL;
}

/* Draws the whole system, including the components that nobody inspected. It scrolls with the
 * text. */
static void write_system(struct document *document)
{
    static struct frame_context frame; /* It is too large for the stack. */
    const struct map_options options = {.hosts = true, .edit = drop_rates};
    struct canvas offscreen;
    frame_context_init(&frame, document->model);
    frame.looks[0] = on_call_of(document->model)->system_snapshot;
    frame.pre_fault[0] = NULL;
    struct rect area = {.columns = document->area.columns};
    area.rows = map_height(&frame, area.columns, document->canvas->large ? 20 : 12, &options);
    document_heading(document, tr(document->model->language, "The system before your first change",
                                  "첫 변경 직전의 시스템"));
    if (!ui_part_begin(&offscreen, document->canvas, area))
        return;
    if (document->area.rows)
        map_show(&frame, &offscreen, area, &options);
    for (int i = 0; i < area.rows; i++) {
        struct canvas line = offscreen;
        int row = document_row(document);
        line.cells += (size_t)i * (size_t)area.columns;
        line.rows = row >= 0;
        canvas_paste(document->canvas, row, document->area.column, &line);
    }
    canvas_release(&offscreen);
}

static void write_cause(struct document *document)
{
    enum language language = document->model->language;
    for (size_t i = 0; i < ONCALL_REVEALED_SECTIONS; i++) {
        if (!oncall_incident(document->oncall)
                 ->text[language]
                 .block_count[oncall_revealed_section[i].section])
            continue;
        document_heading(document, oncall_revealed_section[i].heading.in[language]);
        document_section(document, oncall_revealed_section[i].section);
    }
    if (on_call_of(document->model)->system_snapshot)
        write_system(document);
}

/* --- The screen ------------------------------------------------------------------------------- */

static void question_draw(const struct model *model, struct canvas *canvas, struct rect area)
{
    const struct on_call *call = on_call_of(model);
    enum language language = model->language;
    uint32_t question_index = oncall_retro_current_question(call->oncall);
    const char *question = call->is_predicting
                               ? tr(language, "How many requests will fail this time?",
                                    "이번에는 요청이 몇 건 실패할까요?")
                               : oncall_retro_question(call->oncall, question_index);
    const bool padded = canvas->large || canvas->phone;
    struct ui_button button = {"Enter",
                               call->is_predicting ? tr(language, "Retry", "다시 도전")
                               : model->field.used ? tr(language, "Submit", "제출")
                                                   : tr(language, "Continue", "계속"),
                               .primary = true, .padded = padded,
                               .columns = canvas->phone ? 12 : 19};
    struct rect inside =
        ui_frame(canvas, area, 1 + canvas->large,
                 &(struct ui_frame){question, oncall_retro_writer(call->oncall, question_index),
                                    .border = STYLE_YOU});
    int row = inside.row + padded, columns = inside.columns - button.columns;
    input_draw(canvas, (struct rect){row, inside.column, 1, columns - 2}, "›", &model->field);
    ui_button(canvas, row, inside.column + columns, &button);
}

void view_retro(const struct model *model, struct canvas *canvas)
{
    static void (*const writers[RETRO_STEPS])(struct document *) = {
        write_result, write_cause, write_timeline, write_questions};
    const struct on_call *call = on_call_of(model);
    enum language language = model->language;
    const bool has_keys = call->responses_simulated && !model->asking;
    const struct page_tab tabs[RETRO_STEPS] = {
        {tr(language, "Result", "결과"), has_keys ? "1" : NULL},
        {canvas->phone ? tr(language, "Cause", "원인") : tr(language, "Root cause", "근본 원인"),
         has_keys ? "2" : NULL},
        {tr(language, "Timeline", "타임라인"), has_keys ? "3" : NULL},
        {tr(language, "Questions", "질문"), has_keys ? "4" : NULL}};
    const char *const next[RETRO_STEPS] = {tr(language, "See the root cause", "근본 원인 보기"),
                                           tr(language, "See the timeline", "타임라인 보기"),
                                           tr(language, "Next incident", "다음 장애"),
                                           tr(language, "Next incident", "다음 장애")};
    const enum retro_step step = call->step;
    struct rect body = home_body(canvas);
    int large = canvas->large || canvas->phone, end = body.row + body.rows,
        rows = model->asking == FIELD_RETRO ? 3 + 2 * large : 1 + 2 * large;
    page_header(canvas, &(struct page_header){tr(language, "Retrospective", "회고"),
                                              oncall_incident(call->oncall)->text[language].title,
                                              .tabs = tabs, .tab_count = RETRO_STEPS,
                                              .current = (int)step, .has_steps = true});
    body.rows -= rows + large;
    int lines = document_show(model, canvas, body,
                              step == RETRO_RESULT && !call->responses_simulated ? write_progress
                                                                                 : writers[step])
                    .lines;
    /* The button or input field is directly below the text. */
    end = ui_min(end, body.row + lines + 1 + rows);
    if (model->asking == FIELD_RETRO) {
        question_draw(model, canvas, (struct rect){end - rows, body.column, rows, body.columns});
    } else if (call->responses_simulated) {
        int column =
            ui_button(canvas, end - 1 - large, body.column,
                      &(struct ui_button){"Enter", next[step], .primary = true, .padded = large});
        ui_button(canvas, end - 1 - large, column + 2,
                  &(struct ui_button){
                      "R",
                      canvas->phone ? tr(language, "Retry", "다시 도전")
                                    : tr(language, "Retry this incident", "이 장애에 다시 도전"),
                      .padded = large});
    }
}
