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
static bool exponent_read(const char **words, const char *end, int *exponent)
{
    const char *at = *words + 1;
    bool negative = at < end && *at == '-';
    if (at < end && (*at == '-' || *at == '+'))
        at++;
    if (at == end)
        return false;
    int read = 0;
    for (; at < end && *at >= '0' && *at <= '9'; at++)
        if (read < 1000)
            read = read * 10 + (*at - '0');
    *exponent += negative ? -read : read;
    *words = at;
    return true;
}

bool number_read(const char *words, size_t bytes, double *number)
{
    const char *end = words + bytes;
    int64_t digits = 0;
    int exponent = 0, count = 0, read = 0;
    bool point = false;
    for (; words < end && ((*words >= '0' && *words <= '9') || (*words == '.' && !point));
         words++) {
        if (*words == '.') {
            point = true;
            continue;
        }
        read++;
        count += count > 0 || *words != '0';
        if (count > DIGITS_MAX)
            return false;
        digits = digits * 10 + (*words - '0');
        exponent -= point;
    }
    if (read == 0)
        return false;
    if (words < end && (*words == 'e' || *words == 'E') && !exponent_read(&words, end, &exponent))
        return false;
    if (words < end || exponent > POWER_MAX || exponent < -POWER_MAX)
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
    const char *words;
    uint64_t ns;
} units[] = {{"y", 365 * 86400 * SECOND_NS},
             {"w", 7 * 86400 * SECOND_NS},
             {"d", 86400 * SECOND_NS},
             {"h", 3600 * SECOND_NS},
             {"m", 60 * SECOND_NS},
             {"s", SECOND_NS},
             {"ms", MS_NS}};

uint64_t promql_duration_read(const char *words, size_t bytes)
{
    const char *end = words + bytes;
    uint64_t sum = 0;
    size_t next = 0, count = sizeof units / sizeof *units;
    while (words < end) {
        uint64_t number = 0;
        const char *digits = words;
        for (; words < end && *words >= '0' && *words <= '9'; words++)
            if (number < 1000000000)
                number = number * 10 + (uint64_t)(*words - '0');
        size_t letters = 0;
        while (words + letters < end && words[letters] >= 'a' && words[letters] <= 'z')
            letters++;
        while (next < count && (strlen(units[next].words) != letters ||
                                strncmp(units[next].words, words, letters) != 0))
            next++;
        if (words == digits || next == count || number > (TIME_NEVER / 16 - sum) / units[next].ns)
            return 0;
        sum += number * units[next++].ns;
        words += letters;
    }
    return sum;
}
