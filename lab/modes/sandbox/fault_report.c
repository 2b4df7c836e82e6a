/* Formats the line that sums up the time since the latest fault. */
#include "lab/modes/sandbox/fault_report.h"

#include "lab/app/numbers/fault_results.h"
#include "lab/app/view/fact_text.h"
#include "lab/app/view/live_panel.h"
#include "lab/app/view/page.h"
#include "sim/engine/trace.h"

static const char *name_fault_period(struct frame_context *frame, const struct fault_result *result)
{
    static const struct {
        enum trace_id trace;
        struct words name;
    } periods[] = {{TRACE_POWER_CUT, {{"Since the power cut", "전원 차단 이후"}}},
                   {TRACE_KILLED, {{"Since kill -9", "kill -9 이후"}}},
                   {TRACE_TERMINATED, {{"Since SIGTERM", "SIGTERM 이후"}}},
                   {TRACE_PAUSED, {{"Since the freeze", "프리즈 이후"}}},
                   {TRACE_CUT, {{"Since the partition", "네트워크 단절 이후"}}},
                   {TRACE_OOM_KILL, {{"Since the OOM kill", "OOM 강제 종료 이후"}}},
                   {TRACE_DESTROYED, {{"Since the host failure", "호스트 장애 이후"}}}};
    enum language language = frame->model->language;
    if (result->fault_count == 0)
        return tr(language, "Since your fix", "대응책 적용 이후");
    if (result->fault_count > 1)
        return frame_context_print(frame,
                                   tr(language, "Over the last %u faults", "최근 장애 %u건 동안"),
                                   result->fault_count);

    for (size_t i = 0; i < sizeof periods / sizeof *periods; i++)
        if (periods[i].trace == result->trace)
            return periods[i].name.in[language];
    return tr(language, "Since the fault", "장애 이후");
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

/* The downtime leaves out the time in which only some users or requests are affected. */
static bool exceeds_downtime(const struct fault_result *result, int64_t affected_ns)
{
    return affected_ns > result->downtime_ns + 2 * (int64_t)SECOND_NS;
}

/* Returns NULL if the figure is hidden or would mislead. It leaves out a stopped client's time. */
static const char *format_downtime_clause(struct frame_context *frame,
                                          const struct fault_result *result,
                                          const struct fault_result *previous)
{
    enum language language = frame->model->language;
    const struct part *client = caption_find_affected_client(frame->looks[0]);
    if (is_downtime_hidden(frame) || result->unsent > 0 || result->was_down)
        return NULL;
    if (result->max_offline > 1 && exceeds_downtime(result, result->offline_ns))
        return frame_context_print(
            frame, tr(language, "up to %s users offline, for %s", "최대 %s명이 %s 동안 접속 불가"),
            frame_context_count(frame, result->max_offline),
            fact_text_format_downtime(frame, result->offline_ns));
    if (!result->max_offline && exceeds_downtime(result, result->failing_ns))
        return frame_context_print(frame,
                                   tr(language, "requests failed for %s", "%s 동안 요청 실패"),
                                   fact_text_format_downtime(frame, result->failing_ns));
    if (exceeds_downtime(result, result->unconfirmed_ns))
        return frame_context_print(frame,
                                   tr(language, "messages did not reach the broker for %s",
                                      "%s 동안 브로커에 메시지 미도착"),
                                   fact_text_format_downtime(frame, result->unconfirmed_ns));
    if (client && !frame->looks[0]->status.is_down &&
        (client->facts.service >= SERVICE_STALLED ||
         2 * (uint64_t)result->downtime_ns < frame->looks[0]->now_ns - result->start_ns))
        return NULL;
    if (result->downtime_ns == 0 && (result->failed || result->lost || result->max_offline ||
                                     result->has_stalled || result->unconfirmed_ns))
        return NULL;

    const char *clause = frame_context_print(frame, tr(language, "downtime %s", "중단 시간 %s"),
                                             fact_text_format_downtime(frame, result->downtime_ns));
    if (!previous || previous->unsent > 0 || exceeds_downtime(previous, previous->failing_ns) ||
        exceeds_downtime(previous, previous->offline_ns))
        return clause;
    return frame_context_print(frame, tr(language, "%s (previous: %s)", "%s(이전: %s)"), clause,
                               fact_text_format_downtime(frame, previous->downtime_ns));
}

static bool can_compare_losses(const struct system_status *status,
                               const struct fault_result results[2])
{
    return !status->hidden[STATUS_LOST] && !status_is_wrong(status) &&
           (results[0].lost || results[1].lost) &&
           (results[0].lost_unit == results[1].lost_unit || !results[1].lost);
}

/* Compares the losses of two faults, or else their failures. Returns NULL if there are neither. */
static const char *format_harm_clause(struct frame_context *frame,
                                      const struct fault_result results[2])
{
    const struct system_status *status = &frame->looks[0]->status;
    enum language language = frame->model->language;
    const char *loss_format = tr(language, "%s lost (previous: %s)", "유실 %s건(이전: %s건)");
    if (results[0].lost_unit == STATUS_DELIVERIES)
        loss_format = tr(language, "%s missed (previous: %s)", "누락 %s건(이전: %s건)");
    if (can_compare_losses(status, results))
        return frame_context_print(frame, loss_format, frame_context_count(frame, results[0].lost),
                                   frame_context_count(frame, results[1].lost));
    if (status->hidden[STATUS_FAILURES] || (!results[0].failed && !results[1].failed))
        return NULL;
    return frame_context_print(frame,
                               tr(language, "%s failed (previous: %s)", "실패 %s건(이전: %s건)"),
                               frame_context_count(frame, results[0].failed),
                               frame_context_count(frame, results[1].failed));
}

struct fault_report format_fault_report(struct frame_context *frame, int columns)
{
    const struct inherited_panel *inherited = live_panel_get_inherited(frame->model);
    struct fault_result results[2];
    int count =
        compute_latest_fault_results(results, frame->looks[0], frame->variants[0], frame->events,
                                     frame->event_count, inherited ? &inherited->fixes : NULL);
    if (count == 0 || !look_user(frame->looks[0]))
        return (struct fault_report){.lines = {""}};

    /* After a single fault, the cards already show its losses and failures. */
    const char *harm = count > 1 ? format_harm_clause(frame, results) : NULL;
    const char *downtime = format_downtime_clause(frame, results, count > 1 ? &results[1] : NULL);
    if ((!harm && !downtime) ||
        results[0].has_other_change) /* The row stays, so that the diagram does not jump. */
        return (struct fault_report){.lines = {""}, .exists = true};

    const char *period = name_fault_period(frame, results);
    const char *line = frame_context_print(frame, "%s: %s.", period, harm ? harm : downtime);
    if (harm && downtime)
        line = UI_FIT(columns, frame_context_print(frame, "%s: %s, %s.", period, harm, downtime),
                      frame_context_print(frame, "%s: %s, %s.", period, harm,
                                          format_downtime_clause(frame, results, NULL)),
                      line);
    return (struct fault_report){{UI_FIT(columns, line)},
                                 .exists = true,
                                 .covers_loss =
                                     harm && can_compare_losses(&frame->looks[0]->status, results)};
}
