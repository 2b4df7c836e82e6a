/* A lesson's live screen, played by keys up to a moment, and the numbers that it must show then. */
#ifndef TESTS_UNIT_LIVE_FIXTURE_H
#define TESTS_UNIT_LIVE_FIXTURE_H

#include "tests/unit/lab_fixture.h"

#include "lab/app/figures.h"
#include "lab/course/lesson/run.h"

/* The lesson with this number, in Try. */
static inline struct lab *open_at(enum language language, uint32_t number)
{
    struct lab *lab = open_lab(language);
    assert_true(canvas_resize(&lab->canvas, 40, 120));
    flow_open(&lab->model, lesson_numbered(lab, number));
    press(lab, KEY_CODE_ENTER);
    return lab;
}

static inline void to_question(struct lab *lab)
{
    while (lab->model.asking != FIELD_GUESS)
        press(lab, KEY_CODE_ENTER);
}

static inline void guess(struct lab *lab, const char *words)
{
    to_question(lab);
    type(lab, words);
    press(lab, KEY_CODE_ENTER);
    assert_int_equal(flow_of(&lab->model)->step, STEP_WATCH);
}

/* The clock stands there: then each number is exact. */
static inline void run_to(struct lab *lab, uint64_t ms)
{
    if (!drive_moving(&lab->model.drive))
        type(lab, " ");
    while (now_ns(lab) < ms * MS_NS && drive_moving(&lab->model.drive))
        pass(lab, FRAME_NS);
    if (drive_moving(&lab->model.drive))
        type(lab, " ");
}

static inline void to_its_end(struct lab *lab)
{
    if (!drive_moving(&lab->model.drive))
        type(lab, " ");
    pass_all(lab);
    assert_int_equal(lab->model.asking, FIELD_SAW);
}

static inline int64_t metric(struct lab *lab, const char *name)
{
    struct value value;
    assert_int_equal(lesson_place(lab->model.session, name, &value), TOLD_KNOWN);
    return value.number;
}

static inline int64_t seconds(struct lab *lab, const char *name)
{
    return metric(lab, name) / (int64_t)SECOND_NS;
}

/* "3,609" between two words; on the smallest screen, too. */
static inline void assert_counts(struct lab *lab, const char *before, int64_t number,
                                 const char *after)
{
    char words[160];
    struct text text = TEXT(words);
    text_clear(&text);
    text_add(&text, before);
    figures_add_count(&text, &lab->model, number);
    text_add(&text, after);
    assert_true(canvas_resize(&lab->canvas, 24, 80));
    assert_shows(lab, words);
    assert_true(canvas_resize(&lab->canvas, 40, 120));
    assert_shows(lab, words);
}

#endif
