/* Converts sorted set scores between text and doubles exactly. See score.h. */
#include "sim/redis/object/score.h"

#include <string.h>

#include "sim/redis/maths/elementary.h"

#define LIMB_BASE     1000000000u /* A limb holds nine decimal digits. */
#define LIMB_DIGITS   9
#define INTEGER_LIMBS 36u /* Limbs before the decimal point. The largest double has 309 digits. */
/* Limbs after the decimal point. The smallest double has 1,074 digits, and a shift needs 62
 * more. */
#define FRACTION_LIMBS 132u
#define LIMBS          (INTEGER_LIMBS + FRACTION_LIMBS)
#define SHIFT          29u /* Bits per shift, so that a limb and its carry fit in 64 bits. */

#define FRACTION_BITS      52u
#define LOWEST_BIT         (-1074) /* Exponent of the lowest bit of the smallest doubles. */
#define EXACT_INTEGER_MAX  (1ull << 53)
#define PACKED_INTEGER_MAX (1ull << 62) /* double2ll */
#define LEADING_DIGITS_MAX 19
#define DIGITS_WRITTEN     17
#define SCORE_EXPONENT_MAX 1000000000 /* A larger exponent gives the same result. */

/* --- Exact decimal numbers -------------------------------------------------------------------- */

struct decimal {
    uint32_t limbs[LIMBS]; /* The decimal point comes before limbs[INTEGER_LIMBS]. */
    uint32_t first, end;   /* Limbs outside this range are 0. */
    bool sticky;           /* Nonzero digits were dropped after the last limb. */
};

static void trim(struct decimal *decimal)
{
    while (decimal->first < decimal->end && decimal->limbs[decimal->first] == 0)
        decimal->first++;
    while (decimal->end > decimal->first && decimal->limbs[decimal->end - 1] == 0)
        decimal->end--;
}

/* Multiplies by 2^bits. There must be a free limb in front. */
static void multiply(struct decimal *decimal, unsigned bits)
{
    uint64_t carry = 0;
    for (uint32_t i = decimal->end; i-- > decimal->first;) {
        carry += (uint64_t)decimal->limbs[i] << bits;
        decimal->limbs[i] = (uint32_t)(carry % LIMB_BASE);
        carry /= LIMB_BASE;
    }
    if (carry != 0)
        decimal->limbs[--decimal->first] = (uint32_t)carry;
    trim(decimal);
}

static void divide(struct decimal *decimal, unsigned bits)
{
    uint64_t remainder = 0;
    for (uint32_t i = decimal->first; i < decimal->end || remainder != 0; i++) {
        if (i == LIMBS) {
            decimal->sticky = true;
            break;
        }
        remainder = remainder * LIMB_BASE + decimal->limbs[i];
        decimal->limbs[i] = (uint32_t)(remainder >> bits);
        remainder &= (1ull << bits) - 1;
        if (i >= decimal->end)
            decimal->end = i + 1;
    }
    trim(decimal);
}

/* Gets the integer part. Returns false if it is too large to fit safely in 63 bits. */
static bool decimal_integer_part(const struct decimal *decimal, uint64_t *integer)
{
    const uint32_t *units = decimal->limbs + INTEGER_LIMBS - 1;
    if (decimal->first < INTEGER_LIMBS - 3 || units[-2] >= 9)
        return false;
    *integer = ((uint64_t)units[-2] * LIMB_BASE + units[-1]) * LIMB_BASE + units[0];
    return true;
}

/* --- Rounding to the nearest double ----------------------------------------------------------- */

/* Rounds mantissa * 2^exponent to a double, with ties to even. The mantissa's highest bit is
 * 2^62, and `sticky` means that nonzero lower bits were dropped. Returns false if the result
 * overflows or rounds to 0. */
