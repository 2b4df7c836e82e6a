/* Selects the sentences of a generated caption. See state_report.h. */
#include "lab/modes/explore/state_report.h"

#include "lab/app/view/explanation.h"
#include "lab/modes/explore/live/charts.h"
#include "lab/tui/ui/text.h"

#define REPORT_COLUMNS     140 /* This much text wraps into two lines of an 80-column screen. */
#define REPORT_SLOW_FACTOR 2
#define REPORT_BASELINE_NS (3 * SECOND_NS)

static enum caption_unit choose_work_unit(const struct look *snapshot)
{
    if (explore_counts_orders(snapshot))
        return CAPTION_ORDERS;
    if (look_user(snapshot) && look_user(snapshot)->stays)
        return CAPTION_MESSAGES;
    return CAPTION_REQUESTS;
}

static enum caption_unit choose_loss_unit(const struct look *snapshot)
{
    if (explore_counts_orders(snapshot))
        return CAPTION_ORDERS;
    return snapshot->status.lost_unit == STATUS_MESSAGES ? CAPTION_MESSAGES : CAPTION_WRITES;
}

/* --- What the clients notice ------------------------------------------------------------------ */

/* `client` is the one that is served worst. Returns NULL if there is none, and no downtime either.
 */
static const char *describe_shortage(struct frame_context *frame, const struct live_row *row,
                                     const struct part *client)
{
    const struct look *snapshot = frame->looks[0];
    const enum language language = frame->model->language;
    const enum caption_unit unit = choose_work_unit(snapshot);
    const int64_t overdue = snapshot->status.requests.overdue;

    if (client && (client->facts.offline || !row->latest.is_down))
        return caption_describe_client(frame, snapshot, client,
                                       unit == CAPTION_ORDERS ? unit : CAPTION_REQUESTS);
    if (!row->latest.is_down)
        return NULL;
    if (overdue > 1)
        return frame_context_print(frame,
                                   tr(language, "No %s succeeds, and %s are waiting.",
                                      "%s 처리가 중단돼 %s건이 대기 중입니다."),
                                   caption_name_unit(unit, 1, language),
                                   frame_context_count(frame, overdue));
    return frame_context_print(frame, tr(language, "No %s succeeds.", "%s 처리가 중단됐습니다."),
                               caption_name_unit(unit, 1, language));
}

/* The rates of the last second still describe an outage that has just ended. */
static bool has_just_resumed(const struct live_row *row)
{
    uint32_t count = row->shown_sample_count;
    return count > 2 && !row->latest.is_down && row->latest.response == STATUS_RESPONDING &&
           (row->samples[count - 2].is_down || row->samples[count - 1].is_down ||
            row->samples[count - 3].downtime_ns < row->latest.downtime_ns);
}

/* This reads the latency card, so that both mean the same percentile. Returns NULL if it is normal.
 */
static const char *describe_slowness(const struct explore *explore, enum language language)
{
    struct panel_chart chart;
    if (!live_chart_choose(&chart, explore, PLOT_LATENCY) ||
        explore->player.rows[0]->latest.response != STATUS_RESPONDING)
        return NULL;

    const struct panel_run run = live_row_make_run(explore->player.rows[0]);
    int64_t latency_ns = run.read(&run, &chart, run.count - 1).value, usual_ns = 0;
    for (uint32_t i = 0; i + 1 < run.count; i++) {
        const struct panel_sample sample = run.read(&run, &chart, i);
        if (sample.time_ns > run.baseline_ns)
            break;
        if (sample.time_ns + REPORT_BASELINE_NS > run.baseline_ns && sample.value != UI_NO_VALUE &&
            sample.value > usual_ns)
            usual_ns = sample.value;
    }

    if (latency_ns == UI_NO_VALUE)
        return NULL;
    if (usual_ns != 0 && latency_ns > REPORT_SLOW_FACTOR * usual_ns)
        return tr(language, "The service responds, but more slowly.",
                  "응답은 오지만 전보다 느립니다.");
    if (latency_ns > (int64_t)SECOND_NS)
        return tr(language, "The service responds slowly.", "응답은 오지만 느립니다.");
    return NULL;
}

