/*
 * The Pub/Sub channels and patterns that an app's connection subscribes to on Redis or a Sentinel,
 * and the messages that it receives (pubsub.c of Redis 7.0).
 */
#ifndef SIM_NET_PUBSUB_SUBSCRIPTIONS_H
#define SIM_NET_PUBSUB_SUBSCRIPTIONS_H

#include "sim/net/reply.h"

/* Subscriptions are kept in the order in which they were made. */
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

/* Executes SUBSCRIBE, UNSUBSCRIBE, PSUBSCRIBE or PUNSUBSCRIBE, and replies once for each name.
 * SSUBSCRIBE and SUNSUBSCRIBE also use this, with a separate `to`. */
void listening_change(struct reply *reply, struct listening *to, const struct string *words,
                      uint32_t count);

struct string subscription_name(const struct region *region, const struct vector *list, uint32_t i);
/* Returns UINT32_MAX if the name is not in the list. */
uint32_t subscription_find(const struct region *region, const struct vector *list,
                           struct string name);

/* Builds the message that a subscriber receives for a publish to `channel`. `by` is 0 for the
 * channel subscription, and higher values select its patterns. Returns false if that
 * subscription does not match. */
bool listening_build_message(struct reply *reply, const struct listening *to, uint32_t by,
                             struct string channel, struct string words);

#endif
