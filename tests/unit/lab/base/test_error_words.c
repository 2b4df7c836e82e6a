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

static void sentence(const struct error *error, enum language language, char words[400])
{
    struct text text = {words, 400, 0, false};
    text_clear(&text);
    error_add(&text, error, language);
    assert_false(text.cut);
}

/* Asserts that the message has no English, except for input and examples of it, which are the
 * same in both languages. */
static void assert_korean(const char *words)
{
    bool quoted = false;
    const char *example = strstr(words, "예:"), *end = example ? example : words + strlen(words);
    for (const char *c = words; c < end; c++) {
        quoted = quoted != (*c == '`');
        bool word = !quoted && isalpha((unsigned char)c[0]) && isalpha((unsigned char)c[1]);
        if (word && strncmp(c, "yes", 3) != 0 && strncmp(c, "es", 2) != 0 &&
            strncmp(c, "no", 2) != 0)
            fail_msg("English in a Korean sentence: %s", words);
    }
}

static void an_invalid_value_error_says_what_to_write(void **state)
{
    (void)state;
    for (unsigned unit = 0; unit < UNIT_COUNTED; unit++) {
        struct error error = {0};
        uint64_t number;
        char english[400], korean[400];
        if (unit == UNIT_CHOICE || unit == UNIT_TEXT ||
            value_parse("?!", (enum unit)unit, NULL, &number, &error))
            continue;
        sentence(&error, LANGUAGE_EN, english);
        sentence(&error, LANGUAGE_KO, korean);
        assert_non_null(strstr(english, "; write "));
        assert_non_null(strstr(korean, "써 주세요"));
        assert_korean(korean);
    }
}

static void a_missing_file_is_reported_in_both_languages(void **state)
{
    (void)state;
    struct error error;
    char words[400];
    error_set(&error, ERROR_NO_FILE, 0, "x.lab", strerror(2), NULL, NULL);
    sentence(&error, LANGUAGE_EN, words);
    assert_string_equal(words, "cannot read `x.lab`: no such file or directory");
    sentence(&error, LANGUAGE_KO, words);
    assert_korean(words);
}

/* The user's input is never mistaken for one of the program's own terms. */
static void user_input_is_quoted_unchanged(void **state)
{
    (void)state;
    struct error error;
    char words[400];
    error_set(&error, ERROR_BAD_VALUE, 0, "number", "duration", "5ms", NULL);
    sentence(&error, LANGUAGE_EN, words);
    assert_string_equal(words, "invalid value `number`; write a duration with a unit, e.g. 5ms");
}

static void the_article_matches_the_following_noun(void **state)
{
    (void)state;
    struct error error;
    char words[400];
    error_set(&error, ERROR_NO_METRICS, 0, "x", "alert", NULL, NULL);
    sentence(&error, LANGUAGE_EN, words);
    assert_string_equal(
        words, "unknown metric `x`: an alert has no metrics; specify a host or a component");
    error_set(&error, ERROR_NO_PARAMETERS, 0, "alert", NULL, NULL, NULL);
    sentence(&error, LANGUAGE_EN, words);
    assert_memory_equal(words, "an alert has", 12);
    error_set(&error, ERROR_NO_METRICS, 0, "x", "monitor", NULL, NULL);
    sentence(&error, LANGUAGE_EN, words);
    assert_non_null(strstr(words, ": a monitor has"));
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
