/*
 * Implements sed -i and tee. Both become the lab command `tell HOST edit`, which carries only the
 * changed lines, so a replay needs no regular expressions.
 */
#include "lab/session/language/shell/internal.h"

#include <stdlib.h>
#include <string.h>

#include "lab/base/words/words.h"
#include "lab/session/language/shell/paths.h"
#include "sim/balancer/nginx_package.h"
#include "sim/shell_tools/config_files.h"

/* Reads the file. Returns false if the job has ended with an error. */
static bool edit_open(struct job *job, const char *name, bool may_create, struct text *text)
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
    if (text->used)
        job_reject(job, "Only these files can be edited here: {0}",
                   "여기서는 다음 파일만 편집할 수 있습니다: {0}", text->at, NULL);
    else
        job_reject(
            job, "This host has no redis.conf to edit. Use `redis-cli CONFIG SET`",
            "이 호스트에는 편집할 redis.conf가 없습니다. `redis-cli CONFIG SET`을 사용하세요", NULL,
            NULL);
    return false;
}

static void edit_reject_size(struct job *job, const char *path)
{
    if (!config_files_find(job->world, job->machine, path)) {
        job_reject(
            job, "The edit is too large. A file may have {0} bytes here, and one edit about {1}",
            "변경 내용이 너무 큽니다. 파일은 {0}바이트, 한 번의 편집은 약 {1}바이트까지 가능합니다",
            GROUPED(TEXT_FILE_BYTES_MAX), GROUPED(COMMAND_BYTES));
        return;
    }
    job_reject(job, "The edit is too large. A configuration file may have at most {0} bytes here",
               "변경 내용이 너무 큽니다. 여기서는 설정 파일의 크기가 최대 {0}바이트입니다",
               GROUPED(CONFIG_EDIT_BYTES_MAX), NULL);
}

/* Ends the job with the command that turns `old` into `edited`. */
static void edit_save(struct job *job, const char *name, const char *old, const struct text *edited)
{
    char path[COMMAND_BYTES], escaped[COMMAND_BYTES], line[24], count[24];
    struct text text = TEXT_CLEARED(escaped);
    size_t start = 0, first = 1, replaced = 0, old_bytes = strlen(old);
    for (size_t i = 0; old[i] && old[i] == edited->at[i]; i++) {
        if (old[i] == '\n') {
            start = i + 1;
            first++;
        }
    }
    size_t tail = old_bytes - start; /* The bytes of the unchanged lines at the end. */
    for (; tail > edited->used - start ||
           strcmp(old + old_bytes - tail, edited->at + edited->used - tail) != 0;
         replaced++) {
        tail -= strcspn(old + old_bytes - tail, "\n");
        tail -= tail != 0;
    }
    for (const char *at = edited->at + start; at < edited->at + edited->used - tail; at++) {
        if (*at == '\n')
            text_add(&text, "\\n");
        else if (*at == '\t')
            text_add(&text, "\\t");
        else
            text_add_repeated(&text, *at, *at == '\\' ? 2 : 1);
    }
    text_add_u64(&TEXT(line), first);
    text_add_u64(&TEXT(count), replaced);
    job_resolve_path(job, name, &TEXT_CLEARED(path));
    command_of(&job->words, "edit", path, line, count, NULL);
    if (edited->cut || text.cut || !word_append(&job->words, escaped, true))
        edit_reject_size(job, path);
    else
        run_tool(job);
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
    text_add_bytes(&TEXT(job->shell->output), job->input,
                   bytes - (bytes && job->input[bytes - 1] == '\n'));
    text_printf(&text, "%s%s", appends ? old : "", job->input);
    edit_save(job, name, old, &text);
}

/* Runs one script over the text. Returns false if the script is not supported. */
static bool edit_apply_script(const struct job *job, const char *flags, const char *script,
                              struct text *text)
{
    struct job sed = *job;
    struct shell_filter filter = {0};
    char copy[CONFIG_TEXT_BYTES];
    size_t count = 0;
    command_of(&sed.words, "sed", flags, script, NULL);
    if (!sed_parse(&sed, &filter))
        return false;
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
    sed_apply(&filter, lines, count, text);
    free(lines);
    return true;
}

void run_sed_in_place(struct job *job)
{
    char old[CONFIG_TEXT_BYTES], edited[CONFIG_TEXT_BYTES];
    struct text text = TEXT_CLEARED(edited);
    const char *operands[COMMAND_WORDS], *flags = "-e";
    unsigned count = 0, scripts = 0;
    bool ok = true;
    for (unsigned i = 1; i < job->words.count; i++) {
        const char *word = job_word(job, i);
        scripts += strcmp(word, "-e") == 0;
        if (word[0] != '-')
            operands[count++] = word;
        else if (word_listed(word, "-E -r -Ei -ri"))
            flags = "-E";
        else
            ok = ok && word_listed(word, "-i -e --in-place");
    }
    ok = ok && count == (scripts ? scripts : 1) + 1;
    if (ok && !edit_open(job, operands[count - 1], false, &text))
        return;
    text_add(&TEXT(old), edited);
    for (unsigned i = 0; ok && !text.cut && i + 1 < count; i++)
        ok = edit_apply_script(job, flags, operands[i], &text);
    if (ok)
        edit_save(job, operands[count - 1], old, &text);
    else
        job_reject(job, "Use `{0}` or `{1}`, with one -e for each of several commands",
                   "`{0}` 또는 `{1}` 형식으로 입력하세요. 명령이 여러 개이면 각각 -e를 붙입니다",
                   "sed -i 's/OLD/NEW/' FILE", "sed -i '/PATTERN/d' FILE");
}
