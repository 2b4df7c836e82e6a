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

void tables_log(struct world *world, uint32_t id, const char *prefix, uint32_t node,
                const char *suffix)
{
    log_printf(world, id, "%s'rabbit@%s'%s", prefix, component_at(world, node)->name, suffix);
}

static void append_cluster_members(const struct world *world, struct text *text, uint32_t id,
                                   bool include_self)
{
    const char *separator = "[";
    for (uint32_t i = 0; (i = component_next(world, i, KIND_RABBITMQ)) != 0;) {
        if (i == id ? !include_self : !mesh_same_cluster(world, id, i))
            continue;
        text_printf(text, "%s'rabbit@%s'", separator, component_at(world, i)->name);
        separator = ",";
    }
    text_add(text, "]");
}

/* --- Loading the tables at startup ------------------------------------------------------------ */

/* Returns true if the node has a new disk, and therefore knows nothing about the other nodes. */
static bool has_empty_disk(const struct world *world, uint32_t id)
{
    bool is_quorum = raft_is_quorum_node(world, id);
    char path[48];
    struct text name = TEXT(path);
    index_file_name(world, id, &name, is_quorum ? "wal-" : "journal",
                    is_quorum ? 1 + broker_of(world, id)->raft.wal_number : 0);
    return file_find(world, id, path) == 0;
}

void tables_open(struct world *world, uint32_t id)
{
    struct broker *b = broker_of(world, id);
    struct mesh_peer *peer;
    b->queue_declared = b->start_count == 1; /* A newly added node knows the cluster immediately. */
    b->can_boot_alone = has_empty_disk(world, id);
    b->force_boot = b->force_boot != 0 && b->can_boot_alone == 0;
    for (uint32_t i = 0; b->can_boot_alone != 0 && (peer = mesh_peer_at(world, id, i)) != NULL; i++)
        peer->went_down = 0;
}

/* Starts Mnesia, which first uses what the disk records about the other nodes, and then checks
 * which of them are running. */
void tables_begin(struct world *world, uint32_t id)
{
    struct broker *b = broker_of(world, id);
    struct mesh_peer *peer;
    bool stopped_last = true; /* True if all other nodes went down before this one. */
    for (uint32_t i = 0; (peer = mesh_peer_at(world, id, i)) != NULL; i++) {
        stopped_last =
            stopped_last && (peer->went_down != 0 || !mesh_same_cluster(world, id, peer->node));
        peer->went_down = peer->went_down != 0 && !broker_state_is_running(peer->reported_state);
    }
    b->can_boot_alone |= stopped_last || b->force_boot != 0;
    b->force_boot = 0;
    mesh_broadcast_state(world, id);
}

/* Loads the tables from a running node or from this node's own disk. If all nodes are waiting
 * for each other, the first by name uses its own. */
bool tables_load(struct world *world, uint32_t id)
{
    struct broker *b = broker_of(world, id);
    bool all_known = true, is_first_by_name = true;
    for (uint32_t i = 0; (i = component_next(world, i, KIND_RABBITMQ)) != 0;) {
        const struct mesh_peer *peer = mesh_peer(world, id, i);
        if (i == id || peer == NULL || !mesh_same_cluster(world, id, i))
            continue;
        if (peer->up != 0) {
            b->queue_declared = peer->queue_declared;
            return true;
        }
        all_known = all_known && peer->state_known != 0;
        is_first_by_name = is_first_by_name && peer->connected != 0 &&
                           peer->reported_state == BROKER_WAITING &&
                           strcmp(component_at(world, id)->name, component_at(world, i)->name) < 0;
    }
    return all_known && (b->can_boot_alone != 0 || is_first_by_name);
}

static void begin_table_load_attempt(struct world *world, uint32_t id)
{
    const struct payload generation = life_of(world, id);
    log_printf(world, id, "Waiting for Mnesia tables for 30000 ms, %u retries left",
               TABLE_LOAD_RETRIES - 1 - broker_of(world, id)->load_attempts % TABLE_LOAD_RETRIES);
    world_after(world, TABLE_LOAD_TIMEOUT_NS, id, BROKER_EVENT_TABLES, &generation);
}

/* A node that cannot reach any other node first retries ten times for a feature flag, where the
 * timeout is caught, and then ten more times. */
void tables_wait(struct world *world, uint32_t id)
{
    const struct mesh_peer *peer;
    uint32_t attempts = 0;
    for (uint32_t i = 0; (peer = mesh_peer_at(world, id, i)) != NULL; i++)
        attempts = peer->connected != 0 ? TABLE_LOAD_RETRIES : attempts;
    broker_of(world, id)->load_attempts = attempts;
    trace(world, id, TRACE_TABLES_WAIT, 0, 0);
    begin_table_load_attempt(world, id);
}

static void log_table_timeout(struct world *world, uint32_t id, const char *prefix)
{
    char line[LOG_BYTES];
    struct text text = TEXT(line);
    text_printf(&text, "%s{timeout_waiting_for_tables,", prefix);
    append_cluster_members(world, &text, id, true);
    text_add(&text, ",[rabbit_durable_queue]}");
    component_log(world, id, line);
}

