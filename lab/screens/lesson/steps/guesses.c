/* The choices before people guess; then the answer, and the bar that runs towards their guesses. */
#include "lab/screens/lesson/steps/guesses.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "lab/screens/lesson/flow/flow.h"
#include "lab/tui/widgets/answer.h"
#include "lab/tui/widgets/boxes.h"
#include "lab/screens/lesson/words.h"
#include "lab/app/view/draw.h"
#include "lab/app/view/form.h"
#include "lab/screens/lesson/steps/marks.h"
#include "lab/app/pictures/picture.h"

#define RACE_ROWS_SMALL 3
#define RACE_ROWS_LARGE 6

/* With the answer above the bar, once there is one. */
static int rows_with(const struct stage *stage, bool large, int race)
{
    bool counts = stage->now.question && !stage->open;
    return race + (counts ? 1 + (large ? ANSWER_ROWS_LARGE : ANSWER_ROWS_SMALL) : 0);
}

int guesses_rows(const struct stage *stage, bool large)
{
    return rows_with(stage, large, large ? RACE_ROWS_LARGE : RACE_ROWS_SMALL);
}

int guesses_least(const struct stage *stage, bool large)
{
    return rows_with(stage, large, RACE_ROWS_SMALL);
}

/* --- everybody's guess ------------------------------------------------------------------------ */

const char *guess_words(struct stage *stage, const struct question *question, int64_t number)
{
    char words[80];
    struct text text = TEXT(words);
    if (question->form == QUESTION_CHOICE)
        return number >= 0 && number < LESSON_CHOICES && question->choices[number]
                   ? stage_print(stage, "%c %s", (char)('a' + number), question->choices[number])
                   : "?";
    text_clear(&text);
    word_amount(&text, stage->model->language, number, question->unit);
    return stage_print(stage, "%s", words);
}

const char *guess_said(struct stage *stage, uint32_t at, const struct guess *guess)
{
    const struct question *question = &flow_text(stage->model)->questions[at];
    return question->form == QUESTION_MAP ? guess->field.text
                                          : guess_words(stage, question, guess->number);
}

enum fill guess_fill(const struct question *question, int64_t number)
{
    static const char *const harms[] = {"lost", "refused", "timed_out", "fail", "dark", "twice"};
    for (size_t i = 0; i < sizeof harms / sizeof *harms; i++)
        if (strstr(question->answer, harms[i]))
            return number ? FILL_GONE : FILL_SAFE;
    if (strstr(question->answer, "at_risk"))
        return FILL_WAITS;
    return number ? FILL_MOVES : FILL_GONE;
}

void guess_mark_add(struct race *race, struct guess_mark *marks, struct guess_mark mark)
{
    int at = race->count++;
    for (; at > 0 && marks[at - 1].at > mark.at; at--)
        marks[at] = marks[at - 1];
    marks[at] = mark;
    race->most = mark.at > race->most ? mark.at : race->most;
}

/* A guess as a number of the scale; false: there is none yet. */
static bool guess_of(const struct stage *stage, const struct asked *asked, uint32_t person,
                     int64_t *number)
{
    const struct guess *guess = &flow_of(stage->model)->guesses[asked->at][person];
    *number = guess->number;
    return guess->locked || (asked->open && guess->field.used &&
                             lesson_guess_read(asked->question, guess->field.text, number));
}

static uint64_t apart(int64_t a, int64_t b)
{
    return a < b ? (uint64_t)b - (uint64_t)a : (uint64_t)a - (uint64_t)b;
}

/* Who is nearest to the number as it stands; -1 nobody. */
static int nearest_of(const struct stage *stage, const struct asked *asked,
                      const struct tally *tally)
{
    int nearest = -1;
    uint64_t least = 0;
    for (uint32_t i = 0; tally->known && i < flow_of(stage->model)->people; i++) {
        int64_t number;
        if (!guess_of(stage, asked, i, &number))
            continue;
        if (nearest < 0 || apart(number, tally->number) < least) {
            nearest = (int)i;
            least = apart(number, tally->number);
        }
    }
    return nearest;
}

