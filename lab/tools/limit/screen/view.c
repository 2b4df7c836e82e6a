/*
 * Draws the "Find the limit" screen: the guess, the running search, the result, and the replay of a
 * run.
 */
#include <string.h>

#include "lab/pictures/map/map.h"
#include "lab/app/view/live.h"
#include "lab/app/view/phone_controls.h"
#include "lab/tools/limit/screen/chart.h"
#include "lab/tools/limit/screen/saturation.h"
#include "lab/tools/limit/screen/search_status.h"
#include "lab/tools/limit/mitigations.h"
#include "lab/tools/limit/bottleneck.h"
#include "lab/tui/ui/status_layout.h"

#define WORDS_BYTES 1024

struct view {
    struct frame_context *frame;
    struct canvas *canvas;
    enum language language;
    const struct finder *finder;
    const struct limit_result *result;
};

/* Draws the text, or `shorter` if the text does not fit, and removes the rows used from the
 * area. */
static void draw_limit_paragraph(const struct view *view, struct rect *area, enum style style,
                                 const char *text, const char *shorter)
{
    if (ui_paragraph_rows(area->columns, text) > area->rows)
        text = shorter;
    if (ui_paragraph_rows(area->columns, text) <= area->rows)
        live_take_rows(area, ui_paragraph(view->canvas, *area, 0, style, text));
    else if (area->rows > 0)
        ui_text_ellipsis(view->canvas, live_take_rows(area, 1).row, area->column,
                         area->column + area->columns, style, text);
}

static struct rect card(const struct view *view, struct rect area, struct ui_frame style)
{
    struct rect inside = ui_frame(view->canvas, area, view->canvas->large ? 2 : 1, &style);
    live_take_rows(&inside, view->canvas->large);
    return inside;
}

static struct rect header(const struct view *view)
{
    const struct model *model = view->frame->model;
    const char *slash = strrchr(model->file, '/'),
               *title = tr(view->language, "Find the limit", "한계 찾기");
    char goal[WORDS_BYTES] = "";
    goals_append(&TEXT(goal), &view->result->goals, view->language);
    const char *note = slash ? slash + 1 : model->file;
    if (view->finder->round)
        note = frame_context_print(view->frame,
                                   tr(view->language,
                                      view->finder->round == 1 ? "after %u fix" : "after %u fixes",
                                      "해결책 %u개 적용"),
                                   view->finder->round);
    if (view->canvas->phone) {
        struct rect body = page_header(view->canvas, &(struct page_header){.title = title});
        const char *text =
            frame_context_print(view->frame, tr(view->language, "goal: %s", "목표: %s"), goal);
        draw_limit_paragraph(view, &body, STYLE_MUTED, text, text);
        return body;
    }
    return page_header(
        view->canvas,
        &(struct page_header){
            title, note,
            .right = UI_FIT(
                view->canvas->columns - (view->canvas->large ? 46 : 24),
                frame_context_print(view->frame, tr(view->language, "goal: %s", "목표: %s"), goal),
                tr(view->language, "custom goal", "사용자 지정 목표"))});
}

/* --- The guess and the replay, which show the running system ---------------------------------- */

static void draw_guess_card(const struct view *view, struct rect area)
{
    const struct model *model = view->frame->model;
    const struct limit_guesses *draft = &view->finder->draft;
    enum language language = view->language;
    bool large = view->canvas->large;
    struct rect inside = card(
        view, area, (struct ui_frame){tr(language, "Your guess", "예측"), .border = STYLE_YOU});
    draw_limit_paragraph(view, &inside, STYLE_STRONG,
                         tr(language, "What is the highest load that still meets the goal?",
                            "목표를 충족하는 최대 부하는 얼마일까요?"),
                         NULL);
    live_take_rows(&inside, 1);
    struct rect field = live_take_rows(&inside, large ? 3 : 1);
    field.columns = ui_min(field.columns, large ? 48 : 40);
    ui_field(view->canvas, field,
             &(struct ui_field){
                 model->field.text, tr(language, "such as 500 or 4k", "예: 500, 4천"),
                 findings_unit(view->finder, language),
                 draft->count && draft->count < LIMIT_GUESSES_MAX
                     ? limit_guesses_name(draft, draft->count)
                     : NULL,
                 .focused = model->asking == FIELD_LOAD, .padded = large || view->canvas->phone});
    const struct ui_button button = {"Enter",
                                     model->field.used || draft->count
                                         ? tr(language, "Find the limit", "한계 찾기")
                                         : tr(language, "Search without a guess", "예측 없이 찾기"),
                                     .primary = true, .padded = large};
    if (view->canvas->phone) {
        phone_draw_buttons(view->canvas, &inside, &button, 1);
        return;
    }

    ui_button(view->canvas, field.row + field.rows / 2, field.column + field.columns + 3, &button);
    live_take_rows(&inside, large);
    const char *guesses =
        draft->count
            ? ""
            : tr(language, "In a group, type a name and a guess (Ann 400), then press Tab.",
                 "여러 명이라면 이름과 예측(예: 민수 400)을 입력하고 Tab을 누르세요.");
    for (uint32_t i = 0; i < draft->count; i++)
        guesses = frame_context_print(view->frame, "%s%s" UI_YOU("%s %s"), guesses, i ? "   " : "",
                                      limit_guesses_name(draft, i),
                                      GROUPED((uint64_t)draft->items[i].number));
    draw_limit_paragraph(view, &inside, STYLE_MUTED, guesses, guesses);
}

