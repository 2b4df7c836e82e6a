/* Draws a project's findings: the list, and the evidence and fixes of the selected one. */
#include "lab/tools/review/screen/screen.h"

#include "lab/pictures/map/map.h"
#include "lab/app/clock/task.h"
#include "lab/app/view/live.h"

static void append_fix(struct text *to, const struct model *model,
                       const struct review_finding *finding, const struct review_fix *fix)
{
    text_printf(to, fix->is_recommended ? "\n" UI_GOOD_BOLD("%s:") : "\n" UI_MUTED("%s:"),
                review_fix_label(finding, fix, model->language));
    text_printf(to, " " UI_CODE("%s") "%s\n" UI_MUTED("%s") " %s " UI_MUTED("%s") " %s",
                fix->change, fix->result, tr(model->language, "Precondition:", "전제:"),
                fix->precondition, tr(model->language, "Risk:", "위험:"), fix->risk);
}

void project_view_describe(struct text *to, const struct model *model,
                           const struct review_finding *finding, bool is_full)
{
    const char *gap = is_full ? "\n" : "";
    const struct review_fix *main_fix = finding_main_fix(finding);
    text_printf(to, "%s%s", finding->consequence, finding->evidence_count ? gap : "");
    for (uint32_t i = 0; i < finding->evidence_count && (is_full || i == 0); i++) {
        const struct review_evidence *evidence = &finding->evidence[i];
        text_add(to, "\n");
        if (evidence->file)
            text_printf(to, evidence->line ? UI_MUTED("%s:%u") " " : UI_MUTED("%s") " ",
                        evidence->file, evidence->line);
        if (evidence->basis != BASIS_READ)
            text_printf(to, UI_WARN("[%s]") " ", basis_label(evidence->basis, model->language));
        text_printf(to, UI_CODE("%s"), evidence->text);
    }
    text_add(to, finding->fix_count || finding->remark[0] || finding->impact_line[0] ? gap : "");
    if (finding->impact_line[0])
        text_printf(to, "\n%s", finding->impact_line);
    if (main_fix)
        append_fix(to, model, finding, main_fix);
    for (uint32_t i = 0; is_full && i < finding->fix_count; i++)
        if (&finding->fixes[i] != main_fix)
            append_fix(to, model, finding, &finding->fixes[i]);
    if (finding->remark[0])
        text_printf(to, "\n%s", finding->remark);
    if (is_full && finding->lesson)
        text_printf(to, "\n" UI_MUTED("%s") " outage %s", tr(model->language, "Lesson:", "강의:"),
                    finding->lesson);
}

static void list_draw(const struct model *model, struct canvas *canvas, struct rect area)
{
    const struct project_view *view = project_view_of(model);
    int count = (int)view->review->finding_count, cursor = (int)view->cursor;
    int first = ui_max(0, ui_min(cursor - area.rows / 2, count - area.rows));
    int end = area.column + area.columns - 2, title_column = area.column + 17,
        result_column = title_column;
    for (int i = 0; i < count; i++)
        result_column =
            ui_max(result_column, title_column + ui_width(view->review->findings[i].title) + 3);
    for (int i = first; i < first + area.rows; i++) {
        const struct review_finding *finding = &view->review->findings[i];
        int row = area.row + i - first;
        if (i == cursor)
            ui_selection(canvas, (struct rect){row, area.column, 1, area.columns - 1});
        ui_printf(canvas, row, area.column + 2, 0, STYLE_MUTED,
                  finding->is_question || finding->severity == SEVERITY_NOTE ? "%2d  %s"
                  : finding->severity == SEVERITY_HIGH ? "%2d  " UI_BAD_BOLD("%s")
                                                       : "%2d  " UI_WARN("%s"),
                  i + 1, finding_label(finding, model->language));
        ui_text_ellipsis(canvas, row, title_column, end, STYLE_STRONG, finding->title);
        if (end - result_column >= 40)
            ui_text_ellipsis(canvas, row, result_column, end, STYLE_MUTED, finding->consequence);
        canvas_spot(canvas, row, area.column, 1, area.columns, spot_row(i - cursor));
    }
    ui_scrollbar(canvas, area.row, end + 1, area.rows, first, area.rows, count);
}

