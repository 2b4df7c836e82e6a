/* Tests that the page and its chart are saved together, and never over another file. */
#include "tests/unit/fixtures/fix_search_fixture.h"

#include <signal.h>
#include <sys/resource.h>
#include <unistd.h>

#include "lab/base/files/alloc.h"
#include "lab/session/language/text_file.h"
#include "lab/tools/fix/screen/save.h"

static void expect_file(const char *name, const char *part)
{
    char *text = text_file_read(name, &(size_t){0}, &(struct error){0});
    assert_non_null(text);
    assert_non_null(strstr(text, part));
    assert_int_equal(unlink(name), 0);
    free(text);
}

static void saves_both_files_or_neither(void **)
{
    char folder[] = "/tmp/outage-fix-save-XXXXXX";
    struct model *model = xcalloc(1, sizeof *model);
    struct fix_search *search =
        open_search("machine a\nmachine b\nadd store r on a\nadd client u on b to=r op=set "
                    "rate=5/s\nat 30s power-cut a\nat 40s power-on a\n",
                    (struct fix_options){0});
    fix_search_run(search, 1, NULL, NULL);
    assert_non_null(mkdtemp(folder));
    assert_int_equal(chdir(folder), 0);

    FILE *own = fopen("outage-fix.svg", "w");
    fputs("my own", own);
    fclose(own);
    fix_save_page(model, search);
    expect_file("outage-fix.svg", "my own");
    expect_file("outage-fix-2.md", "](outage-fix-2.svg)");
    expect_file("outage-fix-2.svg", "Change nothing: ");

    /* A limit on the size of files stands in for a full disk. */
    struct rlimit usual;
    assert_int_equal(getrlimit(RLIMIT_FSIZE, &usual), 0);
    signal(SIGXFSZ, SIG_IGN);
    setrlimit(RLIMIT_FSIZE, &(struct rlimit){100, usual.rlim_max});
    fix_save_page(model, search);
    setrlimit(RLIMIT_FSIZE, &usual);
    assert_non_null(strstr(model->message, "Nothing was saved: "));
    assert_int_equal(chdir("/"), 0);
    assert_int_equal(rmdir(folder), 0);

    fix_search_close(search);
    free(model);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(saves_both_files_or_neither)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
