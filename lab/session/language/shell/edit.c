/*
 * Implements sed -i, tee and touch. They become the lab command `tell HOST edit`, which carries
 * only the changed lines, so a replay needs no regular expressions.
 */
#include "lab/session/language/shell/internal.h"

#include <stdlib.h>
#include <string.h>

#include "lab/base/words/words.h"
#include "lab/session/language/shell/paths.h"
#include "sim/balancer/nginx_package.h"
#include "sim/server/app/app.h"
#include "sim/shell_tools/config_files.h"
#include "sim/shell_tools/file_tree.h"

#define EDIT_PART_BYTES (COMMAND_BYTES - 400u) /* The rest holds the host's name and the paths. */
#define EDIT_SWAP_FILE  "/tmp/.edit.swp"
#define EDIT_ALL_LINES  "9999"

/* Explains how to change the settings of a host that has no configuration file. */
static void edit_reject_host(struct job *job)
{
    char command[512];
    if (!job_append_setting_advice(job, 0, &TEXT_CLEARED(command)))
        text_add(&TEXT(command), "ssh HOST");
    job_reject(job, "This host has no configuration file to edit. Use `{0}`",
               "이 호스트에는 편집할 설정 파일이 없습니다. `{0}` 명령을 사용하세요", command, NULL);
}

/* Reads the file. Returns false if the job has ended with an error. */
bool edit_open(struct job *job, const char *name, bool may_create, struct text *text)
{
    char path[COMMAND_BYTES];
    if (!job->machine) {
        run_tool(job);
        return false;
    }

    job_resolve_path(job, name, &TEXT_CLEARED(path));
    const enum config_access access = config_files_open(job->world, job->machine, path, text);
    if (access == CONFIG_FILE_NEW && !may_create) {
        job_print(job, "sed: can't read {0}: No such file or directory", name, NULL);
        job->shell->failed = true;
        return false;
    }
    if (access != CONFIG_FILE_FIXED)
        return true;

    if (nginx_package_owner(job->world, job->machine))
        text_add(text, NGINX_MAIN_FILE ", " NGINX_DIRECTORY "/sites-enabled/*");
    for (uint32_t id = 0; (id = component_next(job->world, id, KIND_NONE)) != 0;)
        if (component_at(job->world, id)->machine == job->machine &&
            *config_files_path(job->world, id))
            text_printf(text, "%s%s", text->used ? ", " : "", config_files_path(job->world, id));
    for (uint32_t id = 0; (id = component_next(job->world, id, KIND_SERVER)) != 0;)
        if (component_at(job->world, id)->machine == job->machine)
            app_append_paths(text, job->world, id);
    if (text->used)
        job_reject(job, "Only these files can be edited here: {0}",
                   "여기서는 다음 파일만 편집할 수 있습니다: {0}", text->at, NULL);
    else
        edit_reject_host(job);
    return false;
}

/* Escapes as much as fits into one lab command, whose quoting escapes each backslash and quote
 * again. Returns the number of bytes taken, which never ends inside a character. */
static size_t edit_escape(struct text *text, const char *from, size_t bytes)
{
    size_t taken = 0;
    for (size_t cost = 0; taken < bytes; taken++) {
        const char byte = from[taken];
        const bool continues_character = ((unsigned char)byte & 0xc0) == 0x80;
        if (cost >= EDIT_PART_BYTES + 4u * continues_character)
            break;

        cost += strchr("\n\t\\\"", byte) ? 4 : 1;
        if (byte == '\n')
            text_add(text, "\\n");
        else if (byte == '\t')
            text_add(text, "\\t");
        else
            text_add_repeated(text, byte, byte == '\\' ? 2 : 1);
    }
    return taken;
}

