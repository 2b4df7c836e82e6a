/* Loads and checks a cluster as redis-cli 7.0 does, by asking each node for its own view. */
#include "sim/shell_tools/cluster_manager.h"

struct label manager_address(const struct cluster_manager *manager, const struct manager_node *node)
{
    struct label label;
    struct text text = TEXT(label.string);
    if (node->typed != NULL) {
        text_add_bytes(&text, node->typed, strcspn(node->typed, "@"));
    } else {
        const struct cluster_address address = cluster_address_of(manager->world, node->id);
        SAY(&text, "{a}:{}", N(address.ip), N(address.port));
    }
    return label;
}

/* Returns the port of HOST:PORT[@BUS_PORT], or 0. */
static uint64_t parse_node_port(const char *address)
{
    char digits[8] = "";
    uint64_t port = 0;
    const char *colon = strchr(address, ':');
    if (colon != NULL)
        text_add_bytes(&TEXT(digits), colon + 1, strspn(colon + 1, "0123456789"));
    return shell_parse_number(digits, UINT16_MAX, &port) ? port : 0;
}

bool manager_require_port(const struct cluster_manager *manager, const char *address)
{
    if (parse_node_port(address) != 0)
        return true;
    text_add(manager->text,
             "[ERR] Invalid arguments: you need to pass either a valid address (ie. "
             "120.0.0.1:7000) or space separated IP and port (ie. 120.0.0.1 7000)\n");
    return false;
}

/* `expected` tells apart servers that share a machine and a port. It may be 0. */
static uint32_t connect_to_node(const struct cluster_manager *manager, const char *address,
                                uint32_t expected)
{
    char name[2 * NAME_BYTES] = "";
    const struct shell_run *run = manager->run;
    const char *reason = "Name or service not known";
    struct probe probe = probe_begin(run);
    struct shell_host host;
    uint64_t port = parse_node_port(address);
    uint32_t id = 0;
    text_add_bytes(&TEXT(name), address, strcspn(address, ":"));
    if (probe_resolve(run->world, run->machine, name, &host)) {
        if (expected != 0)
            host.component = expected;
        enum probe_result result =
            probe_connect(&probe, run->machine, &host, port, TIME_NEVER, &id);
        /* The real redis-cli would wait forever for a server that does not reply. */
        if (result == PROBE_OPEN && id != 0 && port == component_port(run->world, id) &&
            !component_at(run->world, id)->paused)
            return id;
        reason = probe_strerror(result);
    }
    SAY(manager->text, "Could not connect to Redis at {}:{}: {}\n", W(name), N(port), W(reason));
    return 0;
}

uint32_t manager_connect(const struct cluster_manager *manager, const char *address)
{
    return connect_to_node(manager, address, 0);
}

static bool require_cluster_node(const struct cluster_manager *manager,
                                 const struct manager_node *node)
{
    if (is_cluster_node(manager->world, node->id))
        return true;
    text_printf(manager->text, "[ERR] Node %s is not configured as a cluster node.\n",
                manager_address(manager, node).string);
    return false;
}

bool manager_require_empty(const struct cluster_manager *manager, const struct manager_node *node)
{
    if (!require_cluster_node(manager, node))
        return false;
    if (cluster_known_nodes(manager->world, node->id) == 1 &&
        store_at(manager->world, node->id)->keys.keys == 0)
        return true;
    text_printf(manager->text,
                "[ERR] Node %s is not empty. Either the node already knows other nodes (check with "
                "CLUSTER NODES) or contains some key in database 0.\n",
                manager_address(manager, node).string);
    return false;
}

uint64_t manager_master_name(const struct cluster_manager *manager, const struct manager_node *node)
{
    uint32_t master = manager_self(manager, node)->master_index;
    return master == 0
               ? 0
               : node_at(manager->world, cluster_of(manager->world, node->id), master)->name;
}

unsigned manager_count_replicas(const struct cluster_manager *manager,
                                const struct manager_node *master)
{
    unsigned count = 0;
    for (unsigned i = 0; i < manager->count; i++)
        count +=
            manager_master_name(manager, &manager->nodes[i]) == manager_self(manager, master)->name;
    return count;
}

static void warn_about_unknown_masters(const struct cluster_manager *manager)
{
    for (unsigned i = 0; i < manager->count; i++) {
        uint64_t master = manager_master_name(manager, &manager->nodes[i]);
        bool is_known = master == 0;
        for (unsigned j = 0; j < manager->count && !is_known; j++)
            is_known = manager_self(manager, &manager->nodes[j])->name == master;
        if (!is_known)
            text_printf(manager->text,
                        "*** WARNING: %s claims to be slave of unknown node ID %s.\n",
                        manager_address(manager, &manager->nodes[i]).string, REPL_ID(master));
    }
}

