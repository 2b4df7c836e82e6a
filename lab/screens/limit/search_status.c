/* Draws the bounds and the progress of a running search. See search_status.h. */
#include "lab/screens/limit/search_status.h"

#include "lab/screens/limit/findings.h"
#include "lab/search/limit/progress.h"
#include "lab/tui/ui/diagram.h"
#include "lab/tui/ui/text.h"

#define METER_MAX_COLUMNS   64
#define METER_WORDY_COLUMNS 36

static bool is_retesting(const struct walk *walk)
{
    return !walk_has_unseen_run(walk) && limit_result(walk->search)->stage == LIMIT_VERIFYING;
}

/* Every text has a short form, because a load of six digits leaves little room at 80 columns. */
static const char *describe_limit_bounds(struct frame_context *frame, const struct walk *walk,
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
    const struct limit_tried *runs[LIMIT_TRIED_MAX];
    uint64_t passed = 0, failed = 0;
    for (int i = 0, count = walk_runs(walk, runs); i < count && !failed; i++)
        *(runs[i]->held ? &passed : &failed) = runs[i]->load;
    if (is_retesting(walk)) {
        enum language language = frame->model->language;
        const char *load = findings_short_load(frame, walk, walk_next_load(walk));
        return UI_FIT(columns,
                      frame_context_print(frame,
                                          tr(language, "Checking that %s lasts...",
                                             "%s 부하를 재검증하는 중입니다..."),
                                          load),
                      tr(language, "Retesting...", "재검증 중..."));
    }
    int known = passed && failed ? BETWEEN
                : passed         ? AT_LEAST
                : failed         ? BELOW
                : walk->round    ? BEFORE_FIX
                                 : NONE;
    uint64_t first = passed ? passed : failed ? failed : limit_result(walk->search)->raised.start;
    const char *texts[2];
    for (int i = 0; i < 2; i++)
        texts[i] = frame_context_print(frame, formats[known][i][frame->model->language],
                                       findings_short_load(frame, walk, first),
                                       findings_short_load(frame, walk, failed));
    return UI_FIT(columns, texts[0], texts[1]);
}

static const char *describe_current_run(struct frame_context *frame, const struct walk *walk,
                                        int columns)
{
    static const char *const activities[][LANGUAGES] = {
        [LIMIT_STARTING] = {"starting", "시작하는 중"},
        [LIMIT_CONNECTING] = {"%s of %s connected", "%s/%s명 접속"},
        [LIMIT_WARMING_UP] = {"warming up", "워밍업 중"},
        [LIMIT_MEASURING] = {"measuring", "측정 중"}};
    enum language language = frame->model->language;
    const struct limit_progress *progress = &walk->progress;
    uint32_t number = 1 + (walk_is_finding_bottleneck(walk) || is_retesting(walk)
                               ? limit_result(walk->search)->runs
                               : walk->seen);
    const char *activity =
        walk_has_unseen_run(walk)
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
    const char *format = area.columns >= METER_WORDY_COLUMNS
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
                        const struct walk *walk)
{
    enum language language = frame->model->language;
    const struct limit_progress *progress = &walk->progress;
    ui_text(canvas, area.row, area.column, 0, STYLE_STRONG,
            walk_is_finding_bottleneck(walk)
                ? UI_FIT(area.columns,
                         tr(language, "Identifying the bottleneck...", "병목을 찾는 중입니다..."),
                         tr(language, "Finding bottleneck...", "병목 찾는 중..."))
                : describe_limit_bounds(frame, walk, area.columns));
    ui_text(canvas, area.row + 1, area.column, 0, STYLE_TEXT,
            describe_current_run(frame, walk, area.columns));
    area.row += 2;
    /* If the search is ahead of the screen, its progress belongs to a later run. */
    if (!walk_has_unseen_run(walk) && progress->planned_ns)
        search_status_draw_meter(frame, canvas, area, progress->done_ns, progress->planned_ns);
}
