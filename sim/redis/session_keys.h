/*
 * With dataset_session_ttl=, the keys of the counted range (key_range.c) are sessions.  Each one's
 * name and expiry time follow from its number, so it needs no row until something touches it.
 */
#ifndef SIM_REDIS_SESSION_KEYS_H
#define SIM_REDIS_SESSION_KEYS_H

#include "sim/redis/key_sizes.h"

#define SESSION_KEY_PREFIX "session:"
#define SESSION_KEY_DIGITS 8u
#define SESSION_KEY_BYTES  ((uint32_t)sizeof SESSION_KEY_PREFIX - 1 + SESSION_KEY_DIGITS)

static inline bool session_keys_contain(const struct world *world, uint32_t key)
{
    return key < journal_get_sessions(world)->count;
}
void session_keys_append_name(struct text *text, uint32_t key);
/* Returns the number of the session with this name, or UINT32_MAX. */
uint32_t session_keys_find(const struct world *world, struct string name);
struct key_sizes session_keys_sizes(uint32_t count, uint32_t value_bytes);

/* Returns when the session expires unless a command changes its TTL. */
uint64_t session_keys_expire_ms(const struct session_range *sessions, uint32_t key);
/* Gives the new row of a session its expiry time. */
void session_keys_fill_row(struct world *world, struct keyspace *keys, struct key_row *row,
                           uint32_t key);
/* Gives a row to each session whose time has come, so that active expiry can sample it. */
void session_keys_create_due_rows(struct world *world, struct keyspace *keys);
/* Estimates the sum of the TTLs of the sessions without a row, from their average. */
uint64_t session_keys_sum_rowless_ttl_ms(const struct world *world, const struct keyspace *keys);

#endif
