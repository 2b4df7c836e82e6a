/* Parses conditions such as `METRIC OP VALUE` and evaluates them in a session's variants. */
#include "lab/session/conditions.h"

#include "lab/base/errors.h"
#include "lab/session/session_state.h"

#include <string.h>

/* Parses a text operand. A value that the metric can never have is rejected as a typo. */
static bool parse_text_operand(struct session *session, const struct command *command,
                               unsigned word, struct condition *condition, struct error *error)
{
    const struct world *world = session->variants[condition->left_variant].world;
    const char *operand = command_word(command, word), *choices = NULL;
    if (!metric_is_of_run(condition->left)) {
        const struct kind *kind = component_kind(world, condition->left.component);
        choices = kind->metric_named ? kind->metric_named(condition->left.metric) : NULL;
    }
    uint64_t choice_index;
    struct text text = TEXT(condition->words);
    if (choices && !value_parse(operand, UNIT_CHOICE, choices, &choice_index, error)) {
        error->word = (uint16_t)word;
        return false;
    }
    text_clear(&text);
    text_add(&text, operand);
    return true;
}

static bool parse_right_operand(struct session *session, uint32_t variant,
                                const struct command *command, unsigned word,
                                struct condition *condition, struct error *error)
{
    const struct metric *left =
        session_metric_row(session, (uint32_t)condition->left_variant, condition->left);
    const char *operand = command_word(command, word);
    if (unit_is_words(left->unit) && condition->operator != OP_EQUAL &&
        condition->operator != OP_NOT_EQUAL)
        return error_set(error, ERROR_NO_ORDER, (uint16_t)(word - 1), left->name);
    if (language_is_metric(command, word)) {
        bool written;
        uint32_t right_variant = variant;
        if (!metric_word(session, command, word, &right_variant, &written, &condition->right,
                         error))
            return false;
        condition->right_variant = (int32_t)right_variant;
        condition->right_is_metric = 1;
        const struct metric *right = session_metric_row(session, right_variant, condition->right);
        if (unit_family(left->unit) != unit_family(right->unit))
            return error_set(error, ERROR_UNLIKE_UNITS, (uint16_t)word, left->name, right->name);
        return true;
    }
    if (unit_is_words(left->unit))
        return parse_text_operand(session, command, word, condition, error);
    if (language_metric_number(operand, left->unit, left->flags, &condition->number, error))
        return true;
    error->word = (uint16_t)word;
    return false;
}

bool condition_read(struct session *session, uint32_t variant, const struct command *command,
                    unsigned word, struct condition *condition, unsigned *end, struct error *error)
{
    bool written;
    uint32_t left_variant = variant;
    memset(condition, 0, sizeof *condition);
    if (command->count < word + 3)
        return error_set(error, ERROR_MISSING_WORD, (uint16_t)(command->count - 1),
                         command_word(command, command->count - 1u), CONDITION_USAGE);
    if (!metric_word(session, command, word, &left_variant, &written, &condition->left, error))
        return false;
    condition->left_variant = (int32_t)left_variant;
    if (!language_operator(command, word + 1, &condition->operator, error) ||
        !parse_right_operand(session, variant, command, word + 2, condition, error))
        return false;
    *end = word + 3;
    const enum unit unit = session_metric_row(session, left_variant, condition->left)->unit;
    return condition_read_tolerance(command, unit, condition, end, error);
}

/* --- Evaluation ------------------------------------------------------------------------------- */

bool condition_holds(struct session *session, uint32_t, const struct condition *condition,
                     struct value *found, bool *known)
{
    struct value right = {.number = condition->number};
    memset(found, 0, sizeof *found);
    *known = session_read(session, (uint32_t)condition->left_variant, condition->left, found);
    if (!*known)
        return false;
    memcpy(right.words, condition->words, sizeof right.words);
    if (condition->right_is_metric &&
        !session_read(session, (uint32_t)condition->right_variant, condition->right, &right))
        return false;
    if (unit_is_words((enum unit)found->unit))
        return (strcmp(found->words, right.words) == 0) == (condition->operator == OP_EQUAL);
    return condition_compare(found->number, right.number, condition);
}

bool condition_evaluate(struct session *session, uint32_t variant, const struct command *command,
                        unsigned first, struct condition_result *result, struct error *error)
{
    struct condition_reader reader = condition_open(command, first, command->count);
    while (condition_next_term(&reader)) {
        if (!condition_check_comparison(&reader, error))
            return false;
        struct comparison_result *term = &result->comparisons[reader.index];
        if (!condition_read(session, variant, command, reader.first, &term->condition, &result->end,
                            error))
            return false;
        if (result->end < reader.end && reader.end < command->count)
            return error_set(error, ERROR_EXTRA_WORD, (uint16_t)result->end,
                             command_word(command, result->end), CONDITION_USAGE);

        condition_record(&reader, condition_holds(session, variant, &term->condition, &term->value,
                                                  &term->is_known));
        if (reader.index == 0 || (uint32_t)term->condition.left_variant == variant)
            result->variant = (uint32_t)term->condition.left_variant;
    }
    result->count = (unsigned)reader.index + 1;
    result->holds = reader.holds;
    result->deciding_index = condition_get_deciding_index(&reader);
    return true;
}
