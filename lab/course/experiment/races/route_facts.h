/* Analyzes a route's code for things that no order of its lines can test. */
#ifndef LAB_COURSE_EXPERIMENT_RACES_ROUTE_FACTS_H
#define LAB_COURSE_EXPERIMENT_RACES_ROUTE_FACTS_H

#include "sim/route/definition.h"

const struct route_definition *route_facts_get_code(const struct world *world, uint32_t route);
/* Returns the first line that has such a term, or -1. random(1) is a constant and does not count.
 */
int route_facts_find_term(const struct route_definition *code, enum term_type type);
bool route_facts_may_write(const struct route_step *step);
/* Returns true if another request could see or change shared data between two of its steps. */
bool route_facts_can_interleave(const struct route_definition *code);
/* Returns a bit for each line that writes or calls, and that a search therefore has to exercise.
 * `other` is the code of the other request. */
uint32_t route_facts_list_writes(const struct route_definition *code,
                                 const struct route_definition *other);
/* Returns true if this process sends the step to a replica, and some route changes what it reads.
 */
bool route_facts_can_read_stale_data(const struct world *world, uint32_t process,
                                     const struct route_definition *code, unsigned line,
                                     const struct route_step *step);

#endif
