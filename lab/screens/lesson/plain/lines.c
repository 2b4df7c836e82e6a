/* A lesson as lines: its questions, the guesses beside what was counted in words, goals. */
#include "lab/app/plain/plain.h"

#include <stdio.h>
#include <string.h>

#include "lab/app/drive.h"
#include "lab/screens/lesson/flow/flow.h"
#include "lab/screens/lesson/flow/save.h"
#include "lab/screens/lesson/plain/lines.h"
#include "lab/app/twins.h"
#include "lab/course/lesson/run.h"
#include "lab/app/figures.h"
#include "lab/screens/lesson/flow/prose_words.h"
#include "lab/app/twins_words.h"
#include "lab/screens/lesson/words.h"

static void say_heading(const struct model *model, enum lesson_step step)
{
    printf("\n%d/7 %s\n\n", (int)step + 1, model_say(model, WORDS_OF_STEP + step));
}

static void say_step(const struct model *model, enum lesson_step step)
{
    say_heading(model, step);
    plain_blocks(model, step);
}

static void say_news(const struct model *model)
{
    for (uint32_t i = 0; i < model->news_count; i++) {
        const struct news *news = &model->news[i];
        char when[32], words[160];
        struct text clock = TEXT(when), event = TEXT(words);
        clock_add(&clock, news->time_ns, 2);
        drive_news_add(&event, model, news, news->whom);
        const char *twin = news->variant < 0 || !twins_exist(model)
                               ? ""
                               : session_variant(model->session, (uint32_t)news->variant)->name;
        printf("%s  %s%s%s  %s\n", when, twin, *twin ? ": " : "", news->who, words);
    }
}

/* --- predict ---------------------------------------------------------------------------------- */

void plain_question(const struct model *model, const struct question *question)
{
    plain_prose(model, question->words);
    for (int i = 0; i < LESSON_CHOICES && question->choices[i]; i++)
        printf("%c  %s\n", 'a' + i, question->choices[i]);
}

static void say_marks(const struct model *model)
{
    const char *names[LESSON_MARKS];
    unsigned count = flow_marks(model, flow_of(model)->question, names);
    for (unsigned i = 0; i < count; i++)
        printf("%u  %s\n", i + 1, names[i]);
    printf("(%s)\n", model_say(model, WORD_PLAIN_MARKS));
}

/* Parts of a map are named, or said by their numbers: "1,3". */
static void take_guess(struct model *model, const char *line)
{
    struct field *field = &flow_of(model)->guesses[flow_of(model)->question][0].field;
    const char *names[LESSON_MARKS];
    char words[FIELD_BYTES];
    struct text text = TEXT(words);
    int64_t bits;
    field_set(field, line);
    if (!flow_on_map(model))
        return;
    unsigned count = flow_marks(model, flow_of(model)->question, names);
    if (!lesson_marks_read(line, names, count, &bits))
        return;
    text_clear(&text);
    lesson_marks_add(&text, names, count, bits);
    field_set(field, words);
}

/* The next hint of the question, or of vary. */
static void say_hint(struct model *model)
{
    uint32_t count = flow_hints(model), *shown = &flow_of(model)->hints;
    if (model->asking == FIELD_GUESS)
        shown = &flow_of(model)->guess_hints;
    if (count == 0 || *shown >= count)
        plain_say(model, count ? WORD_NO_MORE_HINTS : WORD_NO_HINT);
    else
        plain_prose(model, flow_hint(model, (*shown)++));
}

static bool is_hint(const char *line)
{
    return strcmp(line, "h") == 0 || strcmp(line, "hint") == 0 || strcmp(line, "힌트") == 0;
}

static void say_open_question(const struct model *model)
{
    const struct question *question = flow_question(model);
    plain_question(model, question);
    if (flow_on_map(model))
        say_marks(model);
    else
        printf("(%s)\n", model_say(model, flow_how_to_write(question)));
}