static void draw_system_caption(const struct view *view, struct rect *body)
{
    struct frame_context *frame = view->frame;
    const struct finder *finder = view->finder;
    enum language language = view->language;
    const char *load = findings_format_load(frame, finder, finder_shown_load(finder));
    if (finder->phase == FINDER_REPLAY) {
        const struct limit_trial *run = finder_selected_run(finder);
        live_caption(
            view->canvas, body,
            frame_context_print(
                frame,
                tr(language,
                   "Replaying %s (%.1f s so far). The p99 below covers only the last second.",
                   "%s 테스트를 재생 중입니다(%.1f초). 아래 p99는 최근 1초의 값입니다."),
                findings_format_short_load(frame, finder, finder_shown_load(finder)),
                (double)finder->preview.snapshot.now_ns / (double)SECOND_NS),
            frame_context_print(frame,
                                run->has_passed ? tr(language, "The whole run passed: %s.",
                                                     "전체 구간으로는 통과했습니다(%s).")
                                                : tr(language, "The run missed its goal: %s.",
                                                     "전체 구간으로는 실패했습니다. %s."),
                                findings_format_outcome(frame, finder, run)));
    } else if (finder->phase == FINDER_NEXT_GUESS) {
        live_caption(view->canvas, body,
                     frame_context_print(
                         frame,
                         tr(language, "The limit was %s. This is the same load with the fix.",
                            "기존 한계는 %s입니다. 해결책을 적용하고 같은 부하로 실행 중입니다."),
                         load),
                     findings_format_changes(frame, &finder->fix));
    } else {
        live_caption(
            view->canvas, body,
            frame_context_print(
                frame, tr(language, "The current load is %s.", "현재 부하는 %s입니다."), load),
            tr(language,
               "The search raises the load until the goal is missed, and injects no faults.",
               "장애 없이 부하만 높여 가며 목표를 충족하지 못하는 지점을 찾습니다."));
    }
}

static void draw_system_view(const struct view *view, struct rect body)
{
    struct frame_context *frame = view->frame;
    const struct preview_world *preview = &view->finder->preview;
    bool large = view->canvas->large;
    if (preview->ready) {
        frame->looks[0] = &preview->snapshot;
        frame->pre_fault[0] = NULL;
        frame->animation_tick = preview_world_is_running(preview) ? 1 + preview->beat : 0;
    }
    struct status_bar bar = status_bar_of(frame);
    struct rect status = live_take_last_rows(&body, status_bar_case_rows(view->canvas, 1));
    bar.shows_component_names = true;
    bar.latency_goal_ns = (uint64_t)finder_latency_goal_ns(view->finder);
    draw_system_caption(view, &body);
    int card_rows = view->finder->phase == FINDER_REPLAY ? 0 : large ? 11 : 6;
    if (card_rows && view->canvas->phone)
        card_rows = 10;
    struct rect picture =
        live_take_rows(&body, map_height(frame, body.columns, body.rows - card_rows - large,
                                         &(struct map_options){0}));
    live_take_rows(&body, body.rows > card_rows);
    if (card_rows)
        draw_guess_card(view, live_take_rows(&body, card_rows));
    if (!preview->ready) {
        ui_center(view->canvas, picture.row + picture.rows / 2, picture.column, picture.columns,
                  STYLE_MUTED,
                  tr(view->language, "Starting the simulation...", "시뮬레이션을 시작하는 중..."));
        const int columns = ui_min(48, picture.columns);
        if (preview->session && picture.rows > 2)
            search_status_draw_meter(
                frame, view->canvas,
                (struct rect){picture.row + picture.rows / 2 + 1,
                              picture.column + picture.columns / 2 - columns / 2, 1, columns},
                session_now(preview->session), preview->target_ns);
        return;
    }
    map_show(frame, view->canvas, picture, &(struct map_options){0});
    if (!card_rows)
        live_utilization(frame, view->canvas,
                         (struct rect){body.row, body.column, body.rows, ui_min(body.columns, 64)});
    status_bar_draw(view->canvas, status, &bar);
}

