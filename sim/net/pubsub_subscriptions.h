/*
 * The Pub/Sub channels and patterns that an app's connection subscribes to on Redis or a Sentinel,
 * and the messages that it receives (pubsub.c of Redis 7.0).
 */
#ifndef SIM_NET_PUBSUB_SUBSCRIPTIONS_H
#define SIM_NET_PUBSUB_SUBSCRIPTIONS_H

#include "sim/net/reply.h"

/* Subscriptions are kept in the order in which they were made. */
struct subscription_set {
    struct vector channels; /* struct subscription */
    struct vector patterns;
};
struct subscription {
    ref name;
    uint32_t bytes;
};

static inline uint32_t subscription_set_count(const struct subscription_set *set)
{
    return set->channels.count + set->patterns.count;
}
void subscription_set_clear(struct region *region, struct subscription_set *set);

/* Executes SUBSCRIBE, UNSUBSCRIBE, PSUBSCRIBE or PUNSUBSCRIBE, and replies once for each name.
 * SSUBSCRIBE and SUNSUBSCRIBE also use this, with a separate `set`. */
void subscription_set_run_command(struct reply *reply, struct subscription_set *set,
                                  const struct string *args, uint32_t count);

struct string subscription_name(const struct region *region, const struct vector *list, uint32_t i);
/* Returns UINT32_MAX if the name is not in the list. */
uint32_t subscription_find(const struct region *region, const struct vector *list,
                           struct string name);

/* Builds the message that a subscriber receives for a publish to `channel`. `pattern_number` is 0
 * for the channel subscription, and higher values select its patterns. Returns false if that
 * subscription does not match. */
bool subscription_build_message(struct reply *reply, const struct subscription_set *set,
                                uint32_t pattern_number, struct string channel, struct string text);

#endif