/* "A", "A, C": all who are as near as the nearest; how many. */
static uint32_t nearest_names(struct stage *stage, const struct asked *asked,
                              const struct tally *tally, int nearest, const char **names)
{
    const struct guess *guesses = flow_of(stage->model)->guesses[asked->at];
    uint64_t least = apart(guesses[nearest].number, tally->number);
    uint32_t count = 0;
    for (uint32_t i = 0; i < flow_of(stage->model)->people; i++) {
        if (!guesses[i].locked || apart(guesses[i].number, tally->number) != least)
            continue;
        const char *name = person_name(stage->model, i);
        *names = count++ ? stage_print(stage, "%s, %s", *names, name) : name;
    }
    return count;
}

static const char *choice_of(const struct question *question, int64_t choice)
{
    return choice >= 0 && choice < LESSON_CHOICES ? question->choices[choice] : NULL;
}

/* Where a choice stands on the bar; false: it has no place. */
static bool choice_number(const struct question *question, int64_t choice, int64_t *number)
{
    const char *at = question->numbers;
    for (; at && choice > 0; choice--)
        at = strchr(at, ',') ? strchr(at, ',') + 1 : NULL;
    if (!at || *at < '0' || *at > '9')
        return false;
    *number = strtol(at, NULL, 10) % INT32_MAX;
    return true;
}

/* Each choice that people took has a place. */
static bool choices_race(const struct stage *stage, const struct asked *asked)
{
    const struct flow *flow = flow_of(stage->model);
    bool all = asked->question && asked->question->form == QUESTION_CHOICE && !asked->open;
    for (uint32_t i = 0; all && i < flow->people; i++) {
        int64_t choice = flow->guesses[asked->at][i].number, number;
        all = choice_of(asked->question, choice) && choice_number(asked->question, choice, &number);
    }
    return all;
}

/* A choice is named by its words up to a colon or a full stop. */
static void choices_mark(struct stage *stage, const struct asked *asked,
                         struct guess_mark marks[PEOPLE_MAX], struct race *race)
{
    const struct flow *flow = flow_of(stage->model);
    for (uint32_t i = 0; i < flow->people; i++) {
        int64_t choice = flow->guesses[asked->at][i].number, number = 0;
        const char *words = asked->question->choices[choice];
        bool right = !flow->counted_known[asked->at] || choice == flow->counted[asked->at].number;
        choice_number(asked->question, choice, &number);
        words = stage_print(stage, "%s: %.*s", person_name(stage->model, i),
                            (int)strcspn(words, ":."), words);
        guess_mark_add(race, marks, (struct guess_mark){number, words, right});
    }
}

/* Lines of the bar, the smallest first.  The scale ends a little behind the largest of them. */
static void race_take(struct stage *stage, const struct asked *asked, const struct tally *tally,
                      struct guess_mark marks[PEOPLE_MAX], struct race *race)
{
    int nearest = asked->open ? -1 : nearest_of(stage, asked, tally);
    *race = (struct race){
        .now = tally->known ? tally->number : 0, .fill = tally->fill, .guesses = marks};
    bool numbers = asked->question && asked->question->form == QUESTION_NUMBER;
    for (uint32_t i = 0; numbers && i < flow_of(stage->model)->people; i++) {
        int64_t number;
        if (!guess_of(stage, asked, i, &number))
            continue;
        const char *words =
            stage_print(stage, "%s %s", person_name(stage->model, i), stage_count(stage, number));
        guess_mark_add(race, marks, (struct guess_mark){number, words, (int)i == nearest});
    }
    if (choices_race(stage, asked))
        choices_mark(stage, asked, marks, race);
    race->most = race->most + race->most / 6 + 1;
    if (race->now > race->most)
        race->most = race->now + race->now / 20;
}

/* --- before the guess ------------------------------------------------------------------------- */

/* The scale with what was typed so far; the number itself is a row of question marks. */
static void open_draw(struct stage *stage, struct canvas *canvas)
{
    const struct question *question = stage->now.question;
    const struct tally hidden = {.fill = FILL_HIDDEN};
    struct guess_mark marks[PEOPLE_MAX];
    struct phrase rows[LESSON_CHOICES];
    struct race race;
    int count = 0;
    if (question->form == QUESTION_NUMBER) {
        race_take(stage, &stage->now, &hidden, marks, &race);
        race.now = race.most;
        const struct box boxes[] = {
            {0}, {.rows = {1, RACE_ROWS_LARGE, 0}, .draw = race_draw, .what = &race}};
        boxes_draw(boxes, 2, canvas);
        return;
    }
    for (; count < LESSON_CHOICES && question->choices[count]; count++)
        rows[count] = (struct phrase){
            stage_print(stage, "%c  %s", 'a' + count, question->choices[count]), STYLE_PLAIN};
    const struct lines choices = {rows, count};
    lines_draw(canvas, &choices);
    for (int i = 0; i < count; i++)
        canvas_spot(canvas, i * lines_step(&choices, canvas), 0, 1, canvas_width(rows[i].words),
                    spot_key((char[]){(char)('a' + i), 0}));
}

