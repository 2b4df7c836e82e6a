/* Plays a lesson or a review in --plain. Its steps are the seven headings of the lesson file. */
#include "lab/modes/explore/tradeoffs/view.h"
#include "lab/course/path/home.h"
#include "lab/output/report/collision.h"
#include "lab/course/lesson/annotations.h"
#include "lab/modes/lesson/plain/lines.h"

#include <stdio.h>
#include <string.h>

#include "lab/course/lesson/run.h"
#include "lab/modes/lesson/flow/background_run.h"
#include "lab/modes/lesson/flow/flow.h"
#include "lab/modes/lesson/flow/save.h"

/* --- Guess ------------------------------------------------------------------------------------ */

static void print_next_hint(struct model *model)
{
    uint32_t *shown = &flow_of(model)->hints_shown;
    const char *hint = flow_question_hint(model, *shown);
    if (hint)
        plain_prose(model, hint);
    else
        printf("%s\n",
               *shown ? tr(model->language, "There are no more hints.", "힌트를 모두 보았습니다.")
                      : tr(model->language, "This question has no hint.",
                           "이 질문에는 힌트가 없습니다."));
    *shown += hint != NULL;
}

/* Reads lines until one is a guess. The components of a map are stored by name, not by number. */
static enum plain_way read_guess(struct model *model, unsigned offers)
{
    struct flow *flow = flow_of(model);
    struct field *field = &flow->guesses[flow->question][flow->person].field;
    char line[LINE_BYTES], names[FIELD_BYTES];
    plain_question(model);
    for (;;) {
        enum plain_way way = plain_read(model, line, sizeof line, offers);
        if (way != PLAIN_LINE)
            return way;
        if (plain_is_hint(line) && offers & PLAIN_AT_GUESS) {
            print_next_hint(model);
            continue;
        }
        bool is_map = flow_question(model)->form == QUESTION_MAP &&
                      flow_guess_words(model, flow->question, line, &TEXT(names));
        field_set(field, is_map ? names : line);
        if (flow_lock_guess(model, flow->person))
            return PLAIN_LINE;
        /* Try leads to the first question, so a later one cannot go back to it. */
        if (flow->step == STEP_PREDICT && flow->act == 0 && flow_has_explore_step(model) &&
            flow_open_try_for_command(model, line))
            return PLAIN_LINE;
        printf("%s\n", model->message);
    }
}

static bool guessed_right(const struct model *model)
{
    const struct flow *flow = flow_of(model);
    struct session *session = flow_built(model, NULL);
    if (background_run_is_usable(session))
        session_finish(session, TIME_NEVER);
    bool right = background_run_is_usable(session);
    for (uint32_t i = 0; right && i < flow_question_count(model); i++) {
        const struct question *question = flow_question_at(model, i);
        struct value answer;
        right =
            !flow_asks(model, i) || (lesson_count(session, question, &answer) &&
                                     lesson_right(question, &answer, flow->guesses[i][0].number));
    }
    session_close(session);
    return right;
}

static enum plain_way offer_to_skip(struct model *model)
{
    char line[LINE_BYTES];
    printf("%s (v)\n", tr(model->language, "Your guess is right. Skip to the Fix step?",
                          "예측이 맞았습니다. 해결 단계로 건너뛸까요?"));
    enum plain_way way = plain_read(model, line, sizeof line, PLAIN_IN_LESSON);
    if (way == PLAIN_LINE && strcmp(line, "v") == 0)
        flow_step(model, STEP_VARY);
    return way;
}

/* Somebody who has finished the lesson before may skip the run after a right guess. */
static enum plain_way guess(struct model *model, bool may_skip)
{
    if (!flow_open_question(model)) {
        flow_step(model, STEP_WATCH);
        return PLAIN_LINE;
    }
    plain_heading(model, STEP_PREDICT);
    flow_ask(model);
    /* A lesson without Explore has printed its brief before Try. */
    plain_print_facts(model, !lesson_has_experiment(flow_of(model)->lesson));
    while (flow_open_question(model)) {
        enum plain_way way = read_guess(model, PLAIN_AT_GUESS | PLAIN_IN_LESSON);
        if (way != PLAIN_LINE || flow_of(model)->try_command[0])
            return way;
        if (model->message[0])
            printf("%s\n", model->message);
        flow_submit(model);
    }
    return may_skip && guessed_right(model) ? offer_to_skip(model) : PLAIN_LINE;
}

/* --- Watch, Why and At work ------------------------------------------------------------------- */

static void print_reports(struct model *model)
{
    const char *view = flow_view(model);
    if (view && strcmp(view, "ladder") == 0) {
        plain_report(model, "report ladder");
        return;
    }
    if (view && strcmp(view, "copies") == 0) {
        plain_report(model, "report sentinels");
        plain_report(model, "report replication");
    }
    plain_twins(model);
}

static enum plain_way watch(struct model *model)
{
    char line[LINE_BYTES];
    plain_heading(model, STEP_WATCH);
    plain_blocks(model, STEP_WATCH);
    flow_finish(model);
    plain_run_out(model);
    plain_news(model);
    print_reports(model);
    for (const struct block *ask = NULL; (ask = flow_block(model, STEP_WATCH, BLOCK_ASK, ask));)
        plain_prose(model, ask->words);
    enum plain_way way = plain_read(model, line, sizeof line, PLAIN_IN_LESSON | PLAIN_TEXT);
    if (way == PLAIN_LINE) {
        save_reflection(model, line);
        flow_step(model, STEP_EXPLAIN);
    }
    return way;
}

