/* Evaluates the constant integer expressions of Java and Kotlin. See numbers.h. */
#include "lab/tools/import/project/source/numbers.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/engine/ascii.h"

/* This bounds both the recursion and the work, because constants can refer to each other. */
#define NUMBER_OPERANDS_MAX 64U
#define NUMBER_MAX          (UINT64_C(1) << 62)

struct number {
    bool is_known, has_unit;
    uint64_t value;
    char placeholder[96]; /* If this is set, a property has the value. */
};

struct number_reader {
    const struct source_scope *scope;
    uint32_t at, end;
    unsigned *operand_count;
};

/* These are the factories of Duration and DataSize, and the constants of TimeUnit. */
static const struct {
    const char *names;
    uint64_t factor;
    const char *suffix; /* Spring's notation for a unit of time, or NULL. */
} number_units[] = {{"ofMillis MILLISECONDS", 1, "ms"}, {"ofSeconds SECONDS", 1000, "s"},
                    {"ofMinutes MINUTES", 60000, "m"},  {"ofHours HOURS", 3600000, "h"},
                    {"ofDays DAYS", 86400000, "d"},     {"ofBytes toIntExact", 1, NULL},
                    {"ofKilobytes", 1024, NULL},        {"ofMegabytes", 1048576, NULL}};

static struct number number_evaluate(const struct source_scope *scope, uint32_t from,
                                     unsigned *operand_count);

static struct number number_combine(struct number left, char operation, struct number right)
{
    const uint64_t a = left.value, b = right.value;
    if (!left.is_known || !right.is_known || left.placeholder[0] || right.placeholder[0])
        return (struct number){0};

    if (operation == '+' && a + b <= NUMBER_MAX)
        return (struct number){.is_known = true, .value = a + b};
    if (operation == '-' && a >= b)
        return (struct number){.is_known = true, .value = a - b};
    if (operation == '*' && (b == 0 || a <= NUMBER_MAX / b))
        return (struct number){.is_known = true, .value = a * b};
    if (operation == '/' && b != 0)
        return (struct number){.is_known = true, .value = a / b};
    if (operation == '<' && b < 62 && a <= NUMBER_MAX >> b)
        return (struct number){.is_known = true, .value = a << b};
    return (struct number){0};
}

static struct number number_parse_literal(const struct code_token *token)
{
    char digits[24], *end;
    struct text text = TEXT_CLEARED(digits);
    for (uint32_t i = 0; i < token->bytes; i++)
        if (token->start[i] != '_')
            text_add_char(&text, token->start[i]);

    const uint64_t value = strtoull(digits, &end, 0);
    end += ascii_lower(*end) == 'l';
    return (struct number){.is_known = !text.cut && *end == 0 && value <= NUMBER_MAX,
                           .value = value};
}

static struct number number_of_variable(const struct number_reader *reader, uint32_t variable)
{
    const struct source_scope *scope = reader->scope;
    const uint32_t argument = scope_find_argument(scope, variable);
    if (argument != 0 && scope->caller)
        return number_evaluate(scope->caller, argument, reader->operand_count);

    struct number number = {.is_known = true};
    scope_copy_annotation(scope, variable, "Value", &TEXT(number.placeholder));
    if (number.placeholder[0])
        return number;
    const uint32_t value = scope_find_assignment(scope, variable);
    if (value == 0)
        return (struct number){0};
    return number_evaluate(scope, value, reader->operand_count);
}

/* Reads a call such as Duration.ofSeconds(10) or TimeUnit.SECONDS.toMillis(10). */
static struct number number_read_conversion(struct number_reader *reader)
{
    const struct source_file *file = reader->scope->file;
    const uint32_t unit = reader->at + 2;
    uint32_t open = unit + 1;
    if (token_is(file, open, ".") && token_is(file, open + 1, "toMillis"))
        open += 2;
    if (!token_is(file, open, "("))
        return (struct number){0};

    reader->at = token_next(file, open);
    struct number number = number_evaluate(reader->scope, open + 1, reader->operand_count);
    for (size_t i = 0; i < sizeof number_units / sizeof *number_units; i++) {
        if (!token_is(file, unit, number_units[i].names) ||
            !token_is(file, scope_expression_end(file, open + 1), ")"))
            continue;
        const size_t bytes = strlen(number.placeholder);
        if (bytes > 0 && number_units[i].suffix) {
            snprintf(number.placeholder + bytes, sizeof number.placeholder - bytes, "%s",
                     number_units[i].suffix);
            return number;
        }
        number = number_combine(number, '*',
                                (struct number){.is_known = true, .value = number_units[i].factor});
        number.has_unit = number_units[i].suffix != NULL;
        return number;
    }
    return (struct number){0};
}

