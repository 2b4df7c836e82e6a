/* Walking through a lesson as a learner does, with every page turned, and comparing what was drawn
 * with its text.  The worlds are run once: each page is turned in both languages. */
#include "lab/screens/lesson/steps/check_cut.h"

#include <stdlib.h>
#include <string.h>

#include "lab/app/drive.h"
#include "lab/screens/lesson/flow/flow.h"
#include "lab/screens/lesson/flow/prose_words.h"
#include "lab/screens/lesson/flow/review_run.h"
#include "lab/app/panel.h"
#include "lab/app/update.h"
#include "lab/course/lesson/run.h"
#include "lab/app/view/view.h"

#define FRAME_NS    (100 * MS_NS)
#define ROWS_KEPT   4096
#define ROW_BYTES   400
#define WIDTH_LEAST 12 /* narrower is no column */

/* What was drawn since the step began: rows of one page after the other. */
struct walk {
    struct model model;
    struct canvas canvas;
    struct {
        char (*rows)[ROW_BYTES];
        unsigned count;
    } drawn[LANGUAGES];
    lesson_cut *report;
    void *user;
};

/* Goes on in this language; false behind the last one. */
static bool speak(struct walk *walk, unsigned language)
{
    if (language < LANGUAGES && walk->model.language != (enum language)language)
        model_set_language(&walk->model, (enum language)language);
    return language < LANGUAGES;
}

/* --- what was drawn --------------------------------------------------------------------------- */

static void forget_rows(struct walk *walk)
{
    for (unsigned language = 0; language < LANGUAGES; language++)
        walk->drawn[language].count = 0;
}

static void take_page(struct walk *walk)
{
    char(*rows)[ROW_BYTES] = walk->drawn[walk->model.language].rows;
    unsigned *count = &walk->drawn[walk->model.language].count;
    walk->model.scroll_most = view_render(&walk->model, &walk->canvas);
    for (int i = 0; i < walk->canvas.rows && *count + 1 < ROWS_KEPT; i++)
        canvas_row(&walk->canvas, i, rows[(*count)++], ROW_BYTES);
    rows[(*count)++][0] = 0; /* no line goes on from one page to the next */
}

static void take_pages_spoken(struct walk *walk)
{
    walk->model.scroll = 0;
    take_page(walk);
    for (uint32_t most = walk->model.scroll_most; walk->model.scroll < most;) {
        walk->model.scroll++;
        take_page(walk);
    }
    walk->model.scroll = 0;
}

static void take_pages(struct walk *walk)
{
    for (unsigned language = 0; speak(walk, language); language++)
        take_pages_spoken(walk);
}

/* --- is it there ------------------------------------------------------------------------------ */

struct lines {
    const struct walk *walk;
    char before[ROW_BYTES];
    unsigned count;
    bool missing;
};

/* A line stands below the one before it, or is the first. */
static void look_for(void *user, const char *line)
{
    struct lines *lines = user;
    const struct walk *walk = lines->walk;
    char(*rows)[ROW_BYTES] = walk->drawn[walk->model.language].rows;
    const unsigned count = walk->drawn[walk->model.language].count;
    bool found = false;
    for (unsigned i = 0; i < count && !found && !lines->missing; i++)
        found = strstr(rows[i], line) &&
                (lines->count == 0 || (i && strstr(rows[i - 1], lines->before)));
    lines->missing = !found;
    lines->count++;
    struct text before = TEXT(lines->before);
    text_add(&before, line);
}

/* It was drawn whole in a column of some width. */
static bool is_whole(const struct walk *walk, const char *words)
{
    for (int width = walk->canvas.columns; width >= WIDTH_LEAST; width--) {
        struct lines lines = {.walk = walk};
        canvas_wrap(words, width, look_for, &lines);
        if (!lines.missing)
            return true;
    }
    return false;
}

static void check_words(struct walk *walk, uint32_t line, const char *words)
{
    struct marked marked;
    prose_mark(&walk->model, &marked, words);
    if (!is_whole(walk, marked.text))
        walk->report(walk->user, walk->model.language, line, marked.text);
}

/* Of code each line by itself. */
static void check_code(struct walk *walk, const struct block *block)
{
    const char *words = block->words;
    while (*words) {
        char line[ROW_BYTES];
        struct text text = TEXT(line);
        size_t length = strcspn(words, "\n");
        text_add_bytes(&text, words + strspn(words, " "), length - strspn(words, " "));
        if (!is_whole(walk, line))
            walk->report(walk->user, walk->model.language, block->line, line);
        words += length + (words[length] == '\n');
    }
}

