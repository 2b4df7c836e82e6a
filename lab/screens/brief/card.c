/*
 * Draws the card below a design, which shows the next step, the progress of the trials, or why a
 * requirement fails.
 */
#include <string.h>

#include "lab/app/view/live.h"
#include "lab/screens/brief/state.h"
#include "lab/tui/ui/diagram.h"
#include "lab/base/words/verb_words.h"

enum { CARD_ROWS = 9, TEXT_ROWS = 3, TIMELINE_COLUMNS = 48 };

struct card {
    const char *title, *headline, *detail;
    const struct brief_run *run; /* The trial that the card describes, or NULL. */
};

/* Describes the selected requirement, which must have a verdict. */
static struct card describe_requirement_card(struct frame_context *frame, enum language language)
{
    const struct design *design = design_of(frame->model);
    uint32_t requirement = design->cursor - 1;
    const struct brief_finding *finding = &design->result.requirements[requirement];
    char finding_text[LINE_BYTES] = "";
    brief_finding_add(&TEXT(finding_text), design->brief, &design->result, requirement, language);
    if (finding->passed)
        return (struct card){tr(language, "This requirement passes", "통과한 요구 사항"),
                             frame_context_print(frame, "%s", finding_text), NULL, NULL};
    return (struct card){
        tr(language, "Why this requirement fails", "실패한 이유"),
        frame_context_print(frame, "%s", finding_text),
        brief_failure_reason(design->brief, &design->result, requirement, language),
        finding->since_ns != TIME_NEVER ? &design->result.runs[finding->run] : NULL};
}

static struct card describe_progress(const struct design *design, enum language language)
{
    const struct brief_run *run = design->result.runs;
    while (run + 1 < design->result.runs + design->result.run_count && run->done)
        run++;
    return (struct card){tr(language, "Verifying", "검증 중"),
                         tr(language,
                            "Running the trials. The system on screen is paused until they finish.",
                            "테스트 중입니다. 끝날 때까지 화면의 시스템은 일시 정지됩니다."),
                         NULL, design->result.run_count ? run : NULL};
}

static struct card describe_card(struct frame_context *frame)
{
    const struct model *model = frame->model;
    const struct design *design = design_of(model);
    enum language language = model->language;
    enum requirement_verdict verdict = trials_verdict(model, design->cursor);
    char summary[LINE_BYTES] = "";
    if (trials_are_running(model))
        return describe_progress(design, language);
    if (design->shows_hint)
        return (struct card){
            frame_context_print(frame, tr(language, "Hint %u", "힌트 %u"), design->hint),
            design_hint(model, design->hint - 1), NULL, NULL};
    if (trials_next_step(model) == DESIGN_REVIEW) {
        brief_summary_add(&TEXT(summary), design->brief, &design->result, language);
        return (struct card){tr(language, "Result", "결과"),
                             tr(language, UI_GOOD_BOLD("✓ Your design passes."),
                                UI_GOOD_BOLD("✓ 설계가 통과했습니다.")),
                             frame_context_print(frame, "%s", summary), NULL};
    }
    if (!design->cursor && verdict == FAILS)
        return (struct card){
            tr(language, "Budget", "예산"),
            tr(language, "This design is over budget.", "설계 비용이 예산을 넘습니다."),
            tr(language,
               "Press e to choose a smaller host, or to move the selected component to a shared "
               "host.",
               "e를 눌러 호스트 사양을 낮추거나, 선택한 구성 요소를 다른 호스트에 함께 "
               "배치하세요."),
            NULL};
    if (design->cursor && verdict != NOT_VERIFIED)
        return describe_requirement_card(frame, language);
    return (struct card){
        tr(language, "Next step", "다음 단계"),
        tr(language, "Change the system until every requirement passes.",
           "모든 요구 사항을 통과하도록 시스템을 고치세요."),
        design_has_routes(model)
            ? tr(language,
                 "Press c to edit the code, or a to add a component. Then verify the design.",
                 "코드(c)를 고치거나 구성 요소를 추가(a)한 뒤 설계를 검증하세요.")
            : tr(language,
                 "Press a to add a component, or e to edit the selected one. Then verify the "
                 "design.",
                 "구성 요소를 추가(a)하거나 편집(e)한 뒤 설계를 검증하세요."),
        NULL};
}

static const char *trial_name(struct frame_context *frame, const struct brief_run *run)
{
    enum language language = frame->model->language;
    return frame_context_print(
        frame, *run->component ? "%s: %s (%s)" : "%s: %s", tr(language, "trial", "테스트"),
        design_of(frame->model)->brief->trials[run->trial].title[language], run->component);
}

static const char *event_label(const struct trial_event *event, enum language language)
{
    const struct verb_words *labels = verb_event_words(event->verb->name);
    return labels ? labels->label.in[language] : tr(language, "change", "조건 변경");
}

/* Draws a trial's timeline. The events are its `at TIME COMMAND` lines, and the track is red
 * during a fault and after the requirement fails. */
