/* Widgets with random contents on canvases of all sizes: nothing is written outside, no number is
 * cut in half, an amount is seen when there is one, and names and lines of guesses stay apart. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <cmocka.h>

#include "lab/tui/canvas/grapheme.h"
#include "lab/tui/widgets/widgets.h"
#include "tests/unit/fixtures/dice.h"

#define ROUNDS       400
#define ROWS_MOST    60
#define COLUMNS_MOST 250
#define WORDS_MOST   24

/* --- a canvas between two guards, and words whose numbers are known --------------------------- */

struct sheet {
    struct dice dice;
    struct canvas canvas;
    struct cell *guarded; /* a row before the canvas, and one behind it */
    char words[WORDS_MOST][60], numbers[WORDS_MOST][16];
    int count;
};

static void guards_set(struct sheet *sheet, bool check)
{
    size_t row = (size_t)sheet->canvas.columns, behind = (size_t)(sheet->canvas.rows + 1) * row;
    struct cell guard;
    memset(&guard, 0x5a, sizeof guard);
    for (size_t i = 0; i < 2 * row; i++) {
        struct cell *cell = &sheet->guarded[i < row ? i : behind + i - row];
        if (check)
            assert_memory_equal(cell, &guard, sizeof guard);
        else
            *cell = guard;
    }
}

/* Small canvases as often as large ones. */
static void sheet_open(struct sheet *sheet, int rows, int columns)
{
    sheet->canvas = (struct canvas){.rows = rows,
                                    .columns = columns,
                                    .large = draw(&sheet->dice, 2) == 1,
                                    .ascii = draw(&sheet->dice, 4) == 1};
    sheet->guarded = malloc((size_t)(rows + 2) * (size_t)columns * sizeof *sheet->guarded);
    assert_non_null(sheet->guarded);
    sheet->canvas.cells = sheet->guarded + columns;
    sheet->count = 0;
    guards_set(sheet, false);
    canvas_clear(&sheet->canvas);
}

static void sheet_open_any(struct sheet *sheet)
{
    bool small = draw(&sheet->dice, 2) == 1;
    int rows = 1 + (int)draw(&sheet->dice, small ? 8 : ROWS_MOST);
    sheet_open(sheet, rows, 1 + (int)draw(&sheet->dice, small ? 40 : COLUMNS_MOST));
}

static void row_of(const struct sheet *sheet, int row, char text[8 * COLUMNS_MOST])
{
    canvas_row(&sheet->canvas, row, text, 8 * COLUMNS_MOST);
}

static void assert_is_given(const struct sheet *sheet, const char *number, size_t length)
{
    for (int i = 0; i < sheet->count; i++)
        if (strlen(sheet->numbers[i]) == length && strncmp(sheet->numbers[i], number, length) == 0)
            return;
    fail_msg("%.*s is no number that was given", (int)length, number);
}

static void sheet_close(struct sheet *sheet)
{
    char text[8 * COLUMNS_MOST];
    guards_set(sheet, true);
    for (int row = 0; row < sheet->canvas.rows; row++) {
        row_of(sheet, row, text);
        for (const char *at = text; *at; at++) {
            const char *end = grapheme_number_end(at);
            if (end > at)
                assert_is_given(sheet, at, (size_t)(end - at));
            at = end > at ? end - 1 : at;
            assert_false(sheet->canvas.ascii && *at == '?'); /* a sign without one in ASCII */
        }
    }
    free(sheet->guarded);
}

static const char *keep(struct sheet *sheet, const char *before, const char *number,
                        const char *after)
{
    assert_true(sheet->count < WORDS_MOST);
    char *words = sheet->words[sheet->count];
    snprintf(sheet->numbers[sheet->count++], sizeof sheet->numbers[0], "%s", number);
    snprintf(words, sizeof sheet->words[0], "%s%s%s", before, number, after);
    return words;
}

/* NULL: none, as the widgets allow. */
static const char *some_words(struct sheet *sheet, bool always)
{
    static const char *const around[][2] = {
        {"", ""}, {"", " orders"}, {"주문 ", "건 사라짐"}, {"cache ", " ms"}, {"after ", ""}};
    static const char *const numbers[] = {"%u", "%u,298", "%u.5", "00:%02u.3"};
    if (!always && draw(&sheet->dice, 5) == 0)
        return NULL;
    char number[16];
    const char *const *beside = around[draw(&sheet->dice, sizeof around / sizeof *around)];
    const char *form = numbers[draw(&sheet->dice, sizeof numbers / sizeof *numbers)];
    snprintf(number, sizeof number, form, 10 + draw(&sheet->dice, 50));
    return keep(sheet, beside[0], number, beside[1]);
}