static bool round_binary(uint64_t mantissa, int exponent, bool sticky, uint64_t *bits)
{
    int drop = 62 - (int)FRACTION_BITS;
    if (exponent + drop < LOWEST_BIT)
        drop = LOWEST_BIT - exponent;
    *bits = 0;
    if (drop > 63)
        return false;
    uint64_t rounded = mantissa >> drop, remainder = mantissa & ((1ull << drop) - 1);
    uint64_t half = 1ull << (drop - 1);
    rounded += remainder > half || (remainder == half && (sticky || (rounded & 1) != 0));
    if (exponent + drop - LOWEST_BIT > 2045)
        rounded = SCORE_INFINITE;
    else
        rounded += (uint64_t)(exponent + drop - LOWEST_BIT) << FRACTION_BITS;
    *bits = rounded < SCORE_INFINITE ? rounded : SCORE_INFINITE;
    return rounded != 0 && rounded < SCORE_INFINITE;
}

static bool round_decimal(struct decimal *decimal, uint64_t *bits)
{
    uint64_t integer;
    int exponent = 0;
    for (; !decimal_integer_part(decimal, &integer); exponent += (int)SHIFT)
        divide(decimal, SHIFT);
    while (integer < 1ull << 62) {
        unsigned spare_bits = integer == 0 ? SHIFT : (unsigned)__builtin_clzll(integer) - 1;
        spare_bits = spare_bits < SHIFT ? spare_bits : SHIFT;
        multiply(decimal, spare_bits);
        exponent -= (int)spare_bits;
        const uint32_t *units = decimal->limbs + INTEGER_LIMBS - 1;
        integer = ((uint64_t)units[-2] * LIMB_BASE + units[-1]) * LIMB_BASE + units[0];
    }
    return round_binary(integer, exponent, decimal->end > INTEGER_LIMBS || decimal->sticky, bits);
}

/* --- Parsing ---------------------------------------------------------------------------------- */

/* A run of digits in the input, which may contain a radix point. */
struct digits {
    const char *from, *end; /* Starts at the first nonzero digit. */
    uint64_t leading;       /* Value of the leading digits. */
    uint32_t count;         /* Number of digits, starting at the first nonzero one. */
    int64_t first_power;    /* Power of the base that the first nonzero digit represents. */
};

static unsigned digit_of(char character)
{
    if (character >= '0' && character <= '9')
        return (unsigned)(character - '0');
    character = (char)(character | 0x20);
    return character >= 'a' && character <= 'f' ? (unsigned)(character - 'a') + 10 : 255;
}

/* Reads a run of digits and advances *cursor past it. Returns false if there are no digits. */
static bool digits_read(const char **cursor, const char *end, unsigned base, uint32_t max_leading,
                        struct digits *digits)
{
    const char *c = *cursor;
    bool has_point = false, has_digits = false;
    *digits = (struct digits){.first_power = -1};
    for (; c < end && (digit_of(*c) < base || (*c == '.' && !has_point)); c++) {
        if (*c == '.') {
            has_point = true;
            continue;
        }
        has_digits = true;
        if (digits->count == 0 && *c == '0') {
            digits->first_power -= has_point;
            continue;
        }
        if (digits->count++ == 0)
            digits->from = c;
        if (digits->count <= max_leading)
            digits->leading = digits->leading * base + digit_of(*c);
        digits->first_power += !has_point;
    }
    digits->end = c;
    if (has_digits)
        *cursor = c;
    return has_digits;
}

/* Reads an exponent such as e-5 or p+3. Without digits, the letter is not part of the number. */
static int64_t read_exponent(const char **cursor, const char *end, char character)
{
    const char *c = *cursor;
    int64_t exponent = 0;
    if (c == end || (*c | 0x20) != character)
        return 0;
    c++;
    bool negative = c < end && *c == '-';
    c += c < end && (*c == '-' || *c == '+');
    if (c == end || *c < '0' || *c > '9')
        return 0;
    for (; c < end && *c >= '0' && *c <= '9'; c++)
        exponent = exponent < SCORE_EXPONENT_MAX ? exponent * 10 + (*c - '0') : exponent;
    *cursor = c;
    return negative ? -exponent : exponent;
}