static void check_blocks_spoken(struct walk *walk, enum lesson_step step)
{
    const struct lesson_text *text = flow_text(&walk->model);
    for (uint32_t i = 0; i < text->block_count[step]; i++) {
        const struct block *block = &text->blocks[step][i];
        if (!flow_shows(&walk->model, step, block))
            continue;
        if (block->kind == BLOCK_CODE)
            check_code(walk, block);
        else if (block->kind == BLOCK_PARAGRAPH || block->kind == BLOCK_ITEM ||
                 block->kind == BLOCK_ASK)
            check_words(walk, block->line, block->words);
    }
}

static void check_blocks(struct walk *walk, enum lesson_step step)
{
    for (unsigned language = 0; speak(walk, language); language++)
        check_blocks_spoken(walk, step);
}

/* `asked` says which question it is, in the language that is spoken. */
static void check_question(struct walk *walk,
                           const struct question *asked(const struct model *model))
{
    for (unsigned language = 0; speak(walk, language); language++) {
        const struct question *question = asked(&walk->model);
        check_words(walk, question->line, question->words);
        for (int i = 0; i < LESSON_CHOICES && question->choices[i]; i++)
            check_words(walk, question->line, question->choices[i]);
    }
}

/* --- the steps -------------------------------------------------------------------------------- */

static void run_out(struct model *model)
{
    while (drive_moving(&model->drive)) {
        drive_time(model, FRAME_NS);
        while (drive_work(model))
            ;
    }
}

static void walk_step(struct walk *walk, enum lesson_step step)
{
    flow_step(&walk->model, step);
    drive_play(&walk->model, false);
    forget_rows(walk);
    take_pages(walk);
    check_blocks(walk, step);
}

/* The situation is one key away from every question. */
static void walk_situation(struct walk *walk)
{
    walk->model.overlay = OVERLAY_SITUATION;
    forget_rows(walk);
    take_pages(walk);
    check_blocks(walk, STEP_BRIEF);
    for (unsigned language = 0; speak(walk, language); language++) {
        const struct question *question = flow_question(&walk->model);
        if (question)
            check_words(walk, question->line, question->words);
    }
    walk->model.overlay = OVERLAY_NONE;
}

static void guess_anything(struct model *model)
{
    const struct question *question = flow_question(model);
    struct field *field = &flow_of(model)->guesses[flow_of(model)->question][0].field;
    if (question->form == QUESTION_MAP)
        flow_mark(model, 0);
    else
        field_set(field, question->form == QUESTION_CHOICE ? "a" : "1");
    flow_lock(model);
}

static void walk_questions(struct walk *walk)
{
    struct model *model = &walk->model;
    flow_step(model, STEP_PREDICT);
    while (model->asking == FIELD_GUESS) {
        const uint32_t asked = flow_of(model)->question;
        forget_rows(walk);
        take_pages(walk);
        check_blocks(walk, STEP_PREDICT);
        check_question(walk, flow_question);
        walk_situation(walk);
        guess_anything(model);
        if (model->asking == FIELD_GUESS && flow_of(model)->question == asked)
            return; /* the question accepts no guess: another lesson check reports that */
    }
}

/* What is said before the fault, and what when it is over. */
static void walk_watch(struct walk *walk)
{
    struct model *model = &walk->model;
    forget_rows(walk);
    take_pages(walk);
    run_out(model);
    take_pages(walk);
    flow_finish(model);
    run_out(model);
    take_pages(walk);
    model->asking = FIELD_NONE; /* "look again first" */
    take_pages(walk);
    check_blocks(walk, STEP_WATCH);
}

static int64_t number_of(const struct model *model, uint32_t at, const struct belief *belief)
{
    const char *names[LESSON_MARKS];
    int64_t bits = 0;
    if (!belief->mark)
        return belief->from;
    if (belief->mark[0] != '-')
        lesson_marks_read(belief->mark, names, flow_marks(model, at, names), &bits);
    return bits;
}

/* For each wrong guess, checks that the page shows the text of its belief. */
static void walk_beliefs(struct walk *walk, uint32_t at)
{
    struct model *model = &walk->model;
    const uint32_t count = flow_text(model)->questions[at].belief_count;
    for (uint32_t i = 0; i < count; i++) {
        const struct belief *belief = &flow_text(model)->questions[at].beliefs[i];
        flow_of(model)->guesses[at][0].number = number_of(model, at, belief);
        if (flow_belief(model, at, 0) != belief)
            continue; /* another one is named for this guess */
        forget_rows(walk);
        take_pages(walk);
        for (unsigned language = 0; speak(walk, language); language++) {
            belief = &flow_text(model)->questions[at].beliefs[i];
            check_words(walk, belief->line, belief->words);
        }
    }
}

