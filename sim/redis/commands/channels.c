/* Implements the Pub/Sub commands for apps (pubsub.c of Redis 7.0). */
#include "sim/redis/commands/query.h"

/* Sentinels subscribe to their own channel (watched.c), and simulated servers to a pattern
 * (sim/redis/pubsub.c). */
static const struct string hello = {"__sentinel__:hello", 18}, rooms = {"room:*", 6};

/* --- Subscribing and unsubscribing ------------------------------------------------------------ */

void subscriptions_forget(struct world *world, uint32_t id, struct redis_client_state *visitor)
{
    store_at(world, id)->visitors.listeners -= redis_client_is_subscribed(visitor);
    store_at(world, id)->visitors.shard_listeners -= visitor->shards.channels.count != 0;
    listening_end(&world->region, &visitor->listening);
    listening_end(&world->region, &visitor->shards);
}

/* Implements SUBSCRIBE, UNSUBSCRIBE, PSUBSCRIBE and PUNSUBSCRIBE. */
void redis_subscribe(struct query *query)
{
    struct redis_client_state *visitor = query->visitor;
    bool was_subscribed = redis_client_is_subscribed(visitor);
    listening_change(query->reply, &visitor->listening, query->words, query->count);
    query->pushes = true;
    store_at(query->world, query->id)->visitors.listeners +=
        (uint32_t)redis_client_is_subscribed(visitor) - (uint32_t)was_subscribed;
}

/* --- Delivering messages ---------------------------------------------------------------------- */

/* Sends the message to one client, once for each of its matching subscriptions. */
static uint32_t deliver_to_subscriber(struct world *world, uint32_t id, uint32_t connection,
                                      struct string channel, struct string words)
{
    const struct redis_client_state *visitor;
    uint32_t count = 0;
    for (uint32_t by = 0; (visitor = redis_client_state_of(world, id, connection)) != NULL &&
                          by <= visitor->listening.patterns.count;
         by++) {
        struct reply reply = {.world = world, .protocol = visitor->protocol};
        if (!listening_build_message(&reply, &visitor->listening, by, channel, words))
            continue;
        store_at(world, id)->extra_ns += DELIVERY_NS;
        query_push(world, id, connection, &reply);
        reply_release(&reply);
        count++;
    }
    return count;
}

uint32_t pubsub_deliver_to_apps(struct world *world, uint32_t id, struct string channel,
                                struct string words)
{
    const struct store *store = store_at(world, id);
    uint32_t count = 0;
    for (uint32_t i = store->visitors.listeners == 0 ? 0 : store->clients.count; i-- > 0;) {
        const struct store_client *client = vector_at(&world->region, &store->clients, i);
        if (client->visitor != 0)
            count += deliver_to_subscriber(world, id, client->connection, channel, words);
    }
    return count;
}

void redis_publish(struct query *query)
{
    struct string channel = query->words[1];
    uint32_t sentinels =
        string_equals(channel, hello) ? store_at(query->world, query->id)->subscribers.count : 0;
    reply_integer(query->reply, sentinels + pubsub_publish_from_app(query->world, query->id,
                                                                    channel, query->words[2]));
}

/* --- PUBSUB -------------------------------------------------------------------------------------
 */

void redis_pubsub_help(struct query *query)
{
    static const char *const lines[] = {
        "PUBSUB <subcommand> [<arg> [value] [opt] ...]. Subcommands are:",
        "CHANNELS [<pattern>]",
        "    Return the currently active channels matching a <pattern> (default: '*').",
        "NUMPAT",
        "    Return number of subscriptions to patterns.",
        "NUMSUB [<channel> ...]",
        "    Return the number of subscribers for the specified channels, excluding",
        "    pattern subscriptions(default: no channels).",
        "SHARDCHANNELS [<pattern>]",
        "    Return the currently active shard level channels matching a <pattern> (default: '*').",
        "SHARDNUMSUB [<shardchannel> ...]",
        "    Return the number of subscribers for the specified shard level channel(s)",
        "HELP",
        "    Prints this help.",
        NULL};
    reply_help(query->reply, lines);
}

/* Returns the channels or patterns of client `i`, or NULL if that client is not an app. */
static const struct vector *client_subscriptions_at(const struct query *query, uint32_t i,
                                                    bool patterns)
{
    const struct store_client *client =
        vector_at(&query->world->region, &store_at(query->world, query->id)->clients, i);
    const struct redis_client_state *visitor =
        client->visitor == 0 ? NULL : arena_at(&query->world->region, client->visitor);
    return visitor == NULL ? NULL
           : patterns      ? &visitor->listening.patterns
                           : &visitor->listening.channels;
}

/* Counts the subscribers of `name` among the first `end` clients. */
static uint32_t listeners_of(const struct query *query, struct string name, uint32_t end,
                             bool patterns)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < end; i++) {
        const struct vector *list = client_subscriptions_at(query, i, patterns);
        count += list != NULL && subscription_find(&query->world->region, list, name) != UINT32_MAX;
    }
    return count;
}

/* Counts the distinct channels or patterns. If `match` is given, counts only the matching names
 * and adds them to the reply. */
static uint32_t count_subscription_names(const struct query *query, bool patterns,
                                         const struct string *match)
{
    const struct store *store = store_at(query->world, query->id);
    uint32_t count = 0, apps = store->visitors.listeners == 0 ? 0 : store->clients.count;
    for (uint32_t i = 0; i < apps; i++) {
        const struct vector *list = client_subscriptions_at(query, i, patterns);
        for (uint32_t n = 0; list != NULL && n < list->count; n++) {
            struct string name = subscription_name(&query->world->region, list, n);
            if ((match != NULL && !string_matches(*match, name)) ||
                listeners_of(query, name, i, patterns) != 0)
                continue;
            count++;
            if (match != NULL)
                reply_word(query->reply, name);
        }
    }
    return count;
}

void redis_pubsub_channels(struct query *query)
{
    const struct store *store = store_at(query->world, query->id);
    struct string match = query->count > 2 ? query->words[2] : string_of("*");
    if (query->count > 3) {
        reply_error_of(query->reply,
                       "ERR unknown subcommand or wrong number of arguments for '{0}'. Try PUBSUB "
                       "HELP.",
                       query->words[1], query->words[1]);
        return;
    }
    uint32_t begun = reply_array_begin(query->reply);
    uint32_t count = count_subscription_names(query, false, &match);
    if (store->subscribers.count != 0 && string_matches(match, hello) &&
        listeners_of(query, hello, store->clients.count, false) == 0) {
        reply_word(query->reply, hello);
        count++;
    }
    reply_array_end(query->reply, begun, count);
}

void redis_pubsub_numpat(struct query *query)
{
    const struct store *store = store_at(query->world, query->id);
    bool servers = store->pubsub.subscribers.count != 0 &&
                   listeners_of(query, rooms, store->clients.count, true) == 0;
    reply_integer(query->reply, count_subscription_names(query, true, NULL) + servers);
}

void redis_pubsub_numsub(struct query *query)
{
    const struct store *store = store_at(query->world, query->id);
    reply_array(query->reply, 2 * (query->count - 2));
    for (uint32_t i = 2; i < query->count; i++) {
        uint32_t sentinels = string_equals(query->words[i], hello) ? store->subscribers.count : 0;
        reply_word(query->reply, query->words[i]);
        reply_integer(query->reply, sentinels + listeners_of(query, query->words[i],
                                                             store->clients.count, false));
    }
}
