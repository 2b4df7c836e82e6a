/* Splits Java and Kotlin into words and punctuation.  Comments and strings yield no tokens. */
#ifndef LAB_TOOLS_IMPORT_PROJECT_SOURCE_TOKENS_H
#define LAB_TOOLS_IMPORT_PROJECT_SOURCE_TOKENS_H

#include "lab/tools/import/common/project.h"

struct code_token {
    const char *start;
    uint32_t bytes, line;
    uint32_t parent; /* The bracket that encloses it, or 0. */
    /* For a bracket, the index of the matching bracket. For any other token, its own index. */
    uint32_t match;
};

#define SOURCE_PROFILES_MAX 32

/* The class or method that a @Profile annotates, as a range of the file's `code`. */
struct profile_range {
    const char *from, *to;
    char condition[96]; /* "!test", or "dev,local" for a list. */
};

/* Both texts keep the file's offsets and line numbers, because removed text is replaced by
 * spaces. */
struct source_file {
    const char *path;
    char *text;                /* Without comments and imports. */
    char *code;                /* Also without strings. */
    struct code_token *tokens; /* Valid from 1 to `end` - 1. The tokens at 0 and `end` are empty. */
    uint32_t end;
    bool is_kotlin;
    struct profile_range profiles[SOURCE_PROFILES_MAX];
    uint32_t profile_count;
};

/* Returns false if the file cannot be read.  The path must outlive the result. */
bool source_open(struct source_file *file, const char *path);
void source_close(struct source_file *file);
/* Returns only the `code` of a file, which the caller frees, or NULL. */
char *source_code_read(const char *path);

/* Returns the condition of the innermost @Profile around this position in `code`, or "". */
const char *source_profile_at(const struct source_file *file, const char *at);

/* An index outside the file gives an empty token. */
const struct code_token *token_at(const struct source_file *file, uint32_t index);
/* Returns true if the token is one of the words "a b c". A word that ends with * is a prefix. */
bool token_is(const struct source_file *file, uint32_t index, const char *words);
bool token_is_name(const struct source_file *file, uint32_t index);
/* Returns the first token from `from` to `to` - 1, at any depth, that is one of the words, or 0. */
uint32_t token_find(const struct source_file *file, uint32_t from, uint32_t to, const char *words);
/* Returns the next token at the same depth. */
uint32_t token_next(const struct source_file *file, uint32_t index);
/* Equal names have equal hashes, which are never 0. */
uint64_t token_hash(const struct source_file *file, uint32_t index);

#endif
