/* The end of a meeting: for each question what people guessed, what was true, and what they said.
 */
#include <string.h>

#include "lab/screens/lesson/steps/guesses.h"
#include "lab/screens/lesson/meeting/meeting.h"
#include "lab/screens/lesson/steps/page.h"
#include "lab/screens/lesson/words.h"
#include "lab/tui/term/host.h"
#include "lab/app/view/draw.h"
#include "lab/screens/lesson/steps/screen.h"

#define NUMBER_COLUMNS 30
#define LARGER_COLUMNS 26 /* more, for large digits */

/* One question of the meeting. */
struct outcome {
    struct prose title;
    struct phrase unit, who;
    const char *number; /* NULL: it has none */
    struct guess_mark marks[PEOPLE_MAX];
    struct race race;
    struct prose said;
};

static const char *name_of(const struct model *model, uint32_t person)
{
    const char *name = meeting_of(model)->names[person];
    return name[0] ? name : model_say(model, WORDS_OF_PERSON + person);
}

static uint64_t apart(const struct meeting_result *result, uint32_t person)
{
    uint64_t guess = (uint64_t)result->guesses[person], number = (uint64_t)result->number;
    return result->guesses[person] < result->number ? number - guess : guess - number;
}

static bool is_nearest(const struct meeting_result *result, uint32_t person)
{
    for (uint32_t i = 0; i < PEOPLE_MAX; i++)
        if (result->guessed[i] && apart(result, i) < apart(result, person))
            return false;
    return result->guessed[person];
}

static void take_number(struct stage *stage, const struct meeting_result *result,
                        const struct question *question, struct outcome *outcome)
{
    struct race *race = &outcome->race;
    const char *nearest = "";
    *race = (struct race){result->number, result->number, guess_fill(question, result->number),
                          outcome->marks, 0};
    for (uint32_t i = 0; i < PEOPLE_MAX; i++) {
        const char *name = name_of(stage->model, i);
        if (!result->guessed[i])
            continue;
        guess_mark_add(race, outcome->marks,
                       (struct guess_mark){result->guesses[i],
                                           stage_print(stage, "%s %s", name,
                                                       stage_count(stage, result->guesses[i])),
                                           is_nearest(result, i)});
        if (is_nearest(result, i))
            nearest = stage_print(stage, "%s%s%s", nearest, nearest[0] ? ", " : "", name);
    }
    race->most += race->most / 20 + 1;
    outcome->number = stage_count(stage, result->number);
    outcome->unit =
        (struct phrase){guess_unit(stage, question->unit, result->number), fill_style(race->fill)};
    if (nearest[0])
        outcome->who = (struct phrase){
            stage_print(stage, tr(stage->model->language, " %s nearest", " %s 님이 가까움"),
                        nearest),
            STYLE_GUESS};
}

/* A choice, or marks on a map.  `person` PEOPLE_MAX: what was counted. */
static const char *words_of(struct stage *stage, const struct meeting_result *result,
                            const struct question *question, uint32_t person)
{
    if (question->form == QUESTION_MAP)
        return result->marks[person];
    return guess_words(stage, question,
                       person < PEOPLE_MAX ? result->guesses[person] : result->number);
}

static void take_choice(struct stage *stage, const struct meeting_result *result,
                        const struct question *question, struct outcome *outcome)
{
    prose_put_note(&outcome->said, stage_say(stage, WORD_COUNTED),
                   words_of(stage, result, question, PEOPLE_MAX), STYLE_STRONG);
    for (uint32_t i = 0; i < PEOPLE_MAX; i++)
        if (result->guessed[i])
            prose_put_note(&outcome->said, name_of(stage->model, i),
                           stage_print(stage, "%s%s", words_of(stage, result, question, i),
                                       apart(result, i)
                                           ? ""
                                           : tr(stage->model->language, "  (right)", "  (맞힘)")),
                           apart(result, i) ? STYLE_GUESS_DIM : STYLE_GUESS);
}

