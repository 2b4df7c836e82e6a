/*
 * Tests `outage check` on incidents. The skeleton passes, and each kind of damage is reported at
 * its position.
 */
/* Tier: ci, on-call, costly, slow, cost=10. */
#include "tests/unit/fixtures/lesson_folder.h"

#include "lab/modes/on_call/rules/authoring.h"

static char check_output[8000];

static void collect_check_output(void *, const char *line)
{
    size_t used = strlen(check_output);
    snprintf(check_output + used, sizeof check_output - used, "%s\n", line);
}

/* Checks the incident skeleton with one change applied. */
static uint32_t check_modified_skeleton(const char *file, const char *from, const char *to,
                                        unsigned seeds)
{
    struct folder folder = folder_copy("on-call/skeleton");
    if (file)
        folder_change(&folder, file, from, to);
    check_output[0] = 0;
    uint32_t failed = incident_check(folder.lesson, seeds, LANGUAGE_EN, collect_check_output, NULL);
    folder_close(&folder);
    return failed;
}

static void the_skeleton_passes(void **)
{
    if (check_modified_skeleton(NULL, NULL, NULL, 1) != 0)
        fail_msg("%s", check_output);
}

/* These mistakes are found without running the simulation. */
static void mistakes_in_the_files_are_reported(void **)
{
    static const struct {
        const char *file, *from, *to, *expected;
    } rows[] = {
        {"en.md", "id: skeleton", "id: other", "/en.md:2:5: the id `other`"},
        {"en.md", "- wait: Wait", "- weight: Wait", "has no variant `weight`"},
        {"ko.md", "- wait: 기다리기", "", "`wait` has no description"},
        {"ko.md", "초당 130건", "초당 140건", "/en.md:17:25: the number 130"},
        {"en.md", "- What status does `lb-1` report for its backends?", "", "found 2 hints"},
        {"en.md", "Customers report", "It was switched off:", "`switched off` reveals the cause"},
        {"world.lab", "machine host-2", "machine switched-off\nmachine host-2", "passes"},
        {"world.lab", "\nmark fault\n", "\n", "too few `mark fault` lines"},
        {"world.lab", "right start more", "right start", "too few `right` lines"},
        {"world.lab", "sign \"DOWN\" tell lb-1 show stat", "", "too few `sign` lines"},
        {"world.lab", "watch users", "watch host-3.cpu users", "is visible on the first screen"},
    };
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        uint32_t failed = check_modified_skeleton(rows[i].file, rows[i].from, rows[i].to, 0);
        bool passes = strcmp(rows[i].expected, "passes") == 0;
        if (passes ? failed != 0 : failed == 0 || !strstr(check_output, rows[i].expected))
            fail_msg("%s: wanted %s, found %s", rows[i].from, rows[i].expected, check_output);
    }
}

static void mistakes_that_need_a_run_are_reported(void **)
{
    static const struct {
        const char *from, *to, *expected;
    } rows[] = {
        {"sign \"DOWN\"", "sign \"MAINT\"", "does not contain `MAINT` when the page is sent"},
        {"right start more", "right start queue", "`queue` is listed under `right` but fails"},
        {"right start more", "right start more\ngoal world.failed <= 2", "fails a goal"},
    };
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++)
        if (check_modified_skeleton("world.lab", rows[i].from, rows[i].to, 1) == 0 ||
            !strstr(check_output, rows[i].expected))
            fail_msg("%s: wanted %s, found %s", rows[i].to, rows[i].expected, check_output);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_skeleton_passes),
        cmocka_unit_test(mistakes_in_the_files_are_reported),
        cmocka_unit_test(mistakes_that_need_a_run_are_reported),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
