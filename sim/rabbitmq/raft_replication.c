/*
 * Replicates a quorum queue's log from the leader to the followers, and commits the entries that a
 * majority has.
 *
 * The leader finds the point where a follower's log diverges by sending one probe at a time. It
 * then pipelines all new entries without waiting for replies. A follower that needs entries that
 * the leader no longer has receives the leader's snapshot.
 */
#include "sim/net/payload.h"
#include "sim/net/tcp/tcp.h"
#include "sim/rabbitmq/broker.h"

#define APPEND_ENTRIES_MAX 256u

struct message raft_make_message(enum amqp_type type, uint64_t key, uint64_t write, uint64_t body,
                                 uint64_t tag)
{
    struct message message = amqp_message(type);
    message.amqp.key = key;
    message.amqp.write = write;
    message.amqp.body_bytes = body;
    message.amqp.tag = tag;
    return message;
}

/* --- The leader ------------------------------------------------------------------------------- */

static bool send_raft_snapshot(struct world *world, uint32_t id, struct mesh_peer *peer)
{
    const struct raft *r = raft_of(world, id);
    const struct raft_snapshot *snapshot = &r->snapshot;
    struct message outgoing = raft_make_message(
        AMQP_NODE_SNAPSHOT, (uint64_t)r->term << 32 | snapshot->term, snapshot->index, 0, 0);
    void *state = payload_write(world, &outgoing, snapshot->bytes);
    if (state == NULL)
        return false;
    memcpy(state, arena_at(&world->region, snapshot->state), snapshot->bytes);
    outgoing.bytes += raft_snapshot_wire_bytes(snapshot);
    if (!raft_send(world, id, peer->node, &outgoing))
        return false;
    peer->next_index = snapshot->index + 1;
    peer->probing = 1;
    return true;
}

/* Sends the peer's next entries. An empty message still carries the commit index, and checks that
 * the logs match. While the leader does not know where the logs diverge, it sends one message at a
 * time. */
static bool send_append_entries(struct world *world, uint32_t id, struct mesh_peer *peer)
{
    struct raft *r = raft_of(world, id);
    if (peer->up == 0)
        return false; /* The peer's state is not known yet. */
    if (peer->next_index <= r->snapshot_index)
        return send_raft_snapshot(world, id, peer);
    uint32_t prev_index = peer->next_index - 1, count = raft_last_index(r) - prev_index;
    count = count < APPEND_ENTRIES_MAX ? count : APPEND_ENTRIES_MAX;
    struct message outgoing = raft_make_message(
        AMQP_NODE_APPEND, (uint64_t)r->term << 32 | raft_term_at(world, r, prev_index), prev_index,
        r->commit_index, peer->match_index < prev_index || peer->probing != 0);
    struct raft_wire_entry *slots =
        count == 0 ? NULL : payload_write(world, &outgoing, count * (uint32_t)sizeof *slots);
    for (uint32_t i = 0; slots != NULL && i < count; i++) {
        const struct raft_slot *slot = raft_slot(world, r, prev_index + 1 + i);
        const struct raft_command *command = raft_command(world, slot->command);
        slots[i] = (struct raft_wire_entry){slot->command, slot->term, command->command_serial};
        outgoing.bytes += 24 + command->body_bytes;
    }
    if (!raft_send(world, id, peer->node, &outgoing))
        return false;
    peer->next_index += peer->probing != 0 ? 0 : count;
    return true;
}

void raft_probe(struct world *world, uint32_t id, struct mesh_peer *peer)
{
    peer->match_index = 0;
    peer->next_index = raft_last_index(raft_of(world, id)) + 1;
    peer->probing = 1;
    send_append_entries(world, id, peer);
}

/* A reply can be lost with its connection, so the leader sends again. There is no point in doing
 * so while the previous message is still in flight. */
