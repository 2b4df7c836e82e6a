/*
 * The Raft consensus with which the controllers agree on the metadata.
 *
 * The latest version contains the whole state, so a node keeps only that version, as if it took a
 * snapshot after every entry. A version is committed once a majority has it on disk. A node that
 * receives nothing from the leader for controller.quorum.fetch.timeout.ms starts an election. A
 * node that still has contact with a leader does not vote for another (KIP-996).
 */
#include "sim/kafka/broker.h"
#include "sim/machine/machine.h"
#include "sim/net/tcp/tcp.h"

#define FETCH_TIMEOUT_NS    (2 * SECOND_NS)
#define ELECTION_TIMEOUT_NS SECOND_NS
#define APPEND_NS           (500 * MS_NS)
#define RESIGN_NS           (3 * SECOND_NS) /* 1.5 times the fetch timeout without a majority */

static void sync_last(struct world *world, uint32_t id)
{
    struct kafka_broker *b = kafka_broker_of(world, id);
    const struct kafka_metadata *v = kafka_metadata(world, b->last);
    uint64_t written = 0;
    if (b->syncing != 0 || b->synced == b->last || b->file == 0)
        return;
    if (file_append(world, b->file, 100 + 40ull * v->places, &written) != FILE_OK) {
        kafka_broker_halt(world, id);
        return;
    }
    b->syncing = 1;
    file_fsync(world, id, b->file, KAFKA_BROKER_EVENT_META, b->last);
}

static void append_all(struct world *world, uint32_t id)
{
    struct kafka_broker *b = kafka_broker_of(world, id);
    struct message append = kafka_message(KAFKA_APPEND);
    append.kafka.epoch = b->term;
    append.kafka.first = b->last;
    append.kafka.count = b->now;
    append.bytes += 40 * kafka_metadata(world, b->last)->places;
    b->append_ns = world->now_ns;
    for (uint32_t i = 1; i <= b->peers.count; i++)
        peers_send(world, id, i, &append);
}

/* --- Leader ----------------------------------------------------------------------------------- */

/* Counts the nodes that have this version or a newer one on disk. */
static uint32_t count_nodes_with_version(const struct world *world, const struct kafka_broker *b,
                                         uint32_t version)
{
    uint32_t count = !kafka_metadata_is_newer(world, version, b->synced);
    for (uint32_t i = 1; i <= b->peers.count; i++)
        count +=
            !kafka_metadata_is_newer(world, version, kafka_broker_peer_at(world, b, i)->appended);
    return count;
}

static void commit(struct world *world, uint32_t id)
{
    struct kafka_broker *b = kafka_broker_of(world, id);
    uint32_t best = b->now, majority = kafka_broker_majority(world, id);
    for (uint32_t i = 0; i <= b->peers.count; i++) {
        uint32_t version = i == 0 ? b->synced : kafka_broker_peer_at(world, b, i)->appended;
        if (version != 0 && kafka_metadata(world, version)->term == b->term &&
            kafka_metadata_is_newer(world, version, best) &&
            count_nodes_with_version(world, b, version) >= majority)
            best = version;
    }
    if (best == b->now)
        return;
    roles_apply_metadata(world, id, best);
    append_all(world, id);
}

void quorum_propose(struct world *world, uint32_t id, uint32_t version)
{
    kafka_broker_of(world, id)->last = version;
    sync_last(world, id);
    append_all(world, id);
}

static void quorum_become_leader(struct world *world, uint32_t id)
{
    struct kafka_broker *b = kafka_broker_of(world, id);
    const struct kafka_metadata last = *kafka_metadata(world, b->last);
    b->role = QUORUM_LEADER;
    b->controller = id;
    for (uint32_t i = 1; i <= b->peers.count; i++) {
        struct kafka_broker_peer *peer = kafka_broker_peer_at(world, b, i);
        peer->appended = 0;
        peer->heard_ns = world->now_ns;
    }
    trace(world, id, TRACE_LOG_CONTROLLER, id, b->term);
    controller_begin(world, id);
    uint32_t version = kafka_metadata_new(world, b->last, b->term, last.nodes, last.places);
    if (version != 0)
        quorum_propose(world, id, version);
}

