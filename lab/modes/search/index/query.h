/* Reads a question into the forms in which the ranking compares it with the documents. */
#ifndef LAB_MODES_SEARCH_INDEX_QUERY_H
#define LAB_MODES_SEARCH_INDEX_QUERY_H

#include "lab/app/model/field.h"
#include "lab/modes/search/index/meanings.h"
#include "lab/modes/search/index/tokens.h"
#include "sim/engine/language.h"

#define QUERY_BYTES (2 * FIELD_BYTES) /* The rest of a longer question is ignored. */

/* It points into itself, so it cannot be copied. */
struct ranking_query {
    char source[QUERY_BYTES]; /* The question, with its ambiguous words resolved. */
    struct cue_text text;
    struct meanings meanings;
    struct token_set terms;  /* The meanings, and the tokens of the words that have one. */
    uint64_t untaught_words; /* One bit for each word that names a subject which no lesson has. */
    enum language language;  /* A question with any Hangul is Korean. */
    bool is_untaught, asks_definition;
};

void query_read(struct ranking_query *query, const struct thesaurus *thesaurus, const char *typed);

#endif
