/*
 * Emulates the x86-64 long double, which has a 64-bit mantissa and an exponent. See decimal.h.
 *
 * Each step is computed exactly and then rounded once, to nearest with ties to even. The results
 * therefore match strtold(3), addition, and printf("%.17Lf").
 */
#include "sim/redis/object/decimal.h"

#include <string.h>

__extension__ typedef unsigned __int128 wide;

#define DECIMAL_EXPONENT_MAX      16384 /* Finite numbers are below 2^16384. */
#define DECIMAL_DIGITS_MAX        4933  /* The maximum number of digits before the point. */
#define DECIMAL_LEADING_ZEROS_MAX 4950  /* The maximum number of leading zeros after the point. */
#define BILLION                   1000000000u
#define DECIMALS                  17u
#define UNIT                      100000000000000000u /* 10^DECIMALS */

/* --- Big integers ----------------------------------------------------------------------------- */

#define LIMBS 1100u

struct large {
    uint32_t count; /* The number of limbs. The highest limb is not 0. */
    uint32_t limbs[LIMBS];
};

static void large_multiply(struct large *large, uint32_t by, uint32_t addend)
{
    uint64_t carry = addend;
    for (uint32_t i = 0; i < large->count; i++) {
        carry += (uint64_t)large->limbs[i] * by;
        large->limbs[i] = (uint32_t)carry;
        carry >>= 32;
    }
    if (carry != 0)
        large->limbs[large->count++] = (uint32_t)carry;
}

/* Returns the remainder. */
static uint32_t large_divide(struct large *large, uint32_t by)
{
    uint64_t rest = 0;
    for (uint32_t i = large->count; i-- > 0;) {
        rest = rest << 32 | large->limbs[i];
        large->limbs[i] = (uint32_t)(rest / by);
        rest %= by;
    }
    while (large->count > 0 && large->limbs[large->count - 1] == 0)
        large->count--;
    return (uint32_t)rest;
}

/* Multiplies by 2^(32 * limbs). */
static void large_shift(struct large *large, uint32_t limbs)
{
    memmove(large->limbs + limbs, large->limbs, large->count * sizeof *large->limbs);
    memset(large->limbs, 0, limbs * sizeof *large->limbs);
    large->count += limbs;
}

/* --- Rounding --------------------------------------------------------------------------------- */

/* Rounds away the lowest `dropped_bits` bits. */
static wide rounded(wide number, unsigned cut)
{
    if (cut == 0)
        return number;
    if (cut > 127)
        return 0;
    wide half = (wide)1 << (cut - 1), rest = number & (half | (half - 1));
    number >>= cut;
    return number + (rest > half || (rest == half && (number & 1) != 0));
}

static unsigned bits_of(wide number)
{
    uint64_t high = (uint64_t)(number >> 64), low = (uint64_t)number;
    return high != 0 ? 128u - (unsigned)__builtin_clzll(high)
                     : 64u - (unsigned)__builtin_clzll(low);
}

/* Converts number * 2^exponent. The lowest of 126 bits may be a sticky bit for everything below
 * it. */
static struct decimal decimal_of(wide number, int32_t exponent, bool negative)
{
    if (number == 0)
        return (struct decimal){.negative = negative};
    unsigned bits = bits_of(number);
    if (bits > 64) {
        number = rounded(number, bits - 64);
        exponent += (int32_t)bits - 64;
    }
    for (; bits_of(number) > 64; exponent++)
        number >>= 1; /* Rounding has carried to 2^64. */
    unsigned up = 64 - bits_of(number);
    return (struct decimal){.mantissa = (uint64_t)number << up,
                            .exponent = exponent - (int32_t)up,
                            .negative = negative,
                            .infinite = exponent - (int32_t)up + 64 > DECIMAL_EXPONENT_MAX};
}

/* Does the same for a big integer. `sticky` is true if nonzero bits lie below its lowest bit. */
static struct decimal decimal_of_large(const struct large *large, int32_t exponent, bool rest,
                                       bool negative)
{
    wide number = 0;
    uint32_t taken = large->count < 3 ? large->count : 3;
    for (uint32_t i = 1; i <= taken; i++)
        number = number << 32 | large->limbs[large->count - i];
    for (uint32_t i = 0; i < large->count - taken; i++)
        rest = rest || large->limbs[i] != 0;
    return decimal_of(number << 1 | rest, exponent + (int32_t)(large->count - taken) * 32 - 1,
                      negative);
}

/* --- Parsing ---------------------------------------------------------------------------------- */

/* Parses the exponent after an "e". Returns false unless it consists of an optional sign and
 * digits. */
static bool exponent_read(const char *c, const char *end, int32_t *exponent)
{
    bool negative = c < end && *c == '-';
    c += c < end && (*c == '-' || *c == '+');
    if (c == end)
        return false;
    for (*exponent = 0; c < end; c++) {
        if (*c < '0' || *c > '9')
            return false;
        if (*exponent < 100000)
            *exponent = *exponent * 10 + (*c - '0');
    }
    *exponent = negative ? -*exponent : *exponent;
    return true;
}

