/*
 * Enforces the length limit and the message TTL of a quorum queue, and replicates its settings.
 *
 * All nodes change a setting at the same log index, and use the time at which the leader appended a
 * command. With reject-publish, a full queue still accepts the messages that were already in
 * flight, and then rejects publishes until a fifth of it is free. The leader sends the dead letters
 * (rabbit_fifo.erl: evaluate_limit, expire_msgs).
 */
#include "sim/rabbitmq/broker.h"

#define RESUME_LENGTH(max_length) ((max_length) * 8 / 10) /* LOW_LIMIT */

/* --- Settings --------------------------------------------------------------------------------- */

static uint64_t max_deliveries(const struct world *world, uint32_t root)
{
    const uint64_t limit = parameter_get(world, root, BROKER_DELIVERY_LIMIT);
    if (limit == UINT64_MAX)
        return 0;
    return limit + 1;
}

/* The leader reads the settings from the broker that declared the queue. */
void raft_propose_changed_settings(struct world *world, uint32_t id)
{
    struct raft *r = &broker_of(world, id)->raft;
    uint32_t root = raft_root(world, id);
    const uint64_t configured[RAFT_SETTINGS] = {
        [RAFT_MAX_LENGTH] = parameter_get(world, root, BROKER_MAX_LENGTH),
        [RAFT_REJECT_PUBLISH] =
            parameter_get(world, root, BROKER_OVERFLOW) == OVERFLOW_REJECT_PUBLISH,
        [RAFT_TTL_NS] = parameter_get(world, root, BROKER_MESSAGE_TTL),
        [RAFT_MAX_DELIVERIES] = max_deliveries(world, root)};
    for (uint32_t i = 0; r->role == RAFT_LEADER && i < RAFT_SETTINGS; i++) {
        const struct raft_command command = {
            .op = RAFT_SETTING, .argument = i, .tag = configured[i]};
        if (r->proposed_settings[i] == configured[i])
            continue;
        r->proposed_settings[i] = configured[i];
        raft_propose(world, id, &command);
    }
}

void raft_apply_setting(struct world *world, uint32_t id, const struct raft_command *c)
{
    broker_of(world, id)->raft.settings[c->argument] = c->tag;
}

/* --- Dropping and dead-lettering -------------------------------------------------------------- */

static void dead_letter_entry(struct world *world, uint32_t id, const struct entry *dead,
                              enum ledger_cause cause)
{
    struct broker *b = broker_of(world, id);
    uint32_t copy = queue_alloc_entry(world, b);
    if (copy == 0)
        return;
    *entry_at(world, b, copy) =
        (struct entry){.write = dead->write,
                       .key = dead->key,
                       .body_bytes = dead->body_bytes,
                       .flags = dead->flags | AMQP_PERSISTENT,
                       .tag = raft_command(world, (uint32_t)dead->tag)->tag};
    message_tracking_copy(world, dead->write);
    dead_letters_enqueue(world, id, copy, cause);
}

void raft_discard(struct world *world, uint32_t id, uint32_t entry, enum ledger_cause cause)
{
    struct broker *b = broker_of(world, id);
    const struct entry dead = *entry_at(world, b, entry);
    bool is_leader = b->raft.role == RAFT_LEADER,
         has_dead_letter_queue = dead_letters_are_enabled(world, id);
    b->dropped += !has_dead_letter_queue;
    if (is_leader && has_dead_letter_queue)
        dead_letter_entry(world, id, &dead, cause);
    else if (is_leader)
        trace(world, id, TRACE_QUEUE_DROPPED, dead.write, trace_lost(0, (unsigned)cause, 0));
    raft_settle_entry(world, id, entry, cause);
}

static void drop_first(struct world *world, uint32_t id, enum ledger_cause cause)
{
    struct broker *b = broker_of(world, id);
    uint32_t entry = b->ready.first;
    queue_remove_ready(world, b, entry);
    raft_discard(world, id, entry, cause);
}

void raft_expire(struct world *world, uint32_t id, uint64_t now_ns)
{
    const struct broker *b = broker_of(world, id);
    while (b->ready.first != 0) {
        uint64_t expires_ns =
            raft_expires_ns(raft_command(world, (uint32_t)entry_at(world, b, b->ready.first)->tag));
        if (expires_ns == 0 || expires_ns > now_ns)
            return;
        drop_first(world, id, LOST_TTL);
    }
}

void raft_enforce_max_length(struct world *world, uint32_t id)
{
    struct broker *b = broker_of(world, id);
    struct raft *r = &b->raft;
    uint64_t max_length = r->settings[RAFT_MAX_LENGTH];
    bool reject_publish = max_length != 0 && r->settings[RAFT_REJECT_PUBLISH] != 0;
    if (reject_publish && b->ready_count > max_length)
        r->rejecting = 1;
    else if (!reject_publish || b->ready_count <= RESUME_LENGTH(max_length))
        r->rejecting = 0;
    while (max_length != 0 && r->settings[RAFT_REJECT_PUBLISH] == 0 && b->ready_count > max_length)
        drop_first(world, id, LOST_LENGTH);
}

/* --- Expiry ----------------------------------------------------------------------------------- */

/* The leader decides when the first message has expired, and that decision also goes through the
 * log. */
void raft_arm_expiry_timer(struct world *world, uint32_t id)
{
    static const struct payload empty_payload;
    struct broker *b = broker_of(world, id);
    if (b->raft.role != RAFT_LEADER || b->ready.first == 0 || b->expiry_timer != 0 ||
        b->raft.expiry_pending != 0)
        return;
    uint64_t expires_ns =
        raft_expires_ns(raft_command(world, (uint32_t)entry_at(world, b, b->ready.first)->tag));
    if (expires_ns != 0)
        b->expiry_timer = world_at(world, expires_ns > world->now_ns ? expires_ns : world->now_ns,
                                   id, BROKER_EVENT_EXPIRES, &empty_payload);
}

void raft_propose_expiry(struct world *world, uint32_t id)
{
    const struct raft_command noop = {.op = RAFT_NOOP};
    struct raft *r = &broker_of(world, id)->raft;
    if (r->role != RAFT_LEADER)
        return;
    r->expiry_pending = 1;
    raft_propose(world, id, &noop);
}

/* --- Overflow --------------------------------------------------------------------------------- */

bool raft_reject_if_full(struct world *world, uint32_t id, uint32_t channel,
                         const struct message *message, bool tracked)
{
    struct broker *b = broker_of(world, id);
    const struct channel *c = channel_at(world, b, channel);
    const struct confirm confirm = {channel, c->serial, message->amqp.tag, message->amqp.write, 0};
    if (b->raft.rejecting == 0)
        return false;
    if ((c->flags & CHANNEL_CONFIRMS) != 0 && (message->flags & AMQP_NO_ACK) == 0)
        channels_send_confirm(world, id, &confirm, AMQP_NACK);
    b->dropped += tracked;
    if (tracked) {
        trace(world, id, TRACE_QUEUE_DROPPED, message->amqp.write, trace_lost(0, LOST_LENGTH, 0));
        message_tracking_drop(world, message->amqp.write, LOST_LENGTH);
    }
    return true;
}
