/* Reports a run's state and the cost of its latest fault. See state_report.h. */
#include "lab/app/explore/state_report.h"

#include "lab/app/explore/live/charts.h"
#include "lab/app/numbers/figures.h"
#include "lab/app/view/caption.h"
#include "lab/app/view/findings.h"
#include "lab/app/view/problems.h"
#include "lab/course/experiment/headline.h"
#include "lab/tui/ui/text.h"

#define REPORT_COLUMNS     146 /* This much text wraps into two lines of an 80-column screen. */
#define REPORT_WIDE_SCREEN 120
#define REPORT_WIDE_LINE   108 /* On a wide screen, the state has such a line to itself. */
#define REPORT_ONSET_NS    (1500 * MS_NS)
#define REPORT_SLOW_FACTOR 2

/* --- The cost --------------------------------------------------------------------------------- */

/* Faults overlap, and share one cost, unless the clients were served between them. */
struct fault_episode {
    int first; /* An index into the plan, or EXPERIMENT_NONE. */
    int fault_count;
};

static const struct system_status *find_status_at(const struct explore *explore, uint64_t time_ns)
{
    static const struct system_status unknown;
    const struct trial_snapshot *snapshot = explore->player.snapshot;
    uint32_t count = snapshot ? status_history_until(&snapshot->current.tracks.status, time_ns) : 0;
    return count ? &snapshot->current.tracks.status.samples[count - 1] : &unknown;
}

static bool has_damage_grown(const struct experiment_damage *before,
                             const struct experiment_damage *now)
{
    return now->lost > before->lost || now->failed > before->failed ||
           now->downtime_ns > before->downtime_ns;
}

/* A repair, a fix or any other response to trouble belongs to the fault before it, so it is neither
 * blamed for the damage nor credited with the recovery. The exception is a fix that takes a
 * running service down. */
static struct fault_episode find_latest_episode(const struct explore *explore,
                                                const struct explore_row *row)
{
    struct fault_episode episode = {EXPERIMENT_NONE, 0};
    uint64_t harmed_ns = 0;
    for (int i = 0; i < row->plan.fault_count; i++) {
        const struct experiment_fault *fault = &row->plan.faults[i];
        const struct experiment_action *action = &explore->experiment->actions[fault->action];
        const struct experiment_damage *before = &row->result.damage_before[i];
        const struct experiment_damage *after =
            i + 1 < row->plan.fault_count ? before + 1 : &row->result.damage;
        if (bitset_contains(row->result.skipped_faults, i))
            continue;
        /* An outage takes a moment to detect, and then counts from its start. */
        bool overlaps = before->is_down || (harmed_ns && fault->time_ns < harmed_ns + SECOND_NS);
        if (experiment_is_fix(explore->experiment, fault->action) && !action->is_inaction &&
            !overlaps && after->downtime_ns > before->downtime_ns)
            episode = (struct fault_episode){i, 1};
        if (headline_is_remedy(explore->experiment, fault->action))
            continue;
        bool is_cause = action->is_harmful || (!find_status_at(explore, fault->time_ns)->failing &&
                                               has_damage_grown(before, &row->result.damage));
        /* Without any cost, the latest fault is named, and a load level only if there is none. */
        bool replaces_episode =
            episode.first == EXPERIMENT_NONE ||
            (!has_damage_grown(&row->result.damage_before[episode.first], &row->result.damage) &&
             (fault->action < EXPERIMENT_FIRST_NAMED ||
              row->plan.faults[episode.first].action >= EXPERIMENT_FIRST_NAMED));
        if (replaces_episode || (is_cause && !overlaps))
            episode = (struct fault_episode){i, 1};
        else
            episode.fault_count += action->is_harmful;
        if (action->is_harmful)
            harmed_ns = fault->time_ns;
    }
    return episode;
}

static enum caption_unit choose_work_unit(const struct explore *explore)
{
    const struct look *snapshot =
        explore->player.snapshot ? &explore->player.snapshot->current : NULL;
    if (snapshot && explore_counts_orders(snapshot))
        return CAPTION_ORDERS;
    return snapshot && look_user(snapshot) && look_user(snapshot)->stays ? CAPTION_MESSAGES
                                                                         : CAPTION_REQUESTS;
}

