/* Combines the cluster nodes' state into the read-only view of sim/redis/cluster_view.h. */
#include "sim/redis/cluster_view.h"

#include "sim/redis/store_state.h"

bool cluster_has(const struct world *world, uint32_t store)
{
    return component_at(world, store)->kind == KIND_STORE && cluster_of(world, store) != NULL;
}

static bool is_awake(const struct world *world, uint32_t node)
{
    return component_at(world, node)->up != 0 && component_at(world, node)->paused == 0;
}

/* Picks the node whose view is shown. Among the nodes that know others, it prefers a running one
 * and then the newest epoch. Returns 0 if there is no cluster. */
static uint32_t speaker_of(const struct world *world)
{
    uint32_t best = 0;
    for (uint32_t id = 0; (id = component_next(world, id, KIND_STORE)) != 0;) {
        const struct cluster *cluster = cluster_of(world, id);
        if (cluster == NULL || cluster->nodes.count < 2)
            continue;
        bool better = best == 0 || (is_awake(world, id) && !is_awake(world, best)) ||
                      (is_awake(world, id) == is_awake(world, best) &&
                       cluster->epoch > cluster_of(world, best)->epoch);
        best = better ? id : best;
    }
    return best;
}

struct seats {
    const struct world *world;
    const struct cluster *cluster;
    struct cluster_seat *at;
    unsigned count, most;
};

static void seat_add(void *user, uint32_t first, uint32_t last, uint32_t row)
{
    struct seats *seats = user;
    uint32_t node = node_at(seats->world, seats->cluster, row)->component, to;
    for (unsigned i = 0; i < seats->count && i < seats->most; i++)
        if (seats->at[i].node == node) {
            seats->at[i].slots += last - first + 1;
            return;
        }
    if (seats->count++ >= seats->most)
        return;
    struct cluster_seat *seat = &seats->at[seats->count - 1];
    *seat = (struct cluster_seat){.node = node,
                                  .first = first,
                                  .slots = last - first + 1,
                                  .up = is_awake(seats->world, node)};
    if (!cluster_has(seats->world, node))
        return;
    seat->per_second = seat->up ? cluster_of(seats->world, node)->per_second : 0;
    seat->answers =
        seat->up && cluster_refuses(seats->world, node, first, false, false, &to) == RESP_OK;
}

unsigned cluster_seats(const struct world *world, struct cluster_seat *seats, unsigned most)
{
    uint32_t speaker = speaker_of(world);
    struct seats taken = {world, speaker ? cluster_of(world, speaker) : NULL, seats, 0, most};
    if (speaker != 0)
        slots_each(taken.cluster, seat_add, &taken);
    return taken.count;
}

uint32_t cluster_replica(const struct world *world, uint32_t master, unsigned i)
{
    for (uint32_t id = 0; (id = component_next(world, id, KIND_STORE)) != 0;) {
        const struct cluster *cluster = cluster_of(world, id);
        uint32_t of = cluster == NULL ? 0 : node_self(world, cluster)->of;
        if (of != 0 && node_at(world, cluster, of)->component == master && i-- == 0)
            return id;
    }
    return 0;
}

enum cluster_belief cluster_belief(const struct world *world, uint32_t by, uint32_t about)
{
    const struct cluster *cluster = cluster_of(world, by);
    for (uint32_t row = 2; cluster != NULL && row <= cluster->nodes.count; row++) {
        const struct cluster_node *node = node_at(world, cluster, row);
        if (node->component == about)
            return node_is(node, NODE_FAIL)    ? BELIEF_FAILED
                   : node_is(node, NODE_PFAIL) ? BELIEF_SILENT
                                               : BELIEF_WELL;
    }
    return BELIEF_WELL;
}

bool cluster_says_ok(const struct world *world, uint32_t node)
{
    const struct cluster *cluster = cluster_of(world, node);
    return cluster != NULL && cluster->ok != 0;
}
