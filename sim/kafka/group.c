/*
 * The consumer group coordinator, which is the leader of __consumer_offsets.
 *
 * A member that is silent for its session timeout is removed, regardless of how its connection
 * ended (kafka.group.1). That, or a member joining or leaving, starts a rebalance in which all
 * members rejoin before any of them continues, as with the default assignor (kafka.rebalance.1).
 * Offsets and membership are records in __consumer_offsets, so a new coordinator can restore them.
 *
 * The coordinator itself assigns as many partitions as the group leader knows of. In real Kafka the
 * group leader does this, which takes one more round trip.
 */
#include "sim/engine/hot.h"
#include "sim/kafka/broker.h"
#include "sim/net/payload.h"
#include "sim/net/tcp/tcp.h"

#define FIRST_DELAY_NS       (3 * SECOND_NS)         /* group.initial.rebalance.delay.ms */
#define GROUP_SESSION_MIN_NS (6 * SECOND_NS)         /* group.min.session.timeout.ms */
#define GROUP_SESSION_MAX_NS (1800 * SECOND_NS)      /* group.max.session.timeout.ms */
#define OFFSETS_RETENTION_NS (7 * 86400 * SECOND_NS) /* offsets.retention.minutes */
#define OFFSET_BYTES         120u                    /* size of an offset commit record */

static struct kafka_broker_group *group_at(const struct world *world, const struct kafka_broker *b,
                                           uint32_t group)
{
    return vector_at(&world->region, &b->groups, group - 1);
}

static struct kafka_broker_group *consumer_group_find_or_create(struct world *world, uint32_t id,
                                                                uint32_t group)
{
    struct kafka_broker *b = kafka_broker_of(world, id);
    while (b->groups.count < group)
        if (vector_push(&world->region, &b->groups, sizeof(struct kafka_broker_group)) == NULL)
            return NULL;
    return group_at(world, b, group);
}

static struct group_member *member_at(const struct world *world, const struct kafka_broker_group *g,
                                      uint32_t i)
{
    return vector_at(&world->region, &g->members, i);
}

static void member_drop(const struct world *world, struct kafka_broker_group *g, uint32_t i)
{
    *member_at(world, g, i) = *member_at(world, g, g->members.count - 1);
    *member_at(world, g, g->members.count - 1) = (struct group_member){0};
    g->members.count--;
}

static struct group_member *member_of(const struct world *world, const struct kafka_broker_group *g,
                                      uint32_t component, uint32_t life)
{
    for (uint32_t i = 0; i < g->members.count; i++)
        if (member_at(world, g, i)->component == component && member_at(world, g, i)->life == life)
            return member_at(world, g, i);
    return NULL;
}

/* --- Records in __consumer_offsets ------------------------------------------------------------ */

void group_record(struct world *world, uint32_t id, uint32_t record)
{
    const struct log_record *what = log_record(world, record);
    struct kafka_broker_group *g = consumer_group_find_or_create(world, id, what->producer);
    if (g == NULL)
        return;
    g->empty_ns = what->time_ns; /* This applies until the group has a member. */
    if (what->sequence == 0) {
        g->block = record;
        return;
    }
    if (!vector_reach(&world->region, &g->positions, what->sequence, sizeof(uint64_t)))
        return;
    *(uint64_t *)vector_at(&world->region, &g->positions, what->sequence) = what->key + 1;
    if (!vector_reach(&world->region, &g->epochs, what->sequence, sizeof(uint32_t)))
        return;
    *(uint32_t *)vector_at(&world->region, &g->epochs, what->sequence) = what->epoch;
}

/* Restores the members of the last generation and restarts their sessions. */
static void restore_group_members(struct world *world, struct kafka_broker_group *g)
{
    const struct log_record *what = g->block == 0 ? NULL : log_record(world, g->block);
    for (uint32_t i = 0; what != NULL && i < what->count; i++) {
        struct group_member *member = vector_push(&world->region, &g->members, sizeof *member);
        if (member == NULL)
            return;
        *member = ((const struct group_member *)arena_at(&world->region, (ref)what->key))[i];
        member->heard_ns = world->now_ns;
        member->joined = 0;
    }
    g->generation = what == NULL ? 0 : what->keyed;
    g->state = g->members.count == 0 ? GROUP_EMPTY : GROUP_STABLE;
}

void group_forget(struct world *world, uint32_t id)
{
    struct kafka_broker *b = kafka_broker_of(world, id);
    for (uint32_t i = 1; i <= b->groups.count; i++) {
        vector_clear(&world->region, &group_at(world, b, i)->members);
        vector_clear(&world->region, &group_at(world, b, i)->positions);
        vector_clear(&world->region, &group_at(world, b, i)->epochs);
    }
    vector_clear(&world->region, &b->groups);
}

