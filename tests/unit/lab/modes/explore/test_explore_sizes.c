/*
 * Tests that the built-in experiments fit every screen size in both languages, and that no screen
 * has too many words.
 */
/* Tier: ci, exhaustive, slow, cost=20. */
#include <ctype.h>

#include "tests/unit/fixtures/dice.h"
#include "tests/unit/fixtures/live_screen_checks.h"

#define MAX_WORDS  140
#define CODE_WORDS 40 /* The stepper also lists the code of two requests. */
#define LESSONS    30

static struct dice rng = {1};
static int max_words_seen;

/* The time axis is the last row in which a click moves the clock. Its ticks are figures, although
 * their unit is a letter. */
static int count_axis_ticks(const struct canvas *canvas)
{
    int count = 0, axis_row = -1;
    for (int i = canvas->rows * canvas->columns - 1; i > 0; i--) {
        const struct cell *cell = &canvas->cells[i];
        if (cell->spot_kind != SPOT_TIME || i / canvas->columns < axis_row)
            continue;
        axis_row = i / canvas->columns;
        count += strcmp(cell->bytes, "s") == 0 || strcmp(cell->bytes, "초") == 0;
    }
    return count;
}

/* A word has a letter, so figures and drawings do not count. */
static int count_words(struct lab *lab)
{
    int count = 0;
    for (int i = 0; i < lab->canvas.rows; i++) {
        char row[2048];
        bool is_word_counted = false;
        canvas_row(&lab->canvas, i, row, sizeof row);
        for (const unsigned char *byte = (const unsigned char *)row; *byte; byte++) {
            bool is_letter = isalpha(*byte) || (*byte >= 0xEA && *byte <= 0xED);
            count += is_letter && !is_word_counted;
            is_word_counted = *byte != ' ' && (is_word_counted || is_letter);
        }
    }
    return count - count_axis_ticks(&lab->canvas);
}

static void assert_or_print_screen(struct lab *lab, bool condition, const char *message)
{
    for (int row = 0; !condition && row < lab->canvas.rows; row++)
        print_message("|%s\n", page_row(lab, row));
    if (!condition)
        fail_msg("%s", message);
}

/* The canvas does not detect text that is shortened with an ellipsis, or a caption that ends
 * early for lack of space. */
static void assert_no_text_truncated(struct lab *lab)
{
    struct explore_caption caption;
    char text[EXPLORE_TEXT_BYTES] = "";
    explore_make_caption(&caption, &lab->model);
    const char *last = caption.detail[0] ? caption.detail : caption.headline;
    lesson_plain(&TEXT(text), last, last + strlen(last));
    assert_shows(lab, strrchr(text, ' ') ? strrchr(text, ' ') + 1 : text);
    for (int row = 0; row < lab->canvas.rows; row++) {
        char line[2048];
        canvas_row(&lab->canvas, row, line, sizeof line);
        const char *dots = strstr(line, "..");
        assert_or_print_screen(lab, !dots || dots[2] == '.', "A label is shortened.");
    }
}

static void assert_screen_fits_size(struct lab *lab, int columns, int rows)
{
    page_resize(lab, columns, rows);
    if (!explore_get_state(&lab->model)->stepper)
        assert_live_screen_is_clear(lab);
    page_assert_nothing_cut(lab);
    assert_no_text_truncated(lab);
}

static void assert_screen_fits_all_sizes(struct lab *lab)
{
    for (int language = 0; language < LANGUAGES; language++) {
        lab->model.language = (enum language)language;
        assert_screen_fits_size(lab, PHONE_COLUMNS, PHONE_ROWS);
        assert_screen_fits_size(lab, COLUMNS_NEEDED, ROWS_NEEDED);
        assert_screen_fits_size(lab, 120, LIVE_GAP_ROWS);
        assert_screen_fits_size(lab, 40 + (int)draw(&rng, 40), 28 + (int)draw(&rng, 25));
        assert_screen_fits_size(lab, 80 + (int)draw(&rng, 130), 23 + (int)draw(&rng, 40));
        assert_screen_fits_size(lab, 120, 40);
        max_words_seen = ui_max(max_words_seen, count_words(lab));
        int max_words = MAX_WORDS + (explore_get_state(&lab->model)->stepper ? CODE_WORDS : 0);
        assert_or_print_screen(lab, count_words(lab) <= max_words,
                               "The screen has too many words.");
    }
}

