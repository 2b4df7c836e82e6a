/* `print` of an expression of PromQL, or of an alert: what the monitor answers now. */
#ifndef LAB_SESSION_QUERY_H
#define LAB_SESSION_QUERY_H

#include "lab/session/language/language.h"

struct query_words {
    char words[COMMAND_BYTES]; /* the expression */
    uint32_t alert;            /* whose it is; 0: it was typed */
};

/* False: the words behind `print` are metrics, or a text to be printed. */
bool monitor_query_read(const struct world *world, const struct command *command,
                        struct query_words *query);
bool monitor_query_check(const struct world *world, const struct query_words *query,
                         struct error *error);
/* Of one that monitor_query_check has passed. */
void monitor_query_add(struct text *text, struct world *world, const struct query_words *query,
                       enum language language);

#endif