void raft_resend_to_lagging(struct world *world, uint32_t id)
{
    const struct raft *r = raft_of(world, id);
    struct mesh_peer *peer;
    for (uint32_t i = 0; r->role == RAFT_LEADER && (peer = mesh_peer_at(world, id, i)) != NULL;
         i++) {
        if (peer->up != 0 && (peer->probing != 0 || peer->match_index < raft_last_index(r)) &&
            tcp_unacked(world, peer->socket, id) == 0)
            send_append_entries(world, id, peer);
    }
}

void raft_replicate(struct world *world, uint32_t id)
{
    const struct raft *r = raft_of(world, id);
    struct mesh_peer *peer;
    for (uint32_t i = 0; r->role == RAFT_LEADER && (peer = mesh_peer_at(world, id, i)) != NULL;
         i++) {
        while (peer->up != 0 && peer->probing == 0 && peer->next_index <= raft_last_index(r) &&
               send_append_entries(world, id, peer))
            ;
    }
}

static uint32_t count_nodes_with_index(const struct world *world, uint32_t id, uint32_t index)
{
    const struct mesh_peer *peer;
    uint32_t count = raft_of(world, id)->synced_index >= index;
    for (uint32_t i = 0; (peer = mesh_peer_at(world, id, i)) != NULL; i++)
        count += peer->match_index >= index;
    return count;
}

/* A leader commits older entries only together with one of its own term (Raft, 5.4.2). */
void raft_commit(struct world *world, uint32_t id)
{
    struct raft *r = raft_of(world, id);
    struct mesh_peer *peer = NULL;
    uint32_t new_commit = r->commit_index;
    /* The last iteration checks the leader's own index. */
    for (uint32_t i = 0; i == 0 || peer != NULL; i++) {
        peer = mesh_peer_at(world, id, i);
        uint32_t index = peer == NULL ? r->synced_index : peer->match_index;
        if (index > new_commit && index <= raft_last_index(r) &&
            raft_term_at(world, r, index) == r->term &&
            count_nodes_with_index(world, id, index) >= raft_majority(world, id))
            new_commit = index;
    }
    if (new_commit == r->commit_index)
        return;
    r->commit_index = new_commit;
    if (r->serving == 0) {
        r->serving = 1;
        raft_report_availability(world, id, LOST_CAUSES);
    }
    for (uint32_t i = 0; (peer = mesh_peer_at(world, id, i)) != NULL; i++)
        if (peer->probing == 0)
            send_append_entries(world, id, peer);
}

void raft_handle_append_reply(struct world *world, uint32_t id, uint32_t from,
                              const struct message *reply)
{
    struct raft *r = raft_of(world, id);
    struct mesh_peer *peer = mesh_peer(world, id, from);
    uint32_t index = (uint32_t)reply->amqp.write;
    if (reply->amqp.key > r->term)
        raft_become_follower(world, id, (uint32_t)reply->amqp.key);
    if (peer == NULL || r->role != RAFT_LEADER || reply->amqp.key != r->term)
        return;
    if (reply->amqp.body_bytes != 0) {
        peer->probing = 0;
        peer->match_index = peer->match_index < index ? index : peer->match_index;
        peer->next_index = peer->next_index <= index ? index + 1 : peer->next_index;
        return;
    }
    if (reply->amqp.tag != peer->next_index - 1 && peer->probing != 0)
        return; /* This is the reply to an earlier probe. */
    peer->probing = 1;
    peer->next_index = index + 1;
    send_append_entries(world, id, peer);
}

/* --- Followers -------------------------------------------------------------------------------- */

static void send_append_reply(struct world *world, uint32_t id, bool success, uint32_t index,
                              uint32_t prev_index)
{
    const struct raft *r = raft_of(world, id);
    const struct message reply =
        raft_make_message(AMQP_NODE_APPEND_REPLY, r->term, index, success, prev_index);
    raft_send(world, id, r->leader, &reply);
}