static enum caption_unit choose_loss_unit(const struct explore *explore)
{
    const struct trial_snapshot *snapshot = explore->player.snapshot;
    if (choose_work_unit(explore) == CAPTION_ORDERS)
        return CAPTION_ORDERS;
    if (!snapshot || snapshot->current.status.lost_unit == STATUS_WRITES)
        return CAPTION_WRITES;
    return snapshot->current.status.lost_unit == STATUS_DELIVERIES ? CAPTION_DELIVERIES
                                                                   : CAPTION_MESSAGES;
}

/* The downtime is a sum, so the wording never presents it as one continuous outage. */
static void append_downtime_clause(struct text *to, const struct experiment_damage *before,
                                   const struct experiment_damage *now, enum language language)
{
    const struct value value = {.unit = UNIT_DURATION,
                                .number = (int64_t)(now->downtime_ns - before->downtime_ns)};
    char amount[EXPLORE_LABEL_BYTES] = "";
    figures_add_metric(&TEXT(amount), METRIC_DOWNTIME, value, language);
    /* The table shows the total, which would seem to contradict a smaller figure. */
    if (before->downtime_ns)
        text_printf(to, tr(language, "downtime grew by %s", "중단 시간이 %s 늘었습니다"), amount);
    else if (now->is_down)
        text_printf(to, tr(language, "downtime is %s so far", "중단 시간은 현재까지 %s입니다"),
                    amount);
    else
        text_printf(to, tr(language, "downtime was %s", "중단 시간은 %s입니다"), amount);
}

/* Both of these clauses end with a Korean verb stem, to which the caller adds an ending. */
static void append_loss_clause(struct text *to, enum caption_unit unit, int64_t before, int64_t now,
                               enum language language)
{
    TEXT_TEMPLATE(to, tr(language, "{0} {3}{1} {2} lost", "{1} {0}건이 {3}유실됐"),
                  GROUPED((uint64_t)(now - before)),
                  caption_name_unit(unit, now - before, language),
                  now - before == 1 ? "was" : "were", before ? tr(language, "more ", "더 ") : "");
}

static void append_failure_clause(struct text *to, enum caption_unit unit, int64_t before,
                                  int64_t now, enum language language)
{
    TEXT_TEMPLATE(to, tr(language, "{0} {2}{1} failed", "{1} {0}건이 {2}실패했"),
                  GROUPED((uint64_t)(now - before)),
                  caption_name_unit(unit, now - before, language),
                  before ? tr(language, "more ", "더 ") : "");
}

/* Damage that was already under way, or that began only later, may be due to another action. */
static bool is_cause_uncertain(const struct explore *explore, const struct explore_row *row,
                               int fault)
{
    const struct experiment_damage *before = &row->result.damage_before[fault];
    uint64_t time_ns = row->plan.faults[fault].time_ns;
    uint64_t onset = (time_ns + REPORT_ONSET_NS) / LOOK_SAMPLE_NS - 1;
    if (before->is_down)
        return true;
    if (row->plan.fault_count == 1 || !explore->player.snapshot ||
        onset >= explore->player.rows[0]->shown_sample_count ||
        !has_damage_grown(before, &row->result.damage))
        return false;
    const struct system_status *status = find_status_at(explore, time_ns + REPORT_ONSET_NS);
    return explore->player.rows[0]->samples[onset].downtime_ns <= before->downtime_ns &&
           status->values[STATUS_LOST] <= before->lost &&
           (status->values[STATUS_FAILURES] <= before->failed ||
            find_status_at(explore, time_ns)->failing);
}