/* --- The sentences ---------------------------------------------------------------------------- */

/* These are in the order of reading. */
enum report_slot {
    SLOT_CAUSE,
    SLOT_CAUSE_DETAIL,
    SLOT_IMPACT,
    SLOT_PROBLEM,
    SLOT_SECOND_PROBLEM,
    SLOT_THIRD_PROBLEM,
    SLOT_HEALTH,
    SLOT_LOSS, /* The caption's detail begins here. */
    SLOT_CHANCE,
    SLOT_RISK,
    SLOT_DOWNTIME,
    REPORT_SLOTS
};

static struct explanation report_clients(const char *slots[REPORT_SLOTS],
                                         struct frame_context *frame, const struct explore *explore)
{
    const struct live_row *row = explore->player.rows[0];
    enum language language = frame->model->language;
    const struct part *client = caption_find_affected_client(frame->looks[0]);
    if (has_just_resumed(row) && !(client && client->facts.offline)) {
        slots[SLOT_IMPACT] =
            tr(language, "The service has just resumed.", "방금 응답이 재개됐습니다.");
        return explanation_make(frame, 0, NULL);
    }

    const char *shortage = describe_shortage(frame, row, client);
    slots[SLOT_IMPACT] = shortage ? shortage : describe_slowness(explore, language);
    if (!slots[SLOT_IMPACT])
        return explanation_make(frame, 0, NULL);

    const struct explanation explanation =
        explanation_make(frame, 0, client ? client : look_user(frame->looks[0]));
    if (!explanation.is_vague || row->latest.is_down || row->latest.is_failing) {
        slots[SLOT_CAUSE] = explanation.sentences[0];
        slots[SLOT_CAUSE_DETAIL] = explanation.sentences[1];
    }
    return explanation;
}

static const char *describe_unharmed_service(struct frame_context *frame,
                                             const struct explore_row *row, bool has_problem)
{
    const struct look *snapshot = frame->looks[0];
    if (!has_problem)
        return caption_describe_health(frame, snapshot, choose_work_unit(snapshot));

    /* The last second's successes say nothing about a fault that is younger than that. */
    if (snapshot->status.response != STATUS_RESPONDING ||
        (row->plan.fault_count && row->now_ns < plan_get_last_fault_ns(&row->plan) + SECOND_NS))
        return NULL;
    return tr(frame->model->language, "The service still responds.", "서비스는 계속 응답합니다.");
}

static void report_totals(const char *slots[REPORT_SLOTS], struct frame_context *frame,
                          const struct live_row *row)
{
    const struct system_status *status = &frame->looks[0]->status;
    enum caption_unit unit = choose_loss_unit(frame->looks[0]);
    slots[SLOT_LOSS] = fact_text_describe_loss(frame, 0, unit);

    /* The latest writes are always on their way to a disk or a replica. */
    if (row->shown.plan.fault_count && (int64_t)status->writes.at_risk > 2 * status->offered)
        slots[SLOT_RISK] = fact_text_describe_risk(frame, 0, unit);

    const char *format =
        tr(frame->model->language, "Total downtime was %s.", "총 중단 시간은 %s입니다.");
    if (!status->requests.failed && choose_work_unit(frame->looks[0]) != CAPTION_MESSAGES)
        format = tr(frame->model->language, "Responses stalled for %s in total.",
                    "응답이 총 %s 동안 지연됐습니다.");

    /* The downtime leaves out the time for which a client was stopped. */
    if (status->downtime_ns && !row->latest.is_down && !status->requests.unsent)
        slots[SLOT_DOWNTIME] = frame_context_print(
            frame, format, fact_text_format_downtime(frame, status->downtime_ns));
}

