/* Evaluates conditions. See condition.h. */
#include "lab/judge/condition.h"

#include <string.h>

#include "lab/base/errors.h"
#include "lab/session/session_state.h"

static bool judge_word_is(const struct judge_reader *reader, unsigned index, const char *word)
{
    return strcmp(command_word(reader->words, index), word) == 0;
}

/* Converts text to a number in the unit of the other side. */
static bool judge_make_number(struct judge_reader *reader, struct value *value,
                              const struct value *other)
{
    enum unit unit = (enum unit)other->unit;
    if (unit_is_words(unit))
        unit = UNIT_COUNT;
    return !unit_is_words((enum unit)value->unit) ||
           language_metric_number(value->words, unit, reader->metric_flags, &value->number,
                                  &reader->error);
}

static bool judge_compare_operands(struct judge_reader *reader, unsigned at)
{
    struct value left, right;
    uint16_t comparison;
    if (!language_operator(reader->words, at + 1, &comparison, &reader->error))
        return false;

    const bool has_left = reader->read_operand(reader, at, JUDGE_LEFT, &left);
    if (!reader->read_operand(reader, at + 2, JUDGE_RIGHT, &right) || !has_left)
        return false;
    if (comparison <= OP_NOT_EQUAL && unit_is_words((enum unit)left.unit) &&
        unit_is_words((enum unit)right.unit))
        return (strcmp(left.words, right.words) == 0) == (comparison == OP_EQUAL);
    return judge_make_number(reader, &left, &right) && judge_make_number(reader, &right, &left) &&
           condition_compare(left.number, right.number, &(struct condition){.operator = comparison});
}

static bool judge_test_term(struct judge_reader *reader, unsigned at, unsigned end)
{
    if (end == at + 1 && reader->test_name)
        return reader->test_name(reader, command_word(reader->words, at));
    if (end == at + 2 && judge_word_is(reader, at, "known"))
        return reader->read_operand(reader, at + 1, JUDGE_LEFT, &(struct value){0});
    if (end == at + 3)
        return judge_compare_operands(reader, at);
    return error_set(&reader->error, ERROR_DRILL_CONDITION, 0, NULL);
}

bool judge_holds(struct judge_reader *reader, unsigned first, unsigned end)
{
    bool any = first == end, all = true;
    for (unsigned at = first, next = first; first < end && next <= end; next++) {
        const bool ends_group = next == end || judge_word_is(reader, next, "or");
        if (!ends_group && !judge_word_is(reader, next, "and"))
            continue;

        const bool is_negated = judge_word_is(reader, at, "not");
        if (reader->is_validating || (all && !any))
            all = judge_test_term(reader, at + is_negated, next) != is_negated && all;
        if (reader->is_validating && reader->error.id) {
            reader->error.word = (uint16_t)(at - (at == next));
            reader->error.byte = 0;
            return false;
        }
        any = any || (ends_group && all);
        all = all || ends_group;
        at = next + 1;
    }
    return any;
}

static bool judge_is_worse(const struct condition *condition, int64_t value, int64_t other)
{
    const uint16_t comparison = condition->operator;
    if (comparison == OP_GREATER || comparison == OP_GREATER_EQUAL)
        return value < other;
    return (comparison == OP_LESS || comparison == OP_LESS_EQUAL) && value > other;
}

static bool judge_read_comparison(struct session *session, uint32_t variant,
                                  const struct command *words, struct condition *condition,
                                  struct error *error)
{
    unsigned end;
    if (!condition_read(session, variant, words, 0, condition, &end, error))
        return false;
    return end == words->count || error_set(error, ERROR_EXTRA_WORD, (uint16_t)end,
                                            command_word(words, end), "METRIC OP VALUE [within W]");
}

struct judge_reading judge_check(struct session *session, const char *condition_text)
{
    struct judge_reading reading = {.holds = true};
    struct command words;
    struct error error = {0};
    if (!language_split(&words, condition_text, 0, &error))
        return (struct judge_reading){.error = error};

    for (uint32_t i = 0; i < session_variants(session); i++) {
        struct condition condition;
        if (!judge_read_comparison(session, i, &words, &condition, &error))
            return (struct judge_reading){.error = error};
        if ((uint32_t)condition.left_variant != i) /* The condition names other variants. */
            continue;

        struct value value;
        bool is_known;
        const bool holds = condition_holds(session, i, &condition, &value, &is_known);
        const bool is_worse = judge_is_worse(&condition, value.number, reading.value.number);
        if (!reading.variants || (reading.holds && !holds) ||
            (reading.holds == holds && is_worse)) {
            reading.is_known = is_known;
            reading.value = value;
            reading.variant = i;
        }
        reading.holds = reading.holds && holds;
        reading.variants |= (uint8_t)(1U << i);
        reading.failing |= (uint8_t)((unsigned)!holds << i);
    }
    return reading;
}

bool judge_accepts(struct session *session, const char *condition, struct error *error)
{
    const struct judge_reading reading = judge_check(session, condition);
    if (reading.error.id)
        *error = reading.error;
    return !reading.error.id;
}
