/* A meeting that is killed at any moment, on a full disk, in two labs at once: nothing is lost. */
/* Tier: ci, meeting, costly, slow, cost=10. */
#include "tests/unit/fixtures/meeting_fixture.h"
#include "tests/unit/fixtures/progress_disk.h"
#include "tests/unit/fixtures/sample_book_fixture.h"

/* The meeting is played many times, so its lesson has a tiny run and no trade-off table. */
#define KEPT_LESSON "21-idempotency"

/* A meeting with one question as keys, in which \n is Enter. It may be killed after
 * any of these lines. */
static const char *const lines[] = {"\n",    "]",  "4",      "\n", "1",       "\n", "2",  "\n",
                                    "3",     "\t", "\n",     "n",  "gone",    "\n", "\n", "]",
                                    "quiet", "\n", "memory", "\n", "no file", "\n"};
#define LINES ((int)(sizeof lines / sizeof *lines))

static void play_line(struct lab *lab, const char *line)
{
    for (; *line; line++) {
        if (*line < ' ')
            press(lab, *line == '\n' ? KEY_CODE_ENTER : KEY_CODE_TAB);
        else
            type(lab, (const char[]){*line, 0});
    }
}

/* A run that the last line has started is left unfinished. */
static void play_lines(struct lab *lab, int count)
{
    plan_lessons(lab, KEPT_LESSON ":slow-call");
    for (int i = 0; i < count; i++) {
        finish_run(lab);
        play_line(lab, lines[i]);
    }
}

/* What a meeting has said so far, as it must be found again. */
struct said {
    bool begun;
    uint32_t guesses, sentences, notes;
};

static struct said said_in(struct progress *progress)
{
    struct saved_meeting meeting;
    struct said said = {.begun = progress_meeting_open(progress, &meeting)};
    said.guesses = progress_guesses(progress, KEPT_LESSON, NOW, NULL, 0);
    said.sentences = progress_sentences(progress, KEPT_LESSON, NOW, NULL, 0);
    said.notes = progress_notes(progress, NOW, KEPT_LESSON, NULL, 0);
    return said;
}

static void to_the_end(struct lab *lab)
{
    go_on_to(lab, &summary_screen);
}

/* The next start of the program: it goes on with all that was said; `whole`: to its end. */
static void goes_on(const struct where *place, struct said before, bool whole)
{
    struct lab *lab = start_with_progress(place, LANGUAGE_EN);
    struct said found = said_in(lab->model.progress);
    assert_string_equal(lab->model.message, "");
    assert_true(found.guesses >= before.guesses && found.guesses <= before.guesses + 3);
    assert_true(found.sentences >= before.sentences && found.sentences <= before.sentences + 1);
    assert_true(found.notes >= before.notes && found.notes <= before.notes + 1);
    if (found.begun) {
        assert_true(home_of(&lab->model)->half_done);
        type(lab, "g");
        press(lab, KEY_CODE_ENTER);
        assert_true(meeting_is_on(&lab->model));
        assert_int_equal(flow_of(&lab->model)->people, 3);
        for (uint32_t i = 0; i < 3; i++)
            assert_int_equal(flow_of(&lab->model)->guesses[0][i].locked ||
                                 flow_of(&lab->model)->first[0][i].locked,
                             found.guesses > i);
    }
    if (found.begun && whole) {
        to_the_end(lab);
        found = said_in(lab->model.progress);
        assert_true(!found.begun && found.guesses >= before.guesses && found.notes >= before.notes);
    }
    kill_lab(lab);
}

static void a_meeting_left_at_every_second_key_goes_on(void **state)
{
    (void)state;
    for (int count = 2; count <= LINES; count += 2) {
        struct where place = place_make();
        meeting_clock_ms = NOW;
        struct lab *lab = start_with_progress(&place, LANGUAGE_EN);
        play_lines(lab, count);
        struct said said = said_in(lab->model.progress);
        assert_true(said.begun);
        kill_lab(lab);
        goes_on(&place, said, count % 5 == 0);
        place_remove(&place);
    }
}

/* A child that plays the meeting on a disk that fails at its n-th change, and says after each line
 * what it believes is kept. */
