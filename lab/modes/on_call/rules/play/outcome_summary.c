/* Writes the retrospective's summary of how the incident ended and who did what. */
#include "lab/modes/on_call/rules/play/fragile.h"
#include "lab/modes/on_call/rules/play/on_call_state.h"
#include "lab/modes/on_call/rules/play/verdict.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define MAX_RANKED_RESPONSES 32
#define MIN_SIGN_BYTES       4 /* A shorter word would appear in many outputs by chance. */

/* --- The three questions ---------------------------------------------------------------------- */

static bool is_question_open(const struct oncall *oncall, uint32_t question)
{
    return question >= oncall->answered_count && !oncall->answers[question][0];
}

const char *oncall_retro_writer(const struct oncall *oncall, uint32_t question)
{
    static const enum oncall_role roles[ONCALL_QUESTIONS] = {ONCALL_OPERATOR, ONCALL_SCRIBE,
                                                             ONCALL_OBSERVER};
    if (question >= ONCALL_QUESTIONS)
        return "";
    return is_question_open(oncall, question) ? oncall_role_person(oncall, roles[question])
                                              : oncall->writers[question];
}

uint32_t oncall_retro_match_question(const struct oncall *oncall, const char *author,
                                     const char **answer)
{
    const char *text = *answer;
    uint32_t number = (uint32_t)(text[0] - '1');
    if (number < ONCALL_QUESTIONS && text[1] && strchr(".):", text[1]) && text[2] == ' ' &&
        is_question_open(oncall, number)) {
        *answer += 3;
        return number;
    }
    for (uint32_t i = 0; i < ONCALL_QUESTIONS; i++)
        if (author[0] && is_question_open(oncall, i) &&
            strcmp(oncall_retro_writer(oncall, i), author) == 0)
            return i;
    for (number = 0; number < ONCALL_QUESTIONS && !is_question_open(oncall, number);)
        number++;
    return number;
}

/* --- The outcome ------------------------------------------------------------------------------ */

int oncall_get_outcome(struct oncall *oncall)
{
    struct oncall_result result;
    oncall_result(oncall, &result);
    if (oncall->escalated)
        return ONCALL_ESCALATED;
    if (result.total.defects)
        return 0;

    const uint64_t spent_ns = oncall->ended_ns - oncall->paged_ns + oncall->undone_ns;
    return (int)(spent_ns / (60 * SECOND_NS) + 1);
}

void oncall_verdict_add(struct oncall *oncall, struct text *to)
{
    struct oncall_response responses[MAX_RANKED_RESPONSES];
    uint32_t count = oncall_list_responses(oncall, responses, MAX_RANKED_RESPONSES), rank = 0;
    while (rank < count && !responses[rank].is_player)
        rank++;
    if (rank == count)
        return;

    const int outcome = oncall_get_outcome(oncall);
    if (outcome == ONCALL_ESCALATED)
        text_add(to, ONCALL_TR(oncall, "Escalated.", "에스컬레이션했습니다."));
    else if (!outcome)
        text_add(to, ONCALL_TR(oncall, "Closed without a full recovery.",
                               "완전히 복구하지 못한 채 종료했습니다."));
    else
        text_printf(to, ONCALL_TR(oncall, "Resolved within %d min.", "해결 완료, 소요 시간 %d분."),
                    outcome);
    text_add(to, ONCALL_TR(oncall, " Your response", ""));
    text_add(to, responses[rank].goals_met
                     ? ONCALL_TR(oncall, " met every goal.", " 목표를 모두 달성했습니다.")
                     : ONCALL_TR(oncall, " missed a goal.", " 목표를 일부 달성하지 못했습니다."));
    if (oncall->used_undo)
        text_add(
            to,
            ONCALL_TR(
                oncall,
                " You used undo, so the losses omit what you took back, but your time includes it.",
                " undo로 되돌린 구간은 피해에서는 빠지지만 소요 시간에는 포함됩니다."));
    assessment_append_remarks(oncall, to, &responses[rank]);
    if (oncall->comparison_done)
        assessment_append_comparison(oncall, to, &responses[rank], responses, count);
    fragile_append_remarks(to, oncall->fragile_remarks & fragile_find(oncall_world(oncall)),
                           oncall->options.language);
}

void record_unrelated_tickets(struct oncall *oncall)
{
    struct oncall_alert alerts[ALERTS_MAX];
    uint32_t count = oncall_alerts(oncall, alerts, ALERTS_MAX);
    for (uint32_t i = 0; i < count && oncall->ticket_count < TICKETS_MAX; i++)
        if (!alerts[i].is_paging && alerts[i].since_ns < graphs_fault_ns(oncall))
            snprintf(oncall->tickets[oncall->ticket_count++], NAME_BYTES, "%s", alerts[i].name);
}

void oncall_remarks_add(struct oncall *oncall, struct text *to)
{
    text_printf(
        to,
        ONCALL_TR(
            oncall,
            "The table includes each investigation, which takes %s s in the alternatives.\n",
            "각 대응의 수치에는 원인을 찾는 동안의 피해가 포함됩니다. 비교용 대응은 알림 %s초 뒤에 "
            "시작합니다.\n"),
        GROUPED(oncall->incident->investigation_ns / SECOND_NS));
    if (oncall->trial &&
        oncall->paged_ns + comparison_alternatives_ns(oncall) < oncall->compared_until_ns)
        text_printf(
            to,
            ONCALL_TR(oncall,
                      "Alternatives that do not recover are counted for the first %s s only.\n",
                      "복구에 실패한 비교용 대응은 처음 %s초까지만 집계했습니다.\n"),
            GROUPED(comparison_alternatives_ns(oncall) / SECOND_NS));
    if (oncall->player_losses.totals[INCIDENT_LOST] > 0)
        text_add(to, ONCALL_TR(
                         oncall,
                         "A write counts as lost when it is discarded, even if it was acknowledged "
                         "before your first change.\n",
                         "첫 변경 전에 성공 응답을 받은 쓰기도 데이터가 삭제된 시점에 유실로 "
                         "집계합니다.\n"));
    for (uint32_t i = 0; i < oncall->ticket_count; i++)
        text_printf(
            to,
            ONCALL_TR(oncall,
                      "The ticket %s was unrelated: it was already open before the fault.\n",
                      "%s 티켓은 장애 전부터 열려 있었으며, 이번 장애와 관련이 없습니다.\n"),
            oncall->tickets[i]);
}

