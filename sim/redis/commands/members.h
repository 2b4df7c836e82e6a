/*
 * Shared implementations of the commands that hashes, sets and sorted sets have in common, such as
 * HSCAN, HRANDFIELD and HDEL.
 */
#ifndef SIM_REDIS_COMMANDS_MEMBERS_H
#define SIM_REDIS_COMMANDS_MEMBERS_H

#include "sim/redis/object/members.h"
#include "sim/redis/commands/query.h"

/* Gives access to member `i` of a type, where `i` is below object_count. */
struct member_view {
    struct string (*member_at)(const struct region *region, const struct object *object, uint32_t i,
                               char digits[MEMBER_DIGITS]);
    /* Replies with the member's value or score. NULL if the type has none. */
    void (*reply_value)(struct query *query, const struct object *object, uint32_t i);
};

/* --- member_scan.c
 * -----------------------------------------------------------------------------------
 */

/* Implements HSCAN key cursor [MATCH pattern] [COUNT count]. A large object's members must be in
 * the order of a dict (dict.h), so that none is missed while others are added and removed. */
void members_scan(struct query *query, enum object_type type, const struct member_view *view);

/* The cursor and options of a scan, also used by SCAN. The parsers below return false after an
 * error reply. */
struct scan {
    uint64_t cursor; /* The number of entries left to visit, or 0 to start. */
    uint32_t count;
    struct string pattern; /* `at` is NULL to match everything. */
    struct string type;    /* Only for SCAN. `at` is NULL to match every type. */
};
bool scan_parse_cursor(struct query *query, uint32_t i, struct scan *scan);
bool scan_parse_options(struct query *query, uint32_t i,
                        struct scan *scan); /* Starts at argument `i`. */

/* --- random_members.c
 * -----------------------------------------------------------------------------------
 */

/* Implements HRANDFIELD key [count [WITHVALUES]]. `values_option` is the name of that last
 * option, or NULL if the command has none. */
void members_random(struct query *query, enum object_type type, const struct member_view *view,
                    const char *values_option);

/* --- members.c ---------------------------------------------------------------------------------
 */

/* Implements HDEL, SREM and ZREM. The key is deleted with its last member. */
void members_remove(struct query *query, enum object_type type, enum edit_op op);

#endif
