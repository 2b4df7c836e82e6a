/* Implements `redis-cli --cluster create`, which chooses the masters and places their replicas. */
#include <assert.h>

#include "sim/shell_tools/cluster_manager.h"

#define UNPLACED            COMMAND_WORDS
#define SAME_HOST_AS_MASTER 10000u /* The penalty in redis-cli's anti-affinity score. */

struct placement {
    struct cluster_plan plan;
    struct manager_node nodes[COMMAND_WORDS]; /* Masters first. */
    uint32_t ids[COMMAND_WORDS];
    unsigned masters[COMMAND_WORDS]; /* The index of each node's master, or its own. */
};

/* redis-cli compares the hosts as they were typed. */
static bool is_same_typed_host(const struct manager_node *a, const struct manager_node *b)
{
    return strncmp(a->typed, b->typed, strcspn(a->typed, ":") + 1) == 0;
}

/* Takes one node from each host in turn, so that the masters are on different hosts. */
static void interleave_hosts(const struct cluster_manager *manager, struct placement *placement)
{
    unsigned order[COMMAND_WORDS];
    for (unsigned i = 0; i < manager->count; i++) {
        unsigned round = 0, host = i;
        for (unsigned j = i; j-- > 0;)
            if (is_same_typed_host(&manager->nodes[i], &manager->nodes[j])) {
                round++;
                host = j;
            }
        order[i] = round * COMMAND_WORDS + host;
    }
    for (unsigned i = 0; i < manager->count; i++) {
        unsigned at = 0;
        for (unsigned j = 0; j < manager->count; j++)
            at += order[j] < order[i];
        placement->nodes[at] = manager->nodes[i];
        placement->ids[at] = manager->nodes[i].id;
        placement->masters[at] = at < placement->plan.master_count ? at : UNPLACED;
    }
}

/* Prefers a node on another host. The search starts at the second spare node, which is why masters
 * 1, 2 and 3 get the replicas 5, 6 and 4. */
static void place_replica(const struct cluster_manager *manager, struct placement *placement,
                          unsigned master)
{
    unsigned spare = placement->plan.count - placement->plan.master_count, chosen = UNPLACED;
    for (unsigned i = 1; i <= spare; i++) {
        unsigned at = placement->plan.master_count + i % spare;
        if (placement->masters[at] != UNPLACED)
            continue;
        bool is_apart = !is_same_typed_host(&placement->nodes[at], &placement->nodes[master]);
        if (is_apart || chosen == UNPLACED)
            chosen = at;
        if (is_apart)
            break;
    }
    assert(chosen != UNPLACED);
    placement->masters[chosen] = master;
    text_printf(manager->text, "Adding replica %s to %s\n",
                manager_address(manager, &placement->nodes[chosen]).string,
                manager_address(manager, &placement->nodes[master]).string);
}

static unsigned anti_affinity_score(const struct placement *placement)
{
    unsigned score = 0;
    for (unsigned i = placement->plan.master_count; i < placement->plan.count; i++)
        for (unsigned j = 0; j < i; j++)
            if (placement->masters[i] == placement->masters[j] &&
                is_same_typed_host(&placement->nodes[i], &placement->nodes[j]))
                score += j == placement->masters[i] ? SAME_HOST_AS_MASTER : 1;
    return score;
}

/* Swaps the masters of two replicas while that separates the nodes of a shard. redis-cli tries
 * random pairs, whereas this tries every pair. */
static void optimize_anti_affinity(struct placement *placement, struct text *text)
{
    unsigned score = anti_affinity_score(placement), *masters = placement->masters;
    if (score == 0)
        return;
    for (unsigned before = 0; before != score;) {
        before = score;
        for (unsigned i = placement->plan.master_count; i < placement->plan.count; i++)
            for (unsigned j = placement->plan.master_count; j < i; j++) {
                unsigned first = masters[i], second = masters[j];
                masters[i] = second;
                masters[j] = first;
                unsigned swapped = anti_affinity_score(placement);
                if (swapped < score) {
                    score = swapped;
                    continue;
                }
                masters[i] = first;
                masters[j] = second;
            }
    }
    text_add(text, ">>> Trying to optimize slaves allocation for anti-affinity\n");
    if (score == 0)
        text_add(text, "[OK] Perfect anti-affinity obtained!\n");
    else if (score >= SAME_HOST_AS_MASTER)
        text_add(text, "[WARNING] Some slaves are in the same host as their master\n");
    else
        text_add(text, "[WARNING] Some slaves of the same master are in the same host\n");
}

