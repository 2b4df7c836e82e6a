/* Implements what the shell does after a program has ended: saving `> FILE`, and printing `time`.
 */
#include "lab/session/language/shell/paths.h"

#include <string.h>

#include "sim/engine/minmax.h"
#include "sim/shell_tools/config_files.h"
#include "sim/shell_tools/file_tree.h"

/* bash 5.2 measured this much real and user time for starting `sleep`. A tool's own CPU time is not
 * simulated. */
#define PROGRAM_START_NS MS_NS

/* --- > FILE ----------------------------------------------------------------------------------- */

/* bash opens the file first, so a bad path keeps the program from running. */
static bool redirection_check_path(struct job *job, const char *name)
{
    char old[CONFIG_TEXT_BYTES];
    const struct file_tree tree = {job->world, job->machine};
    const struct tree_entry entry = file_tree_find(tree, job_directory(job), name);
    const struct tree_entry parent = file_tree_find(tree, entry.path, "..");
    if (tree_entry_is_directory(&entry))
        job_print(job, "bash: {0}: Is a directory", name, NULL);
    else if (parent.source == TREE_NONE)
        job_print(job, "bash: {0}: No such file or directory", name, NULL);
    else if (config_files_open(job->world, job->machine, entry.path, &TEXT_CLEARED(old)) ==
             CONFIG_FILE_FIXED)
        job_reject(job, "`{0}` cannot be written here. Use a file in /root or /tmp",
                   "`{0}`: 여기서는 쓸 수 없는 경로입니다. /root나 /tmp의 파일을 사용하세요", name,
                   NULL);
    else
        return true;
    return false;
}

/* The name is expanded like an argument, as in `dump-$(date +%s).txt`. */
bool redirection_begin(struct job *job, const char *name, bool appends, bool also_prints)
{
    struct shell *shell = job->shell;
    if (!job->machine) {
        job_reject(job, "Only a host can save output in a file. Log in with `ssh HOST` first",
                   "출력은 호스트에서만 파일로 저장할 수 있습니다. 먼저 `ssh HOST`로 접속하세요",
                   NULL, NULL);
        return false;
    }

    struct job target = *job;
    command_of(&target.words, "tee", name, (const char *)NULL);
    if (!job_expand(&target))
        return false;
    if (target.words.count != 2) {
        job_print(job, "bash: {0}: ambiguous redirect", name, NULL);
        return false;
    }
    if (!redirection_check_path(job, job_word(&target, 1)))
        return false;

    shell->redirection = (struct shell_redirection){
        .machine = job->machine, .appends = appends, .also_prints = also_prints};
    job_resolve_path(job, job_word(&target, 1), &TEXT(shell->redirection.path));
    shell->upload.contents[0] = 0;
    shell->discards_output = true;
    return true;
}

void redirection_collect(struct shell *shell, const char *output)
{
    char *contents = shell->upload.contents;
    if (!shell->redirection.machine || !*output)
        return;

    struct text text = {contents, sizeof shell->upload.contents, strlen(contents), false};
    text_add(&text, output);
    if (output[strlen(output) - 1] != '\n')
        text_add_char(&text, '\n');
    shell->redirection.is_too_long |= text.cut;
}

