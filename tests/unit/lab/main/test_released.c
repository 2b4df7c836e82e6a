/* Files that released versions wrote, byte for byte (tests/released): each opens whole.
 * What 0.1.0 kept of lessons goes on. */
/* Tier: ci, costly, slow, cost=20. */
#include "tests/unit/fixtures/lab_fixture.h"
#include "tests/unit/fixtures/progress_fixture.h"

#include "lab/modes/lesson/flow/flow.h"
#include "lab/modes/lesson/flow/save.h"

static char said[1 << 17], wanted[1 << 17];

/* The program's words, in a folder with a copy of the released files. */
static const char *outage(const struct where *place, const char *words, int status)
{
    assert_int_equal(place_outage(place, words, said, sizeof said), status);
    return said;
}

/* A line of the shell in that folder. */
static const char *shell(const struct where *place, const char *words)
{
    char line[PATH_OF + 600];
    snprintf(line, sizeof line, "cd '%s' && %s", place->folder, words);
    assert_int_equal(shell_run(line, said, sizeof said), 0);
    return said;
}

static void assert_says(const char *words)
{
    if (!strstr(said, words))
        fail_msg("not said: %s\n%s", words, said);
}

static struct where released_copy(void)
{
    struct where place = place_make();
    shell(&place, "find \"$OUTAGE_SOURCE\"/tests/released -maxdepth 1 -type f -exec cp -t . {} +");
    return place;
}

/* --- progress --------------------------------------------------------------------------------- */

/* The first line names the format, which is always the newest one in a new export. */
static void assert_same_records(const char *exported, const char *released)
{
    assert_string_equal(strchr(exported, '\n'), strchr(released, '\n'));
}

/* What the same version exported of a file. */
static const struct {
    const char *file, *text;
    const char *retro; /* This is NULL if the file has no meeting. */
} kept[] = {
    {"progress-4.db", "progress-2.txt", "지영"},
    {"progress-5.db", "progress-3.txt", "나 님, 다 님 (370건 차이)"},
    {"progress-6.db", "progress-4.txt", "나 님, 다 님 (370건 차이)"},
    {"progress-0.7.0.db", "progress-0.7.0.txt", NULL},
    {"progress-0.8.0.db", "progress-0.8.0.txt", NULL},
    {"progress-0.9.0.db", "progress-0.9.0.txt", "전원 차단은 다릅니다"},
    {"progress-0.10.0.db", "progress-0.10.0.txt", NULL},
    {"progress-0.11.0.db", "progress-0.11.0.txt", "전원 차단은 다릅니다"},
    {"progress-0.12.0.db", "progress-0.12.0.txt", "전원 차단은 다릅니다"},
    {"progress-0.13.0.db", "progress-0.13.0.txt", "전원 차단은 다릅니다"},
    {"progress-0.14.0.db", "progress-0.14.0.txt", "전원 차단은 다릅니다"},
    {"progress-0.15.0.db", "progress-0.15.0.txt", NULL},
};

static void a_progress_file_keeps_every_record(void **state)
{
    (void)state;
    for (size_t i = 0; i < sizeof kept / sizeof *kept; i++) {
        struct where place = released_copy();
        char line[100];
        snprintf(place.file, sizeof place.file, "%s/%s", place.folder, kept[i].file);
        snprintf(line, sizeof line, "cat %s", kept[i].text);
        strcpy(wanted, shell(&place, line));
        assert_same_records(outage(&place, "progress export", 0), wanted);
        if (kept[i].retro) {
            outage(&place, "retro --lang ko", 0);
            assert_says(kept[i].retro);
        }
        place_remove(&place);
    }
}

static void an_exported_text_is_taken_whole(void **state)
{
    (void)state;
    for (size_t i = 0; i < sizeof kept / sizeof *kept; i++) {
        struct where place = released_copy();
        char line[100];
        snprintf(line, sizeof line, "cat %s", kept[i].text);
        strcpy(wanted, shell(&place, line));
        snprintf(line, sizeof line, "progress import %s", kept[i].text);
        outage(&place, line, 0);
        assert_same_records(outage(&place, "progress export", 0), wanted);
        place_remove(&place);
    }
}

static void a_stored_design_opens_although_verification_refuses_it(void **state)
{
    (void)state;
    struct where place = released_copy();
    outage(&place, "progress import design-0.12.0.txt", 0);
    shell(&place, "printf 'd\\n1\\ny\\nset shop maxThreads=100\\n' >edit && printf 'd\\n1\\nset "
                  "shop fallback=no\\ny\\n' >repair");

    outage(&place, "--plain --lang en <edit", 0);
    assert_says("sessions=hub fallback=yes");
    assert_says("the brief requires shop.fallback to be no");

    outage(&place, "--plain --lang en <repair", 0);
    assert_says("maxThreads=100");
    assert_says("of 7 requirements pass");
    place_remove(&place);
}