static void walk_act(struct walk *walk)
{
    struct model *model = &walk->model;
    walk_questions(walk);
    if (flow_of(model)->step != STEP_WATCH)
        flow_step(model, STEP_WATCH);
    model->asking = FIELD_NONE;
    walk_watch(walk);
    walk_step(walk, STEP_EXPLAIN);
    for (uint32_t i = 0; i < flow_text(model)->question_count && i < QUESTIONS_MAX; i++)
        if (flow_asks(model, i))
            walk_beliefs(walk, i);
}

static void walk_vary(struct walk *walk)
{
    struct model *model = &walk->model;
    walk_step(walk, STEP_VARY);
    for (unsigned language = 0; speak(walk, language); language++) {
        const struct lesson_text *text = flow_text(model);
        for (uint32_t i = 0; i < text->goal_count; i++)
            check_words(walk, text->goals[i].line, text->goals[i].words);
    }
    flow_of(model)->hints = flow_hints(model);
    take_pages(walk);
    for (unsigned language = 0; speak(walk, language); language++) {
        const struct lesson_text *text = flow_text(model);
        for (uint32_t i = 0; i < text->block_count[STEP_VARY]; i++)
            if (text->blocks[STEP_VARY][i].kind == BLOCK_HINT)
                check_words(walk, text->blocks[STEP_VARY][i].line,
                            text->blocks[STEP_VARY][i].words);
    }
}

static void walk_review(struct walk *walk, struct lesson *lesson, uint32_t at)
{
    struct model *model = &walk->model;
    review_of(model)->question = at;
    review_anew(model, lesson);
    const struct question *question = review_question(model);
    if (!question)
        return;
    forget_rows(walk);
    take_pages(walk);
    check_question(walk, review_question);
    field_set(&review_of(model)->field, question->form == QUESTION_CHOICE ? "a" : "1");
    review_lock(model);
    take_pages(walk);
    for (unsigned language = 0; speak(walk, language); language++) {
        const struct lesson_text *text = &lesson->text[language];
        for (uint32_t i = 0; review_of(model)->locked && i < text->block_count[STEP_REVIEW]; i++)
            if (text->blocks[STEP_REVIEW][i].kind == BLOCK_PARAGRAPH &&
                review_shows(model, &text->blocks[STEP_REVIEW][i]))
                check_words(walk, text->blocks[STEP_REVIEW][i].line,
                            text->blocks[STEP_REVIEW][i].words);
    }
}

static void walk_lesson(struct walk *walk, struct lesson *lesson)
{
    struct model *model = &walk->model;
    flow_open(model, 0);
    if (!flow_active(model))
        return;
    walk_step(walk, STEP_BRIEF);
    walk_step(walk, STEP_TRY);
    for (uint32_t act = 0; act < flow_acts(model) && flow_of(model)->step < STEP_VARY; act++) {
        walk_act(walk);
        flow_next(model);
    }
    walk_vary(walk);
    walk_step(walk, STEP_WORK);
    if (lesson->text[LANGUAGE_EN].review_count && review_open(model, 0))
        for (uint32_t i = 0; i < lesson->text[LANGUAGE_EN].review_count; i++)
            walk_review(walk, lesson, i);
}

/* Makes this lesson the only one on the home screen, so that its index is 0. */
static void only_lesson(struct model *model, struct lesson *lesson)
{
    for (uint32_t i = 0; i < model->home.lesson_count; i++)
        lesson_close(model->home.lessons[i]);
    model->home.lessons[0] = lesson;
    model->home.lesson_count = 1;
}

void view_cut(const struct screen *const *screens, struct lesson *lesson, lesson_cut *report,
              void *user)
{
    struct walk *walk = calloc(1, sizeof *walk);
    if (!walk)
        return;
    walk->report = report;
    walk->user = user;
    bool room = true;
    for (unsigned language = 0; language < LANGUAGES; language++) {
        walk->drawn[language].rows = calloc(ROWS_KEPT + 1, ROW_BYTES);
        room = room && walk->drawn[language].rows;
    }
    model_init(&walk->model, screens, LANGUAGE_EN);
    if (room && canvas_init(&walk->canvas, ROWS_NEEDED, COLUMNS_NEEDED)) {
        only_lesson(&walk->model, lesson);
        update_size(&walk->model, ROWS_NEEDED, COLUMNS_NEEDED);
        walk_lesson(walk, lesson);
        canvas_release(&walk->canvas);
        walk->model.home.lesson_count = 0; /* the caller closes it */
    }
    model_release(&walk->model);
    for (unsigned language = 0; language < LANGUAGES; language++)
        free(walk->drawn[language].rows);
    free(walk);
}
