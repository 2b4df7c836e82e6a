/* Tests which arguments of a Lua script stay readable in a shared run. */
#include "tests/unit/fixtures/lab_fixture.h"

#include "lab/session/share/mask_script.h"

static void only_round_numbers_stay_readable(void **)
{
    static const struct {
        const char *argument;
        bool stays;
    } cases[] = {{"30000", true}, {"-12", true},   {"7", true},     {"-1200", true},
                 {"123", false},  {"4821", false}, {"-1230", false}};
    static const char script[] = "machine a\n";
    struct session *session =
        session_open(script, strlen(script), &(struct session_options){}, &(struct error){});
    assert_non_null(session);
    struct placeholders *table = placeholders_new(session_variant(session, 0)->world);

    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        char masked[16] = "";
        text_add(&TEXT(masked), cases[i].argument);
        mask_script_argument(table, masked, strlen(masked));
        if ((strcmp(masked, cases[i].argument) == 0) != cases[i].stays)
            fail_msg("%s became %s", cases[i].argument, masked);
    }
    placeholders_free(table);
    session_close(session);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(only_round_numbers_stay_readable)};
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
