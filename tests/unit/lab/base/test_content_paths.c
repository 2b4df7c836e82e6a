/*
 * Tests that the user's lessons, incidents and worlds coexist with the built-in ones without hiding
 * or being confused with them.
 */
/* Tier: ci, costly, slow. */
#include "tests/unit/fixtures/lab_fixture.h"

#include <unistd.h>

#include "lab/base/paths/content_paths.h"
#include "tests/unit/fixtures/shell.h"

static char root[64], said[32768];

/* Runs a shell command in the test's folder, where $o is the program and $s the checkout. */
static int shell(const char *line)
{
    char command[2000];
    snprintf(command, sizeof command, "cd %s && o='%s' s='%s' && { %s ; } 2>&1", root,
             getenv("OUTAGE_PROGRAM"), getenv("OUTAGE_SOURCE"), line);
    return shell_run(command, said, sizeof said);
}

static void assert_shell(int status, const char *line, const char *expected)
{
    int found = shell(line);
    if (found != status || !strstr(said, expected))
        fail_msg("%s: status %d, wanted %d and `%s`:\n%s", line, found, status, expected, said);
}

/* Creates two courses. Each has one lesson with the number of the first built-in lesson and one
 * with its name. */
static int setup(void **)
{
    snprintf(root, sizeof root, "/tmp/outage-places-XXXXXX");
    if (!mkdtemp(root))
        return -1;
    return shell("mkdir -p data/outage/lessons a/lessons a/worlds a/on-call && "
                 "cp -r $s/lessons/skeleton a/lessons/01-plug && "
                 "cp -r $s/lessons/skeleton data/outage/lessons/01-mine && "
                 "cp -r $s/lessons/02-save-point a/lessons && mkdir "
                 "a/lessons/03-no-lesson && "
                 "cp -r $s/on-call/skeleton a/on-call/01-skeleton && "
                 "cp $s/worlds/one-redis.lab a/worlds && "
                 "echo '# other' | cat - a/worlds/one-redis.lab > a/worlds/two-redis.lab");
}

static int teardown(void **)
{
    return shell("rm -r a data");
}

static void set_folder_variable(const char *name, const char *folder)
{
    char path[200];
    snprintf(path, sizeof path, "%s/%s", root, folder);
    assert_int_equal(setenv(name, path, 1), 0);
}

static const struct content *find_user_content(const struct content *list, uint32_t count,
                                               const char *end)
{
    for (uint32_t i = 0; i < count; i++)
        if (strstr(list[i].path, end) && list[i].own)
            return &list[i];
    return NULL;
}

static void user_content_is_listed_after_built_in_content(void **)
{
    uint32_t count, before, worlds;
    struct content *list = content_paths_list(SHELF_LESSONS, &before);
    assert_true(before >= 14);
    assert_false(list[before - 1].own);
    content_paths_free(list, before);
    set_folder_variable("OUTAGE_LESSONS", "a/lessons");
    set_folder_variable("XDG_DATA_HOME", "data");
    list = content_paths_list(SHELF_LESSONS, &count);
    /* A copy of lesson 2 is also lesson 2, and a folder without a world is not a lesson. */
    assert_int_equal(count, before + 2);
    const struct content *plug = find_user_content(list, count, "01-plug"),
                         *mine = find_user_content(list, count, "01-mine");
    assert_non_null(plug);
    assert_non_null(mine);
    assert_int_equal(plug->number, 1); /* The user's lesson wins over the built-in one. */
    assert_int_equal(list[0].number, before + 1);
    assert_int_equal(mine->number, before + 2);
    char *first = content_paths_find(SHELF_LESSONS, "1");
    assert_string_equal(first, plug->path);
    free(first);
    content_paths_free(list, count);
    set_folder_variable("OUTAGE_WORLDS", "a/worlds");
    list = content_paths_list(SHELF_WORLDS, &worlds);
    assert_non_null(find_user_content(list, worlds, "two-redis.lab"));
    assert_null(find_user_content(list, worlds, "one-redis.lab"));
    content_paths_free(list, worlds);
    unsetenv("OUTAGE_LESSONS");
    unsetenv("OUTAGE_WORLDS");
}

