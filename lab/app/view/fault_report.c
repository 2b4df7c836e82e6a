/* Formats the sentences that describe the result of the latest fault. */
#include "lab/app/view/fault_report.h"

#include <string.h>

#include "lab/app/numbers/fault_results.h"
#include "lab/app/view/caption.h"
#include "lab/app/view/live_panel.h"
#include "lab/app/view/page.h"
#include "sim/engine/trace.h"

/* The Korean subject includes its particle, which depends on the last syllable. */
static const char *format_fault_sentence_subject(struct frame_context *frame,
                                                 const struct fault_result *result)
{
    static const struct {
        enum trace_id trace;
        struct words subject;
    } subjects[] = {{TRACE_POWER_CUT, {{"This power cut", "이번 전원 차단으로"}}},
                    {TRACE_KILLED, {{"This kill -9", "이번 kill -9로"}}},
                    {TRACE_TERMINATED, {{"This SIGTERM", "이번 SIGTERM으로"}}},
                    {TRACE_PAUSED, {{"This freeze", "이번 프리즈로"}}},
                    {TRACE_CUT, {{"This partition", "이번 네트워크 단절로"}}},
                    {TRACE_OOM_KILL, {{"This OOM kill", "이번 OOM 강제 종료로"}}},
                    {TRACE_DESTROYED, {{"This host failure", "이번 호스트 파괴로"}}}};
    enum language language = frame->model->language;
    if (result->includes_fix)
        return result->fault_count ? tr(language, "The outage and your fix", "장애와 대응책으로")
                                   : tr(language, "Your fix", "이번 대응책으로");
    if (result->fault_count > 1)
        return frame_context_print(
            frame, tr(language, "These %u overlapping faults", "겹친 장애 %u건으로"),
            result->fault_count);
    for (size_t i = 0; i < sizeof subjects / sizeof *subjects; i++)
        if (subjects[i].trace == result->trace)
            return subjects[i].subject.in[language];
    return tr(language, "This fault", "이번 장애로");
}

/* Ends a sentence with the previous fault's figure, unless that is FAULT_UNKNOWN. */
static const char *end_with_previous(struct frame_context *frame, const char *sentence,
                                     int64_t previous, const char *unit)
{
    if (previous == FAULT_UNKNOWN)
        return frame_context_print(frame, "%s.", sentence);
    return frame_context_print(
        frame, tr(frame->model->language, "%s (previous: %s%s).", "%s(이전: %s%s)."), sentence,
        frame_context_count(frame, previous), unit);
}

static bool has_acknowledged_writes(const struct look *snapshot)
{
    for (uint32_t i = 0; i < snapshot->part_count; i++)
        if (snapshot->parts[i].kept.acked > 0)
            return true;
    return false;
}

/* A promotion or a healed partition may still reveal a loss. */
static bool is_recovery_pending(const struct look *snapshot)
{
    for (const struct part *component = snapshot->parts;
         component < snapshot->parts + snapshot->part_count; component++)
        if (part_keeps(component) && (!component->up || component->paused))
            return true;
    for (uint32_t i = 0; i < snapshot->call_count; i++)
        if (snapshot->calls[i].cut)
            return true;
    return false;
}

/* Returns NULL if the system has nothing to lose, or if the loss is hidden or unknown. */
static const char *format_loss_sentence(struct frame_context *frame,
                                        const struct fault_result *result,
                                        const struct fault_result *previous)
{
    static const enum caption_unit units[] = {[STATUS_WRITES] = CAPTION_WRITES,
                                              [STATUS_MESSAGES] = CAPTION_MESSAGES,
                                              [STATUS_DELIVERIES] = CAPTION_DELIVERIES};
    const struct look *snapshot = frame->looks[0];
    enum language language = frame->model->language;
    if (snapshot->status.hidden[STATUS_LOST] || result->lost == FAULT_UNKNOWN ||
        result->lost_unit >= STATUS_LOST_UPDATES ||
        (!result->lost && result->lost_unit != STATUS_DELIVERIES &&
         !has_acknowledged_writes(snapshot)))
        return NULL;
    const char *subject = format_fault_sentence_subject(frame, result);
    bool counts_orders = !frame->model->guide && strcmp(frame->unit, "orders") == 0;
    const char *unit = caption_name_unit(counts_orders ? CAPTION_ORDERS : units[result->lost_unit],
                                         result->lost, language);
    const char *count =
        frame_context_print(frame, UI_BAD_BOLD("%s"), frame_context_count(frame, result->lost));
    const char *sentence;
    if (result->lost && language == LANGUAGE_KO)
        sentence = frame_context_print(frame, "%s %s %s건이 유실되었습니다", subject, unit, count);
    else if (result->lost)
        sentence = frame_context_print(frame, "%s lost %s %s", subject, count, unit);
    else if (is_recovery_pending(snapshot))
        sentence = frame_context_print(
            frame, tr(language, "%s lost no %s so far", "%s 유실된 %s: 현재까지 0건"), subject,
            unit);
    else
        sentence = frame_context_print(frame, tr(language, "%s lost no %s", "%s 유실된 %s: 0건"),
                                       subject, unit);
    bool comparable = previous && (previous->lost_unit == result->lost_unit || !previous->lost);
    return end_with_previous(frame, sentence, comparable ? previous->lost : FAULT_UNKNOWN,
                             tr(language, "", "건"));
}

