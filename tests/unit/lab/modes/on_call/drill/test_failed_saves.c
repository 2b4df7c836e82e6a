/* Tests that drills and incidents report a result that a full disk could not store. */
/* Tier: ci, costly. */
#include "tests/unit/fixtures/progress_fixture.h"

#include "tests/unit/fixtures/oncall_fixture.h"
#include "tests/unit/fixtures/page_fixture.h"

#include <sys/resource.h>

#include "lab/modes/lesson/flow/save.h"
#include "lab/modes/on_call/drill/advanced/advanced.h"
#include "lab/modes/on_call/drill/screen.h"

#define AOF_LINES "redis-cli config set appendonly yes\nwait\nredis-cli config rewrite\ntest\n"
#define SITE_LINES                                                                                 \
    "ssh app-1\nsed -i s/localhost/db-1/ /opt/chat/application.yml\nsystemctl restart chat\nwait " \
    "60\ntest\n"
#define CALL_LINES "\nescalate\n"

static void pass_a_minute(struct lab *lab)
{
    for (int i = 0; i < 240; i++) {
        update_time(&lab->model, SECOND_NS / 4);
        while (drill_screen.listener->work(&lab->model))
            continue;
    }
}

/* Without a drill, it plays the fixture's incident. */
static void assert_screen_warns(const char *drill, const char *lines)
{
    struct where place = place_make();
    struct progress *progress = open_good(&place);
    struct lab *lab = open_lab(LANGUAGE_EN);
    save_open(&lab->model, progress, NULL);
    if (drill) {
        assert_true(drill_screen_open(&lab->model, drill));
    } else {
        assert_true(advanced_open(&lab->model, incident_folder, 0));
        pass_a_minute(lab);
    }

    struct rlimit original;
    assert_int_equal(getrlimit(RLIMIT_FSIZE, &original), 0);
    signal(SIGXFSZ, SIG_IGN);
    assert_int_equal(setrlimit(RLIMIT_FSIZE, &(struct rlimit){1, original.rlim_max}), 0);
    for (const char *at = lines; *at; at++) {
        if (*at == '\n')
            press(lab, KEY_CODE_ENTER);
        else
            type(lab, (char[]){*at, 0});
    }
    pass_a_minute(lab);
    assert_int_equal(setrlimit(RLIMIT_FSIZE, &original), 0);

    assert_shows(lab, "cannot write");
    if (drill)
        assert_int_equal(drill_verdict(drill_view_of(&lab->model)->drill), DRILL_PASSED);
    close_lab(lab);
    progress_close(progress);
    place_remove(&place);
}

static void each_screen_warns_with_its_result(void **)
{
    assert_screen_warns("aof", AOF_LINES);
    assert_screen_warns("site-down", SITE_LINES);
    assert_screen_warns(NULL, CALL_LINES);
}

static void assert_plain_warns(const char *command, const char *name, const char *lines)
{
    static char printed[1 << 16];
    char line[1024];
    struct where place = place_make();
    struct progress *progress = open_good(&place);
    text_printf(&TEXT(line),
                "trap '' XFSZ; ulimit -f 0; printf '%s' | OUTAGE_PROGRESS=%s \"$OUTAGE_PROGRAM\" "
                "%s '%s' --plain --lang en 2>&1",
                lines, place.file, command, name);
    const int status = shell_run(line, printed, sizeof printed);
    progress_close(progress);
    place_remove(&place);

    if (status || !strstr(printed, "this update was not saved"))
        fail_msg("%s %s ended with %d:\n%s", command, name, status, printed);
}

static void each_plain_mode_warns(void **)
{
    assert_plain_warns("drill", "aof", AOF_LINES);
    assert_plain_warns("drill", "site-down", SITE_LINES);
    assert_plain_warns("", "#drill=aof", AOF_LINES);
    assert_plain_warns("on-call", incident_folder, "\n" CALL_LINES "\n\n\n\n");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_screen_warns_with_its_result),
        cmocka_unit_test(each_plain_mode_warns),
    };
    return cmocka_run_group_tests(tests, incident_setup, incident_teardown);
}
