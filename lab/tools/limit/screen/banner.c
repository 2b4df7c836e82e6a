/* Draws the top of the "Find the limit" screen: the search, or the limit and its follow-up. */
#include "lab/tools/limit/bottleneck.h"
#include "lab/tools/limit/mitigations.h"
#include "lab/tools/limit/screen/search_status.h"
#include "lab/tools/limit/screen/view.h"

/* Returns the area to the right of the number, or on a phone below it. */
static struct rect draw_big_number(const struct limit_view *view, struct rect area,
                                   enum style style, uint64_t load, const char *label,
                                   const char *note)
{
    const char *unit = findings_unit(view->finder, view->language);
    if (view->canvas->phone) {
        const char *text = frame_context_print(view->frame, "%s%s%s %s\n" UI_MUTED("%s"), label,
                                               *label ? ": " : "", GROUPED(load), unit, note);
        limit_view_draw_paragraph(view, &area, style | STYLE_BOLD, text, text);
        return area;
    }

    int column = 2 + ui_digits(view->canvas, area.row, area.column, style, GROUPED(load));
    ui_text(view->canvas, area.row, column, 0, STYLE_STRONG, label);
    ui_text(view->canvas, area.row + 1, column, 0, style | STYLE_BOLD, unit);
    ui_text(view->canvas, area.row + 2, column, 0, STYLE_MUTED, note);
    column =
        ui_max(column + ui_max(ui_width(unit), ui_width(note)) + 3, view->canvas->large ? 43 : 0);
    return (struct rect){area.row, column, area.rows, area.column + area.columns - column};
}

static void draw_search_banner(const struct limit_view *view, struct rect area)
{
    enum language language = view->language;
    bool is_diagnosing = finder_is_diagnosing(view->finder);
    uint64_t load = finder_next_load(view->finder);
    if (load)
        area = draw_big_number(view, area, STYLE_STRONG, load, "",
                               is_diagnosing ? tr(language, "passed", "통과")
                                             : tr(language, "being tested", "테스트 중"));
    search_status_draw(view->frame, view->canvas, area, view->finder);
}

/* Returns "" on a phone, whose menu lists the tests. */
static const char *describe_follow_up_key(const struct limit_view *view)
{
    const bool has_recovery = finder_can_test_recovery(view->finder);
    const bool has_fix = finder_can_test_fix(view->finder);
    if (view->canvas->phone || view->frame->model->asking)
        return "";
    if (has_recovery && has_fix)
        return tr(
            view->language,
            "Press " UI_YOU("t") " to test recovery from overload and find the next bottleneck.",
            UI_YOU("t") "를 누르면 과부하 후 회복을 테스트하고 다음 병목을 찾습니다.");
    if (has_recovery)
        return tr(view->language, "Press " UI_YOU("t") " to test recovery from overload.",
                  UI_YOU("t") "를 누르면 과부하 후 회복을 테스트합니다.");
    if (has_fix)
        return tr(view->language, "Press " UI_YOU("t") " to find the next bottleneck.",
                  UI_YOU("t") "를 누르면 다음 병목을 찾습니다.");
    return tr(view->language, "Press " UI_YOU("t") " to search without the mitigations.",
              UI_YOU("t") "를 누르면 대응책을 끄고 다시 탐색합니다.");
}

static const char *describe_follow_up_progress(const struct limit_view *view)
{
    const char *stage = tr(view->language, "Running more tests...", "추가 테스트 중...");
    if (view->result->stage == LIMIT_TESTING_RECOVERY)
        stage = tr(view->language, "Testing recovery...", "회복 테스트 중...");

    return frame_context_print(
        view->frame,
        tr(view->language, "%s\nRun %u: %.1f s simulated", "%s\n실행 %u: 시뮬레이션 %.1f초"), stage,
        view->result->runs + 1, (double)view->finder->progress.done_ns / (double)SECOND_NS);
}

/* Returns the key that starts the follow-up, its progress, or its result. The Fix card shows the
 * next bottleneck, so the text may be empty. */
static const char *describe_follow_up(const struct limit_view *view)
{
    const struct limit_result *result = view->result;
    const enum language language = view->language;
    char text[LIMIT_VIEW_TEXT_BYTES] = "";
    if (finder_offers_follow_up(view->finder))
        return describe_follow_up_key(view);
    if (result->recovery_tested) {
        limit_recovery_append(&TEXT(text), result, language);
        return frame_context_print(view->frame, "%s", text);
    }
    if (finder_is_searching(view->finder))
        return describe_follow_up_progress(view);
    if (!result->unmitigated.known)
        return "";

    limit_append_summary(&TEXT(text), &result->unmitigated, language);
    return frame_context_print(
        view->frame, tr(language, "Without the mitigations: %s.", "대응책 제외 시: %s"), text);
}

