/* Tests the names that saving proposes, and the reasons that it gives. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "lab/session/link.h"
#include "lab/world_edit/save_world.h"

static void a_shared_run_gets_an_ordinary_name(void **)
{
    char name[SAVE_WORLD_NAME_BYTES];
    save_world_suggest_name(name, LINK_FILE, "");
    assert_string_equal(name, "my-world");
}

static void a_failed_autosave_says_why_its_folder_is_missing(void **)
{
    char path[CONTENT_PATH_BYTES], reason[512] = "";
    assert_false(save_world_write("shop", "", "", true, path, &TEXT(reason), LANGUAGE_EN));
    assert_non_null(strstr(reason, strerror(ENOTDIR) + 1));
    assert_null(strstr(reason, "still open"));
}

int main(void)
{
    /* Not even root can create a folder below a device. */
    setenv("XDG_DATA_HOME", "/dev/null/data", 1);
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_shared_run_gets_an_ordinary_name),
        cmocka_unit_test(a_failed_autosave_says_why_its_folder_is_missing),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
