/*
 * Handles socket events for the Redis event loop: accepting, reading, blocking and closing
 * connections. loop.c runs the loop's iterations.
 */
#include "sim/redis/loop.h"

/* While Redis loads its files, it periodically replies to clients (processEventsWhileBlocked). */
static COLD void reply_while_loading(struct world *world, uint32_t id, uint32_t connection)
{
    struct message request;
    while (tcp_receive(world, connection, id, &request)) {
        if (bus_is_message(&request)) {
            bus_handle_message(world, id, connection, &request);
            continue;
        }
        if (component_at(world, tcp_peer(world, connection, id))->kind == KIND_GUEST) {
            /* An external app needs the bytes of a reply, which only the dispatcher writes. */
            const struct message reply = command_run(world, id, connection, &request);
            if (reply.type != RESP_NONE)
                loop_say(world, id, connection, &reply);
            continue;
        }
        struct message allowed_reply = watched_run(world, id, connection, &request);
        if (allowed_reply.type ==
            RESP_NONE) /* Pub/Sub needs no keys, so Redis allows it while loading. */
            allowed_reply = pubsub_run(world, id, connection, &request);
        if (allowed_reply.type != RESP_NONE) {
            tcp_send(world, connection, id, &allowed_reply);
            continue;
        }
        struct message loading_error = {
            .bytes = resp_answer_bytes(RESP_LOADING, 0),
            .type = RESP_LOADING,
            .reply = {.write = request.command.write, .tag = request.command.tag}};
        calls_record_simulated_reply(world, id, request.type, RESP_LOADING);
        tcp_send(world, connection, id, &loading_error);
    }
    loop_send_outbox(world, id);
    pubsub_write(world, id);
}

void loop_readable(struct world *world, uint32_t id, uint32_t connection)
{
    struct store *redis = store_at(world, id);
    if (redis->loading == LOADING_FILES) {
        if (!repl_is_link(world, id, connection))
            reply_while_loading(world, id, connection);
        return;
    }
    uint64_t cookie = tcp_cookie(world, connection, id);
    if ((cookie & (COOKIE_READY | COOKIE_BLOCKED)) != 0)
        return;
    uint32_t *slot = vector_push(&world->region, &redis->ready, sizeof(uint32_t));
    if (slot == NULL)
        return;
    *slot = connection;
    tcp_set_cookie(world, connection, id, cookie | COOKIE_READY);
    loop_next(world, id);
}

static void remove_from_ready_list(struct world *world, struct store *redis, uint32_t connection)
{
    for (uint32_t i = 0; i < redis->ready.count; i++) {
        uint32_t *slot = vector_at(&world->region, &redis->ready, i);
        if (*slot == connection)
            *slot = 0;
    }
}

void loop_forget(struct world *world, uint32_t id, uint32_t connection)
{
    struct store *redis = store_at(world, id);
    remove_from_ready_list(world, redis, connection);
    client_buffers_detach(world, &redis->inbox, connection);
    client_buffers_detach(world, &redis->outbox, connection);
    client_buffers_detach(world, &redis->held, connection);
}

static void remove_connection_state(struct world *world, uint32_t id, uint32_t connection)
{
    struct store *redis = store_at(world, id);
    if (redis->connected > 0)
        redis->connected--;
    client_remove(world, id, connection);
    watched_closed(world, id, connection);
    pubsub_on_connection_closed(world, id, connection);
    repl_replica_closed(world, id, connection);
    repl_wait_forget(world, id, connection);
}

void loop_closed(struct world *world, uint32_t id, uint32_t connection)
{
    remove_connection_state(world, id, connection);
    loop_forget(world, id, connection);
}

void loop_closed_after_read(struct world *world, uint32_t id, uint32_t connection)
{
    struct store *redis = store_at(world, id);
    for (uint32_t i = redis->inbox.count; i-- > 0;) {
        struct letter *command = letter_at(world, &redis->inbox, i);
        if (command->connection != connection)
            break;
        command->connection = 0;
    }
    remove_connection_state(world, id, connection);
    client_buffers_detach(world, &redis->outbox, connection);
    client_buffers_detach(world, &redis->held, connection);
}

void loop_answer_waiting(struct world *world, uint32_t id)
{
    struct store *redis = store_at(world, id);
    for (uint32_t i = 0; i < redis->ready.count; i++) {
        uint32_t connection = *(uint32_t *)vector_at(&world->region, &redis->ready, i);
        if (connection == 0)
            continue;
        uint64_t cookie = tcp_cookie(world, connection, id);
        tcp_set_cookie(world, connection, id, cookie & ~(uint64_t)COOKIE_READY);
        loop_readable(world, id, connection);
    }
    redis->ready.count = 0;
}

void loop_block(struct world *world, uint32_t id, uint32_t connection)
{
    uint64_t cookie = tcp_cookie(world, connection, id);
    remove_from_ready_list(world, store_at(world, id), connection);
    tcp_set_cookie(world, connection, id, (cookie | COOKIE_BLOCKED) & ~(uint64_t)COOKIE_READY);
}

bool loop_is_blocked(const struct world *world, uint32_t id, uint32_t connection)
{
    return (tcp_cookie(world, connection, id) & COOKIE_BLOCKED) != 0;
}

void loop_unblock(struct world *world, uint32_t id, uint32_t connection)
{
    uint64_t cookie = tcp_cookie(world, connection, id);
    tcp_set_cookie(world, connection, id, cookie & ~(uint64_t)COOKIE_BLOCKED);
    if (tcp_waiting(world, connection, id) > 0)
        loop_readable(world, id, connection);
    else if ((cookie & COOKIE_CLOSING) != 0)
        loop_socket(world, id, connection, SOCKET_CLOSED);
}

void loop_hold(struct world *world, uint32_t id, uint32_t connection, const struct message *request)
{
    letter_push(world, &store_at(world, id)->held, connection, false, request);
    loop_block(world, id, connection);
}

void loop_socket(struct world *world, uint32_t id, uint32_t connection, enum socket_event what)
{
    if (what != SOCKET_READABLE && what != SOCKET_ACCEPTABLE &&
        (tcp_cookie(world, connection, id) & COOKIE_BUS) != 0) {
        bus_socket(world, id, connection, what);
        return;
    }
    switch (what) {
    case SOCKET_ACCEPTABLE: /* acceptTcpHandler accepts all pending connections. */
        for (uint32_t c = tcp_accept(world, id); c != 0; c = tcp_accept(world, id))
            client_accept(world, id, c);
        break;
    case SOCKET_WRITABLE:
        loop_send_outbox(world, id);
        pubsub_write(world, id);
        repl_writable(world, id, connection);
        break;
    case SOCKET_READABLE:
        loop_readable(world, id, connection);
        break;
    case SOCKET_CLOSED:
        if (tcp_waiting(world, connection, id) > 0) {
            tcp_set_cookie(world, connection, id,
                           tcp_cookie(world, connection, id) | COOKIE_CLOSING);
            break;
        }
        if (repl_is_link(world, id, connection)) {
            repl_link_socket(world, id, what);
            break;
        }
        loop_closed(world, id, connection);
        tcp_close(world, connection, id);
        break;
    case SOCKET_RESET:
        if (repl_is_link(world, id, connection))
            repl_link_socket(world, id, what);
        else
            loop_closed(world, id, connection);
        break;
    case SOCKET_CONNECTED:
    case SOCKET_FAILED:
        if (repl_is_link(world, id, connection))
            repl_link_socket(world, id, what);
        break;
    }
}
