/* Explains why a change is no fix although it may meet the goals. */
#include "lab/modes/lesson/fix/fix.h"

/* A text may name the row's culprit. */
static const struct words shortcut_formats[SHORTCUTS] = {
    [SHORTCUT_LOAD] = {{"A fix must serve the same load, but this one changes the load of %s.",
                        "해결책은 같은 부하를 처리해야 하는데, %s의 부하를 바꿨습니다."}},
    [SHORTCUT_UNSERVED] =
        {{"A fix must still do the work, but most of the work of %s was not done.",
          "해결책은 원래 작업을 계속 처리해야 하는데, %s의 작업이 대부분 처리되지 않았습니다."}},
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
        {{"A fix must still do the work, but the route %s can now succeed without it.",
          "해결책은 원래 작업을 계속 처리해야 하는데, %s 라우트가 작업 없이도 성공할 수 "
          "있습니다."}},
    [SHORTCUT_HARD_CODED] =
        {{"The route %s picks requests by their number or time, which works only in this run.",
          "%s 라우트가 요청을 번호나 시각으로 골라내므로, 이번 실행에서만 통하는 방법입니다."}},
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
                                     const struct broken_requirement *broken)
{
    const enum language language = model->language;
    const struct annotation *line =
        lesson_annotation(flow_text(model), ANNOTATION_REQUIRE, STEP_VARY, 0, broken->index);
    const struct label limit = fix_value(&broken->limit, language);
    const struct label required = fix_comparison(
        &broken->goal, broken->has_limit ? limit.text : broken->goal.limit, language);

    /* The languages of a lesson that fails `outage check` may differ in their lines. */
    text_printf(out,
                tr(language, "The app must still do its job. %s: " UI_BAD("%s") " (%s).",
                   "앱은 원래 하던 일을 계속해야 합니다. %s: " UI_BAD("%s") " (%s)."),
                line ? line->detail : broken->goal.metric.path,
                fix_value(&broken->found, language).text, required.text);
}

void fix_add_shortcut(struct text *out, const struct model *model, const struct trial *trial)
{
    const enum language language = model->language;
    if (trial->cheat[0])
        text_printf(out,
                    tr(language, "A fix must keep %s, because you cannot simply set that at work.",
                       "%s 조건은 실무에서 설정으로 바꿀 수 없으므로 그대로 두고 해결해야 합니다."),
                    trial->cheat);
    else if (trial->shortcut == SHORTCUT_REQUIREMENT)
        shortcut_add_requirement(out, model, &trial->broken);
    else
        text_printf(out, shortcut_formats[trial->shortcut].in[language], trial->culprit);
}