static int child_on_failing_disk(const struct where *place, int change, bool with_a_kill,
                                 struct said *last)
{
    int ends[2];
    struct said said;
    assert_int_equal(pipe(ends), 0);
    pid_t child = fork();
    if (child == 0) {
        setenv("CMOCKA_TEST_ABORT", "1", 1); /* else a child that fails runs the other tests */
        meeting_clock_ms = NOW;
        struct lab *lab = start_with_progress(place, LANGUAGE_EN);
        bool told = false;
        plan_lessons(lab, KEPT_LESSON ":slow-call");
        disk_fails_at(change, with_a_kill);
        for (int i = 0; i < LINES; i++) {
            play_line(lab, lines[i]);
            told = told || strstr(lab->model.message, "this update was not saved");
            finish_run(lab); /* The end of a run is stored too. */
            told = told || strstr(lab->model.message, "this update was not saved");
            said = said_in(lab->model.progress);
            if (!is_full && write(ends[1], &said, sizeof said) != sizeof said)
                _exit(9);
        }
        bool at_its_end = lab->model.screen == &takeaway_screen && meeting_is_on(&lab->model);
        _exit(!at_its_end ? 8 : !is_full ? 0 : told ? 1 : 7);
    }
    close(ends[1]);
    while (read(ends[0], &said, sizeof said) == sizeof said)
        *last = said;
    close(ends[0]);
    return wait_for(child);
}

static void a_meeting_killed_at_any_change_of_its_file_goes_on(void **state)
{
    (void)state;
    int status = 1, killed = 0;
    for (int change = 1; status != 0; change += 23) {
        struct where place = place_make();
        struct said said = {0};
        progress_close(open_good(&place));
        status = child_on_failing_disk(&place, change, true, &said);
        assert_true(status == 0 || status == 128 + SIGKILL);
        killed += status != 0;
        goes_on(&place, said, change % 5 == 0);
        place_remove(&place);
    }
    assert_true(killed > 7);
}

static void on_a_full_disk_it_says_so_and_the_meeting_goes_on(void **state)
{
    (void)state;
    int status = 1, told = 0;
    for (int change = 1; status != 0; change += 61) {
        struct where place = place_make();
        struct said said = {0};
        progress_close(open_good(&place));
        status = child_on_failing_disk(&place, change, false, &said);
        if (status != 0 && status != 1)
            fail_msg("change %d: %d", change, status);
        told += status == 1;
        struct progress *progress = open_good(&place); /* sound, with what was kept before */
        struct said found = said_in(progress);
        assert_true(found.guesses >= said.guesses && found.notes >= said.notes);
        progress_close(progress);
        place_remove(&place);
    }
    assert_true(told > 2);
}

static void two_labs_hold_one_meeting(void **state)
{
    (void)state;
    struct where place = place_make();
    meeting_clock_ms = NOW;
    struct lab *one = start_with_progress(&place, LANGUAGE_EN);
    play_lines(one, 4); /* the first guess is locked */
    struct lab *other = start_with_progress(&place, LANGUAGE_EN);
    assert_true(home_of(&other->model)->half_done);
    type(other, "g");
    press(other, KEY_CODE_ENTER);
    assert_true(rounds_guess(&other->model, 0)->locked);
    for (int i = 4; i < LINES; i++) {
        play_line(one, lines[i]);
        finish_run(one);
    }
    struct said said = said_in(one->model.progress);
    to_the_end(other);
    assert_string_equal(other->model.message, "");
    assert_string_equal(one->model.message, "");
    struct said found = said_in(other->model.progress);
    assert_true(!found.begun && found.guesses == said.guesses && found.notes == said.notes &&
                found.sentences == said.sentences);
    kill_lab(one);
    kill_lab(other);
    place_remove(&place);
}

