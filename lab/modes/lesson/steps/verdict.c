/* Gives a lesson's guesses to the shared result line. See verdict.h. */
#include "lab/modes/lesson/steps/verdict.h"

#include <string.h>

#include "lab/app/view/question_box.h"
#include "lab/modes/lesson/flow/flow.h"
#include "lab/modes/lesson/flow/prose_words.h"
#include "lab/modes/lesson/steps/question.h"

static bool verdict_is_known(const struct model *model, uint32_t index)
{
    return flow_of(model)->ended && flow_of(model)->counted_known[index];
}

static const char *verdict_get_feedback(struct frame_context *frame, uint32_t index, int64_t number)
{
    const char *miss = flow_miss(frame->model, index, number);
    char sentence[PROSE_BYTES];
    if (!miss || !miss[0])
        return NULL;

    prose_format(&TEXT(sentence), frame->model, miss);
    return frame_context_print(frame, "%s", sentence);
}

/* The unit of a question about throughput names only what is counted. */
static const char *verdict_format_value(struct frame_context *frame, uint32_t index, int64_t number)
{
    const enum language language = frame->model->language;
    const struct question *question = flow_question_at(frame->model, index);
    const char *value = question_value(frame, index, number);
    if (!value[0])
        return tr(language, "none of them", "없음");
    if ((question->metric.flags & METRIC_THROUGHPUT) && !strchr(value, '/'))
        return frame_context_print(frame, tr(language, "%s/s", "초당 %s"), value);
    return value;
}

static const char *verdict_format_answer(struct frame_context *frame, uint32_t index,
                                         bool has_guess)
{
    const int64_t number = flow_of(frame->model)->counted[index].number;
    const char *answer = verdict_format_value(frame, index, number);
    const char *tolerance = question_tolerance(frame, index);
    const struct question *question = flow_question_at(frame->model, index);
    /* Watch does not repeat the question, so the author's label says what was measured. */
    if (question->form == QUESTION_NUMBER && question->label)
        answer = question_label_count(frame, number, question->label);

    /* A percentage of zero allows no deviation. */
    if (!has_guess || !tolerance || !number)
        return answer;
    return frame_context_print(frame,
                               tr(frame->model->language, "%s " UI_MUTED("(tolerance %s)"),
                                  "%s " UI_MUTED("(허용 오차 %s)")),
                               answer, tolerance);
}

/* --- One learner ------------------------------------------------------------------------------ */

static void verdict_append_solo(struct text *to, struct frame_context *frame, uint32_t index)
{
    const struct model *model = frame->model;
    const struct guess *guess = &flow_of(model)->guesses[index][0];
    struct guess_result result = {.verdict = GUESS_SKIPPED};
    if (guess->locked)
        result = (struct guess_result){GUESS_PENDING,
                                       .guess = verdict_format_value(frame, index, guess->number)};

    if (verdict_is_known(model, index)) {
        if (!guess->locked || guess->number != flow_of(model)->counted[index].number)
            result.answer = verdict_format_answer(frame, index, guess->locked);
        if (guess->locked && flow_judge(model, index, guess->number) == VERDICT_RIGHT) {
            result.verdict = GUESS_RIGHT;
        } else if (guess->locked) {
            result.verdict = GUESS_WRONG;
            result.feedback = verdict_get_feedback(frame, index, guess->number);
        }
    }
    guess_result_append(to, model, &result);
}

/* --- A group ---------------------------------------------------------------------------------- */

/* Returns "A, B" for the people in a bit set. */
static const char *verdict_list_names(struct frame_context *frame, unsigned people)
{
    const char *names = "";
    for (uint32_t person = 0; people >> person; person++)
        if (people >> person & 1)
            names = frame_context_print(frame, "%s%s%s", names, names[0] ? ", " : "",
                                        person_name(frame->model, person));
    return names;
}

/* Appends "A, B: 100 orders   C: 120 orders", in which equal guesses appear once. */
static void verdict_append_guesses(struct text *to, struct frame_context *frame, uint32_t index,
                                   unsigned people)
{
    const struct guess *guesses = flow_of(frame->model)->guesses[index];
    for (const char *gap = ""; people; gap = "   ") {
        const int64_t number = guesses[__builtin_ctz(people)].number;
        unsigned equal = 0;
        for (uint32_t person = 0; people >> person; person++)
            if (guesses[person].number == number)
                equal |= people & 1U << person;
        people &= ~equal;

        text_printf(to, "%s" UI_YOU("%s:") " %s", gap, verdict_list_names(frame, equal),
                    verdict_format_value(frame, index, number));
    }
}

