/*
 * Commands that hashes, sets and sorted sets have alike: HSCAN, HRANDFIELD, HDEL and their kin.
 */
#ifndef SIM_REDIS_COMMANDS_MEMBERS_H
#define SIM_REDIS_COMMANDS_MEMBERS_H

#include "sim/redis/object/members.h"
#include "sim/redis/commands/query.h"

/* How a type shows its member i of object_count. */
struct member_view {
    struct string (*word)(const struct region *region, const struct object *object, uint32_t i,
                          char digits[MEMBER_DIGITS]);
    /* The value or the score that belongs to it; NULL: the type has none. */
    void (*reply_value)(struct query *query, const struct object *object, uint32_t i);
};

/* --- scans.c -----------------------------------------------------------------------------------
 */

/* HSCAN key cursor [MATCH pattern] [COUNT count].  A large object's members must keep to the order
 * of a dict (dict.h), so that none is missed while others come and go. */
void members_scan(struct query *query, enum object_type type, const struct member_view *view);

/* The cursor and options of a scan, for SCAN too.  False: the answer has the error. */
struct scan {
    uint64_t cursor; /* so many are left to look at; 0 begins */
    uint32_t count;
    struct string pattern; /* at NULL: all */
    struct string type;    /* the same; SCAN alone has it */
};
bool scan_cursor(struct query *query, uint32_t i, struct scan *scan);
bool scan_options(struct query *query, uint32_t i, struct scan *scan); /* from the word i on */

/* --- random_members.c
 * -----------------------------------------------------------------------------------
 */

/* HRANDFIELD key [count [WITHVALUES]]; `with`: that word, NULL when there is none. */
void members_draw(struct query *query, enum object_type type, const struct member_view *view,
                  const char *with);

/* --- members.c ---------------------------------------------------------------------------------
 */

/* HDEL, SREM, ZREM: the key goes with its last member. */
void members_remove(struct query *query, enum object_type type, enum edit_op op);

#endif
