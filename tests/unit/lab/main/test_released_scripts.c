/*
 * Plays the --plain scripts of tests/released, and compares their verdicts with those of the
 * release. The wording may change, so a verdict is read from the exit status, the progress file and
 * the printed links.
 */
/* Tier: ci, costly, slow. */
#include "tests/unit/fixtures/main_path_fixture.h"

#define SCRIPTS "/tests/released/plain-0.14.0/"

static char output[1 << 18];

/* Appends the level and the changes of each link in the output, or "-" if there is none. */
static void append_links(struct text *to)
{
    static const char start[] = "#grow-a-chat&";
    for (const char *link = output; (link = strstr(link, start)) != NULL;) {
        link += strlen(start);
        const char *version = strstr(link, "&v=");
        assert_non_null(version);
        if (to->used)
            text_add_char(to, ' ');
        text_add_bytes(to, link, (size_t)(version - link));
    }
    if (!to->used)
        text_add_char(to, '-');
}

static const char *play_script(const char *script, const char *command)
{
    struct where place = place_make();
    char arguments[LINE_BYTES] = "";
    text_printf(&TEXT(arguments), "%s --plain <\"$OUTAGE_SOURCE\"" SCRIPTS "%s", command, script);
    const int status = place_outage(&place, arguments, output, sizeof output);

    struct lab *lab = start_program(&place);
    const bool has_passed_brief = path_has_passed_brief(&lab->model);
    kill_program(lab);
    place_remove(&place);

    assert_in_range(status, 0, 1);
    if (status == 1)
        return "failed";
    if (strcmp(command, "brief " PATH_BRIEF_ID) == 0 && !has_passed_brief)
        return "unfinished";
    return "passed";
}

static void every_script_keeps_its_verdicts(void **state)
{
    (void)state;
    FILE *table = fopen(OUTAGE_SOURCE_DIR SCRIPTS "verdicts.tsv", "r");
    char row[2048];
    int count = 0;
    assert_non_null(table);

    while (fgets(row, sizeof row, table)) {
        char script[64], command[64], played[sizeof row] = "", links[sizeof row] = "";
        if (row[0] == '#')
            continue;
        assert_int_equal(sscanf(row, "%63[^\t]\t%63[^\t]", script, command), 2);

        const char *verdict = play_script(script, command);
        append_links(&TEXT(links));
        text_printf(&TEXT(played), "%s\t%s\t%s\t%s\n", script, command, verdict, links);
        assert_string_equal(played, row);
        count++;
    }
    assert_int_equal(count, 9);
    assert_int_equal(fclose(table), 0);
}

/* site-down-repair.txt ends with this number. */
static void the_third_answer_still_names_the_cause(void **state)
{
    (void)state;
    struct lab *lab = open_lab(LANGUAGE_EN);
    struct diagnosis_answer answer;
    diagnosis_get_answer(open_stored_drill(lab, "site-down"), 2, &answer);
    assert_true(answer.is_right);
    close_lab(lab);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(every_script_keeps_its_verdicts),
                                       cmocka_unit_test(the_third_answer_still_names_the_cause)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
