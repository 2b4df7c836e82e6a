/*
 * Leader election and proposals for a quorum queue.
 *
 * When the leader's process exits, its connections close and the other nodes elect a new leader
 * almost immediately. A frozen leader is only detected by a check that runs every 5 s (Ra's
 * election timeouts, aten's polling). rabbit.quorum.1 measured 0.2 to 0.6 s for the first case and
 * 8 to 14 s for the second.
 */
#include <string.h>

#include "sim/machine/machine.h"
#include "sim/rabbitmq/broker.h"

#define BROADCAST_NS       (100 * MS_NS) /* DEFAULT_BROADCAST_TIME */
#define ELECTION_MULT      5u            /* DEFAULT_ELECTION_MULT */
#define LEADER_CHECK_POLLS 5u            /* aten's poll_interval */
#define LEADER_SILENCE_NS  (8 * SECOND_NS)

/* --- Availability ----------------------------------------------------------------------------- */

static uint32_t count_reachable_nodes(const struct world *world, uint32_t id)
{
    const struct mesh_peer *peer;
    uint32_t count = 1;
    for (uint32_t i = 0; (peer = mesh_peer_at(world, id, i)) != NULL; i++)
        count += peer->up != 0;
    return count;
}

/* The queue is available while a leader that has committed an entry can reach a majority. */
void raft_report_availability(struct world *world, uint32_t id, enum ledger_cause cause)
{
    bool is_available = false;
    for (uint32_t i = 0; (i = component_next(world, i, KIND_RABBITMQ)) != 0;) {
        const struct raft *r = raft_of(world, i);
        is_available = is_available || (raft_same_queue(world, id, i) && r->role == RAFT_LEADER &&
                                        r->serving != 0 &&
                                        count_reachable_nodes(world, i) >= raft_majority(world, i));
    }
    ledger_service(world, raft_root(world, id), is_available, cause);
}

/* --- Proposals -------------------------------------------------------------------------------- */

uint32_t raft_propose(struct world *world, uint32_t id, const struct raft_command *proposal)
{
    struct raft *r = raft_of(world, id);
    struct raft_command prototype = *proposal;
    prototype.node = id;
    prototype.number = ++r->last_proposal;
    prototype.refs = 1;
    uint32_t command = raft_command_new(world, &prototype);
    uint32_t *slot = command == 0 ? NULL : vector_push(&world->region, &r->proposals, sizeof *slot);
    if (slot == NULL)
        return 0;
    *slot = command;
    return command;
}

/* Sends the pending proposals to the leader in order. Those that are not applied are sent again
 * to the next leader. */
static void forward_proposals(struct world *world, uint32_t id)
{
    struct raft *r = raft_of(world, id);
    for (; r->first_unforwarded < r->proposals.count; r->first_unforwarded++) {
        uint32_t command =
            *(uint32_t *)vector_at(&world->region, &r->proposals, r->first_unforwarded);
        struct message outgoing = raft_make_message(AMQP_NODE_FORWARD, r->term, 0, 0, command);
        outgoing.amqp.write = raft_command(world, command)->command_serial;
        outgoing.bytes += raft_command(world, command)->body_bytes;
        if (r->role == RAFT_LEADER)
            raft_log_add(world, id, command, r->term);
        else if (r->leader == 0 || !raft_send(world, id, r->leader, &outgoing))
            return;
    }
}

/* --- Work after each event -------------------------------------------------------------------- */

static void commit_and_apply(struct world *world, uint32_t id)
{
    struct raft *r = raft_of(world, id);
    if (r->role == RAFT_LEADER)
        raft_commit(world, id);
    while (r->applied_index < r->commit_index && r->applied_index < r->synced_index)
        raft_apply(world, id, raft_slot(world, r, ++r->applied_index)->command);
}

void raft_process_pending(struct world *world, uint32_t id)
{
    raft_propose_changed_settings(world, id);
    forward_proposals(world, id);
    raft_replicate(world, id);
    raft_log_sync(world, id);
    commit_and_apply(world, id);
    raft_arm_expiry_timer(world, id);
}

/* --- Elections -------------------------------------------------------------------------------- */

static void set_raft_election_timer(struct world *world, uint32_t id, uint64_t min_ns)
{
    struct raft *r = raft_of(world, id);
    const struct payload payload = {.u32 = {component_at(world, id)->life, ++r->election}};
    world_after(world, min_ns + 1 + stream_below(&r->random, BROADCAST_NS * ELECTION_MULT), id,
                BROKER_EVENT_ELECT, &payload);
}