/* --- after it --------------------------------------------------------------------------------- */

/* One case: its number, and what people guessed of it. */
struct counted {
    struct answer answer;
    struct race race;
    struct guess_mark marks[PEOPLE_MAX];
    struct phrase rows[PEOPLE_MAX + 1];
    struct lines choices;
    bool words; /* the guesses are words */
};

/* Alone one reads the own guess; of several, who is nearest. */
static const char *who_words(struct stage *stage, const struct asked *asked,
                             const struct tally *tally)
{
    int nearest = nearest_of(stage, asked, tally);
    bool known = tally_is_final(stage, asked->at);
    if (flow_of(stage->model)->step == STEP_WATCH && flow_of(stage->model)->watched_with[0])
        return tr(stage->model->language, "with your change",
                  "직접 바꾼 뒤"); /* it judges no guess */
    if (nearest < 0)
        return NULL;
    int64_t number = flow_of(stage->model)->guesses[asked->at][nearest].number;
    const char *names = "";
    bool many = nearest_names(stage, asked, tally, nearest, &names) > 1;
    if (flow_of(stage->model)->people == 1)
        return known && number == tally->number
                   ? tr(stage->model->language, "you were right", "맞혔습니다")
               : stage->sides > 1
                   ? NULL /* it stands at the bar, and a half is narrow */
                   : stage_print(stage, tr(stage->model->language, "you guessed %s", "예측은 %s"),
                                 guess_words(stage, asked->question, number));
    const char *format =
        !known ? tr(stage->model->language, "%s %s nearest so far", "지금은 %s 님이 가장 가까움")
        : number == tally->number
            ? tr(stage->model->language, "%s %s right", "%s 님이 맞힘")
            : tr(stage->model->language, "%s %s nearest", "%s 님이 가장 가까움");
    return stage_print(stage, format, names, many ? "are" : "is");
}

const char *guess_unit(const struct stage *stage, const char *unit, int64_t number)
{
    return strcmp(unit, "ms") == 0  ? tr(stage->model->language, "milliseconds", "밀리초")
           : strcmp(unit, "s") == 0 ? tr(stage->model->language, "seconds", "초")
                                    : word_counted(stage->model->language, unit, number);
}

static void answer_take(struct stage *stage, const struct asked *asked, const struct tally *tally,
                        struct answer *answer)
{
    const struct question *question = stage->now.question;
    *answer = (struct answer){.unit = {tally->words, fill_style(tally->fill)}};
    if (!tally->known) {
        answer->unit = (struct phrase){tally->fill == FILL_OVER
                                           ? tally->words
                                           : tr(stage->model->language, "counting", "세는 중"),
                                       STYLE_RISK};
        return;
    }
    answer->number = stage_count(stage, tally->number);
    const char *unit = guess_unit(stage, question->unit, tally->number);
    answer->unit.words =
        stage_print(stage, "%s%s%s", unit, unit[0] && tally->words[0] ? " " : "", tally->words);
    if (asked->question && asked->question->form == QUESTION_NUMBER)
        answer->who = (struct phrase){who_words(stage, asked, tally), STYLE_GUESS};
}

