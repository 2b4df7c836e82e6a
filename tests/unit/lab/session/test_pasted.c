/*
 * Tests that an error names the invisible character, color code or Markdown fence that caused it.
 */
#include "tests/unit/fixtures/session_fixture.h"

#include "lab/course/lesson/lesson.h"
#include "lab/session/language/pasted.h"

#define STORE      "machine m\nadd store c on m\n"
#define ZERO_WIDTH "\u200B"
#define NO_BREAK   "\u00A0"

static void assert_world_error(const char *script, const char *position, const char *cause)
{
    char message[600];
    struct error error;
    struct session *session =
        session_open(script, strlen(script), &(struct session_options){0}, &error);
    if (session) {
        assert_int_equal(session_build(session), SESSION_FAILED);
        error = *session_error(session);
    }
    language_error(&TEXT(message), "w", session ? session_failed_command(session) : NULL, &error,
                   LANGUAGE_EN);
    session_close(session);
    if (strncmp(message, position, strlen(position)) != 0 || !strstr(message, cause))
        fail_msg("expected %s and %s in: %s", position, cause, message);
}

static void a_world_names_the_pasted_character(void **)
{
    assert_world_error(STORE ZERO_WIDTH "run 5s\n", "w:3:1:", "invisible character (U+200B)");
    assert_world_error(STORE "kill c\u2060\n", "w:3:7:", "U+2060");
    assert_world_error(STORE "\u3164\n", "w:3:1:", "U+3164");
    assert_world_error(STORE "set c maxmemory=1\u202FGiB\n", "w:3:18:", "space (U+202F)");
    assert_world_error(STORE "set c save=\"60" NO_BREAK "1\"\n", "w:3:15:", "space (U+00A0)");
    assert_world_error(STORE "route r\n  get c k\n  se\u00ADt c k\n", "w:5:5:", "U+00AD");
    assert_world_error("\033[32mmachine\033[0m m\n", "w:1:1:", "color code");
    assert_world_error("machine ^[[1mm\n", "w:1:9:", "color code");
    assert_world_error("```lab\n" STORE "```\n", "w:1:1:", "Markdown code fence");
    assert_world_error(STORE "  ~~~\n", "w:3:3:", "Markdown code fence");
}

static void a_harmless_character_does_not_hide_the_real_error(void **)
{
    assert_world_error("wrold \"a" NO_BREAK "b\" # " ZERO_WIDTH "\n", "w:1:1:", "`wrold`");
    assert_world_error(STORE "kill" NO_BREAK "d\n", "w:3:6:", "`d`");
    assert_world_error("\uFEFFwrold\r\n", "w:1:1:", "`wrold`");
    assert_world_error("\u2764\uFE0F\n", "w:1:1:", "unknown command");
}

static void errors_in_commands_and_arguments_name_the_pasted_character(void **)
{
    struct error error;
    struct session *session = opened(WORLD);
    assert_false(session_line(session, "kill ca" ZERO_WIDTH "che", &error));
    assert_ptr_equal(error.id, ERROR_PASTED_INVISIBLE);
    assert_int_equal(error.column, 8);
    session_close(session);
    error_set(&error, ERROR_NO_COMMAND, 0, "run\u200E");
    assert_true(diagnose_paste_error_in_arguments(&error));
    assert_string_equal(error.arguments[0], "U+200E");
}

static void assert_markdown_error(const char *source, const char *expected)
{
    char error_text[1000];
    struct lesson_text text = {0};
    assert_false(
        lesson_text_read(&text, "en.md", source, NULL, LANGUAGE_EN, &TEXT_CLEARED(error_text)));
    lesson_text_release(&text);
    assert_string_equal(error_text, expected);
}

#define FRONT "---\ntitle: t\nasks: a\n---\n"

static void a_markdown_file_reports_one_error_with_its_cause(void **)
{
    assert_markdown_error(FRONT "## try\n```lab\nkill \xB0\n```\n```lab\nkill \xB0\n```\n",
                          "en.md:7:6: invalid UTF-8; save the file with UTF-8 encoding");
    assert_markdown_error(
        FRONT "## work" ZERO_WIDTH "\n",
        "en.md:5:8: there is an invisible character (U+200B) here; delete it, or retype the line");
    assert_markdown_error(
        "```markdown\n" FRONT,
        "en.md:1:1: this line is a Markdown code fence; remove the opening and closing fence");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_world_names_the_pasted_character),
        cmocka_unit_test(a_harmless_character_does_not_hide_the_real_error),
        cmocka_unit_test(errors_in_commands_and_arguments_name_the_pasted_character),
        cmocka_unit_test(a_markdown_file_reports_one_error_with_its_cause)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
