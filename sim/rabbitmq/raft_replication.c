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
    const struct raft_snapshot *kept = &r->kept;
    struct message outgoing = raft_make_message(
        AMQP_NODE_SNAPSHOT, (uint64_t)r->term << 32 | kept->term, kept->index, 0, 0);
    void *state = payload_write(world, &outgoing, kept->bytes);
    if (state == NULL)
        return false;
    memcpy(state, arena_at(&world->region, kept->state), kept->bytes);
    outgoing.bytes += raft_snapshot_wire_bytes(kept);
    if (!raft_send(world, id, peer->node, &outgoing))
        return false;
    peer->next = kept->index + 1;
    peer->probes = 1;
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
    if (peer->next <= r->cut)
        return send_raft_snapshot(world, id, peer);
    uint32_t before = peer->next - 1, count = raft_last(r) - before;
    count = count < APPEND_ENTRIES_MAX ? count : APPEND_ENTRIES_MAX;
    struct message outgoing = raft_make_message(
        AMQP_NODE_APPEND, (uint64_t)r->term << 32 | raft_term_at(world, r, before), before,
        r->commit, peer->match < before || peer->probes != 0);
    struct raft_sent *slots =
        count == 0 ? NULL : payload_write(world, &outgoing, count * (uint32_t)sizeof *slots);
    for (uint32_t i = 0; slots != NULL && i < count; i++) {
        const struct raft_slot *slot = raft_slot(world, r, before + 1 + i);
        const struct raft_command *command = raft_command(world, slot->command);
        slots[i] = (struct raft_sent){slot->command, slot->term, command->born};
        outgoing.bytes += 24 + command->body_bytes;
    }
    if (!raft_send(world, id, peer->node, &outgoing))
        return false;
    peer->next += peer->probes != 0 ? 0 : count;
    return true;
}

void raft_probe(struct world *world, uint32_t id, struct mesh_peer *peer)
{
    peer->match = 0;
    peer->next = raft_last(raft_of(world, id)) + 1;
    peer->probes = 1;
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
        if (peer->up != 0 && (peer->probes != 0 || peer->match < raft_last(r)) &&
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
        while (peer->up != 0 && peer->probes == 0 && peer->next <= raft_last(r) &&
               send_append_entries(world, id, peer))
            ;
    }
}

static uint32_t count_nodes_with_index(const struct world *world, uint32_t id, uint32_t index)
{
    const struct mesh_peer *peer;
    uint32_t count = raft_of(world, id)->synced >= index;
    for (uint32_t i = 0; (peer = mesh_peer_at(world, id, i)) != NULL; i++)
        count += peer->match >= index;
    return count;
}

/* A leader commits older entries only together with one of its own term (Raft, 5.4.2). */
void raft_commit(struct world *world, uint32_t id)
{
    struct raft *r = raft_of(world, id);
    struct mesh_peer *peer = NULL;
    uint32_t best = r->commit;
    /* The last iteration checks the leader's own index. */
    for (uint32_t i = 0; i == 0 || peer != NULL; i++) {
        peer = mesh_peer_at(world, id, i);
        uint32_t index = peer == NULL ? r->synced : peer->match;
        if (index > best && index <= raft_last(r) && raft_term_at(world, r, index) == r->term &&
            count_nodes_with_index(world, id, index) >= raft_majority(world, id))
            best = index;
    }
    if (best == r->commit)
        return;
    r->commit = best;
    if (r->serves == 0) {
        r->serves = 1;
        raft_report_availability(world, id, LOST_CAUSES);
    }
    for (uint32_t i = 0; (peer = mesh_peer_at(world, id, i)) != NULL; i++)
        if (peer->probes == 0)
            send_append_entries(world, id, peer);
}

void raft_handle_append_reply(struct world *world, uint32_t id, uint32_t from,
                              const struct message *append_reply)
{
    struct raft *r = raft_of(world, id);
    struct mesh_peer *peer = mesh_peer(world, id, from);
    uint32_t index = (uint32_t)append_reply->amqp.write;
    if (append_reply->amqp.key > r->term)
        raft_follow(world, id, (uint32_t)append_reply->amqp.key);
    if (peer == NULL || r->role != RAFT_LEADER || append_reply->amqp.key != r->term)
        return;
    if (append_reply->amqp.body_bytes != 0) {
        peer->probes = 0;
        peer->match = peer->match < index ? index : peer->match;
        peer->next = peer->next <= index ? index + 1 : peer->next;
        return;
    }
    if (append_reply->amqp.tag != peer->next - 1 && peer->probes != 0)
        return; /* This is the reply to an earlier probe. */
    peer->probes = 1;
    peer->next = index + 1;
    send_append_entries(world, id, peer);
}

