/*
 * Tests links and URLs: a run survives a round trip through a link, and an untrusted link does no
 * harm.
 */
/* Tier: ci, exhaustive, slow. */
#include <unistd.h>

#include "tests/unit/fixtures/host_fixture.h"
#include "lab/app/commands/command.h"
#include "lab/session/recording.h"

#define PAGE  "https://example.org/lab/"
#define HEAD  "made-with 0.1.0 end 2s\n"
#define WORLD "machine a\nadd store cache on a\nadd client orders on a to=cache rate=10/s\n"

static char folder[32];

static int enter(void **)
{
    memset(&host, 0, sizeof host);
    strcpy(folder, "/tmp/outage-links-XXXXXX");
    return !mkdtemp(folder) || chdir(folder) || setenv("OUTAGE_PAGE", PAGE "#old", 1);
}

/* Fails if a test has left an unexpected file behind. */
static int leave(void **)
{
    return chdir("/") || rmdir(folder);
}

static bool open_script_link(struct lab *lab, const char *lines)
{
    char *encoded = link_pack(lines, strlen(lines)), *link = NULL;
    assert_true(asprintf(&link, "#run=%s", encoded) > 0);
    bool opened = open_url(lab, link);
    free(link);
    free(encoded);
    return opened;
}

static void run(struct lab *lab, const char *line)
{
    assert_true(model_command(&lab->model, line));
    pass_all(lab);
}

static void assert_link_replays(struct lab *first)
{
    struct lab *second = open_lab(LANGUAGE_KO);
    run(first, "share");
    assert_memory_equal(host.link, PAGE "#run=", strlen(PAGE "#run="));
    assert_non_null(strstr(first->model.answer, host.link));
    second->model.slices = true;
    assert_true(open_url(second, host.link));
    run_frames(second, SECOND_NS);
    assert_shows(second, "공유된 실행 기록입니다");
    for (int round = 0; round < 2; round++) {
        assert_int_equal(now_ns(second), now_ns(first));
        assert_int_equal(session_digest(second->model.session),
                         session_digest(first->model.session));
        run(first, "run 300ms");
        run(second, "run 300ms");
    }
    close_lab(second);
}

/* A talk's link starts at its first stop, instead of the time at which it was shared. */
static void assert_link_plays_talk(struct lab *first)
{
    struct lab *second = open_lab(LANGUAGE_KO);
    run(first, "share");
    assert_true(open_url(second, host.link));
    assert_ptr_equal(second->model.screen, screen_named(&second->model, "talk"));
    char *shared = session_write_talk(first->model.session);
    char *opened = session_write_talk(second->model.session);
    assert_string_equal(opened, shared);
    free(shared);
    free(opened);
    close_lab(second);
}

static void test_each_world_and_lesson_fits_in_a_link_and_replays(void **)
{
    for (enum shelf shelf = SHELF_LESSONS; shelf <= SHELF_WORLDS; shelf += SHELF_WORLDS) {
        uint32_t count;
        struct content *contents = content_paths_list(shelf, &count);
        assert_true(count > 10);
        for (uint32_t i = 0; i < count; i++) {
            struct lab *lab = open_lab(LANGUAGE_EN);
            char *path = content_paths_world(contents[i].path, &(struct error){0});
            assert_true(model_open_file(&lab->model, path));
            run(lab, "run 200ms");
            if (session_stop_count(lab->model.session))
                assert_link_plays_talk(lab);
            else
                assert_link_replays(lab);
            close_lab(lab);
            free(path);
        }
        content_paths_free(contents, count);
    }
}

static void test_a_link_preserves_actions_and_variants(void **)
{
    struct lab *lab = open_lab(LANGUAGE_EN);
    assert_true(open_url(lab, "#one-redis"));
    run(lab, "run 1s");
    run(lab, "tell cache SET files \"a # b\"");
    run(lab, "kill cache");
    assert_link_replays(lab);
    enter_command(lab, "& start cache");
    run(lab, "run 1s");
    assert_link_replays(lab);
    close_lab(lab);
}