/* Becomes a follower with no known leader, for example after seeing a newer term or losing
 * contact with the majority. */
static void quorum_step_down(struct world *world, uint32_t id, uint32_t term)
{
    struct kafka_broker *b = kafka_broker_of(world, id);
    if (term > b->term) {
        b->term = term;
        b->voted = 0;
    }
    b->role = QUORUM_FOLLOWER;
    b->controller = 0;
    b->heard_ns = world->now_ns;
    b->election_ns =
        world->now_ns + ELECTION_TIMEOUT_NS + stream_below(&b->draws, ELECTION_TIMEOUT_NS);
}

/* --- Elections -------------------------------------------------------------------------------- */

static uint32_t count_reachable_voters(const struct world *world, const struct kafka_broker *b)
{
    uint32_t count = 1;
    for (uint32_t i = 1; i <= b->peers.count; i++)
        count += kafka_broker_peer_at(world, b, i)->up != 0;
    return count;
}

static void quorum_start_election(struct world *world, uint32_t id)
{
    struct kafka_broker *b = kafka_broker_of(world, id);
    struct message vote = kafka_message(KAFKA_VOTE);
    b->controller = 0;
    b->election_ns =
        world->now_ns + ELECTION_TIMEOUT_NS + stream_below(&b->draws, ELECTION_TIMEOUT_NS);
    if (count_reachable_voters(world, b) < kafka_broker_majority(world, id))
        return; /* It could not win and would only disrupt the others. */
    b->role = QUORUM_CANDIDATE;
    b->term++;
    b->voted = id;
    if (kafka_broker_majority(world, id) == 1) {
        quorum_become_leader(world, id);
        return;
    }
    vote.kafka.epoch = b->term;
    vote.kafka.first = b->last;
    for (uint32_t i = 1; i <= b->peers.count; i++) {
        kafka_broker_peer_at(world, b, i)->voted = 0;
        peers_send(world, id, i, &vote);
    }
}

static void handle_vote_request(struct world *world, uint32_t id, uint32_t channel,
                                const struct message *what)
{
    struct kafka_broker *b = kafka_broker_of(world, id);
    const struct kafka_broker_channel *c = kafka_broker_channel_at(world, b, channel);
    uint32_t from = tcp_peer(world, c->socket, id);
    struct message answer = kafka_message(KAFKA_VOTED);
    bool leader_is_alive = b->role == QUORUM_LEADER ||
                           (b->controller != 0 && b->heard_ns + FETCH_TIMEOUT_NS > world->now_ns);
    if (what->kafka.epoch > b->term && !leader_is_alive)
        quorum_step_down(world, id, what->kafka.epoch);
    bool grants = what->kafka.epoch == b->term && (b->voted == 0 || b->voted == from) &&
                  !kafka_metadata_is_newer(world, b->last, what->kafka.first);
    if (grants) {
        b->voted = from;
        b->heard_ns = world->now_ns;
    }
    answer.kafka.epoch = b->term;
    answer.kafka.first = grants;
    kafka_broker_respond(world, id, channel, c->serial, &answer);
}

/* --- Follower --------------------------------------------------------------------------------- */

static void send_append_response(struct world *world, uint32_t id)
{
    struct kafka_broker *b = kafka_broker_of(world, id);
    struct message answer = kafka_message(KAFKA_APPENDED);
    answer.kafka.epoch = b->term;
    answer.kafka.first = b->synced;
    kafka_broker_respond(world, id, b->asker, b->asker_serial, &answer);
}

static void handle_append_request(struct world *world, uint32_t id, uint32_t channel,
                                  const struct message *what)
{
    struct kafka_broker *b = kafka_broker_of(world, id);
    const struct kafka_broker_channel *c = kafka_broker_channel_at(world, b, channel);
    b->asker = channel;
    b->asker_serial = c->serial;
    if (what->kafka.epoch >= b->term) {
        if (what->kafka.epoch > b->term || b->role != QUORUM_FOLLOWER)
            quorum_step_down(world, id, what->kafka.epoch);
        b->controller = tcp_peer(world, c->socket, id);
        b->heard_ns = world->now_ns;
        b->last = what->kafka.first;
        sync_last(world, id);
        if (what->kafka.count != 0 && kafka_metadata_is_newer(world, what->kafka.count, b->now))
            roles_apply_metadata(world, id, what->kafka.count);
    }
    send_append_response(world, id); /* Another response follows once a newer version is on disk. */
}

