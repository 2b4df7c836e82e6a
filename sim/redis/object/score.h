/*
 * Parses and formats sorted set scores: doubles, read as strtod reads them and written as %.17g
 * writes them.
 *
 * The conversions are exact and do not use the C library, so every build produces the same bytes.
 * Other modules hold a score as its bit pattern and use these functions to compare and add scores.
 */
#ifndef SIM_REDIS_OBJECT_SCORE_H
#define SIM_REDIS_OBJECT_SCORE_H

#include "sim/net/redis_string.h"

#define SCORE_BYTES    32u /* Buffer size for a formatted score, including the NUL. */
#define SCORE_MINUS_0  0x8000000000000000u
#define SCORE_INFINITE 0x7ff0000000000000u

/* Maps a score to an integer with the same ordering. Both -0 and 0 map to 0. */
static inline int64_t score_rank(uint64_t score)
{
    return score < SCORE_MINUS_0 ? (int64_t)score : -(int64_t)(score - SCORE_MINUS_0);
}

/* Parses a score (string2d). The whole input must be a number that a double can represent. */
bool score_parse(struct string input, uint64_t *score);
/* Parses a range bound, starting at byte `from`. An empty bound is 0, and a number that is too
 * large is infinite. */
bool score_parse_bound(struct string input, uint32_t from, uint64_t *score);
/* Writes the score and a NUL, and returns the length of the text. */
uint32_t score_write(char out[SCORE_BYTES], uint64_t score);

/* Like score_write, but in listpack format, where integers up to 2^62 have no exponent. */
uint32_t score_write_packed(char out[SCORE_BYTES], uint64_t score);

bool score_is_number(uint64_t score); /* True for infinity, false for NaN. */
uint64_t score_sum(uint64_t a, uint64_t b);
uint64_t score_product(uint64_t a, uint64_t b);
uint64_t score_of(int64_t number);

#endif
