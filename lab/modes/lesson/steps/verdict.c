/* Builds the lines of the result card that judge the guesses. */
#include "lab/modes/lesson/steps/verdict.h"

#include <string.h>

#include "lab/modes/lesson/flow/flow.h"
#include "lab/modes/lesson/flow/prose_words.h"

static struct card_line verdict_line(struct frame_context *frame, enum verdict verdict,
                                     const char *text)
{
    const char *name = flow_verdict_name(verdict, frame->model->language);
    bool is_correct = verdict == VERDICT_RIGHT;
    return (struct card_line){text, is_correct ? frame_context_print(frame, "✓ %s", name) : name,
                              is_correct};
}

static const char *miss_sentence(struct frame_context *frame, uint32_t index, int64_t number)
{
    const char *miss = flow_miss(frame->model, index, number);
    char sentence[PROSE_BYTES];
    if (!miss || !miss[0])
        return NULL;
    prose_add_miss(&TEXT(sentence), frame->model, miss);
    return frame_context_print(frame, "%s", sentence);
}

/* The unit of a question about throughput names only what is counted. */
static const char *value_with_unit(struct frame_context *frame, uint32_t index, int64_t number)
{
    const char *value = question_value(frame, index, number);
    return (flow_question_at(frame->model, index)->metric.flags & METRIC_THROUGHPUT) &&
                   !strchr(value, '/')
               ? frame_context_print(frame, tr(frame->model->language, "%s/s", "초당 %s"), value)
               : value;
}

static const char *answer_text(struct frame_context *frame, uint32_t index)
{
    const struct model *model = frame->model;
    const char *answer = value_with_unit(frame, index, flow_of(model)->counted[index].number);
    return answer[0] ? answer : tr(model->language, "none of them", "없음");
}

static const char *answer_sentence(struct frame_context *frame, uint32_t index)
{
    const struct model *model = frame->model;
    const char *answer = answer_text(frame, index);
    if (flow_question_at(model, index)->form == QUESTION_NUMBER)
        return frame_context_print(
            frame, tr(model->language, "The answer is %s.", "실제는 %s입니다."), answer);
    return frame_context_print(frame, tr(model->language, "The answer is \"%s\".", "정답 \"%s\""),
                               answer);
}

/* The sentence does not repeat what a list of choices shows or, in a narrow card, what the large
 * number shows. */
static const char *solo_verdict_sentence(struct frame_context *frame, uint32_t index,
                                         enum verdict verdict, const struct card *card)
{
    const struct model *model = frame->model;
    enum language language = model->language;
    int64_t number = flow_of(model)->guesses[index][0].number;
    int64_t answer = flow_of(model)->counted[index].number;
    const char *guess = value_with_unit(frame, index, number);
    const char *tolerance = question_tolerance(frame, index);
    bool in_list = card->control == CONTROL_LIST && card->user == flow_question_at(model, index);
    bool is_number = flow_question_at(model, index)->form == QUESTION_NUMBER;
    /* The Korean badge before this sentence is already the word for "the answer". */
    if (!is_number && verdict == VERDICT_RIGHT && language == LANGUAGE_KO)
        return answer_text(frame, index);
    if (!is_number && (in_list || verdict == VERDICT_RIGHT))
        return answer_sentence(frame, index);
    if (!is_number) /* Two long choices in one sentence would read as one quotation. */
        return frame_context_print(
            frame,
            tr(language, UI_MUTED("Your guess:") " " UI_TEXT("%s") "\n" UI_MUTED("Answer:") " %s",
               UI_MUTED("내 예측:") " " UI_TEXT("%s") "\n" UI_MUTED("정답:") " %s"),
            guess, answer_text(frame, index));
    if (verdict != VERDICT_RIGHT && model->columns < CANVAS_PHONE_COLUMNS &&
        flow_at_result(model) && index == flow_first_question(model))
        return frame_context_print(frame, tr(language, "You guessed %s.", "예측은 %s입니다."),
                                   guess);
    if (verdict != VERDICT_RIGHT)
        return frame_context_print(
            frame,
            tr(language, "You guessed %s, but the answer is %s.", "예측은 %s, 실제는 %s입니다."),
            guess, value_with_unit(frame, index, answer));
    if (number == answer || !tolerance)
        return frame_context_print(
            frame,
            tr(language, "You guessed %s, which is exactly right.", "예측한 %s 그대로입니다."),
            guess);
    return frame_context_print(
        frame,
        tr(language, "You guessed %s, which is within %s.", "예측은 %s, 오차 %s 이내입니다."),
        guess, tolerance);
}