/* --- Who did what ----------------------------------------------------------------------------- */

/* Returns whether the typed line mentions the command's target, which is its second word up to a
 * dot. */
static bool has_same_target(const char *typed, const char *command)
{
    char target[NAME_BYTES];
    command += strcspn(command, " ");
    command += strspn(command, " ");
    snprintf(target, sizeof target, "%.*s", (int)strcspn(command, " ."), command);
    return strstr(typed, target) != NULL;
}

/* Returns the first diagnostic command whose output contained this sign, or NULL. */
static const struct transcript_entry *find_first_evidence(const struct oncall *oncall,
                                                          const struct incident_sign *sign)
{
    const struct transcript_entry *typed = NULL;
    for (const struct transcript_entry *entry = oncall->transcript;
         entry < oncall->transcript + oncall->transcript_count; entry++) {
        if (entry->kind == ONCALL_TYPED)
            typed = entry->is_builtin || entry->is_change ? NULL : entry;
        if (entry->kind != ONCALL_OUTPUT || !typed || !strstr(entry->text, sign->word))
            continue;
        if (strlen(sign->word) < MIN_SIGN_BYTES ? text_same_key(typed->text, sign->command)
                                                : has_same_target(typed->text, sign->command))
            return typed;
    }
    return NULL;
}

/* Returns the first note that contains one of the author's secret words for the cause, or NULL. */
static const struct transcript_entry *find_note_naming_cause(const struct oncall *oncall)
{
    for (const struct transcript_entry *entry = oncall->transcript;
         entry < oncall->transcript + oncall->transcript_count; entry++)
        for (uint32_t i = 0; entry->kind == ONCALL_NOTE && i < oncall->incident->secret_count; i++)
            if (strstr(entry->text, oncall->incident->secrets[i]))
                return entry;
    return NULL;
}

static void append_credit_line(const struct oncall *oncall, struct text *to, const char *heading,
                               const struct transcript_entry *entry)
{
    if (!entry)
        return;
    text_printf(to, "%s: %s%s", heading, entry->author, entry->author[0] ? ", " : "");
    oncall_relative_time_add(to, (int64_t)entry->at_ns - (int64_t)oncall->paged_ns);
    text_printf(to, ", %s\n", entry->text);
}

static void append_person_summary(const struct oncall *oncall, struct text *to, const char *author)
{
    unsigned inspections = 0, changes = 0, notes = 0, correct = 0, evaluated = 0;
    for (const struct transcript_entry *entry = oncall->transcript;
         entry < oncall->transcript + oncall->transcript_count; entry++) {
        if (strcmp(entry->author, author) != 0 || entry->canceled || entry->is_builtin)
            continue;
        notes += entry->kind == ONCALL_NOTE;
        changes += entry->kind == ONCALL_TYPED && entry->is_change;
        inspections += entry->kind == ONCALL_TYPED && !entry->is_change;
    }
    for (uint32_t i = 0; i < oncall->first_open_prediction; i++)
        if (strcmp(oncall->predictions[i].author, author) == 0) {
            evaluated += oncall->predictions[i].outcome != ONCALL_OPEN;
            correct += oncall->predictions[i].outcome == ONCALL_CORRECT;
        }
    if (!author[0] && !(inspections + changes + notes + evaluated))
        return;
    text_printf(to,
                ONCALL_TR(oncall, "%s: inspections %u, changes %u, notes %u",
                          "%s: 조회 %u건, 변경 %u건, 메모 %u건"),
                author[0] ? author : ONCALL_TR(oncall, "Typed directly", "직접 입력"), inspections,
                changes, notes);
    if (evaluated)
        text_printf(to, ONCALL_TR(oncall, ", correct predictions %u of %u", ", 맞힌 예측 %u/%u"),
                    correct, evaluated);
    text_add_char(to, '\n');
}

void oncall_credits_add(struct oncall *oncall, struct text *to)
{
    const struct transcript_entry *first = NULL;
    if (!retro_is_revealed(oncall))
        return;
    for (uint32_t i = 0; i < oncall->incident->sign_count; i++) {
        const struct transcript_entry *evidence =
            find_first_evidence(oncall, &oncall->incident->signs[i]);
        if (evidence && (!first || evidence < first))
            first = evidence;
    }
    append_credit_line(
        oncall, to,
        ONCALL_TR(oncall, "First evidence of the cause", "원인의 단서를 처음 확인한 시점"), first);
    append_credit_line(
        oncall, to, ONCALL_TR(oncall, "First note that named the cause", "원인을 처음 언급한 메모"),
        find_note_naming_cause(oncall));
    if (!oncall->group.is_active)
        return;
    for (uint32_t i = 0; i < oncall->group.count; i++)
        append_person_summary(oncall, to, oncall->group.names[i]);
    append_person_summary(oncall, to, "");
}
