/* Access to the members of hashes and sets, independent of their encoding. */
#ifndef SIM_REDIS_OBJECT_MEMBERS_H
#define SIM_REDIS_OBJECT_MEMBERS_H

#include "sim/redis/object/object.h"

#define MEMBER_DIGITS 24u

/* --- object_set.c: sorted integers or strings ------------------------------------------------- */

bool set_has(const struct region *region, const struct object *set, struct string member);
/* Returns member `i`, which must be below object_count. An integer is formatted into `digits`. */
struct string set_member(const struct region *region, const struct object *set, uint32_t i,
                         char digits[MEMBER_DIGITS]);
/* Adds to a set that belongs to no key, such as the result of SUNION. Its type must already be
 * set. */
void set_add(struct region *region, struct object *set, struct string member);
void set_release(struct region *region, struct object *set);

/* --- object_hash.c ------------------------------------------------------------------------------
 */

static inline struct string hash_value(const struct region *region, const struct dict_entry *entry)
{
    return (struct string){arena_at(region, (ref)(entry->value >> 32)), (uint32_t)entry->value};
}

#endif