/* One guess, asked for until it is one. */
static enum plain_way ask_question(struct model *model)
{
    char line[LINE_BYTES];
    uint32_t question = flow_of(model)->question;
    say_open_question(model);
    while (model->asking == FIELD_GUESS && flow_of(model)->question == question &&
           !flow_of(model)->locked[question]) {
        enum plain_way way = plain_read(model, line, sizeof line, PLAIN_AT_GUESS | PLAIN_IN_LESSON);
        if (way != PLAIN_LINE)
            return way;
        if (is_hint(line)) {
            say_hint(model);
            continue;
        }
        take_guess(model, line);
        flow_lock(model);
        if (model->message[0])
            printf("%s\n", model->message);
        if (model->asking == FIELD_DIFFER) /* nobody to argue with */
            flow_stay(model);
    }
    return PLAIN_LINE;
}

static enum plain_way ask_questions(struct model *model)
{
    enum plain_way way = PLAIN_LINE;
    if (!flow_open_question(model)) { /* all were locked before a step back */
        flow_step(model, STEP_WATCH);
        return way;
    }
    say_heading(model, STEP_PREDICT);
    flow_ask(model);
    while (model->asking == FIELD_GUESS && way == PLAIN_LINE)
        way = ask_question(model);
    return way;
}

/* --- watch and explain ------------------------------------------------------------------------ */

/* Whoever knew it may go on to vary, by `v`. */
static enum plain_way offer_to_skip(struct model *model)
{
    char line[LINE_BYTES];
    if (model->asking != FIELD_SKIP)
        return PLAIN_LINE;
    printf("%s (v)\n", model_say(model, WORD_RIGHT_SKIP));
    model->asking = FIELD_NONE;
    enum plain_way way = plain_read(model, line, sizeof line, PLAIN_IN_LESSON);
    if (way == PLAIN_LINE && strcmp(line, "v") == 0)
        flow_skip(model);
    return way;
}

/* What the screen of this lesson shows while it runs. */
static void say_views(struct model *model)
{
    if (flow_shows_ladder(model))
        plain_report(model, "report ladder");
    if (flow_shows_copies(model)) {
        plain_report(model, "report sentinels");
        plain_report(model, "report replication");
    }
    plain_twins(model);
}

static enum plain_way watch(struct model *model)
{
    char line[LINE_BYTES];
    const struct lesson_text *text = flow_text(model);
    say_step(model, STEP_WATCH);
    plain_run_out(model);
    flow_finish(model);
    plain_run_out(model);
    say_news(model);
    say_views(model);
    for (uint32_t i = 0; i < text->block_count[STEP_WATCH]; i++)
        if (text->blocks[STEP_WATCH][i].kind == BLOCK_ASK &&
            flow_shows(model, STEP_WATCH, &text->blocks[STEP_WATCH][i]))
            plain_prose(model, text->blocks[STEP_WATCH][i].words);
    enum plain_way way = plain_read(model, line, sizeof line, PLAIN_IN_LESSON | PLAIN_TEXT);
    if (way != PLAIN_LINE)
        return way;
    snprintf(flow_of(model)->saw, sizeof flow_of(model)->saw, "%s", line);
    save_saw(model);
    return way;
}

static void say_counted(const struct model *model, uint32_t at)
{
    const struct question *question = &flow_text(model)->questions[at];
    const char *names[LESSON_MARKS];
    int64_t number = flow_of(model)->counted[at].number;
    char words[300];
    struct text text = TEXT(words);
    text_clear(&text);
    if (question->form == QUESTION_CHOICE)
        text_add(&text, question->choices[number]);
    else if (question->form == QUESTION_MAP)
        lesson_marks_add(&text, names, flow_marks(model, at, names), number);
    else
        word_amount(&text, model->language, number, question->unit);
    printf("%s: %s\n", model_say(model, WORD_COUNTED), words);
}

/* How far apart they are: "Your guess was 2,274 orders apart", of a map what was found and missed.
 */