/* Fast path: if both the digits and the power of ten are exact doubles, one multiplication or
 * division rounds correctly. */
static bool read_small(const struct digits *digits, uint64_t *bits)
{
    static const double powers[] = {1e0,  1e1,  1e2,  1e3,  1e4,  1e5,  1e6,  1e7,
                                    1e8,  1e9,  1e10, 1e11, 1e12, 1e13, 1e14, 1e15,
                                    1e16, 1e17, 1e18, 1e19, 1e20, 1e21, 1e22};
    int64_t power = digits->first_power - digits->count + 1;
    if (digits->count > LEADING_DIGITS_MAX || digits->leading > EXACT_INTEGER_MAX || power < -22 ||
        power > 22)
        return false;
    double number = (double)digits->leading;
    *bits = bits_of_double(power < 0 ? number / powers[-power] : number * powers[power]);
    return true;
}

static bool read_decimal(const struct digits *digits, uint64_t *bits)
{
    struct decimal decimal = {.first = LIMBS};
    int64_t power = digits->first_power;
    *bits = power > 0 ? SCORE_INFINITE : 0;
    if (power > 310 || power < -345)
        return false;
    for (const char *c = digits->from; c < digits->end; c++) {
        static const uint32_t tens[] = {1,      10,      100,      1000,     10000,
                                        100000, 1000000, 10000000, 100000000};
        if (*c == '.')
            continue;
        int64_t digit_index = power-- + (int64_t)FRACTION_LIMBS * LIMB_DIGITS;
        uint32_t limb = digit_index < 0 ? LIMBS : LIMBS - 1 - (uint32_t)(digit_index / LIMB_DIGITS);
        if (limb == LIMBS) {
            decimal.sticky = decimal.sticky || *c != '0';
            continue;
        }
        decimal.limbs[limb] += (uint32_t)(*c - '0') * tens[digit_index % LIMB_DIGITS];
        decimal.first = limb < decimal.first ? limb : decimal.first;
        decimal.end = limb + 1;
    }
    trim(&decimal);
    return round_decimal(&decimal, bits);
}

static bool read_hex(const struct digits *digits, int64_t exponent, uint64_t *bits)
{
    uint32_t leading = digits->count < 15 ? digits->count : 15;
    int64_t power = (digits->first_power - leading + 1) * 4 + exponent;
    bool sticky = false;
    uint32_t digit_count = 0;
    for (const char *c = digits->from; c < digits->end; c++)
        if (*c != '.' && digit_count++ >= leading)
            sticky = sticky || *c != '0';
    *bits = power > 0 ? SCORE_INFINITE : 0;
    if (power > 2000 || power < -2000)
        return false;
    int spare_bits = __builtin_clzll(digits->leading) - 1;
    return round_binary(digits->leading << spare_bits, (int)power - spare_bits, sticky, bits);
}

static bool has_name(const char *start, const char *end, const char *name)
{
    uint32_t bytes = (uint32_t)strlen(name);
    return (uint64_t)(end - start) >= bytes && string_is((struct string){start, bytes}, name);
}

/* Parses like strtod. Returns the end of the number, or `start` if there is no number. *fits is
 * false if the number overflows or underflows to 0. */
static const char *parse_double_prefix(const char *start, const char *end, uint64_t *bits,
                                       bool *fits)
{
    const char *c = start;
    struct digits digits;
    bool negative = c < end && *c == '-', hex = false;
    *fits = true;
    *bits = 0;
    c += c < end && (*c == '-' || *c == '+');
    uint64_t sign = negative ? SCORE_MINUS_0 : 0;
    if (has_name(c, end, "inf")) {
        *bits = sign | SCORE_INFINITE;
        return c + (has_name(c, end, "infinity") ? 8 : 3);
    }
    if (end - c > 2 && c[0] == '0' && (c[1] | 0x20) == 'x') {
        c += 2;
        hex = digits_read(&c, end, 16, 15, &digits);
        c -= hex ? 0 : 2;
    }
    if (!hex && !digits_read(&c, end, 10, LEADING_DIGITS_MAX, &digits))
        return start;
    int64_t exponent = read_exponent(&c, end, hex ? 'p' : 'e');
    if (digits.count != 0 && hex) {
        *fits = read_hex(&digits, exponent, bits);
    } else if (digits.count != 0) {
        digits.first_power += exponent;
        *fits = read_small(&digits, bits) || read_decimal(&digits, bits);
    }
    *bits |= sign;
    return c;
}

