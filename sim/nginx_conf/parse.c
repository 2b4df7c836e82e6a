/*
 * Parses directives, blocks and `include` by the rules of ngx_conf_file.c.  The directives fill the
 * storage from its start, and their words from its end.  After an error, the directives before it
 * remain, because nginx would report a mistake in one of them first.
 */
#include <string.h>

#include "sim/nginx_conf/reader.h"

#define NGINX_MAX_WORD_BYTES 4095u /* A word must fit NGX_CONF_BUFFER. */

struct nginx_parser {
    struct nginx_conf *conf;
    const char *at, *end, *path;
    uint32_t line;
};

static struct nginx_problem problem_here(const struct nginx_parser *parser,
                                         enum nginx_problem_kind kind)
{
    return (struct nginx_problem){.kind = kind, .file = parser->path, .line = parser->line};
}

static bool report_limit(const struct nginx_parser *parser, enum nginx_problem_kind kind,
                         size_t limit, const char *unit)
{
    struct nginx_problem problem = problem_here(parser, kind);
    problem.limit = limit;
    return nginx_report(parser->conf, problem,
                        "the configuration exceeds the simulated nginx's limit of %zu %s", limit,
                        unit);
}

static bool report_unexpected(const struct nginx_parser *parser, const char *expected)
{
    struct nginx_problem problem = problem_here(parser, NGINX_UNEXPECTED);
    if (parser->at == parser->end)
        return nginx_report(parser->conf, problem, "unexpected end of file, expecting %s",
                            expected);
    problem.unexpected = *parser->at;
    return nginx_report(parser->conf, problem, "unexpected \"%c\"", *parser->at);
}

/* Takes bytes from the end of the storage, and leaves room for one more directive. */
static char *alloc_word_bytes(const struct nginx_parser *parser, size_t bytes)
{
    struct nginx_conf *conf = parser->conf;
    if ((conf->count + 1) * sizeof *conf->directives + conf->word_bytes + bytes >
        conf->storage_bytes) {
        report_limit(parser, NGINX_TOO_LARGE, conf->storage_bytes, "bytes of memory");
        return NULL;
    }
    conf->word_bytes += bytes;
    return (char *)conf->storage + (conf->storage_bytes - conf->word_bytes);
}

static bool parser_is_at(const struct nginx_parser *parser, const char *characters)
{
    return parser->at < parser->end && *parser->at && strchr(characters, *parser->at);
}

static void parser_advance(struct nginx_parser *parser)
{
    if (parser->at < parser->end)
        parser->line += *parser->at++ == '\n';
}

static void skip_space_and_comments(struct nginx_parser *parser)
{
    while (parser_is_at(parser, " \t\r\n#")) {
        if (*parser->at == '#')
            while (parser->at < parser->end && *parser->at != '\n')
                parser->at++;
        parser_advance(parser);
    }
}

/* Returns the length of the result.  If `to` is NULL, it is only measured. */
static size_t unescape_word(char *to, const char *at, const char *end)
{
    static const char escapes[] = "\"'\\trn", meanings[] = "\"'\\\t\r\n";
    size_t bytes = 0;
    for (; at < end; bytes++) {
        char c = *at++;
        if (c == '\\' && at < end && *at && strchr(escapes, *at))
            c = meanings[strchr(escapes, *at++) - escapes];
        if (!c)
            c = '?';
        if (to)
            to[bytes] = c;
    }
    return bytes;
}

static void parser_visit_bare_word(const struct nginx_parser *parser)
{
    const struct nginx_word_visitor *visitor = &parser->conf->word_visitor;
    if (!visitor->visit)
        return;

    struct nginx_parser ahead = *parser;
    while (ahead.at < ahead.end && !parser_is_at(&ahead, " \t\r\n;{\"'"))
        ahead.at++;
    visitor->visit(visitor->user, parser->path, parser->line, parser->at,
                   (size_t)(ahead.at - parser->at));
}

/* Stores a word directly before the previous one.  Returns NULL after an error. */
static const char *parse_word(struct nginx_parser *parser)
{
    const uint32_t first_line = parser->line;
    char quote[2] = "";
    parser_visit_bare_word(parser);
    if (parser_is_at(parser, "\"'"))
        quote[0] = *parser->at++;
    const char *begin = parser->at, *stops = quote[0] ? quote : " \t\r\n;{";
    while (parser->at < parser->end && !parser_is_at(parser, stops)) {
        const char c = *parser->at;
        parser_advance(parser);
        if (c == '\\' || (c == '$' && parser_is_at(parser, "{")))
            parser_advance(parser);
    }
    const char *end = parser->at;

    if ((size_t)(end - begin) > NGINX_MAX_WORD_BYTES) {
        struct nginx_problem problem = problem_here(parser, NGINX_INVALID);
        problem.line = first_line;
        if (quote[0])
            nginx_report(parser->conf, problem,
                         "too long parameter, probably missing terminating \"%s\" character",
                         quote);
        else
            nginx_report(parser->conf, problem, "too long parameter \"%.10s...\" started", begin);
    }
    if (quote[0]) {
        parser_advance(parser);
        parser_visit_bare_word(parser);
        if (parser->at < parser->end && !parser_is_at(parser, " \t\r\n;{)"))
            nginx_report(parser->conf, problem_here(parser, NGINX_INVALID), "unexpected \"%c\"",
                         *parser->at);
    }

    char *word = alloc_word_bytes(parser, unescape_word(NULL, begin, end) + 1);
    if (!word || parser->conf->error.kind != NGINX_VALID)
        return NULL;
    word[unescape_word(word, begin, end)] = 0;
    return word;
}

