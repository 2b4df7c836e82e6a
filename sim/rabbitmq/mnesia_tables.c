/*
 * The Mnesia tables that the nodes of a cluster share: how a node loads them at startup, and what
 * happens to them in a partition.
 *
 * A node records on its disk which nodes went down while it was running. A node that was not the
 * last to stop waits at startup for a node with newer tables, and serves no clients meanwhile. Two
 * nodes that kept running without each other no longer share tables, even after they reconnect,
 * until one of them restarts. Anything that one of them deleted stays deleted on that node
 * (mnesia_controller.erl, mnesia_monitor.erl; rabbit_table.erl, rabbit_node_monitor.erl of RabbitMQ
 * 3.10).
 */
#include <string.h>

#include "sim/machine/log.h"
#include "sim/machine/machine.h"
#include "sim/rabbitmq/broker.h"

#define TABLE_LOAD_TIMEOUT_NS (30 * SECOND_NS) /* mnesia_table_loading_retry_timeout */
#define TABLE_LOAD_RETRIES    10u              /* mnesia_table_loading_retry_limit */
#define LOG_BYTES             200

/* --- Logging ---------------------------------------------------------------------------------- */

void tables_log(struct world *world, uint32_t id, const char *before, uint32_t node,
                const char *after)
{
    log_printf(world, id, "%s'rabbit@%s'%s", before, component_at(world, node)->name, after);
}

static void append_cluster_members(const struct world *world, struct text *text, uint32_t id,
                                   bool self)
{
    const char *between = "[";
    for (uint32_t i = 0; (i = component_next(world, i, KIND_RABBITMQ)) != 0;) {
        if (i == id ? !self : !mesh_same_cluster(world, id, i))
            continue;
        text_printf(text, "%s'rabbit@%s'", between, component_at(world, i)->name);
        between = ",";
    }
    text_add(text, "]");
}

/* --- Loading the tables at startup ------------------------------------------------------------ */

/* Returns true if the node has a new disk, and therefore knows nothing about the other nodes. */
static bool has_empty_disk(const struct world *world, uint32_t id)
{
    bool quorum = raft_is_quorum_node(world, id);
    char words[48];
    struct text name = TEXT(words);
    index_name_file(world, id, &name, quorum ? "wal-" : "journal",
                    quorum ? 1 + broker_of(world, id)->raft.files : 0);
    return file_find(world, id, words) == 0;
}

void tables_open(struct world *world, uint32_t id)
{
    struct broker *b = broker_of(world, id);
    struct mesh_peer *peer;
    b->listed = b->starts == 1; /* A newly added node knows the cluster immediately. */
    b->alone = has_empty_disk(world, id);
    b->forced = b->forced != 0 && b->alone == 0;
    for (uint32_t i = 0; b->alone != 0 && (peer = mesh_peer_at(world, id, i)) != NULL; i++)
        peer->parted = 0;
}

/* Starts Mnesia, which first uses what the disk records about the other nodes, and then checks
 * which of them are running. */
void tables_begin(struct world *world, uint32_t id)
{
    struct broker *b = broker_of(world, id);
    struct mesh_peer *peer;
    bool last = true; /* True if all other nodes went down before this one. */
    for (uint32_t i = 0; (peer = mesh_peer_at(world, id, i)) != NULL; i++) {
        last = last && (peer->parted != 0 || !mesh_same_cluster(world, id, peer->node));
        peer->parted = peer->parted != 0 && !broker_runs(peer->says);
    }
    b->alone |= last || b->forced != 0;
    b->forced = 0;
    mesh_broadcast_state(world, id);
}

/* Loads the tables from a running node or from this node's own disk. If all nodes are waiting
 * for each other, the first by name uses its own. */
bool tables_load(struct world *world, uint32_t id)
{
    struct broker *b = broker_of(world, id);
    bool known = true, first = true;
    for (uint32_t i = 0; (i = component_next(world, i, KIND_RABBITMQ)) != 0;) {
        const struct mesh_peer *peer = mesh_peer(world, id, i);
        if (i == id || peer == NULL || !mesh_same_cluster(world, id, i))
            continue;
        if (peer->up != 0) {
            b->listed = peer->listed;
            return true;
        }
        known = known && peer->known != 0;
        first = first && peer->linked != 0 && peer->says == BROKER_WAITING &&
                strcmp(component_at(world, id)->name, component_at(world, i)->name) < 0;
    }
    return known && (b->alone != 0 || first);
}