static struct phrase some_phrase(struct sheet *sheet)
{
    return (struct phrase){some_words(sheet, false), STYLE_PLAIN};
}

/* 0 as often as a little, and as much as there may be. */
static int64_t some_amount(struct sheet *sheet, int64_t most)
{
    const int64_t often[] = {0, 1, most / 2, most, (int64_t)draw(&sheet->dice, 1000) * most / 1000};
    return often[draw(&sheet->dice, 5)];
}

static int count_sign(const struct sheet *sheet, int row, const char *sign)
{
    const char *shown = sign;
    int count = 0;
    for (int i = 0; i < GRAPHEME_SIGNS && sheet->canvas.ascii; i++)
        if (strcmp(grapheme_signs[i].sign, sign) == 0)
            shown = grapheme_signs[i].ascii;
    for (int column = 0; column < sheet->canvas.columns; column++)
        count +=
            strcmp(sheet->canvas.cells[row * sheet->canvas.columns + column].bytes, shown) == 0;
    return count;
}

/* --- words ------------------------------------------------------------------------------------ */

static void words_draw(struct sheet *sheet, unsigned widget)
{
    struct canvas *canvas = &sheet->canvas;
    struct phrase rows[4];
    struct pair pairs[4];
    struct fact facts[FACTS_MOST];
    for (int i = 0; i < 4; i++) {
        rows[i] = some_phrase(sheet);
        pairs[i] = (struct pair){some_phrase(sheet), some_phrase(sheet)};
    }
    for (int i = 0; i < FACTS_MOST; i++)
        facts[i] = (struct fact){"LOST", {some_words(sheet, true), STYLE_PLAIN}};
    switch (widget) {
    case 0:
        text_draw(canvas, &rows[0]);
        break;
    case 1:
        heading_draw(canvas, &rows[0]);
        break;
    case 2:
        lines_draw(canvas, &(struct lines){rows, (int)draw(&sheet->dice, 5)});
        break;
    case 3:
        facts_draw(canvas, facts);
        break;
    default:
        pairs_draw(canvas, &(struct pairs){pairs, (int)draw(&sheet->dice, 5), widget == 4});
    }
}

static void test_words(void **state)
{
    struct sheet sheet = {.dice = {3}};
    (void)state;
    for (unsigned round = 0; round < ROUNDS; round++) {
        sheet_open_any(&sheet);
        words_draw(&sheet, round % 6);
        sheet_close(&sheet);
    }
}

/* --- amounts ---------------------------------------------------------------------------------- */

static void assert_filled(const struct sheet *sheet, int row, enum fill fill, int64_t amount)
{
    int filled = count_sign(sheet, row, fill_sign(fill));
    assert_int_equal(filled > 0, amount > 0);
}

static void test_tanks(void **state)
{
    struct sheet sheet = {.dice = {5}};
    (void)state;
    for (unsigned round = 0; round < ROUNDS; round++) {
        sheet_open_any(&sheet);
        int rows = sheet.canvas.rows, columns = sheet.canvas.columns;
        int64_t most = 1 + (int64_t)draw(&sheet.dice, 100000);
        struct tank tank = {.title = some_words(&sheet, false),
                            .state = some_words(&sheet, false),
                            .within = some_words(&sheet, false),
                            .fill = FILL_WAITS,
                            .amount = some_amount(&sheet, most),
                            .most = most};
        for (int i = 0; i < TANK_LINES; i++)
            tank.lines[i] = some_phrase(&sheet);
        tank_draw(&sheet.canvas, &tank);
        if (rows > 2 && columns > 4)
            assert_filled(&sheet, rows - 2, tank.fill, tank.amount);
        for (int row = 1; row < rows - 1 && columns > 2; row++)
            assert_int_equal(count_sign(&sheet, row, "│"), 2); /* the frame is whole */
        sheet_close(&sheet);
    }
}

static void test_levels(void **state)
{
    struct sheet sheet = {.dice = {7}};
    (void)state;
    for (unsigned round = 0; round < ROUNDS; round++) {
        sheet_open_any(&sheet);
        int64_t most = 1 + (int64_t)draw(&sheet.dice, 100000);
        struct level level = {.label = some_words(&sheet, false),
                              .words = some_words(&sheet, false),
                              .fill = FILL_WAITS,
                              .amount = some_amount(&sheet, most),
                              .most = most};
        level.label_columns = level.label ? canvas_width(level.label) : 0;
        level_draw(&sheet.canvas, &level);
        for (int row = 0; row < sheet.canvas.rows; row++)
            assert_filled(&sheet, row, level.fill, level.amount);
        sheet_close(&sheet);
    }
}

/* --- what travels ----------------------------------------------------------------------------- */