/* --- The search and its result ---------------------------------------------------------------- */

/* Returns the area to the right of the number, or on a phone below it. */
static struct rect draw_big_number(const struct view *view, struct rect area, enum style style,
                                   uint64_t load, const char *label, const char *note)
{
    const char *unit = findings_unit(view->finder, view->language);
    if (view->canvas->phone) {
        const char *text = frame_context_print(view->frame, "%s%s%s %s\n" UI_MUTED("%s"), label,
                                               *label ? ": " : "", GROUPED(load), unit, note);
        draw_limit_paragraph(view, &area, style | STYLE_BOLD, text, text);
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

static void draw_search_banner(const struct view *view, struct rect area)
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

static void draw_result_banner(const struct view *view, struct rect area)
{
    struct frame_context *frame = view->frame;
    enum language language = view->language;
    const struct limit_result *result = view->result;
    char text[WORDS_BYTES] = "", brief[WORDS_BYTES] = "";
    if (!finder_limit(view->finder)) {
        limit_append_conclusion(&TEXT(text), result, language);
        draw_limit_paragraph(view, &area, STYLE_WARN | STYLE_BOLD, text, text);
        return;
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
    if (verdict.badge && result->outcome == LIMIT_FOUND && result->at_failure.count &&
        !finder_previous_result(view->finder) && !limit_recovery_is_poor(result))
        findings_append_failure(&TEXT(text), frame, view->finder);
    else if (result->stage > LIMIT_TESTING_RECOVERY)
        limit_recovery_append(&TEXT(text), result, language);
    if (finder_previous_result(view->finder)) {
        limit_append_summary(&TEXT(brief), finder_previous_result(view->finder), language);
        text_printf(&TEXT(text), tr(language, "Before your change: %s.", "변경 전: %s"), brief);
    }
    const char *summary = growth_runs_out_soon(&result->forecast)
                              ? tr(language, "This load does not last.", "오래 버티지 못합니다.")
                              : UI_FIT(area.columns,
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
    draw_limit_paragraph(view, &area, STYLE_TEXT, text, NULL);
}

static void draw_usage_card(const struct view *view, struct rect area,
                            const struct limit_trial *run)
{
    struct frame_context *frame = view->frame;
    enum language language = view->language;
    bool found = finder_limit(view->finder) != 0;
    const char *bottleneck = view->result->bottlenecks[0].description[language];
    struct rect inside =
        card(view, area,
             (struct ui_frame){
                 found ? tr(language, "Bottleneck", "병목")
                       : tr(language, "Busiest resources", "사용률이 높은 자원"),
                 .legend = run ? frame_context_print(
                                     frame, tr(language, "utilization at %s", "%s에서의 사용률"),
                                     findings_format_short_load(frame, view->finder, run->load))
                               : NULL});
    if (found) {
        char *name = (char *)frame_context_print(
            frame, "%s",
            *bottleneck
                ? bottleneck
                : tr(language, "no saturated resource was found", "포화된 자원을 찾지 못했습니다"));
        if (language == LANGUAGE_EN && *name >= 'a' && *name <= 'z' &&
            strncmp(name, "fsync", 5) != 0)
            *name -= 'a' - 'A';
        draw_limit_paragraph(view, &inside, STYLE_STRONG, name, name);
        live_take_rows(&inside, inside.rows > 4);
    }
    struct limit_usage usages[LIMIT_USAGES + 1];
    int count = run ? saturation_list_usages(view->finder, run, usages) : 0;
    for (int i = 0; i < count && inside.rows > 0; i++) {
        const struct limit_usage *usage = &usages[i];
        ui_meter(view->canvas, live_take_rows(&inside, 1).row, inside.column, inside.columns,
                 &(struct ui_meter){frame_context_print(frame, "%s%s%s", usage->owner,
                                                        *usage->owner ? " " : "",
                                                        resource_name(usage->type, language)),
                                    frame_context_print(frame, "%u%%", usage->percent),
                                    usage->percent, 100, .label_columns = 18, .value_columns = 4});
    }
}

static void draw_runs_card(const struct view *view, struct rect area)
{
    const char *elapsed =
        frame_context_print(view->frame, tr(view->language, "%.1f s elapsed", "%.1f초 경과"),
                            (double)view->finder->elapsed_ns / (double)SECOND_NS);
    struct rect inside =
        card(view, area,
             (struct ui_frame){tr(view->language, "Runs", "실행 기록"),
                               .legend = finder_has_result(view->finder) ? NULL : elapsed,
                               .tag = tr(view->language, "newest first", "최신순")});
    for (uint32_t i = view->finder->shown_count; i-- > 0 && inside.rows > 0;) {
        const struct limit_trial *run = &view->result->trials[i];
        ui_text_ellipsis(
            view->canvas, live_take_rows(&inside, 1).row, inside.column,
            inside.column + inside.columns, STYLE_MUTED,
            frame_context_print(view->frame, "%s " UI_TEXT("%9s") "  %s",
                                run->has_passed ? UI_GOOD("✓") : UI_BAD("×"),
                                findings_format_short_load(view->frame, view->finder, run->load),
                                run_is_overloaded(run)
                                    ? tr(view->language, "overloaded", "과부하")
                                    : findings_format_outcome(view->frame, view->finder, run)));
    }
}

/* Describes the estimated limit after the fix. Users who are guessing get a question instead. */
static const char *describe_limit_after_fix(const struct view *view, bool with_name)
{
    const struct limit_bottleneck *bottleneck = finder_bottleneck(view->finder);
    const char *next = with_name && view->result->bottleneck_count > 1
                           ? bottleneck[1].description[view->language]
                           : "";
    if (view->finder->guesses.count || view->finder->fix_removes_limit ||
        bottleneck->limit == LIMIT_UNKNOWN)
        return tr(view->language, "What is the new limit?", "그러면 한계는 얼마가 될까요?");
    return frame_context_print(
        view->frame,
        !bottleneck->failing_load
            ? tr(view->language, "New limit: at least %s.%s", "새 한계는 %s 이상입니다.%s")
        : *next ? tr(view->language, "Estimated limit: %s. Bottleneck: %s.",
                     "예상 한계는 약 %s, 병목은 %s입니다.")
                : tr(view->language, "Estimated limit: %s.%s", "예상 한계는 약 %s입니다.%s"),
        findings_format_short_load(view->frame, view->finder,
                                   bottleneck->failing_load ? limit_round_down(bottleneck->limit)
                                                            : bottleneck->limit),
        bottleneck->failing_load ? next : "");
}

static void draw_fix_card(const struct view *view, struct rect area)
{
    enum language language = view->language;
    const struct limit_bottleneck *bottleneck = finder_bottleneck(view->finder);
    bool large = view->canvas->large;
    if (view->frame->model->asking) { /* Enter submits the goal now, so the buttons are hidden. */
        struct rect hint = card(
            view, area,
            (struct ui_frame){tr(language, "Edit the goal", "목표 수정"), .border = STYLE_YOU});
        draw_limit_paragraph(
            view, &hint, STYLE_TEXT,
            tr(language,
               "Type the new goal at the bottom of the screen. Separate conditions with commas.",
               "화면 맨 아래에 새 목표를 입력하세요. 조건은 쉼표로 구분합니다."),
            NULL);
        return;
    }
    struct rect inside =
        card(view, area, (struct ui_frame){tr(language, "Fix", "해결책"), .border = STYLE_YOU});
    int row = live_take_last_rows(&inside, large ? 3 : 1).row + large, column = inside.column;
    struct ui_button watch = {bottleneck ? "v" : "Enter",
                              tr(language, "Watch this run", "이 실행 보기"),
                              .primary = !bottleneck, .padded = large};
    if (bottleneck) {
        inside.rows--;
        draw_limit_paragraph(
            view, &inside, STYLE_TEXT, findings_format_changes(view->frame, &view->finder->fix),
            frame_context_print(view->frame,
                                tr(language, "Change %u settings (" UI_YOU("i") " lists them).",
                                   "설정 %u개를 바꿉니다(" UI_YOU("i") ": 목록 보기)."),
                                bottleneck->fix.count));
        inside.rows++;
        draw_limit_paragraph(view, &inside, STYLE_STRONG, describe_limit_after_fix(view, true),
                             describe_limit_after_fix(view, false));
        column =
            2 +
            ui_button(view->canvas, row, column,
                      &(struct ui_button){"Enter",
                                          view->finder->guesses.count
                                              ? tr(language, "Guess the new limit", "새 한계 예측")
                                              : tr(language, "Try this fix", "해결책 적용해 보기"),
                                          .primary = true, .padded = large});
    } else {
        draw_limit_paragraph(
            view, &inside, STYLE_TEXT,
            tr(language, "No setting raises this limit. To handle more load, change the design.",
               "설정으로는 이 한계를 높일 수 없어 설계를 바꿔야 합니다."),
            NULL);
    }
    if (column + ui_button_width(view->canvas, &watch) <= inside.column + inside.columns)
        ui_button(view->canvas, row, column, &watch);
}

/* Draws the figures of the whole run, so that they agree with its bar in the chart. */
static void draw_run_metrics(const struct view *view, struct rect *body,
                             const struct limit_trial *run)
{
    struct frame_context *frame = view->frame;
    enum language language = view->language;
    struct ui_status_field fields[] = {
        {tr(language, "run", "실행한 부하"), "-", .columns = 17},
        {status_label(STATUS_LOST, language), "-", .columns = 10},
        {status_label(STATUS_FAILURES, language), "-", .columns = 13},
        {status_label(STATUS_LATENCY, language), "-", .columns = 15},
        {status_label(STATUS_CAPACITY, language), "-", .columns = 23}};
    if (run) {
        const struct goals_judgment *verdict = &run->judgment;
        int64_t goal_ns = finder_latency_goal_ns(view->finder);
        fields[0].value = findings_format_short_load(frame, view->finder, run->load);
        fields[0].detail = run->has_passed ? tr(language, UI_GOOD(" passed"), UI_GOOD(" 통과"))
                                           : tr(language, UI_BAD(" failed"), UI_BAD(" 실패"));
        fields[1].value = frame_context_count(frame, verdict->lost);
        fields[1].detail = tr(language, verdict->lost == 1 ? " write" : " writes", "건");
        fields[1].style = verdict->lost ? STYLE_BAD : STYLE_STRONG;
        fields[2].value = frame_context_count(frame, verdict->failed);
        fields[2].detail = tr(language, verdict->failed == 1 ? " request" : " requests", "건");
        fields[2].style = verdict->failed ? STYLE_BAD : STYLE_STRONG;
        fields[3].value = run_is_overloaded(run) ? tr(language, "keeps rising", "계속 증가")
                          : verdict->p99_ns > 0  ? findings_format_latency(frame, verdict->p99_ns)
                                                 : "-";
        fields[3].style = run_is_overloaded(run) || (goal_ns && verdict->p99_ns > goal_ns)
                              ? STYLE_BAD
                          : goal_ns && verdict->p99_ns >= STATUS_SLOW_NS(goal_ns) ? STYLE_WARN
                                                                                  : STYLE_STRONG;
    }
    if (run && run->busiest[0].owner[0]) {
        enum style style = ui_utilization_style(run->busiest[0].percent, 100);
        fields[4].value = frame_context_print(frame, "%u%%", run->busiest[0].percent);
        fields[4].detail = frame_context_print(frame, " %s %s", run->busiest[0].owner,
                                               resource_name(run->busiest[0].type, language));
        fields[4].style = style == STYLE_FLOW ? STYLE_STRONG : style;
    }
    ui_status_bar(view->canvas, body, fields, sizeof fields / sizeof *fields);
}

/* The warning gets the whole width, because a large number leaves little room beside it. */
static void draw_forecast(const struct view *view, struct rect *body)
{
    char text[WORDS_BYTES] = "";
    if (!finder_limit(view->finder) || !view->result->forecast.resource)
        return;
    growth_forecast_append(&TEXT(text), &view->result->forecast, view->language);
    draw_limit_paragraph(view, body, STYLE_WARN | STYLE_BOLD, text, text);
}

static const char *describe_chart(const struct view *view, const struct limit_trial *run)
{
    char text[WORDS_BYTES] = "";
    if (run && !run->has_passed && finder_has_result(view->finder))
        return frame_context_print(view->frame, UI_BAD("%s"),
                                   findings_format_outcome(view->frame, view->finder, run));
    if (!finder_limit(view->finder))
        return tr(view->language, "one bar for each run; load on a log scale",
                  "막대 하나가 실행 1회, 가로축은 로그 스케일");
    limit_evidence_append(&TEXT(text), view->result, view->language);
    return frame_context_print(
        view->frame, "%s: %s",
        findings_format_short_load(view->frame, view->finder, view->result->limit), text);
}

static void draw_runs_view(const struct view *view, struct rect body)
{
    const struct limit_trial *run = finder_selected_run(view->finder);
    bool large = view->canvas->large;
    draw_run_metrics(view, &body, run);
    (finder_has_result(view->finder) ? draw_result_banner : draw_search_banner)(
        view, live_take_rows(&body, UI_DIGIT_ROWS));
    draw_forecast(view, &body);
    live_take_rows(&body, large);
    struct rect left = live_take_last_rows(&body, large ? 10 + 2 * (body.rows > 40) : 7),
                right = left;
    live_take_last_rows(&body, large);
    left.columns = (left.columns - 2 * large) * 12 / 25;
    right.column += left.columns + 1 + large;
    right.columns -= left.columns + 1 + large;
    ui_heading(view->canvas, live_take_rows(&body, 1).row, body.column, body.columns,
               limit_chart_title(view->frame, view->finder), describe_chart(view, run));
    limit_chart_draw(view->frame, view->canvas, body, view->finder);
    draw_usage_card(view, left, run);
    (finder_limit(view->finder) ? draw_fix_card : draw_runs_card)(view, right);
}

static void draw_phone_runs(const struct view *view, struct rect body)
{
    enum { LIMIT_BANNER_ROWS = 6, LIMIT_CARD_ROWS = 7, LIMIT_CHART_ROWS = 8 };
    const enum language language = view->language;
    const struct limit_trial *run = finder_selected_run(view->finder);
    const bool has_fix = finder_limit(view->finder) && finder_bottleneck(view->finder);
    const struct ui_button buttons[] = {{has_fix ? "Enter" : NULL,
                                         tr(language, "Try this fix", "해결책 적용해 보기"),
                                         .primary = true},
                                        phone_make_more_button(view->frame->model)};
    phone_draw_buttons(view->canvas, &body, buttons, 2);

    if (finder_has_result(view->finder))
        draw_result_banner(view, live_take_rows(&body, LIMIT_BANNER_ROWS));
    else
        draw_search_banner(view, live_take_rows(&body, LIMIT_BANNER_ROWS));
    draw_forecast(view, &body);

    if (body.rows >= LIMIT_CHART_ROWS + 2 * LIMIT_CARD_ROWS) {
        ui_heading(view->canvas, live_take_rows(&body, 1).row, body.column, body.columns,
                   limit_chart_title(view->frame, view->finder), NULL);
        limit_chart_draw(view->frame, view->canvas,
                         live_take_rows(&body, body.rows - 2 * LIMIT_CARD_ROWS), view->finder);
    }
    draw_usage_card(view, live_take_rows(&body, body.rows / 2), run);
    if (!has_fix) {
        draw_runs_card(view, body);
        return;
    }

    const char *changes = findings_format_changes(view->frame, &view->finder->fix);
    body = card(view, body, (struct ui_frame){.title = tr(language, "Fix", "해결책")});
    draw_limit_paragraph(view, &body, STYLE_TEXT, changes, changes);
    draw_limit_paragraph(view, &body, STYLE_STRONG, describe_limit_after_fix(view, true),
                         describe_limit_after_fix(view, false));
}

void view_limit(const struct model *model, struct canvas *canvas)
{
    static struct frame_context frame; /* It is too large for the stack. */
    const struct finder *finder = finder_of(model);
    const struct view view = {&frame, canvas, model->language, finder,
                              limit_result(finder->search)};
    frame_context_init(&frame, model);
    if (finder->phase != FINDER_RUNS)
        draw_system_view(&view, header(&view));
    else if (canvas->phone)
        draw_phone_runs(&view, header(&view));
    else
        draw_runs_view(&view, header(&view));
}
