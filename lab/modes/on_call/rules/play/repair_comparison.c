/*
 * Compares the player's response with the author's mitigations. Every row counts from the page,
 * and the mitigations start at the author's time, so a later response never gains on them.
 */
#include "lab/modes/on_call/rules/play/fragile.h"
#include "lab/modes/on_call/rules/play/on_call_state.h"
#include "lab/base/files/alloc.h"
#include "lab/modes/on_call/rules/play/verdict.h"
#include "sim/engine/minmax.h"

#include <stdlib.h>

/* The limits leave a player at least this long to end the outage. */
#define RESPONSE_TIME_NS (300 * SECOND_NS)
#define LIMIT_PROBE_NS   (10 * SECOND_NS)
#define LIMIT_MARGIN_NS  (30 * SECOND_NS)
/* This keeps the retrospective of a long incident quick. */
#define ALTERNATIVES_MAX_NS (600 * SECOND_NS)
/* A change gets at least this long to work and to clear its alert. */
#define SETTLE_NS (180 * SECOND_NS)
/* The comparison waits at most this long for a pending change, since `after` accepts any delay. */
#define PENDING_MAX_NS (1800 * SECOND_NS)

struct comparison {
    struct scorecard *scorecard;
    struct session *paged_session;
    struct incident_losses total; /* The player's result since the page. */
    uint64_t applied_ns;          /* When the last change took effect. */
};

static struct session *copy_oncall_session(const struct oncall *oncall)
{
    const struct session_options options = {.language = oncall->options.language};
    struct error error;
    return session_copy(oncall->session, 0, &options, &error);
}

/* Returns the losses of doing nothing for this long after the page. */
static struct incident_losses idle_losses(const struct oncall *oncall, struct session *idle,
                                          uint64_t length_ns)
{
    struct incident_losses losses;
    session_advance(idle, oncall->paged_ns + length_ns, 0);
    incident_measure_losses(oncall->incident, idle, &losses);
    incident_losses_subtract(&losses, &oncall->page_losses);
    return losses;
}

static bool is_limit_below(const struct incident_goal *goal, const struct incident_losses *losses,
                           int64_t factor)
{
    return !goal->condition && goal->loss != INCIDENT_LOST &&
           goal->max < losses->totals[goal->loss] * factor;
}

static int64_t round_down_to_two_digits(int64_t number)
{
    int64_t unit = 1;
    while (number / unit >= 100)
        unit *= 10;
    return number / unit * unit;
}

/* An author's limit may fit only the author's own short investigation. It is raised to the cost of
 * RESPONSE_TIME_NS, provided that doing nothing still exceeds it. A short probe spares most
 * incidents the whole simulation. */
static void raise_tight_limits(struct oncall *oncall)
{
    struct incident *incident = oncall->incident;
    struct session *idle = copy_oncall_session(oncall);
    if (!idle)
        return;
    const struct incident_losses probe = idle_losses(oncall, idle, LIMIT_PROBE_NS);
    bool is_tight = false;
    for (uint32_t i = 0; i < incident->goal_count; i++)
        is_tight |= is_limit_below(&incident->goals[i], &probe, RESPONSE_TIME_NS / LIMIT_PROBE_NS);
    if (is_tight) {
        const uint64_t later_ns = RESPONSE_TIME_NS + LIMIT_MARGIN_NS;
        const struct incident_losses cost = idle_losses(oncall, idle, RESPONSE_TIME_NS);
        const struct incident_losses later = idle_losses(oncall, idle, later_ns);
        for (uint32_t i = 0; i < incident->goal_count; i++) {
            struct incident_goal *goal = &incident->goals[i];
            int64_t max = round_down_to_two_digits(cost.totals[goal->loss]);
            if (is_limit_below(goal, &cost, 1) && goal->max < max &&
                later.totals[goal->loss] > cost.totals[goal->loss]) {
                goal->max = max;
                incident->length_ns =
                    max_u64(incident->investigation_ns + incident->length_ns, later_ns) -
                    incident->investigation_ns;
            }
        }
    }
    session_close(idle);
}

