/* The cures that are on in a world, and how each is switched off. */
#ifndef LAB_SEARCH_LIMIT_MITIGATIONS_H
#define LAB_SEARCH_LIMIT_MITIGATIONS_H

#include "lab/search/limit/limit.h"

/* In each change `was` is the cure, and `value` switches it off. */
void limit_mitigations_find(struct limit_changes *off, const struct world *world,
                            const struct limit_raised *raised);
/* "users breaker=yes, web queue=10" */
void limit_mitigations_add(struct text *text, const struct limit_changes *off);
/* "limit about 980; an overload ends only if load drops to 200" */
void limit_brief_add(struct text *text, const struct limit_brief *brief, enum language language);
struct limit_brief limit_brief_of(const struct limit_result *result);

#endif