void quorum_handle_request(struct world *world, uint32_t id, uint32_t channel,
                           const struct message *what)
{
    if (what->type == KAFKA_VOTE)
        handle_vote_request(world, id, channel, what);
    else
        handle_append_request(world, id, channel, what);
}

void quorum_handle_response(struct world *world, uint32_t id, uint32_t from,
                            const struct message *what)
{
    struct kafka_broker *b = kafka_broker_of(world, id);
    struct kafka_broker_peer *peer = kafka_broker_peer_at(world, b, from);
    if (what->kafka.epoch > b->term) {
        quorum_step_down(world, id, what->kafka.epoch);
        return;
    }
    if (what->kafka.epoch < b->term)
        return;
    peer->heard_ns = world->now_ns;
    if (what->type == KAFKA_APPENDED) {
        peer->appended = what->kafka.first;
        if (b->role == QUORUM_LEADER)
            commit(world, id);
        return;
    }
    peer->voted = what->kafka.first;
    uint32_t votes = 1;
    for (uint32_t i = 1; i <= b->peers.count; i++)
        votes += kafka_broker_peer_at(world, b, i)->voted;
    if (b->role == QUORUM_CANDIDATE && votes >= kafka_broker_majority(world, id))
        quorum_become_leader(world, id);
}

void quorum_synced(struct world *world, uint32_t id, const struct payload *payload)
{
    struct kafka_broker *b = kafka_broker_of(world, id);
    b->syncing = 0;
    if (payload->u64[2] != FILE_OK) {
        kafka_broker_halt(world, id);
        return;
    }
    b->synced = (uint32_t)payload->u64[3];
    sync_last(world, id);
    if (b->role == QUORUM_LEADER)
        commit(world, id);
    else
        send_append_response(world, id);
}

/* --- Timers and lifecycle --------------------------------------------------------------------- */

void quorum_tick(struct world *world, uint32_t id)
{
    struct kafka_broker *b = kafka_broker_of(world, id);
    if (b->role == QUORUM_LEADER) {
        uint32_t responsive = 1;
        for (uint32_t i = 1; i <= b->peers.count; i++)
            responsive += kafka_broker_peer_at(world, b, i)->heard_ns + RESIGN_NS > world->now_ns;
        if (responsive < kafka_broker_majority(world, id))
            quorum_step_down(world, id, b->term);
        else if (b->append_ns + APPEND_NS <= world->now_ns)
            append_all(world, id);
        return;
    }
    uint64_t due_ns = b->role == QUORUM_FOLLOWER && b->controller != 0
                          ? b->heard_ns + FETCH_TIMEOUT_NS
                          : b->election_ns;
    if (due_ns <= world->now_ns)
        quorum_start_election(world, id);
}

void quorum_start(struct world *world, uint32_t id)
{
    struct kafka_broker *b = kafka_broker_of(world, id);
    const struct component *component = component_at(world, id);
    char path[48];
    text_printf(&TEXT(path), "%s/__cluster_metadata-0/0.log", component->name);
    if (component->life == 1)
        b->draws = stream_of(world->seed, component->name, "quorum");
    b->file = file_find(world, id, path);
    if (b->file == 0) { /* The disk is new. */
        b->last = b->synced = b->term = b->voted = 0;
        b->file = file_create(world, id, path);
    }
    b->now = 0;
    quorum_step_down(world, id, b->term);
    if (kafka_broker_majority(world, id) == 1) /* No other node could lead. */
        b->election_ns = world->now_ns;
}

void quorum_on_exit(struct world *world, uint32_t id, bool power)
{
    struct kafka_broker *b = kafka_broker_of(world, id);
    if (power)
        b->last = b->synced;
    b->role = QUORUM_FOLLOWER;
    b->controller = b->syncing = b->asker = 0;
}
