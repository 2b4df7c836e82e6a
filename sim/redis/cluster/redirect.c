/*
 * Finds the slot of a command's keys, and replies with a redirect or an error if this node cannot
 * serve it.
 */
#include "sim/redis/cluster_view.h"
#include "sim/redis/commands/query.h"

uint32_t cluster_query_slot(const struct query *query)
{
    uint32_t slot = SLOT_OF_NO_KEY, index = 0;
    if (query->command->run == redis_exec)
        return query->visitor->multi == MULTI_NO ? SLOT_OF_NO_KEY : query->visitor->queued_slot;
    while (command_key_next(query->command, query->words, query->count, &index)) {
        uint32_t key_slot = slot_of(query->words[index].at, query->words[index].bytes);
        if (slot != SLOT_OF_NO_KEY && key_slot != slot)
            return SLOT_CROSSSLOT;
        slot = key_slot;
    }
    return slot;
}

static bool slot_owner_has_address(const struct world *world, uint32_t id, uint32_t slot)
{
    const struct cluster *cluster = cluster_of(world, id);
    return !node_is(node_at(world, cluster, cluster->owner[slot]), NODE_NOADDR);
}

/* Replies with an error such as "MOVED 12182 10.0.0.3:6379". */
static void reply_moved_error(struct query *query, uint32_t slot, uint32_t target)
{
    char message[80];
    struct text text = TEXT(message);
    text_add(&text, "MOVED ");
    text_add_u64(&text, slot);
    text_add_char(&text, ' ');
    if (slot_owner_has_address(query->world, query->id, slot))
        query_append_address(&text, query, target);
    else
        text_add(&text, ":0");
    reply_error(query->reply, message);
}

/* A shard's replicas also serve its channels, and the channels keep working while the cluster is
 * down (cluster-allow-pubsubshard-when-down). */
static enum resp_type check_shard_channel_slot(const struct world *world, uint32_t id,
                                               uint32_t slot, uint32_t *target)
{
    const struct cluster *cluster = cluster_of(world, id);
    uint32_t owner = cluster->owner[slot];
    if (owner == 0)
        return RESP_UNSERVED;
    *target = node_at(world, cluster, owner)->component;
    return owner == 1 || owner == node_self(world, cluster)->master_index ? RESP_OK : RESP_MOVED;
}

bool cluster_redirect_query(struct query *query)
{
    const struct cluster *cluster = cluster_of(query->world, query->id);
    bool is_read = (transaction_flags(query) & COMMAND_WRITES) == 0;
    uint32_t slot = cluster_query_slot(query), target = 0;
    if (slot == SLOT_OF_NO_KEY)
        return false;
    if (slot == SLOT_CROSSSLOT) {
        reply_error(query->reply, "CROSSSLOT Keys in request don't hash to the same slot");
        return true;
    }
    bool read_only = cluster->read_only != 0 || query->visitor->reads_only != 0;
    bool is_shard_channel =
        query->command->run == redis_ssubscribe || query->command->run == redis_spublish;
    switch (is_shard_channel
                ? check_shard_channel_slot(query->world, query->id, slot, &target)
                : cluster_check_slot(query->world, query->id, slot, is_read, read_only, &target)) {
    case RESP_MOVED:
        reply_moved_error(query, slot, target);
        return true;
    case RESP_UNSERVED:
        reply_error(query->reply, "CLUSTERDOWN Hash slot not served");
        return true;
    case RESP_CLUSTERDOWN:
        reply_error(query->reply,
                    parameter_get(query->world, query->id, STORE_CLUSTER_ALLOW_READS_WHEN_DOWN) != 0
                        ? "CLUSTERDOWN The cluster is down and only accepts read commands"
                        : "CLUSTERDOWN The cluster is down");
        return true;
    default:
        return false;
    }
}

uint32_t cluster_redirect_target(const struct world *world, uint32_t id, const struct command *args,
                                 uint32_t *slot)
{
    struct string argv[COMMAND_WORDS];
    uint32_t target = 0;
    if (!is_cluster_node(world, id) || args->count == 0)
        return 0;
    for (unsigned i = 0; i < args->count; i++)
        argv[i] = string_of(command_word(args, i));
    const struct redis_command *command = command_resolve(argv, args->count);
    if (command == NULL || command->run == redis_exec ||
        (command->arity < 0 ? args->count < -command->arity : args->count != command->arity))
        return 0;
    *slot = cluster_query_slot(
        &(struct query){.count = args->count, .words = argv, .command = command});
    if (*slot >= SLOTS)
        return 0;
    enum resp_type type =
        command->run == redis_ssubscribe || command->run == redis_spublish
            ? check_shard_channel_slot(world, id, *slot, &target)
            : cluster_check_slot(world, id, *slot, (command->flags & COMMAND_WRITES) == 0,
                                 cluster_of(world, id)->read_only != 0, &target);
    return type == RESP_MOVED && slot_owner_has_address(world, id, *slot) ? target : 0;
}
