/*
 * Tests that every question is shown in full, with its own facts and hints, even on the smallest
 * screens.
 */
/* Tier: ci, exhaustive, slow, cost=10. */
#include "tests/unit/fixtures/lesson_film.h"
#include "tests/unit/fixtures/lesson_folder.h"

#include <ctype.h>

#include "lab/course/lesson/annotations.h"
#include "lab/modes/lesson/flow/prose_words.h"

#define SCREEN_BYTES    16384
#define MAX_GUESS_WORDS 100
#define CODE_WORDS      20 /* A listing must not squeeze the facts until they are cryptic. */

static const int sizes[][2] = {{23, 80}, {PHONE_ROWS, PHONE_COLUMNS}, {40, 120}};

/* Appends the text without spaces, style marks and borders, so that wrapped text can still be
 * found. */
static void append_visible_characters(char *out, size_t *used, const char *text)
{
    for (; *text; text++)
        if (strncmp(text, "│", 3) == 0)
            text += 2;
        else if ((unsigned char)*text > ' ' && !strchr("`*", *text) && *used + 1 < SCREEN_BYTES)
            out[(*used)++] = *text;
    out[*used] = 0;
}

static bool shows_prose(struct lab *lab, const char *prose)
{
    static char screen[SCREEN_BYTES], expected[SCREEN_BYTES];
    char row[1024], filled[PROSE_BYTES];
    size_t used = 0, expected_used = 0;
    view_render(&lab->model, &lab->canvas);
    for (int i = 0; i < lab->canvas.rows; i++) {
        canvas_row(&lab->canvas, i, row, sizeof row);
        append_visible_characters(screen, &used, row);
    }
    prose_add(&TEXT(filled), &lab->model, prose);
    append_visible_characters(expected, &expected_used, filled);
    return strstr(screen, expected) != NULL;
}

/* A phone's page scrolls, so the text only has to be fully visible at one scroll position. */
static bool has_prose(struct lab *lab, const char *prose)
{
    uint32_t scroll = lab->model.scroll;
    bool found = shows_prose(lab, prose);
    for (uint32_t at = 0; !found && lab->canvas.phone && at <= lab->canvas.scroll_most; at++) {
        lab->model.scroll = at;
        found = shows_prose(lab, prose);
    }
    lab->model.scroll = scroll;
    return found;
}

static void assert_prose(struct lab *lab, const char *prose)
{
    if (!has_prose(lab, prose))
        assert_shows(lab, prose);
}

static void assert_question_fully_visible(struct lab *lab)
{
    const struct question *question = flow_question(&lab->model);
    char facts[PROSE_BYTES] = "";
    lesson_facts(&TEXT(facts), flow_text(&lab->model), STEP_PREDICT, question->part);
    assert_prose(lab, facts);
    assert_prose(lab, question->words);
    for (int i = 0; i < LESSON_CHOICES && question->choices[i]; i++)
        assert_prose(lab, question->choices[i]);
    if (!lab->canvas.phone && lab->canvas.scroll_most)
        fail_msg("The picture of %s %s is cut", flow_of(&lab->model)->lesson->id, question->name);
    if (!flow_question_hint(&lab->model, 0))
        return;
    assert_false(has_prose(lab, flow_question_hint(&lab->model, 0)));
    type(lab, "h");
    assert_prose(lab, flow_question_hint(&lab->model, 0));
    assert_prose(lab, question->words);
    flow_of(&lab->model)->hints_shown = 0;
    lab->model.scroll = 0;
}

/* A word is anything between blanks that has a letter or a digit, so borders do not count. */
static unsigned count_screen_words(struct lab *lab)
{
    unsigned count = 0;
    view_render(&lab->model, &lab->canvas);
    for (int i = 0; i < lab->canvas.rows; i++) {
        char row[1024];
        bool is_word_counted = false;
        canvas_row(&lab->canvas, i, row, sizeof row);
        for (const char *at = row; *at; at++) {
            count += !is_word_counted && isalnum((unsigned char)*at);
            is_word_counted = *at != ' ' && (is_word_counted || isalnum((unsigned char)*at));
        }
    }
    return count;
}

