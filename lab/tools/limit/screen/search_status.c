/* Draws the bounds and the progress of a running search. See search_status.h. */
#include "lab/tools/limit/screen/search_status.h"

#include "lab/tools/limit/progress.h"
#include "lab/tools/limit/screen/findings.h"
#include "lab/tui/ui/diagram.h"
#include "lab/tui/ui/text.h"

#define METER_MAX_COLUMNS        64
#define METER_LONG_LABEL_COLUMNS 36

static bool is_retesting(const struct finder *finder)
{
    return !finder_has_unseen_run(finder) && limit_result(finder->search)->stage == LIMIT_VERIFYING;
}

/* Every text has a short form, because a load of six digits leaves little room at 80 columns. */
static const char *describe_limit_bounds(struct frame_context *frame, const struct finder *finder,
                                         int columns)
{
    enum { NONE, BEFORE_FIX, AT_LEAST, BELOW, BETWEEN };
    static const char *const formats[][2][LANGUAGES] = {
        [NONE] = {{"Searching for the limit...", "한계를 찾는 중입니다..."},
                  {"Searching...", "탐색 중..."}},
        [BEFORE_FIX] = {{"%s passed before the fix.", "변경 전에는 %s까지 통과했습니다."},
                        {"Before: %s", "변경 전: %s"}},
        [AT_LEAST] = {{"The limit is at least %s.", "한계는 %s 이상입니다."},
                      {"At least %s", "%s 이상"}},
        [BELOW] = {{"The limit is below %s.", "한계는 %s 미만입니다."}, {"Below %s", "%s 미만"}},
        [BETWEEN] = {{"The limit is between %s and %s.", "한계는 %s 이상, %s 미만입니다."},
                     {"%s to %s", "%s~%s"}}};
    const struct limit_trial *runs[LIMIT_TRIALS_MAX];
    uint64_t passed = 0, failed = 0;
    for (int i = 0, count = finder_list_runs(finder, runs); i < count && !failed; i++)
        *(runs[i]->has_passed ? &passed : &failed) = runs[i]->load;
    if (is_retesting(finder)) {
        enum language language = frame->model->language;
        const char *load = findings_format_short_load(frame, finder, finder_next_load(finder));
        return UI_FIT(columns,
                      frame_context_print(frame,
                                          tr(language, "Checking that %s lasts...",
                                             "%s 부하를 재검증하는 중입니다..."),
                                          load),
                      tr(language, "Retesting...", "재검증 중..."));
    }
    int bounds = passed && failed ? BETWEEN
                 : passed         ? AT_LEAST
                 : failed         ? BELOW
                 : finder->round  ? BEFORE_FIX
                                  : NONE;
    uint64_t first = passed   ? passed
                     : failed ? failed
                              : limit_result(finder->search)->load_setting.start;
    const char *texts[2];
    for (int i = 0; i < 2; i++)
        texts[i] = frame_context_print(frame, formats[bounds][i][frame->model->language],
                                       findings_format_short_load(frame, finder, first),
                                       findings_format_short_load(frame, finder, failed));
    return UI_FIT(columns, texts[0], texts[1]);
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
    return UI_FIT(
        columns,
        frame_context_print(frame, tr(language, "Run %u: %s", "실행 %u: %s"), number, activity),
        activity,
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
    enum language language = frame->model->language;
    const struct limit_progress *progress = &finder->progress;
    ui_text(canvas, area.row, area.column, 0, STYLE_STRONG,
            finder_is_diagnosing(finder)
                ? UI_FIT(area.columns,
                         tr(language, "Identifying the bottleneck...", "병목을 찾는 중입니다..."),
                         tr(language, "Finding bottleneck...", "병목 찾는 중..."))
                : describe_limit_bounds(frame, finder, area.columns));
    ui_text(canvas, area.row + 1, area.column, 0, STYLE_TEXT,
            describe_current_run(frame, finder, area.columns));
    area.row += 2;
    /* If the search is ahead of the screen, its progress belongs to a later run. */
    if (!finder_has_unseen_run(finder) && progress->planned_ns)
        search_status_draw_meter(frame, canvas, area, progress->done_ns, progress->planned_ns);
}
