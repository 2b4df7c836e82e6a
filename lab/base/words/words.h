/*
 * Names of steps, units and costs that several screens share.
 */
#ifndef LAB_BASE_WORDS_WORDS_H
#define LAB_BASE_WORDS_WORDS_H

#include "sim/engine/error.h"
#include "sim/engine/str.h"

extern const struct words WORDS_OF_STEP[]; /* by enum lesson_step */

/* Defines a phrase in both languages for one screen. */
#define OWN_WORD(id, en, ko) static const struct words WORD_##id[1] = {{{en, ko}}}

const char *word_in(enum language language, const struct words *word);

/* A lesson's unit beside a number: "orders" is a blank and the word, in Korean a counter: 건. */
const char *word_unit(enum language language, const char *unit);
/* The same beside this number: 1 order. */
const char *word_counted(enum language language, const char *unit, int64_t number);

/* "39,443 orders", in Korean with its counter: 39,443건. */
void word_amount(struct text *to, enum language language, int64_t number, const char *unit);

/* What a lesson's `price` names: disk, latency, machines, memory. */
const char *word_price(enum language language, const char *name);

/* Text that was pasted from a page or a chat has no-break spaces (U+00A0, U+202F) and wide ones
 * (U+3000).  Returns the size of the one at `at`, or 0. */
size_t pasted_space_bytes(const char *at);

/* The value of a hexadecimal digit, or -1 for any other character. */
int hex_digit(char c);

#endif
