/* Evaluates arithmetic on fields and formats the result with its unit. See script_fields.h. */
#include <string.h>

#include "lab/session/language/script_fields.h"
#include "sim/engine/ascii.h"

#define MAX_DEPTH  16
#define MAX_RESULT 1e15
#define NAME_CHARS "abcdefghijklmnopqrstuvwxyz0123456789_"

struct expression_parser {
    const struct script_fields *fields;
    const char *at;
    int depth;
    bool uses_field;
};

/* --- Evaluation ------------------------------------------------------------------------------- */

static bool read_sum(struct expression_parser *parser, struct quantity *result);

static bool accept_char(struct expression_parser *parser, char expected)
{
    parser->at += strspn(parser->at, " ");
    bool matches = *parser->at == expected;
    parser->at += matches;
    return matches;
}

static bool have_same_unit(struct quantity a, struct quantity b)
{
    return a.bytes == b.bytes && a.time == b.time;
}

static bool read_literal(struct expression_parser *parser, struct quantity *result)
{
    char number[NAME_BYTES] = "", suffix[NAME_BYTES] = "";
    const char *digits = number;
    size_t bytes = strspn(parser->at, "0123456789.");
    amount_wide thousandths;
    text_add_bytes(&TEXT(number), parser->at, bytes);
    parser->at += bytes;
    for (bytes = 0; ascii_is_letter(parser->at[bytes]);)
        bytes++;
    text_add_bytes(&TEXT(suffix), parser->at, bytes);
    parser->at += bytes;
    const struct amount_unit *unit = amount_find_unit(suffix);
    if ((suffix[0] && (!unit || unit->kept == UNIT_PERCENT)) ||
        !amount_read_number(&digits, UNIT_COUNT, &thousandths))
        return false;
    *result = (struct quantity){.number = (double)(int64_t)thousandths *
                                          (double)(unit ? unit->scale : 1) / 1000,
                                .bytes = unit && unit->kept == UNIT_SIZE,
                                .time = unit && unit->kept == UNIT_DURATION};
    return true;
}

static bool read_min_or_max(struct expression_parser *parser, bool is_max, struct quantity *result)
{
    struct quantity other;
    if (!accept_char(parser, '(') || !read_sum(parser, result) || !accept_char(parser, ',') ||
        !read_sum(parser, &other) || !accept_char(parser, ')') || !have_same_unit(*result, other))
        return false;
    if ((other.number > result->number) == is_max)
        *result = other;
    return true;
}

static bool read_operand(struct expression_parser *parser, struct quantity *result)
{
    if (accept_char(parser, '('))
        return read_sum(parser, result) && accept_char(parser, ')');
    if (!ascii_is_letter(*parser->at))
        return read_literal(parser, result);
    const char *name = parser->at;
    size_t bytes = strspn(name, NAME_CHARS);
    int index = script_fields_find(parser->fields, name, bytes);
    parser->at += bytes;
    if (index >= 0) {
        const struct script_field *field = &parser->fields->items[index];
        *result = script_field_get_quantity(field, field->value);
        parser->uses_field = true;
        return true;
    }
    bool is_max = bytes == strlen("max") && strncmp(name, "max", bytes) == 0;
    bool is_min = bytes == strlen("min") && strncmp(name, "min", bytes) == 0;
    return (is_min || is_max) && read_min_or_max(parser, is_max, result);
}

static bool read_product(struct expression_parser *parser, struct quantity *result)
{
    if (!read_operand(parser, result))
        return false;
    for (bool divides; (divides = accept_char(parser, '/')) || accept_char(parser, '*');) {
        struct quantity factor;
        if (!read_operand(parser, &factor) || (divides && factor.number == 0))
            return false;
        result->number = divides ? result->number / factor.number : result->number * factor.number;
        result->bytes += divides ? -factor.bytes : factor.bytes;
        result->time += divides ? -factor.time : factor.time;
    }
    return true;
}

static bool read_sum(struct expression_parser *parser, struct quantity *result)
{
    if (++parser->depth > MAX_DEPTH || !read_product(parser, result))
        return false;
    for (bool subtracts; (subtracts = accept_char(parser, '-')) || accept_char(parser, '+');) {
        struct quantity term;
        if (!read_product(parser, &term) || !have_same_unit(*result, term))
            return false;
        result->number += subtracts ? -term.number : term.number;
    }
    parser->depth--;
    return true;
}