static void append_episode_name(struct text *to, const struct explore *explore,
                                const struct explore_row *row, struct fault_episode episode,
                                enum language language)
{
    if (is_cause_uncertain(explore, row, episode.first)) {
        if (!has_damage_grown(&(struct experiment_damage){0},
                              &row->result.damage_before[episode.first])) {
            text_add(to, tr(language, "In this run, ", "이번 실행에서 "));
            return;
        }
        text_add(to, tr(language, "From ", ""));
        explore_append_clock(to, row->plan.faults[episode.first].time_ns, language);
        text_add(to, tr(language, " on, ", " 시점 이후 "));
        return;
    }
    if (experiment_is_fix(explore->experiment, row->plan.faults[episode.first].action)) {
        text_add(to, tr(language, "After your fix, ", "대응책 적용 이후 "));
        return;
    }
    if (episode.fault_count > 1) {
        text_printf(to, tr(language, "After %d faults, ", "장애 %d건 이후 "), episode.fault_count);
        return;
    }
    text_add(to, tr(language, "After \"", "\""));
    operation_append_label(to, explore->experiment, &row->plan,
                           row->result.operations[episode.first], language);
    text_add(to, tr(language, "\", ", "\" 이후 "));
}

/* An experiment may chart a cost of its own, such as logouts. Returns false if that is zero. */
static bool append_charted_cost(struct text *to, const struct explore *explore,
                                const struct explore_row *row, const struct experiment_plot *plot,
                                enum language language)
{
    if (!bitset_contains(row->result.known_probes, plot->probe) ||
        row->result.values[plot->probe].number <= 0)
        return false;
    text_printf(to, tr(language, "%s in this run: ", "이번 실행의 %s: "), plot->label.in[language]);
    explore_append_figure(to, explore->experiment, row, plot->probe, language);
    text_add(to, ".");
    return true;
}

/* A fault that met no request has not been shown to be harmless. */
static bool has_been_idle_since(const struct explore *explore, uint64_t time_ns)
{
    if (!explore->player.snapshot)
        return false;
    const struct live_row *row = explore->player.rows[0];
    for (uint64_t i = time_ns / LOOK_SAMPLE_NS; i < row->shown_sample_count; i++)
        if (row->samples[i].response != STATUS_IDLE)
            return false;
    return row->latest.response == STATUS_IDLE;
}

/* A stopped client sends nothing, so that time adds neither failures nor downtime. */
static bool has_client_stopped_since(const struct explore *explore, uint64_t time_ns)
{
    const struct trial_snapshot *snapshot = explore->player.snapshot;
    const struct part *user = snapshot ? look_user(&snapshot->current) : NULL;
    return user && !user->stays && user->stopped_ns && user->stopped_ns >= time_ns;
}

/* The downtime understates a fault during which requests waited clearly longer than that. */
static bool has_latency_exceeded_downtime(const struct explore *explore,
                                          const struct explore_row *row, int fault)
{
    int64_t downtime_ns =
        (int64_t)(row->result.damage.downtime_ns - row->result.damage_before[fault].downtime_ns);
    for (uint64_t time_ns = row->now_ns; time_ns > row->plan.faults[fault].time_ns + LOOK_SAMPLE_NS;
         time_ns -= LOOK_SAMPLE_NS)
        if (find_status_at(explore, time_ns)->values[STATUS_LATENCY] >
            downtime_ns + downtime_ns / 10)
            return true;
    return false;
}

