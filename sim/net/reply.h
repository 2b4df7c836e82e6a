/*
 * Builds Redis replies value by value, in RESP2 or RESP3.
 *
 * A connection receives the bytes unchanged, and the `tell` command formats them as redis-cli does.
 */
#ifndef SIM_NET_REPLY_H
#define SIM_NET_REPLY_H

#include "sim/engine/world.h"
#include "sim/net/redis_string.h"

/* The buffer is allocated in the region. Free it with reply_release after consuming its bytes. */
struct reply {
    struct world *world;
    ref at;
    uint32_t used, capacity;
    uint32_t protocol; /* 2 or 3 */
};

void reply_release(struct reply *reply);
static inline const char *reply_bytes(const struct reply *reply)
{
    return reply->at == 0 ? "" : arena_at(&reply->world->region, reply->at);
}

void reply_status(struct reply *reply, const char *text); /* +OK */
/* -ERR ..., with line breaks replaced by spaces */
void reply_error(struct reply *reply, const char *text);
/* Builds an error from a template, in which {0} is `a` and {1} is `b`. */
void reply_error_of(struct reply *reply, const char *template, struct string a, struct string b);
/* "ERR unknown command 'FOO', with args beginning with: 'a' " */
void reply_unknown_command(struct reply *reply, const struct string *args, uint32_t count);
/* Parses the protocol version of HELLO. If it is not 2 or 3, adds an error reply and returns
 * false. */
bool reply_parse_protocol_version(struct reply *reply, struct string value, int64_t *version);
void reply_integer(struct reply *reply, int64_t number);
void reply_word(struct reply *reply, struct string value);   /* a bulk string */
void reply_words(struct reply *reply, const char *text);     /* a bulk string, from a C string */
void reply_number_word(struct reply *reply, int64_t number); /* a number as a bulk string */
void reply_nil(struct reply *reply);                         /* $-1, or _ in RESP3 */
void reply_nil_array(struct reply *reply);                   /* *-1, or _ in RESP3 */
/* A verbatim string, which redis-cli prints unchanged. In RESP3 it has the form =15 txt:... */
void reply_verbatim(struct reply *reply, struct string text);

void reply_array(struct reply *reply, uint32_t count);
void reply_map(struct reply *reply, uint32_t pairs); /* in RESP2, an array twice as long */
void reply_set(struct reply *reply, uint32_t count); /* in RESP2, an array */
/* an out-of-band message; in RESP2, an array */
void reply_push(struct reply *reply, uint32_t count);
/* Builds an array whose length is not known in advance. Call begin, add the elements, and call
 * end. */
uint32_t reply_array_begin(struct reply *reply);
void reply_array_end(struct reply *reply, uint32_t start, uint32_t count);
/* Ends a verbatim string that was started with reply_array_begin and added in pieces with
 * reply_raw. */
void reply_verbatim_end(struct reply *reply, uint32_t start);

/* Appends bytes without encoding them. */
void reply_raw(struct reply *reply, const char *at, uint32_t bytes);

/* --- reply_format.c ------------------------------------------------------------------------------
 */

/* Formats a reply as redis-cli --no-raw prints it, without the final newline. With `plain`,
 * strings are not quoted, as for INFO. */
void reply_format(struct text *text, const char *at, uint32_t bytes, bool plain);
/* Formats a reply as redis-cli --raw does, with one value on each line. */
void reply_format_raw(struct text *text, const char *at, uint32_t bytes);

#endif
