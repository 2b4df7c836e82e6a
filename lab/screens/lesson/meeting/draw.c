/* A meeting's own screens: who and which questions before it, and one sentence each. */
#include "lab/app/figures.h"
#include "lab/screens/lesson/flow/flow.h"
#include "lab/screens/lesson/steps/guesses.h"
#include "lab/screens/lesson/meeting/meeting.h"
#include "lab/screens/lesson/steps/page.h"
#include "lab/app/pictures/picture.h"
#include "lab/screens/lesson/words.h"
#include "lab/app/view/draw.h"
#include "lab/screens/lesson/steps/screen.h"

#define NAME_COLUMNS 18
#define NAME_CELLS   8
#define PLACE_CELLS  12
#define AROUND_LIST  9 /* rows of the screen that are no lesson */

/* --- before it -------------------------------------------------------------------------------- */

static const char *letter_of(const struct model *model, uint32_t person)
{
    return model_say(model, WORDS_OF_PERSON + person);
}

static bool is_at(const struct model *model, enum meeting_row wanted, uint32_t which)
{
    uint32_t at;
    return meeting_row(model, meeting_of(model)->choosing.cursor, &at) == wanted && at == which;
}

static struct pair half_done_row(struct stage *stage)
{
    const struct model *model = stage->model;
    const struct meeting *meeting = meeting_of(model);
    const struct lesson *lesson = meeting_lesson(model, meeting->at);
    const char *which =
        stage_print(stage, stage_say(stage, WORD_QUESTION_OF),
                    lesson ? meeting->at + 1 : meeting->lesson_count, meeting->lesson_count);
    return (struct pair){
        {stage_say(stage, WORD_HALF_DONE), STYLE_PLAIN},
        {stage_print(stage, " %s  %s", which, lesson ? lesson->text[model->language].title : ""),
         STYLE_PLAIN}};
}

/* Of the screen's rows: half done, the people, the lessons, begin. */
static struct spot spot_of(const struct model *model, uint32_t row)
{
    return spot_row((int)row - (int)meeting_of(model)->choosing.cursor);
}

/* Three lists share the cursor. */
struct shared_list {
    const struct model *model;
    const struct list *list;
    uint32_t first; /* of the screen's rows */
};

static void shared_draw(struct canvas *canvas, const void *what)
{
    const struct shared_list *shared = what;
    list_draw(canvas, shared->list);
    for (int row = 0, at; (at = list_at(shared->list, canvas->rows, row)) >= 0; row++)
        canvas_spot(canvas, row, 0, 1, canvas->columns,
                    spot_of(shared->model, shared->first + (uint32_t)at));
}

static void names_draw(struct canvas *canvas, const void *what)
{
    const struct model *model = what;
    const struct choosing *choosing = &meeting_of(model)->choosing;
    for (uint32_t i = 0; i < choosing->people; i++) {
        int column = (int)i * NAME_COLUMNS;
        bool here = is_at(model, ROW_PERSON, i);
        const char *name = choosing->names[i];
        canvas_write(canvas, 0, column, 0, STYLE_ACTION, here ? ">" : " ");
        canvas_write(canvas, 0, column + 2, 0, STYLE_STRONG, letter_of(model, i));
        if (here && model->asking == FIELD_NAME)
            draw_field(canvas, 0, column + 6, &model->field);
        else
            canvas_write(canvas, 0, column + 6, 0, here ? STYLE_SELECTED : STYLE_PLAIN,
                         name[0] ? name : "-");
        canvas_spot(canvas, 0, column, 1, NAME_COLUMNS,
                    spot_of(model, meeting_is_half_done(model) + i));
    }
}

static uint32_t place_in_row(const struct choosing *choosing, uint32_t lesson)
{
    for (uint32_t i = 0; i < choosing->lesson_count; i++)
        if (choosing->lessons[i] == lesson)
            return i + 1;
    return 0;
}