bool score_parse(struct string input, uint64_t *score)
{
    bool fits;
    const char *end = input.at + input.bytes;
    return input.bytes != 0 && parse_double_prefix(input.at, end, score, &fits) == end && fits;
}

bool score_parse_bound(struct string input, uint32_t from, uint64_t *score)
{
    bool fits;
    const char *start = input.at + from, *end = start + strlen(start);
    while (*start == ' ' || (*start >= '\t' && *start <= '\r'))
        start++;
    const char *number_end = parse_double_prefix(start, end, score, &fits);
    return number_end == end && (number_end != start || start == input.at + from);
}

/* --- Formatting ------------------------------------------------------------------------------- */

static uint32_t score_write_integer(char *out, uint64_t number)
{
    char digits[LEADING_DIGITS_MAX + 1];
    uint32_t count = 0, bytes = 0;
    do
        digits[count++] = (char)('0' + number % 10);
    while ((number /= 10) != 0);
    while (count > 0)
        out[bytes++] = digits[--count];
    return bytes;
}

/* Expands a nonzero double into all of its decimal digits. */
static void decimal_of(struct decimal *decimal, uint64_t bits)
{
    uint64_t fraction = bits & ((1ull << FRACTION_BITS) - 1), high = bits >> FRACTION_BITS;
    uint64_t mantissa = high == 0 ? fraction : fraction | 1ull << FRACTION_BITS;
    int exponent = LOWEST_BIT + (high == 0 ? 0 : (int)high - 1),
        trailing_zeros = __builtin_ctzll(mantissa);
    mantissa >>= trailing_zeros;
    exponent += trailing_zeros;
    *decimal = (struct decimal){.first = INTEGER_LIMBS - 2, .end = INTEGER_LIMBS};
    decimal->limbs[INTEGER_LIMBS - 2] = (uint32_t)(mantissa / LIMB_BASE);
    decimal->limbs[INTEGER_LIMBS - 1] = (uint32_t)(mantissa % LIMB_BASE);
    trim(decimal);
    for (int step; exponent > 0; exponent -= step)
        multiply(decimal, (unsigned)(step = exponent < (int)SHIFT ? exponent : (int)SHIFT));
    for (int step; exponent < 0; exponent += step)
        divide(decimal, (unsigned)(step = -exponent < (int)SHIFT ? -exponent : (int)SHIFT));
}

/* Returns the first 17 digits, rounded, as an integer. *power is the first digit's power of ten. */
static uint64_t round_to_digits(const struct decimal *decimal, int *power)
{
    uint64_t rounded = 0, remainder = 0, unit = 1;
    uint32_t limb = decimal->first, remaining = DIGITS_WRITTEN;
    int first_digits = 0;
    for (uint32_t top = decimal->limbs[limb]; top != 0; top /= 10)
        first_digits++;
    *power = (int)(INTEGER_LIMBS - 1 - limb) * LIMB_DIGITS + first_digits - 1;
    for (uint32_t digits = (uint32_t)first_digits; remaining != 0; digits = LIMB_DIGITS, limb++) {
        uint32_t taken = digits < remaining ? digits : remaining;
        uint64_t shift = 1;
        unit = 1;
        for (uint32_t i = 0; i < taken; i++)
            shift *= 10;
        for (uint32_t i = taken; i < digits; i++)
            unit *= 10;
        uint32_t value = limb < LIMBS ? decimal->limbs[limb] : 0;
        rounded = rounded * shift + value / unit;
        remainder = value % unit;
        remaining -= taken;
    }
    if (unit == 1) { /* The whole limb was used, so the next limb decides the rounding. */
        unit = LIMB_BASE;
        remainder = limb < LIMBS ? decimal->limbs[limb++] : 0;
    }
    bool sticky = decimal->end > limb;
    return rounded +
           (remainder * 2 > unit || (remainder * 2 == unit && (sticky || (rounded & 1) != 0)));
}