void comparison_start_at_page(struct oncall *oncall)
{
    oncall->comparison = xcalloc(1, sizeof *oncall->comparison);
    oncall->comparison->scorecard = scorecard_open(oncall->incident, oncall->session);
    oncall->comparison->paged_session = copy_oncall_session(oncall);
    oncall->start_session = copy_oncall_session(oncall);
    oncall->fragile_remarks = 0;
    incident_measure_baseline(oncall->incident, oncall->session, &oncall->page_losses);
    oncall->start_losses = oncall->page_losses;
    raise_tight_limits(oncall);
    record_unrelated_tickets(oncall);
}

void comparison_start_at_change(struct oncall *oncall)
{
    if (oncall->first_change_ns != TIME_NEVER)
        return;
    session_close(oncall->start_session);
    oncall->start_session = copy_oncall_session(oncall);
    oncall->first_change_ns = oncall_now(oncall);
    incident_measure_baseline(oncall->incident, oncall->session, &oncall->start_losses);
}

bool comparison_run_change(struct oncall *oncall, const struct command *command,
                           struct error *error)
{
    static const struct {
        uint64_t defect;
        struct words text;
    } warnings[] = {
        {DEFECT_WORK,
         {{"Requests now skip their work or go to a database without their data, so they count as "
           "failed until you revert this change.",
           "요청이 원래 작업을 생략하거나 해당 데이터가 없는 DB로 가므로, 이 변경을 되돌릴 때까지 "
           "실패로 집계합니다."}}},
        {DEFECT_TRAFFIC,
         {{"The service is not back to normal until this app handles all of its traffic again.",
           "이 앱이 원래 트래픽을 모두 처리해야 서비스가 정상화된 것으로 판정합니다."}}},
        {DEFECT_RULES,
         {{"The original alerts must be able to page again by the end.",
           "종료 시점에는 기존 알림이 다시 정상 동작해야 합니다."}}}};
    struct comparison *comparison = oncall->comparison;
    uint64_t before = scorecard_violations(comparison->scorecard, oncall->session);
    unsigned was_fragile = fragile_find(oncall_world(oncall));
    bool succeeded = scorecard_command(comparison->scorecard, oncall->session, command, error);
    oncall->fragile_remarks |= fragile_find(oncall_world(oncall)) & ~was_fragile;
    uint64_t added = scorecard_violations(comparison->scorecard, oncall->session) & ~before;
    comparison->applied_ns = oncall_now(oncall);
    for (size_t i = 0; i < sizeof warnings / sizeof *warnings; i++)
        if (added & warnings[i].defect)
            transcript_add(oncall, ONCALL_STATUS, warnings[i].text.in[oncall->options.language]);
    return succeeded;
}

/* Measures the player's losses, including those before the page. */
static void measure_player_losses(struct oncall *oncall, struct incident_losses *losses)
{
    scorecard_measure(oncall->comparison->scorecard, oncall->session, losses);
    for (unsigned loss = 0; loss < INCIDENT_LOSSES; loss++)
        losses->totals[loss] += oncall->page_losses.totals[loss];
}

void comparison_sample_losses(struct oncall *oncall)
{
    uint64_t now_ns = oncall_now(oncall);
    if (!oncall->comparison)
        return;
    scorecard_observe(oncall->comparison->scorecard, oncall->session);
    if (oncall->loss_sample_count == LOSS_SAMPLES_MAX ||
        (oncall->loss_sample_count &&
         now_ns < oncall->loss_samples[oncall->loss_sample_count - 1].at_ns + LOSS_SAMPLE_NS))
        return;
    if (!oncall->loss_samples)
        oncall->loss_samples = xcalloc(LOSS_SAMPLES_MAX, sizeof *oncall->loss_samples);
    struct loss_sample *sample = &oncall->loss_samples[oncall->loss_sample_count++];
    sample->at_ns = now_ns;
    measure_player_losses(oncall, &sample->losses);
}