void explore_append_fault_cost(struct text *to, const struct explore *explore,
                               const struct explore_row *row, enum language language)
{
    const struct fault_episode episode = find_latest_episode(explore, row);
    if (episode.first == EXPERIMENT_NONE)
        return;
    const struct experiment_damage *before = &row->result.damage_before[episode.first],
                                   *now = &row->result.damage;
    struct panel_chart chart;
    bool has_chart = live_chart_choose(&chart, explore, PLOT_LOST),
         counts_loss = has_chart && chart.counts_loss;
    bool was_down = now->downtime_ns > before->downtime_ns;
    enum caption_unit unit = choose_work_unit(explore);
    bool is_undercounted =
        was_down && has_client_stopped_since(explore, row->plan.faults[episode.first].time_ns);
    char clause[2 * EXPLORE_LABEL_BYTES] = "";
    if (counts_loss && now->lost > before->lost) {
        append_loss_clause(&TEXT(clause), choose_loss_unit(explore), before->lost, now->lost,
                           language);
        was_down = was_down && !is_undercounted;
    } else if (is_undercounted) {
        text_add(to, tr(language, "Totals omit the time the app was down.",
                        "앱이 멈춘 동안은 집계에서 빠집니다."));
        return;
    } else if (counts_loss && was_down && !now->is_down) {
        text_add(&TEXT(clause), now->lost ? tr(language, "nothing more was lost", "추가 유실은 없")
                                          : tr(language, "nothing was lost", "유실은 없"));
    } else if (now->failed > before->failed && unit != CAPTION_MESSAGES && !now->is_down) {
        append_failure_clause(&TEXT(clause), unit, before->failed, now->failed, language);
    } else if (was_down && !now->is_down && unit != CAPTION_MESSAGES &&
               has_latency_exceeded_downtime(explore, row, episode.first)) {
        text_add(&TEXT(clause), tr(language, "latency spiked", "응답이 지연됐"));
        was_down = false;
    } else if (!was_down) {
        if (has_chart && chart.field == STATUS_FIELDS &&
            append_charted_cost(to, explore, row, &explore->experiment->plots[chart.id], language))
            return;
        /* It is too early to say that a new fault is harmless. */
        if (unit == CAPTION_MESSAGES || now->is_down ||
            (row->is_live && row->now_ns < row->plan.faults[episode.first].time_ns + SECOND_NS))
            return;
        if (has_been_idle_since(explore, row->plan.faults[episode.first].time_ns))
            text_add(&TEXT(clause), tr(language, "no request has been sent", "보낸 요청은 없"));
        else
            text_printf(&TEXT(clause), tr(language, "no %s%s has failed", "%s실패한 %s은 없"),
                        now->failed ? tr(language, "further ", "추가로 ") : "",
                        caption_name_unit(unit, 1, language));
    }
    append_episode_name(to, explore, row, episode, language);
    if (clause[0])
        text_printf(to, "%s%s", clause,
                    was_down ? tr(language, " and ", "고, ") : tr(language, "", "습니다"));
    if (was_down)
        append_downtime_clause(to, before, now, language);
    text_add(to, ".");
}

/* --- The state -------------------------------------------------------------------------------- */

static const char *describe_offline_users(struct frame_context *frame)
{
    const struct look *snapshot = frame->looks[0];
    const struct part *users = look_user(snapshot);
    enum language language = frame->model->language;
    if (!users || !users->stays)
        return NULL;
    int64_t connected = look_number(snapshot, users, "connections");
    int64_t offline =
        look_number(snapshot, users, "connecting") + look_number(snapshot, users, "gave_up");
    if (!connected)
        return tr(language, "No user is connected.", "접속 중인 사용자가 없습니다.");
    /* A few users are always in the middle of a handshake while a crowd arrives. */
    if (100 * offline <= connected)
        return NULL;
    if (offline == 1)
        return tr(language, "One user is offline.", "사용자 1명이 접속하지 못했습니다.");
    return frame_context_print(
        frame, tr(language, "%s users are offline.", "사용자 %s명이 접속하지 못했습니다."),
        frame_context_count(frame, offline));
}

static bool is_slower_than_before(const struct explore *explore, const struct experiment_plan *past)
{
    int64_t usual_ns = 0;
    for (uint64_t i = 0; past->fault_count && i < 3 && i * SECOND_NS < past->faults[0].time_ns;
         i++) {
        int64_t latency_ns = find_status_at(explore, past->faults[0].time_ns - i * SECOND_NS)
                                 ->values[STATUS_LATENCY];
        usual_ns = latency_ns > usual_ns ? latency_ns : usual_ns;
    }
    return usual_ns && explore->player.snapshot->current.status.values[STATUS_LATENCY] >
                           REPORT_SLOW_FACTOR * usual_ns;
}

