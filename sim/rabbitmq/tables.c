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

#define TRY_NS    (30 * SECOND_NS) /* mnesia_table_loading_retry_timeout */
#define TRIES     10u              /* mnesia_table_loading_retry_limit */
#define LOG_BYTES 200

/* --- Logging ---------------------------------------------------------------------------------- */

void tables_log(struct world *world, uint32_t id, const char *before, uint32_t node,
                const char *after)
{
    log_printf(world, id, "%s'rabbit@%s'%s", before, component_at(world, node)->name, after);
}

static void members_add(const struct world *world, struct text *text, uint32_t id, bool self)
{
    const char *between = "[";
    for (uint32_t i = 0; (i = component_next(world, i, KIND_RABBITMQ)) != 0;) {
        if (i == id ? !self : !mesh_together(world, id, i))
            continue;
        text_printf(text, "%s'rabbit@%s'", between, component_at(world, i)->name);
        between = ",";
    }
    text_add(text, "]");
}

/* --- Loading the tables at startup ------------------------------------------------------------ */

/* Returns true if the node has a new disk, and therefore knows nothing about the other nodes. */
static bool is_virgin(const struct world *world, uint32_t id)
{
    bool quorum = raft_is(world, id);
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
    b->alone = is_virgin(world, id);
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
        last = last && (peer->parted != 0 || !mesh_together(world, id, peer->node));
        peer->parted = peer->parted != 0 && !broker_runs(peer->says);
    }
    b->alone |= last || b->forced != 0;
    b->forced = 0;
    mesh_tell(world, id);
}

/* Loads the tables from a running node or from this node's own disk. If all nodes are waiting
 * for each other, the first by name uses its own. */
bool tables_load(struct world *world, uint32_t id)
{
    struct broker *b = broker_of(world, id);
    bool known = true, first = true;
    for (uint32_t i = 0; (i = component_next(world, i, KIND_RABBITMQ)) != 0;) {
        const struct mesh_peer *peer = mesh_peer(world, id, i);
        if (i == id || peer == NULL || !mesh_together(world, id, i))
            continue;
        if (peer->up != 0) {
            b->listed = peer->listed;
            return true;
        }
        known = known && peer->known != 0;
        first = first && peer->linked != 0 && peer->says == BROKER_WAITS &&
                strcmp(component_at(world, id)->name, component_at(world, i)->name) < 0;
    }
    return known && (b->alone != 0 || first);
}

static void try_begin(struct world *world, uint32_t id)
{
    const struct payload life = life_of(world, id);
    log_printf(world, id, "Waiting for Mnesia tables for 30000 ms, %u retries left",
               TRIES - 1 - broker_of(world, id)->tries % TRIES);
    world_after(world, TRY_NS, id, BROKER_EVENT_TABLES, &life);
}

/* A node that cannot reach any other node first retries ten times for a feature flag, where the
 * timeout is caught, and then ten more times. */
void tables_wait(struct world *world, uint32_t id)
{
    const struct mesh_peer *peer;
    uint32_t tries = 0;
    for (uint32_t i = 0; (peer = mesh_peer_at(world, id, i)) != NULL; i++)
        tries = peer->linked != 0 ? TRIES : tries;
    broker_of(world, id)->tries = tries;
    trace(world, id, TRACE_TABLES_WAIT, 0, 0);
    try_begin(world, id);
}

static void timeout_log(struct world *world, uint32_t id, const char *before)
{
    char words[LOG_BYTES];
    struct text text = TEXT(words);
    text_printf(&text, "%s{timeout_waiting_for_tables,", before);
    members_add(world, &text, id, true);
    text_add(&text, ",[rabbit_durable_queue]}");
    component_log(world, id, words);
}

bool tables_tried(struct world *world, uint32_t id)
{
    char words[LOG_BYTES];
    struct text text = TEXT(words);
    uint32_t tries = ++broker_of(world, id)->tries;
    if (tries < 2 * TRIES) {
        timeout_log(world, id,
                    tries == TRIES ? "Feature flag `quorum_queue`: migration function crashed: "
                                   : "Error while waiting for Mnesia tables: ");
        try_begin(world, id);
        return true;
    }
    text_add(&text, "BOOT FAILED.  Timeout contacting cluster nodes: ");
    members_add(world, &text, id, false);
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
           mesh_together(world, id, node);
}

bool tables_parted(const struct world *world, uint32_t id, uint32_t node)
{
    const struct mesh_peer *peer = mesh_peer(world, id, node);
    return peer != NULL && peer->up != 0 && peer->parted != 0 && mesh_together(world, id, node);
}

