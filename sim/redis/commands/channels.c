/* Implements the Pub/Sub commands for apps (pubsub.c of Redis 7.0). */
#include "sim/redis/commands/query.h"

/* Sentinels subscribe to their own channel (watched.c), and simulated servers to a pattern
 * (sim/redis/pubsub.c). */
static const struct string sentinel_channel = {"__sentinel__:hello", 18},
                           room_pattern = {"room:*", 6};

/* --- Subscribing and unsubscribing ------------------------------------------------------------ */

void unsubscribe_all(struct world *world, uint32_t id, struct redis_client_state *client)
{
    store_at(world, id)->visitors.listeners -= redis_client_is_subscribed(client);
    store_at(world, id)->visitors.shard_subscriber_count -=
        client->shard_subscriptions.channels.count != 0;
    subscription_set_clear(&world->region, &client->subscriptions);
    subscription_set_clear(&world->region, &client->shard_subscriptions);
}

/* Implements SUBSCRIBE, UNSUBSCRIBE, PSUBSCRIBE and PUNSUBSCRIBE. */
void redis_subscribe(struct query *query)
{
    struct redis_client_state *state = query->visitor;
    bool was_subscribed = redis_client_is_subscribed(state);
    subscription_set_run_command(query->reply, &state->subscriptions, query->words, query->count);
    query->is_push = true;
    store_at(query->world, query->id)->visitors.listeners +=
        (uint32_t)redis_client_is_subscribed(state) - (uint32_t)was_subscribed;
}

/* --- Delivering messages ---------------------------------------------------------------------- */

/* Sends the message to one client, once for each of its matching subscriptions. */
static uint32_t deliver_to_subscriber(struct world *world, uint32_t id, uint32_t connection,
                                      struct string channel, struct string message)
{
    const struct redis_client_state *state;
    uint32_t count = 0;
    for (uint32_t subscription = 0;
         (state = redis_client_state_of(world, id, connection)) != NULL &&
         subscription <= state->subscriptions.patterns.count;
         subscription++) {
        struct reply reply = {.world = world, .protocol = state->protocol};
        if (!subscription_build_message(&reply, &state->subscriptions, subscription, channel,
                                        message))
            continue;
        store_at(world, id)->extra_ns += DELIVERY_NS;
        query_push(world, id, connection, &reply);
        reply_release(&reply);
        count++;
    }
    return count;
}

uint32_t pubsub_deliver_to_apps(struct world *world, uint32_t id, struct string channel,
                                struct string message)
{
    const struct store *redis = store_at(world, id);
    uint32_t count = 0;
    for (uint32_t i = redis->visitors.listeners == 0 ? 0 : redis->clients.count; i-- > 0;) {
        const struct store_client *client = vector_at(&world->region, &redis->clients, i);
        if (client->state != 0)
            count += deliver_to_subscriber(world, id, client->connection, channel, message);
    }
    return count;
}

void redis_publish(struct query *query)
{
    struct string channel = query->words[1];
    uint32_t sentinels = string_equals(channel, sentinel_channel)
                             ? store_at(query->world, query->id)->subscribers.count
                             : 0;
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
    const struct redis_client_state *state =
        client->state == 0 ? NULL : arena_at(&query->world->region, client->state);
    return state == NULL ? NULL
           : patterns    ? &state->subscriptions.patterns
                         : &state->subscriptions.channels;
}

/* Counts the subscribers of `name` among the first `end` clients. */
static uint32_t count_subscribers(const struct query *query, struct string name, uint32_t end,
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
    const struct store *redis = store_at(query->world, query->id);
    uint32_t count = 0, client_count = redis->visitors.listeners == 0 ? 0 : redis->clients.count;
    for (uint32_t i = 0; i < client_count; i++) {
        const struct vector *list = client_subscriptions_at(query, i, patterns);
        for (uint32_t n = 0; list != NULL && n < list->count; n++) {
            struct string name = subscription_name(&query->world->region, list, n);
            if ((match != NULL && !string_matches(*match, name)) ||
                count_subscribers(query, name, i, patterns) != 0)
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
    const struct store *redis = store_at(query->world, query->id);
    struct string match = query->count > 2 ? query->words[2] : string_of("*");
    if (query->count > 3) {
        reply_error_of(query->reply,
                       "ERR unknown subcommand or wrong number of arguments for '{0}'. Try PUBSUB "
                       "HELP.",
                       query->words[1], query->words[1]);
        return;
    }
    uint32_t reply_start = reply_array_begin(query->reply);
    uint32_t count = count_subscription_names(query, false, &match);
    if (redis->subscribers.count != 0 && string_matches(match, sentinel_channel) &&
        count_subscribers(query, sentinel_channel, redis->clients.count, false) == 0) {
        reply_word(query->reply, sentinel_channel);
        count++;
    }
    reply_array_end(query->reply, reply_start, count);
}

void redis_pubsub_numpat(struct query *query)
{
    const struct store *redis = store_at(query->world, query->id);
    bool has_server_pattern =
        redis->pubsub.subscribers.count != 0 &&
        count_subscribers(query, room_pattern, redis->clients.count, true) == 0;
    reply_integer(query->reply, count_subscription_names(query, true, NULL) + has_server_pattern);
}

void redis_pubsub_numsub(struct query *query)
{
    const struct store *redis = store_at(query->world, query->id);
    reply_array(query->reply, 2 * (query->count - 2));
    for (uint32_t i = 2; i < query->count; i++) {
        uint32_t sentinels =
            string_equals(query->words[i], sentinel_channel) ? redis->subscribers.count : 0;
        reply_word(query->reply, query->words[i]);
        reply_integer(query->reply, sentinels + count_subscribers(query, query->words[i],
                                                                  redis->clients.count, false));
    }
}
