/* Rounds a measured figure for a sentence that says "about". */
#ifndef LAB_OUTPUT_REPORT_APPROXIMATE_H
#define LAB_OUTPUT_REPORT_APPROXIMATE_H

#include "sim/engine/value.h"

int64_t experiment_round_to_digits(int64_t number, int digits);
/* Rounds to two digits, and to whole seconds from 1 s on. Returns false for a value that stays
 * exact, such as 0. */
bool experiment_approximate_value(struct value *value);

#endif
