/*
 * Tests copying to the clipboard through an external program, as the lab does with pbcopy on macOS.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "lab/tui/term/clipboard.h"

static void the_command_receives_the_text_unchanged(void **state)
{
    (void)state;
    const char *command = "test \"$(cat)\" = '예측: $HOME 95%'";
    assert_true(clipboard_copy_with(command, "예측: $HOME 95%"));
    assert_false(clipboard_copy_with(command, "예측"));
}

static void a_command_that_does_not_read_is_a_failure(void **state)
{
    (void)state;
    static char larger_than_a_pipe[2 << 20];
    memset(larger_than_a_pipe, 'x', sizeof larger_than_a_pipe - 1);
    assert_false(clipboard_copy_with("true", larger_than_a_pipe));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_command_receives_the_text_unchanged),
        cmocka_unit_test(a_command_that_does_not_read_is_a_failure),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