/* "jiyeon is right: fewer than 1,000"; the others turn grey when it is known. */
static void choices_take(struct stage *stage, const struct asked *asked, struct counted *counted)
{
    const struct flow *flow = flow_of(stage->model);
    bool known = flow->counted_known[asked->at], found = false;
    counted->choices = (struct lines){counted->rows, (int)flow->people};
    for (uint32_t i = 0; i < flow->people; i++) {
        const char *name = person_name(stage->model, i);
        int64_t number = flow->guesses[asked->at][i].number;
        const char *choice =
            number >= 0 && number < LESSON_CHOICES ? asked->question->choices[number] : NULL;
        bool right = known && number == flow->counted[asked->at].number;
        if (right && flow->people == 1)
            name = tr(stage->model->language, "you were right", "맞혔습니다");
        counted->rows[i].words =
            stage_print(stage,
                        right && flow->people > 1
                            ? tr(stage->model->language, "%s is right: %s", "%s 님이 맞힘: %s")
                            : "%s: %s",
                        name, choice ? choice : "?");
        counted->rows[i].style = right ? STYLE_GUESS : known ? STYLE_DIM : STYLE_GUESS_DIM;
        found = found || right;
    }
    int64_t answer = known ? flow->counted[asked->at].number : -1;
    if (!found && answer >= 0 && answer < LESSON_CHOICES && asked->question->choices[answer])
        counted->rows[counted->choices.count++] =
            (struct phrase){stage_print(stage, tr(stage->model->language, "it was: %s", "답: %s"),
                                        asked->question->choices[answer]),
                            STYLE_STRONG};
}

/* Beside the number, where the guesses are not listed: who is right, else the answer or the guess.
 */
static struct phrase verdict_of(struct stage *stage, const struct asked *asked)
{
    const struct flow *flow = flow_of(stage->model);
    int64_t answer = flow->counted_known[asked->at] ? flow->counted[asked->at].number : -1;
    const char *choice = choice_of(asked->question, answer), *names = NULL;
    uint32_t count = 0;
    if (!choice)
        return (struct phrase){0};
    for (uint32_t i = 0; i < flow->people; i++) {
        const char *name = person_name(stage->model, i);
        if (flow->guesses[asked->at][i].number == answer)
            names = count++ ? stage_print(stage, "%s, %s", names, name) : name;
    }
    if (!count)
        return (struct phrase){
            stage_print(stage, tr(stage->model->language, "it was: %s", "답: %s"), choice),
            STYLE_STRONG};
    return (struct phrase){
        flow->people == 1
            ? stage_print(stage, tr(stage->model->language, "you were right: %s", "맞혔습니다: %s"),
                          choice)
            : stage_print(stage, tr(stage->model->language, "%s %s right", "%s 님이 맞힘"), names,
                          count > 1 ? "are" : "is"),
        STYLE_GUESS};
}

static void side_take(struct stage *stage, unsigned side, struct counted *counted)
{
    const struct asked *asked = &stage->asks[side];
    struct tally tally;
    tally_take(stage, side, &tally);
    answer_take(stage, asked, &tally, &counted->answer);
    race_take(stage, asked, &tally, counted->marks, &counted->race);
    /* Of a case that nobody asked about there is a bar only where numbers are guessed. */
    counted->words =
        stage->now.question->form != QUESTION_NUMBER && !choices_race(stage, &stage->now);
    if (!counted->words && asked->question && asked->question->form == QUESTION_CHOICE)
        counted->answer.who = verdict_of(stage, asked);
    counted->choices = (struct lines){counted->rows, 0};
    if (counted->words && asked->question)
        choices_take(stage, asked, counted);
}

/* A bar, or the guesses in words. */
static void guessed_draw(struct canvas *canvas, const void *what)
{
    const struct counted *counted = what;
    if (counted->words)
        lines_draw(canvas, &counted->choices);
    else
        race_draw(canvas, &counted->race);
}

static void counted_draw(struct stage *stage, struct canvas *canvas)
{
    struct counted sides[STAGE_SIDES];
    bool two = stage->sides == STAGE_SIDES;
    bool afar = lessons_of(stage->model)->present && canvas->large &&
                canvas->rows >= DIGITS_AFAR_ROWS + 2 + RACE_ROWS_LARGE;
    void (*number)(struct canvas *, const void *) = afar ? answer_afar_draw : answer_draw;
    int rows = (afar ? DIGITS_AFAR_ROWS : canvas_digits_rows(canvas)) + canvas->large;
    int gap = STAGE_GAP(canvas->columns);
    for (unsigned side = 0; side < stage->sides; side++)
        side_take(stage, side, &sides[side]);
    if (two) /* on one scale */
        for (unsigned side = 0; side < STAGE_SIDES; side++)
            if (sides[!side].race.most > sides[side].race.most)
                sides[side].race.most = sides[!side].race.most;
    enum { ALL, NUMBERS, LEFT, RIGHT, GUESSED, LEFT_BAR, RIGHT_BAR, BOXES };
    const struct box boxes[BOXES] = {
        [ALL] = {.gap = 1},
        [NUMBERS] = {.across = true, .gap = gap, .rows = {rows, 0, 0}},
        [LEFT] = {NUMBERS, .columns = {1, 0, 1}, .draw = number, .what = &sides[0].answer},
        [RIGHT] = {NUMBERS, .columns = {two, 0, two}, .draw = two ? number : NULL,
                   .what = &sides[1].answer},
        [GUESSED] = {.across = true, .gap = gap, .rank = 1, .rows = {RACE_ROWS_SMALL, 0, 1}},
        [LEFT_BAR] = {GUESSED, .columns = {1, 0, 1}, .draw = guessed_draw, .what = &sides[0]},
        [RIGHT_BAR] = {GUESSED, .columns = {two, 0, two}, .draw = two ? guessed_draw : NULL,
                       .what = &sides[1]},
    };
    boxes_draw(boxes, BOXES, canvas);
}