/* "B 42,300 -> 0, C a -> d" */
static void take_changed(struct stage *stage, const struct meeting_result *result,
                         const struct question *question, struct outcome *outcome)
{
    const char *all = "";
    for (uint32_t i = 0; i < PEOPLE_MAX; i++) {
        int64_t from = result->first[i], to = result->guesses[i];
        const char *how = "";
        if (!result->guessed[i] || from == to)
            continue;
        if (question->form == QUESTION_NUMBER)
            how = stage_print(stage, " %s -> %s", stage_count(stage, from), stage_count(stage, to));
        else if (question->form == QUESTION_CHOICE)
            how = stage_print(stage, " %c -> %c", (char)('a' + from), (char)('a' + to));
        all =
            stage_print(stage, "%s%s%s%s", all, all[0] ? ", " : "", name_of(stage->model, i), how);
    }
    if (all[0])
        prose_put_note(&outcome->said, tr(stage->model->language, "changed", "바꿈"), all,
                       STYLE_GUESS);
}

/* The question, unless it is too long or has numbers of a world that is closed; else the title. */
static void take_title(struct stage *stage, const struct lesson *lesson,
                       const struct question *question, const struct canvas *canvas,
                       struct prose *title)
{
    const struct phrase number = {stage_print(stage, "%2u", lesson->number), STYLE_ACTION};
    if (question && !strchr(question->words, '{'))
        prose_put(title, (struct paragraph){number, .text = {question->words, STYLE_STRONG}});
    if (title->count && prose_rows(title, canvas->columns) <= 1 + canvas->large)
        return;
    title->count = 0;
    prose_put(title, (struct paragraph){number,
                                        {lesson->text[stage->model->language].title, STYLE_STRONG},
                                        .kind = PARAGRAPH_PLAIN});
}

static void outcome_take(struct stage *stage, uint32_t at, const struct canvas *canvas,
                         struct outcome *outcome)
{
    const struct model *model = stage->model;
    const struct lesson *lesson = meeting_lesson(model, at);
    const struct meeting_result *result = &meeting_of(model)->results[at];
    *outcome = (struct outcome){.title = {.model = model, .wide = true}, .said.model = model};
    if (!lesson)
        return;
    const struct lesson_text *text = &lesson->text[model->language];
    bool known = result->known && result->question < text->question_count;
    const struct question *question = known ? &text->questions[result->question] : NULL;
    take_title(stage, lesson, question, canvas, &outcome->title);
    if (question && question->form == QUESTION_NUMBER)
        take_number(stage, result, question, outcome);
    else if (question)
        take_choice(stage, result, question, outcome);
    if (question)
        take_changed(stage, result, question, outcome);
    for (uint32_t i = 0; i < PEOPLE_MAX; i++)
        if (result->sentences[i][0])
            prose_put_note(&outcome->said, name_of(model, i), result->sentences[i], STYLE_PLAIN);
}

static void digits_draw(struct canvas *canvas, const void *what)
{
    const struct outcome *outcome = what;
    canvas_digits(canvas, 0, 0, outcome->unit.style, outcome->number);
}

static void outcome_draw(struct canvas *canvas, const void *what)
{
    const struct outcome *outcome = what;
    bool number = outcome->number != NULL;
    const struct pair unit = {outcome->unit, outcome->who};
    const struct pairs below = {&unit, 1, false};
    enum { ALL, TITLE, BOTH, LEFT, RACE, SAID, RIGHT, DIGITS, UNIT, BOXES };
    const struct box boxes[BOXES] = {
        [ALL] = {.gap = canvas->large},
        [TITLE] = page_prose(&outcome->title, canvas->columns, 0),
        [BOTH] = {.across = true, .gap = 3, .rows = {0, 0, 1}},
        [LEFT] = {BOTH, .columns = {1, 0, 1}},
        [RACE] = {LEFT, .rows = {3 * number, (3 + canvas->large) * number, 0}, .draw = race_draw,
                  .what = &outcome->race},
        [SAID] = {LEFT, .rows = {0, 0, 1}, .draw = prose_draw, .what = &outcome->said},
        [RIGHT] = {BOTH,
                   .columns = {number ? NUMBER_COLUMNS + LARGER_COLUMNS * canvas->large : 0, 0, 0}},
        [DIGITS] = {RIGHT, .rows = {1, canvas_digits_rows(canvas), 0}, .draw = digits_draw,
                    .what = outcome},
        [UNIT] = {RIGHT, .rows = {1, 0, 0}, .draw = pairs_draw, .what = &below},
    };
    boxes_draw(boxes, BOXES, canvas);
}