/* A lesson that is chosen says as which; the others, where there is room, what they ask. */
static struct list lessons_take(struct stage *stage, struct pair rows[HOME_LESSONS], bool large,
                                bool narrow)
{
    const struct model *model = stage->model;
    struct list list = {.rows = rows, .chosen = -1};
    for (uint32_t i = 0; i < model->home.lesson_count && i < HOME_LESSONS; i++) {
        const struct lesson *lesson = model->home.lessons[i];
        const struct lesson_text *text = &lesson->text[model->language];
        uint32_t place = place_in_row(&meeting_of(model)->choosing, i);
        const char *as = meeting_of(model)->choosing.played[i] ? "*" : "";
        if (place)
            as = stage_print(stage, narrow ? "Q%u" : stage_say(stage, WORD_NUMBER_IN_ROW), place);
        const char *minutes = stage_print(stage,
                                          narrow ? tr(stage->model->language, "%2um", "%2u분")
                                                 : tr(stage->model->language, "%2u min ", "%2u분 "),
                                          lesson->minutes);
        rows[list.count++] = (struct pair){
            {stage_print(stage, "%2u %s%s", lesson->number, narrow ? "" : " ", text->title),
             place   ? STYLE_STRONG
             : as[0] ? STYLE_DIM
                     : STYLE_PLAIN},
            {stage_print(stage, "%s %s%*s%s", minutes, as,
                         narrow ? 0 : PLACE_CELLS - canvas_width(as), "",
                         large && !narrow && text->asks ? text->asks : ""),
             place ? STYLE_STRONG : STYLE_DIM}};
        list.chosen = is_at(model, ROW_LESSON, i) ? (int)i : list.chosen;
    }
    return list;
}

/* Moves the second half of a list into one of its own. */
static struct list list_split(struct list *list)
{
    int half = (list->count + 1) / 2;
    struct list rest = {.rows = list->rows + half,
                        .count = list->count - half,
                        .chosen = list->chosen >= half ? list->chosen - half : -1};
    list->count = half;
    list->chosen = list->chosen < half ? list->chosen : -1;
    return rest;
}

static void choosing_draw(struct stage *stage, struct canvas *canvas)
{
    const struct model *model = stage->model;
    struct pair rows[HOME_LESSONS];
    bool two = (int)model->home.lesson_count + AROUND_LIST + 2 * meeting_is_half_done(model) >
               canvas->rows;
    struct list lessons = lessons_take(stage, rows, canvas->large, two);
    const struct list rest = two ? list_split(&lessons) : (struct list){0};
    const struct pair half_done = half_done_row(stage),
                      begin = {{stage_say(stage, WORD_BEGIN_HERE), STYLE_STRONG}, {0}};
    const struct list going_on = {
        .rows = &half_done, .count = 1, .chosen = is_at(model, ROW_GO_ON, 0) ? 0 : -1};
    uint32_t which;
    bool begins = meeting_row(model, meeting_of(model)->choosing.cursor, &which) == ROW_BEGIN;
    const struct list beginning = {.rows = &begin, .count = 1, .chosen = begins ? 0 : -1};
    const struct phrase who = {stage_say(stage, WORD_WHO_IS_THERE), STYLE_DIM},
                        questions = {stage_say(stage, WORD_WHICH_QUESTIONS), STYLE_DIM};
    uint32_t last = meeting_rows(model) - 1;
    const struct shared_list lists[] = {{model, &going_on, 0},
                                        {model, &lessons, last - model->home.lesson_count},
                                        {model, &beginning, last},
                                        {model, &rest, last - (uint32_t)rest.count}};
    struct prose how = {.model = model};
    prose_put_note(&how, NULL, stage_say(stage, WORD_A_QUESTION_HAS), STYLE_DIM);
    prose_put_note(&how, NULL, stage_say(stage, WORD_CUTS_NOTHING), STYLE_DIM);
    enum { ALL, GO_ON, PEOPLE, WHO, NAMES, LESSONS, WHICH, LIST, LEFT, RIGHT, BEGIN, HOW, BOXES };
    struct box boxes[BOXES] = {
        [ALL] = {.gap = 1},
        [GO_ON] = {.rows = {meeting_is_half_done(model), 0, 0},
                   .draw = shared_draw,
                   .what = &lists[0]},
        [PEOPLE] = {.rows = {2, 0, 0}},
        [WHO] = {PEOPLE, .rows = {1, 0, 0}, .draw = text_draw, .what = &who},
        [NAMES] = {PEOPLE, .rows = {1, 0, 0}, .draw = names_draw, .what = model},
        [LESSONS] = {.rows = {lessons.count < 9 ? 4 : 10, 0, 0}},
        [WHICH] = {LESSONS, .rows = {1, 0, 0}, .draw = text_draw, .what = &questions},
        [LIST] = {LESSONS, .across = true, .rows = {3, lessons.count, 0}},
        [LEFT] = {LIST, .columns = {1, 0, 1}, .draw = shared_draw, .what = &lists[1]},
        [RIGHT] = {LIST, .columns = {two, 0, two}, .draw = shared_draw, .what = &lists[3]},
        [BEGIN] = {.rows = {1, 0, 0}, .draw = shared_draw, .what = &lists[2]},
        [HOW] = page_prose(&how, canvas->columns, 1),
    };
    page_boxes_draw(boxes, BOXES, canvas);
}

