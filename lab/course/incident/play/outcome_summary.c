/* Writes the retrospective's summary of how the incident ended and who did what. */
#include "lab/course/incident/play/on_call_state.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define MAX_RANKED_WAYS 32
#define MIN_SIGN_BYTES  4 /* A shorter word would appear in many outputs by chance. */

/* --- The three questions ---------------------------------------------------------------------- */

static bool is_open(const struct oncall *oncall, uint32_t question)
{
    return question >= oncall->answered && !oncall->answers[question][0];
}

const char *oncall_retro_writer(const struct oncall *oncall, uint32_t question)
{
    static const enum oncall_role roles[ONCALL_QUESTIONS] = {ONCALL_HANDS, ONCALL_NOTES,
                                                             ONCALL_READS};
    if (question >= ONCALL_QUESTIONS)
        return "";
    return is_open(oncall, question) ? oncall_role_person(oncall, roles[question])
                                     : oncall->writers[question];
}

uint32_t oncall_retro_match_question(const struct oncall *oncall, const char *who,
                                     const char **words)
{
    const char *text = *words;
    uint32_t number = (uint32_t)(text[0] - '1');
    if (number < ONCALL_QUESTIONS && text[1] && strchr(".):", text[1]) && text[2] == ' ' &&
        is_open(oncall, number)) {
        *words += 3;
        return number;
    }
    for (uint32_t i = 0; i < ONCALL_QUESTIONS; i++)
        if (who[0] && is_open(oncall, i) && strcmp(oncall_retro_writer(oncall, i), who) == 0)
            return i;
    for (number = 0; number < ONCALL_QUESTIONS && !is_open(oncall, number);)
        number++;
    return number;
}

/* --- The outcome ------------------------------------------------------------------------------ */

/* Stored retrospectives begin with these words, and oncall_outcome_read looks for them there. */
#define RESOLVED_EN  "Resolved within "
#define RESOLVED_KO  "해결 완료, 소요 시간 "
#define ESCALATED_EN "Escalated."
#define ESCALATED_KO "에스컬레이션했습니다."

void oncall_verdict_add(struct oncall *oncall, struct text *to)
{
    struct oncall_way ways[MAX_RANKED_WAYS];
    uint32_t count = oncall_ways(oncall, ways, MAX_RANKED_WAYS), rank = 0;
    while (rank < count && !ways[rank].yours)
        rank++;
    if (rank == count)
        return;
    if (oncall->escalated)
        text_add(to, CALL_TR(oncall, ESCALATED_EN, ESCALATED_KO));
    else
        text_printf(to, CALL_TR(oncall, RESOLVED_EN "%u min.", RESOLVED_KO "%u분."),
                    (unsigned)((oncall->ended_ns - oncall->paged_ns) / (60 * SECOND_NS) + 1));
    text_add(to, CALL_TR(oncall, " Your response", ""));
    text_add(to, ways[rank].met
                     ? CALL_TR(oncall, " met every goal", " 목표를 모두 달성했고,")
                     : CALL_TR(oncall, " missed a goal", " 목표를 일부 달성하지 못했고,"));
    bool tied = rank + 1 < count && !ways[rank].losses.unmet == !ways[rank + 1].losses.unmet &&
                memcmp(ways[rank].losses.of, ways[rank + 1].losses.of, sizeof ways->losses.of) == 0;
    /* The player's response may be one of the others, so it is not counted as one more. */
    if (rank)
        text_printf(to,
                    CALL_TR(oncall, ", and %u of the %u alternatives did better.",
                            " 더 나은 대응이 %u가지 있습니다(총 %u가지 비교)."),
                    rank, count - 1);
    else
        text_printf(to,
                    tied ? CALL_TR(oncall, " and matched the best of the %u alternatives.",
                                   " 비교한 대응 %u가지 중 가장 좋은 결과와 같습니다.")
                         : CALL_TR(oncall, " and beat all %u alternatives.",
                                   " 비교한 대응 %u가지보다 결과가 좋습니다."),
                    count - 1);
}

int oncall_outcome_read(const char *page)
{
    static const char *const resolved[] = {RESOLVED_EN, RESOLVED_KO};
    const char *verdict = page + strcspn(page, "\n");
    verdict += strspn(verdict, "\n");
    for (unsigned i = 0; i < LANGUAGES; i++)
        if (strncmp(verdict, resolved[i], strlen(resolved[i])) == 0)
            return (int)(strtol(verdict + strlen(resolved[i]), NULL, 10) & INT16_MAX);
    return strstr(verdict, ESCALATED_EN) == verdict || strstr(verdict, ESCALATED_KO) == verdict
               ? ONCALL_ESCALATED
               : 0;
}

void credit_tickets_find(struct oncall *oncall)
{
    struct oncall_alert alerts[ALERTS_MAX];
    uint32_t count = oncall_alerts(oncall, alerts, ALERTS_MAX);
    for (uint32_t i = 0; i < count && oncall->ticket_count < TICKETS_MAX; i++)
        if (!alerts[i].pages_people && alerts[i].since_ns < graphs_fault_ns(oncall))
            snprintf(oncall->tickets[oncall->ticket_count++], NAME_BYTES, "%s", alerts[i].name);
}

