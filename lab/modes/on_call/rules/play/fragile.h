/* Finds settings that end an incident but invite the next one. They earn a remark, not a failure.
 */
#ifndef LAB_MODES_ON_CALL_RULES_PLAY_FRAGILE_H
#define LAB_MODES_ON_CALL_RULES_PLAY_FRAGILE_H

#include "sim/engine/world.h"

/* Returns a bit for each remark that applies to some component. */
unsigned fragile_find(const struct world *world);
/* Appends a space and a sentence for each of these bits. */
void fragile_append_remarks(struct text *to, unsigned remarks, enum language language);

#endif