static void draw_timeline(struct frame_context *frame, struct canvas *canvas, struct rect area,
                          const struct brief_run *run)
{
    const struct design *design = design_of(frame->model);
    struct ui_marker events[UI_MAX_MARKERS];
    uint64_t failed_ns = design->result.requirements[design->cursor - 1].since_ns;
    bool is_replayed = design->is_replaying && run == &design->result.runs[design->replayed_run];
    int count = 0;
    enum language language = frame->model->language;
    const char *lines = design->brief->trials[run->trial].commands;
    for (struct trial_event event; count < UI_MAX_MARKERS && trials_next_event(&lines, &event);)
        events[count++] = (struct ui_marker){event.at_ns, event_label(&event, language), NULL,
                                             event.is_recovery ? STYLE_GOOD : STYLE_BAD};
    struct ui_span spans[2] = {{failed_ns, run->end_ns, STYLE_BAD}};
    bool recovers = count > 1 && events[0].style == STYLE_BAD && events[1].style == STYLE_GOOD;
    if (recovers)
        spans[1] = (struct ui_span){(uint64_t)events[0].at, (uint64_t)events[1].at, STYLE_BAD};
    uint64_t now_ns = is_replayed ? frame->model->look.now_ns : failed_ns;
    ui_timeline(canvas, area,
                &(struct ui_timeline){.now_ns = now_ns < run->end_ns ? now_ns : run->end_ns,
                                      .end_ns = run->end_ns,
                                      .events = events,
                                      .event_count = count,
                                      .spans = spans,
                                      .span_count = 1 + recovers,
                                      .language = frame->model->language});
}

static void draw_progress(struct frame_context *frame, struct canvas *canvas, int row,
                          struct rect area)
{
    const struct brief_result *result = &design_of(frame->model)->result;
    uint64_t done_ms = 0, total_ms = 1;
    for (const struct brief_run *run = result->runs; run < result->runs + result->run_count;
         run++) {
        done_ms += (run->done ? run->end_ns : run->now_ns) / MS_NS;
        total_ms += run->end_ns / MS_NS;
    }
    ui_meter(canvas, row, area.column, area.columns,
             &(struct ui_meter){
                 .value = frame_context_print(frame, "%u%%", (unsigned)(100 * done_ms / total_ms)),
                 .used = (int64_t)done_ms,
                 .total = (int64_t)total_ms,
                 .style = STYLE_FLOW});
}

static void draw_buttons(const struct model *model, struct canvas *canvas, int row, int column)
{
    static const char *const labels[][LANGUAGES] = {
        [DESIGN_VERIFY] = {"Verify the design", "설계 검증"},
        [DESIGN_REPLAY] = {"Replay the failure", "실패 시점 보기"},
        [DESIGN_NEXT_FAILURE] = {"Show the next failure", "다음 실패 보기"},
        [DESIGN_EDIT] = {"Edit the component", "구성 요소 편집"},
        [DESIGN_REVIEW] = {"Review the design", "해설 보기"}};
    enum design_step step = trials_next_step(model);
    const struct design *design = design_of(model);
    bool is_replaying = step == DESIGN_REPLAY && design->is_replaying &&
                        design->result.requirements[design->cursor - 1].run == design->replayed_run;
    bool is_paused = is_replaying && !model->drive.playing;
    if (is_paused)
        column = 2 + ui_button(canvas, row, column,
                               &(struct ui_button){"Space", tr(model->language, "Resume", "재개"),
                                                   .padded = canvas->large});
    column = 2 + ui_button(canvas, row, column,
                           &(struct ui_button){
                               "Enter",
                               is_replaying ? tr(model->language, "Replay again", "다시 재생")
                                            : labels[step][model->language],
                               .primary = !is_paused, .padded = canvas->large});
    if (is_paused)
        return;
    if (design_of(model)->is_replaying)
        ui_button(canvas, row, column,
                  &(struct ui_button){"Esc", tr(model->language, "End the replay", "재생 종료"),
                                      .padded = canvas->large});
    else if (step != DESIGN_REVIEW && design_hint(model, 0))
        ui_button(
            canvas, row, column,
            &(struct ui_button){"h", tr(model->language, "Hint", "힌트"), .padded = canvas->large});
}

void design_card_draw(struct frame_context *frame, struct canvas *canvas, struct rect *body)
{
    const struct model *model = frame->model;
    const struct card card = describe_card(frame);
    bool large = canvas->large, verifying = trials_are_running(model);
    struct rect area = live_take_last_rows(body, large ? CARD_ROWS : TEXT_ROWS + 1);
    if (large)
        area = ui_frame(canvas, area, 3,
                        &(struct ui_frame){.title = card.title,
                                           .tag = card.run ? trial_name(frame, card.run) : NULL,
                                           .border = STYLE_YOU});
    live_take_rows(&area, large);
    /* The headline has its own row if the detail still fits below it. */
    const char *text = frame_context_print(frame, UI_STRONG("%s") "\n%s", card.headline,
                                           card.detail ? card.detail : "");
    if (ui_paragraph_rows(area.columns, text) > TEXT_ROWS)
        text = frame_context_print(frame, UI_STRONG("%s") " %s", card.headline,
                                   card.detail ? card.detail : "");
    ui_paragraph(canvas, live_take_rows(&area, TEXT_ROWS), 0, STYLE_TEXT, text);
    if (verifying) {
        draw_progress(frame, canvas, area.row + large, area);
        return;
    }
    draw_buttons(model, canvas, area.row + large, area.column);
    if (large && card.run)
        draw_timeline(frame, canvas,
                      (struct rect){area.row, area.column + area.columns - TIMELINE_COLUMNS, 3,
                                    TIMELINE_COLUMNS},
                      card.run);
}
