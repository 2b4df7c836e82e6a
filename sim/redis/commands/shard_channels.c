/*
 * Implements sharded Pub/Sub, whose channels belong to a slot just as keys do (pubsub.c of Redis
 * 7.0).
 */
#include "sim/redis/commands/query.h"

static struct redis_client_state *listener_at(const struct world *world, uint32_t id, uint32_t i)
{
    const struct store_client *client = vector_at(&world->region, &store_at(world, id)->clients, i);
    struct redis_client_state *visitor =
        client->visitor == 0 ? NULL : arena_at(&world->region, client->visitor);
    return visitor == NULL || visitor->shards.channels.count == 0 ? NULL : visitor;
}

static uint32_t shard_clients_to_check(const struct world *world, uint32_t id)
{
    const struct store *store = store_at(world, id);
    return store->visitors.shard_listeners == 0 ? 0 : store->clients.count;
}

static void shards_change(struct reply *reply, uint32_t id, struct redis_client_state *visitor,
                          const struct string *words, uint32_t count)
{
    struct visitors *visitors = &store_at(reply->world, id)->visitors;
    visitors->listeners -= redis_client_is_subscribed(visitor);
    visitors->shard_listeners -= visitor->shards.channels.count != 0;
    listening_change(reply, &visitor->shards, words, count);
    visitors->listeners += redis_client_is_subscribed(visitor);
    visitors->shard_listeners += visitor->shards.channels.count != 0;
}

/* Implements SSUBSCRIBE and SUNSUBSCRIBE. */
void redis_ssubscribe(struct query *query)
{
    if (query->visitor->multi != MULTI_NO && query_is(query, 0, "SSUBSCRIBE")) {
        reply_error(query->reply, "ERR SSUBSCRIBE isn't allowed for a DENY BLOCKING client");
        return;
    }
    shards_change(query->reply, query->id, query->visitor, query->words, query->count);
    query->pushes = true;
}

void redis_spublish(struct query *query)
{
    reply_integer(query->reply, pubsub_spublish_from_app(query->world, query->id, query->words[1],
                                                         query->words[2]));
}

uint32_t shards_deliver(struct world *world, uint32_t id, struct string channel,
                        struct string words)
{
    uint32_t count = 0;
    for (uint32_t i = shard_clients_to_check(world, id); i-- > 0;) {
        const struct redis_client_state *visitor = listener_at(world, id, i);
        if (visitor == NULL ||
            subscription_find(&world->region, &visitor->shards.channels, channel) == UINT32_MAX)
            continue;
        struct reply reply = {.world = world, .protocol = visitor->protocol};
        reply_push(&reply, 3);
        reply_words(&reply, "smessage");
        reply_word(&reply, channel);
        reply_word(&reply, words);
        store_at(world, id)->extra_ns += DELIVERY_NS;
        query_push(world, id, visitor->connection, &reply);
        reply_release(&reply);
        count++;
    }
    return count;
}

/* --- Losing slots ----------------------------------------------------------------------------- */

/* A failover moves thousands of slots, so they are only marked here, and the subscribers are
 * checked once afterward. */
void shards_slot_left(struct world *world, uint32_t id, uint32_t slot)
{
    struct visitors *visitors = &store_at(world, id)->visitors;
    if (visitors->slots_left == 0 && visitors->shard_listeners != 0)
        visitors->slots_left = arena_take(&world->region, SLOTS / 8);
    if (visitors->slots_left != 0)
        ((uint8_t *)arena_at(&world->region, visitors->slots_left))[slot / 8] |=
            (uint8_t)(1u << slot % 8);
}

static void unsubscribe_from_lost_slots(struct world *world, uint32_t id,
                                        struct redis_client_state *visitor, const uint8_t *left)
{
    for (uint32_t i = visitor->shards.channels.count; i-- > 0;) {
        struct string name = subscription_name(&world->region, &visitor->shards.channels, i);
        uint32_t slot = slot_of(name.at, name.bytes);
        if ((left[slot / 8] >> slot % 8 & 1) == 0)
            continue;
        struct reply reply = {.world = world, .protocol = visitor->protocol};
        struct reply copy = {.world = world}; /* Unsubscribing frees the name. */
        reply_raw(&copy, name.at, name.bytes);
        const struct string words[] = {string_of("SUNSUBSCRIBE"), {reply_bytes(&copy), copy.used}};
        shards_change(&reply, id, visitor, words, 2);
        query_push(world, id, visitor->connection, &reply);
        reply_release(&reply);
        reply_release(&copy);
    }
}

void shards_leave(struct world *world, uint32_t id)
{
    struct visitors *visitors = &store_at(world, id)->visitors;
    if (visitors->slots_left == 0)
        return;
    for (uint32_t i = shard_clients_to_check(world, id); i-- > 0;)
        if (listener_at(world, id, i) != NULL && listener_at(world, id, i)->closes == 0)
            unsubscribe_from_lost_slots(world, id, listener_at(world, id, i),
                                        arena_at(&world->region, visitors->slots_left));
    arena_give(&world->region, visitors->slots_left, SLOTS / 8);
    visitors->slots_left = 0;
}

/* --- PUBSUB ----------------------------------------------------------------------------------- */

/* Maps each channel to its number of subscribers. */
static struct dict count_shard_subscribers(const struct query *query)
{
    struct region *region = &query->world->region;
    struct dict channels = {0};
    bool created;
    for (uint32_t i = 0; i < shard_clients_to_check(query->world, query->id); i++) {
        const struct redis_client_state *visitor = listener_at(query->world, query->id, i);
        for (uint32_t n = 0; visitor != NULL && n < visitor->shards.channels.count; n++) {
            struct string name = subscription_name(region, &visitor->shards.channels, n);
            struct dict_row *row = dict_put(region, &channels, name, &created);
            if (row != NULL)
                row->value = created ? 1 : row->value + 1;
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
    uint32_t begun = reply_array_begin(query->reply), count = 0;
    for (uint32_t i = 0; i < channels.rows.count; i++) {
        struct string name = dict_word(region, dict_at(region, &channels, i));
        if (query->count == 3 && !string_matches(query->words[2], name))
            continue;
        reply_word(query->reply, name);
        count++;
    }
    reply_array_end(query->reply, begun, count);
    dict_clear(region, &channels);
}

void redis_pubsub_shardnumsub(struct query *query)
{
    struct dict channels = count_shard_subscribers(query);
    reply_array(query->reply, 2 * (query->count - 2));
    for (uint32_t i = 2; i < query->count; i++) {
        const struct dict_row *row = dict_find(&query->world->region, &channels, query->words[i]);
        reply_word(query->reply, query->words[i]);
        reply_integer(query->reply, row == NULL ? 0 : (int64_t)row->value);
    }
    dict_clear(&query->world->region, &channels);
}
