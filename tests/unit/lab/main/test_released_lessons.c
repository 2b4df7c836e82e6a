/*
 * Tests that the progress and links that learners created with released lessons still work with the
 * current ones.
 */
/* Tier: ci, costly. */
#include "tests/unit/fixtures/host_fixture.h"
#include "tests/unit/fixtures/progress_fixture.h"
#include "tests/unit/fixtures/live_fixture.h"

#include "lab/course/lesson/retired.h"
#include "lab/modes/lesson/flow/save.h"
#include "lab/modes/meeting/scenarios.h"
#include "lab/modes/meeting/meeting.h"

#define QUESTIONS_0_8_0 OUTAGE_SOURCE_DIR "/tests/released/questions-0.8.0.tsv"

static const struct question *question_named(const struct lesson_text *text, const char *name)
{
    for (uint32_t i = 0; i < text->question_count; i++)
        if (strcmp(text->questions[i].name, name) == 0)
            return &text->questions[i];
    return NULL;
}

static void assert_same_words(const char *marked, const char *plain)
{
    char unmarked[LINE_BYTES * 2];
    assert_int_equal(marked != NULL, plain != NULL);
    if (!marked)
        return;
    lesson_plain(&TEXT_CLEARED(unmarked), marked, marked + strlen(marked));
    assert_string_equal(unmarked, plain);
}

/* A record holds a number or the position of a choice, so a name must keep its meaning. */
static void assert_kept_or_retired(const struct lesson *current, const struct question *old,
                                   enum language language)
{
    const struct question *current_question = question_named(&current->text[language], old->name);
    const struct retired_question *retired = retired_find(current->id, old->name);
    if (!current_question == !retired)
        fail_msg("%s: `%s` must be either asked or in retired.def", current->id, old->name);
    if (retired) {
        assert_same_words(old->words, retired->text[language][0]);
        for (unsigned i = 0; i < LESSON_CHOICES; i++)
            assert_same_words(old->choices[i], retired->text[language][1 + i]);
    } else if (current_question &&
               (current_question->form != old->form ||
                current_question->answer_choice != old->answer_choice ||
                (old->form == QUESTION_NUMBER && strcmp(current_question->unit, old->unit) != 0))) {
        fail_msg("%s: `%s` has changed, so it needs a new name", current->id, old->name);
    }
}

/* A line of questions-0.8.0.tsv. The strings point into `line`. */
struct released_question {
    char line[2048];
    const char *lesson, *act;
    enum language language;
    struct question question;
};

static bool read_released_question(FILE *file, struct released_question *released)
{
    enum {
        CELL_LESSON,
        CELL_ACT,
        CELL_NAME,
        CELL_LANGUAGE,
        CELL_FORM,
        CELL_ANSWER,
        CELL_UNIT,
        CELL_TEXT,
        CELLS = CELL_TEXT + 1 + LESSON_CHOICES
    };
    char *cells[CELLS] = {0};
    struct question *question = &released->question;
    do {
        if (!fgets(released->line, sizeof released->line, file))
            return false;
    } while (released->line[0] == '#');
    for (int i = 0; i < CELLS; i++)
        cells[i] = strtok(i ? NULL : released->line, "\t\n");
    released->lesson = cells[CELL_LESSON];
    released->act = cells[CELL_ACT];
    released->language = strcmp(cells[CELL_LANGUAGE], "ko") == 0 ? LANGUAGE_KO : LANGUAGE_EN;
    *question = (struct question){
        .words = cells[CELL_TEXT],
        .answer_choice = (char)(cells[CELL_ANSWER][0] == '-' ? 0 : cells[CELL_ANSWER][0]),
        .form = strcmp(cells[CELL_FORM], "number") == 0   ? QUESTION_NUMBER
                : strcmp(cells[CELL_FORM], "choice") == 0 ? QUESTION_CHOICE
                                                          : QUESTION_MAP};
    text_add(&TEXT(question->name), cells[CELL_NAME]);
    text_add(&TEXT(question->unit), strcmp(cells[CELL_UNIT], "-") == 0 ? "" : cells[CELL_UNIT]);
    memcpy(question->choices, cells + CELL_TEXT + 1, sizeof question->choices);
    return true;
}

