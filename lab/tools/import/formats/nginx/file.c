/* Supplies the imported files to nginx's reader, and reports its errors and warnings. */
#include <stdlib.h>
#include <string.h>

#include "lab/base/errors.h"
#include "lab/base/files/alloc.h"
#include "lab/session/language/pasted.h"
#include "lab/session/language/text_file.h"
#include "lab/tools/import/formats/nginx/nginx.h"
#include "sim/engine/ascii.h"
#include "sim/nginx_conf/values.h"

#define NGINX_IMPORT_STORAGE_BYTES (16u << 20)

static void add_included_file(struct nginx_file *file, const char *name, const char *path)
{
    struct import *import = file->import;
    struct error error;
    size_t bytes;
    char *text = text_file_read(path, &bytes, &error);
    import->file = path;
    import_file_read(import, path);

    if (!text) {
        import_report_error(import, 1, 1, &error);
    } else if (import_validate_text(import, text, bytes)) {
        char *expanded = NULL;
        if (file->environment && import_has(name, ".template|.tmpl|.tpl"))
            expanded = variables_expand(file->environment, text);
        nginx_file_parse(file, path, expanded ? expanded : text);
        free(expanded);
    }
    free(text);
}

bool nginx_file_include(struct nginx_file *file, const char *pattern)
{
    struct variables files = {0};
    const char *outer = file->import->file;
    const bool is_found = file->find(file->user, pattern, &files);
    for (uint32_t i = 0; i < files.count; i++)
        if (file->import->error_count == 0 && file->conf.error.kind == NGINX_VALID)
            add_included_file(file, files.rows[i].name, files.rows[i].value);

    file->import->file = outer;
    variables_free(&files);
    return (file->include_inline && file->include_inline(file, pattern)) || is_found;
}

static bool include_imported_files(struct nginx_conf *conf, const char *pattern)
{
    struct nginx_file *file = conf->user;
    const uint32_t line = conf->directives[conf->count - 1].line;
    const unsigned skipped_links = file->import->skipped_links;
    if (nginx_file_include(file, pattern))
        return true;

    /* Projects rarely copy the files of nginx's package, where only this line matters. */
    if (word_listed(pattern, "proxy_params /etc/nginx/proxy_params")) {
        nginx_file_parse(file, pattern, "proxy_set_header Host $http_host;");
        return true;
    }
    if (import_has(pattern, "mime.types|fastcgi.conf|cgi_params|uwsgi_params|modules"))
        return true;

    /* A skipped symbolic link has its own note. */
    if (file->import->skipped_links == skipped_links)
        plan_skip_line_tr(
            file->plan, line, pattern,
            "the file was not found in the same folder, so its settings were not imported",
            "같은 폴더에 파일이 없어 해당 설정을 가져오지 못했습니다");
    return false;
}

/* A placeholder such as ${PORT} is replaced before nginx reads the file. */
static bool has_placeholder(const struct nginx_directive *directive)
{
    for (uint32_t i = 0; directive && i < directive->count; i++)
        for (const char *at = directive->words[i]; (at = strchr(at, '$')); at++)
            if (ascii_is_upper(at[1 + (at[1] == '{')]))
                return true;
    return false;
}

static void note_nginx_refusal(void *user, const struct nginx_problem *problem)
{
    const struct nginx_file *file = user;
    struct import *import = file->import;
    if (has_placeholder(problem->directive))
        return;

    struct source_line source = {problem->file, problem->line};
    if (!source.file) {
        const struct nginx_directive *directive =
            problem->directive ? problem->directive : file->conf.directives;
        source = (struct source_line){directive->file, directive->line};
    }

    /* The message quotes the user's words, and must stay within one comment of the world. */
    char message[sizeof problem->message];
    memcpy(message, problem->message, sizeof message);
    for (char *at = message; *at; at++)
        if (ascii_is_control(*at))
            *at = ' ';

    /* A URL's password and a map's keys may be secrets. */
    char *quoted = strstr(message, " \"");
    const bool is_in_map =
        problem->directive && nginx_directive_is(problem->directive->parent, "map");
    if (quoted && (is_in_map || strchr(quoted, '@')))
        *quoted = 0;

    const char *format = tr(import->language, "%s:%u: nginx 1.22 would refuse to start: %s.",
                            "%s:%u: nginx 1.22는 이 설정으로 시작하지 못합니다: %s.");
    if (problem->kind == NGINX_UNKNOWN)
        format = tr(import->language,
                    "%s:%u: nginx 1.22 without extra modules would refuse to start: %s.",
                    "%s:%u: 추가 모듈이 없는 nginx 1.22는 이 설정으로 시작하지 못합니다: %s.");
    import_note(import, format, import_short_path(import, source.file), source.line, message);
}

/* Only the first character is named, because a pasted block may have one on every line. */
static void note_invisible_character(void *user, const char *path, uint32_t line, const char *word,
                                     size_t bytes)
{
    struct nginx_file *file = user;
    if (file->invisible.id || !pasted_find_invisible(&file->invisible, word, bytes))
        return;
    file->invisible.line = line;
    file->invisible_path = path;

    char sentence[256];
    error_add(&TEXT_CLEARED(sentence), &file->invisible, file->import->language);
    import_note(file->import, "%s:%u: %s.", import_short_path(file->import, path), line, sentence);
}

void nginx_file_init(struct nginx_file *file, struct import *import, struct plan *plan)
{
    *file = (struct nginx_file){.import = import, .plan = plan};
    file->conf = (struct nginx_conf){.storage_bytes = NGINX_IMPORT_STORAGE_BYTES,
                                     .include = include_imported_files,
                                     .warn = note_nginx_refusal,
                                     .matches = nginx_regex_matches,
                                     .word_visitor = {note_invisible_character, file},
                                     .user = file};
}

void nginx_file_parse(struct nginx_file *file, const char *path, const char *text)
{
    if (!file->conf.storage)
        file->conf.storage = xmalloc(file->conf.storage_bytes);
    nginx_conf_add_file(&file->conf, path, text, strlen(text));
}

void nginx_file_check(struct nginx_file *file)
{
    struct import *import = file->import;
    if (import->error_count > 0 || nginx_conf_check(&file->conf))
        return;

    const struct nginx_problem *error = &file->conf.error;
    const char *outer = import->file, unexpected[2] = {error->unexpected};
    char limit[24];
    text_add_u64(&TEXT(limit), error->limit);
    if (error->file)
        import->file = error->file;

    if (error->kind == NGINX_TOO_DEEP)
        import_reject(import, error->line, ERROR_NGINX_DEEP, limit);
    else if (error->kind == NGINX_TOO_LARGE)
        import_reject(import, error->line, ERROR_IMPORT_MANY, limit);
    else if (unexpected[0])
        import_reject(import, error->line, ERROR_NGINX_UNEXPECTED, unexpected);
    else
        import_reject(import, error->line, ERROR_NGINX_UNEXPECTED,
                      tr(import->language, "end of the file", "파일 끝"));

    if (file->invisible.id) {
        import->file = file->invisible_path;
        import_report_error(import, file->invisible.line, 1, &file->invisible);
    }
    import->file = outer;
}

void nginx_file_free(struct nginx_file *file)
{
    free(file->conf.storage);
}
