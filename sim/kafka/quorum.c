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

static void sync_latest_version(struct world *world, uint32_t id)
{
    struct kafka_broker *b = kafka_broker_of(world, id);
    const struct kafka_metadata *metadata = kafka_metadata(world, b->latest_version);
    uint64_t written = 0;
    if (b->syncing != 0 || b->synced_version == b->latest_version || b->file == 0)
        return;
    if (file_append(world, b->file, 100 + 40ull * metadata->partition_count, &written) != FILE_OK) {
        kafka_broker_halt(world, id);
        return;
    }
    b->syncing = 1;
    file_fsync(world, id, b->file, KAFKA_BROKER_EVENT_META, b->latest_version);
}

static void broadcast_append(struct world *world, uint32_t id)
{
    struct kafka_broker *b = kafka_broker_of(world, id);
    struct message append = kafka_message(KAFKA_APPEND);
    append.kafka.epoch = b->term;
    append.kafka.first = b->latest_version;
    append.kafka.count = b->committed_version;
    append.bytes += 40 * kafka_metadata(world, b->latest_version)->partition_count;
    b->append_ns = world->now_ns;
    for (uint32_t i = 1; i <= b->peers.count; i++)
        peers_send(world, id, i, &append);
}

/* --- Leader ----------------------------------------------------------------------------------- */

/* Counts the nodes that have this version or a newer one on disk. */
static uint32_t count_nodes_with_version(const struct world *world, const struct kafka_broker *b,
                                         uint32_t version)
{
    uint32_t count = !kafka_metadata_is_newer(world, version, b->synced_version);
    for (uint32_t i = 1; i <= b->peers.count; i++)
        count += !kafka_metadata_is_newer(world, version,
                                          kafka_broker_peer_at(world, b, i)->synced_version);
    return count;
}

static void advance_committed_version(struct world *world, uint32_t id)
{
    struct kafka_broker *b = kafka_broker_of(world, id);
    uint32_t best = b->committed_version, majority = kafka_broker_majority(world, id);
    for (uint32_t i = 0; i <= b->peers.count; i++) {
        uint32_t version =
            i == 0 ? b->synced_version : kafka_broker_peer_at(world, b, i)->synced_version;
        if (version != 0 && kafka_metadata(world, version)->term == b->term &&
            kafka_metadata_is_newer(world, version, best) &&
            count_nodes_with_version(world, b, version) >= majority)
            best = version;
    }
    if (best == b->committed_version)
        return;
    roles_apply_metadata(world, id, best);
    broadcast_append(world, id);
}

void quorum_propose(struct world *world, uint32_t id, uint32_t version)
{
    kafka_broker_of(world, id)->latest_version = version;
    sync_latest_version(world, id);
    broadcast_append(world, id);
}

static void quorum_become_leader(struct world *world, uint32_t id)
{
    struct kafka_broker *b = kafka_broker_of(world, id);
    const struct kafka_metadata latest = *kafka_metadata(world, b->latest_version);
    b->role = QUORUM_LEADER;
    b->controller = id;
    for (uint32_t i = 1; i <= b->peers.count; i++) {
        struct kafka_broker_peer *peer = kafka_broker_peer_at(world, b, i);
        peer->synced_version = 0;
        peer->last_response_ns = world->now_ns;
    }
    trace(world, id, TRACE_LOG_CONTROLLER, id, b->term);
    controller_begin(world, id);
    uint32_t version = kafka_metadata_new(world, b->latest_version, b->term, latest.node_count,
                                          latest.partition_count);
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
        b->voted_for = 0;
    }
    b->role = QUORUM_FOLLOWER;
    b->controller = 0;
    b->last_contact_ns = world->now_ns;
    b->election_ns =
        world->now_ns + ELECTION_TIMEOUT_NS + stream_below(&b->random, ELECTION_TIMEOUT_NS);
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
        world->now_ns + ELECTION_TIMEOUT_NS + stream_below(&b->random, ELECTION_TIMEOUT_NS);
    if (count_reachable_voters(world, b) < kafka_broker_majority(world, id))
        return; /* It could not win and would only disrupt the others. */
    b->role = QUORUM_CANDIDATE;
    b->term++;
    b->voted_for = id;
    if (kafka_broker_majority(world, id) == 1) {
        quorum_become_leader(world, id);
        return;
    }
    vote.kafka.epoch = b->term;
    vote.kafka.first = b->latest_version;
    for (uint32_t i = 1; i <= b->peers.count; i++) {
        kafka_broker_peer_at(world, b, i)->voted = 0;
        peers_send(world, id, i, &vote);
    }
}

