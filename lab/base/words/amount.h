/* Reads numbers as people type them: 40,000, 40k, 3만9천, 0.2s, 1분 30초 or 8 GiB. */
#ifndef LAB_BASE_WORDS_AMOUNT_H
#define LAB_BASE_WORDS_AMOUNT_H

#include "sim/engine/value.h"

__extension__ typedef __int128 amount_wide;

struct amount_unit {
    const char *text;
    enum unit kept;
    int64_t scale; /* In nanoseconds, bytes or thousandths of a percent. */
};

/* Returns the unit with exactly this spelling, or NULL. */
const struct amount_unit *amount_find_unit(const char *text);
/* Returns the unit of this kind that the text starts with, or NULL. */
const struct amount_unit *amount_match_unit(const char *at, enum unit kind);
/* Returns whether the text starts with a number such as 0,5, whose comma separates no thousands.
 * The functions below refuse it. */
bool amount_has_misplaced_comma(const char *text);
/* Returns the word's length if the text starts with that whole word in any case, or else 0. */
size_t amount_match_word(const char *at, const char *word);

/* Both functions return the value in thousandths, and advance `*at` past the parsed text. The
 * first stops at a unit of the given `kind`, so that 5m is five minutes in a duration but five
 * million in a count. */
bool amount_read_number(const char **at, enum unit kind, amount_wide *number);
/* A number without a unit has the `implied` one, which is NULL for a count. */
bool amount_read_with_units(const char **at, const struct amount_unit *implied, amount_wide *sum);

#endif