/* Returns NULL if the clients notice nothing. */
static const char *describe_run_impact(struct frame_context *frame, const struct explore *explore)
{
    const struct live_row *row = explore->player.rows[0];
    enum language language = frame->model->language;
    enum caption_unit unit = choose_work_unit(explore);
    const char *impact = describe_offline_users(frame);
    if (impact)
        return impact;
    if (row->latest.is_down)
        return frame_context_print(frame,
                                   tr(language, "No %s succeeds.", "%s 처리가 중단됐습니다."),
                                   caption_name_unit(unit, 1, language));
    /* The rates of the last second still describe an outage that has just ended. */
    uint32_t count = row->shown_sample_count;
    if (count > 2 && frame->looks[0]->status.response == STATUS_RESPONDING &&
        (row->samples[count - 2].is_down || row->samples[count - 1].is_down))
        return tr(language, "The service has just resumed.", "방금 응답이 재개됐습니다.");
    impact = caption_describe_impact(frame, frame->looks[0], unit);
    if (!impact && is_slower_than_before(explore, &row->shown.plan))
        return tr(language, "The service responds, but more slowly.",
                  "응답은 오지만 전보다 느립니다.");
    return impact;
}

/* Names a cause that the list of problems does not cover, or returns NULL. */
static const char *explain_run_impact(struct frame_context *frame, const struct problems *problems)
{
    const struct finding finding = finding_most_urgent(frame, 0);
    if (problems->has_stopped_process && problems->count > 1)
        return NULL;
    if (finding.fact && !finding.suggestion.can_wait && !problems_use_role_names(frame))
        return finding.fact;
    return problems->has_stopped_process ? NULL : caption_describe_saturation(frame, 0);
}

/* The main problem and its effect are always stated, and the rest only if it fits. */
static void append_present_state(struct text *to, struct frame_context *frame,
                                 const struct explore *explore, int columns)
{
    const struct explore_row *row = &explore->player.rows[0]->shown;
    struct problems problems = problems_list(frame, 0);
    const char *impact = describe_run_impact(frame, explore);
    const char *cause = impact ? explain_run_impact(frame, &problems) : NULL;
    if (!cause && explore->player.rows[0]->latest.is_down)
        cause = problems_explain_redis_outage(frame, 0);
    if (cause && problems.count < PROBLEMS_MAX) {
        int index = problems.count++;
        for (; index > 0 && problems.starts_with_spare; index--)
            problems.sentences[index] = problems.sentences[index - 1];
        problems.sentences[index] = cause;
    }
    /* The last second's successes say nothing about a fault that is younger than that. */
    bool is_recent =
        row->plan.fault_count && row->now_ns < plan_get_last_fault_ns(&row->plan) + SECOND_NS;
    columns -= impact ? ui_width(impact) : 0;
    for (int i = 0; i < problems.count; i++) {
        if (i > 0 && ui_width(problems.sentences[i]) >= columns)
            break;
        text_printf(to, "%s%s", i ? " " : "", problems.sentences[i]);
        columns -= ui_width(problems.sentences[i]) + 1;
    }
    if (!impact && !problems.count) {
        impact = caption_describe_health(frame, frame->looks[0], choose_work_unit(explore));
    } else if (!impact && !is_recent && frame->looks[0]->status.response == STATUS_RESPONDING) {
        const char *unharmed =
            tr(frame->model->language, "The service still responds.", "서비스는 계속 응답합니다.");
        impact = ui_width(unharmed) <= columns ? unharmed : NULL;
    }
    if (impact)
        text_printf(to, "%s%s", problems.count ? " " : "", impact);
}

void explore_report_state(struct explore_caption *caption, const struct model *model)
{
    static struct frame_context frame; /* It is too large for the stack. */
    const struct explore *explore = explore_get_state(model);
    *caption = (struct explore_caption){0};
    if (!explore_prepare_stage_from_snapshot(&frame, model)) {
        explore_append_fault_cost(&TEXT(caption->headline), explore,
                                  explore_get_selected_row(explore), model->language);
        return;
    }
    explore_append_fault_cost(&TEXT(caption->detail), explore, &explore->player.rows[0]->shown,
                              model->language);
    append_present_state(&TEXT(caption->headline), &frame, explore,
                         ui_max(REPORT_COLUMNS - ui_width(caption->detail),
                                model->columns >= REPORT_WIDE_SCREEN ? REPORT_WIDE_LINE : 0));
}
