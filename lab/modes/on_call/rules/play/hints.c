/* Chooses a colleague's hint from the state of the system at the time of the reply. */
#include "lab/judge/condition.h"
#include "lab/modes/on_call/rules/play/on_call_state.h"

#include <string.h>

#include "sim/engine/minmax.h"

/* The colleague is already at the keyboard after the first hint. */
#define HINT_FOLLOW_UP_NS (10 * SECOND_NS)
/* If a complete response has not cleared the alert after this time, another is suggested. */
#define HINT_RECOVERY_NS (180 * SECOND_NS)

/* Returns the next question in the session's language, or in the other language if this text has
 * fewer questions. */
static const char *hints_next_question(const struct oncall *oncall)
{
    const enum language language = oncall->options.language;
    const uint32_t index = oncall->hints.questions;
    if (index >= INCIDENT_HINT_COUNT)
        return NULL;
    const char *question = oncall->incident->hints[language][index];
    return question ? question : oncall->incident->hints[!language][index];
}

static bool hints_is_recovery_overdue(struct oncall *oncall)
{
    uint64_t changed_ns = oncall->changed_ns;
    for (uint32_t i = 0; i < oncall->transcript_count; i++)
        if (oncall->transcript[i].took_effect && oncall->transcript[i].at_ns > changed_ns)
            changed_ns = oncall->transcript[i].at_ns;
    return !oncall->pending_count && !oncall_alerts_cleared(oncall) &&
           oncall_now(oncall) > changed_ns + HINT_RECOVERY_NS;
}

/* Returns the correct response with which the player has come furthest, or NULL if the author has
 * named none. */
static const struct incident_mitigation *hints_choose_response(struct oncall *oncall,
                                                               struct repair_progress *best)
{
    const struct incident *incident = oncall->incident;
    const struct incident_mitigation *chosen = NULL;
    unsigned best_score = 0;
    for (uint32_t i = 0; i < incident->mitigation_count && i < HINT_RESPONSES_MAX; i++) {
        struct repair_progress progress;
        if (!incident->mitigations[i].is_correct ||
            incident->mitigations[i].step_count > HINT_STEPS_MAX)
            continue;
        repair_measure(oncall, i, &progress);
        /* Real commands decide a tie, unless the author's order may prefer a lasting repair. */
        unsigned score = 2 * (progress.started + 1);
        score += !incident->lasting_goal_count && !progress.has_lab_command;
        if (progress.started && !progress.commands[0])
            score = hints_is_recovery_overdue(oncall) ? 0 : UINT32_MAX;
        if (progress.started) /* The questions lead to what the player has already found. */
            oncall->hints.questions = INCIDENT_HINT_COUNT;
        if (chosen && score <= best_score)
            continue;
        chosen = &incident->mitigations[i];
        best_score = score;
        *best = progress;
    }
    return chosen;
}

static bool hints_is_recovered(struct oncall *oncall)
{
    for (uint32_t i = 0; i < oncall->incident->goal_count; i++) {
        const char *condition = oncall->incident->goals[i].condition;
        if (condition && !judge_check(oncall->session, condition).holds)
            return false;
    }
    return oncall_alerts_cleared(oncall) || (oncall->change_count && !graphs_find_abnormal(oncall));
}

static bool hints_is_stopped_by_response(const struct incident *incident, const char *name)
{
    for (uint32_t i = 0; i < incident->mitigation_count; i++)
        for (uint32_t k = 0; k < incident->mitigations[i].step_count; k++) {
            const struct command *command = &incident->mitigations[i].steps[k].command;
            if (incident->mitigations[i].is_correct && repair_is_stop(command) &&
                strcmp(command_word(command, 1), name) == 0)
                return true;
        }
    return false;
}

/* The author's responses assume that the player has not switched anything else off. */
static void hints_add_stopped(struct oncall *oncall, struct text *to)
{
    for (uint32_t i = 0; i < oncall->map.component_count; i++) {
        const struct component *process =
            component_at(oncall_world(oncall), oncall->map.components[i]);
        if ((oncall->hints.stopped >> i & 1) && process->kind != KIND_NONE && !process->up &&
            !hints_is_stopped_by_response(oncall->incident, process->name))
            text_printf(
                to,
                ONCALL_TR(oncall,
                          "\nYou stopped %s. If it is needed, run `ssh %s systemctl start %s`.",
                          "\n%s 프로세스를 중지한 상태입니다. 필요하면 `ssh %s systemctl start %s` "
                          "명령을 "
                          "실행하세요."),
                process->name, process->name, process->name);
    }
}

