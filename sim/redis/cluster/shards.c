/* Implements CLUSTER SLOTS and CLUSTER SHARDS (cluster.c of Redis 7.0.15). */
#include "sim/redis/commands/query.h"

struct slots_context {
    struct query *query;
    const struct cluster *cluster;
    uint32_t master; /* The master's index, or 0 for any master. */
    uint32_t count;
};

static void count_slot_range(void *user, uint32_t first, uint32_t last, uint32_t row)
{
    struct slots_context *slots_context = user;
    (void)first;
    (void)last;
    slots_context->count += slots_context->master == 0 || slots_context->master == row;
}

static uint32_t replicas_of(const struct slots_context *slots_context, uint32_t master)
{
    uint32_t count = 0;
    for (uint32_t row = 1; row <= slots_context->cluster->nodes.count; row++)
        count += node_at(slots_context->query->world, slots_context->cluster, row)->of == master;
    return count;
}

static void reply_name(struct reply *reply, const struct cluster_node *node)
{
    char name[48] = "";
    repl_id_add(&TEXT(name), node->name);
    reply_words(reply, name);
}

/* Calls `reply_member` for the master and then for its replicas. */
static void each_member(const struct slots_context *slots_context, uint32_t master,
                        void (*reply_member)(struct query *query, const struct cluster_node *node,
                                             uint32_t row))
{
    const struct world *world = slots_context->query->world;
    reply_member(slots_context->query, node_at(world, slots_context->cluster, master), master);
    for (uint32_t row = 1; row <= slots_context->cluster->nodes.count; row++)
        if (node_at(world, slots_context->cluster, row)->of == master)
            reply_member(slots_context->query, node_at(world, slots_context->cluster, row), row);
}

/* --- SLOTS ------------------------------------------------------------------------------------ */

static void reply_node(struct query *query, const struct cluster_node *node, uint32_t row)
{
    char ip[24] = "";
    struct text text = TEXT(ip);
    (void)row;
    uint16_t port = query_ip_add(&text, query, node->component);
    reply_array(query->reply, 4);
    reply_words(query->reply, ip);
    reply_integer(query->reply, port);
    reply_name(query->reply, node);
    reply_map(query->reply, 0);
}

static void reply_range(void *user, uint32_t first, uint32_t last, uint32_t row)
{
    const struct slots_context *slots_context = user;
    reply_array(slots_context->query->reply, 3 + replicas_of(slots_context, row));
    reply_integer(slots_context->query->reply, first);
    reply_integer(slots_context->query->reply, last);
    each_member(slots_context, row, reply_node);
}

void redis_cluster_slots(struct query *query)
{
    struct slots_context slots_context = {.query = query,
                                          .cluster = cluster_require_enabled(query)};
    if (slots_context.cluster == NULL)
        return;
    slots_each(slots_context.cluster, count_slot_range, &slots_context);
    reply_array(query->reply, slots_context.count);
    slots_each(slots_context.cluster, reply_range, &slots_context);
}

/* --- SHARDS ----------------------------------------------------------------------------------- */

static void reply_owned(void *user, uint32_t first, uint32_t last, uint32_t row)
{
    const struct slots_context *slots_context = user;
    if (row != slots_context->master)
        return;
    reply_integer(slots_context->query->reply, first);
    reply_integer(slots_context->query->reply, last);
}

static void reply_member(struct query *query, const struct cluster_node *node, uint32_t row)
{
    struct reply *reply = query->reply;
    uint64_t offset = row == 1 ? store_at(query->world, query->id)->repl.offset : node->offset;
    char ip[24] = "";
    struct text text = TEXT(ip);
    uint16_t port = query_ip_add(&text, query, node->component);
    reply_map(reply, 7);
    reply_words(reply, "id");
    reply_name(reply, node);
    reply_words(reply, "port");
    reply_integer(reply, port);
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
    struct slots_context slots_context = {.query = query, .cluster = cluster, .master = master};
    slots_each(cluster, count_slot_range, &slots_context);
    reply_map(query->reply, 2);
    reply_words(query->reply, "slots");
    reply_array(query->reply, 2 * slots_context.count);
    slots_each(cluster, reply_owned, &slots_context);
    reply_words(query->reply, "nodes");
    reply_array(query->reply, 1 + replicas_of(&slots_context, master));
    each_member(&slots_context, master, reply_member);
}

void redis_cluster_shards(struct query *query)
{
    const struct cluster *cluster = cluster_require_enabled(query);
    uint32_t masters = 0;
    if (cluster == NULL)
        return;
    for (uint32_t row = 1; row <= cluster->nodes.count; row++)
        masters += node_is(node_at(query->world, cluster, row), NODE_MASTER);
    reply_array(query->reply, masters);
    for (uint32_t row = 1; row <= cluster->nodes.count; row++)
        if (node_is(node_at(query->world, cluster, row), NODE_MASTER))
            reply_shard(query, cluster, row);
}
