/* Reads a field's value as people type it, and says why a text is refused. See script_fields.h. */
#include <string.h>

#include "lab/base/errors.h"
#include "lab/session/language/script_fields.h"
#include "sim/engine/ascii.h"

#define MAX_FIELD_VALUE  (INT64_C(1) << 50) /* A double holds such a number exactly. */
#define MIN_ROUNDED_RATE 10                 /* Rounding changes such a rate by at most 5%. */

struct rate_period {
    const char *const *prefixes, *const *suffixes;
    int64_t seconds;
};

#define WORD_LIST(...) ((const char *const[]){__VA_ARGS__, NULL})

static const struct rate_period rate_periods[] = {
    {WORD_LIST("초당"), WORD_LIST("/s", "/sec", "/second", "/초", "per second"), 1},
    {WORD_LIST("분당"), WORD_LIST("/m", "/min", "/minute", "/분", "per minute"), 60},
    {WORD_LIST("시간당"), WORD_LIST("/h", "/hour", "/시간", "per hour"), 3600},
    {WORD_LIST("하루에", "하루"), WORD_LIST("/d", "/day", "/일", "per day"), 86400},
    {0}};

/* Skips the first of the words that the text starts with, and the spaces after it. */
static bool accept_any_word(const char **at, const char *const *words)
{
    size_t bytes = 0;
    for (; *words && !bytes; words++)
        bytes = amount_match_word(*at, *words);
    *at += bytes + strspn(*at + bytes, " ");
    return bytes > 0;
}

/* Returns the period's seconds, or 0 if the text does not start with one. */
static int64_t accept_rate_period(const char **at, bool is_prefix)
{
    for (const struct rate_period *period = rate_periods; period->seconds; period++)
        if (accept_any_word(at, is_prefix ? period->prefixes : period->suffixes))
            return period->seconds;
    return 0;
}

/* Unlike other units, these depend on their case, because Mb is an eighth of MB. */
static bool accept_bandwidth(const char **at, amount_wide *thousandths)
{
    static const struct {
        const char *text;
        int64_t bytes;
    } spellings[] = {{"KBps", 1000}, {"MBps", 1000000}, {"GBps", 1000000000},
                     {"Kbps", 125},  {"Mbps", 125000},  {"Gbps", 125000000},
                     {"kbps", 125},  {"mbps", 125000},  {"gbps", 125000000},
                     {"Kb/s", 125},  {"Mb/s", 125000},  {"Gb/s", 125000000},
                     {"Kbit", 125},  {"Mbit", 125000},  {"Gbit", 125000000}};
    const char *unit = *at;
    if (!amount_read_number(&unit, UNIT_SIZE, thousandths))
        return false;
    for (size_t i = 0; i < sizeof spellings / sizeof *spellings; i++) {
        if (strncmp(unit, spellings[i].text, strlen(spellings[i].text)) == 0 &&
            accept_any_word(&unit, WORD_LIST(spellings[i].text))) {
            *thousandths *= spellings[i].bytes;
            *at = unit;
            return true;
        }
    }
    return false;
}

/* A server that is sold with "1 GB" has 1 GiB, so that spelling reaches a minimum of 1 GiB. Inside
 * the range, GB stays decimal, as it is in links and in every other command. */
static bool reaches_minimum_as_binary(const struct script_field *field, const char *at)
{
    amount_wide thousandths;
    if (!field->unit || field->unit->kept != UNIT_SIZE || field->unit->scale % 1000 == 0 ||
        field->is_per_second || !amount_read_number(&at, UNIT_SIZE, &thousandths))
        return false;
    const struct amount_unit *unit = amount_match_unit(at, UNIT_SIZE);
    if (!unit || unit->scale % 1000)
        return false;
    for (int64_t scale = unit->scale; scale > 1; scale /= 1000)
        thousandths *= 1024;
    return thousandths / 1000 >= field->min;
}