struct comparison *comparison_save(const struct comparison *comparison)
{
    struct comparison *saved = xmalloc(sizeof *saved);
    *saved = *comparison;
    saved->scorecard = scorecard_copy(comparison->scorecard);
    return saved;
}

void comparison_restore(struct comparison *comparison, const struct comparison *saved)
{
    scorecard_close(comparison->scorecard);
    comparison->scorecard = scorecard_copy(saved->scorecard);
    comparison->applied_ns = saved->applied_ns;
}

void comparison_free_saved(struct comparison *saved)
{
    scorecard_close(saved->scorecard);
    free(saved);
}

bool comparison_has_passed(const struct oncall *oncall)
{
    return (oncall->trial || oncall->comparison_done) &&
           scorecard_passes(oncall->incident, &oncall->comparison->total);
}

void comparison_close(struct oncall *oncall)
{
    if (!oncall->comparison)
        return;
    scorecard_close(oncall->comparison->scorecard);
    session_close(oncall->comparison->paged_session);
    free(oncall->comparison);
    oncall->comparison = NULL;
    incident_trial_close(oncall->trial);
    session_close(oncall->start_session);
    oncall->trial = NULL;
    oncall->start_session = NULL;
}

/* --- Measuring losses ------------------------------------------------------------------------- */

/* Returns the end of the comparison: the author's duration after the last change, or later if a
 * slow change needs time to work. Waiting after the last change therefore has no effect. */
static uint64_t comparison_end_ns(const struct oncall *oncall)
{
    const struct incident *incident = oncall->incident;
    uint64_t last_ns = max_u64(oncall->changed_ns, oncall->paged_ns + incident->investigation_ns);
    uint64_t applied_ns = oncall->comparison->applied_ns;
    for (uint32_t i = 0; i < oncall->pending_count; i++)
        if (oncall->pending_changes[i].due_ns <= last_ns + PENDING_MAX_NS)
            applied_ns = max_u64(applied_ns, oncall->pending_changes[i].due_ns);
    return max_u64(last_ns + incident->length_ns, applied_ns ? applied_ns + SETTLE_NS : 0);
}

static void set_player_losses(struct oncall *oncall, const struct incident_losses *losses)
{
    oncall->comparison->total = oncall->player_losses = *losses;
    incident_losses_subtract(&oncall->comparison->total, &oncall->page_losses);
    incident_losses_subtract(&oncall->player_losses, &oncall->start_losses);
}

static bool load_sampled_player_losses(struct oncall *oncall)
{
    for (uint32_t i = 0; i < oncall->loss_sample_count; i++)
        if (oncall->loss_samples[i].at_ns >= comparison_end_ns(oncall)) {
            oncall->compared_until_ns = oncall->loss_samples[i].at_ns;
            set_player_losses(oncall, &oncall->loss_samples[i].losses);
            return true;
        }
    return false;
}

/* Runs the player's session to the end of the comparison, and applies pending changes as they
 * become due. Returns false if the event budget runs out. */
static bool advance_player_run(struct oncall *oncall, uint64_t budget)
{
    if (!oncall->compared_until_ns && load_sampled_player_losses(oncall))
        return true;
    if (!oncall->compared_until_ns)
        oncall->compared_until_ns = max_u64(comparison_end_ns(oncall), oncall_now(oncall));
    while (oncall_now(oncall) < oncall->compared_until_ns) {
        uint64_t stop_ns = change_next_due_ns(oncall);
        if (stop_ns > oncall->compared_until_ns)
            stop_ns = oncall->compared_until_ns;
        bool reached_stop =
            scorecard_advance(oncall->comparison->scorecard, oncall->session, stop_ns, budget);
        if (session_state(oncall->session) == SESSION_FAILED)
            break; /* Keep the losses so far. */
        if (!reached_stop)
            return false;
        change_apply_due(oncall);
    }
    struct incident_losses losses;
    measure_player_losses(oncall, &losses);
    set_player_losses(oncall, &losses);
    return true;
}

