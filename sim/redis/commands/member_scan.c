/*
 * Implements HSCAN, SSCAN and ZSCAN (scanGenericCommand of Redis 7.0).
 *
 * The cursor is the number of members left to visit. Members are visited from the last to the
 * first, so a member that exists throughout the scan is never missed (dict.h).
 */
#include "sim/redis/commands/members.h"

#define SCAN_DEFAULT_COUNT 10u

/* The cursor is parsed as strtoul would, so -1 is the largest number. */
bool scan_parse_cursor(struct query *query, uint32_t i, struct scan *scan)
{
    struct string arg = query_arg(query, i);
    bool negative = arg.bytes > 0 && arg.at[0] == '-', is_valid = arg.bytes > negative;
    *scan = (struct scan){.count = SCAN_DEFAULT_COUNT};
    for (uint32_t c = negative; is_valid && c < arg.bytes; c++) {
        uint64_t digit = (uint64_t)(arg.at[c] - '0');
        is_valid =
            arg.at[c] >= '0' && arg.at[c] <= '9' && scan->cursor <= (UINT64_MAX - digit) / 10;
        scan->cursor = scan->cursor * 10 + digit;
    }
    scan->cursor = negative ? 0 - scan->cursor : scan->cursor;
    if (!is_valid)
        reply_error(query->reply, "ERR invalid cursor");
    return is_valid;
}

bool scan_parse_options(struct query *query, uint32_t i, struct scan *scan)
{
    int64_t count;
    for (; i < query->count; i += 2) {
        bool is_count = query_is(query, i, "COUNT"), is_match = query_is(query, i, "MATCH");
        bool is_type = query->command->first_key == 0 && query_is(query, i, "TYPE");
        if (i + 1 == query->count || (!is_count && !is_match && !is_type))
            return query_refuse(query, syntax_error);
        if (is_match) {
            scan->pattern = query->words[i + 1];
            continue;
        }
        if (is_type) {
            scan->type = query->words[i + 1];
            continue;
        }
        if (!query_number(query, i + 1, &count))
            return false;
        if (count < 1)
            return query_refuse(query, syntax_error);
        scan->count = count > UINT32_MAX ? UINT32_MAX : (uint32_t)count;
    }
    return true;
}

static void reply_member_if_matching(struct query *query, const struct object *object,
                                     const struct member_view *view, const struct scan *scan,
                                     uint32_t i, uint32_t *count)
{
    char digits[MEMBER_DIGITS];
    struct string member = view->member_at(&query->world->region, object, i, digits);
    if (scan->pattern.at != NULL && !string_matches(scan->pattern, member))
        return;
    reply_word(query->reply, member);
    if (view->reply_value != NULL)
        view->reply_value(query, object, i);
    *count += view->reply_value != NULL ? 2 : 1;
}

void members_scan(struct query *query, enum object_type type, const struct member_view *view)
{
    struct object *object;
    struct scan scan;
    uint32_t count = 0;
    if (!scan_parse_cursor(query, 2, &scan) || !query_object(query, 1, type, &object) ||
        (object != NULL && !scan_parse_options(query, 3, &scan)))
        return;
    uint32_t total = object == NULL ? 0 : object_count(object);
    uint32_t remaining = scan.cursor == 0 || scan.cursor > total ? total : (uint32_t)scan.cursor;
    uint32_t batch = scan.count < remaining ? scan.count : remaining;
    /* A small object is returned in one call. */
    bool is_single_batch = object == NULL || object->large == 0;
    reply_array(query->reply, 2);
    reply_number_word(query->reply, is_single_batch ? 0 : remaining - batch);
    uint32_t reply_start = reply_array_begin(query->reply);
    for (uint32_t i = 0; i < (is_single_batch ? total : batch); i++)
        reply_member_if_matching(query, object, view, &scan,
                                 is_single_batch ? i : remaining - 1 - i, &count);
    reply_array_end(query->reply, reply_start, count);
    query->cost_ns += (uint64_t)REPLY_ELEMENT_NS * (is_single_batch ? total : batch);
}
