/*
 * Tests that a user's experiment file gives the right table, or an error or warning that explains
 * the mistake.
 */
#include "tests/unit/fixtures/command_line.h"

/* The lines that follow this system start at line 6. */
#define SYSTEM                                                                                     \
    "machine m\nmachine n\nadd store s on m save=\"\"\n"                                           \
    "add client c on n to=s op=set rate=10/s arrival=constant\nmeasure c.lost \"Lost\"\n"
#define CONTROL "control x \"X\"\nvalue a \"A\"\n"
#define COMPARE "$O explore $T/e.lab --compare 2>&1"

static void write_experiment(const char *lines)
{
    char path[sizeof folder + 16];
    snprintf(path, sizeof path, "%s/e.lab", folder);
    FILE *file = fopen(path, "w");
    assert_non_null(file);
    assert_true(fprintf(file, SYSTEM "%s\n", lines) > 0);
    assert_int_equal(fclose(file), 0);
}

static void assert_command_prints(const char *command, int status, const char *expected)
{
    if (sh("%s", command) != status || !strstr(output, expected))
        fail_msg("expected status %d and `%s` from %s:\n%s", status, expected, command, output);
}

static void the_table_covers_scheduled_commands(void **)
{
    write_experiment("at 30.05s kill s\n" CONTROL);
    assert_command_prints(COMPARE, 0, " 301\n");
    write_experiment(CONTROL "value b \"B\" after 20.05s kill s");
    assert_command_prints(COMPARE, 0, " 201\n");
    write_experiment("at 1s set c rate=20/s\n" CONTROL);
    assert_command_prints(COMPARE " --json", 0, "run 10s");
}

static void a_rejected_file_names_the_cause(void **)
{
    static const char *const cases[][2] = {
        {CONTROL "value b \"B\"\n  set s appendonly=yes",
         ":9:3: this line is not part of the `value`"},
        {CONTROL "action d \"D\" kill s\n\n\tafter 2s start s", "not part of the `action`"},
        {CONTROL "fault d \"D\" kill s", "did you mean `action`?"},
        {"setting x \"X\"\nvalue a \"A\"", "did you mean `control`?"},
        {"contrl x \"X\"\nvalue a \"A\"", ":6:1: unknown command `contrl`"},
        {"run 1s\nadd client d on n to=s\nmeasure d.failed \"F\"\n" CONTROL,
         ":7:1: an experiment's system ends at the first `run`"},
        {CONTROL "action d \"D\" kill s; start s", "write ` && `"},
        {CONTROL "value b \"B\" set c rate=5/s;set c timeout=1s", "write ` && `"},
        {CONTROL "value b \"B\" appendonly=yes", "`set COMPONENT appendonly=yes`"},
        {CONTROL "value b 'Two words'", "use double quotes"}};
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        write_experiment(cases[i][0]);
        assert_command_prints(COMPARE, 2, cases[i][1]);
    }
}

static void a_misleading_file_runs_with_a_warning(void **)
{
    static const char *const cases[][2] = {
        {CONTROL "value b \"B\" set s appendfsync=always", ":8:13: warning: "},
        {CONTROL "action d \"D\" set s appendfsync=always", "has no effect"},
        {"set s appendfsync=always\n" CONTROL, "has no effect"},
        {CONTROL "value b \"B\"\nset c rate=5/s", ":9:1: warning: this line is not part"},
        {CONTROL "  set c rate=5/s\nvalue b \"B\" set c rate=9/s", ":8:1: warning: this line"},
        {"at 4s kill s\nsettle 3s\n" CONTROL, ":6:1: warning: the table ends"},
        {CONTROL "action d \"D\" kill s && after 15s start s", "more than 15s"},
        {CONTROL "run 1s\nkill s\nrun 1s", ":9:1: warning: an experiment ignores"}};
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        write_experiment(cases[i][0]);
        assert_command_prints("$O explore $T/e.lab --plain 2>&1 </dev/null", 0, cases[i][1]);
        assert_command_prints(COMPARE, 0, cases[i][1]);
        assert_command_prints("$O check $T/e.lab 2>&1", 0, cases[i][1]);
    }
}

static void a_setting_that_one_row_needs_has_no_warning(void **)
{
    write_experiment("set s appendfsync=always\n" CONTROL
                     "value b \"B\" set s appendfsync=no\nalso set s appendonly=yes");
    assert_command_prints("$O explore $T/e.lab --plain 2>&1 </dev/null", 0, "Lost");
    assert_null(strstr(output, "warning"));
}

static void reserved_names_and_wrong_metrics_are_errors(void **)
{
    write_experiment(CONTROL "at-risk c.sent");
    assert_command_prints(COMPARE, 2, "`c.sent` does not count writes at risk");
    write_experiment(CONTROL "control question \"Q\"\nvalue a \"A\"");
    assert_command_prints(COMPARE, 2, "`question` is a reserved word");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(reserved_names_and_wrong_metrics_are_errors),
        cmocka_unit_test(the_table_covers_scheduled_commands),
        cmocka_unit_test(a_rejected_file_names_the_cause),
        cmocka_unit_test(a_misleading_file_runs_with_a_warning),
        cmocka_unit_test(a_setting_that_one_row_needs_has_no_warning),
    };
    return cmocka_run_group_tests(tests, folder_make, folder_remove);
}