/* The newest file has a record of each kind of its format, so that a migration can lose none
 * unseen.  The chosen language stands in no exported text. */
static void the_newest_progress_file_has_something_of_everything(void **state)
{
    (void)state;
    struct where place = released_copy();
    enum language language = LANGUAGE_EN;
    snprintf(place.file, sizeof place.file, "%s/progress-6.db", place.folder);
    struct progress *progress = open_good(&place);
    char *text = text_of(progress);
    for (unsigned i = 0; i < RECORD_COUNT; i++) {
        char begin[40];
        snprintf(begin, sizeof begin, "\n%s ", record_kinds[i].name);
        if (!strstr(text, begin))
            fail_msg("no record `%s`", record_kinds[i].name);
    }
    assert_true(progress_language(progress, &language));
    assert_int_equal(language, LANGUAGE_KO);
    free(text);
    progress_close(progress);
    place_remove(&place);
}

/* Lessons get reworded, so this checks the learner's records and not what a lesson shows. */
static void a_finished_fix_and_an_unfinished_lesson_survive_the_home_screen(void **state)
{
    (void)state;
    struct where place = released_copy();
    struct standing finished;
    struct standing unfinished;
    snprintf(place.file, sizeof place.file, "%s/progress-0.7.0.db", place.folder);
    struct progress *progress = open_good(&place);
    struct lab *lab = open_lab(LANGUAGE_EN);
    save_open(&lab->model, progress, NULL);
    assert_true(progress_standing(progress, "01-plug", &finished));
    assert_true(progress_standing(progress, "02-save-point", &unfinished));
    assert_int_not_equal(finished.done_ms, 0);
    assert_true(unfinished.under_way);
    char *text = text_of(progress);
    assert_non_null(strstr(text, "lines=\"# tried 2,4,5,0 set cache save=\\\"1 1\\\"\\n\""));
    assert_same_records(text, shell(&place, "cat progress-0.7.0.txt"));
    free(text);
    progress_close(progress);
    close_lab(lab);
    place_remove(&place);
}

/* Since 0.8.0, a tried option is stored as a hash of its commands instead of its row number. */
static void the_tried_options_of_an_unfinished_fix_survive_the_home_screen(void **state)
{
    (void)state;
    struct where place = released_copy();
    struct standing standing;
    snprintf(place.file, sizeof place.file, "%s/progress-0.8.0.db", place.folder);
    struct progress *progress = open_good(&place);
    struct lab *lab = open_lab(LANGUAGE_EN);
    save_open(&lab->model, progress, NULL);
    assert_true(progress_standing(progress, "01-plug", &standing));
    assert_true(standing.under_way);
    char *text = text_of(progress);
    assert_non_null(strstr(text, "lines=\"# tried @f18b2173,@f894b0a5,@a630f3fe\\n\""));
    assert_same_records(text, shell(&place, "cat progress-0.8.0.txt"));
    free(text);
    progress_close(progress);
    close_lab(lab);
    place_remove(&place);
}

/* The table is the stored one, whatever the experiment shows today, and its link still opens. */
static void a_meeting_keeps_its_comparison(void **state)
{
    (void)state;
    struct where place = released_copy();
    snprintf(place.file, sizeof place.file, "%s/progress-0.9.0.db", place.folder);
    strcpy(wanted, shell(&place, "sed -n '/^### Comparisons/,/^outage /p' meeting-0.9.0.md"));
    assert_says("* AOF                   119       11.1 MB\n");
    outage(&place, "retro again.md --lang en", 0);
    shell(&place, "cat again.md");
    assert_says(wanted);
    assert_says("- Mina: SIGTERM saves a snapshot\n");
    outage(&place,
           "'#explore=persistence,persistence=aof,p@42.6s&v=0.9.0' --plain --lang en </dev/null",
           0);
    assert_says("* AOF");
    place_remove(&place);
}

/* --- shared runs ------------------------------------------------------------------------------ */

/* Shared again, it is the same file but for its first line and its digests: newer results may come
 * after another count of events. */
#define SAME_RUN                                                                                   \
    "sed -E 's/^((act|heard) [^ ]+) [0-9]+ /\\1 /; s/^made-with .*//; "                            \
    "/^expect-digest/d' "