static void verdict_append_switches(struct text *to, struct frame_context *frame, uint32_t index,
                                    unsigned right)
{
    const struct model *model = frame->model;
    const struct flow *flow = flow_of(model);
    unsigned switched = 0;
    for (uint32_t person = 0; flow->second[index] && person < flow->people; person++) {
        const struct guess *first = &flow->first[index][person];
        if (first->locked && flow_judge(model, index, first->number) != VERDICT_RIGHT)
            switched |= right & 1U << person;
    }

    if (switched)
        text_printf(to,
                    tr(model->language, "   " UI_MUTED("%s switched after the discussion."),
                       "   " UI_MUTED("%s 님은 토론 뒤에 바꿨습니다.")),
                    verdict_list_names(frame, switched));
}

/* People with the same misconception share a line and its feedback. */
static void verdict_append_misses(struct text *to, struct frame_context *frame, uint32_t index,
                                  unsigned wrong)
{
    const struct model *model = frame->model;
    const struct guess *guesses = flow_of(model)->guesses[index];
    while (wrong) {
        const int64_t number = guesses[__builtin_ctz(wrong)].number;
        const char *feedback = verdict_get_feedback(frame, index, number);
        unsigned same = 0;
        for (uint32_t person = 0; wrong >> person; person++)
            if (flow_miss(model, index, guesses[person].number) == flow_miss(model, index, number))
                same |= wrong & 1U << person;
        wrong &= ~same;

        text_add(to, "\n" UI_WARN("×") " ");
        verdict_append_guesses(to, frame, index, same);
        if (feedback)
            text_printf(to, "\n%s", feedback);
    }
}

static void verdict_append_group(struct text *to, struct frame_context *frame, uint32_t index)
{
    const struct model *model = frame->model;
    const struct flow *flow = flow_of(model);
    unsigned guessed = 0, right = 0;
    for (uint32_t person = 0; person < flow->people; person++) {
        const struct guess *guess = &flow->guesses[index][person];
        guessed |= (unsigned)guess->locked << person;
        if (guess->locked && flow_judge(model, index, guess->number) == VERDICT_RIGHT)
            right |= 1U << person;
    }
    if (!verdict_is_known(model, index)) {
        verdict_append_guesses(to, frame, index, guessed);
        return;
    }

    guess_result_append(to, model,
                        &(struct guess_result){
                            GUESS_SKIPPED, .answer = verdict_format_answer(frame, index, guessed)});
    if (right) {
        text_add(to, "\n" UI_GOOD("✓") " ");
        verdict_append_guesses(to, frame, index, right);
        verdict_append_switches(to, frame, index, right);
    }
    verdict_append_misses(to, frame, index, guessed & ~right);
}

/* --- The questions of an act ------------------------------------------------------------------ */

/* Watch does not repeat the questions, so one about a single case is labelled with that case. */
static const char *verdict_label_question(struct frame_context *frame, uint32_t index)
{
    for (unsigned side = 0; frame->sides > 1 && side < frame->sides; side++)
        if (frame->questions[side].question == flow_question_at(frame->model, index))
            return frame->case_names[side];
    return frame_context_print(frame, tr(frame->model->language, "Question %u", "질문 %u"),
                               index + 1);
}

void verdict_append(struct text *to, struct frame_context *frame)
{
    const struct model *model = frame->model;
    uint32_t asked_count = 0;
    for (uint32_t i = 0; i < flow_question_count(model); i++)
        asked_count += flow_asks(model, i);

    const char *separator = "";
    for (uint32_t i = 0; i < flow_question_count(model); i++) {
        char lines[4 * PROSE_BYTES] = "";
        if (flow_asks(model, i) && flow_of(model)->people > 1)
            verdict_append_group(&TEXT(lines), frame, i);
        else if (flow_asks(model, i))
            verdict_append_solo(&TEXT(lines), frame, i);
        if (!lines[0])
            continue;

        text_add(to, separator);
        if (asked_count > 1)
            text_printf(to, UI_MUTED("%s") "  ", verdict_label_question(frame, i));
        text_add(to, lines);
        separator = "\n";
    }
}
