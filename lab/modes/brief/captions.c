/* Words the captions of the design screen. A cause is always one that the run has recorded. */
#include "lab/app/view/fact_text.h"
#include "lab/modes/brief/state.h"

#define CAPTION_TEXT_BYTES 1024
#define CAPTION_SLOW_NS    SECOND_NS

/* A chat's failed requests are only handshakes, so its users and messages say more. */
static const char *design_describe_chat(struct frame_context *frame, const struct part *users)
{
    const struct look *snapshot = frame->looks[0];
    const struct system_status *status = &snapshot->status;
    const enum language language = frame->model->language;
    const int64_t connecting = look_number(snapshot, users, "connecting");

    if (status->requests.stranded)
        return caption_describe_stranded(frame, status->requests.stranded);
    if (connecting)
        return frame_context_print(
            frame,
            tr(language, "Users who are trying to connect: %s", "접속을 시도 중인 사용자: %s명"),
            frame_context_count(frame, connecting));
    if (status->response > STATUS_RESPONDING)
        return tr(language, "No message is being delivered.", "메시지가 전달되지 않고 있습니다.");
    if (status->response == STATUS_RESPONDING &&
        status->values[STATUS_LATENCY] > (int64_t)CAPTION_SLOW_NS)
        return tr(language, "Messages are arriving late.", "메시지가 늦게 도착하고 있습니다.");
    if (status->is_underserving)
        return tr(language, "Some messages are late or missing.",
                  "일부 메시지가 늦거나 전달되지 않고 있습니다.");
    if (status->response == STATUS_RESPONDING)
        return caption_describe_health(frame, snapshot, CAPTION_MESSAGES);
    return tr(language, "The chat is quiet.", "오가는 메시지가 없습니다.");
}

static const char *design_describe_system(struct frame_context *frame)
{
    const struct look *snapshot = frame->looks[0];
    if (snapshot->crowd.client && !snapshot->crowd.is_location)
        return design_describe_chat(frame, look_part_id(snapshot, snapshot->crowd.client));

    const char *impact = caption_describe_impact(frame, snapshot, CAPTION_REQUESTS);
    if (!impact)
        return caption_describe_health(frame, snapshot, CAPTION_REQUESTS);
    const char *cause = fact_text_describe_cause(frame, 0).sentence;
    return frame_context_print(frame, "%s %s", impact, cause ? cause : "");
}

static const char *design_describe_hint(struct frame_context *frame)
{
    const struct model *model = frame->model;
    const struct design *design = design_of(model);
    char hint[CAPTION_TEXT_BYTES] = "";
    if (design->brief->levels)
        level_append_hint(&TEXT(hint), model);
    else
        text_add(&TEXT(hint), design_hint(model, design->hint - 1));
    return frame_context_print(frame, UI_YOU("%s") " %s", tr(model->language, "Hint:", "힌트:"),
                               hint);
}

/* `is_on_screen` says whether the frame shows the failing run, whose facts may then be quoted. */
static const char *design_explain_failure(struct frame_context *frame, uint32_t index,
                                          bool is_on_screen)
{
    const struct design *design = design_of(frame->model);
    const struct attempt *attempt = &design->attempt;
    const struct brief_finding *finding = &attempt->findings[index];
    const enum language language = frame->model->language;
    char sentence[CAPTION_TEXT_BYTES] = "";
    struct text text = TEXT(sentence);

    /* The result's own reason may be a level's cause from another run of the same trial. */
    const char *reason = design->brief->requirements[index].failure_text[language];
    if (!design->brief->levels)
        reason = brief_failure_reason(design->brief, &attempt->result, index, language);

    if (finding->cause) {
        brief_cause_add(&text, &attempt->result.runs[attempt->run], finding, language);
    } else if (attempt->run == DESIGN_NO_RUN) {
        brief_finding_add(&text, design->brief, &attempt->result, index, language);
    } else if (reason) {
        text_add(&text, reason);
    } else if (is_on_screen && fact_text_describe_cause(frame, 0).sentence) {
        text_add(&text, fact_text_describe_cause(frame, 0).sentence);
    } else {
        text_printf(&text, tr(language, "The goal \"%s\" failed: ", "\"%s\" 목표 실패: "),
                    design->brief->requirements[index].description[language]);
        brief_measured_cell_add(&text, &design->brief->requirements[index], finding, language);
    }
    return frame_context_print(frame, "%s", sentence);
}

static const char *design_describe_excess(struct frame_context *frame)
{
    const struct design *design = design_of(frame->model);
    char sentence[CAPTION_TEXT_BYTES] = "";
    levels_append_excess(&TEXT(sentence), design->brief, &design->attempt.result,
                         frame->model->language);
    return frame_context_print(frame, "%s", sentence);
}

