/*
 * Cluster failure detection. One node suspects a peer (PFAIL), a majority of masters agrees (FAIL),
 * and all nodes are notified.
 *
 * This follows markNodeAsFailingIfNeeded and clearNodeFailureIfNeeded of Redis 7.0.
 */
#include "sim/redis/store_state.h"

#define REPORT_VALIDITY_FACTOR 2u /* Both are multiples of cluster-node-timeout. */
#define FAIL_UNDO_FACTOR       2u

static struct cluster_report *report_at(const struct world *world, const struct cluster *cluster,
                                        uint32_t i)
{
    return (struct cluster_report *)vector_at(&world->region, &cluster->reports, i);
}

static void report_remove(struct world *world, struct cluster *cluster, uint32_t i)
{
    struct cluster_report *last = report_at(world, cluster, cluster->reports.count - 1);
    *report_at(world, cluster, i) = *last;
    *last = (struct cluster_report){0};
    cluster->reports.count--;
}

void report_add(struct world *world, uint32_t id, uint32_t about, uint32_t by)
{
    struct cluster *cluster = cluster_of(world, id);
    uint64_t now = cluster_ms(world);
    for (uint32_t i = 0; i < cluster->reports.count; i++) {
        struct cluster_report *report = report_at(world, cluster, i);
        if (report->about == about && report->by == by) {
            report->time = now;
            return;
        }
    }
    struct cluster_report *report = vector_push(&world->region, &cluster->reports, sizeof *report);
    if (report != NULL)
        *report = (struct cluster_report){about, by, now};
}

void report_forget(struct world *world, uint32_t id, uint32_t about, uint32_t by)
{
    struct cluster *cluster = cluster_of(world, id);
    for (uint32_t i = cluster->reports.count; i-- > 0;)
        if (report_at(world, cluster, i)->about == about && report_at(world, cluster, i)->by == by)
            report_remove(world, cluster, i);
}

uint32_t report_count(struct world *world, uint32_t id, uint32_t about)
{
    struct cluster *cluster = cluster_of(world, id);
    uint64_t validity_ms = REPORT_VALIDITY_FACTOR * cluster_timeout(world, id),
             now = cluster_ms(world);
    uint32_t count = 0;
    for (uint32_t i = cluster->reports.count; i-- > 0;) {
        if (report_at(world, cluster, i)->about != about)
            continue;
        if (now - report_at(world, cluster, i)->time > validity_ms)
            report_remove(world, cluster, i);
        else
            count++;
    }
    return count;
}

static void log_about_cluster_node(struct world *world, uint32_t id, const char *before,
                                   uint32_t about, const char *after)
{
    uint64_t name = node_at(world, cluster_of(world, id), about)->name;
    log_printf(world, id, "%s%s%s", before, REPL_ID(name), after);
}

void fail_set(struct world *world, uint32_t id, uint32_t about)
{
    struct cluster *cluster = cluster_of(world, id);
    struct cluster_node *node = node_at(world, cluster, about);
    node->flags = (node->flags & ~(uint32_t)NODE_PFAIL) | NODE_FAIL;
    node->failed = cluster_ms(world);
    cluster->todo |= TODO_STATE;
}

void fail_if_majority_agrees(struct world *world, uint32_t id, uint32_t about)
{
    struct cluster *cluster = cluster_of(world, id);
    const struct cluster_node *node = node_at(world, cluster, about);
    if (!node_is(node, NODE_PFAIL) || node_is(node, NODE_FAIL))
        return;
    uint32_t agree = report_count(world, id, about);
    agree += node_is(node_self(world, cluster), NODE_MASTER);
    if (agree < cluster->size / 2 + 1)
        return;
    log_about_cluster_node(world, id, "Marking node ", about, " as failing (quorum reached).");
    trace(world, id, TRACE_NODE_FAILS, node->component, 0);
    fail_set(world, id, about);
    bus_send_fail(world, id, about);
}

/* A replica or a master without slots is cleared immediately. A master with slots is cleared
 * only if no other node has taken them after some time. */
void fail_clear(struct world *world, uint32_t id, uint32_t about)
{
    struct cluster *cluster = cluster_of(world, id);
    struct cluster_node *node = node_at(world, cluster, about);
    bool serves = node_is(node, NODE_MASTER) && node->slots != 0;
    if (serves && cluster_ms(world) - node->failed <= FAIL_UNDO_FACTOR * cluster_timeout(world, id))
        return;
    log_about_cluster_node(
        world, id, "Clear FAIL state for node ", about,
        serves ? ": is reachable again and nobody is serving its slots after some time."
        : node_is(node, NODE_REPLICA) ? ": replica is reachable again."
                                      : ": master without slots is reachable again.");
    node->flags &= ~(uint32_t)NODE_FAIL;
    cluster->todo |= TODO_STATE;
}