bool manager_load(struct cluster_manager *manager, const char *address)
{
    const struct world *world = manager->world;
    if (!manager_require_port(manager, address))
        return false;
    manager->nodes[0] = (struct manager_node){manager_connect(manager, address), address};
    if (manager->nodes[0].id == 0 || !require_cluster_node(manager, &manager->nodes[0]))
        return false;
    manager->count = 1;
    const struct cluster *cluster = cluster_of(world, manager->nodes[0].id);
    for (uint32_t i = 2; i <= cluster->nodes.count && i <= REDIS_CLUSTER_NODES_MAX; i++) {
        const struct cluster_node *peer = node_at(world, cluster, i);
        const struct manager_node node = {peer->component, NULL};
        /* Redis drops the address of a node that replies with another ID. */
        if (node_is(peer, NODE_HANDSHAKE) || !is_cluster_node(world, node.id) ||
            manager_self(manager, &node)->name != peer->name)
            continue;
        if (connect_to_node(manager, manager_address(manager, &node).string, node.id) != 0 &&
            !node_is(peer, NODE_FAIL))
            manager->nodes[manager->count++] = node;
    }
    warn_about_unknown_masters(manager);
    return true;
}

void manager_print_info(const struct cluster_manager *manager)
{
    uint64_t total = 0, masters = 0;
    for (unsigned i = 0; i < manager->count; i++) {
        const struct manager_node *node = &manager->nodes[i];
        const struct cluster_node *self = manager_self(manager, node);
        uint64_t keys = store_at(manager->world, node->id)->keys.keys;
        if (!node_is(self, NODE_MASTER))
            continue;
        text_printf(manager->text, "%s (%.8s...) -> %" PRIu64 " keys | %u slots | %u slaves.\n",
                    manager_address(manager, node).string, REPL_ID(self->name), keys,
                    self->slot_count, manager_count_replicas(manager, node));
        total += keys;
        masters++;
    }
    SAY(manager->text, "[OK] {} keys in {} masters.\n{.2} keys per slot on average.\n", N(total),
        N(masters), N((total * 100 + SLOTS / 2) / SLOTS));
}

struct slot_coverage {
    struct text *text;
    const char *separator;
    uint64_t slots[SLOT_WORDS];
    uint32_t count;
};

static void cover_own_range(void *user, uint32_t first, uint32_t last, uint32_t node_index)
{
    struct slot_coverage *coverage = user;
    if (node_index != 1)
        return;
    SAY(coverage->text, first == last ? "{}[{}]" : "{}[{}-{}]", W(coverage->separator), N(first),
        N(last));
    coverage->separator = ",";
    for (uint32_t slot = first; slot <= last; slot++) {
        coverage->count += !slot_is_set(coverage->slots, slot);
        coverage->slots[slot / 64] |= 1ull << slot % 64;
    }
}

bool manager_check(const struct cluster_manager *manager)
{
    struct text *text = manager->text;
    struct slot_coverage coverage = {.text = text};
    bool agree = true;
    text_printf(text, ">>> Performing Cluster Check (using node %s)\n",
                manager_address(manager, &manager->nodes[0]).string);
    for (unsigned i = 0; i < manager->count; i++) {
        const struct manager_node *node = &manager->nodes[i];
        const struct cluster_node *self = manager_self(manager, node);
        uint64_t master = manager_master_name(manager, node);
        unsigned replicas = manager_count_replicas(manager, node);
        text_printf(text, "%s: %s %s\n   slots:", master != 0 ? "S" : "M", REPL_ID(self->name),
                    manager_address(manager, node).string);
        coverage.separator = "";
        slots_for_each_range(cluster_of(manager->world, node->id), cover_own_range, &coverage);
        text_printf(text, " (%u slots) %s\n", self->slot_count, master != 0 ? "slave" : "master");
        if (master != 0)
            text_printf(text, "   replicates %s\n", REPL_ID(master));
        else if (replicas != 0)
            text_printf(text, "   %u additional replica(s)\n", replicas);
        agree = agree && slots_agree(manager->world, manager->nodes[0].id, node->id);
    }
    /* redis-cli also reports a disagreement among nodes that know no slots at all. */
    const struct slot_counts known =
        slots_count(manager->world, cluster_of(manager->world, manager->nodes[0].id));
    agree = agree && (manager->count == 1 || known.ok + known.pfail + known.fail != 0);
    text_printf(text, "%s\n>>> Check for open slots...\n>>> Check slots coverage...\n%s\n",
                agree ? "[OK] All nodes agree about slots configuration."
                      : "[ERR] Nodes don't agree about configuration!",
                coverage.count == SLOTS ? "[OK] All 16384 slots covered."
                                        : "[ERR] Not all 16384 slots are covered by nodes.\n");
    return agree && coverage.count == SLOTS;
}
