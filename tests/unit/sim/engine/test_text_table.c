/*
 * Tests that the table writer aligns by screen cells, and that a full buffer ends with a complete
 * row and a notice.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <cmocka.h>

#include "sim/engine/text_table.h"

static void append_row(struct text_table *table, const char *a, const char *b, const char *c)
{
    text_add(text_table_cell(table), a);
    text_add(text_table_cell(table), b);
    text_add(text_table_cell(table), c);
    text_table_end_row(table);
}

static void append_sample(struct text_table *table, const void *)
{
    text_table_heading(table, "name\tkeys\tstate");
    append_row(table, "캐시", "7", "up");
    append_row(table, "sessions", "1,234,567", "down");
    append_row(table, "db", "개", "");
    append_row(table, "db", "", "");
}

static void fixed_columns_align_and_never_touch(void **)
{
    char buffer[256];
    struct text text = TEXT(buffer);
    struct text_table table = text_table_begin(&text, LANGUAGE_EN);
    TEXT_TABLE_COLUMNS(&table, {.gap = 1, .width = 6}, {.width = 5, .right = true},
                       {.gap = 2, .width = 9});
    append_sample(&table, NULL);
    text_table_end(&table);
    assert_string_equal(buffer, " name    keys  state\n"
                                " 캐시       7  up\n"
                                " sessions 1,234,567  down\n"
                                " db        개\n"
                                " db\n");
    assert_false(text.cut);
}

static void fitted_columns_take_their_widest_cell(void **)
{
    char buffer[256];
    struct text text = TEXT(buffer);
    text_add(&text, "title\n");
    struct text_table table = text_table_begin(&text, LANGUAGE_EN);
    TEXT_TABLE_COLUMNS(&table, {.fit = true}, {.fit = true, .right = true},
                       {.width = 6, .fit = true, .right = true});
    text_table_fit(&table, append_sample, NULL);
    assert_string_equal(buffer, "title\n");
    append_sample(&table, NULL);
    text_table_end(&table);
    assert_string_equal(buffer, "title\n"
                                "name          keys  state\n"
                                "캐시             7     up\n"
                                "sessions 1,234,567   down\n"
                                "db              개\n"
                                "db\n");
}

static void the_last_column_repeats(void **)
{
    enum { CELLS = 2 * TEXT_TABLE_MAX_COLUMNS };
    char buffer[4 * CELLS];
    struct text text = TEXT(buffer);
    struct text_table table = text_table_begin(&text, LANGUAGE_EN);
    TEXT_TABLE_COLUMNS(&table, {.width = 2});
    for (unsigned i = 0; i < CELLS; i++)
        text_add(text_table_cell(&table), "x");
    text_table_end_row(&table);
    assert_int_equal(text.used, 3 * CELLS - 1);
    for (size_t i = 0; i < CELLS; i++)
        assert_int_equal(buffer[3 * i], 'x');
}

enum { ROWS = 20 };
static const char title[] = "a title that is written before the table begins\n";
static const char row[] = "캐시       7 켜짐\n";

static void write_rows(struct text *text, enum language language)
{
    text_add(text, title);
    struct text_table table = text_table_begin(text, language);
    TEXT_TABLE_COLUMNS(&table, {.width = 6}, {.width = 5, .right = true}, {.gap = 1});
    for (unsigned i = 0; i < ROWS; i++)
        append_row(&table, "캐시", "7", "켜짐");
    text_table_end(&table);
}

static void assert_rows_are_shown_or_counted(const struct text *text, enum language language)
{
    char notice[100] = "";
    unsigned missing = ROWS;
    const char *at = text->at + (text->at[0] == title[0] ? strlen(title) : 0);
    for (; strncmp(at, row, strlen(row)) == 0; at += strlen(row))
        missing--;
    if (missing)
        snprintf(notice, sizeof notice,
                 tr(language, "... %u more rows did not fit\n",
                    "... 공간이 부족해 %u행을 생략했습니다\n"),
                 missing);
    assert_string_equal(at, notice);
    assert_int_equal(text->used, strlen(text->at));
    assert_int_equal(text->cut, missing != 0);
    assert_int_equal(text->cut, text->bytes <= strlen(title) + ROWS * strlen(row));
}

static void every_buffer_size_ends_with_whole_rows(void **)
{
    for (size_t bytes = 1; bytes < 600; bytes++)
        for (enum language language = LANGUAGE_EN; language < LANGUAGES; language++) {
            struct text text = {test_malloc(bytes), bytes, 0, false};
            write_rows(&text, language);
            if (bytes >= 64)
                assert_rows_are_shown_or_counted(&text, language);
            else /* Even the notice may not fit. */
                assert_true(text.cut && text.used == strlen(text.at));
            test_free(text.at);
        }
}

static void one_oversized_row_is_left_out(void **)
{
    char buffer[200];
    struct text text = TEXT(buffer);
    struct text_table table = text_table_begin(&text, LANGUAGE_EN);
    append_row(&table, "a", "b", "c");
    text_add_repeated(text_table_cell(&table), 'x', 500);
    text_table_end_row(&table);
    text_table_end(&table);
    assert_string_equal(buffer, "a b c\n... 1 more row did not fit\n");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(fixed_columns_align_and_never_touch),
        cmocka_unit_test(fitted_columns_take_their_widest_cell),
        cmocka_unit_test(the_last_column_repeats),
        cmocka_unit_test(every_buffer_size_ends_with_whole_rows),
        cmocka_unit_test(one_oversized_row_is_left_out),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