void oncall_remarks_add(struct oncall *oncall, struct text *to)
{
    if (oncall->own.of[INCIDENT_LOST] > 0)
        text_add(to,
                 CALL_TR(oncall,
                         "A write counts as lost when it is discarded, even if it was acknowledged "
                         "before your first change.\n",
                         "첫 변경 전에 성공 응답을 받은 쓰기도 데이터가 삭제된 시점에 유실로 "
                         "집계합니다.\n"));
    for (uint32_t i = 0; i < oncall->ticket_count; i++)
        text_printf(to,
                    CALL_TR(oncall,
                            "The ticket %s was unrelated: it was already open before the fault.\n",
                            "%s 티켓은 장애 전부터 열려 있었으며, 이번 장애와 관련이 없습니다.\n"),
                    oncall->tickets[i]);
}

/* --- Who did what ----------------------------------------------------------------------------- */

/* Returns whether the typed line mentions the command's target, which is its second word up to a
 * dot. */
static bool has_same_target(const char *typed, const char *command)
{
    char part[NAME_BYTES];
    command += strcspn(command, " ");
    command += strspn(command, " ");
    snprintf(part, sizeof part, "%.*s", (int)strcspn(command, " ."), command);
    return strstr(typed, part) != NULL;
}

/* Returns the first diagnostic command whose output contained this sign, or NULL. */
static const struct said *sign_seen(const struct oncall *oncall, const struct incident_sign *sign)
{
    const struct said *typed = NULL;
    for (const struct said *said = oncall->said; said < oncall->said + oncall->said_count; said++) {
        if (said->kind == ONCALL_TYPED)
            typed = typing_is_word(said->words) || said->changes ? NULL : said;
        if (said->kind != ONCALL_ANSWER || !typed || !strstr(said->words, sign->word))
            continue;
        if (strlen(sign->word) < MIN_SIGN_BYTES ? text_same_key(typed->words, sign->command)
                                                : has_same_target(typed->words, sign->command))
            return typed;
    }
    return NULL;
}

/* Returns the first note that contains one of the author's secret words for the cause, or NULL. */
static const struct said *cause_named(const struct oncall *oncall)
{
    for (const struct said *said = oncall->said; said < oncall->said + oncall->said_count; said++)
        for (uint32_t i = 0; said->kind == ONCALL_NOTE && i < oncall->incident->secret_count; i++)
            if (strstr(said->words, oncall->incident->secrets[i]))
                return said;
    return NULL;
}

static void append_credit_line(const struct oncall *oncall, struct text *to, const char *heading,
                               const struct said *said)
{
    if (!said)
        return;
    text_printf(to, "%s: %s%s", heading, said->who, said->who[0] ? ", " : "");
    oncall_since_add(to, (int64_t)said->at_ns - (int64_t)oncall->paged_ns);
    text_printf(to, ", %s\n", said->words);
}

static void person_add(const struct oncall *oncall, struct text *to, const char *who)
{
    unsigned inspections = 0, changes = 0, notes = 0, right = 0, judged = 0;
    for (const struct said *said = oncall->said; said < oncall->said + oncall->said_count; said++) {
        if (strcmp(said->who, who) != 0 || said->left_out || typing_is_word(said->words))
            continue;
        notes += said->kind == ONCALL_NOTE;
        changes += said->kind == ONCALL_TYPED && said->changes;
        inspections += said->kind == ONCALL_TYPED && !said->changes;
    }
    for (uint32_t i = 0; i < oncall->bets_made; i++)
        if (strcmp(oncall->bets[i].who, who) == 0) {
            judged += oncall->bets[i].outcome != ONCALL_OPEN;
            right += oncall->bets[i].outcome == ONCALL_RIGHT;
        }
    if (!who[0] && !(inspections + changes + notes + judged))
        return;
    text_printf(to,
                CALL_TR(oncall, "%s: inspections %u, changes %u, notes %u",
                        "%s: 조회 %u건, 변경 %u건, 메모 %u건"),
                who[0] ? who : CALL_TR(oncall, "Typed directly", "직접 입력"), inspections, changes,
                notes);
    if (judged)
        text_printf(to, CALL_TR(oncall, ", correct predictions %u of %u", ", 맞힌 예측 %u/%u"),
                    right, judged);
    text_add_char(to, '\n');
}

void oncall_credits_add(struct oncall *oncall, struct text *to)
{
    const struct said *first = NULL;
    if (!retro_is_open(oncall))
        return;
    for (uint32_t i = 0; i < oncall->incident->sign_count; i++) {
        const struct said *seen = sign_seen(oncall, &oncall->incident->signs[i]);
        if (seen && (!first || seen < first))
            first = seen;
    }
    append_credit_line(
        oncall, to,
        CALL_TR(oncall, "First evidence of the cause", "원인의 단서를 처음 확인한 시점"), first);
    append_credit_line(
        oncall, to, CALL_TR(oncall, "First note that named the cause", "원인을 처음 언급한 메모"),
        cause_named(oncall));
    if (!oncall->group.there)
        return;
    for (uint32_t i = 0; i < oncall->group.count; i++)
        person_add(oncall, to, oncall->group.names[i]);
    person_add(oncall, to, "");
}
