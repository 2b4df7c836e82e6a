/*
 * Tests that a report which exceeds the session's output buffer is truncated and says how many rows
 * are missing.
 */
#include "lab/session/session_state.h"
#include "tests/unit/fixtures/session_fixture.h"

static char report_text[ANSWER_BYTES];

static void capture_report(void *, int, const char *text)
{
    snprintf(report_text, sizeof report_text, "%s", text);
}

/* Every row must be either printed or counted in the last line. */
static void assert_report_truncated(const char *script, const char *report, const char *heading,
                                    unsigned rows)
{
    for (enum language language = LANGUAGE_EN; language < LANGUAGES; language++) {
        struct session_options options = {.language = language, .output = {.text = capture_report}};
        struct error error;
        struct session *session = session_open(script, strlen(script), &options, &error);
        assert_non_null(session);
        session_build(session);
        line(session, "run 5s");
        line(session, report);
        session_close(session);

        unsigned missing = rows;
        const char *at = report_text;
        /* A heading starts with its English title or with a Korean letter. */
        for (; *at && strncmp(at, "...", 3) != 0; at += strcspn(at, "\n") + 1)
            missing -= strncmp(at, heading, strlen(heading)) != 0 && (unsigned char)*at < 0x80;
        char notice[100];
        text_printf(&TEXT(notice),
                    tr(language, "... %s more rows did not fit\n",
                       "... 공간이 부족해 %s행을 생략했습니다\n"),
                    GROUPED(missing));
        assert_string_equal(at, notice);
        assert_in_range(missing, 1, rows / 2);
    }
}

static void a_report_on_thousands_of_machines_is_truncated(void **)
{
    static char script[100000];
    struct text text = TEXT(script);
    for (unsigned i = 0; i < 3200; i++)
        text_printf(&text, "machine host-%u\n", i);
    assert_report_truncated(script, "report machines", "machine ", 3200);
}

static void a_report_on_thousands_of_partitions_is_truncated(void **)
{
    char script[1000];
    struct text text = TEXT(script);
    text_add(&text, "machine kafka-1\n");
    for (unsigned i = 0; i < 7; i++)
        text_printf(&text, "add kafka log-%u on kafka-1 partitions=1000\n", i);
    assert_report_truncated(script, "report partitions", "partition ", 7000);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_report_on_thousands_of_machines_is_truncated),
        cmocka_unit_test(a_report_on_thousands_of_partitions_is_truncated),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
