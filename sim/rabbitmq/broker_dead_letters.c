/*
 * Dead-lettering: messages that expire, overflow the queue or are rejected go to another queue.
 *
 * Each dead letter is published once, without a confirm, and then forgotten. It is therefore lost
 * if the target queue's node is down or the connection to it breaks (rabbit_dead_letter.erl). This
 * is the at-most-once strategy, which is also the default for quorum queues. A publish that
 * reject-publish refuses is not dead-lettered (rabbit.dead-letter.1).
 */
#include "sim/net/connector.h"
#include "sim/net/tcp/tcp.h"
#include "sim/rabbitmq/broker.h"
#include "sim/rabbitmq/death_history.h"

static const char *dead_letter_target_name(const struct world *world, uint32_t id)
{
    return parameter_text(world, raft_is_quorum_node(world, id) ? raft_root(world, id) : id,
                          BROKER_DEAD_LETTER);
}

bool dead_letters_are_enabled(const struct world *world, uint32_t id)
{
    return dead_letter_target_name(world, id)[0] != 0;
}

static void drop_dead_letter(struct world *world, uint32_t id, uint32_t entry,
                             enum ledger_cause cause)
{
    struct broker *b = broker_of(world, id);
    const uint64_t write = entry_at(world, b, entry)->write;
    b->dropped++;
    trace(world, id, TRACE_QUEUE_DROPPED, write, trace_lost(0, (unsigned)cause, 0));
    /* Hold an extra copy, so that the loss is recorded under `cause`. */
    message_tracking_copy(world, write);
    queue_settle(world, id, entry);
    message_tracking_drop(world, write, cause);
}

/* Returns false if the send buffer is full. */
static bool send_dead_letter(struct world *world, uint32_t id, uint32_t entry, uint32_t target)
{
    struct broker *b = broker_of(world, id);
    const struct entry *e = entry_at(world, b, entry);
    const uint64_t write = e->write;
    const struct message message = {.bytes = amqp_publish_bytes(e->body_bytes),
                                    .type = AMQP_PUBLISH,
                                    .flags =
                                        e->flags & (AMQP_PERSISTENT | AMQP_KEYED | AMQP_HAS_DEATHS),
                                    .amqp = {e->key, write, e->body_bytes, e->tag}};
    if (!tcp_send(world, b->dead_letter_socket, id, &message))
        return false;
    trace(world, id, TRACE_DEAD_LETTER, write, target);
    message_tracking_copy(world, write);
    queue_settle(world, id, entry);
    message_tracking_sent(world, b->dead_letter_socket, MESSAGE_TRACKING_TO_BROKER, write);
    return true;
}

void dead_letters_disconnect(struct world *world, uint32_t id, uint32_t node)
{
    struct broker *b = broker_of(world, id);
    if (b->dead_letter_socket == 0 ||
        (node != 0 && tcp_peer(world, b->dead_letter_socket, id) != node))
        return;
    remote_connection_abandoned(world, id, b->dead_letter_socket);
    tcp_close(world, b->dead_letter_socket, id);
    b->dead_letter_socket = 0;
}

static void connect_to_dead_letter_queue(struct world *world, uint32_t id, uint32_t target)
{
    struct broker *b = broker_of(world, id);
    b->dead_letter_socket = connector_connect(world, id, target);
    if (b->dead_letter_socket == 0)
        return;
    message_tracking_open(world, b->dead_letter_socket);
    message_tracking_set_loss_cause(world, b->dead_letter_socket, MESSAGE_TRACKING_TO_BROKER,
                                    LOST_LETTER);
}

void dead_letters_flush(struct world *world, uint32_t id)
{
    struct broker *b = broker_of(world, id);
    const uint32_t target =
        b->dead_letters.first == 0 ? 0 : component_find(world, dead_letter_target_name(world, id));
    const struct mesh_peer *peer = target == 0 ? NULL : mesh_add_peer(world, id, target);
    const bool up = peer != NULL && peer->up != 0;
    if (peer != NULL && peer->state_known == 0)
        /* The target's state is unknown, because it was just configured or this broker has just
         * started. */
        return;
    while (b->dead_letters.first != 0) {
        uint32_t entry = b->dead_letters.first;
        if (up && b->dead_letter_socket != 0 &&
            tcp_peer(world, b->dead_letter_socket, id) != target)
            dead_letters_disconnect(world, id, 0);
        if (up && b->dead_letter_socket == 0)
            connect_to_dead_letter_queue(world, id, target);
        if (up && !tcp_writable(world, b->dead_letter_socket, id))
            return;
        row_list_take_out(entry_links(world, b), &b->dead_letters, entry);
        if (!up || !send_dead_letter(world, id, entry, target))
            drop_dead_letter(world, id, entry, LOST_LETTER);
    }
}

void dead_letters_enqueue(struct world *world, uint32_t id, uint32_t entry, enum ledger_cause cause)
{
    struct broker *b = broker_of(world, id);
    struct entry *e = entry_at(world, b, entry);
    const uint32_t target = component_find(world, dead_letter_target_name(world, id));
    ref history = (e->flags & AMQP_HAS_DEATHS) != 0 ? (ref)e->tag : 0;
    history = cause == LOST_REJECTED ? 0 : death_history_append(world, id, history);
    if (target != 0 && component_at(world, target)->kind == KIND_RABBITMQ &&
        death_history_has_queue(world, history, target)) {
        death_history_log_cycle(world, id, history, target);
        drop_dead_letter(world, id, entry, cause);
        return;
    }
    e->state = ENTRY_DEAD;
    e->flags |= AMQP_HAS_DEATHS;
    e->tag = history;
    row_list_put_last(entry_links(world, b), &b->dead_letters, entry);
    dead_letters_flush(world, id);
}

bool dead_letter_socket(struct world *world, uint32_t id, uint32_t socket, enum socket_event event)
{
    struct broker *b = broker_of(world, id);
    if (socket == 0 || socket != b->dead_letter_socket)
        return false;
    if (event == SOCKET_CLOSED || event == SOCKET_FAILED || event == SOCKET_RESET)
        dead_letters_disconnect(world, id, 0);
    dead_letters_flush(world, id);
    return true;
}

/* Puts the unsent dead letters back in the queue, where the next start finds them. */
void dead_letters_requeue(struct world *world, uint32_t id)
{
    struct broker *b = broker_of(world, id);
    uint32_t hint = 0;
    while (b->dead_letters.first != 0) {
        uint32_t entry = b->dead_letters.first;
        row_list_take_out(entry_links(world, b), &b->dead_letters, entry);
        queue_insert_ready(world, b, entry, &hint);
    }
    b->dead_letter_socket = 0;
}

void dead_letters_drop(struct world *world, uint32_t id, enum ledger_cause cause)
{
    struct broker *b = broker_of(world, id);
    while (b->dead_letters.first != 0) {
        uint32_t entry = b->dead_letters.first;
        row_list_take_out(entry_links(world, b), &b->dead_letters, entry);
        message_tracking_drop(world, entry_at(world, b, entry)->write, cause);
        queue_free(world, b, entry);
    }
    b->dead_letter_socket = 0;
}