/* Returns the same as describe_follow_up(), in a form that fits beside a number of six digits. */
static const char *describe_follow_up_briefly(const struct limit_view *view)
{
    const struct limit_result *result = view->result;
    const enum language language = view->language;
    if (finder_offers_follow_up(view->finder))
        return tr(language, "Press " UI_YOU("t") " for more tests.",
                  UI_YOU("t") "를 누르면 더 테스트합니다.");
    if (result->stage == LIMIT_TESTING_RECOVERY)
        return frame_context_print(view->frame,
                                   tr(language, "Testing recovery...\n%.1f s simulated",
                                      "회복 테스트 중...\n시뮬레이션 %.1f초"),
                                   (double)view->finder->progress.done_ns / (double)SECOND_NS);
    if (!result->recovery_tested)
        return describe_follow_up(view);
    if (!result->recovers_at)
        return tr(language, "It does not recover from an overload.",
                  "과부하 후 회복되지 않습니다.");

    const char *format =
        tr(language, "An overload ends only at %s.", "과부하 후 %s까지 낮춰야 회복");
    if (result->recovers_easily)
        format = tr(language, "An overload ends at %s.", "과부하 후 %s까지 낮추면 회복");
    return frame_context_print(view->frame, format,
                               findings_format_short_load(view->frame, view->finder,
                                                          limit_round_down(result->recovers_at)));
}

/* Returns whether the follow-up's text had room beside the number. */
static bool draw_result_banner(const struct limit_view *view, struct rect area)
{
    struct frame_context *frame = view->frame;
    enum language language = view->language;
    const struct limit_result *result = view->result;
    char text[LIMIT_VIEW_TEXT_BYTES] = "", brief[LIMIT_VIEW_TEXT_BYTES] = "";
    if (!finder_limit(view->finder)) {
        limit_append_conclusion(&TEXT(text), result, language);
        limit_view_draw_paragraph(view, &area, STYLE_WARN | STYLE_BOLD, text, text);
        return false;
    }
    double ratio = (double)result->limit / (double)result->load_setting.start;
    area = draw_big_number(
        view, area, ratio < 1 ? STYLE_BAD : STYLE_FLOW, result->limit,
        tr(language, "Limit", "한계"),
        frame_context_print(frame,
                            view->finder->round
                                ? tr(language, "%.*f× the old limit", "이전 한계의 %.*f배")
                                : tr(language, "%.*f× the current load", "현재 부하의 %.*f배"),
                            ratio < 1 ? 2 : ratio < 10, ratio));
    struct guess_verdict verdict = findings_verdict(frame, view->finder);
    bool shows_follow_up = false;
    if (finder_previous_result(view->finder)) {
        limit_append_summary(&TEXT(brief), finder_previous_result(view->finder), language);
        text_printf(&TEXT(text), tr(language, "Before your change: %s.", "변경 전: %s"), brief);
    } else if (verdict.badge && result->at_failure.count && !view->finder->has_follow_up) {
        findings_append_failure(&TEXT(text), frame, view->finder);
    } else {
        text_add(&TEXT(text), describe_follow_up(view));
        if (ui_paragraph_rows(area.columns, text) >= area.rows)
            text_add(&TEXT(text), describe_follow_up_briefly(view));
        shows_follow_up = ui_paragraph_rows(area.columns, text) < area.rows;
    }
    const char *summary = UI_FIT(area.columns,
                                 tr(language, "This is the highest load that meets the goal.",
                                    "목표를 충족하는 최대 부하입니다."),
                                 tr(language, "This is the limit.", "이 부하가 한계입니다."));
    live_take_rows(&area, ui_paragraph_rows(area.columns, text) < 2);
    struct rect line = live_take_rows(&area, 1);
    int column = verdict.badge
                     ? 2 + ui_badge(view->canvas, line.row, line.column,
                                    verdict.is_correct ? STYLE_GOOD : STYLE_LINE, verdict.badge)
                     : line.column;
    ui_text(view->canvas, line.row, column, 0, STYLE_STRONG,
            UI_FIT(line.column + line.columns - column, verdict.sentence,
                   verdict.sentence ? "" : summary));
    limit_view_draw_paragraph(view, &area, STYLE_TEXT, text, NULL);
    return shows_follow_up;
}

/* The warning gets the whole width, because a large number leaves little room beside it. */
static void draw_forecast(const struct limit_view *view, struct rect *body)
{
    char text[LIMIT_VIEW_TEXT_BYTES] = "";
    if (!finder_limit(view->finder) || !view->result->forecast.resource)
        return;
    growth_forecast_append(&TEXT(text), &view->result->forecast, view->language);
    limit_view_draw_paragraph(view, body, STYLE_WARN | STYLE_BOLD, text, text);
}

void limit_view_draw_banner(const struct limit_view *view, struct rect *body, int rows)
{
    if (!finder_has_result(view->finder)) {
        draw_search_banner(view, live_take_rows(body, rows));
        return;
    }

    const bool shows_follow_up = draw_result_banner(view, live_take_rows(body, rows));
    if (view->finder->has_follow_up && !shows_follow_up) {
        const char *text = describe_follow_up(view);
        limit_view_draw_paragraph(view, body, STYLE_TEXT, text, text);
    }
    draw_forecast(view, body);
}