static void say_apart(const struct model *model, uint32_t at)
{
    const struct question *question = &flow_text(model)->questions[at];
    const char *names[LESSON_MARKS];
    int64_t guess = flow_of(model)->guesses[at][0].number,
            counted = flow_of(model)->counted[at].number;
    char apart[80];
    struct text text = TEXT(apart);
    text_clear(&text);
    if (question->form == QUESTION_NUMBER) {
        word_amount(&text, model->language, guess > counted ? guess - counted : counted - guess,
                    question->unit);
        printf(model_say(model, WORD_APART_ALONE), apart);
        printf("\n");
    }
    unsigned count = question->form == QUESTION_MAP ? flow_marks(model, at, names) : 0;
    for (unsigned i = 0; i < count; i++)
        if (counted >> i & 1)
            printf("%s: %s\n", names[i],
                   model_say(model, guess >> i & 1 ? WORD_FOUND : WORD_MISSED));
}

static void explain(struct model *model)
{
    const struct lesson_text *text = flow_text(model);
    say_heading(model, STEP_EXPLAIN);
    for (uint32_t i = 0; i < text->question_count && i < QUESTIONS_MAX; i++) {
        char guessed[160];
        struct text guess = TEXT(guessed);
        if (!flow_asks(model, i) || !flow_of(model)->guesses[i][0].locked)
            continue;
        const struct belief *belief = flow_belief(model, i, 0);
        text_clear(&guess);
        flow_understood(model, i, 0, &guess);
        printf("%s: %s%s%s\n", model_say(model, WORD_PLAIN_GUESS), guessed, belief ? "  " : "",
               belief ? belief->words : "");
        if (!flow_of(model)->counted_known[i])
            continue;
        say_counted(model, i);
        say_apart(model, i);
    }
    if (ended_of(model)->life[model->language][0])
        printf("\n%s", ended_of(model)->life[model->language]);
    printf("\n");
    plain_blocks(model, STEP_EXPLAIN);
    plain_offer_ours(model);
}

/* --- vary ------------------------------------------------------------------------------------- */

static void say_goals(const struct model *model)
{
    const struct lesson_text *text = flow_text(model);
    for (uint32_t i = 0; i < text->goal_count && i < LESSON_GOALS; i++) {
        const struct goal_state *goal = &flow_of(model)->goals[i];
        bool met = flow_of(model)->tried && goal->met;
        char when[32];
        struct text clock = TEXT(when);
        clock_add(&clock, goal->failed_ns, 1);
        printf("%s: %s %s, ", text->goals[i].words, model_say(model, WORD_NOW),
               goal->known ? goal->now : "-");
        if (!met && flow_of(model)->tried && goal->failed_ns)
            printf(model_say(model, WORD_NOT_SINCE), when);
        else
            printf("%s", model_say(model, met ? WORD_MET : WORD_NOT_MET));
        printf("\n");
    }
}

static void say_passed(const struct model *model)
{
    char words[400];
    struct text to = TEXT(words);
    text_clear(&to);
    if (flow_of(model)->passed)
        price_add(&to, model);
    else
        text_add(&to, model_say(model, WORD_NOT_PASSED));
    printf("%s\n", words);
    if (flow_reason(model))
        plain_prose(model, flow_reason(model));
    text_clear(&to);
    if (price_add_cheaper(&to, model))
        printf("%s\n", words);
}

static bool is_undo(const char *line)
{
    return strcmp(line, "0") == 0 || strcmp(line, "undo") == 0 || strcmp(line, "되돌리기") == 0;
}

static void say_changes(const struct model *model)
{
    printf("%s:", model_say(model, WORD_CHANGED));
    for (uint32_t i = 0; i < flow_of(model)->change_count; i++)
        printf("%s %s", i ? "," : "", flow_of(model)->changes[i]);
    if (!flow_of(model)->change_count)
        printf(" %s", model_say(model, WORD_NOTHING_CHANGED));
    printf("\n");
}