static void test_the_link_on_the_screen_is_not_truncated(void **)
{
    struct lab *lab = open_lab(LANGUAGE_KO);
    char screen_text[4096] = "", line[400];
    assert_true(open_url(lab, "#chat"));
    for (unsigned long long i = 1; i < 20; i++) {
        snprintf(line, sizeof line, "tell cache SET k %llx", i * i * 0x9E3779B97F4A7C15ull);
        run(lab, line);
    }
    enter_command(lab, "share");
    assert_shows(lab, PAGE);
    for (int row = 0; row < lab->canvas.rows; row++)
        canvas_row(&lab->canvas, row, screen_text + strlen(screen_text),
                   sizeof screen_text - strlen(screen_text));
    assert_true(strlen(host.link) > 700);
    assert_non_null(strstr(screen_text, host.link));
    close_lab(lab);
}

/* The comments of a world are in two languages, and would fill most of the link. */
static void test_a_command_for_a_terminal_has_no_comments(void **)
{
    struct lab *lab = open_lab(LANGUAGE_EN);
    enum link_verdict verdict;
    unsetenv("OUTAGE_PAGE");
    assert_true(open_url(lab, "#chat"));
    type(lab, "y");
    const char *encoded = strstr(host.copied, "#run=") + strlen("#run=");
    char *script = link_unpack(encoded, strlen(encoded), &verdict);
    assert_non_null(strstr(script, "\nadd balancer lb "));
    assert_null(strstr(script, "\n#"));
    free(script);
    close_lab(lab);
}

static void test_without_a_page_share_needs_a_file(void **)
{
    struct lab *lab = open_lab(LANGUAGE_EN);
    unsetenv("OUTAGE_PAGE");
    assert_true(open_url(lab, "#one-redis"));
    assert_false(model_command(&lab->model, "share"));
    run(lab, "share mine.lab");
    assert_shows(lab, "Saved mine.lab");
    assert_string_equal(host.link, "");
    assert_int_equal(unlink("mine.lab"), 0);
    close_lab(lab);
}

static void test_a_long_run_becomes_a_file(void **)
{
    struct lab *lab = open_lab(LANGUAGE_EN);
    char line[80];
    assert_true(open_url(lab, "#one-redis"));
    for (unsigned long long i = 1; i < 150; i++) {
        snprintf(line, sizeof line, "tell cache SET k %llx", i * i * 0x9E3779B97F4A7C15ull);
        run(lab, line);
    }
    run(lab, "share");
    assert_shows(lab, "1,900");
    run(lab, "share");
    assert_string_equal(host.link, "");
    assert_int_equal(unlink("run.lab") + unlink("run-2.lab"), 0);
    close_lab(lab);
}

static void test_bad_links_are_refused(void **)
{
    static const char *const rows[][2] = {
        {"made-with 99.0.0 end 2s\n" WORLD, "newer"},
        {WORLD, "corrupt"},
        {HEAD "# ko: \033[2J\n" WORLD, "corrupt"},
        {HEAD WORLD "share a.lab\n", "writes a file"},
        {HEAD WORLD "at 1s chart a.svg\n", "writes a file"},
        {HEAD WORLD "every 1s after 1s \"files\" a\n", "writes a file"},
        {HEAD WORLD "variant b share a.lab\n", "writes a file"},
        {HEAD WORLD "act 1s 0 b: at 2s share a.lab\n", "writes a file"},
        {HEAD WORLD "serve\n", "serve"}};
    struct lab *lab = open_lab(LANGUAGE_EN);
    char *huge = calloc(1, LINK_RUN_MAX_BYTES + 2);
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        assert_false(open_script_link(lab, rows[i][0]));
        assert_int_equal(lab->model.screen, PLACE_HOME);
        assert_shows(lab, rows[i][1]);
    }
    assert_false(open_script_link(lab, memset(huge, '\n', LINK_RUN_MAX_BYTES + 1)));
    assert_shows(lab, "more than 2 MB");
    assert_false(open_url(lab, "#run=y00sKkkt"));
    assert_shows(lab, "truncated");
    free(huge);
    close_lab(lab);
}

/* This also applies when the link's lines have not been validated. */
static void test_a_link_session_writes_files_only_for_typed_commands(void **)
{
    static const char lines[] = HEAD WORLD "share a.lab\nat 1s chart a.svg\nact 1s 0 share b.lab\n";
    struct lab *lab = open_lab(LANGUAGE_EN);
    assert_true(model_open_script(&lab->model, LINK_FILE, lines, strlen(lines)));
    run(lab, "run 2s");
    run(lab, "share mine.lab");
    assert_non_null(strstr(lab->model.answer, "commands that write files"));
    assert_int_equal(unlink("mine.lab"), 0);
    close_lab(lab);
}