static void begin_table_load_attempt(struct world *world, uint32_t id)
{
    const struct payload life = life_of(world, id);
    log_printf(world, id, "Waiting for Mnesia tables for 30000 ms, %u retries left",
               TABLE_LOAD_RETRIES - 1 - broker_of(world, id)->tries % TABLE_LOAD_RETRIES);
    world_after(world, TABLE_LOAD_TIMEOUT_NS, id, BROKER_EVENT_TABLES, &life);
}

/* A node that cannot reach any other node first retries ten times for a feature flag, where the
 * timeout is caught, and then ten more times. */
void tables_wait(struct world *world, uint32_t id)
{
    const struct mesh_peer *peer;
    uint32_t tries = 0;
    for (uint32_t i = 0; (peer = mesh_peer_at(world, id, i)) != NULL; i++)
        tries = peer->linked != 0 ? TABLE_LOAD_RETRIES : tries;
    broker_of(world, id)->tries = tries;
    trace(world, id, TRACE_TABLES_WAIT, 0, 0);
    begin_table_load_attempt(world, id);
}

static void timeout_log(struct world *world, uint32_t id, const char *before)
{
    char words[LOG_BYTES];
    struct text text = TEXT(words);
    text_printf(&text, "%s{timeout_waiting_for_tables,", before);
    append_cluster_members(world, &text, id, true);
    text_add(&text, ",[rabbit_durable_queue]}");
    component_log(world, id, words);
}

bool tables_retry_load(struct world *world, uint32_t id)
{
    char words[LOG_BYTES];
    struct text text = TEXT(words);
    uint32_t tries = ++broker_of(world, id)->tries;
    if (tries < 2 * TABLE_LOAD_RETRIES) {
        timeout_log(world, id,
                    tries == TABLE_LOAD_RETRIES
                        ? "Feature flag `quorum_queue`: migration function crashed: "
                        : "Error while waiting for Mnesia tables: ");
        begin_table_load_attempt(world, id);
        return true;
    }
    text_add(&text, "BOOT FAILED.  Timeout contacting cluster nodes: ");
    append_cluster_members(world, &text, id, false);
    component_log(world, id, words);
    component_log(world, id,
                  "This cluster node was shut down while other nodes were still running. To avoid "
                  "losing data, you should start the other nodes first, then start this one.");
    component_log(world, id,
                  "To force this node to start, first invoke \"rabbitmqctl force_boot\". If you do "
                  "so, any changes made on other cluster nodes after this one was shut down may be "
                  "lost.");
    return false;
}

/* --- Table updates ---------------------------------------------------------------------------- */

bool tables_shared(const struct world *world, uint32_t id, uint32_t node)
{
    const struct mesh_peer *peer = mesh_peer(world, id, node);
    return peer != NULL && peer->linked != 0 && peer->parted == 0 && broker_runs(peer->says) &&
           mesh_same_cluster(world, id, node);
}

bool tables_are_partitioned(const struct world *world, uint32_t id, uint32_t node)
{
    const struct mesh_peer *peer = mesh_peer(world, id, node);
    return peer != NULL && peer->up != 0 && peer->parted != 0 && mesh_same_cluster(world, id, node);
}

/* Sends a message to all nodes that share this node's tables. */
static void send_to_table_peers(struct world *world, uint32_t id, const struct message *what)
{
    const struct mesh_peer *peer;
    for (uint32_t i = 0; (peer = mesh_peer_at(world, id, i)) != NULL; i++)
        if (tables_shared(world, id, peer->node))
            mesh_send(world, id, peer, what);
}

/* Records that the classic queue has been declared, or deleted because its node is down. */
static void table_write(struct world *world, uint32_t id, uint32_t listed)
{
    const struct message row = raft_make_message(AMQP_NODE_TABLE, listed, 0, 0, 0);
    broker_of(world, id)->listed = listed;
    send_to_table_peers(world, id, &row);
}

