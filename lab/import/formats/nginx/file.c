/*
 * Parses nginx's configuration syntax: directives that end in a semicolon, blocks in braces, and
 * `include` (ngx_conf_file.c).
 */
#include <stdlib.h>
#include <string.h>

#include "lab/base/errors.h"
#include "lab/base/files/alloc.h"
#include "lab/import/formats/nginx/nginx.h"
#include "lab/session/language/text_file.h"

#define MAX_NGINX_DEPTH      32u /* The maximum nesting of blocks and included files. */
#define MAX_NGINX_DIRECTIVES 50000u
#define MAX_NGINX_INCLUDES   5000u

struct reader {
    struct nginx_file *file;
    const char *at, *path;
    uint32_t line;
};

static void parse_nginx_text(struct nginx_file *file, const char *path, const char *text,
                             uint32_t depth);

static bool report_nginx_error(const struct reader *reader, const struct error_code *id,
                               const char *argument)
{
    if (reader->file->import->error_count == 0)
        import_reject(reader->file->import, reader->line, id, argument);
    return false;
}

static void step(struct reader *reader)
{
    reader->line += *reader->at++ == '\n';
}

static void blanks_skip(struct reader *reader)
{
    while (*reader->at && strchr(" \t\r\n#", *reader->at))
        if (*reader->at == '#')
            reader->at += strcspn(reader->at, "\n");
        else
            step(reader);
}

/* Reads a word, which the caller frees. The brace in ${name} is part of the word. */
static char *word_read(struct reader *reader)
{
    char quote = 0;
    if (*reader->at == '"' || *reader->at == '\'')
        quote = *reader->at++;
    const char *begin = reader->at;
    while (*reader->at && (quote ? *reader->at != quote : !strchr(" \t\r\n;{", *reader->at))) {
        if ((reader->at[0] == '\\' && reader->at[1]) ||
            (reader->at[0] == '$' && reader->at[1] == '{'))
            step(reader);
        step(reader);
    }
    char *word = xstrndup(begin, (size_t)(reader->at - begin));
    reader->at += quote && *reader->at;
    return word;
}

/* Skips a block of Lua code, up to its closing brace. */
static void skip_lua_block(struct reader *reader)
{
    for (unsigned open = 1; *reader->at && open > 0; step(reader))
        open = open + (*reader->at == '{') - (*reader->at == '}');
}

static void parse_nginx_includes(struct nginx_file *file, const char *pattern, uint32_t line,
                                 uint32_t depth)
{
    struct import *import = file->import;
    struct variables files = {0};
    const char *outer = import->file;
    unsigned skipped_links = import->skipped_links; /* A skipped symbolic link gets its own note. */
    if (!file->find(file->user, pattern, &files) && line > 0 &&
        import->skipped_links == skipped_links &&
        !import_has(pattern, "mime.types|_params|fastcgi.conf|modules"))
        plan_skip_line_tr(
            file->plan, line, pattern,
            "the file was not found in the same folder, so its settings were not imported",
            "같은 폴더에 파일이 없어 해당 설정을 가져오지 못했습니다");
    for (uint32_t i = 0; i < files.count && import->error_count == 0; i++) {
        struct error error;
        size_t bytes;
        char *text = text_file_read(files.rows[i].value, &bytes, &error);
        bool is_template =
            file->environment && import_has(files.rows[i].name, ".template|.tmpl|.tpl");
        import->file = files.rows[i].value;
        import_file_read(import, import->file);
        if (!text)
            import_report_error(import, 1, 1, &error);
        if (++file->includes > MAX_NGINX_INCLUDES)
            import_reject(import, 1, ERROR_IMPORT_MANY, "5000");
        if (text && import_validate_text(import, text, bytes)) {
            char *expanded = is_template ? variables_expand(file->environment, text) : NULL;
            parse_nginx_text(file, files.rows[i].value, expanded ? expanded : text, depth);
            free(expanded);
        }
        import->file = outer;
        free(text);
    }
    variables_free(&files);
}

static bool block_read(struct reader *reader, uint32_t depth, bool is_nested);

static bool read_directive(struct reader *reader, uint32_t depth)
{
    struct nginx_file *file = reader->file;
    if (file->count == MAX_NGINX_DIRECTIVES)
        return report_nginx_error(reader, ERROR_IMPORT_MANY, "50000");
    uint32_t directive_index = file->count;
    file->directives = plan_grow_array(file->directives, file->count++, sizeof *file->directives);
    struct nginx_directive *directive = &file->directives[directive_index];
    *directive = (struct nginx_directive){
        .file = reader->path, .line = reader->line, .end = directive_index + 1};
    for (; *reader->at && !strchr(";{}", *reader->at); blanks_skip(reader)) {
        directive->words = (char **)plan_grow_array((void *)directive->words, directive->count,
                                                    sizeof *directive->words);
        directive->words[directive->count++] = word_read(reader);
    }
    char end[2] = {*reader->at, 0};
    if (directive->count == 0 || !end[0] || end[0] == '}')
        return report_nginx_error(
            reader, ERROR_NGINX_UNEXPECTED,
            end[0] ? end : tr(file->import->language, "end of the file", "파일 끝"));
    reader->at++;
    directive->is_block = end[0] == '{';
    if (!directive->is_block && directive->count == 2 &&
        strcmp(directive->words[0], "include") == 0)
        parse_nginx_includes(file, directive->words[1], directive->line, depth + 1);
    else if (directive->is_block && strstr(directive->words[0], "_by_lua"))
        skip_lua_block(reader);
    else if (directive->is_block && block_read(reader, depth + 1, true))
        file->directives[directive_index].end = file->count;
    return file->import->error_count == 0;
}

static bool block_read(struct reader *reader, uint32_t depth, bool is_nested)
{
    if (depth > MAX_NGINX_DEPTH)
        return report_nginx_error(reader, ERROR_NGINX_DEEP, "32");
    for (blanks_skip(reader); *reader->at && (*reader->at != '}' || !is_nested);
         blanks_skip(reader))
        if (!read_directive(reader, depth))
            return false;
    if (is_nested && !*reader->at)
        return report_nginx_error(reader, ERROR_NGINX_UNEXPECTED,
                                  tr(reader->file->import->language, "end of the file", "파일 끝"));
    reader->at += is_nested;
    return true;
}

static void parse_nginx_text(struct nginx_file *file, const char *path, const char *text,
                             uint32_t depth)
{
    variables_add(&file->paths, path, "");
    block_read(&(struct reader){file, text, file->paths.rows[file->paths.count - 1].name, 1}, depth,
               false);
}

void nginx_file_parse(struct nginx_file *file, const char *path, const char *text)
{
    parse_nginx_text(file, path, text, 0);
}

void nginx_file_include(struct nginx_file *file, const char *pattern)
{
    parse_nginx_includes(file, pattern, 0, 0);
}

void nginx_file_free(struct nginx_file *file)
{
    for (uint32_t i = 0; i < file->count; i++) {
        for (uint32_t j = 0; j < file->directives[i].count; j++)
            free(file->directives[i].words[j]);
        free((void *)file->directives[i].words);
    }
    free(file->directives);
    variables_free(&file->paths);
}
