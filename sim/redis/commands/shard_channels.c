/*
 * Implements sharded Pub/Sub, whose channels belong to a slot just as keys do (pubsub.c of Redis
 * 7.0).
 */
#include "sim/redis/commands/query.h"

static struct redis_client_state *shard_subscriber_at(const struct world *world, uint32_t id,
                                                      uint32_t i)
{
    const struct store_client *client = vector_at(&world->region, &store_at(world, id)->clients, i);
    struct redis_client_state *state =
        client->state == 0 ? NULL : arena_at(&world->region, client->state);
    return state == NULL || state->shard_subscriptions.channels.count == 0 ? NULL : state;
}

static uint32_t shard_clients_to_check(const struct world *world, uint32_t id)
{
    const struct store *redis = store_at(world, id);
    return redis->visitors.shard_subscriber_count == 0 ? 0 : redis->clients.count;
}

static void change_shard_subscriptions(struct reply *reply, uint32_t id,
                                       struct redis_client_state *state, const struct string *argv,
                                       uint32_t argc)
{
    struct visitors *registry = &store_at(reply->world, id)->visitors;
    registry->listeners -= redis_client_is_subscribed(state);
    registry->shard_subscriber_count -= state->shard_subscriptions.channels.count != 0;
    subscription_set_run_command(reply, &state->shard_subscriptions, argv, argc);
    registry->listeners += redis_client_is_subscribed(state);
    registry->shard_subscriber_count += state->shard_subscriptions.channels.count != 0;
}

/* Implements SSUBSCRIBE and SUNSUBSCRIBE. */
void redis_ssubscribe(struct query *query)
{
    if (query->visitor->multi != MULTI_NO && query_is(query, 0, "SSUBSCRIBE")) {
        reply_error(query->reply, "ERR SSUBSCRIBE isn't allowed for a DENY BLOCKING client");
        return;
    }
    change_shard_subscriptions(query->reply, query->id, query->visitor, query->words, query->count);
    query->is_push = true;
}

void redis_spublish(struct query *query)
{
    reply_integer(query->reply, pubsub_spublish_from_app(query->world, query->id, query->words[1],
                                                         query->words[2]));
}

uint32_t shard_channels_deliver(struct world *world, uint32_t id, struct string channel,
                                struct string message)
{
    uint32_t count = 0;
    for (uint32_t i = shard_clients_to_check(world, id); i-- > 0;) {
        const struct redis_client_state *state = shard_subscriber_at(world, id, i);
        if (state == NULL || subscription_find(&world->region, &state->shard_subscriptions.channels,
                                               channel) == UINT32_MAX)
            continue;
        struct reply reply = {.world = world, .protocol = state->protocol};
        reply_push(&reply, 3);
        reply_words(&reply, "smessage");
        reply_word(&reply, channel);
        reply_word(&reply, message);
        store_at(world, id)->extra_ns += DELIVERY_NS;
        query_push(world, id, state->connection, &reply);
        reply_release(&reply);
        count++;
    }
    return count;
}

/* --- Losing slots ----------------------------------------------------------------------------- */

/* A failover moves thousands of slots, so they are only marked here, and the subscribers are
 * checked once afterward. */
void shard_channels_mark_slot_removed(struct world *world, uint32_t id, uint32_t slot)
{
    struct visitors *registry = &store_at(world, id)->visitors;
    if (registry->slots_left == 0 && registry->shard_subscriber_count != 0)
        registry->slots_left = arena_take(&world->region, SLOTS / 8);
    if (registry->slots_left != 0)
        ((uint8_t *)arena_at(&world->region, registry->slots_left))[slot / 8] |=
            (uint8_t)(1u << slot % 8);
}

static void unsubscribe_from_lost_slots(struct world *world, uint32_t id,
                                        struct redis_client_state *state,
                                        const uint8_t *removed_slots)
{
    for (uint32_t i = state->shard_subscriptions.channels.count; i-- > 0;) {
        struct string name =
            subscription_name(&world->region, &state->shard_subscriptions.channels, i);
        uint32_t slot = slot_of(name.at, name.bytes);
        if ((removed_slots[slot / 8] >> slot % 8 & 1) == 0)
            continue;
        struct reply reply = {.world = world, .protocol = state->protocol};
        struct reply copy = {.world = world}; /* Unsubscribing frees the name. */
        reply_raw(&copy, name.at, name.bytes);
        const struct string argv[] = {string_of("SUNSUBSCRIBE"), {reply_bytes(&copy), copy.used}};
        change_shard_subscriptions(&reply, id, state, argv, 2);
        query_push(world, id, state->connection, &reply);
        reply_release(&reply);
        reply_release(&copy);
    }
}

void shard_channels_unsubscribe_removed(struct world *world, uint32_t id)
{
    struct visitors *registry = &store_at(world, id)->visitors;
    if (registry->slots_left == 0)
        return;
    for (uint32_t i = shard_clients_to_check(world, id); i-- > 0;)
        if (shard_subscriber_at(world, id, i) != NULL &&
            shard_subscriber_at(world, id, i)->closes == 0)
            unsubscribe_from_lost_slots(world, id, shard_subscriber_at(world, id, i),
                                        arena_at(&world->region, registry->slots_left));
    arena_give(&world->region, registry->slots_left, SLOTS / 8);
    registry->slots_left = 0;
}

/* --- PUBSUB ----------------------------------------------------------------------------------- */

/* Maps each channel to its number of subscribers. */
static struct dict count_shard_subscribers(const struct query *query)
{
    struct region *region = &query->world->region;
    struct dict channels = {0};
    bool created;
    for (uint32_t i = 0; i < shard_clients_to_check(query->world, query->id); i++) {
        const struct redis_client_state *state = shard_subscriber_at(query->world, query->id, i);
        for (uint32_t n = 0; state != NULL && n < state->shard_subscriptions.channels.count; n++) {
            struct string name = subscription_name(region, &state->shard_subscriptions.channels, n);
            struct dict_entry *entry = dict_put(region, &channels, name, &created);
            if (entry != NULL)
                entry->value = created ? 1 : entry->value + 1;
        }
    }
    return channels;
}

void redis_pubsub_shardchannels(struct query *query)
{
    struct region *region = &query->world->region;
    if (query->count > 3) {
        reply_subcommand_syntax_error(query);
        return;
    }
    struct dict channels = count_shard_subscribers(query);
    uint32_t reply_start = reply_array_begin(query->reply), count = 0;
    for (uint32_t i = 0; i < channels.rows.count; i++) {
        struct string name = dict_entry_key(region, dict_at(region, &channels, i));
        if (query->count == 3 && !string_matches(query->words[2], name))
            continue;
        reply_word(query->reply, name);
        count++;
    }
    reply_array_end(query->reply, reply_start, count);
    dict_clear(region, &channels);
}

void redis_pubsub_shardnumsub(struct query *query)
{
    struct dict channels = count_shard_subscribers(query);
    reply_array(query->reply, 2 * (query->count - 2));
    for (uint32_t i = 2; i < query->count; i++) {
        const struct dict_entry *entry =
            dict_find(&query->world->region, &channels, query->words[i]);
        reply_word(query->reply, query->words[i]);
        reply_integer(query->reply, entry == NULL ? 0 : (int64_t)entry->value);
    }
    dict_clear(&query->world->region, &channels);
}
