/* Writes what the goals alone do not say: whether a response was a repair, and how it compares. */
#include "lab/modes/on_call/rules/play/on_call_state.h"

#include "lab/modes/on_call/rules/scorecard.h"

/* The same commands cost a little more or less at another instant, so results this close tie. */
#define ASSESSMENT_TIE_PERCENT 10
#define ASSESSMENT_TIE_NS      (5 * SECOND_NS)

/* --- Relief and needless restarts ------------------------------------------------------------- */

void assessment_append_relief(const struct oncall *oncall, struct text *to,
                              const struct incident_losses *losses)
{
    const enum language language = oncall->options.language;
    const char *prefix = tr(language, "Only relief, not a repair:", "임시 조치에 그쳤습니다:");
    for (uint32_t i = 0; i < oncall->incident->lasting_goal_count; i++) {
        const struct incident_goal *goal = &oncall->incident->lasting_goals[i];
        if (!(losses->unmet_lasting_goals >> i & 1))
            continue;

        if (goal->description[language])
            text_printf(to, "%s %s.", prefix, goal->description[language]);
        else
            text_printf(to, tr(language, "%s %s does not hold.", "%s %s 조건을 만족하지 않습니다."),
                        prefix, goal->condition);
        prefix = "";
    }
}

/* No goal limits the latency unless the author wrote one, so a slow service can pass. */
static void assessment_append_latency(struct oncall *oncall, struct text *to)
{
    struct oncall_graph graphs[ONCALL_GRAPHS];
    for (uint32_t i = 0, count = oncall_graphs(oncall, graphs); i < count; i++) {
        int64_t low, high;
        if (!graphs_is_slow(oncall, &graphs[i]) ||
            !graphs_find_baseline(oncall, &graphs[i], &low, &high))
            continue;

        char now[40] = "", before[40] = "";
        oncall_graph_value_add(&TEXT(now), &graphs[i], graphs[i].number);
        oncall_graph_value_add(&TEXT(before), &graphs[i], high);
        text_printf(to,
                    ONCALL_TR(oncall,
                              " The service is not back to normal, because its p99 latency is %s "
                              "instead of %s.",
                              " p99 지연 시간이 %s 수준이어서(장애 전 %s) 아직 정상은 아닙니다."),
                    now, before);
        return;
    }
}

/* Returns the components that some correct response changes, as bits of the service map. */
static uint64_t assessment_find_involved(const struct oncall *oncall)
{
    uint64_t involved = 0;
    for (uint32_t i = 0; i < oncall->incident->mitigation_count; i++) {
        const struct incident_mitigation *response = &oncall->incident->mitigations[i];
        for (uint32_t k = 0; response->is_correct && k < response->step_count; k++)
            involved |= service_map_find_bit(
                &oncall->map, rules_find_target(oncall_world(oncall), &response->steps[k].command));
    }
    return involved;
}

static void assessment_append_restarts(const struct oncall *oncall, struct text *to)
{
    const uint64_t involved = assessment_find_involved(oncall);
    char names[LINE_MAX_BYTES];
    struct text text = TEXT_CLEARED(names);
    for (uint32_t i = 0; involved && i < oncall->map.component_count; i++)
        if ((oncall->hints.restarted & ~involved) >> i & 1)
            text_printf(&text, "%s%s", text.used ? ", " : "",
                        component_at(oncall_world(oncall), oncall->map.components[i])->name);
    if (text.used)
        text_printf(to,
                    ONCALL_TR(oncall,
                              " You did not need to restart %s. A restart drops connections and "
                              "erases evidence.",
                              " 재시작할 필요가 없던 대상: %s. 재시작하면 커넥션이 끊기고 원인의 "
                              "단서도 사라집니다."),
                    names);
}

void assessment_append_remarks(struct oncall *oncall, struct text *to,
                               const struct oncall_response *player)
{
    if (player->goals_met && player->losses.unmet_lasting_goals) {
        text_add_char(to, ' ');
        assessment_append_relief(oncall, to, &player->losses);
    }
    if (player->goals_met)
        assessment_append_latency(oncall, to);
    assessment_append_restarts(oncall, to);
}

/* --- The comparison --------------------------------------------------------------------------- */

/* A missed goal is worst, then something left broken, and then a cause that remains. */
static int assessment_grade(const struct oncall_response *response)
{
    const struct incident_losses *losses = &response->losses;
    if (response->goals_met)
        return losses->unmet_lasting_goals ? 2 : 3;
    return losses->unmet_goals || losses->defects ? 0 : 1;
}

/* Returns 1 if the alternative did better than the player, -1 if it did worse, and 0 for a tie.
 * `investigation` has the losses before its first command. */
static int assessment_compare(const struct oncall *oncall, const struct oncall_response *player,
                              const struct oncall_response *other,
                              const struct incident_losses *investigation)
{
    if (assessment_grade(other) != assessment_grade(player))
        return assessment_grade(other) > assessment_grade(player) ? 1 : -1;

    /* A write is lost long after it was acknowledged, so lost writes are compared in total. */
    struct incident_losses ours = player->losses, theirs = other->losses;
    if (oncall->change_count) {
        ours = oncall->player_losses;
        incident_losses_subtract(&theirs, investigation);
        ours.totals[INCIDENT_LOST] = player->losses.totals[INCIDENT_LOST];
        theirs.totals[INCIDENT_LOST] = other->losses.totals[INCIDENT_LOST];
    }

    const int64_t periods = (int64_t)(oncall->incident->investigation_ns / ASSESSMENT_TIE_NS);
    int64_t margins[INCIDENT_LOSSES] = {[INCIDENT_DOWNTIME] = ASSESSMENT_TIE_NS};
    margins[INCIDENT_FAILED] = investigation->totals[INCIDENT_FAILED] / (periods ? periods : 1);
    for (unsigned loss = 0; loss < INCIDENT_LOSSES; loss++) {
        const int64_t a = ours.totals[loss], b = theirs.totals[loss];
        if (a > b + b * ASSESSMENT_TIE_PERCENT / 100 + margins[loss])
            return 1;
        if (b > a + a * ASSESSMENT_TIE_PERCENT / 100 + margins[loss])
            return -1;
    }
    return 0;
}

void assessment_append_comparison(struct oncall *oncall, struct text *to,
                                  const struct oncall_response *player,
                                  const struct oncall_response *responses, uint32_t count)
{
    if (!oncall->trial || count < 2)
        return;

    const struct incident_losses investigation = incident_trial_investigation_losses(oncall->trial);
    unsigned better = 0, tied = 0;
    for (uint32_t i = 0; i < count; i++) {
        if (responses[i].is_player)
            continue;
        const int order = assessment_compare(oncall, player, &responses[i], &investigation);
        better += order > 0;
        tied += order == 0;
    }

    text_add_char(to, ' ');
    if (better)
        text_printf(to,
                    ONCALL_TR(oncall, "%u of the %u alternatives did better.",
                              "더 나은 대응이 %u가지 있습니다(총 %u가지 비교)."),
                    better, count - 1);
    else if (tied)
        text_printf(
            to,
            ONCALL_TR(oncall,
                      "From its first change on, it matched the best of the %u alternatives.",
                      "첫 변경 이후만 비교하면 대응 %u가지 중 가장 좋은 결과와 같습니다."),
            count - 1);
    else
        text_printf(to,
                    ONCALL_TR(oncall, "From its first change on, it beat all %u alternatives.",
                              "첫 변경 이후만 비교하면 대응 %u가지보다 결과가 좋습니다."),
                    count - 1);
}
