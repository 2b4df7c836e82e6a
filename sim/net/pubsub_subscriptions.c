/* Manages a connection's Pub/Sub subscriptions and builds the messages that it receives. */
#include "sim/net/pubsub_subscriptions.h"

#include <string.h>

/* --- Subscription lists ----------------------------------------------------------------------- */

struct string subscription_name(const struct region *region, const struct vector *list, uint32_t i)
{
    const struct subscription *entry = vector_at(region, list, i);
    return (struct string){arena_at(region, entry->name), entry->bytes};
}

uint32_t subscription_find(const struct region *region, const struct vector *list,
                           struct string name)
{
    for (uint32_t i = 0; i < list->count; i++)
        if (string_equals(subscription_name(region, list, i), name))
            return i;
    return UINT32_MAX;
}

static void subscription_add(struct region *region, struct vector *list, struct string name)
{
    if (subscription_find(region, list, name) != UINT32_MAX)
        return;
    ref at = arena_take(region, (uint64_t)name.bytes + 1);
    struct subscription *entry = at == 0 ? NULL : vector_push(region, list, sizeof *entry);
    if (entry == NULL)
        return;
    memcpy(arena_at(region, at), name.at, name.bytes);
    *entry = (struct subscription){.name = at, .bytes = name.bytes};
}

static void subscription_remove(struct region *region, struct vector *list, uint32_t i)
{
    struct subscription *entry = vector_at(region, list, i);
    arena_give(region, entry->name, (uint64_t)entry->bytes + 1);
    memmove(entry, entry + 1, (list->count - i - 1) * sizeof *entry);
    *(struct subscription *)vector_at(region, list, --list->count) = (struct subscription){0};
    if (list->count == 0)
        vector_clear(region, list);
}

void subscription_set_clear(struct region *region, struct subscription_set *set)
{
    while (set->channels.count != 0)
        subscription_remove(region, &set->channels, set->channels.count - 1);
    while (set->patterns.count != 0)
        subscription_remove(region, &set->patterns, set->patterns.count - 1);
}

/* --- SUBSCRIBE and related commands ----------------------------------------------------------- */

/* Replies with the action, the name and the number of remaining subscriptions. */
static void reply_subscription_change(struct reply *reply, const struct subscription_set *set,
                                      const char *action, const struct string *name)
{
    reply_push(reply, 3);
    reply_words(reply, action);
    if (name == NULL)
        reply_nil(reply);
    else
        reply_word(reply, *name);
    reply_integer(reply, subscription_set_count(set));
}

/* Unsubscribes from everything. Each name is copied into the reply before it is freed. */
static void unsubscribe_from_all(struct reply *reply, struct subscription_set *set,
                                 struct vector *list, const char *action)
{
    struct region *region = &reply->world->region;
    if (list->count == 0)
        reply_subscription_change(reply, set, action, NULL);
    while (list->count != 0) {
        struct string name = subscription_name(region, list, 0);
        reply_push(reply, 3);
        reply_words(reply, action);
        reply_word(reply, name);
        subscription_remove(region, list, 0);
        reply_integer(reply, subscription_set_count(set));
    }
}

void subscription_set_run_command(struct reply *reply, struct subscription_set *set,
                                  const struct string *args, uint32_t count)
{
    struct region *region = &reply->world->region;
    bool is_pattern = string_is(args[0], "PSUBSCRIBE") || string_is(args[0], "PUNSUBSCRIBE");
    bool is_subscribe = string_is(args[0], "PSUBSCRIBE") || string_is(args[0], "SUBSCRIBE") ||
                        string_is(args[0], "SSUBSCRIBE");
    bool is_sharded = string_is(args[0], "SSUBSCRIBE") || string_is(args[0], "SUNSUBSCRIBE");
    struct vector *list = is_pattern ? &set->patterns : &set->channels;
    const char *action = is_subscribe ? (is_pattern ? "psubscribe" : "subscribe")
                                      : (is_pattern ? "punsubscribe" : "unsubscribe");
    if (is_sharded)
        action = is_subscribe ? "ssubscribe" : "sunsubscribe";
    if (count == 1)
        unsubscribe_from_all(reply, set, list, action);
    for (uint32_t i = 1; i < count; i++) {
        uint32_t index = is_subscribe ? UINT32_MAX : subscription_find(region, list, args[i]);
        if (is_subscribe)
            subscription_add(region, list, args[i]);
        else if (index != UINT32_MAX)
            subscription_remove(region, list, index);
        reply_subscription_change(reply, set, action, &args[i]);
    }
}

/* --- Message delivery ------------------------------------------------------------------------- */

bool subscription_build_message(struct reply *reply, const struct subscription_set *set,
                                uint32_t pattern_number, struct string channel, struct string text)
{
    const struct region *region = &reply->world->region;
    if (pattern_number == 0 && subscription_find(region, &set->channels, channel) == UINT32_MAX)
        return false;
    if (pattern_number != 0 &&
        !string_matches(subscription_name(region, &set->patterns, pattern_number - 1), channel))
        return false;
    reply_push(reply, pattern_number == 0 ? 3 : 4);
    reply_words(reply, pattern_number == 0 ? "message" : "pmessage");
    if (pattern_number != 0)
        reply_word(reply, subscription_name(region, &set->patterns, pattern_number - 1));
    reply_word(reply, channel);
    reply_word(reply, text);
    return true;
}
