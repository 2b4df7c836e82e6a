/* The facts about a Redis Cluster. A fact that names a node has no value if no node qualifies. */
#include "lab/modes/on_call/rules/drill/facts.h"

#include <string.h>

#include "sim/redis/cluster_view.h"
#include "sim/redis/store_state.h"

static bool is_running_node(const struct world *world, uint32_t id)
{
    return is_cluster_node(world, id) && store_is_up(world, id);
}

static bool is_slot_master(const struct world *world, uint32_t id)
{
    return is_running_node(world, id) && node_self(world, cluster_of(world, id))->slot_count != 0;
}

static unsigned count_running_replicas(const struct world *world, uint32_t master, bool synced)
{
    unsigned count = 0;
    for (uint32_t i = 0, id; (id = cluster_replica(world, master, i)) != 0; i++)
        count += store_is_up(world, id) &&
                 (!synced || store_at(world, id)->repl.state == LINK_CONNECTED);
    return count;
}

static bool is_first_slot_master(const struct world *world, uint32_t id)
{
    return is_slot_master(world, id) && cluster_of(world, id)->owner[0] == 1;
}

static bool is_orphaned_master(const struct world *world, uint32_t id)
{
    return is_slot_master(world, id) && count_running_replicas(world, id, false) == 0;
}

static bool is_syncing_master(const struct world *world, uint32_t id)
{
    return is_slot_master(world, id) &&
           count_running_replicas(world, id, true) < count_running_replicas(world, id, false);
}

static bool is_unused_node(const struct world *world, uint32_t id)
{
    return is_running_node(world, id) && cluster_known_nodes(world, id) == 1;
}

static bool is_empty_master(const struct world *world, uint32_t id)
{
    return is_running_node(world, id) && cluster_count_listing(world, id) != 0 &&
           !is_unused_node(world, id) && !is_slot_master(world, id) &&
           store_at(world, id)->repl.master == 0;
}

static bool is_surplus_replica(const struct world *world, uint32_t id)
{
    uint32_t master = is_running_node(world, id) ? store_at(world, id)->repl.master : 0;
    return master != 0 &&
           (!is_slot_master(world, master) || count_running_replicas(world, master, false) > 1);
}

static bool is_banned_node(const struct world *world, uint32_t id)
{
    return is_running_node(world, id) && !is_unused_node(world, id) &&
           cluster_count_forgetting(world, id, false) != 0;
}

static bool is_stopped_node(const struct world *world, uint32_t id)
{
    return is_cluster_node(world, id) && !component_at(world, id)->up;
}

static const struct {
    const char *name;
    bool (*has_role)(const struct world *world, uint32_t id);
} node_roles[] = {{"master", is_slot_master},       {"first", is_first_slot_master},
                  {"orphaned", is_orphaned_master}, {"syncing", is_syncing_master},
                  {"unused", is_unused_node},       {"empty", is_empty_master},
                  {"surplus", is_surplus_replica},  {"banned", is_banned_node},
                  {"stopped", is_stopped_node}};

static bool check_role(const struct world *, uint32_t, const char *argument, struct error *error)
{
    char role[NAME_BYTES], choices[256];
    struct text text = TEXT_CLEARED(choices);
    text_add_bytes(&TEXT_CLEARED(role), argument, strcspn(argument, ":"));
    for (size_t i = 0; i < sizeof node_roles / sizeof *node_roles; i++)
        text_printf(&text, "%s%s", i ? "|" : "", node_roles[i].name);
    return drill_fact_check_choice(role, choices, error);
}

/* The argument is a role, optionally followed by a colon and the name of a node to skip. */
static uint32_t next_node_in_role(const struct world *world, uint32_t id, const char *argument)
{
    size_t bytes = strcspn(argument, ":");
    uint32_t skipped = argument[bytes] == ':' ? component_find(world, argument + bytes + 1) : 0;
    for (size_t i = 0; i < sizeof node_roles / sizeof *node_roles; i++) {
        if (strlen(node_roles[i].name) != bytes ||
            strncmp(node_roles[i].name, argument, bytes) != 0)
            continue;
        while ((id = component_next(world, id, KIND_STORE)) != 0)
            if (id != skipped && node_roles[i].has_role(world, id))
                return id;
    }
    return 0;
}

static bool read_cluster_node(struct world *world, uint32_t, const char *argument,
                              struct value *value)
{
    return drill_fact_name(world, next_node_in_role(world, 0, argument), value);
}

static bool read_cluster_nodes(struct world *world, uint32_t id, const char *argument,
                               struct value *value)
{
    value->number = 0;
    for (id = 0; (id = next_node_in_role(world, id, argument)) != 0;)
        value->number++;
    return true;
}

static bool read_readable_keys(struct world *world, uint32_t id, const char *, struct value *value)
{
    value->number = 0;
    for (id = 0; (id = component_next(world, id, KIND_STORE)) != 0;)
        if (is_slot_master(world, id) && cluster_state_is_ok(world, id))
            value->number += (int64_t)store_at(world, id)->keys.keys;
    return true;
}

static bool read_served_slots(struct world *world, uint32_t id, const char *, struct value *value)
{
    value->number = 0;
    for (id = 0; (id = component_next(world, id, KIND_STORE)) != 0;)
        if (is_slot_master(world, id) && cluster_state_is_ok(world, id))
            value->number += node_self(world, cluster_of(world, id))->slot_count;
    return true;
}

static bool read_converging(struct world *world, uint32_t, const char *, struct value *value)
{
    value->number = cluster_is_failing_over(world) || cluster_is_gossiping(world);
    return true;
}

static bool read_node_id(struct world *world, uint32_t id, const char *, struct value *value)
{
    static_assert(sizeof value->words >= sizeof(struct cluster_node_id), "An ID must fit.");
    text_add(&TEXT(value->words), cluster_node_id(world, id).string);
    return is_cluster_node(world, id);
}

static bool read_listed_by(struct world *world, uint32_t id, const char *argument,
                           struct value *value)
{
    value->number = strcmp(argument, "again") == 0 ? cluster_count_forgetting(world, id, true)
                                                   : cluster_count_listing(world, id);
    return true;
}

static bool read_forgotten_by(struct world *world, uint32_t id, const char *, struct value *value)
{
    value->number = cluster_count_forgetting(world, id, false);
    return true;
}

const struct drill_fact drill_cluster_facts[] = {
    {"node", KIND_WORLD, UNIT_TEXT, .read = read_cluster_node, check_role},
    {"nodes", KIND_WORLD, UNIT_COUNT, .read = read_cluster_nodes, check_role},
    {"readable_keys", KIND_WORLD, UNIT_COUNT, .read = read_readable_keys},
    {"served_slots", KIND_WORLD, UNIT_COUNT, .read = read_served_slots},
    {"converging", KIND_WORLD, UNIT_COUNT, .read = read_converging},
    {"node_id", KIND_STORE, UNIT_TEXT, .read = read_node_id},
    {"listed_by", KIND_STORE, UNIT_COUNT, .read = read_listed_by, .arguments = "|again"},
    {"forgotten_by", KIND_STORE, UNIT_COUNT, .read = read_forgotten_by},
    {0}};
