/* Implements `nano`, `vi` and `vim` as a line editor. See editor.h. */
#include "lab/session/language/shell/internal.h"

#include <stdlib.h>
#include <string.h>

#include "lab/base/words/words.h"
#include "lab/session/language/shell/paths.h"
#include "sim/shell_tools/config_files.h"

#define LINE_EDITOR_PAGE_BYTES 1500

bool shell_is_editing(const struct shell *shell)
{
    return shell->editor.is_open;
}

/* Returns false if the path or the text does not fit. */
static bool shell_editor_load(struct job *job, const char *name, const char *contents)
{
    struct shell_editor *editor = &job->shell->editor;
    struct text path = TEXT_CLEARED(editor->path), text = TEXT_CLEARED(editor->text);
    text_add(&TEXT_CLEARED(editor->host), job_name(job, job->machine));
    job_resolve_path(job, name, &path);
    text_add(&text, contents);
    if (text.used && editor->text[text.used - 1] != '\n')
        text_add_char(&text, '\n');
    return !path.cut && !text.cut;
}

void run_editor(struct job *job)
{
    struct shell_editor *editor = &job->shell->editor;
    char contents[CONFIG_TEXT_BYTES];
    const char *name = "";
    unsigned file_count = 0;
    *editor = (struct shell_editor){.is_vi = job_word(job, 0)[0] == 'v'};
    for (unsigned i = 1; i < job->words.count; i++) {
        const char *word = job_word(job, i);
        if (*word == '+' && word_parse_number(word + 1, &editor->first_line)) {
            editor->first_line %= TEXT_FILE_BYTES_MAX;
        } else if (!word_listed(word, "-l -w")) {
            name = word;
            file_count++;
        }
    }

    if (file_count != 1 || *name == '-' || job->input || job->is_piped) {
        job_reject(job, "Usage: {0} [+LINE] FILE", "사용법: {0} [+LINE] FILE", job_word(job, 0),
                   NULL);
        return;
    }
    if (!edit_open(job, name, true, &TEXT_CLEARED(contents)))
        return;

    editor->is_open = shell_editor_load(job, name, contents);
    if (editor->is_open)
        job_print(job, "", NULL, NULL);
    else
        job_reject(job, "The file or its path is too long for the editor",
                   "파일이나 경로가 너무 길어 편집기로 열 수 없습니다", NULL, NULL);
}

/* --- Commands --------------------------------------------------------------------------------- */

/* Returns the text after so many lines, or NULL if it has fewer. */
static const char *shell_editor_skip_lines(const char *text, unsigned long count)
{
    for (; text && count; count--) {
        text = strchr(text, '\n');
        if (text)
            text++;
    }
    return text;
}

static void shell_editor_print(struct job *job, unsigned long number, const char *pattern)
{
    struct text output = TEXT_CLEARED(job->shell->output);
    const char *at = shell_editor_skip_lines(job->shell->editor.text, number - 1);
    for (; at && *at; at = shell_editor_skip_lines(at, 1), number++) {
        const int bytes = (int)strcspn(at, "\n");
        const char *match = strstr(at, pattern);
        if (output.used > LINE_EDITOR_PAGE_BYTES) {
            text_printf(&output, tr(job->language, "\n(%lup prints more)", "\n(계속 보려면 %lup)"),
                        number);
            break;
        }
        if (match && match <= at + bytes)
            text_printf(&output, "%s%3lu  %.*s", output.used ? "\n" : "", number, bytes, at);
    }
}

static void shell_editor_change_line(struct job *job, unsigned long number, const char *command)
{
    struct shell_editor *editor = &job->shell->editor;
    const char *end = shell_editor_skip_lines(editor->text, number);
    const char *start = *command == 'a' ? end : shell_editor_skip_lines(editor->text, number - 1);
    if (!start || !end) {
        job_reject(job, "The file has no such line", "파일에 없는 줄 번호입니다", NULL, NULL);
        return;
    }

    char edited[sizeof editor->text];
    struct text text = TEXT_CLEARED(edited);
    text_add_bytes(&text, editor->text, (size_t)(start - editor->text));
    if (*command != 'd')
        text_printf(&text, "%s\n", command[1] ? command + 2 : "");
    text_add(&text, end);
    if (text.cut) {
        job_reject(job, "A file is limited to {0} bytes", "파일은 최대 {0}바이트입니다",
                   GROUPED(TEXT_FILE_BYTES_MAX), NULL);
        return;
    }

    memcpy(editor->text, edited, text.used + 1);
    editor->is_modified = true;
}