uint64_t comparison_alternatives_ns(const struct oncall *oncall)
{
    uint64_t author_ns = oncall->incident->investigation_ns + oncall->incident->length_ns;
    return min_u64(oncall->compared_until_ns - oncall->paged_ns,
                   max_u64(author_ns, ALTERNATIVES_MAX_NS));
}

static bool start_trial(struct oncall *oncall)
{
    struct error error;
    struct comparison *comparison = oncall->comparison;
    if (comparison->paged_session)
        oncall->trial = incident_trial_open(oncall->incident, comparison->paged_session,
                                            comparison_alternatives_ns(oncall) -
                                                oncall->incident->investigation_ns,
                                            oncall->options.language, &error);
    session_close(comparison->paged_session);
    comparison->paged_session = NULL;
    session_close(oncall->start_session);
    oncall->start_session = NULL;
    return oncall->trial != NULL;
}

struct world *oncall_retro_world(struct oncall *oncall)
{
    bool is_available = oncall->stage == ONCALL_RETROSPECTIVE && retro_is_revealed(oncall);
    return is_available && oncall->start_session ? session_variant(oncall->start_session, 0)->world
                                                 : NULL;
}

bool oncall_retro_step(struct oncall *oncall, uint64_t budget)
{
    if (oncall->stage != ONCALL_RETROSPECTIVE || oncall->comparison_done)
        return false;
    if (!oncall->trial) {
        if (!advance_player_run(oncall, budget))
            return true;
        oncall->comparison_done = !start_trial(oncall);
        return !oncall->comparison_done;
    }
    oncall->comparison_done = !incident_trial_advance(oncall->trial, budget);
    oncall->comparison->total.defects &= ~incident_trial_accepted_defects(oncall->trial);
    return !oncall->comparison_done;
}

unsigned oncall_retro_percent(const struct oncall *oncall)
{
    return oncall->comparison_done ? 100
           : oncall->trial         ? incident_trial_percent(oncall->trial)
                                   : 0;
}

/* --- Rows ------------------------------------------------------------------------------------- */

static void sort_responses(const struct incident *incident, struct oncall_response *responses,
                           uint32_t count)
{
    for (uint32_t i = 1; i < count; i++)
        for (uint32_t k = i;
             k > 0 && scorecard_prefers(incident, &responses[k].losses, &responses[k - 1].losses);
             k--) {
            struct oncall_response response = responses[k];
            responses[k] = responses[k - 1];
            responses[k - 1] = response;
        }
}

static const char *mitigation_description(const struct oncall *oncall,
                                          const struct incident_mitigation *mitigation)
{
    const char *description = mitigation->description[oncall->options.language];
    return !retro_is_revealed(oncall) ? "" : description ? description : mitigation->name;
}

uint32_t oncall_list_responses(struct oncall *oncall, struct oncall_response *responses,
                               uint32_t max_count)
{
    const struct incident *incident = oncall->incident;
    uint32_t count = 0;
    if (max_count == 0 || oncall->stage != ONCALL_RETROSPECTIVE)
        return 0;
    responses[count++] = (struct oncall_response){
        .description = ONCALL_TR(oncall, "Your response", "나의 대응"),
        .is_player = true,
        .known = oncall->trial || oncall->comparison_done,
        .goals_met = scorecard_passes(incident, &oncall->comparison->total),
        .losses = oncall->comparison->total};
    for (uint32_t i = 0; oncall->trial && i < incident->mitigation_count && count < max_count;
         i++) {
        const struct incident_trial_result *result = incident_trial_get_result(oncall->trial, i);
        responses[count++] = (struct oncall_response){
            .description = mitigation_description(oncall, result->mitigation),
            .mitigation = result->mitigation,
            .known = result->done,
            .goals_met = result->goals_met,
            .command_failed = result->error_line != 0,
            .losses = result->losses};
    }
    if (oncall->comparison_done)
        sort_responses(incident, responses, count);
    return count;
}

