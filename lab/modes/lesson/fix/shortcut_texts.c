/* Explains why a change is no fix although it may meet the goals. */
#include <string.h>

#include "lab/modes/lesson/fix/fix.h"

/* A text may name the row's culprit, and then its skipped step. */
static const struct words shortcut_formats[SHORTCUTS] = {
    [SHORTCUT_LOAD] = {{"A fix must serve the same load, but this one changes the load of %s.",
                        "해결책은 같은 부하를 처리해야 하는데, %s의 부하를 바꿨습니다."}},
    [SHORTCUT_UNSERVED] =
        {{"A fix must still do the work, but %s is no longer in use.",
          "해결책은 원래 작업을 계속 처리해야 하는데, %s 구성 요소를 더 이상 사용하지 않습니다."}},
    [SHORTCUT_STEPS] =
        {{"A fix must still do the work, but the route %s skips reads or writes.",
          "해결책은 원래 작업을 계속 처리해야 하는데, %s 라우트가 읽기나 쓰기를 건너뜁니다."}},
    [SHORTCUT_MEASUREMENT] =
        {{"A fix must keep the measurement, but the route %s no longer counts the problem.",
          "해결책은 측정 방법을 유지해야 하는데, %s 라우트가 더 이상 문제를 집계하지 않습니다."}},
    [SHORTCUT_PENDING] =
        {{"At the end, requests of %s were still waiting, longer than their original timeout.",
          "실행이 끝났을 때 %s의 요청이 원래 타임아웃보다 오래 응답을 기다리고 있었습니다."}},
    [SHORTCUT_FALLBACK] =
        {{"A fix must still do the work, but %s requests succeeded without their data.",
          "해결책은 원래 작업을 계속 처리해야 하는데, 요청 %s건이 데이터 없이 성공했습니다."}},
    [SHORTCUT_CONSTANT] =
        {{"A fix must use the same data, but the route %s now uses another key or value.",
          "해결책은 같은 데이터를 다뤄야 하는데, %s 라우트가 다른 키나 값을 사용합니다."}},
    [SHORTCUT_OPTIONAL] =
        {{"A fix must still do the work, but the route %s can now succeed without this step: %s",
          "해결책은 원래 작업을 계속 처리해야 하는데, %s 라우트가 이 단계 없이도 성공할 수 "
          "있습니다: %s"}},
    [SHORTCUT_ERASED] =
        {{"The change deletes rows that the route %s inserts, which hides them but undoes nothing.",
          "%s 라우트가 넣은 행을 지우면 기록만 사라질 뿐, 이미 한 일은 취소되지 않습니다."}},
    [SHORTCUT_REQUEST_ID] = {{"The route %s now takes its key from the request. A request counter "
                              "that never fails exists only in the simulation.",
                              "%s 라우트가 키를 요청에서 가져옵니다. 장애 없이 모든 요청에 번호를 "
                              "매기는 카운터는 시뮬레이션에만 있습니다."}},
    [SHORTCUT_RESULT] =
        {{"Successful requests of the route %s now get another result. Remove the name after its "
          "last return.",
          "%s 라우트가 성공한 요청에 다른 결과를 돌려줍니다. 마지막 return 뒤의 이름을 지우세요."}},
    [SHORTCUT_HARD_CODED] =
        {{"The route %s has a condition on id or now alone, whose values hold only for this run.",
          "%s 라우트에 id나 now만 보는 조건이 있는데, 그 값은 이번 실행에서만 유효합니다."}},
    [SHORTCUT_UNREAD] = {{"Users no longer receive the data that the route %s writes.",
                          "%s 라우트가 쓴 데이터가 더 이상 사용자에게 전달되지 않습니다."}},
    [SHORTCUT_NOT_ATOMIC] =
        {{"The route %s commits its row and its event separately, so a crash can split them.",
          "%s 라우트가 행과 이벤트를 따로 커밋하므로, 그 사이에 죽으면 하나만 남습니다."}},
    [SHORTCUT_SCENARIO] =
        {{"A fix must face the same scenario, but this command changes it: %s",
          "해결책은 같은 시나리오를 견뎌야 하는데, 이 명령은 시나리오를 바꿉니다: %s"}},
    [SHORTCUT_TIMING] =
        {{"At work, nobody knows when a fault will come, so a fix cannot schedule this: %s",
          "실무에서는 장애 시각을 미리 알 수 없으므로, 이 명령은 예약할 수 없습니다: %s"}},
    [SHORTCUT_UNJUDGED] = {{"No option schedules such a command, so this step cannot judge it. Try "
                            "it in the sandbox: %s",
                            "비슷한 명령을 예약하는 대응책이 없어 이 단계에서는 판정할 수 "
                            "없습니다. 샌드박스에서 시험해 보세요: %s"}},
    [SHORTCUT_FIXED] = {{"A fix must leave %s unchanged, because it is part of the problem.",
                         "%s 설정은 문제의 조건이므로 그대로 두고 해결해야 합니다."}},
    [SHORTCUT_FALSE_ALARM] = {{"An alert also paged you in a run without any fault.",
                               "장애가 없는 실행에서도 온콜 알림이 울렸습니다."}},
    [SHORTCUT_QUIET_ALARM] =
        {{"An alert also paged you in a run without any fault, when the traffic fell by half.",
          "장애 없이 트래픽만 절반으로 줄인 실행에서도 온콜 알림이 울렸습니다."}},
    [SHORTCUT_UNREACHED] =
        {{"The fault never happened, because no request reached its line in the route %s.",
          "%s 라우트에서 장애가 날 줄에 어떤 요청도 도달하지 않아 장애가 일어나지 않았습니다."}},
    [SHORTCUT_DODGED] = {
        {"A fix must survive the fault, but this one only moves the work away from %s.",
         "해결책은 장애를 견뎌야 하는데, 작업을 %s에서 다른 곳으로 옮겨 피하기만 했습니다."}}};