void guesses_draw(struct stage *stage, struct canvas *canvas)
{
    if (!stage->now.question)
        return;
    if (stage->model->asking == FIELD_DIFFER)
        rounds_differ_draw(stage, canvas);
    else if (stage->now.question->form == QUESTION_MAP)
        marks_draw(stage, canvas);
    else if (stage->open)
        open_draw(stage, canvas);
    else
        counted_draw(stage, canvas);
}

int guesses_told_rows(struct stage *stage, const struct canvas *canvas)
{
    const struct question *question = stage->now.question;
    const char *names[LESSON_MARKS];
    int digits = canvas_digits_rows(canvas);
    if (question->form == QUESTION_MAP)
        return digits + 1 + (int)flow_marks(stage->model, stage->now.at, names);
    int below = question->form == QUESTION_NUMBER ? 0 : (int)flow_of(stage->model)->people + 1;
    below = below > RACE_ROWS_SMALL ? below : RACE_ROWS_SMALL;
    return (stage->sides > 1) + digits + canvas->large + 1 + below;
}

static void no_picture(struct stage *stage, unsigned side, struct canvas *canvas)
{
    (void)stage;
    (void)side;
    (void)canvas;
}

static void names_draw(struct canvas *canvas, const void *what)
{
    form_halves(*(struct stage *const *)what, canvas, true, no_picture);
}

static void numbers_draw(struct canvas *canvas, const void *what)
{
    guesses_draw(*(struct stage *const *)what, canvas);
}

void guesses_told_draw(struct canvas *canvas, const void *what)
{
    const struct stage *stage = *(struct stage *const *)what;
    bool named = stage->sides > 1 && stage->now.question->form != QUESTION_MAP;
    const struct box boxes[] = {{0},
                                {.rows = {named, 0, 0}, .draw = names_draw, .what = what},
                                {.rows = {1, 0, 1}, .draw = numbers_draw, .what = what}};
    boxes_draw(boxes, 3, canvas);
}

/* What the lesson asks when the run is over. */
static const char *ask_of(const struct model *model)
{
    const struct lesson_text *text = flow_text(model);
    for (uint32_t i = 0; i < text->block_count[STEP_WATCH]; i++)
        if (text->blocks[STEP_WATCH][i].kind == BLOCK_ASK &&
            flow_shows(model, STEP_WATCH, &text->blocks[STEP_WATCH][i]))
            return text->blocks[STEP_WATCH][i].words;
    return model_say(model, WORD_WHAT_DID_YOU_SEE);
}

void guesses_field_draw(struct stage *stage, struct canvas *canvas)
{
    const struct model *model = stage->model;
    int row = canvas->rows - 2, column = MARGIN;
    if (model->asking == FIELD_GUESS) {
        guesses_people_draw(model, canvas, row);
    } else if (model->asking == FIELD_SKIP) {
        canvas_write(canvas, row, column, 0, STYLE_SAFE, model_say(model, WORD_RIGHT_SKIP));
    } else if (model->asking == FIELD_SAW) {
        if (meeting_of(model)->on)
            column = canvas_write(canvas, row, column, 0, STYLE_STRONG,
                                  person_name(model, meeting_of(model)->person)) +
                     1;
        column = canvas_write(canvas, row, column, 0, STYLE_PLAIN, ask_of(model));
        canvas_write(canvas, row, column + 1, 0, STYLE_ACTION, ">");
        draw_field(canvas, row, column + 3, &model->field);
    }
}
