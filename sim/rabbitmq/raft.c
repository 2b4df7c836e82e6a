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

#define BROADCAST_NS      (100 * MS_NS) /* DEFAULT_BROADCAST_TIME */
#define ELECTION_MULT     5u            /* DEFAULT_ELECTION_MULT */
#define POLL_BEATS        5u            /* aten's poll_interval */
#define LEADER_SILENCE_NS (8 * SECOND_NS)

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
        is_available = is_available ||
                       (raft_same_queue(world, id, i) && r->role == RAFT_LEADER && r->serves != 0 &&
                        count_reachable_nodes(world, i) >= raft_majority(world, i));
    }
    ledger_service(world, raft_root(world, id), is_available, cause);
}

/* --- Proposals -------------------------------------------------------------------------------- */

uint32_t raft_propose(struct world *world, uint32_t id, const struct raft_command *what)
{
    struct raft *r = raft_of(world, id);
    struct raft_command prototype = *what;
    prototype.node = id;
    prototype.number = ++r->numbers;
    prototype.refs = 1;
    uint32_t command = raft_command_new(world, &prototype);
    uint32_t *row = command == 0 ? NULL : vector_push(&world->region, &r->waiting, sizeof *row);
    if (row == NULL)
        return 0;
    *row = command;
    return command;
}

/* Sends the pending proposals to the leader in order. Those that are not applied are sent again
 * to the next leader. */