/* All parts but the last go to a swap file, so the target changes at once or not at all. */
static void edit_upload_part(struct job *job)
{
    struct shell_upload *upload = &job->shell->upload;
    char escaped[COMMAND_BYTES];
    const char *rest = upload->contents + upload->sent_bytes;
    const char *line = upload->sent_bytes == 0 ? "1" : EDIT_ALL_LINES;
    upload->sent_bytes += edit_escape(&TEXT_CLEARED(escaped), rest, strlen(rest));

    if (upload->contents[upload->sent_bytes] != '\0') {
        command_of(&job->words, "edit", EDIT_SWAP_FILE, line, EDIT_ALL_LINES, NULL);
        command_append(&job->words, escaped, true);
        job_then(job, edit_upload_part);
    } else {
        command_of(&job->words, "edit", upload->path, "1", EDIT_ALL_LINES, NULL);
        command_append(&job->words, escaped, true);
        command_append(&job->words, EDIT_SWAP_FILE, false);
        upload->contents[0] = '\0'; /* A `> FILE` would take it for the program's output. */
    }
    run_tool(job);
}

static void edit_append_part(struct job *job)
{
    struct shell_upload *upload = &job->shell->upload;
    char escaped[COMMAND_BYTES];
    const char *rest = upload->contents + upload->sent_bytes;
    upload->sent_bytes += edit_escape(&TEXT_CLEARED(escaped), rest, strlen(rest));

    command_of(&job->words, "edit", upload->path, "end", NULL);
    command_append(&job->words, escaped, true);
    if (upload->contents[upload->sent_bytes] != '\0')
        job_then(job, edit_append_part);
    run_tool(job);
}

void edit_save_long(struct job *job, bool appends)
{
    job->shell->upload.sent_bytes = 0;
    if (appends && job_has_file(job, job->shell->upload.path)) {
        edit_append_part(job);
        return;
    }

    command_of(&job->words, "edit", job->shell->upload.path, "1", EDIT_ALL_LINES, NULL);
    command_append(&job->words, "", true);
    job_then(job, edit_append_part);
    run_tool(job);
}

/* The lines that an edit replaces, and the bytes that replace them. */
struct edit_range {
    size_t first_line, line_count, start, bytes;
};

static struct edit_range edit_find_change(const char *old, const struct text *edited)
{
    struct edit_range range = {.first_line = 1};
    for (size_t i = 0; old[i] && old[i] == edited->at[i]; i++) {
        if (old[i] == '\n') {
            range.start = i + 1;
            range.first_line++;
        }
    }

    const char *old_end = old + strlen(old);
    size_t tail = strlen(old + range.start); /* The bytes of the unchanged lines at the end. */
    while (tail > edited->used - range.start ||
           strcmp(old_end - tail, edited->at + edited->used - tail) != 0) {
        tail -= strcspn(old_end - tail, "\n");
        tail -= tail != 0;
        range.line_count++;
    }

    range.bytes = edited->used - tail - range.start;
    return range;
}

static void edit_note_ignored_settings(struct job *job, const char *path, const char *contents)
{
    char names[400];
    app_append_ignored(&TEXT_CLEARED(names), job->world,
                       &(struct app_edit){job->machine, path, contents});
    const bool is_unread = app_ignores_file(job->world, job->machine, path) ||
                           file_tree_contains(CRON_DAILY_DIRECTORY, path);
    if (names[0] == '\0' && !is_unread)
        return;

    struct text output = TEXT(job->shell->output);
    output.used = strlen(output.at);
    if (output.used != 0)
        text_add_char(&output, '\n');
    if (is_unread)
        text_printf(&output,
                    tr(job->language, "Note: this file has no effect in the lab: %s",
                       "참고: 이 파일은 시뮬레이션에 반영되지 않습니다: %s"),
                    path);
    else
        text_printf(&output,
                    tr(job->language, "Note: these settings have no effect in the lab: %s",
                       "참고: 다음 설정은 시뮬레이션에 반영되지 않습니다: %s"),
                    names);
}