/* Draws the selected finding in full if it fits, and otherwise its essentials. */
static void selection_draw(const struct model *model, struct canvas *canvas, struct rect area)
{
    const struct project_view *view = project_view_of(model);
    const struct review_finding *finding = &view->review->findings[view->cursor];
    char text[ANSWER_BYTES];
    area.columns = ui_min(area.columns, PAGE_TEXT_COLUMNS);
    int room = area.rows - 2 - 2 * canvas->large;
    project_view_describe(&TEXT_CLEARED(text), model, finding, true);
    bool fits = ui_paragraph_rows(area.columns, text) <= room;
    project_view_describe(&TEXT_CLEARED(text), model, finding, fits);
    int rows = ui_min(room, ui_paragraph_rows(area.columns, text));
    ui_paragraph(canvas, live_take_rows(&area, rows), 0, STYLE_TEXT, text);
    struct ui_button button = {"Enter", tr(model->language, "Replay this failure", "이 장애 재현"),
                               .primary = true, .padded = canvas->large};
    int row = area.row + 1 + canvas->large;
    int column = finding->script ? ui_button(canvas, row, area.column, &button) + 2 : area.column;
    button = (struct ui_button){
        "i", tr(model->language, "All evidence and fixes", "근거와 해결책 전체 보기"),
        .padded = canvas->large};
    if (!fits)
        ui_button(canvas, row, column, &button);
}

static const char *format_review_summary(struct frame_context *frame,
                                         const struct project_view *view)
{
    const struct model *model = frame->model;
    const struct review *review = view->review;
    if (!view->is_search_done)
        return frame_context_print(
            frame,
            tr(model->language,
               UI_STRONG("%s") " Runs: %u of %u.\nEach fault is injected into each component, and "
                               "fixes are simulated for what breaks.",
               UI_STRONG("%s") " 실행: %u/%u회\n구성 요소마다 장애를 주입하고, 문제가 생기면 "
                               "해결책도 시뮬레이션합니다."),
            task_is_on(model)
                ? tr(model->language, "Simulating faults.", "장애를 시뮬레이션하는 중입니다.")
                : tr(model->language, "The search is paused.", "탐색을 중단했습니다."),
            review->runs_done, review->runs_planned);
    const char *result =
        review->error_message[0]
            ? review->error_message
            : frame_context_print(frame,
                                  tr(model->language,
                                     UI_STRONG("Findings: %u.") " Simulated faults: %u.",
                                     UI_STRONG("발견 항목 %u개") ", 시뮬레이션한 장애 %u개."),
                                  review->finding_count, review->faults_tried);
    return frame_context_print(
        frame,
        tr(model->language, "%s Press " UI_YOU("a") " to read " UI_WARN("%u assumption%s") ".\n%s",
           "%s " UI_WARN("가정 %u개%s") "는 " UI_YOU("a") " 키로 확인하세요.\n%s"),
        result, review->assumptions.count,
        tr(model->language, review->assumptions.count == 1 ? "" : "s", ""),
        review_scope(model->language));
}

static const char *header_note(struct frame_context *frame, const struct project_view *view)
{
    const struct variables *files = view->review ? &view->review->facts.deployment : NULL;
    return files && files->count > 0
               ? frame_context_print(frame, "%s: %s", view->name, files->rows[0].name)
               : view->name;
}

void project_view_draw(const struct model *model, struct canvas *canvas)
{
    static struct frame_context frame; /* It is too large for the web page's stack. */
    const struct project_view *view = project_view_of(model);
    frame_context_init(&frame, model);
    struct rect body = page_header(
        canvas, &(struct page_header){.title = tr(model->language, "Review", "프로젝트 검토"),
                                      .note = header_note(&frame, view)});
    if (!view->review)
        return;
    live_take_last_rows(&body, live_foot_rows(model, canvas));
    const char *text = format_review_summary(&frame, view);
    ui_paragraph(canvas, live_take_rows(&body, ui_paragraph_rows(body.columns, text) + 1), 0,
                 STYLE_TEXT, text);
    int count = view->is_search_done ? (int)view->review->finding_count : 0;
    int list_rows = ui_min(count, body.rows / 4);
    /* The map gets the rows that remain after the list and a typical finding. */
    int spare = body.rows - (count ? list_rows + 18 : 0);
    struct map_options options = {.selected = count ? view->review->findings[view->cursor].component
                                                    : NULL};
    int rows =
        spare >= 4 && !view->is_replay ? map_height(&frame, body.columns, spare, &options) : 0;
    map_show(&frame, canvas, live_take_rows(&body, rows), &options);
    live_take_rows(&body, rows > 0);
    if (count == 0)
        return;
    list_draw(model, canvas, live_take_rows(&body, list_rows));
    live_take_rows(&body, 1);
    selection_draw(model, canvas, body);
}
