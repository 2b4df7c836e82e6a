/*
 * Answers in RESP, the protocol of Redis: built up value by value, in version 2 or 3.
 *
 * A connection gets the bytes as they are; `tell` shows them as redis-cli prints them.
 */
#ifndef SIM_NET_REPLY_H
#define SIM_NET_REPLY_H

#include "sim/engine/world.h"
#include "sim/net/redis_string.h"

/* Stands in the region: give it back with reply_release when its bytes were taken. */
struct reply {
    struct world *world;
    ref at;
    uint32_t used, limit;
    uint32_t protocol; /* 2 or 3 */
};

void reply_release(struct reply *reply);
static inline const char *reply_bytes(const struct reply *reply)
{
    return reply->at == 0 ? "" : arena_at(&reply->world->region, reply->at);
}

void reply_status(struct reply *reply, const char *words); /* +OK */
void reply_error(struct reply *reply, const char *words);  /* -ERR ...; line ends become blanks */
/* The same from a template: {0} stands for `a`, {1} for `b`. */
void reply_error_of(struct reply *reply, const char *template, struct string a, struct string b);
/* "ERR unknown command 'FOO', with args beginning with: 'a' " */
void reply_unknown(struct reply *reply, const struct string *words, uint32_t count);
/* The version that HELLO asks for; false: it is not 2 or 3, and the answer says so. */
bool reply_version(struct reply *reply, struct string word, int64_t *version);
void reply_integer(struct reply *reply, int64_t number);
void reply_word(struct reply *reply, struct string word);    /* $5 */
void reply_words(struct reply *reply, const char *words);    /* the same, of a string */
void reply_number_word(struct reply *reply, int64_t number); /* a number as a word */
void reply_nil(struct reply *reply);                         /* $-1; 3: _ */
void reply_nil_array(struct reply *reply);                   /* *-1; 3: _ */
/* Text for people, which redis-cli prints as it is: 3: =15 txt:... */
void reply_verbatim(struct reply *reply, struct string words);

void reply_array(struct reply *reply, uint32_t count);
void reply_map(struct reply *reply, uint32_t pairs);  /* 2: an array of twice as many */
void reply_set(struct reply *reply, uint32_t count);  /* 2: an array */
void reply_push(struct reply *reply, uint32_t count); /* 2: an array: a message nobody asked for */
/* An array whose length shows at its end: begin, add the elements, end. */
uint32_t reply_array_begin(struct reply *reply);
void reply_array_end(struct reply *reply, uint32_t begun, uint32_t count);
/* Text for people that is longer than a buffer: begin, add its pieces by reply_raw, end. */
void reply_verbatim_end(struct reply *reply, uint32_t begun);

void reply_raw(struct reply *reply, const char *at, uint32_t bytes); /* RESP already */

/* --- reply_format.c ------------------------------------------------------------------------------
 */

/* As redis-cli --no-raw prints it, without the last end of line.  `plain`: words without quotes, as
 * it does for INFO. */
void reply_show(struct text *text, const char *at, uint32_t bytes, bool plain);

#endif