static void a_shared_run_opens_with_all_its_actions(void **state)
{
    (void)state;
    struct where place = released_copy();
    char *files = strdup(shell(&place, "ls shared-run-*.lab")), *rest = NULL;
    for (char *file = strtok_r(files, "\n", &rest); file; file = strtok_r(NULL, "\n", &rest)) {
        char line[200];
        snprintf(line, sizeof line, "run %s --share again.lab --keep-values", file);
        outage(&place, line, 0);
        snprintf(line, sizeof line, SAME_RUN "%s", file);
        strcpy(wanted, shell(&place, line));
        assert_string_equal(shell(&place, SAME_RUN "again.lab"), wanted);
    }
    free(files);
    place_remove(&place);
}

/* Figures may differ between versions, so these texts only show that the actions took effect. */
static void the_actions_of_a_shared_run_take_effect(void **state)
{
    (void)state;
    static const char *const rows[][2] = {
        {"run shared-run-0.1.0.lab", "not yet replicated to the promoted replica"},
        {"run shared-run-0.2.0.lab --differences", "lb.fall   3   1\n"},
        {"run shared-run-0.3.0.lab --differences", "mq.max-length  0  500\n"},
        {"run shared-run-0.4.0.lab", "5  writes sent\n             5  acknowledged\n"},
        {"run shared-run-0.15.0-route.lab", "900  runs ended with sold-out\n"},
        {"run shared-run-0.15.0-failover.lab", "not yet replicated to the promoted replica"},
        {"run shared-run-0.15.0-experiment.lab --print chat-1.up", "chat-1.up 0"},
        {"run shared-run-0.15.0-sandbox.lab --print shop-2.up", "shop-2.up 0"},
        {"run shared-run-0.15.0-sandbox.lab --print cache-2.up", "cache-2.up 1"}};
    struct where place = released_copy();
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        outage(&place, rows[i][0], 0);
        assert_says(rows[i][1]);
    }
    place_remove(&place);
}

static void a_saved_system_opens_with_all_its_components(void **state)
{
    (void)state;
    struct where place = released_copy();
    shell(&place, "printf 'run 5s\\nshare again.lab\\n' >input");
    outage(&place, "saved-system-0.15.0.lab --plain --lang en <input", 0);
    strcpy(wanted, shell(&place, "grep -E '^(machine|add) ' saved-system-0.15.0.lab"));
    assert_says("add balancer lb on edge-1 to=shop-1,shop-2 program=nginx\n");
    assert_string_equal(shell(&place, "grep -E '^(machine|add) ' again.lab"), wanted);
    place_remove(&place);
}

/* The digest in the file is made wrong: an older run may have other results, and still opens. */
static void an_older_run_may_end_otherwise(void **state)
{
    (void)state;
    struct where place = released_copy();
    shell(&place, "sed 's/\\(expect-digest b: [0-9]* \\)....../\\1000000/' shared-run-0.1.0.lab "
                  "> other.lab");
    outage(&place, "run other.lab --quiet", 0);
    assert_says("other.lab: this run was saved by outage 0.1.0,");
    place_remove(&place);
}

/* --- sealed incidents ------------------------------------------------------------------------- */

