/* Tests that commands neither lose nor misread the user's files. */
/* Tier: ci, costly. */
#include "tests/unit/fixtures/command_line.h"

#include <signal.h>
#include <sys/resource.h>

#include "lab/base/files/output_file.h"

#define SMALL_WORLD "printf 'machine a\\nadd store c on a\\nrun 1s\\n' >w.lab"

static void assert_output_has(const char *part)
{
    if (!strstr(output, part))
        fail_msg("`%s` is missing from: %s", part, output);
}

static void a_replaced_file_of_another_kind_is_backed_up(void **)
{
    static const char *const commands[] = {
        "echo share shop.lab | $O --plain w.lab", "echo chart shop.lab | $O --plain w.lab",
        "$O run --quiet w.lab --share shop.lab",
        "{ cat w.lab; echo share shop.lab; } | $O run --quiet -"};
    for (size_t i = 0; i < sizeof commands / sizeof *commands; i++) {
        assert_int_equal(sh("cd $T; rm -f shop.*; " SMALL_WORLD "; echo older >shop.lab.bak;"
                            "echo mine >shop.lab; chmod 600 shop.lab; %s 2>&1",
                            commands[i]),
                         0);
        assert_output_has("kept as shop.lab.bak-2");
        assert_int_equal(sh("cd $T; %s 2>&1 | grep 'kept as'; grep -x mine shop.lab;"
                            "cat shop.lab.*; stat -c %%a shop.lab.bak-2",
                            commands[i]),
                         0);
        assert_string_equal(output, "older\nmine\n600\n");
    }
}

static void a_file_that_cannot_be_backed_up_is_not_replaced(void **)
{
    assert_int_equal(sh("cd $T; " SMALL_WORLD "; seq 5000 >big; ulimit -f 4; trap '' XFSZ;"
                        "$O run --quiet w.lab --share big 2>&1"),
                     2);
    assert_output_has("`big` was not replaced");
    assert_int_equal(sh("cd $T; seq 5000 | cmp - big && ls big*"), 0);
    assert_string_equal(output, "big\n");
}

/* The size limit starts at the commit, so that only the destination runs out of space. */
static bool replace_with_size_limit(const char *path, int bytes, rlim_t max_bytes)
{
    struct rlimit original;
    struct output_file *file = output_file_open(path, NULL, &(struct error){0});
    assert_non_null(file);
    fprintf(file->stream, "%0*d", bytes, 7);
    assert_int_equal(fflush(file->stream), 0);
    assert_int_equal(getrlimit(RLIMIT_FSIZE, &original), 0);
    signal(SIGXFSZ, SIG_IGN);
    assert_int_equal(setrlimit(RLIMIT_FSIZE, &(struct rlimit){max_bytes, original.rlim_max}), 0);
    bool is_written = output_file_commit(file, &(struct error){0});
    assert_int_equal(setrlimit(RLIMIT_FSIZE, &original), 0);
    return is_written;
}

static void a_hard_linked_file_survives_a_lack_of_space(void **)
{
    char path[1024] = "";
    assert_int_equal(sh("cd $T; echo old >first; ln first second; printf %%s $T/first"), 0);
    text_add(&TEXT(path), output);
    assert_false(replace_with_size_limit(path, 50000, 4096));
    assert_int_equal(sh("echo old | cmp - $T/second"), 0);
    assert_true(replace_with_size_limit(path, 50000, 50000));
    assert_int_equal(sh("printf %%050000d 7 | cmp - $T/second"), 0);
    assert_true(replace_with_size_limit(path, 3, 50000));
    assert_int_equal(sh("printf 007 | cmp - $T/second"), 0);
}

/* The export must exceed the stream's buffer, or it fails only when it is closed. */
static void a_long_export_says_that_the_disk_is_full(void **)
{
    assert_int_equal(sh("export OUTAGE_PROGRESS=$T/progress.db;"
                        "$O progress import tests/released/progress-4.txt &&"
                        "test $($O progress export | wc -c) -gt 4096 &&"
                        "$O progress export /dev/full 2>&1"),
                     2);
    assert_output_has("cannot write `/dev/full`");
}

static void a_nul_byte_is_rejected_in_every_kind_of_file(void **)
{
    static const struct {
        const char *original, *file, *command;
    } cases[] = {
        {"lessons/experiments", "/questions/reuse.lab", "run copy/questions/reuse.lab"},
        {"lessons/experiments", "/questions/reuse.lab", "explore copy/keep-alive.lab --json"},
        {"lessons/experiments", "/spof.lab", "explore copy/spof.lab --json"},
        {"lessons/experiments", "/spof.lab", "check copy/spof.lab"},
        {"worlds/one-redis.lab", "", "limit ./copy"},
        {"lessons/01-*", "/en.md", "check copy"},
        {"lessons/01-*", "/world.lab", "check copy"},
        {"on-call/01-*", "/ko.md", "check copy"},
        {"briefs/chat-50000", "/world.lab", "check copy"},
        {"tests/released/sealed-0.15.0.txt", "", "open copy"},
        {"tests/released/progress-4.txt", "", "progress import copy"},
        {"$T/empty", "", "merge copy"}};
    assert_int_equal(sh("touch $T/empty"), 0);
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        assert_int_not_equal(
            sh("rm -rf $T/copy; cp -r %s $T/copy; cd $T; printf '# \\0\\n' >>copy%s;"
               "OUTAGE_PROGRESS= $O %s 2>&1",
               cases[i].original, cases[i].file, cases[i].command),
            0);
        assert_output_has("contains a NUL byte");
    }
}

static void an_escaped_placeholder_survives_sharing(void **)
{
    assert_int_equal(
        sh("cd $T; printf '%%s\\n' 'world \"\\${host} ${n}\"' 'field n \"N\" 1 1..2' "
           "'machine a' 'run 1s' | $O run --quiet - --share s.lab && $O run s.lab && cat s.lab"),
        0);
    assert_output_has("${host} 1");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_replaced_file_of_another_kind_is_backed_up),
        cmocka_unit_test(a_file_that_cannot_be_backed_up_is_not_replaced),
        cmocka_unit_test(a_hard_linked_file_survives_a_lack_of_space),
        cmocka_unit_test(a_long_export_says_that_the_disk_is_full),
        cmocka_unit_test(a_nul_byte_is_rejected_in_every_kind_of_file),
        cmocka_unit_test(an_escaped_placeholder_survives_sharing),
    };
    return cmocka_run_group_tests(tests, folder_make, folder_remove);
}
