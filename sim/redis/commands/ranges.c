/* Implements the substring commands APPEND, SETRANGE and GETRANGE (t_string.c of Redis 7.0). */
#include "sim/redis/commands/query.h"

/* proto-max-bulk-len */
#define STRING_MAX_BYTES (512ll << 20)

static bool check_string_length(struct query *query, int64_t length, uint32_t added_bytes)
{
    if (length <= STRING_MAX_BYTES - added_bytes)
        return true;
    return query_refuse(query, "ERR string exceeds maximum allowed size (proto-max-bulk-len)");
}

void redis_append(struct query *query)
{
    struct string value, suffix = query->words[2];
    bool exists;
    if (!query_string(query, 1, &value, &exists) ||
        !check_string_length(query, value.bytes, suffix.bytes))
        return;
    if (exists)
        query_edit(query, query->words[1], EDIT_APPEND, &suffix, 1, 0);
    else
        query_set(query, query->words[1], suffix, ENTRY_SAID);
    reply_integer(query->reply, (int64_t)value.bytes + suffix.bytes);
}

void redis_setrange(struct query *query)
{
    struct string value, replacement = query->words[3];
    int64_t offset;
    bool exists;
    if (!query_number(query, 2, &offset))
        return;
    if (offset < 0) {
        reply_error(query->reply, "ERR offset is out of range");
        return;
    }
    if (!query_string(query, 1, &value, &exists))
        return;
    if (replacement.bytes != 0) {
        if (!check_string_length(query, offset, replacement.bytes))
            return;
        query_edit_number(query, query->words[1], EDIT_SETRANGE, offset, &replacement, 0);
    }
    int64_t end = replacement.bytes == 0 ? 0 : offset + replacement.bytes;
    reply_integer(query->reply, end > value.bytes ? end : value.bytes);
}

/* Implements GETRANGE and SUBSTR. Unlike in LRANGE, an end before the start of the value is
 * clamped to the first byte. */
void redis_getrange(struct query *query)
{
    struct string value;
    int64_t start, end;
    bool exists;
    if (!query_number(query, 2, &start) || !query_number(query, 3, &end) ||
        !query_string(query, 1, &value, &exists))
        return;
    bool backwards = start < 0 && end < 0 && start > end;
    start += start < 0 ? value.bytes : 0;
    end += end < 0 ? value.bytes : 0;
    start = start < 0 ? 0 : start;
    end = end < 0 ? 0 : end;
    end = end >= value.bytes ? (int64_t)value.bytes - 1 : end;
    if (backwards || start > end)
        reply_words(query->reply, "");
    else
        reply_word(query->reply, (struct string){value.at + start, (uint32_t)(end - start + 1)});
}