static void an_id_distinguishes_two_items_with_the_same_name(void **)
{
    static const char *const rows[][2] = {{"%s/a/lessons/01-plug", "01-plug@a"},
                                          {"%s/a/lessons/01-plug/", "01-plug@a"},
                                          {"%s/data/outage/lessons/01-mine", "01-mine@outage"},
                                          {"%s/a/worlds/two-redis.lab", "two-redis.lab"}};
    char path[CONTENT_PATH_BYTES], id[100];
    struct text text = TEXT(id);
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        text_clear(&text);
        snprintf(path, sizeof path, rows[i][0], root);
        content_id(path, &text);
        assert_string_equal(id, rows[i][1]);
    }
    text_clear(&text);
    assert_true(content_paths_home(SHELF_LESSONS, path));
    strcat(path, "/01-plug");
    content_id(path, &text);
    assert_string_equal(id, "01-plug");
}

static void home_lists_user_lessons_separately(void **)
{
    set_folder_variable("OUTAGE_LESSONS", "a/lessons");
    struct lab *lab = open_lab(LANGUAGE_EN);
    const struct home *home = home_of(&lab->model);
    assert_shows(lab, "Redis persistence");
    assert_string_equal(home->lessons[0]->id, "01-plug");
    for (uint32_t i = 1; i < home->lesson_count; i++)
        assert_string_not_equal(home->lessons[i]->id, "01-plug");
    constexpr int MAIN_TOPIC_COUNT = 7;
    for (int i = 0; i < MAIN_TOPIC_COUNT; i++)
        press(lab, KEY_CODE_DOWN);
    press(lab, KEY_CODE_RIGHT);
    press(lab, KEY_CODE_END);
    assert_shows(lab, "Your lessons");
    press(lab, KEY_CODE_ENTER);
    assert_non_null(flow_of(&lab->model)->lesson);
    assert_string_equal(flow_of(&lab->model)->lesson->id, "01-mine@outage");
    close_lab(lab);
    unsetenv("OUTAGE_LESSONS");
}

static void the_order_file_names_topics_and_skips_what_is_missing(void **)
{
    struct topics topics;
    uint32_t count;
    assert_shell(
        0,
        "mkdir -p data/lessons && cd data/lessons && "
        "for n in 01-a 02-b 03-c 04-d; do cp -r $s/lessons/skeleton $n; echo \"# $n\" >> "
        "$n/world.lab; done && "
        "printf 'Empty | 빈 주제: x\\nOne | 하나: c gone # d\\nb\\nTwo: e.explore a c\\n' > order",
        "");
    set_folder_variable("XDG_DATA_HOME", "nothing");
    set_folder_variable("OUTAGE_DATA", "data");
    struct content *list = content_paths_list(SHELF_LESSONS, &count);
    content_paths_order(SHELF_LESSONS, list, count, &topics);
    unsetenv("OUTAGE_DATA");
    static const uint32_t numbers[] = {3, 2, 1, 4}, topic_of[] = {1, 1, 2, 0};
    for (int i = 0; i < 4; i++) {
        assert_int_equal(list[i].number, numbers[i]);
        assert_int_equal(list[i].topic, topic_of[i]);
    }
    assert_int_equal(topics.count, 2);
    assert_string_equal(topics.experiments[0], "");
    assert_string_equal(topics.experiments[1], "e");
    assert_string_equal(topics.names[0][LANGUAGE_EN], "One");
    assert_string_equal(topics.names[0][LANGUAGE_KO], "하나");
    assert_string_equal(topics.names[1][LANGUAGE_KO], "Two");
    content_paths_free(list, count);
}

static void content_can_be_opened_by_name(void **)
{
    assert_shell(0, "$o run one-redis --until 1s", "writes sent");
    assert_shell(0, "$o run 01-plug", "writes sent");
    assert_shell(0, "$o rules alarm | head -3", "groups:");
    assert_shell(0, "cd a; $o run two-redis --until 1s --quiet; $o list | grep yours", "two-redis");
    assert_shell(0, "cd a; echo 'seed 3' > one-redis; $o run one-redis; rm one-redis", "");
    assert_null(strstr(said, "cache"));
    assert_shell(2, "$o run one-reddis", "`one-reddis`; did you mean `one-redis`?");
    assert_shell(2, "$o --lang ko run 01-plgu", "`01-plug`인가요?");
    assert_shell(2, "$o run qwertyuiop",
                 "no command, lesson, world or file `qwertyuiop`; `outage list` shows");
    assert_shell(2, "$o --lang ko lesson", "시나리오, 파일이 없습니다. 목록은 `outage list`로");
    assert_shell(2, "$o run lessons/slots", "did you mean `slots`?"); /* Its folder is 06-slots. */
    assert_shell(2, "$o run data", "it is a directory");
    assert_shell(0, "echo | $o --plain no-login | head -2", "Logins hang, and then fail.");
}