void oncall_missed_goals_add(const struct oncall *oncall, struct text *to,
                             const struct oncall_response *response)
{
    if (response->goals_met) {
        assessment_append_relief(oncall, to, &response->losses);
        return;
    }

    const char *separator = ONCALL_TR(oncall, "Missed: ", "미달성 목표: ");
    for (uint32_t i = 0; i < oncall->incident->goal_count + SCORECARD_STANDARD_GOALS; i++) {
        if (scorecard_goal_met(oncall->incident, i, &response->losses))
            continue;
        text_add(to, separator);
        scorecard_goal_add(to, oncall->incident, i, oncall->options.language);
        separator = ONCALL_TR(oncall, "; ", ", ");
    }
}

uint32_t oncall_list_goals(const struct oncall *oncall, struct oncall_goal goals[ONCALL_GOALS_MAX])
{
    const struct incident *incident = oncall->incident;
    uint32_t count = 0, hidden_count = 0;
    for (uint32_t i = 0; i < incident->goal_count + SCORECARD_STANDARD_GOALS; i++) {
        bool is_hidden =
            i < incident->goal_count && incident->goals[i].condition && !retro_is_revealed(oncall);
        if (is_hidden && hidden_count++)
            continue;
        struct oncall_goal *goal = &goals[count++];
        struct text text = TEXT_CLEARED(goal->text);
        if (is_hidden)
            text_add(&text, ONCALL_TR(oncall, "Fix the cause", "원인 해결"));
        else
            scorecard_goal_add(&text, incident, i, oncall->options.language);
        goal->met = !is_hidden && oncall->comparison_done &&
                    scorecard_goal_met(incident, i, &oncall->comparison->total);
    }
    return count;
}

static bool has_impact(const struct incident_losses *losses)
{
    return losses->totals[INCIDENT_LOST] || losses->totals[INCIDENT_FAILED] ||
           losses->totals[INCIDENT_DOWNTIME];
}

uint32_t oncall_earlier_periods(struct oncall *oncall, struct oncall_period periods[ONCALL_PERIODS])
{
    struct incident_losses investigating = oncall->start_losses;
    uint32_t count = 0;
    incident_losses_subtract(&investigating, &oncall->page_losses);
    if (has_impact(&oncall->page_losses))
        periods[count++] = (struct oncall_period){
            ONCALL_TR(oncall, "Before you were paged", "온콜 알림 이전"), oncall->page_losses};
    if (has_impact(&investigating))
        periods[count++] = (struct oncall_period){
            ONCALL_TR(oncall, "While you investigated", "원인을 찾는 동안"), investigating};
    return count;
}

void oncall_compared_period_add(struct oncall *oncall, struct text *to)
{
    uint64_t length_ns = max_u64(oncall->compared_until_ns, oncall->paged_ns) - oncall->paged_ns;
    text_printf(to, ONCALL_TR(oncall, "The %s s after the page", "알림 이후 %s초"),
                GROUPED((length_ns + SECOND_NS / 2) / SECOND_NS));
}

void oncall_result(struct oncall *oncall, struct oncall_result *result)
{
    bool repaired = oncall->first_change_ns != TIME_NEVER;
    uint64_t paged_ns = oncall->paged_ns;
    *result = (struct oncall_result){.computed = oncall->trial || oncall->comparison_done,
                                     .first_change_ns = TIME_NEVER,
                                     .recovered_ns = TIME_NEVER,
                                     .changes = oncall->change_count,
                                     .hints = oncall->hint_count};
    result->investigation = repaired ? oncall->start_losses : oncall->player_losses;
    if (repaired)
        incident_losses_subtract(&result->investigation, &oncall->page_losses);
    if (repaired)
        result->mitigation = oncall->player_losses;
    if (oncall->comparison)
        result->total = oncall->comparison->total;
    if (repaired)
        result->first_change_ns = oncall->first_change_ns - paged_ns;
    if (oncall->recovered_ns != TIME_NEVER)
        result->recovered_ns = oncall->recovered_ns - paged_ns;
}
