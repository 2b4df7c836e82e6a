/* Helpers shared by the list commands. */
#ifndef SIM_REDIS_COMMANDS_LISTS_H
#define SIM_REDIS_COMMANDS_LISTS_H

#include "sim/redis/object/elements.h"
#include "sim/redis/commands/query.h"

struct string list_end_element(const struct query *query, const struct object *list, bool left);
/* Replies with an array of `count` elements starting at `first`, in reverse order if `reverse`
 * is set. */
void reply_list_range(struct query *query, const struct object *list, uint32_t first,
                      uint32_t count, bool reverse);
/* Removes `count` elements from one end, and deletes the key if none remain. */
void list_remove_from_end(struct query *query, struct string name, const struct object *list,
                          bool left, uint32_t count, uint16_t flags);

#endif
