/* Tests that control characters from a world file are masked wherever they would be printed. */
#include "tests/unit/fixtures/session_fixture.h"

#define CONTROL_CHARACTERS "\033]0;x\a\r\xc2\x9b"
#define MASKED             "?]0;x????"

static void texts_are_masked(void **)
{
    struct session *session = opened("# ko: 한글 \033\n" WORLD);
    char title[100] = "";
    session_title_add(session, LANGUAGE_KO, &TEXT(title));
    assert_string_equal(title, "한글 ?");
    line(session, "world \"한글 " CONTROL_CHARACTERS "\"");
    assert_string_equal(session_variant(session, 0)->world->title, "한글 " MASKED);
    line(session, "print \"" CONTROL_CHARACTERS "\"");
    assert_non_null(strstr(said, MASKED));
    session_close(session);
}

static void data_stays_exact_and_is_masked_when_printed(void **)
{
    struct session *session = opened(WORLD);
    line(session, "tell cache SET k \"\033\"");
    line(session, "tell cache GET k");
    assert_non_null(strstr(said, "\\x1b"));
    line(session, "tell cache \"BAD\033\"");
    assert_non_null(strstr(said, "'BAD?'"));
    session_close(session);
}

static void errors_are_masked(void **)
{
    char message[400] = "";
    struct error error;
    error_set(&error, ERROR_BAD_NAME, 0, CONTROL_CHARACTERS, NULL, NULL, NULL);
    error_add(&TEXT(message), &error, LANGUAGE_EN);
    assert_non_null(strstr(message, MASKED));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(texts_are_masked),
        cmocka_unit_test(data_stays_exact_and_is_masked_when_printed),
        cmocka_unit_test(errors_are_masked)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