void group_reload(struct world *world, uint32_t id)
{
    struct kafka_broker *b = kafka_broker_of(world, id);
    const struct replica *r = replica_at(world, b, 0);
    group_forget(world, id);
    for (uint64_t at = r->start; at < replica_end(r); at++)
        group_record(world, id, replica_record(world, r, at));
    for (uint32_t i = 1; r->role == REPLICA_LEADS && i <= b->groups.count; i++)
        restore_group_members(world, group_at(world, b, i));
}

static bool members_write(struct world *world, uint32_t id, uint32_t group)
{
    const struct kafka_broker_group *g = group_at(world, kafka_broker_of(world, id), group);
    uint32_t bytes = g->members.count * (uint32_t)sizeof(struct group_member);
    uint32_t record = log_record_new(world, 1);
    ref block = bytes == 0 ? 0 : arena_take(&world->region, bytes);
    if (record == 0 || (bytes != 0 && block == 0))
        return false;
    if (bytes != 0)
        memcpy(arena_at(&world->region, block), member_at(world, g, 0), bytes);
    *log_record(world, record) = (struct log_record){.key = block,
                                                     .time_ns = world->now_ns,
                                                     .bytes = OFFSET_BYTES * (g->members.count + 1),
                                                     .producer = group,
                                                     .keyed = g->generation,
                                                     .count = g->members.count};
    return leader_append(world, id, 0, record, 1, NULL);
}

/* --- Rebalancing ------------------------------------------------------------------------------ */

static void send_join_response(struct world *world, uint32_t id, uint32_t group,
                               struct group_member *m)
{
    const struct kafka_broker_group *g = group_at(world, kafka_broker_of(world, id), group);
    struct message answer = kafka_message(KAFKA_JOINED);
    answer.kafka.place = group;
    answer.kafka.epoch = g->generation;
    answer.kafka.first = m->first;
    answer.kafka.count = m->count;
    answer.flags = m == member_at(world, g, 0) ? KAFKA_LEADS : 0;
    kafka_broker_respond(world, id, m->channel, m->serial, &answer);
}

void group_resign(struct world *world, uint32_t id)
{
    const struct kafka_broker *b = kafka_broker_of(world, id);
    struct message answer = kafka_message(KAFKA_JOINED);
    answer.kafka.error = KAFKA_NOT_COORDINATOR;
    for (uint32_t i = 1; i <= b->groups.count; i++) {
        const struct kafka_broker_group *g = group_at(world, b, i);
        for (uint32_t k = 0; k < g->members.count; k++) {
            struct group_member *m = member_at(world, g, k);
            if (m->joined != 0)
                kafka_broker_respond(world, id, m->channel, m->serial, &answer);
            m->joined = 0;
        }
    }
}

/* Returns the member's rank in the group, by the order in which the components were added. */
static uint32_t rank_of(const struct world *world, const struct kafka_broker_group *g,
                        const struct group_member *m)
{
    uint32_t before = 0, order = component_at(world, m->component)->order;
    for (uint32_t i = 0; i < g->members.count; i++) {
        const struct group_member *other = member_at(world, g, i);
        uint32_t other_order = component_at(world, other->component)->order;
        before += other_order < order || (other_order == order && other->life < m->life);
    }
    return before;
}

/* Completes a rebalance like RangeAssignor. Each member gets a contiguous range, the first
 * members share the remainder, and surplus members get nothing. */
static void complete_rebalance(struct world *world, uint32_t id, uint32_t group)
{
    struct kafka_broker_group *g = group_at(world, kafka_broker_of(world, id), group);
    for (uint32_t i = g->members.count; i-- > 0;)
        if (member_at(world, g, i)->joined == 0)
            member_drop(world, g, i);
    uint32_t places = g->members.count == 0 ? 0 : member_at(world, g, 0)->partitions;
    g->generation++;
    g->fresh = 0;
    g->state = g->members.count == 0 ? GROUP_EMPTY : GROUP_STABLE;
    g->empty_ns = world->now_ns;
    for (uint32_t i = 0; i < g->members.count; i++) {
        struct group_member *m = member_at(world, g, i);
        uint32_t each = places / g->members.count, rest = places % g->members.count;
        uint32_t rank = rank_of(world, g, m);
        m->first = 1 + rank * each + (rank < rest ? rank : rest);
        m->count = each + (rank < rest);
        m->joined = 0;
        m->heard_ns = world->now_ns;
        send_join_response(world, id, group, m);
    }
    members_write(world, id, group);
}

