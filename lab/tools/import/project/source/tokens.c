/*
 * Tokenizes Java and Kotlin files, matches their brackets and finds the ranges that @Profile
 * annotates.
 */
#include "lab/tools/import/project/source/tokens.h"

#include "lab/base/files/alloc.h"
#include "lab/tools/import/common/plan.h"
#include "sim/engine/hash.h"
#include "sim/engine/ascii.h"
#include "sim/engine/str.h"

#define TEMPLATE_DEPTH_MAX 16U

static bool is_name_byte(char byte)
{
    return ascii_is_alnum(byte) || byte == '_' || byte == '$' || (unsigned char)byte > 127;
}

/* Returns the end of the comment at `at`, or `at` itself if no comment starts there. Only
 * Kotlin's comments nest. */
static const char *comment_end(const char *at, bool is_kotlin)
{
    if (str_after_prefix(at, "//"))
        return at + strcspn(at, "\n");
    if (!str_after_prefix(at, "/*"))
        return at;
    at += 2;
    for (unsigned depth = 1; *at && depth > 0; at++) {
        if (str_after_prefix(at, "*/")) {
            depth--;
            at++;
        } else if (is_kotlin && str_after_prefix(at, "/*")) {
            depth++;
            at++;
        }
    }
    return at;
}

/* Returns the end of the literal that starts at `at`.  A Kotlin template can contain further
 * strings, and counts as a part of its string. */
static const char *string_end(const char *at, bool is_kotlin, unsigned depth)
{
    const char quote = *at;
    bool is_block = str_after_prefix(at, "\"\"\""), is_raw = is_block && is_kotlin;
    unsigned braces = 0;
    for (at += is_block ? 3 : 1; *at;) {
        if (braces > 0 && comment_end(at, true) != at) {
            at = comment_end(at, true);
        } else if (braces > 0 && strchr("\"'", *at) && depth < TEMPLATE_DEPTH_MAX) {
            at = string_end(at, true, depth + 1);
        } else if (braces > 0) {
            braces = braces + (*at == '{') - (*at == '}');
            at++;
        } else if (is_kotlin && quote == '"' && str_after_prefix(at, "${")) {
            braces = 1;
            at += 2;
        } else if (is_block ? str_after_prefix(at, "\"\"\"") != NULL
                            : *at == quote || *at == '\n') {
            return at + (is_raw ? strspn(at, "\"") : is_block ? 3 : 1);
        } else {
            at += *at == '\\' && at[1] && !is_raw ? 2 : 1;
        }
    }
    return at;
}

static void blank_out(char *text, size_t bytes)
{
    for (size_t i = 0; i < bytes; i++)
        text[i] = text[i] == '\n' ? '\n' : ' ';
}

/* Returns the length of the token at `offset`, or of the text that it has blanked there. */
static size_t token_scan(struct source_file *file, size_t offset)
{
    const char *at = file->text + offset;
    size_t bytes = (size_t)(comment_end(at, file->is_kotlin) - at);
    if (str_after_prefix(at, "import ")) {
        for (bytes = 7; is_name_byte(at[bytes]) || (at[bytes] && strchr(" .*", at[bytes]));)
            bytes++;
    }
    if (bytes > 0) {
        blank_out(file->text + offset, bytes);
        blank_out(file->code + offset, bytes);
    } else if (strchr("\"'", *at)) {
        bytes = (size_t)(string_end(at, file->is_kotlin, 0) - at);
        blank_out(file->code + offset, bytes);
    } else if (*at == '`') {
        bytes = strcspn(at + 1, "`\n") + 1;
        bytes += at[bytes] == '`';
    } else {
        while (is_name_byte(at[bytes]))
            bytes++;
    }
    return bytes > 0 ? bytes : str_after_prefix(at, "->") || str_after_prefix(at, "::") ? 2 : 1;
}

static struct code_token *token_add(struct source_file *file, const char *at)
{
    file->tokens = array_extend(file->tokens, file->end, sizeof *file->tokens);
    file->tokens[file->end] = (struct code_token){.start = at, .match = file->end};
    return &file->tokens[file->end++];
}