/* Reads up to the ; or { of a directive.  Returns NULL after an error. */
static struct nginx_directive *parse_directive(struct nginx_parser *parser)
{
    struct nginx_conf *conf = parser->conf;
    struct nginx_directive directive = {.file = parser->path,
                                        .parent = conf->open_block,
                                        .line = parser->line,
                                        .end = conf->count + 1};
    const char *word = NULL;
    for (; parser->at < parser->end && !parser_is_at(parser, ";{}"); directive.count++) {
        word = parse_word(parser);
        if (!word)
            return NULL;
        skip_space_and_comments(parser);
    }
    if (!word || !parser_is_at(parser, ";{")) {
        report_unexpected(parser, "\";\" or \"}\"");
        return NULL;
    }
    directive.last_line = parser->line;
    directive.is_block = *parser->at++ == '{';

    const size_t padding = (conf->storage_bytes - conf->word_bytes) % sizeof(char *);
    directive.words =
        (const char **)alloc_word_bytes(parser, padding + directive.count * sizeof(char *));
    if (!directive.words)
        return NULL;
    for (uint32_t i = directive.count; i-- > 0; word += strlen(word) + 1)
        directive.words[i] = word;
    conf->directives[conf->count++] = directive;
    nginx_conf_index_last(conf);
    return &conf->directives[conf->count - 1];
}

static void include_files(struct nginx_conf *conf, struct nginx_directive *include)
{
    const char *pattern = include->words[1];
    conf->depth++;
    include->is_missing = !conf->include || !conf->include(conf, pattern);
    conf->depth--;

    if (include->is_missing && conf->warn)
        conf->is_partial = true;
    else if (include->is_missing && !strpbrk(pattern, "*?["))
        NGINX_REFUSE(conf, include, "open() \"%s%s\" failed (2: No such file or directory)",
                     pattern[0] == '/' ? "" : "/etc/nginx/", pattern);
}

static void skip_lua_code(struct nginx_parser *parser)
{
    for (unsigned open = 1; parser->at < parser->end && open > 0; parser_advance(parser))
        open = open + (*parser->at == '{') - (*parser->at == '}');
}

/* Reads the directives of a block and its }, or those of the whole file if `block` is NULL. */
static void parse_directives(struct nginx_parser *parser, struct nginx_directive *block)
{
    struct nginx_conf *conf = parser->conf;
    const uint32_t max_count = conf->warn ? NGINX_MAX_DIRECTIVES : NGINX_MAX_CHECKED;
    if (conf->depth > NGINX_MAX_DEPTH)
        report_limit(parser, NGINX_TOO_DEEP, NGINX_MAX_DEPTH, "nested blocks and includes");

    while (conf->error.kind == NGINX_VALID) {
        skip_space_and_comments(parser);
        if (block && parser_is_at(parser, "}")) {
            block->close_line = parser->line;
            parser->at++;
            return;
        }
        if (parser->at == parser->end) {
            if (block)
                report_unexpected(parser, "\"}\"");
            return;
        }
        if (conf->count == max_count)
            report_limit(parser, NGINX_TOO_LARGE, max_count, "directives");

        struct nginx_directive *directive = parse_directive(parser);
        if (!directive)
            return;
        if (directive->is_block && strstr(directive->words[0], "_by_lua")) {
            skip_lua_code(parser);
        } else if (directive->is_block) {
            conf->open_block = directive;
            conf->depth++;
            parse_directives(parser, directive);
            conf->depth--;
            conf->open_block = directive->parent;
            directive->end = conf->count;
        } else if (directive->count == 2 && nginx_directive_is(directive, "include")) {
            include_files(conf, directive);
        }
    }
}

void nginx_conf_add_file(struct nginx_conf *conf, const char *path, const char *text, size_t bytes)
{
    struct nginx_parser parser = {conf, text, text + bytes, NULL, 1};
    conf->directives = conf->storage;
    char *stored_path = alloc_word_bytes(&parser, strlen(path) + 1);
    if (!stored_path)
        return;
    parser.path = memcpy(stored_path, path, strlen(path) + 1);

    conf->text_bytes += bytes;
    if (++conf->file_count > NGINX_MAX_FILES)
        report_limit(&parser, NGINX_TOO_LARGE, NGINX_MAX_FILES, "files");
    if (conf->text_bytes > NGINX_MAX_TEXT_BYTES)
        report_limit(&parser, NGINX_TOO_LARGE, NGINX_MAX_TEXT_BYTES, "bytes of text");
    parse_directives(&parser, NULL);
}
