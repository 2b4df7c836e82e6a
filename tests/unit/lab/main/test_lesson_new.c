/* `outage new lesson`: what it writes passes, nothing is written over, each refusal is a sentence.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>
#include <cmocka.h>

#include "lab/course/lesson/lesson.h"
#include "tests/unit/fixtures/shell.h"

static char folder[64], said[20000];

static int setup(void **state)
{
    (void)state;
    snprintf(folder, sizeof folder, "/tmp/outage-new-XXXXXX");
    return mkdtemp(folder) ? 0 : 1;
}

/* A shell line in which $o is the program and $f the folder: its status; what it said in `said`. */
static int shell(const char *line)
{
    const char *program = getenv("OUTAGE_PROGRAM");
    char command[1000];
    assert_non_null(program);
    snprintf(command, sizeof command, "o='%s'; f='%s'; { %s ; } 2>&1", program, folder, line);
    return shell_run(command, said, sizeof said);
}

static int teardown(void **state)
{
    (void)state;
    return shell("rm -r \"$f\"");
}

static void expect(int status, const char *line, const char *words)
{
    int found = shell(line);
    if (found != status || !strstr(said, words))
        fail_msg("%s: status %d, wanted %d and `%s`:\n%s", line, found, status, words, said);
}

static bool there(const char *name)
{
    char path[200];
    struct stat about;
    snprintf(path, sizeof path, "%s/%s", folder, name);
    return stat(path, &about) == 0;
}

static void test_it_passes_its_checks(void **state)
{
    (void)state;
    expect(0, "$o new lesson my-lesson --in $f", "outage check ");
    assert_true(there("101-my-lesson/world.lab"));
    expect(0, "$o check $f/101-my-lesson --seeds 2", "1 passed, 0 failed");
    expect(2, "$o check --seeds many $f/101-my-lesson", "--seeds: invalid value `many`");
    expect(0, "$o --lang ko check --seeds 0 $f/101-my-lesson/ko.md", "통과");
    expect(0, "cd $f/101-my-lesson && $o check --seeds 0 .", "1 passed, 0 failed");
}

static void test_it_takes_the_next_number(void **state)
{
    (void)state;
    expect(0, "mkdir $f/107-seven $f/notes $f/11 && $o new lesson eight --in $f/", "108-eight");
    expect(0, "$o new lesson --in $f nine", "109-nine");
    expect(0, "grep -c '^id: nine$' $f/109-nine/en.md $f/109-nine/ko.md", "ko.md:1");
}

static void test_it_writes_over_nothing(void **state)
{
    (void)state;
    expect(0, "$o new lesson one --in $f && echo mine > $f/101-one/en.md", "101-one");
    expect(2, "$o new lesson one --in $f", "`one` already exists: 101-one");
    expect(2, "$o --lang ko new lesson one --in $f", "`one` 이름은 이미 사용 중입니다: 101-one");
    expect(0, "cat $f/101-one/en.md", "mine");
    assert_false(there("102-one"));
}

static void test_what_is_refused(void **state)
{
    (void)state;
    expect(2, "$o new", "outage new: world|experiment|lesson|incident|drill|brief is missing");
    expect(2, "$o new planet x --in $f", "`planet`");
    expect(2, "$o new lesson", "outage new lesson: NAME is missing");
    expect(2, "$o new lesson a b --in $f", "`b`");
    expect(2, "$o new lesson a --in", "`--in`");
    expect(2, "$o new lesson a --into $f", "`--into`");
    expect(2, "$o new lesson My --in $f", "invalid name `My`");
    expect(2, "$o new lesson ../up --in $f", "invalid name `../up`");
    expect(2, "$o new lesson a --in $f/none", "the folder does not exist");
    expect(2, "$o --lang ko new lesson a --in $f/none", "폴더가 없습니다");
    expect(2, "echo > $f/file; $o new lesson a --in $f/file", "the folder does not exist");
    expect(0, "ls $f", "file");
}

/* A limit on the size of files stands for a full disk: half a lesson is taken away again. */
static void test_half_a_lesson_is_none(void **state)
{
    (void)state;
    expect(2, "(ulimit -f 2; trap '' XFSZ; $o new lesson a --in $f)", "choose a writable folder");
    assert_false(there("101-a"));
    expect(0, "$o new lesson a --in $f", "101-a");
}

static void test_a_closed_folder(void **state)
{
    (void)state;
    if (geteuid() == 0)
        skip(); /* nothing is closed to root */
    expect(2, "chmod 555 $f; $o new lesson a --in $f; s=$?; chmod 755 $f; (exit $s)",
           "the folder is not writable");
    assert_false(there("101-a"));
}

static void test_mistakes_in_the_questions_are_reported(void **state)
{
    static const char *const cases[][2] = {
        {"1a\\  act: no", "faq.yaml:1:1: the lesson has no act `no`"},
        {"1a\\  option: no", "Fix has no option `no`"},
        {"1a\\  tour: no", "faq.yaml:2:3: unknown key `tour`"},
        {"1a\\  table: persistence/no", "there is no table `persistence/no`"},
        {"1a\\  run: no", "`run` can only be `none`"},
        {"1a\\  drill: no", "there is no drill `no`"},
        {"1a\\  id: second", "duplicate key `id`"},
        {"1a\\  act: [a]", "`act` must be a string"},
        {"$r valid", "an earlier entry also has the id `first`"},
        {"s/first/First/", "invalid id `First`"},
        {"/fix:/d", "this entry has no `fix`"},
        {"s/State/{a:b}/", "`a:b` has no value"},
        {"s/Which/&&&&&&&&&/", "wider than 72 columns"},
        {"1s/-/ /", "the file must be a list"},
        {"1i- text", "expected a map"},
        {"1i[", "invalid YAML"}};
    (void)state;
    expect(0,
           "$o new lesson a --in $f && cd $f && sed '1,3d; s/^# //' 101-a/faq.yaml >valid && "
           "cp valid 101-a/faq.yaml && $o check 101-a/faq.yaml",
           "1 passed");

    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        char line[200];
        snprintf(line, sizeof line,
                 "cd $f; sed '%s' valid >101-a/faq.yaml; $o check 101-a/faq.yaml", cases[i][0]);
        expect(1, line, cases[i][1]);
    }
    expect(1,
           "cd $f; $o new experiment b --in .; mkdir faq; sed '1a\\  tour: no' valid >faq/b.yaml; "
           "$o check faq/b.yaml",
           "the experiment has no tour `no`");
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, setup, teardown)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(test_it_passes_its_checks),
        TEST(test_it_takes_the_next_number),
        TEST(test_it_writes_over_nothing),
        TEST(test_what_is_refused),
        TEST(test_half_a_lesson_is_none),
        TEST(test_a_closed_folder),
        TEST(test_mistakes_in_the_questions_are_reported),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
