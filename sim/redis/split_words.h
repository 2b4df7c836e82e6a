/* Reads the words of redis.conf and of inline commands as sdssplitargs of Redis 7.0 does. */
#ifndef SIM_REDIS_SPLIT_WORDS_H
#define SIM_REDIS_SPLIT_WORDS_H

#include "sim/engine/text.h"

struct redis_word {
    enum { REDIS_WORD_VALID, REDIS_WORD_OPEN_QUOTE, REDIS_WORD_TEXT_AFTER_QUOTE } result;
    const char *quote; /* Its opening quote, or NULL. */
    const char *end;
};

/* Appends the word at `at` without its quotes and escapes, so the text may get any byte. A quote
 * may open in the middle of a word, and the closing quote ends the word. */
struct redis_word redis_word_read(struct text *to, const char *at, const char *end);

#endif