/* Accepts the sender as the leader of `term`. Returns false if that term is already over. */
static bool accept_raft_leader(struct world *world, uint32_t id, uint32_t from, uint32_t term)
{
    struct raft *r = raft_of(world, id);
    if (term < r->term)
        return false;
    if (term > r->term || r->role != RAFT_FOLLOWER)
        raft_become_follower(world, id, term);
    if (r->leader != from) {
        r->leader = from;
        r->election++; /* Invalidate the election timer. */
        r->first_unforwarded = r->first_pending;
        r->matched_index = 0;
    }
    return true;
}

/* Appends the received entries and returns how many of them the log now has. It stops at a
 * command that has already been freed, because that entry came too late. */
static uint32_t append_received_entries(struct world *world, uint32_t id,
                                        const struct message *message)
{
    struct raft *r = raft_of(world, id);
    const struct raft_wire_entry *slots = payload_of(world, message);
    uint32_t count = slots == NULL ? 0 : message->payload_bytes / (uint32_t)sizeof *slots;
    for (uint32_t i = 0; i < count; i++) {
        uint32_t index = (uint32_t)message->amqp.write + 1 + i;
        if (index <= r->snapshot_index)
            continue;
        if (index <= raft_last_index(r) && raft_slot(world, r, index)->term != slots[i].term)
            raft_log_truncate(world, id, index - 1, LOST_BEHIND);
        if (index <= raft_last_index(r))
            continue;
        if (!raft_command_is_live(world, slots[i].command, slots[i].command_serial))
            return i;
        raft_log_add(world, id, slots[i].command, slots[i].term);
    }
    return count;
}

void raft_handle_append(struct world *world, uint32_t id, uint32_t from,
                        const struct message *message)
{
    struct raft *r = raft_of(world, id);
    uint32_t term = (uint32_t)(message->amqp.key >> 32), prev_index = (uint32_t)message->amqp.write;
    if (!accept_raft_leader(world, id, from, term))
        return;
    if (prev_index > raft_last_index(r) ||
        (prev_index >= r->snapshot_index &&
         raft_term_at(world, r, prev_index) != (uint32_t)message->amqp.key)) {
        /* Committed entries are the same on all nodes. */
        send_append_reply(world, id, false, r->commit_index, prev_index);
        return;
    }
    uint32_t last = prev_index + append_received_entries(world, id, message);
    uint32_t commit_index =
        (uint32_t)message->amqp.body_bytes < last ? (uint32_t)message->amqp.body_bytes : last;
    r->commit_index = r->commit_index < commit_index ? commit_index : r->commit_index;
    r->matched_index = r->matched_index < last ? last : r->matched_index;
    if (r->synced_index >= last && r->installing_snapshot == 0 &&
        (message->payload != 0 || message->amqp.tag != 0))
        send_append_reply(world, id, true, last, prev_index);
}

void raft_report_synced(struct world *world, uint32_t id)
{
    const struct raft *r = raft_of(world, id);
    if (r->role == RAFT_FOLLOWER && r->leader != 0 && r->installing_snapshot == 0)
        send_append_reply(world, id, true,
                          r->synced_index < r->matched_index ? r->synced_index : r->matched_index,
                          0);
}

void raft_handle_snapshot(struct world *world, uint32_t id, uint32_t from,
                          const struct message *message)
{
    struct raft *r = raft_of(world, id);
    struct raft_snapshot snapshot = {.index = (uint32_t)message->amqp.write,
                                     .term = (uint32_t)message->amqp.key,
                                     .bytes = message->payload_bytes,
                                     .state = message->payload};
    if (!accept_raft_leader(world, id, from, (uint32_t)(message->amqp.key >> 32)))
        return;
    if (snapshot.index > r->commit_index && r->installing_snapshot == 0)
        raft_snapshot_install(world, id, &snapshot);
    else if (r->installing_snapshot == 0) /* This node already has those entries. */
        send_append_reply(world, id, false, r->commit_index, snapshot.index);
}
