/* Tests that text_printf() agrees with the C library, except that a width counts screen cells. */
#include <inttypes.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>
#include <cmocka.h>

#include "sim/engine/language.h"
#include "sim/engine/text.h"

#define ASSERT_LIKE_SNPRINTF(...)                                                                  \
    do {                                                                                           \
        char ours[200], theirs[200];                                                               \
        text_printf(&TEXT(ours), __VA_ARGS__);                                                     \
        snprintf(theirs, sizeof theirs, __VA_ARGS__);                                              \
        assert_string_equal(ours, theirs);                                                         \
    } while (0)

static void numbers_match_the_c_library(void **)
{
    static const int64_t numbers[] = {0,         1,         -1,        42,       -999,
                                      INT32_MAX, INT32_MIN, INT64_MAX, INT64_MIN};
    for (size_t i = 0; i < sizeof numbers / sizeof *numbers; i++) {
        int64_t n = numbers[i];
        for (int width = -24; width <= 24; width += 3) {
            ASSERT_LIKE_SNPRINTF("[%*" PRId64 "|%0*" PRId64 "|%+*d]", width, n, width, n, width,
                                 (int)n);
            ASSERT_LIKE_SNPRINTF("[%-*" PRIu64 "|%0*x]", width, (uint64_t)n, width, (unsigned)n);
        }
        ASSERT_LIKE_SNPRINTF("%lld %llX %zu %05u 100%%", (long long)n, (unsigned long long)n,
                             (size_t)n, (unsigned)n);
    }
}

static void ascii_strings_match_the_c_library(void **)
{
    static const char unterminated[3] = {'a', 'b', 'c'};
    ASSERT_LIKE_SNPRINTF("%s|%8s|%-8s|%2s|%.2s|%3c|", "a", "bb", "ccc", "dddd", "eeee", 'f');
    ASSERT_LIKE_SNPRINTF("%.*s|%.*s|%s", 3, unterminated, -1, "whole", "%s");
}

static void widths_count_cells(void **)
{
    char line[64];
    text_printf(&TEXT(line), "%-6s|%6s|%s", "유실", "1건", GROUPED(1234567));
    assert_string_equal(line, "유실  |   1건|1,234,567");
    assert_int_equal(text_cells("e\xcc\x81", 3), 1);
    assert_int_equal(text_cells("─●→", strlen("─●→")), 3);
    assert_int_equal(text_cells("\xe1\x84\x80\xe1\x85\xa1", 6), 2); /* 가, decomposed */
    assert_int_equal(text_cells("\xed\xff", 2), 2);
}

static void a_full_buffer_is_truncated_and_stays_terminated(void **)
{
    char line[8];
    struct text text = TEXT(line);
    text_printf(&text, "%s%*s", "유실됨", INT32_MAX, "x");
    assert_true(text.cut);
    assert_string_equal(line, "유실 ");
}

static void tr_selects_the_format(void **)
{
    char line[64];
    struct text text = TEXT(line);
    for (enum language language = LANGUAGE_EN; language < LANGUAGES; language++)
        text_printf(&text, tr(language, "%u lost;", "%u건 유실;"), 3u);
    assert_string_equal(line, "3 lost;3건 유실;");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(numbers_match_the_c_library),
        cmocka_unit_test(ascii_strings_match_the_c_library),
        cmocka_unit_test(widths_count_cells),
        cmocka_unit_test(a_full_buffer_is_truncated_and_stays_terminated),
        cmocka_unit_test(tr_selects_the_format),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
