/*
 * Splits English and Korean text into the tokens that search compares.
 *
 * An English word gives its stem, a pair with the word before it, and its parts if it is in camel
 * case. Korean attaches particles and endings to its words, and often omits spaces, so a word gives
 * each pair of adjacent syllables.
 */
#ifndef LAB_MODES_SEARCH_INDEX_TOKENS_H
#define LAB_MODES_SEARCH_INDEX_TOKENS_H

#include <stddef.h>
#include <stdint.h>

#define TOKEN_SET_MAX    256
#define TOKEN_WORD_BYTES 64

struct token {
    uint32_t hash;
    float weight; /* It is below 1 for a token that says less than a whole word. */
};

struct token_set {
    struct token items[TOKEN_SET_MAX];
    unsigned count;
};

typedef void token_visitor(void *user, struct token token);

/* Skips stop words and {placeholders}. */
void tokens_visit(const char *text, size_t length, token_visitor *visit, void *user);
/* Collects the distinct tokens of a text. Those beyond TOKEN_SET_MAX are ignored. */
void tokens_collect(struct token_set *set, const char *text, size_t length);
bool tokens_contain(const struct token_set *set, uint32_t hash);

/* Returns the bytes of the English or Korean word that starts here, up to TOKEN_WORD_BYTES, or 0.
 */
size_t tokens_measure_word(const char *text, size_t length);
bool tokens_is_determiner(const char *word, size_t length);
/* Returns the length of the stem, which replaces the lowercase word. A stem need not be a word
 * itself: both "save" and "saving" become "sav". */
size_t tokens_stem(char *word, size_t length);

#endif