/* Lays out the digits as %g does: with an exponent for very large or small numbers, and without
 * trailing zeros. */
static uint32_t format_g_digits(char *out, const char *digits, uint32_t count, int power)
{
    uint32_t used = 0;
    bool small = power < -4, large = power >= DIGITS_WRITTEN;
    int point_index = small || large ? 0 : power; /* The decimal point follows this digit. */
    if (point_index < 0) {
        out[used++] = '0';
        out[used++] = '.';
        for (int i = point_index + 1; i < 0; i++)
            out[used++] = '0';
    }
    for (int i = 0; i < (int)count || i <= point_index; i++) {
        if (i == point_index + 1 && point_index >= 0)
            out[used++] = '.';
        out[used++] = (char)(i < (int)count ? digits[i] : '0');
    }
    if (!small && !large)
        return used;
    out[used++] = 'e';
    out[used++] = small ? '-' : '+';
    uint32_t magnitude = (uint32_t)(small ? -power : power);
    if (magnitude < 10)
        out[used++] = '0';
    return used + score_write_integer(out + used, magnitude);
}

uint32_t score_write(char out[SCORE_BYTES], uint64_t score)
{
    uint32_t used = 0;
    uint64_t magnitude = score & ~SCORE_MINUS_0;
    double number = double_of_bits(magnitude);
    if (score != magnitude)
        out[used++] = '-';
    if (magnitude >= SCORE_INFINITE) {
        memcpy(out + used, magnitude == SCORE_INFINITE ? "inf" : "nan", 3);
        used += 3;
    } else if (number < (double)EXACT_INTEGER_MAX && (double)(uint64_t)number == number) {
        used += score_write_integer(out + used, (uint64_t)number);
    } else {
        char digits[LEADING_DIGITS_MAX + 1];
        struct decimal decimal;
        int power;
        decimal_of(&decimal, magnitude);
        uint32_t count = score_write_integer(digits, round_to_digits(&decimal, &power));
        power += count > DIGITS_WRITTEN; /* Rounding added a digit, as when 99.9 becomes 100. */
        while (count > 1 && digits[count - 1] == '0')
            count--;
        used += format_g_digits(out + used, digits, count, power);
    }
    out[used] = '\0';
    return used;
}

uint32_t score_write_packed(char out[SCORE_BYTES], uint64_t score)
{
    double number = double_of_bits(score & ~SCORE_MINUS_0);
    if (number > (double)PACKED_INTEGER_MAX || (double)(uint64_t)number != number)
        return score_write(out, score);
    uint32_t sign = score >= SCORE_MINUS_0;
    out[0] = '-';
    uint32_t used = sign + score_write_integer(out + sign, (uint64_t)number);
    out[used] = '\0';
    return used;
}

/* --- Arithmetic ------------------------------------------------------------------------------- */

bool score_is_number(uint64_t score)
{
    return (score & ~SCORE_MINUS_0) <= SCORE_INFINITE;
}

uint64_t score_sum(uint64_t a, uint64_t b)
{
    return bits_of_double(double_of_bits(a) + double_of_bits(b));
}

uint64_t score_product(uint64_t a, uint64_t b)
{
    return bits_of_double(double_of_bits(a) * double_of_bits(b));
}

uint64_t score_of(int64_t number)
{
    return bits_of_double((double)number);
}
