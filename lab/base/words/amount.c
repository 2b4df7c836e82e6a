/* Parses numbers with English or Korean multipliers and units. See amount.h. */
#include "lab/base/words/amount.h"

#include <string.h>
#include <strings.h>

#include "sim/engine/ascii.h"

static const struct {
    const char *text;
    int64_t scale;
} scales[] = {
    {"백", 100}, {"천", 1000},   {"만", 10000},  {"억", 100000000}, {"k", 1000},
    {"K", 1000}, {"m", 1000000}, {"M", 1000000}, {"g", 1000000000}, {"G", 1000000000},
};

static const struct amount_unit units[] = {
    {"ns", UNIT_DURATION, 1},
    {"us", UNIT_DURATION, US_NS},
    {"µs", UNIT_DURATION, US_NS},
    {"μs", UNIT_DURATION, US_NS},
    {"ms", UNIT_DURATION, MS_NS},
    {"밀리초", UNIT_DURATION, MS_NS},
    {"s", UNIT_DURATION, SECOND_NS},
    {"sec", UNIT_DURATION, SECOND_NS},
    {"second", UNIT_DURATION, SECOND_NS},
    {"seconds", UNIT_DURATION, SECOND_NS},
    {"초", UNIT_DURATION, SECOND_NS},
    {"m", UNIT_DURATION, 60 * SECOND_NS},
    {"min", UNIT_DURATION, 60 * SECOND_NS},
    {"minute", UNIT_DURATION, 60 * SECOND_NS},
    {"minutes", UNIT_DURATION, 60 * SECOND_NS},
    {"분", UNIT_DURATION, 60 * SECOND_NS},
    {"시간", UNIT_DURATION, 3600 * SECOND_NS},
    {"B", UNIT_SIZE, 1},
    {"bytes", UNIT_SIZE, 1},
    {"바이트", UNIT_SIZE, 1},
    {"K", UNIT_SIZE, 1000},
    {"KB", UNIT_SIZE, 1000},
    {"M", UNIT_SIZE, 1000000},
    {"MB", UNIT_SIZE, 1000000},
    {"G", UNIT_SIZE, 1000000000},
    {"GB", UNIT_SIZE, 1000000000},
    {"TB", UNIT_SIZE, 1000000000000},
    {"킬로바이트", UNIT_SIZE, 1000},
    {"메가바이트", UNIT_SIZE, 1000000},
    {"기가바이트", UNIT_SIZE, 1000000000},
    {"메가", UNIT_SIZE, 1000000},
    {"기가", UNIT_SIZE, 1000000000},
    {"KiB", UNIT_SIZE, 1 << 10},
    {"MiB", UNIT_SIZE, 1 << 20},
    {"GiB", UNIT_SIZE, 1 << 30},
    {"TiB", UNIT_SIZE, INT64_C(1) << 40},
    {"Ki", UNIT_SIZE, 1 << 10},
    {"Mi", UNIT_SIZE, 1 << 20},
    {"Gi", UNIT_SIZE, 1 << 30},
    {"Ti", UNIT_SIZE, INT64_C(1) << 40},
    {"%", UNIT_PERCENT, PERCENT_ONE},
    {"percent", UNIT_PERCENT, PERCENT_ONE},
    {"퍼센트", UNIT_PERCENT, PERCENT_ONE},
    {"프로", UNIT_PERCENT, PERCENT_ONE},
};

size_t amount_match_word(const char *at, const char *word)
{
    size_t bytes = strlen(word);
    if (bytes == 0 || strncasecmp(at, word, bytes) != 0)
        return 0;
    return ascii_is_letter(word[bytes - 1]) && ascii_is_letter(at[bytes]) ? 0 : bytes;
}

const struct amount_unit *amount_match_unit(const char *at, enum unit kind)
{
    for (size_t i = 0; i < sizeof units / sizeof *units; i++)
        if (units[i].kept == kind && amount_match_word(at, units[i].text))
            return &units[i];
    return NULL;
}