static void print_planned_node(const struct cluster_manager *manager,
                               const struct placement *placement, unsigned at)
{
    unsigned master = placement->masters[at];
    uint32_t first = cluster_plan_first_slot(&placement->plan, master),
             end = cluster_plan_first_slot(&placement->plan, master + 1);
    text_printf(manager->text, "%s: %s %s\n", master == at ? "M" : "S",
                cluster_node_id(manager->world, placement->ids[at]).string,
                manager_address(manager, &placement->nodes[at]).string);
    if (master == at)
        text_printf(manager->text, "   slots:[%u-%u] (%u slots) master\n", first, end - 1,
                    end - first);
    else
        text_printf(manager->text, "   replicates %s\n",
                    cluster_node_id(manager->world, placement->ids[master]).string);
}

static bool plan_new_cluster(const struct cluster_manager *manager, struct placement *placement)
{
    struct text *text = manager->text;
    unsigned count = manager->count, replicas = (unsigned)manager->options->replicas;
    unsigned masters = count / (replicas + 1), extra = count % (replicas + 1);
    if (masters < CLUSTER_MASTERS_MIN) {
        text_printf(text,
                    "*** ERROR: Invalid configuration for cluster creation.\n"
                    "*** Redis Cluster requires at least 3 master nodes.\n"
                    "*** This is not possible with %u nodes and %u replicas per node.\n"
                    "*** At least %u nodes are required.\n",
                    count, replicas, CLUSTER_MASTERS_MIN * (replicas + 1));
        return false;
    }
    placement->plan = (struct cluster_plan){placement->ids, masters, count, placement->masters};
    interleave_hosts(manager, placement);
    text_printf(text, ">>> Performing hash slots allocation on %u nodes...\n", count);
    for (unsigned i = 0; i < masters; i++)
        text_printf(text, "Master[%u] -> Slots %u - %u\n", i,
                    cluster_plan_first_slot(&placement->plan, i),
                    cluster_plan_first_slot(&placement->plan, i + 1) - 1);
    for (unsigned i = 0; i < masters * replicas; i++)
        place_replica(manager, placement, i / replicas);
    if (extra != 0)
        text_add(text, "Adding extra replicas...\n");
    for (unsigned i = 0; i < extra; i++)
        place_replica(manager, placement, i % masters);
    optimize_anti_affinity(placement, text);
    for (unsigned i = 0; i < count; i++)
        for (unsigned at = 0; at < count; at++)
            if (placement->nodes[at].typed == manager->nodes[i].typed)
                print_planned_node(manager, placement, at);
    return true;
}

bool manager_create(struct cluster_manager *manager)
{
    const struct cluster_cli_options *options = manager->options;
    struct placement placement = {0};
    char discarded[8];
    struct text silent = TEXT(discarded);
    for (; manager->count < options->count; manager->count++) {
        struct manager_node *node = &manager->nodes[manager->count];
        node->typed = manager_operand(manager, manager->count);
        if (strchr(node->typed, ':') == NULL) {
            text_printf(manager->text, "Invalid address format: %s\n", node->typed);
            return false;
        }
        node->id = manager_connect(manager, node->typed);
        if (node->id == 0 || !manager_require_empty(manager, node))
            return false;
    }
    if (options->resumes) /* The plan was printed before the question. */
        manager->text = &silent;
    bool is_planned = plan_new_cluster(manager, &placement);
    manager->text = manager->run->text;
    if (!is_planned || (!options->yes && !options->resumes))
        return is_planned;
    if (!cluster_create(manager->world, &placement.plan, manager->run->error))
        return false;
    text_add(manager->text, ">>> Nodes configuration updated\n"
                            ">>> Assign a different config epoch to each node\n"
                            ">>> Sending CLUSTER MEET messages to join the cluster\n"
                            "Waiting for the cluster to join\n\n");
    return manager_load(manager, manager_operand(manager, 0)) && manager_check(manager);
}
