/*
 * Implements HSCAN, SSCAN and ZSCAN (scanGenericCommand of Redis 7.0).
 *
 * The cursor is the number of members left to visit. Members are visited from the last to the
 * first, so a member that exists throughout the scan is never missed (dict.h).
 */
#include "sim/redis/commands/members.h"

#define SCAN_DEFAULT_COUNT 10u

/* The cursor is parsed as strtoul would, so -1 is the largest number. */
bool scan_cursor(struct query *query, uint32_t i, struct scan *scan)
{
    struct string word = query_word(query, i);
    bool negative = word.bytes > 0 && word.at[0] == '-', is_valid = word.bytes > negative;
    *scan = (struct scan){.count = SCAN_DEFAULT_COUNT};
    for (uint32_t c = negative; is_valid && c < word.bytes; c++) {
        uint64_t digit = (uint64_t)(word.at[c] - '0');
        is_valid =
            word.at[c] >= '0' && word.at[c] <= '9' && scan->cursor <= (UINT64_MAX - digit) / 10;
        scan->cursor = scan->cursor * 10 + digit;
    }
    scan->cursor = negative ? 0 - scan->cursor : scan->cursor;
    if (!is_valid)
        reply_error(query->reply, "ERR invalid cursor");
    return is_valid;
}

bool scan_options(struct query *query, uint32_t i, struct scan *scan)
{
    int64_t count;
    for (; i < query->count; i += 2) {
        bool counts = query_is(query, i, "COUNT"), matches = query_is(query, i, "MATCH");
        bool types = query->row->first_key == 0 && query_is(query, i, "TYPE");
        if (i + 1 == query->count || (!counts && !matches && !types))
            return query_refuse(query, syntax_error);
        if (matches) {
            scan->pattern = query->words[i + 1];
            continue;
        }
        if (types) {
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

static void member_reply(struct query *query, const struct object *object,
                         const struct member_view *view, const struct scan *scan, uint32_t i,
                         uint32_t *count)
{
    char digits[MEMBER_DIGITS];
    struct string word = view->word(&query->world->region, object, i, digits);
    if (scan->pattern.at != NULL && !string_matches(scan->pattern, word))
        return;
    reply_word(query->reply, word);
    if (view->reply_value != NULL)
        view->reply_value(query, object, i);
    *count += view->reply_value != NULL ? 2 : 1;
}

void members_scan(struct query *query, enum object_type type, const struct member_view *view)
{
    struct object *object;
    struct scan scan;
    uint32_t count = 0;
    if (!scan_cursor(query, 2, &scan) || !query_object(query, 1, type, &object) ||
        (object != NULL && !scan_options(query, 3, &scan)))
        return;
    uint32_t all = object == NULL ? 0 : object_count(object);
    uint32_t from = scan.cursor == 0 || scan.cursor > all ? all : (uint32_t)scan.cursor;
    uint32_t seen = scan.count < from ? scan.count : from;
    /* A small object is returned in one call. */
    bool at_once = object == NULL || object->large == 0;
    reply_array(query->reply, 2);
    reply_number_word(query->reply, at_once ? 0 : from - seen);
    uint32_t begun = reply_array_begin(query->reply);
    for (uint32_t i = 0; i < (at_once ? all : seen); i++)
        member_reply(query, object, view, &scan, at_once ? i : from - 1 - i, &count);
    reply_array_end(query->reply, begun, count);
    query->cost_ns += (uint64_t)REPLY_ELEMENT_NS * (at_once ? all : seen);
}
