/* Manages a connection's Pub/Sub subscriptions and builds the messages that it receives. */
#include "sim/net/pubsub_subscriptions.h"

#include <string.h>

/* --- Subscription lists ----------------------------------------------------------------------- */

struct string subscription_name(const struct region *region, const struct vector *list, uint32_t i)
{
    const struct subscription *row = vector_at(region, list, i);
    return (struct string){arena_at(region, row->name), row->bytes};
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
    struct subscription *row = at == 0 ? NULL : vector_push(region, list, sizeof *row);
    if (row == NULL)
        return;
    memcpy(arena_at(region, at), name.at, name.bytes);
    *row = (struct subscription){.name = at, .bytes = name.bytes};
}

static void subscription_remove(struct region *region, struct vector *list, uint32_t i)
{
    struct subscription *row = vector_at(region, list, i);
    arena_give(region, row->name, (uint64_t)row->bytes + 1);
    memmove(row, row + 1, (list->count - i - 1) * sizeof *row);
    *(struct subscription *)vector_at(region, list, --list->count) = (struct subscription){0};
    if (list->count == 0)
        vector_clear(region, list);
}

void listening_end(struct region *region, struct listening *to)
{
    while (to->channels.count != 0)
        subscription_remove(region, &to->channels, to->channels.count - 1);
    while (to->patterns.count != 0)
        subscription_remove(region, &to->patterns, to->patterns.count - 1);
}

/* --- SUBSCRIBE and related commands ----------------------------------------------------------- */

/* Replies with the action, the name and the number of remaining subscriptions. */
static void reply_subscription_change(struct reply *reply, const struct listening *to,
                                      const char *what, const struct string *name)
{
    reply_push(reply, 3);
    reply_words(reply, what);
    if (name == NULL)
        reply_nil(reply);
    else
        reply_word(reply, *name);
    reply_integer(reply, listening_count(to));
}

/* Unsubscribes from everything. Each name is copied into the reply before it is freed. */
static void unsubscribe_from_all(struct reply *reply, struct listening *to, struct vector *list,
                                 const char *what)
{
    struct region *region = &reply->world->region;
    if (list->count == 0)
        reply_subscription_change(reply, to, what, NULL);
    while (list->count != 0) {
        struct string name = subscription_name(region, list, 0);
        reply_push(reply, 3);
        reply_words(reply, what);
        reply_word(reply, name);
        subscription_remove(region, list, 0);
        reply_integer(reply, listening_count(to));
    }
}

void listening_change(struct reply *reply, struct listening *to, const struct string *words,
                      uint32_t count)
{
    struct region *region = &reply->world->region;
    bool patterns = string_is(words[0], "PSUBSCRIBE") || string_is(words[0], "PUNSUBSCRIBE");
    bool subscribes = string_is(words[0], "PSUBSCRIBE") || string_is(words[0], "SUBSCRIBE") ||
                      string_is(words[0], "SSUBSCRIBE");
    bool shards = string_is(words[0], "SSUBSCRIBE") || string_is(words[0], "SUNSUBSCRIBE");
    struct vector *list = patterns ? &to->patterns : &to->channels;
    const char *what = subscribes ? (patterns ? "psubscribe" : "subscribe")
                                  : (patterns ? "punsubscribe" : "unsubscribe");
    if (shards)
        what = subscribes ? "ssubscribe" : "sunsubscribe";
    if (count == 1)
        unsubscribe_from_all(reply, to, list, what);
    for (uint32_t i = 1; i < count; i++) {
        uint32_t index = subscribes ? UINT32_MAX : subscription_find(region, list, words[i]);
        if (subscribes)
            subscription_add(region, list, words[i]);
        else if (index != UINT32_MAX)
            subscription_remove(region, list, index);
        reply_subscription_change(reply, to, what, &words[i]);
    }
}

/* --- Message delivery ------------------------------------------------------------------------- */

bool listening_build_message(struct reply *reply, const struct listening *to, uint32_t by,
                             struct string channel, struct string words)
{
    const struct region *region = &reply->world->region;
    if (by == 0 && subscription_find(region, &to->channels, channel) == UINT32_MAX)
        return false;
    if (by != 0 && !string_matches(subscription_name(region, &to->patterns, by - 1), channel))
        return false;
    reply_push(reply, by == 0 ? 3 : 4);
    reply_words(reply, by == 0 ? "message" : "pmessage");
    if (by != 0)
        reply_word(reply, subscription_name(region, &to->patterns, by - 1));
    reply_word(reply, channel);
    reply_word(reply, words);
    return true;
}