static void test_run_prints_a_link_that_plain_mode_opens(void **)
{
    char output[8192] = "";
    FILE *pipe_stream = popen("link=$(\"$OUTAGE_PROGRAM\" run one-redis --until 2s --share a.lab "
                              "| tail -n 1) && echo \"$link\" && "
                              "echo 'print world.time' | \"$OUTAGE_PROGRAM\" --plain \"$link\"",
                              "r");
    assert_true(pipe_stream && fread(output, 1, sizeof output - 1, pipe_stream) > 0);
    assert_int_equal(pclose(pipe_stream), 0);
    assert_memory_equal(output, PAGE "#run=", strlen(PAGE "#run="));
    assert_non_null(strstr(output, "world.time 2"));
    assert_int_equal(unlink("a.lab"), 0);
}

static void test_urls_open_only_known_content(void **)
{
    static const char *const equivalent[] = {
        "#connections", "#9", "#09-connections", "#%43onnections",
        "https://example.org/?a=b#connections&utm=x%26lang=ko"};
    static const char *const rejected[] = {"#../lessons/01-plug", "#%2Fetc%2Fpasswd", "#plug%00",
                                           "#."};
    struct address address;
    for (size_t i = 0; i < sizeof equivalent / sizeof *equivalent; i++) {
        struct lab *lab = open_lab(LANGUAGE_EN);
        assert_true(open_url(lab, equivalent[i]));
        assert_int_equal(flow_of(&lab->model)->lesson->number, 9);
        close_lab(lab);
    }
    address_read(equivalent[4], &address);
    assert_true(address.language_told && address.language == LANGUAGE_KO && !address.embed);
    struct lab *lab = open_lab(LANGUAGE_EN);
    for (size_t i = 0; i < sizeof rejected / sizeof *rejected; i++)
        assert_false(open_url(lab, rejected[i]));
    assert_false(open_url(lab, "#conections"));
    assert_int_equal(lab->model.screen, PLACE_HOME);
    assert_shows(lab, "#connections?");
    assert_true(open_url(lab, "#no-login"));
    assert_int_equal(lab->model.screen, screen_named(&lab->model, "briefing"));
    close_lab(lab);
}

static void test_files_are_downloads_in_a_browser(void **)
{
    struct lab *lab = open_lab(LANGUAGE_EN);
    host.is_page = true;
    type(lab, "o");
    assert_shows(lab, "Drop a file");
    press(lab, KEY_CODE_ESCAPE);
    assert_true(open_url(lab, "#one-redis"));
    run(lab, "run 1s");
    run(lab, "share");
    assert_shows(lab, "The page's URL");
    assert_true(host.link[0] && !host.file[0]);
    run(lab, "share ./a.lab");
    assert_string_equal(host.file, "./a.lab");
    assert_hides(lab, "./a.lab is");
    run(lab, "chart a.svg");
    assert_string_equal(host.file, "a.svg");
    assert_shows(lab, "Downloaded a.svg");
    assert_false(model_command(&lab->model, "files disks"));
    run(lab, "help");
    assert_null(strstr(lab->model.answer, "files FOLDER"));
    assert_int_equal(unlink("a.lab") + unlink("a.svg"), 0);
    close_lab(lab);
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, enter, leave)
    const struct CMUnitTest tests[] = {
        TEST(test_each_world_and_lesson_fits_in_a_link_and_replays),
        TEST(test_a_link_preserves_actions_and_variants),
        TEST(test_the_link_on_the_screen_is_not_truncated),
        TEST(test_a_command_for_a_terminal_has_no_comments),
        TEST(test_without_a_page_share_needs_a_file),
        TEST(test_a_long_run_becomes_a_file),
        TEST(test_bad_links_are_refused),
        TEST(test_a_link_session_writes_files_only_for_typed_commands),
        TEST(test_run_prints_a_link_that_plain_mode_opens),
        TEST(test_urls_open_only_known_content),
        TEST(test_files_are_downloads_in_a_browser)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