static struct number number_read_primary(struct number_reader *reader)
{
    const struct source_file *file = reader->scope->file;
    if (token_is(file, reader->at, "(") && token_is(file, reader->at + 1, "int long"))
        reader->at = token_next(file, reader->at);
    if (token_is(file, reader->at, "this"))
        reader->at += 2;

    const uint32_t at = reader->at;
    if (token_is(file, at, "Duration DataSize TimeUnit Math"))
        return number_read_conversion(reader);
    if (token_is(file, at, "Integer Int") && token_is(file, at + 2, "MAX_VALUE")) {
        reader->at += 3;
        return (struct number){.is_known = true, .value = INT32_MAX};
    }

    reader->at = token_next(file, at);
    if (token_is(file, at, "("))
        return number_evaluate(reader->scope, at + 1, reader->operand_count);
    if (ascii_is_digit(*token_at(file, at)->start))
        return number_parse_literal(token_at(file, at));
    if (token_is_name(file, at))
        return number_of_variable(reader, at);
    return (struct number){0};
}

static struct number number_read_operand(struct number_reader *reader)
{
    const struct source_file *file = reader->scope->file;
    if (++*reader->operand_count > NUMBER_OPERANDS_MAX)
        return (struct number){0};

    const struct number number = number_read_primary(reader);
    while (token_is(file, reader->at, ".") && token_is(file, reader->at + 3, ")") &&
           token_is(file, reader->at + 1, "toMillis toBytes toInt toLong intValue longValue"))
        reader->at += 4;
    return number;
}

/* Consumes the next operator if it is one of these, and returns it or 0. A < stands for a shift. */
static char number_read_operator(struct number_reader *reader, const char *operators)
{
    const struct source_file *file = reader->scope->file;
    const bool is_java_shift =
        token_is(file, reader->at, "<") && token_is(file, reader->at + 1, "<");
    char operation = *token_at(file, reader->at)->start;
    if (is_java_shift || token_is(file, reader->at, "shl"))
        operation = '<';
    else if (operation == '<' || token_at(file, reader->at)->bytes != 1)
        return 0;

    if (reader->at >= reader->end || !strchr(operators, operation))
        return 0;
    reader->at += is_java_shift ? 2 : 1;
    return operation;
}

/* Reads the operators of this level of precedence, and those that bind more tightly. */
static struct number number_read_level(struct number_reader *reader, unsigned level)
{
    static const char *const operators[] = {"<", "+-", "*/"};
    if (level == sizeof operators / sizeof *operators)
        return number_read_operand(reader);

    struct number left = number_read_level(reader, level + 1);
    char operation = 0;
    while (left.is_known && (operation = number_read_operator(reader, operators[level])) != 0)
        left = number_combine(left, operation, number_read_level(reader, level + 1));
    return left;
}

static struct number number_evaluate(const struct source_scope *scope, uint32_t from,
                                     unsigned *operand_count)
{
    struct number_reader reader = {scope, from, scope_expression_end(scope->file, from),
                                   operand_count};
    struct number number = number_read_level(&reader, 0);
    number.is_known = number.is_known && reader.at == reader.end;
    return number;
}

static void number_append(const struct source_scope *scope, uint32_t from, const char *unit,
                          struct text *value)
{
    const struct number number = number_evaluate(scope, from, &(unsigned){0});
    if (number.is_known && number.placeholder[0])
        text_add(value, number.placeholder);
    else if (number.is_known)
        text_printf(value, "%" PRIu64 "%s", number.value, number.has_unit ? unit : "");
}

void source_number_read(const struct source_scope *scope, uint32_t from, struct text *value)
{
    number_append(scope, from, "", value);
}

void source_duration_read(const struct source_scope *scope, uint32_t from, struct text *value)
{
    number_append(scope, from, "ms", value);
}

uint32_t source_array_find(const struct source_scope *scope, uint32_t from)
{
    const struct source_file *file = scope->file;
    if (token_is_name(file, from) && scope_expression_end(file, from) == from + 1)
        from = scope_find_assignment(scope, from);
    if (token_is(file, from, "new") && token_is(file, from + 2, "["))
        from = token_next(file, from + 2);

    if (token_is(file, from, "{"))
        return from + 1;
    if (token_is(file, from, "longArrayOf"))
        return from + 2;
    return 0;
}