static void complete_rebalance_if_all_joined(struct world *world, uint32_t id, uint32_t group)
{
    const struct kafka_broker_group *g = group_at(world, kafka_broker_of(world, id), group);
    uint32_t missing = 0;
    for (uint32_t i = 0; i < g->members.count; i++)
        missing += member_at(world, g, i)->joined == 0;
    if (g->state == GROUP_JOINS && g->fresh == 0 && missing == 0)
        complete_rebalance(world, id, group);
}

/* Starts a rebalance. All members must rejoin within the longest max.poll.interval in the group. */
static void start_rebalance(struct world *world, uint32_t id, uint32_t group)
{
    struct kafka_broker_group *g = group_at(world, kafka_broker_of(world, id), group);
    uint64_t max_poll_ns = 0;
    for (uint32_t i = 0; i < g->members.count; i++)
        if (member_at(world, g, i)->poll_ns > max_poll_ns)
            max_poll_ns = member_at(world, g, i)->poll_ns;
    g->fresh = g->state == GROUP_EMPTY;
    g->came = 0;
    g->state = GROUP_JOINS;
    g->began_ns = world->now_ns;
    g->until_ns = world->now_ns + (g->fresh != 0 ? FIRST_DELAY_NS : max_poll_ns);
}

COLD static void remove_group_member(struct world *world, uint32_t id, uint32_t group, uint32_t i)
{
    struct kafka_broker_group *g = group_at(world, kafka_broker_of(world, id), group);
    member_drop(world, g, i);
    if (g->state == GROUP_STABLE)
        start_rebalance(world, id, group);
    complete_rebalance_if_all_joined(world, id, group);
}

/* --- Requests --------------------------------------------------------------------------------- */

COLD static void join(struct world *world, uint32_t id, uint32_t channel,
                      const struct message *what)
{
    const struct kafka_broker_channel *c =
        kafka_broker_channel_at(world, kafka_broker_of(world, id), channel);
    uint32_t from = tcp_peer(world, c->socket, id), group = what->kafka.place;
    struct kafka_broker_group *g = consumer_group_find_or_create(world, id, group);
    struct group_member *m = g == NULL ? NULL : member_of(world, g, from, what->kafka.count);
    if (m == NULL && g != NULL)
        m = vector_push(&world->region, &g->members, sizeof *m);
    if (m == NULL)
        return;
    *m = (struct group_member){.component = from,
                               .life = what->kafka.count,
                               .joined = 1,
                               .channel = channel,
                               .serial = c->serial,
                               .partitions = what->kafka.epoch,
                               .session_ns = what->kafka.offset,
                               .poll_ns = what->kafka.first * MS_NS,
                               .heard_ns = world->now_ns};
    g->came = 1;
    if (g->state != GROUP_JOINS)
        start_rebalance(world, id, group);
    complete_rebalance_if_all_joined(world, id, group);
}

static enum kafka_error heartbeat(const struct kafka_broker_group *g, struct group_member *m,
                                  const struct message *what)
{
    if (m == NULL || g->generation != what->kafka.epoch)
        return KAFKA_UNKNOWN_MEMBER;
    return g->state == GROUP_JOINS ? KAFKA_REBALANCE_IN_PROGRESS : KAFKA_OK;
}

COLD static void fill_committed_offsets(struct world *world, uint32_t id,
                                        const struct message *what, struct message *answer)
{
    const struct kafka_broker_group *g =
        consumer_group_find_or_create(world, id, what->kafka.place);
    uint32_t count = what->kafka.count;
    struct kafka_position *rows =
        g == NULL || count == 0 ? NULL
                                : payload_write(world, answer, count * (uint32_t)sizeof *rows);
    for (uint32_t i = 0; rows != NULL && i < count; i++) {
        uint32_t place = what->kafka.first + i;
        rows[i] = (struct kafka_position){.place = place, .offset = KAFKA_NO_OFFSET};
        if (place >= g->positions.count || place >= g->epochs.count)
            continue;
        rows[i].offset = *(uint64_t *)vector_at(&world->region, &g->positions, place) - 1;
        rows[i].epoch = *(uint32_t *)vector_at(&world->region, &g->epochs, place);
    }
    answer->kafka.first = what->kafka.first;
    answer->kafka.count = count;
}

