/* Each guess with the thought behind it, beside what was counted. */
#include "lab/screens/lesson/steps/beliefs.h"

#include "lab/app/figures.h"
#include "lab/course/lesson/run.h"
#include "lab/screens/lesson/flow/flow.h"
#include "lab/screens/lesson/steps/guesses.h"
#include "lab/screens/lesson/words.h"

#define AROUND_COLUMNS 18 /* margins, the name and gaps, in a row with a guess and its thought */
#define ROW_COLUMNS    110

/* "39,370 orders   of 100,217 that got OK"; where it is part of nothing, what it is. */
static const char *counted_words(struct stage *stage, uint32_t at)
{
    static const struct words *const words[] = {
        [WHOLE_ACKED] = WORD_OF_ACKED, [WHOLE_SENT] = WORD_OF_SENT};
    const struct model *model = stage->model;
    const struct question *question = &flow_text(model)->questions[at];
    const struct whole *whole = &ended_of(model)->wholes[at];
    const char *amount = guess_words(stage, question, flow_of(model)->counted[at].number);
    const char *metric = metric_words(model, question->answer);
    if (question->form != QUESTION_NUMBER)
        return amount;
    if (whole->what == WHOLE_NONE)
        return stage_print(stage, "%s   (%.*s)", amount, metric_words_short(metric), metric);
    return stage_print(stage, stage_say(stage, words[whole->what]), amount,
                       stage_count(stage, whole->number));
}

/* A thought that two people had is said once. */
static const char *belief_words(const struct model *model, uint32_t at, uint32_t person)
{
    const struct belief *belief = flow_belief(model, at, person);
    for (uint32_t i = 0; belief && i < person; i++)
        if (flow_belief(model, at, i) == belief)
            return NULL;
    return belief ? belief->words : NULL;
}

/* "found cache; missed lb; marked redis-1 too" */
static const char *marks_words(struct stage *stage, uint32_t at, uint32_t person)
{
    const struct flow *flow = flow_of(stage->model);
    const char *names[LESSON_MARKS], *all = "";
    unsigned count = flow_marks(stage->model, at, names);
    int64_t counted = flow->counted[at].number, marked = flow->guesses[at][person].number;
    const int64_t bits[] = {counted & marked, counted & ~marked, marked & ~counted};
    const char *const formats[] = {tr(stage->model->language, "found %s", "맞힘: %s"),
                                   tr(stage->model->language, "missed %s", "놓침: %s"),
                                   tr(stage->model->language, "also marked %s", "더 표시함: %s")};
    for (int i = 0; i < 3; i++) {
        char words[LINE_BYTES];
        struct text text = TEXT(words);
        text_clear(&text);
        lesson_marks_add(&text, names, count, bits[i]);
        if (bits[i])
            all = stage_print(stage, "%s%s%s", all, all[0] ? "; " : "",
                              stage_print(stage, formats[i], words));
    }
    return all;
}

static void put_guess(struct stage *stage, struct prose *prose, uint32_t at, uint32_t person)
{
    const struct model *model = stage->model;
    const struct question *question = &flow_text(model)->questions[at];
    const char *belief = belief_words(model, at, person);
    bool map = question->form == QUESTION_MAP;
    if (!belief && !map && at == stage->now.at) /* it stands beside the number */
        return;
    const char *guess =
        map ? marks_words(stage, at, person)
            : guess_words(stage, question, flow_of(model)->guesses[at][person].number);
    int room = (model->columns < ROW_COLUMNS ? model->columns : ROW_COLUMNS) - AROUND_COLUMNS;
    bool beside = belief && canvas_width(guess) + canvas_width(belief) <= room;
    const char *words = stage_print(stage, "\x01%s\x02   %s", guess, beside ? belief : "");
    prose_put(prose, (struct paragraph){{person_name(model, person), STYLE_GUESS},
                                        {words, STYLE_PLAIN},
                                        .close = true});
    if (!beside)
        prose_put(prose,
                  (struct paragraph){{"", STYLE_PLAIN}, {belief, STYLE_PLAIN}, .close = true});
}