static void redirection_save(struct job *job)
{
    struct shell *shell = job->shell;
    const struct shell_redirection redirection = shell->redirection;
    const char *path = redirection.path;
    char old[CONFIG_TEXT_BYTES], edited[CONFIG_TEXT_BYTES];
    struct text old_text = TEXT_CLEARED(old), text = TEXT_CLEARED(edited);
    shell->redirection.machine = 0;
    text_add(&TEXT(shell->upload.path), path);
    config_files_open(job->world, job->machine, path, &old_text);
    text_printf(&text, "%s%s", redirection.appends ? old : "", shell->upload.contents);

    const struct file_tree tree = {job->world, job->machine};
    const struct tree_entry entry = file_tree_find(tree, "/", path);
    uint64_t bytes = strlen(shell->upload.contents);
    if (redirection.appends && entry.source != TREE_NONE)
        bytes += file_tree_measure(tree, &entry).bytes;

    shell->saves_output = config_files_may_grow(job->world, job->machine, path);
    if (redirection.is_too_long || bytes > OUTPUT_FILE_BYTES_MAX)
        job_reject(job, "A file can hold at most {0} bytes here. Shorten the output with {1}",
                   "여기서는 파일에 최대 {0}바이트까지 저장할 수 있습니다. 출력을 줄이세요: {1}",
                   GROUPED(OUTPUT_FILE_BYTES_MAX), "| tail, | grep");
    else if ((old_text.cut || bytes > TEXT_FILE_BYTES_MAX) && shell->saves_output)
        edit_save_long(job, redirection.appends);
    else
        edit_save(job, path, old, &text);
}

/* --- time ------------------------------------------------------------------------------------- */

void timer_begin(struct job *job)
{
    if (strcmp(job_word(job, 0), "time") != 0 || !job->shell->allows_lists)
        return;

    const bool is_portable = strcmp(job_word(job, 1), "-p") == 0;
    job_skip(job, 1u + is_portable);
    job->shell->timer = (struct shell_timer){true, is_portable, 0};
}

void timer_add_step(struct shell *shell)
{
    shell->timer.elapsed_ns += max_u64(shell->delay_ns, shell->elapsed_ns);
    shell->delay_ns = shell->elapsed_ns = 0;
}

static void timer_append(struct text *text, const struct shell_timer *timer)
{
    static const char *const labels[] = {"real", "user", "sys"};
    const uint64_t times_ns[] = {timer->elapsed_ns + PROGRAM_START_NS, PROGRAM_START_NS, 0};
    text_add(text, timer->is_portable ? "" : "\n");
    for (size_t i = 0; i < sizeof labels / sizeof *labels; i++) {
        const uint64_t ms = times_ns[i] / MS_NS;
        if (timer->is_portable)
            text_printf(text, "%s %" PRIu64 ".%02u\n", labels[i], ms / 1000,
                        (unsigned)(ms % 1000 / 10));
        else
            text_printf(text, "%s\t%" PRIu64 "m%u.%03us\n", labels[i], ms / 60000,
                        (unsigned)(ms / 1000 % 60), (unsigned)(ms % 1000));
    }
}

/* --- Scheduling ------------------------------------------------------------------------------- */

/* The command's exit status is that of its program. */
static void epilogue_finish(struct job *job)
{
    struct shell *shell = job->shell;
    job_print(job, "", NULL, NULL);
    if (shell->timer.is_running)
        timer_append(&TEXT(shell->output), &shell->timer);
    shell->failed = shell->outcome.failed;
    shell->exit_status = shell->outcome.exit_status;
    shell_cancel_epilogue(shell);
}

bool shell_has_epilogue(const struct shell *shell)
{
    return shell->redirection.machine != 0 || shell->timer.is_running || shell->outcome.failed;
}

bool epilogue_schedule(struct shell *shell)
{
    if (shell->action == SHELL_REJECT || !shell_has_epilogue(shell))
        return false;

    if (shell->failed) {
        shell->outcome.failed = true;
        shell->outcome.exit_status = shell->exit_status;
    }
    shell->failed = shell->discards_output = false;
    shell->exit_status = 0;
    shell->filter_count = 0;
    shell->file_filter[0] = 0;

    shell->step.machine = shell->redirection.machine;
    shell->step.run = shell->redirection.machine ? redirection_save : epilogue_finish;
    return true;
}

void shell_cancel_epilogue(struct shell *shell)
{
    shell->redirection = (struct shell_redirection){0};
    shell->timer = (struct shell_timer){0};
    shell->saves_output = shell->outcome.failed = false;
    shell->outcome.exit_status = 0;
}
