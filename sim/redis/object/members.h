/*
 * What commands read in hashes and sets, whatever their encoding.
 */
#ifndef SIM_REDIS_OBJECT_MEMBERS_H
#define SIM_REDIS_OBJECT_MEMBERS_H

#include "sim/redis/object/object.h"

#define MEMBER_DIGITS 24u

/* --- object_set.c: integers in the order of their values, or words ------------------------------
 */

bool set_has(const struct region *region, const struct object *set, struct string word);
/* The member i of object_count; an integer is spelled out in `digits`. */
struct string set_member(const struct region *region, const struct object *set, uint32_t i,
                         char digits[MEMBER_DIGITS]);
/* Into a set that no key has: the result of SUNION.  Its type is set before. */
void set_add(struct region *region, struct object *set, struct string word);
void set_release(struct region *region, struct object *set);

/* --- object_hash.c ------------------------------------------------------------------------------
 */

static inline struct string hash_value(const struct region *region, const struct dict_row *row)
{
    return (struct string){arena_at(region, (ref)(row->value >> 32)), (uint32_t)row->value};
}

#endif