/* Only three decimals are read, which would turn 0.0015s into 1 ms. */
static bool loses_decimals(const char *number)
{
    number += strspn(number, "0");
    size_t decimals = strncmp(number, ".0", 2) == 0 ? strspn(number + 1, "0123456789") : 0;
    return decimals > 3 && strspn(number + 4, "0") < decimals - 3;
}

static const struct error_code *diagnose_unread_text(const char *number, const char *rest)
{
    if (amount_has_misplaced_comma(rest))
        return ERROR_FIELD_COMMA;
    bool is_word = ascii_is_letter(*rest) || (unsigned char)*rest >= 0x80 || *rest == '/';
    return rest > number && is_word && !strpbrk(rest, "0123456789") ? ERROR_FIELD_UNIT
                                                                    : ERROR_FIELD_NUMBER;
}

/* Returns NULL, or the reason for refusing the text. An unknown unit is left at `*at`. */
static const struct error_code *read_typed_value(const struct script_field *field, const char **at,
                                                 int64_t *value)
{
    amount_wide thousandths;
    *at += strspn(*at, " ");
    int64_t seconds = field->is_per_second ? accept_rate_period(at, true) : 0;
    accept_any_word(at, WORD_LIST("약", "about", "~"));
    const char *number = *at;
    bool is_bandwidth = field->unit && field->is_per_second && accept_bandwidth(at, &thousandths);
    if (!is_bandwidth && !amount_read_with_units(at, field->unit, &thousandths))
        return diagnose_unread_text(number, *at);
    if (!field->unit)
        accept_any_word(at, WORD_LIST("명", "건", "개", "회", "코어", "user", "users", "people",
                                      "core", "cores", "CPU", "CPUs", "vCPU", "vCPUs", "req",
                                      "requests", "writes", "ops"));
    if (field->is_per_second && !seconds)
        seconds = accept_rate_period(at, false);
    if (field->is_per_second && !field->unit && seconds <= 1)
        accept_any_word(at, WORD_LIST("TPS", "RPS", "QPS"));
    if (**at)
        return diagnose_unread_text(number, *at);
    if (seconds > 1) {
        thousandths /= seconds;
        if (thousandths / 1000 >= MIN_ROUNDED_RATE)
            thousandths = (thousandths + 500) / 1000 * 1000;
    }
    if (thousandths / 1000 > MAX_FIELD_VALUE || loses_decimals(number))
        return ERROR_FIELD_NUMBER;
    /* Half a core or half a user would be rounded silently. */
    if (!field->unit && thousandths % 1000)
        return ERROR_FIELD_FRACTION;
    *value = (int64_t)(thousandths / 1000);
    if (*value < field->min && reaches_minimum_as_binary(field, number))
        *value = field->min;
    return NULL;
}

bool script_field_read_value(const struct script_field *field, const char *text, int64_t *value)
{
    return read_typed_value(field, &text, value) == NULL;
}

struct readable_value {
    char text[SCRIPT_FIELD_VALUE_BYTES];
};

static struct readable_value make_readable_value(const struct script_field *field, int64_t value,
                                                 enum language language)
{
    struct readable_value readable = {""};
    quantity_append_readable(&TEXT(readable.text), script_field_get_quantity(field, value),
                             language);
    return readable;
}

bool script_field_parse(struct script_field *field, const char *text, enum language language,
                        struct error *error)
{
    const char *label = field->labels[language], *rest = text;
    int64_t value = 0;
    const struct error_code *reason = read_typed_value(field, &rest, &value);
    if (reason)
        return error_set(error, reason, 0, label,
                         make_readable_value(field, field->default_value, language).text,
                         reason == ERROR_FIELD_UNIT ? rest : text);
    if (value < field->min || value > field->max)
        return error_set(error, ERROR_FIELD_VALUE, 0, label,
                         make_readable_value(field, field->min, language).text,
                         make_readable_value(field, field->max, language).text,
                         make_readable_value(field, value, language).text);
    field->value = value;
    return true;
}
