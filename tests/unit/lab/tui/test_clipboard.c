/*
 * Tests copying to the clipboard through an external program, as the lab does with pbcopy on macOS.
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

#include "lab/tui/term/clipboard.h"
#include "lab/tui/term/host.h"

static void the_command_receives_the_text_unchanged(void **)
{
    const char *command = "test \"$(cat)\" = '예측: $HOME 95%'";
    assert_true(clipboard_copy_with(command, "예측: $HOME 95%"));
    assert_false(clipboard_copy_with(command, "예측"));
}

static void a_command_that_does_not_read_is_a_failure(void **)
{
    static char larger_than_a_pipe[2 << 20];
    memset(larger_than_a_pipe, 'x', sizeof larger_than_a_pipe - 1);
    assert_false(clipboard_copy_with("true", larger_than_a_pipe));
}

static void a_copy_inside_tmux_goes_to_its_buffer(void **)
{
    char folder[] = "/tmp/outage-test-XXXXXX", received[64] = "";
    assert_true(mkdtemp(folder) && chdir(folder) == 0);
    FILE *file = fopen("tmux", "w");
    fputs("#!/bin/sh\nread -r text; echo \"$* $text\" >received\n", file);
    assert_true(fclose(file) == 0 && chmod("tmux", 0700) == 0);
    setenv("PATH", folder, 1);
    setenv("TMUX", "mock", 1);
    setenv("SSH_CONNECTION", "mock", 1); /* A Mac would otherwise use pbcopy. */

    host_copy("예측: 95%");
    assert_non_null(file = fopen("received", "r"));
    assert_non_null(fgets(received, sizeof received, file));
    fclose(file);
    assert_string_equal(received, "load-buffer -w - 예측: 95%\n");
    assert_true(unlink("received") == 0 && unlink("tmux") == 0 && rmdir(folder) == 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_command_receives_the_text_unchanged),
        cmocka_unit_test(a_command_that_does_not_read_is_a_failure),
        cmocka_unit_test(a_copy_inside_tmux_goes_to_its_buffer),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