static void become_raft_leader(struct world *world, uint32_t id)
{
    struct raft *r = raft_of(world, id);
    const struct raft_command noop = {.op = RAFT_NOOP, .refs = 1};
    struct mesh_peer *peer;
    r->role = RAFT_LEADER;
    r->leader = id;
    r->serving = 0;
    r->first_unforwarded = r->first_pending;
    r->expiry_pending = 0;
    memcpy(r->proposed_settings, r->settings, sizeof r->proposed_settings);
    trace(world, id, TRACE_QUEUE_LEADER, raft_root(world, id), r->term);
    for (uint32_t i = 0; (peer = mesh_peer_at(world, id, i)) != NULL; i++) {
        peer->last_proposal = 0;
        raft_probe(world, id, peer);
    }
    uint32_t command = raft_command_new(world, &noop);
    if (command == 0)
        return;
    raft_log_add(world, id, command, r->term);
    raft_unref(world, command, LOST_CAUSES);
    for (uint32_t i = 0; (peer = mesh_peer_at(world, id, i)) != NULL; i++) {
        /* Remove the consumers of nodes that are down. */
        const struct raft_command node_down = {.op = RAFT_NODE_DOWN, .argument = peer->node};
        if (peer->up == 0)
            raft_propose(world, id, &node_down);
    }
    raft_process_pending(world, id);
}

void raft_start_election(struct world *world, uint32_t id, uint32_t election)
{
    struct raft *r = raft_of(world, id);
    struct mesh_peer *peer;
    if (election != r->election || r->leader != 0)
        return;
    r->term++;
    r->voted_for = id;
    r->role = RAFT_CANDIDATE;
    for (uint32_t i = 0; (peer = mesh_peer_at(world, id, i)) != NULL; i++)
        peer->voted = 0;
    if (raft_majority(world, id) == 1) {
        become_raft_leader(world, id);
        return;
    }
    const struct message request = raft_make_message(AMQP_NODE_VOTE, r->term, raft_last_index(r),
                                                     raft_term_at(world, r, raft_last_index(r)), 0);
    raft_broadcast(world, id, &request);
    set_raft_election_timer(world, id, BROADCAST_NS);
}

void raft_become_follower(struct world *world, uint32_t id, uint32_t term)
{
    struct raft *r = raft_of(world, id);
    bool was_leader = r->role == RAFT_LEADER;
    if (term > r->term) {
        r->voted_for = 0;
        r->leader = 0;
        set_raft_election_timer(world, id, BROADCAST_NS);
    }
    r->term = term;
    r->role = RAFT_FOLLOWER;
    r->serving = 0;
    if (was_leader)
        raft_report_availability(world, id, LOST_BEHIND);
}

static void handle_raft_vote_request(struct world *world, uint32_t id, uint32_t from,
                                     const struct message *request)
{
    struct raft *r = raft_of(world, id);
    uint32_t term = (uint32_t)request->amqp.key,
             last_term = raft_term_at(world, r, raft_last_index(r));
    if (term > r->term)
        raft_become_follower(world, id, term);
    bool is_up_to_date =
        request->amqp.body_bytes > last_term ||
        (request->amqp.body_bytes == last_term && request->amqp.write >= raft_last_index(r));
    bool granted = term == r->term && is_up_to_date && (r->voted_for == 0 || r->voted_for == from);
    if (granted)
        r->voted_for = from;
    const struct message reply = raft_make_message(AMQP_NODE_VOTE_REPLY, r->term, granted, 0, 0);
    raft_send(world, id, from, &reply);
}

static void handle_raft_vote_reply(struct world *world, uint32_t id, struct mesh_peer *from,
                                   const struct message *vote)
{
    const struct raft *r = raft_of(world, id);
    const struct mesh_peer *peer;
    uint32_t votes = 1;
    if (vote->amqp.key > r->term)
        raft_become_follower(world, id, (uint32_t)vote->amqp.key);
    if (r->role != RAFT_CANDIDATE || vote->amqp.key != r->term || vote->amqp.write == 0)
        return;
    from->voted = 1;
    for (uint32_t i = 0; (peer = mesh_peer_at(world, id, i)) != NULL; i++)
        votes += peer->voted;
    if (votes >= raft_majority(world, id))
        become_raft_leader(world, id);
}

/* --- Messages from other nodes ---------------------------------------------------------------- */

/* Handles another node's proposal. After a broken connection, that node resends all of its
 * pending proposals. */
static void handle_forwarded_proposal(struct world *world, uint32_t id, struct mesh_peer *peer,
                                      const struct message *message)
{
    const struct raft *r = raft_of(world, id);
    uint32_t command = (uint32_t)message->amqp.tag;
    /* Earlier proposals may be missing. */
    if (r->role != RAFT_LEADER || message->amqp.key != r->term ||
        !raft_command_is_live(world, command, (uint32_t)message->amqp.write) ||
        raft_command(world, command)->number <= peer->last_proposal)
        return;
    peer->last_proposal = raft_command(world, command)->number;
    raft_log_add(world, id, command, r->term);
}