static const char *design_describe_verdict(struct frame_context *frame)
{
    const struct design *design = design_of(frame->model);
    const struct attempt *attempt = &design->attempt;
    const enum language language = frame->model->language;
    const int failure = attempt_find_failure(design);

    if (failure >= 0)
        return frame_context_print(frame, UI_BAD_BOLD("×") " " UI_STRONG("%s"),
                                   design_explain_failure(frame, (uint32_t)failure, true));
    if (attempt->has_failed)
        return tr(language, UI_STRONG("This trial passes, but another one fails."),
                  UI_STRONG("이 테스트는 통과하지만 다른 테스트가 실패합니다."));
    if (!attempt->result.passed)
        return frame_context_print(frame, UI_BAD_BOLD("×") " " UI_STRONG("%s"),
                                   design_describe_excess(frame));
    return tr(language, UI_GOOD_BOLD("✓ Your design passes."),
              UI_GOOD_BOLD("✓ 설계가 통과했습니다."));
}

/* Returns the sentence below the verdict, or "". */
static const char *design_qualify_verdict(struct frame_context *frame)
{
    const struct design *design = design_of(frame->model);
    const struct attempt *attempt = &design->attempt;
    const enum language language = frame->model->language;
    const uint32_t level = design->brief->trials[attempt->trial].first_level;

    if (design->shows_hint)
        return design_describe_hint(frame);
    if (attempt->result.passed && design->levels.level > 1)
        return tr(language, "It passes every trial so far, including those of earlier levels.",
                  "이전 레벨을 포함해 지금까지의 모든 테스트를 통과합니다.");
    if (level < design->levels.level)
        return frame_context_print(frame,
                                   tr(language,
                                      "This is a goal of level %u, which must still pass.",
                                      "레벨 %u의 목표이며, 지금도 통과해야 합니다."),
                                   level);
    if (!attempt->has_failed)
        return "";

    /* A `miss` text has to suit every design, whereas this cause belongs to the present one. */
    const char *cause = fact_text_describe_cause(frame, 0).sentence;
    if (cause && !design->brief->levels && attempt_find_failure(design) >= 0)
        return cause;
    return design_describe_excess(frame);
}

static const char *design_write_run_caption(struct frame_context *frame)
{
    const struct design *design = design_of(frame->model);
    const struct attempt *attempt = &design->attempt;
    const enum language language = frame->model->language;

    if (attempt->is_revealed && frame->looks[0]->now_ns >= attempt_get_stop_ns(design))
        return frame_context_print(frame, "%s\n%s", design_describe_verdict(frame),
                                   design_qualify_verdict(frame));
    if (attempt->is_decided)
        return frame_context_print(frame, UI_STRONG("%s") "\n%s", design_describe_system(frame),
                                   design->shows_hint ? design_describe_hint(frame) : "");

    uint32_t done = 0;
    for (uint32_t i = 0; i < attempt->result.run_count; i++)
        done += attempt->result.runs[i].done;
    return frame_context_print(frame,
                               tr(language, UI_STRONG("%s") "\nRunning the trials: %u of %u done",
                                  UI_STRONG("%s") "\n테스트 실행 중: %u/%u 완료"),
                               design_describe_system(frame), done, attempt->result.run_count);
}

static const char *design_describe_last_run(struct frame_context *frame)
{
    const struct design *design = design_of(frame->model);
    const enum language language = frame->model->language;
    const int failure = attempt_find_failure(design);
    const char *format =
        tr(language, UI_BAD_BOLD("×") " Last run: %s", UI_BAD_BOLD("×") " 직전 실행: %s");

    if (design->shows_hint)
        return design_describe_hint(frame);
    /* A fault that the user has injected into the design matters more than an earlier trial. */
    if (!design->brief->levels && session_touched(frame->model->session) != TIME_NEVER)
        return design_describe_system(frame);
    if (failure >= 0)
        return frame_context_print(frame, format,
                                   design_explain_failure(frame, (uint32_t)failure, false));
    if (design->attempt.is_decided && design_describe_excess(frame)[0])
        return frame_context_print(frame, format, design_describe_excess(frame));
    return "";
}

const char *design_write_caption(struct frame_context *frame)
{
    const struct design *design = design_of(frame->model);
    const enum language language = frame->model->language;
    if (design->stage == STAGE_RUN)
        return design_write_run_caption(frame);

    const char *goal = design->brief->text[language].asks;
    if (design->brief->levels)
        goal = frame_context_print(frame, tr(language, "Goal: %s", "목표: %s"),
                                   levels_get(design->brief, design->levels.level)->goal[language]);
    return frame_context_print(frame, UI_STRONG("%s") "\n%s", goal,
                               design_describe_last_run(frame));
}