static bool vary_line(struct model *model, const char *line)
{
    if (is_hint(line)) {
        say_hint(model);
    } else if (is_undo(line)) {
        flow_undo(model);
        say_changes(model);
    } else if (strcmp(line, "v") == 0 && (flow_of(model)->tried || flow_of(model)->hints)) {
        flow_reveal(model);
        say_changes(model);
    } else if (strcmp(line, "v") == 0) {
        plain_say(model, WORD_TRY_FIRST);
    } else {
        return false;
    }
    return true;
}

/* Changes, a run, goals; again until they are met or nothing was changed. */
static enum plain_way vary(struct model *model)
{
    flow_step(model, STEP_VARY);
    say_step(model, STEP_VARY);
    for (;;) {
        uint32_t before = flow_of(model)->change_count;
        say_goals(model);
        printf("h  %s\nv  %s\n0  %s\n", model_say(model, WORD_HINT), model_say(model, WORD_REVEAL),
               model_say(model, WORD_UNDO));
        enum plain_way way = plain_commands(model, PLAIN_IN_LESSON | PLAIN_AT_VARY, vary_line);
        if (way != PLAIN_LINE)
            return way;
        if (flow_of(model)->change_count == before && flow_of(model)->tried)
            return PLAIN_LINE;
        if (flow_of(model)->tried)
            flow_again(model, true);
        flow_finish(model);
        plain_run_out(model);
        say_news(model);
        say_passed(model);
    }
}

/* --- all of it -------------------------------------------------------------------------------- */

static enum plain_way try(struct model *model)
{
    if (flow_of(model)->step == STEP_BRIEF)
        say_step(model, STEP_BRIEF);
    flow_step(model, STEP_TRY);
    say_step(model, STEP_TRY);
    enum plain_way way = plain_commands(model, PLAIN_IN_LESSON, NULL);
    if (way == PLAIN_LINE && flow_of(model)->step == STEP_TRY && model->asking != FIELD_GUESS)
        flow_step(model, STEP_PREDICT);
    return way;
}

static enum plain_way work(struct model *model)
{
    const struct lesson *after = flow_after(model);
    if (flow_of(model)->step != STEP_WORK)
        flow_step(model, STEP_WORK);
    say_step(model, STEP_WORK);
    printf("\n");
    if (after)
        printf(model_say(model, WORD_NEXT_LESSON), after->number,
               after->text[model->language].title);
    printf(after ? "\n" : "");
    flow_next(model); /* done, and home */
    return PLAIN_HOME;
}

/* One step; where it led is the flow's own step. */
static enum plain_way one_step(struct model *model)
{
    enum plain_way way;
    if (model->asking == FIELD_GUESS || flow_of(model)->step == STEP_PREDICT)
        return ask_questions(model);
    switch (flow_of(model)->step) {
    case STEP_WATCH:
        way = offer_to_skip(model);
        if (way != PLAIN_LINE || flow_of(model)->step != STEP_WATCH)
            return way;
        way = watch(model);
        if (way == PLAIN_LINE)
            flow_step(model, STEP_EXPLAIN);
        return way;
    case STEP_EXPLAIN:
        explain(model);
        flow_next(model);
        return PLAIN_LINE;
    case STEP_VARY:
        way = vary(model);
        if (way == PLAIN_LINE)
            flow_step(model, STEP_WORK);
        return way;
    case STEP_WORK:
        return work(model);
    default:
        return try(model);
    }
}

enum plain_way plain_lesson(struct model *model)
{
    enum plain_way way = PLAIN_LINE;
    printf("%u %s\n", flow_of(model)->lesson->number, flow_text(model)->title);
    drive_play(model, false);
    while (way == PLAIN_LINE) {
        way = one_step(model);
        if (way != PLAIN_BACK)
            continue;
        model->asking = FIELD_NONE;
        flow_previous(model);
        if (flow_active(model) && flow_of(model)->step == STEP_PREDICT &&
            !flow_open_question(model))
            flow_step(model, STEP_TRY); /* a locked guess is not asked again */
        way = flow_active(model) ? PLAIN_LINE : PLAIN_HOME;
        if (way == PLAIN_LINE)
            drive_play(model, false);
    }
    return way;
}
