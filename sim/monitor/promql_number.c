/* Parses PromQL numbers and durations exactly, without the C library's locale-dependent parsers. */
#include "sim/monitor/promql_ast.h"

/* Up to 15 digits are exact as a double, and so are the powers of ten up to 22: one multiplication
 * or division then rounds once, which is the nearest double. */
enum { DIGITS_MAX = 15, POWER_MAX = 22 };

static double power_of_ten(unsigned exponent)
{
    double power = 1;
    while (exponent-- > 0)
        power *= 10;
    return power;
}

/* Parses an exponent such as e9 or e-3. Returns false if the text ends before its digits. */
static bool parse_exponent(const char **cursor, const char *end, int *exponent)
{
    const char *at = *cursor + 1;
    bool negative = at < end && *at == '-';
    if (at < end && (*at == '-' || *at == '+'))
        at++;
    if (at == end)
        return false;
    int magnitude = 0;
    for (; at < end && *at >= '0' && *at <= '9'; at++)
        if (magnitude < 1000)
            magnitude = magnitude * 10 + (*at - '0');
    *exponent += negative ? -magnitude : magnitude;
    *cursor = at;
    return true;
}

bool promql_parse_number(const char *source, size_t bytes, double *number)
{
    const char *end = source + bytes;
    int64_t digits = 0;
    int exponent = 0, significant_digits = 0, digit_count = 0;
    bool seen_point = false;
    for (; source < end && ((*source >= '0' && *source <= '9') || (*source == '.' && !seen_point));
         source++) {
        if (*source == '.') {
            seen_point = true;
            continue;
        }
        digit_count++;
        significant_digits += significant_digits > 0 || *source != '0';
        if (significant_digits > DIGITS_MAX)
            return false;
        digits = digits * 10 + (*source - '0');
        exponent -= seen_point;
    }
    if (digit_count == 0)
        return false;
    if (source < end && (*source == 'e' || *source == 'E') &&
        !parse_exponent(&source, end, &exponent))
        return false;
    if (source < end || exponent > POWER_MAX || exponent < -POWER_MAX)
        return false;
    *number = (double)digits;
    if (exponent < 0)
        *number /= power_of_ten((unsigned)-exponent);
    else
        *number *= power_of_ten((unsigned)exponent);
    return true;
}

/* The units in the order in which they must appear, as in model.ParseDuration. */
static const struct {
    const char *suffix;
    uint64_t ns;
} units[] = {{"y", 365 * 86400 * SECOND_NS},
             {"w", 7 * 86400 * SECOND_NS},
             {"d", 86400 * SECOND_NS},
             {"h", 3600 * SECOND_NS},
             {"m", 60 * SECOND_NS},
             {"s", SECOND_NS},
             {"ms", MS_NS}};

uint64_t promql_parse_duration(const char *source, size_t bytes)
{
    const char *end = source + bytes;
    uint64_t sum = 0;
    size_t next = 0, count = sizeof units / sizeof *units;
    while (source < end) {
        uint64_t number = 0;
        const char *digits = source;
        for (; source < end && *source >= '0' && *source <= '9'; source++)
            if (number < 1000000000)
                number = number * 10 + (uint64_t)(*source - '0');
        size_t letters = 0;
        while (source + letters < end && source[letters] >= 'a' && source[letters] <= 'z')
            letters++;
        while (next < count && (strlen(units[next].suffix) != letters ||
                                strncmp(units[next].suffix, source, letters) != 0))
            next++;
        if (source == digits || next == count || number > (TIME_NEVER / 16 - sum) / units[next].ns)
            return 0;
        sum += number * units[next++].ns;
        source += letters;
    }
    return sum;
}
