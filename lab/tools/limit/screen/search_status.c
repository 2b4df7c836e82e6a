/* Draws the bounds and the progress of a running search. See search_status.h. */
#include "lab/tools/limit/screen/search_status.h"

#include "lab/tools/limit/progress.h"
#include "lab/tools/limit/range.h"
#include "lab/tools/limit/screen/findings.h"
#include "lab/tui/ui/diagram.h"
#include "lab/tui/ui/text.h"

#define METER_MAX_COLUMNS        64
#define METER_LONG_LABEL_COLUMNS 36

static bool is_retesting(const struct finder *finder)
{
    return !finder_has_unseen_run(finder) && limit_result(finder->search)->stage == LIMIT_VERIFYING;
}

/* Every text has shorter forms, because a load of six digits leaves little room at 80 columns. */
static const char *describe_limit_bounds(struct frame_context *frame, const struct finder *finder,
                                         int columns)
{
    const enum language language = frame->model->language;
    const struct limit_result *result = limit_result(finder->search);
    const struct limit_range range = limit_range_of(result, finder->shown_count);
    if (!range.passed && !range.failed && !finder->round)
        return UI_FIT(columns,
                      tr(language, "Searching for the limit...", "한계를 찾는 중입니다..."),
                      tr(language, "Searching...", "탐색 중..."));
    if (!range.passed && !range.failed) {
        const char *old = findings_format_short_load(frame, finder, result->load_setting.start);
        return UI_FIT(columns,
                      frame_context_print(frame,
                                          tr(language, "%s passed before the fix.",
                                             "변경 전에는 %s까지 통과했습니다."),
                                          old),
                      frame_context_print(frame, tr(language, "Before: %s", "변경 전: %s"), old));
    }

    const char *failed = findings_format_short_load(frame, finder, range.failed), *bounds;
    if (!range.failed)
        bounds = frame_context_print(frame, tr(language, "at least %s", "%s 이상"),
                                     findings_format_short_load(frame, finder, range.passed));
    else if (!range.passed)
        bounds = frame_context_print(frame, tr(language, "below %s", "%s 미만"), failed);
    else
        bounds = frame_context_print(frame, tr(language, "%s to %s", "%s~%s"),
                                     GROUPED(range.passed), failed);
    return UI_FIT(
        columns,
        frame_context_print(frame, tr(language, "Provisional limit: %s", "잠정 한계: %s"), bounds),
        frame_context_print(frame, tr(language, "So far: %s", "잠정: %s"), bounds), bounds);
}

static const char *describe_current_run(struct frame_context *frame, const struct finder *finder,
                                        int columns)
{
    static const char *const activities[][LANGUAGES] = {
        [LIMIT_STARTING] = {"starting", "시작하는 중"},
        [LIMIT_CONNECTING] = {"%s of %s connected", "%s/%s명 접속"},
        [LIMIT_WARMING_UP] = {"warming up", "워밍업 중"},
        [LIMIT_MEASURING] = {"measuring", "측정 중"}};
    enum language language = frame->model->language;
    const struct limit_progress *progress = &finder->progress;
    uint32_t number = 1 + (finder_is_diagnosing(finder) || is_retesting(finder)
                               ? limit_result(finder->search)->runs
                               : finder->shown_count);
    const char *activity =
        finder_has_unseen_run(finder)
            ? tr(language, "finished", "완료")
            : frame_context_print(frame, activities[progress->activity][language],
                                  GROUPED(progress->connected), GROUPED(progress->users));
    const char *run =
        frame_context_print(frame, tr(language, "Run %u: %s", "실행 %u: %s"), number, activity);
    if (finder_is_diagnosing(finder) || is_retesting(finder)) {
        const char *stage = tr(language, "Retesting", "재검증 중");
        if (finder_is_diagnosing(finder))
            stage = tr(language, "Finding bottleneck", "병목 찾는 중");
        return UI_FIT(columns, frame_context_print(frame, "%s. %s", stage, run),
                      frame_context_print(frame, "%s: %s", stage, activity),
                      frame_context_print(frame, "%s...", stage));
    }
    return UI_FIT(columns, run, activity,
                  frame_context_print(frame, tr(language, "%s connected", "%s명 접속"),
                                      GROUPED(progress->connected)));
}

void search_status_draw_meter(struct frame_context *frame, struct canvas *canvas, struct rect area,
                              uint64_t done_ns, uint64_t planned_ns)
{
    enum language language = frame->model->language;
    const char *format = area.columns >= METER_LONG_LABEL_COLUMNS
                             ? tr(language, "%.2f of %.0f s simulated", "시뮬레이션 %.2f/%.0f초")
                             : tr(language, "%.2f of %.0f s", "%.2f/%.0f초");
    double planned_s = (double)planned_ns / (double)SECOND_NS;
    ui_meter(
        canvas, area.row, area.column, ui_min(area.columns, METER_MAX_COLUMNS),
        &(struct ui_meter){
            "", frame_context_print(frame, format, (double)done_ns / (double)SECOND_NS, planned_s),
            (int64_t)done_ns, (int64_t)planned_ns, STYLE_FLOW,
            .value_columns = ui_width(frame_context_print(frame, format, planned_s, planned_s))});
}

void search_status_draw(struct frame_context *frame, struct canvas *canvas, struct rect area,
                        const struct finder *finder)
{
    const struct limit_progress *progress = &finder->progress;
    ui_text(canvas, area.row, area.column, 0, STYLE_STRONG,
            describe_limit_bounds(frame, finder, area.columns));
    ui_text(canvas, area.row + 1, area.column, 0, STYLE_TEXT,
            describe_current_run(frame, finder, area.columns));
    area.row += 2;
    /* If the search is ahead of the screen, its progress belongs to a later run. */
    if (!finder_has_unseen_run(finder) && progress->planned_ns)
        search_status_draw_meter(frame, canvas, area, progress->done_ns, progress->planned_ns);
}
