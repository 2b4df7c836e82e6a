/* Real screens at random sizes and moments, in both languages: no number is cut, and no word is
 * written over.  The canvas notes both at the cell where they happen. */
#include "tests/unit/fixtures/lesson_film.h"

#define LESSONS        18
#define FRAMES_BETWEEN 60
#define FLAWS_TOLD     30

static uint64_t dice = 1;
static unsigned screens_seen, flaws;

static int roll(int sides)
{
    dice = dice * UINT64_C(6364136223846793005) + UINT64_C(1442695040888963407);
    return (int)((dice >> 33) % (uint64_t)sides);
}

static enum flaw flaw_of_row(const struct canvas *canvas, int row)
{
    unsigned worst = FLAW_NONE;
    for (int i = 0; i < canvas->columns; i++)
        if (canvas->cells[row * canvas->columns + i].flaw > worst)
            worst = canvas->cells[row * canvas->columns + i].flaw;
    return (enum flaw)worst;
}

static void look_at(struct lab *lab, int rows, int columns)
{
    static const char *const names[] = {"", "words cut", "number cut", "covered"};
    char words[1024];
    film_size(lab, rows, columns, (enum language)roll(LANGUAGES));
    screens_seen++;
    assert_true(!flow_open_question(&lab->model) || lab->canvas.scroll_most == 0);
    for (int row = 0; row < rows; row++) {
        enum flaw flaw = flaw_of_row(&lab->canvas, row);
        if (flaw == FLAW_NONE || flaws++ >= FLAWS_TOLD)
            continue;
        canvas_row(&lab->canvas, row, words, sizeof words);
        print_message("%s: %s at %dx%d, row %d:\n|%s\n",
                      flow_active(&lab->model) ? flow_of(&lab->model)->lesson->id : "sandbox",
                      names[flaw], columns, rows, row, words);
    }
}

/* The smallest screen and the smallest large one are the tightest. */
static void look(struct lab *lab, enum moment moment)
{
    if (moment == MOMENT_RUNS && roll(FRAMES_BETWEEN))
        return;
    static const int tight[][2] = {
        {CANVAS_LARGE_ROWS, CANVAS_LARGE_COLUMNS}, {24, 80}, {23, 80}, {33, 40}};
    bool new_look = lab->model.screen->shows & SHOWS_NEW_LOOK;
    look_at(lab, 24 + roll(40), 80 + roll(130));
    if (new_look)
        look_at(lab, 33 + roll(20), 40 + roll(40));
    for (int i = 0; i < (new_look ? 4 : 2); i++)
        if (moment != MOMENT_RUNS || roll(2))
            look_at(lab, tight[i][0], tight[i][1]);
}

static void assert_no_flaws(unsigned least_screens)
{
    unsigned found = flaws, seen = screens_seen;
    flaws = screens_seen = 0;
    assert_int_equal(found, 0);
    assert_true(seen >= least_screens);
}

static void the_canvas_notes_what_is_cut_or_covered(void **state)
{
    struct canvas canvas;
    (void)state;
    assert_true(canvas_init(&canvas, 4, 10));
    canvas_write(&canvas, 0, 0, 0, STYLE_PLAIN, "lost 1,234");
    canvas_write(&canvas, 1, 0, 0, STYLE_PLAIN, "lost 12,345");
    canvas_write(&canvas, 2, 0, 0, STYLE_PLAIN, "lost orders");
    canvas_write(&canvas, 3, 0, 0, STYLE_PLAIN, "lost");
    canvas_write(&canvas, 3, 3, 0, STYLE_PLAIN, "12");
    assert_int_equal(flaw_of_row(&canvas, 0), FLAW_NONE);
    assert_int_equal(flaw_of_row(&canvas, 1), FLAW_NUMBER_CUT);
    assert_int_equal(flaw_of_row(&canvas, 2), FLAW_WORDS_CUT);
    assert_int_equal(flaw_of_row(&canvas, 3), FLAW_COVERS);
    canvas_release(&canvas);
}

static void lessons_from_the_first_page_to_the_last(void **state)
{
    (void)state;
    for (uint32_t i = 0; i < LESSONS; i++) {
        struct lab *lab = open_lab(LANGUAGE_EN);
        film_lesson(lab, i, STEP_WORK, look);
        close_lab(lab);
    }
    assert_no_flaws(500);
}

/* Built by keys to some thirty parts, with faults, and at the end as twins. */
static void worlds_that_grow_and_break(void **state)
{
    static const char *const ways[] = {"a2a4a5a6a3a7a8a9acar", "a8awa2a3a3aba4a5a5a1", "acara7a2"};
    (void)state;
    for (size_t i = 0; i < sizeof ways / sizeof *ways; i++) {
        struct lab *lab = open_lab(LANGUAGE_EN);
        type(lab, "s0");
        for (const char *keys = ways[i]; *keys; keys += 2) {
            type(lab, "a");
            look(lab, MOMENT_PAGE);
            type(lab, (char[]){keys[1], 0});
            pass(lab, SECOND_NS);
            look(lab, MOMENT_PAGE);
        }
        for (int fault = 0; fault < 6; fault++) {
            for (int steps = roll(9); steps > 0; steps--)
                press(lab, KEY_CODE_DOWN);
            type(lab, fault == 4 ? "&" : (char[]){(char)('1' + roll(4)), 0});
            pass(lab, 2 * SECOND_NS);
            look(lab, MOMENT_PAGE);
        }
        close_lab(lab);
    }
    assert_no_flaws(150);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_canvas_notes_what_is_cut_or_covered),
        cmocka_unit_test(lessons_from_the_first_page_to_the_last),
        cmocka_unit_test(worlds_that_grow_and_break),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