void raft_handle_message(struct world *world, uint32_t id, struct mesh_peer *peer,
                         const struct message *message)
{
    const uint32_t from = peer->node;
    switch ((enum amqp_type)message->type) {
    case AMQP_NODE_APPEND:
        raft_handle_append(world, id, from, message);
        break;
    case AMQP_NODE_APPEND_REPLY:
        raft_handle_append_reply(world, id, from, message);
        break;
    case AMQP_NODE_VOTE:
        handle_raft_vote_request(world, id, from, message);
        break;
    case AMQP_NODE_VOTE_REPLY:
        handle_raft_vote_reply(world, id, peer, message);
        break;
    case AMQP_NODE_FORWARD:
        handle_forwarded_proposal(world, id, peer, message);
        break;
    case AMQP_NODE_SNAPSHOT:
        raft_handle_snapshot(world, id, from, message);
        break;
    default:
        break;
    }
}

/* --- Nodes going up and down ------------------------------------------------------------------ */

void raft_node_up(struct world *world, uint32_t id, uint32_t node)
{
    struct raft *r = raft_of(world, id);
    if (r->role == RAFT_LEADER) { /* The node may have a new, empty disk. */
        raft_probe(world, id, mesh_peer(world, id, node));
        raft_report_availability(world, id, LOST_CAUSES);
    }
    if (r->leader == node)
        r->first_unforwarded = r->first_pending;
    queue_process(world, id);
}

void raft_node_down(struct world *world, uint32_t id, uint32_t node)
{
    struct raft *r = raft_of(world, id);
    const struct raft_command node_down = {.op = RAFT_NODE_DOWN, .argument = node};
    if (r->leader == node) {
        r->leader = 0;
        set_raft_election_timer(world, id, BROADCAST_NS);
    }
    if (r->role == RAFT_LEADER) {
        raft_propose(world, id, &node_down);
        raft_report_availability(world, id, LOST_KILL);
    }
    queue_process(world, id);
}

/* Checks every fifth second whether the leader is still alive. */
void raft_poll(struct world *world, uint32_t id)
{
    struct raft *r = raft_of(world, id);
    const struct mesh_peer *leader = mesh_peer(world, id, r->leader);
    raft_resend_to_lagging(world, id);
    raft_log_move_to_segments(world, id);
    if (++r->poll_count % LEADER_CHECK_POLLS == 0 && leader != NULL &&
        leader->received_ns + LEADER_SILENCE_NS <= world->now_ns) {
        r->leader = 0;
        set_raft_election_timer(world, id, BROADCAST_NS);
    }
    queue_process(world, id);
}

/* --- Lifecycle -------------------------------------------------------------------------------- */

void raft_start(struct world *world, uint32_t id)
{
    struct raft *r = raft_of(world, id);
    const uint32_t start_count = broker_of(world, id)->start_count;
    const struct raft_command remove_old_consumers = {.op = RAFT_NODE_DOWN, .argument = id};
    if (start_count == 1)
        r->random = stream_of(world->seed, component_at(world, id)->name, "raft");
    raft_log_open(world, id);
    r->poll_count = (uint32_t)stream_below(&r->random, LEADER_CHECK_POLLS);
    r->role = RAFT_FOLLOWER;
    r->leader = 0;
    if (start_count > 1)
        raft_propose(world, id,
                     &remove_old_consumers); /* Its consumers from before the restart are gone. */
    if (raft_majority(world, id) == 1)
        raft_start_election(world, id, r->election);
    else
        set_raft_election_timer(world, id,
                                SECOND_NS); /* A live leader makes contact before this fires. */
}

void raft_on_stopped(struct world *world, uint32_t id, enum ledger_cause cause)
{
    struct raft *r = raft_of(world, id);
    const struct file *file = r->wal_file == 0 ? NULL : file_at(world, r->wal_file);
    bool writes_survive = cause != LOST_POWER || (file != NULL && file->durable == file->length);
    raft_log_truncate(world, id, writes_survive ? r->written_index : r->synced_index, cause);
    for (uint32_t i = r->first_pending; i < r->proposals.count; i++)
        raft_unref(world, *(uint32_t *)vector_at(&world->region, &r->proposals, i), cause);
    vector_clear(&world->region, &r->proposals);
    raft_snapshot_stop(world, id);
    dead_letters_drop(world, id, cause);
    r->first_pending = r->first_unforwarded = r->syncing = r->serving = r->pending_flushes = 0;
    r->role = RAFT_FOLLOWER;
    r->leader = 0;
    r->election++;
    raft_report_availability(world, id, cause);
}

void raft_removed(struct world *world, uint32_t id)
{
    struct raft *r = raft_of(world, id);
    if (r->wal_file == 0)
        return;
    raft_snapshot_discard_all(world, id, false);
    raft_log_truncate(world, id, r->snapshot_index, LOST_DISK);
    raft_clear_queue(world, id, LOST_DISK);
    vector_clear(&world->region, &r->log);
    vector_clear(&world->region, &r->segments);
}