static void commit(struct world *world, uint32_t id, const struct message *what,
                   const struct kafka_broker_wait *wait)
{
    uint32_t count = what->payload_bytes / (uint32_t)sizeof(struct kafka_position);
    uint32_t first = log_record_new(world, count);
    for (uint32_t i = 0; first != 0 && i < count; i++) {
        const struct kafka_position *row =
            (const struct kafka_position *)payload_of(world, what) + i;
        *log_record(world, first + i) = (struct log_record){.key = row->offset,
                                                            .time_ns = world->now_ns,
                                                            .bytes = OFFSET_BYTES,
                                                            .producer = what->kafka.place,
                                                            .sequence = row->place,
                                                            .epoch = row->epoch};
    }
    if (first != 0)
        leader_append(world, id, 0, first, count, wait);
}

void group_handle_request(struct world *world, uint32_t id, uint32_t channel,
                          const struct message *what)
{
    struct kafka_broker *b = kafka_broker_of(world, id);
    const struct kafka_broker_channel *c = kafka_broker_channel_at(world, b, channel);
    uint32_t from = tcp_peer(world, c->socket, id), serial = c->serial;
    struct message answer = kafka_message((enum kafka_type)(what->type + 1));
    const struct kafka_broker_wait wait = {
        .channel = channel, .serial = serial, .tag = what->kafka.tag, .type = KAFKA_COMMITTED};
    answer.kafka.place = what->kafka.place;
    answer.kafka.tag = what->kafka.tag;
    struct kafka_broker_group *g = NULL;
    if (b->replicas.count == 0 || replica_at(world, b, 0)->role != REPLICA_LEADS)
        answer.kafka.error = KAFKA_NOT_COORDINATOR;
    else
        g = consumer_group_find_or_create(world, id, what->kafka.place);
    struct group_member *m = g == NULL ? NULL : member_of(world, g, from, what->kafka.count);
    if (m != NULL)
        m->heard_ns = world->now_ns;
    bool session =
        what->kafka.offset >= GROUP_SESSION_MIN_NS && what->kafka.offset <= GROUP_SESSION_MAX_NS;
    if (g != NULL && what->type == KAFKA_JOIN && session) {
        join(world, id, channel, what);
        return; /* The response is sent once all members have joined. */
    }
    if (g != NULL && what->type == KAFKA_JOIN)
        answer.kafka.error = KAFKA_INVALID_SESSION_TIMEOUT;
    if (g != NULL && what->type == KAFKA_HEARTBEAT)
        answer.kafka.error = (uint32_t)heartbeat(g, m, what);
    if (g != NULL && what->type == KAFKA_FETCH_COMMITTED)
        fill_committed_offsets(world, id, what, &answer);
    if (g != NULL && what->type == KAFKA_COMMIT) {
        if (m != NULL && g->generation == what->kafka.epoch) {
            commit(world, id, what, &wait);
            return;
        }
        answer.kafka.error = KAFKA_UNKNOWN_MEMBER; /* CommitFailedException */
    }
    for (uint32_t i = 0; m != NULL && what->type == KAFKA_LEAVE && i < g->members.count; i++)
        if (member_at(world, g, i) == m) {
            remove_group_member(world, id, what->kafka.place, i);
            break;
        }
    kafka_broker_respond(world, id, channel, serial, &answer);
}

/* --- Timeouts --------------------------------------------------------------------------------- */

static void check_group_timeouts(struct world *world, uint32_t id, uint32_t group)
{
    struct kafka_broker_group *g = group_at(world, kafka_broker_of(world, id), group);
    for (uint32_t i = g->members.count; i-- > 0;) {
        const struct group_member *m = member_at(world, g, i);
        if (m->joined != 0 || m->heard_ns + m->session_ns > world->now_ns)
            continue;
        trace(world, id, TRACE_GROUP_OUT, m->component, 0);
        kafka_broker_log(world, id, "Member {0} has failed, removing it from the group",
                         m->component);
        remove_group_member(world, id, group, i);
        return;
    }
    if (g->state == GROUP_EMPTY && g->positions.count != 0 &&
        g->empty_ns + OFFSETS_RETENTION_NS <= world->now_ns)
        vector_clear(&world->region, &g->positions);
    if (g->state != GROUP_JOINS || g->until_ns > world->now_ns)
        return;
    bool waits = g->fresh != 0 && g->came > 0 && g->members.count != 0 &&
                 world->now_ns < g->began_ns + member_at(world, g, 0)->poll_ns;
    g->came = 0;
    if (waits)
        g->until_ns = world->now_ns + FIRST_DELAY_NS; /* More members may arrive. */
    else
        complete_rebalance(world, id, group);
}

void group_tick(struct world *world, uint32_t id)
{
    const struct kafka_broker *b = kafka_broker_of(world, id);
    if (b->replicas.count == 0 || replica_at(world, b, 0)->role != REPLICA_LEADS)
        return;
    for (uint32_t i = 1; i <= b->groups.count; i++)
        check_group_timeouts(world, id, i);
}
