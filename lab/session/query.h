/*
 * Implements `print` for a PromQL expression or an alert by querying the monitor at the current
 * time.
 */
#ifndef LAB_SESSION_QUERY_H
#define LAB_SESSION_QUERY_H

#include "lab/session/language/language.h"

struct query_words {
    char expression[COMMAND_BYTES]; /* The PromQL expression. */
    uint32_t alert; /* The alert that owns the expression, or 0 if the user typed it. */
};

/* Parses the arguments of `print` as a query. Returns false if they are metric names or plain
 * text. */
bool monitor_query_read(const struct world *world, const struct command *command,
                        struct query_words *query);
bool monitor_query_check(const struct world *world, const struct query_words *query,
                         struct error *error);
/* Appends the result of a query that has passed monitor_query_check. */
void monitor_query_add(struct text *text, struct world *world, const struct query_words *query,
                       enum language language);

#endif
