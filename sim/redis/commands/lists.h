/* What commands on lists share: the ends of a list. */
#ifndef SIM_REDIS_COMMANDS_LISTS_H
#define SIM_REDIS_COMMANDS_LISTS_H

#include "sim/redis/object/elements.h"
#include "sim/redis/commands/query.h"

struct string end_element(const struct query *query, const struct object *list, bool left);
/* So many elements from a place on as an array; `back`: the last one first. */
void elements_reply(struct query *query, const struct object *list, uint32_t first, uint32_t count,
                    bool back);
/* So many elements go from an end; the key goes with the last one. */
void elements_take(struct query *query, struct string name, const struct object *list, bool left,
                   uint32_t count, uint16_t flags);

#endif
