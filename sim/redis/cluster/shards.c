/* Implements CLUSTER SLOTS and CLUSTER SHARDS (cluster.c of Redis 7.0.15). */
#include "sim/redis/commands/query.h"

struct slots_context {
    struct query *query;
    const struct cluster *cluster;
    uint32_t master; /* The master's index, or 0 for any master. */
    uint32_t count;
};

static void count_slot_range(void *user, uint32_t, uint32_t, uint32_t node_index)
{
    struct slots_context *context = user;
    context->count += context->master == 0 || context->master == node_index;
}

static uint32_t count_replicas(const struct slots_context *context, uint32_t master)
{
    uint32_t count = 0;
    for (uint32_t node_index = 1; node_index <= context->cluster->nodes.count; node_index++)
        count +=
            node_at(context->query->world, context->cluster, node_index)->master_index == master;
    return count;
}

static void reply_node_id(struct reply *reply, const struct cluster_node *node)
{
    char name[48] = "";
    repl_id_add(&TEXT(name), node->name);
    reply_words(reply, name);
}

/* Calls `reply_member` for the master and then for its replicas. */
static void for_each_shard_member(const struct slots_context *context, uint32_t master,
                                  void (*reply_member)(struct query *query,
                                                       const struct cluster_node *node,
                                                       uint32_t row))
{
    const struct world *world = context->query->world;
    reply_member(context->query, node_at(world, context->cluster, master), master);
    for (uint32_t node_index = 1; node_index <= context->cluster->nodes.count; node_index++)
        if (node_at(world, context->cluster, node_index)->master_index == master)
            reply_member(context->query, node_at(world, context->cluster, node_index), node_index);
}

/* --- SLOTS ------------------------------------------------------------------------------------ */

static void reply_node(struct query *query, const struct cluster_node *node, uint32_t)
{
    char ip[24] = "";
    struct text text = TEXT(ip);
    uint16_t port = node_is(node, NODE_NOADDR) ? 0 : query_ip_add(&text, query, node->component);
    reply_array(query->reply, 4);
    reply_words(query->reply, ip);
    reply_integer(query->reply, port);
    reply_node_id(query->reply, node);
    reply_map(query->reply, 0);
}

static void reply_range(void *user, uint32_t first, uint32_t last, uint32_t node_index)
{
    const struct slots_context *context = user;
    reply_array(context->query->reply, 3 + count_replicas(context, node_index));
    reply_integer(context->query->reply, first);
    reply_integer(context->query->reply, last);
    for_each_shard_member(context, node_index, reply_node);
}

void redis_cluster_slots(struct query *query)
{
    struct slots_context context = {.query = query, .cluster = cluster_require_enabled(query)};
    if (context.cluster == NULL)
        return;
    slots_for_each_range(context.cluster, count_slot_range, &context);
    reply_array(query->reply, context.count);
    slots_for_each_range(context.cluster, reply_range, &context);
}

/* --- SHARDS ----------------------------------------------------------------------------------- */

static void reply_shard_range(void *user, uint32_t first, uint32_t last, uint32_t node_index)
{
    const struct slots_context *context = user;
    if (node_index != context->master)
        return;
    reply_integer(context->query->reply, first);
    reply_integer(context->query->reply, last);
}

static void reply_member(struct query *query, const struct cluster_node *node, uint32_t node_index)
{
    struct reply *reply = query->reply;
    uint64_t offset =
        node_index == 1 ? store_at(query->world, query->id)->repl.offset : node->offset;
    char ip[24] = "";
    struct text text = TEXT(ip);
    uint16_t port = node_is(node, NODE_NOADDR) ? 0 : query_ip_add(&text, query, node->component);
    reply_map(reply, 6U + (port != 0));
    reply_words(reply, "id");
    reply_node_id(reply, node);
    if (port != 0) {
        reply_words(reply, "port");
        reply_integer(reply, port);
    }
    reply_words(reply, "ip");
    reply_words(reply, ip);
    reply_words(reply, "endpoint");
    reply_words(reply, ip);
    reply_words(reply, "role");
    reply_words(reply, node_is(node, NODE_MASTER) ? "master" : "replica");
    reply_words(reply, "replication-offset");
    reply_integer(reply, (int64_t)offset);
    reply_words(reply, "health");
    reply_words(reply, node_is(node, NODE_FAIL) ? "fail" : "online");
}

static void reply_shard(struct query *query, const struct cluster *cluster, uint32_t master)
{
    struct slots_context context = {.query = query, .cluster = cluster, .master = master};
    slots_for_each_range(cluster, count_slot_range, &context);
    reply_map(query->reply, 2);
    reply_words(query->reply, "slots");
    reply_array(query->reply, 2 * context.count);
    slots_for_each_range(cluster, reply_shard_range, &context);
    reply_words(query->reply, "nodes");
    reply_array(query->reply, 1 + count_replicas(&context, master));
    for_each_shard_member(&context, master, reply_member);
}

void redis_cluster_shards(struct query *query)
{
    const struct cluster *cluster = cluster_require_enabled(query);
    uint32_t masters = 0;
    if (cluster == NULL)
        return;
    for (uint32_t node_index = 1; node_index <= cluster->nodes.count; node_index++)
        masters += node_is(node_at(query->world, cluster, node_index), NODE_MASTER);
    reply_array(query->reply, masters);
    for (uint32_t row = 1; row <= cluster->nodes.count; row++)
        if (node_is(node_at(query->world, cluster, row), NODE_MASTER))
            reply_shard(query, cluster, row);
}