/* There is no picture to point at, so each callout starts with the name of its part. */
static void print_callouts(const struct model *model)
{
    const uint32_t part = flow_part(model, STEP_EXPLAIN);
    struct lesson_callout callout;
    for (uint32_t i = 0; lesson_callout(flow_text(model), part, i, &callout); i++) {
        printf("[%u] %s%s%s: ", i + 1, flow_case(model, callout.variant),
               callout.variant[0] ? ", " : "", callout.part);
        plain_prose(model, callout.sentence);
    }
}

static enum plain_way explain(struct model *model)
{
    const char *lost_write = ended_of(model)->life[model->language];
    plain_heading(model, STEP_EXPLAIN);
    for (uint32_t i = 0; i < flow_question_count(model); i++)
        if (flow_asks(model, i))
            plain_verdict(model, i);
    printf("%s%s\n", lost_write[0] ? "\n" : "", lost_write);
    if (ended_of(model)->collisions.count != 0) {
        collision_report(&TEXT(model->answer),
                         collision_view_read(&ended_of(model)->collisions, model, NULL),
                         model->language);
        printf("%s\n", model->answer);
    }
    plain_blocks(model, STEP_EXPLAIN);
    print_callouts(model);
    plain_offer_values(model);
    flow_next(model);
    return PLAIN_LINE;
}

static enum plain_way fix(struct model *model)
{
    enum plain_way way = plain_fix(model);
    if (way == PLAIN_LINE)
        flow_step(model, STEP_WORK);
    return way;
}

static enum plain_way work(struct model *model)
{
    uint32_t step = flow_make_next_link(model).step;
    const struct lesson *next =
        path_get_kind(step) == PATH_LESSON ? home_of(model)->lessons[step] : NULL;
    plain_heading(model, STEP_WORK);
    if (tradeoffs_is_shown(model))
        explore_print_tradeoffs(model);
    plain_print_work(model);
    printf("\n");
    if (next)
        printf(tr(model->language, "Next: %u %s\n", "다음 강의: %u %s\n"), next->number,
               next->text[model->language].title);
    flow_next(model);
    return PLAIN_HOME;
}

/* --- The whole lesson ------------------------------------------------------------------------- */

static enum plain_way play_step(struct model *model, bool may_skip)
{
    switch (flow_of(model)->step) {
    case STEP_PREDICT:
        return guess(model, may_skip);
    case STEP_WATCH:
        return watch(model);
    case STEP_EXPLAIN:
        return explain(model);
    case STEP_VARY:
        return fix(model);
    case STEP_WORK:
        return work(model);
    default:
        if (explore_is_shown(model))
            return explore_run_plain_mode(model);
        return model->asking ? guess(model, may_skip) : plain_try(model);
    }
}

/* `back` leads to the previous prompt. A guess that is submitted is not asked again. */
static void step_back(struct model *model)
{
    struct flow *flow = flow_of(model);
    if ((flow->step == STEP_PREDICT && flow_has_previous(model)) ||
        (flow->step == STEP_VARY && flow->ended)) {
        flow_previous(model);
    } else if (flow->step > STEP_WATCH) {
        flow->ended = false;
        flow_step(model, STEP_WATCH);
    } else {
        bool to_brief = flow->step == STEP_TRY || (flow->step == STEP_PREDICT && flow->act > 0);
        flow_step(model, to_brief ? STEP_BRIEF : STEP_TRY);
    }
}

static enum plain_way review(struct model *model)
{
    const struct block *question = flow_block(model, STEP_REVIEW, BLOCK_QUESTION, NULL);
    const struct block *block = flow_block(model, STEP_REVIEW, BLOCK_PARAGRAPH, NULL);
    for (; block && block < question;
         block = flow_block(model, STEP_REVIEW, BLOCK_PARAGRAPH, block))
        plain_prose(model, block->words);
    enum plain_way way = read_guess(model, 0);
    if (way != PLAIN_LINE)
        return way;
    flow_submit(model);
    plain_run_out(model);
    plain_verdict(model, 0);
    for (; block; block = flow_block(model, STEP_REVIEW, BLOCK_PARAGRAPH, block))
        plain_prose(model, block->words);
    return PLAIN_HOME;
}

enum plain_way plain_lesson(struct model *model)
{
    struct flow *flow = flow_of(model);
    bool may_skip = flow->resumed == STEP_BRIEF && home_of(model)->done[flow_lesson_index(model)];
    enum plain_way way = PLAIN_LINE;
    plain_take_over(model);
    if (flow->mode == FLOW_REVIEW)
        return review(model);
    printf("%u %s\n", flow->lesson->number, flow_text(model)->title);
    /* The flow has opened at Guess, but here Brief and Try come before it. */
    if (flow->step == STEP_PREDICT && flow->resumed < STEP_PREDICT && !may_skip) {
        flow->furthest = flow->resumed;
        flow_step(model, flow->resumed);
    }
    while (way == PLAIN_LINE) {
        way = play_step(model, may_skip);
        if (way == PLAIN_BACK) {
            step_back(model);
            way = PLAIN_LINE;
        }
    }
    return way;
}
