/*
 * Handles PgBouncer's clients: their login, their queries, and their wait for a server connection.
 */
#include "sim/net/connector.h"
#include "sim/net/payload.h"
#include "sim/pool/pgbouncer.h"

#define SCRAM_PROOFS 2 /* SCRAM takes two proofs, as with PostgreSQL itself. */

static struct row_links links_of(const struct world *world, uint32_t id)
{
    return ROW_LINKS(struct pgbouncer_client, links, pgbouncer_client(world, id, 1));
}

static void wait_begin(struct world *world, uint32_t id, uint32_t slot)
{
    struct pgbouncer_pool *pool = pgbouncer_pool(world, id);
    pgbouncer_client(world, id, slot)->is_waiting = 1;
    pgbouncer_client(world, id, slot)->wait_start_ns = world->now_ns;
    row_list_put_last(links_of(world, id), &pool->waiting, slot);
    pool->waiting_count++;
    payload_keep(world, &pgbouncer_client(world, id, slot)->query);
}

static void wait_end(struct world *world, uint32_t id, uint32_t slot)
{
    struct pgbouncer_pool *pool = pgbouncer_pool(world, id);
    pgbouncer_client(world, id, slot)->is_waiting = 0;
    row_list_take_out(links_of(world, id), &pool->waiting, slot);
    pool->waiting_count--;
    payload_drop(world, &pgbouncer_client(world, id, slot)->query);
}

void pgbouncer_client_close(struct world *world, uint32_t id, uint32_t slot, enum sql_error error,
                            const char *reason)
{
    struct pgbouncer_pool *pool = pgbouncer_pool(world, id);
    const struct pgbouncer_client client = *pgbouncer_client(world, id, slot);
    const struct message error_response = sql_error_message(SQL_POSTGRES, error, true);
    if (reason != NULL && error != SQL_NO_ERROR)
        pgbouncer_log_refusal(world, id, slot, reason);
    else if (reason != NULL)
        pgbouncer_log_closing(world, id, 'C', slot, reason);
    if (client.is_waiting)
        wait_end(world, id, slot);
    if (error != SQL_NO_ERROR)
        tcp_send(world, client.socket, id, &error_response);
    tcp_close(world, client.socket, id);
    rows_give(&world->region, &pool->clients, sizeof client, slot);
    pool->client_count--;
    if (client.server == 0)
        return;
    struct pgbouncer_server *server = pgbouncer_server(world, id, client.server);
    server->client = 0;
    if (server->pending_queries != 0 || server->in_transaction)
        pgbouncer_server_close(world, id, client.server, SQL_NO_ERROR,
                               "client disconnect while server was not ready");
    else
        pgbouncer_server_release(world, id, client.server);
}

void pgbouncer_accept(struct world *world, uint32_t id)
{
    struct pgbouncer_pool *pool = pgbouncer_pool(world, id);
    for (uint32_t socket; (socket = tcp_accept(world, id)) != 0;) {
        uint32_t slot = rows_take(&world->region, &pool->clients, sizeof(struct pgbouncer_client));
        if (slot == 0) {
            tcp_abort(world, socket, id);
            return;
        }
        *pgbouncer_client(world, id, slot) = (struct pgbouncer_client){
            .socket = socket, .serial = ++pool->serial, .connected_ns = world->now_ns};
        pool->client_count++;
        tcp_set_option(world, socket, id, TCP_OPTION_NODELAY, 1);
        tcp_set_option(world, socket, id, TCP_OPTION_KEEPALIVE, 1);
        tcp_set_cookie(world, socket, id, (uint64_t)PGBOUNCER_CLIENT << 32 | slot);
    }
}

/* --- Login ------------------------------------------------------------------------------------ */

static void complete_client_login(struct world *world, uint32_t id, uint32_t slot)
{
    struct pgbouncer_client *client = pgbouncer_client(world, id, slot);
    struct message ready = sql_message(SQL_POSTGRES, SQL_READY);
    ready.sql.key = (uint64_t)client->serial << 32 | slot;
    client->logged_in = 1;
    tcp_send(world, client->socket, id, &ready);
}

/* PgBouncer handles the login itself, using what the database sent during the first server
 * login. */
static void login_step(struct world *world, uint32_t id, uint32_t slot, const struct message *step)
{
    struct pgbouncer *bouncer = pgbouncer_of(world, id);
    struct pgbouncer_client *client = pgbouncer_client(world, id, slot);
    const struct message challenge = sql_message(SQL_POSTGRES, SQL_CHALLENGE);
    if (step->type != (client->login_steps == 0 ? SQL_HELLO : SQL_AUTH_RESPONSE)) {
        pgbouncer_client_close(world, id, slot, SQL_NO_ERROR, "bad packet");
    } else if (step->type == SQL_HELLO &&
               bouncer->pool.client_count > parameter_get(world, id, PGBOUNCER_MAX_CLIENTS)) {
        bouncer->rejected++;
        pgbouncer_client_close(world, id, slot, SQL_NO_MORE_CLIENTS,
                               "no more connections allowed (max_client_conn)");
    } else if (client->login_steps++ < SCRAM_PROOFS) {
        tcp_send(world, client->socket, id, &challenge);
    } else if (bouncer->pool.login_ready) {
        complete_client_login(world, id, slot);
    } else {
        wait_begin(world, id, slot);
    }
}