static void shell_editor_save(struct job *job, bool closes)
{
    struct shell_editor *editor = &job->shell->editor;
    char old[CONFIG_TEXT_BYTES];
    struct text text = TEXT(editor->text);
    text.used = strlen(editor->text);
    editor->is_saving = true;
    editor->closes_after_saving = closes;
    if (edit_open(job, editor->path, true, &TEXT_CLEARED(old)))
        edit_save(job, editor->path, old, &text);
}

static void shell_editor_explain(struct job *job, bool is_requested)
{
    (is_requested ? job_print_remark : job_reject)(
        job,
        "{0} is open. `p` prints it, `/TEXT` finds lines, `7a TEXT` adds a line after line 7, "
        "`7c TEXT` replaces line 7, and `7d` deletes it. `wq` saves and closes, and `q!` discards",
        "{0} 편집 중입니다. `p`는 출력, `/TEXT`는 찾기, `7a TEXT`는 7번 줄 뒤에 추가, `7c TEXT`는 "
        "바꾸기, `7d`는 삭제입니다. `wq`는 저장하고 닫으며, `q!`는 변경 내용을 버립니다",
        job->shell->editor.path, NULL);
}

void shell_editor_read_line(struct job *job, const char *line)
{
    struct shell_editor *editor = &job->shell->editor;
    editor->is_saving = false;
    job->machine = component_find(job->world, editor->host);
    if (!job->machine || component_at(job->world, job->machine)->kind != KIND_MACHINE) {
        editor->is_open = false;
        job_print(job, "Terminated", NULL, NULL);
        return;
    }

    line += strspn(line, " :");
    char verb[4];
    const char *operand = line + strcspn(line, " ");
    text_add_bytes(&TEXT_CLEARED(verb), line, (size_t)(operand - line));
    if (word_listed(verb, "w wq x") && (!*operand || strcmp(operand + 1, editor->path) == 0)) {
        shell_editor_save(job, strcmp(verb, "w") != 0);
        return;
    }

    char *command;
    const unsigned long number = strtoul(line, &command, 10);
    job_print(job, "", NULL, NULL);
    if (strcmp(line, "q!") == 0 || (word_listed(line, "q quit exit") && !editor->is_modified))
        editor->is_open = false;
    else if (*line == '/')
        shell_editor_print(job, 1, line + 1);
    else if (strcmp(command, "p") == 0)
        shell_editor_print(job, number ? number : 1, "");
    else if (command != line && strcspn(command, " ") == 1 && strchr("acd", *command))
        shell_editor_change_line(job, number, command);
    else
        shell_editor_explain(job, word_listed(line, "? h"));
}

bool shell_editor_finish_command(struct shell *shell)
{
    struct shell_editor *editor = &shell->editor;
    if (editor->is_open && editor->is_saving && !shell->failed && !shell->exit_status &&
        shell->action != SHELL_REJECT) {
        editor->is_modified = false;
        editor->is_open = !editor->closes_after_saving;
    }
    editor->is_saving = false;
    return editor->is_open;
}

/* --- Previews --------------------------------------------------------------------------------- */

void shell_editor_record_preview(struct job *job, const char *name, const char *old,
                                 const struct text *edited)
{
    if (job->shell->editor.is_preview)
        job->shell->editor.is_modified =
            shell_editor_load(job, name, edited->at) && strcmp(old, edited->at) != 0;
}

bool shell_preview_edit(const struct world *world, const char *host, const char *command,
                        struct shell_editor *result)
{
    struct shell shell = {
        .allows_lists = true, .rejects_lab_commands = true, .editor.is_preview = true};
    text_add(&TEXT(shell.host), host);
    shell_translate(&shell, world, command, LANGUAGE_EN);
    *result = shell.editor;
    return result->is_modified && shell.action == SHELL_EXECUTE && !shell.rest[0];
}