/* A command takes counts, sizes and durations, and the first two also per second. */
static bool can_format_quantity(struct quantity quantity)
{
    double number = quantity.time < 0 ? quantity.number * (double)SECOND_NS : quantity.number;
    bool is_duration = quantity.time == 1 && quantity.bytes == 0;
    bool is_amount =
        (quantity.time == 0 || quantity.time == -1) && (quantity.bytes == 0 || quantity.bytes == 1);
    return (is_duration || is_amount) && number >= 0 && number <= 2 * MAX_RESULT;
}

bool script_expression_evaluate(const struct script_fields *fields, const char *text, size_t bytes,
                                struct quantity *result, bool *uses_field)
{
    char copy[256] = "";
    struct expression_parser parser = {.fields = fields, .at = copy};
    if (bytes >= sizeof copy)
        return false;
    memcpy(copy, text, bytes);
    if (!read_sum(&parser, result) || parser.at[strspn(parser.at, " ")] ||
        !can_format_quantity(*result))
        return false;
    if (uses_field)
        *uses_field = parser.uses_field;
    return true;
}

/* --- Formatting ------------------------------------------------------------------------------- */

struct scaled_number {
    int64_t thousandths;
    const char *unit;
};

/* Takes the largest unit in which two decimals are exact, so 8 GB and 8 GiB both stay as typed. */
static struct scaled_number choose_unit(int64_t number, const char *const *units)
{
    for (; units[1]; units++) {
        int64_t scale = amount_find_unit(*units)->scale;
        bool is_large_enough = number >= scale || (number > 0 && strcmp(*units, "ms") == 0);
        if (is_large_enough && number % scale * 100 % scale == 0)
            return (struct scaled_number){number / scale * 1000 + number % scale * 1000 / scale,
                                          *units};
    }
    return (struct scaled_number){number * 1000, *units};
}

static struct scaled_number format_field_quantity(struct quantity quantity)
{
    static const char *const sizes[] = {"TB", "GB", "GiB", "MB", "MiB", "KB", "KiB", "B", NULL};
    static const char *const durations[] = {"s", "ms", "us", "ns", NULL};
    /* Division leaves results such as 2.9999999, which must not be rounded down. */
    double number = quantity.time < 0 ? quantity.number * (double)SECOND_NS : quantity.number;
    int64_t whole = (int64_t)(number + (quantity.bytes || quantity.time ? 0.5 : 1e-6));
    if (quantity.bytes)
        return choose_unit(whole, sizes);
    if (quantity.time > 0)
        return choose_unit(whole, durations);
    return (struct scaled_number){quantity.time ? (int64_t)(number * 1000 + 0.5) : whole * 1000,
                                  ""};
}

void quantity_append_exact(struct text *to, struct quantity quantity)
{
    const struct scaled_number scaled_number = format_field_quantity(quantity);
    double per_second = quantity.number * (double)SECOND_NS;
    /* A slow rate, such as one message in ten minutes, needs more decimals. */
    if (quantity.time < 0 && !quantity.bytes && per_second < 1)
        text_add_decimal(to, (int64_t)(per_second * 1e7 + 0.5), 7);
    else
        text_add_decimal(to, scaled_number.thousandths, 3);
    text_printf(to, "%s%s", scaled_number.unit, quantity.time < 0 ? "/s" : "");
}

void quantity_append_readable(struct text *to, struct quantity quantity, enum language language)
{
    const struct scaled_number scaled_number = format_field_quantity(quantity);
    if (scaled_number.thousandths % 1000)
        text_add_decimal(to, scaled_number.thousandths, 3);
    else
        text_add_grouped(to, (uint64_t)scaled_number.thousandths / 1000);
    if (language == LANGUAGE_KO && strcmp(scaled_number.unit, "s") == 0)
        text_add(to, "초");
    else if (scaled_number.unit[0])
        text_printf(to, " %s", scaled_number.unit);
    text_add(to, quantity.time < 0 ? "/s" : "");
}