static void forward_proposals(struct world *world, uint32_t id)
{
    struct raft *r = raft_of(world, id);
    for (; r->forwarded < r->waiting.count; r->forwarded++) {
        uint32_t command = *(uint32_t *)vector_at(&world->region, &r->waiting, r->forwarded);
        struct message outgoing = raft_make_message(AMQP_NODE_FORWARD, r->term, 0, 0, command);
        outgoing.amqp.write = raft_command(world, command)->born;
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
    while (r->applied < r->commit && r->applied < r->synced)
        raft_apply(world, id, raft_slot(world, r, ++r->applied)->command);
}

void raft_process_pending(struct world *world, uint32_t id)
{
    raft_propose_changed_settings(world, id);
    forward_proposals(world, id);
    raft_replicate(world, id);
    raft_log_sync(world, id);
    commit_and_apply(world, id);
    raft_expire_arm(world, id);
}

/* --- Elections -------------------------------------------------------------------------------- */

static void set_raft_election_timer(struct world *world, uint32_t id, uint64_t min_ns)
{
    struct raft *r = raft_of(world, id);
    const struct payload payload = {.u32 = {component_at(world, id)->life, ++r->election}};
    world_after(world, min_ns + 1 + stream_below(&r->draws, BROADCAST_NS * ELECTION_MULT), id,
                BROKER_EVENT_ELECT, &payload);
}

static void become_raft_leader(struct world *world, uint32_t id)
{
    struct raft *r = raft_of(world, id);
    const struct raft_command nothing = {.op = RAFT_NOOP, .refs = 1};
    struct mesh_peer *peer;
    r->role = RAFT_LEADER;
    r->leader = id;
    r->serves = 0;
    r->forwarded = r->waiting_first;
    r->expires = 0;
    memcpy(r->told, r->settings, sizeof r->told);
    trace(world, id, TRACE_QUEUE_LEADER, raft_root(world, id), r->term);
    for (uint32_t i = 0; (peer = mesh_peer_at(world, id, i)) != NULL; i++) {
        peer->logged = 0;
        raft_probe(world, id, peer);
    }
    uint32_t command = raft_command_new(world, &nothing);
    if (command == 0)
        return;
    raft_log_add(world, id, command, r->term);
    raft_unref(world, command, LOST_CAUSES);
    for (uint32_t i = 0; (peer = mesh_peer_at(world, id, i)) != NULL; i++) {
        /* Remove the consumers of nodes that are down. */
        const struct raft_command gone = {.op = RAFT_NODE_GONE, .argument = peer->node};
        if (peer->up == 0)
            raft_propose(world, id, &gone);
    }
    raft_process_pending(world, id);
}

void raft_elect(struct world *world, uint32_t id, uint32_t election)
{
    struct raft *r = raft_of(world, id);
    struct mesh_peer *peer;
    if (election != r->election || r->leader != 0)
        return;
    r->term++;
    r->voted = id;
    r->role = RAFT_CANDIDATE;
    for (uint32_t i = 0; (peer = mesh_peer_at(world, id, i)) != NULL; i++)
        peer->voted = 0;
    if (raft_majority(world, id) == 1) {
        become_raft_leader(world, id);
        return;
    }
    const struct message request = raft_make_message(AMQP_NODE_VOTE, r->term, raft_last(r),
                                                     raft_term_at(world, r, raft_last(r)), 0);
    raft_broadcast(world, id, &request);
    set_raft_election_timer(world, id, BROADCAST_NS);
}

void raft_follow(struct world *world, uint32_t id, uint32_t term)
{
    struct raft *r = raft_of(world, id);
    bool was_leader = r->role == RAFT_LEADER;
    if (term > r->term) {
        r->voted = 0;
        r->leader = 0;
        set_raft_election_timer(world, id, BROADCAST_NS);
    }
    r->term = term;
    r->role = RAFT_FOLLOWER;
    r->serves = 0;
    if (was_leader)
        raft_report_availability(world, id, LOST_BEHIND);
}

static void handle_raft_vote_request(struct world *world, uint32_t id, uint32_t from,
                                     const struct message *request)
{
    struct raft *r = raft_of(world, id);
    uint32_t term = (uint32_t)request->amqp.key, last = raft_term_at(world, r, raft_last(r));
    if (term > r->term)
        raft_follow(world, id, term);
    bool newer = request->amqp.body_bytes > last ||
                 (request->amqp.body_bytes == last && request->amqp.write >= raft_last(r));
    bool granted = term == r->term && newer && (r->voted == 0 || r->voted == from);
    if (granted)
        r->voted = from;
    const struct message reply = raft_make_message(AMQP_NODE_VOTED, r->term, granted, 0, 0);
    raft_send(world, id, from, &reply);
}

static void handle_raft_vote_reply(struct world *world, uint32_t id, struct mesh_peer *from,
                                   const struct message *vote)
{
    const struct raft *r = raft_of(world, id);
    const struct mesh_peer *peer;
    uint32_t votes = 1;
    if (vote->amqp.key > r->term)
        raft_follow(world, id, (uint32_t)vote->amqp.key);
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
static void forwarded(struct world *world, uint32_t id, struct mesh_peer *peer,
                      const struct message *what)
{
    const struct raft *r = raft_of(world, id);
    uint32_t command = (uint32_t)what->amqp.tag;
    /* Earlier proposals may be missing. */
    if (r->role != RAFT_LEADER || what->amqp.key != r->term ||
        !raft_command_is_live(world, command, (uint32_t)what->amqp.write) ||
        raft_command(world, command)->number <= peer->logged)
        return;
    peer->logged = raft_command(world, command)->number;
    raft_log_add(world, id, command, r->term);
}

void raft_handle_message(struct world *world, uint32_t id, struct mesh_peer *peer,
                         const struct message *what)
{
    const uint32_t from = peer->node;
    switch ((enum amqp_type)what->type) {
    case AMQP_NODE_APPEND:
        raft_handle_append(world, id, from, what);
        break;
    case AMQP_NODE_APPENDED:
        raft_handle_append_reply(world, id, from, what);
        break;
    case AMQP_NODE_VOTE:
        handle_raft_vote_request(world, id, from, what);
        break;
    case AMQP_NODE_VOTED:
        handle_raft_vote_reply(world, id, peer, what);
        break;
    case AMQP_NODE_FORWARD:
        forwarded(world, id, peer, what);
        break;
    case AMQP_NODE_SNAPSHOT:
        raft_handle_snapshot(world, id, from, what);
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
        r->forwarded = r->waiting_first;
    queue_turn(world, id);
}

void raft_node_down(struct world *world, uint32_t id, uint32_t node)
{
    struct raft *r = raft_of(world, id);
    const struct raft_command gone = {.op = RAFT_NODE_GONE, .argument = node};
    if (r->leader == node) {
        r->leader = 0;
        set_raft_election_timer(world, id, BROADCAST_NS);
    }
    if (r->role == RAFT_LEADER) {
        raft_propose(world, id, &gone);
        raft_report_availability(world, id, LOST_KILL);
    }
    queue_turn(world, id);
}

/* Checks every fifth second whether the leader is still alive. */
void raft_beat(struct world *world, uint32_t id)
{
    struct raft *r = raft_of(world, id);
    const struct mesh_peer *leader = mesh_peer(world, id, r->leader);
    raft_resend_to_lagging(world, id);
    raft_log_move_to_segments(world, id);
    if (++r->beats % POLL_BEATS == 0 && leader != NULL &&
        leader->heard_ns + LEADER_SILENCE_NS <= world->now_ns) {
        r->leader = 0;
        set_raft_election_timer(world, id, BROADCAST_NS);
    }
    queue_turn(world, id);
}

/* --- Lifecycle -------------------------------------------------------------------------------- */

void raft_start(struct world *world, uint32_t id)
{
    struct raft *r = raft_of(world, id);
    const uint32_t starts = broker_of(world, id)->starts;
    const struct raft_command back = {.op = RAFT_NODE_GONE, .argument = id};
    if (starts == 1)
        r->draws = stream_of(world->seed, component_at(world, id)->name, "raft");
    raft_log_open(world, id);
    r->beats = (uint32_t)stream_below(&r->draws, POLL_BEATS);
    r->role = RAFT_FOLLOWER;
    r->leader = 0;
    if (starts > 1)
        raft_propose(world, id, &back); /* Its consumers from before the restart are gone. */
    if (raft_majority(world, id) == 1)
        raft_elect(world, id, r->election);
    else
        set_raft_election_timer(world, id,
                                SECOND_NS); /* A live leader makes contact before this fires. */
}

void raft_stopped(struct world *world, uint32_t id, enum ledger_cause cause)
{
    struct raft *r = raft_of(world, id);
    const struct file *file = r->file == 0 ? NULL : file_at(world, r->file);
    bool kept = cause != LOST_POWER || (file != NULL && file->durable == file->length);
    raft_log_truncate(world, id, kept ? r->written : r->synced, cause);
    for (uint32_t i = r->waiting_first; i < r->waiting.count; i++)
        raft_unref(world, *(uint32_t *)vector_at(&world->region, &r->waiting, i), cause);
    vector_clear(&world->region, &r->waiting);
    raft_snapshot_stop(world, id);
    letters_lose(world, id, cause);
    r->waiting_first = r->forwarded = r->syncing = r->serves = r->flushing = 0;
    r->role = RAFT_FOLLOWER;
    r->leader = 0;
    r->election++;
    raft_report_availability(world, id, cause);
}

void raft_removed(struct world *world, uint32_t id)
{
    struct raft *r = raft_of(world, id);
    if (r->file == 0)
        return;
    raft_snapshot_forget(world, id, false);
    raft_log_truncate(world, id, r->cut, LOST_DISK);
    raft_forget_queue(world, id, LOST_DISK);
    vector_clear(&world->region, &r->log);
    vector_clear(&world->region, &r->segments);
}