/* A guest's link must open the same question, or show a notice that the question has been
 * replaced. */
static void assert_link_opens(struct lab *lab, const struct lesson *current,
                              const struct released_question *released)
{
    char link[LINE_BYTES];
    const struct question *current_question =
        question_named(&current->text[LANGUAGE_EN], released->question.name);
    snprintf(link, sizeof link, "#meeting=%s:%s", released->lesson, released->act);
    model_home(&lab->model);
    assert_true(open_url(lab, link));
    if (!flow_active(&lab->model)) {
        field_set(&lab->model.field, "Minsu");
        press(lab, KEY_CODE_ENTER);
    }
    uint32_t act = flow_of(&lab->model)->act;
    bool has_notice = strstr(lab->model.message, "has been replaced") != NULL;
    if (current_question ? act != current_question->part || has_notice
                         : act != act_default(current) || !has_notice)
        fail_msg("%s opens %s, %s a notice", link, act_name(current, act),
                 has_notice ? "with" : "without");
}

static void the_questions_and_links_of_0_8_0_keep_their_meaning(void **state)
{
    FILE *file = fopen(QUESTIONS_0_8_0, "r");
    struct lab *lab = open_lab(LANGUAGE_EN);
    struct released_question released;
    unsigned compared = 0;
    (void)state;
    assert_non_null(file);
    lab->model.slices = true;
    for (; read_released_question(file, &released); compared++) {
        const struct lesson *current =
            home_open(&lab->model, meeting_find_subject(&lab->model, released.lesson));
        assert_kept_or_retired(current, &released.question, released.language);
        if (released.language == LANGUAGE_EN)
            assert_link_opens(lab, current, &released);
    }
    assert_int_equal(compared, 2 * 78);
    assert_int_equal(fclose(file), 0);
    close_lab(lab);
}

static void store_attempt(struct progress *progress, const char *id, const char *question)
{
    struct saved_attempt attempt = attempt_of(id, NOW);
    struct saved_guess guess = guess_of(0, 0);
    attempt.step = STEP_WATCH;
    snprintf(guess.lesson, sizeof guess.lesson, "%s", id);
    snprintf(guess.question, sizeof guess.question, "%s", question);
    assert_true(progress_save(progress, &attempt, NOW));
    assert_true(progress_guess(progress, &guess));
}

static void an_unfinished_lesson_resumes_and_its_links_open(void **state)
{
    struct where location = place_make();
    struct progress *progress = open_good(&location);
    struct lab *lab = open_lab(LANGUAGE_EN);
    struct model *model = &lab->model;
    (void)state;
    save_open(model, progress, NULL);
    FILE *file = fopen(QUESTIONS_0_8_0, "r");
    assert_non_null(file);
    char id[LINE_BYTES] = "";
    for (struct released_question released; read_released_question(file, &released);) {
        if (strcmp(released.lesson, id) <= 0) /* Only each lesson's first question is answered. */
            continue;
        text_add(&TEXT_CLEARED(id), released.lesson);

        char link[LINE_BYTES] = "";
        store_attempt(progress, id, released.question.name);
        text_printf(&TEXT(link), "#%s&step=guess&part=%d", id, LESSON_PARTS);
        assert_true(open_url(lab, link));
        assert_true(flow_active(model));
        assert_int_equal(flow_of(model)->attempt.started_ms, NOW);
        assert_in_range(flow_of(model)->step, STEP_PREDICT, STEP_WATCH);
        assert_in_range(flow_of(model)->act, 0, flow_acts(model) - 1);
        model_home(model);
    }
    assert_int_equal(fclose(file), 0);
    close_lab(lab);
    progress_close(progress);
    place_remove(&location);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_questions_and_links_of_0_8_0_keep_their_meaning),
        cmocka_unit_test(an_unfinished_lesson_resumes_and_its_links_open),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