/* --- Followers -------------------------------------------------------------------------------- */

static void append_reply(struct world *world, uint32_t id, bool success, uint32_t index,
                         uint32_t before)
{
    const struct raft *r = raft_of(world, id);
    const struct message append_reply =
        raft_make_message(AMQP_NODE_APPENDED, r->term, index, success, before);
    raft_send(world, id, r->leader, &append_reply);
}

/* Accepts the sender as the leader of `term`. Returns false if that term is already over. */
static bool accept_raft_leader(struct world *world, uint32_t id, uint32_t from, uint32_t term)
{
    struct raft *r = raft_of(world, id);
    if (term < r->term)
        return false;
    if (term > r->term || r->role != RAFT_FOLLOWER)
        raft_follow(world, id, term);
    if (r->leader != from) {
        r->leader = from;
        r->election++; /* Invalidate the election timer. */
        r->forwarded = r->waiting_first;
        r->agreed = 0;
    }
    return true;
}

/* Appends the received entries and returns how many of them the log now has. It stops at a
 * command that has already been freed, because that entry came too late. */
static uint32_t append_received_entries(struct world *world, uint32_t id,
                                        const struct message *what)
{
    struct raft *r = raft_of(world, id);
    const struct raft_sent *slots = payload_of(world, what);
    uint32_t count = slots == NULL ? 0 : what->payload_bytes / (uint32_t)sizeof *slots;
    for (uint32_t i = 0; i < count; i++) {
        uint32_t index = (uint32_t)what->amqp.write + 1 + i;
        if (index <= r->cut)
            continue;
        if (index <= raft_last(r) && raft_slot(world, r, index)->term != slots[i].term)
            raft_log_truncate(world, id, index - 1, LOST_BEHIND);
        if (index <= raft_last(r))
            continue;
        if (!raft_command_is_live(world, slots[i].command, slots[i].born))
            return i;
        raft_log_add(world, id, slots[i].command, slots[i].term);
    }
    return count;
}

void raft_handle_append(struct world *world, uint32_t id, uint32_t from, const struct message *what)
{
    struct raft *r = raft_of(world, id);
    uint32_t term = (uint32_t)(what->amqp.key >> 32), before = (uint32_t)what->amqp.write;
    if (!accept_raft_leader(world, id, from, term))
        return;
    if (before > raft_last(r) ||
        (before >= r->cut && raft_term_at(world, r, before) != (uint32_t)what->amqp.key)) {
        /* Committed entries are the same on all nodes. */
        append_reply(world, id, false, r->commit, before);
        return;
    }
    uint32_t last = before + append_received_entries(world, id, what);
    uint32_t done = (uint32_t)what->amqp.body_bytes < last ? (uint32_t)what->amqp.body_bytes : last;
    r->commit = r->commit < done ? done : r->commit;
    r->agreed = r->agreed < last ? last : r->agreed;
    if (r->synced >= last && r->installs == 0 && (what->payload != 0 || what->amqp.tag != 0))
        append_reply(world, id, true, last, before);
}

void raft_synced(struct world *world, uint32_t id)
{
    const struct raft *r = raft_of(world, id);
    if (r->role == RAFT_FOLLOWER && r->leader != 0 && r->installs == 0)
        append_reply(world, id, true, r->synced < r->agreed ? r->synced : r->agreed, 0);
}

void raft_handle_snapshot(struct world *world, uint32_t id, uint32_t from,
                          const struct message *what)
{
    struct raft *r = raft_of(world, id);
    struct raft_snapshot other = {.index = (uint32_t)what->amqp.write,
                                  .term = (uint32_t)what->amqp.key,
                                  .bytes = what->payload_bytes,
                                  .state = what->payload};
    if (!accept_raft_leader(world, id, from, (uint32_t)(what->amqp.key >> 32)))
        return;
    if (other.index > r->commit && r->installs == 0)
        raft_snapshot_install(world, id, &other);
    else if (r->installs == 0) /* This node already has those entries. */
        append_reply(world, id, false, r->commit, other.index);
}