static void assert_fits_during_and_after_run(struct lab *lab)
{
    page_wait(lab, 300 * MS_NS);
    assert_screen_fits_all_sizes(lab);
    if (explore_awaits_result(explore_get_state(&lab->model)))
        press(lab, KEY_CODE_ENTER);
    wait_for_result(lab);
    assert_screen_fits_all_sizes(lab);
}

static void every_stop_of_every_tour_fits(void **)
{
    for (uint32_t number = 1; number <= LESSONS; number++) {
        if (!is_lesson_tested(number))
            continue;
        struct lab *lab = page_open(LANGUAGE_EN, 120, 40);
        int stops = 0;
        page_open_lesson(lab, number);
        for (; explore_is_shown(&lab->model); advance_tour(lab)) {
            stops = explore_get_state(&lab->model)->position.stop + 1;
            assert_fits_during_and_after_run(lab);
        }
        assert_in_range(stops, 2, EXPERIMENT_STOPS);
        assert_int_equal(flow_of(&lab->model)->step, STEP_PREDICT);
        close_lab(lab);
    }
    print_message("at most %d words\n", max_words_seen);
}

/* The main button leads through the first fault, and then through the values of every setting. */
static void check_main_button_screens(struct lab *lab)
{
    const struct explore *explore = explore_get_state(&lab->model);
    assert_fits_during_and_after_run(lab);
    for (bool is_last = false; !is_last;) {
        struct explore_step step = explore_get_next_step(explore);
        int tab = explore->position.tab;
        if (step.kind == EXPLORE_SHOW_TRADEOFFS || (step.kind == EXPLORE_NEXT_SCENE && !step.index))
            return;
        is_last = step.kind == EXPLORE_REPLAY || (step.kind == EXPLORE_NEXT_VALUE &&
                                                  step.index < explore->position.plan.values[tab]);
        press(lab, step.kind == EXPLORE_NEXT_TAB ? KEY_CODE_RIGHT : KEY_CODE_ENTER);
        assert_fits_during_and_after_run(lab);
    }
}

/* The main button plays each row's unsafe order, and then goes through the rows and settings. */
static void check_stepper_screens(struct lab *lab)
{
    const struct explore *explore = explore_get_state(&lab->model);
    for (bool is_last = false; !is_last; press(lab, KEY_CODE_ENTER)) {
        assert_fits_during_and_after_run(lab);
        const struct stepper_step step = stepper_get_next_step(explore);
        is_last = step.kind == STEPPER_NEXT_ROW
                      ? step.index < stepper_get_selected_row(explore)
                      : step.kind != STEPPER_PLAY_UNSAFE && step.kind != STEPPER_NEXT_TAB;
    }
}

static void every_screen_reached_by_the_main_button_fits(void **)
{
    struct lab *home = open_lab(LANGUAGE_EN);
    for (uint32_t number = 1; number <= LESSONS; number++) {
        const struct lesson *lesson = home_of(&home->model)->lessons[lesson_numbered(home, number)];
        if (!is_lesson_tested(number) || !lesson_has_experiment(lesson))
            continue;
        struct lab *lab = open_experiment(lesson->id, LANGUAGE_EN, 120, 40);
        const struct explore *explore = explore_get_state(&lab->model);
        /* Lessons that share an experiment show the same screens outside their tours. */
        if (explore->stepper)
            check_stepper_screens(lab);
        else if (explore->tour == &explore->experiment->tours[0])
            check_main_button_screens(lab);
        close_lab(lab);
    }
    close_lab(home);
    print_message("at most %d words\n", max_words_seen);
}

/* No lesson has this topic's first tour, so the tests above reach neither it nor its scenes. */
static void the_replication_topic_fits(void **)
{
    struct lab *lab = open_experiment("replication", LANGUAGE_EN, 120, 40);
    check_main_button_screens(lab);
    for (int stop = 0; stop < explore_get_state(&lab->model)->tour->stop_count; stop++) {
        explore_go_to_tour_stop(&lab->model, stop);
        assert_fits_during_and_after_run(lab);
    }
    close_lab(lab);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_stop_of_every_tour_fits),
        cmocka_unit_test(every_screen_reached_by_the_main_button_fits),
        cmocka_unit_test(the_replication_topic_fits),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
