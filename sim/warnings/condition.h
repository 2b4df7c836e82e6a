/* Evaluates the conditions in rules.def, which also describes their syntax. */
#ifndef SIM_WARNINGS_CONDITION_H
#define SIM_WARNINGS_CONDITION_H

#include "sim/warnings/warnings.h"

/* With `include_planned`, a term also holds if a later command sets its parameter. */
bool condition_is_met(const struct subject *subject, const char *condition, bool include_planned);
/* Appends the value of an operand, such as `linger+30s`. */
void operand_append(struct text *text, const struct subject *subject, const char *operand);
/* Returns true if a parameter is turned off, which is its default. For example, `retry=no` needs
 * no other setting. */
bool setting_is_off_by_default(const struct subject *subject, unsigned parameter);
/* Returns whether the list contains the name. An item that ends with `*` matches any ending. */
bool pattern_matches(const char *list, const char *name);

#endif