/* Beside a symptom that nothing else explains, a broken spare would read as its cause. */
static void report_problems(const char *slots[REPORT_SLOTS], const struct problems *problems,
                            bool omits_spares)
{
    int slot = SLOT_PROBLEM;
    for (int i = 0; i < problems->count && slot <= SLOT_THIRD_PROBLEM; i++)
        if (!omits_spares || i < problems->first_spare || i >= problems->spare_end)
            slots[slot++] = problems->sentences[i];
}

/* Returns NULL unless rows can differ widely for another reason than their settings. */
static const char *describe_chance(const struct look *snapshot, enum language language)
{
    const struct write_loss *losses = snapshot->status.writes.losses;
    for (uint32_t i = 0; i < snapshot->part_count; i++) {
        const struct part *component = &snapshot->parts[i];
        if (look_number(snapshot, component, "configured_loss"))
            return tr(language, "Packet loss is random, so rows also differ by chance.",
                      "손실은 무작위이므로 행 간 차이에는 우연도 섞여 있습니다.");

        /* An fsync of over a second shifts the cycle of each row's AOF differently. */
        const struct part *host = look_part_id(snapshot, component->machine);
        if (component->kind == KIND_STORE && host &&
            look_setting(snapshot, component, "appendonly") &&
            look_setting(snapshot, host, "fsync") > SECOND_NS &&
            (losses[LOST_KILL].count || losses[LOST_POWER].count))
            return tr(language, "AOF losses vary with fsync timing.",
                      "AOF 유실량은 fsync 타이밍에 따라 다릅니다.");
    }
    return NULL;
}

static void report_drop_excess(const char *slots[REPORT_SLOTS])
{
    static const enum report_slot by_importance[REPORT_SLOTS] = {
        SLOT_CAUSE, SLOT_IMPACT,         SLOT_LOSS,   SLOT_CAUSE_DETAIL,  SLOT_PROBLEM, SLOT_CHANCE,
        SLOT_RISK,  SLOT_SECOND_PROBLEM, SLOT_HEALTH, SLOT_THIRD_PROBLEM, SLOT_DOWNTIME};
    int columns = REPORT_COLUMNS;
    for (int i = 0; i < REPORT_SLOTS; i++) {
        const char **sentence = &slots[by_importance[i]];
        if (*sentence && ui_width(*sentence) <= columns)
            columns -= ui_width(*sentence) + 1;
        else
            *sentence = NULL;
    }
}

bool explore_report_state(struct explore_caption *caption, const struct model *model)
{
    static struct frame_context frame; /* It is too large for the stack. */
    const struct explore *explore = explore_get_state(model);
    const char *slots[REPORT_SLOTS] = {0};
    *caption = (struct explore_caption){0};
    if (!explore_prepare_stage_from_snapshot(&frame, model))
        return false;

    const struct live_row *row = explore->player.rows[0];
    const struct explanation explanation = report_clients(slots, &frame, explore);
    report_problems(slots, &explanation.others,
                    slots[SLOT_IMPACT] && !has_just_resumed(row) &&
                        (!slots[SLOT_CAUSE] || explanation.is_vague));
    if (!slots[SLOT_IMPACT])
        slots[SLOT_HEALTH] =
            describe_unharmed_service(&frame, &row->shown, explanation.others.count != 0);
    report_totals(slots, &frame, row);
    if (explore->player.row_count > 1)
        slots[SLOT_CHANCE] = describe_chance(frame.looks[0], model->language);
    report_drop_excess(slots);

    struct text headline = TEXT(caption->headline), detail = TEXT(caption->detail);
    for (int i = 0; i < REPORT_SLOTS; i++) {
        struct text *to = i < SLOT_LOSS ? &headline : &detail;
        if (slots[i])
            text_printf(to, "%s%s", to->at[0] ? " " : "", slots[i]);
    }
    return true;
}
