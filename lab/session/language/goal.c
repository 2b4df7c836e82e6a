/* Parses conditions that are not yet bound to a world. */
#include "lab/session/language/goal.h"

#include <string.h>

#include "lab/session/language/condition_reader.h"

bool goal_read(struct goal *to, const struct command *command, unsigned word)
{
    int op;
    *to = (struct goal){0};
    word = condition_find_comparison(command, word, &op);
    if (!metric_name_parse(&to->metric, command_word(command, word)) || op < 0)
        return false;
    to->op = (enum condition_operator)op;
    text_add(&TEXT(to->limit), command_word(command, word + 2));
    if (strcmp(command_word(command, word + 3), "within") == 0)
        text_add(&TEXT(to->within), command_word(command, word + 4));
    return true;
}

bool goal_parse(struct goal *to, const char *text)
{
    struct command command;
    *to = (struct goal){0};
    return language_split(&command, text, 0, &(struct error){0}) && goal_read(to, &command, 0);
}

uint64_t goal_p99_limit_ns(const struct goal *goal)
{
    uint64_t limit_ns = 0;
    bool is_ceiling = goal->op == OP_LESS || goal->op == OP_LESS_EQUAL;
    if (!is_ceiling || !(goal->metric.flags & METRIC_GOAL_P99) || goal->metric.form != METRIC_NOW ||
        !value_parse(goal->limit, UNIT_DURATION, NULL, &limit_ns, &(struct error){0}))
        return 0;
    return limit_ns;
}
