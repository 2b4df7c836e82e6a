/* Parses a condition without a world, for use by lessons and searches. */
#ifndef LAB_SESSION_LANGUAGE_GOAL_H
#define LAB_SESSION_LANGUAGE_GOAL_H

#include "lab/session/language/language.h"
#include "lab/session/snapshot/metric_name.h"

/* The parts of "orders.latency_p99 < 5ms". */
struct goal {
    struct metric_name metric;
    enum condition_operator op;
    /* The right side as it is written. Its unit is that of the metric; see language_number(). */
    char limit[2 * NAME_BYTES];
    char within[32]; /* The tolerance of `~=` as it is written, or "". */
};

/* Reads METRIC OP VALUE [within W] from `word` on, and returns false if that is not there. Only a
 * session can tell whether the metric exists and the value suits it. */
bool goal_read(struct goal *to, const struct command *command, unsigned word);
bool goal_parse(struct goal *to, const char *text);
/* Returns the limit of a goal that keeps p99 below a duration, and 0 for any other goal. */
uint64_t goal_p99_limit_ns(const struct goal *goal);

#endif
