/*
 * Tests that an error says in one plain line what to write instead, and that a Korean error
 * contains no English words.
 */
#include <ctype.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>
#include <cmocka.h>

#include "lab/base/errors.h"
#include "sim/sim.h"

static void format_error(const struct error *error, enum language language, char message[400])
{
    struct text text = {message, 400, 0, false};
    text_clear(&text);
    error_add(&text, error, language);
    assert_false(text.cut);
}

/* Asserts that the message has no English, except for input and examples of it, which are the
 * same in both languages. */
static void assert_korean(const char *message)
{
    bool quoted = false;
    const char *example = strstr(message, "예:"),
               *end = example ? example : message + strlen(message);
    for (const char *c = message; c < end; c++) {
        quoted = quoted != (*c == '`');
        bool word = !quoted && isalpha((unsigned char)c[0]) && isalpha((unsigned char)c[1]);
        if (word && strncmp(c, "yes", 3) != 0 && strncmp(c, "es", 2) != 0 &&
            strncmp(c, "no", 2) != 0)
            fail_msg("English in a Korean sentence: %s", message);
    }
}

static void an_invalid_value_error_says_what_to_write(void **)
{
    for (unsigned unit = 0; unit < UNIT_COUNTED; unit++) {
        struct error error = {0};
        uint64_t number;
        char english[400], korean[400];
        if (unit == UNIT_CHOICE || unit == UNIT_TEXT ||
            value_parse("?!", (enum unit)unit, NULL, &number, &error))
            continue;
        format_error(&error, LANGUAGE_EN, english);
        format_error(&error, LANGUAGE_KO, korean);
        assert_non_null(strstr(english, "; write "));
        assert_non_null(strstr(korean, "써 주세요"));
        assert_korean(korean);
    }
}

static void a_missing_file_is_reported_in_both_languages(void **)
{
    struct error error;
    char message[400];
    error_set(&error, ERROR_NO_FILE, 0, "x.lab", strerror(2), NULL, NULL);
    format_error(&error, LANGUAGE_EN, message);
    assert_string_equal(message, "cannot read `x.lab`: no such file or directory");
    format_error(&error, LANGUAGE_KO, message);
    assert_korean(message);
}

/* The user's input is never mistaken for one of the program's own terms. */
static void user_input_is_quoted_unchanged(void **)
{
    struct error error;
    char message[400];
    error_set(&error, ERROR_BAD_VALUE, 0, "number", "duration", "5ms", NULL);
    format_error(&error, LANGUAGE_EN, message);
    assert_string_equal(message, "invalid value `number`; write a duration with a unit, e.g. 5ms");
}

static void the_article_matches_the_following_noun(void **)
{
    struct error error;
    char message[400];
    error_set(&error, ERROR_NO_METRICS, 0, "x", "alert", NULL, NULL);
    format_error(&error, LANGUAGE_EN, message);
    assert_string_equal(
        message, "unknown metric `x`: an alert has no metrics; specify a host or a component");
    error_set(&error, ERROR_NO_PARAMETERS, 0, "alert", NULL, NULL, NULL);
    format_error(&error, LANGUAGE_EN, message);
    assert_memory_equal(message, "an alert has", 12);
    error_set(&error, ERROR_NO_METRICS, 0, "x", "monitor", NULL, NULL);
    format_error(&error, LANGUAGE_EN, message);
    assert_non_null(strstr(message, ": a monitor has"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(an_invalid_value_error_says_what_to_write),
        cmocka_unit_test(a_missing_file_is_reported_in_both_languages),
        cmocka_unit_test(user_input_is_quoted_unchanged),
        cmocka_unit_test(the_article_matches_the_following_noun),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
