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

void ways_from_page(struct oncall *oncall)
{
    oncall->from = copy_oncall_session(oncall);
    incident_count_from(oncall->incident, oncall->session, &oncall->page_losses);
    oncall->from_losses = oncall->page_losses;
    credit_tickets_find(oncall);
}

void ways_from_repair(struct oncall *oncall)
{
    if (oncall->repaired_ns != TIME_NEVER)
        return;
    session_close(oncall->from);
    oncall->from = copy_oncall_session(oncall);
    oncall->repaired_ns = oncall_now(oncall);
    incident_count_from(oncall->incident, oncall->session, &oncall->from_losses);
}

void ways_tally(struct oncall *oncall)
{
    uint64_t now_ns = oncall_now(oncall);
    if (oncall->paged_ns == TIME_NEVER || oncall->tally_count == TALLIES_MAX ||
        (oncall->tally_count && now_ns < oncall->tallies[oncall->tally_count - 1].at_ns + TALLY_NS))
        return;
    if (!oncall->tallies)
        oncall->tallies = xcalloc(TALLIES_MAX, sizeof *oncall->tallies);
    struct tally *tally = &oncall->tallies[oncall->tally_count++];
    tally->at_ns = now_ns;
    incident_count(oncall->incident, oncall->session, &tally->losses);
}

void ways_close(struct oncall *oncall)
{
    incident_trial_close(oncall->trial);
    session_close(oncall->from);
    oncall->trial = NULL;
    oncall->from = NULL;
}

/* --- Measuring losses ------------------------------------------------------------------------- */

static uint64_t begin_ns(const struct oncall *oncall)
{
    return oncall->repaired_ns != TIME_NEVER ? oncall->repaired_ns : oncall->paged_ns;
}

/* Returns the end of the comparison: the last change plus the author's whole period from the
 * page to the end. Waiting longer therefore neither extends the player's row nor slows the
 * simulation of the alternatives. */
static uint64_t comparison_end_ns(const struct oncall *oncall)
{
    uint64_t last_ns =
        oncall->changed_ns > begin_ns(oncall) ? oncall->changed_ns : begin_ns(oncall);
    return last_ns + oncall->incident->look_ns + oncall->incident->length_ns;
}

static bool load_own_losses_from_tally(struct oncall *oncall)
{
    for (uint32_t i = 0; i < oncall->tally_count; i++)
        if (oncall->tallies[i].at_ns >= comparison_end_ns(oncall)) {
            oncall->count_ns = oncall->tallies[i].at_ns;
            oncall->own = oncall->tallies[i].losses;
            incident_losses_subtract(&oncall->own, &oncall->from_losses);
            return true;
        }
    return false;
}

/* Runs the player's session to the end of the comparison, and applies pending changes as they
 * become due. Returns false if the event budget runs out. */
static bool advance_own_run(struct oncall *oncall, uint64_t budget)
{
    if (!oncall->count_ns && load_own_losses_from_tally(oncall))
        return true;
    if (!oncall->count_ns)
        oncall->count_ns = comparison_end_ns(oncall);
    while (oncall_now(oncall) < oncall->count_ns) {
        uint64_t stop_ns = change_next(oncall);
        if (stop_ns > oncall->count_ns)
            stop_ns = oncall->count_ns;
        bool reached_stop = session_advance(oncall->session, stop_ns, budget);
        if (session_state(oncall->session) == SESSION_FAILED)
            break; /* Keep the losses so far. */
        if (!reached_stop)
            return false;
        change_due(oncall);
    }
    incident_count(oncall->incident, oncall->session, &oncall->own);
    incident_losses_subtract(&oncall->own, &oncall->from_losses);
    return true;
}

static bool trial_begin(struct oncall *oncall)
{
    struct error error;
    if (oncall->from)
        oncall->trial =
            incident_trial_open(oncall->incident, oncall->from, oncall->count_ns - begin_ns(oncall),
                                oncall->options.language, &error);
    session_close(oncall->from);
    oncall->from = NULL;
    return oncall->trial != NULL;
}

struct world *oncall_retro_world(struct oncall *oncall)
{
    bool open = oncall->stage == ONCALL_OVER && oncall_retro_asked(oncall) == ONCALL_QUESTIONS;
    return open && oncall->from ? session_variant(oncall->from, 0)->world : NULL;
}

bool oncall_retro_work(struct oncall *oncall, uint64_t budget)
{
    if (oncall->stage != ONCALL_OVER || oncall->counted)
        return false;
    if (!oncall->trial) {
        if (!advance_own_run(oncall, budget))
            return true;
        oncall->counted = !trial_begin(oncall);
        return !oncall->counted;
    }
    oncall->counted = !incident_trial_advance(oncall->trial, budget);
    return !oncall->counted;
}

unsigned oncall_retro_percent(const struct oncall *oncall)
{
    return oncall->counted ? 100 : oncall->trial ? incident_trial_percent(oncall->trial) : 0;
}

/* --- Rows ------------------------------------------------------------------------------------- */

static bool all_met(const struct incident *incident, const struct incident_losses *losses)
{
    for (uint32_t i = 0; i < incident->goal_count; i++)
        if (!incident_goal_met(&incident->goals[i], losses))
            return false;
    return true;
}

/* Responses that meet every goal rank first, and those that leave something broken rank last. Ties
 * are decided by lost writes, then failed requests, then downtime. */