static void profile_add(struct source_file *file, uint32_t open)
{
    struct profile_range *range = &file->profiles[file->profile_count];
    struct text condition = TEXT_CLEARED(range->condition);
    uint32_t end = token_next(file, open);
    bool in_string = false;
    range->from = token_at(file, open)->start;
    for (const char *at = range->from; at < token_at(file, end - 1)->start; at++) {
        char byte = file->text[at - file->code];
        in_string ^= byte == '"';
        if (byte == ',' || (in_string && byte != '"'))
            text_add_char(&condition, byte);
    }
    /* A Kotlin function without a block ends at the next one. */
    for (unsigned functions = 0; end < file->end && !token_is(file, end, "{ } ;") &&
                                 (functions += token_is(file, end, "fun")) < 2;)
        end = token_next(file, end);
    range->to = token_at(file, token_is(file, end, "{") ? token_at(file, end)->match : end)->start;
    /* The value of a constant is unknown, so a condition that consists only of constants is
     * assumed to be true. */
    file->profile_count += range->condition[strspn(range->condition, ",")] != 0;
}

const char *source_profile_at(const struct source_file *file, const char *at)
{
    for (uint32_t i = file->profile_count; i-- > 0;)
        if (file->profiles[i].from <= at && at < file->profiles[i].to)
            return file->profiles[i].condition;
    return "";
}

bool source_open(struct source_file *file, const char *path)
{
    const char *extension = strrchr(path, '.');
    *file = (struct source_file){.path = path,
                                 .text = project_read(path),
                                 .is_kotlin = extension && strcmp(extension, ".kt") == 0};
    if (!file->text)
        return false;
    file->code = xstrdup(file->text);
    token_add(file, file->code);
    uint32_t line = 1, open = 0;
    for (size_t offset = 0; file->code[offset];) {
        size_t bytes = token_scan(file, offset);
        const char *at = file->code + offset;
        if (!ascii_is_space(*at)) {
            struct code_token *token = token_add(file, at);
            if (open && strchr(")]}", *at)) {
                token->match = open;
                file->tokens[open].match = file->end - 1;
                open = file->tokens[open].parent;
            }
            token->bytes = (uint32_t)bytes;
            token->line = line;
            token->parent = open;
            open = strchr("([{", *at) ? file->end - 1 : open;
        }
        for (; bytes > 0; bytes--)
            line += file->code[offset++] == '\n';
    }
    token_add(file, file->code + strlen(file->code));
    file->end--;
    for (; open; open = file->tokens[open].parent)
        file->tokens[open].match = file->end;
    for (uint32_t i = 1, tries = 0; i < file->end && tries < SOURCE_PROFILES_MAX; i++)
        if (*file->tokens[i].start == '@' && token_is(file, i + 1, "Profile") &&
            token_is(file, i + 2, "(")) {
            profile_add(file, i + 2);
            tries++;
        }
    return true;
}

void source_close(struct source_file *file)
{
    free(file->text);
    free(file->code);
    free(file->tokens);
}

char *source_code_read(const char *path)
{
    struct source_file file;
    char *code = source_open(&file, path) ? xstrdup(file.code) : NULL;
    source_close(&file);
    return code;
}

const struct code_token *token_at(const struct source_file *file, uint32_t index)
{
    return &file->tokens[index < file->end ? index : file->end];
}

bool token_is(const struct source_file *file, uint32_t index, const char *words)
{
    const struct code_token *token = token_at(file, index);
    while (*words) {
        size_t bytes = strcspn(words, " "), compared_bytes = bytes - (words[bytes - 1] == '*');
        if ((compared_bytes < bytes ? token->bytes >= compared_bytes : token->bytes == bytes) &&
            memcmp(token->start, words, compared_bytes) == 0)
            return true;
        words += bytes + (words[bytes] != 0);
    }
    return false;
}

bool token_is_name(const struct source_file *file, uint32_t index)
{
    const struct code_token *token = token_at(file, index);
    return token->bytes > 0 && (is_name_byte(*token->start) || *token->start == '`');
}

uint32_t token_find(const struct source_file *file, uint32_t from, uint32_t to, const char *words)
{
    for (; from < to && from < file->end; from++)
        if (token_is(file, from, words))
            return from;
    return 0;
}

uint32_t token_next(const struct source_file *file, uint32_t index)
{
    uint32_t match = token_at(file, index)->match;
    return (match > index ? match : index) + 1;
}

uint64_t token_hash(const struct source_file *file, uint32_t index)
{
    const struct code_token *token = token_at(file, index);
    return hash_add_bytes(HASH_START, token->start, token->bytes) | 1;
}