bool amount_has_misplaced_comma(const char *text)
{
    bool allows_comma = text[0] >= '1' && text[0] <= '9';
    for (size_t i = 0, bytes = strspn(text, "0123456789,."); i < bytes; i++) {
        allows_comma &= text[i] != '.';
        /* A comma without digits after it is punctuation, as in a pasted "300, I think". */
        size_t digits = text[i] == ',' ? strspn(text + i + 1, "0123456789") : 0;
        if (digits && (digits != 3 || !allows_comma))
            return true;
    }
    return false;
}

/* Reads digits with commas and a fraction, and returns their length in bytes. */
static size_t read_digits(const char *text, int64_t *thousandths)
{
    size_t n = 0;
    int64_t whole = 0, fraction = 0, scale = 1000;
    bool has_digits = false, has_point = false;
    for (; (text[n] >= '0' && text[n] <= '9') || text[n] == ',' || text[n] == '.'; n++) {
        if (text[n] == ',')
            continue;
        if (text[n] == '.') {
            if (has_point)
                return 0;
            has_point = true;
            continue;
        }
        has_digits = true;
        if (!has_point && whole < INT64_MAX / 100000)
            whole = whole * 10 + (text[n] - '0');
        else if (has_point && scale > 1)
            fraction += (text[n] - '0') * (scale /= 10);
    }
    if (!has_digits || amount_has_misplaced_comma(text))
        return 0;
    *thousandths = whole * 1000 + fraction;
    return n;
}

bool amount_read_number(const char **at, enum unit kind, amount_wide *number)
{
    amount_wide sum = 0, subtotal = 0;
    int64_t last_scale = INT64_MAX;
    bool has_digits = false;
    const char *text = *at + strspn(*at, " ");
    while (*text) {
        int64_t thousandths = 1000; /* 천 alone means a thousand. */
        size_t n = read_digits(text, &thousandths);
        int64_t scale = 1;
        const char *suffix = text + n + strspn(text + n, " ");
        for (unsigned i = 0;
             i < sizeof scales / sizeof scales[0] && !amount_match_unit(suffix, kind); i++)
            if ((n || (unsigned char)scales[i].text[0] >= 0x80) &&
                strncmp(suffix, scales[i].text, strlen(scales[i].text)) == 0 &&
                !(ascii_is_letter(suffix[0]) && ascii_is_letter(suffix[1]))) {
                scale = scales[i].scale;
                suffix += strlen(scales[i].text);
                break;
            }
        if (!n && scale == 1)
            break;
        has_digits = true;
        if (scale >= 10000 && scale < 1000000000 && subtotal && scale > last_scale) {
            sum += (subtotal + (n ? thousandths : 0)) * scale; /* As in 3천5백만. */
            subtotal = 0;
        } else if (scale >= 10000) {
            sum += (amount_wide)thousandths * scale;
        } else {
            subtotal += (amount_wide)thousandths * scale;
        }
        last_scale = scale;
        text = suffix + strspn(suffix, " ");
        if (scale == 1 || sum + subtotal > INT64_MAX)
            break;
    }
    *at = text;
    *number = sum + subtotal;
    return has_digits && *number <= INT64_MAX;
}

const struct amount_unit *amount_find_unit(const char *text)
{
    for (size_t i = 0; i < sizeof units / sizeof *units; i++)
        if (strcmp(units[i].text, text) == 0)
            return &units[i];
    return NULL;
}

bool amount_read_with_units(const char **at, const struct amount_unit *implied, amount_wide *sum)
{
    const enum unit kind = implied ? implied->kept : UNIT_COUNT;
    const struct amount_unit *unit;
    *sum = 0;
    do {
        amount_wide thousandths;
        if (!amount_read_number(at, kind, &thousandths))
            return false;
        int64_t scale = implied ? implied->scale : 1;
        if ((unit = amount_match_unit(*at, kind))) {
            scale = unit->scale;
            *at += amount_match_word(*at, unit->text);
        }
        *at += strspn(*at, " ");
        *sum += thousandths * scale;
    } while (unit && **at && **at != '/');
    return true;
}