/* "A 40,000 -> 0 (toward the count), B as before" */
static const char *second_words(struct stage *stage, uint32_t at)
{
    const struct model *model = stage->model;
    const char *all = "";
    for (uint32_t i = 0; i < flow_of(model)->people; i++) {
        const struct guess *first = &flow_of(model)->first[at][i],
                           *second = &flow_of(model)->guesses[at][i];
        const char *words = stage_say(stage, WORD_AS_BEFORE);
        bool toward = flow_toward(model, at, i);
        if (first->number != second->number)
            words = stage_print(stage, "%s -> %s%s%s", guess_said(stage, at, first),
                                guess_said(stage, at, second), toward ? " " : "",
                                toward ? stage_say(stage, WORD_TOWARD_COUNT) : "");
        all = stage_print(stage, "%s%s%s %s", all, i ? ", " : "", person_name(model, i), words);
    }
    return stage_print(stage, "%s %s", stage_say(stage, WORD_SECOND_SO), all);
}

static void put_question(struct stage *stage, struct prose *prose, uint32_t at)
{
    const struct model *model = stage->model;
    const struct question *question = &flow_text(model)->questions[at];
    const struct value *tried = flow_tried(model, at);
    if (at != stage->now.at) /* that one stands above the number */
        prose_put(prose, (struct paragraph){.text.words = question->words});
    bool shown = question->form == QUESTION_MAP || /* with the number, in words */
                 (question->form == QUESTION_CHOICE && at == stage->now.at);
    if (flow_of(model)->counted_known[at] && !shown)
        prose_put_note(prose, stage_say(stage, WORD_COUNTED), counted_words(stage, at),
                       STYLE_STRONG);
    for (uint32_t i = 0; i < flow_of(model)->people; i++)
        if (flow_of(model)->guesses[at][i].locked)
            put_guess(stage, prose, at, i);
    if (tried)
        prose_put_note(
            prose, stage_say(stage, WORD_TRIED),
            stage_print(
                stage, tr(stage->model->language, "%s, with your %s", "%s, 직접 바꾼 것: %s"),
                guess_words(stage, question, tried->number), flow_of(model)->tried_run.with),
            STYLE_MOVES);
    if (flow_of(model)->second[at])
        prose_put_note(prose, NULL, second_words(stage, at), STYLE_PLAIN);
}

void beliefs_put(struct stage *stage, struct prose *prose)
{
    const struct model *model = stage->model;
    for (uint32_t i = 0; i < flow_text(model)->question_count && i < QUESTIONS_MAX; i++)
        if (flow_asks(model, i))
            put_question(stage, prose, i);
    int first = prose->count;
    if (!meeting_of(model)->on && flow_of(model)->saw[0])
        prose_put_note(prose, tr(stage->model->language, "you wrote", "내가 쓴 것"),
                       flow_of(model)->saw, STYLE_PLAIN);
    for (uint32_t i = 0; meeting_of(model)->on && i < meeting_of(model)->people; i++)
        if (meeting_of(model)->sentences[i][0])
            prose_put_note(prose,
                           stage_print(stage, tr(stage->model->language, "%s wrote", "%s 님의 말"),
                                       person_name(model, i)),
                           meeting_of(model)->sentences[i], STYLE_PLAIN);
    if (first < prose->count)
        prose->rows[first].close = false;
}

const char *beliefs_nearest(struct stage *stage)
{
    const struct model *model = stage->model;
    const struct question *question = stage->now.question;
    uint32_t at = stage->now.at;
    int nearest = question ? flow_nearest(model, at) : -1;
    if (nearest < 0 || question->form != QUESTION_NUMBER)
        return NULL;
    const struct guess *guesses = flow_of(model)->guesses[at];
    uint64_t distance = flow_apart(model, at, guesses[nearest].number);
    const char *apart = guess_words(stage, question, (int64_t)distance), *names = "";
    if (flow_of(model)->people == 1)
        return distance ? stage_print(stage, stage_say(stage, WORD_APART_ALONE), apart)
                        : stage_say(stage, WORD_EXACT_ALONE);
    for (uint32_t i = 0; i < flow_of(model)->people; i++)
        if (guesses[i].locked && flow_apart(model, at, guesses[i].number) == distance)
            names = stage_print(
                stage, "%s%s%s", names, names[0] ? ", " : "",
                stage_print(stage, stage_say(stage, WORD_PERSON_NAMED), person_name(model, i)));
    return stage_print(stage, "%s   %s", stage_print(stage, stage_say(stage, WORD_NEAREST), names),
                       stage_print(stage, stage_say(stage, WORD_APART), apart));
}