static void test_wires(void **state)
{
    struct sheet sheet = {.dice = {9}};
    (void)state;
    for (unsigned round = 0; round < ROUNDS; round++) {
        sheet_open_any(&sheet);
        unsigned beat = draw(&sheet.dice, 9);
        bool back = draw(&sheet.dice, 2) == 1, ends = draw(&sheet.dice, 2) == 1;
        wire_draw(&sheet.canvas, &(struct wire){!ends, back, ends, beat, some_words(&sheet, false),
                                                some_words(&sheet, false), STYLE_PLAIN});
        sheet_close(&sheet);
    }
}

/* --- a number over time ----------------------------------------------------------------------- */

#define SAMPLES_MOST 80

static void test_curves(void **state)
{
    struct sheet sheet = {.dice = {11}};
    (void)state;
    for (unsigned round = 0; round < ROUNDS; round++) {
        int64_t samples[SAMPLES_MOST], top = 1 + (int64_t)draw(&sheet.dice, 100000);
        int known = 1 + (int)draw(&sheet.dice, SAMPLES_MOST);
        sheet_open_any(&sheet);
        for (int i = 0; i < known; i++)
            samples[i] = some_amount(&sheet, top);
        struct curve_mark marks[] = {{known / 3, some_words(&sheet, true)},
                                     {known / 2, some_words(&sheet, true)}};
        struct guess_mark guesses[] = {{0, some_words(&sheet, true), false},
                                       {top / 3, some_words(&sheet, true), true},
                                       {top, some_words(&sheet, true), false}};
        struct curve curve = {.samples = samples,
                              .count = known,
                              .span = known + (int)draw(&sheet.dice, 40),
                              .top = top,
                              .fails_at = (int)draw(&sheet.dice, SAMPLES_MOST),
                              .marks = marks,
                              .mark_count = (int)draw(&sheet.dice, 3),
                              .guesses = guesses,
                              .guess_count = (int)draw(&sheet.dice, 4)};
        curve_draw(&sheet.canvas, &curve);
        sheet_close(&sheet);
    }
}

/* A dot stands for nothing, and only for nothing. */
static void test_curves_show_the_least_amount(void **state)
{
    struct sheet sheet = {.dice = {13}};
    (void)state;
    for (unsigned round = 0; round < ROUNDS; round++) {
        sheet_open_any(&sheet);
        int64_t amount = some_amount(&sheet, 100000);
        curve_draw(&sheet.canvas,
                   &(struct curve){.samples = &amount, .count = 1, .span = 1, .top = 100000});
        if (sheet.canvas.rows > 1)
            assert_int_equal(count_sign(&sheet, sheet.canvas.rows - 2, "·"),
                             amount ? 0 : sheet.canvas.columns);
        sheet_close(&sheet);
    }
}

static void test_a_guess_stands_right_above_its_amount(void **state)
{
    struct sheet sheet = {.dice = {14}};
    (void)state;
    for (unsigned round = 0; round < ROUNDS; round++) {
        int rows = 2 + (int)draw(&sheet.dice, ROWS_MOST), filled = 0;
        sheet_open(&sheet, rows + 1, 4);
        int64_t amount = 1 + (int64_t)draw(&sheet.dice, (uint32_t)(1000 * (rows - 1) / rows));
        struct guess_mark guess = {amount, "", false};
        curve_draw(&sheet.canvas, &(struct curve){.samples = &amount,
                                                  .count = 1,
                                                  .span = 1,
                                                  .top = 1000,
                                                  .guesses = &guess,
                                                  .guess_count = 1});
        const char *line = sheet.canvas.ascii ? "-" : "─";
        while (strcmp(sheet.canvas.cells[4 * (rows - 1 - filled)].bytes, line) != 0)
            assert_in_range(++filled, 1, rows - 1);
        assert_int_equal(filled, (amount * rows * 8 / 1000 + 7) / 8 + (amount * rows * 8 < 1000));
        sheet_close(&sheet);
    }
}

/* --- the answer and its guesses --------------------------------------------------------------- */

static void test_answers(void **state)
{
    struct sheet sheet = {.dice = {15}};
    (void)state;
    for (unsigned round = 0; round < ROUNDS; round++) {
        sheet_open_any(&sheet);
        const char *number = some_words(&sheet, true);
        struct answer answer = {sheet.numbers[0], some_phrase(&sheet), some_phrase(&sheet)};
        assert_non_null(number);
        answer_draw(&sheet.canvas, &answer);
        sheet_close(&sheet);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_words),
        cmocka_unit_test(test_tanks),
        cmocka_unit_test(test_levels),
        cmocka_unit_test(test_wires),
        cmocka_unit_test(test_curves),
        cmocka_unit_test(test_curves_show_the_least_amount),
        cmocka_unit_test(test_a_guess_stands_right_above_its_amount),
        cmocka_unit_test(test_answers),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