/* Ends the job with the command that turns `old` into `edited`. */
void edit_save(struct job *job, const char *name, const char *old, const struct text *edited)
{
    shell_editor_record_preview(job, name, old, edited);

    struct shell_upload *upload = &job->shell->upload;
    job_resolve_path(job, name, &TEXT_CLEARED(upload->path));
    if (edited->cut || edited->used > TEXT_FILE_BYTES_MAX || strlen(old) == CONFIG_TEXT_BYTES - 1) {
        const bool is_redis = config_files_find(job->world, job->machine, upload->path) != 0;
        job_reject(job, "The edit is too large. This file may have at most {0} bytes here",
                   "변경 내용이 너무 큽니다. 여기서는 이 파일의 크기가 최대 {0}바이트입니다",
                   GROUPED(is_redis ? CONFIG_EDIT_BYTES_MAX : TEXT_FILE_BYTES_MAX), NULL);
        return;
    }

    edit_note_ignored_settings(job, upload->path, edited->at);

    char escaped[COMMAND_BYTES], line[24], count[24];
    const struct edit_range range = edit_find_change(old, edited);
    if (edit_escape(&TEXT_CLEARED(escaped), edited->at + range.start, range.bytes) < range.bytes) {
        text_add(&TEXT(upload->contents), edited->at);
        upload->sent_bytes = 0;
        edit_upload_part(job);
        return;
    }

    text_add_u64(&TEXT(line), range.first_line);
    text_add_u64(&TEXT(count), range.line_count);
    command_of(&job->words, "edit", upload->path, line, count, NULL);
    command_append(&job->words, escaped, true);
    run_tool(job);
}

void run_touch(struct job *job)
{
    char contents[CONFIG_TEXT_BYTES];
    struct text text = TEXT_CLEARED(contents);
    if (job->words.count != 2 || job_word(job, 1)[0] == '-' || job_has_file(job, job_word(job, 1)))
        run_file_tool(job);
    else if (edit_open(job, job_word(job, 1), true, &text))
        edit_save(job, job_word(job, 1), contents, &text);
}

void run_tee(struct job *job)
{
    char old[CONFIG_TEXT_BYTES], edited[CONFIG_TEXT_BYTES];
    struct text text = TEXT_CLEARED(edited);
    bool appends = word_listed(job_word(job, 1), "-a --append");
    if (!job->input || job->words.count != 2u + appends) {
        job_reject(job, "Usage: {0}", "사용법: {0}", "echo 'LINE' | tee -a FILE", NULL);
        return;
    }
    const char *name = job_word(job, 1u + appends);
    if (!edit_open(job, name, true, &TEXT_CLEARED(old)))
        return;
    size_t bytes = strlen(job->input);
    if (!job->shell->discards_output)
        text_add_bytes(&TEXT(job->shell->output), job->input,
                       bytes - (bytes && job->input[bytes - 1] == '\n'));
    job->shell->discards_output = false; /* A note about the file is not the program's output. */
    text_printf(&text, "%s%s", appends ? old : "", job->input);
    edit_save(job, name, old, &text);
}

struct edit_program {
    struct shell_filter commands[COMMAND_WORDS];
    size_t count;
};

/* Returns false if the command is not supported. */
static bool edit_add_command(const struct job *job, const char *flags, const char *script,
                             struct edit_program *program)
{
    struct job sed = *job;
    struct shell_filter filter = {0};
    command_of(&sed.words, "sed", flags, script, NULL);
    if (program->count == COMMAND_WORDS || !sed_parse(&sed, &filter))
        return false;
    program->commands[program->count++] = filter;
    return true;
}

static void edit_apply_program(const struct edit_program *program, struct text *text)
{
    char copy[CONFIG_TEXT_BYTES];
    size_t count = 0;
    struct line *lines = calloc(text->used + 1, sizeof *lines);
    if (!lines)
        abort();
    text_add(&TEXT(copy), text->at);
    for (char *at = copy; *at;) {
        lines[count++].text = at;
        at += strcspn(at, "\n");
        if (*at)
            *at++ = 0;
    }
    text_clear(text);
    sed_apply(program->commands, program->count, lines, count, text);
    free(lines);
}

