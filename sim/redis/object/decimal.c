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
#define DECIMAL_SCALE             100000000000000000u /* 10^DECIMALS */

/* --- Big integers ----------------------------------------------------------------------------- */

#define LIMBS 1100u

struct bigint {
    uint32_t count; /* The number of limbs. The highest limb is not 0. */
    uint32_t limbs[LIMBS];
};

static void bigint_multiply(struct bigint *bigint, uint32_t factor, uint32_t addend)
{
    uint64_t carry = addend;
    for (uint32_t i = 0; i < bigint->count; i++) {
        carry += (uint64_t)bigint->limbs[i] * factor;
        bigint->limbs[i] = (uint32_t)carry;
        carry >>= 32;
    }
    if (carry != 0)
        bigint->limbs[bigint->count++] = (uint32_t)carry;
}

/* Returns the remainder. */
static uint32_t bigint_divide(struct bigint *bigint, uint32_t divisor)
{
    uint64_t remainder = 0;
    for (uint32_t i = bigint->count; i-- > 0;) {
        remainder = remainder << 32 | bigint->limbs[i];
        bigint->limbs[i] = (uint32_t)(remainder / divisor);
        remainder %= divisor;
    }
    while (bigint->count > 0 && bigint->limbs[bigint->count - 1] == 0)
        bigint->count--;
    return (uint32_t)remainder;
}

/* Multiplies by 2^(32 * limbs). */
static void bigint_shift(struct bigint *bigint, uint32_t limbs)
{
    memmove(bigint->limbs + limbs, bigint->limbs, bigint->count * sizeof *bigint->limbs);
    memset(bigint->limbs, 0, limbs * sizeof *bigint->limbs);
    bigint->count += limbs;
}

/* --- Rounding --------------------------------------------------------------------------------- */

/* Rounds away the lowest `dropped_bits` bits. */
static wide round_off_bits(wide number, unsigned dropped_bits)
{
    if (dropped_bits == 0)
        return number;
    if (dropped_bits > 127)
        return 0;
    wide half = (wide)1 << (dropped_bits - 1), remainder = number & (half | (half - 1));
    number >>= dropped_bits;
    return number + (remainder > half || (remainder == half && (number & 1) != 0));
}

static unsigned bit_length(wide number)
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
    unsigned bits = bit_length(number);
    if (bits > 64) {
        number = round_off_bits(number, bits - 64);
        exponent += (int32_t)bits - 64;
    }
    for (; bit_length(number) > 64; exponent++)
        number >>= 1; /* Rounding has carried to 2^64. */
    unsigned shift = 64 - bit_length(number);
    return (struct decimal){.mantissa = (uint64_t)number << shift,
                            .exponent = exponent - (int32_t)shift,
                            .negative = negative,
                            .infinite = exponent - (int32_t)shift + 64 > DECIMAL_EXPONENT_MAX};
}