static void a_sealed_incident_opens_as_it_was_and_rings(void **state)
{
    (void)state;
    /* The sum of what was sealed: world.lab, en.md, ko.md. */
    static const struct {
        const char *version, *sum, *page;
    } sealed[] = {
        {"0.2.0", "1992cd55fef9bf0627fcb424a579b310982310a6062f1985b4e78f6d65db554e",
         "Customers call: their order ends with an error."},
        {"0.3.0", "4291e13173bd632367a55ab7f26c585c2206878fe4e2a1408cc7cdefb9119df8",
         "web-down  web.up == 0\n"},
        {"0.4.0", "d43765a3b67755b6c9d9f442b2e2d28f1bacfbc361ec25cf0d0fb424e9bd7a0d",
         "Customers call: their order ends with an error."},
        {"0.5.0", "b6f27aa55f4f37f29d93315db845caa184cb589770f771dc7f7d4385f6d79a93",
         "Customers call: their order ends with an error."},
        {"0.6.0", "73d08f0b95ce669d4b5b522a334cda7a9a630edc3ed112d38945548b01900794",
         "Customers call: their order ends with an error."},
        {"0.7.0", "44943244c5a2908c26d71dd99b203a9be7e7dd4f8503686f7bc9f785083b2e24",
         "Customers report errors when they place an order."},
        {"0.8.0", "2608b6c30f3b9b80a572315a901f4ef754369e2d9db3c08e2429ee2cd4567b31",
         "Customers report errors when they place an order."},
        {"0.9.0", "269dd9607c55e0813857af6f95a26d8f5097d87cdec59871deb61ecfe687627f",
         "Customers report errors when they place an order."},
        {"0.10.0", "665304146a71dcf32f3b56e712490e951a605097dae46e5ad1161872e6ffc515",
         "Customers report errors when they place an order."},
        {"0.11.0", "2cf81eaa4a3903e3e53f413655b20e8423e5b8dc77538bdc57eac2c4a83a74e4",
         "Customers report errors when they place an order."},
        {"0.12.0", "763f71d2f3528dd66c58bc9bf4ad02c89ab8fa6053bc886308d7b6b9d7b71e20",
         "Pages fail to load and show an error."},
        {"0.13.0", "2890e3c602f9f46cf2a0c1ad9f8a3a271a24254d7c86029913ee8e1eeddcc115",
         "All users are stuck reconnecting."},
        {"0.14.0", "69b5a1799963b7122044aefff6067ab0e79e916570fc4c37707fc7a6936e976c",
         "Messages are sent but never delivered."},
        {"0.15.0", "094f39776c5d21d2a43377da924d17901e80ce3b4a0458b3d40947a29aecfdab",
         "Logins hang, and then fail."},
    };
    for (size_t i = 0; i < sizeof sealed / sizeof *sealed; i++) {
        struct where place = released_copy();
        char line[100];
        snprintf(line, sizeof line, "open sealed-%s.txt opened", sealed[i].version);
        outage(&place, line, 0);
        shell(&place, "(cd opened && cat world.lab en.md ko.md | sha256sum) && rm -r opened");
        assert_says(sealed[i].sum);
        snprintf(line, sizeof line, "on-call sealed-%s.txt --plain --lang en </dev/null",
                 sealed[i].version);
        outage(&place, line, 0);
        assert_says("You have been paged.");
        assert_says(sealed[i].page);
        place_remove(&place);
    }
}

/* --- a lesson of the user's own --------------------------------------------------------------- */

/* 0.1.0 knew a lesson of the user by its folder's name alone. */
static void the_users_own_lesson_goes_on(void **state)
{
    (void)state;
    struct where place = place_make();
    char course[PATH_OF + 32], line[PATH_OF * 4];
    snprintf(course, sizeof course, "%s-course", place.folder);
    snprintf(line, sizeof line,
             "mkdir '%s' && cp -r \"$OUTAGE_SOURCE\"/lessons/skeleton '%s/01-mine'", course,
             course);
    assert_int_equal(shell_run(line, said, sizeof said), 0);
    struct progress *progress = open_good(&place);
    struct saved_attempt attempt = attempt_of("01-mine", NOW);
    attempt.step = STEP_TRY;
    assert_true(progress_save(progress, &attempt, NOW));
    assert_int_equal(setenv("OUTAGE_LESSONS", course, 1), 0);
    struct lab *lab = open_lab(LANGUAGE_EN);
    save_open(&lab->model, progress, NULL);
    assert_int_equal(home_of(&lab->model)->go_on, home_of(&lab->model)->lesson_count);
    press(lab, KEY_CODE_ENTER);
    assert_non_null(strstr(flow_of(&lab->model)->lesson->id, "01-mine@"));
    assert_int_equal(flow_of(&lab->model)->step, STEP_PREDICT);
    progress_close(progress);
    close_lab(lab);
    unsetenv("OUTAGE_LESSONS");
    snprintf(line, sizeof line, "rm -r '%s'", course);
    assert_int_equal(shell_run(line, said, sizeof said), 0);
    place_remove(&place);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_progress_file_keeps_every_record),
        cmocka_unit_test(an_exported_text_is_taken_whole),
        cmocka_unit_test(a_stored_design_opens_although_verification_refuses_it),
        cmocka_unit_test(the_newest_progress_file_has_something_of_everything),
        cmocka_unit_test(a_finished_fix_and_an_unfinished_lesson_survive_the_home_screen),
        cmocka_unit_test(the_tried_options_of_an_unfinished_fix_survive_the_home_screen),
        cmocka_unit_test(a_meeting_keeps_its_comparison),
        cmocka_unit_test(a_shared_run_opens_with_all_its_actions),
        cmocka_unit_test(the_actions_of_a_shared_run_take_effect),
        cmocka_unit_test(a_saved_system_opens_with_all_its_components),
        cmocka_unit_test(an_older_run_may_end_otherwise),
        cmocka_unit_test(a_sealed_incident_opens_as_it_was_and_rings),
        cmocka_unit_test(the_users_own_lesson_goes_on),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
