/* A meeting keeps its thirty minutes, also with the longest lessons, and ends with its result. */
#include "tests/unit/fixtures/meeting_fixture.h"

#include <errno.h>
#include <signal.h>
#include <sys/resource.h>

static void talk(struct lab *lab, unsigned seconds)
{
    meeting_clock_ms += seconds * UINT64_C(1000);
    meeting_tick(&lab->model);
}

/* A run takes as long as people watch it. */
static void watch(struct lab *lab)
{
    for (; drive_moving(&lab->model.drive); meeting_clock_ms += FRAME_NS / MS_NS)
        pass(lab, FRAME_NS);
}

/* Each field takes ten seconds, each page thirty. */
static void write_three(struct lab *lab, const char *const words[3])
{
    for (int i = 0; i < 3; i++) {
        talk(lab, 10);
        type_words(lab, words[i]);
        press(lab, KEY_CODE_ENTER);
    }
}

static void play_question(struct lab *lab, const char *const first[3], const char *const second[3],
                          const char *call)
{
    talk(lab, 60);
    press(lab, KEY_CODE_ENTER);
    write_three(lab, first);
    talk(lab, 60);
    if (second) {
        press(lab, KEY_CODE_ENTER);
        write_three(lab, second);
    }
    watch(lab);
    assert_shows(lab, call);
    press(lab, KEY_CODE_ENTER);
    assert_shows(lab, second && second[0][0] == '9' ? "A 900" : "A: ");
    watch(lab);
    write_three(lab, (const char *const[]){"first words", "second words", "third words"});
    assert_int_equal(lab->model.screen, PLACE_EXPLAIN);
    talk(lab, 60);
    for (; lab->model.screen == PLACE_EXPLAIN; press(lab, KEY_CODE_ENTER))
        talk(lab, 30);
    assert_int_equal(lab->model.screen, PLACE_SENTENCE);
    press(lab, KEY_CODE_ENTER);
}

/* Whichever file finds no room, the lab says so and leaves none. */
static void save_to_a_full_disk(struct lab *lab, const struct where *place)
{
    struct rlimit was;
    assert_int_equal(getrlimit(RLIMIT_FSIZE, &was), 0);
    signal(SIGXFSZ, SIG_IGN);
    unsigned files = place_files(place, "", false);
    for (rlim_t room = 0; room <= 2048; room += 1024) {
        setrlimit(RLIMIT_FSIZE, &(struct rlimit){room, was.rlim_max});
        type(lab, "3");
        setrlimit(RLIMIT_FSIZE, &was);
        assert_non_null(strstr(lab->model.message, strerror(EFBIG)));
        assert_shows(lab, "meeting-1");
        assert_hides(lab, "Written");
        assert_int_equal(place_files(place, "", false), files);
    }
}

static void the_longest_lessons_fit_and_one_key_saves_them(void **state)
{
    (void)state;
    struct where place = place_make();
    struct lab *lab = meeting_start(&place, LANGUAGE_EN);
    type(lab, "g123790");
    type(lab, "14");
    press(lab, KEY_CODE_ENTER);
    press(lab, KEY_CODE_ENTER);
    play_question(lab, (const char *const[]){"1", "28000", "48000"},
                  (const char *const[]){"900", "", ""}, "When B says");
    play_question(lab, (const char *const[]){"a", "a", "a"}, NULL,
                  "A, take the other side. When C says");
    play_question(lab, (const char *const[]){"a", "b", "c"}, (const char *const[]){"c", "", ""},
                  "When A says");
    assert_int_equal(lab->model.screen, PLACE_CLOSED);
    print_message("%u s\n", (unsigned)(meeting_of(&lab->model)->took_ms / 1000));
    assert_in_range(meeting_of(&lab->model)->took_ms, 6 * MINUTE_MS, 30 * MINUTE_MS);
    assert_shows(lab, "A 1 -> 900");
    assert_shows(lab, "B nearest");
    assert_shows(lab, "third words");
    char gone[] = "/tmp/outage-gone-XXXXXX";
    assert_true(mkdtemp(gone) && chdir(gone) == 0 && rmdir(gone) == 0);
    type(lab, "3");
    assert_shows(lab, "meeting-1.md");
    assert_hides(lab, "Written");
    assert_int_equal(chdir(place.folder), 0);
    save_to_a_full_disk(lab, &place);
    type(lab, "33");
    assert_non_null(strstr(lab->model.message, place.folder));
    assert_int_equal(place_files(&place, "meeting-1", false), 7);
    char *page = read_whole("meeting-1.md");
    assert_non_null(strstr(page, "Questions: 3\n"));
    free(page);
    assert_int_equal(chdir("/"), 0);
    meeting_stop(lab);
    lab = meeting_start(&place, LANGUAGE_EN);
    type(lab, "g");
    assert_shows(lab, "12m *");
    press(lab, KEY_CODE_ESCAPE);
    flow_open(&lab->model, lesson_numbered(lab, 9)); /* the homework */
    assert_string_equal(flow_question(&lab->model)->name, "stop");
    assert_int_equal(flow_of(&lab->model)->people, 1);
    meeting_stop(lab);
    place_remove(&place);
}

static void what_was_played_is_not_proposed_again(void **state)
{
    (void)state;
    struct where place = place_make();
    struct lab *lab = meeting_begun(&place);
    meeting_sentence(&lab->model);
    press(lab, KEY_CODE_ESCAPE);
    type(lab, "e");
    assert_int_equal(lab->model.screen, PLACE_CLOSED);
    meeting_stop(lab);
    lab = meeting_start(&place, LANGUAGE_EN);
    type(lab, "g");
    for (uint32_t i = 0; i < MEETING_LESSONS; i++)
        assert_int_equal(meeting_of(&lab->model)->choosing.lessons[i], i + 1);
    for (uint32_t i = 0; i < lab->model.home.lesson_count; i++)
        assert_shows(lab, lab->model.home.lessons[i]->text[LANGUAGE_EN].title);
    meeting_stop(lab);
    place_remove(&place);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_longest_lessons_fit_and_one_key_saves_them),
        cmocka_unit_test(what_was_played_is_not_proposed_again),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
