/* See session_keys.h. */
#include "sim/redis/session_keys.h"

#include <string.h>

#include "sim/engine/minmax.h"

/* Multiplying by an odd number permutes the 32-bit numbers, and its inverse restores them. */
#define SESSION_ID_FACTOR  0x9e3779b1u
#define SESSION_ID_INVERSE 0x0e8b2f51u
#define SESSION_ID_OFFSET  0x5b1f09c4u

static const char session_id_digits[] = "0123456789abcdef";

/* --- Names ------------------------------------------------------------------------------------ */

void session_keys_append_name(struct text *text, uint32_t key)
{
    const uint32_t id = key * SESSION_ID_FACTOR + SESSION_ID_OFFSET;
    text_add(text, SESSION_KEY_PREFIX);
    for (unsigned digit = SESSION_KEY_DIGITS; digit-- > 0;)
        text_add_char(text, session_id_digits[id >> 4 * digit & 15]);
}

uint32_t session_keys_find(const struct world *world, struct string name)
{
    const uint32_t prefix_bytes = SESSION_KEY_BYTES - SESSION_KEY_DIGITS;
    if (name.bytes != SESSION_KEY_BYTES || memcmp(name.at, SESSION_KEY_PREFIX, prefix_bytes) != 0)
        return UINT32_MAX;

    uint32_t id = 0;
    for (uint32_t i = prefix_bytes; i < name.bytes; i++) {
        const char *digit = memchr(session_id_digits, name.at[i], sizeof session_id_digits - 1);
        if (digit == NULL)
            return UINT32_MAX;
        id = id << 4 | (uint32_t)(digit - session_id_digits);
    }

    const uint32_t key = (id - SESSION_ID_OFFSET) * SESSION_ID_INVERSE;
    if (!session_keys_contain(world, key))
        return UINT32_MAX;
    return key;
}

struct key_sizes session_keys_sizes(uint32_t count, uint32_t value_bytes)
{
    const struct key_sizes each = key_sizes_of(&(struct key_shape){
        .key_bytes = SESSION_KEY_BYTES, .value_bytes = value_bytes, .expires = true});
    return (struct key_sizes){count * each.data_bytes, count * each.rdb_bytes,
                              count * each.aof_bytes};
}

/* --- Expiry ----------------------------------------------------------------------------------- */

uint64_t session_keys_expire_ms(const struct session_range *sessions, uint32_t key)
{
    /* The product of the span and the number could overflow. */
    const uint64_t span_ms = sessions->last_expire_ms - sessions->first_expire_ms;
    return sessions->first_expire_ms + span_ms / sessions->count * key +
           span_ms % sessions->count * key / sessions->count;
}

void session_keys_fill_row(struct world *world, struct keyspace *keys, struct key_row *row,
                           uint32_t key)
{
    struct key_extra *extra = key_ensure_extra(world, keys, row, key);
    if (extra == NULL)
        return;

    extra->expire_ms = session_keys_expire_ms(journal_get_sessions(world), key);
    extra->asked = 1;
    row->use |= KEY_EXPIRES;
    keys->range.rowless_sessions--;
}

void session_keys_create_due_rows(struct world *world, struct keyspace *keys)
{
    struct key_range *range = &keys->range;
    while (range->rowless_sessions != 0 && range->next_due < range->count &&
           session_keys_expire_ms(journal_get_sessions(world), range->next_due) <=
               world->now_ns / MS_NS &&
           key_need(world, keys, range->next_due) != NULL)
        range->next_due++;
}

uint64_t session_keys_sum_rowless_ttl_ms(const struct world *world, const struct keyspace *keys)
{
    const struct session_range *sessions = journal_get_sessions(world);
    const uint64_t now_ms = world->now_ns / MS_NS;
    if (now_ms >= sessions->last_expire_ms)
        return 0;

    const uint64_t next_ms = max_u64(now_ms, sessions->first_expire_ms);
    return keys->range.rowless_sessions * ((next_ms + sessions->last_expire_ms) / 2 - now_ms);
}
