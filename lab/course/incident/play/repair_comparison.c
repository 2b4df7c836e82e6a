/*
 * Compares the player's response with the author's mitigations. All of them start at the same
 * instant and run for the same duration.
 */
#include "lab/course/incident/play/on_call_state.h"
#include "lab/base/files/alloc.h"

#include <string.h>

static struct session *copy_oncall_session(const struct oncall *oncall)
{
    const struct session_options options = {.language = oncall->options.language};
    struct error error;
    return session_copy(oncall->session, 0, &options, &error);
}

void comparison_start_at_page(struct oncall *oncall)
{
    oncall->start_session = copy_oncall_session(oncall);
    incident_measure_baseline(oncall->incident, oncall->session, &oncall->page_losses);
    oncall->start_losses = oncall->page_losses;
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

void comparison_sample_losses(struct oncall *oncall)
{
    uint64_t now_ns = oncall_now(oncall);
    if (oncall->paged_ns == TIME_NEVER || oncall->loss_sample_count == LOSS_SAMPLES_MAX ||
        (oncall->loss_sample_count &&
         now_ns < oncall->loss_samples[oncall->loss_sample_count - 1].at_ns + LOSS_SAMPLE_NS))
        return;
    if (!oncall->loss_samples)
        oncall->loss_samples = xcalloc(LOSS_SAMPLES_MAX, sizeof *oncall->loss_samples);
    struct loss_sample *sample = &oncall->loss_samples[oncall->loss_sample_count++];
    sample->at_ns = now_ns;
    incident_measure_losses(oncall->incident, oncall->session, &sample->losses);
}

void comparison_close(struct oncall *oncall)
{
    incident_trial_close(oncall->trial);
    session_close(oncall->start_session);
    oncall->trial = NULL;
    oncall->start_session = NULL;
}

/* --- Measuring losses ------------------------------------------------------------------------- */

static uint64_t comparison_start_ns(const struct oncall *oncall)
{
    return oncall->first_change_ns != TIME_NEVER ? oncall->first_change_ns : oncall->paged_ns;
}

/* Returns the end of the comparison: the last change plus the author's whole period from the
 * page to the end. Waiting longer therefore neither extends the player's row nor slows the
 * simulation of the alternatives. */
static uint64_t comparison_end_ns(const struct oncall *oncall)
{
    uint64_t last_ns = oncall->changed_ns > comparison_start_ns(oncall)
                           ? oncall->changed_ns
                           : comparison_start_ns(oncall);
    return last_ns + oncall->incident->investigation_ns + oncall->incident->length_ns;
}

static bool load_sampled_player_losses(struct oncall *oncall)
{
    for (uint32_t i = 0; i < oncall->loss_sample_count; i++)
        if (oncall->loss_samples[i].at_ns >= comparison_end_ns(oncall)) {
            oncall->compared_until_ns = oncall->loss_samples[i].at_ns;
            oncall->player_losses = oncall->loss_samples[i].losses;
            incident_losses_subtract(&oncall->player_losses, &oncall->start_losses);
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
        oncall->compared_until_ns = comparison_end_ns(oncall);
    while (oncall_now(oncall) < oncall->compared_until_ns) {
        uint64_t stop_ns = change_next_due_ns(oncall);
        if (stop_ns > oncall->compared_until_ns)
            stop_ns = oncall->compared_until_ns;
        bool reached_stop = session_advance(oncall->session, stop_ns, budget);
        if (session_state(oncall->session) == SESSION_FAILED)
            break; /* Keep the losses so far. */
        if (!reached_stop)
            return false;
        change_apply_due(oncall);
    }
    incident_measure_losses(oncall->incident, oncall->session, &oncall->player_losses);
    incident_losses_subtract(&oncall->player_losses, &oncall->start_losses);
    return true;
}

static bool start_trial(struct oncall *oncall)
{
    struct error error;
    if (oncall->start_session)
        oncall->trial = incident_trial_open(oncall->incident, oncall->start_session,
                                            oncall->compared_until_ns - comparison_start_ns(oncall),
                                            oncall->options.language, &error);
    session_close(oncall->start_session);
    oncall->start_session = NULL;
    return oncall->trial != NULL;
}

struct world *oncall_retro_world(struct oncall *oncall)
{
    bool is_available = oncall->stage == ONCALL_RETROSPECTIVE &&
                        oncall_retro_current_question(oncall) == ONCALL_QUESTIONS;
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
    return !oncall->comparison_done;
}

unsigned oncall_retro_percent(const struct oncall *oncall)
{
    return oncall->comparison_done ? 100
           : oncall->trial         ? incident_trial_percent(oncall->trial)
                                   : 0;
}

/* --- Rows ------------------------------------------------------------------------------------- */

static bool all_goals_met(const struct incident *incident, const struct incident_losses *losses)
{
    for (uint32_t i = 0; i < incident->goal_count; i++)
        if (!incident_goal_met(&incident->goals[i], losses))
            return false;
    return true;
}

/* Responses that meet every goal rank first, and those that leave something broken rank last. Ties
 * are decided by lost writes, then failed requests, then downtime. */
static bool is_better(const struct oncall_response *a, const struct oncall_response *b)
{
    if (a->goals_met != b->goals_met)
        return a->goals_met;
    if (!a->losses.unmet_goals != !b->losses.unmet_goals)
        return !a->losses.unmet_goals;
    for (unsigned loss = 0; loss < INCIDENT_LOSSES; loss++)
        if (a->losses.totals[loss] != b->losses.totals[loss])
            return a->losses.totals[loss] < b->losses.totals[loss];
    return false;
}

static void sort_responses(struct oncall_response *responses, uint32_t count)
{
    for (uint32_t i = 1; i < count; i++)
        for (uint32_t k = i; k > 0 && is_better(&responses[k], &responses[k - 1]); k--) {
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
    responses[count++] =
        (struct oncall_response){.description = ONCALL_TR(oncall, "Your response", "나의 대응"),
                                 .is_player = true,
                                 .known = oncall->trial || oncall->comparison_done,
                                 .goals_met = all_goals_met(incident, &oncall->player_losses),
                                 .losses = oncall->player_losses};
    for (uint32_t i = 0; oncall->trial && i < incident->mitigation_count && count < max_count;
         i++) {
        const struct incident_trial_result *result = incident_trial_get_result(oncall->trial, i);
        responses[count++] = (struct oncall_response){
            .description = mitigation_description(oncall, result->mitigation),
            .known = result->done,
            .goals_met = result->goals_met,
            .command_failed = result->error_line != 0,
            .losses = result->losses};
    }
    if (oncall->comparison_done)
        sort_responses(responses, count);
    return count;
}

void oncall_missed_goals_add(const struct oncall *oncall, struct text *to,
                             const struct oncall_response *response)
{
    const char *separator = ONCALL_TR(oncall, "Missed: ", "미달성 목표: ");
    for (uint32_t i = 0; i < oncall->incident->goal_count; i++) {
        if (incident_goal_met(&oncall->incident->goals[i], &response->losses))
            continue;
        text_add(to, separator);
        incident_goal_add(to, &oncall->incident->goals[i], oncall->options.language);
        separator = ONCALL_TR(oncall, "; ", ", ");
    }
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
            ONCALL_TR(oncall, "Before you were paged", "온콜 호출 이전"), oncall->page_losses};
    if (has_impact(&investigating))
        periods[count++] = (struct oncall_period){
            ONCALL_TR(oncall, "While you investigated", "원인을 찾는 동안"), investigating};
    return count;
}

void oncall_compared_period_add(struct oncall *oncall, struct text *to)
{
    uint64_t length_ns = oncall->compared_until_ns > comparison_start_ns(oncall)
                             ? oncall->compared_until_ns - comparison_start_ns(oncall)
                             : 0;
    text_printf(to,
                oncall->first_change_ns != TIME_NEVER
                    ? ONCALL_TR(oncall, "The %s s after your first change", "첫 변경 이후 %s초")
                    : ONCALL_TR(oncall, "The %s s after the page", "호출 이후 %s초"),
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
                                     .hints = oncall->hint_count,
                                     .pauses = oncall->pause_count};
    result->investigation = repaired ? oncall->start_losses : oncall->player_losses;
    if (repaired)
        incident_losses_subtract(&result->investigation, &oncall->page_losses);
    if (repaired)
        result->mitigation = oncall->player_losses;
    for (unsigned loss = 0; loss < INCIDENT_LOSSES; loss++)
        result->total.totals[loss] =
            result->investigation.totals[loss] + result->mitigation.totals[loss];
    result->total.unmet_goals = oncall->player_losses.unmet_goals;
    if (repaired)
        result->first_change_ns = oncall->first_change_ns - paged_ns;
    if (oncall->recovered_ns != TIME_NEVER)
        result->recovered_ns = oncall->recovered_ns - paged_ns;
    for (uint32_t i = 0; i < oncall->pause_count && i < PAUSES_MAX; i++)
        result->paused_ms += oncall->pauses[i].ended_ms - oncall->pauses[i].began_ms;
}
