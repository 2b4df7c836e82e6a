/* Finds the mitigations that are enabled in a world, and the changes that disable them. */
#ifndef LAB_TOOLS_LIMIT_MITIGATIONS_H
#define LAB_TOOLS_LIMIT_MITIGATIONS_H

#include "lab/tools/limit/limit.h"

/* In each change, `old_value` is the mitigation's current value, and `value` disables it. */
void limit_mitigations_find(struct limit_changes *changes, const struct world *world,
                            const struct limit_load_setting *load_setting);
/* Appends the mitigations, such as "users breaker=yes, web queue=10". */
void limit_append_mitigations(struct text *text, const struct limit_changes *changes);
/* Appends a summary, such as "limit about 980; an overload ends only if load drops to 200". */
void limit_append_summary(struct text *text, const struct limit_summary *summary,
                          enum language language);
struct limit_summary limit_summary_of(const struct limit_result *result);

#endif