static void hints_add_repair(struct oncall *oncall, struct text *to,
                             const struct incident_mitigation *response,
                             const struct repair_progress *progress)
{
    const char *description = response->description[oncall->options.language];
    const struct parameter *setting = progress->started ? progress->setting : NULL;
    if (setting && !oncall->hints.has_named_repair) {
        text_printf(to,
                    ONCALL_TR(oncall,
                              "That is not enough yet. On %s, look at `%s`: %s. The next hint "
                              "gives the command.",
                              "아직 충분하지 않습니다. %s의 `%s` 설정을 확인하세요: %s. 다음 "
                              "힌트에서 명령을 알려 드립니다."),
                    component_at(oncall_world(oncall), progress->component)->name, setting->name,
                    ONCALL_TR(oncall, setting->en, setting->ko));
    } else {
        if (description && !setting)
            text_printf(to, ONCALL_TR(oncall, "The plan: %s. ", "대응 방법: %s. "), description);
        text_add(to, progress->started
                         ? ONCALL_TR(oncall, "You still need to run:", "남은 명령을 실행하세요:")
                         : ONCALL_TR(oncall, "Run:", "다음 명령을 실행하세요:"));
        text_add(to, progress->commands);
    }
    oncall->hints.has_named_repair = true;
}

static void hints_show(struct oncall *oncall)
{
    char hint[4 * LINE_MAX_BYTES];
    struct text text = TEXT_CLEARED(hint);
    struct repair_progress progress = {0};
    const struct incident_mitigation *response = hints_choose_response(oncall, &progress);
    if (!oncall->options.clock_waits) /* A screen labels its hints itself. */
        text_add(&text, ONCALL_TR(oncall, "Colleague: ", "동료: "));
    if (hints_is_recovered(oncall) && !(progress.started && progress.has_follow_up)) {
        text_add(&text,
                 ONCALL_TR(oncall,
                           "If the graphs stay normal and the alert has cleared, type `resolve`.",
                           "그래프가 정상이고 알림이 해제됐다면 `resolve`를 입력하세요."));
    } else if (hints_next_question(oncall)) {
        text_add(&text, hints_next_question(oncall));
        oncall->hints.questions++;
    } else if (!response) {
        text_add(&text, ONCALL_TR(oncall, "There are no more hints.", "힌트가 더 없습니다."));
    } else if (progress.commands[0]) {
        hints_add_repair(oncall, &text, response, &progress);
    } else {
        text_add(&text,
                 ONCALL_TR(oncall,
                           "I would change nothing else. Type `wait` until the alert clears.",
                           "더 변경할 것은 없습니다. 알림이 해제될 때까지 `wait`로 기다리세요."));
    }
    hints_add_stopped(oncall, &text);
    transcript_add(oncall, ONCALL_HINT, hint);
    oncall->hint_count++;
    oncall->should_end_wait = true;
}

void hints_request(struct oncall *oncall)
{
    const uint64_t delay_ns = oncall->hint_count ? HINT_FOLLOW_UP_NS : HINT_DELAY_NS;
    if (oncall->options.clock_waits) {
        hints_show(oncall);
        return;
    }
    if (oncall->hint_ns != TIME_NEVER) {
        transcript_add(oncall, ONCALL_STATUS,
                       ONCALL_TR(oncall, "Your colleague has not replied yet.",
                                 "동료가 아직 확인하고 있습니다."));
        return;
    }
    oncall->hint_ns = oncall_now(oncall) + delay_ns;
    transcript_printf(
        oncall, ONCALL_STATUS,
        ONCALL_TR(
            oncall, "You messaged a colleague, who will reply in %u s. `wait` skips ahead.",
            "동료에게 문의했습니다. %u초 뒤에 답이 옵니다. `wait`로 시간을 건너뛸 수 있습니다."),
        (unsigned)(delay_ns / SECOND_NS));
}

static uint64_t hints_offer_ns(const struct oncall *oncall)
{
    bool is_stuck = oncall->stage == ONCALL_WORKING && !oncall->hint_offered &&
                    oncall->change_count == 0 && oncall->acknowledged_ns != TIME_NEVER;
    return is_stuck ? oncall->acknowledged_ns + STUCK_NS : TIME_NEVER;
}

uint64_t hints_next_ns(const struct oncall *oncall)
{
    return min_u64(oncall->hint_ns, hints_offer_ns(oncall));
}

void hints_deliver_due(struct oncall *oncall)
{
    if (oncall_now(oncall) >= oncall->hint_ns) {
        oncall->hint_ns = TIME_NEVER;
        if (oncall->stage != ONCALL_RESOLVED)
            hints_show(oncall);
    }
    if (oncall_now(oncall) < hints_offer_ns(oncall))
        return;
    oncall->hint_offered = true;
    if (oncall->hint_count == 0)
        transcript_add(
            oncall, ONCALL_STATUS,
            ONCALL_TR(
                oncall,
                "You have not changed anything in four minutes. Type `hint` to ask a colleague.",
                "4분 동안 변경한 것이 없습니다. 막혔다면 `hint`로 동료에게 물어보세요."));
}