static void put_page(struct stage *stage, struct prose *prose)
{
    const struct meeting *meeting = meeting_of(stage->model);
    if (!meeting->number) {
        prose_put_note(prose, NULL, stage_say(stage, WORD_NOT_KEPT), STYLE_RISK);
        return;
    }
    prose_put_note(prose, NULL,
                   host_is_page()
                       ? tr(stage->model->language, "3 downloads this page.",
                            "3을 누르면 회고를 내려받습니다.")
                       : tr(stage->model->language,
                            "3 saves this page and the runs to replay, and names the folder.",
                            "3을 누르면 회고와 다시 볼 파일을 저장하고 폴더를 알려 줍니다."),
                   STYLE_ACTION);
}

/* Rows in which nothing of it is cut. */
static int outcome_rows(const struct outcome *outcome, const struct canvas *canvas)
{
    int title = prose_rows(&outcome->title, canvas->columns) + canvas->large;
    int beside = 3 + (outcome->number ? NUMBER_COLUMNS + LARGER_COLUMNS * canvas->large : 0);
    int left = prose_rows(&outcome->said, canvas->columns - beside);
    if (!outcome->number)
        return title + left;
    left += 3 + canvas->large;
    return title + (left > canvas_digits_rows(canvas) ? left : canvas_digits_rows(canvas) + 1);
}

/* As many questions as fit; Enter shows the others. */
static void body_draw(struct stage *stage, struct canvas *canvas)
{
    const struct model *model = stage->model;
    struct outcome outcomes[MEETING_LESSONS];
    struct prose save = {.model = model};
    const struct phrase question = {
        tr(stage->model->language, "What did we guess, and what was true?", "우리의 예측과 실제"),
        STYLE_PLAIN};
    struct box boxes[MEETING_LESSONS + 3] = {
        {.gap = 1}, {.rank = 1, .rows = {1, 0, 0}, .draw = text_draw, .what = &question}};
    put_page(stage, &save);
    int count = 2, room = canvas->rows - prose_rows(&save, canvas->columns), used = 0;
    uint32_t page = 0;
    for (uint32_t i = 0; i < meeting_of(model)->lesson_count && i < MEETING_LESSONS; i++) {
        outcome_take(stage, i, canvas, &outcomes[i]);
        int rows = outcome_rows(&outcomes[i], canvas);
        rows = rows < room ? rows : room - 1;
        if (used && used + rows + 1 > room) {
            used = 0;
            count = ++page <= model->scroll ? 2 : count;
        }
        used += rows + 1;
        if (page <= model->scroll)
            boxes[count++] =
                (struct box){.rows = {rows, 0, 0}, .draw = outcome_draw, .what = &outcomes[i]};
    }
    boxes[count++] = page_prose(&save, canvas->columns, 0);
    page_boxes_draw(boxes, count, canvas);
    canvas_scrolls(canvas, (int)page + 1, 1);
}

void view_closed(const struct model *model, struct canvas *canvas)
{
    static struct stage stage;
    char took[40];
    struct text text = TEXT(took);
    stage_take(&stage, model);
    text_clear(&text);
    draw_minutes(&text, meeting_of(model)->took_ms);
    page_draw(&stage,
              (struct form){.title = stage_say(&stage, WORD_MEETING_OVER),
                            .step = stage_print(&stage, stage_say(&stage, WORD_TOOK), took),
                            .clock = ""},
              body_draw, canvas);
    draw_status(model, canvas, STYLE_PLAIN, stage_say(&stage, WORD_HOMEWORK));
}
