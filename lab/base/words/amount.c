/* Parses numbers with English or Korean multipliers and units. See amount.h. */
#include "lab/base/words/amount.h"

#include <string.h>
#include <strings.h>

#include "sim/engine/ascii.h"

static const struct {
    const char *words;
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
    {"메가", UNIT_SIZE, 1000000},
    {"기가", UNIT_SIZE, 1000000000},
    {"KiB", UNIT_SIZE, 1 << 10},
    {"MiB", UNIT_SIZE, 1 << 20},
    {"GiB", UNIT_SIZE, 1 << 30},
    {"TiB", UNIT_SIZE, INT64_C(1) << 40},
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

/* Returns the unit of this kind that the text starts with, or NULL. */
static const struct amount_unit *unit_at(const char *at, enum unit kept)
{
    for (size_t i = 0; i < sizeof units / sizeof *units; i++)
        if (units[i].kept == kept && amount_match_word(at, units[i].words))
            return &units[i];
    return NULL;
}

/* Reads digits with commas and a fraction, and returns their length in bytes. */
static size_t digits_read(const char *words, int64_t *thousandths)
{
    size_t n = 0;
    int64_t whole = 0, fraction = 0, scale = 1000;
    bool any = false, point = false;
    for (; (words[n] >= '0' && words[n] <= '9') || words[n] == ',' || words[n] == '.'; n++) {
        if (words[n] == ',')
            continue;
        if (words[n] == '.') {
            if (point)
                return 0;
            point = true;
            continue;
        }
        any = true;
        if (!point && whole < INT64_MAX / 100000)
            whole = whole * 10 + (words[n] - '0');
        else if (point && scale > 1)
            fraction += (words[n] - '0') * (scale /= 10);
    }
    if (!any)
        return 0;
    *thousandths = whole * 1000 + fraction;
    return n;
}

bool amount_read_number(const char **at, enum unit kept, amount_wide *number)
{
    amount_wide sum = 0, part = 0;
    int64_t last_scale = INT64_MAX;
    bool any = false;
    const char *words = *at + strspn(*at, " ");
    while (*words) {
        int64_t thousandths = 1000; /* 천 alone means a thousand. */
        size_t n = digits_read(words, &thousandths);
        int64_t scale = 1;
        const char *behind = words + n + strspn(words + n, " ");
        for (unsigned i = 0; i < sizeof scales / sizeof scales[0] && !unit_at(behind, kept); i++)
            if ((n || (unsigned char)scales[i].words[0] >= 0x80) &&
                strncmp(behind, scales[i].words, strlen(scales[i].words)) == 0 &&
                !(ascii_is_letter(behind[0]) && ascii_is_letter(behind[1]))) {
                scale = scales[i].scale;
                behind += strlen(scales[i].words);
                break;
            }
        if (!n && scale == 1)
            break;
        any = true;
        if (scale >= 10000 && scale < 1000000000 && part && scale > last_scale) {
            sum += (part + (n ? thousandths : 0)) * scale; /* As in 3천5백만. */
            part = 0;
        } else if (scale >= 10000) {
            sum += (amount_wide)thousandths * scale;
        } else {
            part += (amount_wide)thousandths * scale;
        }
        last_scale = scale;
        words = behind + strspn(behind, " ");
        if (scale == 1 || sum + part > INT64_MAX)
            break;
    }
    *at = words;
    *number = sum + part;
    return any && *number <= INT64_MAX;
}

const struct amount_unit *amount_find_unit(const char *words)
{
    for (size_t i = 0; i < sizeof units / sizeof *units; i++)
        if (strcmp(units[i].words, words) == 0)
            return &units[i];
    return NULL;
}

bool amount_read_with_units(const char **at, const struct amount_unit *implied, amount_wide *sum)
{
    const enum unit kept = implied ? implied->kept : UNIT_COUNT;
    const struct amount_unit *unit;
    *sum = 0;
    do {
        amount_wide thousandths;
        if (!amount_read_number(at, kept, &thousandths))
            return false;
        int64_t scale = implied ? implied->scale : 1;
        if ((unit = unit_at(*at, kept))) {
            scale = unit->scale;
            *at += amount_match_word(*at, unit->words);
        }
        *at += strspn(*at, " ");
        *sum += thousandths * scale;
    } while (unit && **at && **at != '/');
    return true;
}