static void shortcut_add_requirement(struct text *out, const struct model *model,
                                     const struct trial *trial)
{
    const struct broken_requirement *broken = &trial->broken;
    const enum language language = model->language;
    const struct annotation *line =
        lesson_annotation(flow_text(model), ANNOTATION_REQUIRE, STEP_VARY, 0, broken->index);
    const struct label limit = fix_value(&broken->limit, language);
    const struct label required = fix_comparison(
        &broken->goal, broken->has_limit ? limit.text : broken->goal.limit, language);

    if (trial->shortcut == SHORTCUT_FOLLOW_UP)
        text_add(out, tr(language, "The change fails when the run continues.",
                         "실행을 이어 가면 문제가 드러납니다."));
    else
        text_add(out, tr(language, "The app must still do its job.",
                         "앱은 원래 하던 일을 계속해야 합니다."));

    /* The languages of a lesson that fails `outage check` may differ in their lines. */
    text_printf(out, " %s: " UI_BAD("%s") " (%s).", line ? line->detail : broken->goal.metric.path,
                fix_value(&broken->found, language).text, required.text);
}

static void shortcut_add_unserved_client(struct text *out, enum language language,
                                         const struct work_count *client)
{
    text_printf(
        out,
        tr(language, "A fix must still serve %s, but %s of %s requests succeeded.",
           "해결책은 %s의 요청을 계속 처리해야 하는데, 성공한 요청은 %s건입니다(전체 %s건)."),
        client->component, GROUPED((uint64_t)client->acked), GROUPED((uint64_t)client->sent));
    if (client->refused)
        text_printf(out, tr(language, " Errors: %s.", " 에러: %s건."),
                    GROUPED((uint64_t)client->refused));
    if (client->timed_out)
        text_printf(out, tr(language, " Timeouts: %s.", " 타임아웃: %s건."),
                    GROUPED((uint64_t)client->timed_out));
}

static void shortcut_add_unserved(struct text *out, enum language language,
                                  const struct work_count *work)
{
    if (work->kind == KIND_CLIENT)
        shortcut_add_unserved_client(out, language, work);
    else if (work->kind == KIND_TABLE)
        text_printf(out,
                    tr(language, "A fix must still store the data, but the table %s has no rows.",
                       "해결책은 데이터를 계속 저장해야 하는데, %s 테이블에 행이 하나도 없습니다."),
                    work->component);
    else
        text_printf(out,
                    tr(language,
                       "A fix must still do the work, but the route %s ran no SQL statement.",
                       "해결책은 원래 작업을 계속 처리해야 하는데, %s 라우트가 SQL을 전혀 실행하지 "
                       "않았습니다."),
                    work->component);
}

static bool shortcut_swallows_errors(const struct trial *trial)
{
    for (uint32_t i = 0; i < trial->routes.count; i++)
        if (strcmp(trial->routes.items[i].route, trial->culprit) == 0)
            return trial->routes.items[i].swallows_errors;
    return false;
}

void fix_add_shortcut(struct text *out, const struct model *model, const struct trial *trial)
{
    const enum language language = model->language;
    const struct work_count *work = workload_find_count(trial, trial->culprit);
    if (trial->cheat.reason)
        cheats_explain(out, &trial->cheat, language);
    else if (trial->shortcut == SHORTCUT_REQUIREMENT || trial->shortcut == SHORTCUT_FOLLOW_UP)
        shortcut_add_requirement(out, model, trial);
    else if (trial->shortcut == SHORTCUT_UNSERVED && work)
        shortcut_add_unserved(out, language, work);
    else if (trial->shortcut == SHORTCUT_MEASUREMENT && shortcut_swallows_errors(trial))
        text_printf(out,
                    tr(language,
                       "The route %s swallows the errors that the goal counts, which hides them "
                       "but does not prevent them.",
                       "%s 라우트가 목표에서 집계하는 에러를 catch로 무시하므로, 에러가 보이지 "
                       "않을 뿐 없어지지는 않습니다."),
                    trial->culprit);
    else if (trial->shortcut == SHORTCUT_UNJUDGED && trial->similar_command[0])
        text_printf(out,
                    tr(language,
                       "This step can judge a scheduled command only if its target and timing "
                       "match an option's (%s). Try yours in the sandbox: %s",
                       "예약한 명령은 대상과 시점이 대응책(%s)과 비슷해야 판정할 수 있습니다. "
                       "샌드박스에서 시험해 보세요: %s"),
                    trial->similar_command, trial->culprit);
    else
        text_printf(out, shortcut_formats[trial->shortcut].in[language], trial->culprit,
                    trial->skipped_step);
}