/* Does the same for a big integer. `sticky` is true if nonzero bits lie below its lowest bit. */
static struct decimal decimal_of_bigint(const struct bigint *bigint, int32_t exponent, bool sticky,
                                        bool negative)
{
    wide number = 0;
    uint32_t top_limbs = bigint->count < 3 ? bigint->count : 3;
    for (uint32_t i = 1; i <= top_limbs; i++)
        number = number << 32 | bigint->limbs[bigint->count - i];
    for (uint32_t i = 0; i < bigint->count - top_limbs; i++)
        sticky = sticky || bigint->limbs[i] != 0;
    return decimal_of(number << 1 | sticky,
                      exponent + (int32_t)(bigint->count - top_limbs) * 32 - 1, negative);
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
static struct decimal scale_by_power_of_ten(struct bigint *bigint, int32_t power, bool negative)
{
    uint32_t limbs = 0;
    bool sticky = false;
    for (; power > 0; power--)
        bigint_multiply(bigint, 10, 0);
    if (power < 0) { /* Shift far enough that more than 64 bits remain (10^9 < 2^30). */
        limbs = (uint32_t)-power * 10 / 3 / 32 + 4;
        limbs = limbs > bigint->count ? limbs - bigint->count + 1 : 0;
        limbs = limbs < 4 ? 4 : limbs;
        bigint_shift(bigint, limbs);
    }
    for (; power <= -9; power += 9)
        sticky = bigint_divide(bigint, BILLION) != 0 || sticky;
    for (; power < 0; power++)
        sticky = bigint_divide(bigint, 10) != 0 || sticky;
    return decimal_of_bigint(bigint, -(int32_t)limbs * 32, sticky, negative);
}

static bool is_infinity(struct string input)
{
    return string_is(input, "inf") || string_is(input, "infinity");
}

bool decimal_parse(struct string input, struct decimal *number)
{
    struct bigint bigint = {.count = 0};
    int32_t digits = 0, power = 0, exponent = 0;
    const char *c = input.at, *end = input.at + input.bytes;
    bool negative = c < end && *c == '-', has_point = false, has_digits = false;
    c += c < end && (*c == '-' || *c == '+');
    *number = (struct decimal){.negative = negative, .infinite = true};
    if (input.bytes >= DECIMAL_BYTES)
        return false;
    if (is_infinity((struct string){c, (uint32_t)(end - c)}))
        return true;
    for (; c < end && ((*c >= '0' && *c <= '9') || (*c == '.' && !has_point)); c++) {
        if (*c == '.') {
            has_point = true;
            continue;
        }
        has_digits = true;
        power -= has_point;
        digits += digits > 0 || *c != '0';
        bigint_multiply(&bigint, 10, (uint32_t)(*c - '0'));
    }
    if (!has_digits ||
        (c < end && ((*c != 'e' && *c != 'E') || !exponent_read(c + 1, end, &exponent))))
        return false;
    power += exponent;
    *number = (struct decimal){.negative = negative};
    if (digits == 0)
        return true;
    if (digits + power > DECIMAL_DIGITS_MAX || digits + power < -DECIMAL_LEADING_ZEROS_MAX)
        return false;
    *number = scale_by_power_of_ten(&bigint, power, negative);
    return !number->infinite;
}

/* --- Addition --------------------------------------------------------------------------------- */

struct decimal decimal_sum(struct decimal left, struct decimal right)
{
    if (left.infinite || right.infinite || right.mantissa == 0)
        return left.infinite || !right.infinite ? left : right;
    if (left.mantissa == 0)
        return right;
    if (left.exponent < right.exponent) {
        struct decimal swapped = left;
        left = right;
        right = swapped;
    }
    uint32_t exponent_gap = (uint32_t)(left.exponent - right.exponent);
    wide a = (wide)left.mantissa << 62, b = (wide)right.mantissa << 62;
    if (exponent_gap > 126) {
        b = 1;
    } else {
        bool sticky = (b & (((wide)1 << exponent_gap) - 1)) != 0;
        b = b >> exponent_gap | sticky;
    }
    if (left.negative == right.negative)
        return decimal_of(a + b, left.exponent - 62, left.negative);
    return a >= b ? decimal_of(a - b, left.exponent - 62, left.negative)
                  : decimal_of(b - a, left.exponent - 62, right.negative);
}

int decimal_compare(struct decimal a, struct decimal b)
{
    if (a.infinite || b.infinite) {
        int first = !a.infinite ? 0 : a.negative ? -1 : 1;
        int second = !b.infinite ? 0 : b.negative ? -1 : 1;
        return (first > second) - (first < second);
    }
    b.negative = !b.negative;
    struct decimal difference = decimal_sum(a, b);
    return difference.mantissa == 0 ? 0 : difference.negative ? -1 : 1;
}

/* --- Formatting ------------------------------------------------------------------------------- */

/* Writes the integer mantissa * 2^exponent. */
static void write_integer(struct text *text, uint64_t mantissa, uint32_t exponent)
{
    uint32_t groups[DECIMAL_EXPONENT_MAX / 29 + 1], count = 0;
    struct bigint bigint = {.count = 2, .limbs = {(uint32_t)mantissa, (uint32_t)(mantissa >> 32)}};
    bigint_multiply(&bigint, 1u << exponent % 32, 0);
    bigint_shift(&bigint, exponent / 32);
    while (bigint.count > 0)
        groups[count++] = bigint_divide(&bigint, BILLION);
    text_add_u64(text, groups[--count]);
    while (count > 0)
        text_add_padded(text, groups[--count], 9);
}

void decimal_write(struct text *text, struct decimal number)
{
    wide units = (wide)number.mantissa * DECIMAL_SCALE;
    if (number.exponent < 0)
        units = round_off_bits(units, (unsigned)-number.exponent);
    if (units == 0) {
        text_add_char(text, '0');
        return;
    }
    if (number.negative)
        text_add_char(text, '-');
    if (number.exponent >= 0) {
        write_integer(text, number.mantissa, (uint32_t)number.exponent);
        return;
    }
    uint64_t decimals = (uint64_t)(units % DECIMAL_SCALE);
    unsigned digits = DECIMALS;
    text_add_u64(text, (uint64_t)(units / DECIMAL_SCALE));
    if (decimals == 0)
        return;
    for (; decimals % 10 == 0; decimals /= 10)
        digits--;
    text_add_char(text, '.');
    text_add_padded(text, decimals, digits);
}