void tables_serve(struct world *world, uint32_t id)
{
    const struct mesh_peer *peer;
    mesh_broadcast_state(world, id);
    if (!raft_is_quorum_node(world, id) && !remote_hosts_queue(world, id))
        table_write(world, id, 1);
    for (uint32_t i = 0; (peer = mesh_peer_at(world, id, i)) != NULL; i++)
        if (peer->up != 0)
            tables_node_up(world, id, peer->node);
}

/* --- Partitions and reconnection -------------------------------------------------------------- */

void tables_node_up(struct world *world, uint32_t id, uint32_t node)
{
    if (raft_is_quorum_node(world, id))
        raft_node_up(world, id, node);
    if (!tables_are_partitioned(world, id, node))
        return;
    log_printf(world, id,
               "Mnesia('rabbit@%s'): ** ERROR ** mnesia_event got {inconsistent_database, "
               "running_partitioned_network, 'rabbit@%s'}",
               component_at(world, id)->name, component_at(world, node)->name);
    trace(world, id, TRACE_PARTED, node, 0);
    mesh_broadcast_state(world, id);
}

void tables_node_down(struct world *world, uint32_t id, uint32_t node)
{
    const struct message check = raft_make_message(AMQP_NODE_CHECK_PARTITION, node, id, 0, 0);
    tables_log(world, id, "rabbit on node ", node, " down");
    letters_disconnect(world, id, node);
    if (raft_is_quorum_node(world, id)) {
        raft_node_down(world, id, node);
    } else if (remote_hosts_queue(world, id) && node == raft_root(world, id)) {
        remote_home_gone(world, id);
        table_write(world, id, 0);
    }
    send_to_table_peers(world, id, &check);
}

/* Handles a partial partition. The node `proxy` can still reach the lost node and would keep
 * sharing tables with both sides, so this node pauses or disconnects from it too. */
static void partial_partition(struct world *world, uint32_t id, uint32_t lost, uint32_t between)
{
    if (mesh_peer(world, id, lost) == NULL || mesh_peer(world, id, lost)->linked != 0)
        return;
    tables_log(world, id, "Partial partition detected: We saw DOWN from ", lost, "");
    tables_log(world, id, "We can still see ", between, " which can see it");
    if (partition_pause_if_configured(world, id))
        return;
    tables_log(world, id, "We will therefore intentionally disconnect from ", between, "");
    mesh_disconnect(world, id, between);
}

/* Relays a partial partition check to the lost node and back, through a node that shares its
 * tables. The reply is dropped if the relaying node has reconnected to the lost node in the
 * meantime. */
static void handle_partition_check(struct world *world, uint32_t id, uint32_t from,
                                   const struct message *what)
{
    const uint32_t lost = (uint32_t)what->amqp.key, asker = (uint32_t)what->amqp.write;
    const struct mesh_peer *peer = mesh_peer(world, id, lost);
    struct message forwarded = *what;
    forwarded.amqp.tag = what->amqp.tag != 0 || lost == id;
    if (lost == id) {
        mesh_send(world, id, mesh_peer(world, id, from), &forwarded);
    } else if (what->amqp.tag == 0 && tables_shared(world, id, lost)) {
        forwarded.amqp.body_bytes = peer->met;
        mesh_send(world, id, peer, &forwarded);
    } else if (what->amqp.tag != 0 && asker == id) {
        partial_partition(world, id, lost, from);
    } else if (what->amqp.tag != 0 && peer != NULL && peer->met == what->amqp.body_bytes) {
        mesh_send(world, id, mesh_peer(world, id, asker), &forwarded);
    }
}

void tables_handle_message(struct world *world, uint32_t id, const struct mesh_peer *from,
                           const struct message *what)
{
    if (what->type == AMQP_NODE_CHECK_PARTITION)
        handle_partition_check(world, id, from->node, what);
    else if (remote_hosts_queue(world, id) && tables_shared(world, id, from->node))
        broker_of(world, id)->listed = (uint32_t)what->amqp.key;
}