/* The commands that `new` prints work as printed, in a folder that had no lessons. */
static void a_new_lesson_is_created_in_the_current_folder(void **)
{
    assert_shell(
        0, "mkdir 'a b' && cd 'a b' && OUTAGE_DATA=$s $o new lesson fresh && $o new incident dark",
        "Next:");
    assert_shell(0,
                 "cd 'a b' && OUTAGE_DATA=$s $o new lesson other | tail -2 | sed -n 's/ check / "
                 "check --seeds 1 /p' | sh",
                 "1 passed, 0 failed");
    assert_shell(0, "cd 'a b' && $o list --all", "lesson    101-fresh ");
    assert_shell(0, "cd 'a b' && echo | $o --plain fresh", "101 A new lesson");
    assert_shell(2, "cd 'a b' && OUTAGE_DATA=$s $o new lesson plug",
                 "`plug` already exists: 01-plug");
    assert_shell(2, "mkdir c && cd c && OUTAGE_DATA=$s $o new lesson plug", "");
    assert_shell(0, "rmdir c && rm -r 'a b'", ""); /* Nothing was left in c. */
}

static void a_new_world_runs_and_replaces_nothing(void **)
{
    assert_shell(0, "mkdir w && cd w && $o new world mine | sed -n 3p | sh", "20,051");
    assert_shell(0, "cd w && $o --lang ko new world other && $o run other", "worlds/other.lab");
    assert_shell(2, "cd w && echo '# kept' > worlds/mine.lab && $o new world mine", "mine.lab");
    assert_shell(0, "cat w/worlds/mine.lab", "# kept");
    assert_shell(2, "cd w && $o new world plug", "01-plug");
    assert_shell(0, "rm -r w", "");
}

static void no_name_hides_another_silently(void **)
{
    char note[1000], word[CONTENT_PATH_BYTES];
    for (unsigned shelf = 0; shelf < SHELVES; shelf++) {
        uint32_t count;
        struct content *list = content_paths_list((enum shelf)shelf, &count);
        for (uint32_t i = 0; i < count; i++) {
            content_short_name(list[i].path, &TEXT(word));
            if (content_paths_collision(word, LANGUAGE_EN, &TEXT(note)))
                fail_msg("%s", note);
        }
        content_paths_free(list, count);
    }
    assert_shell(
        0, "cd a && cp worlds/two-redis.lab worlds/taxi.lab && $o run taxi --until 1s --quiet",
        "worlds/taxi.lab");
    assert_shell(0, "rm a/worlds/taxi.lab", "");
}

static void a_copied_binary_has_all_its_content(void **)
{
    set_folder_variable("XDG_DATA_HOME", "nothing");
    /* The program looks for its data up to four folders above itself. */
    assert_shell(0,
                 "mkdir -p x/1/2/3 && cp $o x/1/2/3 && cd x/1/2/3 && $o list > list && ./outage "
                 "list | cmp - list",
                 "");
    assert_shell(0,
                 "cd x/1/2/3 && ./outage run shop --until 1s --quiet && printf ']\\n\\n' | "
                 "./outage --plain plug",
                 "3/7 Guess");
    assert_shell(0, "cd x/1/2/3 && echo | ./outage --plain no-login", "Logins hang");
    assert_shell(
        0,
        "cd x/1/2/3 && ./outage new brief mine && ./outage check --seeds 1 briefs/mine handshake",
        "2 passed, 0 failed");
    assert_shell(0, "cd x/1/2/3 && printf 'machine m\\nreport cost\\n' | ./outage run -",
                 "a month");
    assert_shell(0,
                 "cd x/1/2/3 && mkdir worlds && echo 'machine on-disk' > worlds/shop.lab && echo "
                 "'show on-disk' >> worlds/shop.lab && ./outage run shop",
                 "on-disk");
    assert_shell(0, "rm -r x", "");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(user_content_is_listed_after_built_in_content),
        cmocka_unit_test(an_id_distinguishes_two_items_with_the_same_name),
        cmocka_unit_test(home_lists_user_lessons_separately),
        cmocka_unit_test(the_order_file_names_topics_and_skips_what_is_missing),
        cmocka_unit_test(content_can_be_opened_by_name),
        cmocka_unit_test(a_new_lesson_is_created_in_the_current_folder),
        cmocka_unit_test(a_new_world_runs_and_replaces_nothing),
        cmocka_unit_test(no_name_hides_another_silently),
        cmocka_unit_test(a_copied_binary_has_all_its_content),
    };
    int failed = cmocka_run_group_tests(tests, setup, teardown);
    rmdir(root);
    return failed;
}