void view_meeting(const struct model *model, struct canvas *canvas)
{
    static struct stage stage;
    stage_take(&stage, model);
    page_draw(&stage,
              (struct form){.title = stage_say(&stage, WORD_MEETING),
                            .clock = stage_say(&stage, WORD_EIGHT_MINUTES)},
              choosing_draw, canvas);
}

/* --- one sentence each ------------------------------------------------------------------------ */

/* What one has said, or is typing. */
struct saying {
    struct prose said;
    struct typing typing;
};

static struct box saying_take(struct stage *stage, uint32_t person, struct saying *saying,
                              int columns)
{
    const struct model *model = stage->model;
    const char *name = person_name(model, person), *words = meeting_of(model)->sentences[person];
    name = stage_print(stage, "%s%*s", name, NAME_CELLS - canvas_width(name), "");
    *saying = (struct saying){{.model = model}, {name, NULL, &model->field}};
    if (model->asking == FIELD_SENTENCE && person == meeting_of(model)->person)
        return (struct box){.rows = {1, 0, 0}, .draw = typing_draw, .what = &saying->typing};
    prose_put(&saying->said, (struct paragraph){{stage_print(stage, "%s  ", name), STYLE_STRONG},
                                                {words[0] ? words : "-", STYLE_PLAIN},
                                                .kind = PARAGRAPH_PLAIN});
    return (struct box){.rows = {1, prose_rows(&saying->said, columns), 0},
                        .draw = prose_draw,
                        .what = &saying->said};
}

static void sentences_draw(struct stage *stage, struct canvas *canvas)
{
    const struct model *model = stage->model;
    const struct question *question = stage->now.question;
    struct prose asked = {.model = model}, what = {.model = model}, homework = {.model = model};
    struct saying sayings[PEOPLE_MAX];
    prose_put_question(&asked, question);
    prose_put_note(&what, NULL, stage_say(stage, WORD_WHAT_TO_TAKE), STYLE_PLAIN);
    prose_put_note(&homework, NULL, stage_say(stage, WORD_HOMEWORK), STYLE_DIM);
    enum { ALL, ASKED, PICTURE, COUNTED, WHAT, PEOPLE, HOMEWORK, FIRST };
    struct box boxes[FIRST + PEOPLE_MAX] = {
        [ALL] = {.gap = 1},
        [ASKED] = page_prose(&asked, canvas->columns, 3),
        [PICTURE] = {.rank = 4, .rows = {8, 14, 0}, .draw = page_picture_draw, .what = &stage},
        [COUNTED] = {.rank = 2,
                     .rows = {question ? guesses_told_rows(stage, canvas) : 0, 0, 0},
                     .draw = guesses_told_draw,
                     .what = &stage},
        [WHAT] = page_prose(&what, canvas->columns, 0),
        [PEOPLE] = {.rows = {(int)meeting_of(model)->people, 0, 0}},
        [HOMEWORK] = page_prose(&homework, canvas->columns, 1),
    };
    for (uint32_t i = 0; i < meeting_of(model)->people; i++) {
        boxes[FIRST + i] = saying_take(stage, i, &sayings[i], canvas->columns);
        boxes[FIRST + i].in = PEOPLE;
    }
    page_boxes_draw(boxes, FIRST + (int)meeting_of(model)->people, canvas);
}

void view_sentence(const struct model *model, struct canvas *canvas)
{
    static struct stage stage;
    const struct lesson *next = meeting_lesson(model, meeting_of(model)->at + 1);
    live_stage_take(&stage, model);
    page_draw(
        &stage,
        (struct form){.step = stage_say(&stage, WORDS_OF_PHASE + PHASE_SENTENCE), .clock = ""},
        sentences_draw, canvas);
    if (next && model->asking == FIELD_NONE)
        draw_status(model, canvas, STYLE_STRONG,
                    stage_print(&stage, stage_say(&stage, WORD_NEXT_IS), next->number,
                                next->text[model->language].title));
}
