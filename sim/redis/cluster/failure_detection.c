/*
 * Cluster failure detection. One node suspects a peer (PFAIL), a majority of masters agrees (FAIL),
 * and all nodes are notified.
 *
 * This follows markNodeAsFailingIfNeeded and clearNodeFailureIfNeeded of Redis 7.0.
 */
#include "sim/redis/store_state.h"

#include "sim/redis/server_log.h"

#define REPORT_VALIDITY_FACTOR 2u /* Both are multiples of cluster-node-timeout. */
#define FAIL_UNDO_FACTOR       2u

static struct failure_report *report_at(const struct world *world, const struct cluster *cluster,
                                        uint32_t i)
{
    return (struct failure_report *)vector_at(&world->region, &cluster->reports, i);
}

static void report_remove(struct world *world, struct cluster *cluster, uint32_t i)
{
    struct failure_report *last = report_at(world, cluster, cluster->reports.count - 1);
    *report_at(world, cluster, i) = *last;
    *last = (struct failure_report){0};
    cluster->reports.count--;
}

void failure_report_add(struct world *world, uint32_t id, uint32_t subject, uint32_t reporter)
{
    struct cluster *cluster = cluster_of(world, id);
    uint64_t now = cluster_ms(world);
    for (uint32_t i = 0; i < cluster->reports.count; i++) {
        struct failure_report *report = report_at(world, cluster, i);
        if (report->subject == subject && report->reporter == reporter) {
            report->time_ms = now;
            return;
        }
    }
    struct failure_report *report = vector_push(&world->region, &cluster->reports, sizeof *report);
    if (report != NULL)
        *report = (struct failure_report){subject, reporter, now};
}

void failure_report_remove(struct world *world, uint32_t id, uint32_t subject, uint32_t reporter)
{
    struct cluster *cluster = cluster_of(world, id);
    for (uint32_t i = cluster->reports.count; i-- > 0;)
        if (report_at(world, cluster, i)->subject == subject &&
            report_at(world, cluster, i)->reporter == reporter)
            report_remove(world, cluster, i);
}

uint32_t failure_report_count(struct world *world, uint32_t id, uint32_t subject)
{
    struct cluster *cluster = cluster_of(world, id);
    uint64_t validity_ms = REPORT_VALIDITY_FACTOR * cluster_node_timeout_ms(world, id),
             now = cluster_ms(world);
    uint32_t count = 0;
    for (uint32_t i = cluster->reports.count; i-- > 0;) {
        if (report_at(world, cluster, i)->subject != subject)
            continue;
        if (now - report_at(world, cluster, i)->time_ms > validity_ms)
            report_remove(world, cluster, i);
        else
            count++;
    }
    return count;
}

static void log_about_cluster_node(struct world *world, uint32_t id, const char *prefix,
                                   uint32_t subject, const char *suffix)
{
    uint64_t name = node_at(world, cluster_of(world, id), subject)->name;
    redis_log_notice(world, id, "%s%s%s", prefix, REPL_ID(name), suffix);
}

void set_node_fail_flag(struct world *world, uint32_t id, uint32_t subject)
{
    struct cluster *cluster = cluster_of(world, id);
    struct cluster_node *node = node_at(world, cluster, subject);
    node->flags = (node->flags & ~(uint32_t)NODE_PFAIL) | NODE_FAIL;
    node->fail_ms = cluster_ms(world);
    cluster->todo |= TODO_STATE;
}

void mark_failing_if_quorum(struct world *world, uint32_t id, uint32_t subject)
{
    struct cluster *cluster = cluster_of(world, id);
    const struct cluster_node *node = node_at(world, cluster, subject);
    if (!node_is(node, NODE_PFAIL) || node_is(node, NODE_FAIL))
        return;
    uint32_t failures = failure_report_count(world, id, subject);
    failures += node_is(node_self(world, cluster), NODE_MASTER);
    if (failures < cluster->size / 2 + 1)
        return;
    log_about_cluster_node(world, id, "Marking node ", subject, " as failing (quorum reached).");
    trace(world, id, TRACE_NODE_FAILS, node->component, 0);
    set_node_fail_flag(world, id, subject);
    bus_send_fail(world, id, subject);
}

/* A replica or a master without slots is cleared immediately. A master with slots is cleared
 * only if no other node has taken them after some time. */
void clear_node_failure_if_needed(struct world *world, uint32_t id, uint32_t subject)
{
    struct cluster *cluster = cluster_of(world, id);
    struct cluster_node *node = node_at(world, cluster, subject);
    bool has_slots = node_is(node, NODE_MASTER) && node->slot_count != 0;
    if (has_slots &&
        cluster_ms(world) - node->fail_ms <= FAIL_UNDO_FACTOR * cluster_node_timeout_ms(world, id))
        return;
    log_about_cluster_node(
        world, id, "Clear FAIL state for node ", subject,
        has_slots ? ": is reachable again and nobody is serving its slots after some time."
        : node_is(node, NODE_REPLICA) ? ": replica is reachable again."
                                      : ": master without slots is reachable again.");
    node->flags &= ~(uint32_t)NODE_FAIL;
    cluster->todo |= TODO_STATE;
}