bool tables_retry_load(struct world *world, uint32_t id)
{
    char line[LOG_BYTES];
    struct text text = TEXT(line);
    uint32_t attempts = ++broker_of(world, id)->load_attempts;
    if (attempts < 2 * TABLE_LOAD_RETRIES) {
        log_table_timeout(world, id,
                          attempts == TABLE_LOAD_RETRIES
                              ? "Feature flag `quorum_queue`: migration function crashed: "
                              : "Error while waiting for Mnesia tables: ");
        begin_table_load_attempt(world, id);
        return true;
    }
    text_add(&text, "BOOT FAILED.  Timeout contacting cluster nodes: ");
    append_cluster_members(world, &text, id, false);
    component_log(world, id, line);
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

bool tables_are_shared(const struct world *world, uint32_t id, uint32_t node)
{
    const struct mesh_peer *peer = mesh_peer(world, id, node);
    return peer != NULL && peer->connected != 0 && peer->went_down == 0 &&
           broker_state_is_running(peer->reported_state) && mesh_same_cluster(world, id, node);
}

bool tables_are_partitioned(const struct world *world, uint32_t id, uint32_t node)
{
    const struct mesh_peer *peer = mesh_peer(world, id, node);
    return peer != NULL && peer->up != 0 && peer->went_down != 0 &&
           mesh_same_cluster(world, id, node);
}

/* Sends a message to all nodes that share this node's tables. */
static void send_to_table_peers(struct world *world, uint32_t id, const struct message *message)
{
    const struct mesh_peer *peer;
    for (uint32_t i = 0; (peer = mesh_peer_at(world, id, i)) != NULL; i++)
        if (tables_are_shared(world, id, peer->node))
            mesh_send(world, id, peer, message);
}

/* Records that the classic queue has been declared, or deleted because its node is down. */
static void set_queue_declared(struct world *world, uint32_t id, uint32_t declared)
{
    const struct message update = raft_make_message(AMQP_NODE_TABLE, declared, 0, 0, 0);
    broker_of(world, id)->queue_declared = declared;
    send_to_table_peers(world, id, &update);
}

void tables_serve(struct world *world, uint32_t id)
{
    const struct mesh_peer *peer;
    mesh_broadcast_state(world, id);
    if (!raft_is_quorum_node(world, id) && !remote_hosts_queue(world, id))
        set_queue_declared(world, id, 1);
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
    dead_letters_disconnect(world, id, node);
    if (raft_is_quorum_node(world, id)) {
        raft_node_down(world, id, node);
    } else if (remote_hosts_queue(world, id) && node == raft_root(world, id)) {
        remote_on_host_down(world, id);
        set_queue_declared(world, id, 0);
    }
    send_to_table_peers(world, id, &check);
}

/* Handles a partial partition. The node `proxy` can still reach the lost node and would keep
 * sharing tables with both sides, so this node pauses or disconnects from it too. */
static void handle_partial_partition(struct world *world, uint32_t id, uint32_t lost_node,
                                     uint32_t proxy)
{
    if (mesh_peer(world, id, lost_node) == NULL || mesh_peer(world, id, lost_node)->connected != 0)
        return;
    tables_log(world, id, "Partial partition detected: We saw DOWN from ", lost_node, "");
    tables_log(world, id, "We can still see ", proxy, " which can see it");
    if (partition_pause_if_configured(world, id))
        return;
    tables_log(world, id, "We will therefore intentionally disconnect from ", proxy, "");
    mesh_disconnect(world, id, proxy);
}

/* Relays a partial partition check to the lost node and back, through a node that shares its
 * tables. The reply is dropped if the relaying node has reconnected to the lost node in the
 * meantime. */
static void handle_partition_check(struct world *world, uint32_t id, uint32_t from,
                                   const struct message *message)
{
    const uint32_t lost_node = (uint32_t)message->amqp.key,
                   requester = (uint32_t)message->amqp.write;
    const struct mesh_peer *peer = mesh_peer(world, id, lost_node);
    struct message forwarded = *message;
    forwarded.amqp.tag = message->amqp.tag != 0 || lost_node == id;
    if (lost_node == id) {
        mesh_send(world, id, mesh_peer(world, id, from), &forwarded);
    } else if (message->amqp.tag == 0 && tables_are_shared(world, id, lost_node)) {
        forwarded.amqp.body_bytes = peer->connect_count;
        mesh_send(world, id, peer, &forwarded);
    } else if (message->amqp.tag != 0 && requester == id) {
        handle_partial_partition(world, id, lost_node, from);
    } else if (message->amqp.tag != 0 && peer != NULL &&
               peer->connect_count == message->amqp.body_bytes) {
        mesh_send(world, id, mesh_peer(world, id, requester), &forwarded);
    }
}

void tables_handle_message(struct world *world, uint32_t id, const struct mesh_peer *from,
                           const struct message *message)
{
    if (message->type == AMQP_NODE_CHECK_PARTITION)
        handle_partition_check(world, id, from->node, message);
    else if (remote_hosts_queue(world, id) && tables_are_shared(world, id, from->node))
        broker_of(world, id)->queue_declared = (uint32_t)message->amqp.key;
}
