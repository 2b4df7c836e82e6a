/* Finds likely mistakes in routes that parse and run. */
#ifndef LAB_SESSION_ROUTE_WARNINGS_H
#define LAB_SESSION_ROUTE_WARNINGS_H

#include "lab/session/warnings.h"

/* These values come after those of the rules about settings, because both are stored in
 * `warning.rule`. */
enum route_rule {
    ROUTE_RULE_NONE,
    ROUTE_RULE_INDENTED = 1u << 16,
    ROUTE_RULE_RETURNS_VARIABLE,
    ROUTE_RULE_KEY_ZERO,
    ROUTE_RULE_LOCK_IS_KEY,
    ROUTE_RULE_SECOND_DATABASE,
    ROUTE_RULE_UNUSED,
    ROUTE_RULE_LOADED_ENTITY
};

/* Checks a route, or one of its lines, and appends the first warning that applies. */
enum route_rule route_append_warning(const struct session *session,
                                     const struct touched_setting *touched, struct text *text);
/* Appends the warning if `table` is a declared table that has no row 0 and never gets one. */
bool append_key_zero_warning(const struct world *world, uint32_t table, struct text *text,
                             enum language language);

#endif