/* --- Queries ---------------------------------------------------------------------------------- */

/* Forwards a cancel request, on a new connection, to the backend that currently serves the key's
 * client. */
static void forward_cancel_request(struct world *world, uint32_t id, uint64_t key)
{
    uint32_t slot = (uint32_t)key;
    if (slot == 0 || slot > pgbouncer_pool(world, id)->clients.used)
        return;
    const struct pgbouncer_client *client = pgbouncer_client(world, id, slot);
    if (client->socket == 0 || client->serial != key >> 32 || client->server == 0)
        return;
    const struct pgbouncer_server *server = pgbouncer_server(world, id, client->server);
    uint32_t socket = connector_connect(world, id, server->database);
    if (socket != 0)
        tcp_set_cookie(world, socket, id, (uint64_t)PGBOUNCER_CANCEL << 32 | server->pid);
}

static void forward_client_query(struct world *world, uint32_t id, uint32_t slot,
                                 const struct message *query)
{
    struct pgbouncer_client *client = pgbouncer_client(world, id, slot);
    if (client->server == 0) {
        client->server = pgbouncer_pool(world, id)->lists[SERVER_IDLE].first;
        pgbouncer_server_set_state(world, id, client->server, SERVER_ACTIVE);
        pgbouncer_server(world, id, client->server)->client = slot;
    }
    struct pgbouncer_server *server = pgbouncer_server(world, id, client->server);
    pgbouncer_of(world, id)->transactions +=
        server->pending_queries == 0 && !server->in_transaction;
    pgbouncer_of(world, id)->queries++;
    server->pending_queries++;
    if (!tcp_send(world, server->socket, id, query))
        pgbouncer_server_close(world, id, client->server, SQL_NO_ERROR, "server conn crashed?");
}

static void handle_client_query(struct world *world, uint32_t id, uint32_t slot,
                                const struct message *query)
{
    struct pgbouncer *bouncer = pgbouncer_of(world, id);
    const struct pgbouncer_pool *pool = &bouncer->pool;
    struct pgbouncer_client *client = pgbouncer_client(world, id, slot);
    if (client->server != 0 ||
        (pool->counts[SERVER_IDLE] != 0 && pool->waiting_count == 0 && !pool->paused)) {
        forward_client_query(world, id, slot, query);
    } else if (pool->login_failed && pgbouncer_connected_count(pool) == 0 && !pool->paused) {
        bouncer->login_failures++;
        pgbouncer_client_close(
            world, id, slot, SQL_LOGIN_FAILING,
            "server login has been failing, try again later (server_login_retry)");
        pgbouncer_server_launch(world, id);
    } else {
        client->query = *query;
        wait_begin(world, id, slot);
    }
}

/* PgBouncer does not read from a waiting client. */
static void client_read(struct world *world, uint32_t id, uint32_t slot)
{
    const struct pgbouncer_client *client = pgbouncer_client(world, id, slot);
    struct message message;
    while (client->socket != 0 && !client->is_waiting &&
           tcp_receive(world, client->socket, id, &message)) {
        if (message.type == SQL_CANCEL)
            forward_cancel_request(world, id, message.sql.key);
        else if (message.type == SQL_QUIT)
            pgbouncer_client_close(world, id, slot, SQL_NO_ERROR, NULL);
        else if (!client->logged_in)
            login_step(world, id, slot, &message);
        else
            handle_client_query(world, id, slot, &message);
    }
    if (client->socket != 0 && !client->is_waiting && client->peer_closed)
        pgbouncer_client_close(world, id, slot, SQL_NO_ERROR, "client unexpected eof");
}

void pgbouncer_client_serve(struct world *world, uint32_t id, uint32_t slot)
{
    const struct pgbouncer_client *client = pgbouncer_client(world, id, slot);
    wait_end(world, id, slot);
    if (client->logged_in)
        forward_client_query(world, id, slot, &client->query);
    else
        complete_client_login(world, id, slot);
    client_read(world, id, slot);
}

void pgbouncer_client_on_socket(struct world *world, uint32_t id, uint32_t slot,
                                enum socket_event event)
{
    if (event == SOCKET_RESET) {
        pgbouncer_client_close(world, id, slot, SQL_NO_ERROR, "client unexpected eof");
        return;
    }
    if (event == SOCKET_CLOSED)
        pgbouncer_client(world, id, slot)->peer_closed = 1;
    client_read(world, id, slot);
}