static bool is_better(const struct oncall_way *a, const struct oncall_way *b)
{
    if (a->met != b->met)
        return a->met;
    if (!a->losses.unmet != !b->losses.unmet)
        return !a->losses.unmet;
    for (unsigned loss = 0; loss < INCIDENT_LOSSES; loss++)
        if (a->losses.of[loss] != b->losses.of[loss])
            return a->losses.of[loss] < b->losses.of[loss];
    return false;
}

static void ways_sort(struct oncall_way *ways, uint32_t count)
{
    for (uint32_t i = 1; i < count; i++)
        for (uint32_t k = i; k > 0 && is_better(&ways[k], &ways[k - 1]); k--) {
            struct oncall_way way = ways[k];
            ways[k] = ways[k - 1];
            ways[k - 1] = way;
        }
}

static const char *way_words(const struct oncall *oncall, const struct incident_way *way)
{
    const char *words = way->words[oncall->options.language];
    return !retro_is_open(oncall) ? "" : words ? words : way->name;
}

uint32_t oncall_ways(struct oncall *oncall, struct oncall_way *ways, uint32_t max_count)
{
    const struct incident *incident = oncall->incident;
    uint32_t count = 0;
    if (max_count == 0 || oncall->stage != ONCALL_OVER)
        return 0;
    ways[count++] = (struct oncall_way){.words = CALL_TR(oncall, "Your response", "나의 대응"),
                                        .yours = true,
                                        .known = oncall->trial || oncall->counted,
                                        .met = all_met(incident, &oncall->own),
                                        .losses = oncall->own};
    for (uint32_t i = 0; oncall->trial && i < incident->way_count && count < max_count; i++) {
        const struct incident_row *row = incident_trial_row(oncall->trial, i);
        ways[count++] = (struct oncall_way){.words = way_words(oncall, row->way),
                                            .known = row->done,
                                            .met = row->met,
                                            .refused = row->refused_line != 0,
                                            .losses = row->losses};
    }
    if (oncall->counted)
        ways_sort(ways, count);
    return count;
}

void oncall_missed_goals_add(const struct oncall *oncall, struct text *to,
                             const struct oncall_way *way)
{
    const char *separator = CALL_TR(oncall, "Missed: ", "미달성 목표: ");
    for (uint32_t i = 0; i < oncall->incident->goal_count; i++) {
        if (incident_goal_met(&oncall->incident->goals[i], &way->losses))
            continue;
        text_add(to, separator);
        incident_goal_add(to, &oncall->incident->goals[i], oncall->options.language);
        separator = CALL_TR(oncall, "; ", ", ");
    }
}

static bool has_impact(const struct incident_losses *losses)
{
    return losses->of[INCIDENT_LOST] || losses->of[INCIDENT_FAILED] ||
           losses->of[INCIDENT_DOWNTIME];
}

uint32_t oncall_earlier_periods(struct oncall *oncall, struct oncall_period periods[ONCALL_PERIODS])
{
    struct incident_losses investigating = oncall->from_losses;
    uint32_t count = 0;
    incident_losses_subtract(&investigating, &oncall->page_losses);
    if (has_impact(&oncall->page_losses))
        periods[count++] = (struct oncall_period){
            CALL_TR(oncall, "Before you were paged", "온콜 호출 이전"), oncall->page_losses};
    if (has_impact(&investigating))
        periods[count++] = (struct oncall_period){
            CALL_TR(oncall, "While you investigated", "원인을 찾는 동안"), investigating};
    return count;
}

void oncall_compared_period_add(struct oncall *oncall, struct text *to)
{
    uint64_t length_ns =
        oncall->count_ns > begin_ns(oncall) ? oncall->count_ns - begin_ns(oncall) : 0;
    text_printf(to,
                oncall->repaired_ns != TIME_NEVER
                    ? CALL_TR(oncall, "The %s s after your first change", "첫 변경 이후 %s초")
                    : CALL_TR(oncall, "The %s s after the page", "호출 이후 %s초"),
                GROUPED((length_ns + SECOND_NS / 2) / SECOND_NS));
}

void oncall_result(struct oncall *oncall, struct oncall_result *result)
{
    bool repaired = oncall->repaired_ns != TIME_NEVER;
    uint64_t paged_ns = oncall->paged_ns;
    *result = (struct oncall_result){.counted = oncall->trial || oncall->counted,
                                     .repaired_ns = TIME_NEVER,
                                     .recovered_ns = TIME_NEVER,
                                     .changes = oncall->changes,
                                     .hints = oncall->hints,
                                     .pauses = oncall->pause_count};
    result->looking = repaired ? oncall->from_losses : oncall->own;
    if (repaired)
        incident_losses_subtract(&result->looking, &oncall->page_losses);
    if (repaired)
        result->choosing = oncall->own;
    for (unsigned loss = 0; loss < INCIDENT_LOSSES; loss++)
        result->all.of[loss] = result->looking.of[loss] + result->choosing.of[loss];
    result->all.unmet = oncall->own.unmet;
    if (repaired)
        result->repaired_ns = oncall->repaired_ns - paged_ns;
    if (oncall->recovered_ns != TIME_NEVER)
        result->recovered_ns = oncall->recovered_ns - paged_ns;
    for (uint32_t i = 0; i < oncall->pause_count && i < PAUSES_MAX; i++)
        result->paused_ms += oncall->pauses[i].ended_ms - oncall->pauses[i].began_ms;
}