/* `prefix` distinguishes two questions of the same act. */
static void judge_one_person(struct frame_context *frame, uint32_t index, const char *prefix,
                             struct card *card)
{
    const struct model *model = frame->model;
    const struct guess *guess = &flow_of(model)->guesses[index][0];
    enum verdict verdict = flow_judge(model, index, guess->number);
    const char *miss = miss_sentence(frame, index, guess->number);
    const char *sentence = solo_verdict_sentence(frame, index, verdict, card);
    card_add_line(card,
                  verdict_line(frame, verdict,
                               frame_context_print(frame, "%s" UI_STRONG("%s"), prefix, sentence)));
    card_add_text(card, miss);
}

/* Returns "A", or "A, B and C", for the people in a bit set. */
static const char *names_of(struct frame_context *frame, unsigned person_mask)
{
    const char *names = "";
    for (uint32_t person = 0; person_mask >> person; person++) {
        bool last = person_mask >> person == 1;
        if (person_mask >> person & 1)
            names = frame_context_print(frame, "%s%s%s", names,
                                        !names[0] ? ""
                                        : last    ? tr(frame->model->language, " and ", ", ")
                                                  : ", ",
                                        person_name(frame->model, person));
    }
    return names;
}

static const char *correct_guess_sentence(struct frame_context *frame, uint32_t index,
                                          unsigned person_mask)
{
    const struct model *model = frame->model;
    const struct flow *flow = flow_of(model);
    const char *sentence =
        frame_context_print(frame, UI_STRONG("%s") "%s", names_of(frame, person_mask),
                            tr(model->language, " got it right.", " 님이 맞혔습니다."));
    unsigned switched_mask = 0;
    for (uint32_t person = 0; flow->second[index] && person < flow->people; person++) {
        const struct guess *first = &flow->first[index][person];
        if (person_mask >> person & 1 && first->locked &&
            flow_judge(model, index, first->number) != VERDICT_RIGHT)
            switched_mask |= 1u << person;
    }
    if (!switched_mask)
        return sentence;
    return frame_context_print(frame,
                               tr(model->language,
                                  "%s %s switched to this answer after the discussion.",
                                  "%s %s 님은 토론 뒤에 예측을 바꿨습니다."),
                               sentence, names_of(frame, switched_mask));
}

/* People with the same verdict and the same misconception share a line. The correct guesses come
 * first. */
static void judge_group(struct frame_context *frame, uint32_t index, const char *prefix,
                        struct card *card)
{
    const struct model *model = frame->model;
    const struct flow *flow = flow_of(model);
    const struct guess *guesses = flow->guesses[index];
    unsigned remaining_mask = 0, correct_mask = 0;
    for (uint32_t person = 0; person < flow->people; person++) {
        bool is_right = flow_judge(model, index, guesses[person].number) == VERDICT_RIGHT;
        *(is_right ? &correct_mask : &remaining_mask) |= (unsigned)guesses[person].locked << person;
    }
    if (correct_mask)
        card_add_line(card, verdict_line(frame, VERDICT_RIGHT,
                                         frame_context_print(
                                             frame, "%s%s", prefix,
                                             correct_guess_sentence(frame, index, correct_mask))));
    if (prefix[0] || !correct_mask)
        card_add_text(card, frame_context_print(frame, "%s" UI_STRONG("%s"), prefix,
                                                answer_sentence(frame, index)));
    while (remaining_mask) {
        int64_t number = guesses[__builtin_ctz(remaining_mask)].number;
        enum verdict verdict = flow_judge(model, index, number);
        const char *miss = miss_sentence(frame, index, number);
        unsigned same_mask = 0;
        for (uint32_t person = 0; person < flow->people; person++)
            if (flow_judge(model, index, guesses[person].number) == verdict &&
                flow_miss(model, index, guesses[person].number) == flow_miss(model, index, number))
                same_mask |= remaining_mask & 1u << person;
        remaining_mask &= ~same_mask;
        const char *text =
            frame_context_print(frame, UI_STRONG("%s") "%s%s", names_of(frame, same_mask),
                                miss ? ": " : "", miss ? miss : "");
        card_add_line(card, verdict_line(frame, verdict, text));
    }
}