/* A semicolon separates two commands only if the text before it is a whole command. */
static bool edit_add_script(const struct job *job, const char *flags, const char *script,
                            struct edit_program *program)
{
    while (!edit_add_command(job, flags, script, program)) {
        char command[COMMAND_BYTES];
        const char *end = script;
        do {
            end = strchr(end, ';');
            if (end == NULL)
                return false;
            text_add_bytes(&TEXT_CLEARED(command), script, (size_t)(end++ - script));
        } while (!edit_add_command(job, flags, command, program));

        script = end + strspn(end, " ");
        if (*script == '\0')
            break;
    }
    return true;
}

/* Runs `sed -i.bak` as a copy, followed by the same command without the suffix. */
static void edit_make_backup(struct job *job, const char *name, unsigned option)
{
    char path[COMMAND_BYTES], backup[COMMAND_BYTES];
    text_add(&TEXT(path), name);
    text_printf(&TEXT(backup), "%s%s", name, job_word(job, option) + strlen("-i"));
    job->words.bytes[job->words.words[option].start + strlen("-i")] = '\0';
    job_then(job, run_sed_in_place);

    command_of(&job->words, "cp", "-p", NULL);
    command_append(&job->words, path, false);
    command_append(&job->words, backup, false);
    run_file_tool(job);
}

static void sed_edit_file(struct job *job);

/* sed -i renames a new file over its operand, so a symbolic link becomes a copy of its target.
 * Returns false if the operand is no link. */
static bool edit_replace_link(struct job *job, const char *name)
{
    const struct file_tree tree = {job->world, job->machine};
    const struct tree_entry link = file_tree_find_link(tree, job_directory(job), name);
    if (link.attributes.format != DATA_LINK || job->shell->editor.is_preview)
        return false;

    const struct tree_entry target = file_tree_follow(tree, &link);
    job_then(job, sed_edit_file);
    command_of(&job->words, "install", "-m", "644", NULL);
    command_append(&job->words, target.path, false);
    command_append(&job->words, link.path, false);
    run_file_tool(job);
    return true;
}

static void sed_run(struct job *job, bool replaces_link)
{
    char old[CONFIG_TEXT_BYTES], edited[CONFIG_TEXT_BYTES];
    struct text text = TEXT_CLEARED(edited);
    const char *operands[COMMAND_WORDS], *flags = "-e";
    unsigned count = 0, scripts = 0, backup_option = 0;
    bool ok = true;
    for (unsigned i = 1; i < job->words.count; i++) {
        const char *word = job_word(job, i);
        scripts += strcmp(word, "-e") == 0;
        if (word[0] != '-')
            operands[count++] = word;
        else if (word_listed(word, "-E -r -Ei -ri"))
            flags = "-E";
        else if (word[1] == 'i' && word[2] != '\0')
            backup_option = i;
        else
            ok = ok && word_listed(word, "-i -e --in-place");
    }
    ok = ok && count == (scripts ? scripts : 1) + 1;
    if (ok && !edit_open(job, operands[count - 1], false, &text))
        return;
    text_add(&TEXT(old), edited);

    struct edit_program program = {0};
    for (unsigned i = 0; ok && i + 1 < count; i++)
        ok = edit_add_script(job, flags, operands[i], &program);
    if (ok)
        edit_apply_program(&program, &text);

    if (ok && backup_option != 0)
        edit_make_backup(job, operands[count - 1], backup_option);
    else if (ok && (!replaces_link || !edit_replace_link(job, operands[count - 1])))
        edit_save(job, operands[count - 1], old, &text);
    else if (!ok)
        job_reject(job, "Use `{0}` or `{1}`, with one -e for each of several commands",
                   "`{0}` 또는 `{1}` 형식으로 입력하세요. 명령이 여러 개이면 각각 -e를 붙입니다",
                   "sed -i 's/OLD/NEW/' FILE", "sed -i '/PATTERN/d' FILE");
}

static void sed_edit_file(struct job *job)
{
    sed_run(job, false);
}

void run_sed_in_place(struct job *job)
{
    sed_run(job, true);
}
