/* Tests the line reader, with pipes as standard input and as the watched descriptor. */
#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>
#include <cmocka.h>

#include "lab/tui/term/stdin_reader.h"

static void send_text(int descriptor, const char *text)
{
    assert_int_equal(write(descriptor, text, strlen(text)), strlen(text));
}

/* Returns the end of the pipe that the test writes to. */
static int open_input(const char *text)
{
    int pipe_fds[2];
    assert_int_equal(pipe(pipe_fds), 0);
    assert_int_equal(dup2(pipe_fds[0], STDIN_FILENO), STDIN_FILENO);
    close(pipe_fds[0]);
    clearerr(stdin);
    send_text(pipe_fds[1], text);
    return pipe_fds[1];
}

static void assert_line(struct stdin_reader *reader, const char *expected)
{
    assert_int_equal(stdin_read_line(reader), STDIN_LINE);
    assert_string_equal(reader->line, expected);
}

static void long_lines_are_split_or_skipped(void **)
{
    char line[4];
    struct stdin_reader reader = {.line = line, .size = sizeof line};
    close(open_input("abcde\nf"));
    assert_line(&reader, "abc");
    assert_line(&reader, "de");
    assert_line(&reader, "f");
    assert_int_equal(stdin_read_line(&reader), STDIN_END);

    reader = (struct stdin_reader){.line = line, .size = sizeof line, .skip_long = true};
    close(open_input("abcd\nabc\nabcdefgh"));
    assert_int_equal(stdin_read_line(&reader), STDIN_TOO_LONG);
    assert_line(&reader, "abc");
    assert_int_equal(stdin_read_line(&reader), STDIN_TOO_LONG);
    assert_int_equal(stdin_read_line(&reader), STDIN_END);
}

static void a_partial_line_survives_other_events(void **)
{
    char line[16], byte;
    struct stdin_reader reader = {.line = line, .size = sizeof line};
    int input = open_input("ho"), watched[2];
    assert_int_equal(pipe(watched), 0);
    stdin_reader_watch(&reader, watched[0], false);
    send_text(watched[1], "x");
    assert_int_equal(stdin_read_line(&reader), STDIN_PENDING);
    assert_int_equal(read(watched[0], &byte, 1), 1);
    raise(SIGTERM);
    assert_int_equal(stdin_read_line(&reader), STDIN_SIGNAL);
    assert_int_equal(reader.signal, SIGTERM);
    send_text(input, "me\n \tnext \r\n");
    close(input);
    assert_line(&reader, "home");
    stdin_reader_unwatch(&reader, true);
    assert_true(stdin_prompt("", line, sizeof line)); /* The next reader gets the next line. */
    assert_string_equal(line, "next");
    assert_false(stdin_prompt("", line, sizeof line));
    close(watched[0]);
    close(watched[1]);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(long_lines_are_split_or_skipped),
                                       cmocka_unit_test(a_partial_line_survives_other_events)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