/* Sends a message to all nodes that share this node's tables. */
static void sharers_say(struct world *world, uint32_t id, const struct message *what)
{
    const struct mesh_peer *peer;
    for (uint32_t i = 0; (peer = mesh_peer_at(world, id, i)) != NULL; i++)
        if (tables_shared(world, id, peer->node))
            mesh_say(world, id, peer, what);
}

/* Records that the classic queue has been declared, or deleted because its node is down. */
static void table_write(struct world *world, uint32_t id, uint32_t listed)
{
    const struct message row = raft_note(AMQP_NODE_TABLE, listed, 0, 0, 0);
    broker_of(world, id)->listed = listed;
    sharers_say(world, id, &row);
}

void tables_serve(struct world *world, uint32_t id)
{
    const struct mesh_peer *peer;
    mesh_tell(world, id);
    if (!raft_is(world, id) && !remote_is(world, id))
        table_write(world, id, 1);
    for (uint32_t i = 0; (peer = mesh_peer_at(world, id, i)) != NULL; i++)
        if (peer->up != 0)
            tables_node_here(world, id, peer->node);
}

/* --- Partitions and reconnection -------------------------------------------------------------- */

void tables_node_here(struct world *world, uint32_t id, uint32_t node)
{
    if (raft_is(world, id))
        raft_node_here(world, id, node);
    if (!tables_parted(world, id, node))
        return;
    log_printf(world, id,
               "Mnesia('rabbit@%s'): ** ERROR ** mnesia_event got {inconsistent_database, "
               "running_partitioned_network, 'rabbit@%s'}",
               component_at(world, id)->name, component_at(world, node)->name);
    trace(world, id, TRACE_PARTED, node, 0);
    mesh_tell(world, id);
}

void tables_node_gone(struct world *world, uint32_t id, uint32_t node)
{
    const struct message sees = raft_note(AMQP_NODE_SEES, node, id, 0, 0);
    tables_log(world, id, "rabbit on node ", node, " down");
    letters_leave(world, id, node);
    if (raft_is(world, id)) {
        raft_node_gone(world, id, node);
    } else if (remote_is(world, id) && node == raft_root(world, id)) {
        remote_home_gone(world, id);
        table_write(world, id, 0);
    }
    sharers_say(world, id, &sees);
}

/* Handles a partial partition. The node `between` can still reach the lost node and would keep
 * sharing tables with both sides, so this node pauses or disconnects from it too. */
static void partial_partition(struct world *world, uint32_t id, uint32_t lost, uint32_t between)
{
    if (mesh_peer(world, id, lost) == NULL || mesh_peer(world, id, lost)->linked != 0)
        return;
    tables_log(world, id, "Partial partition detected: We saw DOWN from ", lost, "");
    tables_log(world, id, "We can still see ", between, " which can see it");
    if (partition_pauses(world, id))
        return;
    tables_log(world, id, "We will therefore intentionally disconnect from ", between, "");
    mesh_part(world, id, between);
}

/* Relays a partial partition check to the lost node and back, through a node that shares its
 * tables. The reply is dropped if the relaying node has reconnected to the lost node in the
 * meantime. */
static void sees_heard(struct world *world, uint32_t id, uint32_t from, const struct message *what)
{
    const uint32_t lost = (uint32_t)what->amqp.key, asker = (uint32_t)what->amqp.write;
    const struct mesh_peer *peer = mesh_peer(world, id, lost);
    struct message on = *what;
    on.amqp.tag = what->amqp.tag != 0 || lost == id;
    if (lost == id) {
        mesh_say(world, id, mesh_peer(world, id, from), &on);
    } else if (what->amqp.tag == 0 && tables_shared(world, id, lost)) {
        on.amqp.body_bytes = peer->met;
        mesh_say(world, id, peer, &on);
    } else if (what->amqp.tag != 0 && asker == id) {
        partial_partition(world, id, lost, from);
    } else if (what->amqp.tag != 0 && peer != NULL && peer->met == what->amqp.body_bytes) {
        mesh_say(world, id, mesh_peer(world, id, asker), &on);
    }
}

void tables_hear(struct world *world, uint32_t id, const struct mesh_peer *from,
                 const struct message *what)
{
    if (what->type == AMQP_NODE_SEES)
        sees_heard(world, id, from->node, what);
    else if (remote_is(world, id) && tables_shared(world, id, from->node))
        broker_of(world, id)->listed = (uint32_t)what->amqp.key;
}