/* Returns *bigint * 10^power. */
static struct decimal scaled(struct large *large, int32_t ten, bool negative)
{
    uint32_t limbs = 0;
    bool rest = false;
    for (; ten > 0; ten--)
        large_multiply(large, 10, 0);
    if (ten < 0) { /* Shift far enough that more than 64 bits remain (10^9 < 2^30). */
        limbs = (uint32_t)-ten * 10 / 3 / 32 + 4;
        limbs = limbs > large->count ? limbs - large->count + 1 : 0;
        limbs = limbs < 4 ? 4 : limbs;
        large_shift(large, limbs);
    }
    for (; ten <= -9; ten += 9)
        rest = large_divide(large, BILLION) != 0 || rest;
    for (; ten < 0; ten++)
        rest = large_divide(large, 10) != 0 || rest;
    return decimal_of_large(large, -(int32_t)limbs * 32, rest, negative);
}

static bool is_infinity(struct string word)
{
    return string_is(word, "inf") || string_is(word, "infinity");
}

bool decimal_read(struct string word, struct decimal *number)
{
    struct large large = {.count = 0};
    int32_t digits = 0, ten = 0, exponent = 0;
    const char *c = word.at, *end = word.at + word.bytes;
    bool negative = c < end && *c == '-', point = false, any = false;
    c += c < end && (*c == '-' || *c == '+');
    *number = (struct decimal){.negative = negative, .infinite = true};
    if (word.bytes >= DECIMAL_BYTES)
        return false;
    if (is_infinity((struct string){c, (uint32_t)(end - c)}))
        return true;
    for (; c < end && ((*c >= '0' && *c <= '9') || (*c == '.' && !point)); c++) {
        if (*c == '.') {
            point = true;
            continue;
        }
        any = true;
        ten -= point;
        digits += digits > 0 || *c != '0';
        large_multiply(&large, 10, (uint32_t)(*c - '0'));
    }
    if (!any || (c < end && ((*c != 'e' && *c != 'E') || !exponent_read(c + 1, end, &exponent))))
        return false;
    ten += exponent;
    *number = (struct decimal){.negative = negative};
    if (digits == 0)
        return true;
    if (digits + ten > DECIMAL_DIGITS_MAX || digits + ten < -DECIMAL_LEADING_ZEROS_MAX)
        return false;
    *number = scaled(&large, ten, negative);
    return !number->infinite;
}

/* --- Addition --------------------------------------------------------------------------------- */

struct decimal decimal_sum(struct decimal one, struct decimal other)
{
    if (one.infinite || other.infinite || other.mantissa == 0)
        return one.infinite || !other.infinite ? one : other;
    if (one.mantissa == 0)
        return other;
    if (one.exponent < other.exponent) {
        struct decimal swapped = one;
        one = other;
        other = swapped;
    }
    uint32_t exponent_gap = (uint32_t)(one.exponent - other.exponent);
    wide a = (wide)one.mantissa << 62, b = (wide)other.mantissa << 62;
    if (exponent_gap > 126) {
        b = 1;
    } else {
        bool rest = (b & (((wide)1 << exponent_gap) - 1)) != 0;
        b = b >> exponent_gap | rest;
    }
    if (one.negative == other.negative)
        return decimal_of(a + b, one.exponent - 62, one.negative);
    return a >= b ? decimal_of(a - b, one.exponent - 62, one.negative)
                  : decimal_of(b - a, one.exponent - 62, other.negative);
}

int decimal_compare(struct decimal one, struct decimal other)
{
    if (one.infinite || other.infinite) {
        int first = !one.infinite ? 0 : one.negative ? -1 : 1;
        int second = !other.infinite ? 0 : other.negative ? -1 : 1;
        return (first > second) - (first < second);
    }
    other.negative = !other.negative;
    struct decimal difference = decimal_sum(one, other);
    return difference.mantissa == 0 ? 0 : difference.negative ? -1 : 1;
}

/* --- Formatting ------------------------------------------------------------------------------- */

/* Writes the integer mantissa * 2^exponent. */
static void whole_write(struct text *text, uint64_t mantissa, uint32_t exponent)
{
    uint32_t groups[DECIMAL_EXPONENT_MAX / 29 + 1], count = 0;
    struct large large = {.count = 2, .limbs = {(uint32_t)mantissa, (uint32_t)(mantissa >> 32)}};
    large_multiply(&large, 1u << exponent % 32, 0);
    large_shift(&large, exponent / 32);
    while (large.count > 0)
        groups[count++] = large_divide(&large, BILLION);
    text_add_u64(text, groups[--count]);
    while (count > 0)
        text_add_padded(text, groups[--count], 9);
}

void decimal_write(struct text *text, struct decimal number)
{
    wide units = (wide)number.mantissa * UNIT;
    if (number.exponent < 0)
        units = rounded(units, (unsigned)-number.exponent);
    if (units == 0) {
        text_add_char(text, '0');
        return;
    }
    if (number.negative)
        text_add_char(text, '-');
    if (number.exponent >= 0) {
        whole_write(text, number.mantissa, (uint32_t)number.exponent);
        return;
    }
    uint64_t decimals = (uint64_t)(units % UNIT);
    unsigned digits = DECIMALS;
    text_add_u64(text, (uint64_t)(units / UNIT));
    if (decimals == 0)
        return;
    for (; decimals % 10 == 0; decimals /= 10)
        digits--;
    text_add_char(text, '.');
    text_add_padded(text, decimals, digits);
}