static void handle_vote_request(struct world *world, uint32_t id, uint32_t channel,
                                const struct message *request)
{
    struct kafka_broker *b = kafka_broker_of(world, id);
    const struct kafka_broker_channel *c = kafka_broker_channel_at(world, b, channel);
    uint32_t from = tcp_peer(world, c->socket, id);
    struct message response = kafka_message(KAFKA_VOTE_RESPONSE);
    bool leader_is_alive =
        b->role == QUORUM_LEADER ||
        (b->controller != 0 && b->last_contact_ns + FETCH_TIMEOUT_NS > world->now_ns);
    if (request->kafka.epoch > b->term && !leader_is_alive)
        quorum_step_down(world, id, request->kafka.epoch);
    bool is_granted = request->kafka.epoch == b->term &&
                      (b->voted_for == 0 || b->voted_for == from) &&
                      !kafka_metadata_is_newer(world, b->latest_version, request->kafka.first);
    if (is_granted) {
        b->voted_for = from;
        b->last_contact_ns = world->now_ns;
    }
    response.kafka.epoch = b->term;
    response.kafka.first = is_granted;
    kafka_broker_respond(world, id, channel, c->serial, &response);
}

/* --- Follower --------------------------------------------------------------------------------- */

static void send_append_response(struct world *world, uint32_t id)
{
    struct kafka_broker *b = kafka_broker_of(world, id);
    struct message response = kafka_message(KAFKA_APPEND_RESPONSE);
    response.kafka.epoch = b->term;
    response.kafka.first = b->synced_version;
    kafka_broker_respond(world, id, b->append_channel, b->append_serial, &response);
}

static void handle_append_request(struct world *world, uint32_t id, uint32_t channel,
                                  const struct message *request)
{
    struct kafka_broker *b = kafka_broker_of(world, id);
    const struct kafka_broker_channel *c = kafka_broker_channel_at(world, b, channel);
    b->append_channel = channel;
    b->append_serial = c->serial;
    if (request->kafka.epoch >= b->term) {
        if (request->kafka.epoch > b->term || b->role != QUORUM_FOLLOWER)
            quorum_step_down(world, id, request->kafka.epoch);
        b->controller = tcp_peer(world, c->socket, id);
        b->last_contact_ns = world->now_ns;
        b->latest_version = request->kafka.first;
        sync_latest_version(world, id);
        if (request->kafka.count != 0 &&
            kafka_metadata_is_newer(world, request->kafka.count, b->committed_version))
            roles_apply_metadata(world, id, request->kafka.count);
    }
    send_append_response(world, id); /* Another response follows once a newer version is on disk. */
}

void quorum_handle_request(struct world *world, uint32_t id, uint32_t channel,
                           const struct message *message)
{
    if (message->type == KAFKA_VOTE)
        handle_vote_request(world, id, channel, message);
    else
        handle_append_request(world, id, channel, message);
}

void quorum_handle_response(struct world *world, uint32_t id, uint32_t from,
                            const struct message *response)
{
    struct kafka_broker *b = kafka_broker_of(world, id);
    struct kafka_broker_peer *peer = kafka_broker_peer_at(world, b, from);
    if (response->kafka.epoch > b->term) {
        quorum_step_down(world, id, response->kafka.epoch);
        return;
    }
    if (response->kafka.epoch < b->term)
        return;
    peer->last_response_ns = world->now_ns;
    if (response->type == KAFKA_APPEND_RESPONSE) {
        peer->synced_version = response->kafka.first;
        if (b->role == QUORUM_LEADER)
            advance_committed_version(world, id);
        return;
    }
    peer->voted = response->kafka.first;
    uint32_t votes = 1;
    for (uint32_t i = 1; i <= b->peers.count; i++)
        votes += kafka_broker_peer_at(world, b, i)->voted;
    if (b->role == QUORUM_CANDIDATE && votes >= kafka_broker_majority(world, id))
        quorum_become_leader(world, id);
}

void quorum_on_synced(struct world *world, uint32_t id, const struct payload *payload)
{
    struct kafka_broker *b = kafka_broker_of(world, id);
    b->syncing = 0;
    if (payload->u64[2] != FILE_OK) {
        kafka_broker_halt(world, id);
        return;
    }
    b->synced_version = (uint32_t)payload->u64[3];
    sync_latest_version(world, id);
    if (b->role == QUORUM_LEADER)
        advance_committed_version(world, id);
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
            responsive +=
                kafka_broker_peer_at(world, b, i)->last_response_ns + RESIGN_NS > world->now_ns;
        if (responsive < kafka_broker_majority(world, id))
            quorum_step_down(world, id, b->term);
        else if (b->append_ns + APPEND_NS <= world->now_ns)
            broadcast_append(world, id);
        return;
    }
    uint64_t due_ns = b->role == QUORUM_FOLLOWER && b->controller != 0
                          ? b->last_contact_ns + FETCH_TIMEOUT_NS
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
        b->random = stream_of(world->seed, component->name, "quorum");
    b->file = file_find(world, id, path);
    if (b->file == 0) { /* The disk is new. */
        b->latest_version = b->synced_version = b->term = b->voted_for = 0;
        b->file = file_create(world, id, path);
    }
    b->committed_version = 0;
    quorum_step_down(world, id, b->term);
    if (kafka_broker_majority(world, id) == 1) /* No other node could lead. */
        b->election_ns = world->now_ns;
}

void quorum_on_exit(struct world *world, uint32_t id, bool is_power_cut)
{
    struct kafka_broker *b = kafka_broker_of(world, id);
    if (is_power_cut)
        b->latest_version = b->synced_version;
    b->role = QUORUM_FOLLOWER;
    b->controller = b->syncing = b->append_channel = 0;
}