static bool is_downtime_hidden(const struct frame_context *frame)
{
    const struct look *snapshot = frame->looks[0];
    for (const struct part *component = snapshot->parts;
         component < snapshot->parts + snapshot->part_count; component++)
        if (part_is_user(component) && metric_is_hidden(snapshot, component, "dark"))
            return true;
    return snapshot->status.hidden[STATUS_FAILURES] || snapshot->status.hidden[STATUS_THROUGHPUT] ||
           session_hidden(frame->model->session, "world.dark");
}

/* The simulator measures downtime in whole seconds. The report's first sentence names the fault. */
static const char *format_downtime_sentence(struct frame_context *frame,
                                            const struct fault_result *result,
                                            const struct fault_result *previous, bool is_first)
{
    enum language language = frame->model->language;
    const char *seconds = frame_context_count(frame, result->down_ns / (int64_t)SECOND_NS);
    const char *sentence =
        is_first
            ? frame_context_print(
                  frame,
                  tr(language, "%s caused %s s of downtime", "%s 발생한 다운타임은 %s초입니다"),
                  format_fault_sentence_subject(frame, result), seconds)
            : frame_context_print(frame, tr(language, "Downtime: %s s", "다운타임: %s초"), seconds);
    return end_with_previous(frame, sentence,
                             previous ? previous->down_ns / (int64_t)SECOND_NS : FAULT_UNKNOWN,
                             tr(language, " s", "초"));
}

static const char *format_failed_requests_sentence(struct frame_context *frame,
                                                   const struct fault_result *result,
                                                   const struct fault_result *previous)
{
    enum language language = frame->model->language;
    if (frame->looks[0]->status.hidden[STATUS_FAILURES] || result->failed == FAULT_UNKNOWN)
        return "";
    return end_with_previous(
        frame,
        frame_context_print(frame, tr(language, "Failed requests: %s", "실패한 요청: %s건"),
                            frame_context_count(frame, result->failed)),
        previous ? previous->failed : FAULT_UNKNOWN, tr(language, "", "건"));
}

struct fault_report format_fault_report(struct frame_context *frame, int columns)
{
    const struct inherited_panel *inherited = live_panel_get_inherited(frame->model);
    struct fault_result results[2];
    int count =
        compute_latest_fault_results(results, frame->looks[0], frame->variants[0], frame->events,
                                     frame->event_count, inherited ? &inherited->fixes : NULL);
    if (count == 0 || results[0].is_outdated || !look_user(frame->looks[0]))
        return (struct fault_report){.lines = {"", ""}};
    const struct fault_result *previous = count > 1 ? &results[1] : NULL;
    const char *loss = format_loss_sentence(frame, results, previous);
    /* A chat counts as down only while its users are disconnected, so reporting zero downtime
     * would seem to contradict its lost messages. */
    bool would_mislead =
        results[0].lost_unit == STATUS_DELIVERIES && results[0].down_ns < (int64_t)SECOND_NS;
    const char *downtime = would_mislead || is_downtime_hidden(frame)
                               ? NULL
                               : format_downtime_sentence(frame, results, previous, !loss);
    const char *failures = format_failed_requests_sentence(frame, results, previous);
    if (!loss && !downtime)
        return (struct fault_report){.lines = {"", ""}};
    const char *second = failures;
    if (loss && downtime)
        second = UI_FIT(columns, frame_context_print(frame, "%s %s", downtime, failures), downtime);
    return (struct fault_report){{UI_FIT(columns, loss ? loss : downtime), second},
                                 .exists = true,
                                 .covers_loss = loss != NULL};
}