/* The result does not repeat the questions, so a question about one scenario is labelled with
 * that scenario's name. */
static const char *question_prefix(struct frame_context *frame, uint32_t index)
{
    for (unsigned side = 0; frame->sides > 1 && side < frame->sides; side++)
        if (frame->questions[side].question == flow_question_at(frame->model, index) &&
            frame->model->columns >= CANVAS_PHONE_COLUMNS)
            return frame_context_print(frame, UI_MUTED("%s:") " ", frame->case_names[side]);
    return frame_context_print(frame, UI_MUTED("%s%u") "  ",
                               tr(frame->model->language, "Q", "질문 "), index + 1);
}

const char *verdict_tolerance(struct frame_context *frame, uint32_t index)
{
    const struct model *model = frame->model;
    const struct guess *guess = &flow_of(model)->guesses[index][0];
    const char *tolerance = flow_question_count(model) ? question_tolerance(frame, index) : NULL;
    if (!tolerance ||
        (flow_of(model)->people == 1 &&
         (!guess->locked || flow_judge(model, index, guess->number) == VERDICT_RIGHT)))
        return NULL;
    return frame_context_print(
        frame, tr(model->language, "within %s counts as right", "오차 %s 이내면 정답"), tolerance);
}

uint32_t verdict_count(const struct model *model)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < flow_question_count(model); i++)
        count += flow_asks(model, i);
    return count;
}

void verdict_other_guesses(struct frame_context *frame, uint32_t shown_index, struct card *card)
{
    const struct model *model = frame->model;
    for (uint32_t i = 0; flow_of(model)->people == 1 && i < flow_question_count(model); i++) {
        const struct guess *guess = &flow_of(model)->guesses[i][0];
        const char *quote = flow_question_at(model, i)->form == QUESTION_NUMBER ? "" : "\"";
        if (i != shown_index && flow_asks(model, i) && guess->locked)
            card_add_text(
                card, frame_context_print(
                          frame,
                          tr(model->language,
                             UI_MUTED("Your guess for question %u%s:") " " UI_YOU("%s%s%s"),
                             UI_MUTED("질문 %u%s의 내 예측:") " " UI_YOU("%s%s%s")),
                          i + 1,
                          frame->sides > 1
                              ? frame_context_print(
                                    frame, tr(model->language, " (%s)", "(%s)"),
                                    frame->case_names[flow_side(frame, flow_question_at(model, i))])
                              : "",
                          quote, value_with_unit(frame, i, guess->number), quote));
    }
}

void verdict_lines(struct frame_context *frame, int columns, struct card *card)
{
    const struct model *model = frame->model;
    const struct flow *flow = flow_of(model);
    uint32_t question_count = verdict_count(model);
    for (uint32_t i = 0; i < flow_question_count(model); i++) {
        if (!flow_asks(model, i))
            continue;
        const char *prefix = question_count > 1 ? question_prefix(frame, i) : "";
        if (card->line_count > 0 && flow->people == 1 && model->columns >= CANVAS_PHONE_COLUMNS)
            card_add_text(card, " "); /* A blank row separates two verdicts. */
        if (!flow->counted_known[i]) {
            card_add_text(card, question_text(frame, i, columns));
        } else if (flow->people > 1) {
            judge_group(frame, i, prefix, card);
        } else if (flow->guesses[i][0].locked) {
            judge_one_person(frame, i, prefix, card);
        } else {
            card_add_text(card, frame_context_print(frame, "%s" UI_STRONG("%s"), prefix,
                                                    answer_sentence(frame, i)));
        }
    }
}