static void one_lab_ends_it_and_the_other_does_not_open_it_again(void **state)
{
    (void)state;
    struct where place = place_make();
    meeting_clock_ms = NOW;
    struct lab *one = start_with_progress(&place, LANGUAGE_EN);
    play_lines(one, LINES);
    struct lab *other = start_with_progress(&place, LANGUAGE_EN);
    play_line(other, "g\n");
    to_the_end(one);
    play_line(other, "\n");
    type(other, "q");
    assert_false(said_in(other->model.progress).begun);
    kill_lab(other);
    other = start_with_progress(&place, LANGUAGE_EN);
    assert_false(home_of(&other->model)->half_done);
    kill_lab(other);
    kill_lab(one);
    place_remove(&place);
}

/* Whatever is pressed, the screen can be drawn, and what is kept can be gone on with. */
static void a_meeting_under_any_keys(void **state)
{
    (void)state;
    static const char keys[] = "0123456789gnPqefayh +-.:?Lsvi[]";
    static const enum key_code codes[] = {KEY_CODE_ENTER, KEY_CODE_ENTER, KEY_CODE_ENTER,
                                          KEY_CODE_TAB,   KEY_CODE_UP,    KEY_CODE_ESCAPE,
                                          KEY_CODE_DOWN,  KEY_CODE_LEFT,  KEY_CODE_BACKSPACE};
    for (uint64_t seed = 1; seed <= 4; seed++) {
        struct where place = place_make();
        uint64_t random = seed * UINT64_C(0x9e3779b97f4a7c15);
        meeting_clock_ms = NOW;
        struct lab *lab = start_with_progress(&place, LANGUAGE_EN);
        play_lines(lab, 2);
        for (int i = 0; i < 500; i++) {
            uint64_t what = draw(&random);
            if (what % 3 == 0)
                press(lab, codes[draw(&random) % (sizeof codes / sizeof *codes)]);
            else
                type(lab, (const char[]){keys[draw(&random) % (sizeof keys - 1)], 0});
            if (what % 7 == 0)
                pass(lab, FRAME_NS);
            meeting_clock_ms += what % 4000;
            lab->model.quit = false;
            view_render(&lab->model, &lab->canvas);
            assert_true(flow_of(&lab->model)->people <= PEOPLE_MAX);
        }
        kill_lab(lab);
        lab = start_with_progress(&place, LANGUAGE_KO);
        if (meeting_is_unfinished(&lab->model)) {
            type(lab, "g");
            press(lab, KEY_CODE_ENTER);
            to_the_end(lab);
        }
        kill_lab(lab);
        place_remove(&place);
    }
}

/* A file of a newer outage is read: people and a half-done meeting are seen, and nothing is
 * written. */
static void a_newer_file_is_said_and_the_meeting_is_not_kept(void **state)
{
    (void)state;
    struct where place = place_make();
    sqlite3 *db;
    progress_close(open_good(&place));
    assert_int_equal(sqlite3_open(place.file, &db), SQLITE_OK);
    assert_int_equal(sqlite3_exec(db, "PRAGMA user_version=99", NULL, NULL, NULL), SQLITE_OK);
    sqlite3_close(db);
    struct lab *lab = start_with_progress(&place, LANGUAGE_EN);
    assert_contains(lab->model.message, "newer version of outage");
    play_lines(lab, 2);
    to_the_end(lab);
    press(lab, KEY_CODE_ENTER);
    assert_shows(lab, "not saved to a progress file");
    kill_lab(lab);
    place_remove(&place);
}

/* Opening the agenda reads every lesson, which would be most of the work of each restart. */
static int use_only_the_kept_lesson(void **unused)
{
    return book_setup(unused) ||
           book_shell("find lessons -name '[0-9]*' ! -name " KEPT_LESSON " -delete");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_meeting_left_at_every_second_key_goes_on),
        cmocka_unit_test(a_meeting_killed_at_any_change_of_its_file_goes_on),
        cmocka_unit_test(on_a_full_disk_it_says_so_and_the_meeting_goes_on),
        cmocka_unit_test(two_labs_hold_one_meeting),
        cmocka_unit_test(one_lab_ends_it_and_the_other_does_not_open_it_again),
        cmocka_unit_test(a_newer_file_is_said_and_the_meeting_is_not_kept),
        cmocka_unit_test_setup(a_meeting_under_any_keys, use_shipped_lessons),
    };
    return cmocka_run_group_tests(tests, use_only_the_kept_lesson, book_teardown);
}
