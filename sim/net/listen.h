/*
 * Channels and patterns of Pub/Sub that an app's connection listens to, and how it hears of them:
 * at a store, or at a Sentinel (pubsub.c of Redis 7.0).
 */
#ifndef SIM_NET_LISTEN_H
#define SIM_NET_LISTEN_H

#include "sim/net/reply.h"

/* In the order in which it began to listen. */
struct listening {
    struct vector channels; /* struct subscription */
    struct vector patterns;
};
struct subscription {
    ref name;
    uint32_t bytes;
};

static inline uint32_t listening_count(const struct listening *to)
{
    return to->channels.count + to->patterns.count;
}
void listening_end(struct region *region, struct listening *to);

/* SUBSCRIBE, UNSUBSCRIBE, PSUBSCRIBE and PUNSUBSCRIBE: does it, and answers once for each name.
 * SSUBSCRIBE and SUNSUBSCRIBE, too, with a `to` of their own. */
void listening_change(struct reply *reply, struct listening *to, const struct string *words,
                      uint32_t count);

struct string subscription_name(const struct region *region, const struct vector *list, uint32_t i);
/* UINT32_MAX: it is not in the list. */
uint32_t subscription_find(const struct region *region, const struct vector *list,
                           struct string name);

/* What it hears when something is said in a channel: 0 is by the channel itself, the others are its
 * patterns.  False: not by this one. */
bool listening_hears(struct reply *reply, const struct listening *to, uint32_t by,
                     struct string channel, struct string words);

#endif