/* Prints an error instead of failing, so that one run lists every question that is too long. */
static bool is_within_budget(struct lab *lab)
{
    film_resize(lab, 40, 120, LANGUAGE_EN);
    unsigned words = count_screen_words(lab);
    const char *view = flow_view(&lab->model);
    unsigned max_words = MAX_GUESS_WORDS + (view && strcmp(view, "code") == 0 ? CODE_WORDS : 0);
    if (words > max_words)
        print_error("Guess of %s %s has %u words\n", flow_of(&lab->model)->lesson->id,
                    flow_question(&lab->model)->name, words);
    return words <= max_words;
}

static void every_question_is_fully_visible_with_its_facts(void **)
{
    struct lab *lab = open_lab(LANGUAGE_EN);
    struct model *model = &lab->model;
    unsigned too_long = 0;
    assert_true(home_of(model)->lesson_count >= 18);
    for (uint32_t lesson = 0; lesson < home_of(model)->lesson_count; lesson++) {
        if (!is_lesson_tested(home_of(model)->lessons[lesson]->number))
            continue;
        flow_open(model, lesson);
        for (uint32_t i = 0; i < flow_question_count(model); i++) {
            skip_to_question(lab, i);
            for (size_t k = 0; k < LANGUAGES * sizeof sizes / sizeof *sizes; k++) {
                film_resize(lab, sizes[k / LANGUAGES][0], sizes[k / LANGUAGES][1],
                            (enum language)(k % LANGUAGES));
                assert_question_fully_visible(lab);
            }
            too_long += !is_within_budget(lab);
        }
    }
    close_lab(lab);
    assert_int_equal(too_long, 0);
}

/* With 6 sentences the picture shrinks, and with 40 the text scrolls. */
static void long_text_takes_rows_from_the_picture_and_then_scrolls(void **)
{
    static const char *const anchors[] = {"Are those orders", "About 5,000 orders"};
    for (size_t k = 0; k < 8; k++) {
        struct folder folder = folder_open();
        char text[PROSE_BYTES];
        struct text longer = TEXT(text);
        int sentences = k & 1 ? 40 : 6;
        bool in_question = k & 2;
        for (int i = 0; i < (in_question ? sentences / 2 : sentences); i++)
            text_printf(&longer, "This is sentence %d here. ", i);
        text_printf(&longer, "Lastword. %s", anchors[in_question]);
        folder_change(&folder, "en.md", anchors[in_question], text);
        struct lab *lab = open_at(LANGUAGE_EN, 1);
        film_resize(lab, sizes[k / 4][0], sizes[k / 4][1], LANGUAGE_EN);
        for (int i = 0;
             i < 60 && !(has_prose(lab, "Lastword.") && has_prose(lab, "How many are gone?")); i++)
            press(lab, KEY_CODE_PAGE_DOWN);
        assert_prose(lab, "Lastword.");
        assert_prose(lab, "How many are gone?");
        for (int i = 0; i < 3; i++)
            press(lab, KEY_CODE_PAGE_DOWN);
        assert_shows(lab, "Type a number");
        assert_shows(lab, "Next question");
        close_lab(lab);
        folder_close(&folder);
    }
}

static void an_act_may_have_a_picture_of_its_own(void **)
{
    struct lab *lab = open_at(LANGUAGE_EN, 7);
    assert_string_equal(flow_view(&lab->model), "ladder");
    skip_to_question(lab, 2);
    assert_string_equal(flow_view(&lab->model), "ports");
    close_lab(lab);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_question_is_fully_visible_with_its_facts),
        cmocka_unit_test(long_text_takes_rows_from_the_picture_and_then_scrolls),
        cmocka_unit_test(an_act_may_have_a_picture_of_its_own),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
